/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A check that a correction has taken out of a feed's filter stays in the feed
 * while the correction is among the newest CHANGES_MAX verdicts. The retraction
 * of an erased claim is in every feed.
 */
#include "atom_changes.h"

#include "filters.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/joining.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/fact_check/date.h"
#include "store/lists.h"
#include "store/presented/read.h"
#include "store/public/bearing.h"

/* The newest retractions that are looked at, and as many of each other kind. */
#define CHANGES_MAX 500
/* From a retraction over a sign-off and its verdict to the claim. */
#define DEPTH_MAX 3

/* Whether a record is of a feed's desk; of any, for a feed of all. */
static bool is_listed(const struct store_item *item,
                      const struct assay_id *team)
{
    return team == NULL ? item->validity.authority != NULL
                        : store_item_is_by(item, team);
}

static enum assay_err read_check(const struct web_atom_feed *feed,
                                 const struct assay_id *claim,
                                 struct store_check **check_out)
{
    const struct store_check_options options = {.listed = feed->query.team,
                                                .is_for_list = true};

    return present_visit_check(feed->visit, claim, &options, check_out);
}

/* Whether subscribers may have an entry for a claim: it had a verdict, or has
 * lost the records that would tell, by a rewording or an erasure, or it stood
 * for its parts. */
static bool was_in_feed(const struct store_check *check,
                        const struct assay_id *team)
{
    const struct store_statement *own = check->statements;

    for (size_t i = 0; i < own->verdict_count; i++) {
        if (own->verdicts[i].is_published &&
            is_listed(&own->verdicts[i].item, team)) {
            return true;
        }
    }
    bool may_have_lost = check->item->body != STORE_BODY_HELD;
    for (size_t i = 0; i < check->link_count; i++) {
        const struct store_link *link = &check->links[i];

        may_have_lost |= (link->relation == ASSAY_REL_REPLACES ||
                          link->relation == ASSAY_REL_PART_OF) &&
                         !link->is_outward;
    }
    return (check->statements->has_retracted ||
            (may_have_lost && check->item->is_retracted)) &&
           is_listed(check->item, team);
}

/* From a record that is on a claim, a verdict or a sign-off. */
static enum assay_err move_to_claim(struct store_view *view,
                                    struct store_row *row)
{
    for (int depth = 0; depth < DEPTH_MAX; depth++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        if (on == NULL) {
            break;
        }
        const struct assay_id id = *on;
        const enum assay_err err = store_view_by_id(view, &id, row);
        const uint64_t kind = row->record.payload.kind;
        if (err != ASSAY_OK || kind == ASSAY_KIND_CLAIM) {
            return err;
        }
        if (kind != ASSAY_KIND_VERDICT && kind != ASSAY_KIND_ENDORSE) {
            break;
        }
    }
    return ASSAY_E_NOT_FOUND;
}

static bool has_entry(const struct web_atom_feed *feed,
                      const struct store_check *check)
{
    for (size_t i = 0; i < feed->count; i++) {
        if (assay_id_equal(&feed->entries[i].check->statements->shown->item->id,
                           &check->statements->shown->item->id)) {
            return true;
        }
    }
    return false;
}

static void put_entry(struct web_atom_feed *feed, struct store_check *check)
{
    const struct store_item *dated = check->statements->verdict_count > 0
                                         ? &check->statements->verdicts->item
                                         : check->item;

    feed->entries[feed->count++] = (struct web_atom_entry){
        .check = check, .published_s = store_date_of(dated).time_s};
}

enum assay_err web_atom_add_shown(struct web_atom_feed *feed,
                                  const struct store_check *check)
{
    struct store_check *shown = NULL;

    if (has_entry(feed, check)) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        read_check(feed, &check->statements->shown->item->id, &shown);

    if (err == ASSAY_OK) {
        put_entry(feed, shown);
    }
    return assay_allow_not_found(err);
}

/* Takes the check over. */
static enum assay_err add_entry(struct web_atom_feed *feed,
                                struct store_check *check)
{
    if (check->statements->shown == check->statements &&
        !has_entry(feed, check)) {
        put_entry(feed, check);
        return ASSAY_OK;
    }
    const enum assay_err err = web_atom_add_shown(feed, check);

    store_check_free(check);
    return err;
}

/* A joined check may have had an entry of its own, so only a wording stands for
 * a claim. Another desk's rewording must not fold two of the desk's checks. */
static bool stands_for(const struct store_check *entry,
                       const struct assay_id *id)
{
    for (size_t i = 0; i < entry->statement_count; i++) {
        const struct store_statement *claim = &entry->statements[i];

        if (assay_id_equal(&claim->item->id, id)) {
            return claim->is_wording &&
                   (!claim->was_rated ||
                    claim->shown == entry->statements->shown);
        }
    }
    return false;
}

