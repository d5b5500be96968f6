/* SPDX-License-Identifier: Apache-2.0 */
#include "verdicts.h"

#include "../chain/version.h"
#include "../refs.h"
#include "../rows.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/edits.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/review.h"
#include "protocol/rules/versions.h"
#include "system/array.h"

/* For held-for, and the publish records of what it cites. */
#define ROOM_LEFT 8

static bool is_upheld(const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS && !item->is_retracted;
}

/* An earlier version; its LSN is 0 if it is not held. */
struct ancestor {
    struct assay_id id;
    uint64_t lsn;
};

static bool has_ancestor(const struct assay_buffer *found,
                         const struct assay_id *id)
{
    const struct ancestor *list = system_array_items(found);

    for (size_t i = 0; i < found->len / sizeof(*list); i++) {
        if (assay_id_equal(&list[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* Adds the versions that one names, unless it is retracted. */
static enum assay_err add_ancestors(struct store_view *view,
                                    const struct assay_id *version,
                                    struct assay_buffer *found)
{
    const struct assay_id *id;
    struct store_item item;
    struct store_row row;
    size_t at = 0;
    enum assay_err err = store_item_find(view, version, &row, &item);

    while (err == ASSAY_OK && is_upheld(&item) &&
           (id = assay_next_earlier(&row.record, &at)) != NULL) {
        struct ancestor ancestor = {*id, 0};

        if (!has_ancestor(found, id)) {
            err = assay_allow_not_found(store_lsn_of(view, id, &ancestor.lsn));
            SYSTEM_ARRAY_ADD(found, ancestor);
        }
    }
    return err == ASSAY_OK ? assay_buffer_err(found)
                           : assay_allow_not_found(err);
}

/* Names the newest that the verdict lacks; false if there is none, or no room.
 */
static bool name_newest(struct store_draft *verdict,
                        const struct assay_buffer *found)
{
    const struct ancestor *list = system_array_items(found);
    const struct ancestor *newest = NULL;

    for (size_t i = 0; i < found->len / sizeof(*list); i++) {
        if ((newest == NULL || list[i].lsn > newest->lsn) &&
            !store_draft_names(verdict, ASSAY_REL_SUPERSEDES, &list[i].id)) {
            newest = &list[i];
        }
    }
    if (newest == NULL || verdict->about_count + ROOM_LEFT >= ASSAY_LIST_MAX) {
        return false;
    }
    verdict->about[verdict->about_count++] =
        (struct assay_about){ASSAY_REL_SUPERSEDES, newest->id};
    return true;
}

enum assay_err store_verdicts_name_ancestors(struct store_view *view,
                                             struct store_draft *verdict)
{
    struct assay_buffer found = {0};
    enum assay_err err = ASSAY_OK;

    /* The list grows while it is read. */
    for (size_t i = 0; err == ASSAY_OK && (i < verdict->about_count ||
                                           name_newest(verdict, &found));
         i++) {
        if (verdict->about[i].relation == ASSAY_REL_SUPERSEDES) {
            err = add_ancestors(view, &verdict->about[i].id, &found);
        }
    }
    assay_buffer_clear(&found);
    return err;
}

/* The rest of the room is for the draft mark and the removals. */
static bool name_seen(struct store_draft *record, const struct assay_id *id)
{
    const bool has_room = record->about_count + ROOM_LEFT / 2 < ASSAY_LIST_MAX;

    if (has_room) {
        record->about[record->about_count++] =
            (struct assay_about){ASSAY_REL_SAW, *id};
    }
    return has_room;
}

static enum assay_err name_base(struct store_view *view,
                                struct store_draft *verdict)
{
    struct assay_validity *validity = NULL;
    struct store_row row;
    enum assay_err err = store_view_validity(view, &validity);

    for (size_t i = 0; err == ASSAY_OK && i < verdict->about_count; i++) {
        if (verdict->about[i].relation != ASSAY_REL_SUPERSEDES) {
            continue;
        }
        err = store_view_by_id(view, &verdict->about[i].id, &row);
        if (err == ASSAY_OK) {
            err = assay_versions_is_last(store_view_logs(view), validity,
                                         &row.record);
        }
        if (err == ASSAY_OK) {
            (void)name_seen(verdict, &row.record.id);
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static bool share_version(const struct assay_edits *a,
                          const struct assay_edits *b)
{
    for (size_t i = 0; i < a->count * b->count; i++) {
        if (assay_id_equal(&a->versions[i / b->count].id,
                           &b->versions[i % b->count].id)) {
            return true;
        }
    }
    return false;
}

/* ASSAY_OK if the claim has another version of a source that is not retracted.
 */
static enum assay_err find_other_version(struct store_view *view,
                                         const struct assay_record *source)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct assay_validity *validity = NULL;
    struct assay_edits own;
    struct assay_edits others;
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_found = false;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_edits_find(logs, validity, source, &own);
    }
    while (
        err == ASSAY_OK && !is_found &&
        (err = store_refs_next(view, assay_record_about(source, ASSAY_REL_ON),
                               ASSAY_KIND_SOURCE, &lsn, &row)) == ASSAY_OK) {
        if (assay_record_about(&row.record, ASSAY_REL_EDIT_OF) != NULL &&
            !assay_id_equal(&row.record.id, &source->id) &&
            (err = store_item_fill(view, &row, false, &item)) == ASSAY_OK &&
            is_upheld(&item) &&
            (err = assay_edits_find(logs, validity, &row.record, &others)) ==
                ASSAY_OK) {
            is_found = share_version(&own, &others);
        }
    }
    return err;
}

/* A list that lacks a version would say that the signer had missed it. */
static enum assay_err name_next_versions(struct store_view *view,
                                         const struct assay_id *source,
                                         struct store_draft *retraction)
{
    const size_t count = retraction->about_count;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_whole = true;
    enum assay_err err;

    while ((err = store_refs_next(view, source, ASSAY_KIND_SOURCE, &lsn,
                                  &row)) == ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_EDIT_OF, source)) {
            is_whole &= name_seen(retraction, &row.record.id);
        }
    }
    retraction->about_count = is_whole ? retraction->about_count : count;
    return assay_allow_not_found(err);
}

/* RECORDS 12.13: "If a retraction erases a published source, or withdraws one
 * that has `edit-of`, writers name that source with `saw`." */
static enum assay_err name_source(struct store_view *view,
                                  const struct store_item *source,
                                  struct store_draft *retraction)
{
    const struct assay_record *record = &source->row->record;
    const bool erases =
        store_draft_names(retraction, ASSAY_REL_ERASES, &source->id);

    if (!source->publication.was_public ||
        assay_record_about(record, ASSAY_REL_ON) == NULL) {
        return ASSAY_OK;
    }
    if (source->is_retracted) {
        return erases ? name_next_versions(view, &source->id, retraction)
                      : ASSAY_OK;
    }
    if (!erases && assay_record_about(record, ASSAY_REL_EDIT_OF) == NULL) {
        return ASSAY_OK;
    }
    const enum assay_err err = find_other_version(view, record);

    if (err == ASSAY_E_NOT_FOUND) {
        (void)name_seen(retraction, &source->id);
    }
    return assay_allow_not_found(err);
}

/* A list that lacks a version would say that the signer had missed it. A draft
 * is left out on purpose, since it has to be applied again. */
static enum assay_err name_successors(struct store_view *view,
                                      struct store_draft *retraction)
{
    const struct assay_id id = retraction->about[0].id;
    const size_t count = retraction->about_count;
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = store_item_find(view, &id, &row, &item);

    if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_SOURCE) {
        return name_source(view, &item, retraction);
    }
    if (err != ASSAY_OK || row.record.payload.kind != ASSAY_KIND_VERDICT ||
        !item.publication.was_public) {
        return assay_allow_not_found(err);
    }
    bool is_whole = name_seen(retraction, &id);

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, &id, ASSAY_KIND_VERDICT, &lsn, &row)) ==
               ASSAY_OK) {
        const struct assay_id *base = assay_overtaken_base(&row.record);

        if (base != NULL && assay_id_equal(base, &id) &&
            (err = store_item_fill(view, &row, false, &item)) == ASSAY_OK &&
            item.publication.was_public && !item.is_overtaken) {
            is_whole &= name_seen(retraction, &item.id);
        }
    }
    retraction->about_count = is_whole ? retraction->about_count : count;
    return assay_allow_not_found(err);
}

