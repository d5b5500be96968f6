/* SPDX-License-Identifier: Apache-2.0 */
#include "known_checks.h"

#include "../signed_article.h"
#include "identity.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "removed_checks.h"
#include "signed_pages.h"
#include "store/fact_check/verdicts.h"
#include "store/lists.h"
#include "store/refs.h"
#include "store/teams/counted.h"
#include "store/teams/trust.h"
#include "system/array.h"
#include "undone.h"

/* The versions of one check that are read. */
#define VERSIONS_MAX 256

/* The records of one import. */
struct import_range {
    uint64_t log_lsn;
    uint64_t first_seq;
    uint64_t last_seq;
    bool is_of_site;
};

/* Whether a look-up has found something. Finding nothing is not an error. */
static bool has_found(struct import_job *job, enum assay_err err)
{
    fmt_table_fail(&job->table, err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
    return err == ASSAY_OK && import_job_goes_on(job);
}

static void note_import(struct import_job *job, const struct store_item *item)
{
    struct store_view *view = job->room.view;
    const struct store_row *import = item->row;
    const struct assay_id *on =
        assay_record_about(&import->record, ASSAY_REL_ON);
    struct store_row row;

    if (on != NULL && has_found(job, store_view_by_id(view, on, &row))) {
        const struct assay_bytes body = import->record.body;
        const struct import_range range = {
            import->log_lsn, row.record.payload.seq, import->record.payload.seq,
            assay_ascii_find(body, 0, "(" IMPORT_SITE_FORMAT ")") < body.len};

        SYSTEM_ARRAY_ADD(&job->imports, range);
    }
    row = *import;
    while (item->is_retracted &&
           has_found(job, store_import_step(view, &import->record, &row))) {
        fmt_table_fail(&job->table, store_lsn_set_add(&job->undone, row.lsn));
    }
}

static void find_imports(struct import_job *job, struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_IMPORT};
    struct store_row import;
    struct store_item item;
    uint64_t cursor = 0;

    fmt_table_fail(&job->table,
                   store_lsn_set_init(&job->undone, store_view_last_lsn(view)));
    while (has_found(job, store_list_next(view, &query, &cursor, &import)) &&
           has_found(job, store_item_fill(view, &import, false, &item))) {
        if (item.validity.authority != NULL &&
            assay_id_equal(&item.validity.authority->team, &job->team)) {
            note_import(job, &item);
        }
    }
    fmt_table_fail(&job->table, assay_buffer_err(&job->imports));
}

static const struct import_range *range_of(struct import_job *job,
                                           const struct store_row *row)
{
    const struct import_range *ranges = system_array_items(&job->imports);
    const struct store_row original = import_known_original(job, row);
    const uint64_t seq = original.record.payload.seq;

    for (size_t i = 0; i < job->imports.len / sizeof(*ranges); i++) {
        if (ranges[i].log_lsn == original.log_lsn &&
            ranges[i].first_seq <= seq && seq <= ranges[i].last_seq) {
            return &ranges[i];
        }
    }
    return NULL;
}

static void offer_claim(struct import_job *job)
{
    const struct assay_id key = import_identity_of_claim(&job->held.check);
    struct import_slot *slot = import_job_slot(job, &key);

    if (slot != NULL && (slot->use_count == 0 ||
                         assay_id_equal(&slot->claim, &job->held.claim_id))) {
        slot->claim = job->held.claim_id;
        slot->use_count++;
        slot->has_verdict |= job->held.check.is_verdict;
    }
}

static void link_held(struct import_job *job, struct import_known *known)
{
    struct assay_id keys[IMPORT_KEY_COUNT];

    import_identity_keys(job, &job->held.check, keys);
    if (!known->is_reworded) {
        known->address = keys[IMPORT_KEY_ADDRESS];
        known->wording = keys[IMPORT_KEY_WORDING];
    }
    for (size_t i = 0; i < (known->is_ours ? IMPORT_KEY_COUNT : 1); i++) {
        struct import_slot *slot = import_job_slot(job, &keys[i]);
        struct import_link *link =
            fmt_table_alloc(&job->table, 1, sizeof(*link));

        if (slot != NULL && link != NULL) {
            struct import_link **at = &slot->links;

            while (!known->is_ours && *at != NULL && (*at)->known->is_ours) {
                at = &(*at)->next;
            }
            *link = (struct import_link){known, *at};
            *at = link;
        }
    }
}

