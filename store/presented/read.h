/* SPDX-License-Identifier: Apache-2.0 */
/*
 * read.h - presents a check for a viewer. Not installed.
 */
#ifndef ASSAY_STORE_PRESENTED_READ_H
#define ASSAY_STORE_PRESENTED_READ_H

#include "../chain/options.h"
#include "check.h"

/* Those of a list's page. */
#define STORE_KEPT_CHECKS_MAX 256

struct store_visibility;
struct system_arena;

/* Checks that one viewer may ask for again. Begin with zeros. */
struct store_kept_checks {
    struct store_check *list[STORE_KEPT_CHECKS_MAX];
    size_t count;
};

/* Who looks at a check, and when. */
struct store_viewer {
    struct store_view *view; /* It has the time. */
    /* The readers of this room, whose view is a store_reader_view. NULL for a
     * desk's members, who also get drafts and what is taken down. */
    struct store_visibility *room;
    const struct assay_id *desk; /* Whose room or app it is; or NULL. */
    /* For members: the teams that count besides the trust list, and the ledger
     * with the saved files, which may be NULL. */
    const struct assay_id *teams;
    size_t team_count;
    struct store_ledger *ledger;
    struct store_kept_checks *kept; /* May be NULL. */
    /* In place of either: whoever reads what the desk exports. They get its own
     * check as a list has it, without drafts and other desks' verdicts. */
    bool is_export;
    /* In place of any: somebody who examines a file of records. Takedowns keep
     * nothing from them. */
    bool is_examiner;
};

/*
 * Reads and presents the check of a claim. The viewer takes the place of the
 * options' desk, teams and filters. ASSAY_E_NOT_FOUND also if the viewer
 * doesn't get the claim, and the other errors of store_chain_walk.
 */
ASSAY_MUST_CHECK
enum assay_err store_check_read(const struct store_viewer *viewer,
                                const struct assay_id *claim,
                                const struct store_check_options *options,
                                struct store_check **check_out);

/* A check as the list of the desk that has made one of its changes has it.
 * Leaves *check_out NULL if the check is that desk's already, or if the viewer
 * doesn't get that wording. The errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err store_check_read_for(const struct store_viewer *viewer,
                                    const struct store_check *check,
                                    const struct store_event *change,
                                    struct store_check **check_out);

/* Accepts NULL. */
void store_check_free(struct store_check *check);

void store_kept_checks_clear(struct store_kept_checks *kept);

/* Presents a chain that doesn't come from a ledger, such as a proof's. The
 * check lives in the arena, and must not be freed. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_check_of_chain(struct store_chain *chain,
                                    struct system_arena *arena,
                                    struct store_check **check_out);

#endif
