/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain.h - the evidence chain: a claim with everything that bears on it,
 * each record with its own state.
 *
 * Everything in the result borrows from the view, or lives in the chain's own
 * memory until store_chain_free. Lists that could be long are cut into pages.
 */
#ifndef ASSAY_STORE_CHAIN_CHAIN_H
#define ASSAY_STORE_CHAIN_CHAIN_H

#include "../captures/captures.h"
#include "../view.h"
#include "check_state.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/receipts/witness.h"
#include "protocol/rules/joint.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/review.h"
#include "protocol/rules/sighting.h"
#include "protocol/rules/standing.h"

enum store_body_state {
    STORE_BODY_HELD,
    STORE_BODY_MALFORMED, /* Held, but it breaks its kind's rules. */
    STORE_BODY_ERASED,    /* Erased here, on purpose: see erasure. */
    STORE_BODY_MISSING    /* Not received, or the record is not held. */
};

enum store_signature_state {
    STORE_SIGNATURE_STORED, /* Checked when it was stored. */
    STORE_SIGNATURE_GOOD,   /* Checked again just now. */
    STORE_SIGNATURE_BAD     /* Checked again just now, and it fails. */
};

/* Where a verdict stands in the history of its check (RECORDS 12.13). */
enum store_version_state {
    STORE_VERSION_NONE, /* It is no verdict that stands. */
    STORE_VERSION_RETRACTED,
    STORE_VERSION_SUPERSEDED,
    STORE_VERSION_OVERTAKEN,
    STORE_VERSION_WAITING,
    STORE_VERSION_OUTDATED, /* The check was taken back elsewhere. */
    STORE_VERSION_CURRENT
};

/* What is known of any record in the chain. */
struct store_item {
    struct assay_id id;
    bool is_held;          /* If not, only the id is known. */
    struct store_row *row; /* NULL if not held. */
    struct assay_validity_result validity;
    struct assay_bytes team_name;   /* None where it is erased or missing. */
    struct assay_bytes member_name; /* Likewise; a root has none. */
    bool is_log_forked;
    enum store_signature_state signature;
    enum store_body_state body;
    const char *malformed_rule;
    struct store_erasure erasure;
    bool is_dated_ahead; /* Its time is after its receipt here by a day. */
    bool is_retracted;   /* By a standing retraction that may. */
    struct assay_id retracted_by;
    struct assay_bytes retract_reason; /* None where its body is gone. */
    uint64_t retracted_s;              /* The retraction's own time. */
    struct assay_review review;        /* Of a verdict. */
    bool is_waiting; /* Not published: its words are for its desk alone. */

    /* Of a verdict: */
    enum assay_rating rating; /* 0 if it can't be read. */
    struct assay_bytes word;  /* Its label, else its team's word then. */
    struct assay_basis basis;
    struct assay_bytes basis_team_name;

    /* Of a verdict or capture, with the option finds_witnesses: who else had
     * it, those that vouch first. */
    const struct assay_witness *witnesses;
    size_t witness_count;
    enum assay_dating dating;
    struct assay_publication publication; /* Of a claim, source or verdict. */
    bool is_blacked_out; /* Retracted only to remove words from the check. */
    struct assay_verdict verdict; /* Zeros if it is none, or was not read. */
    bool is_overtaken; /* An edit that missed a correction or a retraction. */
    /* In a chain: it counts beside a version that it had not seen. */
    bool is_concurrent;
    enum store_version_state version; /* In a chain that is not for a list. */
};

/* Whether a record stands, is not retracted and has its words. False for NULL.
 */
static inline bool store_item_is_live(const struct store_item *item)
{
    return item != NULL && item->is_held &&
           item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD;
}

/* Whether a record is retracted, other than by a black-out. */
static inline bool store_item_is_withdrawn(const struct store_item *item)
{
    return item->is_retracted && !item->is_blacked_out;
}

/* Whether a claim, source or verdict stands in for an earlier version. */
static inline bool store_item_has_origin(const struct store_item *item)
{
    return item->publication.was_public &&
           !assay_id_equal(&item->publication.origin, &item->id);
}

enum store_place_state {
    STORE_PLACE_URL_ONLY,  /* A URL, nothing archived. */
    STORE_PLACE_UNKNOWN,   /* The capture's record is not held. */
    STORE_PLACE_NO_BYTES,  /* Known, its bytes are not here. */
    STORE_PLACE_NOT_TEXT,  /* Held; quotes cannot be looked for in it. */
    STORE_PLACE_NO_QUOTE,  /* Held, nothing is quoted. */
    STORE_PLACE_FOUND,     /* The quote is in the capture. */
    STORE_PLACE_ABSENT,    /* It does not. */
    STORE_PLACE_AMBIGUOUS, /* It stands there more than once. */
    STORE_PLACE_BAD_BYTES, /* The bytes here do not have their hash. */
    STORE_PLACE_UNCHECKED  /* The file is here; nothing looked into it. */
};

#define STORE_PDF_READER_SIZE 32

/* What a PDF reader made of a quote. The walk leaves zeros: running other
 * programs is up to its caller. */
