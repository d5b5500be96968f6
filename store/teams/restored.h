/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restored.h - what a ledger notes because it was made from a backup: that it
 * is behind, which nodes it has asked since, and which records it must not act
 * on by itself. node/peers/catch_up.h does the catching up. Errors are those of
 * views and batches. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_RESTORED_H
#define ASSAY_STORE_TEAMS_RESTORED_H

#include "../write/batch.h"

/* The numbers of both are in docs/engineers/store.md. */
enum store_restored_state { STORE_NEVER_RESTORED, STORE_BEHIND, STORE_RESUMED };

enum store_asking {
    STORE_NOT_TRIED,
    STORE_ASKED,
    STORE_NOT_REACHED,
    STORE_INTRODUCED = 4, /* It may connect, since a desk has named it. */
    STORE_CALLER_REFUSED
};

struct store_restored_node {
    struct assay_key key;
    enum store_asking asking;
};

/* Marks a new copy as behind, suspends its schedules and moves, forgets
 * whom the original has asked, and chooses a new shift. */
ASSAY_MUST_CHECK enum assay_err store_restored_mark(struct store_batch *batch);
ASSAY_MUST_CHECK enum assay_err
store_restored_resume(struct store_batch *batch);

/* The same where the operator says that nothing more is to be waited for. */
ASSAY_MUST_CHECK enum assay_err
store_restored_give_up(struct store_batch *batch);

/* Whether other nodes may have work that the ledger lacks since a restore: it
 * is behind, or a node has not answered and the operator has not given up. */
bool store_restored_may_lack(struct store_view *view);

enum store_restored_state store_restored_state(struct store_view *view);

/* A restored ledger gives the LSNs after the backup to other records than the
 * original did. So the cursors that it hands out for those are shifted, far
 * from the cursors of the original and of its other copies. */
struct store_restored_shift {
    uint64_t after_lsn; /* The last LSN that all of them have in common. */
    uint64_t by;        /* 0 in a ledger that was never restored. */
};

struct store_restored_shift store_restored_shift(struct store_view *view);

/* This thread must have no view open. */
bool store_restored_is_behind(struct store_ledger *ledger);

enum store_asking store_restored_asking(struct store_view *view,
                                        const struct assay_key *node);
ASSAY_MUST_CHECK
enum assay_err store_restored_note(struct store_batch *batch,
                                   const struct store_restored_node *node);
ASSAY_MUST_CHECK
enum assay_err store_restored_forget(struct store_batch *batch,
                                     const struct assay_key *node);

/* Moves to the next node; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_restored_next(struct store_view *view,
                                   struct store_restored_node *node);

/* Why nothing was learnt from a node; NULL if that is not so. */
const char *store_restored_reason(enum store_asking asking);

/* A suspended schedule is not carried out, and a suspended move not followed.
 */
ASSAY_MUST_CHECK
enum assay_err store_restored_suspend(struct store_batch *batch,
                                      const struct assay_id *id);
bool store_restored_suspends(struct store_view *view,
                             const struct assay_id *id);

/* What a mirror knew of a team, as bits. */
enum {
    STORE_MIRROR_HOSTS = 1, /* These two last until the team is compared. */
    STORE_MIRROR_TRUSTS = 2,
    STORE_HOSTING_ENDED = 4,
    STORE_TRUST_ENDED = 8,
    STORE_HOSTING_MISSED = 16,
    STORE_TRUST_MISSED = 32
};

unsigned store_restored_team(struct store_view *view,
                             const struct assay_id *team);
ASSAY_MUST_CHECK
enum assay_err store_restored_note_team(struct store_batch *batch,
                                        const struct assay_id *team,
                                        unsigned bits);

/* A backup in one file has no keys, so it names the ledger's own teams. Zeros
 * stand for a backup that doesn't. */
ASSAY_MUST_CHECK
enum assay_err store_restored_note_own(struct store_batch *batch,
                                       const struct assay_id *team);
bool store_restored_was_own(struct store_view *view,
                            const struct assay_id *team);

#endif
