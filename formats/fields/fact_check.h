/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fact_check.h - a check as archives have it: a claim, a finding and sources in
 * one piece.
 */
#ifndef ASSAY_FORMATS_FIELDS_FACT_CHECK_H
#define ASSAY_FORMATS_FIELDS_FACT_CHECK_H

#include "body_fields.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/verdict.h"

/* Before the name of our rating, in a Rating that has a desk's own word. */
#define FMT_RATING_PREFIX "assay:"

/* The values of FMT_CHECK_FORMAT. */
#define FMT_FORMAT_PLAIN "plain"
#define FMT_FORMAT_MARKDOWN "markdown"

struct fmt_check_texts {
    struct assay_bytes *items;
    size_t count;
};

struct fmt_check_source {
    struct assay_bytes url;
    struct assay_bytes note;
    enum assay_stance stance;
    bool is_cited;
    struct assay_bytes url_as_given; /* If it had a user or a sender. */
};

/* Borrows all its texts and lists. */
struct fmt_check {
    struct assay_bytes texts[FMT_CHECK_TEXT_COUNT];
    enum assay_rating rating; /* May be 0 for another desk's check. */
    bool is_verdict;
    struct fmt_check_texts topics;
    struct fmt_check_texts appearances;
    struct fmt_check_source *sources;
    size_t source_count;
    struct assay_bytes url_as_given; /* The same for the check's own address. */
};

/* Copies the rating and the single texts that have a column, from a body to the
 * check or back. body is the struct that fields describes. Lists and places are
 * left to the caller. */
void fmt_check_from_body(struct fmt_check *check,
                         const struct fmt_body_field *fields, const void *body);
void fmt_check_to_body(const struct fmt_check *check,
                       const struct fmt_body_field *fields, void *body);

bool fmt_check_is_markdown(const struct fmt_check *check);

#endif
