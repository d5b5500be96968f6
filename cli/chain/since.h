/* SPDX-License-Identifier: Apache-2.0 */
/*
 * since.h - what has changed in a check between two times.
 *
 * Each presented check is taken apart into facts: a record, what is said of it,
 * and a few words for that. A change is a fact that only one of the two has, or
 * whose words differ. So whatever a check presents needs one line here, and no
 * rule about time of its own. Only today's check lends its texts, so nothing is
 * printed that was erased in between.
 */
#ifndef ASSAY_CLI_CHAIN_SINCE_H
#define ASSAY_CLI_CHAIN_SINCE_H

#include "store/presented/check.h"

/* Begin with the time and zeros, and clear it. */
struct cli_since {
    uint64_t time_s;
    struct assay_buffer then;
};

/* Remembers the check as it was. Don't call it if there was none yet. */
void cli_since_remember(struct cli_since *since,
                        const struct store_check *check);

/* Prints the changes that lead to today's check. ASSAY_E_NOMEM, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err cli_since_write(struct cli_since *since,
                               const struct store_check *check, bool is_json);
void cli_since_clear(struct cli_since *since);

#endif
