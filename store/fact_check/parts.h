/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parts.h - the records that make up a check, or a part of one: what goes with
 * a record that is withdrawn or erased, and what stays. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_PARTS_H
#define ASSAY_STORE_FACT_CHECK_PARTS_H

#include "belonging.h"
#include "protocol/buffer.h"

/* Whether a desk's room hides one of its records. */
typedef bool (*store_is_hidden_fn)(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_id *id);

/* Begin with zeros, and clear it in any case. */
struct store_parts {
    struct store_lsn_set own; /* The record first, then its team's parts. */
    struct store_lsn_set
        shared; /* Its team's, but used by a record that stays. */
    struct store_lsn_set others;  /* Other teams' replies and material. */
    store_is_hidden_fn is_hidden; /* Optional. */
};

/* The bonds that a black-out follows by itself, from each of its parts. */
#define STORE_BONDS_AROUND (STORE_BOND(REMARKS) | STORE_BOND(SAME_ADDRESS))

/* For a withdrawal, an erasure or a black-out. A draft takes along nothing that
 * is published, but captures. In a black-out, the captures that a part names
 * count as shared, so that their users are not read. ASSAY_E_NOT_FOUND,
 * ASSAY_E_NOMEM and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_parts_gather(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_purpose purpose, bool takes_all,
                                  struct store_parts *parts);

/* Adds to an array the ids of the published page notices that go with a claim
 * or source, since no other source has their page (RECORDS 6.5). With
 * is_hidden, a hidden source has none. */
ASSAY_MUST_CHECK
enum assay_err store_parts_list_notices(struct store_view *view,
                                        const struct assay_id *id,
                                        store_is_hidden_fn is_hidden,
                                        struct assay_buffer *ids);

void store_parts_clear(struct store_parts *parts);

/* Moves from a verdict's minor edit, or from an edited source, to the published
 * version before it, even if that is retracted: readers can get nearly the same
 * words from both. ASSAY_E_NOT_FOUND for any other record, and for a draft. */
ASSAY_MUST_CHECK
enum assay_err store_parts_move_to_mended(struct store_view *view,
                                          struct assay_id *id);

/* Adds those versions to what a walk has found, the nearest first. They go with
 * a record, whoever cites them. */
void store_parts_find_mended(struct store_walk *walk,
                             const struct assay_record *from);

/* Lists the versions that a verdict's team has of its check, with drafts and
 * retracted ones, in the order of ../chain/version_list.h. Those on a wording
 * that is cut off come first. Any other record has none. Clear the set in any
 * case. */
ASSAY_MUST_CHECK
enum assay_err store_parts_list_versions(struct store_view *view,
                                         const struct assay_record *verdict,
                                         struct store_lsn_set *versions_out);

/* Adds a verdict's earlier published versions that have the reasons of one that
 * a walk has found, and the minor edits and copies of these. */
void store_parts_find_same_reasons(struct store_walk *walk,
                                   const struct assay_record *from);

/* Whether a record is a converted copy or a still. It stands for its original,
 * so it is withdrawn, erased and hidden with that. False without its body. */
bool store_parts_is_unedited_copy(const struct assay_record *record);

/* Whether a record is a capture that is no part, post or copy of another. */
bool store_parts_is_whole_page(const struct assay_record *record);

#endif
