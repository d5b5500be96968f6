/* SPDX-License-Identifier: Apache-2.0 */
/*
 * settings.h - which bucket has a ledger's saved files: DIR/bucket/settings.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_SETTINGS_H
#define ASSAY_WORKFLOW_BUCKET_SETTINGS_H

#include "address.h"
#include "cipher.h"
#include "store/ledger.h"

#define BUCKET_OWNER_SIZE 33
#define BUCKET_CACHE_USUAL ((uint64_t)2 << 30)

struct bucket_settings {
    struct bucket_address address;
    char owner[BUCKET_OWNER_SIZE]; /* Random; the bucket has it, too. */
    uint64_t cache_size;
    bool is_leaving;    /* The files are moving back to the disk. */
    bool is_in_backups; /* A whole backup fetches the files. */
    struct bucket_cipher cipher;
};

/* ASSAY_E_NOT_FOUND if the ledger has no bucket; ASSAY_E_CORRUPT; the errors of
 * files. */
ASSAY_MUST_CHECK
enum assay_err bucket_settings_load(struct store_ledger *ledger,
                                    struct bucket_settings *settings_out);

ASSAY_MUST_CHECK
enum assay_err bucket_settings_save(struct store_ledger *ledger,
                                    const struct bucket_settings *settings);

/* Whether every object is encrypted. */
bool bucket_settings_is_encrypted(const struct bucket_settings *settings);

/* A flag is an empty file in the ledger's folder (store/contents.h). */
bool bucket_flag_is_set(struct store_ledger *ledger, const char *path);
ASSAY_MUST_CHECK
enum assay_err bucket_flag_set(struct store_ledger *ledger, const char *path);

#endif
