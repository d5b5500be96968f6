/* SPDX-License-Identifier: Apache-2.0 */
#include "objections.h"

#include "store/chain/answer.h"
#include "store/lists.h"

/* How far back the search looks, among all objections. */
constexpr size_t CHALLENGES_MAX = 20000;

static bool is_wanted(struct present_objections *search)
{
    const struct present_desk *desk = search->desk;
    const struct assay_record *objection = &search->row.record;
    const struct assay_id *on = assay_record_about(objection, ASSAY_REL_ON);
    struct store_row objected;

    return on != nullptr &&
           present_desk_has_signed(desk, objection) == search->is_own &&
           store_view_by_id(desk->view, on, &objected) == ASSAY_OK &&
           present_desk_has_signed(desk, &objected.record) != search->is_own &&
           present_is_live(desk->view, &search->row) &&
           store_answer_find(desk->view, objection, &search->answer,
                             &search->answer_text) ==
               (search->is_own ? ASSAY_OK : ASSAY_E_NOT_FOUND);
}

enum assay_err present_objections_next(struct present_objections *search)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CHALLENGE,
                                           .newest_first = true};

    while (search->read_count++ < CHALLENGES_MAX) {
        const enum assay_err err = store_list_next(
            search->desk->view, &query, &search->cursor, &search->row);

        if (err != ASSAY_OK || is_wanted(search)) {
            return err;
        }
    }
    return ASSAY_E_NOT_FOUND;
}