static struct web_atom_entry *find_entry(struct web_atom_feed *feed,
                                         const struct assay_id *claim)
{
    for (size_t i = 0; i < feed->count; i++) {
        if (stands_for(feed->entries[i].check, claim)) {
            return &feed->entries[i];
        }
    }
    return NULL;
}

/* When the room got the record that published another; 0 if it has none. */
static uint64_t published_lsn(struct store_view *view,
                              const struct store_item *item)
{
    struct store_row row;

    return store_view_by_id(view, &item->publication.by, &row) == ASSAY_OK
               ? row.lsn
               : 0;
}

/* Whether a part had a verdict before it was one of a published whole. */
static bool was_alone(struct store_view *view, const struct store_check *part,
                      const struct store_check *whole)
{
    uint64_t lsn = published_lsn(view, whole->first->item);

    for (size_t i = 0; part->first == part->statements && i < part->link_count;
         i++) {
        if (part->links[i].relation == ASSAY_REL_PART_OF) {
            lsn = web_atom_later(lsn, part->links[i].item.row->lsn);
        }
    }
    for (size_t i = 0; i < part->verdicts.count; i++) {
        const uint64_t rated_lsn =
            published_lsn(view, &part->verdicts.list[i]->item);

        if (rated_lsn != 0 && rated_lsn < lsn) {
            return true;
        }
    }
    return false;
}

/* Takes the check over. The entry of a whole claim has its parts' ratings.
 * Subscribers may also have one of the part, from before the whole claim was
 * published, and that must not keep a rating which has changed. */
static enum assay_err add_check(struct web_atom_feed *feed,
                                struct store_check *check, bool is_correction)
{
    const struct search_asker asker = web_visit_asker(feed->visit);
    struct store_check *whole = NULL;
    enum assay_err err = ASSAY_OK;

    if (feed->query.is_split_once) {
        err = search_whole_find(feed->visit->view, &asker, &feed->query, check,
                                &whole);
    }
    if (err != ASSAY_OK || (whole != NULL && is_correction &&
                            !was_alone(feed->visit->view, check, whole))) {
        store_check_free(check);
    } else {
        err = add_entry(feed, check);
    }
    if (err == ASSAY_OK && whole != NULL &&
        find_entry(feed, &whole->item->id) == NULL) {
        return add_entry(feed, whole);
    }
    store_check_free(whole);
    return err;
}

/* A record that changes checks. */
struct change {
    uint64_t kind;
    uint64_t time_s; /* When the room got it, or what published it. */
    bool is_shown;
    bool parts_claims;     /* It sets two apart, or retracts a link. */
    struct assay_id claim; /* That it is about. */
};

static bool may_extend(const struct web_atom_feed *feed,
                       const struct store_item *link)
{
    return link->is_held && !link->is_waiting &&
           is_listed(link, feed->query.team) &&
           assay_record_about(&link->row->record, ASSAY_REL_SAME_AS) != NULL;
}

/* A filter may have let a claim out with the rating of one that it is joined
 * to, or was. Without a filter, the claim that was rated stands for both. */
static bool was_extended(const struct web_atom_feed *feed,
                         const struct change *change,
                         const struct store_check *check)
{
    bool was = change->parts_claims;

    for (size_t i = 0; i < check->link_count; i++) {
        was |= may_extend(feed, &check->links[i].item);
    }
    return was && (feed->filters.len > 0 || feed->query.team != NULL);
}

static bool retracts_link(const struct web_atom_feed *feed,
                          const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_item link;
    struct store_row row;

    return record->payload.kind == ASSAY_KIND_RETRACT && on != NULL &&
           store_item_find(feed->visit->view, on, &row, &link) == ASSAY_OK &&
           may_extend(feed, &link);
}

/* A check that is taken down leaves the feeds. One that has lost its borrowed
 * verdict with it says so. */
static bool is_told(const struct web_atom_feed *feed,
                    const struct change *change,
                    const struct store_check *check)
{
    const struct assay_id *team = feed->query.team;

    if (change->kind != ASSAY_KIND_TAKEDOWN ||
        (check->state != STORE_STATE_TAKEN_DOWN &&
         check->item->body == STORE_BODY_HELD)) {
        return (change->is_shown || check->statements->has_retracted) &&
               (was_in_feed(check, team) || was_extended(feed, change, check));
    }
    return check->item->body == STORE_BODY_HELD &&
           !store_check_has(check, &change->claim) &&
           is_listed(check->item, team);
}

