/* SPDX-License-Identifier: Apache-2.0 */
/*
 * internal.h - a check or repair under way. Not installed.
 *
 *   integrity.c  begins and ends; row by row, counters, captures
 *   records.c    signatures, on all cores
 *   indexes.c    indexes against records, both ways
 *   frontier.c   logs and their heads
 */
#ifndef ASSAY_STORE_INTEGRITY_INTERNAL_H
#define ASSAY_STORE_INTEGRITY_INTERNAL_H

#include <stdarg.h>

#include "../internal.h"
#include "integrity.h"

/* A set of index entries (indexes.h). */
struct store_integrity_sum {
    uint64_t count;
    uint64_t halves[2];
};

struct store_inspection {
    const struct store_integrity_hooks *hooks;
    struct store_integrity_report report;
    struct store_view *view;
    bool is_sliced;      /* See database.h. */
    bool has_changed;    /* Between two slices, so totals prove nothing. */
    uint64_t last;       /* The last LSN that is looked at. */
    uint64_t received_s; /* Of the record before. */
    struct store_stats counted;
    uint64_t unread;           /* Rows that are not a record's bytes. */
    uint64_t wanted;           /* Bodies that retractions ask to erase. */
    enum assay_err unread_err; /* Why a saved page could not be checked. */
    bool has_stopped;          /* While captures were hashed. */

    /* Entries that records call for, and those of one index. */
    uint8_t sum_key[16];
    struct store_integrity_sum called[STORE_TABLE_COUNT];
    struct store_integrity_sum held;
    enum store_table named; /* The index that is looked through again. */
};

/* Counts a problem and tells it. */
__attribute__((format(printf, 3, 4))) void
store_integrity_say(struct store_inspection *checking, uint64_t lsn,
                    const char *format, ...);

/* Tells the progress. A sliced check has a new view afterwards.
 * ASSAY_E_STOPPED, and the codes of store_view_begin. */
ASSAY_MUST_CHECK
enum assay_err store_integrity_pause(struct store_inspection *checking,
                                     uint64_t done);

const char *store_integrity_table_name(enum store_table table);

/* The LSN of the founding record of a row's team. ASSAY_E_NOT_FOUND or _CORRUPT
 * where the index frontier does not lead there. */
ASSAY_MUST_CHECK
enum assay_err store_integrity_team(struct store_view *view,
                                    const struct store_row *row,
                                    uint64_t *team_lsn_out);

/* Confirms every log: who speaks in it, its heads, and that each grant has
 * one. Counts the logs. (frontier.c) */
ASSAY_MUST_CHECK
enum assay_err store_integrity_frontier(struct store_inspection *checking);
ASSAY_MUST_CHECK
enum assay_err store_integrity_grants(struct store_inspection *checking,
                                      const struct store_row *row);

/* Whether there is a note that the body of a record was erased here. */
ASSAY_MUST_CHECK
enum assay_err store_integrity_has_note(struct store_view *view, uint64_t lsn,
                                        bool *has_note_out);

#endif
