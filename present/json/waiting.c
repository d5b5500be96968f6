/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting.h"

#include "protocol/kind_row.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/names.h"
#include "protocol/rules/trace.h"
#include "store/chain/withheld.h"
#include "store/desk/imports.h"
#include "store/desk/stale_draft.h"
#include "store/desk/unreleased.h"
#include "store/lists.h"
#include "store/log.h"
#include "store/publish/bundle.h"
#include "store/publish/edited.h"
#include "store/refs.h"
#include "store/rows.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "workflow/capture/file_kind.h"

struct walk {
    struct store_view *view;
    present_waiting_fn visit;
    void *context;
};

/* Orders kinds by their rank, then by number. 0 for those that are not listed.
 */
static uint64_t order_of(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && row->waiting_rank != 0
               ? (uint64_t)row->waiting_rank << 32 | kind
               : 0;
}

/* The listed kind after this one; 0 after the last. Begin with 0. */
static uint64_t next_kind(uint64_t after)
{
    uint64_t next = 0;

    for (uint64_t kind = assay_kind_next(0); kind != 0;
         kind = assay_kind_next(kind)) {
        if (order_of(kind) > order_of(after) &&
            (next == 0 || order_of(kind) < order_of(next))) {
            next = kind;
        }
    }
    return next;
}

