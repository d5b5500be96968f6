/* SPDX-License-Identifier: Apache-2.0 */
#include "cited_page.h"

#include "protocol/key.h"
#include "protocol/kinds/source.h"
#include "protocol/reading/ascii.h"
#include "store/captures/captures.h"
#include "store/url/posts.h"
#include "system/array.h"

enum { HTTP_MOVED = 301, HTTP_PERMANENT_REDIRECT = 308 };

static bool is_same_page(struct assay_bytes a, struct assay_bytes b)
{
    return website_cited_key(a) == website_cited_key(b);
}

/* Where the permanent redirects at the beginning lead. */
static struct assay_bytes new_address(const struct capture_visit *visit)
{
    size_t at = 0;

    for (; at + 1 < visit->count; at++) {
        const unsigned status =
            fmt_http_status(assay_buffer_bytes(&visit->exchanges[at].head));

        if (status != HTTP_MOVED && status != HTTP_PERMANENT_REDIRECT) {
            break;
        }
    }
    const struct assay_bytes url =
        assay_buffer_bytes(&visit->exchanges[at].url);

    return is_same_page(url, assay_buffer_bytes(&visit->exchanges[0].url))
               ? ASSAY_BYTES_NONE
               : url;
}

static enum assay_err read_title(const char *url, const struct assay_page *page,
                                 struct capture_page_title *title_out)
{
    struct fmt_exchange document = {};

    assay_buffer_add(&document.url, (struct assay_bytes){(const uint8_t *)url,
                                                         strlen(url) + 1});
    assay_buffer_add(&document.head, assay_bytes_of("HTTP/1.1 200 OK\r\n\r\n"));
    assay_buffer_add(&document.body, page->bytes);
    const enum assay_err err =
        document.url.has_failed || document.body.has_failed
            ? ASSAY_E_NOMEM
            : capture_page_title_read(&document, page->media_type, title_out);

    fmt_exchange_clear(&document);
    return err;
}

/* Words that are struck out, covered, or only part of a longer number, don't
 * stand. */
static enum assay_err find_quote(const struct capture_quotable *file,
                                 struct assay_bytes quote, bool *stands_out)
{
    struct fmt_matches matches = {};
    enum store_quote_flaw flaw;
    const enum assay_err err = capture_quotable_find(
        file, &(struct assay_place){.exact = quote}, &matches, &flaw);
    const struct fmt_range found = matches.list[0].exact;

    *stands_out =
        matches.count > 0 && !matches.are_cut && flaw != STORE_FLAW_COVERED &&
        (assay_markup_has_stroke(quote) ||
         !assay_markup_has_stroke(
             assay_ascii_slice(file->text->original, found.begin, found.end)));
    return err;
}

/* missing is a quote that the page lacks today, or none. */
static enum assay_err compare_copy(struct website_cited_page *page,
                                   struct store_ledger *ledger,
                                   const struct assay_capture *copy,
                                   struct assay_bytes missing, bool *has_out)
{
    struct capture_quotable own = {};
    struct assay_bytes bytes = ASSAY_BYTES_NONE;

    if (assay_capture_is_media(copy->media_type) ||
        store_captures_read(ledger, copy->sha256, &bytes) != ASSAY_OK) {
        return ASSAY_OK;
    }
    enum assay_err err = capture_quotable_read(&own, copy->media_type, bytes);

    /* The structure says nothing if the cited page had the same. */
    if (err == ASSAY_OK && page->gate != CAPTURE_GATE_NONE &&
        capture_gate_of(&own.saved.page) == page->gate) {
        page->gate = CAPTURE_GATE_NONE;
    }
    if (err == ASSAY_OK && missing.len > 0 && own.problem == nullptr) {
        err = find_quote(&own, missing, has_out);
    }
    if (err == ASSAY_OK) {
        err = read_title(page->answer->url, &own.saved.page, &page->saved);
    }
    capture_quotable_close(&own);
    store_captures_release(bytes);
    return err;
}