enum assay_err store_verdicts_name_seen(struct store_view *view,
                                        struct store_draft *record)
{
    for (size_t i = 0; i < record->about_count; i++) {
        const uint64_t relation = record->about[i].relation;

        /* Minor edits, black-outs and removals say it in their own ways. */
        if (relation == ASSAY_REL_MINOR_EDIT_OF ||
            relation == ASSAY_REL_EDITED_FROM || relation == ASSAY_REL_SAW) {
            return ASSAY_OK;
        }
    }
    if (record->kind == ASSAY_KIND_RETRACT && record->about_count > 0) {
        return name_successors(view, record);
    }
    return record->kind == ASSAY_KIND_VERDICT ? name_base(view, record)
                                              : ASSAY_OK;
}

/* Adds a verdict that only the retracted one names, or those in the set. */
static enum assay_err add_if_revived(struct store_view *view,
                                     const struct assay_id *id,
                                     uint64_t retracted_lsn,
                                     struct store_lsn_set *revived)
{
    struct store_item item;
    struct store_row row;
    struct store_row newer;
    uint64_t lsn = 0;
    enum assay_err err = store_item_find(view, id, &row, &item);

    if (err != ASSAY_OK || !is_upheld(&item) || item.is_waiting) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    do {
        err = store_verdicts_newer(view, &item, &lsn, &newer);
    } while (err == ASSAY_OK &&
             (lsn == retracted_lsn || store_lsn_set_has(revived, lsn)));
    return err == ASSAY_E_NOT_FOUND ? store_lsn_set_add(revived, row.lsn) : err;
}

