/* SPDX-License-Identifier: Apache-2.0 */
#include "alliance.h"

struct search {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    const struct assay_id *keeper;
    bool is_found;
    struct assay_record newest;
};

static bool is_newer(const struct search *search,
                     const struct assay_record *record)
{
    const struct assay_record *newest = &search->newest;

    if (!search->is_found || record->payload.seq != newest->payload.seq) {
        return !search->is_found || record->payload.seq > newest->payload.seq;
    }
    return memcmp(record->id.hash, newest->id.hash, ASSAY_ID_SIZE) > 0;
}

static enum assay_err search_root(struct search *search,
                                  const struct assay_id *root)
{
    const struct assay_log_view *view = search->view;
    struct assay_validity_result result;
    struct assay_record record;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, search->keeper,
                                ASSAY_KIND_ROSTER, &cursor, &record);
        if (err != ASSAY_OK || !assay_id_equal(&record.payload.auth, root) ||
            record.body.data == NULL || !is_newer(search, &record) ||
            assay_body_is_malformed(&record)) {
            continue;
        }
        err = assay_validity_of(search->validity, &record, &result);
        if (err == ASSAY_OK && result.state == ASSAY_STANDS) {
            search->newest = record;
            search->is_found = true;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* RECORDS 13: "Of a team's standing rosters whose body is held and well formed,
 * the last MUST be the one that applies." */
enum assay_err assay_alliance_find(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_id *keeper,
                                   struct assay_alliance *alliance_out)
{
    struct search search = {
        .view = view, .validity = validity, .keeper = keeper};
    struct assay_record root;
    struct assay_id grant;
    enum assay_err err = assay_validity_root(validity, keeper, &grant);

    while (err == ASSAY_OK) {
        err = search_root(&search, &grant);
        if (err != ASSAY_OK || search.is_found ||
            assay_id_equal(&grant, keeper)) {
            break;
        }
        err = view->load(view->context, &grant, &root);
        grant = err == ASSAY_OK ? root.payload.auth : grant;
    }
    if (err != ASSAY_OK) {
        return err == ASSAY_E_AUTH ? ASSAY_E_NOT_FOUND : err;
    }
    if (!search.is_found ||
        !assay_roster_read(&search.newest, &alliance_out->roster)) {
        return ASSAY_E_NOT_FOUND;
    }
    alliance_out->record = search.newest;
    return ASSAY_OK;
}
