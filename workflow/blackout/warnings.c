/* SPDX-License-Identifier: Apache-2.0 */
#include "warnings.h"

#include "../capture/sender.h"
#include "../publish/articles.h"
#include "formats/quote/matches.h"
#include "formats/quote/phone.h"
#include "formats/quote/phrases.h"
#include "formats/text/json_writer.h"
#include "formats/url/senders.h"
#include "notes.h"
#include "parts.h"
#include "protocol/kind_row.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "same_file.h"
#include "search/words/image_words.h"
#include "store/captures/page.h"
#include "store/chain/withheld.h"
#include "store/desk/gate.h"
#include "store/fact_check/wordings.h"
#include "store/log.h"
#include "store/refs.h"
#include "system/array.h"

/* Nobody reads more. */
#define WARNINGS_MAX 20

/* Readers get about so many bytes on each side of a quote. */
#define AROUND_QUOTE 600

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 4

/* A warning is advice, so what can't be read is passed over. */
struct search {
    struct store_ledger *ledger;
    struct store_view *view;
    struct fmt_doc doc;
    json_t *list;
    size_t read_count;
    uint64_t kind; /* Of the record at hand. */
    struct assay_id team;
    struct store_wordings wordings; /* Whose phrases are loaded. */
    struct assay_buffer phrases;
    bool is_blackout;
    bool has_all;         /* The phrases of all the team's checks are loaded. */
    bool wants_same_file; /* Also the phrases of other checks of its files. */
    struct blackout_same_file same;
    struct assay_id all_team;
    struct assay_buffer all_phrases; /* Of that team, read once. */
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

static void find_phrases(struct search *search, struct assay_bytes text)
{
    struct assay_buffer ranges = {0};

    if (search->is_blackout) {
        fmt_phrases_find(&search->phrases, text, &ranges);
    } else {
        fmt_phrases_find_alike(&search->phrases, text, &ranges);
    }
    const struct fmt_range *all = system_array_items(&ranges);

    for (size_t i = 0; i < ranges.len / sizeof(*all); i++) {
        warn(search, "blacked-out", text, all[i]);
    }
    assay_buffer_clear_for(&ranges, &search->phrases);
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
    assay_buffer_clear_for(&unstruck, &search->phrases);
}

static void find_senders(struct search *search, struct assay_bytes text)
{
    const struct assay_bytes code = fmt_sender_find_code(text, false);

    if (code.len > 0) {
        warn(search, "sender", code, (struct fmt_range){0, code.len});
    }
}

static void find_short_links(struct search *search, struct assay_bytes text)
{
    struct assay_bytes link;
    size_t pos = 0;

    while (json_array_size(search->list) < WARNINGS_MAX &&
           (link = capture_next_short_link(search->ledger, text, &pos)).len >
               0) {
        warn(search, "short-link", link, (struct fmt_range){0, link.len});
    }
}

static void read_address(struct search *search, struct assay_bytes url)
{
    struct assay_buffer decoded = {0};

    blackout_decode_address(url, &decoded);
    find_phrases(search, assay_buffer_bytes(&decoded));
    assay_buffer_clear_for(&decoded, &search->phrases);
    find_senders(search, url);
    if (capture_is_short_link(search->ledger, url)) {
        warn(search, "short-link", url, (struct fmt_range){0, url.len});
    }
}

static void read_text(void *search, struct assay_bytes *text,
                      enum fmt_option_form form)
{
    if (form == FMT_TEXT_URL) {
        read_address(search, *text);
        return;
    }
    find_phrases(search, *text);
    find_senders(search, *text);
    find_short_links(search, *text);
    find_numbers(search, *text);
}

static bool read_own_capture(const struct search *search,
                             const struct assay_record *record,
                             struct assay_capture *capture_out)
{
    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           record->body.data != NULL &&
           blackout_is_of_team(search->view, record, &search->team) &&
           assay_capture_read(record->body, capture_out, NULL) == ASSAY_OK;
}

static bool open_page(const struct search *search,
                      const struct assay_record *record,
                      struct store_page *page)
{
    struct assay_capture capture;

