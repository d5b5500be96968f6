/* SPDX-License-Identifier: Apache-2.0 */
/*
 * command.h - runs a command for ../parity.js, as a script does or as a person
 * on a terminal who accepts each proposal. Node takes longer to start a command
 * than that takes to run, and has no terminals.
 */
#ifndef ASSAY_TESTS_INTEGRATION_DESK_PARITY_COMMAND_H
#define ASSAY_TESTS_INTEGRATION_DESK_PARITY_COMMAND_H

#include <stddef.h>

struct parity_run {
    int status;
    bool was_asked; /* About a choice without a proposal, and gave no answer. */
    char output[1 << 14];
    size_t len;
};

/* Both abort if they can't run it. */
void parity_run_script(char **words, struct parity_run *run_out);
void parity_run_on_terminal(char **words, struct parity_run *run_out);

#endif
