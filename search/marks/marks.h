/* SPDX-License-Identifier: Apache-2.0 */
/*
 * marks.h - finds the checked sentences of a thread or a speech.
 *
 * Claims come from two sides. Those that name this file or its address are
 * looked for in every post. Then each sentence asks the index for claims with
 * its words (proposals.h). A claim's rating goes on a sentence only if the
 * words are the same (verbatim.h); a mere likeness gives a link without a
 * rating, since it can't tell a statement from its denial.
 *
 * A mark keeps only its claim's id, so a long thread needs little memory.
 */
#ifndef ASSAY_SEARCH_MARKS_MARKS_H
#define ASSAY_SEARCH_MARKS_MARKS_H

#include "../query/search.h"
#include "formats/quote/fold.h"
#include "formats/threads/thread.h"

/* The strongest first. */
enum search_degree {
    SEARCH_DEGREE_HERE,    /* A desk has quoted these words from this place. */
    SEARCH_DEGREE_SAME,    /* The same words, checked elsewhere. */
    SEARCH_DEGREE_EARLIER, /* The same words, checked as another person's. */
    SEARCH_DEGREE_RELATED, /* Perhaps related. */
    SEARCH_DEGREE_WEAK,    /* The same, but only a little alike. */
    SEARCH_DEGREE_NONE
};

/* Whose words a claim has, and when. The texts are lent by the view. */
struct search_checked_words {
    struct assay_bytes text;
    struct assay_bytes speaker;
    struct assay_bytes said;
    uint64_t checked_s;
    bool is_verbatim;
};

struct search_claim_mark {
    size_t post;
    struct fmt_range range; /* In the post's text. */
    enum search_degree degree;
    bool is_rated; /* The claim, or its parts. */
    float score;   /* Of a related claim. */
    struct assay_id claim;
    struct search_checked_words words;
};

struct search_marks {
    /* The caller sets these, and leaves the rest zero. */
    struct store_view *view;
    struct search_asker asker;
    const struct fmt_thread *thread;
    struct search_query filters; /* Optional. */
    size_t sentences_max;
    bool is_file_only; /* Only the claims that name this file. */

    struct search_claim_mark *list; /* In reading order. */
    size_t count;
    bool is_behind;                  /* The index lacks records so far. */
    struct search_replaced replaced; /* By the thread's address; not marked. */
    struct search_hit *hits;         /* Those of search_marks_hit. */
};

/* A stretch of a post's text, with all the marks that overlap there or none. */
struct search_stretch {
    size_t post;
    struct fmt_range range;
    struct assay_bytes text;
    enum search_degree degree; /* The strongest. */
    size_t first_mark;
    size_t end_mark;
};

/* Clear the marks in any case. ASSAY_E_LIMIT, before any search, for more than
 * sentences_max; the errors of search_claims. */
ASSAY_MUST_CHECK enum assay_err search_marks_find(struct search_marks *marks);
void search_marks_clear(struct search_marks *marks);

/* Moves to the next stretch of a post; false at its end. Begin with zeros, and
 * go through the posts in their order. */
bool search_marks_next(const struct search_marks *marks, size_t post,
                       struct search_stretch *stretch);

/* The stretches of each degree. */
struct search_tally {
    size_t counts[SEARCH_DEGREE_NONE + 1];
};

struct search_tally search_marks_tally(const struct search_marks *marks);

/* Lends the hit of a mark's claim until the next call. The errors of
 * search_hit_read. */
ASSAY_MUST_CHECK
enum assay_err search_marks_hit(const struct search_marks *marks,
                                const struct search_claim_mark *mark,
                                const struct search_hit **hit_out);

static inline bool search_degree_shows_rating(enum search_degree degree)
{
    return degree <= SEARCH_DEGREE_SAME;
}

/* Whether a mark has to say whose words were checked, and when. */
static inline bool search_degree_is_from_elsewhere(enum search_degree degree)
{
    return degree == SEARCH_DEGREE_SAME || degree == SEARCH_DEGREE_EARLIER;
}

/* Adds that in English: "Said by Ann Lee, 2012-03-01; checked 2012-03-05". */
void search_mark_tell_source(const struct search_claim_mark *mark,
                             struct assay_buffer *out);

/* "here", "same" or "related"; NULL for none. Static and stable. */
const char *search_degree_name(enum search_degree degree);

#endif
