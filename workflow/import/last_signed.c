/* SPDX-License-Identifier: Apache-2.0 */
#include "last_signed.h"

#include "cells.h"
#include "erasure_marks.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "reasons.h"
#include "signed_pages.h"
#include "store/refs.h"

/* In the key of a mark, beside or in place of a field's number. */
enum {
    OLD_FINDING = 7,
    OLD_REASONS = 10,
    WAITED = 0x40,
    UPGRADED = 0x41,
    OLD_CELLS = 0x43, /* Ledgers may have marks with 0x42. */
    KEPT_PLACES = 0x44,
    CAUGHT_UP = 0x80
};

/* A page that no longer has these has removed them. In a file, an empty cell
 * says nothing, since formats differ in what they have; but see lacks_body. */
#define REMOVABLE (IMPORT_REASONS | IMPORT_SAID | IMPORT_TOPICS)

/* A walk from the current version back to the bases. */
struct walk {
    struct import_job *job;
    struct import_entry *entry;
    struct import_change *change;
    struct fmt_check current;
    bool is_only_version;
    bool has_import; /* The last imported version was reached. */
    struct assay_id bases[IMPORT_FIELD_BITS];
    unsigned open; /* Fields whose base is still ahead. */

    unsigned agreeing; /* With the version at hand. */
    unsigned as_base;
    unsigned as_between; /* They agree with a version after their base. */
    unsigned rewritten;  /* Since a saved copy that is their base. */
    unsigned edited;     /* Here, since their base, */
    uint64_t erased_lsn; /* Of the last imported version whose text is gone. */
    unsigned unknown;    /* That version may be their base. */
    bool had_body;       /* The base has reasons beside its title. */
    unsigned overtaken;  /* or since a change began to wait. */
};

static bool find_mark(struct import_job *job, const struct assay_id *version,
                      unsigned number, struct store_mark_value *mark_out)
{
    const struct assay_id key = import_identity_of_base(version, number);

    return import_job_has_found(
        job, store_import_find_mark(job->room.view, &key, mark_out));
}

static bool find_field_mark(struct import_job *job,
                            const struct assay_id *version, unsigned number,
                            struct store_mark_value *mark_out)
{
    const unsigned flag = number & CAUGHT_UP;
    const unsigned field = 1U << (number - flag);

    return find_mark(job, version, number, mark_out) ||
           ((field & IMPORT_FINDING) != 0 &&
            find_mark(job, version, OLD_FINDING | flag, mark_out)) ||
           ((field & IMPORT_REASONS) != 0 &&
            find_mark(job, version, OLD_REASONS | flag, mark_out));
}

/* The fields whose base is the version in job->held. */
static unsigned find_reached(struct walk *walk, const struct assay_id *id,
                             bool is_imported)
{
    struct import_job *job = walk->job;
    const bool is_last = is_imported && !walk->has_import;
    struct store_mark_value mark;
    unsigned reached = 0;

    walk->has_import |= is_imported;
    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if ((walk->open & 1U << bit) == 0) {
            continue;
        }
        if (is_last) {
            walk->bases[bit] =
                find_field_mark(job, id, bit, &mark) ? mark.record : *id;
        }
        if (find_field_mark(job, id, bit | CAUGHT_UP, &mark) &&
            import_known_has_origin(job, walk->entry, &mark)) {
            walk->unknown &= ~(1U << bit);
            reached |= 1U << bit;
        } else if (walk->has_import && assay_id_equal(&walk->bases[bit], id)) {
            reached |= 1U << bit;
        }
    }
    return reached;
}

static struct fmt_check_texts keep_list(struct import_job *job,
                                        const struct fmt_check_texts *list)
{
    struct fmt_check_texts kept = {NULL, 0};

    if (list->count > 0) {
        kept.items =
            fmt_table_alloc(&job->table, list->count, sizeof(*kept.items));
    }
    for (; kept.items != NULL && kept.count < list->count; kept.count++) {
        kept.items[kept.count] = list->items[kept.count];
    }
    return kept;
}

