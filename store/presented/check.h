/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check.h - a check as it is presented: everything that an output says about
 * it, chosen and in order (RECORDS 9.10 and 12.13). Not installed.
 *
 * The chain has the records and their states, and only this folder interprets
 * it. Pages, lists, cards, feeds, exports, JSON, the app and the terminal
 * format the result, so they can't disagree. read.h says for whom a check is
 * presented. Words that this viewer may not get are absent.
 *
 * A check for a list (the option is_for_list) follows the same rules, but lacks
 * the members that are marked as whole.
 *
 * Everything borrows from the view, or lives until store_check_free.
 * verify/view/expected/ has the same rules for the browser.
 */
#ifndef ASSAY_STORE_PRESENTED_CHECK_H
#define ASSAY_STORE_PRESENTED_CHECK_H

#include "../chain/evidence.h"
#include "../chain/original.h"
#include "../fact_check/date.h"
#include "../fact_check/event_kind.h"
#include "../fact_check/source_tree.h"

/* The desks that a finding names. */
#define STORE_FINDING_DESKS_MAX 3

/* As many as fit on a phone's first screen. */
#define STORE_OTHERS_MAX 3

/* The history has the rest. */
#define STORE_NOTICES_MAX 10

/* Each one is compared with all before it. */
#define STORE_DESKS_MAX 100

/* Where a page lists a statement. */
enum store_listing {
    STORE_LISTING_NONE,
    STORE_LISTING_EARLIER, /* Among the check's earlier wordings. */
    STORE_LISTING_JOINED   /* Among the related claims. */
};

/* A claim in one wording: that of the check, or one that is joined to it. */
struct store_statement {
    const struct store_item *item;
    const struct assay_claim *claim;
    struct store_place *places;
    size_t place_count;
    struct store_corrected speaker;

    const struct store_statement *newest; /* Of its wordings. */
    const struct store_statement *shown;  /* With which its check is shown. */
    /* Itself, or its blacked-out copy if that has what is left of its words. */
    const struct store_statement *readable;
    struct assay_id replaced_by;
    enum store_state state; /* Under its words. */
    bool is_replaced;
    bool is_wording;     /* Of this check, and not of a joined one. */
    bool is_own;         /* Or else another desk has joined it. */
    bool is_outdated;    /* The newest public wording has another text. */
    bool is_set_aside;   /* It came with an edit that doesn't count. */
    bool shares_ratings; /* They are in the check's standing. */
    bool has_retracted;  /* A public verdict on it, or one lost a sign-off. */
    bool has_awaited;    /* One was changed, and the new version is not here. */
    bool was_rated;      /* By the desk, whatever became of that. */
    /* A verdict on one of its wordings applies to the check's words. In a
     * desk's list, only that desk's verdicts matter. */
    bool is_checked;
    enum store_listing listing;         /* Whole. */
    struct store_difference difference; /* Whole: from the next wording. */

    /* The records on it, a page of each sort. */
    struct assay_standing_result standing;
    struct store_verdict *verdicts;
    size_t verdict_count;
    struct store_more verdict_more;
    struct store_source *sources;
    size_t source_count;
    uint64_t source_total;
    struct store_more source_more;
    struct store_replies challenges;
    struct store_objections objections; /* Whole. */
};

struct store_verdicts {
    const struct store_verdict **list;
    size_t count;
};

struct store_sources {
    const struct store_source *const *list;
    size_t count;
};

struct store_events {
    struct store_event *list;
    size_t count;
};

/* How another desk stands to the leading verdict, in the order of a page. */
enum store_agreement {
    STORE_DISAGREES, /* Its rating differs in more than degree. */
    STORE_DIFFERS,   /* The same, but it has rated a related statement. */
    STORE_IS_BASIS,  /* The leading verdict repeats this desk's. */
    STORE_RATES,     /* Nearly the same or a repeated rating, or none leads. */
    STORE_AGREES     /* It has reached the same rating by itself. */
};

struct store_other {
    const struct store_verdict *verdict;
    enum store_agreement agreement;
};

/* By agreement, then by id. */
struct store_others {
    struct store_other list[STORE_OTHERS_MAX];
    size_t count;
    size_t left_out;
};

