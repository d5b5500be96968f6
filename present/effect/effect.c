/* SPDX-License-Identifier: Apache-2.0 */
#include "effect.h"

#include "comparison.h"
#include "protocol/hash.h"
#include "store/desk/gate.h"
#include "store/fact_check/whole.h"
#include "workflow/blackout/warnings.h"

#include <stdlib.h>

static int add_to_hash(const char *text, size_t len, void *hasher)
{
    assay_hasher_add(hasher, (struct assay_bytes){(const uint8_t *)text, len});
    return 0;
}

/* A neighbour's draft is no part of what a desk approves. */
static enum assay_err hash_parts(const struct present_comparison *comparison,
                                 const struct store_lsn_set *parts,
                                 bool is_inside, struct assay_hasher *hasher)
{
    const struct store_audience audience = {.is_inside = is_inside,
                                            .is_at_home = true};
    struct store_view *view = comparison->before.view;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < parts->count; i++) {
        bool shows = false;

        err = store_view_by_lsn(view, parts->list[i], &row);
        if (err == ASSAY_OK && row.record.payload.kind != ASSAY_KIND_NOTE &&
            row.record.payload.kind != ASSAY_KIND_DRAFT) {
            err = store_gate_shows(view, &audience, &row.record, &shows);
        }
        if (shows) {
            assay_hasher_add(hasher, (struct assay_bytes){row.record.id.hash,
                                                          ASSAY_ID_SIZE});
        }
    }
    return err;
}

/* The digest covers the effect, and all that the check's page is made of. An
 * erasure may retract a record again. Random ids then decide which retraction
 * is shown afterwards, so only its records are covered. */
static enum assay_err put_digest(struct present_comparison *comparison,
                                 const struct store_parts *parts)
{
    uint8_t digest[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;
    const json_t *covered = comparison->has_erased
                                ? json_object_get(comparison->effect, "records")
                                : comparison->effect;

    assay_hasher_init(&hasher);
    comparison->doc.has_failed |=
        json_dump_callback(covered, add_to_hash, &hasher, JSON_COMPACT) != 0;
    enum assay_err err = hash_parts(comparison, &parts->own, true, &hasher);
    if (err == ASSAY_OK) {
        err = hash_parts(comparison, &parts->others, false, &hasher);
    }
    assay_hasher_end(&hasher, digest);
    fmt_doc_put_hash(&comparison->doc, comparison->effect, "digest", digest);
    return err;
}

/* An operator erases without a record that would name them. */
static enum assay_err add_own(struct present_comparison *comparison,
                              const struct assay_id *id,
                              struct store_parts *parts)
{
    struct store_view *view = comparison->before.view;
    const bool has_signed =
        store_view_last_lsn(comparison->after.view) > store_view_last_lsn(view);
    enum assay_err err = store_parts_gather(
        view, id, has_signed ? STORE_TO_WITHDRAW : STORE_TO_ERASE, true, parts);

    for (size_t i = 0; err == ASSAY_OK && i < parts->own.count; i++) {
        err = store_lsn_set_add(&comparison->records, parts->own.list[i]);
    }
    return assay_allow_not_found(err); /* It may be in the batch. */
}

/* The operator may have chosen the parts of a split claim, too. */
static enum assay_err add_split(struct present_comparison *comparison,
                                const struct assay_id *whole)
{
    struct store_view *view = comparison->before.view;
    struct store_part_list split = {NULL, 0};
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(view, whole, &row, &item);

    if (err == ASSAY_OK && item.validity.authority != NULL) {
        err = store_whole_list_parts(
            view,
            &(struct store_part_query){.team = item.validity.authority->team},
            whole, &split);
    }
    for (size_t i = 0; err == ASSAY_OK && i < split.count; i++) {
        struct store_parts parts = {0};

        err = add_own(comparison, &split.items[i].id, &parts);
        store_parts_clear(&parts);
    }
    free(split.items);
    return assay_allow_not_found(err);
}

static enum assay_err gather(struct present_comparison *comparison,
                             struct store_parts *parts)
{
    const uint64_t last_lsn = store_view_last_lsn(comparison->after.view);
    const struct assay_id *subject = comparison->request->subject;
    enum assay_err err = store_lsn_set_init(&comparison->records, last_lsn);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&comparison->claims, last_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&comparison->removed, last_lsn);
    }
    if (err == ASSAY_OK && subject != NULL) {
        err = add_own(comparison, subject, parts);
    }
    if (err == ASSAY_OK && subject != NULL &&
        last_lsn == store_view_last_lsn(comparison->before.view)) {
        err = add_split(comparison, subject);
    }
    return err;
}

