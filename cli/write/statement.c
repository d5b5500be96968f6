/* SPDX-License-Identifier: Apache-2.0 */
#include "statement.h"

#include "../report.h"
#include "formats/text/display.h"
#include "input.h"

#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "store/refs.h"
#include "web/item_id.h"

#include <stdlib.h>

/* Says of what the record speaks about whether it was taken back: that may be
 * meant, and is easily overlooked. */
static enum cli_exit tell_state(struct store_view *view,
                                const struct assay_id *id)
{
    struct store_row row;
    struct store_item item;
    char text[ASSAY_ID_TEXT_MAX];
    enum assay_err err = store_item_find(view, id, &row, &item);

    if (err != ASSAY_OK) {
        /* A corrected claim may keep a capture that is not here. */
        return err == ASSAY_E_NOT_FOUND
                   ? CLI_DONE
                   : cli_report_err("reading the record", err, NULL);
    }
    web_item_id(&item, 0, text);
    if (item.is_retracted) {
        cli_note("%s was withdrawn. See: assay show %s", text, text);
    } else if (item.body == STORE_BODY_ERASED) {
        cli_note("the text of %s was erased here. See: assay show %s", text,
                 text);
    }
    return CLI_DONE;
}

/* Whether a record speaks about the same others, in the same way. */
static bool is_about_same(const struct assay_record *record,
                          const struct store_draft *draft)
{
    size_t count = 0;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        count += !assay_holding_is_relation(record->payload.about[i].relation);
    }
    bool is_same = count == draft->about_count;
    for (size_t i = 0; is_same && i < draft->about_count; i++) {
        const struct assay_id *id =
            assay_record_about(record, draft->about[i].relation);

        is_same = id != NULL && assay_id_equal(id, &draft->about[i].id);
    }
    return is_same;
}

/* Whether a record counts as much as what that person would say now, and has
 * that note; any where none is given. */
static bool is_said_by(const struct store_item *item,
                       const struct assay_authority *by,
                       struct assay_bytes note)
{
    const struct assay_record *record = &item->row->record;
    const struct assay_authority *author = item->validity.authority;
    struct assay_note said = {ASSAY_BYTES_NONE};

    if (item->validity.state != ASSAY_STANDS || item->is_retracted ||
        author == NULL || author->role != by->role ||
        !assay_validity_same_person(author, by) ||
        (record->body.data != NULL &&
         assay_note_read(record->payload.kind, record->body, &said, NULL) !=
             ASSAY_OK)) {
        return false;
    }
    return note.data == NULL || assay_bytes_equal(said.text, note);
}

/* Finds a record that says it already; ASSAY_E_NOT_FOUND. */
static enum assay_err find_said(const struct cli_statement *statement,
                                const struct assay_authority *by,
                                struct assay_bytes note,
                                struct assay_id *id_out)
{
    const struct store_draft *draft = &statement->builder.store;
    struct store_row row;
    struct store_item item;
    uint64_t lsn = 0;
    bool is_found = false;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !is_found) {
        err = store_refs_next(statement->view, &draft->about[0].id,
                              (uint64_t)draft->kind, &lsn, &row);
        if (err == ASSAY_OK && is_about_same(&row.record, draft)) {
            err = store_item_fill(statement->view, &row, false, &item);
            is_found = err == ASSAY_OK && is_said_by(&item, by, note);
        }
    }
    if (is_found) {
        *id_out = row.record.id;
    }
    return err;
}

static enum cli_exit check_new(const struct cli_statement *statement,
                               const struct cli_statement_form *form)
{
    const struct assay_bytes note =
        assay_bytes_of(cli_args_value(statement->args, form->option));
    const struct assay_authority *by = NULL;
    struct assay_id id;
    char text[ASSAY_ID_TEXT_MAX];
    enum assay_err err;
    enum cli_exit exit_code =
        cli_builder_signer(statement->view, &statement->signer, &by);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    err = find_said(statement, by, note, &id);
    if (err == ASSAY_E_NOT_FOUND) {
        return CLI_DONE;
    }
    if (err != ASSAY_OK) {
        return cli_report_err("reading earlier records", err, NULL);
    }
    fmt_id_short(ASSAY_ID_RECORD, id.hash, 0, text);
    cli_report("%s says this already. Nothing was saved.", text);
    return CLI_NO;
}

static enum cli_exit aim(struct cli_statement *statement,
                         const struct cli_statement_form *form)
{
    const struct store_draft *draft = &statement->builder.store;
    enum cli_exit exit_code = CLI_DONE;

    if (form->aim == NULL) {
        return CLI_DONE;
    }
    exit_code =
        cli_context_view(statement->context, STORE_NOW, &statement->view);
    if (exit_code == CLI_DONE) {
        exit_code = form->aim(statement);
    }
    if (exit_code == CLI_DONE && form->is_once) {
        exit_code = check_new(statement, form);
    }
    for (size_t i = 0; exit_code == CLI_DONE && i < draft->about_count &&
                       form->kind != ASSAY_KIND_RETRACT;
         i++) {
        exit_code = tell_state(statement->view, &draft->about[i].id);
    }
    store_view_end(statement->view);
    statement->view = NULL;
    return exit_code;
}

