/* SPDX-License-Identifier: Apache-2.0 */
#include "own_chain.h"

#include "../chain/withheld.h"
#include "../log.h"

/* A link that the view masks joins nothing, as in a room. */
static bool is_for_readers(void *view, const struct store_row *row)
{
    const struct assay_record *record = &row->record;

    if (record->payload.kind == ASSAY_KIND_LINK && record->body.data == NULL &&
        !row->is_erased) {
        return false;
    }
    return store_why_withheld(view, record, STORE_IS_DRAFT) == 0;
}

enum assay_err store_own_chain(struct store_view *view,
                               const struct assay_id *claim,
                               const struct assay_id *desk,
                               struct store_chain **chain_out)
{
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_id(view, claim, &row);

    if (err == ASSAY_OK) {
        err = store_log_find(view, assay_record_log(&row.record), &log);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id teams[] = {*desk, log.team};
    const struct store_check_options options = {
        .own_teams = teams,
        .own_team_count = 2,
        .ignores_trust = true,
        .filter = {is_for_readers, view},
        .desk = desk,
        .is_for_list = true};

    return store_chain_walk(view, NULL, claim, &options, chain_out);
}
