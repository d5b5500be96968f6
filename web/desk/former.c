/* SPDX-License-Identifier: Apache-2.0 */
#include "former.h"

#include "inbox_sources.h"
#include "notes.h"
#include "store/refs.h"
#include "store/teams/former.h"
#include "store/teams/own_teams_cache.h"
#include "system/array.h"

static bool has_yes(struct store_view *view, const struct assay_id *desk,
                    const struct assay_id *team)
{
    struct store_row row;
    uint64_t lsn = 0;
    bool is_found = false;

    while (!is_found && store_refs_next(view, team, ASSAY_KIND_NOTE, &lsn,
                                        &row) == ASSAY_OK) {
        json_t *value = web_note_value(view, desk, "done", &row);

        is_found = assay_bytes_equal(fmt_doc_text(value, "key"),
                                     assay_bytes_of(WEB_FORMER_YES)) &&
                   web_note_author(view, &row)->role == ASSAY_ROLE_EDITOR;
        json_decref(value);
    }
    return is_found;
}

bool web_former_has_yes(struct store_ledger *ledger,
                        const struct assay_id *team)
{
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    bool is_found = false;

    if (store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_own_teams_cached(ledger, view, &own) == ASSAY_OK) {
        for (size_t i = 0; !is_found && i < own.count; i++) {
            is_found = has_yes(view, &own.ids[i], team);
        }
    }
    store_teams_clear(&own);
    store_view_end(view);
    return is_found;
}

enum assay_err web_inbox_add_former(struct web_desk_call *call,
                                    struct web_inbox *inbox)
{
    struct assay_id desk = call->me.team;
    struct assay_buffer found = {0};
    enum assay_err err = store_former_list(
        call->view, &(struct store_teams){&desk, 1}, NULL, &found);
    const struct store_former *formers = system_array_items(&found);

    for (size_t i = 0; err == ASSAY_OK && i < found.len / sizeof(*formers);
         i++) {
        struct store_former_state state = {.team = formers[i].team};
        const struct web_inbox_item item = {.kind = WEB_INBOX_FORMER,
                                            .subject = state.team};

        err = assay_allow_not_found(store_former_state_get(call->view, &state));
        if (state.needs_yes && state.is_shown &&
            !store_former_settings(call->view).is_off &&
            !has_yes(call->view, &desk, &state.team)) {
            err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    assay_buffer_clear(&found);
    return err;
}
