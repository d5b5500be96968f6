/* SPDX-License-Identifier: Apache-2.0 */
/*
 * search.h - lists and finds claims (docs/fact-checkers/search.md). Not
 * installed.
 *
 * An index beside the ledger proposes claims. Each one is then read from the
 * caller's view and checked, so nothing in a hit comes from the index. There is
 * nothing to open: a search makes, updates and repairs the index as needed. Any
 * number of threads and processes may search at once.
 */
#ifndef ASSAY_SEARCH_QUERY_SEARCH_H
#define ASSAY_SEARCH_QUERY_SEARCH_H

#include "../index/fields.h"
#include "store/presented/read.h"

/* Bytes of words or an address: a long post. */
#define SEARCH_TEXT_MAX 16384
/* Words that must all be found; each costs a pass over a list in the index. */
#define SEARCH_WORDS_MAX 64
/* Prefixes among them; each merges many lists. */
#define SEARCH_PREFIXES_MAX 4
/* Hits in a page; each has its check in memory. */
#define SEARCH_LIMIT_MAX 200
#define SEARCH_LIMIT_DEFAULT 20
#define SEARCH_CURSOR_SIZE 40
#define SEARCH_SNIPPET_MARKS_MAX 16
/* Checks that have replaced one address; each gets a line. */
#define SEARCH_REPLACED_MAX 16

/* Who asks. Zeros: the ledger's owner, who sees all and can wait. */
struct search_asker {
    /* Teams that count besides the trust list; with readers, all that count. */
    const struct assay_id *own_teams;
    size_t own_team_count;
    const struct assay_id *desk; /* Whose checks lead; or NULL. */
    void *context;
    /* Whether a claim may be a hit, and whether any other record may lead to
     * one. Of a team that counts, it may refuse only drafts, and what the
     * operator hides. May be NULL. */
    bool (*shows)(void *context, const struct store_row *row);
    /* If it has a room, these readers take the place of a desk's members. */
    struct store_viewer readers;
    /* Bounds the work, for servers: see is_behind and next in the hits. */
    bool has_budget;
};

enum search_sort {
    SEARCH_SORT_BEST,   /* By rank; without words or an address, as NEWEST. */
    SEARCH_SORT_NEWEST, /* By published_s of the hits. */
    SEARCH_SORT_SPREAD, /* Seen in the most places first. */
    SEARCH_SORT_SPEAKER /* Speakers with the most claims first. */
};

#define SEARCH_STANDING_BIT(standing) (1U << (unsigned)(standing))
/* Any standing but none. */
#define SEARCH_STANDINGS_CHECKED 0x1eU

/* Zeros ask for all claims, the newest first. Empty texts count as none. */
struct search_query {
    /* As typed: words, "a phrase", prefix*, -without; or one web address. */
    struct assay_bytes words;
    bool is_typing; /* The last word may be unfinished. */
    bool guesses;   /* search_or_similar may overlook a word: see keywords.h. */
    bool is_exact;  /* No other forms of the words, and no typing errors. */
    struct assay_bytes url;
    const struct assay_id *team; /* Wrote the claim, or has a verdict on it. */
    struct assay_bytes topic;
    struct assay_bytes speaker;
    struct assay_bytes lang;  /* "pt" also finds "pt-BR". */
    enum assay_rating rating; /* With team: that team's rating. */
    bool is_rated_first; /* Where a verdict leads, only its rating matters. */
    unsigned standings;  /* STORE_STANDING_BITs; 0: any. */
    uint64_t since_s;
    uint64_t until_s;     /* Not included; 0: no end. */
    bool is_corrected;    /* A verdict (of team) was superseded or retracted. */
    bool is_by_corrector; /* A hit is as the list of the desk that corrected it
                             has it. */
    bool skips_settled;   /* May leave out checks that are just published, */
    bool skips_unchanged; /* or those that were never changed. */
    bool is_joined_once;  /* Of joined claims, only the first that fits. */
    bool is_check_once;   /* One entry for a check, even with_withdrawn.
                           */
    bool is_split_once; /* Whole claims stand for their parts; without words. */
    bool with_withdrawn; /* Also retracted, superseded and invalid ones. */
    bool with_erased;  /* Also published claims that were dropped and erased. */
    bool with_pages;   /* Also saved pages. Never for the public. */
    bool spares_model; /* Similar claims by meaning only for a stored claim. */
    bool spares_links; /* The spread may count only the first links. */
    bool spares_sources; /* Checks may lack sources: see their options. */
    enum search_sort sort;
    struct assay_bytes after; /* next of the page before. */
    size_t limit;             /* 0: 20. */
};

struct search_mark {
    size_t begin;
    size_t end;
};

/* A verbatim piece of a field: escape it. Marks are byte offsets in text, in
 * order and without overlap. */
struct search_snippet {
    enum search_field field;
    struct assay_bytes text;
    bool is_cut_before;
    bool is_cut_after;
    struct search_mark marks[SEARCH_SNIPPET_MARKS_MAX];
    size_t mark_count;
};

/* How two sentences differ that are otherwise the same. */
enum search_difference {
    SEARCH_DIFFERS_NUMBER = 1,
    SEARCH_DIFFERS_NAME = 2,
    SEARCH_DIFFERS_NEGATION = 4,
    SEARCH_DIFFERS_WORD = 8,
    SEARCH_DIFFERS_ORDER = 16,
    SEARCH_DIFFERS_LAST = SEARCH_DIFFERS_ORDER
};

