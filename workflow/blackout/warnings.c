/* SPDX-License-Identifier: Apache-2.0 */
#include "warnings.h"

#include "../publish/articles.h"
#include "formats/quote/matches.h"
#include "formats/quote/phone.h"
#include "formats/text/json_writer.h"
#include "outgoing.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "search/cited/support.h"
#include "search/words/image_words.h"
#include "store/chain/page_notices.h"
#include "store/teams/counted.h"

/* Nobody reads more. */
#define WARNINGS_MAX 20

/* Readers get about so many bytes on each side of a quote. */
#define AROUND_QUOTE 600

/* A warning is advice, so what can't be read is passed over. */
struct search {
    struct store_ledger *ledger;
    struct fmt_doc doc;
    json_t *list;
    size_t read_count;
    uint64_t kind; /* Of the record at hand. */
    struct publish_articles articles;
};

static void warn(struct search *search, const char *sort,
                 struct assay_bytes text, struct fmt_range range)
{
    json_t *entry = fmt_doc_object(&search->doc);
    bool is_wanted = json_array_size(search->list) < WARNINGS_MAX;

    fmt_doc_put_word(&search->doc, entry, "sort", sort);
    fmt_doc_put_word(&search->doc, entry, "kind",
                     assay_kind_name(search->kind));
    fmt_doc_put_text(&search->doc, entry, "words",
                     assay_ascii_slice(text, range.begin, range.end));
    for (size_t i = 0; i < json_array_size(search->list); i++) {
        is_wanted &= !json_equal(entry, json_array_get(search->list, i));
    }
    if (is_wanted) {
        fmt_doc_add(&search->doc, search->list, json_incref(entry));
    }
    json_decref(entry);
}

/* A number that is struck out can still be read. */
static void find_numbers(struct search *search, struct assay_bytes marked)
{
    struct fmt_range number = {0, 0};
    struct assay_buffer unstruck = {0};

    for (size_t pos = 0; pos < marked.len;) {
        const size_t end = assay_ascii_find(marked, pos, ASSAY_STROKE);

        assay_buffer_add(&unstruck, assay_ascii_slice(marked, pos, end));
        pos = end + strlen(ASSAY_STROKE);
    }
    const struct assay_bytes text = assay_buffer_bytes(&unstruck);

    while (json_array_size(search->list) < WARNINGS_MAX &&
           fmt_phone_next(text, &number)) {
        warn(search, "phone", text, number);
    }
    search->doc.has_failed |= unstruck.has_failed;
    assay_buffer_clear(&unstruck);
}

static void read_text(void *search, struct assay_bytes *text,
                      enum fmt_option_form form)
{
    if (form != FMT_TEXT_URL) {
        find_numbers(search, *text);
    }
}

/* Most web pages have a phone number somewhere. So unless the file is private
 * material, only the passage that readers get is searched for those. */
static void read_page(struct search *search, const struct store_page *page,
                      const struct assay_place *place, bool is_private)
{
    const struct assay_bytes text = page->shown;
    struct assay_text_span quote = {0, 0};

    if (is_private) {
        find_numbers(search, text);
    } else if (store_page_locate(page, place, &quote) == ASSAY_OK &&
               quote.end > 0) {
        const struct fmt_range passage = fmt_range_widen(
            text, (struct fmt_range){quote.begin, quote.end}, AROUND_QUOTE);

        find_numbers(search,
                     assay_ascii_slice(text, passage.begin, passage.end));
    }
}

/* Reading a picture takes seconds, and other writers would wait for that. So
 * only words are searched that the desk app, a running node or assay similar
 * has read before. Other desks get the file also if readers are not shown it.
 */
static void read_file(struct search *search,
                      const struct blackout_outgoing *outgoing,
                      const struct assay_place *place)
{
    struct assay_buffer text = {0};
    struct store_page page = {0};
    struct assay_capture capture;
    struct store_row row;

    if (!blackout_outgoing_file(outgoing, &place->capture, &row, &capture)) {
        return;
    }
    const bool is_private =
        assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) != NULL;
    const bool is_quoted = place->exact.len + place->text_quote.exact.len > 0;

    search->kind = ASSAY_KIND_CAPTURE;
    if ((is_private || is_quoted) &&
        blackout_outgoing_page(outgoing, &capture, &page)) {
        read_page(search, &page, place, is_private);
        store_page_close(&page);
    }
    if (search_image_kept_text(search->ledger, capture.sha256, &text)) {
        find_numbers(search, assay_buffer_bytes(&text));
    }
    assay_buffer_clear(&text);
}

/* A verdict that is judged after a page's retraction is not marked as stale. */
static void find_retracted_pages(struct search *search,
                                 const struct blackout_outgoing *outgoing)
{
    struct search_support support = {};
    struct store_teams counted = {};

    if (store_counted_by_desk(outgoing->view, &outgoing->team, &counted) ==
        ASSAY_OK) {
        const struct search_asker asker = {.own_teams = counted.ids,
                                           .own_team_count = counted.count,
                                           .desk = &outgoing->team};

        (void)!search_support_read(outgoing->view, &asker, &outgoing->row,
                                   &support);
    }
    for (size_t i = 0; i < support.count; i++) {
        for (const struct store_page_notice *notice =
                 support.sources[i]->page_notices;
             notice != nullptr; notice = notice->next) {
            if (notice->said.event == ASSAY_PAGE_RETRACTED) {
                warn(search, "page-retracted", notice->said.url,
                     (struct fmt_range){0, notice->said.url.len});
            }
        }
    }
    search_support_clear(&support);
    store_teams_clear(&counted);
}

static bool read_record(void *context, struct blackout_outgoing *outgoing)
{
    struct search *search = context;
    struct blackout_body *body = &outgoing->body;
    const struct assay_place *place = NULL;

    search->kind = body->kind;
    if (publish_articles_find(&search->articles, &outgoing->team,
                              &outgoing->row.record) == ASSAY_OK) {
        warn(search, "taken-down", body->verdict.review_url,
             (struct fmt_range){0, body->verdict.review_url.len});
    }
    if (body->kind == ASSAY_KIND_VERDICT &&
        store_page_notices_exist(outgoing->view)) {
        find_retracted_pages(search, outgoing);
    }
    blackout_body_each(body, read_text, search);
    for (size_t i = 0; (place = blackout_body_place(body, i)) != NULL; i++) {
        if (place->has_capture) {
            read_file(search, outgoing, place);
        }
    }
    return ++search->read_count < BLACKOUT_WARNED_RECORDS_MAX;
}

enum assay_err blackout_warnings(struct store_ledger *ledger,
                                 struct store_view *view, uint64_t after_lsn,
                                 json_t *list)
{
    struct search search = {
        .ledger = ledger, .list = list, .articles.view = view};
    const enum assay_err err =
        blackout_outgoing_each(ledger, view, after_lsn, read_record, &search);
    const bool has_failed =
        search.doc.has_failed || search.articles.keys.has_failed;

    assay_buffer_clear(&search.articles.keys);
    return has_failed ? ASSAY_E_NOMEM : err;
}
