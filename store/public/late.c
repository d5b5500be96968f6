/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A check is judged as a whole when the first of its records is asked about,
 * and the visibility keeps the answers. So the cost is linear in the check's
 * records, and a check without a removal costs a look-up for each wording.
 */
#include "late.h"

#include "../erased.h"
#include "../inputs.h"
#include "../log.h"
#include "../order_terms.h"
#include "../view_cache.h"
#include "late_rule.h"
#include "protocol/id_table.h"
#include "protocol/rules/ancestry.h"

#include <stdlib.h>

/* A visibility that reads a whole ledger starts anew at this many. */
#define ENTRIES_MAX 65536

/* A wording of a check that was judged, or a late record. */
struct entry {
    struct assay_id_entry entry;
    bool is_judged;
    struct store_late late;
};

static struct entry *find(struct store_visibility *visibility,
                          const struct assay_id *id)
{
    return (struct entry *)assay_id_table_find(visibility->judged, id);
}

/* NULL without memory. */
static struct entry *find_or_add(struct store_visibility *visibility,
                                 const struct assay_id *id)
{
    struct entry *entry = find(visibility, id);

    if (entry != NULL) {
        return entry;
    }
    entry = calloc(1, sizeof(*entry));
    if (entry != NULL) {
        entry->entry.id = *id;
    }
    if (entry == NULL ||
        assay_id_table_add(&visibility->judged, &entry->entry) != ASSAY_OK) {
        free(entry);
        store_visibility_is_ok(visibility, ASSAY_E_NOMEM);
        return NULL;
    }
    return entry;
}

static void judge_removal(struct store_visibility *visibility,
                          const struct store_lineage *wordings,
                          const struct store_removal *removal)
{
    struct store_lsn_set late = {0};
    struct store_row row;

    store_late_rule_apply(visibility, wordings, removal, &late);
    for (size_t i = 0; i < late.count &&
                       store_visibility_is_ok(
                           visibility, store_view_by_lsn(visibility->view,
                                                         late.list[i], &row));
         i++) {
        struct entry *entry = find_or_add(visibility, &row.record.id);

        if (entry != NULL) {
            entry->late.needs_editor = true;
        }
    }
    store_lsn_set_clear(&late);
}

/* The order has erased or kept all that it saw. Links from other claims belong
 * to those, and the operator may have shown a record since. */
static bool is_late_for_order(struct store_visibility *visibility,
                              const struct store_erased *order,
                              const struct assay_record *record)
{
    const struct store_order_terms terms =
        store_order_terms_read(order->reason);
    struct store_view *view = visibility->view;
    struct store_erased own;
    struct assay_id id;
    bool is_kept = false;

    if (!store_visibility_is_ok(visibility,
                                store_erased_get(view, &record->id, &own)) ||
        own.order != STORE_ORDER_NONE ||
        !store_visibility_is_ok(
            visibility, store_removal_claim_of(view, &record->id, &id)) ||
        !assay_id_equal(&id, &order->id)) {
        return false;
    }
    for (size_t i = 0; !is_kept && store_order_terms_kept(&terms, i, &id);
         i++) {
        store_visibility_is_ok(visibility,
                               assay_ancestry_is_behind(store_view_logs(view),
                                                        record, &id, &is_kept));
    }
    return !is_kept &&
           store_visibility_decided_at(visibility, &record->id) <= order->at_s;
}

static void judge_order(struct store_visibility *visibility,
                        const struct assay_id *wording)
{
    struct store_view *view = visibility->view;
    struct store_lineage_entry only = {.id = *wording};
    struct store_lsn_set records = {0};
    struct store_erased order;
    struct store_log log;
    struct store_row row;

    if (!store_visibility_is_ok(visibility,
                                store_erased_get(view, wording, &order)) ||
        order.order != STORE_ORDER_ERASE ||
        store_order_terms_read(order.reason).reach != STORE_ORDER_RECORDS ||
        !store_visibility_is_ok(visibility,
                                store_view_by_id(view, wording, &row)) ||
        !store_visibility_is_ok(
            visibility,
            store_log_find(view, assay_record_log(&row.record), &log))) {
        return;
    }
    store_visibility_is_ok(
        visibility,
        store_removal_gather(view, &(struct store_lineage){&only, 1}, &log.team,
                             &records));
    for (size_t i = 0;
         i < records.count &&
         store_visibility_is_ok(visibility,
                                store_view_by_lsn(view, records.list[i], &row));
         i++) {
        struct entry *entry = is_late_for_order(visibility, &order, &row.record)
                                  ? find_or_add(visibility, &row.record.id)
                                  : NULL;

        if (entry != NULL) {
            entry->late.needs_operator = true;
            entry->late.erased = *wording;
            entry->late.erased_s = order.at_s;
        }
    }
    store_lsn_set_clear(&records);
}

