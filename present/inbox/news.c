/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "../desk/objections.h"
#include "store/damaged.h"
#include "store/public/cover.h"
#include "store/public/news.h"
#include "store/public/reader_view.h"
#include "system/array.h"

struct arrival {
    struct store_news news;
    const char *event;
    struct assay_bytes author;
};

struct listing {
    struct present_rows *rows;
    const struct present_news_query *query;
    struct store_view *view; /* For the names of teams. */
    struct assay_buffer arrivals;
};

static bool is_listed(const struct listing *listing, const struct arrival *next)
{
    const struct arrival *list = system_array_items(&listing->arrivals);

    for (size_t i = 0; i < listing->arrivals.len / sizeof(*list); i++) {
        if (list[i].event == next->event &&
            list[i].news.note.data == next->news.note.data &&
            assay_id_equal(&list[i].news.claim, &next->news.claim)) {
            return true;
        }
    }
    return false;
}

/* Adds what a record has done to a check, once for all its wordings. */
static void add_event(struct listing *listing, struct store_row *row,
                      struct arrival arrival)
{
    const struct present_desk *desk = listing->rows->desk;
    const struct store_row arrived = present_arrival_of(desk->view, row);
    struct present_wording wording;
    struct store_item item;

    if (arrived.received_s < listing->query->since_s ||
        store_item_fill(desk->view, row, false, &item) != ASSAY_OK ||
        !present_desk_find_wording(desk, row, &wording)) {
        return;
    }
    arrival.news.arrived_lsn = arrived.lsn;
    arrival.news.arrived_s = arrived.received_s;
    arrival.news.subject_lsn = row->lsn;
    arrival.news.team = item.validity.authority->team;
    arrival.news.claim = wording.current;
    arrival.news.text =
        present_rows_claim_text(listing->rows, &wording.current);
    if (present_desk_has_signed(desk, &row->record)) {
        arrival.author = item.member_name;
    }
    if (!is_listed(listing, &arrival)) {
        SYSTEM_ARRAY_ADD(&listing->arrivals, arrival);
    }
}

static enum assay_err add_answers(struct listing *listing)
{
    struct present_objections search = {.desk = listing->rows->desk,
                                        .is_own = true};
    enum assay_err err;

    while ((err = present_objections_next(&search)) == ASSAY_OK) {
        if (!store_cover_find(&listing->rows->room, &search.answer.record,
                              nullptr)) {
            add_event(listing, &search.answer,
                      (struct arrival){.event = "answered",
                                       .news.note = search.answer_text});
        }
    }
    return assay_allow_not_found(err);
}

/* A takedown's reason may repeat what was removed, so it is left out. */
static enum assay_err add_takedowns(struct listing *listing)
{
    const struct present_desk *desk = listing->rows->desk;
    struct store_takedown takedown = {};
    struct store_row row;
    struct store_row on;
    enum assay_err err;

    while ((err = store_takedown_next(desk->view, nullptr, &takedown)) ==
           ASSAY_OK) {
        if (assay_id_equal(&takedown.team, &desk->team) &&
            assay_id_equal(&takedown.main, &takedown.id) &&
            store_view_by_id(desk->view, &takedown.id, &row) == ASSAY_OK &&
            store_view_by_id(desk->view, &takedown.on, &on) == ASSAY_OK) {
            const bool is_whole = on.record.payload.kind == ASSAY_KIND_CLAIM;

            add_event(listing, &row,
                      (struct arrival){.event = is_whole ? "taken-down"
                                                         : "part-taken-down"});
        }
    }
    return assay_allow_not_found(err);
}

/* A damaged record must not keep the desk from the rest of its news. */
static enum assay_err add_fenced(struct listing *listing,
                                 enum assay_err (*add)(struct listing *listing))
{
    struct store_fence fence = store_fence_begin(listing->rows->desk->view);

    return assay_allow_not_found(store_fence_end(&fence, add(listing)));
}