static bool is_as_served(const struct assay_record *record,
                         const struct assay_capture *copy)
{
    return assay_record_about(record, ASSAY_REL_POST_OF) == nullptr &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) == nullptr &&
           !fmt_http_is(copy->media_type, "multipart/related") &&
           !assay_ascii_contains(copy->tool, "chrom");
}

uint64_t website_cited_key(struct assay_bytes url)
{
    const struct assay_id key = store_url_post_key(url);

    return website_print(key.hash);
}

uint64_t website_cited_print(struct assay_bytes text)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(text, hash);
    return website_print(hash);
}

struct assay_place website_cited_place(struct store_view *view,
                                       const struct assay_id *source)
{
    struct assay_source cited;
    struct store_row row;

    return store_view_by_id(view, source, &row) == ASSAY_OK &&
                   row.record.body.data != nullptr &&
                   assay_source_read(row.record.body, &cited, nullptr) ==
                       ASSAY_OK
               ? cited.place
               : (struct assay_place){};
}

struct assay_bytes website_cited_words(const struct assay_place *place)
{
    return place->text_quote.rule != 0 ? place->text_quote.exact : place->exact;
}

enum assay_err website_cited_page_read(struct website_cited_page *page,
                                       const struct website_answer *answer)
{
    const struct capture_visit *visit = &answer->visit;
    enum assay_err err = capture_quotable_read(
        &page->file, fmt_http_field(answer->head, "content-type"),
        assay_buffer_bytes(&answer->body));

    page->answer = answer;
    page->moved_to = new_address(visit);
    page->is_consent =
        capture_is_consent_address(assay_buffer_bytes(&visit->exchanges[0].url),
                                   assay_bytes_of(answer->url));
    if (err == ASSAY_OK && page->file.problem == nullptr &&
        !capture_quotable_is_pdf(&page->file)) {
        const enum capture_gate gate = capture_gate_of(&page->file.saved.page);

        page->gate = gate != CAPTURE_GATE_BRIEF ? gate : CAPTURE_GATE_NONE;
        err = read_title(answer->url, &page->file.saved.page, &page->today);
    }
    return err;
}

enum assay_err website_cited_page_compare(struct website_cited_page *page,
                                          struct store_ledger *ledger,
                                          struct store_view *view,
                                          const struct assay_id *source)
{
    const struct assay_place place = website_cited_place(view, source);
    const struct assay_bytes words = page->file.problem == nullptr
                                         ? website_cited_words(&place)
                                         : ASSAY_BYTES_NONE;
    struct website_cited_quote quote = {.source = *source,
                                        .print = website_cited_print(words)};
    struct assay_capture copy;
    struct store_row row;
    enum assay_err err = words.len > 0
                             ? find_quote(&page->file, words, &quote.stands)
                             : ASSAY_OK;

    if (err == ASSAY_OK && place.has_capture &&
        store_view_by_id(view, &place.capture, &row) == ASSAY_OK &&
        row.record.body.data != nullptr &&
        assay_capture_read(row.record.body, &copy, nullptr) == ASSAY_OK) {
        /* The address led there when the page was saved, as a short link does.
         */
        if (page->moved_to.len > 0 && is_same_page(page->moved_to, copy.url)) {
            page->moved_to = ASSAY_BYTES_NONE;
        }
        if (is_as_served(&row.record, &copy)) {
            err = compare_copy(page, ledger, &copy,
                               quote.stands ? ASSAY_BYTES_NONE : words,
                               &quote.is_in_copy);
        }
    }
    if (words.len > 0) {
        SYSTEM_ARRAY_ADD(&page->quotes, quote);
    }
    err = err == ASSAY_OK ? store_view_err(view) : err;
    return err == ASSAY_OK ? assay_buffer_err(&page->quotes) : err;
}

void website_cited_page_clear(struct website_cited_page *page)
{
    capture_quotable_close(&page->file);
    assay_buffer_clear(&page->quotes);
}
