/* SPDX-License-Identifier: Apache-2.0 */
#include "takedowns.h"

#include "protocol/record/envelope.h"
#include "store/changes/takedowns.h"
#include "system/array.h"

enum assay_err web_takedowns_begin(struct web_takedowns *takedowns,
                                   struct web_visit *visit)
{
    struct store_view *view = visit->choice->view;
    struct assay_id desk = {{0}};

    *takedowns =
        (struct web_takedowns){.visit = visit,
                               .unhidden = {.ledger = visit->room->ledger,
                                            .view = view,
                                            .team = visit->room->team,
                                            .has_hiding = true}};
    enum assay_err err = store_takedowns_list(view, &takedowns->ids);

    while (err == ASSAY_OK &&
           (err = store_heard_next_desk(view, &desk)) == ASSAY_OK) {
        if (web_visit_is_of(visit, &desk)) {
            err = store_choice_list_heard(view, &desk, &takedowns->ids);
        }
    }
    (void)system_array_unique(&takedowns->ids, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

bool web_takedowns_would_show(struct web_takedowns *takedowns,
                              const struct store_row *row)
{
    return web_choice_shows(&takedowns->unhidden, &row->record);
}

const char *web_takedowns_word(struct web_takedowns *takedowns,
                               const struct store_row *row)
{
    if (!web_choice_may_have_shown(&takedowns->unhidden, &row->record)) {
        return NULL;
    }
    if (web_visit_shows(takedowns->visit, row)) {
        return row->is_erased ? "erased" : "restored";
    }
    if (web_takedowns_would_show(takedowns, row) ||
        web_choice_has(takedowns->visit->choice, STORE_CHOICE_HIDDEN,
                       &row->record.id)) {
        return "hidden";
    }
    return row->is_erased ? "erased" : NULL;
}

enum assay_err web_takedowns_end(struct web_takedowns *takedowns)
{
    web_choice_clear(&takedowns->unhidden);
    assay_buffer_clear(&takedowns->ids);
    return takedowns->unhidden.err;
}
