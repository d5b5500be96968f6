/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proofs.h - a folder with the proofs of several claims, each in a file
 * NAME.proof: writing it, and checking them all.
 */
#ifndef ASSAY_CLI_VERIFY_PROOFS_H
#define ASSAY_CLI_VERIFY_PROOFS_H

#include "../command.h"
#include "store/transfer/prove.h"

struct cli_named_proof {
    char name[ASSAY_ID_TEXT_MAX];
    struct store_proof proof;
};

/* Writes a new folder, whole or not at all. The files' names keep the order. */
enum cli_exit cli_proofs_write(const char *path,
                               const struct cli_named_proof *proofs,
                               size_t count);

/* Verifies each proof in the open folder that the first argument names, also
 * after one with a fault. CLI_NO if any has a fault. */
enum cli_exit cli_proofs_verify(int folder, const struct cli_args *args,
                                bool is_json);

#endif
