/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A file's content says which service it is from, since names and media types
 * are whatever a browser chose. The readers are tried in turn; the first that
 * finds a post also gets the further answers.
 *
 * A post's link stays on the host that served it, so a site that answers like
 * Bluesky gets no link to bsky.app. The exception is a Mastodon server that
 * passes on another server's post. Mastodon's authors are named with their
 * server, as in ann@social.example, if the thread has an address.
 *
 * The title and address of a link card, on Bluesky and Mastodon, stand with the
 * words that the post quotes. They are not its author's own.
 *
 * An emoji that a forum sends as a picture stands in the text by its name, such
 * as :roll_eyes:.
 *
 * Of a file that is cut off, the whole posts before the cut are read. A
 * WhatsApp export has no mark at its end, so a cut within a message goes
 * unnoticed. A cut ZIP can't be read.
 *
 * The services differ in what they say of a post's origin:
 *
 * - when they first saw it: only Bluesky, whose authors choose their posts'
 *   dates;
 * - that it was edited: Reddit, Discourse, Mastodon, Telegram's JSON and
 *   WhatsApp;
 * - that it is a translation: Discourse's JSON, and an address of Reddit or
 *   Discourse with ?tl=;
 * - that it was forwarded: Telegram, and WhatsApp's chat.md. The user's screen
 *   names the sender, and the origin if it is known. The sender doesn't become
 *   the claim's speaker;
 * - how many attachments were left out: all. A gallery on a saved page of
 *   Reddit counts as one.
 */
#include "services.h"

#include "../input/sniff.h"
#include "../text/encoding.h"
#include "../warc/http_exchange.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/declaration.h"
#include "protocol/reading/document.h"
#include "protocol/reading/headers.h"
#include "protocol/reading/markup.h"
#include "protocol/text.h"
#include "store/url/posts.h"
#include "store/url/split.h"

#include <stdlib.h>

#define PAGE_HEAD_LEN 4096

static const struct fmt_service *const services[] = {
    &fmt_bluesky,     &fmt_discourse,
    &fmt_reddit,      &fmt_mastodon,
    &fmt_hacker_news, &fmt_telegram,
    &fmt_messenger,   &fmt_discord,
    &fmt_other_chat,  &fmt_whatsapp_web,
    &fmt_whatsapp,    &fmt_copied_chat,
    &fmt_transcript,  NULL};

/* The trees are NULL unless the text is of that kind. */
struct document {
    struct assay_bytes text; /* A zero follows it. */
    struct fmt_tree *json;
    struct fmt_tree *html;
};

static void read_page(struct fmt_collector *collector,
                      const struct fmt_service *service,
                      struct document *document)
{
    if (service->read_html == NULL ||
        strstr((const char *)document->text.data, service->html_mark) == NULL) {
        return;
    }
    if (document->html == NULL) {
        fmt_collector_fail(collector,
                           fmt_tree_of_html(document->text, &document->html));
    }
    if (collector->err != ASSAY_OK) {
        return;
    }
    if (collector->url[0] == '\0') {
        collector->url = fmt_value_attribute(
            collector, fmt_tree_find(document->html, "rel=canonical"), "href");
    }
    service->read_html(collector, document->html);
}

/* A part of a chat can begin with "<Media omitted>". */
static bool is_page(struct assay_bytes text)
{
    const struct assay_bytes head = assay_ascii_slice(text, 0, PAGE_HEAD_LEN);

    return assay_ascii_at(head, 0) == '<' &&
           (assay_ascii_at(head, 1) == '!' || assay_ascii_contains(head, "</"));
}

static void try_service(struct fmt_collector *collector,
                        const struct fmt_service *service,
                        struct document *document)
{
    const struct fmt_tree *value = NULL;

    if (assay_ascii_at(document->text, 0) == '<') {
        read_page(collector, service, document);
    }
    if (service->read_text != NULL && !is_page(document->text)) {
        service->read_text(collector, document->text);
    }
    /* Answers may have been joined into one file. */
    while (service->read_json != NULL && collector->err == ASSAY_OK &&
           (value = fmt_tree_next(document->json, value)) != NULL) {
        service->read_json(collector, value);
    }
    if (collector->count > 0) {
        collector->reader = service;
        collector->thread.service = service->name;
        collector->thread.is_chat |= service->is_chat;
        collector->order = service->order;
    }
}

static bool is_json(struct assay_bytes text)
{
    const int second = assay_ascii_at(text, assay_ascii_skip_space(text, 1));

    return (assay_ascii_at(text, 0) == '{' && second == '"') ||
           (assay_ascii_at(text, 0) == '[' && second == '{');
}

static void read_decoded(struct fmt_collector *collector,
                         struct assay_bytes text)
{
    struct document document = {.text = text};

