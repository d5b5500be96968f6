/* SPDX-License-Identifier: Apache-2.0 */
#include "statement.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "choices.h"
#include "confirm.h"
#include "formats/text/display.h"
#include "input.h"
#include "schedules.h"
#include "session.h"
#include "store/acts/admit.h"
#include "store/acts/publish.h"

#include "present/item_id.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

#include <stdlib.h>

#define NOT_WRITTEN "(not written yet)"

/* Says of what the record speaks about whether it was taken back: that may be
 * meant, and is easily overlooked. */
static void tell_state(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;
    struct store_item item;
    char text[ASSAY_ID_TEXT_MAX];

    /* A corrected claim may keep a capture that is not here. */
    if (store_item_find(view, id, &row, &item) != ASSAY_OK) {
        return;
    }
    present_item_id(&item, 0, text);
    if (item.is_retracted) {
        cli_note("%s was withdrawn. See: assay show %s", text, text);
    } else if (item.body == STORE_BODY_ERASED) {
        cli_note("the text of %s was erased here. See: assay show %s", text,
                 text);
    }
}

enum cli_exit cli_statement_text(const struct cli_context *context,
                                 const struct cli_args *args,
                                 struct cli_text *text)
{
    if (!context->effect.is_dry_run || cli_input_is_given(args, text)) {
        return cli_input_text(args, text);
    }
    text->value = strdup(NOT_WRITTEN);
    return text->value != NULL ? CLI_DONE
                               : cli_report_err("memory", ASSAY_E_NOMEM, NULL);
}

enum cli_exit cli_statement_read(struct cli_context *context,
                                 struct cli_signer *signer,
                                 const struct cli_args *args,
                                 struct cli_text *text)
{
    bool is_given = cli_input_is_given(args, text);
    enum cli_exit exit_code = CLI_DONE;

    if (is_given) {
        exit_code = cli_input_text(args, text);
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_signer_unlock(context, signer);
    }
    if (exit_code == CLI_DONE && !is_given) {
        exit_code = cli_statement_text(context, args, text);
    }
    return exit_code;
}

/* One run of the planner. */
struct attempt {
    const struct cli_statement_form *form;
    struct store_act act;
    bool has_warned;
    enum assay_id_type type; /* Of the outcome's id. */
};

static void warn(struct cli_statement *statement, struct attempt *attempt,
                 const struct assay_payload *payload)
{
    struct store_view *view = store_act_view(&attempt->act);
    const bool takes_back = payload->kind == ASSAY_KIND_RETRACT ||
                            payload->kind == ASSAY_KIND_PUBLISH;

    for (size_t i = 0; !takes_back && i < payload->about_count; i++) {
        if (!assay_holding_is_relation(payload->about[i].relation) &&
            payload->about[i].relation != ASSAY_REL_SUPERSEDES &&
            payload->about[i].relation != ASSAY_REL_EDIT_OF) {
            tell_state(view, &payload->about[i].id);
        }
    }
    if (attempt->form->warn != NULL) {
        attempt->form->warn(statement, &attempt->act);
    }
    attempt->has_warned = true;
}

static enum cli_exit tell_of_repeat(const struct assay_record *record)
{
    char text[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_RECORD, record->id.hash, 0, text);
    if (assay_record_about(record, ASSAY_REL_REVIEWS) != NULL) {
        cli_report("that verdict is already under review. Nothing was saved.");
    } else {
        cli_report("%s says this already. Nothing was saved.", text);
    }
    return CLI_NO;
}

static enum cli_exit plan(struct cli_statement *statement,
                          struct attempt *attempt, struct store_batch *batch,
                          const char *text)
{
    struct store_act *act = &attempt->act;
    struct store_row row = {0};

    cli_act_begin(statement->context, batch, &statement->signer, act);
    if (act->err == ASSAY_OK) {
        attempt->form->plan(statement, act, assay_bytes_of(text));
        store_act_settle_schedules(act);
    }
    if (act->err == ASSAY_OK) {
        act->err =
            store_view_by_id(store_act_view(act), &act->outcome.id, &row);
    }
    const bool publishes = act->outcome.released_count > 0;
    enum cli_exit code =
        cli_act_check(statement->context, act, attempt->form->name);

    if (code == CLI_DONE) {
        code = cli_choices_guard(statement->context, act, act->begin_lsn);
    }
    if (act->err != ASSAY_OK || code != CLI_DONE) {
        return code;
    }
    if (act->outcome.is_repeat) {
        return tell_of_repeat(&row.record);
    }
    attempt->type = assay_id_type_of_kind(row.record.payload.kind);
    const uint64_t earlier_s = cli_schedules_earlier_hour(act);

    if (!attempt->has_warned) {
        if (earlier_s != 0 && publishes &&
            statement->context->effect.agreed == NULL) {
            cli_schedules_warn(earlier_s);
        }
        warn(statement, attempt, &row.record.payload);
    }
    return CLI_DONE;
}