/* A title that doesn't lead is the first paragraph of the reasons. */
static struct assay_bytes title_of_held(const struct import_job *job,
                                        const struct import_entry *entry)
{
    const struct assay_bytes *texts = job->held.check.texts;
    const struct assay_bytes text = texts[FMT_CHECK_RATIONALE];
    const size_t end = assay_ascii_until(text, 0, "\n");
    const bool is_title =
        job->table.columns[FMT_FIELD_RATIONALE] == 0 ||
        (entry->body.len > 0 &&
         assay_bytes_equal(
             assay_ascii_trim(assay_ascii_slice(text, end, text.len)),
             entry->body));

    return texts[FMT_CHECK_HEADLINE].len == 0 && is_title
               ? assay_ascii_slice(text, 0, end)
               : texts[FMT_CHECK_HEADLINE];
}

/* Until an earlier one is found, the version in job->held is the base. */
static void keep_bases(struct walk *walk, const struct import_entry *copy)
{
    struct import_job *job = walk->job;
    struct import_change *change = walk->change;
    const struct fmt_check *base =
        copy != NULL ? &copy->check : &job->held.check;

    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if ((walk->open & 1U << bit) != 0) {
            change->lsns[bit] = job->held.row.lsn;
        }
    }
    if ((walk->open & IMPORT_RATING) != 0) {
        change->copy = copy;
    }
    if ((walk->open & IMPORT_TITLE) != 0) {
        change->title =
            copy != NULL ? copy->title : title_of_held(job, walk->entry);
    }
    if ((walk->open & IMPORT_BODY) != 0) {
        walk->had_body = import_reasons_exceed(job, walk->entry->title);
    }
    if ((walk->open & IMPORT_SPEAKER) != 0) {
        change->had_speaker = base->texts[FMT_CHECK_SPEAKER].len > 0;
    }
    if ((walk->open & IMPORT_TOPICS) != 0) {
        change->topics = keep_list(job, &base->topics);
    }
    if ((walk->open & IMPORT_PLACES) != 0) {
        change->places = keep_list(job, &base->appearances);
    }
}

static unsigned mix(unsigned fields, unsigned others, unsigned mask)
{
    return (fields & ~mask) | (others & mask);
}

/* A row whose mark is of a blacked-out version has its address and claim. */
static unsigned agreeing_with(const struct walk *walk,
                              const struct assay_id *id)
{
    const struct import_entry *entry = walk->entry;
    const unsigned fields =
        import_fields_agreeing(walk->job, entry, walk->change->is_strict);

    return entry->hides_page && entry->has_mark &&
                   assay_id_equal(&entry->mark.record, id)
               ? fields | IMPORT_CLAIM | IMPORT_URL
               : fields;
}

/* A copy doesn't show what the map or a question has made of a row. */
static void compare_with_copy(struct walk *walk,
                              const struct import_entry *copy)
{
    unsigned fields = walk->open & ~(unsigned)IMPORT_URL;

    if (walk->entry->row->is_bare) {
        fields &= ~(unsigned)(IMPORT_CLAIM | IMPORT_RATING);
    }
    const unsigned rewritten =
        import_fields_rewritten(walk->job, walk->entry, copy) & fields;

    walk->rewritten |= rewritten;
    walk->as_base = mix(walk->as_base, ~rewritten, fields);
}

