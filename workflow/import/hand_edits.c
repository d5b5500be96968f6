/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Once a cell has caught up with a hand edit, it may also go back to its first
 * value. The desk app marks the new base only in an import that signs
 * something. A cell that changes to a value which was since edited away is left
 * out, and reported once.
 */
#include "hand_edits.h"

#include "compare.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/minor_edit.h"
#include "reasons.h"
#include "search/similar/changed_sense.h"
#include "store/desk/schedule.h"
#include "store/fact_check/verdicts.h"

/* A field's number is in the keys of marks, so add new ones at the end. */
enum {
    TEXT_COUNT = 7,
    FINDING = TEXT_COUNT,
    TOPICS,
    PLACES,
    OWN_REASONS,
    FIELD_COUNT
};

static const enum fmt_check_text texts[TEXT_COUNT] = {
    FMT_CHECK_CLAIM, FMT_CHECK_SPEAKER,   FMT_CHECK_SAID, FMT_CHECK_CLAIM_LANG,
    FMT_CHECK_URL,   FMT_CHECK_PUBLISHED, FMT_CHECK_LANG};

_Static_assert(FIELD_COUNT == IMPORT_HAND_FIELD_COUNT, "each has a base");

/* The parts of a finding. */
enum { RATING = 1, HEADLINE = 2, REASONS = 4 };

/* The topics or places of the earlier versions. */
struct old_list {
    bool has_item[ASSAY_LIST_MAX]; /* For each of the row's. */
    struct fmt_check_texts base;
};

/* A walk from the current version back to the bases. */
struct walk {
    struct import_job *job;
    struct store_view *view;
    struct import_entry *entry;
    bool is_strict;
    bool has_import; /* The last imported version was reached. */
    struct assay_id bases[FIELD_COUNT];
    bool is_reached[FIELD_COUNT];
    bool is_old[FIELD_COUNT];
    bool is_edited[FIELD_COUNT]; /* Its base is not the current version. */
    /* The newest version that agrees with the cell, and whether the base does.
     */
    struct assay_id matches[FIELD_COUNT];
    bool has_match[FIELD_COUNT];
    bool is_as_base[FIELD_COUNT];
    struct assay_bytes base_headline; /* These two are of OWN_REASONS. */
    struct assay_bytes base_rationale;
    unsigned old_parts;
    struct old_list lists[2];
    bool has_public; /* Among the earlier versions. */
    bool has_rivals;
};

static struct fmt_check_texts *list_of(struct fmt_check *check, unsigned field)
{
    return field == TOPICS ? &check->topics : &check->appearances;
}

static bool has_item(const struct fmt_check_texts *list,
                     struct assay_bytes item, unsigned field)
{
    return !import_change_has_more(&(struct fmt_check_texts){&item, 1}, list,
                                   field == PLACES);
}

static bool is_same_text(struct import_job *job, struct assay_bytes cell,
                         enum fmt_check_text text)
{
    const struct assay_bytes held = job->held.check.texts[text];

    if (cell.len == 0 || held.len == 0) {
        return false;
    }
    return text == FMT_CHECK_URL ? fmt_url_is_same(cell, held)
                                 : import_identity_same_text(job, cell, held);
}

/* The parts that the row states, and job->held has. */
static unsigned shared_parts(const struct walk *walk)
{
    struct import_job *job = walk->job;
    const struct import_entry *entry = walk->entry;
    unsigned parts = 0;

    if (import_reasons_rating(job, entry) == job->held.check.rating) {
        parts |= RATING;
    }
    if (is_same_text(job, entry->headline, FMT_CHECK_HEADLINE) ||
        is_same_text(job, entry->title, FMT_CHECK_HEADLINE)) {
        parts |= HEADLINE;
    }
    if (is_same_text(job, entry->body, FMT_CHECK_RATIONALE) ||
        is_same_text(job, entry->check.texts[FMT_CHECK_RATIONALE],
                     FMT_CHECK_RATIONALE)) {
        parts |= REASONS;
    }
    return parts;
}

