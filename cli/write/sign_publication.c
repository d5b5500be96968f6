/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_publication.h"

#include "../report.h"
#include "formats/text/display.h"
#include "input.h"
#include "protocol/kinds/plan.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "store/desk/schedule.h"
#include "store/desk/stage.h"
#include "store/transfer/bundle.h"
#include "visibility.h"

#include <sodium.h>

/* Ids in one publish record. A neighbour may get each of these records twice,
 * and 64 repeats in a row count against the sender. */
#define RELEASES_MAX 60

/* Room for a body that is only a salt. */
#define SALT_BODY_MAX 32

static enum cli_exit exit_of(enum assay_err err)
{
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("publishing", err, NULL);
}

static enum cli_exit refuse(const struct store_row *row, const char *why)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(assay_id_type_of_kind(row->record.payload.kind),
                 row->record.id.hash, 0, id);
    cli_report("%s %s", id, why);
    return CLI_REFUSED;
}

/* Nobody approves or publishes words unseen. */
static enum cli_exit check_seen(const struct store_row *row)
{
    return row->record.body.data != NULL
               ? CLI_DONE
               : refuse(row, "is not published, and its text hasn't reached "
                             "this ledger. If this ledger isn't a desk node "
                             "yet, run \"assay desk add\". Then: assay sync");
}

static enum cli_exit check_kept(const struct store_row *row,
                                const struct store_stage *stage)
{
    return stage->is_dropped
               ? refuse(row, "was withdrawn, erased or replaced, so it can't "
                             "be published. See: assay list waiting")
               : check_seen(row);
}

static enum cli_exit check_unscheduled(struct store_view *view,
                                       const struct assay_id *check,
                                       const struct assay_authority *author)
{
    struct store_schedule schedule;
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];
    enum assay_err err = store_schedule_find(view, check, author, &schedule);

    if (err != ASSAY_OK) {
        return exit_of(err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
    }
    fmt_time_words(schedule.at_s, when);
    fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
    cli_report(
        "this check was scheduled for %s. Cancel that first: assay retract %s",
        when, id);
    return CLI_REFUSED;
}

static enum cli_exit check_approved(struct store_view *view,
                                    const struct store_row *verdict,
                                    const struct assay_authority *author)
{
    struct store_approvals approvals;
    enum assay_err err =
        store_stage_approvals(view, &verdict->record.id, author, &approvals);

    if (err != ASSAY_OK || approvals.lacking == 0) {
        return exit_of(err);
    }
    cli_report(
        "the verdict needs %zu more sign-off%s, so nothing was saved. The last "
        "sign-off publishes it, or sets the hour. See: assay help endorse",
        approvals.lacking, approvals.lacking == 1 ? "" : "s");
    return CLI_REFUSED;
}

/* A verdict takes its claim along; other records wait for what they are on. */
static enum cli_exit check_on(struct store_view *view,
                              const struct assay_id *on, bool is_verdict)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, on, &row, &stage);

    if (err != ASSAY_OK || !stage.waits) {
        return exit_of(err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
    }
    return is_verdict
               ? check_kept(&row, &stage)
               : refuse(&row,
                        "has to be published first. See: assay list waiting");
}

/* Whatever the bundle names has to be here: it would stay behind otherwise. */
static enum cli_exit check_whole(struct store_view *view,
                                 const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    struct store_row named;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation <= ASSAY_REL_CITES &&
            store_view_by_id(view, &payload->about[i].id, &named) != ASSAY_OK) {
            return refuse(row, "refers to a record that hasn't reached this "
                               "ledger. To fetch it: assay sync");
        }
    }
    return check_seen(row);
}

