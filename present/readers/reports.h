/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reports.h - what readers tell a desk about a mistake. A report is a private
 * file in the ledger's folder, not a record: it reaches only the desk's own
 * nodes. All
 * functions work on any thread, and fail as system/files.h does.
 */
#ifndef ASSAY_PRESENT_READERS_REPORTS_H
#define ASSAY_PRESENT_READERS_REPORTS_H

#include "formats/text/json_writer.h"
#include "visit.h"

/* Bytes: two pages of text, and the longest e-mail address. */
#define PRESENT_REPORT_TEXT_MAX 8192
#define PRESENT_REPORT_CONTACT_MAX 256

struct present_report {
    struct assay_id team;
    struct assay_id claim;
    struct assay_bytes text;
    struct assay_bytes contact; /* May be none. */
    uint64_t time_s;
};

/* Whether the team reads reports on this node. For any other team, a page
 * gives the team's contact: the operator must not read its mail. */
bool present_reports_reach(const struct present_visit *visit,
                           const struct assay_id *team);

/* Keeps a report; one that is sent twice, once. ASSAY_E_AUTH if it would not
 * reach the team, ASSAY_E_MALFORMED without a text, ASSAY_E_LIMIT if it is too
 * long, ASSAY_E_BUSY if the team has too many open reports. */
ASSAY_MUST_CHECK
enum assay_err present_reports_add(const struct present_visit *visit,
                                   const struct present_report *report);

/* Adds a team's open reports to a list, which stays sorted by time.
 * docs/engineers/json.md has their members. */
ASSAY_MUST_CHECK
enum assay_err present_reports_list(struct store_ledger *ledger,
                                    const struct assay_id *team, json_t *list);

/* Deletes the report with this "id", and keeps a trace on this node: who closed
 * it and when, without the reader's text and contact. by is an editor's key, or
 * NULL for the operator. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err present_reports_close(struct store_ledger *ledger,
                                     const struct assay_id *team,
                                     const char *id, const struct assay_key *by,
                                     uint64_t now_s);

/* Adds those traces to a list, which stays sorted by the time of the reports:
 * of one claim, or with NULL of all. Also the view's errors. */
ASSAY_MUST_CHECK
enum assay_err present_reports_list_closed(struct store_view *view,
                                           const struct assay_id *team,
                                           const struct assay_id *claim,
                                           json_t *list);

#endif
