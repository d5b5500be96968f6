/* SPDX-License-Identifier: Apache-2.0 */
/* What readers and other desks say of the desk's checks, and what has changed
 * beneath them. */
#include "sources.h"

#include "../desk/findings.h"
#include "../desk/objections.h"
#include "../desk/reported.h"
#include "../readers/reports.h"
#include "protocol/record/earlier.h"
#include "store/chain/basis.h"
#include "store/chain/original.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/desk/stale.h"
#include "store/public/changed_checks.h"
#include "store/refs.h"
#include "system/array.h"

/* Whether a published verdict has a rating that its desk didn't give before. */
static bool is_adopted_since(struct store_view *view,
                             const struct assay_id *verdict, uint64_t lsn)
{
    const struct assay_id *id;
    struct store_item own;
    struct store_item earlier;
    struct store_row rows[2];

    if (store_item_find(view, verdict, &rows[0], &own) != ASSAY_OK ||
        own.is_waiting || rows[0].lsn < lsn) {
        return false;
    }
    for (size_t at = 0;
         (id = assay_next_earlier(&rows[0].record, &at)) != nullptr;) {
        if (store_item_find(view, id, &rows[1], &earlier) == ASSAY_OK &&
            rows[1].lsn < lsn && earlier.rating == own.rating) {
            return false;
        }
    }
    return true;
}

/* The desk's objections to a verdict whose rating it has adopted since. */
static void add_agreed(struct present_inbox *inbox,
                       const struct present_finding *finding)
{
    const struct present_desk *desk = inbox->desk;
    struct present_inbox_item item = {.kind = PRESENT_INBOX_OBJECTION,
                                      .claim = finding->claim,
                                      .is_quiet = true,
                                      .cause = "agreed"};
    struct store_row row;

    while (store_refs_next(desk->view, &finding->verdict, ASSAY_KIND_CHALLENGE,
                           &item.order, &row) == ASSAY_OK) {
        if (present_desk_has_signed(desk, &row.record) &&
            present_is_live(desk->view, &row) &&
            is_adopted_since(desk->view, &finding->own, row.lsn)) {
            item.subject = row.record.id;
            present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
}

static enum assay_err add_finding(void *inbox,
                                  const struct present_finding *finding)
{
    const struct present_inbox_item item = {.kind = PRESENT_INBOX_CONTRADICTION,
                                            .order = finding->arrived_lsn,
                                            .subject = finding->verdict,
                                            .known_as = &finding->unmoved,
                                            .claim = finding->claim};

    if (finding->contradicts) {
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    } else if (finding->agrees) {
        add_agreed(inbox, finding);
    }
    return ASSAY_OK;
}

static bool may_rest_on(struct store_view *view,
                        const struct store_item *verdict,
                        const struct assay_id *basis)
{
    const struct assay_authority *by = verdict->validity.authority;
    enum store_basis_obstacle obstacle = STORE_BASIS_FITS;

    return by != nullptr &&
           store_basis_check(view, basis, &by->team, &obstacle) == ASSAY_OK &&
           obstacle == STORE_BASIS_FITS;
}

/* Sets can_take_over. If the verdict still counts, version_out gets the id of
 * its original's current version. */
static void find_original(struct store_view *view,
                          struct present_inbox_item *item,
                          char version_out[ASSAY_ID_TEXT_MAX])
{
    struct store_original original;
    struct store_item verdict;
    struct store_row row;

    const bool has_current =
        store_item_find(view, &item->subject, &row, &verdict) == ASSAY_OK &&
        store_basis_follow(view, &verdict, &original) == ASSAY_OK &&
        original.has_current;

    item->can_take_over =
        has_current && may_rest_on(view, &verdict, &original.current) &&
        (verdict.basis.is_stale || store_original_outdates(&original) ||
         !assay_record_is_on(&row.record, &item->claim));
    if (has_current && !verdict.basis.is_stale) {
        assay_id_format(ASSAY_ID_RECORD, original.current.hash, version_out);
    }
}

/* A further or worse doubt, or a further correction, makes the verdict wait
 * anew. */
static void add_stale(const struct store_stale_search *search,
                      const struct store_row *verdict,
                      struct present_inbox *inbox)
{
    struct present_inbox_item item =
        present_inbox_item_of(inbox->desk, PRESENT_INBOX_STALE, verdict);
    char source[ASSAY_ID_TEXT_MAX] = "";
    char version[ASSAY_ID_TEXT_MAX + 64];

    find_original(search->view, &item, source);
    if (search->source != nullptr) {
        item.cites = search->cites;
        item.cause = store_doubt_name(search->source->doubt);
        assay_id_format(ASSAY_ID_RECORD, search->source->item.id.hash, source);
    }
    (void)snprintf(version, sizeof(version), "%zu %s %s", search->doubt_count,
                   source, item.cause != nullptr ? item.cause : "");
    present_inbox_add(inbox, &item, assay_bytes_of(version));
}

/* The desk's own rewording waits without a notice: it has just made it. */
static void add_changed(const struct store_changed_check *check,
                        const struct store_row *verdict,
                        struct present_inbox *inbox)
{
    char current[ASSAY_ID_TEXT_MAX];
    struct present_inbox_item item = {
        .kind = PRESENT_INBOX_CHANGED,
        .order = verdict->lsn,
        .subject = verdict->record.id,
        .claim = check->wording,
        .is_quiet =
            check->is_desks_claim && check->change >= STORE_CHECK_UNRATED,
        .cause = store_check_change_name(check->change)};

    find_original(inbox->desk->view, &item, current);
    present_inbox_add(inbox, &item, assay_bytes_of(item.cause));
}

static bool has_other(const struct present_desk *desk,
                      const struct assay_id *claim, enum assay_kind kind,
                      const struct assay_id *report)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(desk->unmasked, claim, kind, &lsn, &row) ==
           ASSAY_OK) {
        if (!assay_id_equal(&row.record.id, report) &&
            present_desk_has_signed(desk, &row.record) &&
            store_import_is_check(&row.record) &&
            present_is_live(desk->view, &row)) {
            return true;
        }
    }
    return false;
}