    return read_own_capture(search, record, &capture) &&
           assay_reading_has_text(capture.media_type) &&
           store_page_open(search->ledger, &capture, page) == ASSAY_OK;
}

/* A batch may have many checks of one long chat, so the largest result is kept.
 */
static void load_from_same_file(struct search *search,
                                const struct store_row *copy)
{
    struct blackout_same_file same;

    if (search->same.files.count > 0 &&
        store_lsn_set_has(&search->same.files, copy->lsn)) {
        assay_buffer_add(&search->phrases,
                         assay_buffer_bytes(&search->same.phrases));
        return;
    }
    search->phrases.has_failed |=
        blackout_same_file_find(search->view, &search->team, copy, &same) ==
        ASSAY_E_NOMEM;
    assay_buffer_add(&search->phrases, assay_buffer_bytes(&same.phrases));
    if (same.files.count > search->same.files.count) {
        blackout_same_file_clear(&search->same);
        search->same = same;
    } else {
        blackout_same_file_clear(&same);
    }
}

/* No hash tells a later export of a chat from another chat. */
static void load_all(struct search *search)
{
    if (!assay_id_equal(&search->all_team, &search->team)) {
        search->all_team = search->team;
        search->all_phrases.len = 0;
        blackout_notes_load_all(search->view, &search->team,
                                &search->all_phrases);
    }
    if (!search->has_all) {
        assay_buffer_add(&search->phrases,
                         assay_buffer_bytes(&search->all_phrases));
    }
    search->has_all = true;
}

/* What was blacked out when a message was taken in is noted on its original.
 * Checks that only cite the same web page have nothing to do with each other.
 */
static void load_from_originals(struct search *search,
                                const struct assay_payload *payload)
{
    struct store_row copy;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation != ASSAY_REL_CAPTURE ||
            store_view_by_id(search->view, &payload->about[i].id, &copy) !=
                ASSAY_OK) {
            continue;
        }
        const struct assay_id *original =
            assay_record_about(&copy.record, ASSAY_REL_EDITED_FROM);

        blackout_notes_load(search->view, &search->team, original,
                            &search->phrases);
        if (!search->wants_same_file) {
            continue;
        }
        if (original != NULL && !search->is_blackout &&
            store_is_draft(search->view, original)) {
            load_all(search);
        } else if (original != NULL ||
                   assay_record_about(&copy.record, ASSAY_REL_POST_OF) !=
                       NULL) {
            load_from_same_file(search, &copy);
        }
    }
}

static void load_from_wording(struct search *search,
                              const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    blackout_notes_load(search->view, &search->team, claim, &search->phrases);
    if (store_view_by_id(search->view, claim, &row) == ASSAY_OK) {
        load_from_originals(search, &row.record.payload);
    }
    while (store_refs_next(search->view, claim, ASSAY_KIND_SOURCE, &lsn,
                           &row) == ASSAY_OK) {
        load_from_originals(search, &row.record.payload);
    }
}

/* Loads the phrases of the check that a record is part of. */
static void load(struct search *search, struct store_row row)
{
    const struct assay_joined *all = &search->wordings.all;

    for (int depth = 0; row.record.payload.kind != ASSAY_KIND_CLAIM; depth++) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on == NULL || depth == DEPTH_MAX) {
            return;
        }
        const struct assay_id id = *on;

        if (store_view_by_id(search->view, &id, &row) != ASSAY_OK) {
            return;
        }
    }
    if (assay_joining_index(all, &row.record.id) < all->count) {
        return;
    }
    search->phrases.len = 0;
    search->has_all = false;
    if (store_wordings_find(search->view, &row.record.id, STORE_FOR_DESK,
                            &search->wordings) != ASSAY_OK) {
        search->wordings.all.count = 0;
    }
    for (size_t i = 0; i < all->count; i++) {
        load_from_wording(search, &all->claims[i].id);
    }
}

/* Most web pages have a phone number somewhere. So unless the file is private
 * material, only the passage that readers get is searched for those. */
static void read_file(struct search *search, const struct assay_place *place)
{
    struct assay_text_span quote = {0, 0};
    struct store_page page = {0};
    struct store_row row;

    if (store_view_by_id(search->view, &place->capture, &row) != ASSAY_OK) {
        return;
    }
    const bool is_private =
        assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) != NULL;
    const bool is_quoted = place->exact.len + place->text_quote.exact.len > 0;

    if (!(is_private || is_quoted || search->phrases.len > 0) ||
        !open_page(search, &row.record, &page)) {
        return;
    }
    struct assay_bytes text = page.marked.text;

    search->kind = ASSAY_KIND_CAPTURE;
    find_phrases(search, text);
    if (page.markup.changes.len > 0) {
        find_phrases(search, page.page.text);
    }
    if (is_private) {
        find_numbers(search, text);
        find_senders(search, text);
        find_short_links(search, text);
    } else if (is_quoted &&
               store_page_locate(&page, place, &quote) == ASSAY_OK &&
               quote.end > 0) {
        const struct fmt_range passage = fmt_range_widen(
            text, (struct fmt_range){quote.begin, quote.end}, AROUND_QUOTE);

        find_numbers(search,
                     assay_ascii_slice(text, passage.begin, passage.end));
    }
    store_page_close(&page);
}