struct store_pdf_check {
    char reader[STORE_PDF_READER_SIZE]; /* Empty unless it has read the PDF. */
    bool is_found;
    const char *problem; /* Static; why it has not. */
};

/* A place with what was found there. */
struct store_place {
    struct assay_place place;
    bool is_bare; /* Its record's body is gone: nothing but the capture is
                     known of it. */
    enum store_place_state state;
    uint64_t quote_offset;      /* FOUND: as in struct assay_sighting. */
    struct store_item *capture; /* NULL for a URL alone. */
    struct assay_capture about; /* Where the capture's body is held. */
    enum assay_sight sight;     /* FOUND and AMBIGUOUS. */
    struct store_pdf_check pdf; /* NOT_TEXT. */
    bool has_picture;        /* The capture's team has a picture of the page. */
    struct assay_id picture; /* Its capture. */

    /* FOUND and seen: where the quote begins and ends. Else zeros. */
    struct assay_edge edges[2];
    /* What the source shows, if the signed words lack its markup. */
    struct assay_bytes page_words;
    bool is_across_rows; /* The quote joins different rows of a PDF's table. */

    struct assay_bytes own_title; /* What a source calls it; may be none. */
};

/* False if the source is known to show the quote differently. */
static inline bool store_place_is_as_shown(const struct store_place *place)
{
    return place->page_words.len == 0 && !place->is_across_rows;
}

/* The source's own title, else the saved page's; none if neither has one. */
static inline struct assay_bytes
store_place_title(const struct store_place *place)
{
    return place->own_title.len > 0 ? place->own_title : place->about.title;
}

/* The place's own address, else the saved page's; none if neither has one. */
static inline struct assay_bytes
store_place_url(const struct store_place *place)
{
    return place->place.url.len > 0 ? place->place.url : place->about.url;
}

/* What a list of the chain leaves out behind its page. */
struct store_chain_more {
    uint64_t count;
    uint64_t next_lsn; /* Add it to the options' after for the next page. 0: at
                          the end; or, with a count, the answer was full before
                          the list began: a smaller page_max has room. */
};

/* What a team answers to a record: a challenge or an endorsement. */
struct store_reply {
    struct store_item item;
    struct assay_bytes text; /* Its reason or note. */
    struct store_item *cites;
    size_t cite_count;
    bool is_accepted; /* Of a team that the asker accepts. */
    bool counts;      /* As a sign-off. */
};

/* A page of the replies of one sort. */
struct store_replies {
    struct store_reply *list;
    size_t count;
    struct store_chain_more more;
};

/* Why a source may no longer bear a verdict. Later ones weigh more. */
enum store_doubt {
    STORE_DOUBT_NONE,
    STORE_DOUBT_WITHDRAWN_ELSEWHERE, /* Its saved page, from another check. */
    STORE_DOUBT_QUOTE_GONE,          /* From the newest copy of its page. */
    STORE_DOUBT_WITHDRAWN            /* Itself, or its saved page. */
};

/* A team's statement that a source rests on another (RECORDS 9.8). */
struct store_trace {
    struct store_item item;
    struct assay_bytes note;
    const struct store_chain_source *basis;
    const struct store_trace *next; /* Of the same source; or NULL. */
};

/* A source to which traces lead, and at which they end. */
struct store_origin {
    const struct store_chain_source *source;
    const struct store_chain_source **resting; /* Directly or not. */
    size_t resting_count;
};

struct store_chain_source {
    struct store_item item;
    struct assay_source source;
    struct store_place place;
    bool is_cited; /* By a current verdict. */
    struct store_replies challenges;
    /* Another desk's check of this claim that stands, is not retracted, and was
     * brought in by an accepted team. Not once a verdict has its address. */
    bool is_check;
    const struct store_trace *traces; /* The first; or NULL. */
    enum store_doubt doubt;
    struct assay_id doubt_by; /* The retraction or the newer copy; the source
                                 itself if it fell. */
    bool is_accepted;         /* Of a team that the asker accepts. */
    /* The sources whose successor it is: the first, which leads to the next. */
    const struct store_chain_source *replaced;
    const struct store_chain_source *next_replaced;
    /* It has no successor, but its desk entered it again. That version is
     * retracted, too, or may not be read. */
    bool has_later_version;
    bool has_successor;
};

/* Only Assay's own programs know the members of these two. */
struct store_version;
struct store_original;

