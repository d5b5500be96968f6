/* SPDX-License-Identifier: Apache-2.0 */
/* Takes over a partner's correction into the team's report of its check. */
#include "edit_request.h"

#include "../report.h"
#include "present/desk/reported.h"
#include "protocol/rules/same_words.h"
#include "store/acts/merge.h"
#include "store/acts/publish.h"
#include "workflow/import/fields.h"
#include "workflow/stored_check.h"

#define NOTE "The desk that checked this claim has corrected its check."

static enum assay_err keep_if_wanted(void *context,
                                     const struct present_reported *reported)
{
    struct present_reported *wanted = context;

    if (reported->cause == PRESENT_REPORTED_CORRECTED &&
        assay_id_equal(&reported->report, &wanted->report)) {
        *wanted = *reported;
    }
    return ASSAY_OK;
}

static enum assay_err read_check(struct store_view *view,
                                 const struct assay_id *id,
                                 struct workflow_check *held)
{
    const enum assay_err err = store_view_by_id(view, id, &held->row);

    return err == ASSAY_OK ? workflow_check_read(view, held) : err;
}

/* The request must not borrow from the view. */
static struct assay_bytes keep(struct assay_buffer *copy,
                               struct assay_bytes text)
{
    copy->len = 0;
    assay_buffer_add(copy, text);
    return text.len > 0 ? assay_buffer_bytes(copy) : ASSAY_BYTES_NONE;
}

/* The old reasons must not stand beside a new rating. */
static void take_finding(struct cli_edit_request *request,
                         struct fmt_check *ours,
                         const struct workflow_check *theirs)
{
    struct assay_source *source = &request->after.source;
    struct assay_bytes *rationale = &ours->texts[FMT_CHECK_RATIONALE];
    struct assay_buffer *note = &request->taken[0];
    const int side = assay_rating_side(theirs->check.rating);
    const struct assay_bytes word =
        theirs->item.word.len > 0
            ? theirs->item.word
            : assay_bytes_of(assay_rating_name(theirs->check.rating));

    source->check.rating = theirs->check.rating;
    source->check.word = keep(&request->taken[1], word);
    source->stance = side > 0 ? ASSAY_STANCE_SUPPORTS : ASSAY_STANCE_REFUTES;
    source->stance = side == 0 ? ASSAY_STANCE_CONTEXT : source->stance;
    ours->texts[FMT_CHECK_WORD] = word;
    if (rationale->len > 0) {
        *rationale = theirs->check.texts[FMT_CHECK_RATIONALE];
    }
    note->len = 0;
    workflow_check_write_note(ours, note);
    source->note = assay_buffer_bytes(note);
}

static bool fits_claim(const struct assay_claim *ours,
                       const struct assay_claim *theirs)
{
    return assay_same_words(ours->text, theirs->text) &&
           (ours->speaker.len == 0 ||
            assay_same_words(ours->speaker, theirs->speaker));
}

/* A partner's correction changes no claim that the team has rated itself, or
 * blacked out. False if the report would then be on the wrong words. */
static bool take_claim(struct cli_edit_request *request,
                       const struct assay_claim *reported,
                       const struct assay_claim *theirs)
{
    struct assay_claim *ours = &request->after.claim;
    const bool has_verdict = request->edit.from_verdict != NULL;

    request->moves_report = !assay_same_words(reported->text, theirs->text);
    if (!has_verdict && !import_text_has_bar(ours->text) &&
        !import_text_has_bar(ours->speaker)) {
        ours->text = keep(&request->taken[2], theirs->text);
        ours->speaker = keep(&request->taken[3], theirs->speaker);
    }
    if (request->edit.cause == STORE_EDIT_UNSTATED &&
        (has_verdict || store_claims_differ(&request->before.claim, ours))) {
        request->edit.cause =
            has_verdict ? STORE_EDIT_UPDATE : STORE_EDIT_CORRECTION;
        request->edit.note = assay_bytes_of(NOTE);
    }
    return fits_claim(ours, theirs) || fits_claim(reported, theirs);
}

enum cli_exit cli_edit_update_report(const struct cli_statement *statement,
                                     struct cli_edit_request *request)
{
    struct present_reported wanted = {.report = request->source.from};
    struct workflow_check ours = {.row.lsn = 0};
    struct workflow_check theirs = {.row.lsn = 0};
    bool fits = true;
    enum assay_err err = present_reported_each(
        statement->view, &statement->signer.team, keep_if_wanted, &wanted);

    if (err == ASSAY_OK) {
        err = read_check(statement->view, &wanted.verdict, &theirs);
    }
    if (err == ASSAY_OK) {
        err = read_check(statement->view, &wanted.report, &ours);
    }
    if (err == ASSAY_OK) {
        take_finding(request, &ours.check, &theirs);
        fits = take_claim(request, &ours.claim, &theirs.claim);
    }
    for (size_t i = 0; err == ASSAY_OK && i < CLI_EDIT_TAKEN_COUNT; i++) {
        err = assay_buffer_err(&request->taken[i]);
    }
    workflow_check_clear(&ours);
    workflow_check_clear(&theirs);
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("--take-over: no partner has corrected the check that this "
                   "source reports. See: assay inbox");
        return CLI_REFUSED;
    }
    if (!fits) {
        cli_report("--take-over: that desk has other words or another speaker "
                   "than your claim, which you have rated or blacked out. "
                   "Import that desk's changed row, or withdraw the report: "
                   "assay retract SOURCE --reason TEXT");
        return CLI_REFUSED;
    }
    return cli_context_err(statement->context, err);
}

/* A source's next version would stay with the words that it was given for. */
void cli_edit_move_report(struct store_act *act,
                          struct cli_edit_request *request)
{
    struct store_draft retraction =
        store_draft_on(ASSAY_KIND_RETRACT, &request->source.from);
    struct store_wordings wordings;
    struct store_target old;

    if (!store_act_find(act, &request->source.from, ASSAY_KIND_SOURCE, &old) ||
        !store_act_need(act, store_act_may_retract(act, &old.item),
                        STORE_REFUSAL_NOT_THE_AUTHOR, &old.item.id)) {
        return;
    }
    const bool is_public = !old.item.is_waiting;

    request->edit.source_count = 0;
    if (store_claims_differ(&request->before.claim, &request->after.claim)) {
        store_act_edit(act, &request->edit);
    }
    if (!store_act_ok(act, store_wordings_find(store_act_view(act),
                                               &request->edit.claim,
                                               STORE_FOR_DESK, &wordings))) {
        return;
    }
    const bool publishes = act->publishes;

    act->publishes |= is_public && store_act_finishes(act);
    store_act_source(act, &wordings.current, &request->after.source);
    const struct assay_id report = act->outcome.id;

    act->publishes = publishes;
    if (act->at_s != 0) {
        store_act_publish_new(act, &report);
    }
    (void)store_act_put_note(act, &retraction, assay_bytes_of(NOTE));
    act->outcome.id = report;
}