/* A file doesn't bring back what a website has withdrawn. */
static enum import_state state_of_held(struct import_job *job)
{
    const struct workflow_check *held = &job->held;
    struct store_row later;

    if (held->has_newer ||
        (held->is_withdrawn &&
         import_known_find_later(job, &held->row.record.id, &later))) {
        return IMPORT_REPLACED;
    }
    if (!held->is_withdrawn) {
        return IMPORT_LIVE;
    }
    const bool is_gone =
        job->is_site
            ? workflow_article_has_dropped(&held->item)
            : assay_bytes_equal(held->item.retract_reason,
                                assay_bytes_of(WORKFLOW_ROW_WITHDRAWN));

    return is_gone && !held->is_claim_withdrawn ? IMPORT_GONE
                                                : IMPORT_WITHDRAWN;
}

static void add_own(struct import_job *job, struct import_known *known)
{
    known->state = state_of_held(job);
    known->removal = import_removed_note(job, known);
    if (known->state == IMPORT_REPLACED) {
        return;
    }
    known->last = known;
    known->next = job->checks;
    job->checks = known;
    if (job->is_site) {
        import_pages_add(job, known);
    }
    if (known->state == IMPORT_LIVE && job->held.is_public &&
        known->removal != IMPORT_COVERED) {
        offer_claim(job);
    }
}

/* An export has the current wording of a claim, and the desk's sheet the old.
 */
static void add_held(struct import_job *job, bool is_ours)
{
    struct workflow_check *held = &job->held;
    struct import_known *known =
        fmt_table_alloc(&job->table, 1, sizeof(*known));
    const struct assay_id signed_id = held->claim_id;
    struct store_wordings wordings;

    if (known == NULL) {
        return;
    }
    *known = (struct import_known){.lsn = held->row.lsn,
                                   .is_ours = is_ours,
                                   .is_verdict = held->check.is_verdict};
    link_held(job, known);
    if (is_ours) {
        add_own(job, known);
    }
    if (workflow_check_is_current(held) &&
        has_found(job,
                  workflow_check_reword(job->room.view, held, &wordings)) &&
        !assay_id_equal(&wordings.current, &signed_id)) {
        known->is_reworded = true;
        link_held(job, known);
    }
}

/* A person's draft that was discarded says nothing about any row. */
static bool is_discarded(struct import_job *job, const struct store_item *item)
{
    return item->is_waiting && item->is_retracted &&
           !import_known_is_imported(job, item->row);
}

static void find_of_team(struct import_job *job, struct store_view *view,
                         const struct assay_id *team)
{
    const bool is_ours = assay_id_equal(team, &job->team);
    struct workflow_check *held = &job->held;
    uint64_t cursor = 0;

    while (has_found(job, workflow_check_next(view, team, &cursor, held))) {
        const bool is_undone =
            held->is_withdrawn && store_lsn_set_has(&job->undone, cursor);
        const bool is_signed = held->check.is_verdict &&
                               workflow_check_is_current(held) &&
                               held->check.texts[FMT_CHECK_URL].len > 0;

        if (is_ours && is_discarded(job, &held->item)) {
            continue;
        }
        if ((is_ours && !is_undone) || (!is_ours && is_signed)) {
            add_held(job, is_ours);
        } else if (is_ours) {
            (void)import_removed_note(job, NULL);
            import_undone_add(job);
        }
    }
}

static bool find_mark(struct import_job *job, const struct fmt_check *check,
                      struct store_mark_value *mark_out)
{
    struct store_view *view = job->room.view;
    struct assay_id keys[IMPORT_KEY_COUNT];

    import_identity_keys(job, check, keys);
    for (unsigned form = 0; form < IMPORT_FORM_COUNT; form++) {
        import_identity_change_form(job, check, form, keys);
        if (has_found(job, store_import_find_mark(view, &keys[IMPORT_KEY_CHECK],
                                                  mark_out))) {
            return true;
        }
    }
    return false;
}

void import_known_find(struct import_job *job)
{
    find_imports(job, job->room.view);
    import_removed_begin(job);
    find_of_team(job, job->room.view, &job->team);
}

