/* SPDX-License-Identifier: Apache-2.0 */
/*
 * integrity.h - checks a whole ledger, and repairs a damaged one.
 */
#ifndef ASSAY_STORE_INTEGRITY_INTEGRITY_H
#define ASSAY_STORE_INTEGRITY_INTEGRITY_H

#include "../watch.h"

struct store_integrity_report {
    uint64_t records;       /* Re-opened, re-verified, hash and id. */
    uint64_t index_entries; /* Confirmed both ways. */
    uint64_t captures;      /* Files hashed again. */
    uint64_t problems;
};

struct store_integrity_hooks {
    void *context;
    /* One problem: a sentence and, where it is about a record, its LSN. */
    void (*problem)(void *context, uint64_t lsn, const char *sentence);
    /* Progress, now and then; total may be 0. False stops the check. */
    bool (*progress)(void *context, uint64_t done, uint64_t total);
};

/* Every record re-verified (on all cores), every index entry confirmed both
 * ways, counters compared, captures re-hashed. Hooks are called by the calling
 * thread. ASSAY_OK also where there are problems: the report counts them.
 * ASSAY_E_STOPPED, ASSAY_E_BUSY (no thread can be had), ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err store_integrity_test(struct store_ledger *ledger,
                                    const struct store_integrity_hooks *hooks,
                                    struct store_integrity_report *report_out);

#define STORE_REPAIR_NAME_MAX 32

/* A record that a repair could not save, or only without its text. */
struct store_loss {
    uint64_t lsn;
    uint64_t id; /* The first eight bytes, big-endian. */
    bool is_text;
};

struct store_repaired {
    struct store_integrity_report report; /* Of the new database. problems
                                         counts what the old one has lost. */
    uint64_t lost;                        /* Records that were not copied. */
    char old_name[STORE_REPAIR_NAME_MAX]; /* Of the old database, in DIR. */
    struct store_loss *losses; /* Those that are known, by LSN; malloc'ed. */
    size_t loss_count;
};

/*
 * Copies every record that verifies, with its LSN and time, and with trust and
 * erasures, into a new database beside the damaged one. Checks the new database
 * and puts it in place. Hooks hear of what is lost. Until the end, and after
 * any failure, DIR has the old database.
 *
 * ASSAY_E_BUSY where another process has the ledger open, ASSAY_E_CORRUPT where
 * nothing can be saved, ASSAY_E_STOPPED, and the codes of store_ledger_open.
 * This process must not have the ledger open.
 */
ASSAY_MUST_CHECK
enum assay_err store_repair_folder(const char *dir,
                                   const struct store_integrity_hooks *hooks,
                                   struct store_repaired *repaired_out,
                                   struct assay_fault *fault_out);

/* The same, and each time of arrival after latest_s becomes latest_s. */
ASSAY_MUST_CHECK
enum assay_err store_repair_times(const char *dir, uint64_t latest_s,
                                  const struct store_integrity_hooks *hooks,
                                  struct store_repaired *repaired_out,
                                  struct assay_fault *fault_out);

/* Writes a consistent, compacted copy of the database to a new file (mode
 * 0600, never overwriting: ASSAY_E_EXISTS), while others write. Synced
 * before it is put in place, and removed where the ledger's watch stops it
 * (ASSAY_E_STOPPED). Keys and captures are not in it. */
ASSAY_MUST_CHECK
enum assay_err store_backup(struct store_ledger *ledger, const char *path);

#endif
