/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_publication.h"

#include "../report.h"
#include "formats/text/display.h"
#include "input.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "record_builder.h"
#include "store/public/removal.h"
#include "store/write/batch_end.h"
#include "visibility.h"

static enum cli_exit exit_of(enum assay_err err)
{
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("publishing", err, NULL);
}

static enum cli_exit refuse(const struct store_release *plan)
{
    static const char *const after_id[] = {
        [STORE_REFUSAL_ALREADY_PUBLIC] =
            "is public already. Nothing was saved.",
        [STORE_REFUSAL_OTHER_DESK] =
            "belongs to another team, which alone can publish it.",
        [STORE_REFUSAL_DROPPED] =
            "was withdrawn, erased or replaced, so it can't be "
            "published. See: assay list waiting",
        [STORE_REFUSAL_REWORDED] =
            "was reworded, and its old words stay in the desk. A verdict has "
            "to be on the new wording. See: assay list waiting",
        [STORE_REFUSAL_TEXT_MISSING] =
            "is not published, and its text hasn't reached this ledger. If "
            "this ledger isn't a desk node yet, run \"assay desk add\". "
            "Then: assay sync",
        [STORE_REFUSAL_RECORD_MISSING] =
            "refers to a record that hasn't reached "
            "this ledger. To fetch it: assay sync",
        [STORE_REFUSAL_UNDER_REVIEW] =
            "repeats a verdict that is now under review. End that with assay "
            "verdict review --end, or write a new verdict.",
        [STORE_REFUSAL_ON_A_DRAFT] =
            "has to be published first. See: assay list waiting",
    };
    const size_t lacking = plan->approvals.lacking;
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];

    if (plan->reason == STORE_REFUSAL_SCHEDULED) {
        fmt_time_words(plan->schedule.at_s, when);
        fmt_id_short(ASSAY_ID_RECORD, plan->schedule.id.hash, 0, id);
        cli_report("this check was scheduled for %s. Cancel that first: assay "
                   "retract %s",
                   when, id);
    } else if (plan->reason == STORE_REFUSAL_NEEDS_SIGNOFF) {
        cli_report(
            "the verdict needs %zu more sign-off%s, so nothing was saved. The "
            "last sign-off publishes or schedules it. See: assay help endorse",
            lacking, lacking == 1 ? "" : "s");
    } else if (plan->reason == STORE_REFUSAL_MAY_NOT_PUBLISH) {
        cli_report(
            "your work needs a sign-off, so you can't publish. Ask an editor.");
    } else {
        fmt_id_short(assay_id_type_of_kind(plan->culprit_kind),
                     plan->culprit.hash, 0, id);
        cli_report("%s %s", id, after_id[plan->reason]);
    }
    return plan->reason == STORE_REFUSAL_ALREADY_PUBLIC ? CLI_NO : CLI_REFUSED;
}

static enum assay_err store_alone(struct store_ledger *ledger,
                                  const struct cli_signer *signer,
                                  const struct store_draft *draft,
                                  struct assay_id *id_out)
{
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, draft->time_s, &batch);

    if (err == ASSAY_OK) {
        err = store_author_write(batch, draft, signer->secret->bytes, id_out,
                                 NULL);
    }
    return store_batch_end(batch, err);
}

static enum cli_exit schedule(const struct cli_context *context,
                              struct store_batch *batch,
                              const struct cli_signer *signer,
                              uint64_t after_lsn, struct assay_id *id_out)
{
    struct store_draft draft = {
        .kind = ASSAY_KIND_SCHEDULE,
        .grant_id = signer->grant,
        .time_s = context->now_s,
        .about = {{ASSAY_REL_ON, context->publishing.check},
                  {ASSAY_REL_HELD_FOR, signer->team}},
        .about_count = 2};
    uint8_t body[ASSAY_RECORD_MAX];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, body, sizeof(body));
    enum assay_err err = store_release_write_schedule(
        store_batch_view(batch), after_lsn, context->publishing.at_s, &writer);
    store_batch_abort(batch);
    if (err == ASSAY_OK) {
        err = assay_cbor_writer_finish(&writer, &draft.body);
    }
    if (err == ASSAY_OK) {
        err = store_alone(context->ledger, signer, &draft, id_out);
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the check has too many records for --at (%zu). Publish it "
                   "without --at when it is due.",
                   context->publishing.released_count);
        return CLI_REFUSED;
    }
    return exit_of(err);
}

