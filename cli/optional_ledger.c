/* SPDX-License-Identifier: Apache-2.0 */
#include "optional_ledger.h"

#include "store/mirror/start.h"
#include "store/transfer/upgrade.h"
#include "store/where.h"

#include <stdlib.h>

static struct store_ledger *open_in(const struct cli_context *context,
                                    enum store_mode mode)
{
    struct store_ledger *ledger = NULL;
    char *folder = NULL;
    enum assay_err err = store_where(context->ledger_option, &folder);

    if (err == ASSAY_OK) {
        err = store_ledger_open(folder, mode, &ledger, NULL);
    }
    free(folder);
    return err == ASSAY_OK ? ledger : NULL;
}

struct store_ledger *cli_optional_ledger_open(const struct cli_context *context)
{
    return open_in(context, STORE_READ);
}

struct store_ledger *
cli_optional_ledger_write(const struct cli_context *context)
{
    struct store_ledger *ledger = open_in(context, STORE_WRITE);

    if (ledger != NULL && (store_mirror_role(ledger) != STORE_NO_MIRROR ||
                           store_upgrade(ledger, context->now_s) != ASSAY_OK)) {
        store_ledger_close(ledger);
        return NULL;
    }
    return ledger;
}
