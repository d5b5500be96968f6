/* SPDX-License-Identifier: Apache-2.0 */
/*
 * service_user.h - root works in the service's ledger as the service's user.
 */
#ifndef ASSAY_CLI_SERVICE_USER_H
#define ASSAY_CLI_SERVICE_USER_H

#include "context.h"

/* Sets $ASSAY_PROXY, unless it is set, to the service's proxy. */
void cli_service_user_take_proxy(void);

/* Becomes that user (system/user.h) if this is root and the context means that
 * ledger. CLI_ENVIRONMENT, with the reason, if the system refuses. */
enum cli_exit cli_service_user_enter(const struct cli_context *context);

/* Becomes root again, if this process was. Closes the ledger. */
void cli_service_user_leave(struct cli_context *context);

#endif
