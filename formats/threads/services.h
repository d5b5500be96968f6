/* SPDX-License-Identifier: Apache-2.0 */
/*
 * services.h - the readers of the services, and how answers reach them.
 */
#ifndef ASSAY_FORMATS_THREADS_SERVICES_H
#define ASSAY_FORMATS_THREADS_SERVICES_H

#include "values.h"

#define FMT_THREAD_LOGIN "The site asks for a login, or refuses programs."
#define FMT_THREAD_ADVICE                                                      \
    "Open the thread in your browser, save the page, and use that file."
#define FMT_THREAD_ADVICE_FOR_APPS                                             \
    "Save the page in your browser, and use that file. It is read as a plain " \
    "page, so you have to name the speaker and the date."

/* A page with more bytes of text has something to read beside its form. */
#define FMT_THREAD_GATE_TEXT_MAX 600

/* A service answers so many requests in a time. */
struct fmt_rate {
    size_t count;
    unsigned time_s;
};

#define FMT_RATES_MAX 2

/* A reader adds no post for another service's file. Each function is optional.
 */
struct fmt_service {
    const char *name;
    bool is_chat;
    /* It leaves out some replies without a trace, but keeps those below them.
     */
    bool withholds_replies;
    enum fmt_post_order order;
    const char *domain; /* If only one site runs the service. */
    const char *cookie; /* A header field that asks for original words. */
    struct fmt_rate rates[FMT_RATES_MAX];
    const char *advice; /* After a refusal, if not FMT_THREAD_ADVICE. */
    /* Queues where the posts at the collector's address can be had. False if
     * the address doesn't look like this service's. */
    bool (*locate)(struct fmt_collector *collector);
    void (*read_json)(struct fmt_collector *collector,
                      const struct fmt_tree *value);
    const char *html_mark; /* Pages without it are not even parsed. */
    void (*read_html)(struct fmt_collector *collector,
                      const struct fmt_tree *root);
    void (*read_text)(struct fmt_collector *collector, struct assay_bytes text);
};

extern const struct fmt_service fmt_bluesky, fmt_discourse, fmt_hacker_news,
    fmt_mastodon, fmt_reddit, fmt_telegram, fmt_whatsapp, fmt_whatsapp_web;
extern const struct fmt_service fmt_copied_chat, fmt_discord, fmt_messenger,
    fmt_other_chat, fmt_transcript;

/* A thread is read in three steps. The first takes the page or file itself,
 * which may be empty. The last reads that as a plain text if no service has
 * found posts, and is otherwise fmt_collector_finish. */
void fmt_thread_begin(struct fmt_collector *collector,
                      const struct fmt_thread_file *file);
/* Tries another address of the thread. False if it is no service's. */
bool fmt_thread_locate(struct fmt_collector *collector, struct assay_bytes url);
void fmt_thread_add(struct fmt_collector *collector,
                    const struct fmt_thread_file *answer);
ASSAY_MUST_CHECK
enum assay_err fmt_thread_end(struct fmt_collector *collector,
                              const struct fmt_thread_file *file,
                              struct fmt_thread *thread_out);

/* Whether HTML with so much text has little more than a form for a password. */
bool fmt_thread_is_login_wall(struct assay_bytes html, size_t text_len);

/* Gives each answer or file to the readers. */
void fmt_thread_read_document(struct fmt_collector *collector,
                              struct assay_bytes media_type,
                              struct assay_bytes bytes);
void fmt_thread_read_zip(struct fmt_collector *collector,
                         struct assay_bytes zip);
void fmt_thread_read_mhtml(struct fmt_collector *collector,
                           struct assay_bytes mhtml);
void fmt_thread_read_warc(struct fmt_collector *collector,
                          struct assay_bytes warc);

/* Adds the page of an MHTML file to page, and its header to header. A failure
 * is left in page. */
void fmt_thread_unpack_mhtml(struct assay_bytes mhtml,
                             struct assay_buffer *header,
                             struct assay_buffer *page);
/* The address that was asked for first in a WARC file of fmt_thread_file; no
 * bytes if it has none. Borrows. */
struct assay_bytes fmt_thread_first_address(struct assay_bytes warc);

struct fmt_exchange;
/* An answer as a file, which borrows from it and from body. Errors are those of
 * fmt_unpack. */
ASSAY_MUST_CHECK
enum assay_err fmt_thread_unpack(const struct fmt_exchange *exchange,
                                 struct assay_buffer *body,
                                 struct fmt_thread_file *file_out);

/* The static name of a service that equals name; else NULL. Accepts NULL. */
const char *fmt_thread_service_named(const char *name);

#endif