/* A wording without a verdict can't be a base. */
static void visit(struct walk *walk, bool may_be_base)
{
    struct import_job *job = walk->job;
    const struct import_entry *entry = walk->entry;
    const struct store_row *row = &job->held.row;
    const struct store_row original = import_known_original(job, row);
    const struct assay_id id = original.record.id;
    const unsigned edited =
        import_fields_differing(&walk->current, &job->held.check);
    const bool is_imported = may_be_base &&
                             (!walk->is_only_version || job->is_site) &&
                             import_known_is_imported(job, row);
    const struct import_entry *copy =
        is_imported && !entry->hides_page
            ? import_signed_row(job, entry->pair, &row->record,
                                entry->row->is_bare)
            : NULL;
    struct store_mark_value mark;

    if (edited != 0 && !walk->has_import &&
        find_mark(job, &id, WAITED, &mark) &&
        import_known_has_origin(job, entry, &mark)) {
        walk->overtaken |= edited;
    }
    const bool is_unknown = walk->erased_lsn != 0 &&
                            (!is_imported || original.lsn < walk->erased_lsn);

    walk->unknown =
        mix(walk->unknown, is_unknown ? IMPORT_ALL_FIELDS : 0, walk->open);
    const unsigned reached = may_be_base && !walk->is_only_version
                                 ? find_reached(walk, &id, is_imported)
                                 : 0;

    walk->as_between |= walk->as_base & walk->open;
    walk->agreeing = agreeing_with(walk, &id);
    walk->as_base = mix(walk->as_base, walk->agreeing, walk->open);
    walk->edited = mix(walk->edited, edited, walk->open);
    walk->rewritten &= ~walk->open;
    if (copy != NULL) {
        compare_with_copy(walk, copy);
    }
    keep_bases(walk, copy);
    walk->open &= ~reached;
}

/* A black-out erases whole records, too, and its retractions say so. */
static bool is_blacked_out(struct import_job *job, const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    struct store_row retraction;
    uint64_t cursor = 0;
    bool is = false;

    while (!is && import_job_has_found(
                      job, store_refs_next(job->room.view, &record->id,
                                           ASSAY_KIND_RETRACT, &cursor,
                                           &retraction))) {
        is = assay_record_names(&retraction.record, ASSAY_REL_EDITED_FROM,
                                &record->id);
    }
    return is;
}

/* Whether a version or its wording is erased. Notes that in the change. */
static bool has_lost_words(struct import_job *job, struct import_change *change,
                           const struct store_row *row)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_row erased = *row;

    if (!row->is_erased && on != NULL) {
        (void)import_job_has_found(
            job, store_view_by_id(job->room.view, on, &erased));
    }
    change->has_erasure |= erased.is_erased && !is_blacked_out(job, &erased);
    return erased.is_erased;
}

static uint64_t find_erased(struct import_job *job,
                            struct import_change *change)
{
    const struct assay_id *id;
    struct store_row row;
    uint64_t lsn = 0;

    for (size_t at = 0;
         job->has_removals &&
         (id = assay_next_earlier(&job->held.row.record, &at)) != NULL;) {
        if (import_job_has_found(job,
                                 store_view_by_id(job->room.view, id, &row)) &&
            import_known_is_imported(job, &row) &&
            has_lost_words(job, change, &row)) {
            const uint64_t original = import_known_original(job, &row).lsn;

            lsn = original > lsn ? original : lsn;
        }
    }
    return lsn;
}

/* A base that was never reached is erased. It stays the base of a field that is
 * not signed now. */
static void keep_erased_bases(struct walk *walk)
{
    struct import_job *job = walk->job;
    struct store_row row;

    walk->unknown |= walk->open;
    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if ((walk->open & 1U << bit) != 0 &&
            import_job_has_found(
                job,
                store_view_by_id(job->room.view, &walk->bases[bit], &row))) {
            walk->change->lsns[bit] = row.lsn;
        }
    }
}

