/* SPDX-License-Identifier: Apache-2.0 */
/*
 * client.h - asks the node that serves the ledger, through its Unix socket.
 */
#ifndef ASSAY_CLI_CLIENT_H
#define ASSAY_CLI_CLIENT_H

#include "context.h"
#include "protocol/kinds/roster.h"
#include "protocol/messages/control.h"

struct cli_client; /* Opaque. */

struct cli_http_option {
    char text[ASSAY_ADDRESS_MAX + 16];
};

/* What follows "assayd" in a hint to start the node: " --http" and the address
 * that colleagues dial, or nothing. No view may be open. */
struct cli_http_option
cli_client_http_option(const struct cli_context *context);

/*
 * Connects to --control PATH, $ASSAY_CONTROL or control.sock in the ledger's
 * folder. CLI_ENVIRONMENT where no node answers there: with is_quiet nothing
 * was said, else the reason was.
 */
enum cli_exit cli_client_open(struct cli_context *context,
                              const struct cli_args *args, bool is_quiet,
                              struct cli_client **client_out);

/* Takes a descriptor that has a node's answers. NULL without memory. */
struct cli_client *cli_client_of(int fd);
void cli_client_close(struct cli_client *client);

/* Sends a request. Not CLI_DONE: the reason was said. */
enum cli_exit cli_client_ask(struct cli_client *client,
                             const struct assay_control *request);

/*
 * Waits for the next answer, which borrows from the client until the next
 * call. CLI_DONE also for DONE; a FAILED answer is said on standard error and
 * its exit code returned.
 */
enum cli_exit cli_client_next(struct cli_client *client,
                              struct assay_control *answer_out);

/* The same for a request with several answers: false behind the last, which is
 * DONE, or where *code is not CLI_DONE, before or after waiting. */
bool cli_client_more(struct cli_client *client,
                     struct assay_control *answer_out, enum cli_exit *code);

/* From now on, the node's refusals are not said. */
void cli_client_be_quiet(struct cli_client *client);

/* Whether the node says nothing for so long. */
bool cli_client_is_silent(const struct cli_client *client, int patience_ms);

/* Sends a request that is answered by DONE alone. */
enum cli_exit cli_client_order(struct cli_client *client,
                               const struct assay_control *request);

/* The same, but the answer "no" is a success, and nothing is said of it. */
enum cli_exit cli_client_order_if_needed(struct cli_client *client,
                                         const struct assay_control *request);

/* --control, for the tables of options. */
#define CLI_CLIENT_OPTION                                                      \
    {"control", "PATH",                                                        \
     "the node's socket (default: $ASSAY_CONTROL, or "                         \
     "control.sock in the ledger's folder)",                                   \
     false, false}

#endif
