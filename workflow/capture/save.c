/* SPDX-License-Identifier: Apache-2.0 */
#include "save.h"

#include "fetch.h"
#include "file.h"
#include "formats/warc/content_coding.h"
#include "formats/warc/warc_write.h"
#include "hollow_page.h"
#include "page_title.h"
#include "sender.h"
#include "store/captures/capture_stage.h"

/* A body of a capture that has a media type alone. */
#define PROBE_SIZE 1024

/* A page on its way into the ledger. */
struct saving {
    const struct capture_job *job;
    const struct capture_web_page *page;
    struct capture_saved saved;
    struct capture_page_title own;
};

/* Without a stage, it only counts. */
struct sink {
    struct store_capture_stage *stage;
    uint64_t size;
};

static enum assay_err put(void *context, struct assay_bytes bytes)
{
    struct sink *sink = context;

    sink->size += bytes.len;
    return sink->stage != NULL ? store_capture_stage_add(sink->stage, bytes)
                               : ASSAY_OK;
}

/* Writes what is to be captured. */
typedef enum assay_err (*write_fn)(const struct saving *saving,
                                   struct sink *sink);

static enum assay_err write_document(const struct saving *saving,
                                     struct sink *sink)
{
    return fmt_unpack(saving->page->document, ASSAY_CAPTURE_MAX, put, sink);
}

static enum assay_err write_warc(const struct saving *saving, struct sink *sink)
{
    struct fmt_warc_writer writer = {
        .put = put, .context = sink, .time_s = saving->job->now_s};
    enum assay_err err = fmt_warc_write_info(&writer, capture_fetch_agent());

    for (size_t index = 0;
         err == ASSAY_OK && index < saving->page->answer_count; index++) {
        err = fmt_warc_write_exchange(&writer, &saving->page->answers[index]);
    }
    for (size_t i = 0; err == ASSAY_OK && i < saving->page->posts_count; i++) {
        err = fmt_warc_write_exchange(&writer, &saving->page->posts[i]);
    }
    return err;
}

static enum assay_err write_picture(const struct saving *saving,
                                    struct sink *sink)
{
    return put(sink, saving->page->picture);
}

static enum assay_err write_screen(const struct saving *saving,
                                   struct sink *sink)
{
    return put(sink, saving->page->screen);
}

static const write_fn writers[CAPTURE_PART_COUNT] = {
    write_document, write_warc, write_picture, write_screen};

static enum assay_err measure(const struct saving *saving, struct sink *sink)
{
    enum assay_err err = ASSAY_OK;

    for (size_t part = 0; err == ASSAY_OK && part < CAPTURE_PART_COUNT;
         part++) {
        if (saving->saved.has[part]) {
            err = writers[part](saving, sink);
        }
    }
    return err;
}

/* Stores bytes, and notes in capture which they are. */
static enum assay_err store_bytes(const struct saving *saving, write_fn write,
                                  struct assay_capture *capture)
{
    struct store_capture_info info;
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    enum assay_err err = store_capture_stage_begin(saving->job->ledger, &stage);

    if (err == ASSAY_OK) {
        err = write(saving, &(struct sink){&stage, 0});
    }
    if (err == ASSAY_OK) {
        store_capture_stage_finish(&stage, &info);
        err = store_capture_stage_keep(&stage, &info);
    }
    store_capture_stage_drop(&stage);
    if (err == ASSAY_OK) {
        capture->size = info.size;
        memcpy(capture->sha256, info.sha256, sizeof(capture->sha256));
    }
    return err;
}

/* Whether a record may hold a media type: what a server sends can be anything.
 */
static bool is_type(struct assay_bytes type)
{
    static const uint8_t salt[ASSAY_SALT_SIZE];
    const struct assay_capture probe = {.media_type = type};
    uint8_t body[PROBE_SIZE];
    struct assay_capture read;
    struct assay_cbor_writer writer;
    struct assay_fault fault;

    if (type.len == 0 || type.len > ASSAY_NAME_MAX) {
        return false;
    }
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_capture_write(&probe, salt, &writer);
    return assay_capture_read((struct assay_bytes){body, writer.len}, &read,
                              &fault) == ASSAY_OK;
}

static enum assay_err store_all(struct saving *saving)
{
    enum assay_err err = ASSAY_OK;

    for (size_t part = 0; err == ASSAY_OK && part < CAPTURE_PART_COUNT;
         part++) {
        if (saving->saved.has[part]) {
            err =
                store_bytes(saving, writers[part], &saving->saved.parts[part]);
        }
    }
    return err == ASSAY_OK
               ? capture_guess_type(saving->job, "", saving->saved.parts)
               : err;
}

/* What the user or a browser has said goes first. */
static enum assay_err add_title(struct saving *saving)
{
    struct assay_capture *document = &saving->saved.parts[CAPTURE_DOCUMENT];
    const enum assay_err err = capture_page_title_read(
        saving->page->document, document->media_type, &saving->own);

    if (document->title.data == NULL && saving->own.title[0] != '\0') {
        document->title = assay_bytes_of(saving->own.title);
    }
    if (document->published.data == NULL && saving->own.day[0] != '\0') {
        document->published = assay_bytes_of(saving->own.day);
    }
    return err;
}

