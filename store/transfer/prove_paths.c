/* SPDX-License-Identifier: Apache-2.0 */
#include "prove_paths.h"

#include "../internal.h"
#include "protocol/id_table.h"
#include "protocol/record/grant.h"
#include "protocol/rules/path.h"

#include <stdlib.h>

/* The record that was last shown to stand in spite of an ending. */
struct shown {
    struct assay_id_entry entry; /* By the ending's id. */
    struct assay_id record;
};

struct paths {
    struct store_view *view;
    struct assay_validity *validity;
    const struct store_lsn_set *records;
    struct store_lsn_set steps;
    struct assay_id_entry *shown;
    struct assay_proof_writer *writer;
};

/* Counts the records of a path, from one on, that the proof has not got yet. */
static enum assay_err count_new(struct paths *paths,
                                const struct assay_path *path, size_t from,
                                size_t *count_out)
{
    struct store_row row;

    for (size_t at = from; at < path->count; at++) {
        enum assay_err err =
            store_view_by_id(paths->view, &path->ids[at], &row);

        if (err != ASSAY_OK) {
            return err;
        }
        if (store_lsn_set_has(paths->records, row.lsn) ||
            store_lsn_set_has(&paths->steps, row.lsn)) {
            *count_out = at - from;
            return ASSAY_OK;
        }
    }
    *count_out = path->count - from;
    return ASSAY_OK;
}

static enum assay_err write_step(struct paths *paths, const struct assay_id *id,
                                 const struct assay_id *below)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(paths->view, id, &row);

    if (err == ASSAY_OK) {
        assay_proof_write_step(paths->writer, &row.record, below);
        err = store_lsn_set_add(&paths->steps, row.lsn);
    }
    return err;
}

/* Writes a path that leads up from a record, as far as it is new. */
static enum assay_err write_path(struct paths *paths,
                                 const struct assay_record *record,
                                 const struct assay_path *path)
{
    const struct assay_id *below = &record->id;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < path->count;) {
        size_t count = 0;

        err = count_new(paths, path, at, &count);
        if (err == ASSAY_OK && count > 0) {
            assay_proof_write_path(paths->writer, record, below, count);
        }
        for (size_t end = at + count; err == ASSAY_OK && at < end; at++) {
            err = write_step(paths, &path->ids[at], below);
            below = &path->ids[at];
        }
        if (at < path->count) {
            below = &path->ids[at++]; /* It is there already. */
        }
    }
    return err;
}

static enum assay_err note_shown(struct paths *paths, struct shown *shown,
                                 const struct assay_id *ending,
                                 const struct assay_id *record)
{
    enum assay_err err = ASSAY_OK;

    if (shown == NULL) {
        shown = calloc(1, sizeof(*shown));
        if (shown == NULL) {
            return ASSAY_E_NOMEM;
        }
        shown->entry.id = *ending;
        err = assay_id_table_add(&paths->shown, &shown->entry);
    }
    if (err != ASSAY_OK) {
        free(shown);
        return err;
    }
    shown->record = *record;
    return ASSAY_OK;
}

/* Finds a path from a record up to one that was shown to stand already, which
 * is near as a rule, or else to a last good one. */
static enum assay_err find_path(struct paths *paths, const struct shown *shown,
                                const struct assay_record *record,
                                const struct assay_grant *grant,
                                struct assay_path *path_out)
{
    const struct assay_log_view *view = store_view_logs(paths->view);
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (shown != NULL) {
        err = assay_path_find(view, record, &shown->record, 1, path_out);
    }
    return err == ASSAY_E_NOT_FOUND
               ? assay_path_find(view, record, grant->last, grant->last_count,
                                 path_out)
               : err;
}

/* Shows that one ending of its grant lets a record stand. */
static enum assay_err show_behind(struct paths *paths,
                                  const struct assay_record *record,
                                  const struct assay_id *ending)
{
    struct store_row row;
    struct assay_grant grant;
    struct assay_path path = {NULL, 0};
    struct shown *shown =
        (struct shown *)assay_id_table_find(paths->shown, ending);
    enum assay_err err = store_view_by_id(paths->view, ending, &row);

    if (err == ASSAY_OK) {
        err = assay_grant_read(row.record.payload.kind,
                               row.record.payload.grant, &grant, NULL);
    }
    if (err == ASSAY_OK) {
        err = find_path(paths, shown, record, &grant, &path);
    }
    if (err == ASSAY_OK) {
        err = write_path(paths, record, &path);
    }
    if (err == ASSAY_OK) {
        err = note_shown(paths, shown, ending, &record->id);
    }
    assay_path_clear(&path);
    return err;
}

/* Shows that a record stands under a grant that was ended, if it does. */
static enum assay_err show_standing(struct paths *paths, uint64_t lsn)
{
    struct assay_validity_result result;
    struct assay_id ending;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(paths->view, lsn, &row);

    if (err == ASSAY_OK) {
        err = assay_validity_of(paths->validity, &row.record, &result);
    }
    if (err != ASSAY_OK || result.state != ASSAY_STANDS ||
        assay_kind_is_root(row.record.payload.kind)) {
        return err;
    }
    for (size_t at = 0; err == ASSAY_OK; at++) {
        err = assay_validity_ending(paths->validity, &row.record.payload.auth,
                                    at, &ending);
        if (err == ASSAY_OK) {
            err = show_behind(paths, &row.record, &ending);
            err = err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* From the highest LSN down, so that a record's path ends at the next one of
 * its log that has one already. */
enum assay_err store_prove_write_paths(struct store_view *view,
                                       const struct store_lsn_set *records,
                                       struct assay_proof_writer *writer,
                                       size_t *step_count_out)
{
    struct paths paths = {.view = view, .records = records, .writer = writer};
    enum assay_err err = store_view_validity(view, &paths.validity);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&paths.steps, view->last_lsn);
    }
    for (size_t at = records->count; err == ASSAY_OK && at > 0; at--) {
        err = show_standing(&paths, records->list[at - 1]);
    }
    *step_count_out = paths.steps.count;
    store_lsn_set_clear(&paths.steps);
    while (paths.shown != NULL) {
        free(assay_id_table_pop(&paths.shown));
    }
    return err;
}