struct choosing {
    struct cli_statement *statement;
    const struct cli_statement_form *form;
};

static void plan_in_silence(const struct choosing *choosing,
                            struct store_batch *batch, struct store_act *act)
{
    struct cli_statement *statement = choosing->statement;

    cli_act_begin(statement->context, batch, &statement->signer, act);
    if (act->err == ASSAY_OK) {
        choosing->form->plan(statement, act, assay_bytes_of(NOT_WRITTEN));
        store_act_settle_schedules(act);
    }
}

static void plan_choices(void *request, struct store_batch *batch)
{
    plan_in_silence(request, batch, &(struct store_act){});
}

/* No schedule is signed unless the server that has to publish it answers. An
 * edit may keep an hour that the command doesn't name. */
static enum cli_exit reach_server(const struct choosing *choosing,
                                  bool *schedules_out)
{
    struct cli_statement *statement = choosing->statement;
    struct cli_context *context = statement->context;
    struct store_act act = {.at_s = context->publishing.at_s};
    struct store_batch *batch = nullptr;
    enum cli_exit code = CLI_DONE;

    if (act.at_s == 0 && choosing->form->keeps_hour) {
        code = cli_context_batch(context, &batch);
    }
    if (batch != nullptr) {
        plan_in_silence(choosing, batch, &act);
        store_batch_abort(batch);
    }
    *schedules_out = act.at_s != 0;
    return code == CLI_DONE && *schedules_out
               ? cli_schedules_reach(context, statement->args,
                                     &statement->signer.team)
               : code;
}

/* Finds a refusal before a person is asked for anything. */
static enum cli_exit try_first(struct cli_statement *statement,
                               struct attempt *attempt, const char *text)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(statement->context, &batch);

    if (code == CLI_DONE) {
        code = plan(statement, attempt, batch, text);
    }
    store_batch_abort(batch);
    return code;
}

/* The request names a quoted post, so that is signed first. */
static enum cli_exit sign(struct cli_statement *statement,
                          struct attempt *attempt, const char *text)
{
    struct cli_context *context = statement->context;
    const struct store_outcome *outcome = &attempt->act.outcome;
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE && !attempt->form->removes) {
        cli_act_begin(context, batch, &statement->signer, &attempt->act);
        store_act_keep_byline(&attempt->act);
        code = cli_context_err(context, attempt->act.err);
    }
    if (code == CLI_DONE && statement->new_post != NULL) {
        statement->new_post->capture = statement->thread;
        code = cli_post_put(context, batch, &statement->signer,
                            &statement->post, &statement->new_post->capture);
    }
    attempt->act.batch = batch;
    attempt->act.view = NULL;
    if (code == CLI_DONE) {
        code = plan(statement, attempt, batch, text);
    }
    code = cli_act_end(context, &attempt->act, code);
    if (context->session != NULL) {
        context->session->last = outcome->id;
    } else if (code == CLI_DONE && attempt->act.schedule_lsn != 0 &&
               cli_args_has(statement->args, "at")) {
        cli_print_id(ASSAY_ID_RECORD, outcome->schedule.hash);
    } else if (code == CLI_DONE) {
        cli_print_id(attempt->type, outcome->id.hash);
    }
    /* The record is there, whoever reads of it: main() says what became of the
     * output. */
    (void)fflush(stdout);
    return code;
}

/* Only its plan tells that a command without --at has an effect to show. */
static enum cli_exit ask_about_hour(struct cli_statement *statement,
                                    struct attempt *attempt, const char *text)
{
    struct cli_context *context = statement->context;
    const struct cli_publishing before = context->publishing;

    context->effect.is_wanted = true;
    context->effect.is_dry_run = true;
    const enum cli_exit code = sign(statement, attempt, text);

    context->effect.is_dry_run = false;
    context->publishing = before;
    return cli_confirm_agree(context, code);
}

static enum cli_exit read_request(struct cli_statement *statement,
                                  const struct cli_statement_form *form)
{
    enum cli_exit code =
        cli_context_view(statement->context, STORE_NOW, &statement->view);

    if (code == CLI_DONE && form->read != NULL) {
        code = form->read(statement);
    }
    store_view_end(statement->view);
    statement->view = NULL;
    return code;
}

