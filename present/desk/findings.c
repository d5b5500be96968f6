/* SPDX-License-Identifier: Apache-2.0 */
#include "findings.h"

#include "search/query/shortlists.h"
#include "store/presented/read.h"
#include "store/refs.h"
#include "system/array.h"

/* Verdicts on one claim. */
#define PAGE_MAX 4096

/* Spares the walk of a chain for most of a partner's claims. */
static bool may_concern_us(const struct present_desk *desk,
                           const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    if (store_view_by_id(desk->unmasked, claim, &row) != ASSAY_OK ||
        row.record.payload.kind != ASSAY_KIND_CLAIM) {
        return false;
    }
    bool may = present_desk_has_signed(desk, &row.record);

    while (!may && store_refs_next(desk->unmasked, claim, ASSAY_KIND_VERDICT,
                                   &lsn, &row) == ASSAY_OK) {
        may = present_desk_has_signed(desk, &row.record);
    }
    lsn = 0;
    return may || store_refs_next(desk->unmasked, claim, ASSAY_KIND_LINK, &lsn,
                                  &row) == ASSAY_OK;
}

static bool differ(enum assay_rating ours, enum assay_rating theirs)
{
    return ours != theirs &&
           (assay_rating_side(ours) == 0 ||
            assay_rating_side(ours) != assay_rating_side(theirs));
}

/* Finds the desk's verdict, or else its claim. False if it has neither. */
static bool find_ours(const struct present_desk *desk,
                      const struct store_check *check,
                      struct present_finding *finding,
                      enum assay_rating *rating_out)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->counts && store_item_is_by(&verdict->item, &desk->team)) {
            finding->claim = verdict->on->item->id;
            finding->has_own = true;
            finding->own = verdict->item.id;
            *rating_out = verdict->item.rating;
            return true;
        }
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_statement *claim = &check->statements[i];

        if (!claim->is_replaced && !claim->item->is_retracted &&
            store_item_is_by(claim->item, &desk->team)) {
            finding->claim = claim->item->id;
            return true;
        }
    }
    return false;
}

/* Visits other teams' verdicts on the claim that the check was read for. */
static enum assay_err visit_theirs(const struct present_desk *desk,
                                   const struct store_check *check,
                                   const struct assay_id *claim,
                                   present_finding_fn visit, void *context)
{
    struct present_finding finding = {};
    enum assay_rating ours = 0;
    const bool is_ours = find_ours(desk, check, &finding, &ours);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; is_ours && err == ASSAY_OK && i < check->verdicts.count;
         i++) {
        const struct store_verdict *theirs = check->verdicts.list[i];
        const struct assay_record *record = &theirs->item.row->record;

        if (!theirs->counts || record->body.data == nullptr ||
            !assay_record_is_on(record, claim) ||
            present_desk_has_signed(desk, record)) {
            continue;
        }
        const struct store_row arrival =
            present_arrival_of(desk->view, theirs->unmoved->item.row);

        finding.arrived_lsn = arrival.lsn;
        finding.arrived_s = arrival.received_s;
        finding.verdict = theirs->item.id;
        finding.unmoved = theirs->unmoved->item.id;
        finding.agrees = finding.has_own && ours == theirs->item.rating;
        finding.contradicts =
            finding.has_own && differ(ours, theirs->item.rating);
        err = visit(context, &finding);
    }
    return err;
}

static bool has_verdict_of_others(const struct present_desk *desk,
                                  const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;
    bool has_one = false;

    while (!has_one && store_refs_next(desk->view, claim, ASSAY_KIND_VERDICT,
                                       &lsn, &row) == ASSAY_OK) {
        has_one = !present_desk_has_signed(desk, &row.record);
    }
    return has_one;
}

static enum assay_err look_at(const struct present_desk *desk,
                              const struct assay_id *claim,
                              present_finding_fn visit, void *context)
{
    const struct store_check_options options = {.page_max = PAGE_MAX,
                                                .is_for_list = true};
    const struct store_viewer members = {.view = desk->view,
                                         .desk = &desk->team,
                                         .teams = desk->counted.ids,
                                         .team_count = desk->counted.count};
    struct store_check *check = nullptr;

    if (!has_verdict_of_others(desk, claim) || !may_concern_us(desk, claim)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_check_read(&members, claim, &options, &check);

    if (err == ASSAY_OK) {
        err = visit_theirs(desk, check, claim, visit, context);
    }
    store_check_free(check);
    return err;
}

enum assay_err present_findings_each(const struct present_desk *desk,
                                     present_finding_fn visit, void *context)
{
    struct assay_buffer claims = {0};
    struct store_row row;
    enum assay_err err = search_shortlist_shared(desk->view, &claims);
    const uint64_t *lsns = system_array_items(&claims);

    for (size_t i = 0; err == ASSAY_OK && i < claims.len / sizeof(*lsns); i++) {
        err = store_view_by_lsn(desk->view, lsns[i], &row);
        err = assay_allow_not_found(
            err == ASSAY_OK ? look_at(desk, &row.record.id, visit, context)
                            : err);
    }
    assay_buffer_clear(&claims);
    return err;
}
