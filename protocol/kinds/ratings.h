/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ratings.h - the table of ratings. tests/vectors/ratings.json holds it equal
 * to that of the JavaScript. Not installed.
 */
#ifndef ASSAY_PROTOCOL_KINDS_RATINGS_H
#define ASSAY_PROTOCOL_KINDS_RATINGS_H

/* The enumerator, the name, and the side: 1 true, -1 false, 0 neither. */
/* clang-format off */
#define ASSAY_RATING_MAP(X, COMMA, OR) \
    X(ASSAY_RATING_TRUE, "true", 1) COMMA \
    X(ASSAY_RATING_MOSTLY_TRUE, "mostly-true", 1) COMMA \
    X(ASSAY_RATING_MIXED, "mixed", 0) COMMA \
    X(ASSAY_RATING_MISLEADING, "misleading", -1) COMMA \
    X(ASSAY_RATING_MOSTLY_FALSE, "mostly-false", -1) COMMA \
    X(ASSAY_RATING_FALSE, "false", -1) COMMA \
    X(ASSAY_RATING_UNPROVEN, "unproven", 0) COMMA \
    X(ASSAY_RATING_SATIRE, "satire", 0) OR \
    X(ASSAY_RATING_OUTDATED, "outdated", 0)
/* clang-format on */

/* All names as one string literal, for a sentence. */
#define ASSAY_RATING_NAME(rating, name, side) name
#define ASSAY_RATING_NAMES ASSAY_RATING_MAP(ASSAY_RATING_NAME, ", ", " or ")

#endif
