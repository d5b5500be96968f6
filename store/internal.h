/* SPDX-License-Identifier: Apache-2.0 */
/*
 * internal.h - what the store's own files share: the environment, its tables
 * and the form of their keys (docs/engineers/store.md). Not installed.
 */
#ifndef ASSAY_STORE_INTERNAL_H
#define ASSAY_STORE_INTERNAL_H

#ifndef STORE_INTERNALS
#error "Only store/ and its tests see this header. Others use store/handle.h."
#endif

#include <lmdb.h>
#include <pthread.h>
#include <stdatomic.h>

#include "contents.h"
#include "damaged.h"
#include "handle.h"
#include "ledger.h"
#include "local.h"
#include "log.h"
#include "numbers.h"
#include "view.h"
#include "view_cache.h"
#include "view_memo.h"

/* Format 1 is the same without drafts. A larger one is refused. */
#define STORE_FORMAT 2

/* The tables, in one LMDB environment. */
enum store_table {
    STORE_RECORDS,  /* lsn -> row head, envelope, body */
    STORE_IDS,      /* nothing -> first 8 bytes of id, lsn */
    STORE_LOGS,     /* log lsn -> seq, lsn */
    STORE_FRONTIER, /* log lsn -> grant, team, key, heads */
    STORE_REFS,     /* named lsn -> kind, lsn */
    STORE_MISSING,  /* named id -> kind, lsn */
    STORE_LISTS,    /* tag, key -> lsn */
    STORE_LOCAL,    /* tag, key -> trust, erasures: this ledger's own */
    STORE_META,     /* name -> format, counters */
    STORE_TABLE_COUNT
};

/* One head in the table of the frontier. */
struct store_frontier_head {
    uint64_t lsn;
    uint64_t seq;
    uint8_t id[ASSAY_ID_SIZE];
};

/* A log in the table of the frontier; head_count heads follow. */
struct store_frontier {
    uint64_t record_count;
    uint8_t grant[ASSAY_ID_SIZE];
    uint8_t team[ASSAY_ID_SIZE];
    uint8_t key[ASSAY_KEY_SIZE];
    uint32_t role;
    uint32_t signoffs;
    uint32_t is_root;
    uint32_t head_count;
};

/* Counters and positions; one value in the table of meta. */
struct store_meta {
    uint64_t format;
    uint64_t last_lsn;
    uint64_t last_received_s;
    struct store_stats stats; /* disk_bytes is unused here. */
};

/* Tags of the table of lists; the rest of the key follows. */
enum store_list_tag {
    STORE_TAG_KIND = 1,     /* kind, 1 byte */
    STORE_TAG_TOPIC = 2,    /* first 8 bytes of SHA-256(topic) */
    STORE_TAG_TEAM = 3,     /* LSN of the founding record: claims */
    STORE_TAG_SHA256 = 4,   /* first 8 bytes */
    STORE_TAG_URL = 5,      /* first 8 bytes of SHA-256(url) */
    STORE_TAG_KEY = 6,      /* first 8 bytes of a key: grants to it */
    STORE_TAG_GRANTS = 7,   /* LSN of the founding record: grants of a team */
    STORE_TAG_BODILESS = 8, /* nothing: records whose body is still to come */
    STORE_TAG_PAGE = 9      /* first 8 bytes of a page's key: its notices */
};

struct store_ended_logs;
struct store_kept;
struct store_row_cache;

/* Ended views that are kept: one for each thread that is making a page. */
#define STORE_RESTED_MAX 8

struct store_ledger {
    char *dir;
    int dir_fd;
    enum store_mode mode;
    MDB_env *env;
    MDB_dbi tables[STORE_TABLE_COUNT];
    /* Views and batches hold it for reading, resizing the map for writing. */
    pthread_rwlock_t map_lock;
    /* Held by a thread while it waits to change the map. */
    pthread_mutex_t turnstile;
    uint64_t headroom; /* Bytes that the map has free when a batch begins. */
    struct store_ended_logs *ended_logs; /* What views showed; ended_logs.h. */
    /* What the last views learnt. */
    _Atomic(struct store_view *) rested[STORE_RESTED_MAX];
    const struct store_watch *watch; /* Lent; NULL where nobody watches. */
    uint64_t lift_count; /* Erasures that the batches of this process lifted. */
    atomic_bool has_erased; /* A batch of this process changed their list. */
    atomic_bool has_doomed; /* This process made an object deletable. */
    /* Changes to the list of erasures before env's first batch; until that
     * batch, UINT64_MAX. */
    _Atomic(uint64_t) clean_of;
    _Atomic(struct store_kept *) attached[STORE_ATTACHMENT_COUNT];
    /* Of teams/own_teams_cache.c. May be NULL. */
    struct store_kept *own_teams;
};

/* Ids that a view remembers: those of a chain, or of a batch's last records.
 * A place is told by one byte of the id; the newest stays. */
#define STORE_KNOWN_IDS 256

/* Some values of an index under one key, side by side and in order. */
struct store_index_page {
    const uint8_t *values; /* Borrowed from the view. */
    uint32_t count;
    bool is_read;
    bool is_all; /* The key has no other values. */
};

/* An id whose record was seen; an LSN of 0 is none. */
struct store_known_id {
    struct assay_id id;
    uint64_t lsn;
    /* It is not kept in a batch, where references come. */
    struct store_index_page namers;
};

/* Records that a view may have read to learn who speaks, where what it learnt
 * is kept for the next one: some 300 bytes for each. */
#define STORE_LEARNT_MAX 16384

