/* SPDX-License-Identifier: Apache-2.0 */
/*
 * problems.h - everything in a chain that a reader must know before relying on
 * it, counted by kind. It covers the joined claims and the parts.
 */
#ifndef ASSAY_CLI_CHAIN_PROBLEMS_H
#define ASSAY_CLI_CHAIN_PROBLEMS_H

#include "store/presented/check.h"

/* The worst come first. */
enum cli_problem_kind {
    /* Damage: */
    CLI_PROBLEM_SIGNATURE,
    CLI_PROBLEM_INVALID,
    CLI_PROBLEM_MALFORMED,
    CLI_PROBLEM_ROOT_FORK,
    CLI_PROBLEM_HISTORIES,
    CLI_PROBLEM_CLAIM_COPY_CHANGED,
    CLI_PROBLEM_SOURCE_COPY_CHANGED,
    CLI_PROBLEM_QUOTE_ABSENT,
    /* Changes and doubts: */
    CLI_PROBLEM_CLAIM_WITHDRAWN,
    CLI_PROBLEM_WORDING_WITHDRAWN,
    CLI_PROBLEM_REPLACED, /* This is not the current wording. */
    CLI_PROBLEM_REWORDED,
    CLI_PROBLEM_CORRECTED,
    CLI_PROBLEM_CHANGED,
    CLI_PROBLEM_UPDATED,
    CLI_PROBLEM_RETRACTED,
    CLI_PROBLEM_REVIEW,
    CLI_PROBLEM_UNSETTLED,
    CLI_PROBLEM_EARLIER, /* A verdict on an outdated wording. */
    CLI_PROBLEM_BASIS,
    CLI_PROBLEM_STALE,
    CLI_PROBLEM_SOURCE_WITHDRAWN,
    CLI_PROBLEM_SOURCE_WITHDRAWN_OR_EDITED,
    CLI_PROBLEM_COPY_WITHDRAWN,
    CLI_PROBLEM_WITHDRAWN_ELSEWHERE,
    CLI_PROBLEM_QUOTE_GONE,
    CLI_PROBLEM_OBJECTION,
    CLI_PROBLEM_QUOTE_DIFFERS,
    CLI_PROBLEM_QUOTE_UNSURE,
    CLI_PROBLEM_DATE,
    CLI_PROBLEM_BLACKED_OUT,
    /* What doesn't count, or is not known: */
    CLI_PROBLEM_UNCOUNTED,
    CLI_PROBLEM_UNCOUNTED_OBJECTION,
    CLI_PROBLEM_OVERTAKEN,
    CLI_PROBLEM_UNPUBLISHED,
    CLI_PROBLEM_DRAFT,
    CLI_PROBLEM_MISSING,
    CLI_PROBLEM_ERASED,
    CLI_PROBLEM_BODILESS,
    CLI_PROBLEM_FORKED,
    CLI_PROBLEM_COPY_MISSING,
    CLI_PROBLEM_UNCHECKED,
    CLI_PROBLEM_UNSAVED,
    CLI_PROBLEM_NESTED, /* Nothing looks at the parts of a part. */
    CLI_PROBLEM_CUT,
    CLI_PROBLEM_COUNT
};

/* The number of cases, and one of them: the first, or the latest of those that
 * have a time. Borrows from the chain; what doesn't apply is zero. */
struct cli_problem {
    size_t count;
    const struct store_item *item;
    bool is_of_part;
    uint64_t time_s;
    size_t order;            /* In the history; decides within a second. */
    struct assay_bytes text; /* The explanation. */
    struct assay_bytes url;
    enum assay_rating rating;
    unsigned ratings;                /* Of all cases, as bits. */
    const struct store_item *target; /* Of an objection. */
    struct assay_bytes answer;       /* Likewise. */
    const struct assay_id *other;    /* A claim. */
};

struct cli_problems {
    struct cli_problem of[CLI_PROBLEM_COUNT];
    size_t quote_count; /* Of where the claim was made. */
    size_t found_count; /* Of these: in their saved copies, beyond doubt. */
};

#define CLI_TOLD_MAX 6

/* The sources below which the state of their saved copy stands already. */
struct cli_told {
    const struct store_source *list[CLI_TOLD_MAX];
    size_t count;
};

/* What is wrong with the saved copy or the quote of a record's place;
 * CLI_PROBLEM_COUNT if nothing is. */
enum cli_problem_kind cli_problem_of_place(const struct store_item *item,
                                           const struct store_place *place);

/* Whether the desk that saved a place's copy has withdrawn it. */
bool cli_copy_is_withdrawn(const struct store_place *place);

/* Leaves out the cli_problem_of_place of the sources that are told. */
void cli_problems_find(const struct store_check *check,
                       const struct cli_told *told,
                       struct cli_problems *problems_out);

#endif