static enum assay_err compare(struct present_comparison *comparison)
{
    struct store_parts parts = {0};
    enum assay_err err = gather(comparison, &parts);

    if (err == ASSAY_OK) {
        err = present_effect_records(comparison);
    }
    if (err == ASSAY_OK) {
        err = present_effect_checks(comparison);
    }
    if (err == ASSAY_OK) {
        err = present_effect_stays(comparison, &parts);
    }
    if (err == ASSAY_OK) {
        err = comparison->request->blackout != NULL
                  ? present_effect_lost_files(comparison)
                  : present_effect_rest_of_checks(comparison, &parts);
    }
    if (err == ASSAY_OK) {
        err = blackout_warnings(
            comparison->request->room->ledger, comparison->after.view,
            store_view_last_lsn(comparison->before.view),
            json_object_get(comparison->effect, "warnings"));
    }
    if (err == ASSAY_OK) {
        err = put_digest(comparison, &parts);
    }
    store_parts_clear(&parts);
    return err == ASSAY_OK && comparison->doc.has_failed ? ASSAY_E_NOMEM : err;
}

static void begin_effect(struct present_comparison *comparison)
{
    struct fmt_doc *doc = &comparison->doc;
    json_t *effect = fmt_doc_begin(doc, "assay-effect/1");

    fmt_doc_put_null(doc, effect, "at");
    if (comparison->request->at_s != 0) {
        fmt_doc_put_time(doc, effect, "at", comparison->request->at_s);
    }
    fmt_doc_put(doc, effect, "checks", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "other_checks", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "schedules", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "records", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "lost_files", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "stays", fmt_doc_list(doc));
    fmt_doc_put(doc, effect, "warnings", fmt_doc_list(doc));
    fmt_doc_put_number(doc, effect, "report_count", 0);
    fmt_doc_put_bool(doc, effect, "has_more", false);
    comparison->effect = effect;
}

enum assay_err present_effect_of(const struct store_trial *trial,
                                 const struct present_effect_request *request,
                                 json_t **effect_out)
{
    struct present_comparison comparison = {.request = request,
                                            .before.view = trial->before,
                                            .after.view = trial->after};
    enum assay_err err = present_visit_begin_on(&comparison.before.visit,
                                                request->room, trial->before);

    begin_effect(&comparison);
    if (err == ASSAY_OK) {
        err = present_visit_begin_on(&comparison.after.visit, request->room,
                                     trial->after);
    }
    if (err == ASSAY_OK) {
        err = compare(&comparison);
    }
    if (err == ASSAY_OK) {
        *effect_out = json_incref(comparison.effect);
    }
    json_decref(comparison.effect);
    store_lsn_set_clear(&comparison.records);
    store_lsn_set_clear(&comparison.claims);
    store_lsn_set_clear(&comparison.removed);
    present_visit_end(&comparison.after.visit);
    present_visit_end(&comparison.before.visit);
    return err;
}

bool present_effect_is_empty(const json_t *effect)
{
    return json_array_size(json_object_get(effect, "checks")) +
               json_array_size(json_object_get(effect, "schedules")) +
               json_array_size(json_object_get(effect, "records")) ==
           0;
}
