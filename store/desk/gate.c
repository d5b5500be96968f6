/* SPDX-License-Identifier: Apache-2.0 */
#include "gate.h"

#include "../lists.h"
#include "move.h"
#include "protocol/rules/holding.h"
#include "schedule.h"

/* RECORDS 12.1: "The body of a record that waits MUST NOT leave the desk of its
 * team." */
static enum assay_err decide(struct store_view *view,
                             const struct store_audience *audience,
                             const struct assay_record *record, bool *shows_out)
{
    const struct assay_log_view *logs = store_view_logs(view);
    const struct assay_authority *author = NULL;
    struct assay_validity *validity = NULL;
    bool waits = true;
    enum assay_err err;

    if (audience->is_inside) {
        *shows_out = true;
        return ASSAY_OK;
    }
    err = store_view_validity(view, &validity);
    if (err == ASSAY_OK) {
        err = assay_holding_waits(logs, validity, record, &waits);
    }
    if (err == ASSAY_OK && waits && audience->has_node) {
        err = assay_validity_authority(validity, assay_record_log(record),
                                       &author);
    }
    if (err != ASSAY_OK && err != ASSAY_E_AUTH) {
        return err;
    }
    if (author != NULL && !store_schedule_is_restored(view, record) &&
        !store_move_is_suspended(view, &author->team, &audience->node)) {
        return assay_desk_has_node(logs, validity, &author->team,
                                   &audience->node, shows_out);
    }
    *shows_out = !waits;
    return ASSAY_OK;
}

enum assay_err store_gate_shows(struct store_view *view,
                                const struct store_audience *audience,
                                const struct assay_record *record,
                                bool *shows_out)
{
    bool shows = false;
    enum assay_err err = decide(view, audience, record, &shows);

    if (err == ASSAY_OK) {
        err = store_view_err(view);
    }
    if (err == ASSAY_OK) {
        *shows_out = shows;
    }
    return err;
}

enum assay_err store_gate_row(struct store_view *view,
                              const struct store_audience *audience,
                              struct store_row *row)
{
    bool shows = false;
    enum assay_err err = ASSAY_OK;

    if (row->record.body.data != NULL) {
        err = store_gate_shows(view, audience, &row->record, &shows);
    }
    if (!shows) {
        row->record.body = ASSAY_BYTES_NONE;
    }
    return err;
}

/* RECORDS 12.1: "Captured bytes MUST be sent only to those who may get the body
 * of a capture record for these bytes." */
bool store_gate_shows_page(struct store_ledger *ledger,
                           const struct store_audience *audience,
                           const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_view *view = NULL;
    struct store_row row;
    uint64_t cursor = 0;
    bool shows = false;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    while (err == ASSAY_OK && !shows) {
        err = store_list_next(view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_gate_shows(view, audience, &row.record, &shows);
        }
    }
    store_view_end(view);
    return shows;
}
