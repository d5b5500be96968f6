/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admit.h - lets out the late records of a check (store/public/late.h).
 */
#ifndef ASSAY_CLI_WRITE_ADMIT_H
#define ASSAY_CLI_WRITE_ADMIT_H

#include "signer.h"

/* Signs the publish records for the check of which a record is a part, with an
 * unlocked signer, and prints the last id. Whatever fails is reported. */
enum cli_exit cli_admit(struct cli_context *context,
                        const struct cli_signer *signer,
                        const struct assay_id *part);

#endif
