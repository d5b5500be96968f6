/* SPDX-License-Identifier: Apache-2.0 */
#include "save_page.h"

#include "cli/report.h"
#include "cli/write/record_builder.h"
#include "fetch.h"
#include "formats/input/media_type.h"
#include "formats/text/display.h"
#include "formats/warc/content_coding.h"
#include "formats/warc/warc_write.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/captures/capture_stage.h"

#include <stdio.h>
#include <stdlib.h>

/* A body of a capture that has a media type alone. */
#define PROBE_SIZE 1024

enum part { PART_DOCUMENT, PART_WARC, PART_PICTURE, PART_COUNT };

/* A page on its way into the ledger. */
struct keeping {
    struct cli_context *context;
    const struct cli_signer *signer;
    const struct capture_web_page *page;
    bool has[PART_COUNT];
    struct assay_capture captures[PART_COUNT];
    struct assay_id ids[PART_COUNT];
};

static enum assay_err put_staged(void *context, struct assay_bytes bytes)
{
    return store_capture_stage_add(context, bytes);
}

/* Writes what is to be captured. */
typedef enum assay_err (*write_fn)(const struct keeping *keeping,
                                   struct store_capture_stage *stage);

static enum assay_err write_document(const struct keeping *keeping,
                                     struct store_capture_stage *stage)
{
    return fmt_unpack(keeping->page->document, ASSAY_CAPTURE_MAX, put_staged,
                      stage);
}

static enum assay_err write_warc(const struct keeping *keeping,
                                 struct store_capture_stage *stage)
{
    struct fmt_warc_writer writer = {
        .put = put_staged, .context = stage, .time_s = keeping->context->now_s};
    enum assay_err err = fmt_warc_write_info(&writer, capture_fetch_agent());

    for (size_t index = 0;
         err == ASSAY_OK && index < keeping->page->answer_count; index++) {
        err = fmt_warc_write_exchange(&writer, &keeping->page->answers[index]);
    }
    return err;
}

static enum assay_err write_picture(const struct keeping *keeping,
                                    struct store_capture_stage *stage)
{
    return store_capture_stage_add(stage, keeping->page->picture);
}

/* Stores bytes, and notes in capture which they are. */
static enum assay_err store_bytes(const struct keeping *keeping, write_fn write,
                                  struct assay_capture *capture)
{
    struct store_capture_info info;
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    enum assay_err err =
        store_capture_stage_begin(keeping->context->ledger, &stage);

