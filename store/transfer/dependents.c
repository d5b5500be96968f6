/* SPDX-License-Identifier: Apache-2.0 */
#include "dependents.h"

#include "../chain/chain.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"

struct gathering {
    struct store_view *view;
    struct store_lsn_set *set;
    struct assay_id team;
    enum store_dependents which;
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
        if (err == ASSAY_OK && !store_lsn_set_has(gathering->set, namers.lsn) &&
            (assay_record_names(record, ASSAY_REL_CITES, id) ||
             assay_record_names(record, ASSAY_REL_CAPTURE, id))) {
            err = store_item_fill(gathering->view, &namers.row, false, &item);
            *is_out = err == ASSAY_OK && !item.is_retracted &&
                      item.validity.state == ASSAY_STANDS;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_own(const struct gathering *gathering,
                              const struct store_row *row)
{
    struct store_log log;
    enum assay_err err =
        store_log_find(gathering->view, assay_record_log(&row->record), &log);

    return err == ASSAY_OK && assay_id_equal(&log.team, &gathering->team)
               ? store_lsn_set_add(gathering->set, row->lsn)
               : err;
}

static enum assay_err add_unused(const struct gathering *gathering,
                                 const struct store_row *row)
{
    bool used = false;
    enum assay_err err = is_used(gathering, &row->record.id, &used);

    return err == ASSAY_OK && !used ? add_own(gathering, row) : err;
}

/* Adds the copies of a record, and the replies to it. */
static enum assay_err add_namers(const struct gathering *gathering,
                                 const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;
    struct namers namers = {.kind = 0};
    enum assay_err err = next_namer(gathering->view, &record->id, &namers);

    while (err == ASSAY_OK) {
        if (kind == ASSAY_KIND_CAPTURE && namers.kind == ASSAY_KIND_CAPTURE &&
            assay_record_names(&namers.row.record, ASSAY_REL_BELONGS_TO,
                               &record->id)) {
            err = add_own(gathering, &namers.row);
        } else if (gathering->which == STORE_DEPENDENTS_ALL &&
                   (assay_kind_replies_to(namers.kind, kind) ||
                    namers.kind == ASSAY_KIND_SCHEDULE) &&
                   assay_record_is_on(&namers.row.record, &record->id)) {
            err = add_unused(gathering, &namers.row);
        }
        if (err == ASSAY_OK) {
            err = next_namer(gathering->view, &record->id, &namers);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A source on another claim belongs to that claim. */
static bool is_material(const struct assay_record *user, uint64_t relation,
                        const struct assay_record *named)
{
    const struct assay_id *on = assay_record_about(user, ASSAY_REL_ON);

    if (relation == ASSAY_REL_CAPTURE) {
        return named->payload.kind == ASSAY_KIND_CAPTURE;
    }
    return relation == ASSAY_REL_CITES && on != NULL &&
           named->payload.kind == ASSAY_KIND_SOURCE &&
           assay_record_is_on(named, on);
}

/* Adds the sources that a record cites and the captures that it quotes. */
static enum assay_err add_named(const struct gathering *gathering,
                                const struct assay_record *record)
{
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];
        enum assay_err err =
            store_view_by_id(gathering->view, &about->id, &row);

        if (err == ASSAY_OK && !store_lsn_set_has(gathering->set, row.lsn) &&
            is_material(record, about->relation, &row.record)) {
            err = add_unused(gathering, &row);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

static enum assay_err look_at_all(const struct gathering *gathering)
{
    const struct store_lsn_set *set = gathering->set;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < set->count; at++) {
        err = store_view_by_lsn(gathering->view, set->list[at], &row);
        if (err == ASSAY_OK) {
            err = add_namers(gathering, &row.record);
        }
        if (err == ASSAY_OK && gathering->which == STORE_DEPENDENTS_ALL) {
            err = add_named(gathering, &row.record);
        }
    }
    return err;
}

enum assay_err store_dependents_gather(struct store_view *view,
                                       const struct assay_id *id,
                                       enum store_dependents which,
                                       struct store_lsn_set *set)
{
    struct gathering gathering = {.view = view, .set = set, .which = which};
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK) {
        err = store_log_find(view, assay_record_log(&row.record), &log);
    }
    if (err == ASSAY_OK) {
        gathering.team = log.team;
        err = store_lsn_set_add(set, row.lsn);
    }
    /* A record that was added may have been the last user of another. */
    for (size_t count = 0; err == ASSAY_OK && count < set->count;) {
        count = set->count;
        err = look_at_all(&gathering);
    }
    return err;
}
