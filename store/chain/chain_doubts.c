/* SPDX-License-Identifier: Apache-2.0 */
/* What has become of a source since it was signed (RECORDS 9.8). */
#include "../refs.h"
#include "chain_walk.h"
#include "copies.h"
#include "page_notices.h"
#include "protocol/rules/judged.h"
#include "protocol/rules/trace.h"
#include "version.h"

/* Sources with one saved page that are looked at. */
#define RELATIVES_MAX 256

/* Within a second, the order of arrival decides. */
static bool is_signed_later(const struct store_row *first,
                            const struct store_row *second)
{
    if (first->record.payload.time_s != second->record.payload.time_s) {
        return first->record.payload.time_s > second->record.payload.time_s;
    }
    return first->lsn > second->lsn;
}

static bool is_same_team(const struct store_item *a, const struct store_item *b)
{
    return a->validity.authority != NULL && b->validity.authority != NULL &&
           assay_id_equal(&a->validity.authority->team,
                          &b->validity.authority->team);
}

static enum assay_err find_entered_again(struct store_chain_walk *walk,
                                         const struct store_item *source,
                                         struct assay_id *id_out)
{
    const struct assay_record *record = &source->row->record;
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);
    struct assay_source old;
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = assay_source_read(record->body, &old, NULL);

    while (err == ASSAY_OK) {
        err = store_refs_next(walk->view, claim, ASSAY_KIND_SOURCE, &lsn, &row);
        if (err != ASSAY_OK ||
            !assay_trace_is_same_evidence(&old, &row.record)) {
            continue;
        }
        err = store_item_fill(walk->view, &row, false, &item);
        if (err == ASSAY_OK && store_item_is_live(&item) && !item.is_waiting &&
            is_same_team(&item, source) &&
            store_filter_picks(walk->options->filter, &row)) {
            *id_out = item.id;
            break;
        }
    }
    return err;
}

/* The version that names a source. Only a draft has a draft as its next one. */
static enum assay_err find_edit(struct store_chain_walk *walk,
                                const struct store_item *source,
                                struct assay_id *id_out)
{
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_refs_next(walk->view, &source->id, ASSAY_KIND_SOURCE,
                                  &lsn, &row)) == ASSAY_OK &&
           (err = store_item_fill(walk->view, &row, false, &item)) ==
               ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_EDIT_OF, &source->id) &&
            is_same_team(&item, source) && !item.is_overtaken &&
            (item.publication.was_public ||
             (source->is_waiting && store_item_is_live(&item))) &&
            store_filter_picks(walk->options->filter, &row)) {
            *id_out = item.id;
            break;
        }
    }
    return err;
}

static enum assay_err find_next_version(struct store_chain_walk *walk,
                                        const struct store_item *source,
                                        struct assay_id *id_out)
{
    if (source->is_blacked_out) {
        struct assay_record copy = source->row->record;
        const enum assay_err err = assay_publication_follow(
            store_view_logs(walk->view), walk->validity, &copy);

        if (err != ASSAY_OK) {
            return err;
        }
        *id_out = copy.id;
        return assay_id_equal(&copy.id, &source->id) ? ASSAY_E_NOT_FOUND
                                                     : ASSAY_OK;
    }
    if (!source->is_retracted) {
        return ASSAY_E_NOT_FOUND;
    }
    if (source->is_overtaken) {
        return store_version_before_source(walk->view, source, id_out);
    }
    const enum assay_err err = find_edit(walk, source, id_out);

    return err == ASSAY_E_NOT_FOUND &&
                   store_chain_can_read(source, ASSAY_KIND_SOURCE)
               ? find_entered_again(walk, source, id_out)
               : err;
}

static enum assay_err find_later_version(struct store_chain_walk *walk,
                                         struct store_source *source)
{
    const struct store_row *own = source->item.row;
    const struct assay_id *claim =
        assay_record_about(&own->record, ASSAY_REL_ON);
    struct store_item item;
    struct store_row row;
    uint64_t lsn = own->lsn;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !source->has_later_version) {
        err = store_refs_next(walk->view, claim, ASSAY_KIND_SOURCE, &lsn, &row);
        if (err != ASSAY_OK ||
            (!assay_record_names(&row.record, ASSAY_REL_EDIT_OF,
                                 &source->item.id) &&
             !assay_trace_may_be_same_evidence(&source->source, &row.record))) {
            continue;
        }
        err = store_item_fill(walk->view, &row, false, &item);
        source->has_later_version = err == ASSAY_OK && !item.is_overtaken &&
                                    item.publication.was_public &&
                                    is_same_team(&item, &source->item);
    }
    return assay_allow_not_found(err);
}

/* A source that was edited, or went with its whole check, says nothing about
 * its page. */