void import_known_find_others(struct import_job *job)
{
    struct store_view *view = job->room.view;
    struct assay_id team = {{0}};
    struct store_teams counted = {NULL, 0};
    uint64_t since_s = 0;

    (void)has_found(job, store_counted_by_desk(view, &job->team, &counted));
    while (has_found(job, store_trust_next(view, &team, &since_s))) {
        if (!store_teams_have(&counted, &team) &&
            !assay_id_equal(&team, &job->team)) {
            find_of_team(job, view, &team);
        }
    }
    for (size_t i = 0; i < counted.count; i++) {
        if (!assay_id_equal(&counted.ids[i], &job->team)) {
            find_of_team(job, view, &counted.ids[i]);
        }
    }
    store_teams_clear(&counted);
}

const struct import_link *import_known_links(const struct import_job *job,
                                             const struct assay_id *key)
{
    const struct import_slot *slot =
        (struct import_slot *)assay_id_table_find(job->slots, key);

    return slot != NULL ? slot->links : NULL;
}

struct import_known *import_known_live(const struct import_job *job,
                                       const struct assay_id *key)
{
    const struct import_link *link = import_known_links(job, key);

    while (link != NULL &&
           (!link->known->is_ours || link->known->state != IMPORT_LIVE)) {
        link = link->next;
    }
    return link != NULL ? link->known : NULL;
}

bool import_known_read(struct import_job *job, const struct import_known *known)
{
    struct store_view *view = job->room.view;
    enum assay_err err = store_view_by_lsn(view, known->lsn, &job->held.row);
    struct store_wordings wordings;

    if (err == ASSAY_OK) {
        err = workflow_check_read(view, &job->held);
    }
    if (err == ASSAY_OK && known->is_reworded) {
        err = workflow_check_reword(view, &job->held, &wordings);
    }
    fmt_table_fail(&job->table, err);
    return job->table.err == ASSAY_OK;
}

struct import_versions import_known_versions(const struct import_job *job)
{
    const struct workflow_check *held = &job->held;

    return (struct import_versions){
        .current = held->row,
        .before_lsn = UINT64_MAX,
        .is_reworded = !assay_record_is_on(&held->row.record, &held->claim_id)};
}

/* The last readable verdict before an LSN that one supersedes; 0 for none. */
static uint64_t last_superseded(struct import_job *job, struct store_view *view,
                                const struct assay_record *verdict,
                                uint64_t before_lsn)
{
    const struct assay_id *id;
    struct store_row row;
    uint64_t last_lsn = 0;

    for (size_t at = 0; (id = assay_next_earlier(verdict, &at)) != NULL;) {
        if (has_found(job, store_view_by_id(view, id, &row)) &&
            row.record.body.data != NULL && row.lsn > last_lsn &&
            row.lsn < before_lsn) {
            last_lsn = row.lsn;
        }
    }
    return last_lsn;
}

/* A verdict names its ancestors on all branches, as far as it has room. The
 * oldest of these leads on to the rest. */
bool import_known_step_back(struct import_job *job,
                            struct import_versions *versions,
                            struct workflow_check *version)
{
    struct store_view *view = job->room.view;
    uint64_t lsn = versions->current.lsn;

    if (versions->count > 0 || !versions->is_reworded) {
        const uint64_t of_current = last_superseded(
            job, view, &versions->current.record, versions->before_lsn);
        const uint64_t of_last = last_superseded(
            job, view, &version->row.record, versions->before_lsn);

        lsn = of_current > of_last ? of_current : of_last;
        versions->before_lsn = lsn;
    }
    if (lsn == 0 || versions->count == VERSIONS_MAX) {
        return false;
    }
    versions->count++;
    return has_found(job, store_view_by_lsn(view, lsn, &version->row)) &&
           has_found(job, workflow_check_read(view, version));
}

const struct import_known *
import_known_published(struct import_job *job, const struct import_known *last)
{
    struct workflow_check *held = &job->held;
    struct import_versions versions = import_known_versions(job);

    while (held->item.is_waiting &&
           !import_known_is_imported(job, &held->row)) {
        if (!import_known_step_back(job, &versions, held)) {
            (void)import_known_read(job, last);
            return NULL;
        }
    }
    if (held->row.lsn == last->lsn) {
        return last;
    }
    struct import_known *published =
        fmt_table_alloc(&job->table, 1, sizeof(*published));

    if (published != NULL) {
        *published = *last;
        published->lsn = held->row.lsn;
        published->is_reworded = false;
    }
    return published;
}

