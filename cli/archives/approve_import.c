/* SPDX-License-Identifier: Apache-2.0 */
#include "approve_import.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "../terminal/progress.h"
#include "formats/text/display.h"
#include "store/acts/publish.h"
#include "system/array.h"
#include "workflow/publish/gone_articles.h"
#include "workflow/publish/publish_import.h"

static bool make_plan(struct cli_batch_signer *writer,
                      const struct assay_id *import, struct store_release *plan,
                      struct assay_buffer *to_approve)
{
    const struct assay_authority *by = NULL;

    if (writer->code != CLI_DONE) {
        return false;
    }
    struct store_view *view = store_batch_view(writer->batch);
    writer->code = cli_builder_signer(view, writer->signer, &by);
    if (writer->code == CLI_DONE &&
        cli_batch_ok(writer,
                     publish_import(view, by, import, plan, to_approve)) &&
        plan->reason == STORE_REFUSAL_TEXT_MISSING) {
        cli_report("the texts of this import haven't all reached this ledger. "
                   "If this ledger isn't a desk node yet, run \"assay "
                   "desk add\". Then: assay sync");
        writer->code = CLI_REFUSED;
    }
    return writer->code == CLI_DONE;
}

static enum assay_err name_gone(const struct cli_context *context,
                                const struct publish_gone_article *article)
{
    struct assay_buffer command = {0};
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(assay_id_type_of_kind(article->kind), article->check.hash, 0,
                 id);
    if (article->url.len > 0) {
        cli_note("The article %.*s is gone from the website, so its check is "
                 "left out. To withdraw it:",
                 (int)article->url.len, (const char *)article->url.data);
    } else {
        cli_note("The source of %s has withdrawn that check, so it is left "
                 "out. To withdraw it here, too:",
                 id);
    }
    cli_shell_begin(&command, context->ledger_option);
    cli_shell_add(&command, " retract ", assay_bytes_of(id));
    cli_shell_add(&command, " --reason ",
                  assay_bytes_of("Its article is gone."));
    cli_shell_add(&command, " --as ", assay_bytes_of(context->as_option));
    cli_shell_add(&command, " --team ", assay_bytes_of(context->team_option));
    return cli_shell_print(&command);
}

enum cli_exit cli_import_name_gone(struct cli_context *context,
                                   const struct assay_id *import)
{
    struct assay_buffer gone = {0};
    struct store_view *view = NULL;
    const enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err =
        publish_gone_articles(context->ledger, view, import, &gone);
    const struct publish_gone_article *list = system_array_items(&gone);

    for (size_t i = 0; err == ASSAY_OK && i < gone.len / sizeof(*list); i++) {
        err = name_gone(context, &list[i]);
        context->effect.has_shown = true;
    }
    store_view_end(view);
    assay_buffer_clear(&gone);
    return cli_context_err(context, err);
}

void cli_import_approve(struct cli_batch_signer *writer,
                        const struct assay_id *import, const char *note)
{
    struct store_release plan = {0};
    struct assay_buffer list = {0};
    struct cli_progress progress;
    const size_t count = make_plan(writer, import, &plan, &list)
                             ? list.len / sizeof(*import)
                             : 0;
    const struct assay_id *verdicts = (const void *)list.data;

    cli_progress_begin(&progress);
    for (size_t i = 0; i < count && writer->code == CLI_DONE; i++) {
        cli_batch_note(writer, ASSAY_KIND_ENDORSE, &verdicts[count - 1 - i],
                       note);
        (void)cli_batch_sign(writer);
        cli_progress_show(&progress, i, count, "verdicts approved");
    }
    cli_progress_end(&progress);
    assay_buffer_clear(&list);
    store_lsn_set_clear(&plan.records);
}

bool cli_import_publish(struct cli_batch_signer *writer,
                        const struct assay_id *import)
{
    struct store_release plan = {0};
    struct assay_buffer list = {0};

    if (make_plan(writer, import, &plan, &list) &&
        plan.reason == STORE_ALLOWED) {
        (void)store_act_release(&writer->act, &plan);
        writer->code = cli_act_check(writer->context, &writer->act, NULL);
    }
    assay_buffer_clear(&list);
    store_lsn_set_clear(&plan.records);
    return plan.reason != STORE_REFUSAL_NEEDS_SIGNOFF;
}
