/* SPDX-License-Identifier: Apache-2.0 */
/* The parts and versions that a batch leaves of the checks that it removes. */
#include "comparison.h"
#include "store/chain/version.h"
#include "store/fact_check/whole.h"
#include "store/log.h"
#include "store/public/cover.h"

struct rest {
    struct present_comparison *comparison;
    struct store_walk walk; /* After the batch; it has found what is listed. */
    struct store_lsn_set compared; /* The versions of the checks so far. */
    struct assay_id team;          /* The drafts of any other are a secret. */
};

static bool find(struct rest *rest, const struct assay_id *id,
                 struct store_row *row_out, struct store_item *item_out)
{
    return store_walk_ok(&rest->walk, store_item_find(rest->walk.view, id,
                                                      row_out, item_out)) &&
           item_out->validity.state == ASSAY_STANDS;
}

/* Records are listed as they were, since new ids are not known yet. */
static void list(struct rest *rest, const char *reason,
                 const struct store_item *after)
{
    const struct present_effect_side *side = &rest->comparison->before;
    struct store_view *view =
        assay_id_equal(&after->validity.authority->team, &rest->team)
            ? side->view
            : side->visit.view;
    struct store_item item;
    struct store_row row;

    if (!store_lsn_set_has(rest->walk.found, after->row->lsn) &&
        store_walk_ok(&rest->walk,
                      store_item_find(view, &after->id, &row, &item)) &&
        row.record.body.data != NULL) {
        store_walk_take(&rest->walk, &row);
        present_effect_list(rest->comparison, "stays", reason, view, &item);
    }
}

static bool is_gone(struct rest *rest, const struct store_item *item)
{
    struct store_cover cover;

    if (item->row->is_erased || rest->walk.purpose == STORE_TO_ERASE) {
        return item->row->is_erased;
    }
    if (rest->walk.purpose == STORE_TO_WITHDRAW) {
        return item->is_retracted;
    }
    return (store_cover_find(rest->comparison->after.visit.visibility,
                             &item->row->record, &cover) &&
            cover.is_taken_down) ||
           store_whole_holds_back(rest->walk.view, &rest->team,
                                  &item->row->record, &(struct assay_id){});
}

static const char *reason_of(const struct store_part *part)
{
    if (part->is_foreign) {
        return "other-desk";
    }
    return part->is_shared ? "shared-part" : "part";
}

/* One wording may go alone, and leave the check as it is. */
static void list_parts(struct rest *rest, const struct assay_id *claim)
{
    const struct store_part_query query = {.team = rest->team,
                                           .purpose = rest->walk.purpose};
    struct store_walk *walk = &rest->walk;
    struct store_part_list parts = {NULL, 0};
    struct assay_id current = *claim;
    struct store_item item;
    struct store_row row;

    (void)store_walk_ok(walk,
                        store_wordings_public(walk->view, claim, &current));
    if (find(rest, &current, &row, &item) && is_gone(rest, &item)) {
        store_walk_ok(walk,
                      store_whole_list_parts(rest->comparison->before.view,
                                             &query, claim, &parts));
    }
    for (size_t i = 0; i < parts.count; i++) {
        if (find(rest, &parts.items[i].id, &row, &item) &&
            !is_gone(rest, &item)) {
            list(rest, reason_of(&parts.items[i]), &item);
        }
    }
    free(parts.items);
}

/* A draft that a later version has replaced never goes out. */
static bool is_open(struct rest *rest, const struct assay_record *draft)
{
    enum store_version_state state = STORE_VERSION_NONE;

    return store_walk_ok(&rest->walk,
                         store_version_state(rest->comparison->before.view,
                                             draft, &state)) &&
           state == STORE_VERSION_WAITING;
}

/* An edit that waits would bring back the reasons, or the rating. */
static void list_versions(struct rest *rest, const struct store_item *verdict)
{
    const bool is_own =
        assay_id_equal(&verdict->validity.authority->team, &rest->team);
    struct store_walk *walk = &rest->walk;
    struct store_lsn_set versions = {0};
    struct store_item item;
    struct store_row row;

    store_walk_ok(walk, store_parts_list_versions(
                            walk->view, &verdict->row->record, &versions));
    for (size_t i = 0; i < versions.count; i++) {
        store_walk_ok(walk,
                      store_lsn_set_add(&rest->compared, versions.list[i]));
        if (!store_walk_ok(
                walk, store_view_by_lsn(walk->view, versions.list[i], &row)) ||
            !store_walk_ok(walk,
                           store_item_fill(walk->view, &row, false, &item)) ||
            item.validity.state != ASSAY_STANDS || is_gone(rest, &item)) {
            continue;
        }
        if (!item.is_waiting && walk->purpose == STORE_TO_TAKE_DOWN) {
            list(rest, "version", &item);
        } else if (item.is_waiting && is_own && is_open(rest, &row.record)) {
            list(rest, "draft", &item);
        }
    }
    store_lsn_set_clear(&versions);
}

static enum store_purpose
purpose_of(const struct present_comparison *comparison)
{
    if (comparison->has_erased) {
        return STORE_TO_ERASE;
    }
    return comparison->has_withdrawn ? STORE_TO_WITHDRAW : STORE_TO_TAKE_DOWN;
}

static void list_rest(struct rest *rest, uint64_t lsn, bool is_signed)
{
    struct store_walk *walk = &rest->walk;
    struct store_item item;
    struct store_row row;

    if (!store_walk_ok(walk, store_view_by_lsn(walk->view, lsn, &row)) ||
        !store_walk_ok(walk, store_item_fill(walk->view, &row, false, &item)) ||
        item.validity.authority == NULL) {
        return;
    }
    if (!is_signed) {
        rest->team = item.validity.authority->team;
    }
    if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
        list_parts(rest, &item.id);
    } else if (!item.is_waiting && walk->purpose != STORE_TO_ERASE &&
               !store_lsn_set_has(&rest->compared, lsn)) {
        list_versions(rest, &item);
    }
}

enum assay_err
present_effect_rest_of_checks(struct present_comparison *comparison,
                              const struct store_parts *parts)
{
    const uint64_t last_lsn = store_view_last_lsn(comparison->before.view);
    struct store_view *view = comparison->after.view;
    struct store_lsn_set listed = {0};
    struct rest rest = {
        .comparison = comparison,
        .walk = {.view = view,
                 .purpose = purpose_of(comparison),
                 .rules = &(struct store_walk_rules){.take = NULL},
                 .found = &listed}};
    struct store_row first;
    struct store_log log;

    rest.walk.err = store_lsn_set_init(&listed, store_view_last_lsn(view));
    store_walk_ok(&rest.walk, store_lsn_set_init(&rest.compared,
                                                 store_view_last_lsn(view)));
    const bool is_signed =
        store_walk_ok(&rest.walk, store_view_next(view, last_lsn, &first)) &&
        store_walk_ok(
            &rest.walk,
            store_log_find(view, assay_record_log(&first.record), &log));

    if (is_signed) {
        rest.team = log.team;
    }
    /* What is left of these has been named already. */
    for (size_t i = 0; rest.walk.err == ASSAY_OK && comparison->has_withdrawn &&
                       i < parts->own.count;
         i++) {
        rest.walk.err = store_lsn_set_add(&listed, parts->own.list[i]);
    }
    for (size_t i = 0; i < comparison->removed.count; i++) {
        list_rest(&rest, comparison->removed.list[i], is_signed);
    }
    store_lsn_set_clear(&rest.compared);
    store_lsn_set_clear(&listed);
    return rest.walk.err;
}