/* The team's next version after a verdict, from a cursor. */
static bool next_later(struct import_job *job, const struct assay_id *verdict,
                       uint64_t *cursor, struct store_row *row_out,
                       bool *is_retracted_out)
{
    struct store_view *view = job->room.view;
    struct store_item item;

    while (has_found(job, store_refs_next(view, verdict, ASSAY_KIND_VERDICT,
                                          cursor, row_out))) {
        if (assay_names_earlier(&row_out->record, verdict) &&
            has_found(job, store_item_fill(view, row_out, false, &item)) &&
            item.validity.authority != NULL &&
            assay_id_equal(&item.validity.authority->team, &job->team) &&
            (item.is_retracted || !item.is_overtaken) &&
            !is_discarded(job, &item)) {
            *is_retracted_out = item.is_retracted;
            return true;
        }
    }
    return false;
}

bool import_known_find_later(struct import_job *job,
                             const struct assay_id *verdict,
                             struct store_row *row_out)
{
    struct store_row row;
    uint64_t cursor = 0;
    bool is_retracted = false;
    bool is_found = false;

    while (next_later(job, verdict, &cursor, &row, &is_retracted)) {
        if (!store_lsn_set_has(&job->undone, row.lsn)) {
            *row_out = row;
            is_found = true;
        }
    }
    return is_found;
}

bool import_known_find_taken_back(struct import_job *job, uint64_t base_lsn,
                                  const struct store_row *current,
                                  struct store_row *row_out)
{
    struct store_row base;
    struct store_row row;
    uint64_t cursor = 0;
    bool is_retracted = false;
    bool is_found = false;

    if (!has_found(job, store_view_by_lsn(job->room.view, base_lsn, &base))) {
        return false;
    }
    base = import_known_original(job, &base);
    while (next_later(job, &base.record.id, &cursor, &row, &is_retracted)) {
        if (is_retracted && row.lsn != current->lsn &&
            (row.is_erased || !store_lsn_set_has(&job->undone, row.lsn)) &&
            !assay_names_earlier(&current->record, &row.record.id) &&
            import_known_is_imported(job, &row)) {
            *row_out = row;
            is_found = true;
        }
    }
    return is_found;
}

/* A live version that has come of a record, or else a withdrawn one. */
static bool step_forward(struct import_job *job, struct store_row *row)
{
    struct store_row from = *row;
    struct store_item item;
    struct store_row next;
    uint64_t cursor = 0;

    if (!has_found(job, store_item_fill(job->room.view, &from, false, &item)) ||
        item.validity.authority == NULL) {
        return false;
    }
    while (has_found(
        job, store_verdicts_newer(job->room.view, &item, &cursor, &next))) {
        *row = next;
    }
    return row->lsn != from.lsn ||
           (item.is_retracted &&
            import_known_find_later(job, &from.record.id, row));
}

static struct import_known *last_after(struct import_job *job,
                                       struct store_row row)
{
    struct assay_id keys[IMPORT_KEY_COUNT];
    size_t count = 0;

    while (count < VERSIONS_MAX && step_forward(job, &row)) {
        count++;
    }
    job->held.row = row;
    if (!has_found(job, workflow_check_read(job->room.view, &job->held))) {
        return NULL;
    }
    import_identity_keys(job, &job->held.check, keys);
    const struct import_link *link =
        import_known_links(job, &keys[IMPORT_KEY_CHECK]);

    while (link != NULL && link->known->lsn != row.lsn) {
        link = link->next;
    }
    return link != NULL && link->known->is_ours ? link->known : NULL;
}

struct import_known *import_known_last(struct import_job *job,
                                       struct import_known *version)
{
    struct store_row row;

    if (version->last == NULL &&
        has_found(job, store_view_by_lsn(job->room.view, version->lsn, &row))) {
        version->last = last_after(job, row);
    }
    return version->last != NULL ? version->last : version;
}

struct import_known *import_known_after(struct import_job *job,
                                        const struct assay_id *record)
{
    struct store_row row;

    if (!has_found(job, store_view_by_id(job->room.view, record, &row))) {
        return NULL;
    }
    struct import_known *last = last_after(job, row);
    const uint64_t lsn = last == NULL ? last_superseded(job, job->room.view,
                                                        &row.record, UINT64_MAX)
                                      : 0;

    return lsn != 0 &&
                   has_found(job, store_view_by_lsn(job->room.view, lsn, &row))
               ? last_after(job, row)
               : last;
}

