/* SPDX-License-Identifier: Apache-2.0 */
#include "last_backup.h"

#include "../memo.h"

#include <stdio.h>

#define MEMO "last-backup"

/* A memo of its own, since a node must not overwrite a backup's note. */
#define MEMO_EXPECTED "backup-expected"

struct store_last_backup store_last_backup_read(struct store_ledger *ledger)
{
    struct store_last_backup last = {.made_s = 0};
    struct assay_buffer memo = {0};

    if (store_memo_load(ledger, MEMO, &memo) && memo.len == sizeof(last)) {
        memcpy(&last, memo.data, sizeof(last));
        last.reason[sizeof(last.reason) - 1] = '\0';
    }
    assay_buffer_clear(&memo);
    return last;
}

uint64_t store_last_backup_expect(struct store_ledger *ledger, uint64_t now_s)
{
    struct assay_buffer memo = {0};
    uint64_t since_s = now_s;

    if (store_memo_load(ledger, MEMO_EXPECTED, &memo) &&
        memo.len == sizeof(since_s)) {
        memcpy(&since_s, memo.data, sizeof(since_s));
    } else {
        store_memo_save(
            ledger, MEMO_EXPECTED,
            (struct assay_bytes){(const uint8_t *)&now_s, sizeof(now_s)});
    }
    assay_buffer_clear(&memo);
    return since_s;
}

void store_last_backup_note(struct store_ledger *ledger, const char *reason,
                            uint64_t now_s)
{
    struct store_last_backup last = {.made_s = now_s};

    if (reason != NULL) {
        last = store_last_backup_read(ledger);
        last.failed_s = now_s;
        (void)snprintf(last.reason, sizeof(last.reason), "%s", reason);
    }
    store_memo_save(ledger, MEMO,
                    (struct assay_bytes){(const uint8_t *)&last, sizeof(last)});
}
