/* SPDX-License-Identifier: Apache-2.0 */
/*
 * evidence.h - the verdicts, sources, replies and links of a claim. The walk
 * (chain.h) reads them, and ../presented/check.h adds where each stands. Not
 * installed.
 */
#ifndef ASSAY_STORE_CHAIN_EVIDENCE_H
#define ASSAY_STORE_CHAIN_EVIDENCE_H

#include "event_kind.h"
#include "item.h"

/* What a list of the chain leaves out behind its page. */
struct store_more {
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

    /* In a presented check, of an objection: */
    bool is_response; /* Its team has the name of the claim's speaker. */
    const struct store_row *answer; /* Of the desk objected to; or NULL. */
    struct assay_bytes answer_text;
};

/* A page of the replies of one sort. */
struct store_replies {
    struct store_reply *list;
    size_t count;
    struct store_more more;
};

/* The objections that readers get with a record, also those to its earlier
 * copies: a desk must not get rid of one by an edit. */
struct store_objections {
    const struct store_reply **list;
    size_t count;
    struct store_more more;
};

/* Why a source may no longer bear a verdict. Later ones weigh more. */
enum store_doubt {
    STORE_DOUBT_NONE,
    STORE_DOUBT_WITHDRAWN_ELSEWHERE, /* Its saved page, from another check. */
    STORE_DOUBT_QUOTE_GONE,          /* From the newest copy of its page. */
    STORE_DOUBT_PAGE_RETRACTED,      /* Only in a verdict's stale_source. */
    STORE_DOUBT_WITHDRAWN            /* Itself, or its saved page. */
};

/* A team's statement that a source rests on another (RECORDS 9.8). */
struct store_trace {
    struct store_item item;
    struct assay_bytes note;
    const struct store_source *basis;
    const struct store_trace *next; /* Of the same source; or NULL. */
};

/* A source to which traces lead, and at which they end. */
struct store_origin {
    const struct store_source *source;
    const struct store_source **resting; /* Directly or not. */
    size_t resting_count;
};

struct store_page_notice;

struct store_source {
    struct store_item item;
    struct assay_source source;
    struct store_place place;
    bool is_cited; /* By a current verdict. */
    struct store_replies challenges;
    /* Another desk's check of this claim that stands, is not retracted, and was
     * brought in by an accepted team. Not once a verdict has its address. */
    bool is_check;
    const struct store_trace *traces;             /* The first; or NULL. */
    const struct store_page_notice *page_notices; /* The newest; or NULL. */
    enum store_doubt doubt;
    struct assay_id doubt_by; /* The retraction or the newer copy; the source
                                 itself if it fell. */
    bool is_accepted;         /* Of a team that the asker accepts. */
    /* The sources whose successor it is: the first, which leads to the next. */
    const struct store_source *replaced;
    const struct store_source *next_replaced;
    /* It has no successor, but its desk entered it again. That version is
     * retracted, too, or may not be read. */
    bool has_later_version;
    bool has_successor;
    struct store_objections objections; /* In a presented check. */
};

struct store_chain;
struct store_original;
struct store_statement;
struct store_version;

/* Something that has happened to a check in public. */
struct store_event {
    enum store_event_kind kind;
    const struct store_item *of;
    const struct store_chain *wording; /* That it is, or is on. */
    struct assay_id record;            /* That made it happen. */
    uint64_t time_s;                   /* When readers got that, */
    struct assay_bytes date; /* or the date that a first verdict states. */
    struct assay_bytes text; /* The desk's explanation; may be none. */
    const struct store_version *version; /* NULL unless it is a verdict's. */
    /* Of a presented notice: the verdict whose rating it took; or NULL. */
    const struct store_item *was;
    bool is_uncounted; /* In a presented history: its team doesn't count. */
};

/* Where a verdict stands in a presented check. */
enum store_section {
    STORE_SECTION_NONE,    /* It is not published, has fallen or is copied. */
    STORE_SECTION_COUNTED, /* It counts for these words, or another wording. */
    STORE_SECTION_JOINED,  /* It counts, but in a joined check. */
    STORE_SECTION_PAST,    /* It doesn't count, and nothing has replaced it. */
    STORE_SECTION_EARLIER  /* Its desk has a later version. */
};

