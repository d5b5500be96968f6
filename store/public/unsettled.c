/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Few checks are ever edited. So the search begins at the verdicts that
 * supersede another and the links of rewordings, and asks the rules about each.
 */
#include "unsettled.h"

#include "../chain/version.h"
#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../desk/stage.h"
#include "../desk/stale_causes.h"
#include "../desk/stale_draft.h"
#include "../desk/unreleased.h"
#include "../log.h"
#include "../refs.h"
#include "../view_memo.h"
#include "cover.h"
#include "late_list.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/versions.h"
#include "removal.h"
#include "system/array.h"

struct search {
    struct store_view *view;
    struct assay_validity *validity;
    const struct assay_id *team;
    struct store_visibility room; /* It keeps the first error. */
    struct assay_buffer *items;
};

/* A record with its state; don't copy it. */
struct found {
    struct store_row row;
    struct store_item item;
};

static bool is_ok(struct search *search, enum assay_err err)
{
    return store_visibility_is_ok(&search->room, err);
}

static bool is_own(struct search *search, const struct assay_record *record)
{
    struct assay_validity_result result;

    return is_ok(search,
                 assay_validity_of(search->validity, record, &result)) &&
           result.state == ASSAY_STANDS &&
           assay_id_equal(&result.authority->team, search->team);
}

/* id may be NULL. */
static bool find_own(struct search *search, const struct assay_id *id,
                     struct found *found_out)
{
    return id != NULL &&
           is_ok(search, store_item_find(search->view, id, &found_out->row,
                                         &found_out->item)) &&
           is_own(search, &found_out->row.record);
}

/* Moves to the team's next record of a kind that names an id in one way. */
static bool next_own(struct search *search, enum assay_kind kind,
                     const struct assay_about *about, uint64_t *lsn,
                     struct found *found_out)
{
    struct store_row *row = &found_out->row;

    while (is_ok(search,
                 store_refs_next(search->view, &about->id, kind, lsn, row))) {
        if (assay_record_names(&row->record, about->relation, &about->id) &&
            is_own(search, &row->record)) {
            return is_ok(search, store_item_fill(search->view, row, false,
                                                 &found_out->item));
        }
    }
    return false;
}

static bool next_verdict_on(struct search *search, const struct assay_id *claim,
                            uint64_t *lsn, struct found *verdict_out)
{
    return next_own(search, ASSAY_KIND_VERDICT,
                    &(struct assay_about){ASSAY_REL_ON, *claim}, lsn,
                    verdict_out);
}

/* Whether a record of the team that is not retracted names an id in one way. */
static bool is_named(struct search *search, enum assay_kind kind,
                     const struct assay_about *about)
{
    struct found found;
    uint64_t lsn = 0;

    while (next_own(search, kind, about, &lsn, &found)) {
        if (!found.item.is_retracted) {
            return true;
        }
    }
    return false;
}

static bool has_state(struct search *search, const struct assay_record *verdict,
                      enum store_version_state wanted)
{
    enum store_version_state state = STORE_VERSION_NONE;

    return is_ok(search, store_version_state(search->view, verdict, &state)) &&
           state == wanted;
}

/* other may be NULL. */
static void add(struct search *search, enum store_unsettled_cause cause,
                const struct store_row *row, const struct assay_id *other)
{
    struct store_unsettled item = {.cause = cause,
                                   .id = row->record.id,
                                   .kind = row->record.payload.kind,
                                   .lsn = row->lsn};
    struct store_wordings wordings;
    struct assay_id claim;

    if (is_ok(search, store_removal_claim_of(search->view, &item.id, &claim)) &&
        is_ok(search, store_wordings_find(search->view, &claim, STORE_FOR_DESK,
                                          &wordings))) {
        item.claim = wordings.current;
        item.other = other != NULL ? *other : item.other;
        SYSTEM_ARRAY_ADD(search->items, item);
    }
}