static enum assay_err compare_with_sibling(struct store_chain_walk *walk,
                                           struct store_row *row,
                                           struct store_source *source)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_item sibling;
    struct store_item claim;
    struct assay_id successor;
    enum assay_err err = store_item_fill(walk->view, row, false, &sibling);

    if (err != ASSAY_OK || !store_item_is_withdrawn(&sibling) ||
        sibling.is_waiting || sibling.body != STORE_BODY_HELD ||
        assay_record_is_on(&source->item.row->record, on) ||
        !store_chain_has_say(walk, &sibling, &source->item)) {
        return err;
    }
    err = store_chain_successor(walk, &sibling, &successor);
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = store_item_find(walk->view, on, &walk->named, &claim);
    if (err == ASSAY_OK && !store_item_is_withdrawn(&claim)) {
        source->doubt = STORE_DOUBT_WITHDRAWN_ELSEWHERE;
        source->doubt_by = sibling.retracted_by;
    }
    return assay_allow_not_found(err);
}

static enum assay_err compare_with_siblings(struct store_chain_walk *walk,
                                            struct store_source *source)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < RELATIVES_MAX &&
                       walk->sibling_count < STORE_CHAIN_SIBLINGS_MAX;
         i++) {
        uint64_t retraction_count = 0;

        err = store_refs_next(walk->view, &source->place.capture->id,
                              ASSAY_KIND_SOURCE, &lsn, &row);
        if (err == ASSAY_OK && lsn != source->item.row->lsn) {
            walk->sibling_count++;
            err = store_refs_count(walk->view, &row.record.id,
                                   ASSAY_KIND_RETRACT, 0, 1, &retraction_count);
        }
        if (retraction_count > 0) {
            err = compare_with_sibling(walk, &row, source);
        }
    }
    return assay_allow_not_found(err);
}

/* The record from which a verdict's desk could know of a cause: the cause
 * itself, or the publication of another desk's draft or of a page notice. */
static enum assay_err find_disclosure(struct store_chain_walk *walk,
                                      const struct assay_id *cause,
                                      const struct store_item *verdict,
                                      struct store_row *row_out)
{
    struct assay_publication publication;
    struct store_item item;
    enum assay_err err = store_item_find(walk->view, cause, row_out, &item);

    if (err != ASSAY_OK ||
        (is_same_team(&item, verdict) &&
         row_out->record.payload.kind != ASSAY_KIND_PAGE_NOTICE)) {
        return err;
    }
    if (item.is_waiting) {
        return ASSAY_E_NOT_FOUND;
    }
    err = assay_publication_find(store_view_logs(walk->view), walk->validity,
                                 &row_out->record, &publication);
    return err == ASSAY_OK
               ? store_view_by_id(walk->view, &publication.by, row_out)
               : err;
}

static enum assay_err keep_page_notice(struct store_chain_walk *walk,
                                       const struct store_page_notices *search,
                                       struct store_source *source)
{
    struct store_page_notice notice = {.said = search->found.said,
                                       .next = source->page_notices};
    const enum assay_err err =
        store_chain_keep(walk, &search->row, &notice.item);

    if (err != ASSAY_OK) {
        return err;
    }
    source->page_notices =
        system_arena_copy(walk->arena, &notice, sizeof(notice));
    return source->page_notices != nullptr ? ASSAY_OK : ASSAY_E_NOMEM;
}

static enum assay_err take_page_notices(struct store_chain_walk *walk,
                                        struct store_source *source)
{
    if (!store_item_is_live(&source->item) ||
        !store_page_notices_exist(walk->view)) {
        return ASSAY_OK;
    }
    struct store_page_notices search = store_page_notices_of(
        walk->view, source->place.place.url, source->place.about.url);
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_page_notices_next(&search)) == ASSAY_OK) {
        if (store_chain_has_say(walk, &search.found.item, &source->item) &&
            store_chain_has_room(walk)) {
            err = keep_page_notice(walk, &search, source);
        }
    }
    return assay_allow_not_found(err);
}

bool store_chain_has_say(const struct store_chain_walk *walk,
                         const struct store_item *item,
                         const struct store_item *source)
{
    return item->validity.state == ASSAY_STANDS &&
           (is_same_team(item, source) ||
            store_chain_accepts(walk, &item->validity.authority->team)) &&
           store_filter_picks(walk->options->filter, item->row);
}

