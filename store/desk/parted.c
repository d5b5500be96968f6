/* SPDX-License-Identifier: Apache-2.0 */
#include "parted.h"

#include "../chain/wordings.h"
#include "../handle.h"
#include "../refs.h"
#include "../teams/former.h"
#include "../view_rules.h"
#include "protocol/kind_row.h"
#include "system/array.h"

static bool is_theirs(const struct store_parted *parted,
                      const struct assay_record *record)
{
    const struct assay_authority *author = NULL;

    return store_view_authority(parted->view, assay_record_log(record),
                                &author) == ASSAY_OK &&
           author != NULL &&
           system_array_has_id(system_array_items(&parted->teams),
                               parted->teams.len / sizeof(author->team),
                               &author->team);
}

static bool is_touched(const struct store_parted *parted,
                       const struct assay_id *claim)
{
    struct store_row row;

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        uint64_t lsn = 0;

        while (store_refs_next(parted->view, claim, kind, &lsn, &row) ==
               ASSAY_OK) {
            if (!is_theirs(parted, &row.record)) {
                return true;
            }
        }
    }
    return store_view_by_id(parted->view, claim, &row) == ASSAY_OK &&
           !is_theirs(parted, &row.record);
}

void store_parted_init(struct store_parted *parted, struct store_view *view)
{
    struct store_teams own = {NULL, 0};
    struct assay_buffer found = {0};

    *parted = (struct store_parted){.view = view};
    if (store_own_teams(store_view_ledger(view), view, &own) != ASSAY_OK ||
        store_former_list(view, &own, NULL, &found) != ASSAY_OK) {
        assay_buffer_clear(&found);
    }
    const struct store_former *formers = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*formers); i++) {
        if (formers[i].was_tied && !formers[i].is_tied &&
            !formers[i].is_chosen) {
            SYSTEM_ARRAY_ADD(&parted->teams, formers[i].team);
        }
    }
    assay_buffer_clear(&found);
    store_teams_clear(&own);
}

void store_parted_clear(struct store_parted *parted)
{
    assay_buffer_clear(&parted->teams);
}

bool store_parted_lists(void *parted, const struct store_row *row)
{
    const struct store_parted *from = parted;
    const struct assay_id *claim =
        row->record.payload.kind == ASSAY_KIND_CLAIM
            ? &row->record.id
            : assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_lineage wordings = {NULL, 0};

    if (from->teams.len == 0 || claim == NULL ||
        !is_theirs(from, &row->record)) {
        return true;
    }
    bool stays = store_wordings_list(from->view, claim, STORE_EVER_PUBLIC,
                                     &wordings) != ASSAY_OK;

    for (size_t i = 0; !stays && i < wordings.count; i++) {
        stays = is_touched(from, &wordings.entries[i].id);
    }
    store_lineage_clear(&wordings);
    return stays;
}