static bool is_judged(struct store_visibility *visibility,
                      const struct assay_id *claim)
{
    const struct entry *entry = find(visibility, claim);

    return entry != NULL && entry->is_judged;
}

static void judge_check(struct store_visibility *visibility,
                        const struct assay_id *claim)
{
    struct store_lineage wordings;

    if (is_judged(visibility, claim)) {
        return;
    }
    store_visibility_is_ok(visibility,
                           store_wordings_list(visibility->view, claim,
                                               STORE_EVER_PUBLIC, &wordings));
    for (size_t i = 0; i < wordings.count; i++) {
        const struct assay_id *wording = &wordings.entries[i].id;
        struct entry *entry = find_or_add(visibility, wording);
        struct store_removal removal = {.lsn = 0};

        if (entry != NULL) {
            entry->is_judged = true;
        }
        while (visibility->has_removals &&
               store_visibility_is_ok(
                   visibility,
                   store_removal_next(visibility->view, wording, &removal))) {
            judge_removal(visibility, &wordings, &removal);
        }
        if (visibility->has_erasures) {
            judge_order(visibility, wording);
        }
    }
    store_lineage_clear(&wordings);
}

/* A link belongs to the checks at both of its ends. */
static void judge_checks_of(struct store_visibility *visibility,
                            const struct assay_record *record)
{
    struct assay_id claim;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if ((about->relation == ASSAY_REL_ON ||
             assay_relation_is_link(about->relation)) &&
            !is_judged(visibility, &about->id) &&
            store_visibility_is_ok(
                visibility,
                store_removal_claim_of(visibility->view, &about->id, &claim))) {
            judge_check(visibility, &claim);
        }
    }
}

/* False if nothing can be late. */
static bool begin_question(struct store_visibility *visibility)
{
    if (HASH_COUNT(visibility->judged) > ENTRIES_MAX) {
        store_visibility_forget(&visibility->judged);
    }
    return visibility->has_removals || visibility->has_erasures;
}

static struct store_late answer(struct store_visibility *visibility,
                                const struct assay_id *id)
{
    const struct entry *entry = find(visibility, id);

    return entry != NULL ? entry->late : (struct store_late){0};
}

/* A new removal empties the cache of pages anyway, since it names a grant. So
 * pages need not depend on this answer, and the view may cache it. */
bool store_late_is_possible(struct store_visibility *visibility)
{
    struct store_view *view = visibility->view;
    struct assay_buffer key = {0};
    struct assay_buffer value = {0};

    assay_buffer_add_byte(&key, 1);
    if (!store_view_cache_get(view, STORE_QUESTION_REMOVALS, &key, &value)) {
        struct store_inputs *inputs = store_inputs_into(NULL);

        assay_buffer_add_byte(
            &value, store_visibility_is_ok(
                        visibility, store_removal_may_exist(view, NULL)));
        (void)store_inputs_into(inputs);
        if (visibility->err == ASSAY_OK) {
            store_view_cache_put(view, STORE_QUESTION_REMOVALS, &key, &value);
        }
    }
    const bool is_possible =
        store_visibility_is_ok(visibility, assay_buffer_err(&value)) &&
        value.data[0] != 0;

    assay_buffer_clear(&key);
    assay_buffer_clear(&value);
    return is_possible;
}

struct store_late store_late_find(struct store_visibility *visibility,
                                  const struct assay_record *record)
{
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        return store_late_find_claim(visibility, &record->id);
    }
    if (begin_question(visibility)) {
        judge_checks_of(visibility, record);
    }
    return answer(visibility, &record->id);
}

struct store_late store_late_find_claim(struct store_visibility *visibility,
                                        const struct assay_id *claim)
{
    if (begin_question(visibility)) {
        judge_check(visibility, claim);
    }
    return answer(visibility, claim);
}