static enum cli_exit publish(struct cli_context *context,
                             struct store_batch *batch,
                             const struct cli_signer *signer,
                             const struct assay_id *subject, bool is_asked,
                             struct assay_id *publish_out)
{
    struct store_view *view = store_batch_view(batch);
    const struct assay_authority *by = NULL;
    struct store_release plan = {0};
    enum cli_exit code = cli_builder_signer(view, signer, &by);

    if (code == CLI_DONE) {
        code = exit_of(
            is_asked ? store_release_plan(view, by, subject, &plan)
                     : store_release_after_signoff(view, by, subject, &plan));
    }
    if (code == CLI_DONE) {
        context->publishing.check = plan.check;
        context->effect.subject = plan.check;
        context->effect.has_subject = plan.records.count > 0;
        code = plan.reason != STORE_ALLOWED
                   ? refuse(&plan)
                   : cli_publication_release(context, batch, signer, &plan,
                                             publish_out);
    }
    store_lsn_set_clear(&plan.records);
    return code;
}

enum cli_exit cli_publication_options(struct cli_context *context,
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

enum cli_exit cli_publication_release(struct cli_context *context,
                                      struct store_batch *batch,
                                      const struct cli_signer *signer,
                                      struct store_release *plan,
                                      struct assay_id *publish_out)
{
    const uint64_t at_s = context->publishing.at_s;
    const struct assay_note note = {ASSAY_BYTES_NONE};
    struct cli_builder builder;
    struct store_draft *record = &builder.store;
    enum assay_err err = ASSAY_OK;

    store_lsn_set_sort(&plan->records);
    for (size_t next = 0; err == ASSAY_OK && next < plan->records.count;) {
        cli_visibility_warn(context);
        cli_builder_begin(&builder, ASSAY_KIND_PUBLISH);
        assay_note_write(&note, builder.salt, &builder.writer);
        (void)cli_builder_end(&builder); /* A salt alone always fits. */
        record->grant_id = signer->grant;
        record->time_s = at_s != 0 ? at_s : context->now_s;
        err = store_release_next_record(store_batch_view(batch), plan, &next,
                                        record);
        if (err == ASSAY_OK) {
            err = store_removal_acknowledge(store_batch_view(batch),
                                            &signer->team, record);
        }
        if (err == ASSAY_OK) {
            err = store_author_write(batch, record, signer->secret->bytes,
                                     publish_out, NULL);
        }
    }
    context->publishing.released_count += plan->records.count;
    return exit_of(err);
}

enum cli_exit cli_publication_put(struct cli_context *context,
                                  struct store_batch *batch,
                                  const struct cli_signer *signer,
                                  const struct assay_id *subject,
                                  struct assay_id *publish_out)
{
    return publish(context, batch, signer, subject, true, publish_out);
}

enum cli_exit cli_publication_follow(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     const struct assay_id *id)
{
    struct assay_id last;
    struct store_row row;
    enum assay_err err = store_view_by_id(store_batch_view(batch), id, &row);

    if (err != ASSAY_OK) {
        return exit_of(err);
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (row.record.payload.kind == ASSAY_KIND_ENDORSE && on != NULL) {
        return publish(context, batch, signer, on, context->publishing.is_asked,
                       &last);
    }
    return context->publishing.is_asked && assay_holding_is_marked(&row.record)
               ? cli_publication_put(context, batch, signer, id, &last)
               : CLI_DONE;
}

enum cli_exit cli_publication_commit(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     uint64_t after_lsn, struct assay_id *id)
{
    if (context->publishing.at_s == 0) {
        return cli_context_batch_end(context, batch, CLI_DONE);
    }
    const enum cli_exit code = cli_context_effect(context, batch);
    return code == CLI_DONE ? schedule(context, batch, signer, after_lsn, id)
                            : cli_context_batch_end(context, batch, code);
}
