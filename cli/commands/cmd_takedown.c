/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/covers.h"
#include "../write/retractions.h"
#include "../write/statement.h"
#include "../write/team.h"
#include "formats/text/display.h"
#include "store/chain/lineage.h"
#include "store/fact_check/wordings.h"
#include "store/public/cover.h"
#include "workflow/takedown_reason.h"

#include <stdlib.h>

struct request {
    struct cli_context *context;
    const char *text; /* The record, as it was typed. */
    struct cli_signer signer;
    struct assay_id id;
    struct cli_retractions undoing;
};

/* A draft wording stands for the one that readers have. */
static enum cli_exit aim_down(struct request *request, struct store_view *view)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(view, &request->id, &row, &item);

    if (err == ASSAY_OK && !store_takedown_fits(row.record.payload.kind)) {
        cli_report("records of the kind \"%s\" cannot be taken down. Name a "
                   "claim, or a part of its check.",
                   assay_kind_name(row.record.payload.kind));
        return CLI_REFUSED;
    }
    if (err == ASSAY_OK && item.is_waiting) {
        err = store_wordings_public(view, &item.id, &request->id);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s is a draft, so nothing was taken down. If it is "
                   "scheduled, it will still be published. To discard it and "
                   "cancel the scheduled publication: assay retract %s --all",
                   request->text, request->text);
        return CLI_REFUSED;
    }
    if (err == ASSAY_OK &&
        cli_cover_is_taken_down(request->context, view, &request->signer.team,
                                &request->id)) {
        cli_note("It was taken down already, so another takedown changes "
                 "nothing for your readers. See: assay room list");
    }
    return cli_context_err(request->context, err);
}

static enum assay_err find_takedowns(struct request *request,
                                     struct store_view *view)
{
    struct store_takedown takedown = {0};
    struct store_lineage lineage;
    struct assay_id published;

    if (store_wordings_public(view, &request->id, &published) == ASSAY_OK) {
        request->id = published;
    }
    enum assay_err err =
        store_lineage_find(view, &request->id, STORE_ALL_WORDINGS, &lineage);

    while (err == ASSAY_OK &&
           (err = store_takedown_next(view, NULL, &takedown)) == ASSAY_OK) {
        if (assay_id_equal(&takedown.team, &request->signer.team) &&
            (store_lineage_has(&lineage, &takedown.on) ||
             assay_id_equal(&takedown.id, &request->id))) {
            err = cli_retractions_add(&request->undoing, &takedown.id);
        }
    }
    store_lineage_clear(&lineage);
    return assay_allow_not_found(err);
}

static enum cli_exit aim(struct request *request, bool undoes)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(request->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, request->text, 0, &request->id);
    }
    if (code == CLI_DONE && undoes) {
        code = cli_context_err(request->context, find_takedowns(request, view));
    } else if (code == CLI_DONE) {
        code = aim_down(request, view);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit put_reason(struct request *request,
                                struct store_batch *batch,
                                const struct assay_id *takedown,
                                struct assay_bytes reason)
{
    struct store_draft note = {
        .kind = ASSAY_KIND_NOTE,
        .about = {{ASSAY_REL_ON, *takedown},
                  {ASSAY_REL_HELD_FOR, request->signer.team}},
        .about_count = 2};
    char *text = workflow_takedown_note(reason);
    struct assay_id id;
    const enum cli_exit code =
        text == NULL ? cli_context_err(request->context, ASSAY_E_NOMEM)
                     : cli_team_put_note(request->context, batch,
                                         &request->signer, &note, text, &id);

    free(text);
    return code;
}

static enum cli_exit write_takedown(struct request *request,
                                    struct assay_bytes reason)
{
    struct cli_context *context = request->context;
    struct store_draft takedown = {.kind = ASSAY_KIND_TAKEDOWN,
                                   .about = {{ASSAY_REL_ON, request->id}},
                                   .about_count = 1};
    struct store_batch *batch = NULL;
    struct assay_id id = {{0}};
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE) {
        code = cli_team_put_note(context, batch, &request->signer, &takedown,
                                 NULL, &id);
    }
    if (code == CLI_DONE && reason.len > 0) {
        code = put_reason(request, batch, &id, reason);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_RECORD, id.hash);
    }
    return code;
}

static enum cli_exit take_down(struct request *request,
                               const struct cli_args *args)
{
    struct cli_text reason = {.option = "reason"};
    enum cli_exit code =
        cli_statement_read(request->context, &request->signer, args, &reason);

    if (code == CLI_DONE) {
        code = write_takedown(request, assay_bytes_of(reason.value));
    }
    if (code == CLI_DONE) {
        cli_note("Former partners and nodes of version 0.2.0 may go on showing "
                 "it; ask them to hide it. Other ledgers keep the text; to "
                 "remove it, see: assay help "
                 "retract. If you serve static files, write them again with "
                 "assay site.");
    }
    return cli_input_text_end(&reason, code);
}

static void tell_other_covers(const struct request *request)
{
    struct store_visibility room = {.ledger = request->context->ledger,
                                    .team = &request->signer.team};
    struct store_cover cover = {0};
    struct store_row named;
    char id[ASSAY_ID_TEXT_MAX];

    if (cli_context_view(request->context, STORE_NOW, &room.view) == CLI_DONE) {
        (void)store_cover_find_id(&room, &request->id, &cover);
    }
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

static enum cli_exit show_again(struct request *request)
{
    enum cli_exit code = CLI_NO;

    if (request->undoing.count == 0) {
        cli_report("your desk has no takedown of %s. Nothing was saved.",
                   request->text);
    } else {
        code = cli_retractions_write(request->context, &request->signer,
                                     &request->undoing);
    }
    if (code == CLI_DONE || code == CLI_NO) {
        tell_other_covers(request);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool undoes = cli_args_has(args, "undo");
    struct request request = {.context = context,
                              .text = cli_args_positional(args, 0),
                              .undoing.reason = "Shown again."};

    if (undoes && cli_args_has(args, "reason")) {
        cli_report("--undo keeps no reason. Leave --reason out.");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_signer_choose(context, false, &request.signer);

    if (code == CLI_DONE && request.signer.role != ASSAY_ROLE_EDITOR) {
        cli_report("only an editor can take a record down or show it again. "
                   "Ask an editor of your desk.");
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE) {
        code = aim(&request, undoes);
    }
    if (code == CLI_DONE) {
        code = undoes ? show_again(&request) : take_down(&request, args);
    }
    cli_signer_clear(&request.signer);
    return code;
}

static const struct cli_option options[] = {
    {"reason", "TEXT", "a note that only your desk can read", false, false},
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
        "all wordings, also later ones, and everything that is said about "
        "them. Later imports skip the check's article. With another record, it "
        "covers that record and the replies to it.\n\nYour desk's records "
        "leave every reading room that receives the takedown; another desk's "
        "leave only yours. It is not sent to former partners. Anybody can see "
        "that there is a takedown, but the reason stays in your desk. Ledgers "
        "keep the text. To remove it, use assay retract --erase.",
    .example = "assay takedown claim1qqqqqqqq --reason \"It names a minor.\"",
    .run = run};