static enum cli_exit check_subject(struct cli_publishing *publishing,
                                   struct store_view *view,
                                   const struct store_row *row,
                                   const struct store_stage *stage)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    const bool is_verdict = row->record.payload.kind == ASSAY_KIND_VERDICT;
    enum cli_exit code = check_kept(row, stage);

    publishing->check = on != NULL ? *on : row->record.id;
    if (code == CLI_DONE) {
        code = check_unscheduled(view, &publishing->check, stage->author);
    }
    if (code == CLI_DONE && is_verdict) {
        code = check_approved(view, row, stage->author);
    }
    return code == CLI_DONE && on != NULL ? check_on(view, on, is_verdict)
                                          : code;
}

static enum cli_exit gather(struct cli_context *context,
                            struct store_view *view,
                            const struct cli_signer *signer,
                            const struct assay_id *subject,
                            struct store_lsn_set *bundle)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, subject, &row, &stage);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(bundle, store_view_last_lsn(view));
    }
    if (err == ASSAY_OK) {
        err = store_bundle_gather(view, &signer->team, &row.record, bundle);
    }
    if (err != ASSAY_OK) {
        return exit_of(err);
    }
    if (bundle->count == 0 && !stage.waits) {
        (void)refuse(&row, "is public already. Nothing was saved.");
        return CLI_NO;
    }
    if (bundle->count == 0 && !stage.is_dropped) {
        return refuse(&row,
                      "belongs to another team, which alone can publish it.");
    }
    enum cli_exit code =
        check_subject(&context->publishing, view, &row, &stage);
    for (size_t i = 0; code == CLI_DONE && i < bundle->count; i++) {
        err = store_view_by_lsn(view, bundle->list[i], &row);
        code = err == ASSAY_OK ? check_whole(view, &row) : exit_of(err);
    }
    store_lsn_set_sort(bundle);
    return code;
}

/* Signs a publish record for the records of a bundle from an index on. */
static enum assay_err put_part(const struct cli_context *context,
                               struct store_batch *batch,
                               const struct cli_signer *signer,
                               const struct store_lsn_set *bundle, size_t from,
                               struct assay_id *id_out)
{
    struct store_draft draft = {.kind = ASSAY_KIND_PUBLISH,
                                .grant_id = signer->grant,
                                .time_s = context->publishing.at_s != 0
                                              ? context->publishing.at_s
                                              : context->now_s};
    struct store_view *view = store_batch_view(batch);
    const struct assay_note note = {ASSAY_BYTES_NONE};
    uint8_t salt[ASSAY_SALT_SIZE];
    uint8_t body[SALT_BODY_MAX];
    struct assay_cbor_writer writer;
    struct store_row row;

    randombytes_buf(salt, sizeof(salt));
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_note_write(&note, salt, &writer);
    enum assay_err err = assay_cbor_writer_finish(&writer, &draft.body);
    for (size_t i = from;
         err == ASSAY_OK && i < bundle->count && i < from + RELEASES_MAX; i++) {
        err = store_view_by_lsn(view, bundle->list[i], &row);
        if (err == ASSAY_OK) {
            draft.about[draft.about_count++] =
                (struct assay_about){ASSAY_REL_RELEASES, row.record.id};
        }
    }
    return err == ASSAY_OK
               ? store_author_write(batch, &draft, signer->secret->bytes,
                                    id_out, NULL)
               : err;
}

/* Writes a schedule's body, with the records after an LSN. */
static enum assay_err write_plan(const struct cli_context *context,
                                 struct store_view *view, uint64_t lsn,
                                 struct assay_cbor_writer *writer)
{
    struct assay_plan plan = {.at_s = context->publishing.at_s};
    uint8_t salt[ASSAY_SALT_SIZE];
    struct store_row row;