enum cli_exit cli_statement_text(const struct cli_context *context,
                                 const struct cli_args *args,
                                 struct cli_text *text)
{
    if (!context->effect.is_dry_run || cli_input_is_given(args, text)) {
        return cli_input_text(args, text);
    }
    text->value = strdup("(not written yet)");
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

static void write_body(struct cli_statement *statement,
                       const struct cli_statement_form *form, const char *text)
{
    const struct assay_note note = {.text = assay_bytes_of(text)};

    if (form->write != NULL) {
        form->write(statement, text);
    } else {
        assay_note_write(&note, statement->builder.salt,
                         &statement->builder.writer);
    }
}

enum cli_exit cli_statement_put_post(struct cli_statement *statement,
                                     struct store_batch *batch)
{
    struct cli_builder *builder = &statement->builder;
    struct assay_id *named = &statement->new_post->capture;
    struct assay_id id = statement->thread;
    const enum cli_exit code = cli_post_put(
        statement->context, batch, &statement->signer, &statement->post, &id);

    for (size_t i = 0; i < builder->store.about_count; i++) {
        if (assay_id_equal(&builder->store.about[i].id, named)) {
            builder->store.about[i].id = id;
        }
    }
    *named = id;
    return code;
}

/* The body names a quoted post, so it is written after that is signed. */
static enum cli_exit store(struct cli_statement *statement,
                           const struct cli_statement_form *form,
                           const char *text)
{
    struct store_batch *batch = NULL;
    struct assay_id id;
    enum cli_exit exit_code = cli_context_batch(statement->context, &batch);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    const uint64_t lsn = store_view_last_lsn(store_batch_view(batch));

    if (statement->new_post != NULL) {
        exit_code = cli_statement_put_post(statement, batch);
    }
    if (exit_code == CLI_DONE) {
        write_body(statement, form, text);
        exit_code = cli_builder_end(&statement->builder);
    }
    if (exit_code != CLI_DONE) {
        store_batch_abort(batch);
        return exit_code;
    }
    exit_code = cli_signer_write_last(statement->context, batch, lsn,
                                      &statement->signer,
                                      &statement->builder.store, &id);
    if (exit_code == CLI_DONE && form->then != NULL) {
        form->then(statement->context, &id);
    }
    return exit_code;
}

static enum cli_exit make(struct cli_statement *statement,
                          const struct cli_statement_form *form)
{
    struct cli_text text = {.option = form->option, .hint = form->hint};
    enum cli_exit exit_code = aim(statement, form);

    if (exit_code == CLI_DONE && form->save != NULL) {
        exit_code = cli_signer_unlock(statement->context, &statement->signer);
        return exit_code == CLI_DONE ? form->save(statement) : exit_code;
    }
    if (exit_code == CLI_DONE) {
        exit_code = cli_statement_read(statement->context, &statement->signer,
                                       statement->args, &text);
    }
    if (exit_code == CLI_DONE) {
        exit_code = store(statement, form, text.value);
    }
    return cli_input_text_end(&text, exit_code);
}

static void tell_of_saved_page(const struct cli_statement *statement)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, statement->saved.hash, 0, id);
    cli_note("The saved page stays in the ledger%s. When you try again, give "
             "--capture %s in place of %s.",
             statement->signer.does_team_hold ? " as a draft"
                                              : ", where partners can get it",
             id, cli_args_has(statement->args, "save") ? "--save" : "the file");
}

enum cli_exit cli_statement_make(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct cli_statement_form *form,
                                 void *said)
{
    struct cli_statement *statement = calloc(1, sizeof(*statement));
    enum cli_exit exit_code;

    if (statement == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    statement->context = context;
    statement->args = args;
    statement->text_option = form->option;
    statement->said = said;
    cli_builder_begin(&statement->builder, form->kind);
    exit_code =
        cli_signer_choose(context, form->needs_root, &statement->signer);
    if (exit_code == CLI_DONE && form->prepare != NULL) {
        exit_code = form->prepare(statement);
    }
    if (exit_code == CLI_DONE) {
        exit_code = make(statement, form);
    }
    if (exit_code != CLI_DONE && statement->has_saved) {
        tell_of_saved_page(statement);
    }
    cli_signer_clear(&statement->signer);
    assay_buffer_clear(&statement->quoted);
    cli_post_clear(&statement->post);
    free(statement);
    return exit_code;
}
