/* SPDX-License-Identifier: Apache-2.0 */
#include "prove_change.h"

#include "../chain/withheld.h"
#include "../log.h"
#include "../refs.h"
#include "../view_rules.h"
#include "protocol/record/earlier.h"
#include "protocol/record/grant.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/retraction.h"

/* More don't fit into a message. */
#define RECORDS_MAX 160

struct gathering {
    struct store_view *view;
    struct assay_validity *validity;
    struct assay_id team;
    struct store_lsn_set *records;
    enum assay_err err; /* The first. */
};

static bool is_ok(struct gathering *all, enum assay_err err)
{
    if (all->err == ASSAY_OK) {
        all->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && all->err == ASSAY_OK;
}

/* id may be NULL. */
static void take(struct gathering *all, const struct assay_id *id)
{
    struct store_row row;
    struct store_log log;

    if (id != NULL && all->records->count < RECORDS_MAX &&
        is_ok(all, store_view_by_id(all->view, id, &row)) &&
        is_ok(all,
              store_log_find(all->view, assay_record_log(&row.record), &log)) &&
        assay_id_equal(&log.team, &all->team) &&
        store_why_withheld(all->view, &row.record,
                           STORE_IS_DRAFT | STORE_IS_UNAPPROVED) == 0) {
        is_ok(all, store_lsn_set_add(all->records, row.lsn));
    }
}

static void take_retraction(struct gathering *all,
                            const struct assay_record *record)
{
    struct assay_validity_result of;
    struct assay_record retraction;

    if (is_ok(all, assay_validity_of(all->validity, record, &of)) &&
        of.authority != NULL &&
        is_ok(all,
              assay_retraction_find(store_view_logs(all->view), all->validity,
                                    record, of.authority, &retraction))) {
        take(all, &retraction.id);
    }
}

/* Finds what has made a record fall. */
static bool find_ending(struct gathering *all,
                        const struct assay_record *record,
                        struct store_row *ending_out)
{
    struct assay_validity_result result;

    return is_ok(all, assay_validity_of(all->validity, record, &result)) &&
           result.state != ASSAY_STANDS &&
           is_ok(all, store_view_by_id(all->view, &result.cut_by, ending_out));
}

/* They show that the record is beyond the end of its log. The revocation names
 * them anyway, so they may be drafts, but none that would seem published. */
static void take_last_good(struct gathering *all,
                           const struct assay_record *record)
{
    struct assay_grant grant = {.last_count = 0};
    struct store_row row;

    if (find_ending(all, record, &row)) {
        (void)!assay_grant_read(row.record.payload.kind,
                                row.record.payload.grant, &grant, NULL);
    }
    for (size_t i = 0; i < grant.last_count; i++) {
        if (is_ok(all, store_view_by_id(all->view, &grant.last[i], &row)) &&
            (assay_holding_is_marked(&row.record) ||
             store_why_withheld(all->view, &row.record, STORE_IS_DRAFT) == 0)) {
            is_ok(all, store_lsn_set_add(all->records, row.lsn));
        }
    }
}

/* A retraction that has fallen may have been taken for true elsewhere. */
static bool changes(struct gathering *all, const struct assay_record *record,
                    const struct assay_id *id)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_LINK:
        return assay_record_about(record, ASSAY_REL_REPLACES) != NULL ||
               assay_record_about(record, ASSAY_REL_APART) != NULL;
    case ASSAY_KIND_RETRACT:
        return assay_record_names(record, ASSAY_REL_ERASES, id) ||
               (assay_record_is_on(record, id) &&
                find_ending(all, record, &(struct store_row){0}));
    case ASSAY_KIND_VERDICT:
        return assay_names_earlier(record, id) ||
               (assay_record_names(record, ASSAY_REL_CITES, id) &&
                assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF) != NULL);
    case ASSAY_KIND_SOURCE:
        return assay_record_names(record, ASSAY_REL_EDIT_OF, id) ||
               assay_record_names(record, ASSAY_REL_EDITED_FROM, id);
    default:
        return assay_record_is_on(record, id);
    }
}

static void take_naming(struct gathering *all, const struct assay_id *id,
                        enum assay_kind kind)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (is_ok(all, store_refs_next(all->view, id, kind, &lsn, &row))) {
        if (changes(all, &row.record, id)) {
            take(all, &row.record.id);
        }
    }
}

static void take_neighbours(struct gathering *all,
                            const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const uint64_t kind = record->payload.kind;

    take_retraction(all, record);
    take_naming(all, &record->id, ASSAY_KIND_RETRACT);
    take_naming(all, &record->id, ASSAY_KIND_TAKEDOWN);
    take(all, on);
    if (on != NULL) {
        take_naming(all, on, ASSAY_KIND_TAKEDOWN);
    }
    if (kind == ASSAY_KIND_CLAIM) {
        take_naming(all, &record->id, ASSAY_KIND_LINK);
    } else if (kind == ASSAY_KIND_LINK) {
        take(all, assay_record_about(record, ASSAY_REL_REPLACES));
    } else if (kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE) {
        take_naming(all, &record->id, ASSAY_KIND_ENDORSE);
        take_naming(all, &record->id, (enum assay_kind)kind);
        take(all, assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF));
        take(all, assay_record_about(record, ASSAY_REL_EDIT_OF));
    }
    if (assay_record_about(record, ASSAY_REL_EDIT_OF) != NULL) {
        take_naming(all, &record->id, ASSAY_KIND_VERDICT);
    }
}

enum assay_err store_change_gather(struct store_view *view,
                                   const struct assay_id *id,
                                   struct store_lsn_set *records)
{
    struct gathering all = {.view = view, .records = records};
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK) {
        err = store_log_find(view, assay_record_log(&row.record), &log);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    all.team = log.team;
    if (is_ok(&all, store_view_validity(view, &all.validity))) {
        take(&all, id);
    }
    for (size_t at = 0;
         at < records->count &&
         is_ok(&all, store_view_by_lsn(view, records->list[at], &row));
         at++) {
        take_neighbours(&all, &row.record);
    }
    for (size_t at = records->count;
         at > 0 &&
         is_ok(&all, store_view_by_lsn(view, records->list[at - 1], &row));
         at--) {
        take_last_good(&all, &row.record);
    }
    return all.err == ASSAY_OK && records->count == 0 ? ASSAY_E_NOT_FOUND
                                                      : all.err;
}
