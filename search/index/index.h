/* SPDX-License-Identifier: Apache-2.0 */
/*
 * index.h - the search index in DIR/search (docs/engineers/store.md): its files
 * and the connections to them. Functions in this folder that return nothing
 * fail through sql.err.
 */
#ifndef ASSAY_SEARCH_INDEX_INDEX_H
#define ASSAY_SEARCH_INDEX_INDEX_H

#include "../words/terms.h"
#include "sql.h"
#include "store/contents.h"
#include "store/view.h"

#include <sys/stat.h>

/* An index of any other format is made again. */
#define SEARCH_INDEX_FORMAT "16"

#define SEARCH_INDEX_FILE STORE_PATH_SEARCH "/index.db"
#define SEARCH_PAGE_SIZE 4096

/* Counters of the ledger that change whenever text leaves it. */
struct search_removals {
    uint64_t changes; /* To the list of erasures. */
    uint64_t erased;
    uint64_t dropped;
};

/* How far the index has followed the ledger. Zeros in a new one. */
struct search_index_state {
    uint64_t lsn;
    struct assay_id id; /* Of that record: another ledger has another. */
    uint64_t commits;
    uint64_t record_bytes;
    struct search_removals removals;
    uint64_t last_wording; /* See postings.h. */
    uint64_t wording_count;
    uint64_t postings_version; /* Random, and new whenever a list changes. */
    uint64_t lengths[SEARCH_FAMILIES]; /* Of all wordings together. */
    uint64_t languages;
};

/* The lengths of some lists of the first block; see postings.h. */
struct search_list_sizes {
    uint64_t pruned_count;  /* Of wordings, when the lists were read. */
    uint64_t entries[8192]; /* A term, and below it a number of postings. */
};

/* A connection. */
struct search_index {
    struct search_sql sql;
    struct store_ledger *ledger;
    struct search_index_state state;
    struct search_stemmers stemmers;
    struct search_list_sizes list_sizes;
    struct search_posting_cache *posting_cache; /* Only a server has one. */
    bool is_temporary;
    uint64_t use_count;
    struct stat file;
};

typedef void search_index_work_fn(struct search_index *index, void *context);

/* What to do if the folder can't be written. */
enum search_fallback {
    SEARCH_FALLBACK_NONE,
    SEARCH_FALLBACK_QUICK, /* Read the index as it lies, or make a small one. */
    SEARCH_FALLBACK_ANY    /* Make a temporary index, however long it takes. */
};

/*
 * Calls work with a connection that no other thread has, and returns its error.
 * If the index proves damaged, work is called again with an empty one.
 */
ASSAY_MUST_CHECK
enum assay_err search_index_use(struct store_ledger *ledger,
                                enum search_fallback fallback,
                                search_index_work_fn *work, void *context);

/* Sizes the cache for writing, or again for reading. */
void search_index_set_cache(struct search_index *index, bool is_writing);

/* Reads and writes index->state. */
void search_index_load(struct search_index *index);
void search_index_save(struct search_index *index);

/* Notes the result of a look-up in the ledger. False for ASSAY_E_NOT_FOUND,
 * which is not a failure, and after any failure. Also false for
 * ASSAY_E_CORRUPT, which the view keeps unless a fence takes it back
 * (store/damaged.h). */
bool search_index_found(struct search_index *index, enum assay_err err);

/* Whether the ledger has a folder for the index. Does not load SQLite. */
bool search_index_exists(struct store_ledger *ledger);

/* Deletes the index, also while others use it. The errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_index_delete(struct store_ledger *ledger);

/* Notes that the files have no trace of what state.removals counts. */
void search_index_set_wiped(struct search_index *index);

/* Whether that was noted for these removals. Does not load SQLite. */
bool search_index_is_wiped(struct store_ledger *ledger,
                           const struct search_removals *removals);

#endif