    if (err == ASSAY_OK) {
        err = write(keeping, &stage);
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

/* What the server says of the document, else what its bytes look like. */
static enum assay_err find_type(struct keeping *keeping)
{
    const struct fmt_exchange *page = keeping->page->document;
    struct assay_bytes type =
        fmt_http_field(assay_buffer_bytes(&page->head), "content-type");
    struct assay_bytes bytes;

    if (is_type(type)) {
        keeping->captures[PART_DOCUMENT].media_type = type;
        return ASSAY_OK;
    }
    enum assay_err err =
        store_captures_get(keeping->context->ledger,
                           keeping->captures[PART_DOCUMENT].sha256, &bytes);
    if (err == ASSAY_OK) {
        keeping->captures[PART_DOCUMENT].media_type =
            assay_bytes_of(fmt_media_type("", bytes));
        store_captures_release(bytes);
    }
    return err;
}

static enum cli_exit refuse(const struct keeping *keeping, enum assay_err err)
{
    const char *url = (const char *)keeping->page->document->url.data;

    if (err == ASSAY_E_LIMIT) {
        cli_report("%s is too large: unpacked, a page can have at most %d "
                   "bytes.",
                   url, ASSAY_CAPTURE_MAX);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_VERSION) {
        cli_report("%s is packed in a way that Assay can't read.", url);
        return CLI_REFUSED;
    }
    return cli_report_err(url, err, NULL);
}

static enum cli_exit store_all(struct keeping *keeping)
{
    static const write_fn writers[PART_COUNT] = {write_document, write_warc,
                                                 write_picture};
    enum assay_err err = ASSAY_OK;

    for (size_t part = 0; err == ASSAY_OK && part < PART_COUNT; part++) {
        if (keeping->has[part]) {
            err = store_bytes(keeping, writers[part], &keeping->captures[part]);
        }
    }
    if (err == ASSAY_OK &&
        keeping->captures[PART_DOCUMENT].media_type.data == NULL) {
        err = find_type(keeping);
    }
    return err == ASSAY_OK ? CLI_DONE : refuse(keeping, err);
}

/* Signs one capture; belongs_to NULL: it stands for itself. */
static enum cli_exit put_capture(const struct keeping *keeping,
                                 struct store_batch *batch,
                                 const struct assay_capture *capture,
                                 const struct assay_id *belongs_to,
                                 struct assay_id *id_out)
{
    enum cli_exit exit_code = CLI_DONE;
    struct cli_builder *builder = malloc(sizeof(*builder));

    if (builder == NULL) {
        return cli_report_err("signing", ASSAY_E_NOMEM, NULL);
    }
    cli_builder_begin(builder, ASSAY_KIND_CAPTURE);
    if (belongs_to != NULL) {
        exit_code =
            cli_builder_about(builder, ASSAY_REL_BELONGS_TO, belongs_to);
    }
    if (exit_code == CLI_DONE) {
        assay_capture_write(capture, builder->salt, &builder->writer);
        exit_code = cli_builder_end(builder);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_signer_put(keeping->context, batch, keeping->signer,
                                   &builder->store, id_out);
    }
    free(builder);
    return exit_code;
}

/* Signs all parts, or none. */
static enum cli_exit sign(struct keeping *keeping)
{
    struct cli_context *context = keeping->context;
    const char *folder = store_ledger_dir(context->ledger);
    struct store_batch *batch = NULL;
    enum assay_err err =
        store_batch_begin(context->ledger, context->now_s, &batch);

    if (err != ASSAY_OK) {
        return cli_report_err(folder, err, NULL);
    }
    enum cli_exit exit_code = CLI_DONE;
    for (size_t part = 0; exit_code == CLI_DONE && part < PART_COUNT; part++) {
        if (keeping->has[part]) {
            exit_code = put_capture(
                keeping, batch, &keeping->captures[part],
                part == PART_DOCUMENT ? NULL : &keeping->ids[PART_DOCUMENT],
                &keeping->ids[part]);
        }
    }
    if (exit_code != CLI_DONE) {
        store_batch_abort(batch);
        return exit_code;
    }
    err = store_batch_commit(batch);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(folder, err, NULL);
}

static void tell_part(const struct keeping *keeping, enum part part,
                      const char *what)
{
    char id[ASSAY_ID_TEXT_MAX];
    char size[FMT_SIZE_MAX];

    if (keeping->has[part] && !keeping->page->is_one_of_many) {
        fmt_id_short(ASSAY_ID_CAPTURE, keeping->ids[part].hash, 0, id);
        fmt_size(keeping->captures[part].size, size);
        cli_note("Saved %s: %s, %s.", what, size, id);
    }
}

/* Tells what was kept: the id of the document alone is for programs. */
static enum cli_exit tell(const struct keeping *keeping)
{
    const struct assay_capture *document = &keeping->captures[PART_DOCUMENT];
    char id[ASSAY_ID_TEXT_MAX];
    char size[FMT_SIZE_MAX];

    for (size_t index = 0; index + 1 < keeping->page->answer_count; index++) {
        const struct fmt_exchange *answer = &keeping->page->answers[index];

        cli_note("%s redirects (%u).", (const char *)answer->url.data,
                 fmt_http_status(assay_buffer_bytes(&answer->head)));
    }
    fmt_size(document->size, size);
    cli_note("Saved %s: %s, %.*s.", (const char *)document->url.data, size,
             (int)document->media_type.len,
             (const char *)document->media_type.data);
    tell_part(keeping, PART_WARC, "the server's answers as a WARC file");
    tell_part(keeping, PART_PICTURE, "a picture of the page");
    assay_id_format(ASSAY_ID_CAPTURE, keeping->ids[PART_DOCUMENT].hash, id);
    (void)printf("%s\n", id);
    return cli_report_output();
}

static enum cli_exit print_parts(const struct keeping *keeping)
{
    struct assay_capture captures[PART_COUNT];
    size_t count = 0;

    for (size_t part = 0; part < PART_COUNT; part++) {
        if (keeping->has[part]) {
            captures[count++] = keeping->captures[part];
        }
    }
    return capture_keep_print_unsigned(captures, count);
}

static bool is_title(struct assay_bytes title)
{
    return title.len > 0 && title.len <= ASSAY_TITLE_MAX &&
           assay_ascii_until(title, 0, "\t\n") == title.len &&
           assay_text_check(title, NULL) == ASSAY_OK;
}

/* Fills in all that the records say but for their bytes. */
static void describe(struct keeping *keeping, const struct assay_capture *said)
{
    const struct capture_web_page *page = keeping->page;
    struct assay_capture *document = &keeping->captures[PART_DOCUMENT];
    struct assay_capture *warc = &keeping->captures[PART_WARC];
    struct assay_capture *picture = &keeping->captures[PART_PICTURE];

    *document = *said;
    document->url = assay_buffer_bytes(&page->document->url);
    document->tool = assay_bytes_of(page->tool);
    if (page->media_type != NULL) {
        document->media_type = assay_bytes_of(page->media_type);
    }
    if (said->title.data == NULL && is_title(page->title)) {
        document->title = page->title;
    }
    document->has_captured_at = true;
    document->captured_at_s = page->document->time_s;
    *picture = *document;
    picture->media_type = assay_bytes_of("image/png");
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

enum cli_exit capture_keep_page(const struct capture_keeper *keeper,
                                const struct capture_web_page *page)
{
    struct keeping keeping = {
        .context = keeper->context,
        .signer = keeper->signer,
        .page = page,
        .has = {true, page->answer_count > 0, page->picture.len > 0},
    };

    describe(&keeping, keeper->said);
    enum cli_exit exit_code = store_all(&keeping);
    if (exit_code == CLI_DONE && keeper->signer->secret == NULL) {
        return print_parts(&keeping);
    }
    if (exit_code == CLI_DONE) {
        exit_code = sign(&keeping);
    }
    return exit_code == CLI_DONE ? tell(&keeping) : exit_code;
}

enum cli_exit capture_keep_print_unsigned(const struct assay_capture *captures,
                                          size_t count)
{
    struct cli_builder builder;

    for (size_t index = 0; index < count; index++) {
        cli_builder_begin(&builder, ASSAY_KIND_CAPTURE);
        assay_capture_write(&captures[index], builder.salt, &builder.writer);
        enum cli_exit exit_code = cli_builder_end(&builder);
        if (exit_code != CLI_DONE) {
            return exit_code;
        }
        for (size_t at = 0; at < builder.store.body.len; at++) {
            (void)printf("%02x", builder.store.body.data[at]);
        }
        (void)putchar(index + 1 < count ? ' ' : '\n');
    }
    return cli_report_output();
}
