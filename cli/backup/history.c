/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "restic.h"
#include "store/memo.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define RESTORED "restic-restored"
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

static void set(struct store_ledger *ledger, const char *name)
{
    store_memo_save(ledger, name, assay_bytes_of("1"));
}

/* Renews the memo, which must not expire while backups fail. */
static bool is_set(struct store_ledger *ledger, const char *name)
{
    struct assay_buffer memo = {0};
    const bool is_there = store_memo_load(ledger, name, &memo);

    assay_buffer_clear(&memo);
    if (is_there) {
        set(ledger, name);
    }
    return is_there;
}

struct cli_backup_history cli_backup_history_read(struct store_ledger *ledger)
{
    return (struct cli_backup_history){is_set(ledger, repository_memo().text),
                                       is_set(ledger, RESTORED)};
}

void cli_backup_history_note_restore(struct store_ledger *ledger)
{
    set(ledger, RESTORED);
}

void cli_backup_history_note_upload(struct store_ledger *ledger)
{
    set(ledger, repository_memo().text);
    store_memo_remove(ledger, RESTORED);
}
