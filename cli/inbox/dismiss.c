/* SPDX-License-Identifier: Apache-2.0 */
#include "dismiss.h"

#include "../report.h"
#include "../write/act.h"
#include "desks.h"
#include "present/desk/notes.h"
#include "system/array.h"

struct dismissal {
    const char *row;
    struct assay_id on;
};

struct request {
    const struct cli_args *args;
    struct dismissal *list;
    size_t count;
    struct cli_signer signer;
};

static bool is_named(const struct request *request, const char *row,
                     const char **given_out)
{
    for (size_t i = 0; i < cli_args_count(request->args, "dismiss"); i++) {
        *given_out = cli_args_value_at(request->args, "dismiss", i);
        if (strcmp(*given_out, row) == 0) {
            return true;
        }
    }
    return false;
}

static enum cli_exit add_item(struct request *request, struct cli_inbox *inbox,
                              const struct present_inbox_item *item,
                              const char *row)
{
    const struct cli_inbox_member *member = cli_inbox_member_of(inbox, item);
    const struct assay_id *on = present_inbox_done_on(item);
    struct cli_signer *signer = &request->signer;

    if (on == NULL) {
        cli_report("the row %s can't be dismissed. It goes when somebody has "
                   "dealt with it. See: assay inbox",
                   row);
        return CLI_REFUSED;
    }
    if (member == NULL) {
        cli_report("no key here may dismiss the row %s. Ask an editor, or "
                   "dismiss it in the desk app.",
                   row);
        return CLI_REFUSED;
    }
    if (request->count > 0 &&
        !assay_id_equal(&signer->grant, &member->authority.grant)) {
        cli_report("these rows wait for different desks or members. Choose one "
                   "with --team or --as.");
        return CLI_USAGE;
    }
    const struct dismissal dismissal = {row, *on};

    signer->key = member->key;
    signer->grant = member->authority.grant;
    return SYSTEM_ARRAY_PUSH(request->list, request->count, &dismissal) ==
                   ASSAY_OK
               ? CLI_DONE
               : cli_report_err("memory", ASSAY_E_NOMEM, NULL);
}

static enum cli_exit add_named(void *context, struct cli_inbox *inbox)
{
    struct request *request = context;
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < inbox->all.count; i++) {
        const struct present_inbox_item *item = &inbox->all.items[i];
        const char *row = NULL;

        if (is_named(request, item->key, &row)) {
            code = add_item(request, inbox, item, row);
        }
    }
    return code;
}

static enum cli_exit require_all(const struct request *request)
{
    for (size_t i = 0; i < cli_args_count(request->args, "dismiss"); i++) {
        const char *row = cli_args_value_at(request->args, "dismiss", i);
        bool is_found = false;

        for (size_t at = 0; at < request->count; at++) {
            is_found |= strcmp(request->list[at].row, row) == 0;
        }
        if (!is_found) {
            cli_report("the inbox has no row \"%s\". Somebody may have dealt "
                       "with it. See: assay inbox",
                       row);
            return CLI_NO;
        }
    }
    return CLI_DONE;
}

static enum cli_exit sign(struct cli_context *context, struct request *request)
{
    struct store_batch *batch = NULL;
    struct store_act act;
    enum cli_exit code = cli_signer_unlock(context, &request->signer);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code != CLI_DONE) {
        return code;
    }
    cli_act_begin(context, batch, &request->signer, &act);
    for (size_t i = 0; i < request->count; i++) {
        present_note_put_done(&act, &request->list[i].on, request->list[i].row);
    }
    /* These notes are no drafts that somebody should publish. */
    act.outcome.draft_count = 0;
    return cli_act_end(context, &act, cli_act_check(context, &act, NULL));
}

enum cli_exit cli_inbox_dismiss(struct cli_context *context,
                                const struct cli_args *args)
{
    struct request request = {.args = args};
    enum cli_exit code = cli_inbox_each(context, add_named, &request);

    if (code == CLI_DONE) {
        code = require_all(&request);
    }
    if (code == CLI_DONE) {
        code = sign(context, &request);
    }
    if (code == CLI_DONE) {
        cli_note("Dismissed for the whole desk. Readers see nothing of it.");
    }
    cli_signer_clear(&request.signer);
    free(request.list);
    return code;
}
