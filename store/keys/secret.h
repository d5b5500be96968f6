/* SPDX-License-Identifier: Apache-2.0 */
/*
 * secret.h - unlocks one of a ledger's keys, to sign with it.
 */
#ifndef ASSAY_STORE_KEYS_SECRET_H
#define ASSAY_STORE_KEYS_SECRET_H

#include "../ledger.h"

#ifdef __cplusplus
extern "C" {
#endif

/* A secret in locked memory: free with store_secret_free. */
struct store_secret {
    uint8_t bytes[ASSAY_SECRET_SIZE]; /* libsodium's: seed, public key. */
};

/* The locked object itself is allocated by sodium_malloc. */
void store_secret_free(struct store_secret *secret);

/* Unlocks a key. ASSAY_E_PASSPHRASE when one is needed and wrong or none. */
ASSAY_MUST_CHECK
enum assay_err store_keyring_unlock(struct store_ledger *ledger,
                                    const char *name,
                                    struct assay_bytes passphrase,
                                    struct store_secret **secret_out);

#ifdef __cplusplus
}
#endif

#endif
