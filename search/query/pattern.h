/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pattern.h - the words that somebody typed: as an expression for FTS5, and
 * matched against the fields of a record. Nothing typed is ever a syntax error.
 */
#ifndef ASSAY_SEARCH_QUERY_PATTERN_H
#define ASSAY_SEARCH_QUERY_PATTERN_H

#include "../index/word_filter.h"
#include "search.h"

struct search_phrase {
    size_t at; /* In the pattern's text: " two words ", or " a prefi". */
    size_t word_count;
    bool is_prefix;
    bool is_unwanted;
    bool is_strict; /* Wanted, and only as it was typed. */
};

/* Begin with zeros. */
struct search_pattern {
    struct assay_buffer text;
    struct search_phrase phrases[SEARCH_WORDS_MAX];
    size_t count;
    size_t wanted_count;
    /* The wanted words as one phrase; it has no words if that adds nothing. */
    struct search_phrase whole;
    /* The other wanted words as they were typed; see loose.h. */
    struct assay_buffer loose;
    bool is_unfinished;          /* The last of them is a prefix. */
    struct assay_buffer scratch; /* It has failed if matching lacked memory. */
    struct assay_bytes folded_claim; /* Whose words are in scratch; or none. */
};

/* How well a record matches. */
enum search_match_level {
    SEARCH_MATCH_NONE,
    SEARCH_MATCH_RECORD, /* All words are in the record, */
    SEARCH_MATCH_CLAIM,  /* in a claim's text, */
    SEARCH_MATCH_WHOLE   /* and side by side as they were typed. */
};

/* ASSAY_E_LIMIT, ASSAY_E_NOMEM. Clear the pattern after a failure, too. */
ASSAY_MUST_CHECK
enum assay_err search_pattern_read(struct search_pattern *pattern,
                                   struct assay_bytes typed, bool is_typing);
void search_pattern_clear(struct search_pattern *pattern);

/* Adds an expression for the rows that match at least so well; with is_exact,
 * and no better. It ignores unwanted words. */
void search_pattern_express(const struct search_pattern *pattern,
                            enum search_match_level match, bool is_exact,
                            struct assay_buffer *out);

/* A sample is a number of the longest words. Tells whether one of some lengths
 * belongs to it; a length of 0 never does. */
bool search_pattern_is_in_sample(size_t size, const size_t *lens, size_t count,
                                 size_t at);

/* The parts of the full text that may have all wanted words. */
uint64_t search_pattern_parts(const struct search_pattern *pattern,
                              struct search_sql *sql);

/* The parts in which a claim may have a wanted phrase outside its text. */
uint64_t search_pattern_parts_beside(const struct search_pattern *pattern,
                                     struct search_sql *sql);

/* Adds an expression for a sample, or nothing unless two words are left. */
void search_pattern_express_sample(const struct search_pattern *pattern,
                                   size_t size, struct assay_buffer *out);

/* Adds " AND phrase" for each strict phrase. */
void search_pattern_express_strict(const struct search_pattern *pattern,
                                   struct assay_buffer *out);

/* Whether the fields have all strict phrases. */
bool search_pattern_has_strict(struct search_pattern *pattern,
                               const struct search_fields *fields);

enum search_match_level
search_pattern_match(struct search_pattern *pattern,
                     const struct search_fields *fields);

/* Whether the fields have an unwanted word. */
bool search_pattern_rejects(struct search_pattern *pattern,
                            const struct search_fields *fields);

/* A phrase as strstr finds it in the result of search_pattern_fold. */
const char *search_pattern_phrase(const struct search_pattern *pattern,
                                  const struct search_phrase *phrase);

/* The folded words of fields, a line for each; lent until the next match. */
const char *search_pattern_fold(struct search_pattern *pattern,
                                const struct search_field_text *list,
                                size_t count);

#endif
