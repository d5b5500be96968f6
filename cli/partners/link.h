/* SPDX-License-Identifier: Apache-2.0 */
/*
 * link.h - a desk's link on the command line: following it, showing who is
 * behind it, and the sentences for what goes wrong. With --json, these go to
 * the output as assay-link/1 (docs/engineers/json.md).
 */
#ifndef ASSAY_CLI_PARTNERS_LINK_H
#define ASSAY_CLI_PARTNERS_LINK_H

#include "../context.h"
#include "workflow/partners/link.h"

/* clang-format off */
#define CLI_LINK_OPTION \
    {"allow-private", NULL, \
     "accept a link in your own network, also without TLS", false, false}
#define CLI_LINK_ASK_OPTIONS \
    CLI_LINK_OPTION, \
    {"once", NULL, "with --allow-private: allow it for this command only", \
     false, false}, \
    {"expect", "TEAM", "continue only if the link's team has this full id", \
     false, false}, \
    {"yes", NULL, "don't ask on a terminal", false, false}
/* clang-format on */

/* Begin with zeros, and end with cli_link_end. */
struct cli_link {
    struct cli_context *context;
    const struct cli_args *args;
    struct partners_link link;
    bool is_followed;
    struct assay_bytes site; /* The origin in the desk's profile; or none. */
    bool is_confirmed;       /* By that site. */
    bool is_granted;         /* The last request. */
    const char *problem;     /* A word; or NULL. */
};

/* Follows the link that is the command's argument, in an open ledger, and shows
 * who it is. Heeds --allow-private and --expect. */
enum cli_exit cli_link_follow(struct cli_link *link,
                              struct cli_context *context,
                              const struct cli_args *args, FILE *out);

/* The same for a room that is to be read. It shows nothing, needs no ledger,
 * and leaves nothing to end. */
enum cli_exit cli_link_read_room(struct cli_link *link,
                                 const struct cli_args *args,
                                 struct partners_room *room_out);

/* Reports what went wrong with an address, and returns the exit code. */
enum cli_exit cli_link_explain(const char *text, const struct capture_job *job,
                               enum partners_reason reason);

/* The same for the link, which keeps the problem. */
enum cli_exit cli_link_report(struct cli_link *link,
                              enum partners_reason reason);

/* Notes a problem that the caller has said, and returns CLI_REFUSED. */
enum cli_exit cli_link_refuse(struct cli_link *link, const char *problem);

/* Takes a request and sends it. */
enum cli_exit cli_link_send(struct cli_link *link, json_t *request);

/* Sends an own team's request to be a partner or a member. */
enum cli_exit cli_link_ask(struct cli_link *link, const struct assay_id *desk,
                           enum store_partner_sort sort);

/* Writes what the ledger keeps of any link: the site's confirmation, and that
 * its address may be private. */
ASSAY_MUST_CHECK
enum assay_err cli_link_note(const struct cli_link *link,
                             struct store_batch *batch);

/* Prints the JSON, if that is wanted, and returns the command's exit code. */
enum cli_exit cli_link_end(struct cli_link *link, enum cli_exit code);

#endif