enum assay_err store_chain_successor(struct store_chain_walk *walk,
                                     const struct store_item *source,
                                     struct assay_id *id_out)
{
    struct store_item version;
    struct store_row row;
    enum assay_err err = find_next_version(walk, source, id_out);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t step = 1; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX;
         step++) {
        struct assay_id next;

        err = store_item_find(walk->view, id_out, &row, &version);
        if (err == ASSAY_OK) {
            err = find_next_version(walk, &version, &next);
        }
        if (err == ASSAY_OK) {
            *id_out = next;
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_chain_doubt(struct store_chain_walk *walk,
                                 struct store_source *source)
{
    const struct store_item *item = &source->item;
    const struct store_item *capture = source->place.capture;
    enum assay_err err = take_page_notices(walk, source);

    if (err != ASSAY_OK || item->validity.authority == NULL) {
        return err;
    }
    if (store_item_is_withdrawn(item) || item->validity.state != ASSAY_STANDS) {
        source->doubt = STORE_DOUBT_WITHDRAWN;
        source->doubt_by = item->is_retracted ? item->retracted_by : item->id;
        return store_chain_can_read(item, ASSAY_KIND_SOURCE)
                   ? find_later_version(walk, source)
                   : ASSAY_OK;
    }
    /* A desk erases a copy that it may not keep, and stands by the source. */
    if (!store_item_is_live(item) || capture == NULL ||
        !store_chain_can_read(capture, ASSAY_KIND_CAPTURE)) {
        return ASSAY_OK;
    }
    if (store_item_is_withdrawn(capture)) {
        source->doubt = STORE_DOUBT_WITHDRAWN;
        source->doubt_by = capture->retracted_by;
        return ASSAY_OK;
    }
    uint64_t user_count = 0;

    err = store_refs_count(walk->view, &capture->id, ASSAY_KIND_SOURCE, 0, 2,
                           &user_count);

    if (err == ASSAY_OK && user_count > 1) {
        err = compare_with_siblings(walk, source);
    }
    return err == ASSAY_OK ? store_copies_doubt(walk, source) : err;
}

static void add_doubt(const struct store_source *source,
                      struct store_verdict *verdict)
{
    const struct store_source *worst = verdict->stale_source;

    verdict->doubt_count++;
    if (worst == NULL || worst->doubt < source->doubt) {
        verdict->stale_source = source;
    }
}

/* A desk answers the lesser doubts by judging again; a black-out won't do.
 * ASSAY_E_NOT_FOUND unless the cause is later than that version. */
static enum assay_err find_unanswered(struct store_chain_walk *walk,
                                      const struct assay_id *cause,
                                      const struct store_item *verdict,
                                      const struct assay_id *version)
{
    enum assay_err err = store_view_by_id(walk->view, version, &walk->row);

    if (err == ASSAY_OK) {
        err = find_disclosure(walk, cause, verdict, &walk->named);
    }
    return err == ASSAY_OK && !is_signed_later(&walk->named, &walk->row)
               ? ASSAY_E_NOT_FOUND
               : err;
}

/* The doubt is only that of the notice's own desk, so the verdict gets a copy
 * of the source. */
static enum assay_err weigh_retraction(struct store_chain_walk *walk,
                                       const struct store_source *source,
                                       const struct store_page_notice *notice,
                                       struct store_verdict *verdict)
{
    const struct assay_id first = store_page_notice_first(walk->view, notice);
    struct assay_id judged;
    enum assay_err err =
        assay_judged_find(store_view_logs(walk->view), walk->validity,
                          &verdict->item.row->record, &judged);

    if (err == ASSAY_OK) {
        err = find_unanswered(walk, &first, &verdict->item, &judged);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    struct store_source *doubted =
        system_arena_copy(walk->arena, source, sizeof(*source));

    if (doubted == nullptr) {
        return ASSAY_E_NOMEM;
    }
    doubted->doubt = STORE_DOUBT_PAGE_RETRACTED;
    doubted->doubt_by = notice->item.id;
    add_doubt(doubted, verdict);
    verdict->retracted_page_count++;
    return ASSAY_OK;
}

enum assay_err store_chain_weigh_doubt(struct store_chain_walk *walk,
                                       const struct store_source *source,
                                       struct store_verdict *verdict)
{
    enum assay_err err = ASSAY_OK;

    for (const struct store_page_notice *notice = source->page_notices;
         err == ASSAY_OK && notice != nullptr; notice = notice->next) {
        /* RECORDS 9.8: "A page notice MUST make no verdict of another team
         * stale." */
        if (notice->said.event == ASSAY_PAGE_RETRACTED &&
            is_same_team(&notice->item, &verdict->item)) {
            err = weigh_retraction(walk, source, notice, verdict);
        }
    }
    if (err != ASSAY_OK || source->doubt == STORE_DOUBT_NONE) {
        return err;
    }
    if (source->doubt != STORE_DOUBT_WITHDRAWN) {
        err = find_unanswered(walk, &source->doubt_by, &verdict->item,
                              &verdict->item.publication.origin);
    }
    if (err == ASSAY_OK) {
        add_doubt(source, verdict);
    }
    return assay_allow_not_found(err);
}

const char *store_doubt_name(enum store_doubt doubt)
{
    static const char *const names[] = {NULL, "withdrawn-elsewhere",
                                        "quote-gone", "page-retracted",
                                        "withdrawn"};

    return names[doubt];
}
