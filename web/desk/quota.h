/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quota.h - whether a desk may save another file. Every call that stores one
 * asks here first, and charges it afterwards.
 *
 * Counting a team's files reads all captures of the ledger. So each team has an
 * account: its last count, and the files stored since, which also stay in it
 * while nobody signs them. It is counted again when it is old, and before a
 * refusal. A memo carries the unsigned files over a restart. Visits to websites
 * run in other processes, so what they keep is measured each time.
 *
 * All functions work on any thread that has no view.
 */
#ifndef ASSAY_WEB_DESK_QUOTA_H
#define ASSAY_WEB_DESK_QUOTA_H

#include "call.h"
#include "store/captures/upload.h"
#include "store/desk/usage.h"

/* NULL without memory. */
struct web_quotas *web_quotas_new(struct store_ledger *ledger);
void web_quotas_free(struct web_quotas *quotas);

void web_quotas_set(struct web_quotas *quotas,
                    const struct web_desk_limits *limits);

/* For store_upload_begin: 0 if the upload's team has no room for it. */
uint64_t web_quota_left(struct web_quotas *quotas,
                        const struct store_upload *upload);

/* Notes one team's files that are stored, but not signed yet. */
void web_quota_charge(struct web_quotas *quotas,
                      const struct store_upload *uploads, size_t count);

/* Whether a team with these signed files has less than a twentieth of its quota
 * left, or too little for the last file that was refused. If so, used_out gets
 * the bytes of all its files. */
bool web_quota_is_full(struct store_ledger *ledger,
                       const struct web_desk_limits *limits,
                       const struct store_usage *usage, uint64_t *used_out);

/* Whether a new desk may bring so many bytes of files. */
bool web_quota_admits_desk(const struct web_quotas *quotas, bool is_guest,
                           uint64_t size);

/* How many bytes of pages the caller's quota and the disk still take. */
uint64_t web_quota_room(struct web_desk_call *call);

/* The same for a team's visit to a website. It counts afresh and changes no
 * account, so the quotas need not be those of the desk app. */
uint64_t web_quota_visit_room(const struct web_quotas *quotas,
                              const struct assay_id *team);

/* Passes that room on to a child "assay". */
struct web_quota_option {
    char text[sizeof("--max-bytes=18446744073709551615")];
};
struct web_quota_option web_quota_option(uint64_t room);

/* Refuse a call if so many more bytes would use the disk's room for records, or
 * also if they are beyond the team's quota. The second ends the call's view. */
enum assay_err web_quota_check_disk(struct web_desk_call *call, uint64_t size);
enum assay_err web_quota_check(struct web_desk_call *call, uint64_t size);

/* Refuses the call for ASSAY_E_FULL, or for ASSAY_E_LIMIT of a quota. Returns
 * other codes as they are. */
enum assay_err web_quota_explain(struct web_desk_call *call,
                                 enum assay_err err);

#endif
