/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "restic.h"
#include "store/memo.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define HASH_SIZE crypto_generichash_BYTES_MIN

struct memo_name {
    char text[sizeof("restic-") + (size_t)2 * HASH_SIZE];
};

/* A hash, since an address may have a password in it. */
static struct memo_name repository_memo(void)
{
    const char *file = getenv("RESTIC_REPOSITORY_FILE");
    const char *address = cli_restic_repository();
    uint8_t hash[HASH_SIZE];
    char hex[2 * HASH_SIZE + 1];
    struct memo_name name;

    if (address == NULL) {
        address = file != NULL ? file : "";
    }
    (void)crypto_generichash(hash, sizeof(hash), (const uint8_t *)address,
                             strlen(address), NULL, 0);
    (void)snprintf(name.text, sizeof(name.text), "restic-%s",
                   sodium_bin2hex(hex, sizeof(hex), hash, sizeof(hash)));
    return name;
}

void cli_backup_history_note_upload(struct store_ledger *ledger)
{
    store_memo_save(ledger, repository_memo().text, assay_bytes_of("1"));
}

/* Renews the memo, which must not expire while backups fail. */
bool cli_backup_history_has_upload(struct store_ledger *ledger)
{
    struct assay_buffer memo = {0};
    const bool is_there =
        store_memo_load(ledger, repository_memo().text, &memo);

    assay_buffer_clear(&memo);
    if (is_there) {
        cli_backup_history_note_upload(ledger);
    }
    return is_there;
}
