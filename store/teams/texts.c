/* SPDX-License-Identifier: Apache-2.0 */
#include "texts.h"

#include "../view_rules.h"
#include "protocol/rules/profile.h"

enum assay_err store_team_texts(struct store_view *view,
                                const struct assay_id *team,
                                struct assay_team_texts *texts_out)
{
    struct assay_validity *validity = NULL;
    struct assay_team_texts_now now;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_profile_find_texts(store_view_logs(view), validity, team,
                                       &now);
    }
    if (err == ASSAY_OK) {
        *texts_out = now.texts;
    }
    return err;
}
