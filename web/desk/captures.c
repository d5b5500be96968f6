/* SPDX-License-Identifier: Apache-2.0 */
#include "captures.h"

#include "formats/input/media_type.h"
#include "present/desk/same_bytes.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"
#include "quota.h"
#include "run_assay.h"
#include "store/captures/file.h"
#include "store/captures/page.h"
#include "store/teams/hosted.h"
#include "system/array.h"
#include "system/files.h"
#include "workflow/capture/chromium.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/hollow_page.h"
#include "workflow/capture/saved_thread.h"
#include "workflow/capture/sender.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

/* The app asks for each capture of the same bytes. */
#define SAME_BYTES_MAX 8

/* A web archive with a few videos. */
#define UPLOAD_MAX ((uint64_t)512 * 1024 * 1024)

static enum assay_err refuse_gap(struct web_desk_call *call)
{
    return web_desk_refuse(call, WEB_CAPTURE_FAILED,
                           "The upload was interrupted. Send the file again.");
}

static FILE *new_upload(const struct web_desk_call *call)
{
    int fd = -1;
    FILE *upload = web_transfer_file(call->desk->ledger, &fd) == ASSAY_OK
                       ? fdopen(fd, "w+")
                       : NULL;

    if (upload == NULL) {
        system_files_close(fd);
    }
    return upload;
}

/* Charges the files whose captures `assay capture --unsigned` has proposed. It
 * prints each body as a word in hexadecimal. */
static void charge_saved(struct web_desk_call *call, const char *rest)
{
    struct assay_buffer files = {0};
    uint8_t body[ASSAY_RECORD_MAX];

    while (*rest != '\0') {
        const size_t word_len = strcspn(rest, " \n");
        struct store_upload file = {.team = call->me.team};
        struct assay_capture capture;
        size_t len = 0;

        if (sodium_hex2bin(body, sizeof(body), rest, word_len, NULL, &len,
                           NULL) == 0 &&
            assay_capture_read((struct assay_bytes){body, len}, &capture,
                               NULL) == ASSAY_OK) {
            file.size = capture.size;
            memcpy(file.sha256, capture.sha256, sizeof(file.sha256));
            SYSTEM_ARRAY_ADD(&files, file);
        }
        rest += word_len;
        rest += strspn(rest, " \n");
    }
    web_quota_charge(call->desk->quotas, system_array_items(&files),
                     files.len / sizeof(struct store_upload));
    assay_buffer_clear(&files);
}

static bool has_said(const struct web_desk_call *call, const char *words)
{
    const char *said = json_string_value(json_object_get(call->out, "detail"));

    return said != NULL && strstr(said, words) != NULL;
}

static const char *sender_in(struct assay_bytes notes)
{
    if (assay_ascii_contains(notes, CAPTURE_SENDER_IN_PAGE)) {
        return "page";
    }
    return assay_ascii_contains(notes, CAPTURE_SENDER_IN_LINK) ? "link" : NULL;
}

/* Runs `assay capture` with up to three more words. A command that fails may
 * have stored files, too. */
static enum assay_err run_capture(struct web_desk_call *call,
                                  const char *const more[3], int input)
{
    const struct web_quota_option limit =
        web_quota_option(web_quota_room(call));
    const char *const words[] = {"capture", "--unsigned", limit.text, more[0],
                                 more[1],   more[2],      NULL};
    struct system_output printed = {0};
    const enum assay_err err =
        web_run_assay_noting(call, words, input, &printed);
    const char *sender = sender_in(assay_buffer_bytes(&printed.errors));

    assay_buffer_add_byte(&printed.output, 0);
    if (!printed.output.has_failed) {
        charge_saved(call, (const char *)printed.output.data);
    }
    system_output_clear(&printed);
    if (sender != NULL) {
        fmt_doc_put_word(&call->doc, call->out, "sender", sender);
    }
    if (has_said(call, "than --max-bytes allows") ||
        has_said(call, assay_err_phrase(ASSAY_E_FULL))) {
        return web_desk_refuse(call, WEB_NO_ROOM_FOR_FILE,
                               "This doesn't fit into the desk's quota or on "
                               "the node's disk. Tell the node's operator.");
    }
    return err;
}

