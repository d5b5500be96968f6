/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "../chain/chain.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"
#include "wordings.h"

struct gathering {
    struct store_view *view;
    struct store_parts *parts;
    struct assay_id team;
    enum store_parts_reach reach;
};

/* A place among the records of all kinds that name one; begin with zeros. */
struct namers {
    uint64_t kind;
    uint64_t lsn;
    struct store_row row;
};

static enum assay_err next_namer(struct store_view *view,
                                 const struct assay_id *id,
                                 struct namers *namers)
{
    enum assay_err err;

    do {
        err =
            store_refs_next(view, id, namers->kind, &namers->lsn, &namers->row);
        if (err == ASSAY_E_NOT_FOUND) {
            namers->kind = assay_kind_next(namers->kind);
            namers->lsn = 0;
        }
    } while (err == ASSAY_E_NOT_FOUND && namers->kind != 0);
    return err;
}

/* Whether a record that stays, of any team, cites or quotes this one. */
static enum assay_err is_used(const struct gathering *gathering,
                              const struct assay_id *id, bool *is_out)
{
    struct namers namers = {.kind = 0};
    const struct assay_record *record = &namers.row.record;
    struct store_item item;
    enum assay_err err = ASSAY_OK;

    *is_out = false;
    while (err == ASSAY_OK && !*is_out) {
        err = next_namer(gathering->view, id, &namers);
        if (err == ASSAY_OK &&
            !store_lsn_set_has(&gathering->parts->own, namers.lsn) &&
            (assay_record_names(record, ASSAY_REL_CITES, id) ||
             assay_record_names(record, ASSAY_REL_CAPTURE, id) ||
             assay_record_names(record, ASSAY_REL_EDITED_FROM, id))) {
            err = store_item_fill(gathering->view, &namers.row, false, &item);
            *is_out = err == ASSAY_OK && !item.is_retracted &&
                      item.validity.state == ASSAY_STANDS;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Puts a record into its set. A page's copies go with it, whoever uses them. */
static enum assay_err add(const struct gathering *gathering,
                          const struct store_row *row)
{
    struct store_parts *parts = gathering->parts;
    struct store_log log;
    bool is_shared = false;
    enum assay_err err =
        store_log_find(gathering->view, assay_record_log(&row->record), &log);

    if (err != ASSAY_OK || store_lsn_set_has(&parts->own, row->lsn)) {
        return err;
    }
    if (!assay_id_equal(&log.team, &gathering->team)) {
        return store_lsn_set_add(&parts->others, row->lsn);
    }
    if (assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) == NULL) {
        err = is_used(gathering, &row->record.id, &is_shared);
    }
    return err == ASSAY_OK
               ? store_lsn_set_add(is_shared ? &parts->shared : &parts->own,
                                   row->lsn)
               : err;
}

static enum assay_err add_id(const struct gathering *gathering,
                             const struct assay_id *id)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(gathering->view, id, &row);

    return err == ASSAY_OK ? add(gathering, &row) : err;
}

static bool goes_with(const struct gathering *gathering,
                      const struct assay_record *part,
                      const struct assay_record *whole)
{
    const uint64_t kind = part->payload.kind;

    if (kind == ASSAY_KIND_CAPTURE) {
        return whole->payload.kind == ASSAY_KIND_CAPTURE &&
               assay_record_names(part, ASSAY_REL_BELONGS_TO, &whole->id);
    }
    return gathering->reach == STORE_PARTS_ALL &&
           assay_record_is_on(part, &whole->id) &&
           (assay_kind_replies_to(kind, whole->payload.kind) ||
            kind == ASSAY_KIND_SCHEDULE);
}

/* Adds the copies of a record, and the replies to it. */
static enum assay_err add_namers(const struct gathering *gathering,
                                 const struct assay_record *record)
{
    struct namers namers = {.kind = 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = next_namer(gathering->view, &record->id, &namers);
        if (err == ASSAY_OK &&
            goes_with(gathering, &namers.row.record, record)) {
            err = add(gathering, &namers.row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A source on another claim belongs to that claim. */
static bool is_material(const struct assay_record *user, uint64_t relation,
                        const struct assay_record *named)
{
    const struct assay_id *on = assay_record_about(user, ASSAY_REL_ON);

    if (relation == ASSAY_REL_CAPTURE || relation == ASSAY_REL_EDITED_FROM) {
        return named->payload.kind == ASSAY_KIND_CAPTURE;
    }
    if (relation == ASSAY_REL_SUPERSEDES) {
        return named->payload.kind == ASSAY_KIND_VERDICT;
    }
    return relation == ASSAY_REL_CITES && on != NULL &&
           named->payload.kind == ASSAY_KIND_SOURCE &&
           assay_record_is_on(named, on);
}

/* Adds what a record cites, quotes and supersedes, and the original of a copy.
 */
static enum assay_err add_named(const struct gathering *gathering,
                                const struct assay_record *record)
{
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];
        enum assay_err err =
            store_view_by_id(gathering->view, &about->id, &row);

        if (err == ASSAY_OK &&
            (gathering->reach == STORE_PARTS_ALL ||
             about->relation == ASSAY_REL_EDITED_FROM) &&
            is_material(record, about->relation, &row.record)) {
            err = add(gathering, &row);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

/* Withdrawing a check retracts the links between its wordings, which still
 * belong together when it is erased later. */
static enum assay_err add_withdrawn_wordings(const struct gathering *gathering,
                                             const struct assay_id *claim)
{
    struct store_item item;
    struct store_row link;
    struct store_row row;
    struct store_log log;
    struct assay_id other;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(gathering->view, claim, ASSAY_KIND_LINK,
                                  &cursor, &link)) == ASSAY_OK) {
        if (assay_joining_relation(&link.record, claim, &other) ==
                ASSAY_REL_REPLACES &&
            store_log_find(gathering->view, assay_record_log(&link.record),
                           &log) == ASSAY_OK &&
            assay_id_equal(&log.team, &gathering->team) &&
            store_item_find(gathering->view, &other, &row, &item) == ASSAY_OK &&
            item.is_retracted) {
            err = add(gathering, &row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_wordings(const struct gathering *gathering,
                                   const struct assay_id *claim)
{
    struct store_wordings wordings;
    enum assay_err err =
        store_wordings_find(gathering->view, claim, STORE_FOR_DESK, &wordings);

    for (size_t i = 1; err == ASSAY_OK && i < wordings.all.count; i++) {
        err = add_id(gathering, &wordings.all.claims[i].id);
    }
    return err == ASSAY_OK ? add_withdrawn_wordings(gathering, claim) : err;
}

static enum assay_err look_at_all(const struct gathering *gathering)
{
    const struct store_parts *parts = gathering->parts;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < parts->own.count; at++) {
        err = store_view_by_lsn(gathering->view, parts->own.list[at], &row);
        if (err == ASSAY_OK) {
            err = add_namers(gathering, &row.record);
        }
        if (err == ASSAY_OK) {
            err = add_named(gathering, &row.record);
        }
        if (err == ASSAY_OK && gathering->reach == STORE_PARTS_ALL &&
            row.record.payload.kind == ASSAY_KIND_CLAIM) {
            err = add_wordings(gathering, &row.record.id);
        }
    }
    /* The team may have replied to what others said. Their claims are theirs.
     */
    for (size_t at = 0; err == ASSAY_OK && at < parts->others.count; at++) {
        err = store_view_by_lsn(gathering->view, parts->others.list[at], &row);
        if (err == ASSAY_OK &&
            assay_record_about(&row.record, ASSAY_REL_ON) != NULL) {
            err = add_namers(gathering, &row.record);
        }
    }
    return err;
}

static enum assay_err begin(struct gathering *gathering,
                            const struct assay_id *id)
{
    struct store_parts *parts = gathering->parts;
    const uint64_t last_lsn = store_view_last_lsn(gathering->view);
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_id(gathering->view, id, &row);

    if (err == ASSAY_OK) {
        err = store_log_find(gathering->view, assay_record_log(&row.record),
                             &log);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    gathering->team = log.team;
    if (store_lsn_set_init(&parts->own, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->shared, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->others, last_lsn) != ASSAY_OK ||
        store_lsn_set_add(&parts->own, row.lsn) != ASSAY_OK) {
        return ASSAY_E_NOMEM;
    }
    return ASSAY_OK;
}

enum assay_err store_parts_gather(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_parts_reach reach,
                                  struct store_parts *parts)
{
    struct gathering gathering = {.view = view, .parts = parts, .reach = reach};
    enum assay_err err = begin(&gathering, id);

    /* A record that was added may have been the last user of another. */
    for (size_t count = 0; err == ASSAY_OK && count < parts->own.count;) {
        count = parts->own.count;
        store_lsn_set_clear(&parts->shared);
        err = store_lsn_set_init(&parts->shared, store_view_last_lsn(view));
        if (err == ASSAY_OK) {
            err = look_at_all(&gathering);
        }
    }
    return err;
}

void store_parts_clear(struct store_parts *parts)
{
    store_lsn_set_clear(&parts->own);
    store_lsn_set_clear(&parts->shared);
    store_lsn_set_clear(&parts->others);
}
