/* SPDX-License-Identifier: Apache-2.0 */
/*
 * files.h - which saved files a ledger should have, and how many it lacks.
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DESK_FILES_H
#define ASSAY_STORE_DESK_FILES_H

#include "../teams/follows.h"

/* Whether a claim or source cites a capture, or the page that it is a part of.
 */
bool store_files_is_cited(struct store_view *view,
                          const struct assay_record *capture);

/* The same, but only a check counts that one of these teams has made or refers
 * to; with NULL, any does. */
bool store_files_is_cited_for(struct store_view *view,
                              const struct assay_record *capture,
                              const struct store_teams *followed);

/* Whether a source cites an earlier copy of a capture's address. Its text then
 * tells whether the quote is still there. The capture has its body. */
bool store_files_is_newer_copy(struct store_view *view,
                               const struct assay_record *capture);

/* Files that are not there, each counted once. Their content is not read. */
struct store_files_missing {
    uint64_t own;    /* Of own and hosted desks, cited or not. */
    uint64_t others; /* Of other teams, and cited. */
};

/* Looks at every capture. */
ASSAY_MUST_CHECK
enum assay_err
store_files_count_missing(struct store_ledger *ledger,
                          struct store_files_missing *missing_out);

/* The same for the files of one desk. */
ASSAY_MUST_CHECK
enum assay_err store_files_count_missing_of(struct store_view *view,
                                            const struct assay_id *desk,
                                            uint64_t *count_out);

/* A running node notes its last count, so that others need not count. */
ASSAY_MUST_CHECK
enum assay_err
store_files_note_missing(struct store_ledger *ledger,
                         const struct store_files_missing *missing);

/* That note in a ledger's folder; zeros if there is none. */
struct store_files_missing store_files_noted_missing(const char *dir);

#endif
