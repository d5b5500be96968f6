/* SPDX-License-Identifier: Apache-2.0 */
#include "stale.h"

#include "../chain/original.h"
#include "../chain/takedown.h"
#include "../chain/version.h"
#include "../lists.h"
#include "../refs.h"
#include "../teams/counted.h"
#include "protocol/record/earlier.h"
#include "stale_suspects.h"
#include "system/array.h"

/* Verdicts on one claim. */
#define PAGE_MAX 4096

/* Asks the chain, as the verdict's own desk sees it. */
static enum assay_err find_source(struct store_stale_search *search,
                                  const struct store_item *verdict)
{
    const struct assay_id *claim =
        assay_record_about(&verdict->row->record, ASSAY_REL_ON);
    struct store_teams counted = {NULL, 0};
    enum assay_err err = store_counted_by_desk(
        search->view, &verdict->validity.authority->team, &counted);
    const struct store_check_options options = {.page_max = PAGE_MAX,
                                                .own_teams = counted.ids,
                                                .own_team_count =
                                                    counted.count};

    store_chain_free(search->chain);
    search->chain = NULL;
    if (err == ASSAY_OK) {
        err = store_chain_walk(search->view, search->ledger, claim, &options,
                               &search->chain);
    }
    store_teams_clear(&counted);
    if (err != ASSAY_OK) {
        return err == ASSAY_E_AUTH ? ASSAY_OK : assay_allow_not_found(err);
    }
    for (size_t i = 0; i < search->chain->verdict_count; i++) {
        if (assay_id_equal(&search->chain->verdicts[i].item.id, &verdict->id)) {
            search->source = search->chain->verdicts[i].stale_source;
            search->cites = search->chain->verdicts[i].stale_cites;
            search->doubt_count += search->chain->verdicts[i].doubt_count;
            search->retracted_page_count =
                search->chain->verdicts[i].retracted_page_count;
        }
    }
    return ASSAY_OK;
}

static enum assay_err judge(struct store_stale_search *search,
                            struct store_row *row, bool *is_stale_out)
{
    struct store_view *view = search->view;
    struct store_original original;
    struct store_item item;
    enum assay_err err = store_item_fill(view, row, false, &item);

    if (err != ASSAY_OK || item.validity.state != ASSAY_STANDS ||
        item.is_retracted ||
        store_takedown_of_own(view, &row->record) == ASSAY_OK ||
        !system_array_has_id(search->teams, search->team_count,
                             &item.validity.authority->team)) {
        return err;
    }
    err = store_basis_follow(view, &item, &original);
    search->retracted_page_count = 0;
    search->doubt_count = original.has_changed ? 1 : 0;
    if (err == ASSAY_OK && item.body == STORE_BODY_HELD &&
        store_lsn_set_has(&search->suspects, row->lsn)) {
        err = find_source(search, &item);
    }
    *is_stale_out = search->source != NULL;
    if (err != ASSAY_OK || *is_stale_out || !original.has_changed) {
        return err;
    }
    err = store_version_find_superseder(view, &row->record);
    *is_stale_out = err == ASSAY_E_NOT_FOUND;
    return assay_allow_not_found(err);
}

/* ASSAY_OK if a verdict rests on this record. */
static enum assay_err find_resting(struct store_view *view,
                                   const struct assay_id *id)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    do {
        err = store_refs_next(view, id, ASSAY_KIND_VERDICT, &lsn, &row);
    } while (err == ASSAY_OK &&
             !assay_record_names(&row.record, ASSAY_REL_RESTS_ON, id));
    return err;
}

