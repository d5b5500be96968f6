/* SPDX-License-Identifier: Apache-2.0 */
/* The checks whose headline a batch changes, and the schedules that it stops.
 */
#include "../json/record.h"
#include "comparison.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"
#include "store/lists.h"
#include "store/public/removal.h"

/* A check on one side. */
struct state {
    bool has_page;
    struct assay_id page;
    struct assay_buffer headline;
};

/* The headline of a joined claim changes, too. */
static enum assay_err read_page(struct present_comparison *comparison,
                                struct present_effect_side *side,
                                struct state *state)
{
    const struct store_check_options options = {.is_for_list = true,
                                                .follows_wordings = true};
    struct store_check *check = NULL;
    enum assay_err err =
        present_visit_check(&side->visit, &state->page, &options, &check);

    if (err != ASSAY_OK) {
        return err;
    }
    state->has_page = true;
    comparison->request->write_headline(
        &side->visit, check, comparison->request->lang, &state->headline);
    for (size_t i = 1; err == ASSAY_OK && i < check->statement_count; i++) {
        err = store_lsn_set_add(&comparison->claims,
                                check->statements[i].item->row->lsn);
    }
    store_check_free(check);
    return err == ASSAY_OK ? assay_buffer_err(&state->headline) : err;
}

static enum assay_err read_state(struct present_comparison *comparison,
                                 struct present_effect_side *side,
                                 const struct assay_id *claim,
                                 struct state *state)
{
    enum assay_err err = store_wordings_public(side->view, claim, &state->page);