/* Whether the row has what job->held has in a field. */
static bool agrees(const struct walk *walk, unsigned field)
{
    struct import_job *job = walk->job;
    const struct assay_bytes *cells = walk->entry->check.texts;

    if (field < TEXT_COUNT) {
        return is_same_text(job, cells[texts[field]], texts[field]);
    }
    if (field != FINDING) {
        const struct fmt_check_texts *cell =
            list_of(&walk->entry->check, field);
        const struct fmt_check_texts *held = list_of(&job->held.check, field);

        return cell->count > 0 &&
               !import_change_has_more(cell, held, field == PLACES) &&
               !import_change_has_more(held, cell, field == PLACES);
    }
    return (shared_parts(walk) & RATING) != 0 &&
           !import_reasons_are_new(job, walk->entry, walk->is_strict) &&
           (cells[FMT_CHECK_WORD].len == 0 ||
            job->held.check.texts[FMT_CHECK_WORD].len == 0 ||
            is_same_text(job, cells[FMT_CHECK_WORD], FMT_CHECK_WORD));
}

static struct fmt_check_texts new_list(struct import_job *job)
{
    return (struct fmt_check_texts){fmt_table_alloc(&job->table, ASSAY_LIST_MAX,
                                                    sizeof(struct assay_bytes)),
                                    0};
}

static void add_item(struct import_job *job, struct fmt_check_texts *list,
                     struct assay_bytes item)
{
    if (list->items != NULL && list->count < ASSAY_LIST_MAX) {
        list->items[list->count++] = import_job_keep(job, item);
    }
}

static void note_list(struct walk *walk, unsigned field)
{
    const struct fmt_check_texts *cell = list_of(&walk->entry->check, field);
    const struct fmt_check_texts *held = list_of(&walk->job->held.check, field);
    struct old_list *old = &walk->lists[field - TOPICS];

    if (cell->count == 0) {
        return;
    }
    for (size_t i = 0; i < cell->count && i < ASSAY_LIST_MAX; i++) {
        old->has_item[i] |= has_item(held, cell->items[i], field);
    }
    old->base = new_list(walk->job);
    for (size_t i = 0; i < held->count; i++) {
        add_item(walk->job, &old->base, held->items[i]);
    }
}

/* Whether several versions that nothing replaces have come of job->held. */
static bool has_rival_successors(const struct walk *walk)
{
    struct store_item item;
    struct store_row next;
    struct store_row later;
    uint64_t cursor = 0;
    size_t count = 0;

    while (store_verdicts_newer(walk->view, &walk->job->held.item, &cursor,
                                &next) == ASSAY_OK &&
           store_item_fill(walk->view, &next, false, &item) == ASSAY_OK) {
        uint64_t first = 0;

        count += store_verdicts_newer(walk->view, &item, &first, &later) ==
                 ASSAY_E_NOT_FOUND;
    }
    return count > 1;
}

static void note_earlier(struct walk *walk)
{
    const struct assay_bytes *held = walk->job->held.check.texts;

    if (!walk->is_reached[OWN_REASONS]) {
        walk->is_edited[OWN_REASONS] = true;
        walk->base_headline =
            import_job_keep(walk->job, held[FMT_CHECK_HEADLINE]);
        walk->base_rationale =
            import_job_keep(walk->job, held[FMT_CHECK_RATIONALE]);
    }
    for (unsigned field = 0; field < OWN_REASONS; field++) {
        if (walk->is_reached[field]) {
            continue;
        }
        walk->is_edited[field] = true;
        walk->is_as_base[field] = agrees(walk, field);
        walk->is_old[field] |= walk->is_as_base[field];
        if (walk->is_as_base[field] && !walk->has_match[field]) {
            walk->has_match[field] = true;
            walk->matches[field] = walk->job->held.row.record.id;
        }
        if (field >= TOPICS) {
            note_list(walk, field);
        }
        walk->old_parts |= field == FINDING ? shared_parts(walk) : 0;
    }
    walk->has_public |= !walk->job->held.item.is_waiting;
}