struct store_chain_verdict {
    struct store_item item;
    struct assay_verdict verdict;
    bool is_accepted;
    bool is_published;
    bool is_current;
    bool is_superseded;
    struct assay_id superseded_by;
    uint32_t signoffs_needed;
    uint32_t signoffs_count;
    struct assay_id *cites; /* Source ids, in order; find them in sources or
                               cited. */
    size_t cite_count;
    struct store_replies endorsements; /* Those that count first. */
    struct store_replies challenges;
    enum assay_part part; /* In the joint standing. */
    /* With finds_witnesses: a verdict in this page with another rating, which
     * the same key has signed on another branch of its log; or NULL. */
    const struct store_chain_verdict *other_history;
    /* Of a current verdict: the source whose doubt makes it stale; or NULL. */
    const struct store_chain_source *stale_source;
    size_t doubt_count; /* Of all such doubts; that source has the worst. */
    /* Its publication's origin, if that is another verdict; else NULL. Only the
     * item, the sign-offs and the endorsements are filled. */
    const struct store_chain_verdict *origin;
    /* The colleague's draft of which the version that has the credit is a minor
     * change; or NULL. Only its id and its author are for readers. */
    const struct store_item *draft;
    const struct store_version *entry; /* In the first claim's versions. */
    /* Its desk has given it for the first claim's statement, or has extended it
     * to that with links of its own. It may count or not. */
    bool applies;
    /* NULL unless it is borrowed, and its original has changed. */
    const struct store_original *original;
};

/* The version whose author and approvers have the credit for a verdict. */
static inline const struct store_chain_verdict *
store_chain_credit(const struct store_chain_verdict *verdict)
{
    return verdict->origin != NULL ? verdict->origin : verdict;
}

struct store_chain_link {
    struct store_item item;
    uint64_t relation;
    bool is_outward;         /* This claim is the link's "on". */
    struct store_item other; /* The other claim. */
    struct assay_bytes other_text;
    struct assay_bytes note;
};

/* What every page, list, export and command says of a check (RECORDS 9.10). */
struct store_summary {
    struct assay_joint joint; /* Of the verdicts on the words that are shown. */
    /* The desk's verdict, if it has one rating there; and its claim. */
    const struct store_chain_verdict *lead;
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

/* A field that the claim's desk has changed in its newest wording. */
struct store_corrected {
    bool is_corrected;
    struct assay_bytes text; /* None if it is empty now, or may not be read. */
};

struct store_chain {
    struct store_item item; /* The claim's. */
    struct assay_claim claim;
    struct store_place *places;
    size_t place_count;
    uint64_t as_of_s; /* STORE_NOW, or what was asked. */

    struct assay_standing_result standing;
    struct store_chain_verdict *verdicts; /* Current first, then published,
                                             waiting, superseded, fallen. */
    size_t verdict_count;
    struct store_chain_more verdict_more;

    struct store_chain_source *sources; /* Of this page, by LSN; those that
                                           the verdicts shown cite always. */
    size_t source_count;
    uint64_t source_total;
    struct store_chain_more source_more;

    struct store_chain_link *links;
    size_t link_count;
    struct store_chain_more link_more;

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
    bool has_outdated;             /* This claim or a joined one is. If so: */
    struct assay_joint up_to_date; /* The joint standing without those. */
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
    const struct store_chain_source *
        *traced; /* Sources that only traces bring into this page. */
    size_t traced_count;
    struct store_origin *origins;
    size_t origin_count;
    bool has_more_traces; /* Too many to follow. */
    /* The chains of its parts, in their current wordings. Their own parts may
     * lead in a circle. */
    const struct store_chain **parts;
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
};

/* What the option keeps_past adds at most. Dating one may take milliseconds. */
#define STORE_CHAIN_PAST_MAX 100

struct store_chain_options {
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
                                const struct store_chain_options *options,
                                struct store_chain **chain_out);
void store_chain_free(struct store_chain *chain);

/* Whether a chain will do for these options, given the same view, teams and
 * filter. If so, it has one more owner, who frees it too, on the same thread.
 */
bool store_chain_share(struct store_chain *chain,
                       const struct store_chain_options *options);

/* A chain itself for 0, and its joined claims for 1 to joined_count. */
static inline const struct store_chain *
store_chain_at(const struct store_chain *chain, size_t index)
{
    return index == 0 ? chain : &chain->joined[index - 1];
}

/* The wording that replaces whole or one of its joined claims in the end; that
 * claim itself if none does. */
const struct store_chain *store_chain_current(const struct store_chain *whole,
                                              const struct store_chain *claim);

/* Whether a claim is the chain's own or a joined one. */
bool store_chain_has(const struct store_chain *whole,
                     const struct assay_id *claim);

/* Whether a link of the chain leads to one of its parts. */
bool store_chain_links_part(const struct store_chain *whole,
                            const struct store_chain_link *link);

/* "withdrawn", "quote-gone", "withdrawn-elsewhere"; NULL for none. */
const char *store_doubt_name(enum store_doubt doubt);

/* Fills an item for one record alone (show, log, list use it). chain's memory
 * is not needed: row must outlive the item. */
ASSAY_MUST_CHECK
enum assay_err store_item_fill(struct store_view *view, struct store_row *row,
                               bool verify_signature,
                               struct store_item *item_out);

/* The same by id, without checking the signature; ASSAY_E_NOT_FOUND. id may not
 * lie in *row_out. */
ASSAY_MUST_CHECK
enum assay_err store_item_find(struct store_view *view,
                               const struct assay_id *id,
                               struct store_row *row_out,
                               struct store_item *item_out);

/* The name of a team now: the last standing profile's, else the founding
 * record's. None where it is not held. */
struct assay_bytes store_team_name(struct store_view *view,
                                   const struct assay_id *team);

#endif