/* What is said in place of a rating: the leading verdict's, or else the sum of
 * all that count, or else the state. */
struct store_finding {
    enum store_state state; /* The check's, unless it is taken down. */
    bool lacks_text;        /* Of its only verdicts, as after a repair. */
    enum assay_standing standing;
    struct assay_summary summary;
    enum assay_rating rating; /* The first of those given; 0 without any. */
    enum assay_rating last_rating;
    struct assay_bytes word; /* A single desk's own word; may be none. */
    /* Whose rating it is, by their ids; of more desks, the first ones. None if
     * the desk has lost its rating, and is named for that. */
    const struct store_item *desks[STORE_FINDING_DESKS_MAX + 1];
    size_t desk_count;
    bool is_named; /* Readers need the names to know whose it is. */
    /* The first desk that disagrees or differs, unless its verdict is NULL. */
    struct store_other dissent;
};

/* What readers are told of a check's other wordings. */
enum store_rewording_kind {
    STORE_REWORDING_NONE,
    STORE_REWORDING_EARLIER,   /* They had another wording. */
    STORE_REWORDING_LATER,     /* This one is replaced. */
    STORE_REWORDING_ELSEWHERE, /* Another desk has reworded what is rated. */
    STORE_REWORDING_WITHDRAWN  /* That desk has withdrawn its new wording. */
};

struct store_rewording {
    enum store_rewording_kind kind;
    uint64_t time_s;      /* EARLIER: when readers got this wording. */
    bool keeps_statement; /* EARLIER: only places or topics have changed. */
    /* The desk's, newest first, without those that the notices have. */
    struct assay_bytes notes[STORE_NOTICES_MAX];
    size_t note_count;
};

/* Today's version of the verdict that a check has borrowed, if that has changed
 * (../chain/original.h). It is the other desk's, and no rating of the check. */
struct store_lender {
    const struct store_original *change;
    struct store_item verdict;
    struct store_item claim;
    struct assay_claim statement;
    struct store_difference difference; /* From the check's statement. */
    struct store_row rows[2];
};

/* A desk whose corrections have not arrived since a time (PROTOCOL 5.9). */
struct store_behind {
    const struct store_item *item; /* One of its records in the check. */
    uint64_t since_s;
};

struct store_check {
    /* The claim that was asked for is the first statement. */
    const struct store_item *item;
    const struct assay_claim *claim;
    struct store_statement *statements;
    size_t statement_count;
    const struct store_statement *first;    /* Its id names the check. */
    const struct store_statement *leads_to; /* Shown, and no draft. */
    uint64_t as_of_s;                       /* STORE_NOW, or what was asked. */
    const struct assay_id *desk;            /* Whose check leads; or NULL. */
    uint64_t dated_s; /* Its date in a list; 0 leaves that to the list. */

    enum store_state state;
    bool is_own;   /* Only the desk's verdicts give the state. */
    bool is_lost;  /* It is the desk's, and none of its verdicts counts. */
    bool is_rated; /* It, or a part of it. */
    bool is_shown; /* Readers get the check in this wording. */
    /* The desk keeps it from readers, so only members get it: it is taken down
     * or hidden. */
    bool is_taken_down;
    bool is_part;        /* Its own desk has linked it as a part of another. */
    bool is_reworded;    /* Readers had another wording. */
    bool is_left_behind; /* Its verdict has moved to a claim that is apart. */
    bool is_dropped_later; /* Along with an earlier wording, which is listed. */
    bool is_corrected_elsewhere; /* By a desk that the room doesn't show. */
    bool has_withheld;           /* A verdict that the viewer doesn't get. */
    bool has_lent;      /* No verdict applies, but one on a joined claim. */
    bool has_uncounted; /* A desk that doesn't count has rated its words. */
    bool has_too_many_joined;