    while (lsn < store_view_last_lsn(view)) {
        enum assay_err err = plan.count == ASSAY_PLAN_MAX
                                 ? ASSAY_E_LIMIT
                                 : store_view_by_lsn(view, ++lsn, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        plan.items[plan.count++] =
            (struct assay_plan_item){row.record.envelope, row.record.body};
    }
    randombytes_buf(salt, sizeof(salt));
    assay_plan_write(&plan, salt, writer);
    return ASSAY_OK;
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
    if (err != ASSAY_OK) {
        store_batch_abort(batch);
        return err;
    }
    return store_batch_commit(batch);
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
    enum assay_err err =
        write_plan(context, store_batch_view(batch), after_lsn, &writer);
    store_batch_abort(batch);
    if (err == ASSAY_OK) {
        err = assay_cbor_writer_finish(&writer, &draft.body);
    }
    if (err == ASSAY_OK) {
        err = store_alone(context->ledger, signer, &draft, id_out);
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the check has too many records for --at (%zu). Publish it "
                   "without --at when the hour has come.",
                   context->publishing.released_count);
        return CLI_REFUSED;
    }
    return exit_of(err);
}

/* Publishes a verdict if the signer's approval is the last that it needs. */
static enum cli_exit follow_approval(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     const struct assay_id *verdict)
{
    struct store_view *view = store_batch_view(batch);
    struct store_approvals approvals = {.count = 0};
    struct store_stage stage;
    struct store_row row;
    struct assay_id publish;
    enum assay_err err = store_stage_find(view, verdict, &row, &stage);

    if (err == ASSAY_OK && stage.waits && !stage.is_dropped) {
        err = store_stage_approvals(view, verdict, stage.author, &approvals);
    }
    if (err != ASSAY_OK) {
        return exit_of(err);
    }
    if (context->publishing.is_asked ||
        (approvals.count > 0 && approvals.lacking == 0 &&
         signer->role == ASSAY_ROLE_EDITOR)) {
        return cli_publication_put(context, batch, signer, verdict, &publish);
    }
    return stage.waits ? check_kept(&row, &stage) : CLI_DONE;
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
                                      const struct store_lsn_set *bundle,
                                      struct assay_id *publish_out)
{
    enum cli_exit code = CLI_DONE;

    for (size_t at = 0; code == CLI_DONE && at < bundle->count;
         at += RELEASES_MAX) {
        cli_visibility_warn(context);
        code =
            exit_of(put_part(context, batch, signer, bundle, at, publish_out));
    }
    context->publishing.released_count += bundle->count;
    return code;
}

enum cli_exit cli_publication_put(struct cli_context *context,
                                  struct store_batch *batch,
                                  const struct cli_signer *signer,
                                  const struct assay_id *subject,
                                  struct assay_id *publish_out)
{
    const struct assay_authority by = {.role = signer->role,
                                       .signoffs = signer->signoffs};
    struct store_lsn_set bundle = {.count = 0};
    enum cli_exit code =
        gather(context, store_batch_view(batch), signer, subject, &bundle);

    if (code == CLI_DONE && !assay_holding_may_release(&by)) {
        cli_report(
            "your work needs a sign-off, so you can't publish. Ask an editor.");
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE) {
        code = cli_publication_release(context, batch, signer, &bundle,
                                       publish_out);
    }
    store_lsn_set_clear(&bundle);
    return code;
}

enum cli_exit cli_publication_follow(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     const struct assay_id *id)
{
    struct assay_id publish;
    struct store_row row;
    enum assay_err err = store_view_by_id(store_batch_view(batch), id, &row);

    if (err != ASSAY_OK) {
        return exit_of(err);
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (row.record.payload.kind == ASSAY_KIND_ENDORSE && on != NULL) {
        return follow_approval(context, batch, signer, on);
    }
    return context->publishing.is_asked && assay_holding_is_marked(&row.record)
               ? cli_publication_put(context, batch, signer, id, &publish)
               : CLI_DONE;
}

enum cli_exit cli_publication_commit(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     uint64_t after_lsn, struct assay_id *id)
{
    if (context->publishing.at_s != 0) {
        return schedule(context, batch, signer, after_lsn, id);
    }
    enum assay_err err = store_batch_commit(batch);
    return err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err(store_ledger_dir(context->ledger), err, NULL);
}
