/* SPDX-License-Identifier: Apache-2.0 */
/*
 * folder.h - a claim as a folder for a court (web/pages/folder.h): writing it,
 * and checking its saved files.
 */
#ifndef ASSAY_CLI_VERIFY_FOLDER_H
#define ASSAY_CLI_VERIFY_FOLDER_H

#include "../command.h"
#include "../terminal/term.h"
#include "store/captures/flaw.h"
#include "store/ledger.h"
#include "web/pages/folder.h"

typedef enum assay_err (*cli_folder_fill_fn)(void *context, int folder);

/* Makes and fills a new folder, whole or not at all, and says what is wrong. */
enum cli_exit cli_folder_make(const char *path, cli_folder_fill_fn fill,
                              void *context);

/* Does so for a claim, and says what is in the folder. */
enum cli_exit cli_folder_write(struct store_ledger *ledger, const char *path,
                               struct assay_bytes proof,
                               struct assay_bytes page, uint64_t now_s);

struct cli_folder_counts {
    uint64_t sound; /* Only saved files. */
    uint64_t changed;
    uint64_t missing;
};

/* Hashes the proof's saved files and time-stamps in an open folder. Names each
 * that is not sound, unless term is NULL. */
struct cli_folder_counts cli_folder_check(int folder,
                                          const struct assay_proof *proof,
                                          struct cli_term *term);

/* Notes a flaw if a sound page in the folder shows a quote differently. */
void cli_folder_find_difference(int folder, const struct assay_proof *proof,
                                const struct assay_place *place,
                                struct store_quote_difference *difference);

#endif