/* ASSAY_OK if the record may end a verdict that another rests on. */
static enum assay_err check_cause(struct store_view *view,
                                  struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    enum assay_err err = ASSAY_OK;

    if (assay_kind_is_authority(payload->kind)) {
        return ASSAY_OK;
    }
    if (on != NULL && payload->kind == ASSAY_KIND_RETRACT &&
        (err = find_resting(view, on)) != ASSAY_E_NOT_FOUND) {
        return err;
    }
    /* What happens to a verdict also bears on the versions before it. */
    if (on != NULL && (payload->kind == ASSAY_KIND_ENDORSE ||
                       payload->kind == ASSAY_KIND_RETRACT)) {
        const struct assay_id verdict = *on;

        err = store_view_by_id(view, &verdict, row);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id *id;
    size_t at = 0;

    err = ASSAY_E_NOT_FOUND;
    while (err == ASSAY_E_NOT_FOUND &&
           (id = assay_next_earlier(&row->record, &at)) != NULL) {
        err = find_resting(view, id);
    }
    return err;
}

static enum assay_err find_suspect(struct store_view *view, uint64_t after_lsn)
{
    struct store_lsn_set suspects = {0};
    struct store_row row;
    bool has_verdict = false;
    enum assay_err err = store_stale_suspects(view, after_lsn, &suspects, NULL);

    for (size_t i = 0; err == ASSAY_OK && !has_verdict && i < suspects.count;
         i++) {
        err = store_view_by_lsn(view, suspects.list[i], &row);
        has_verdict =
            err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_VERDICT;
    }
    store_lsn_set_clear(&suspects);
    return err == ASSAY_OK && !has_verdict ? ASSAY_E_NOT_FOUND : err;
}

static enum assay_err list_candidates(struct store_stale_search *search)
{
    enum assay_err err = store_stale_suspects(
        search->view, 0, &search->suspects, &search->candidates);

    for (size_t i = 0; err == ASSAY_OK && i < search->noticed.count; i++) {
        err = store_lsn_set_add(&search->suspects, search->noticed.list[i]);
    }
    for (size_t i = 0; err == ASSAY_OK && i < search->suspects.count; i++) {
        err = store_lsn_set_add(&search->candidates, search->suspects.list[i]);
    }
    store_lsn_set_sort(&search->candidates);
    search->left = search->candidates.count;
    search->has_suspects = true;
    return err;
}

enum assay_err store_stale_next(struct store_stale_search *search,
                                struct store_row *row_out)
{
    bool is_stale = false;
    enum assay_err err = search->team_count == 0 ? ASSAY_E_NOT_FOUND : ASSAY_OK;

    search->source = NULL;
    if (err == ASSAY_OK && !search->has_suspects) {
        err = list_candidates(search);
    }
    while (err == ASSAY_OK && !is_stale && search->left > 0) {
        const uint64_t lsn = search->candidates.list[--search->left];

        if (lsn > store_view_last_lsn(search->view) ||
            (search->cursor_lsn != 0 && lsn >= search->cursor_lsn)) {
            continue;
        }
        err = store_view_by_lsn(search->view, lsn, row_out);
        if (err == ASSAY_OK &&
            row_out->record.payload.kind == ASSAY_KIND_VERDICT) {
            search->cursor_lsn = lsn;
            err = judge(search, row_out, &is_stale);
        }
    }
    return err == ASSAY_OK && !is_stale ? ASSAY_E_NOT_FOUND : err;
}

void store_stale_clear(struct store_stale_search *search)
{
    store_chain_free(search->chain);
    store_lsn_set_clear(&search->noticed);
    store_lsn_set_clear(&search->suspects);
    store_lsn_set_clear(&search->candidates);
}

enum assay_err store_stale_find_cause(struct store_view *view,
                                      uint64_t after_lsn)
{
    static const uint64_t kinds[] = {ASSAY_KIND_REVOKE, ASSAY_KIND_ROTATE,
                                     ASSAY_KIND_RETRACT, ASSAY_KIND_VERDICT,
                                     ASSAY_KIND_ENDORSE};
    struct store_row row;

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        const struct store_list_query query = {.list = STORE_LIST_KIND,
                                               .kind = kinds[i]};
        uint64_t lsn = after_lsn;
        enum assay_err err;

        while ((err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
            err = check_cause(view, &row);
            if (err != ASSAY_E_NOT_FOUND) {
                return err;
            }
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return find_suspect(view, after_lsn);
}
