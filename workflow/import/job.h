/* SPDX-License-Identifier: Apache-2.0 */
/*
 * job.h - an import of fact checks under way. Its steps, in order:
 *
 *   entries.h       makes a check of each row
 *   known_checks.h  finds the checks that the ledger has
 *   plan.h          decides what becomes of each row
 *
 * Whoever has the key then signs the plan.
 *
 * The table has the memory of all steps, and their first error.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_JOB_H
#define ASSAY_WORKFLOW_IMPORT_JOB_H

#include "../stored_check.h"
#include "formats/quote/fold.h"
#include "formats/tables/map.h"
#include "protocol/id_table.h"
#include "store/desk/imports.h"
#include "store/lsn_set.h"
#include "store/watch.h"

/* What becomes of a row. */
enum import_row_status {
    IMPORT_ROW_STATUS_NEW,
    IMPORT_ROW_STATUS_CHANGED,
    IMPORT_ROW_STATUS_HERE,
    IMPORT_ROW_STATUS_REPEATED, /* Another row of the file is the same check. */
    IMPORT_ROW_STATUS_KEPT_OUT, /* Withdrawn, erased or corrected in the ledger.
                                 */
    IMPORT_ROW_STATUS_SKIPPED,
    IMPORT_ROW_STATUS_REFUSED,
    IMPORT_ROW_STATUS_COUNT
};

/* The ways to find a check again. */
enum import_key {
    IMPORT_KEY_CHECK, /* Its address and its claim. */
    IMPORT_KEY_ADDRESS,
    IMPORT_KEY_WORDING,
    IMPORT_KEY_COUNT
};

/* A verdict, or a source that reports a check. */
struct import_known {
    uint64_t lsn;
    struct import_known *next[IMPORT_KEY_COUNT];
    bool is_live;     /* Neither withdrawn nor replaced. */
    bool is_reworded; /* It is known by the claim's newer wording. */
    bool is_ours;
    bool is_verdict;
    bool is_matched; /* The file has a row for it. */
};

struct import_entry {
    const struct fmt_row *row;
    struct fmt_check check;
    struct assay_bytes title;
    struct assay_bytes body; /* The rationale without the title. */
    bool is_rating_given;    /* Not guessed from the word. */
    struct assay_id keys[IMPORT_KEY_COUNT];
    enum import_row_status status;
    const char *remark; /* Why it is refused, or what was left out of it. */
    /* For a changed check: */
    const struct import_known *known;
    bool keeps_claim;
    struct assay_id claim; /* The known check's. */
};

/* All that has one key. */
struct import_slot {
    struct assay_id_entry entry;
    struct import_known *known;
    struct import_entry *row;
    /* For the key of a whole claim, which several desks' checks can share: */
    struct assay_id claim;
    size_t use_count;
    bool has_verdict;
};

struct import_job {
    struct fmt_table table;
    struct fmt_map map;
    struct assay_id team;
    uint8_t origin[STORE_MARK_ORIGIN_SIZE];
    bool is_forced;
    struct import_entry *entries; /* One for each row. */
    size_t counts[IMPORT_ROW_STATUS_COUNT];
    size_t verdict_count; /* Of new and changed checks. */
    bool corrects_public; /* A published verdict has changed. */
    struct assay_id_entry *slots;
    struct store_lsn_set undone; /* Records of imports that were taken back. */
    struct workflow_check held;
    struct fmt_folded folded;
    const struct store_watch
        *watch; /* Counts the rows of each step. Optional. */
    size_t done_count;
};

/* NULL if memory ran out. */
struct import_job *import_job_new(void);
void import_job_free(struct import_job *job);

/* Whether there was neither an error nor a stop by the watch. */
bool import_job_goes_on(struct import_job *job);

/* The slot of a key, which is made if there is none; NULL if memory ran out. */
struct import_slot *import_job_slot(struct import_job *job,
                                    const struct assay_id *key);

/* Whether an entry gets records. */
bool import_entry_is_written(const struct import_entry *entry);

/* Keeps the first reason. */
void import_entry_refuse(struct import_entry *entry, const char *reason);

#endif