/* Whether the row's file has caught up with job->held in a field. */
static bool has_caught_up(const struct walk *walk, unsigned field)
{
    struct import_job *job = walk->job;
    const struct assay_id key = import_identity_of_base(
        &job->held.row.record.id, field | IMPORT_HAND_CAUGHT_UP);
    struct store_mark_value mark;

    return import_job_has_found(
               job, store_import_find_mark(walk->view, &key, &mark)) &&
           memcmp(mark.origin, job->inputs[walk->entry->row->file].origin,
                  sizeof(mark.origin)) == 0;
}

/* Returns whether a base is still ahead. Without an imported version, the first
 * one is the base. */
static bool note_bases(struct walk *walk)
{
    struct import_job *job = walk->job;
    const struct assay_id *id = &job->held.row.record.id;
    const bool is_last =
        !walk->has_import && import_known_is_last_import(job, walk->view);
    struct store_mark_value mark;
    bool has_more = false;

    for (unsigned field = 0; field < FIELD_COUNT; field++) {
        const struct assay_id key = import_identity_of_base(id, field);

        if (walk->is_reached[field]) {
            continue;
        }
        if (!walk->has_import) {
            const bool has_mark =
                is_last &&
                import_job_has_found(
                    job, store_import_find_mark(walk->view, &key, &mark));

            walk->bases[field] = has_mark ? mark.record : *id;
        }
        walk->is_reached[field] = (walk->has_import || is_last) &&
                                  assay_id_equal(&walk->bases[field], id);
        if (!walk->is_reached[field] && has_caught_up(walk, field)) {
            walk->bases[field] = *id;
            walk->is_reached[field] = true;
        }
        has_more |= !walk->is_reached[field];
    }
    walk->has_import |= is_last;
    return has_more;
}

/* Returns whether the check has changed since any base. */
static bool walk_back(struct walk *walk)
{
    struct import_job *job = walk->job;
    struct import_versions versions = import_known_versions(job);
    bool has_more = versions.is_reworded || note_bases(walk);
    bool has_earlier = false;

    while (has_more &&
           import_known_step_back(job, walk->view, &versions, &job->held)) {
        has_earlier = true;
        note_earlier(walk);
        has_more = note_bases(walk);
        walk->has_rivals = has_rival_successors(walk);
    }
    return has_earlier;
}

/* compare.h takes the held reasons for a row that has none. */
static void keep_finding(struct import_job *job, struct import_entry *entry)
{
    struct assay_bytes *cells = entry->check.texts;

    entry->check.rating = job->held.check.rating;
    entry->is_rating_given = true;
    cells[FMT_CHECK_WORD] = ASSAY_BYTES_NONE;
    cells[FMT_CHECK_RATIONALE] = ASSAY_BYTES_NONE;
    cells[FMT_CHECK_HEADLINE] = ASSAY_BYTES_NONE;
    cells[FMT_CHECK_FORMAT] = ASSAY_BYTES_NONE;
    entry->title = ASSAY_BYTES_NONE;
    entry->body = ASSAY_BYTES_NONE;
    entry->headline = ASSAY_BYTES_NONE;
    entry->states_headline = false;
}

/* Whether the check has a headline or rationale that the sheet never had. */
static bool is_written_here(const struct walk *walk, enum fmt_check_text text)
{
    const struct fmt_check *held = &walk->job->held.check;

    return walk->is_edited[OWN_REASONS] && import_reasons_exist(held) &&
           held->texts[text].len > 0 &&
           !assay_bytes_equal(held->texts[text], text == FMT_CHECK_HEADLINE
                                                     ? walk->base_headline
                                                     : walk->base_rationale);
}

/* Whether the row's new rating would put nothing in their place. */
static bool drops_own_reasons(const struct walk *walk)
{
    const struct import_entry *entry = walk->entry;

    return entry->body.len == 0 && (shared_parts(walk) & RATING) == 0 &&
           (is_written_here(walk, FMT_CHECK_RATIONALE) ||
            (entry->headline.len == 0 && entry->title.len == 0 &&
             is_written_here(walk, FMT_CHECK_HEADLINE)));
}

