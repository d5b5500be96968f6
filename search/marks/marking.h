/* SPDX-License-Identifier: Apache-2.0 */
/*
 * marking.h - what the parts of search_marks_find share while they go through
 * a thread. Failures go to the index's sql.err.
 */
#ifndef ASSAY_SEARCH_MARKS_MARKING_H
#define ASSAY_SEARCH_MARKS_MARKING_H

#include "../query/claim_table.h"
#include "../query/filter.h"
#include "marks.h"
#include "split.h"

/* A claim's state is remembered: a chat forwards one rumour many times. */
struct search_marked_claim {
    uint64_t lsn;
    bool is_listed;
    bool is_rated;
    struct search_checked_words words;
};

/* Whether a quote has the same sentence around it wherever the thread has it.
 */
struct search_sought_quote {
    uint64_t lsn; /* Of the claim. */
    const uint8_t *quote;
    bool is_alike;
};

/* How often the last few hundred sentences had each term, by its hash. */
struct search_recent_terms {
    uint8_t counts[32768];
    size_t total;
};

struct search_marking {
    struct search_marks *marks;
    struct search_filter filter;
    struct assay_buffer own_captures; /* Ids of those that are of this file. */

    struct search_marked_claim judged[SEARCH_CLAIM_TABLE_SIZE];
    struct search_sought_quote sought[SEARCH_CLAIM_TABLE_SIZE];
    struct search_recent_terms recent;

    /* The present post. */
    size_t post_index;
    const struct fmt_post *post;
    uint8_t root[ASSAY_HASH_SIZE];
    bool has_heights; /* Its text has raised or lowered digits. */
    struct search_sentences sentences;
    struct fmt_folded folded; /* The part in which a quote was last sought. */

    struct search_sentences phrase; /* Those of a claim or a quote. */
};

/* A claim that may be in the text. */
struct search_candidate {
    struct store_row row;
    struct assay_claim claim;
};

bool search_marking_is_ok(struct search_marking *marking, enum assay_err err);

/* Whether a claim is already known to get no mark, as a replaced wording. */
bool search_marking_rules_out(const struct search_marking *marking,
                              uint64_t lsn);

/* False if the asker does not get the words of this claim. */
bool search_marking_read(struct search_marking *marking, uint64_t lsn,
                         struct search_candidate *candidate_out);

/* The text of the present post's sentences from first to last. */
struct assay_bytes search_marking_text(const struct search_marking *marking,
                                       size_t first, size_t last);

/* Adds a mark, of which range, degree and score are set. False if the claim is
 * withdrawn or reworded, or is otherwise not listed. */
bool search_marking_add(struct search_marking *marking,
                        const struct store_row *claim,
                        struct search_claim_mark mark);

#endif
