/* SPDX-License-Identifier: Apache-2.0 */
#include "late_list.h"

#include "../erased.h"
#include "../order_terms.h"
#include "../view_rules.h"
#include "cover.h"
#include "late.h"
#include "protocol/record/envelope.h"
#include "removal.h"
#include "system/array.h"

static bool is_bare(struct store_visibility *visibility,
                    const struct store_row *row)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_cover cover;

    return row->is_erased || row->record.payload.kind == ASSAY_KIND_ENDORSE ||
           (on != NULL &&
            assay_record_about(&row->record, ASSAY_REL_REPLACES) != NULL &&
            store_cover_find_id(visibility, on, &cover) && cover.is_late);
}

static void add_if_late(struct store_visibility *visibility,
                        const struct assay_id *claim,
                        const struct store_row *row, struct assay_buffer *items)
{
    const struct assay_record *record = &row->record;
    struct store_cover cover;

    if (store_cover_find(visibility, record, &cover) &&
        store_cover_is_late_edit(cover) &&
        store_visibility_is_published(visibility, record) &&
        (row->is_erased || store_visibility_upholds(visibility, record))) {
        const struct store_late_item item = {*claim, record->id, row->lsn,
                                             cover.needs_editor,
                                             is_bare(visibility, row)};

        SYSTEM_ARRAY_ADD(items, item);
    }
}

/* The wording with the least id stands for the check. */
static struct assay_id least_wording(const struct store_lineage *wordings)
{
    struct assay_id least = wordings->entries[0].id;

    for (size_t i = 1; i < wordings->count; i++) {
        if (assay_id_compare(&wordings->entries[i].id, &least) < 0) {
            least = wordings->entries[i].id;
        }
    }
    return least;
}

static void add_check(struct store_visibility *visibility,
                      const struct assay_id *claim, struct assay_buffer *checks)
{
    struct store_lineage wordings;

    if (store_visibility_is_ok(
            visibility, store_wordings_list(visibility->view, claim,
                                            STORE_EVER_PUBLIC, &wordings))) {
        const struct assay_id least = least_wording(&wordings);

        SYSTEM_ARRAY_ADD(checks, least);
    }
    store_lineage_clear(&wordings);
}

static void add_removed(struct store_visibility *visibility,
                        const struct assay_id *team,
                        struct assay_buffer *checks)
{
    const struct store_log_query query = {.team = team};
    struct store_view *view = visibility->view;
    struct store_log log;
    uint64_t after = 0;

    while (store_visibility_is_ok(
        visibility, store_log_next_of(view, &query, &after, &log))) {
        struct store_removal removal = {.lsn = 0};

        while (store_visibility_is_ok(
            visibility, store_removal_next(view, &log.grant, &removal))) {
            add_check(visibility, &removal.claim, checks);
        }
    }
}

static void add_ordered(struct store_visibility *visibility,
                        struct assay_buffer *checks)
{
    struct store_view *view = visibility->view;
    struct store_erased erased = {0};
    struct store_choice hidden = {0};

    while (
        store_visibility_is_ok(visibility, store_erased_next(view, &erased))) {
        if (store_order_terms_read(erased.reason).line.len > 0) {
            add_check(visibility, &erased.id, checks);
        }
    }
    while (store_visibility_is_ok(
        visibility, store_choice_next(view, STORE_CHOICE_HIDDEN, &hidden))) {
        if (store_order_terms_read(hidden.value).line.len > 0) {
            add_check(visibility, &hidden.id, checks);
        }
    }
}

/* A post has the words, and so has its thread. */
static void add_file(struct store_visibility *visibility,
                     const struct assay_id *capture, struct assay_buffer *ids)
{
    struct store_row rows[2];

    for (size_t i = 0;
         i < 2 && capture != NULL &&
         store_visibility_is_ok(
             visibility, store_view_by_id(visibility->view, capture, &rows[i]));
         i++) {
        if (!rows[i].is_erased &&
            store_visibility_shows(visibility, &rows[i].record)) {
            SYSTEM_ARRAY_ADD(ids, *capture);
        }
        capture = assay_record_about(&rows[i].record, ASSAY_REL_POST_OF);
    }
}

void store_late_list_check(struct store_visibility *visibility,
                           const struct assay_id *team,
                           const struct assay_id *claim,
                           struct assay_buffer *items)
{
    struct store_view *view = visibility->view;
    struct store_lineage wordings;
    struct store_lsn_set records = {0};
    struct store_row row;

    if (store_visibility_is_ok(
            visibility,
            store_wordings_list(view, claim, STORE_EVER_PUBLIC, &wordings))) {
        store_visibility_is_ok(
            visibility, store_removal_gather(view, &wordings, team, &records));
    }
    for (size_t i = 0;
         i < records.count &&
         store_visibility_is_ok(visibility,
                                store_view_by_lsn(view, records.list[i], &row));
         i++) {
        add_if_late(visibility, claim, &row, items);
    }
    store_visibility_is_ok(visibility, assay_buffer_err(items));
    store_lsn_set_clear(&records);
    store_lineage_clear(&wordings);
}

void store_late_list_team(struct store_visibility *visibility,
                          const struct assay_id *team,
                          struct assay_buffer *items)
{
    struct assay_buffer checks = {0};

    add_removed(visibility, team, &checks);
    add_ordered(visibility, &checks);
    store_visibility_is_ok(visibility, assay_buffer_err(&checks));
    const size_t count =
        system_array_unique(&checks, ASSAY_ID_SIZE, assay_envelope_compare_ids);
    const struct assay_id *claims = system_array_items(&checks);

    for (size_t i = 0; visibility->err == ASSAY_OK && i < count; i++) {
        store_late_list_check(visibility, team, &claims[i], items);
    }
    assay_buffer_clear(&checks);
}

void store_late_list_files(struct store_visibility *visibility,
                           const struct assay_id *claim,
                           struct assay_buffer *ids)
{
    struct store_lineage wordings;
    struct store_row row;
    const struct assay_payload *payload = &row.record.payload;

    store_visibility_is_ok(visibility,
                           store_wordings_list(visibility->view, claim,
                                               STORE_EVER_PUBLIC, &wordings));
    for (size_t i = 0; i < wordings.count; i++) {
        const bool is_gone =
            store_visibility_is_ok(
                visibility, store_view_by_id(visibility->view,
                                             &wordings.entries[i].id, &row)) &&
            payload->kind == ASSAY_KIND_CLAIM &&
            (row.is_erased || store_cover_find(visibility, &row.record, NULL));

        for (size_t at = 0; is_gone && at < payload->about_count; at++) {
            if (payload->about[at].relation == ASSAY_REL_CAPTURE) {
                add_file(visibility, &payload->about[at].id, ids);
            }
        }
    }
    (void)system_array_unique(ids, ASSAY_ID_SIZE, assay_envelope_compare_ids);
    store_visibility_is_ok(visibility, assay_buffer_err(ids));
    store_lineage_clear(&wordings);
}