/* Each of the next four returns whether the field's base stays. */
static bool settle_finding(const struct walk *walk,
                           struct import_hand_edits *edits)
{
    const bool is_current = agrees(walk, FINDING);

    edits->has_conflict = !walk->is_old[FINDING] && !is_current &&
                          (walk->old_parts & ~shared_parts(walk)) != 0;
    if (!walk->is_old[FINDING] && !edits->has_conflict) {
        return false;
    }
    edits->has_old_cell |= !is_current;
    edits->keeps_finding = true;
    keep_finding(walk->job, walk->entry);
    return true;
}

/* Comes after the finding, which may have been kept. */
static bool settle_own_reasons(const struct walk *walk,
                               struct import_hand_edits *edits)
{
    if (drops_own_reasons(walk)) {
        edits->has_conflict = true;
        edits->lacks_reasons = true;
        edits->keeps_finding = true;
        keep_finding(walk->job, walk->entry);
    }
    return walk->entry->body.len == 0 &&
           (is_written_here(walk, FMT_CHECK_RATIONALE) ||
            is_written_here(walk, FMT_CHECK_HEADLINE));
}

static bool settle_text(const struct walk *walk, unsigned field,
                        struct import_hand_edits *edits)
{
    struct assay_bytes *cell = &walk->entry->check.texts[texts[field]];

    if (!walk->is_old[field]) {
        return cell->len == 0;
    }
    const bool is_edited = !agrees(walk, field);

    edits->has_old_cell |= is_edited;
    edits->has_old_claim |= is_edited && texts[field] == FMT_CHECK_CLAIM;
    *cell =
        import_job_keep(walk->job, walk->job->held.check.texts[texts[field]]);
    return true;
}

/* What was removed here stays out, and what was added here stays. */
static bool settle_list(const struct walk *walk, unsigned field,
                        struct import_hand_edits *edits)
{
    struct import_job *job = walk->job;
    struct fmt_check_texts *cell = list_of(&walk->entry->check, field);
    const struct fmt_check_texts *held = list_of(&job->held.check, field);
    const struct old_list *old = &walk->lists[field - TOPICS];

    if (cell->count == 0) {
        return true;
    }
    struct fmt_check_texts merged = new_list(job);

    for (size_t i = 0; i < cell->count && i < ASSAY_LIST_MAX; i++) {
        if (!old->has_item[i] || has_item(held, cell->items[i], field)) {
            add_item(job, &merged, cell->items[i]);
        }
    }
    const size_t count = merged.count;

    for (size_t i = 0; i < held->count; i++) {
        if (!has_item(&old->base, held->items[i], field) &&
            !has_item(cell, held->items[i], field)) {
            add_item(job, &merged, held->items[i]);
        }
    }
    const bool is_edited = count < cell->count || merged.count > count;

    edits->has_old_cell |= count < cell->count;
    *cell = merged;
    return is_edited;
}

static bool settle(const struct walk *walk, unsigned field,
                   struct import_hand_edits *edits)
{
    if (field < TEXT_COUNT) {
        return settle_text(walk, field, edits);
    }
    if (field == OWN_REASONS) {
        return settle_own_reasons(walk, edits);
    }
    return field == FINDING ? settle_finding(walk, edits)
                            : settle_list(walk, field, edits);
}

static enum import_obstacle obstacle_of(const struct walk *walk,
                                        bool is_replaced)
{
    struct import_job *job = walk->job;

    if (is_replaced) {
        return IMPORT_OBSTACLE_REPLACED;
    }
    if (walk->has_rivals) {
        return IMPORT_OBSTACLE_RIVALS;
    }
    return job->held.item.is_waiting && walk->has_public &&
                   !import_known_is_last_import(job, walk->view)
               ? IMPORT_OBSTACLE_WAITING
               : IMPORT_OBSTACLE_NONE;
}

/* Whether the row's claim differs from the held one in a number or a denial.
 * Either may have mended a slip of the other. */