static enum cli_exit make(struct cli_statement *statement,
                          const struct cli_statement_form *form)
{
    struct cli_context *context = statement->context;
    struct cli_text text = {.option = form->option != NULL ? form->option : "",
                            .hint = form->hint};
    struct attempt attempt = {.form = form};
    const char *given = cli_args_value(statement->args, text.option);
    const bool will_type = (given != NULL || text.hint != NULL) &&
                           !cli_input_is_given(statement->args, &text);
    enum cli_exit code = read_request(statement, form);
    const bool publishes = context->publishing.is_asked ||
                           cli_args_has(statement->args, "publish");
    /* Nothing can be published with a post that is not signed yet. */
    const bool may_try = !context->effect.is_dry_run &&
                         !(publishes && statement->new_post != NULL);
    bool schedules = false;

    if (code == CLI_DONE && form->has_choices) {
        code = cli_choices_settle(context, statement->args, plan_choices,
                                  &(struct choosing){statement, form});
    }
    if (code == CLI_DONE && !context->effect.is_dry_run) {
        code = reach_server(&(struct choosing){statement, form}, &schedules);
    }
    if (code == CLI_DONE && may_try &&
        (will_type || statement->signer.key.is_encrypted)) {
        code = try_first(statement, &attempt, will_type ? NOT_WRITTEN : given);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &statement->signer, statement->args,
                                  &text);
    }
    if (code == CLI_DONE && schedules && !context->effect.is_wanted &&
        cli_confirm_asks(statement->args)) {
        code = ask_about_hour(statement, &attempt, text.value);
    }
    if (code == CLI_DONE) {
        code = sign(statement, &attempt, text.value);
    }
    code = cli_input_text_end(&text, code);
    if (form->then != NULL) {
        form->then(statement, &attempt.act.outcome, code);
    }
    return code;
}

static void tell_of_capture(const struct cli_statement *statement)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, statement->saved.hash, 0, id);
    cli_note("The capture stays in the ledger%s. When you try again, give "
             "--capture %s in place of %s.",
             statement->is_saved_public ? ", where partners can get it"
                                        : " as a draft",
             id, cli_args_has(statement->args, "save") ? "--save" : "the file");
}

enum cli_exit cli_statement_make(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct cli_statement_form *form,
                                 void *request)
{
    struct cli_statement *statement = calloc(1, sizeof(*statement));
    enum cli_exit exit_code = CLI_DONE;

    if (statement == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    statement->context = context;
    statement->args = args;
    statement->text_option = form->option;
    statement->request = request;
    if (context->session != NULL) {
        statement->signer = context->session->signer;
    } else {
        exit_code =
            cli_signer_choose(context, form->needs_root, &statement->signer);
    }
    if (exit_code == CLI_DONE && form->prepare != NULL) {
        exit_code = form->prepare(statement);
    }
    if (exit_code == CLI_DONE) {
        exit_code = make(statement, form);
    }
    if (context->session == NULL) {
        if (exit_code != CLI_DONE && statement->has_saved) {
            tell_of_capture(statement);
        }
        cli_signer_clear(&statement->signer);
    }
    assay_buffer_clear(&statement->quoted);
    cli_post_clear(&statement->post);
    free(statement);
    return exit_code;
}

enum cli_exit cli_ids_add(struct cli_ids *ids, const struct assay_id *id)
{
    if (system_array_has_id(ids->items, ids->count, id)) {
        return CLI_DONE;
    }
    if (ids->count == ASSAY_LIST_MAX) {
        cli_report("a record can refer to at most %d others", ASSAY_LIST_MAX);
        return CLI_REFUSED;
    }
    ids->items[ids->count++] = *id;
    return CLI_DONE;
}

enum cli_exit cli_statement_ids(const struct cli_statement *statement,
                                const char *option, enum assay_kind kind,
                                struct cli_ids *ids)
{
    enum cli_exit code = CLI_DONE;
    struct assay_id id;

    for (size_t i = 0;
         code == CLI_DONE && i < cli_args_count(statement->args, option); i++) {
        code = cli_context_record(statement->view,
                                  cli_args_value_at(statement->args, option, i),
                                  (uint64_t)kind, &id);
        if (code == CLI_DONE) {
            code = cli_ids_add(ids, &id);
        }
    }
    return code;
}

enum cli_exit cli_statement_record(struct cli_statement *statement)
{
    return cli_context_record(statement->view,
                              cli_args_positional(statement->args, 0), 0,
                              statement->request);
}
