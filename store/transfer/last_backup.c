/* SPDX-License-Identifier: Apache-2.0 */
#include "last_backup.h"

#include "../memo.h"

#include <stdio.h>

#define RESTIC_GIVEN_UP_S (UINT64_C(7) * 24 * 3600)

/* A memo of its own, since a node must not overwrite a backup's note. */
#define MEMO_EXPECTED "backup-expected"

static const char *const memos[] = {[STORE_BACKUP_FOLDER] = "last-backup",
                                    [STORE_BACKUP_RESTIC] = "last-restic"};

struct store_last_backup store_last_backup_of(struct store_ledger *ledger,
                                              enum store_backup_way way)
{
    struct store_last_backup last = {.made_s = 0};
    struct assay_buffer memo = {0};

    if (store_memo_load(ledger, memos[way], &memo) &&
        memo.len == sizeof(last)) {
        memcpy(&last, memo.data, sizeof(last));
        last.reason[sizeof(last.reason) - 1] = '\0';
    }
    assay_buffer_clear(&memo);
    return last;
}

struct store_last_backup store_last_backup_read(struct store_ledger *ledger)
{
    const struct store_last_backup folder =
        store_last_backup_of(ledger, STORE_BACKUP_FOLDER);
    const struct store_last_backup restic =
        store_last_backup_of(ledger, STORE_BACKUP_RESTIC);
    const bool restic_fails =
        restic.failed_s != 0 &&
        folder.made_s < restic.failed_s + RESTIC_GIVEN_UP_S;
    struct store_last_backup last = restic_fails ? restic : folder;

    last.made_s = folder.made_s > restic.made_s ? folder.made_s : restic.made_s;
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

void store_last_backup_note(struct store_ledger *ledger,
                            enum store_backup_way way, const char *reason,
                            uint64_t now_s)
{
    struct store_last_backup last = {.made_s = now_s};

    if (reason != NULL) {
        last = store_last_backup_of(ledger, way);
        last.failed_s = now_s;
        (void)snprintf(last.reason, sizeof(last.reason), "%s", reason);
    } else if (way == STORE_BACKUP_RESTIC) {
        store_memo_remove(ledger, memos[STORE_BACKUP_FOLDER]);
    }
    store_memo_save(ledger, memos[way],
                    (struct assay_bytes){(const uint8_t *)&last, sizeof(last)});
}