    collector->input_len += text.len;
    if (is_json(text)) {
        fmt_collector_fail(collector, fmt_tree_of_json(text, &document.json));
    }
    for (size_t i = 0; services[i] != NULL && collector->err == ASSAY_OK; i++) {
        if (collector->reader == NULL || collector->reader == services[i]) {
            try_service(collector, services[i], &document);
        }
    }
    if ((document.json != NULL && document.json->is_cut) ||
        (document.html != NULL && document.html->is_cut &&
         collector->count > 0)) {
        fmt_collector_problem(collector,
                              "The file is cut off or damaged, so later posts "
                              "are missing. Save or export it again.");
    }
    free(document.json);
    free(document.html);
}

/* A chat must be known as private even in UTF-16 that nothing names. */
static void drop_zeros(struct assay_buffer *text)
{
    size_t len = 0;

    for (size_t i = 0; i < text->len; i++) {
        text->data[len] = text->data[i];
        len += text->data[i] != 0;
    }
    text->len = len;
}

void fmt_thread_read_document(struct fmt_collector *collector,
                              struct assay_bytes media_type,
                              struct assay_bytes bytes)
{
    const struct assay_charset *charset =
        assay_charset_find(assay_header_parameter(media_type, "charset"));
    struct assay_buffer text = {0};
    struct assay_bytes whole = bytes;

    if (charset == NULL && fmt_http_is_html(media_type)) {
        charset = assay_declaration_find(bytes, false, &text);
        text.len = 0;
    }
    /* A cut within the last character doesn't make it another encoding. */
    while (whole.len > 0 && whole.data[whole.len - 1] >= 0x80) {
        whole.len--;
    }
    if (charset == NULL && assay_charset_is_utf8(whole)) {
        charset = assay_charset_find(assay_bytes_of("utf-8"));
    }
    collector->thread.is_encoding_unclear |=
        charset == NULL && !fmt_encoding_has_mark(bytes);
    (void)assay_charset_decode(charset, bytes, &text);
    drop_zeros(&text);
    assay_buffer_add_byte(&text, 0);
    fmt_collector_fail(collector, assay_buffer_err(&text));
    if (collector->err == ASSAY_OK) {
        struct assay_bytes all = {text.data, text.len - 1};

        /* As curl --include saves it. */
        if (assay_ascii_has(all, 0, "http/")) {
            all = assay_ascii_slice(all, fmt_http_head_len(all), all.len);
        }
        read_decoded(
            collector,
            assay_ascii_slice(all, assay_ascii_skip_space(all, 0), all.len));
    }
    assay_buffer_clear(&text);
}

/* A damaged archive may have any bytes for a host, which a record can't hold.
 */
static void set_address(struct fmt_collector *collector, struct assay_bytes url)
{
    const struct assay_bytes host = store_url_split(url).host;
    const bool is_text = assay_text_check(host, NULL) == ASSAY_OK;
    struct assay_buffer lower = {0};

    for (size_t i = 0; store_url_begins(url, 0) && i < host.len; i++) {
        const int byte = is_text ? assay_ascii_lower(host.data[i]) : '?';

        assay_buffer_add_byte(&lower, (uint8_t)byte);
    }
    collector->served_by =
        assay_bytes_of(fmt_collector_take(collector, &lower));
    collector->url = fmt_collector_copy(collector, url);
}

static bool locate(struct fmt_collector *collector)
{
    const char *found = collector->thread.service;

    for (size_t i = 0; services[i] != NULL; i++) {
        if ((found == NULL || found == services[i]->name) &&
            services[i]->locate != NULL && services[i]->locate(collector)) {
            collector->expected = services[i];
            return true;
        }
    }
    return false;
}

const char *fmt_thread_service_named(const char *name)
{
    for (size_t i = 0; name != NULL && services[i] != NULL; i++) {
        if (strcmp(services[i]->name, name) == 0) {
            return services[i]->name;
        }
    }
    return NULL;
}

bool fmt_thread_locate(struct fmt_collector *collector, struct assay_bytes url)
{
    set_address(collector, url);
    return locate(collector);
}

void fmt_thread_add(struct fmt_collector *collector,
                    const struct fmt_thread_file *answer)
{
    set_address(collector, answer->url);
    (void)fmt_collector_note(collector, collector->url);
    if (answer->bytes.len == 0) {
        return;
    }
    if (assay_ascii_has(answer->bytes, 0, "pk\3\4")) {
        fmt_thread_read_zip(collector, answer->bytes);
    } else if (assay_format_of(answer->media_type) == ASSAY_FORMAT_MIME) {
        fmt_thread_read_mhtml(collector, answer->bytes);
    } else if (fmt_sniff_binary(answer->bytes) == NULL) {
        fmt_thread_read_document(collector, answer->media_type, answer->bytes);
    }
}

void fmt_thread_begin(struct fmt_collector *collector,
                      const struct fmt_thread_file *file)
{
    fmt_collector_init(collector);
    collector->file_origin = file->origin;
    assay_hash(file->bytes, collector->thread.sha256);
    collector->thread.url =
        assay_bytes_of(fmt_collector_copy(collector, file->url));
    fmt_thread_add(collector, file);
    (void)locate(collector);
}