/* Returns the fields that agree with the current version. */
static unsigned walk_back(struct walk *walk)
{
    struct import_job *job = walk->job;
    struct import_entry *entry = walk->entry;
    struct import_versions versions = import_known_versions(job);

    visit(walk, !versions.is_reworded);
    unsigned agreeing = walk->agreeing;

    while (!walk->is_only_version && walk->open != 0 &&
           import_known_step_back(job, &versions, &job->held)) {
        walk->change->earlier |= walk->open;
        visit(walk, true);
    }
    if (walk->has_import && walk->erased_lsn != 0) {
        keep_erased_bases(walk);
    }
    if (!walk->is_only_version) {
        (void)import_known_read(job, entry->known);
    }
    if (walk->rewritten != 0) {
        entry->has_whole_reasons = (walk->rewritten & IMPORT_REASONS) != 0;
        if ((walk->rewritten & (IMPORT_LANG | IMPORT_PUBLISHED)) != 0) {
            import_cells_fill_from_page(job, entry);
        }
        agreeing = import_fields_agreeing(job, entry, true);
        if (!assay_bytes_equal(entry->check.texts[FMT_CHECK_SAID],
                               job->held.check.texts[FMT_CHECK_SAID])) {
            agreeing &= ~(walk->rewritten & IMPORT_SAID);
        }
    }
    return agreeing;
}

/* The source's last word on a field may be in a version that was retracted or
 * discarded after the base. The walk misses it, since no later one names it. */
static void visit_taken_back(struct walk *walk, const struct store_row *later,
                             unsigned fields, unsigned differing)
{
    struct import_job *job = walk->job;
    struct store_mark_value mark;

    if (has_lost_words(job, walk->change, later)) {
        walk->unknown |= fields;
        return;
    }
    if (!import_known_read(job, &(struct import_known){.lsn = later->lsn})) {
        return;
    }
    const struct assay_id id = import_known_original(job, later).record.id;
    const unsigned agreeing = import_fields_agreeing(job, walk->entry, false);

    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if (find_mark(job, &id, bit | CAUGHT_UP, &mark)) {
            fields &= ~(1U << bit);
        }
    }
    walk->as_base |= fields & differing & agreeing;
    if ((fields & ~differing & ~agreeing) != 0) {
        walk->change->gone_back = fields & ~differing & ~agreeing;
        walk->change->taken_back_lsn = later->lsn;
    }
    (void)import_known_read(job, walk->entry->known);
}

static void find_taken_back(struct walk *walk, unsigned stated,
                            unsigned differing)
{
    const struct store_row current = walk->job->held.row;
    const uint64_t *lsns = walk->change->lsns;
    struct store_row later;

    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        unsigned fields = 0;

        for (unsigned other = bit; other < IMPORT_FIELD_BITS; other++) {
            fields |= lsns[other] == lsns[bit] ? stated & 1U << other : 0;
        }
        stated &= ~fields;
        if (fields != 0 && import_known_find_taken_back(walk->job, lsns[bit],
                                                        &current, &later)) {
            visit_taken_back(walk, &later, fields, differing);
        }
    }
}

/* Names the cells of a row's finding, as they came. */
static struct assay_id finding_cells(const struct import_job *job,
                                     const struct import_entry *entry)
{
    static const enum fmt_field fields[] = {
        FMT_FIELD_WORD, FMT_FIELD_RATING, FMT_FIELD_TITLE, FMT_FIELD_RATIONALE};
    struct assay_hasher hasher;
    struct assay_id id;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){entry->first.hash, ASSAY_ID_SIZE});
    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        const char *cell = fmt_table_cell(&job->table, entry->row, fields[i]);

        assay_hasher_add(&hasher, (struct assay_bytes){(const uint8_t *)cell,
                                                       strlen(cell) + 1});
    }
    assay_hasher_end(&hasher, id.hash);
    return id;
}

/* The fields that the row is known to have had when their base was erased. */
static unsigned find_as_erased(const struct walk *walk)
{
    const struct import_entry *entry = walk->entry;
    const struct assay_id cells = finding_cells(walk->job, entry);
    struct store_mark_value mark;

    return entry->as_erased | (import_fields_barred(entry) & IMPORT_SPEAKER) |
           (find_mark(walk->job, &cells, OLD_CELLS, &mark) ? IMPORT_FINDING
                                                           : 0);
}

