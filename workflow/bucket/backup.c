/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each backup fetches the files that it lacks, and holds them unencrypted. If
 * the store is down, it saves all else, and counts as incomplete until one has
 * every file.
 */
#include "backup.h"

#include "store/handle.h"
#include "survey.h"

#include <unistd.h>

/* A flag: the last backup had all files. */
#define BACKED_UP STORE_PATH_BUCKET "/backed-up"

enum assay_err bucket_backup_make(struct store_ledger *ledger,
                                  const struct store_whole_backup *backup,
                                  struct store_whole_report *report)
{
    const bool knows_all = bucket_flag_is_set(ledger, BUCKET_SURVEYED);
    struct store_whole_backup chosen = *backup;
    struct bucket_settings settings;

    chosen.fetches = bucket_settings_load(ledger, &settings) == ASSAY_OK &&
                     settings.is_in_backups;
    const enum assay_err err = store_whole_back_up(ledger, &chosen, report);

    if (err != ASSAY_OK || !report->has_bucket) {
        return err;
    }
    if (!chosen.fetches || !knows_all || report->unfetched_pages > 0 ||
        bucket_flag_set(ledger, BACKED_UP) != ASSAY_OK) {
        (void)unlinkat(store_ledger_dir_fd(ledger), BACKED_UP, 0);
    }
    return ASSAY_OK;
}

bool bucket_backup_is_incomplete(struct store_ledger *ledger)
{
    struct bucket_settings settings;

    return bucket_settings_load(ledger, &settings) == ASSAY_OK &&
           settings.is_in_backups && !bucket_flag_is_set(ledger, BACKED_UP);
}

const char *bucket_backup_gap(struct store_ledger *ledger)
{
    struct bucket_settings settings;

    if (bucket_settings_load(ledger, &settings) != ASSAY_OK) {
        return NULL;
    }
    if (!settings.is_in_backups) {
        return "Backups leave out the bucket's files. Run: assay files move "
               "--backup yes";
    }
    return bucket_flag_is_set(ledger, BACKED_UP)
               ? NULL
               : "The last backup may lack files of the bucket. Run it again; "
                 "see: assay help backup";
}
