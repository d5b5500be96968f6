/* SPDX-License-Identifier: Apache-2.0 */
/*
 * whole.h - a backup of all that contents.h says is kept, in a folder, or of
 * the records and saved files in one file; and a ledger made from either. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_WHOLE_H
#define ASSAY_STORE_TRANSFER_WHOLE_H

#include "../contents.h"
#include "../erasure/list.h"

#include <limits.h>

/* restic's password. It is in the backup, and a restore keeps it in the ledger,
 * where the next backup looks for it. */
#define STORE_WHOLE_PASSWORD STORE_PATH_SETTINGS "/backup.password"

struct store_whole_report {
    uint64_t pages;
    uint64_t damaged_pages;   /* They were left out. */
    uint64_t unfetched_pages; /* The bucket did not give them. */
    uint64_t settings;        /* Files. */
    bool has_node_key;
    bool has_bucket;
    bool is_damaged; /* The database has failed its check. */
    bool has_loss;   /* The last backup may have what a repair has lost. */
    /* After a failure: the file at fault, or empty. It may be relative to the
     * backup's folder or the ledger's. */
    char path[PATH_MAX];
};

struct store_whole_backup {
    const char *dir;
    const char *const *settings; /* Files and folders; each keeps its name. */
    size_t setting_count;
    bool fetches;        /* The files in a bucket, too. */
    bool refuses_damage; /* Even in a folder that has no backup yet. */
};

/*
 * Makes dir a whole backup, while others write. The backup that was there stays
 * until the new one is complete and its database has passed the check, whatever
 * happens. Follows the ledger's watch, and always fills in the report. Damage
 * is noted in the ledger (../check/damage.h).
 *
 * ASSAY_E_CORRUPT with is_damaged or has_loss: nothing was replaced.
 * ASSAY_E_EXISTS: dir has something else. ASSAY_E_PEER: it has the backup of
 * another ledger. ASSAY_E_BUSY: another process is using it. ASSAY_E_AMBIGUOUS:
 * two settings have the same name. ASSAY_E_KEY: a key file is damaged, and the
 * backup has a better copy. And the codes of files and views.
 */
ASSAY_MUST_CHECK
enum assay_err store_whole_back_up(struct store_ledger *ledger,
                                   const struct store_whole_backup *backup,
                                   struct store_whole_report *report);

/* Writes a new file with the database and the saved files on the ledger's disk,
 * as store_backup writes the database alone. has_bucket: some are not there. */
ASSAY_MUST_CHECK
enum assay_err store_file_back_up(struct store_ledger *ledger, const char *path,
                                  struct store_whole_report *report);

struct store_whole_restore {
    const char *backup;
    const char *dir;
    const char *settings; /* A folder for them; NULL: in the ledger's. */
    bool skips_damaged_pages;
    const struct store_erasures *erasures; /* As in restore.h. */
    const struct store_watch *watch;
};

/*
 * Checks every file of a backup, and then makes a ledger of it. The database
 * comes last, so there is no ledger after a failure or a kill, and the next try
 * may use the same folder. Tidy the ledger afterwards (erasure/tidy.h).
 *
 * ASSAY_E_NOT_FOUND: not a backup. ASSAY_E_CORRUPT: a file is missing, cut
 * or changed. ASSAY_E_KEY: dir has another key under the same name.
 * ASSAY_E_EXISTS: it has a ledger.
 */
ASSAY_MUST_CHECK
enum assay_err store_whole_restore(const struct store_whole_restore *restore,
                                   struct store_whole_report *report,
                                   struct assay_fault *fault_out);

/* The same from one file, which may be a database alone. The report's path is
 * set if only saved files are damaged. */
ASSAY_MUST_CHECK
enum assay_err store_file_restore(const struct store_whole_restore *restore,
                                  struct store_whole_report *report,
                                  struct assay_fault *fault_out);

/* Adds the erasures of a whole backup. ASSAY_E_NOT_FOUND if it is none. */
ASSAY_MUST_CHECK
enum assay_err store_whole_erasures(const char *backup,
                                    struct store_erasures *list);

#endif
