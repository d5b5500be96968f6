/* SPDX-License-Identifier: Apache-2.0 */
/*
 * senders.h - keeps a link that identifies its sender from being published.
 * What a member types is cleaned as it is read (store/url/senders.h). That
 * leaves quotes, the copies of private texts, older drafts, and short links.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_SENDERS_H
#define ASSAY_WORKFLOW_BLACKOUT_SENDERS_H

#include "formats/fields/body_fields.h"
#include "store/acts/planner.h"

/* The first code or short link of a text that has to be blacked out; or none.
 * With is_wary, a value counts that only looks like a code. */
struct assay_bytes blackout_senders_find(struct store_ledger *ledger,
                                         struct assay_bytes text,
                                         enum fmt_option_form form,
                                         bool is_wary);

/* Refuses the act if the records after an LSN publish such words. */
void blackout_senders_guard(struct store_act *act, uint64_t after_lsn);

#endif
