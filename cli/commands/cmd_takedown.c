/* SPDX-License-Identifier: Apache-2.0 */
#include "../help.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/choices.h"
#include "../write/statement.h"
#include "formats/text/display.h"
#include "store/fact_check/wordings.h"
#include "store/public/cover.h"
#include "workflow/takedown_reason.h"

#include <stdlib.h>

struct request {
    struct assay_id id; /* It stands first, for cli_statement_record. */
    uint64_t first_lsn; /* Of the retractions of --undo. */
    uint64_t last_lsn;
};

static void plan_down(struct cli_statement *statement, struct store_act *act,
                      struct assay_bytes reason)
{
    store_act_take_down(act, statement->request);
    if (reason.len == 0) {
        return;
    }
    struct store_draft note = store_draft_on(ASSAY_KIND_NOTE, &act->outcome.id);
    char *text = workflow_takedown_note(reason);

    (void)store_act_ok(act, text != NULL ? ASSAY_OK : ASSAY_E_NOMEM);
    store_act_name(act, &note, ASSAY_REL_HELD_FOR, &act->by.team);
    (void)store_act_put_note(act, &note, assay_bytes_of(text));
    free(text);
}

static void plan_undo(struct cli_statement *statement, struct store_act *act,
                      struct assay_bytes text)
{
    struct request *request = statement->request;

    (void)text;
    request->first_lsn = store_view_last_lsn(store_act_view(act)) + 1;
    store_act_show_again(act, &request->id);
    request->last_lsn = store_view_last_lsn(store_act_view(act));
}

/* Each takedown has its own retraction, and the first is printed already. */
static void print_further_ids(struct store_view *view,
                              const struct request *request)
{
    struct store_row row;

    for (uint64_t lsn = request->first_lsn + 1;
         lsn <= request->last_lsn &&
         store_view_by_lsn(view, lsn, &row) == ASSAY_OK;
         lsn++) {
        cli_print_id(ASSAY_ID_RECORD, row.record.id.hash);
    }
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    (void)statement;
    if ((act->outcome.hints & STORE_HINT_DOWN_ALREADY) != 0) {
        cli_note("It was taken down already, so another takedown changes "
                 "nothing for your readers. See: assay room list");
    }
}

static void tell_reach(struct cli_statement *statement,
                       const struct store_outcome *outcome, enum cli_exit code)
{
    (void)statement;
    (void)outcome;
    if (code == CLI_DONE) {
        cli_note("Other ledgers keep the text; to remove it, see: "
                 "assay help retract. If you serve static files, write them "
                 "again with assay site.");
    }
}

static void tell_other_covers(struct cli_statement *statement,
                              const struct store_outcome *outcome,
                              enum cli_exit code)
{
    struct store_visibility room = {.ledger = statement->context->ledger,
                                    .team = &statement->signer.team};
    struct assay_id *shown = statement->request;
    struct store_cover cover = {0};
    struct assay_id published;
    struct store_row named;
    char id[ASSAY_ID_TEXT_MAX];

    if ((code != CLI_DONE &&
         outcome->refusal != STORE_REFUSAL_NOT_TAKEN_DOWN) ||
        cli_context_view(statement->context, STORE_NOW, &room.view) !=
            CLI_DONE) {
        return;
    }
    if (code == CLI_DONE) {
        print_further_ids(room.view, statement->request);
    }
    if (store_wordings_public(room.view, shown, &published) == ASSAY_OK) {
        shown = &published;
    }
    (void)store_cover_find_id(&room, shown, &cover);
    if (cover.is_taken_down &&
        store_view_by_id(room.view, &cover.takedown.on, &named) == ASSAY_OK) {
        fmt_id_short(assay_id_type_of_kind(named.record.payload.kind),
                     named.record.id.hash, 0, id);
        cli_note("A takedown of %s still keeps it from readers. See: assay "
                 "room list",
                 id);
    }
    if (cover.is_hidden) {
        cli_note("An operator has hidden it, so readers still don't see it "
                 "here. See: assay help hide");
    }
    store_view_end(room.view);
    store_visibility_clear(&room);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form down = {.name = "takedown",
                                                   .option = "reason",
                                                   .has_choices = true,
                                                   .removes = true,
                                                   .read = cli_statement_record,
                                                   .plan = plan_down,
                                                   .warn = warn,
                                                   .then = tell_reach};
    static const struct cli_statement_form undo = {.name = "takedown",
                                                   .read = cli_statement_record,
                                                   .plan = plan_undo,
                                                   .then = tell_other_covers};
    const bool undoes = cli_args_has(args, "undo");
    struct request request = {.first_lsn = 0};

    if (undoes && cli_args_has(args, "reason")) {
        cli_report("--undo keeps no reason. Leave --reason out.");
        return CLI_USAGE;
    }
    if (undoes && cli_args_has(args, "keep")) {
        cli_report(CLI_KEEP_WITH_UNDO);
        return CLI_USAGE;
    }
    context->signs_as_editor = true;
    return cli_statement_make(context, args, undoes ? &undo : &down, &request);
}

static const struct cli_option options[] = {
    {"reason", "TEXT", "a note that only your desk can read", false, false},
    CLI_KEEP_OPTION,
    {"undo", NULL, "show the record again", false, false},
    CLI_EFFECT_OPTIONS,
    {0}};

const struct cli_command cli_cmd_takedown = {
    .name = "takedown",
    .team = CLI_TEAM_HEEDED,
    .summary = "Keep a check from readers, also at your partners.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "An editor signs a takedown. With a claim, it covers the whole check: "
        "all wordings, also later ones, everything that is said about them, "
        "and your desk's parts of it. A part stays if it also belongs to "
        "another claim, or if you keep it; a terminal asks. A part that is a "
        "draft can't be published meanwhile, unless you keep it. An imported "
        "change "
        "to the check waits. With another record, it covers that record, its "
        "minor edits and the replies to it. A verdict also takes along its "
        "earlier versions with the same reasons. --undo gives back what that "
        "takedown took; with a part's id, only the part.\n\nYour desk's "
        "records leave every reading room that receives the takedown; another "
        "desk's leave only yours. Former partners learn of it from your site. "
        "Anybody can see that there is a takedown, but the reason stays in "
        "your desk. Ledgers that have the text keep it, and pass it to no "
        "other desk. To remove it, use assay retract "
        "--erase." CLI_HELP_REMOVING,
    .example = "assay takedown claim1qqqqqqqq --reason \"It names a minor.\"",
    .run = run};
