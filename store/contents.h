/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contents.h - the one list of all that a ledger's folder holds: files, and
 * the sorts of entries in the table local. Every way of copying a ledger
 * follows it. Whatever keeps new state adds a line here, a row in contents.c
 * and one in docs/engineers/store.md. Not installed.
 */
#ifndef ASSAY_STORE_CONTENTS_H
#define ASSAY_STORE_CONTENTS_H

#include "protocol/bytes.h"

#include <stdbool.h>
#include <stddef.h>

/* What a backup does about a part of the ledger. */
enum store_fate {
    STORE_KEPT,    /* It is copied, since nothing else can give it back. */
    STORE_REMADE,  /* It is made again from what is kept. */
    STORE_RUNNING, /* It belongs to a running process. */
    STORE_DOOMED   /* It may have erased text, and is never copied. */
};

#define STORE_PATH_DB "db"
#define STORE_PATH_DATA STORE_PATH_DB "/data.mdb"
#define STORE_PATH_DATA_LOCK STORE_PATH_DB "/lock.mdb"
#define STORE_PATH_DAMAGED STORE_PATH_DB "/damaged-"
#define STORE_PATH_CAPTURES "captures"
#define STORE_PATH_BUCKET "bucket"
#define STORE_PATH_BUCKET_SETTINGS STORE_PATH_BUCKET "/settings"
#define STORE_PATH_BUCKET_IN_USE STORE_PATH_BUCKET "/in-use"
#define STORE_PATH_BUCKET_STORED STORE_PATH_BUCKET "/stored"
#define STORE_PATH_BUCKET_DOOMED STORE_PATH_BUCKET "/doomed"
#define STORE_PATH_BUCKET_CACHE STORE_PATH_BUCKET "/cache"
#define STORE_PATH_REPORTS "reports"
#define STORE_PATH_ERASURES "erasures"
#define STORE_PATH_HIDDEN "hidden.list"
#define STORE_PATH_KEYS "keys"
#define STORE_PATH_NODE_KEY "node.key"
#define STORE_PATH_SETTINGS "settings"
#define STORE_PATH_LANGUAGES "languages"
#define STORE_PATH_TOLD_PUBLIC "told-public"
#define STORE_PATH_TOLD_STALE "told-stale"
#define STORE_PATH_CACHE "cache"
#define STORE_PATH_SEARCH "search"
#define STORE_PATH_MODEL "model"
#define STORE_PATH_WEBSITES "websites"
#define STORE_PATH_INCOMING "incoming"
#define STORE_PATH_ASIDE "aside"
#define STORE_PATH_REPAIRING "repairing"
#define STORE_PATH_UPLOADS "uploads"
#define STORE_PATH_MISSING "missing-files"
#define STORE_PATH_CONTROL "control.sock"
#define STORE_PATH_NODE_LOCK "assayd.lock"
#define STORE_PATH_PEER_STATES "peers.state"

/* A path stands for all that is below it. One that ends in "-" stands for all
 * names that begin so. The first line that fits counts. */
#define STORE_PATH_MAP(X)                                                      \
    X(STORE_PATH_DATA, STORE_KEPT)                                             \
    X(STORE_PATH_DATA_LOCK, STORE_RUNNING)                                     \
    X(STORE_PATH_DAMAGED, STORE_DOOMED)                                        \
    X(STORE_PATH_CAPTURES, STORE_KEPT)                                         \
    X(STORE_PATH_BUCKET_SETTINGS, STORE_KEPT)                                  \
    X(STORE_PATH_BUCKET_IN_USE, STORE_RUNNING)                                 \
    X(STORE_PATH_BUCKET_STORED, STORE_REMADE)                                  \
    X(STORE_PATH_BUCKET_DOOMED, STORE_REMADE)                                  \
    X(STORE_PATH_BUCKET_CACHE, STORE_REMADE)                                   \
    X(STORE_PATH_BUCKET, STORE_REMADE)                                         \
    X(STORE_PATH_REPORTS, STORE_KEPT)                                          \
    X(STORE_PATH_ERASURES, STORE_KEPT)                                         \
    X(STORE_PATH_KEYS, STORE_KEPT)                                             \
    X(STORE_PATH_NODE_KEY, STORE_KEPT)                                         \
    X(STORE_PATH_SETTINGS, STORE_KEPT)                                         \
    X(STORE_PATH_LANGUAGES, STORE_KEPT)                                        \
    X(STORE_PATH_TOLD_PUBLIC, STORE_KEPT)                                      \
    X(STORE_PATH_TOLD_STALE, STORE_KEPT)                                       \
    X(STORE_PATH_CACHE, STORE_REMADE)                                          \
    X(STORE_PATH_SEARCH, STORE_REMADE)                                         \
    X(STORE_PATH_MODEL, STORE_REMADE)                                          \
    X(STORE_PATH_WEBSITES, STORE_REMADE)                                       \
    X(STORE_PATH_INCOMING, STORE_REMADE)                                       \
    X(STORE_PATH_ASIDE, STORE_DOOMED)                                          \
    X(STORE_PATH_REPAIRING, STORE_RUNNING)                                     \
    X(STORE_PATH_UPLOADS, STORE_RUNNING)                                       \
    X(STORE_PATH_HIDDEN, STORE_REMADE)                                         \
    X(STORE_PATH_PEER_STATES, STORE_REMADE)                                    \
    X(STORE_PATH_MISSING, STORE_RUNNING)                                       \
    X(STORE_PATH_CONTROL, STORE_RUNNING)                                       \
    X(STORE_PATH_NODE_LOCK, STORE_RUNNING)