struct store_view {
    struct store_ledger *ledger;
    MDB_txn *txn;
    uint64_t commits;   /* What it shows; also while it rests. */
    size_t learnt;      /* Records that the rules have read. */
    bool is_batch;      /* Its transaction is a batch's, which ends it. */
    bool is_trial;      /* It shows a commit that may never come. */
    bool is_doubted;    /* Its rows are being checked, and not believed. */
    enum assay_err err; /* The first; see reads.h. Only the root has it. */
    struct store_filter mask; /* With one, its transaction is borrowed. */
    bool checks_bodies;       /* These two are for a mask; see damaged.h. */
    void (*recover)(void *context);
    struct store_view *base; /* Which lends it; else NULL. */
    bool stands_for_base; /* It gives the reasons of erasures, and ends base. */
    uint64_t as_of_s;
    uint64_t last_lsn;
    struct assay_log_view logs;
    struct assay_validity *validity; /* NULL until it is asked for. */
    struct store_kept *names;        /* Likewise; of chain/names.c. */
    store_mask_key_fn mask_key;      /* NULL unless it shares its names. */
    struct store_kept *masked_names; /* Left by a masked view for the next. */
    struct store_cached_answer cached[STORE_QUESTION_COUNT];
    struct store_memo_table memos[STORE_MEMO_SORT_COUNT];
    /* The rest is used only in the view that store_view_root gives. */
    struct store_row_cache *rows; /* NULL until a view has masked this one. */
    struct store_damaged damaged;
    uint64_t damage_count;   /* Reads of damage that no fence has kept out. */
    uint64_t unreadable_lsn; /* The last record that could not be read. */
    /* As far as they were needed; none in a batch. */
    MDB_cursor *cursors[STORE_TABLE_COUNT];
    /* Telling an id's LSN means hashing a record, and a walk over a chain asks
     * for the same few again and again. A row tells two: its own, and that of
     * the grant whose log it is in. */
    struct store_known_id known[STORE_KNOWN_IDS];
};

/* The view that lends its transaction to this one, or else this one. It keeps
 * what is the same under every mask and for every time. */
static inline struct store_view *store_view_root(struct store_view *view)
{
    while (view->base != NULL) {
        view = view->base;
    }
    return view;
}

/* The value under a key, borrowed from the view. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_table_get(struct store_view *view, enum store_table table,
                               MDB_val key, MDB_val *val_out);

/* Codes of LMDB and of the system, as ours. */
enum assay_err store_err_from_mdb(int code);
enum assay_err store_err_from_errno(int code);

/* Commits a transaction, which is gone afterwards, whatever comes of it. */
ASSAY_MUST_CHECK
enum assay_err store_commit(struct store_ledger *ledger, MDB_txn *txn);

/* Opens with another map size, 0 being the file's own, and another headroom, in
 * bytes: for tests of growth. */
ASSAY_MUST_CHECK
enum assay_err store_ledger_open_sized(const char *dir, enum store_mode mode,
                                       uint64_t map_size, uint64_t headroom,
                                       struct store_ledger **ledger_out,
                                       struct assay_fault *fault_out);

/* Opens a database file that nobody changes, for views only. It has no folder
 * and takes no locks. The codes of store_ledger_open. */
ASSAY_MUST_CHECK
enum assay_err store_ledger_open_copy(const char *path,
                                      struct store_ledger **ledger_out);

/*
 * Begins a transaction, taking in the map's growth by another process; one
 * that writes finds the ledger's headroom in the map, which grows for it. The
 * caller holds map_lock for reading. Where the map changes, that is released
 * and taken again, and all views of this process are waited for: the thread
 * must hold none.
 */
ASSAY_MUST_CHECK
enum assay_err store_ledger_begin(struct store_ledger *ledger, unsigned flags,
                                  MDB_txn **txn_out);

/* Closes the database and opens it again, with map_lock as above. */
ASSAY_MUST_CHECK
enum assay_err store_ledger_reopen(struct store_ledger *ledger);

/* Opens DIR safely: a real folder, the caller's own, not world-writable. */
ASSAY_MUST_CHECK
enum assay_err store_folder_open(const char *dir, int *fd_out,
                                 struct assay_fault *fault_out);

/* Makes DIR and its missing parents, mode 0700; fine if it is there. */
ASSAY_MUST_CHECK
enum assay_err store_folder_make(const char *dir);

/* Reads and writes the counters. */
ASSAY_MUST_CHECK
enum assay_err store_meta_get(struct store_ledger *ledger, MDB_txn *txn,
                              struct store_meta *meta_out);
ASSAY_MUST_CHECK
enum assay_err store_meta_put(struct store_ledger *ledger, MDB_txn *txn,
                              const struct store_meta *meta);

/* The first entry of a table from *key on (MDB_SET_RANGE), or its last one
 * (MDB_LAST). Borrows from the view; val_out may be NULL. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_table_seek(struct store_view *view, enum store_table table,
                                MDB_cursor_op where, MDB_val *key,
                                MDB_val *val_out);

/* Frees what the last view learnt, which borrows from the map. */
void store_view_forget(struct store_ledger *ledger);

/* Initialises a view over a transaction. */
void store_view_over(struct store_view *view, struct store_ledger *ledger,
                     MDB_txn *txn, uint64_t last_lsn);

/* LMDB takes keys as void pointers but does not write to them. */
static inline MDB_val store_val(const void *data, size_t len)
{
    union {
        const void *in;
        void *out;
    } both = {.in = data};

    return (MDB_val){len, both.out};
}

#endif
