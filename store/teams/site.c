/* SPDX-License-Identifier: Apache-2.0 */
#include "site.h"

#include "../refs.h"
#include "../view_rules.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/profile.h"

#include <string.h>

struct search {
    struct store_view *view;
    struct assay_validity *validity;
    const struct assay_id *team;
    struct assay_profile_now root;
};

/* RECORDS 15.4: "A site record MUST count only while it is in force, has a
 * site, and names with supersedes the profile that gives the team's site, if
 * there is such a profile." */
static bool counts(const struct search *search,
                   const struct assay_record *record,
                   struct assay_site *look_out)
{
    const struct assay_authority *by = NULL;
    struct assay_profile said;

    if (search->root.profile.has_site &&
        !assay_record_names(record, ASSAY_REL_SUPERSEDES,
                            &search->root.site_from)) {
        return false;
    }
    if (!assay_record_is_on(record, search->team) ||
        assay_decision_author(store_view_logs(search->view), search->validity,
                              record, &by) != ASSAY_OK ||
        !assay_id_equal(&by->team, search->team)) {
        return false;
    }
    if (record->body.data == NULL ||
        assay_profile_read(record->body, &said, NULL) != ASSAY_OK ||
        !said.has_site) {
        return false;
    }
    *look_out = said.site;
    return true;
}

static bool is_superseded(const struct search *search,
                          const struct assay_id *id)
{
    struct assay_site look;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(search->view, id, ASSAY_KIND_SITE, &lsn, &row) ==
           ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_SUPERSEDES, id) &&
            counts(search, &row.record, &look)) {
            return true;
        }
    }
    return false;
}

static bool is_later(const struct assay_record *record,
                     const struct assay_record *other)
{
    if (record->payload.time_s != other->payload.time_s) {
        return record->payload.time_s > other->payload.time_s;
    }
    return memcmp(record->id.hash, other->id.hash, ASSAY_ID_SIZE) > 0;
}

/* RECORDS 15.4: "Of the site records that count and are not superseded by
 * another that counts, the one with the latest time, then the largest id, MUST
 * give the site." */
static enum assay_err take_current(const struct search *search,
                                   struct store_site *site)
{
    struct store_row best = {.lsn = 0};
    struct assay_site look;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_refs_next(search->view, search->team, ASSAY_KIND_SITE,
                                  &lsn, &row)) == ASSAY_OK) {
        if (is_later(&row.record, &best.record) &&
            counts(search, &row.record, &look) &&
            !is_superseded(search, &row.record.id)) {
            best = row;
            site->look = look;
        }
    }
    if (best.lsn != 0) {
        site->from[site->from_count++] = best.record.id;
    }
    return assay_allow_not_found(err);
}

enum assay_err store_team_site(struct store_view *view,
                               const struct assay_id *team,
                               struct store_site *site_out)
{
    struct search search = {.view = view, .team = team};
    enum assay_err err = store_view_validity(view, &search.validity);

    if (err == ASSAY_OK) {
        err = assay_profile_find_at(store_view_logs(view), search.validity,
                                    team, UINT64_MAX, &search.root);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    struct store_site site = {.look = search.root.profile.site};

    if (search.root.profile.has_site) {
        site.from[site.from_count++] = search.root.site_from;
    }
    err = take_current(&search, &site);
    if (err == ASSAY_OK) {
        *site_out = site;
    }
    return err;
}
