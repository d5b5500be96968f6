/* SPDX-License-Identifier: Apache-2.0 */
#include "conditions.h"

#include "../client.h"
#include "system/array.h"
#include "workflow/conditions.h"

#include <stdio.h>

/* A node that hangs must not keep a desk from its inbox. */
#define PATIENCE_MS 5000

/* A newer node may have kinds that this program lacks. */
static enum assay_err add(struct workflow_conditions *of_kind,
                          const struct assay_control_condition *told)
{
    const enum workflow_condition_kind kind =
        workflow_condition_by_name(told->name);
    struct workflow_condition condition = {.since_s = told->since_s};
    struct assay_id_prefix desk;

    if (kind == WORKFLOW_CONDITION_COUNT) {
        return ASSAY_OK;
    }
    if (assay_id_parse(told->desk, &desk, NULL) == ASSAY_OK) {
        memcpy(condition.desk.hash, desk.bytes, ASSAY_ID_SIZE);
    }
    if (told->subject.len > 0) {
        (void)snprintf(condition.subject, sizeof(condition.subject), "%.*s",
                       (int)told->subject.len,
                       (const char *)told->subject.data);
    }
    return SYSTEM_ARRAY_PUSH(of_kind[kind].list, of_kind[kind].count,
                             &condition);
}

static bool ask(struct cli_client *client, struct workflow_conditions *of_kind)
{
    struct assay_control message = {.type = ASSAY_CONTROL_ASK_CONDITIONS};
    enum cli_exit code = cli_client_ask(client, &message);
    enum assay_err err = ASSAY_OK;

    if (code != CLI_DONE || cli_client_is_silent(client, PATIENCE_MS)) {
        return false;
    }
    while (err == ASSAY_OK && cli_client_more(client, &message, &code)) {
        if (message.type == ASSAY_CONTROL_CONDITION) {
            err = add(of_kind, &message.as.condition);
        }
    }
    return err == ASSAY_OK && code == CLI_DONE;
}

bool cli_inbox_copy_conditions(struct cli_context *context,
                               const struct cli_args *args)
{
    struct workflow_conditions of_kind[WORKFLOW_CONDITION_COUNT] = {{NULL, 0}};
    struct cli_client *client = NULL;

    if (cli_client_open(context, args, true, &client) != CLI_DONE) {
        return false;
    }
    const bool has_answered = ask(client, of_kind);

    cli_client_close(client);
    workflow_conditions_attach(context->ledger);
    for (enum workflow_condition_kind kind = 0; kind < WORKFLOW_CONDITION_COUNT;
         kind++) {
        workflow_conditions_replace(context->ledger, kind, &of_kind[kind]);
        free(of_kind[kind].list);
    }
    return has_answered;
}
