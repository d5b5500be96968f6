/* SPDX-License-Identifier: Apache-2.0 */
/*
 * options.h - how much of a claim's evidence is read. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_OPTIONS_H
#define ASSAY_STORE_CHAIN_OPTIONS_H

#include "../view.h"

/* What the option keeps_past adds at most. Dating one may take milliseconds. */
#define STORE_CHAIN_PAST_MAX 100

struct store_check_options {
    uint32_t page_max; /* Entries of each list; 0: 50; 4096 at most. */
    /* Where lists go on that were cut: next_lsn of their pages before, in any
     * order. The LSN's record tells which list is meant; the last one counts
     * where several are of one list. Lists without one begin at their first
     * entry; 0 says nothing. */
    const uint64_t *after;
    size_t after_count;
    bool verify_signatures; /* Check every record shown again, now. */
    bool check_captures;    /* Hash captures and look for the quotes; else
                               only whether the file is there. */
    /* Teams that count besides the trust list: one's own. */
    const struct assay_id *own_teams;
    size_t own_team_count;
    bool ignores_trust; /* Only own_teams count. */
    /* The records that lists have. A verdict that is left out does not count,
     * but still supersedes; sign-offs and cited sources always stay. */
    struct store_filter filter;
    bool finds_witnesses;        /* And two histories. */
    const struct assay_id *desk; /* Whose check leads; or NULL. */
    /* For a list of this desk's checks: it takes the other's place, as in its
     * own room. May be NULL. */
    const struct assay_id *listed;
    /* Readers get the wording that the check has today, from any other. */
    bool follows_wordings;
    /* The verdicts and links that it picks are listed, but don't count. Zeros
     * pick none. */
    struct store_filter withheld;
    /* For a list of checks: a count of 1 more source, link or challenge stands
     * for any, the desk's sources don't come before others, and joined wordings
     * that are replaced have no places. It implies keeps_past. */
    bool is_for_list;
    /* A claim's sources may be left out if they affect neither its state nor
     * its history. Then no verdict is stale through them. */
    bool spares_sources;
    /* The first page also has superseded and retracted verdicts beyond
     * page_max, since any of them may hold the check's notice. The desk's are
     * taken first. */
    bool keeps_past;
};

#endif
