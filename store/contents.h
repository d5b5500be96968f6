/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contents.h - the one list of all that a ledger's folder holds: files, and
 * tags of the table local. Backup, restore and check follow it. Whatever keeps
 * new state adds a line here and one in docs/engineers/store.md. Not installed.
 */
#ifndef ASSAY_STORE_CONTENTS_H
#define ASSAY_STORE_CONTENTS_H

#include <stdbool.h>
#include <stddef.h>

/* What a backup does about a part of the ledger. */
enum store_fate {
    STORE_KEPT,    /* It is copied, since nothing else can give it back. */
    STORE_REMADE,  /* It is made again from what is kept. */
    STORE_RUNNING, /* It belongs to a running process. */
    STORE_DOOMED   /* It may have erased text, and is never copied. */
};

/* Whose it is. What is a desk's goes along when that desk is downloaded or
 * moves (desk/decisions.h, transfer/desk_file.h). */
enum store_owner { STORE_OF_LEDGER, STORE_OF_DESK };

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
    X(STORE_PATH_DATA, STORE_KEPT, STORE_OF_DESK)                              \
    X(STORE_PATH_DATA_LOCK, STORE_RUNNING, STORE_OF_LEDGER)                    \
    X(STORE_PATH_DAMAGED, STORE_DOOMED, STORE_OF_LEDGER)                       \
    X(STORE_PATH_CAPTURES, STORE_KEPT, STORE_OF_DESK)                          \
    X(STORE_PATH_BUCKET_SETTINGS, STORE_KEPT, STORE_OF_LEDGER)                 \
    X(STORE_PATH_BUCKET_IN_USE, STORE_RUNNING, STORE_OF_LEDGER)                \
    X(STORE_PATH_BUCKET_STORED, STORE_REMADE, STORE_OF_LEDGER)                 \
    X(STORE_PATH_BUCKET_DOOMED, STORE_REMADE, STORE_OF_LEDGER)                 \
    X(STORE_PATH_BUCKET_CACHE, STORE_REMADE, STORE_OF_LEDGER)                  \
    X(STORE_PATH_BUCKET, STORE_REMADE, STORE_OF_LEDGER)                        \
    X(STORE_PATH_REPORTS, STORE_KEPT, STORE_OF_DESK)                           \
    X(STORE_PATH_ERASURES, STORE_KEPT, STORE_OF_LEDGER)                        \
    X(STORE_PATH_KEYS, STORE_KEPT, STORE_OF_LEDGER)                            \
    X(STORE_PATH_NODE_KEY, STORE_KEPT, STORE_OF_LEDGER)                        \
    X(STORE_PATH_SETTINGS, STORE_KEPT, STORE_OF_LEDGER)                        \
    X(STORE_PATH_LANGUAGES, STORE_KEPT, STORE_OF_LEDGER)                       \
    X(STORE_PATH_TOLD_PUBLIC, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_PATH_TOLD_STALE, STORE_KEPT, STORE_OF_LEDGER)                      \
    X(STORE_PATH_CACHE, STORE_REMADE, STORE_OF_LEDGER)                         \
    X(STORE_PATH_SEARCH, STORE_REMADE, STORE_OF_LEDGER)                        \
    X(STORE_PATH_MODEL, STORE_REMADE, STORE_OF_LEDGER)                         \
    X(STORE_PATH_WEBSITES, STORE_REMADE, STORE_OF_LEDGER)                      \
    X(STORE_PATH_INCOMING, STORE_REMADE, STORE_OF_LEDGER)                      \
    X(STORE_PATH_ASIDE, STORE_DOOMED, STORE_OF_LEDGER)                         \
    X(STORE_PATH_REPAIRING, STORE_RUNNING, STORE_OF_LEDGER)                    \
    X(STORE_PATH_UPLOADS, STORE_RUNNING, STORE_OF_LEDGER)                      \
    X(STORE_PATH_PEER_STATES, STORE_REMADE, STORE_OF_LEDGER)                   \
    X(STORE_PATH_MISSING, STORE_RUNNING, STORE_OF_LEDGER)                      \
    X(STORE_PATH_CONTROL, STORE_RUNNING, STORE_OF_LEDGER)                      \
    X(STORE_PATH_NODE_LOCK, STORE_RUNNING, STORE_OF_LEDGER)

/* Name and number; docs/engineers/store.md has the keys and values. */
#define STORE_LOCAL_MAP(X)                                                     \
    X(STORE_LOCAL_TRUST, 1, STORE_KEPT, STORE_OF_LEDGER)                       \
    X(STORE_LOCAL_ERASURE, 2, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_LOCAL_WANTED, 3, STORE_REMADE, STORE_OF_LEDGER)                    \
    X(STORE_LOCAL_DROP, 4, STORE_KEPT, STORE_OF_LEDGER)                        \
    X(STORE_LOCAL_LOST, 9, STORE_KEPT, STORE_OF_LEDGER)                        \
    X(STORE_LOCAL_ERASED, 10, STORE_KEPT, STORE_OF_DESK)                       \
    X(STORE_LOCAL_WIPED, 11, STORE_KEPT, STORE_OF_LEDGER)                      \
    X(STORE_LOCAL_HIDDEN, 12, STORE_KEPT, STORE_OF_DESK)                       \
    X(STORE_LOCAL_SHOWN, 13, STORE_KEPT, STORE_OF_LEDGER)                      \
    X(STORE_LOCAL_RELEASED, 14, STORE_KEPT, STORE_OF_DESK)                     \
    X(STORE_LOCAL_DOMAIN, 15, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_LOCAL_IMPORTED, 16, STORE_KEPT, STORE_OF_DESK)                     \
    X(STORE_LOCAL_ACCESS, 18, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_LOCAL_PARTNERS, 19, STORE_KEPT, STORE_OF_DESK)                     \
    X(STORE_LOCAL_UNDONE, 20, STORE_KEPT, STORE_OF_DESK)                       \
    X(STORE_LOCAL_HEARD, 21, STORE_KEPT, STORE_OF_DESK)                        \
    X(STORE_LOCAL_MOVE, 22, STORE_KEPT, STORE_OF_LEDGER)                       \
    X(STORE_LOCAL_MIRROR, 23, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_LOCAL_SERIES, 24, STORE_KEPT, STORE_OF_LEDGER)                     \
    X(STORE_LOCAL_WITNESSED, 25, STORE_KEPT, STORE_OF_LEDGER)                  \
    X(STORE_LOCAL_RECEIPTS, 26, STORE_KEPT, STORE_OF_LEDGER)

enum store_local_tag {
#define STORE_LOCAL_ENUM(name, number, fate, owner) name = (number),
    STORE_LOCAL_MAP(STORE_LOCAL_ENUM)
#undef STORE_LOCAL_ENUM
};

struct store_content {
    const char *path; /* NULL for a tag. */
    enum store_fate fate;
    enum store_owner owner;
};

/* The index-th path of the list; NULL behind the last. */
const struct store_content *store_contents_at(size_t index);

/* The line that covers a path in the ledger's folder, or a tag; NULL if there
 * is none. */
const struct store_content *store_contents_of_path(const char *path);
const struct store_content *store_contents_of_tag(unsigned tag);

/* Whether a ledger may have this path: it is on the list, leads to something on
 * it, or is being written (system/files.h). */
bool store_contents_allow(const char *path);

#endif