static enum assay_err add_revived_by(struct store_view *view,
                                     const struct assay_record *verdict,
                                     uint64_t retracted_lsn,
                                     struct store_lsn_set *revived)
{
    const struct assay_id *id;
    size_t at = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && (id = assay_next_earlier(verdict, &at)) != NULL) {
        err = add_if_revived(view, id, retracted_lsn, revived);
    }
    return err;
}

enum assay_err store_verdicts_revived(struct store_view *view,
                                      const struct assay_id *verdict,
                                      struct store_lsn_set *revived)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(view, verdict, &row, &item);

    if (err != ASSAY_OK || !is_upheld(&item)) {
        return err;
    }
    err = store_version_find_superseder(view, &row.record);
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const uint64_t lsn = row.lsn;
    err = add_revived_by(view, &row.record, lsn, revived);
    for (size_t at = 0; err == ASSAY_OK && at < revived->count; at++) {
        err = store_view_by_lsn(view, revived->list[at], &row);
        if (err == ASSAY_OK) {
            err = add_revived_by(view, &row.record, lsn, revived);
        }
    }
    return err;
}

enum assay_err store_verdicts_newer(struct store_view *view,
                                    const struct store_item *verdict,
                                    uint64_t *after_lsn,
                                    struct store_row *row_out)
{
    struct store_item item;
    enum assay_err err;

    do {
        err = store_refs_next(view, &verdict->id, ASSAY_KIND_VERDICT, after_lsn,
                              row_out);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, row_out, false, &item);
        }
    } while (err == ASSAY_OK &&
             !(is_upheld(&item) &&
               (!item.is_overtaken || verdict->is_overtaken) &&
               assay_names_earlier(&row_out->record, &verdict->id) &&
               assay_id_equal(&item.validity.authority->team,
                              &verdict->validity.authority->team)));
    return err;
}