/* docs/engineers/store.md has the keys and values. */
enum store_local_tag {
    STORE_LOCAL_TRUST = 1,
    STORE_LOCAL_ERASURE = 2,
    STORE_LOCAL_WANTED = 3,
    STORE_LOCAL_DROP = 4,
    STORE_LOCAL_LOST = 9,
    STORE_LOCAL_ERASED = 10,
    STORE_LOCAL_WIPED = 11,
    STORE_LOCAL_HIDDEN = 12,
    STORE_LOCAL_SHOWN = 13,
    STORE_LOCAL_RELEASED = 14,
    STORE_LOCAL_DOMAIN = 15,
    STORE_LOCAL_IMPORTED = 16,
    STORE_LOCAL_ACCESS = 18,
    STORE_LOCAL_PARTNERS = 19,
    STORE_LOCAL_UNDONE = 20,
    STORE_LOCAL_HEARD = 21,
    STORE_LOCAL_MOVE = 22,
    STORE_LOCAL_MIRROR = 23,
    STORE_LOCAL_SERIES = 24,
    STORE_LOCAL_WITNESSED = 25,
    STORE_LOCAL_RECEIPTS = 26,
    STORE_LOCAL_RESTORED = 27,
    STORE_LOCAL_PROOFS = 28
};

/* The ways in which entries of the table local are copied. A backup has the
 * whole table, and a file of records has none of it. */
enum store_carrier {
    STORE_BY_REPAIR = 1 << 0,
    STORE_BY_ERASURES_FOLDER = 1 << 1,
    STORE_BY_ERASURES_EXPORT = 1 << 2,
    /* To a desk's other nodes, into its file, and in a move. */
    STORE_BY_DESK = 1 << 3,
    /* The whole ledger's; a desk takes its share into its file and in a move.
     */
    STORE_BY_LEAVING_DESK = 1 << 4,
    STORE_BY_MIRROR = 1 << 5,
    /* From a mirror back to a restored node. */
    STORE_BY_RECOVERY = 1 << 6,
    /* Into kept pages and static sites, which a change makes out of date. */
    STORE_BY_PAGES = 1 << 7,
    /* To a restore in the same folder (erasure/hidden_list.h). */
    STORE_BY_HIDDEN_LIST = 1 << 8
};

/* In place of a key's length. */
#define STORE_ANY_LEN SIZE_MAX

/* One sort of entries. Keys are without their tag. */
struct store_sort {
    const char *name;
    enum store_local_tag tag;
    unsigned carriers;
    size_t key_len;
    size_t value_min;
    size_t value_max; /* 0: any. */
    size_t part_at;
    uint8_t part;       /* Unless it is 0, the key has this byte at part_at. */
    bool has_counter;   /* Its changes are counted in tag 11 or 21. */
    unsigned decisions; /* A bit for each sort of decision that it becomes. */
};

struct store_content {
    const char *path;
    enum store_fate fate;
};

/* The index-th path of the list; NULL behind the last. */
const struct store_content *store_contents_at(size_t index);

/* The line that covers a path in the ledger's folder; NULL if there is none. */
const struct store_content *store_contents_of_path(const char *path);

/* The index-th sort, in the order of their tags; NULL behind the last. */
const struct store_sort *store_contents_sort_at(size_t index);

/* The first sort of a tag, and the sort of a key; NULL if there is none. */
const struct store_sort *store_contents_of_tag(unsigned tag);
const struct store_sort *store_contents_of_key(unsigned tag,
                                               struct assay_bytes key);

/* Whether a carrier takes the entry with this key. */
bool store_contents_carries(enum store_carrier carrier, unsigned tag,
                            struct assay_bytes key);

/* Moves to the next tag of which a carrier takes anything; begin with 0. False
 * at the end. */
bool store_contents_next_tag(enum store_carrier carrier,
                             enum store_local_tag *tag);

/* Whether a ledger may have this path: it is on the list, leads to something on
 * it, or is being written (system/files.h). */
bool store_contents_allow(const char *path);

#endif