static enum assay_err find_editors(struct store_view *view,
                                   struct present_waiting *entry)
{
    const struct assay_authority *author = entry->item.validity.authority;
    const struct store_log_query query = {.team = &author->team};
    struct assay_validity *validity = NULL;
    uint64_t after = 0;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK && entry->editor_count < PRESENT_EDITORS_MAX) {
        const struct assay_authority *editor = NULL;
        struct assay_bytes name = ASSAY_BYTES_NONE;

        err = store_view_next_signer(view, &query, &after, &editor);
        if (err != ASSAY_OK || editor->role != ASSAY_ROLE_EDITOR ||
            assay_validity_same_person(editor, author) ||
            store_approvals_have(&entry->approvals, editor)) {
            continue;
        }
        err = assay_names_of(store_view_logs(view), validity, editor, &name);
        if (name.data == NULL) {
            name = assay_bytes_of(editor->is_root ? "the root key"
                                                  : "an unnamed editor");
        }
        entry->editors[entry->editor_count++] = name;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err present_waiting_find_reason(struct store_view *view,
                                           struct present_waiting *entry)
{
    const struct assay_authority *author = entry->item.validity.authority;
    const struct assay_record *record = &entry->item.row->record;
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_schedule earlier;
    enum assay_err err =
        store_schedule_of_draft(view, &author->team, record, &earlier);

    entry->was_scheduled = err == ASSAY_OK;
    entry->earlier_at_s = entry->was_scheduled ? earlier.at_s : 0;
    if (assay_allow_not_found(err) == ASSAY_OK) {
        err = store_schedule_find(view, on != NULL ? on : &record->id, author,
                                  &entry->schedule);
    }
    if (err == ASSAY_OK && record->payload.kind != ASSAY_KIND_SCHEDULE &&
        !store_schedule_releases(view, &entry->schedule, &record->id)) {
        entry->schedule.state = STORE_SCHEDULE_OVER; /* It came later. */
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_E_NOT_FOUND &&
        record->payload.kind == ASSAY_KIND_VERDICT) {
        err =
            store_stage_approvals(view, &record->id, author, &entry->approvals);
    }
    if (err == ASSAY_OK && entry->approvals.lacking > 0) {
        err = find_editors(view, entry);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Counts what goes out with an entry, and notes it as shown. */
static enum assay_err cover(struct store_view *view,
                            struct present_waiting *entry,
                            struct store_lsn_set *shown)
{
    const bool is_scheduled = entry->schedule.state != STORE_SCHEDULE_OVER;
    struct store_lsn_set bundle = {.count = 0};
    struct store_row row;
    enum assay_err err = store_lsn_set_init(&bundle, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_bundle_gather(view, &entry->item.validity.authority->team,
                                  &entry->item.row->record, &bundle);
    }
    for (size_t i = 0; err == ASSAY_OK && i < bundle.count; i++) {
        err = store_view_by_lsn(view, bundle.list[i], &row);
        if (err == ASSAY_OK &&
            (i == 0 || !is_scheduled ||
             store_schedule_releases(view, &entry->schedule, &row.record.id))) {
            entry->record_count++;
            err = store_lsn_set_add(shown, row.lsn);
        }
    }
    if (err == ASSAY_OK && is_scheduled) {
        err = store_lsn_set_add(shown, entry->schedule.lsn);
    }
    store_lsn_set_clear(&bundle);
    return err;
}

/* A local file is meant to stay, so it waits for nothing. */
static bool is_original(const struct assay_record *record)
{
    struct assay_capture capture;

    return capture_file_is(record, &capture) && capture_file_is_local(&capture);
}

static bool is_replaced_draft(struct store_view *view,
                              const struct assay_id *id)
{
    struct store_stage stage;
    struct store_row row;

    return id != NULL && store_stage_find(view, id, &row, &stage) == ASSAY_OK &&
           stage.waits && stage.is_replaced;
}

static bool waits_for_end(struct store_view *view,
                          const struct assay_record *record)
{
    const struct assay_id *other = assay_trace_basis(record);

    if (record->payload.kind == ASSAY_KIND_LINK) {
        other = assay_record_about(record, ASSAY_REL_PART_OF);
    }
    return other != NULL &&
           (store_is_draft(view, other) ||
            store_is_draft(view, assay_record_about(record, ASSAY_REL_ON)));
}

static bool is_discarded_source(struct store_view *view,
                                const struct assay_record *record)
{
    return record->payload.kind == ASSAY_KIND_SOURCE &&
           store_edited_published(view, record) == NULL &&
           store_edited_drops_source(view, record);
}

/* Whether a saved page, or the page that it is a part of, is quoted only by
 * sources of discarded edits. */
static bool is_discarded_file(struct store_view *view,
                              const struct assay_record *capture)
{
    const struct assay_id *page =
        assay_record_about(capture, ASSAY_REL_BELONGS_TO);
    struct store_row source;
    uint64_t lsn = 0;
    bool is_discarded = false;

    while (store_refs_next(view, page != NULL ? page : &capture->id,
                           ASSAY_KIND_SOURCE, &lsn, &source) == ASSAY_OK) {
        is_discarded = is_discarded_source(view, &source.record);
        if (!is_discarded) {
            break;
        }
    }
    return is_discarded;
}

bool present_waiting_is_alive(struct store_view *view,
                              const struct store_row *row)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_schedule schedule;
    struct store_stage stage;
    struct store_row target;

    if (row->record.payload.kind == ASSAY_KIND_CAPTURE) {
        return !is_original(&row->record) &&
               !store_has_edited_copy(view, &row->record.id) &&
               !is_discarded_file(view, &row->record);
    }
    if (row->record.payload.kind == ASSAY_KIND_SCHEDULE) {
        return store_schedule_of(view, row, &schedule) != ASSAY_OK ||
               schedule.state != STORE_SCHEDULE_OVER;
    }
    if (waits_for_end(view, &row->record) ||
        is_discarded_source(view, &row->record)) {
        return false;
    }
    /* A link to or from a draft's old wording never goes out by itself. */
    if (row->record.payload.kind == ASSAY_KIND_LINK &&
        (is_replaced_draft(view, on) ||
         is_replaced_draft(
             view, assay_record_about(&row->record, ASSAY_REL_REPLACES)))) {
        return false;
    }
    return on == NULL ||
           store_stage_find(view, on, &target, &stage) != ASSAY_OK ||
           !stage.waits || !stage.is_dropped ||
           (stage.is_replaced &&
            row->record.payload.kind != ASSAY_KIND_ENDORSE);
}

/* A source can't go out before its claim, whose entry stands for it. If that is
 * scheduled, nobody looks at it again. */
static bool waits_for_claim(struct store_view *view,
                            const struct assay_record *source,
                            const struct assay_authority *author)
{
    const struct assay_id *on = assay_record_about(source, ASSAY_REL_ON);
    struct store_schedule schedule;
    struct store_stage stage;
    struct store_row claim;

    return source->payload.kind == ASSAY_KIND_SOURCE && on != NULL &&
           store_stage_find(view, on, &claim, &stage) == ASSAY_OK &&
           stage.waits && claim.record.body.data != NULL &&
           store_schedule_find(view, on, author, &schedule) != ASSAY_OK;
}

static enum assay_err add(const struct walk *walk, struct store_row *row,
                          struct store_lsn_set *shown)
{
    struct present_waiting entry = {.record_count = 0};
    struct store_stage stage;
    enum assay_err err = store_stage_of(walk->view, row, &stage);

    if (err != ASSAY_OK || !stage.waits || stage.is_dropped ||
        !present_waiting_is_alive(walk->view, row)) {
        return err;
    }
    err = store_item_fill(walk->view, row, false, &entry.item);
    if (err == ASSAY_OK) {
        err = present_waiting_find_reason(walk->view, &entry);
    }
    if (err == ASSAY_OK) {
        err = cover(walk->view, &entry, shown);
    }
    /* A stale draft can't go out, and neither can what would go with it. Its
     * schedule still has to be cancelled. */
    const bool is_stale = store_is_stale_draft(walk->view, &stage.author->team,
                                               &row->record, &err);

    if (err == ASSAY_OK &&
        !waits_for_claim(walk->view, &row->record, stage.author) &&
        (!is_stale || entry.schedule.state != STORE_SCHEDULE_OVER)) {
        walk->visit(walk->context, &entry);
    }
    return err;
}

static bool is_new(const struct store_row *row,
                   const struct store_lsn_set *shown)
{
    return row->record.body.data != NULL && !store_lsn_set_has(shown, row->lsn);
}

/* Adds a claim's record, and those that name it. */
static enum assay_err add_around(const struct walk *walk,
                                 struct store_row *named,
                                 struct store_lsn_set *shown)
{
    struct store_row row;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (uint64_t kind = next_kind(0); err == ASSAY_E_NOT_FOUND && kind != 0;
         kind = next_kind(kind)) {
        uint64_t lsn = 0;

        err = kind == named->record.payload.kind && is_new(named, shown)
                  ? add(walk, named, shown)
                  : ASSAY_OK;
        while (err == ASSAY_OK) {
            err = store_refs_next(walk->view, &named->record.id, kind, &lsn,
                                  &row);
            if (err == ASSAY_OK && is_new(&row, shown)) {
                err = add(walk, &row, shown);
            }
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds the verdicts, sources and objections that are on a record to a set. */
static enum assay_err find_answered(struct store_view *view,
                                    const struct assay_id *on,
                                    struct store_lsn_set *parts)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (uint64_t kind = next_kind(0); kind != 0; kind = next_kind(kind)) {
        const bool is_answered = kind == ASSAY_KIND_VERDICT ||
                                 kind == ASSAY_KIND_SOURCE ||
                                 assay_kind_is_objection(kind);
        uint64_t lsn = 0;

        while (is_answered && err == ASSAY_OK &&
               store_refs_next(view, on, kind, &lsn, &row) == ASSAY_OK) {
            if (assay_record_is_on(&row.record, on)) {
                err = store_lsn_set_add(parts, lsn);
            }
        }
    }
    return err;
}

/* Adds the objections to a check's verdicts and sources, and the answers to all
 * objections. */
static enum assay_err add_replies(const struct walk *walk, uint64_t claim_lsn,
                                  struct store_lsn_set *shown)
{
    struct store_lsn_set parts = {.count = 0};
    struct store_row part;
    enum assay_err err =
        store_lsn_set_init(&parts, store_view_last_lsn(walk->view));

    if (err == ASSAY_OK) {
        err = store_lsn_set_add(&parts, claim_lsn);
    }
    for (size_t at = 0; err == ASSAY_OK && at < parts.count; at++) {
        err = store_view_by_lsn(walk->view, parts.list[at], &part);
        if (err == ASSAY_OK) {
            err = find_answered(walk->view, &part.record.id, &parts);
        }
        if (err == ASSAY_OK && at > 0) {
            err = add_around(walk, &part, shown);
        }
    }
    store_lsn_set_clear(&parts);
    return err;
}

/* Counts a record of an import, and notes the sign-offs that it lacks. */
static enum assay_err weigh(struct store_view *view,
                            const struct store_row *row,
                            struct present_waiting *entry, bool *has_check)
{
    struct store_stage stage;
    enum assay_err err = store_stage_of(view, row, &stage);

    if (err != ASSAY_OK || !stage.waits || stage.is_dropped ||
        row->record.body.data == NULL || !present_waiting_is_alive(view, row)) {
        return err;
    }
    entry->record_count++;
    *has_check |= store_import_is_check(&row->record);
    return row->record.payload.kind == ASSAY_KIND_VERDICT &&
                   entry->approvals.lacking == 0
               ? store_stage_approvals(view, &row->record.id, stage.author,
                                       &entry->approvals)
               : ASSAY_OK;
}

static enum assay_err cover_import(struct store_view *view,
                                   const struct store_row *import,
                                   struct store_lsn_set *shown)
{
    struct store_row row = *import;
    struct store_row approval;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           store_import_step(view, &import->record, &row) == ASSAY_OK) {
        uint64_t lsn = 0;

        err = store_lsn_set_add(shown, row.lsn);
        while (err == ASSAY_OK &&
               store_refs_next(view, &row.record.id, ASSAY_KIND_ENDORSE, &lsn,
                               &approval) == ASSAY_OK) {
            err = store_lsn_set_add(shown, lsn);
        }
    }
    return err;
}

static enum assay_err add_import(const struct walk *walk,
                                 const struct assay_id *team,
                                 struct store_row *import,
                                 struct store_lsn_set *shown)
{
    struct present_waiting entry = {.record_count = 0};
    struct store_row row = *import;
    bool has_check = false;
    enum assay_err err =
        store_item_fill(walk->view, import, false, &entry.item);

    if (err != ASSAY_OK || entry.item.is_retracted ||
        entry.item.validity.state != ASSAY_STANDS ||
        (team != NULL &&
         !assay_id_equal(team, &entry.item.validity.authority->team))) {
        return err;
    }
    while (err == ASSAY_OK &&
           store_import_step(walk->view, &import->record, &row) == ASSAY_OK) {
        if (assay_holding_is_marked(&row.record)) {
            err = weigh(walk->view, &row, &entry, &has_check);
        }
    }
    if (err == ASSAY_OK && entry.approvals.lacking > 0) {
        err = find_editors(walk->view, &entry);
    }
    if (err != ASSAY_OK || !has_check) {
        return err;
    }
    walk->visit(walk->context, &entry);
    return cover_import(walk->view, import, shown);
}

/* Whether any of these records has arrived in the course of an import. */
static bool spans_any(struct store_view *view, const struct store_row *import,
                      const struct assay_buffer *lsns)
{
    const struct assay_id *first =
        assay_record_about(&import->record, ASSAY_REL_ON);
    const uint64_t *list = system_array_items(lsns);
    uint64_t first_lsn = 0;
    size_t at = 0;

    if (first == NULL || store_lsn_of(view, first, &first_lsn) != ASSAY_OK) {
        first_lsn = 0;
    }
    while (at < lsns->len / sizeof(*list) && list[at] < first_lsn) {
        at++;
    }
    return at < lsns->len / sizeof(*list) && list[at] < import->lsn;
}

static enum assay_err add_imports(const struct walk *walk,
                                  const struct assay_id *team,
                                  const struct assay_buffer *unreleased,
                                  struct store_lsn_set *shown)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_IMPORT};
    struct store_row import;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_list_next(walk->view, &query, &cursor, &import);
        if (err == ASSAY_OK && spans_any(walk->view, &import, unreleased)) {
            err = add_import(walk, team, &import, shown);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A draft's place in the list. */
struct draft {
    uint64_t team_lsn;
    uint64_t kind_order;
    uint64_t lsn;
};

static int compare_drafts(const void *left, const void *right)
{
    const struct draft *a = left;
    const struct draft *b = right;

    if (a->team_lsn != b->team_lsn) {
        return system_array_order(a->team_lsn, b->team_lsn);
    }
    return a->kind_order != b->kind_order
               ? system_array_order(a->kind_order, b->kind_order)
               : system_array_order(a->lsn, b->lsn);
}

static void add_draft(struct store_view *view, const struct assay_id *team,
                      const struct store_row *row, struct assay_buffer *drafts)
{
    struct draft draft = {.kind_order = order_of(row->record.payload.kind),
                          .lsn = row->lsn};
    struct store_log log;

    if (draft.kind_order == 0 ||
        store_log_find(view, assay_record_log(&row->record), &log) !=
            ASSAY_OK ||
        (team != NULL && !assay_id_equal(team, &log.team)) ||
        store_lsn_of(view, &log.team, &draft.team_lsn) != ASSAY_OK) {
        return;
    }
    SYSTEM_ARRAY_ADD(drafts, draft);
}

static enum assay_err add_drafts(const struct walk *walk,
                                 const struct assay_id *team,
                                 const struct assay_buffer *unreleased,
                                 struct store_lsn_set *shown)
{
    const uint64_t *lsns = system_array_items(unreleased);
    struct assay_buffer drafts = {0};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < unreleased->len / sizeof(*lsns);
         i++) {
        err = store_view_by_lsn(walk->view, lsns[i], &row);
        if (err == ASSAY_OK && is_new(&row, shown)) {
            add_draft(walk->view, team, &row, &drafts);
        }
    }
    err = err == ASSAY_OK ? assay_buffer_err(&drafts) : err;
    const struct draft *list = system_array_items(&drafts);
    const size_t count =
        system_array_unique(&drafts, sizeof(*list), compare_drafts);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = store_view_by_lsn(walk->view, list[i].lsn, &row);
        if (err == ASSAY_OK && is_new(&row, shown)) {
            err = add(walk, &row, shown);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    assay_buffer_clear(&drafts);
    return err;
}

enum assay_err present_waiting_each(struct store_view *view,
                                    const struct assay_id *team,
                                    enum present_waiting_unit unit,
                                    present_waiting_fn visit, void *context)
{
    const struct walk walk = {view, visit, context};
    struct store_lsn_set shown = {.count = 0};
    struct assay_buffer unreleased = {0};
    enum assay_err err = store_lsn_set_init(&shown, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_unreleased_list(view, &unreleased);
    }
    if (err == ASSAY_OK && unit == PRESENT_WAITING_IMPORTS) {
        err = add_imports(&walk, team, &unreleased, &shown);
    }
    if (err == ASSAY_OK) {
        err = add_drafts(&walk, team, &unreleased, &shown);
    }
    assay_buffer_clear(&unreleased);
    store_lsn_set_clear(&shown);
    return err;
}

enum assay_err present_waiting_on(struct store_view *view,
                                  const struct store_wordings *wordings,
                                  present_waiting_fn visit, void *context)
{
    const struct walk walk = {view, visit, context};
    struct store_lsn_set shown = {.count = 0};
    enum assay_err err = store_lsn_set_init(&shown, store_view_last_lsn(view));

    /* The current wording comes first, since it takes the others' sources. */
    for (size_t i = 0; err == ASSAY_OK && i <= wordings->all.count; i++) {
        struct store_row claim;

        err = store_view_by_id(
            view, i == 0 ? &wordings->current : &wordings->all.claims[i - 1].id,
            &claim);
        if (err == ASSAY_OK) {
            err = add_around(&walk, &claim, &shown);
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < wordings->all.count; i++) {
        uint64_t lsn = 0;

        err = store_lsn_of(view, &wordings->all.claims[i].id, &lsn);
        if (err == ASSAY_OK) {
            err = add_replies(&walk, lsn, &shown);
        }
    }
    store_lsn_set_clear(&shown);
    return err;
}