static bool is_listed_as_late(struct search *search, const struct assay_id *id)
{
    struct assay_buffer found = {0};
    struct store_cover cover;
    struct assay_id claim;
    bool is_listed = false;

    if (store_cover_find_id(&search->room, id, &cover) && cover.is_late &&
        is_ok(search, store_removal_claim_of(search->view, id, &claim))) {
        store_late_list_check(&search->room, search->team, &claim, &found);
    }
    const struct store_late_item *late = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*late); i++) {
        is_listed |= assay_id_equal(&late[i].id, id);
    }
    assay_buffer_clear(&found);
    return is_listed;
}

static void add_overtaken(struct search *search, const struct store_row *edit)
{
    const struct assay_record *record = &edit->record;
    struct assay_id current;
    struct assay_id from;

    if (record->body.data == NULL ||
        store_is_draft(search->view, &record->id) ||
        !has_state(search, record, STORE_VERSION_OVERTAKEN) ||
        is_named(search, ASSAY_KIND_VERDICT,
                 &(struct assay_about){ASSAY_REL_SUPERSEDES, record->id}) ||
        is_listed_as_late(search, &record->id) ||
        !is_ok(search,
               store_unsettled_began_from(search->view, record, &from))) {
        return;
    }
    const bool has_current =
        is_ok(search, store_version_current(search->view, record, &current));

    add(search,
        has_current ? STORE_UNSETTLED_OVERTAKEN : STORE_UNSETTLED_RETRACTED,
        edit, &from);
}

static void look_at_version(struct search *search, const struct store_row *row)
{
    const struct assay_log_view *logs = store_view_logs(search->view);
    bool is_concurrent = false;
    struct assay_id by;

    if (is_ok(search, assay_overtaken_find(logs, search->validity, &row->record,
                                           &by))) {
        add_overtaken(search, row);
    } else if (is_ok(search, assay_versions_is_concurrent(
                                 logs, search->validity, &row->record,
                                 &is_concurrent)) &&
               is_concurrent &&
               has_state(search, &row->record, STORE_VERSION_CURRENT)) {
        add(search, STORE_UNSETTLED_CONCURRENT, row, NULL);
    }
}

static bool read_claim(const struct found *claim, struct assay_claim *claim_out)
{
    return claim->item.body == STORE_BODY_HELD &&
           assay_claim_read(claim->row.record.body, claim_out, NULL) ==
               ASSAY_OK;
}

static bool lacks_text(struct assay_bytes now, struct assay_bytes before,
                       struct assay_bytes wanted)
{
    return !assay_bytes_equal(wanted, before) &&
           !assay_bytes_equal(wanted, now);
}

static bool has_topics_of(const struct assay_claim *claim,
                          const struct assay_claim *other)
{
    bool is_same = claim->topics.count == other->topics.count;

    for (size_t i = 0; is_same && i < claim->topics.count; i++) {
        is_same =
            assay_bytes_equal(claim->topics.items[i], other->topics.items[i]);
    }
    return is_same;
}

/* Whether today's wording lacks a change that another had made. */
static bool lacks_change(const struct assay_claim *now,
                         const struct assay_claim *before,
                         const struct assay_claim *wanted)
{
    return lacks_text(now->text, before->text, wanted->text) ||
           lacks_text(now->speaker, before->speaker, wanted->speaker) ||
           lacks_text(now->said, before->said, wanted->said) ||
           (!has_topics_of(wanted, before) && !has_topics_of(wanted, now)) ||
           (wanted->place_count > before->place_count &&
            wanted->place_count > now->place_count);
}

/* The two ends of a link. */
struct rewording {
    struct found next;
    struct found old;
    struct assay_claim next_fields;
    struct assay_claim old_fields;
};

