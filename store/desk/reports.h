/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reports.h - the files of readers' reports to a desk. A report has a number
 * and bytes that present/readers/reports.h reads. All functions work on any
 * thread, also with a view open, and fail as system/files.h does. Not
 * installed.
 */
#ifndef ASSAY_STORE_DESK_REPORTS_H
#define ASSAY_STORE_DESK_REPORTS_H

#include "../ledger.h"
#include "protocol/buffer.h"

#include <time.h>

/* Two pages of text in which each byte is escaped. */
#define STORE_REPORT_SIZE_MAX 56000

/* Open reports to one team. Anybody can send one, and disks are finite. */
#define STORE_REPORTS_OPEN_MAX 1000

/* Sixteen hexadecimal digits and a final zero. */
#define STORE_REPORT_NAME_SIZE 17

struct store_report {
    uint64_t number;
    uint64_t turn; /* How often it was closed or sent again. */
    bool is_open;
    struct assay_bytes bytes; /* None if it is closed. */
};

void store_report_name(uint64_t number, char name_out[STORE_REPORT_NAME_SIZE]);
bool store_report_number(const char *name, uint64_t *number_out);

/* Fills an empty buffer with the numbers (uint64_t) of a team's reports, in
 * order. The caller clears it. */
ASSAY_MUST_CHECK
enum assay_err store_reports_numbers(struct store_ledger *ledger,
                                     const struct assay_id *team,
                                     bool with_closed,
                                     struct assay_buffer *numbers);

/* Fills in a report by its number; its bytes then lie in memory, which the
 * caller clears. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_reports_get(struct store_ledger *ledger,
                                 const struct assay_id *team,
                                 struct store_report *report,
                                 struct assay_buffer *memory);

/* Opens a report; one that is open stays as it is. ASSAY_E_BUSY if the team has
 * too many. */
ASSAY_MUST_CHECK
enum assay_err store_reports_add(struct store_ledger *ledger,
                                 const struct assay_id *team, uint64_t number,
                                 struct assay_bytes bytes);

/* Deletes its bytes. ASSAY_E_NOT_FOUND if it is not open. */
ASSAY_MUST_CHECK
enum assay_err store_reports_close(struct store_ledger *ledger,
                                   const struct assay_id *team,
                                   uint64_t number);

/* Adds a line, with its end, to the traces of a claim's closed reports. The
 * oldest give way when they would exceed STORE_REPORT_SIZE_MAX. */
ASSAY_MUST_CHECK
enum assay_err store_reports_add_trace(struct store_ledger *ledger,
                                       const struct assay_id *team,
                                       const struct assay_id *claim,
                                       struct assay_bytes line);

/* Adds those lines to a buffer: of one claim, or with NULL of all. */
ASSAY_MUST_CHECK
enum assay_err store_reports_traces(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_id *claim,
                                    struct assay_buffer *lines);

/* Takes a report from another node of the desk, if it is later than the one
 * here. ASSAY_E_LIMIT if the team has far too many. */
ASSAY_MUST_CHECK
enum assay_err store_reports_take(struct store_ledger *ledger,
                                  const struct assay_id *team,
                                  const struct store_report *theirs);

/* When a team's reports last changed; zeros if it never had any. */
struct timespec store_reports_changed(struct store_ledger *ledger,
                                      const struct assay_id *team);

/* Deletes all of a team's. */
ASSAY_MUST_CHECK
enum assay_err store_reports_drop(struct store_ledger *ledger,
                                  const struct assay_id *team);

#endif
