/* SPDX-License-Identifier: Apache-2.0 */
#include "folder.h"

#include "../html/html.h"
#include "formats/media/kinds.h"
#include "formats/text/display.h"
#include "formats/warc/http_exchange.h"
#include "present/json/fields.h"
#include "protocol/proof/proof_receipts.h"
#include "system/array.h"

#include <sodium.h>

/* A browser would run the scripts in a page or an SVG file. */
static const char *extension_of(struct assay_bytes media_type)
{
    static const char *const known[][2] = {
        {"application/pdf", "pdf"},
        {"application/warc", "warc"},
        {"application/xhtml+xml", "xhtml.txt"},
        {"image/avif", "avif"},
        {"image/gif", "gif"},
        {"image/heic", "heic"},
        {"image/jpeg", "jpg"},
        {"image/png", "png"},
        {"image/svg+xml", "svg.txt"},
        {"image/webp", "webp"},
        {"text/html", "html.txt"},
        {"text/plain", "txt"}};
    const struct fmt_media_kind *media = fmt_media_kind(media_type);

    for (size_t i = 0; i < sizeof(known) / sizeof(*known); i++) {
        if (fmt_http_is(media_type, known[i][0])) {
            return known[i][1];
        }
    }
    return media != NULL ? media->extension : "bin";
}

static void write_file(struct web_html *html, const struct web_folder *folder,
                       const struct web_folder_file *file)
{
    const struct assay_capture *capture = &file->capture;
    char hash[2 * ASSAY_HASH_SIZE + 1];

    sodium_bin2hex(hash, sizeof(hash), capture->sha256, ASSAY_HASH_SIZE);
    WEB_HTML(
        html, "<li><b>{}</b> {}<br>", web_name(capture->title),
        web_name(capture->url.len > 0 ? capture->url : capture->media_type));
    if (system_array_has_id(system_array_items(&folder->missing),
                            folder->missing.len / sizeof(file->record->id),
                            &file->record->id)) {
        WEB_HTML(html, "<b>Missing:</b> the ledger did not have this file.");
    } else {
        WEB_HTML(html, "<a href='{}'><code>{}</code></a>",
                 web_string(file->path), web_string(file->path));
    }
    WEB_HTML(html, "<br>SHA-256 <code>{}</code></li>\n", web_string(hash));
}

static size_t count_withheld(const struct assay_proof *proof)
{
    size_t count = 0;

    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        const struct assay_record *record = assay_proof_record(proof, i);

        count += record->payload.kind == ASSAY_KIND_CAPTURE &&
                 record->body.data == NULL;
    }
    return count;
}

static void write_files(struct web_html *html, const struct web_folder *folder)
{
    struct web_folder_file file;
    size_t count = 0;

    WEB_HTML(html, "<h2>Saved files</h2><ol>\n");
    for (size_t cursor = 0; web_folder_next_file(folder->proof, &cursor, &file);
         count++) {
        write_file(html, folder, &file);
    }
    WEB_HTML(html, "</ol><p>{}</p>\n",
             web_string(count == 0 ? "None is in this folder."
                                   : "The names of web pages end in .txt, so "
                                     "that opening them runs none of their "
                                     "scripts."));
    const size_t withheld = count_withheld(folder->proof);

    if (withheld > 0) {
        WEB_HTML(html,
                 "<p>Files that were erased, hidden or never published, and "
                 "are not here: {}</p>\n",
                 web_digits(withheld));
    }
}

static void write_stamp(struct web_html *html, const struct web_folder *folder,
                        const struct assay_receipt *receipt, size_t number)
{
    char time[FMT_TIME_MAX];

    fmt_time_words(receipt->stamp.time_s, time);
    WEB_HTML(html, "<li>{}, {}, for:", web_name(receipt->stamp.authority),
             web_string(time));
    for (size_t i = 0; i < assay_receipt_id_count(receipt); i++) {
        const struct assay_id id = assay_receipt_id(receipt, i);
        const struct assay_record *record =
            assay_proof_find(folder->proof, &id);

        WEB_HTML(html, "<br><code>{}</code>",
                 web_id(assay_id_type_of_kind(
                            record != NULL ? record->payload.kind : 0),
                        &id));
    }
    WEB_HTML(html,
             "<pre>openssl ts -verify -in " WEB_FOLDER_STAMPS "/{}.tsr "
             "-data " WEB_FOLDER_STAMPS "/{}.receipt -attime {} "
             "-partial_chain -CAfile CA.pem</pre></li>\n",
             web_digits(number), web_digits(number),
             web_digits(receipt->stamp.time_s));
}

