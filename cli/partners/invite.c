/* SPDX-License-Identifier: Apache-2.0 */
#include "invite.h"

#include "../report.h"
#include "store/teams/access_entries.h"
#include "store/teams/hosted.h"

#include <stdio.h>

static enum cli_exit issue(struct cli_context *context,
                           struct store_batch *batch,
                           char (*codes)[STORE_SECRET_SIZE], uint64_t count)
{
    enum assay_err err = ASSAY_OK;

    for (uint64_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = store_access_issue_host_code(batch, codes[i]);
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report(
            "there are too many unused setup links. They expire after a week.");
        return CLI_REFUSED;
    }
    return cli_context_err(context, err);
}

enum cli_exit cli_invite_print(struct cli_context *context, uint64_t count)
{
    char codes[CLI_INVITE_MAX][STORE_SECRET_SIZE];
    char url[STORE_ACCESS_TEXT_MAX + 1];
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    const struct assay_bytes address =
        store_hosted_address(store_batch_view(batch));

    if (address.len == 0) {
        cli_report("this ledger's node has no public address. Give it one "
                   "with: assay host setup DOMAIN");
        code = CLI_ENVIRONMENT;
    } else {
        (void)snprintf(url, sizeof(url), "%.*s", (int)address.len,
                       (const char *)address.data);
        code = issue(context, batch, codes, count);
    }
    code = cli_context_batch_end(context, batch, code);
    for (uint64_t i = 0; code == CLI_DONE && i < count; i++) {
        (void)printf("%s" CLI_INVITE_PATH "%s\n", url, codes[i]);
    }
    if (code != CLI_DONE) {
        return code;
    }
    (void)fflush(stdout);
    cli_note("%s creates one desk, within a week. Send it to the desk's "
             "editor, who opens it in a browser. To bring a desk from a "
             "laptop, they run: assay desk add LINK",
             count == 1 ? "This link" : "Each link");
    return cli_report_output();
}