/* How a similar claim was found. */
enum search_closeness {
    SEARCH_EXACT,   /* Not by similarity. */
    SEARCH_CLOSE,   /* By its words. */
    SEARCH_RELATED, /* Only by the model, which can't tell it from its opposite.
                     */
    SEARCH_WEAK
};

/* Whether the model took part in a search. */
enum search_meaning_state {
    SEARCH_MEANING_OFF,
    SEARCH_MEANING_ON,
    SEARCH_MEANING_PARTIAL,    /* Some claims have no vector yet. */
    SEARCH_MEANING_UNAVAILABLE /* Only words answered: don't cache this. */
};

struct search_hit {
    /* Captures are not checked. NULL for a saved page. */
    struct store_check *check;
    struct assay_id record; /* The record that the snippet is from. */
    struct search_snippet snippet;
    /* Of the newest current verdict (of the team and rating, if asked for),
     * else of another desk's check, else of the claim. */
    uint64_t published_s;
    char
        cursor[SEARCH_CURSOR_SIZE]; /* Of the hits behind it; not if similar. */
    uint32_t spread; /* Its places, and the claims linked as repeating it. */

    bool has_parts; /* It stands for the parts of its check, too. */
    struct store_check *original; /* Of a translation, if that has verdicts. */

    struct assay_capture page;   /* Only for saved pages. */
    struct assay_buffer passage; /* Owns the snippet of a page or of reasons. */

    /* Only for similar claims: */
    double likeness;      /* Of the two wordings, from 0 to 1. */
    bool is_likely;       /* Likely the same claim; only ever the first hit. */
    bool is_in_thread;    /* The address is not its post's, but its thread's. */
    unsigned differences; /* enum search_difference */
    enum search_closeness closeness;
    float nearness; /* In meaning, up to 1; 0 without the model. */
    /* The snippet marks the claim's words that the question lacks. This is the
     * fitting passage of the question, if it has words that the claim lacks; it
     * lies in passage. */
    struct search_snippet asked;
};

/* Checks that no longer give an address as a place of their claim, in today's
 * wordings. They are no hits, since their ratings are not about that post. */
struct search_replaced {
    struct assay_id claims[SEARCH_REPLACED_MAX];
    size_t count;
};

/* Borrows from the view: free it first. */
struct search_hits {
    struct search_hit *list;
    size_t count;
    /* The cursor of the next page, safe in a URL; empty at the end. A budgeted
     * asker may get a short page that has one. */
    char next[SEARCH_CURSOR_SIZE];
    bool is_behind;  /* The index lacks records so far: don't cache this. */
    bool is_similar; /* These are similar claims, not exact matches. */
    enum search_meaning_state meaning;
    struct search_replaced replaced;
};

/* Ends a page of search_claims after so many hits, at least one. */
void search_hits_cut(struct search_hits *hits, size_t count);

/* The hits that are not weak. */
size_t search_hits_count_strong(const struct search_hits *hits);

/* Whether the claim shares words with the question, but may say something else.
 */
bool search_hit_is_doubtful(const struct search_hit *hit);

/* Whether the same search may soon find more. */
static inline bool search_hits_are_partial(const struct search_hits *hits)
{
    return hits->is_behind || hits->meaning > SEARCH_MEANING_ON;
}

/*
 * Finds a page of hits. The view must not be a batch's. ASSAY_E_MALFORMED for a
 * cursor that is not of this order, ASSAY_E_LIMIT beyond a limit above,
 * ASSAY_E_STOPPED from the ledger's watch, ASSAY_E_LIBRARY if SQLite or
 * libstemmer can't be loaded; the errors of views and files.
 */
ASSAY_MUST_CHECK
enum assay_err search_claims(struct store_view *view,
                             const struct search_asker *asker,
                             const struct search_query *query,
                             struct search_hits **hits_out);
void search_hits_free(struct search_hits *hits);

/* Whether one check passes the query's topic, speaker, language, rating and
 * dates. finding is its verdict or source. */
bool search_query_admits(const struct search_query *query,
                         const struct assay_claim *claim,
                         const struct store_item *finding,
                         enum assay_rating rating);

/* Finds the checked claim that a claim translates in any of its wordings, as a
 * team that counts says. *original_out is NULL before, and stays so without
 * one. The errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_original_find(struct store_view *view,
                                    const struct search_asker *asker,
                                    const struct store_check *check,
                                    struct store_check **original_out);

/* Finds the claim under which is_split_once lists a part. *whole_out is NULL
 * before, and stays so without one. The errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_whole_find(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_query *query,
                                 const struct store_check *check,
                                 struct store_check **whole_out);

/* Who gets the checks that an asker finds. */
struct store_viewer search_viewer_of(struct store_view *view,
                                     const struct search_asker *asker);

/* Reads "best", "newest", "spread" or "speaker". */
bool search_sort_by_name(struct assay_bytes name, enum search_sort *sort_out);

/* The bits for a standing's name, or for "checked"; 0 for other words. */
unsigned search_standings_by_name(struct assay_bytes name);

#endif
