/* SPDX-License-Identifier: Apache-2.0 */
/* Takes over the change of another desk's check into a borrowed verdict. */
#include "edit_request.h"

#include "../report.h"

static bool find_original(struct store_view *view,
                          struct cli_edit_request *request,
                          struct store_target *own_out,
                          struct store_target *current_out)
{
    return request->edit.from_verdict != NULL &&
           store_item_find(view, &request->from, &own_out->row,
                           &own_out->item) == ASSAY_OK &&
           store_basis_follow(view, &own_out->item, &request->original) ==
               ASSAY_OK &&
           request->original.has_current &&
           store_item_find(view, &request->original.current, &current_out->row,
                           &current_out->item) == ASSAY_OK;
}

/* The verdict cites the sources of its new basis in place of the old one's. */
static void take_cites(struct store_view *view,
                       struct cli_edit_request *request,
                       const struct assay_payload *current)
{
    const struct cli_ids own = request->cites;
    struct store_row old;
    const bool has_old =
        store_view_by_id(view, &request->original.basis, &old) == ASSAY_OK;

    request->cites.count = 0;
    for (size_t i = 0; i < own.count; i++) {
        if (!has_old ||
            !assay_record_names(&old.record, ASSAY_REL_CITES, &own.items[i])) {
            (void)cli_ids_add(&request->cites, &own.items[i]);
        }
    }
    for (size_t i = 0; i < current->about_count; i++) {
        if (current->about[i].relation == ASSAY_REL_CITES) {
            (void)cli_ids_add(&request->cites, &current->about[i].id);
        }
    }
    request->evidence =
        (struct store_evidence){.cites = cli_ids_of(&request->cites),
                                .basis = &request->original.current};
}

/* Only what the team had copied changes. A verdict is stale if it had copied a
 * rating that no longer holds. */
enum cli_exit cli_edit_take_over(struct store_view *view,
                                 struct cli_edit_request *request)
{
    const struct store_original *original = &request->original;
    struct assay_verdict *ours = &request->after.verdict;
    struct store_target current;
    struct store_target own;

    if (!find_original(view, request, &own, &current)) {
        cli_report("--take-over: your verdict rests on no check that has a "
                   "newer version. See: assay list stale");
        return CLI_REFUSED;
    }
    /* A new basis alone would need a note, and theirs is not true of ours. */
    if (!own.item.basis.is_stale && !store_original_outdates(original) &&
        assay_record_is_on(&own.row.record, &request->edit.claim) &&
        request->edit.cause == STORE_EDIT_UNSTATED) {
        cli_report("--take-over: there is nothing to take over, since you had "
                   "copied nothing that has changed. To rest on the new "
                   "version anyway, add --update TEXT.");
        return CLI_REFUSED;
    }
    const struct assay_verdict *theirs = &current.item.verdict;

    if (own.item.basis.is_stale) {
        ours->rating = theirs->rating;
    }
    if (original->is_headline_outdated) {
        ours->headline = theirs->headline;
    }
    if (original->is_rationale_outdated) {
        ours->rationale = theirs->rationale;
        ours->is_commonmark = theirs->is_commonmark;
        ours->lang = theirs->lang;
    }
    if (request->edit.cause == STORE_EDIT_UNSTATED && original->note.len > 0) {
        request->edit.cause = original->notice == STORE_EVENT_ERROR
                                  ? STORE_EDIT_CORRECTION
                                  : STORE_EDIT_UPDATE;
        request->edit.note = original->note;
    }
    take_cites(view, request, &current.row.record.payload);
    return CLI_DONE;
}