/* How one statement differs from another. */
struct store_difference {
    bool of_text;
    bool of_speaker; /* Or of the date. */
};

struct store_verdict {
    struct store_item item;
    struct assay_verdict verdict;
    bool is_accepted;
    bool is_published;
    bool is_latest;  /* Of its desk on its own wording, whatever came later. */
    bool is_awaited; /* Whole: its team has changed it, as a proof shows. */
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
    const struct store_verdict *other_history;
    /* Of a current verdict: the source whose doubt makes it stale; or NULL. */
    const struct store_source *stale_source;
    size_t doubt_count; /* Of all such doubts; that source has the worst. */
    size_t retracted_page_count; /* Of them. */
    /* A bit for each entry of its about that cites a source with such a doubt,
     * or with a trace to one. */
    uint64_t stale_cites;
    /* Its publication's origin, if that is another verdict; else NULL. Only the
     * item, the sign-offs and the endorsements are filled. */
    const struct store_verdict *origin;
    /* The colleague's draft of which the version that has the credit is a minor
     * change; or NULL. Only its id and its author are for readers. */
    const struct store_item *draft;
    const struct store_version *entry; /* In the first claim's versions. */
    /* Its desk has given it for the first claim's statement, or has extended it
     * to that with links of its own. It may count or not. */
    bool applies;
    /* NULL unless it is borrowed, and its original has changed. */
    const struct store_original *original;

    /* In a presented check: */
    const struct store_statement *on;
    enum store_section section;
    bool is_past; /* Its desk has replaced or retracted it, on any wording. */
    bool is_current; /* It is the latest, and not past. */
    bool counts;     /* In the joint standing. */
    bool is_beside;  /* It is given with the check's words, counted or not. */
    bool is_related; /* It counts, but is given only with its own statement. */
    bool is_taken_back; /* It was public, and is changed or retracted. */
    bool is_struck;     /* Readers must not take its rating for today's. */
    /* The versions that count and had not seen each other, with this one; or 0.
     * If their ratings differ, it is unsettled, and not its desk's finding. */
    size_t concurrent_count;
    bool is_unsettled;
    bool is_doubled; /* One of them has its rating, and stands for both. */
    const struct store_verdict *next;     /* NULL while it counts. */
    const struct store_verdict *moved_to; /* Its move or minor edit; or NULL. */
    const struct store_verdict *unmoved;  /* Before all of those; or itself. */
    /* What to say of its statement, since the reader has another in mind. */
    struct store_difference difference;
    /* Where it is extended from a claim with another speaker, that claim. */
    const struct store_statement *other_speaker;
    struct store_event event; /* That published or changed it. */
    struct store_objections objections;
};

/* Whether it counts, but only repeats another counted check. */
static inline bool store_verdict_is_repeat(const struct store_verdict *verdict)
{
    return verdict->part == ASSAY_PART_REPEAT;
}

/* Whether it would count if readers could get it. */
static inline bool
store_verdict_is_withheld(const struct store_verdict *verdict)
{
    return verdict->part == ASSAY_PART_WITHHELD;
}

/* The version whose author and approvers have the credit for a verdict. */
static inline const struct store_verdict *
store_verdict_credit(const struct store_verdict *verdict)
{
    return verdict->origin != NULL ? verdict->origin : verdict;
}

struct store_link {
    struct store_item item;
    uint64_t relation;
    bool is_outward;         /* This claim is the link's "on". */
    struct store_item other; /* The other claim. */
    struct assay_bytes other_text;
    struct assay_bytes note;

    /* In a presented check: */
    bool leads_to_part;
    bool is_listed; /* It holds, and leads to no part or joined claim. */
};

/* A field that the claim's desk has changed in its newest wording. */
struct store_corrected {
    bool is_corrected;
    struct assay_bytes text; /* None if it is empty now, or may not be read. */
};

/* Such as "withdrawn" or "quote-gone"; NULL for none. */
const char *store_doubt_name(enum store_doubt doubt);

#endif