bool fmt_thread_is_login_wall(struct assay_bytes html, size_t text_len)
{
    struct fmt_tree *root = NULL;
    const bool is_wall = text_len < FMT_THREAD_GATE_TEXT_MAX && html.len > 0 &&
                         fmt_tree_of_html(html, &root) == ASSAY_OK &&
                         fmt_tree_find(root, "type=password") != NULL;

    free(root);
    return is_wall;
}

/* A page may have a transcript, which shows only in its text. */
static void add_text(struct fmt_collector *collector)
{
    struct assay_lines text = collector->own;

    collector->own = (struct assay_lines){.marks_paragraphs = true};
    fmt_transcript.read_text(collector, assay_buffer_bytes(&text.text));
    if (collector->count > 0) {
        collector->thread.service = fmt_transcript.name;
        assay_buffer_clear(&text.text);
        return;
    }
    assay_buffer_clear(&collector->own.text);
    collector->own = text;
    fmt_collector_add(collector, &(struct fmt_post_facts){0});
}

static void read_as_text(struct fmt_collector *collector,
                         const struct fmt_thread_file *file)
{
    struct assay_buffer *text = &collector->own.text;

    assay_buffer_clear(text);
    enum assay_err err = assay_reading_add_marked(file->media_type, file->bytes,
                                                  &collector->own);

    collector->input_len += text->len;
    collector->next_page = NULL;
    collector->stated_count = 0;
    if (err != ASSAY_OK) {
        fmt_collector_problem(collector, "This kind of file has no text.");
    } else if (fmt_http_is_html(file->media_type) &&
               fmt_thread_is_login_wall(file->bytes, text->len)) {
        collector->thread.problem = FMT_THREAD_LOGIN " " FMT_THREAD_ADVICE;
        err = ASSAY_E_MALFORMED;
    } else if (collector->expected != NULL) {
        fmt_collector_problem(
            collector,
            fmt_collector_format(
                collector,
                "No posts of %s were found, so this is read as a plain page.",
                collector->expected->name));
    }
    fmt_collector_fail(collector, err);
    add_text(collector);
}

enum assay_err fmt_thread_end(struct fmt_collector *collector,
                              const struct fmt_thread_file *file,
                              struct fmt_thread *thread_out)
{
    if (collector->count == 0 && collector->err == ASSAY_OK &&
        !file->wants_only_posts) {
        read_as_text(collector, file);
    }
    return fmt_collector_finish(collector, thread_out);
}

enum assay_err fmt_thread_read(const struct fmt_thread_file *file,
                               struct fmt_thread *thread_out)
{
    struct fmt_collector collector;

    fmt_thread_begin(&collector, file);
    if (collector.count > 0 || collector.expected != NULL) {
        fmt_thread_read_warc(&collector, file->warc);
    }
    return fmt_thread_end(&collector, file, thread_out);
}

void fmt_thread_clear(struct fmt_thread *thread)
{
    system_arena_clear(&thread->arena);
    *thread = (struct fmt_thread){0};
}

/* Bluesky's addresses name an author by a handle, or by the DID in the id. */
static bool names_id(struct assay_bytes url, const struct fmt_post *post)
{
    const struct store_url asked = store_url_split(url);
    struct assay_bytes path = asked.path;
    struct assay_bytes id = post->id;

    return store_url_skip(&id, "at://") && store_url_skip(&path, "profile/") &&
           assay_bytes_equal(asked.host, store_url_split(post->url).host) &&
           assay_bytes_equal(store_url_cut(&id, "/"),
                             store_url_cut(&path, "/")) &&
           store_url_skip(&id, "app.bsky.feed.post/") &&
           store_url_skip(&path, "post/") &&
           assay_bytes_equal(id, store_url_cut(&path, "/"));
}

const struct fmt_post *fmt_thread_post_at(const struct fmt_thread *thread,
                                          struct assay_bytes url)
{
    if (url.len == 0) {
        return NULL;
    }
    for (size_t i = 0; i < thread->post_count; i++) {
        if (assay_bytes_equal(thread->posts[i].url, url) ||
            names_id(url, &thread->posts[i])) {
            return &thread->posts[i];
        }
    }
    const struct assay_id wanted = store_url_post_key(url);

    for (size_t i = 0; i < thread->post_count; i++) {
        const struct assay_id key = store_url_post_key(thread->posts[i].url);

        if (assay_id_equal(&key, &wanted)) {
            return &thread->posts[i];
        }
    }
    return NULL;
}

bool fmt_author_has_name(struct assay_bytes author, struct assay_bytes name)
{
    const size_t end = assay_ascii_until(author, 1, "@");

    return assay_bytes_equal(author, name) ||
           assay_bytes_equal(assay_ascii_slice(author, 0, end), name);
}
