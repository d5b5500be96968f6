/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choices.h - a planner's choices (store/acts/choosing.h) on the command line.
 * Options answer them, a terminal asks about the rest, and a script gets the
 * proposals. The answers are in the context's effect, so a command that runs
 * twice asks once.
 */
#ifndef ASSAY_CLI_WRITE_CHOICES_H
#define ASSAY_CLI_WRITE_CHOICES_H

#include "../context.h"
#include "store/acts/acts.h"

/* clang-format off */
#define CLI_KEEP_OPTION \
    {"keep", "PART", "leave this part of the claim (repeatable)", false, true}

/* For an act that proposes nothing about a claim's published parts. */
#define CLI_PARTS_OPTIONS \
    {"with-parts", NULL, "do the same to the claim's parts", false, false}, \
    {"keep-parts", NULL, "leave all parts of the claim", false, false}, \
    CLI_KEEP_OPTION

#define CLI_CHECK_OPTION \
    {"keep-check", NULL, "erase only this wording of the claim", \
     false, false}

#define CLI_HEADLINE_OPTION \
    {"keep-headline", NULL, "the old headline holds for the new rating", \
     false, false}

#define CLI_SPEAKER_OPTIONS \
    {"with-parts", NULL, "correct all parts, in drafts if need be", \
     false, false}, \
    {"keep-parts", NULL, "leave the old speaker on all parts", false, false}, \
    CLI_KEEP_OPTION
/* clang-format on */

#define CLI_KEEP_WITH_UNDO                                                     \
    "--undo gives back all that was taken. Leave --keep out."

/* Runs a planner in a batch, which it doesn't end, without a key and in
 * silence. The planner gets cli_choices_begin. */
typedef void (*cli_choices_plan_fn)(void *request, struct store_batch *batch);

/* Reads the options that answer choices. On a terminal, it then plans and asks
 * until no choice is new, unless plan is NULL. No view may be open. */
enum cli_exit cli_choices_settle(struct cli_context *context,
                                 const struct cli_args *args,
                                 cli_choices_plan_fn plan, void *request);

/* For one run of a planner. It borrows from the context. */
struct store_choosing cli_choices_begin(struct cli_context *context);

/* After that run: refuses an undecided choice, and names the options that
 * decide it. Also refuses an option that names what is no choice. */
enum cli_exit cli_choices_check(struct cli_context *context,
                                struct store_view *view);

/* Refuses a planned act if the records after an LSN publish what the desk has
 * blacked out, unless an editor has given --publish-blacked-out. */
enum cli_exit cli_choices_guard(struct cli_context *context,
                                struct store_act *act, uint64_t after_lsn);

/* Whether the options ask for all that belongs to a record. */
bool cli_choices_take_all(const struct cli_args *args);

/* Whether the member has chosen to leave a check, and erase one wording. */
bool cli_choices_keeps_check(const struct cli_context *context);

#endif
