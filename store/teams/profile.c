/* SPDX-License-Identifier: Apache-2.0 */
#include "profile.h"

#include "../log.h"
#include "../view_rules.h"
#include "protocol/rules/profile.h"

#include <stdlib.h>

/* Writes the roots behind the one in force, last first; *count_out is how
 * many there are. */
static enum assay_err walk_back(struct store_view *view, struct assay_id root,
                                struct assay_id *roots, size_t *count_out)
{
    struct store_row row;
    size_t count = 0;

    for (; count <= ASSAY_ROTATIONS_MAX; root = row.record.payload.auth) {
        enum assay_err err = store_view_by_id(view, &root, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        roots[count++] = root;
        if (row.record.payload.kind != ASSAY_KIND_ROTATE) {
            break;
        }
    }
    *count_out = count;
    return ASSAY_OK;
}

enum assay_err store_team_roots(struct store_view *view,
                                const struct assay_id *team,
                                struct assay_id **roots_out, size_t *count_out)
{
    struct assay_validity *validity = NULL;
    struct assay_id *roots = NULL;
    struct assay_id root;
    size_t count = 0;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_root(validity, team, &root);
    }
    if (err == ASSAY_OK) {
        roots = malloc((ASSAY_ROTATIONS_MAX + 1) * sizeof(*roots));
        err = roots == NULL ? ASSAY_E_NOMEM
                            : walk_back(view, root, roots, &count);
    }
    if (err != ASSAY_OK) {
        free(roots);
        return err;
    }
    for (size_t i = 0; i < count / 2; i++) {
        struct assay_id other = roots[i];

        roots[i] = roots[count - 1 - i];
        roots[count - 1 - i] = other;
    }
    *roots_out = roots;
    *count_out = count;
    return ASSAY_OK;
}

enum assay_err store_team_profile(struct store_view *view,
                                  const struct assay_id *team,
                                  struct assay_profile *profile_out)
{
    struct assay_validity *validity = NULL;
    struct assay_profile_now now;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_profile_find_at(store_view_logs(view), validity, team,
                                    UINT64_MAX, &now);
    }
    if (err == ASSAY_OK) {
        *profile_out = now.profile;
    }
    return err;
}

enum assay_err store_team_holds(struct store_view *view,
                                const struct assay_id *team,
                                struct store_holding *holding_out)
{
    const struct store_log_query query = {.team = team};
    struct assay_profile profile;
    uint64_t after = 0;
    enum assay_err err = store_team_profile(view, team, &profile);

    if (err != ASSAY_OK) {
        return err;
    }
    bool holds = profile.has_hold ? profile.holds : profile.signoffs > 0;
    while (err == ASSAY_OK && !profile.has_hold && !holds) {
        const struct assay_authority *member = NULL;

        err = store_view_next_signer(view, &query, &after, &member);
        holds = err == ASSAY_OK && member->signoffs > 0;
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *holding_out = (struct store_holding){
        .unfinished = holds || !profile.has_hold, .all = holds};
    return ASSAY_OK;
}
