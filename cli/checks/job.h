/* SPDX-License-Identifier: Apache-2.0 */
/*
 * job.h - an import of fact checks under way. Its steps, in order:
 *
 *   entries.h  makes a check of each row
 *   known.h    finds the checks that the ledger has
 *   plan.h     decides what becomes of each row
 *   signing.h  writes the records
 *   summary.h  tells the user
 *
 * The table has the memory of all steps, and their first error.
 */
#ifndef ASSAY_CLI_CHECKS_JOB_H
#define ASSAY_CLI_CHECKS_JOB_H

#include "../quote/fold.h"
#include "../tables/map.h"
#include "../terminal/progress.h"
#include "protocol/id_table.h"
#include "store/desk/imports.h"
#include "store/transfer/lsn_set.h"
#include "web/formats/check.h"

/* What becomes of a row. */
enum cli_fate {
    CLI_FATE_NEW,
    CLI_FATE_CHANGED,
    CLI_FATE_HERE,
    CLI_FATE_REPEATED, /* Another row of the file is the same check. */
    CLI_FATE_KEPT_OUT, /* Withdrawn, erased or corrected in the ledger. */
    CLI_FATE_SKIPPED,
    CLI_FATE_REFUSED,
    CLI_FATE_COUNT
};

/* The ways to find a check again. */
enum cli_key {
    CLI_KEY_CHECK, /* Its address and its claim. */
    CLI_KEY_ADDRESS,
    CLI_KEY_WORDING,
    CLI_KEY_COUNT
};

/* A verdict, or a source that reports a check. */
struct cli_known {
    uint64_t lsn;
    struct assay_id key; /* CLI_KEY_CHECK */
    struct cli_known *next[CLI_KEY_COUNT];
    bool is_live; /* Neither withdrawn nor replaced. */
    bool is_ours;
    bool is_verdict;
    bool is_matched; /* The file has a row for it. */
};

struct cli_entry {
    const struct cli_row *row;
    struct web_check check;
    struct assay_bytes title;
    struct assay_bytes body; /* The rationale without the title. */
    bool is_rating_given;    /* Not guessed from the word. */
    struct assay_id keys[CLI_KEY_COUNT];
    enum cli_fate fate;
    const char *remark; /* Why it is refused, or what was left out of it. */
    /* For a changed check: */
    const struct cli_known *known;
    bool keeps_claim;
    struct assay_id claim; /* The known check's. */
};

/* All that has one key. */
struct cli_slot {
    struct assay_id_entry entry;
    struct cli_known *known;
    struct cli_entry *row;
    /* For the key of a whole claim, which several desks' checks can share: */
    struct assay_id claim;
    size_t use_count;
    bool has_verdict;
};

struct cli_job {
    struct cli_table table;
    struct cli_map map;
    struct assay_id team;
    uint8_t origin[STORE_MARK_ORIGIN_SIZE];
    bool is_forced;
    struct cli_entry *entries; /* One for each row. */
    size_t counts[CLI_FATE_COUNT];
    size_t verdict_count; /* Of new and changed checks. */
    bool corrects_public; /* A published verdict has changed. */
    struct assay_id_entry *slots;
    struct store_lsn_set undone; /* Records of imports that were taken back. */
    struct web_held_check held;
    struct cli_folded folded;
    struct cli_progress progress;
};

/* NULL if memory ran out. */
struct cli_job *cli_job_new(void);
void cli_job_free(struct cli_job *job);

/* Whether there was neither an error nor Ctrl-C. */
bool cli_job_goes_on(struct cli_job *job);

/* The slot of a key, which is made if there is none; NULL if memory ran out. */
struct cli_slot *cli_job_slot(struct cli_job *job, const struct assay_id *key);

/* Whether an entry gets records. */
bool cli_entry_is_written(const struct cli_entry *entry);

/* Keeps the first reason. */
void cli_entry_refuse(struct cli_entry *entry, const char *reason);

#endif