static bool is_set_aside(struct search *search, const struct rewording *link)
{
    const struct assay_id *id = &link->next.item.id;
    struct store_wordings wordings;
    struct assay_claim now;
    struct found found;
    uint64_t lsn = 0;

    return !next_verdict_on(search, id, &lsn, &found) &&
           is_ok(search, store_wordings_find(search->view, id, STORE_FOR_DESK,
                                             &wordings)) &&
           wordings.all.claims[0].is_set_aside &&
           !is_named(search, ASSAY_KIND_LINK,
                     &(struct assay_about){ASSAY_REL_REPLACES, *id}) &&
           find_own(search, &wordings.current, &found) &&
           !found.item.is_retracted && read_claim(&found, &now) &&
           lacks_change(&now, &link->old_fields, &link->next_fields) &&
           !is_listed_as_late(search, id);
}

static void look_at_link(struct search *search, const struct assay_record *link)
{
    struct rewording ends;

    if (!find_own(search, assay_record_about(link, ASSAY_REL_ON), &ends.next) ||
        !find_own(search, assay_record_about(link, ASSAY_REL_REPLACES),
                  &ends.old) ||
        ends.next.item.is_retracted ||
        !read_claim(&ends.next, &ends.next_fields) ||
        !read_claim(&ends.old, &ends.old_fields)) {
        return;
    }
    if (!ends.next.item.is_waiting && is_set_aside(search, &ends)) {
        add(search, STORE_UNSETTLED_SET_ASIDE, &ends.next.row, NULL);
    }
}

static void look_at(struct search *search, uint64_t lsn)
{
    struct store_row row;

    if (!is_ok(search, store_view_by_lsn(search->view, lsn, &row)) ||
        !is_own(search, &row.record)) {
        return;
    }
    if (row.record.payload.kind == ASSAY_KIND_VERDICT) {
        look_at_version(search, &row);
    } else if (row.record.payload.kind == ASSAY_KIND_LINK) {
        look_at_link(search, &row.record);
    }
}

/* A wording or source that came with a verdict is listed as that verdict. */
static bool has_verdict(struct search *search, const struct assay_id *draft)
{
    struct store_row row;
    uint64_t lsn = 0;

    return is_ok(search, store_refs_next(search->view, draft,
                                         ASSAY_KIND_VERDICT, &lsn, &row));
}

static enum store_unsettled_cause
cause_of(struct search *search, const struct store_stale_draft *stale)
{
    struct store_row base;
    struct assay_id current;

    if (stale->missed == STORE_MISSED_REMOVAL) {
        return STORE_UNSETTLED_REMOVED;
    }
    return stale->has_verdict &&
                   is_ok(search, store_view_by_id(search->view, &stale->verdict,
                                                  &base)) &&
                   !is_ok(search, store_version_current(search->view,
                                                        &base.record, &current))
               ? STORE_UNSETTLED_RETRACTED
               : STORE_UNSETTLED_OVERTAKEN;
}

static void look_at_draft(struct search *search, uint64_t lsn)
{
    struct store_stale_draft stale;
    struct store_stage stage;
    struct store_row row;
    struct assay_id from;

    if (!is_ok(search, store_view_by_lsn(search->view, lsn, &row)) ||
        row.record.body.data == NULL || !is_own(search, &row.record) ||
        !is_ok(search, store_stale_draft_of(search->view, search->team,
                                            &row.record, &stale)) ||
        stale.missed == STORE_MISSED_NOTHING ||
        !is_ok(search, store_stage_of(search->view, &row, &stage)) ||
        !store_draft_is_open(search->view, &row, &stage) ||
        (row.record.payload.kind != ASSAY_KIND_VERDICT &&
         has_verdict(search, &row.record.id))) {
        return;
    }
    const bool has_from = is_ok(
        search, store_unsettled_began_from(search->view, &row.record, &from));

    add(search, cause_of(search, &stale), &row, has_from ? &from : NULL);
}

static void look_at_drafts(struct search *search)
{
    struct assay_buffer drafts = {0};

    is_ok(search, store_unreleased_list(search->view, &drafts));
    const uint64_t *lsns = system_array_items(&drafts);

    for (size_t i = 0;
         search->room.err == ASSAY_OK && i < drafts.len / sizeof(*lsns); i++) {
        look_at_draft(search, lsns[i]);
    }
    assay_buffer_clear(&drafts);
}