/* Reading a picture takes seconds, and other writers would wait for that. So
 * only words are searched that the desk app, a running node or assay similar
 * has read before. Other desks get the file also if readers are not shown it.
 */
static void read_picture(struct search *search, const struct assay_place *place)
{
    struct assay_buffer text = {0};
    struct assay_capture capture;
    struct store_row row;

    if (store_view_by_id(search->view, &place->capture, &row) == ASSAY_OK &&
        read_own_capture(search, &row.record, &capture) &&
        search_image_kept_text(search->ledger, capture.sha256, &text)) {
        search->kind = ASSAY_KIND_CAPTURE;
        find_phrases(search, assay_buffer_bytes(&text));
        find_numbers(search, assay_buffer_bytes(&text));
    }
    assay_buffer_clear(&text);
}

static bool is_for_readers(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && (row->is_searched || row->replies_to != 0);
}

static void read_record(struct search *search, const struct store_row *row)
{
    const struct assay_place *place = NULL;
    struct blackout_body body;
    bool is_public = false;

    search->read_count++;
    search->kind = row->record.payload.kind;
    if (!is_for_readers(search->kind) ||
        store_gate_shows(search->view, STORE_ANYBODY, &row->record,
                         &is_public) != ASSAY_OK ||
        !is_public || !blackout_body_read(&row->record, &body)) {
        return;
    }
    if (publish_articles_find(&search->articles, &search->team, &row->record) ==
        ASSAY_OK) {
        warn(search, "taken-down", body.verdict.review_url,
             (struct fmt_range){0, body.verdict.review_url.len});
    }
    load(search, *row);
    blackout_body_each(&body, read_text, search);
    for (size_t i = 0; (place = blackout_body_place(&body, i)) != NULL; i++) {
        if (place->has_capture) {
            read_file(search, place);
            read_picture(search, place);
        }
    }
}

void blackout_phrases_of(struct store_view *view, const struct assay_id *team,
                         const struct store_row *row,
                         struct assay_buffer *phrases)
{
    struct search search = {.view = view, .team = *team};

    load(&search, *row);
    assay_buffer_add(phrases, assay_buffer_bytes(&search.phrases));
    assay_buffer_clear_for(&search.phrases, phrases);
}

enum assay_err blackout_warnings(struct store_ledger *ledger,
                                 struct store_view *view, uint64_t after_lsn,
                                 bool is_blackout, json_t *list)
{
    struct search search = {.ledger = ledger,
                            .view = view,
                            .list = list,
                            .is_blackout = is_blackout,
                            .wants_same_file = true,
                            .articles.view = view};
    struct store_row row = {.lsn = after_lsn};
    struct store_row released;
    struct store_log log;
    enum assay_err err = ASSAY_OK;

    while (search.read_count < BLACKOUT_WARNED_RECORDS_MAX &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK &&
           (err = store_log_find(view, assay_record_log(&row.record), &log)) ==
               ASSAY_OK) {
        search.team = log.team;
        read_record(&search, &row);
        for (size_t i = 0; i < row.record.payload.about_count; i++) {
            const struct assay_about *about = &row.record.payload.about[i];

            if (about->relation == ASSAY_REL_RELEASES &&
                store_view_by_id(view, &about->id, &released) == ASSAY_OK) {
                read_record(&search, &released);
            }
        }
    }
    assay_buffer_clear_for(&search.articles.keys, &search.phrases);
    assay_buffer_clear_for(&search.all_phrases, &search.phrases);
    if (search.doc.has_failed || search.phrases.has_failed) {
        err = ASSAY_E_NOMEM;
    }
    assay_buffer_clear(&search.phrases);
    blackout_same_file_clear(&search.same);
    return assay_allow_not_found(err);
}

bool blackout_bar_known(struct store_view *view, const struct assay_id *team,
                        const struct store_row *row, struct assay_bytes text,
                        struct assay_buffer *out)
{
    struct assay_buffer phrases = {0};
    struct assay_buffer ranges = {0};

    blackout_phrases_of(view, team, row, &phrases);
    fmt_phrases_find(&phrases, text, &ranges);
    fmt_phrases_bar(text, &ranges, NULL, out);
    const bool has_phrases = phrases.len > 0;

    assay_buffer_clear_for(&phrases, out);
    assay_buffer_clear_for(&ranges, out);
    return has_phrases;
}
