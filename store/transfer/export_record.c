/* SPDX-License-Identifier: Apache-2.0 */
/*
 * export_record.c - which records make the file of one: a file to import.
 *
 * First come the records that bear on the one asked for. Then what decides
 * whether they stand: their teams' roots, with whole logs, and what revocations
 * name as last good. Last, from the highest LSN down, what each record builds
 * on: prev and auth have lower LSNs than the record itself, so one pass finds
 * all of it, and the order of LSNs is one in which everything can be imported.
 */
#include "../internal.h"
#include "../log.h"
#include "../public/export_view.h"
#include "../refs.h"
#include "evidence.h"
#include "export_file.h"

struct selection {
    struct store_view *view;
    struct store_lsn_set *evidence;
    struct store_lsn_set logs;    /* Grants whose logs hold evidence. */
    struct store_lsn_set roots;   /* Root grants whose logs are taken whole. */
    struct store_lsn_set *wanted; /* What is written. */
};

static enum assay_err add_takedowns(struct selection *selection,
                                    const struct assay_id *id)
{
    struct store_takedown takedown = {0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_takedown_next(selection->view, id, &takedown)) ==
               ASSAY_OK) {
        err = store_lsn_set_add(selection->evidence, takedown.lsn);
    }
    return assay_allow_not_found(err);
}

/* A publish record may come along with its log, and would count without the
 * retraction that cancels it. */
static enum assay_err add_cancellations(struct selection *selection,
                                        const struct assay_id *id)
{
    struct store_row publish;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(selection->view, id, ASSAY_KIND_PUBLISH, &lsn,
                                  &publish)) == ASSAY_OK) {
        for (uint64_t cursor = 0; err == ASSAY_OK;) {
            err = store_refs_next(selection->view, &publish.record.id,
                                  ASSAY_KIND_RETRACT, &cursor, &row);
            if (err == ASSAY_OK &&
                assay_record_names(&row.record, ASSAY_REL_CANCELS,
                                   &publish.record.id)) {
                err = store_lsn_set_add(selection->evidence, row.lsn);
            }
        }
        err = assay_allow_not_found(err);
    }
    return assay_allow_not_found(err);
}

/* Adds what published the evidence or took it down, and the names that its
 * authors chose. */
static enum assay_err gather_releases(struct selection *selection)
{
    struct store_lsn_set *evidence = selection->evidence;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = store_view_by_lsn(selection->view, evidence->list[at], &row);
        if (err == ASSAY_OK) {
            err =
                store_evidence_release(selection->view, &row.record, evidence);
        }
        if (err == ASSAY_OK) {
            err = add_cancellations(selection, &row.record.id);
        }
        if (err == ASSAY_OK) {
            err = add_takedowns(selection, &row.record.id);
        }
        if (err == ASSAY_OK) {
            err = store_evidence_byline(
                selection->view, assay_record_log(&row.record), evidence);
        }
    }
    return err;
}

/* Wants a record of a member's log up to which a revocation lets it stand:
 * without it the rules could not see what lies behind. The record may be
 * of any log, which must then be judged, too. */
static enum assay_err want_last_good(struct selection *selection,
                                     const struct assay_record *revoke)
{
    struct assay_grant grant;
    struct store_row row;
    enum assay_err err = assay_grant_read(revoke->payload.kind,
                                          revoke->payload.grant, &grant, NULL);

    if (err != ASSAY_OK) {
        return ASSAY_E_CORRUPT; /* It was read when it was stored. */
    }
    for (size_t index = 0; err == ASSAY_OK && index < grant.last_count;
         index++) {
        err = store_view_by_id(selection->view, &grant.last[index], &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(selection->wanted, row.lsn);
        }
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(&selection->logs, row.log_lsn);
        } else if (err == ASSAY_E_NOT_FOUND) {
            err = ASSAY_OK;
        }
    }
    return err;
}

/* Wants a root's own record and its whole log. */
static enum assay_err want_root(struct selection *selection, uint64_t lsn)
{
    struct store_log_cursor cursor = {0, 0};
    struct store_row row;
    enum assay_err err = store_view_by_lsn(selection->view, lsn, &row);

