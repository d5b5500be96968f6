/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../erasing.h"
#include "../render/stale.h"
#include "../report.h"
#include "../write/covers.h"
#include "../write/statement.h"
#include "../write/targets.h"
#include "protocol/kind_row.h"
#include "store/chain/lineage.h"
#include "store/fact_check/still_replaces.h"
#include "store/fact_check/verdicts.h"
#include "store/fact_check/wordings.h"
#include "store/public/removal.h"
#include "store/refs.h"
#include "store/write/erase_aside.h"
#include "store/write/trial.h"
#include "system/array.h"
#include "web/item_id.h"

#include <stdio.h>
#include <stdlib.h>

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"erase", NULL, "ask all ledgers to remove its text, too", false, false},
    {"all", NULL, "also withdraw the records that belong to it", false, false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct withdrawal {
    struct cli_signer signer;
    struct assay_authority by;
    bool erases;
    bool takes_all;
    bool is_claim;       /* The record that was named. */
    bool takes_evidence; /* A source or a saved page may go. */
    uint64_t last_lsn;   /* Before the retractions. */
    struct cli_targets targets;
    struct assay_id *revived; /* Withdrawn too, but not erased. */
    size_t revived_count;
    struct cli_builder builder;
};

/* Whether the signer's retraction of the record would count. */
static enum cli_exit check_allowed(struct store_view *view,
                                   struct withdrawal *withdrawal)
{
    const struct assay_id *id = &withdrawal->targets.named;
    struct store_row row;
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    enum cli_exit exit_code = cli_builder_target(view, id, &row, &author);

    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_signer(view, &withdrawal->signer, &by);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    uint64_t kind = row.record.payload.kind;
    if (!assay_kind_replies_to(ASSAY_KIND_RETRACT, kind)) {
        cli_report("records of the kind \"%s\" cannot be withdrawn.",
                   assay_kind_name(kind));
        return CLI_REFUSED;
    }
    if (!assay_validity_may_retract(by, &row.record, author)) {
        cli_report("only its author or an editor of the same team can withdraw "
                   "this record.");
        return CLI_REFUSED;
    }
    withdrawal->by = *by;
    withdrawal->is_claim = kind == ASSAY_KIND_CLAIM;
    withdrawal->takes_evidence = withdrawal->takes_all ||
                                 kind == ASSAY_KIND_SOURCE ||
                                 kind == ASSAY_KIND_CAPTURE;
    withdrawal->last_lsn = store_view_last_lsn(view);
    return CLI_DONE;
}

/* Whether a retraction that counts asks to erase the record. */
static bool was_asked(struct store_view *view, const struct store_item *target)
{
    struct store_row row;
    struct store_item item;
    uint64_t lsn = 0;

    while (store_refs_next(view, &target->id, ASSAY_KIND_RETRACT, &lsn, &row) ==
           ASSAY_OK) {
        const struct assay_id *erased =
            assay_record_about(&row.record, ASSAY_REL_ERASES);

        if (erased != NULL && assay_id_equal(erased, &target->id) &&
            store_item_fill(view, &row, false, &item) == ASSAY_OK &&
            item.validity.state == ASSAY_STANDS &&
            assay_validity_may_retract(item.validity.authority,
                                       &target->row->record,
                                       target->validity.authority)) {
            return true;
        }
    }
    return false;
}

/* A retraction is final: a second one says nothing new, unless it asks for the
 * erasure that none did before. A sign-off goes along only to lose its remark.
 */
static bool applies(const void *context, struct store_view *view,
                    const struct store_item *item)
{
    const struct withdrawal *withdrawal = context;
    const struct assay_authority *author = item->validity.authority;

    if (item->row->record.payload.kind == ASSAY_KIND_ENDORSE &&
        !withdrawal->erases &&
        !assay_id_equal(&item->id, &withdrawal->targets.named)) {
        return false;
    }
    return author != NULL &&
           assay_validity_may_retract(&withdrawal->by, &item->row->record,
                                      author) &&
           (!item->is_retracted ||
            (withdrawal->erases && !was_asked(view, item)));
}

static enum cli_exit say_withdrawn(struct store_view *view,
                                   const struct assay_id *id)
{
    struct store_row row;
    struct store_item item;
    char text[ASSAY_ID_TEXT_MAX];
    char by_text[ASSAY_ID_TEXT_MAX];
    enum assay_err err = store_item_find(view, id, &row, &item);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the record", err, NULL);
    }
    web_item_id(&item, 0, text);
    fmt_id_short(ASSAY_ID_RECORD, item.retracted_by.hash, 0, by_text);
    cli_report("%s was already withdrawn, by %s. Nothing was saved.", text,
               by_text);
    return CLI_NO;
}

