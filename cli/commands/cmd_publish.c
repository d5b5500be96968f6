/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/admit.h"
#include "../write/sign_publication.h"
#include "../write/team.h"
#include "store/desk/stage.h"
#include "store/refs.h"

/* A claim stands for its check: *id becomes the team's waiting verdict on it,
 * if there is one. */
static enum cli_exit prefer_verdict(struct store_view *view,
                                    const struct assay_id *team,
                                    struct assay_id *id)
{
    const struct assay_id claim = *id;
    struct store_stage stage;
    struct store_row row;
    uint64_t cursor = 0;
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(view, &claim, ASSAY_KIND_VERDICT, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_stage_of(view, &row, &stage);
        }
        if (err == ASSAY_OK && stage.waits && !stage.is_dropped &&
            assay_record_is_on(&row.record, &claim) &&
            assay_id_equal(&stage.author->team, team)) {
            *id = row.record.id;
            count++;
        }
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return cli_report_err("reading the verdicts", err, NULL);
    }
    if (count > 1) {
        cli_report("%zu verdicts on this claim are waiting. Name the one to "
                   "publish. See: assay list waiting",
                   count);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit find_subject(struct store_view *view, const char *text,
                                  const struct assay_id *team,
                                  struct assay_id *id_out)
{
    const struct assay_authority *author = NULL;
    struct store_row row;
    enum cli_exit code = cli_context_record(view, text, 0, id_out);

    if (code == CLI_DONE) {
        code = cli_builder_target(view, id_out, &row, &author);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (row.record.payload.kind == ASSAY_KIND_MEMBER) {
        cli_report("%s is a membership. Members choose a public name "
                   "themselves: assay name set NAME",
                   text);
        return CLI_REFUSED;
    }
    if (row.record.payload.kind == ASSAY_KIND_SCHEDULE) {
        cli_report("%s is a scheduled publication. To publish its check "
                   "earlier, cancel it first: assay retract %s",
                   text, text);
        return CLI_REFUSED;
    }
    if (row.record.payload.kind == ASSAY_KIND_NOTE ||
        row.record.payload.kind == ASSAY_KIND_DRAFT) {
        cli_report("%s is a note for colleagues, which stays in the desk. See: "
                   "assay list waiting",
                   text);
        return CLI_REFUSED;
    }
    return prefer_verdict(view, team, id_out);
}

static enum cli_exit publish(struct cli_context *context,
                             const struct cli_signer *signer,
                             const struct assay_id *subject)
{
    struct store_batch *batch = NULL;
    struct assay_id id;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    uint64_t lsn = store_view_last_lsn(store_batch_view(batch));
    code = cli_publication_put(context, batch, signer, subject, &id);
    if (code != CLI_DONE) {
        store_batch_abort(batch);
        return code;
    }
    code = cli_publication_commit(context, batch, signer, lsn, &id);
    if (code == CLI_DONE) {
        cli_print_id(assay_id_type_of_kind(ASSAY_KIND_PUBLISH), id.hash);
    }
    return code;
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    struct cli_signer signer = {.secret = NULL};
    struct store_view *view = NULL;
    struct assay_id subject;
    const bool is_late = cli_args_has(args, "late");

    if (is_late && cli_args_has(args, "at")) {
        cli_report("late records can't be scheduled. Leave --at out.");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_publication_options(context, args);

    if (code == CLI_DONE) {
        code = cli_signer_choose(context, false, &signer);
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = is_late ? cli_context_record(view, cli_args_positional(args, 0),
                                            0, &subject)
                       : find_subject(view, cli_args_positional(args, 0),
                                      &signer.team, &subject);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        code = is_late ? cli_admit(context, &signer, &subject)
                       : publish(context, &signer, &subject);
    }
    cli_signer_clear(&signer);
    return code;
}

static const struct cli_option options[] = {
    {"at", "TIME", "publish at this time, such as 2035-10-09T06:00:00Z", false,
     false},
    {"late", NULL, "let out the check's edits that a removal had not seen",
     false, false},
    CLI_EFFECT_OPTIONS,
    {0},
};

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    return cli_whole_run(context, args, CLI_IMPORT_PUBLISH, run_one);
}

const struct cli_command cli_cmd_publish = {
    .name = "publish",
    .team = CLI_TEAM_HEEDED,
    .summary = "Publish a draft.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "If your team's verdicts need a sign-off, its claims, sources, saved "
        "pages and verdicts stay in the desk until the last sign-off publishes "
        "them. Other teams publish as they write, unless they run \"assay team "
        "profile --hold yes\". Drafts are in your ledger and on the nodes in "
        "\"assay desk list\".\n\nThis command publishes what needs no further "
        "sign-off. A claim or verdict goes out with its sources, saved pages "
        "and approvals. Withdrawn and replaced drafts stay in the desk. "
        "Publishing can't be undone.\n\nWith --at, the command prints the id "
        "of the scheduled publication; \"assay retract\" cancels it. A desk "
        "node must be running at that time.\n\nAn edit that a colleague made "
        "without knowing of \"assay retract --all\" or \"assay blackout\" is "
        "late, and readers don't get it. \"assay room list\" lists such "
        "records, and --late lets out all those of a check.\n\nWith the id of "
        "an import, the command publishes all its checks.",
    .example = "assay publish claim1qqqqqqqq",
    .run = run,
};
