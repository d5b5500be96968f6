/* SPDX-License-Identifier: Apache-2.0 */
#include "act.h"

#include "../report.h"
#include "choices.h"
#include "formats/text/display.h"
#include "input.h"
#include "refusals.h"
#include "released_files.h"
#include "schedules.h"
#include "visibility.h"

enum cli_exit cli_act_options(struct cli_context *context,
                              const struct cli_args *args)
{
    const char *at = cli_args_value(args, "at");
    char now[FMT_TIME_MAX];

    if (at == NULL) {
        return CLI_DONE;
    }
    context->publishing.is_asked = true;
    enum cli_exit code = cli_input_time(at, &context->publishing.at_s);

    if (code == CLI_DONE && context->publishing.at_s <= context->now_s) {
        fmt_time_words(context->now_s, now);
        cli_report("--at %s is in the past; it is %s now. Give a later time, "
                   "or leave out --at.",
                   at, now);
        return CLI_USAGE;
    }
    return code;
}

void cli_act_begin(struct cli_context *context, struct store_batch *batch,
                   const struct cli_signer *signer, struct store_act *act_out)
{
    store_act_begin(act_out, batch, &signer->grant,
                    signer->secret != NULL ? signer->secret->bytes : NULL,
                    context->now_s);
    act_out->makes_drafts = signer->does_team_hold;
    act_out->holds_unfinished = signer->holds_unfinished;
    act_out->publishes = context->publishing.is_asked;
    act_out->at_s = context->publishing.at_s;
    act_out->choosing = cli_choices_begin(context);
}

enum cli_exit cli_act_check(struct cli_context *context, struct store_act *act,
                            const char *command)
{
    struct cli_publishing *publishing = &context->publishing;
    struct store_outcome *outcome = &act->outcome;

    if (outcome->refusal == STORE_REFUSAL_UNDECIDED) {
        return cli_choices_check(context, store_act_view(act));
    }
    if (act->err == ASSAY_E_REFUSED) {
        return cli_refusal_report(outcome, command);
    }
    if (act->err != ASSAY_OK) {
        return outcome->culprit_kind != 0
                   ? cli_report_err(assay_kind_name(outcome->culprit_kind),
                                    act->err, &outcome->fault)
                   : cli_context_err(context, act->err);
    }
    enum cli_exit code = cli_choices_check(context, store_act_view(act));

    if (code == CLI_DONE && outcome->released_count > 0) {
        code = cli_released_files_check(context, act);
    }
    if (code != CLI_DONE || act->secret == NULL) {
        return code;
    }
    if (outcome->has_public) {
        cli_visibility_warn(context);
    }
    if (outcome->has_subject) {
        context->effect.subject = outcome->subject;
        context->effect.has_subject = true;
    }
    cli_schedules_note(context, act);
    publishing->has_public |= outcome->has_public_check;
    publishing->has_removal |= outcome->has_public_removal;
    publishing->held_count += outcome->draft_count;
    publishing->released_count += outcome->released_count;
    outcome->draft_count = 0;
    outcome->released_count = 0;
    return CLI_DONE;
}

enum cli_exit cli_act_end(struct cli_context *context, struct store_act *act,
                          enum cli_exit code)
{
    if (code == CLI_DONE) {
        code = cli_context_effect(context, act->batch);
    }
    if (code != CLI_DONE) {
        store_batch_abort(act->batch);
        return code;
    }
    const enum assay_err err = store_act_end(act);

    return err == ASSAY_E_REFUSED ? cli_refusal_report(&act->outcome, NULL)
                                  : cli_context_err(context, err);
}