    if (err == ASSAY_OK) {
        err = read_page(comparison, side, state);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static void list_check(struct present_comparison *comparison,
                       const struct assay_id *claim, const struct state *before,
                       const struct state *after)
{
    const struct assay_bytes was = assay_buffer_bytes(&before->headline);
    const struct assay_bytes is = assay_buffer_bytes(&after->headline);
    json_t *entry = assay_bytes_equal(was, is)
                        ? NULL
                        : present_effect_entry(comparison, "checks");

    if (entry != NULL) {
        fmt_doc_put_id(&comparison->doc, entry, "claim", ASSAY_ID_CLAIM,
                       claim->hash);
        fmt_doc_put_text(&comparison->doc, entry, "before",
                         before->has_page ? was : ASSAY_BYTES_NONE);
        fmt_doc_put_text(&comparison->doc, entry, "after",
                         after->has_page ? is : ASSAY_BYTES_NONE);
    }
}

/* Notes all wordings as done, and gives the oldest. */
static enum assay_err take_wordings(struct store_view *view,
                                    struct store_lsn_set *done,
                                    struct store_row *claim,
                                    struct store_wordings *wordings)
{
    struct store_row row;
    enum assay_err err =
        store_wordings_find(view, &claim->record.id, STORE_FOR_DESK, wordings);

    for (size_t i = 0; err == ASSAY_OK && i < wordings->all.count; i++) {
        err = store_view_by_id(view, &wordings->all.claims[i].id, &row);
        if (err == ASSAY_OK && row.lsn < claim->lsn) {
            *claim = row;
        }
        err = err == ASSAY_OK ? store_lsn_set_add(done, row.lsn) : err;
    }
    return err;
}

/* A draft that loses its link to a published wording takes no page along. */
static bool is_cut_off(const struct store_wordings *wordings,
                       const struct state *before, const struct state *after)
{
    return before->has_page && !after->has_page &&
           assay_joining_index(&wordings->all, &before->page) ==
               wordings->all.count;
}

static enum assay_err compare_check(struct present_comparison *comparison,
                                    uint64_t lsn, struct store_lsn_set *done)
{
    struct state before = {0};
    struct state after = {0};
    struct store_wordings wordings;
    struct store_row claim;
    struct store_row stored;
    enum assay_err err = store_view_by_lsn(comparison->after.view, lsn, &claim);

    if (err == ASSAY_OK) {
        err = take_wordings(comparison->after.view, done, &claim, &wordings);
    }
    if (err == ASSAY_OK) {
        err = read_state(comparison, &comparison->before, &claim.record.id,
                         &before);
    }
    if (err == ASSAY_OK) {
        err = read_state(comparison, &comparison->after, &claim.record.id,
                         &after);
    }
    if (err == ASSAY_OK && !is_cut_off(&wordings, &before, &after)) {
        /* A new record's id is not known before it is signed. */
        const bool is_stored =
            after.has_page &&
            store_view_by_id(comparison->before.view, &after.page, &stored) ==
                ASSAY_OK;
        const struct assay_id *old =
            before.has_page ? &before.page : &claim.record.id;

        list_check(comparison, is_stored ? &after.page : old, &before, &after);
    }
    assay_buffer_clear(&before.headline);
    assay_buffer_clear(&after.headline);
    return err;
}

/* Whether the batch schedules the check on a claim anew, for that same hour. */
static bool keeps_hour(const struct present_comparison *comparison,
                       const struct assay_id *claim, uint64_t at_s)
{
    const struct present_effect_request *request = comparison->request;
    struct store_wordings wordings;

    return request->at_s == at_s && request->subject != nullptr &&
           store_wordings_find(comparison->after.view, claim, STORE_FOR_DESK,
                               &wordings) == ASSAY_OK &&
           assay_id_equal(&wordings.current, request->subject);
}

static enum assay_err compare_schedule(struct present_comparison *comparison,
                                       const struct store_row *row)
{
    struct store_schedule before;
    struct store_schedule after;
    struct store_row later;
    enum assay_err err =
        store_schedule_of(comparison->before.view, row, &before);

    if (err != ASSAY_OK || before.state == STORE_SCHEDULE_OVER) {
        return err;
    }
    err = store_view_by_lsn(comparison->after.view, row->lsn, &later);
    if (err == ASSAY_OK) {
        err = store_schedule_of(comparison->after.view, &later, &after);
    }
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    const bool was_set = before.state == STORE_SCHEDULE_SET;
    if (err != ASSAY_OK || on == NULL ||
        (after.state == STORE_SCHEDULE_OVER &&
         keeps_hour(comparison, on, before.at_s))) {
        return err;
    }
    const bool is_set = after.state == STORE_SCHEDULE_SET;
    const bool is_concerned =
        was_set != is_set ||
        (is_set && store_lsn_set_has(&comparison->records, row->lsn));
    json_t *entry =
        is_concerned ? present_effect_entry(comparison, "schedules") : NULL;
    if (entry != NULL) {
        fmt_doc_put_id(&comparison->doc, entry, "id", ASSAY_ID_RECORD,
                       row->record.id.hash);
        present_record_put_id(&comparison->doc, entry, "on",
                              comparison->before.view, on);
        fmt_doc_put_time(&comparison->doc, entry, "at", before.at_s);
        fmt_doc_put_bool(&comparison->doc, entry, "goes_out", is_set);
        fmt_doc_put_bool(&comparison->doc, entry, "needs_cancelling",
                         after.state == STORE_SCHEDULE_STOPPED &&
                             after.is_stale);
    }
    return ASSAY_OK;
}

enum assay_err present_effect_checks(struct present_comparison *comparison)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    const json_t *checks = json_object_get(comparison->effect, "checks");
    struct store_lsn_set done = {0};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err =
        store_lsn_set_init(&done, store_view_last_lsn(comparison->after.view));

    for (size_t i = 0; err == ASSAY_OK && i < comparison->claims.count; i++) {
        if (json_array_size(checks) == PRESENT_EFFECT_LIST_MAX) {
            (void)present_effect_entry(comparison, "checks");
        } else if (!store_lsn_set_has(&done, comparison->claims.list[i])) {
            err = compare_check(comparison, comparison->claims.list[i], &done);
        }
    }
    store_lsn_set_clear(&done);
    while (err == ASSAY_OK &&
           (err = store_list_next(comparison->before.view, &query, &cursor,
                                  &row)) == ASSAY_OK) {
        err = compare_schedule(comparison, &row);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
