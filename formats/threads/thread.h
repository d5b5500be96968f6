/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread.h - a saved thread as its posts. Each service has a small reader. Any
 * other page or text is one post without an author.
 */
#ifndef ASSAY_FORMATS_THREADS_THREAD_H
#define ASSAY_FORMATS_THREADS_THREAD_H

#include "protocol/bytes.h"
#include "protocol/err.h"
#include "protocol/kinds/capture.h"
#include "system/arena.h"
#include "system/failure.h"

#include <stdatomic.h>

#define FMT_THREAD_UNCLEAR_ENCODING                                            \
    "The file is not UTF-8 and names no encoding. Save it as UTF-8."

/* All texts are UTF-8, and empty where they are unknown. */
struct fmt_post {
    struct assay_bytes id;
    struct assay_bytes parent; /* The id of the post that it answers. */
    struct assay_bytes author;
    struct assay_bytes
        time; /* RFC 3339; without a zone if the file has none. */
    struct assay_bytes moment; /* In a recording, such as "12:03". */
    struct assay_bytes url;    /* Its permalink. */
    /* The author's own words, in the form of RECORDS 11.3. */
    struct assay_bytes text;
    /* The same bytes, but with a form feed where a paragraph ends. */
    struct assay_bytes layout;
    struct assay_bytes quoted; /* Other people's words in it, in that form. */
    bool is_deleted;
    /* Its author shows it only to people who are signed in, so the public gets
     * no more than a quote. */
    bool is_for_signed_in;
    struct assay_post_origin origin;
};

struct fmt_thread {
    const char *service;  /* Static, such as "Reddit"; NULL for other texts. */
    bool is_chat;         /* Private material. */
    bool is_transcript;   /* Its posts are the turns of speakers. */
    bool has_time_labels; /* Its file has words that nobody has said. */
    bool has_signed_in_posts; /* Also if a post only embeds such a post. */
    /* Letters beyond ASCII may be wrong. Only fmt_thread_read sets it. */
    bool is_encoding_unclear;
    struct assay_bytes title;
    struct assay_bytes url;
    uint8_t sha256[32];     /* Of the bytes of the file. */
    struct fmt_post *posts; /* In reading order. */
    size_t post_count;
    size_t missing_count; /* Posts that the file mentions and lacks. */
    bool is_missing_more; /* That count is only the least. */
    /* A sentence on why it can't be read, or on what is doubtful; or NULL. */
    const char *problem;
    enum system_failure failure; /* Of the child that was to read it. */
    struct system_arena arena;   /* Owns all of the above. */
};

/* It decides whether turns with times of day are a private chat. */
enum fmt_file_origin {
    FMT_FILE_LOCAL,      /* They are. */
    FMT_FILE_OF_BROWSER, /* Only if they can't be a page's bylines. */
    FMT_FILE_FETCHED     /* Never, since anybody can fetch them. */
};

struct fmt_thread_file {
    struct assay_bytes bytes;
    struct assay_bytes media_type;
    struct assay_bytes url;  /* Where it is from, if that is known. */
    struct assay_bytes warc; /* Answers that were fetched with it; optional. */
    enum fmt_file_origin origin;
    bool wants_only_posts; /* Other texts then give no post, which is faster. */
    const atomic_bool *is_abandoned; /* Optional; it ends a sandboxed read. */
};

/* Clear the thread in any case. After any error but ASSAY_E_NOMEM, its problem
 * names the cause. */
ASSAY_MUST_CHECK
enum assay_err fmt_thread_read(const struct fmt_thread_file *file,
                               struct fmt_thread *thread_out);
void fmt_thread_clear(struct fmt_thread *thread);

/* The post at an address, in any of its forms; or NULL. */
const struct fmt_post *fmt_thread_post_at(const struct fmt_thread *thread,
                                          struct assay_bytes url);

/* Whether a name is this author's, as "ann" is of "ann@social.example". */
bool fmt_author_has_name(struct assay_bytes author, struct assay_bytes name);

#endif