    struct store_finding finding;
    /* The desk's verdict, if it has one rating. */
    const struct store_verdict *lead;
    /* The verdict whose words say what is true: the lead, or else one that none
     * contradicts. The second is the same, if its headline may stand first. */
    const struct store_verdict *voice;
    const struct store_verdict *headline;
    /* The verdict that a page tells as its article. Any of these may be NULL.
     */
    const struct store_verdict *article;
    /* In each of these, the lead comes first. */
    struct store_verdicts verdicts; /* All, whatever their state. */
    struct store_verdicts current;  /* They count, beside the check's words. */
    struct store_verdicts desks;    /* The first of those of each desk. */
    struct store_verdicts related;  /* They count, for other statements. */
    struct store_others others;     /* Whole: beside the article or lead. */
    bool has_unsettled; /* A desk has two versions with different ratings. */
    bool is_disputed;   /* That, or desks contradict each other. */
    bool is_outside;    /* Only other desks rate it. */
    const struct store_lender *lender; /* For readers; or NULL. */

    /* The standing over all joined claims, without them, of the words shown,
     * and of the verdicts that apply to those words. */
    struct assay_joint joint;
    struct assay_joint alone;
    struct assay_joint shown_joint;
    struct assay_joint applied;

    /* The one event for which a list has room; zeros if there is none. */
    struct store_event notice;
    /* The verdict whose retraction has left it without a rating; or NULL. */
    const struct store_item *retracted;
    struct store_event correction;  /* The newest; or zeros. */
    struct store_event part_notice; /* Of its parts, a correction first. */
    struct store_event blackout;    /* Whole: the last; or zeros. */
    struct store_events notices;    /* Beside the rating, the newest first. */
    bool has_more_notices;
    /* ERROR if a correction's text is withheld, CHANGED if an erased version
     * may have been one, else NONE. */
    enum store_event_kind untold;
    struct store_events history; /* In no order. */
    /* For a list of corrections, in no order; in a desk's list, its own. */
    struct store_events changes;
    /* The desk's newest of them, or else anybody's; or NULL. */
    const struct store_event *last_change;
    struct store_rewording rewording;  /* Whole. */
    const struct store_behind *behind; /* Whole. */
    size_t behind_count;

    struct store_sources reported; /* Checks that their desks haven't signed. */
    struct store_sources sources;  /* Whole: by stance, each once. */
    struct store_source_tree tree; /* Whole: in the order of a page. */
    struct store_sources traced;   /* Only traces bring them in. */
    const struct store_origin *origins;
    size_t origin_count;
    bool has_more_traces;

    /* In their current wordings. Their own parts may lead in a circle. */
    const struct store_check **parts;
    size_t part_count;
    bool has_more_parts;
    bool has_rated_parts; /* At any depth. */

    const struct store_link *links;
    size_t link_count;
    struct store_more link_more;
    const struct assay_id *missing; /* Named in this page, and not held. */
    size_t missing_count;
    uint64_t after_unknown; /* One of the options' after that fits no list. */
};

/* "replaced", "withdrawn", "rated" and so on; static and stable. */
const char *store_state_name(enum store_state state);

/* Why no rating is given, in English; NULL where the standing says enough. */
const char *store_state_reason(enum store_state state);

/* Whether a claim is the check's own or a joined one. */
bool store_check_has(const struct store_check *check,
                     const struct assay_id *claim);

/* A verdict of the check by its id; or NULL. */
const struct store_verdict *store_check_find(const struct store_check *check,
                                             const struct assay_id *verdict);

/* Whether a verdict is current, or is the latest on an earlier wording and was
 * carried over unchanged to one that is. */
bool store_verdict_holds(const struct store_verdict *verdict);

/* Whether a verdict on a check's own claim is its desk's latest there, and that
 * desk has not taken the rating back on a later wording. shown is the check to
 * which the claim leads. */
bool store_verdict_keeps_rating(const struct store_verdict *verdict,
                                const struct store_check *check,
                                const struct store_check *shown);

/* How a claim differs from another. One without words doesn't. */
struct store_difference store_difference_of(const struct assay_claim *claim,
                                            const struct assay_claim *other);

/* The date to show for a check that a list has at listed_s. */
static inline uint64_t store_check_date(const struct store_check *check,
                                        uint64_t listed_s)
{
    return check->dated_s != 0 ? check->dated_s : listed_s;
}

/* For a place without room for a correction: none if it was corrected. */
static inline struct assay_bytes
store_speaker_of(const struct store_statement *statement)
{
    return statement->speaker.is_corrected ? ASSAY_BYTES_NONE
                                           : statement->claim->speaker;
}

#endif
