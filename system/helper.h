/* SPDX-License-Identifier: Apache-2.0 */
/*
 * helper.h - runs a parser of ours on a stranger's bytes, in the sandbox.
 *
 * A helper is this program, started anew under another name, so it has none of
 * our memory or files. It reads its standard input, confines itself, does its
 * work and prints the result. The input may have taken it over, so the caller
 * checks its output like a stranger's. A node can start only the helpers that
 * node/confine.c names.
 */
#ifndef ASSAY_SYSTEM_HELPER_H
#define ASSAY_SYSTEM_HELPER_H

#include "sandbox.h"

/* The functions run in the helper. */
struct system_helper {
    const char *name;
    struct system_sandbox_limits limits;
    /* Loads libraries, before the helper confines itself. */
    void (*preload)(struct assay_bytes input);
    enum assay_err (*work)(struct assay_bytes input,
                           struct assay_buffer *output);
};

/* For a constructor, which the C library calls with the arguments of main. If
 * this process is the helper, it does its work and ends. */
void system_helper_serve(const struct system_helper *helper, int argc,
                         char **argv);

/*
 * Returns the result of work, if that is ASSAY_OK, ASSAY_E_NOT_FOUND,
 * ASSAY_E_TRUNCATED, ASSAY_E_LIMIT or ASSAY_E_LIBRARY. Its ASSAY_E_NOMEM
 * becomes ASSAY_E_LIMIT, and any other ASSAY_E_MALFORMED. After the errors of
 * system_sandbox_restart the output is empty, and the failure may name the
 * cause. Clear the output in any case.
 */
ASSAY_MUST_CHECK
enum assay_err system_helper_run(const struct system_helper *helper,
                                 const struct system_sandbox_input *input,
                                 struct assay_buffer *output_out,
                                 enum system_failure *failure_out);

#endif
