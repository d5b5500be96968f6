/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parts.h - the records that make up a check, or a part of one: what goes with
 * a record that is withdrawn or erased, and what stays. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_PARTS_H
#define ASSAY_STORE_FACT_CHECK_PARTS_H

#include "../lsn_set.h"
#include "../view.h"

enum store_parts_reach {
    /* Other captures of a captured page: its archive, its picture, its
       original, and the posts and unedited copies of the record itself. Also
       the versions that store_parts_move_to_mended finds. */
    STORE_PARTS_COPIES,
    /* Also a claim's other wordings, a verdict's earlier versions, all replies
     * and answers, and the sources and captures. A draft takes along nothing
     * that is published, but captures. */
    STORE_PARTS_ALL,
    /* The same, but the captures that a part names count as shared, so that
       their users are not read. A capture brings no unedited copies. */
    STORE_PARTS_BUT_FILES
};

/* Begin with zeros, and clear it in any case. */
struct store_parts {
    struct store_lsn_set own; /* The record first, then its team's parts. */
    struct store_lsn_set
        shared; /* Its team's, but used by a record that stays. */
    struct store_lsn_set others; /* Other teams' replies and material. */
};

/* ASSAY_E_NOT_FOUND, ASSAY_E_NOMEM and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_parts_gather(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_parts_reach reach,
                                  struct store_parts *parts);

void store_parts_clear(struct store_parts *parts);

/* Moves from a verdict's minor edit, or from an edited source, to the published
 * version before it, even if that is retracted: readers can get nearly the same
 * words from both. ASSAY_E_NOT_FOUND for any other record, and for a draft. */
ASSAY_MUST_CHECK
enum assay_err store_parts_move_to_mended(struct store_view *view,
                                          struct assay_id *id);

/* Whether a record is a converted copy or a still. It stands for its original,
 * so it is withdrawn, erased and hidden with that. False without its body. */
bool store_parts_is_unedited_copy(const struct assay_record *record);

#endif
