/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_blackout.h - signs a black-out, or prepares it for a key in a browser.
 */
#ifndef ASSAY_CLI_ARCHIVES_SIGN_BLACKOUT_H
#define ASSAY_CLI_ARCHIVES_SIGN_BLACKOUT_H

#include "../write/signer.h"
#include "workflow/blackout/blackout.h"

/* The desk remembers them in one note. */
#define CLI_BLACKOUT_PHRASES_MAX 100

/* Adds words to a black-out that began as zeros. */
enum cli_exit cli_blackout_add_words(struct blackout *blackout,
                                     const char *words);

/* Writes a black-out that has its claim, phrases and files. */
enum cli_exit cli_blackout_sign(struct cli_context *context,
                                const struct cli_signer *signer,
                                struct blackout *blackout);

/* The same for a request of docs/engineers/desk-api.md; prints the answer. */
enum cli_exit cli_blackout_prepare(struct cli_context *context,
                                   const json_t *request,
                                   const struct cli_signer *signer);

#endif
