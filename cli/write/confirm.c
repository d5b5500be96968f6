/* SPDX-License-Identifier: Apache-2.0 */
#include "confirm.h"

#include "../private_details.h"
#include "../render/effect_text.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/term.h"
#include "present/effect/effect.h"
#include "protocol/reading/ascii.h"
#include "store/captures/cache.h"

static bool has_option(const struct cli_command *command, const char *name)
{
    for (const struct cli_option *option = command->options;
         option != NULL && option->name != NULL; option++) {
        if (strcmp(option->name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* A thread has a preview of its own (../finish/finish.h). */
static bool may_have_effect(const struct cli_command *command,
                            const struct cli_args *args)
{
    return has_option(command, "yes") && has_option(command, "dry-run") &&
           !command->shows_own_plan && !cli_args_has(args, "thread");
}

/* "assay cited" writes only with one of these. */
static bool only_reads(const struct cli_command *command,
                       const struct cli_args *args)
{
    return has_option(command, "revisit") && !cli_args_has(args, "retracted") &&
           !cli_args_has(args, "corrected") && !cli_args_has(args, "gone") &&
           !cli_args_has(args, "moved") && !cli_args_has(args, "adopt");
}

/* A verdict or wording has an effect to show only if it is to be published. */
static bool has_effect(const struct cli_command *command,
                       const struct cli_args *args)
{
    return may_have_effect(command, args) && !only_reads(command, args) &&
           (!has_option(command, "publish") || cli_args_has(args, "publish") ||
            cli_args_has(args, "at") || cli_args_has(args, "dry-run"));
}

static enum cli_exit show(struct cli_context *context, FILE *out,
                          enum cli_effect_form form)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        cli_effect_text(out, view, context->effect.found, form);
    }
    if (context->effect.is_wanted && context->effect.agreed == NULL) {
        (void)fflush(out);
        cli_private_details_tell(
            json_object_get(context->effect.found, "warnings"));
    }
    store_view_end(view);
    return code;
}

static enum cli_exit dry_run(struct cli_context *context,
                             const struct cli_command *command,
                             const struct cli_args *args)
{
    context->effect.is_dry_run = true;
    const enum cli_exit code = command->run(context, args);
    context->effect.is_dry_run = false;
    context->publishing = (struct cli_publishing){0};
    return code;
}

static enum cli_exit tell_only(struct cli_context *context,
                               const struct cli_command *command,
                               const struct cli_args *args)
{
    struct fmt_doc doc = {false};
    enum cli_exit code = dry_run(context, command, args);

    if (code != CLI_TRIED) {
        return code;
    }
    if (context->json) {
        return cli_doc_print(&doc, json_incref(context->effect.found));
    }
    code = context->effect.has_shown &&
                   present_effect_is_empty(context->effect.found)
               ? CLI_DONE
               : show(context, stdout, CLI_EFFECT_PLANNED);
    (void)fflush(stdout);
    cli_note("This was a dry run. Nothing was saved.");
    return code;
}

static enum cli_exit ask(struct cli_context *context)
{
    enum cli_exit code = show(context, stderr, CLI_EFFECT_PLANNED);

    return code == CLI_DONE ? cli_confirm_ask() : code;
}

enum cli_exit cli_confirm_agree(struct cli_context *context, enum cli_exit code)
{
    struct cli_effect *effect = &context->effect;

    if (code == CLI_TRIED &&
        (!present_effect_is_empty(effect->found) ||
         json_array_size(json_object_get(effect->found, "warnings")) > 0)) {
        code = ask(context);
    } else if (code == CLI_TRIED) {
        code = effect->has_shown ? cli_confirm_ask() : CLI_DONE;
    }
    effect->agreed = effect->found;
    effect->found = NULL;
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_command *command,
                         const struct cli_args *args)
{
    enum cli_exit code =
        cli_confirm_asks(args)
            ? cli_confirm_agree(context, dry_run(context, command, args))
            : CLI_DONE;

    if (code == CLI_DONE) {
        code = command->run(context, args);
    }
    if (code != CLI_DONE || context->effect.found == NULL) {
        return code;
    }
    /* Who has seen the question, or has published, knows the rest. */
    const bool is_known = context->effect.agreed != NULL ||
                          has_option(command, "at") ||
                          has_option(command, "publish");
    return show(context, stderr, is_known ? CLI_EFFECT_STAYS : CLI_EFFECT_DONE);
}

/* A script that reads the id, or gives a text, is not asked. */
bool cli_confirm_asks(const struct cli_args *args)
{
    return !cli_args_has(args, "yes") && cli_is_terminal(stdin) &&
           cli_is_terminal(stdout) && cli_is_terminal(stderr);
}

enum cli_exit cli_confirm_choose(const char *question, bool *is_yes_out)
{
    char line[64];

    (void)fprintf(stderr, "%s (y/n)? ", question);
    const struct assay_bytes answer =
        assay_ascii_trim(assay_bytes_of(fgets(line, sizeof(line), stdin)));

    *is_yes_out = assay_ascii_is(answer, "y") || assay_ascii_is(answer, "yes");
    if (*is_yes_out || assay_ascii_is(answer, "n") ||
        assay_ascii_is(answer, "no")) {
        return CLI_DONE;
    }
    cli_note("%sNothing was saved.", feof(stdin) ? "\n" : "");
    return CLI_NO;
}

enum cli_exit cli_confirm_ask(void)
{
    bool is_yes = false;
    const enum cli_exit code = cli_confirm_choose("Go ahead", &is_yes);

    if (code == CLI_DONE && !is_yes) {
        cli_note("Nothing was saved.");
        return CLI_NO;
    }
    return code;
}

enum cli_exit cli_confirm_run(struct cli_context *context,
                              const struct cli_command *command,
                              const struct cli_args *args)
{
    enum cli_exit code;

    if (has_option(command, "dry-run") && cli_args_has(args, "dry-run")) {
        store_cache_keep_none();
    }
    context->effect.is_wanted = has_effect(command, args);
    if (!context->effect.is_wanted) {
        context->effect.names_drafts = may_have_effect(command, args);
        code = command->run(context, args);
        if (code == CLI_DONE && context->effect.found != NULL &&
            !context->effect.is_wanted) {
            code = show(context, stderr, CLI_EFFECT_STAYS);
        }
    } else {
        code = (cli_args_has(args, "dry-run") ? tell_only : run)(context,
                                                                 command, args);
    }
    cli_confirm_clear(context);
    return code;
}

void cli_confirm_clear(struct cli_context *context)
{
    assay_buffer_clear(&context->effect.answers);
    assay_buffer_clear(&context->effect.choices);
    assay_buffer_clear(&context->effect.unreached);
    json_decref(context->effect.agreed);
    json_decref(context->effect.found);
    context->effect = (struct cli_effect){0};
}