static void write_stamps(struct web_html *html, const struct web_folder *folder)
{
    struct assay_testimony testimony;
    size_t number = 0;
    bool is_sound = false;

    WEB_HTML(html, "<h2>Time-stamps</h2>\n");
    if (folder->stamp_count == 0) {
        WEB_HTML(html, "<p>The server that made this folder has none for this "
                       "claim.</p>\n");
        return;
    }
    WEB_HTML(html,
             "<p>Each is an authority’s word (RFC 3161) that a receipt existed "
             "at that time. The receipt has the root of a hash tree over "
             "records, and step 2 checks that the records below are in it. Get "
             "<code>CA.pem</code>, the authority’s certificate, from the "
             "authority itself, not from whoever gave you this folder. "
             "<code>openssl ts</code> can’t check a signature by RSASSA-PSS; "
             "<code>assay verify --ca CA.pem</code> can.</p>"
             "<ol>\n");
    for (size_t cursor = 0; assay_proof_next_receipt(folder->proof, &cursor,
                                                     &testimony, &is_sound);) {
        if (is_sound && testimony.receipt.is_stamped) {
            write_stamp(html, folder, &testimony.receipt, ++number);
        }
    }
    WEB_HTML(html, "</ol>\n");
}

static void write_steps(struct web_html *html)
{
    WEB_HTML(
        html,
        "<h2>How to check it</h2><ol>\n"
        "<li>Open <a href='" WEB_FOLDER_PAGE "'>" WEB_FOLDER_PAGE "</a>. It "
        "shows the verdicts and who else had them by when, and checks the "
        "signatures in your browser, without a network.</li>\n"
        "<li>That page came with this folder. To be independent of it, run "
        "your own copy of Assay in the folder. It checks the signatures, the "
        "receipts, the time-stamps and each saved file, and prints the "
        "verdicts:<pre>assay verify .</pre>If it does not know a time-stamp’s "
        "authority, add <code>--ca CA.pem</code>.</li>\n"
        "<li>It also prints the id of each desk. Compare that with the one on "
        "the desk’s own site. Anybody can choose a name.</li>\n"
        "<li>To learn whether a correction or retraction was left out, or came "
        "later, ask other desks’ sites:<pre>assay verify --ask .</pre></li>\n"
        "</ol><p>To see only whether a copy of the folder is complete:</p>"
        "<pre>sha256sum -c " WEB_FOLDER_SUMS "</pre>\n"
        "<p>All this shows who signed what, and by when it existed. It does "
        "not show that a desk is right, or that a saved page was really on "
        "the web.</p>\n");
}

bool web_folder_next_file(const struct assay_proof *proof, size_t *cursor,
                          struct web_folder_file *file_out)
{
    char id[ASSAY_ID_TEXT_MAX];

    while (*cursor < assay_proof_record_count(proof)) {
        const struct assay_record *record =
            assay_proof_record(proof, (*cursor)++);

        if (record->payload.kind == ASSAY_KIND_CAPTURE &&
            record->body.data != NULL &&
            assay_capture_read(record->body, &file_out->capture, NULL) ==
                ASSAY_OK) {
            file_out->record = record;
            assay_id_format(ASSAY_ID_CAPTURE, record->id.hash, id);
            (void)snprintf(file_out->path, sizeof(file_out->path),
                           WEB_FOLDER_FILES "/%s.%s", id,
                           extension_of(file_out->capture.media_type));
            return true;
        }
    }
    return false;
}

void web_folder_write_guide(const struct web_folder *folder,
                            struct assay_buffer *out)
{
    const struct assay_record *claim = assay_proof_claim(folder->proof);
    struct web_html html = {
        .out = out, .language = web_languages_find(NULL, NULL), .root = ""};
    char time[FMT_TIME_MAX];

    fmt_time_words(folder->now_s, time);
    WEB_HTML(
        &html,
        "<!doctype html>\n<html lang='en'><head><meta charset='utf-8'>"
        "<meta name='format-detection' content='telephone=no'>\n"
        "<meta name='viewport' content='width=device-width'>"
        "<title>Evidence for a claim</title><style>{}</style></head>\n"
        "<body><main><h1>Evidence for a claim</h1>"
        "<p>This folder has fact-checkers’ signed verdicts on this claim, with "
        "their evidence:</p>"
        "<blockquote dir='auto'>{}</blockquote>"
        "<p><code>{}</code><br>This folder was made at {}.</p>\n",
        web_string("body{font:1rem/1.5 sans-serif;max-width:46rem;"
                   "margin:2rem auto;padding:0 1rem;overflow-wrap:anywhere}"
                   "li{margin:.7rem 0}pre{white-space:pre-wrap;"
                   "padding:.5rem;background:#eee}"),
        web_text(present_fields_gist(claim)),
        web_id(ASSAY_ID_CLAIM, &claim->id), web_string(time));
    write_steps(&html);
    write_files(&html, folder);
    write_stamps(&html, folder);
    WEB_HTML(&html, "</main></body></html>\n");
}