/* Whether the desk has signed the claim for this report alone. */
static bool stands_alone(const struct present_desk *desk,
                         const struct present_inbox_item *item)
{
    struct store_wordings wordings;
    struct store_row row;
    bool is_alone =
        store_view_by_id(desk->unmasked, &item->claim, &row) == ASSAY_OK &&
        present_desk_has_signed(desk, &row.record) &&
        present_desk_wordings(desk, &item->claim, &wordings) == ASSAY_OK;

    for (size_t i = 0; is_alone && i < wordings.all.count; i++) {
        const struct assay_id *claim = &wordings.all.claims[i].id;

        is_alone =
            !has_other(desk, claim, ASSAY_KIND_VERDICT, &item->subject) &&
            !has_other(desk, claim, ASSAY_KIND_SOURCE, &item->subject);
    }
    return is_alone;
}

static enum assay_err add_reported(void *context,
                                   const struct present_reported *reported)
{
    static const char *const causes[] = {"corrected", "withdrawn", "taken-down",
                                         "blacked-out", "erased"};
    struct present_inbox *inbox = context;
    uint8_t version[1 + ASSAY_ID_SIZE] = {(uint8_t)reported->cause};
    struct store_stage stage;
    struct store_row row;
    const enum assay_err err = store_stage_find(
        inbox->desk->unmasked, &reported->report, &row, &stage);

    if (err != ASSAY_OK) {
        return err;
    }
    struct present_inbox_item item =
        present_inbox_item_of(inbox->desk, PRESENT_INBOX_REPORTED, &row);

    item.other = reported->cause == PRESENT_REPORTED_CORRECTED
                     ? reported->verdict
                     : reported->partner;
    item.was_public = !stage.waits;
    item.hides_words = reported->cause >= PRESENT_REPORTED_TAKEN_DOWN;
    item.cause = causes[reported->cause];
    item.stands_alone = stands_alone(inbox->desk, &item);
    memcpy(version + 1, item.other.hash, ASSAY_ID_SIZE);
    if (present_inbox_has_claim(&item)) {
        present_inbox_add(inbox, &item,
                          (struct assay_bytes){version, sizeof(version)});
    }
    return ASSAY_OK;
}

enum assay_err present_inbox_add_objections(struct present_inbox *inbox)
{
    struct present_objections search = {.desk = inbox->desk};
    enum assay_err err;

    while ((err = present_objections_next(&search)) == ASSAY_OK) {
        const struct present_inbox_item item = present_inbox_item_of(
            inbox->desk, PRESENT_INBOX_OBJECTION, &search.row);

        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    return assay_allow_not_found(err);
}

enum assay_err present_inbox_add_findings(struct present_inbox *inbox)
{
    return present_findings_each(inbox->desk, add_finding, inbox);
}

enum assay_err present_inbox_add_stale(struct present_inbox *inbox)
{
    struct store_stale_search search = {.view = inbox->desk->view,
                                        .ledger = inbox->desk->ledger,
                                        .teams = &inbox->desk->team,
                                        .team_count = 1};
    struct store_row row;
    enum assay_err err;

    while ((err = store_stale_next(&search, &row)) == ASSAY_OK) {
        /* A retracted page has one row for all its verdicts. */
        if (search.doubt_count > search.retracted_page_count) {
            add_stale(&search, &row, inbox);
        }
    }
    store_stale_clear(&search);
    return assay_allow_not_found(err);
}

enum assay_err present_inbox_add_changed(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct assay_buffer checks = {0};
    struct store_row row;
    enum assay_err err =
        store_changed_checks_list(desk->view, &desk->team, 1, &checks);
    const struct store_changed_check *list = system_array_items(&checks);

    for (size_t i = 0; err == ASSAY_OK && i < checks.len / sizeof(*list); i++) {
        err = store_view_by_lsn(desk->view, list[i].verdict_lsn, &row);
        if (err == ASSAY_OK) {
            add_changed(&list[i], &row, inbox);
        }
    }
    assay_buffer_clear(&checks);
    return err;
}

enum assay_err present_inbox_add_reported(struct present_inbox *inbox)
{
    return present_reported_each(inbox->desk->unmasked, &inbox->desk->team,
                                 add_reported, inbox);
}

enum assay_err present_inbox_add_reports(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    json_t *reports = json_array();
    const enum assay_err err =
        reports == nullptr
            ? ASSAY_E_NOMEM
            : present_reports_list(desk->ledger, &desk->team, reports);

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(reports); i++) {
        const json_t *report = json_array_get(reports, i);
        const char *id = json_string_value(json_object_get(report, "id"));
        struct present_inbox_item item = {.kind = PRESENT_INBOX_REPORT,
                                          .order = i};

        (void)snprintf(item.report, sizeof(item.report), "%s", id);
        (void)fmt_doc_id(report, "claim", ASSAY_ID_CLAIM, item.claim.hash);
        present_inbox_add(inbox, &item, assay_bytes_of(id));
    }
    json_decref(reports);
    return err;
}