static enum assay_err add_subject(struct web_atom_feed *feed,
                                  const struct change *change,
                                  const struct assay_id *claim)
{
    struct store_check *check = NULL;
    bool has_passed = true;

    if (find_entry(feed, claim) != NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = read_check(feed, claim, &check);

    if (err == ASSAY_OK && feed->filters.len > 0) {
        err = web_filters_once_passed(&feed->query, check, &has_passed);
    }
    if (err == ASSAY_OK && has_passed && is_told(feed, change, check) &&
        !check->is_dropped_later && !check->is_left_behind) {
        return add_check(feed, check, change->kind == ASSAY_KIND_VERDICT);
    }
    store_check_free(check);
    return assay_allow_not_found(err);
}

static bool has_changed_basis(const struct store_check *check)
{
    for (size_t i = 0; i < check->statements->verdict_count; i++) {
        const struct store_verdict *verdict = &check->statements->verdicts[i];

        if (verdict->is_current &&
            (assay_basis_has_changed(&verdict->item.basis) ||
             (verdict->original != NULL && verdict->original->has_changed))) {
            return true;
        }
    }
    return false;
}

/* Adds a check on which a change bears. Only sound chains become entries, so
 * the fence has nothing to take back. */
static enum assay_err bring_back(struct web_atom_feed *feed,
                                 struct change change, uint64_t lsn)
{
    struct store_fence fence = store_fence_begin(feed->visit->view);
    struct store_row row;
    enum assay_err err = store_view_by_lsn(feed->visit->view, lsn, &row);

    change.is_shown = true;
    if (err == ASSAY_OK) {
        err = add_subject(feed, &change, &row.record.id);
    }
    struct web_atom_entry *entry =
        err == ASSAY_OK ? find_entry(feed, &row.record.id) : NULL;

    if (entry != NULL &&
        (has_changed_basis(entry->check) || entry->check->has_withheld ||
         entry->check->part_count > 0 || change.parts_claims ||
         was_extended(feed, &change, entry->check))) {
        entry->changed_s = web_atom_later(entry->changed_s, change.time_s);
    }
    return assay_allow_not_found(store_fence_end(&fence, err));
}

/* Adds the check that a record is about. ASSAY_E_NOT_FOUND unless the record
 * changes what readers were told. */
static enum assay_err add_change(struct web_atom_feed *feed,
                                 struct store_row *row,
                                 struct change *change_out)
{
    struct present_visit *visit = feed->visit;
    const struct assay_record *record = &row->record;
    const uint64_t kind = record->payload.kind;
    struct store_item item = {.is_waiting = false};
    struct store_row other;

    if ((kind == ASSAY_KIND_VERDICT &&
         (!assay_has_earlier(record) ||
          store_item_fill(visit->view, row, false, &item) != ASSAY_OK ||
          item.publication.is_moved || item.is_waiting)) ||
        (kind == ASSAY_KIND_CHALLENGE &&
         assay_record_about(record, ASSAY_REL_REVIEWS) == NULL) ||
        (kind == ASSAY_KIND_LINK &&
         (assay_record_about(record, ASSAY_REL_APART) == NULL ||
          !present_visit_shows(visit, row)))) {
        return ASSAY_E_NOT_FOUND;
    }
    *change_out = (struct change){.kind = kind,
                                  .time_s = row->received_s,
                                  .is_shown = present_visit_shows(visit, row),
                                  .parts_claims = kind == ASSAY_KIND_LINK ||
                                                  retracts_link(feed, record)};
    if (item.publication.was_public &&
        store_view_by_id(visit->view, &item.publication.by, &other) ==
            ASSAY_OK) {
        change_out->time_s = other.received_s;
    }
    if (change_out->parts_claims) {
        return ASSAY_OK; /* It bears on both ends. */
    }
    other = *row;
    const enum assay_err err = move_to_claim(visit->view, &other);

    change_out->claim = other.record.id;
    return err == ASSAY_OK ? add_subject(feed, change_out, &change_out->claim)
                           : err;
}

enum assay_err web_atom_add_changed(struct web_atom_feed *feed,
                                    enum assay_kind kind)
{
    const struct store_list_query query = {
        .list = STORE_LIST_KIND, .kind = kind, .newest_first = true};
    const size_t count_max = feed->count + WEB_ATOM_ENTRIES_MAX;
    struct store_view *view = feed->visit->view;
    struct store_bearing bearing;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_bearing_begin(&bearing, feed->visit->visibility);

    for (size_t i = 0;
         err == ASSAY_OK && i < CHANGES_MAX && feed->count < count_max &&
         (err = store_readable_list_next(view, &query, &cursor, &row)) ==
             ASSAY_OK;
         i++) {
        struct store_fence fence = store_fence_begin(view);
        struct change change = {.kind = kind};
        size_t at = bearing.claims.count;

        err = store_fence_end(&fence, add_change(feed, &row, &change));
        if (err == ASSAY_OK) {
            store_bearing_name(&bearing, &row.record);
            store_bearing_spread(&bearing);
        }
        for (const size_t end = at + ASSAY_JOINED_MAX;
             err == ASSAY_OK && at < bearing.claims.count && at < end &&
             feed->count < count_max;
             at++) {
            err = bring_back(feed, change, bearing.claims.list[at]);
        }
        err = assay_allow_not_found(err);
    }
    const enum assay_err failure = store_bearing_end(&bearing);

    return assay_allow_not_found(err) == ASSAY_OK ? failure : err;
}