/* The fields that the erased base is known to share with the check. */
static unsigned find_unedited(const struct walk *walk)
{
    struct import_job *job = walk->job;
    unsigned fields = 0;
    struct store_mark_value mark;
    struct store_row row;

    if (!walk->entry->hides_page || walk->erased_lsn == 0 ||
        !import_job_has_found(
            job, store_view_by_lsn(job->room.view, walk->erased_lsn, &row))) {
        return 0;
    }
    for (size_t i = 0; i < 2; i++) {
        const struct assay_id key = import_mark_of_record(
            walk->entry->unedited_keys[i], &row.record.id);

        if (import_job_has_found(job, import_mark_find(job->room.view, &key))) {
            fields |= IMPORT_CLAIM | IMPORT_URL | (i == 0 ? IMPORT_RATING : 0U);
        }
    }
    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if (find_field_mark(job, &row.record.id, bit, &mark)) {
            fields &= ~(1U << bit);
        }
    }
    return fields;
}

/* Whether an erased version has had the address of a check. */
static bool was_erased_at(struct import_job *job, const struct fmt_check *check)
{
    struct assay_id key;

    return import_job_has_found(
               job,
               import_mark_key(IMPORT_MARK_ARTICLE, &job->team, check, &key)) &&
           import_job_has_found(job, import_mark_find(job->room.view, &key));
}

/* Whether a sheet has emptied the cell that the reasons came from. */
static bool lacks_body(const struct walk *walk)
{
    const struct import_entry *entry = walk->entry;

    return entry->row->names != NULL &&
           entry->row->names[FMT_FIELD_RATIONALE][0] != '\0' &&
           entry->body.len == 0 && entry->check.is_verdict &&
           walk->change->is_strict && walk->had_body &&
           (walk->edited & IMPORT_BODY) == 0 && !walk->job->is_forced;
}

void import_last_signed_begin(struct import_job *job)
{
    struct store_mark_value mark;
    struct store_row row;

    job->upgraded_lsn =
        find_mark(job, &job->team, UPGRADED, &mark) &&
                import_job_has_found(
                    job, store_view_by_id(job->room.view, &mark.record, &row))
            ? row.lsn
            : UINT64_MAX;
}

void import_last_signed_find(struct import_job *job, struct import_entry *entry)
{
    const struct import_known *known = entry->known;
    const struct fmt_check *held = &job->held.check;
    struct import_change *change =
        fmt_table_alloc(&job->table, 1, sizeof(*change));
    struct walk walk = {.job = job,
                        .entry = entry,
                        .change = change,
                        .current = *held,
                        .is_only_version =
                            !known->is_reworded &&
                            !assay_has_earlier(&job->held.row.record),
                        .open = IMPORT_ALL_FIELDS};
    struct store_mark_value mark;

    entry->change = change;
    if (change == NULL) {
        return;
    }
    walk.erased_lsn = find_erased(job, change);
    change->is_strict = job->is_forced || known->has_copy ||
                        import_known_is_from_source(job, entry);
    const unsigned agreeing = walk_back(&walk);
    const unsigned stated =
        import_fields_stated(entry) | (walk.rewritten & REMOVABLE);
    const unsigned differing = stated & ~agreeing;

    find_taken_back(&walk, stated, differing);
    if (walk.unknown != 0 && was_erased_at(job, held) &&
        !was_erased_at(job, &entry->check)) {
        walk.unknown &= ~(unsigned)IMPORT_URL;
    }
    if (walk.unknown != 0) {
        walk.as_base |= walk.unknown & find_as_erased(&walk);
        walk.unknown &= ~(differing & ~walk.as_base & find_unedited(&walk));
    }
    const unsigned between = differing & walk.as_between & ~walk.as_base;

    change->old =
        differing & (walk.as_base | (change->is_strict ? 0 : between));
    change->changed =
        (differing & ~change->old) | (lacks_body(&walk) ? IMPORT_BODY : 0);
    change->late = change->changed & ~IMPORT_LISTS &
                   (between | walk.overtaken | walk.unknown);
    change->unknown = walk.unknown;
    change->has_kept_places = (differing & IMPORT_PLACES) != 0 &&
                              find_mark(job, &entry->first, KEPT_PLACES, &mark);
    change->caught_up =
        known->is_reworded ? 0
                           : stated & agreeing & (~walk.as_base | walk.unknown);
    change->written = (change->old | (walk.edited & ~(stated & agreeing))) &
                      ~change->changed & import_reasons_parts(held);
}