/* A verdict that was corrected must not count again because its correction,
 * which was replaced in turn, is withdrawn. */
static enum cli_exit add_revived(struct cli_context *context,
                                 struct store_view *view,
                                 struct withdrawal *withdrawal)
{
    struct store_lsn_set revived = {0};
    struct store_item item;
    struct store_row row;
    enum assay_err err =
        store_lsn_set_init(&revived, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err =
            store_verdicts_revived(view, &withdrawal->targets.named, &revived);
    }
    for (size_t i = 0; err == ASSAY_OK && i < revived.count; i++) {
        err = store_view_by_lsn(view, revived.list[i], &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, false, &item);
        }
        if (err == ASSAY_OK && applies(withdrawal, view, &item)) {
            err = SYSTEM_ARRAY_PUSH(withdrawal->revived,
                                    withdrawal->revived_count, &item.id);
        }
    }
    store_lsn_set_clear(&revived);
    return cli_context_err(context, err);
}

static enum cli_exit aim(struct cli_context *context, const char *text,
                         struct withdrawal *withdrawal)
{
    struct cli_targets *targets = &withdrawal->targets;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, text, 0, &targets->named);
    }
    if (code == CLI_DONE) {
        code = check_allowed(view, withdrawal);
    }
    if (code == CLI_DONE) {
        code = cli_targets_find(context, targets, view, withdrawal->takes_all);
    }
    if (code == CLI_DONE && targets->count == 0) {
        code = say_withdrawn(view, &targets->named);
    }
    if (code == CLI_DONE && !withdrawal->takes_all) {
        code = add_revived(context, view, withdrawal);
    }
    store_view_end(view);
    if (code == CLI_NO) {
        cli_cover_tell_copy(context, &targets->named);
    }
    return code;
}

static enum cli_exit draft_one(struct withdrawal *withdrawal,
                               struct store_batch *batch,
                               const struct assay_id *id, const char *reason,
                               bool erases)
{
    struct cli_builder *builder = &withdrawal->builder;
    const enum cli_exit code = cli_builder_retraction(
        builder, store_batch_view(batch), id, reason, erases);

    return code == CLI_DONE ? cli_builder_end(builder) : code;
}

/* Adds what the retraction in the builder says about the rest of the check. */
static enum assay_err mark(struct withdrawal *withdrawal,
                           struct store_view *view, bool is_first)
{
    struct store_draft *retraction = &withdrawal->builder.store;
    const enum assay_err err = store_still_replaces_mark(
        view, &withdrawal->by, withdrawal->takes_all && withdrawal->is_claim,
        retraction);

    return err == ASSAY_OK && is_first && withdrawal->takes_all
               ? store_removal_mark(view, &withdrawal->by,
                                    &withdrawal->targets.named, retraction)
               : err;
}

static enum cli_exit foretell_stale(struct cli_context *context,
                                    const struct withdrawal *withdrawal,
                                    struct store_batch *batch)
{
    struct store_trial trial;
    const enum assay_err err = store_trial_begin(batch, &trial);

    if (err == ASSAY_OK) {
        cli_stale_name(context, trial.after, &withdrawal->by.team,
                       withdrawal->last_lsn);
    }
    store_trial_end(&trial);
    return cli_context_err(context, err);
}

static bool leads(struct store_view *view, const struct assay_id *wording)
{
    struct store_wordings wordings;
    struct store_item item;
    struct store_row row;

    return store_item_find(view, wording, &row, &item) == ASSAY_OK &&
           store_item_is_live(&item) && !item.is_waiting &&
           store_wordings_find(view, wording, STORE_FOR_PUBLIC, &wordings) ==
               ASSAY_OK &&
           assay_id_equal(&wordings.current, wording);
}

/* The view has the retraction. The earlier words may have had a name. */
static enum assay_err tell_of_earlier(struct store_view *view,
                                      const struct assay_id *claim)
{
    struct store_lineage earlier;
    char text[ASSAY_ID_TEXT_MAX];
    const enum assay_err err =
        store_lineage_find(view, claim, STORE_EARLIER, &earlier);

    for (size_t i = 1; i < earlier.count; i++) {
        if (earlier.entries[i].from_index == 0 &&
            leads(view, &earlier.entries[i].id)) {
            fmt_id_short(ASSAY_ID_CLAIM, earlier.entries[i].id.hash, 0, text);
            cli_note(
                "This undoes a rewording, so readers get the earlier wording "
                "%s again. To withdraw the whole check, use --all.",
                text);
        }
    }
    store_lineage_clear(&earlier);
    return err;
}