static enum assay_err add_checks(struct listing *listing)
{
    struct assay_buffer found = {};
    const enum assay_err err = store_news_list(
        &listing->rows->room, listing->view, listing->query->since_s, &found);
    const struct store_news *news = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*news); i++) {
        const struct arrival arrival = {
            .news = news[i], .event = store_event_name(news[i].kind)};

        SYSTEM_ARRAY_ADD(&listing->arrivals, arrival);
    }
    assay_buffer_clear(&found);
    return err;
}

static int compare_arrivals(const void *left, const void *right)
{
    const struct store_news *a = &((const struct arrival *)left)->news;
    const struct store_news *b = &((const struct arrival *)right)->news;

    return a->arrived_lsn != b->arrived_lsn
               ? system_array_order(b->arrived_lsn, a->arrived_lsn)
               : system_array_order(b->subject_lsn, a->subject_lsn);
}

static json_t *entry_of(const struct listing *listing,
                        const struct arrival *arrival)
{
    const struct store_news *news = &arrival->news;
    struct fmt_doc *doc = listing->rows->doc;
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_word(doc, entry, "event", arrival->event);
    fmt_doc_put_word(doc, entry, "title",
                     present_message(listing->rows->messages, "inbox.news.",
                                     arrival->event));
    fmt_doc_put_time(doc, entry, "received", news->arrived_s);
    fmt_doc_put_id(doc, entry, "team", ASSAY_ID_TEAM, news->team.hash);
    fmt_doc_put_text(doc, entry, "team_name",
                     store_team_name(listing->view, &news->team));
    fmt_doc_put_text(doc, entry, "author", arrival->author);
    fmt_doc_put_id(doc, entry, "claim", ASSAY_ID_CLAIM, news->claim.hash);
    fmt_doc_put_text(doc, entry, "text", news->text);
    fmt_doc_put_word(doc, entry, "rating",
                     news->rating != 0 ? assay_rating_name(news->rating)
                                       : nullptr);
    fmt_doc_put_text(doc, entry, "word", news->word);
    fmt_doc_put_text(doc, entry, "note", news->note);
    return entry;
}

static void put_group(const struct listing *listing, bool wants_changes,
                      json_t *object)
{
    const struct arrival *all = system_array_items(&listing->arrivals);
    struct fmt_doc *doc = listing->rows->doc;
    json_t *list = fmt_doc_list(doc);
    size_t count = 0;

    for (size_t i = 0; i < listing->arrivals.len / sizeof(*all); i++) {
        const bool is_change = all[i].news.kind != STORE_EVENT_PUBLISHED;

        if (is_change == wants_changes && count++ < listing->query->limit) {
            fmt_doc_add(doc, list, entry_of(listing, &all[i]));
        }
    }
    fmt_doc_put(doc, object, wants_changes ? "changes" : "checks", list);
    fmt_doc_put_number(doc, object,
                       wants_changes ? "change_count" : "check_count", count);
}

enum assay_err present_news_put(struct present_rows *rows,
                                const struct present_news_query *query,
                                json_t *object)
{
    struct listing listing = {.rows = rows, .query = query};
    enum assay_err err =
        store_reader_view(&rows->room, STORE_NOW, &listing.view);

    if (err == ASSAY_OK && rows->room.team != nullptr) {
        err = add_fenced(&listing, add_answers);
        err = err == ASSAY_OK ? add_fenced(&listing, add_takedowns) : err;
    }
    if (err == ASSAY_OK && query->has_checks) {
        err = add_checks(&listing);
    }
    if (err == ASSAY_OK) {
        (void)system_array_unique(&listing.arrivals, sizeof(struct arrival),
                                  compare_arrivals);
        put_group(&listing, true, object);
        put_group(&listing, false, object);
        err = assay_buffer_err(&listing.arrivals);
    }
    assay_buffer_clear(&listing.arrivals);
    store_view_end(listing.view);
    return err;
}