/* Fills in all that the records say but for their bytes. */
static void describe(struct saving *saving, const struct assay_capture *said)
{
    const struct capture_web_page *page = saving->page;
    struct assay_capture *document = &saving->saved.parts[CAPTURE_DOCUMENT];
    struct assay_capture *warc = &saving->saved.parts[CAPTURE_WARC];
    struct assay_capture *picture = &saving->saved.parts[CAPTURE_PICTURE];
    const struct assay_bytes sent_type = fmt_http_field(
        assay_buffer_bytes(&page->document->head), "content-type");

    *document = *said;
    document->url = assay_buffer_bytes(&page->document->url);
    document->tool = assay_bytes_of(page->tool);
    if (page->media_type != NULL) {
        document->media_type = assay_bytes_of(page->media_type);
    } else if (said->media_type.data == NULL && is_type(sent_type)) {
        document->media_type = sent_type;
    }
    if (said->title.data == NULL && capture_is_title(page->title)) {
        document->title = page->title;
    }
    document->has_captured_at = true;
    document->captured_at_s = page->document->time_s;
    *picture = *document;
    picture->media_type = assay_bytes_of("image/png");
    saving->saved.parts[CAPTURE_SCREEN] = *picture;
    if (page->answer_count > 0) {
        const struct fmt_exchange *last =
            &page->answers[page->answer_count - 1];

        *warc = *document;
        warc->media_type = assay_bytes_of("application/warc");
        warc->url = assay_buffer_bytes(&last->url);
        warc->captured_at_s = last->time_s;
        /* A browser's document did not come with these answers. */
        if (last != page->document) {
            warc->tool = assay_bytes_of(capture_fetch_agent());
        }
    }
}

/* A page that asks for consent is not where anything was said. So the copy
 * keeps the last address before it, and not its title. Its text is too weak a
 * sign for that. Returns whether it seems to be one. */
static bool keep_asked_address(struct saving *saving)
{
    const struct capture_web_page *page = saving->page;
    struct assay_capture *parts = saving->saved.parts;
    const struct assay_bytes last = parts[CAPTURE_DOCUMENT].url;
    struct assay_bytes asked = ASSAY_BYTES_NONE;

    for (size_t i = 0; i < page->answer_count; i++) {
        const struct assay_bytes url =
            assay_buffer_bytes(&page->answers[i].url);

        if (asked.len > 0 && capture_is_consent_address(asked, url)) {
            break;
        }
        asked = assay_bytes_equal(url, last) ? asked : url;
    }
    if (asked.len == 0 || !capture_is_consent_address(asked, last)) {
        return capture_hollow_of(saving->job->ledger,
                                 &parts[CAPTURE_DOCUMENT]) == CAPTURE_CONSENT;
    }
    for (size_t part = 0; part < CAPTURE_PART_COUNT; part++) {
        parts[part].url = part == CAPTURE_WARC ? parts[part].url : asked;
        parts[part].title = saving->job->said.title;
    }
    return true;
}

static enum capture_reason save_page(struct capture_job *job,
                                     const struct capture_web_page *page,
                                     bool may_have_sender)
{
    const char *url = (const char *)page->document->url.data;
    struct saving saving = {
        .job = job,
        .page = page,
        .saved = {.has = {true, page->answer_count > 0, page->picture.len > 0,
                          page->screen.len > 0},
                  .is_one_of_many = page->is_one_of_many}};
    struct sink needed = {NULL, 0};
    enum assay_err err = job->has_budget ? measure(&saving, &needed) : ASSAY_OK;

    if (err == ASSAY_OK) {
        if (needed.size > job->budget) {
            return capture_fail(job, CAPTURE_OVER_BUDGET, url, "");
        }
        job->budget -= needed.size;
        if (job->only_measures) {
            return CAPTURE_OK;
        }
        describe(&saving, &job->said);
        err = store_all(&saving);
    }
    if (err == ASSAY_OK) {
        err = add_title(&saving);
    }
    for (size_t part = 0; may_have_sender && part < CAPTURE_PART_COUNT;
         part++) {
        saving.saved.parts[part].title = job->said.title;
    }
    if (err == ASSAY_OK && !page->is_one_of_many) {
        saving.saved.asks_for_consent = keep_asked_address(&saving);
    }
    if (err == ASSAY_E_LIMIT) {
        return capture_fail(job, CAPTURE_UNPACKED_TOO_LARGE, url, "");
    }
    if (err != ASSAY_OK) {
        return err == ASSAY_E_VERSION
                   ? capture_fail(job, CAPTURE_UNKNOWN_CODING, url, "")
                   : capture_fail_err(job, url, err);
    }
    for (size_t i = 0; i + 1 < page->answer_count; i++) {
        const unsigned status =
            fmt_http_status(assay_buffer_bytes(&page->answers[i].head));

        job->note(job->context,
                  fmt_http_is_whole(status) ? CAPTURE_NOTE_REFRESH
                                            : CAPTURE_NOTE_REDIRECT,
                  (const char *)page->answers[i].url.data, status);
    }
    return capture_deliver(job, &saving.saved);
}

enum capture_reason capture_save_page(struct capture_job *job,
                                      const struct capture_web_page *page)
{
    struct capture_web_page kept = *page;
    const bool may_have_sender = capture_sender_leave_out(job, &kept);

    kept.answer_count = page->omits_answers ? 0 : kept.answer_count;
    return save_page(job, &kept, may_have_sender);
}

enum capture_reason capture_save_file(struct capture_job *job, const char *name,
                                      int fd)
{
    struct capture_saved saved = {.has = {true}, .parts = {job->said}};

    if (capture_is_short_link(job->ledger, job->said.url)) {
        return CAPTURE_SHORT_LINK;
    }
    store_ledger_watch(job->ledger, job->watch);
    const enum capture_reason reason =
        capture_store_file(job, name, fd, &saved.parts[CAPTURE_DOCUMENT]);
    store_ledger_watch(job->ledger, NULL);
    if (reason == CAPTURE_OK &&
        capture_sender_is_in_file(job->ledger, saved.parts)) {
        job->note(job->context, CAPTURE_NOTE_SENDER_IN_PAGE, name, 0);
    }
    return reason == CAPTURE_OK ? capture_deliver(job, &saved) : reason;
}
