/* SPDX-License-Identifier: Apache-2.0 */
/*
 * run_assay.h - runs `assay` for a member. So the node obeys that program's
 * rules for addresses and sizes, and neither fetches members' links nor reads
 * archives or pictures itself. Its own requests go only to servers that the
 * operator has named: a bucket, a time-stamp authority, a model's server.
 */
#ifndef ASSAY_WEB_DESK_RUN_ASSAY_H
#define ASSAY_WEB_DESK_RUN_ASSAY_H

#include "call.h"
#include "system/process.h"

/*
 * Runs the command with at most eight words, which end with NULL. Puts what it
 * printed as "output". Refuses the call if the command's exit code is above
 * exit_max. Ends the call's view first.
 */
enum assay_err web_run_assay(struct web_desk_call *call,
                             const char *const *words, int exit_max);

/* The command's descriptors 0, 3 and 4; -1 for none. */
struct web_child_files {
    int input;
    int upload;
    int records;
};

/* The same with files that it borrows. */
enum assay_err web_run_assay_with(struct web_desk_call *call,
                                  const char *const *words,
                                  const struct web_child_files *files,
                                  int exit_max);

/* The same for a command that must exit with 0. Even if it fails, output_out
 * gets what it has printed; the caller clears it. */
enum assay_err web_run_assay_noting(struct web_desk_call *call,
                                    const char *const *words, int input,
                                    struct system_output *output_out);

#endif