/* Writes all retractions or none, and prints the id of the first. */
static enum cli_exit write_all(struct cli_context *context,
                               struct withdrawal *withdrawal,
                               const char *reason)
{
    const struct cli_targets *targets = &withdrawal->targets;
    struct store_batch *batch = NULL;
    char first[ASSAY_ID_TEXT_MAX] = "";
    struct assay_id id;
    enum cli_exit code = cli_context_batch(context, &batch);

    for (size_t i = 0;
         code == CLI_DONE && i < targets->count + withdrawal->revived_count;
         i++) {
        code = i < targets->count
                   ? draft_one(withdrawal, batch, &targets->ids[i], reason,
                               withdrawal->erases)
                   : draft_one(withdrawal, batch,
                               &withdrawal->revived[i - targets->count],
                               "A later verdict has replaced it.", false);
        if (code == CLI_DONE) {
            code = cli_context_err(
                context, mark(withdrawal, store_batch_view(batch), i == 0));
        }
        if (code == CLI_DONE) {
            code = cli_signer_put(context, batch, &withdrawal->signer,
                                  &withdrawal->builder.store, &id);
        }
        if (code == CLI_DONE && i == 0) {
            assay_id_format(ASSAY_ID_RECORD, id.hash, first);
        }
    }
    if (code == CLI_DONE && withdrawal->takes_evidence &&
        context->effect.is_dry_run) {
        code = foretell_stale(context, withdrawal, batch);
    }
    if (code == CLI_DONE && withdrawal->is_claim && !withdrawal->takes_all &&
        context->effect.agreed == NULL) {
        code = cli_context_err(
            context, tell_of_earlier(store_batch_view(batch), &targets->named));
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    (void)printf("%s\n", first);
    (void)fflush(stdout);
    return CLI_DONE;
}

static void tell(struct cli_context *context, const char *text,
                 struct withdrawal *withdrawal)
{
    const bool is_aside =
        store_erase_aside_has(context->ledger, &withdrawal->targets.ids[0]);
    struct store_view *view = NULL;

    if (withdrawal->takes_evidence && context->effect.agreed == NULL &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK) {
        cli_stale_name(context, view, &withdrawal->by.team,
                       withdrawal->last_lsn);
        store_view_end(view);
    }
    if (withdrawal->takes_all && withdrawal->by.role != ASSAY_ROLE_EDITOR) {
        cli_note("Only your own records were withdrawn. An editor can withdraw "
                 "those of your colleagues.");
    }
    if (withdrawal->erases) {
        cli_erasing_warn(context);
    }
    if (withdrawal->erases && is_aside) {
        cli_note("Your team's own ledgers keep a hidden copy of the text for "
                 "seven days, in case a stolen key erased it. To delete it "
                 "here now: assay erase %s%s",
                 text, withdrawal->takes_all ? " --all" : "");
    }
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct cli_text reason = {.option = "reason",
                              .hint = "Say why the record is withdrawn."};
    struct withdrawal withdrawal = {
        .erases = cli_args_has(args, "erase"),
        .takes_all = cli_args_has(args, "all"),
        .targets = {.applies = applies, .context = &withdrawal}};
    enum cli_exit code = cli_signer_choose(context, false, &withdrawal.signer);

    if (code == CLI_DONE) {
        code = aim(context, text, &withdrawal);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &withdrawal.signer, args, &reason);
    }
    if (code == CLI_DONE) {
        code = write_all(context, &withdrawal, reason.value);
    }
    code = cli_input_text_end(&reason, code);
    if (code == CLI_DONE) {
        tell(context, text, &withdrawal);
    }
    cli_signer_clear(&withdrawal.signer);
    free(withdrawal.targets.ids);
    free(withdrawal.revived);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    return cli_whole_run(context, args, CLI_IMPORT_RETRACT, run_one);
}

const struct cli_command cli_cmd_retract = {
    .name = "retract",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Withdraw a record of your team.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The record stays, marked as retracted. Its author and the team's "
        "editors can withdraw it. With --erase, its text is removed here, and "
        "other ledgers are asked to do the same. The saved copy of a page is "
        "deleted, too, unless another capture uses it.\n\n--all also withdraws "
        "what belongs to it: a claim's other wordings, your team's verdicts, "
        "sign-offs and answers, and the sources and saved pages that nothing "
        "else uses. If an editor does so, a colleague's edit that arrives "
        "later waits for an editor (see assay room list). The command shows "
        "what changes for readers, and what stays. With the id of an import, "
        "the command withdraws all its checks; --all then adds their later "
        "wordings and corrections.",
    .example = "assay retract claim1qqqqqqqq --reason \"Entered twice.\"",
    .run = run};
