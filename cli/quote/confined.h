/* SPDX-License-Identifier: Apache-2.0 */
/*
 * confined.h - runs a program on a stranger's file: without network, and with
 * limits of time, memory and output.
 */
#ifndef ASSAY_CLI_QUOTE_CONFINED_H
#define ASSAY_CLI_QUOTE_CONFINED_H

#include "protocol/buffer.h"

#define CLI_CONFINED_MEMORY_MAX ((size_t)1 << 30)
#define CLI_CONFINED_OUTPUT_MAX ((size_t)64 << 20)

/* The caller clears both buffers, whatever happened. */
struct cli_confined_result {
    struct assay_buffer output;
    struct assay_buffer errors;
};

/*
 * Runs a program from the PATH with input on its standard input.
 * ASSAY_E_NOT_FOUND if it is not installed, ASSAY_E_MALFORMED if it exits with
 * an error, ASSAY_E_LIMIT if a signal ends it, ASSAY_E_UNSAFE if this system
 * can't confine it, ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err cli_confined_run(const char *const *argv,
                                struct assay_bytes input, unsigned time_max_s,
                                struct cli_confined_result *result);

/* The same for a function, in a copy of this process that can only compute,
 * allocate memory and write its output. False from work is an error. */
ASSAY_MUST_CHECK
enum assay_err cli_confined_call(bool (*work)(void *context), void *context,
                                 unsigned time_max_s,
                                 struct cli_confined_result *result);

#endif
