/* SPDX-License-Identifier: Apache-2.0 */
/*
 * handle.h - what Assay's other folders may ask of an open ledger, beyond
 * ledger.h. They keep files of their own in its folder. Not installed.
 */
#ifndef ASSAY_STORE_HANDLE_H
#define ASSAY_STORE_HANDLE_H

#include "contents.h"
#include "ledger.h"
#include "view.h"

/* The first member of a struct that lives as long as a ledger or a view. */
struct store_kept {
    void (*free)(struct store_kept *kept);
};

/* What other folders attach to a ledger. It is freed in this order. */
enum store_attachment {
    STORE_ATTACHED_REMOTE,     /* A struct store_remote (captures/remote.h). */
    STORE_ATTACHED_SEARCH,     /* Idle connections to the search index. */
    STORE_ATTACHED_CONDITIONS, /* What is wrong with the running node. */
    STORE_ATTACHMENT_COUNT
};

/* The ledger's folder, for the paths of contents.h. The ledger closes it. */
int store_ledger_dir_fd(const struct store_ledger *ledger);

bool store_ledger_is_writable(const struct store_ledger *ledger);

/* Whether this process has changed the list of erasures. */
bool store_ledger_has_erased(const struct store_ledger *ledger);

/* Whether this process has marked an object in the bucket for deletion. */
bool store_ledger_has_bucket_deletions(const struct store_ledger *ledger);

/* Takes kept, and frees it when the ledger is closed. If another thread was
 * first, its attachment stays, and kept is freed at once. */
void store_ledger_attach(struct store_ledger *ledger,
                         enum store_attachment which, struct store_kept *kept);

/* NULL if nothing is attached. */
struct store_kept *store_ledger_attached(struct store_ledger *ledger,
                                         enum store_attachment which);

struct store_ledger *store_view_ledger(const struct store_view *view);

/* As store_ledger_commits, for a thread that has this view open. */
uint64_t store_view_ledger_commits(const struct store_view *view);

/* The counters of the view's state, whatever its mask and time limit. Leaves
 * out disk_bytes. ASSAY_E_CORRUPT. */
ASSAY_MUST_CHECK
enum assay_err store_view_stats(struct store_view *view,
                                struct store_stats *stats_out);

/* Begins a second view of base's state, without base's mask and time limit. End
 * it before base. ASSAY_E_NOMEM, ASSAY_E_CORRUPT. */
ASSAY_MUST_CHECK
enum assay_err store_view_unmasked(struct store_view *base,

                                   struct store_view **view_out);

#endif
