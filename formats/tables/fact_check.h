/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fact_check.h - a check as archives have it: a claim, a finding and sources in
 * one piece.
 */
#ifndef ASSAY_FORMATS_TABLES_FACT_CHECK_H
#define ASSAY_FORMATS_TABLES_FACT_CHECK_H

#include "protocol/kinds/source.h"
#include "protocol/kinds/verdict.h"

/* Before the name of our rating, in a Rating that has a desk's own word. */
#define FMT_RATING_PREFIX "assay:"

enum fmt_check_text {
    FMT_CHECK_CLAIM,
    FMT_CHECK_SPEAKER,
    FMT_CHECK_SAID,
    FMT_CHECK_CLAIM_LANG,
    FMT_CHECK_DESK,
    FMT_CHECK_URL,
    FMT_CHECK_PUBLISHED,
    FMT_CHECK_WORD,
    FMT_CHECK_LANG,
    FMT_CHECK_RATIONALE,
    FMT_CHECK_TEXT_COUNT
};

struct fmt_check_texts {
    struct assay_bytes *items;
    size_t count;
};

struct fmt_check_source {
    struct assay_bytes url;
    struct assay_bytes note;
    enum assay_stance stance;
    bool is_cited;
    struct assay_bytes url_with_user; /* If the file gave it with one. */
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
};

#endif
