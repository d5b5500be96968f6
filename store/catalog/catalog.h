/* SPDX-License-Identifier: Apache-2.0 */
/*
 * catalog.h - the search index in DIR/search (docs/store.md): its files and the
 * connections to them. The code says catalog, since the ledger has indexes of
 * its own. Functions in this folder that return nothing fail through sql.err.
 */
#ifndef ASSAY_STORE_CATALOG_CATALOG_H
#define ASSAY_STORE_CATALOG_CATALOG_H

#include "../view.h"
#include "../words/terms.h"
#include "sql.h"

#include <sys/stat.h>

#define STORE_CATALOG_FOLDER "search"

/* An index of any other format is made again. */
#define STORE_CATALOG_FORMAT "1"

/* Counters of the ledger that change whenever text leaves it. */
struct store_removals {
    uint64_t changes; /* To the list of erasures. */
    uint64_t erased;
    uint64_t dropped;
};

/* How far the index has followed the ledger. Zeros in a new one. */
struct store_catalog_state {
    uint64_t lsn;
    struct assay_id id; /* Of that record: another ledger has another. */
    uint64_t commits;
    uint64_t record_bytes;
    struct store_removals removals;
    uint64_t last_wording; /* See postings.h. */
    uint64_t wording_count;
    uint64_t lengths[STORE_FAMILIES]; /* Of all wordings together. */
    uint64_t languages;
};

/* A connection. */
struct store_catalog {
    struct store_sql sql;
    struct store_ledger *ledger;
    struct store_catalog_state state;
    struct store_stemmers stemmers;
    bool is_temporary;
    struct stat file;
};

typedef void store_catalog_work_fn(struct store_catalog *catalog,
                                   void *context);

/*
 * Calls work with a connection that no other thread has, and returns its error.
 * If the index proves damaged, work is called again with an empty one. With
 * may_improvise, it gets a temporary index if the folder can't be written.
 */
ASSAY_MUST_CHECK
enum assay_err store_catalog_use(struct store_ledger *ledger,
                                 bool may_improvise,
                                 store_catalog_work_fn *work, void *context);

/* Reads and writes catalog->state. */
void store_catalog_load(struct store_catalog *catalog);
void store_catalog_save(struct store_catalog *catalog);

/* Notes the result of a look-up in the ledger. False for ASSAY_E_NOT_FOUND,
 * which is not a failure, and after any failure. */
bool store_catalog_found(struct store_catalog *catalog, enum assay_err err);

/* Whether the ledger has a folder for the index. Does not load SQLite. */
bool store_catalog_exists(struct store_ledger *ledger);

/* Deletes the index, also while others use it. The errors of files. */
ASSAY_MUST_CHECK
enum assay_err store_catalog_delete(struct store_ledger *ledger);

/* Notes that the files have no trace of what state.removals counts. */
void store_catalog_set_wiped(struct store_catalog *catalog);

/* Whether that was noted for these removals. Does not load SQLite. */
bool store_catalog_is_wiped(struct store_ledger *ledger,
                            const struct store_removals *removals);

#endif