static enum assay_err list_team(struct store_view *view,
                                const struct assay_id *team,
                                const struct assay_buffer *causes,
                                struct assay_buffer *items)
{
    struct search search = {
        .view = view,
        .team = team,
        .room = store_cover_visibility(store_view_lowest(view), team),
        .items = items};
    const uint64_t *lsns = system_array_items(causes);

    is_ok(&search, store_view_validity(view, &search.validity));
    for (size_t i = 0;
         search.room.err == ASSAY_OK && i < causes->len / sizeof(*lsns); i++) {
        look_at(&search, lsns[i]);
    }
    look_at_drafts(&search);
    store_visibility_clear(&search.room);
    return search.room.err;
}

static int compare_items(const void *left, const void *right)
{
    const struct store_unsettled *a = left;
    const struct store_unsettled *b = right;
    const int by_claim = assay_id_compare(&a->claim, &b->claim);

    if (a->cause != b->cause) {
        return system_array_order(a->cause, b->cause);
    }
    return by_claim != 0 ? by_claim : assay_id_compare(&a->id, &b->id);
}

/* Each edit needs its own decision. Of the other causes, a check has one item.
 */
static void keep_one_for_each_check(struct assay_buffer *items)
{
    struct store_unsettled *list = system_array_items(items);
    const size_t count =
        system_array_unique(items, sizeof(*list), compare_items);
    size_t kept = 0;

    for (size_t i = 0; i < count; i++) {
        struct store_unsettled *last = &list[kept > 0 ? kept - 1 : 0];

        if (kept == 0 || list[i].cause < STORE_UNSETTLED_CONCURRENT ||
            list[i].cause != last->cause ||
            !assay_id_equal(&list[i].claim, &last->claim)) {
            list[kept++] = list[i];
        } else if (list[i].cause == STORE_UNSETTLED_CONCURRENT) {
            last->other = list[i].id;
        }
    }
    items->len = kept * sizeof(*list);
}

enum assay_err store_unsettled_list(struct store_view *view,
                                    const struct assay_id *teams,
                                    size_t team_count,
                                    struct assay_buffer *items)
{
    struct assay_buffer causes = {0};
    enum assay_err err =
        store_stale_causes(view, STORE_CAUSES_OF_VERSIONS, 0, &causes);

    for (size_t i = 0; err == ASSAY_OK && i < team_count; i++) {
        err = list_team(view, &teams[i], &causes, items);
    }
    assay_buffer_clear(&causes);
    keep_one_for_each_check(items);
    return err == ASSAY_OK ? assay_buffer_err(items) : err;
}

static enum assay_err move_to_base(struct store_view *view,
                                   struct assay_record *draft)
{
    struct store_stale_draft stale = {.has_verdict = false};
    struct store_log log;
    struct store_row base;
    enum assay_err err = store_log_find(view, assay_record_log(draft), &log);

    if (err == ASSAY_OK) {
        err = store_stale_draft_of(view, &log.team, draft, &stale);
    }
    if (err == ASSAY_OK) {
        err = stale.has_verdict ? store_view_by_id(view, &stale.verdict, &base)
                                : ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        *draft = base.record;
    }
    return err;
}

enum assay_err store_unsettled_began_from(struct store_view *view,
                                          const struct assay_record *edit,
                                          struct assay_id *from_out)
{
    struct assay_validity *validity = NULL;
    struct assay_record from = *edit;
    enum assay_err err =
        store_is_draft(view, &edit->id) ? move_to_base(view, &from) : ASSAY_OK;

    if (err == ASSAY_OK) {
        err = store_version_before_overtaken(view, &from);
    }
    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_publication_follow(store_view_logs(view), validity, &from);
    }
    if (err == ASSAY_OK) {
        *from_out = from.id;
    }
    return err;
}

const char *store_unsettled_name(enum store_unsettled_cause cause)
{
    static const char *const names[] = {"overtaken", "after-retraction",
                                        "after-removal", "set-aside",
                                        "concurrent"};

    return names[cause];
}
