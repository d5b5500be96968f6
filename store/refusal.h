/* SPDX-License-Identifier: Apache-2.0 */
/*
 * refusal.h - why an act on a check is refused (acts/acts.h).
 */
#ifndef ASSAY_STORE_REFUSAL_H
#define ASSAY_STORE_REFUSAL_H

#ifdef __cplusplus
extern "C" {
#endif

/* Later versions add reasons at the end. */
enum store_refusal {
    STORE_ALLOWED,

    /* The request, and what it names. */
    STORE_REFUSAL_WRONG_KIND,
    STORE_REFUSAL_TOO_MANY,
    STORE_REFUSAL_TOO_LONG,
    STORE_REFUSAL_RECORD_MISSING,
    STORE_REFUSAL_TEXT_MISSING,
    STORE_REFUSAL_AUTHOR_UNKNOWN,

    /* Who may do it. */
    STORE_REFUSAL_OTHER_DESK,
    STORE_REFUSAL_OWN_DESK,
    STORE_REFUSAL_OWN_VERDICT,
    STORE_REFUSAL_NEEDS_EDITOR,
    STORE_REFUSAL_NOT_THE_AUTHOR,
    STORE_REFUSAL_MAY_NOT_PUBLISH,
    STORE_REFUSAL_REMOVES_PUBLIC,

    /* The state of a record. */
    STORE_REFUSAL_DROPPED,
    STORE_REFUSAL_REWORDED,
    STORE_REFUSAL_SUPERSEDED,
    STORE_REFUSAL_COVERED,
    STORE_REFUSAL_ALREADY_PUBLIC,
    STORE_REFUSAL_ALREADY_WITHDRAWN,
    STORE_REFUSAL_NOT_PUBLISHED,
    STORE_REFUSAL_NOT_UNDER_REVIEW,
    STORE_REFUSAL_NOT_TAKEN_DOWN,
    STORE_REFUSAL_NOTHING_LATE,
    STORE_REFUSAL_NOTHING_WAITS,
    STORE_REFUSAL_UNDER_REVIEW,
    STORE_REFUSAL_FINAL,
    STORE_REFUSAL_UNDOES_PUBLISHING,

    /* Publishing. */
    STORE_REFUSAL_STAYS_INSIDE,
    STORE_REFUSAL_ON_A_DRAFT,
    STORE_REFUSAL_NEEDS_SIGNOFF,
    STORE_REFUSAL_REPLACES_PUBLIC,
    STORE_REFUSAL_SCHEDULED,
    STORE_REFUSAL_PAST,
    STORE_REFUSAL_NOT_FOR_LATER,

    /* What a record would say. */
    STORE_REFUSAL_SELF_LINK,
    STORE_REFUSAL_FUTURE_DATE,
    STORE_REFUSAL_NOTHING_TO_CORRECT,
    STORE_REFUSAL_OTHER_CLAIM,
    STORE_REFUSAL_BASIS_IS_OWN,
    STORE_REFUSAL_BASIS_HAS_CHANGED,
    STORE_REFUSAL_BASIS_IS_DOWN,

    /* Edits. */
    STORE_REFUSAL_UNCHANGED,
    STORE_REFUSAL_NO_VERDICT,
    STORE_REFUSAL_SEVERAL_VERDICTS,
    STORE_REFUSAL_CONFLICT,
    STORE_REFUSAL_NEEDS_CAUSE,
    STORE_REFUSAL_REPLACES_SEVERAL,
    STORE_REFUSAL_NOT_MINOR
};

/* The error code of docs/engineers/desk-api.md, such as "forbidden". Several
 * reasons share one. Static; NULL for STORE_ALLOWED, as is the next. */
const char *store_refusal_code(enum store_refusal refusal);

/* What is wrong, in English. */
const char *store_refusal_sentence(enum store_refusal refusal);

#ifdef __cplusplus
}
#endif

#endif