    if (err == ASSAY_OK) {
        err = store_lsn_set_add(selection->wanted, lsn);
    }
    if (err == ASSAY_OK) {
        err = store_evidence_rotations(selection->view, &row.record.id,
                                       &selection->roots);
    }
    while (err == ASSAY_OK) {
        err = store_log_next_row(selection->view, lsn, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(selection->wanted, row.lsn);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Wants what the roots of a log's own team name as last good in it. */
static enum assay_err want_ends(struct selection *selection,
                                const struct store_log *log)
{
    struct store_row row;
    struct store_log by;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(selection->view, &log->grant, ASSAY_KIND_REVOKE,
                              &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_log_find(selection->view, assay_record_log(&row.record),
                                 &by);
        }
        if (err == ASSAY_OK && by.is_root &&
            assay_id_equal(&by.team, &log->team)) {
            err = want_last_good(selection, &row.record);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds what decides on a log: its ends, its team's founding record, and the log
 * in which its grant was made, since a grant may stand where it does not
 * belong. */
static enum assay_err add_authority(struct selection *selection,
                                    uint64_t log_lsn)
{
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_lsn(selection->view, log_lsn, &row);

    if (err == ASSAY_OK) {
        err = store_lsn_set_add(&selection->logs, row.log_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_log_find(selection->view, &row.record.id, &log);
    }
    if (err == ASSAY_OK) {
        err = want_ends(selection, &log);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(selection->view, &log.team, &row);
    }
    return err == ASSAY_OK ? store_lsn_set_add(&selection->roots, row.lsn)
                           : err;
}

/* The sets of logs and roots grow while they are walked. */
static enum assay_err gather_authority(struct selection *selection)
{
    const struct store_lsn_set *evidence = selection->evidence;
    const struct store_lsn_set *roots = &selection->roots;
    struct store_lsn_set *logs = &selection->logs;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = store_view_by_lsn(selection->view, evidence->list[at], &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(logs, row.log_lsn);
        }
    }
    for (size_t at = 0; err == ASSAY_OK && at < logs->count; at++) {
        err = add_authority(selection, logs->list[at]);
    }
    for (size_t at = 0; err == ASSAY_OK && at < roots->count; at++) {
        err = want_root(selection, roots->list[at]);
    }
    return err;
}

static enum assay_err want_id(struct selection *selection,
                              const struct assay_id *id, uint64_t below_lsn)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(selection->view, id, &row);

    if (err == ASSAY_E_NOT_FOUND || (err == ASSAY_OK && row.lsn >= below_lsn)) {
        return ASSAY_E_CORRUPT; /* A record is stored after these. */
    }
    return err == ASSAY_OK ? store_lsn_set_add(selection->wanted, row.lsn)
                           : err;
}

/* Wants what a record builds on. */
static enum assay_err want_base(struct selection *selection, uint64_t lsn)
{
    struct store_row row;
    enum assay_err err = store_view_by_lsn(selection->view, lsn, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_payload *payload = &row.record.payload;
    if (payload->kind != ASSAY_KIND_FOUND) {
        err = want_id(selection, &payload->auth, lsn);
    }
    for (size_t index = 0; err == ASSAY_OK && index < payload->prev_count;
         index++) {
        err = want_id(selection, &payload->prev[index], lsn);
    }
    return err;
}

static enum assay_err gather_bases(struct selection *selection)
{
    const struct store_lsn_set *evidence = selection->evidence;
    const struct store_lsn_set *wanted = selection->wanted;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = store_lsn_set_add(selection->wanted, evidence->list[at]);
    }
    for (size_t at = 0; err == ASSAY_OK && at < wanted->count; at++) {
        err = want_base(selection, wanted->list[at]);
    }
    return err;
}

enum assay_err store_evidence_complete(struct store_view *view,
                                       struct store_lsn_set *evidence,
                                       struct store_lsn_set *wanted)
{
    struct selection selection = {
        .view = view, .evidence = evidence, .wanted = wanted};
    struct store_lsn_set *sets[] = {&selection.logs, &selection.roots, wanted};
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < sizeof(sets) / sizeof(*sets);
         at++) {
        err = store_lsn_set_init(sets[at], store_view_last_lsn(view));
    }
    if (err == ASSAY_OK) {
        err = gather_releases(&selection);
    }
    if (err == ASSAY_OK) {
        err = gather_authority(&selection);
    }
    if (err == ASSAY_OK) {
        err = gather_bases(&selection);
    }
    store_lsn_set_sort(wanted);
    store_lsn_set_clear(&selection.logs);
    store_lsn_set_clear(&selection.roots);
    return err;
}

static bool is_evidence(const void *evidence, uint64_t lsn)
{
    return store_lsn_set_has(evidence, lsn);
}

/* The record asked for is the first of the evidence. */
static enum assay_err write_file(struct store_lsn_set *evidence,
                                 const struct store_lsn_set *wanted,
                                 struct store_export *export)
{
    uint64_t asked_lsn = evidence->list[0];
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < wanted->count; at++) {
        err = store_export_lsn(export, wanted->list[at]);
        if (err == ASSAY_OK && wanted->list[at] == asked_lsn) {
            err = store_export_mark(export, asked_lsn);
        }
        if (err == ASSAY_OK) {
            err = store_watch_tell(export->view->ledger->watch, at + 1,
                                   wanted->count);
        }
    }
    store_lsn_set_sort(evidence);
    for (size_t at = 0; err == ASSAY_OK && at < evidence->count; at++) {
        err = store_export_bytes(export, evidence->list[at], is_evidence,
                                 evidence);
    }
    return err == ASSAY_OK ? store_export_finish(export) : err;
}

/* The pages that only a covered record quotes stay behind with it. */
static bool is_uncovered(void *room, const struct store_row *row)
{
    return !store_cover_find(room, &row->record, NULL);
}

enum assay_err store_export_record(struct store_view *view,
                                   const struct assay_id *id, int fd,
                                   struct store_ledger *captures_of,
                                   uint64_t *count_out)
{
    struct store_lsn_set evidence = {.count = 0};
    struct store_lsn_set wanted = {.count = 0};
    struct store_export export = {.buffer = NULL};
    struct store_export_view masked;
    enum assay_err err = store_export_view_begin(&masked, view, NULL);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&evidence, store_view_last_lsn(view));
    }
    if (err == ASSAY_OK) {
        err = store_evidence_gather(
            view, id,
            &(struct store_evidence_choice){
                .filter = (struct store_filter){is_uncovered, &masked.room}},
            &evidence);
    }
    if (err == ASSAY_OK) {
        err = store_evidence_complete(view, &evidence, &wanted);
    }
    if (err == ASSAY_OK) {
        err = store_export_begin(&export, masked.view, fd, captures_of);
    }
    if (err == ASSAY_OK) {
        err = write_file(&evidence, &wanted, &export);
    }
    store_export_clear(&export);
    err = store_export_view_end(&masked, err);
    store_lsn_set_clear(&evidence);
    store_lsn_set_clear(&wanted);
    if (err == ASSAY_OK) {
        *count_out = export.count - 1; /* One is there twice. */
    }
    return err;
}
