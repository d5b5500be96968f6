/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pattern.h - the words that somebody typed: as an expression for FTS5, and
 * matched against the fields of a record. Nothing typed is ever a syntax error.
 */
#ifndef ASSAY_STORE_SEARCH_PATTERN_H
#define ASSAY_STORE_SEARCH_PATTERN_H

#include "search.h"

struct store_phrase {
    size_t at; /* In the pattern's text: " two words ", or " a prefi". */
    size_t word_count;
    bool is_prefix;
    bool is_unwanted;
};

/* Begin with zeros. */
struct store_pattern {
    struct assay_buffer text;
    struct store_phrase phrases[STORE_SEARCH_WORDS_MAX];
    size_t count;
    size_t wanted_count;
    /* The wanted words as one phrase; it has no words if that adds nothing. */
    struct store_phrase whole;
    struct assay_buffer scratch; /* It has failed if matching lacked memory. */
};

/* How well a record matches. */
enum store_match {
    STORE_MATCH_NONE,
    STORE_MATCH_RECORD, /* All words are in the record, */
    STORE_MATCH_CLAIM,  /* in a claim's text, */
    STORE_MATCH_WHOLE   /* and side by side as they were typed. */
};

/* ASSAY_E_LIMIT, ASSAY_E_NOMEM. Clear the pattern after a failure, too. */
ASSAY_MUST_CHECK
enum assay_err store_pattern_read(struct store_pattern *pattern,
                                  struct assay_bytes typed, bool is_typing);
void store_pattern_clear(struct store_pattern *pattern);

/* Adds an expression for the rows that match at least so well; with is_exact,
 * and no better. It ignores unwanted words. */
void store_pattern_express(const struct store_pattern *pattern,
                           enum store_match match, bool is_exact,
                           struct assay_buffer *out);

enum store_match store_pattern_match(struct store_pattern *pattern,
                                     const struct store_fields *fields);

/* Whether the fields have an unwanted word. */
bool store_pattern_rejects(struct store_pattern *pattern,
                           const struct store_fields *fields);

/* A phrase as strstr finds it in the result of store_pattern_fold. */
const char *store_pattern_phrase(const struct store_pattern *pattern,
                                 const struct store_phrase *phrase);

/* The folded words of fields, a line for each; lent until the next match. */
const char *store_pattern_fold(struct store_pattern *pattern,
                               const struct store_field_text *list,
                               size_t count);

#endif