enum assay_err web_desk_capture(struct web_desk_call *call,
                                struct store_row *row_out,
                                struct assay_capture *capture_out)
{
    enum assay_err err = web_desk_row(call, row_out);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_record *record = &row_out->record;
    if (record->payload.kind != ASSAY_KIND_CAPTURE ||
        record->body.data == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    return assay_capture_read(record->body, capture_out, NULL);
}

FILE *web_desk_take_upload(struct web_desk_call *call, uint64_t len)
{
    FILE *upload = web_caller_state_take_upload(&call->caller);

    if (upload != NULL && (uint64_t)lseek(fileno(upload), 0, SEEK_END) != len) {
        (void)fclose(upload);
        return NULL;
    }
    return upload;
}

/* Why a stranger's scripts don't run on this node; NULL if they may. */
static const char *why_no_browser(const struct web_desk_call *call)
{
    struct capture_job job = {.ledger = NULL};
    struct assay_id team = {{0}};
    char path[PATH_MAX];

    while (store_hosted_next(call->unmasked, &team) == ASSAY_OK) {
        if (!assay_id_equal(&team, &call->me.team)) {
            return "This node doesn't save pages with a browser, because it "
                   "also holds other desks' drafts.";
        }
    }
    if (capture_chromium_find(&job, path) != CAPTURE_OK) {
        return "The node needs the package chromium.";
    }
    return geteuid() == 0 && getenv("ASSAY_BROWSER_AS_ROOT") == NULL
               ? "The node runs as root, where Chromium has no sandbox."
               : NULL;
}

bool web_desk_can_browse(const struct web_desk_call *call)
{
    return why_no_browser(call) == NULL;
}

static enum assay_err fetch_with_browser(struct web_desk_call *call,
                                         const char *url)
{
    /* Chromium needs a few seconds more to end. */
    const char *const words[] = {"--browser", "--timeout=42", url};

    if (atomic_exchange(&call->desk->is_browsing, true)) {
        return ASSAY_E_BUSY;
    }
    const enum assay_err err = run_capture(call, words, -1);
    call->desk->is_browsing = false;
    /* It does so where it can't set up its sandbox, as under the systemd unit.
     */
    if (assay_ascii_has(fmt_doc_text(call->out, "detail"), 0,
                        "assay: chromium ended")) {
        return web_desk_refuse(call, WEB_NO_BROWSER,
                               "Chromium ended on the node. The node's service "
                               "may not allow it to run.");
    }
    return err;
}

enum assay_err web_desk_fetch(struct web_desk_call *call)
{
    const char *url = json_string_value(json_object_get(call->in, "url"));
    const char *const words[] = {"--timeout=45", url, NULL};

    /* The command would take any other word for a file or an option. */
    if (url == NULL || !assay_text_is_url(assay_bytes_of(url))) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "This is not a web address that begins with https:// or http://.");
    }
    const bool uses_browser =
        json_is_true(json_object_get(call->in, "browser"));
    const char *why = uses_browser ? why_no_browser(call) : NULL;
    enum assay_err err = web_desk_spend(call, WEB_COST_CAPTURE, 1);

    if (err == ASSAY_OK && why != NULL) {
        err = web_desk_refuse(call, WEB_NO_BROWSER, why);
    }
    /* A page's size is not known beforehand. */
    if (err == ASSAY_OK) {
        err = web_quota_check(call, 1);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    return uses_browser ? fetch_with_browser(call, url)
                        : run_capture(call, words, -1);
}

enum assay_err web_desk_upload(struct web_desk_call *call)
{
    const struct assay_bytes part = call->request->body;
    const char *text = web_pairs_get(call->request->query, "offset");
    const uint64_t offset = text == NULL ? 0 : strtoumax(text, NULL, 10);
    enum assay_err err = offset > UPLOAD_MAX - part.len
                             ? ASSAY_E_LIMIT
                             : web_desk_spend(call, WEB_COST_BYTE, part.len);

    if (err == ASSAY_OK) {
        err = web_quota_check_disk(call, part.len);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    FILE *upload =
        offset == 0 ? new_upload(call) : web_desk_take_upload(call, offset);
    if (upload == NULL) {
        return offset == 0 ? ASSAY_E_IO : refuse_gap(call);
    }
    err = system_files_write(fileno(upload), part);
    if (err != ASSAY_OK) {
        (void)fclose(upload);
        return err;
    }
    web_caller_state_keep_upload(&call->caller, upload);
    return ASSAY_OK;
}

static enum assay_err look_for_same_bytes(struct web_desk_call *call)
{
    const struct assay_bytes hex = fmt_doc_text(call->in, "sha256");
    uint8_t sha256[ASSAY_HASH_SIZE];

    if (hex.len == 0) {
        return ASSAY_OK;
    }
    if (hex.len != 2 * sizeof(sha256) ||
        sodium_hex2bin(sha256, sizeof(sha256), (const char *)hex.data, hex.len,
                       NULL, NULL, NULL) != 0) {
        return ASSAY_E_MALFORMED;
    }
    json_t *list = web_desk_list(call, call->out, "same_bytes");
    struct store_row row = {};
    enum assay_err err = ASSAY_OK;

    while (json_array_size(list) < SAME_BYTES_MAX &&
           (err = present_same_bytes_next(web_desk_of(call), sha256, &row)) ==
               ASSAY_OK) {
        char id[ASSAY_ID_TEXT_MAX];

        assay_id_format(ASSAY_ID_CAPTURE, row.record.id.hash, id);
        fmt_doc_add(&call->doc, list, json_string(id));
    }
    return assay_allow_not_found(err);
}

enum assay_err web_desk_save(struct web_desk_call *call)
{
    const bool is_archive =
        json_is_true(json_object_get(call->in, "is_archive"));
    const char *const words[] = {is_archive ? "--warc=-" : "-", NULL, NULL};
    enum assay_err err = web_desk_spend(call, WEB_COST_CAPTURE, 1);

