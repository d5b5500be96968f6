/* SPDX-License-Identifier: Apache-2.0 */
/*
 * authority.h - asks the time-stamp authority that an operator has named.
 */
#ifndef ASSAY_WORKFLOW_TIMESTAMP_AUTHORITY_H
#define ASSAY_WORKFLOW_TIMESTAMP_AUTHORITY_H

#include "protocol/receipts/receipt.h"
#include "token.h"

#define TIMESTAMP_WHY_SIZE 384

/* Set the first four, and leave zeros in the others. */
struct timestamp_authority {
    const char *url;
    const char *ca_file; /* As for timestamp_check. */
    int stop_fd;         /* A request ends once this can be read. */
    uint64_t now_s;

    struct assay_buffer answer;
    struct timestamp_token token;
    char why[TIMESTAMP_WHY_SIZE];
};

/* Gets a good token for a message. The stamp borrows from the authority until
 * the next call. ASSAY_E_REMOTE with the reason in why; ASSAY_E_STOPPED,
 * ASSAY_E_LIBRARY, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err timestamp_authority_ask(struct timestamp_authority *authority,
                                       struct assay_bytes message,
                                       struct assay_stamp *stamp_out);

void timestamp_authority_clear(struct timestamp_authority *authority);

#endif