static bool has_other_sense(const struct walk *walk)
{
    const struct assay_claim *held = &walk->job->held.claim;
    struct assay_claim row = *held;

    row.text = walk->entry->check.texts[FMT_CHECK_CLAIM];
    const struct store_edited_text there = {row.text, held->text, held->lang};
    const struct store_edited_text back = {held->text, row.text, held->lang};

    return row.text.len > 0 &&
           !is_same_text(walk->job, row.text, FMT_CHECK_CLAIM) &&
           (assay_minor_claim_obstacle(&row, held) != NULL ||
            (search_sense_has_changed(&there) &&
             search_sense_has_changed(&back)));
}

/* Moves the base of each cell that has changed to a value which was written
 * here. A wording without a verdict can't be a base. */
static void note_catching_up(const struct walk *walk, bool is_reworded,
                             struct import_hand_edits *edits)
{
    for (unsigned field = 0; field < OWN_REASONS; field++) {
        if (!walk->is_edited[field] || walk->is_as_base[field]) {
            continue;
        }
        const bool is_current = agrees(walk, field);

        if (is_current ? !is_reworded : walk->has_match[field]) {
            edits->caught_up[edits->caught_up_count++] =
                (struct import_base){field | IMPORT_HAND_CAUGHT_UP,
                                     is_current ? walk->job->held.row.record.id
                                                : walk->matches[field]};
            edits->has_late_cell |= !is_current;
        }
    }
}

static void settle_all(const struct walk *walk, struct import_hand_edits *edits)
{
    const bool are_apart = !agrees(walk, FINDING) && has_other_sense(walk);

    for (unsigned field = 0; field < FIELD_COUNT; field++) {
        if (walk->is_edited[field] && settle(walk, field, edits)) {
            edits->bases[edits->base_count++] =
                (struct import_base){field, walk->bases[field]};
        }
    }
    if (are_apart && edits->has_old_claim != edits->keeps_finding &&
        edits->obstacle == IMPORT_OBSTACLE_NONE) {
        edits->obstacle = IMPORT_OBSTACLE_UNRATED;
    }
}

/* Not even --force lays a row over an edit that is or was scheduled. */
static void stop_at_reserved(struct import_job *job, struct store_view *view,
                             struct import_entry *entry)
{
    const struct store_item *held = &job->held.item;
    struct store_schedule schedule;
    struct import_hand_edits *edits =
        held->is_waiting && held->validity.authority != NULL &&
                store_schedule_of_draft(view, &held->validity.authority->team,
                                        &job->held.row.record,
                                        &schedule) == ASSAY_OK
            ? fmt_table_alloc(&job->table, 1, sizeof(*edits))
            : NULL;

    if (edits != NULL) {
        *edits =
            (struct import_hand_edits){.obstacle = IMPORT_OBSTACLE_WAITING};
        entry->hand_edits = edits;
    }
}

void import_hand_edits_keep(struct import_job *job, struct store_view *view,
                            struct import_entry *entry,
                            const struct import_known *known)
{
    if (job->is_forced && known->is_verdict && entry->check.is_verdict) {
        stop_at_reserved(job, view, entry);
    }
    /* Most checks have never changed. */
    if (job->is_forced || entry->difference != NULL || !known->is_verdict ||
        !entry->check.is_verdict ||
        (!known->is_reworded && !assay_has_earlier(&job->held.row.record))) {
        return;
    }
    struct walk walk = {.job = job,
                        .view = view,
                        .entry = entry,
                        .is_strict =
                            import_known_is_from_file(job, view, entry)};
    const bool is_edited = walk_back(&walk);
    const bool is_replaced = is_edited && !walk.is_strict &&
                             import_compare_is_replaced(job, view, entry);
    struct import_hand_edits *edits =
        is_edited ? fmt_table_alloc(&job->table, 1, sizeof(*edits)) : NULL;

    if (!import_known_read(job, view, known) || edits == NULL) {
        return;
    }
    *edits =
        (struct import_hand_edits){.obstacle = obstacle_of(&walk, is_replaced)};
    note_catching_up(&walk, known->is_reworded, edits);
    settle_all(&walk, edits);
    entry->hand_edits = edits;
}
