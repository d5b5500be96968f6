/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread_option.h - --thread: the checks of the thread that a file, an address
 * or a capture's id names. Nothing is fetched or saved.
 */
#ifndef ASSAY_CLI_THREAD_OPTION_H
#define ASSAY_CLI_THREAD_OPTION_H

#include "context.h"
#include "present/desk/thread_work.h"

#define CLI_THREAD_OPTION(help)                                                \
    {"thread", "FILE|URL|CAPTURE", help, false, false}

/* The desk whose work a command shows: team, or if that is NULL the one of
 * cli_context_desk; zeros if there is none. Clear its counted teams in any
 * case. */
enum cli_exit cli_thread_desk(struct cli_context *context,
                              struct store_view *view,
                              const struct assay_id *team,
                              struct present_desk *desk_out);

/* The work on a thread, which may be none. sha256 is that of a file which was
 * read already; or NULL. Reports failures. Clear the work in any case. */
enum cli_exit cli_thread_work(const struct cli_context *context,
                              const struct present_desk *desk, const char *name,
                              const uint8_t *sha256,
                              struct present_thread_work *work_out);

/* team is as above, and the view must not be a batch's. CLI_NO if the ledger
 * has neither a copy of the thread nor a claim from it. Reports failures. Clear
 * the work in any case. */
enum cli_exit cli_thread_find(struct cli_context *context,
                              struct store_view *view, const char *name,
                              const struct assay_id *team,
                              struct present_thread_work *work_out);

/* Whether a name is a capture's id, and not a file that is named like one. */
bool cli_thread_is_id(const char *name);

/* Fills an empty buffer with the address of the thread's page in a team's room.
 * False if team is NULL or its address is not known: it is then only a path. */
bool cli_thread_link(struct store_view *view, const struct assay_id *team,
                     const struct present_thread_work *work,
                     struct assay_buffer *link);

/* Prints a line with that address, or says how to open the page. Prints nothing
 * for a thread without a page. name is what the user has called the thread. */
void cli_thread_link_print(struct store_view *view, const struct assay_id *team,
                           const struct present_thread_work *work,
                           const char *name);

#endif
