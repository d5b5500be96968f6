/* SPDX-License-Identifier: Apache-2.0 */
#include "check_view.h"

#include "../json/chain.h"
#include "entries.h"
#include "workflow/export/claimreview.h"

/* A member has to see all sources before they are published. */
#define PAGE_MAX 1000

static void add_notes(struct web_desk_call *call, const struct assay_id *on,
                      json_t *list)
{
    web_entries_add_notes(call, on, list);
    web_entries_add_draft(call, on, list);
}

enum assay_err web_desk_chain(struct web_desk_call *call)
{
    const struct store_chain_options options = {.page_max = PAGE_MAX,
                                                .check_captures = true,
                                                .own_teams = &call->me.team,
                                                .own_team_count = 1};
    struct store_chain *chain = NULL;
    struct assay_id claim;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "id"), claim.hash);

    if (err == ASSAY_OK) {
        err = store_chain_walk(call->view, call->desk->ledger, &claim, &options,
                               &chain);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    json_decref(call->out);
    call->out = web_chain_json(&call->doc, chain);
    json_t *notes = web_desk_list(call, call->out, "notes");
    for (size_t i = 0; i < chain->verdict_count; i++) {
        add_notes(call, &chain->verdicts[i].item.id, notes);
    }
    add_notes(call, &claim, notes);
    store_chain_free(chain);
    return web_entries_put_waiting(call, &claim);
}

enum assay_err web_desk_notes(struct web_desk_call *call)
{
    struct store_row row;
    enum assay_err err = web_desk_row(call, &row);

    if (err == ASSAY_OK) {
        add_notes(call, &row.record.id,
                  web_desk_list(call, call->out, "notes"));
    }
    return err;
}

enum assay_err web_desk_markup(struct web_desk_call *call)
{
    const struct export_review_address address = {.room_url = call->url};
    struct store_row row;
    json_t *markup = NULL;
    enum assay_err err = web_desk_row(call, &row);

    if (err == ASSAY_OK) {
        err = export_claimreview(call->view, &row.record.id, &address, &markup);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put(&call->doc, call->out, "markup", markup);
    }
    return err;
}