/* Marks the version with an LSN, under its own id unless another is given. */
static void leave_mark(struct import_job *job,
                       const struct import_marker *marker,
                       const struct assay_id *under, unsigned number,
                       uint64_t lsn)
{
    struct store_row row;

    if (import_job_has_found(job,
                             store_view_by_lsn(job->room.view, lsn, &row))) {
        const struct assay_id id = import_known_original(job, &row).record.id;
        const struct assay_id key =
            import_identity_of_base(under != NULL ? under : &id, number);

        marker->mark(marker->context, &key, &id);
    }
}

/* The fields in which a new version is not what the source has last said. */
static unsigned keeping_base(const struct import_job *job,
                             const struct import_entry *entry)
{
    const struct import_change *change = entry->change;
    const bool has_copy =
        job->inputs[entry->row->file].saved != NULL && !entry->hides_page;
    const unsigned unsaid = change->earlier & ~change->caught_up &
                            ~(change->changed & ~IMPORT_LISTS);
    unsigned fields =
        change->old | (has_copy ? unsaid & change->written : unsaid);

    fields = entry->difference.losses == NULL ? fields | change->lost
                                              : fields & ~change->lost;
    /* A note that belongs to a finding is in its copy, too. */
    return fields | change->withheld |
           ((change->withheld & IMPORT_FINDING) != 0 ? IMPORT_FINDING : 0);
}

void import_last_signed_mark(struct import_job *job,
                             const struct import_entry *entry,
                             const struct assay_id *verdict,
                             const struct import_marker *marker)
{
    const struct import_change *change = entry->change;

    if (change == NULL || entry->known == NULL || !entry->known->is_verdict) {
        return;
    }
    const unsigned fields =
        verdict != NULL ? keeping_base(job, entry) : change->caught_up;

    for (unsigned bit = 0; bit < IMPORT_FIELD_BITS; bit++) {
        if ((fields & 1U << bit) != 0 && verdict != NULL) {
            leave_mark(job, marker, verdict, bit, change->lsns[bit]);
        } else if ((fields & 1U << bit) != 0) {
            leave_mark(job, marker, NULL, bit | CAUGHT_UP, entry->known->lsn);
        }
        if ((change->gone_back & 1U << bit) != 0) {
            leave_mark(job, marker, NULL, bit | CAUGHT_UP,
                       change->taken_back_lsn);
        }
    }
    if (verdict != NULL && (change->old & IMPORT_FINDING) != 0 &&
        (change->changed & IMPORT_FINDING) == 0) {
        const struct assay_id cells = finding_cells(job, entry);

        leave_mark(job, marker, &cells, OLD_CELLS, entry->known->lsn);
    }
    if (verdict != NULL && (change->lost & fields & IMPORT_PLACES) != 0) {
        leave_mark(job, marker, &entry->first, KEPT_PLACES, entry->known->lsn);
    }
    if (verdict == NULL && entry->obstacle != IMPORT_NO_OBSTACLE) {
        leave_mark(job, marker, NULL, WAITED, entry->known->lsn);
    }
}

void import_last_signed_mark_upgrade(struct import_job *job,
                                     const struct import_marker *marker)
{
    if (job->upgraded_lsn == UINT64_MAX) {
        leave_mark(job, marker, &job->team, UPGRADED,
                   store_view_last_lsn(job->room.view));
    }
}