struct assay_id import_known_first_version(struct import_job *job)
{
    struct store_row first = job->held.row;
    const struct assay_id *id;
    struct store_row row;

    for (size_t at = 0;
         (id = assay_next_earlier(&job->held.row.record, &at)) != NULL;) {
        if (has_found(job, store_view_by_id(job->room.view, id, &row)) &&
            row.lsn < first.lsn) {
            first = row;
        }
    }
    return first.record.id;
}

struct store_row import_known_original(struct import_job *job,
                                       const struct store_row *row)
{
    struct store_row original = *row;
    struct store_row earlier;
    const struct assay_id *id;

    while ((id = assay_record_about(&original.record, ASSAY_REL_EDITED_FROM)) !=
               NULL &&
           has_found(job, store_view_by_id(job->room.view, id, &earlier))) {
        original = earlier;
    }
    return original;
}

bool import_known_is_imported(struct import_job *job,
                              const struct store_row *row)
{
    return range_of(job, row) != NULL;
}

bool import_known_came_alike(struct import_job *job,
                             const struct store_row *row)
{
    const struct import_range *range = range_of(job, row);

    return range != NULL && range->is_of_site == job->is_site;
}

void import_known_find_mark(struct import_job *job, struct import_entry *entry)
{
    struct fmt_check check = entry->check;

    /* An old mark was made with the cell's password or sender. */
    check.texts[FMT_CHECK_URL] = check.url_as_given;
    entry->row_key = entry->keys[IMPORT_KEY_CHECK];
    entry->has_mark =
        has_found(job, store_import_find_mark(job->room.view, &entry->row_key,
                                              &entry->mark)) ||
        find_mark(job, &entry->check, &entry->mark) ||
        (check.url_as_given.len > 0 && find_mark(job, &check, &entry->mark));
}

bool import_known_is_erased(struct import_job *job,
                            const struct import_entry *entry)
{
    struct store_view *view = job->room.view;
    struct store_row *row = &job->held.row;
    struct store_log log;

    return entry->has_mark &&
           has_found(job, store_view_by_id(view, &entry->mark.record, row)) &&
           has_found(job, store_log_find(view, assay_record_log(&row->record),
                                         &log)) &&
           assay_id_equal(&log.team, &job->team) &&
           !has_found(job, workflow_check_read(view, &job->held));
}

bool import_known_has_origin(const struct import_job *job,
                             const struct import_entry *entry,
                             const struct store_mark_value *mark)
{
    return memcmp(mark->origin, job->inputs[entry->row->file].origin,
                  sizeof(mark->origin)) == 0;
}

/* A mark stays with a later version, also if that was retracted. */
static bool is_mark_of(struct import_job *job,
                       const struct store_mark_value *mark,
                       const struct assay_id *version)
{
    struct store_row row;

    return assay_id_equal(&mark->record, version) ||
           (has_found(job,
                      store_view_by_id(job->room.view, &mark->record, &row)) &&
            !store_lsn_set_has(&job->undone, row.lsn) &&
            assay_names_earlier(&row.record, version));
}

static bool is_marked(struct import_job *job, const struct import_entry *entry,
                      const struct workflow_check *version,
                      struct store_mark_value *mark_out)
{
    const struct assay_id id =
        import_known_original(job, &version->row).record.id;

    *mark_out = entry->mark;
    return (entry->has_mark && is_mark_of(job, mark_out, &id)) ||
           (find_mark(job, &version->check, mark_out) &&
            is_mark_of(job, mark_out, &id));
}

bool import_known_is_from_source(struct import_job *job,
                                 const struct import_entry *entry)
{
    struct store_mark_value mark;

    if (is_marked(job, entry, &job->held, &mark)) {
        return import_known_has_origin(job, entry, &mark);
    }
    struct import_versions versions = import_known_versions(job);
    struct workflow_check version = {.row = job->held.row};

    while (import_known_step_back(job, &versions, &version)) {
        if (is_marked(job, entry, &version, &mark)) {
            return import_known_has_origin(job, entry, &mark);
        }
    }
    /* The mark may be of a version that is erased. */
    mark = entry->mark;
    return (entry->has_mark || find_mark(job, &job->held.check, &mark)) &&
           assay_names_earlier(&job->held.row.record, &mark.record) &&
           import_known_has_origin(job, entry, &mark);
}
