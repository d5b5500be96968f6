/* SPDX-License-Identifier: Apache-2.0 */
#include "saved.h"

#include "formats/text/display.h"
#include "parts.h"
#include "protocol/reading/reading.h"
#include "store/captures/page.h"
#include "store/refs.h"
#include "workflow/capture/difference.h"

#include <sodium.h>

/* A short book. The download has the rest. */
#define TEXT_LEN_MAX ((size_t)512 << 10)
#define CLAIMS_MAX 20
#define CLAIM_LEN_MAX 300

static void write_claims(struct web_page *page, const struct assay_id *capture)
{
    const struct store_check_options options = {0};
    struct web_section section =
        web_section_begin(page, "saved.claims", "claims minor");
    struct store_row row;
    uint64_t after = 0;
    for (size_t i = 0;
         i < CLAIMS_MAX &&
         web_page_is_ok(page, store_refs_next(page->visit->view, capture,
                                              ASSAY_KIND_CLAIM, &after, &row));
         i++) {
        struct store_check *check = NULL;
        if (web_page_is_ok(page,
                           present_visit_check(page->visit, &row.record.id,
                                               &options, &check))) {
            WEB_HTML(&page->html, "<li>");
            web_part_check(page, check, CLAIM_LEN_MAX);
            WEB_HTML(&page->html, "</li>\n");
        }
        store_check_free(check);
    }
    web_section_end(page, &section);
}

static void write_paragraphs(struct web_html *html, struct assay_bytes text)
{
    size_t at = 0;
    WEB_HTML(html, "<div class='saved' lang=''>");
    while (at < text.len && html->out->len < TEXT_LEN_MAX) {
        const uint8_t *from = text.data + at;
        const uint8_t *end = memchr(from, '\n', text.len - at);
        struct assay_bytes line = {from, end != NULL ? (size_t)(end - from)
                                                     : text.len - at};
        WEB_HTML(html, "<p dir='auto'>{}</p>\n",
                 web_excerpt(line, TEXT_LEN_MAX));
        at += line.len + 1;
    }
    WEB_HTML(html, "</div>");
    if (html->out->len >= TEXT_LEN_MAX) {
        WEB_HTML(html, "<p class='notice'>{saved.cut}</p>");
    }
}

static void write_about(struct web_page *page, const struct assay_id *id,
                        const struct assay_capture *capture)
{
    struct web_html *html = &page->html;
    char hash[2 * ASSAY_HASH_SIZE + 1];
    char size[FMT_SIZE_MAX];
    sodium_bin2hex(hash, sizeof(hash), capture->sha256,
                   sizeof(capture->sha256));
    fmt_size(capture->size, size);
    WEB_HTML(html, "<h2>{saved.about}</h2><ul class='rows'>");
    if (capture->url.len > 0) {
        WEB_HTML(html,
                 "<li><small>{saved.original}</small>"
                 "<a href='{}' rel='nofollow noreferrer'>{}</a></li>",
                 web_url(capture->url), web_text(capture->url));
    }
    WEB_HTML(
        html,
        "<li>{} · {}</li><li><small>SHA-256</small><code>{}</code></li></ul>",
        web_name(capture->media_type), web_string(size), web_string(hash));
    /* A plain web server would let the saved page run. */
    if (!page->room->is_static) {
        WEB_HTML(html,
                 "<p class='acts'><a href='{/}api/v1/captures/{}/bytes'>"
                 "{tools.download}</a></p>",
                 web_id(ASSAY_ID_CAPTURE, id));
    }
}

static void write_page(struct web_page *page, const struct assay_record *record,
                       const struct assay_capture *capture,
                       struct assay_bytes text)
{
    struct web_html *html = &page->html;
    uint64_t saved_s = capture->has_captured_at ? capture->captured_at_s
                                                : record->payload.time_s;
    /* The page's own title may be the false claim. */
    web_page_begin(page,
                   &(struct web_head){.title = web_word("saved.title", NULL),
                                      .is_unlisted = true});
    WEB_HTML(html, "<h1>{saved.title}</h1><p class='said'>{}",
             WEB_SAY("saved.on", web_day(saved_s)));
    web_part_copy(page, record, capture, text);
    WEB_HTML(html, "</p>\n<div class='columns'><div>"
                   "<p class='notice pinned'><b>{saved.warning}</b></p>");
    if (capture->title.len > 0) {
        WEB_HTML(html, "<h2 dir='auto'>{}</h2>\n", web_text(capture->title));
    }
    if (text.len == 0) {
        WEB_HTML(html, "<p>{saved.no-text}</p>");
    }
    write_paragraphs(html, text);
    WEB_HTML(html, "</div>\n<aside>");
    write_claims(page, &record->id);
    write_about(page, &record->id, capture);
    WEB_HTML(html, "</aside></div>\n");
    web_page_end(page);
}

bool web_saved_page(struct web_page *page, const struct assay_id *capture)
{
    struct store_row row;
    struct assay_capture about;
    struct store_page saved;
    if (!present_visit_releases(page->visit, capture) ||
        !web_page_is_ok(page,
                        store_view_by_id(page->visit->view, capture, &row)) ||
        row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &about, NULL) != ASSAY_OK) {
        return false;
    }
    if (!assay_reading_has_text(about.media_type)) {
        write_page(page, &row.record, &about, ASSAY_BYTES_NONE);
        return true;
    }
    if (!web_page_is_ok(page,
                        store_page_open(page->room->ledger, &about, &saved))) {
        return false;
    }
    struct assay_buffer runs =
        capture_difference_runs(page->visit->view, capture);
    const bool is_read =
        web_page_is_ok(page, store_page_add_markup(&saved, &runs));

    if (is_read) {
        write_page(page, &row.record, &about, saved.shown);
    }
    assay_buffer_clear(&runs);
    store_page_close(&saved);
    return is_read;
}
