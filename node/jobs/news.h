/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - tells whether anything has happened that a resting job waits for.
 *
 * Commands talk to the jobs through the ledger and the files of its folder, and
 * so do the node's other threads. Files are replaced by renaming, which changes
 * their folder's time. So a look costs a few system calls, and works on file
 * systems that send no events.
 */
#ifndef ASSAY_NODE_JOBS_NEWS_H
#define ASSAY_NODE_JOBS_NEWS_H

#include "store/ledger.h"

enum node_news {
    /* A commit, a saved file or setting, a sleep, or a jump of the clock. */
    NODE_NEWS_LEDGER = 1,
    /* A peer has come, gone or been compared, or a command has left a memo. */
    NODE_NEWS_PEERS = 2,
    NODE_NEWS_ANY = NODE_NEWS_LEDGER | NODE_NEWS_PEERS
};

/* What the last look saw. Begins as zeros. */
struct node_news_seen {
    uint64_t commits;
    int64_t lead_s;
    uint64_t ledger_times;
    uint64_t peers_times;
};

/* Returns the kinds of news since the last look. The thread must have no view
 * open. */
unsigned node_news_look(struct store_ledger *ledger,
                        struct node_news_seen *seen);

#endif
