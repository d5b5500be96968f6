/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain.h - the evidence chain: a claim with everything that bears on it,
 * each record with its own state. Only the store interprets it. Outputs get
 * ../presented/check.h.
 *
 * Everything in the result borrows from the view, or lives in the chain's own
 * memory until store_chain_free. Lists that could be long are cut into pages.
 */
#ifndef ASSAY_STORE_CHAIN_CHAIN_H
#define ASSAY_STORE_CHAIN_CHAIN_H

#include "evidence.h"
#include "options.h"

/* What a check amounts to (RECORDS 9.10). */
struct store_summary {
    struct assay_joint joint; /* Of the verdicts on the words that are shown. */
    /* The desk's verdict, if it has one rating there; and its claim. */
    const struct store_verdict *lead;
    const struct store_chain *lead_claim;
    /* It is the desk's own check: only that desk's verdicts give the state. */
    bool is_own;
    /* The desk has linked a claim of its own to these words' predecessor only.
     */
    bool is_reworded_since_link;
    struct assay_id desk;
    struct assay_joint applied; /* The same as joint, of those that apply. */
    bool has_lent; /* No verdict applies, but one on a joined claim counts. */
};

struct store_check;

struct store_chain {
    struct store_item item; /* The claim's. */
    struct assay_claim claim;
    struct store_place *places;
    size_t place_count;
    uint64_t as_of_s; /* STORE_NOW, or what was asked. */

    struct assay_standing_result standing;
    struct store_verdict *verdicts; /* Current first, then published,
                                             waiting, superseded, fallen. */
    size_t verdict_count;
    struct store_more verdict_more;

    struct store_source *sources; /* Of this page, by LSN; those that
                                           the verdicts shown cite always. */
    size_t source_count;
    uint64_t source_total;
    struct store_more source_more;

    struct store_link *links;
    size_t link_count;
    struct store_more link_more;

    struct store_replies challenges; /* On the claim itself. */

    struct assay_id *missing; /* Named in this page and not held here. */
    size_t missing_count;

    uint64_t after_unknown; /* One of the options' after which no list in this
                               page goes on behind; 0: each has its list. */

    /* The chains of the claims that are joined to this one, by id. They have
     * no links, missing ids or joined claims, and may have shorter pages. */
    struct store_chain *joined;
    size_t joined_count;
    bool has_too_many_joined; /* Then other desks' links don't count. */
    struct assay_joint joint; /* Over this claim and those joined to it. */
    struct assay_joint alone; /* If it has joined claims: without them. */
    bool is_replaced;         /* By a better wording. */
    struct assay_id replaced_by;
    bool is_outdated; /* The current wording is public, and has another text. */
    /* What became of accepted verdicts that were public, listed or not. */
    bool has_retracted; /* Or one has lost a sign-off. */
    bool has_erased;
    bool has_withheld; /* The filter leaves one out. */
    bool has_awaited;  /* Only the proof of its change is here. */
    bool has_unjoined; /* Without a joint standing: one is on an earlier wording
                          that is not joined. */
    /* Where the desk's verdicts on this claim stand: a bit for each state. */
    unsigned desk_states;
    bool has_verdict_elsewhere; /* One on another claim supersedes them. */
    bool is_wording; /* These three as in struct assay_joined_claim. */
    bool is_own;
    bool has_desk_link;
    const struct store_chain *next; /* replaced_by, if it is joined; or NULL. */
    /* The wording that replaces it in the end, or else itself. */
    const struct store_chain *current;
    /* The wording with which its check is shown: the current one, unless
     * another desk has reworded what the desk has rated. */
    const struct store_chain *shown;
    enum store_state state; /* Under this claim's words. */
    bool shares_ratings;    /* They are in the summary's joint standing. */

    /* The rest is of this claim together with those joined to it. */
    struct store_summary summary;
    struct store_source **traced; /* Only traces bring them into this page. */
    size_t traced_count;
    struct store_origin *origins;
    size_t origin_count;
    bool has_more_traces; /* Too many to follow. */
    /* The chains of its parts, in their current wordings. Their own parts may
     * lead in a circle. */
    struct store_chain **parts;
    size_t part_count;
    bool has_more_parts;
    bool has_rated_parts; /* At any depth. */
    bool is_set_aside;    /* As in struct assay_joined_claim. */
    /* Its verdicts and those of the joined claims, oldest first. */
    const struct store_version *versions;
    size_t version_count;
    /* The last wording to which it leads without a change of the statement; and
     * without any but its desk's minor edits. Either may be itself. */
    const struct store_chain *restated;
    const struct store_chain *mended;
    bool
        is_desks_too; /* The desk's verdicts on it are about the first claim. */
    struct store_corrected speaker; /* Of the first claim, and shown ones. */
    bool is_kept_back;              /* See ../public/check_chain.h. */
    struct store_check *check;      /* NULL until it is presented. */
};

/*
 * Walks the chain of a claim. All verdicts count for the standing, also those
 * beyond the page. ASSAY_E_NOT_FOUND where the claim is not held (or was not
 * by then), ASSAY_E_AUTH where the id is not a claim's, the view's errors.
 * captures_of may be NULL. Time is linear in what speaks about the claim.
 */
ASSAY_MUST_CHECK
enum assay_err store_chain_walk(struct store_view *view,
                                struct store_ledger *captures_of,
                                const struct assay_id *claim,
                                const struct store_check_options *options,
                                struct store_chain **chain_out);
void store_chain_free(struct store_chain *chain);

/* Whether a chain will do for these options, given the same view, teams and
 * filter. If so, it has one more owner, who frees it too, on the same thread.
 */
bool store_chain_share(struct store_chain *chain,
                       const struct store_check_options *options);

/* The memory of a chain that store_chain_walk has returned. */
struct system_arena *store_chain_arena(struct store_chain *chain);

/* A chain itself for 0, and its joined claims for 1 to joined_count. */
static inline const struct store_chain *
store_chain_at(const struct store_chain *chain, size_t index)
{
    return index == 0 ? chain : &chain->joined[index - 1];
}

/* Whether a claim is the chain's own or a joined one. */
bool store_chain_has(const struct store_chain *whole,
                     const struct assay_id *claim);

/* Whether a link of the chain leads to one of its parts. */
bool store_chain_links_part(const struct store_chain *whole,
                            const struct store_link *link);

#endif
