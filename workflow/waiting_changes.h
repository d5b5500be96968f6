/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waiting_changes.h - the changes that the last import of a file or an address
 * has left waiting. No record tells of them, so the inbox reads them from a
 * small file (docs/engineers/store.md). It never has a check's words.
 */
#ifndef ASSAY_WORKFLOW_WAITING_CHANGES_H
#define ASSAY_WORKFLOW_WAITING_CHANGES_H

#include "store/ledger.h"

#include <jansson.h>

struct workflow_waiting_change {
    /* The check's verdict or report; zeros if Assay can't tell. */
    struct assay_id record;
    /* "draft", "rivals", "covered", "blackout", "conflict", "resembles",
     * "removed", "gone" or "question". */
    const char *cause;
    uint32_t code; /* Differs when the source has changed anew. */
};

struct workflow_change_source {
    const char *name; /* An absolute path, a web address, or "-". */
    const char *map;  /* An absolute path; or NULL. */
    bool is_own, allows_private, publishes;
};

/* Replaces what waits for this team and name. No changes: removes it, which
 * takes one system call if nothing waited. ASSAY_E_NOMEM, and the errors of
 * files. */
ASSAY_MUST_CHECK
enum assay_err workflow_waiting_changes_save(
    struct store_ledger *ledger, const struct assay_id *team,
    const struct workflow_change_source *source,
    const struct workflow_waiting_change *changes, size_t count);

/* source is the hash of a source's name. The change's cause is static. */
typedef enum assay_err (*workflow_waiting_change_fn)(
    void *context, const struct assay_id *source,
    const struct workflow_waiting_change *change);

/* Visits all that waits for a team, until visit fails. A file that can't be
 * read is left out: the next import replaces it. */
ASSAY_MUST_CHECK
enum assay_err workflow_waiting_changes_each(struct store_ledger *ledger,
                                             const struct assay_id *team,
                                             workflow_waiting_change_fn visit,
                                             void *context);

/* A new object with name, map, is_own, allows_private and publishes; NULL if
 * nothing waits for that source. */
json_t *workflow_waiting_changes_source(struct store_ledger *ledger,
                                        const struct assay_id *team,
                                        const struct assay_id *source);

#endif
