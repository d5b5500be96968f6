/* SPDX-License-Identifier: Apache-2.0 */
/*
 * objections.h - the objections that a desk has got, and those that it has
 * made.
 */
#ifndef ASSAY_PRESENT_DESK_OBJECTIONS_H
#define ASSAY_PRESENT_DESK_OBJECTIONS_H

#include "desk.h"

/* Begin with the desk, is_own and zeros. */
struct present_objections {
    const struct present_desk *desk;
    /* Those that the desk has made and that have an answer; else those that
     * await its answer. */
    bool is_own;
    uint64_t cursor;
    size_t read_count;

    struct store_row row;
    struct store_row answer;
    struct assay_bytes answer_text;
};

/* Moves to the next that was not withdrawn, the newest first. ASSAY_E_NOT_FOUND
 * at the end, and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err present_objections_next(struct present_objections *search);

#endif