    if (err != ASSAY_OK) {
        return err;
    }
    const uint64_t size =
        (uint64_t)json_integer_value(json_object_get(call->in, "size"));
    FILE *upload = web_desk_take_upload(call, size);

    if (upload == NULL) {
        return refuse_gap(call);
    }
    err = look_for_same_bytes(call);
    if (err == ASSAY_OK) {
        err = web_quota_check(call, size);
    }
    if (err == ASSAY_OK) {
        (void)lseek(fileno(upload), 0, SEEK_SET);
        err = run_capture(call, words, fileno(upload));
    }
    (void)fclose(upload);
    return err;
}

static void put_lines(struct web_desk_call *call, const char *key,
                      struct assay_bytes text)
{
    struct assay_buffer lines = {0};

    assay_buffer_add(&lines, text);
    assay_buffer_add_byte(&lines, '\n');
    fmt_doc_put_text(&call->doc, call->out, key, assay_buffer_bytes(&lines));
    assay_buffer_clear(&lines);
}

/* If so, it answers with the texts of both rules, and the shown one. */
static bool has_markup(struct web_desk_call *call,
                       const struct assay_capture *capture)
{
    struct store_page page;

    if (!assay_reading_has_text(capture->media_type) ||
        store_page_open(call->desk->ledger, capture, &page) != ASSAY_OK) {
        return false;
    }
    const bool has = page.markup.changes.len > 0;

    if (has) {
        put_lines(call, "output", page.page.text);
        put_lines(call, "marked", page.marked.text);
        put_lines(call, "shown", page.shown);
    }
    store_page_close(&page);
    return has;
}

/* The web archive has the address at which the visit has ended. */
static enum capture_hollow hollow_of(struct web_desk_call *call,
                                     const struct store_row *row,
                                     const struct assay_capture *capture)
{
    struct assay_capture answers;

    return capture_thread_answers(call->view, row, &answers) != NULL &&
                   capture_is_consent_address(capture->url, answers.url)
               ? CAPTURE_CONSENT
               : capture_hollow_of(call->desk->ledger, capture);
}

bool web_desk_is_encoding_unclear(struct web_desk_call *call,
                                  const struct assay_capture *capture)
{
    struct assay_bytes bytes;

    if (!assay_reading_has_text(capture->media_type) ||
        store_captures_read(call->desk->ledger, capture->sha256, &bytes) !=
            ASSAY_OK) {
        return false;
    }
    const bool is = fmt_media_is_encoding_unclear(capture->media_type, bytes);

    store_captures_release(bytes);
    return is;
}

enum assay_err web_desk_text(struct web_desk_call *call)
{
    char id[ASSAY_ID_TEXT_MAX];
    const char *const words[] = {"capture", "--text", id, "--pages", NULL};
    static const char *const warnings[] = {[CAPTURE_EMPTY] = "empty",
                                           [CAPTURE_FORWARDS] = "forwards",
                                           [CAPTURE_CONSENT] = "consent"};
    struct assay_capture capture;
    struct store_row row;
    enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err != ASSAY_OK) {
        return err;
    }
    if (web_desk_is_encoding_unclear(call, &capture)) {
        fmt_doc_put_word(&call->doc, call->out, "warning", "encoding");
        return ASSAY_OK;
    }
    assay_id_format(ASSAY_ID_CAPTURE, row.record.id.hash, id);
    fmt_doc_put_word(&call->doc, call->out, "warning",
                     warnings[hollow_of(call, &row, &capture)]);
    /* Exit code 1 says that the capture has no text. */
    return has_markup(call, &capture) ? ASSAY_OK
                                      : web_run_assay(call, words, 1);
}

enum assay_err web_desk_judge(struct web_desk_call *call)
{
    struct store_quote_search search = {.view = call->view, .may_fetch = true};
    struct store_quote_difference difference = {};
    struct assay_capture capture;
    struct store_row row;
    enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err == ASSAY_OK) {
        struct assay_place place = {
            .has_capture = true,
            .capture = row.record.id,
            .text_quote = {.rule = ASSAY_MARKUP_RULE,
                           .exact = fmt_doc_text(call->in, "exact"),
                           .prefix = fmt_doc_text(call->in, "prefix"),
                           .suffix = fmt_doc_text(call->in, "suffix")}};
        const struct assay_bytes root = fmt_doc_text(call->in, "root");

        (void)sodium_hex2bin(
            place.text_quote.root, sizeof(place.text_quote.root),
            (const char *)root.data, root.len, NULL, NULL, NULL);
        err = assay_allow_not_found(
            capture_difference_find(&search, &place, &difference));
    }
    fmt_doc_put_word(&call->doc, call->out, "flaw",
                     store_flaw_name(difference.flaw));
    assay_buffer_clear(&difference.words);
    return err;
}

enum assay_err web_desk_bytes(struct web_desk_call *call)
{
    struct assay_capture capture;
    struct store_row row;
    uint64_t size = 0;
    int fd = -1;
    enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err == ASSAY_OK) {
        err =
            store_captures_open(call->desk->ledger, capture.sha256, &fd, &size);
    }
    if (err == ASSAY_OK) {
        web_response_file(call->response, fd, size, "application/octet-stream");
    }
    return err;
}
