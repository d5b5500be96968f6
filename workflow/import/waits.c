/* SPDX-License-Identifier: Apache-2.0 */
#include "waits.h"

#include "age.h"
#include "compare.h"
#include "formats/text/display.h"
#include "identity.h"
#include "known_checks.h"
#include "last_signed.h"
#include "losses.h"
#include "protocol/rules/minor_edit.h"
#include "reasons.h"
#include "removed_checks.h"
#include "search/similar/changed_sense.h"
#include "store/acts/edit_import.h"

#define JUDGED (IMPORT_CLAIM | IMPORT_FINDING)

static const struct {
    const char *name;
    const char *remark;
} obstacles[IMPORT_OBSTACLE_COUNT] = {
    [IMPORT_DRAFT_WAITS] =
        {"draft",
         "The row has changed, but an edit of its check waits. "
         "Publish or discard that edit, which \"assay list waiting\" shows."},
    [IMPORT_RIVALS] = {"rivals",
                       "The row has changed, but its check has two current "
                       "versions. Settle that with assay edit."},
    [IMPORT_FIXED_CLAIM] =
        {"question", "The row's claim has changed, but an import can't reword "
                     "that claim. Make the change with assay edit."},
    [IMPORT_IS_COVERED] =
        {"covered",
         "A check with this address or claim is taken down or hidden "
         "here. To import the row, show that check again first."},
    [IMPORT_TOUCHES_BARS] =
        {"blackout",
         "The change may bring back words that were blacked out or erased. "
         "Remove them at the source, or make the change with assay edit."},
    [IMPORT_CONFLICT] =
        {"conflict",
         "The row has changed, but its check was corrected here, taken down, "
         "blacked out or imported from another file, or would lose its "
         "reasons."},
    [IMPORT_DAMAGED] = {"conflict",
                        "Letters seem to have become question marks or other "
                        "signs. Save the source again as UTF-8. If the text "
                        "is right, answer \"conflict\" with \"import\"."},
    [IMPORT_RESEMBLES] = {
        "resembles",
        "This claim or address is much like one that is withdrawn, "
        "taken down, hidden, erased or blacked out here."}};

/* Whether the row's claim differs from the held one in a number or a denial.
 * Either may have mended a slip of the other. */
static bool has_other_sense(const struct import_job *job,
                            const struct import_entry *entry)
{
    const struct assay_claim *held = &job->held.claim;
    struct assay_claim row = *held;

    row.text = entry->check.texts[FMT_CHECK_CLAIM];
    const struct store_edited_text there = {row.text, held->text, held->lang};
    const struct store_edited_text back = {held->text, row.text, held->lang};

    return assay_minor_claim_obstacle(&row, held) != NULL ||
           (search_sense_has_changed(&there) &&
            search_sense_has_changed(&back));
}

/* Whether claim and finding would come from different sides, and not agree. */
static bool are_apart(const struct import_job *job,
                      const struct import_entry *entry)
{
    const struct import_change *change = entry->change;
    const unsigned ours = change->old | change->written;
    const unsigned of_row =
        entry->known->is_reworded ? IMPORT_ALL_FIELDS : IMPORT_FINDING;

    return (((change->changed & IMPORT_CLAIM) != 0 &&
             (ours & IMPORT_FINDING) != 0) ||
            ((ours & IMPORT_CLAIM) != 0 && (change->changed & of_row) != 0)) &&
           has_other_sense(job, entry);
}

/* Reasons go if their source has dropped them, and with a rating of the other
 * side. A check's only paragraph may be the title that this source has had. */
static bool loses_reasons(struct import_job *job,
                          const struct import_entry *entry)
{
    const struct import_change *change = entry->change;
    const unsigned dropped = change->changed & ~import_fields_stated(entry);
    const enum assay_rating rating = import_reasons_rating(job, entry);
    const bool changes_sides =
        (change->changed & IMPORT_RATING) != 0 && !job->is_site &&
        assay_rating_side(rating) != assay_rating_side(job->held.check.rating);

    return (dropped & IMPORT_TITLE) != 0 ||
           (entry->body.len == 0 && rating != 0 &&
            (changes_sides || (dropped & IMPORT_BODY) != 0) &&
            import_reasons_exceed(job, entry->title.len > 0 && change->is_strict
                                           ? change->title
                                           : entry->title));
}

/* A new title may replace the old one that a correction has left in place. */
static bool splits_finding(struct import_job *job,
                           const struct import_entry *entry)
{
    const struct import_change *change = entry->change;
    const unsigned changed = change->changed & IMPORT_FINDING;
    const enum assay_rating rating = import_reasons_rating(job, entry);

    if (changed == 0 || rating == job->held.check.rating) {
        return false;
    }
    if ((changed & IMPORT_RATING) != 0) {
        return ((change->written | change->old) & IMPORT_BODY) != 0 ||
               (change->written != 0 &&
                assay_rating_side(rating) !=
                    assay_rating_side(job->held.check.rating));
    }
    return rating != 0 && (changed != IMPORT_TITLE ||
                           !import_reasons_have_title(job, change->title));
}

/* Released versions left these out in silence, perhaps long ago. */
static bool was_passed_over(struct import_job *job,
                            const struct import_entry *entry)
{
    const bool is_title_alone = entry->change->changed == IMPORT_TITLE &&
                                entry->body.len == 0 && !entry->states_headline;

    if (entry->known->lsn > job->upgraded_lsn) {
        return false;
    }
    return entry->hides_page || (!job->is_site && is_title_alone) ||
           (job->is_site &&
            workflow_check_was_removed(job->room.view, &job->held));
}

/* The changed fields that can't go in without an answer. A yes also takes the
 * contested ones from the row. */
static unsigned find_conflicts(struct import_job *job,
                               struct import_entry *entry)
{
    struct import_change *change = entry->change;

    change->contested = change->late;
    if (are_apart(job, entry)) {
        change->contested |=
            entry->known->is_reworded ? IMPORT_ALL_FIELDS : JUDGED;
    }
    if (splits_finding(job, entry) || loses_reasons(job, entry) ||
        (change->late & IMPORT_FINDING) != 0) {
        change->contested |= IMPORT_FINDING;
    }
    return was_passed_over(job, entry)
               ? change->changed & ~(unsigned)(IMPORT_LANG | IMPORT_CLAIM_LANG)
               : change->changed & change->contested;
}

/* An answer outlasts changes to the other fields, and to the check. */
static uint32_t code_of(const struct import_entry *entry, unsigned fields)
{
    const struct fmt_check *check = &entry->check;
    const uint8_t rating =
        (fields & IMPORT_RATING) != 0 ? (uint8_t)check->rating : 0;
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){entry->first.hash, ASSAY_ID_SIZE});
    assay_hasher_add(&hasher, (struct assay_bytes){&rating, 1});
    for (size_t i = 0;
         i < check->source_count && entry->obstacle != IMPORT_NO_OBSTACLE;
         i++) {
        assay_hasher_add(&hasher, check->sources[i].url);
    }
    for (enum fmt_check_text text = 0; text < FMT_CHECK_TEXT_COUNT; text++) {
        if ((fields & import_field_of(text)) != 0 &&
            check->texts[text].len > 0) {
            assay_hasher_add(&hasher, check->texts[text]);
        }
    }
    return import_code_end(&hasher);
}

static void conceal(struct import_entry *entry)
{
    entry->is_concealed = true;
    entry->own_rating =
        entry->own_rating != 0 ? entry->own_rating : entry->check.rating;
    entry->check = (struct fmt_check){.is_verdict = entry->check.is_verdict};
    entry->title = entry->body = entry->headline = ASSAY_BYTES_NONE;
    entry->difference =
        (struct import_difference){.kind = entry->difference.kind};
    entry->earlier = NULL;
}

/* The texts that differ from the check's, and may be those of an erased
 * version. A black-out erases whole records, too, but only its words must stay
 * out. */
static unsigned find_maybe_erased(const struct import_entry *entry)
{
    const struct import_change *change = entry->change;

    return entry->hides_page && !change->has_erasure
               ? 0
               : (change->changed | change->old) & change->unknown &
                     (IMPORT_CLAIM | IMPORT_SPEAKER | IMPORT_REASONS);
}

/* Adds a part that waits to the row and to a group. */
static void add_part(struct import_job *job, struct import_group *group,
                     struct import_entry *entry, enum import_obstacle obstacle,
                     uint32_t code)
{
    struct import_entry *part = import_entry_split(job, entry);
    char claim[ASSAY_ID_TEXT_MAX];

    if (part == NULL) {
        return;
    }
    part->obstacle = obstacle;
    /* Other words in place of a bar look like lost letters. */
    part->remark = obstacles[obstacle == IMPORT_DAMAGED && entry->hides_page
                                 ? IMPORT_CONFLICT
                                 : obstacle]
                       .remark;
    part->difference.losses = NULL;
    if (entry->known != NULL) {
        part->difference.kind = IMPORT_DIFFERENCE_CORRECTED;
        fmt_id_short(ASSAY_ID_CLAIM, entry->claim.hash, 0, claim);
        part->remark = fmt_table_say(&job->table, "%s The check is %s.",
                                     part->remark, claim);
    }
    if ((obstacle == IMPORT_DAMAGED
             ? job->has_removals &&
                   (entry->known == nullptr || entry->hides_page)
             : obstacle >= IMPORT_IS_COVERED && obstacle != IMPORT_CONFLICT) ||
        (entry->known != NULL && find_maybe_erased(entry) != 0)) {
        conceal(part);
    }
    import_group_add(job, group, part, code);
}

/* Whether the row is a report that somebody has replaced by hand. */
static bool is_overruled(struct import_job *job,
                         const struct import_entry *entry)
{
    const bool is = !entry->known->is_verdict &&
                    !import_known_is_imported(job, &job->held.row) &&
                    import_age_is_version(job, entry);

    return import_known_read(job, entry->known) && is;
}

/* Another file may be an old copy, or another program's export. */
static unsigned find_unsure(struct import_job *job,
                            const struct import_entry *entry)
{
    const unsigned added = import_compare_additions(job, entry);
    const bool goes_back = import_age_goes_back(job, entry);

    (void)import_known_read(job, entry->known);
    return goes_back ? entry->change->changed : added;
}

/* A finding goes with its claim, so neither is signed if one has the words.
 * Only a typing fix in the claim needn't wait for it. */
static unsigned find_barred(const struct import_job *job,
                            const struct import_entry *entry)
{
    const unsigned changed = entry->change->changed;
    unsigned barred = find_maybe_erased(entry);

    /* A new rating would bring the row's reasons along, also old ones. */
    barred |= (barred & IMPORT_REASONS) != 0 ? IMPORT_FINDING : 0;
    if (entry->hides_page) {
        barred |= entry->lacks_bars ? changed : import_fields_barred(entry);
    }
    barred &= changed;
    if ((barred & JUDGED) != 0) {
        barred |=
            changed & (has_other_sense(job, entry) ? JUDGED : IMPORT_FINDING);
    }
    return barred;
}

static void look_for_conflict(struct import_job *job,
                              struct import_group *group,
                              struct import_entry *entry)
{
    struct import_change *change = entry->change;

    if (entry->pair->removal == IMPORT_COVERED ||
        !import_known_read(job, entry->known)) {
        return;
    }
    if (!change->is_strict && is_overruled(job, entry)) {
        import_compare_keep_out(job, entry);
        return;
    }
    change->late |= change->is_strict ? 0 : find_unsure(job, entry);
    change->barred = find_barred(job, entry);
    change->barred_code = code_of(entry, change->barred);
    change->withheld = change->barred;
    const unsigned conflicts =
        entry->known->is_verdict && entry->check.is_verdict
            ? find_conflicts(job, entry) & ~change->barred
            : change->late & ~change->barred;

    if (conflicts != 0 && !job->is_forced && !entry->is_damaged) {
        change->withheld |= conflicts;
        add_part(job, group, entry, IMPORT_CONFLICT, code_of(entry, conflicts));
        import_compare_keep_earlier(
            job, entry->next_part != NULL ? entry->next_part : entry);
    }
}

/* The whole row waits, and raises no other question meanwhile. The keys of its
 * questions still stand for it, so a skipped copy of the part takes them. */
static void hold_whole(struct import_job *job, struct import_entry *entry)
{
    struct import_entry *shown = import_entry_split(job, entry->next_part);

    if (shown != nullptr) {
        shown->status = IMPORT_ROW_STATUS_SKIPPED;
        shown->next_part = nullptr;
        shown->questions = entry->questions;
        for (struct import_asked *asked = shown->questions; asked != nullptr;
             asked = asked->next_of_entry) {
            asked->entry = shown;
        }
    }
    entry->questions = nullptr;
    import_entry_decide(entry, IMPORT_ROW_STATUS_KEPT_OUT, NULL);
}

static void follow_answer(struct import_job *job, struct import_entry *entry)
{
    struct import_change *change = entry->change;
    struct import_entry *part = entry->next_part;

    if (import_answer_for(part, IMPORT_DOUBT_CONFLICT) !=
        IMPORT_ANSWER_IMPORT) {
        if (entry->is_damaged) {
            hold_whole(job, entry);
        }
        return;
    }
    if (entry->known == NULL) {
        return;
    }
    const unsigned taken =
        change->contested & ~find_maybe_erased(entry) &
        ~(entry->hides_page ? import_fields_barred(entry) : 0);

    change->withheld = change->barred;
    change->changed |= change->old & taken;
    change->old &= ~taken;
    change->written &= ~taken;
    entry->has_whole_reasons |=
        (change->changed & IMPORT_BODY) != 0 && entry->body.len == 0;
}

/* Names a change that is blocked, whatever happens to its check meanwhile. */
static uint32_t code_of_cells(const struct import_job *job,
                              const struct import_entry *entry)
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){entry->first.hash, ASSAY_ID_SIZE});
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const char *cell = fmt_table_cell(&job->table, entry->row, field);

        assay_hasher_add(&hasher, (struct assay_bytes){(const uint8_t *)cell,
                                                       strlen(cell) + 1});
    }
    return import_code_end(&hasher);
}

/* Nothing compares such a row later, so its part learns what it replaces. */
static void add_damaged_part(struct import_job *job, struct import_group *group,
                             struct import_entry *entry)
{
    add_part(job, group, entry, IMPORT_DAMAGED, code_of_cells(job, entry));
    struct import_entry *part = entry->next_part;

    if (part == nullptr || part->is_concealed || entry->known == nullptr ||
        !import_known_read(job, entry->known)) {
        return;
    }
    import_compare_keep_earlier(job, part);
    if ((entry->change->changed & IMPORT_URL) != 0) {
        part->difference.earlier_url =
            import_job_keep(job, job->held.check.texts[FMT_CHECK_URL]);
    }
}

/* Whoever has skipped a change while it was blocked is not asked again. */
static void ask_conflicts(struct import_job *job,
                          const struct import_group *group)
{
    struct fmt_dictionary blocked =
        import_row_answers(job, IMPORT_DOUBT_BLOCKED);
    struct import_asked *rows =
        import_group_find_answers(job, IMPORT_DOUBT_CONFLICT, group);

    for (size_t i = 0; rows != nullptr && i < group->count; i++) {
        if (rows[i].answer == IMPORT_ANSWER_OPEN &&
            import_code_answer(&blocked, code_of_cells(job, rows[i].entry)) ==
                IMPORT_ANSWER_SKIP) {
            rows[i].answer = IMPORT_ANSWER_SKIP;
            rows[i].standing = IMPORT_STANDING_IMPLIED;
        }
        import_asked_follow(&rows[i]);
    }
    fmt_dictionary_clear(&blocked);
}

void import_waits_ask_conflicts(struct import_job *job)
{
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_NEW && entry->known != NULL &&
            entry->change->changed != 0) {
            look_for_conflict(job, &group, entry);
        }
        if (entry->status == IMPORT_ROW_STATUS_NEW && entry->is_damaged &&
            !import_removed_block_damaged(job, entry)) {
            add_damaged_part(job, &group, entry);
        }
    }
    ask_conflicts(job, &group);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        if (job->entries[i].next_part != NULL) {
            follow_answer(job, &job->entries[i]);
        }
    }
}

static enum import_obstacle ask_planner(struct import_job *job,
                                        const struct import_entry *entry)
{
    static const enum import_obstacle of_planner[] = {
        [STORE_IMPORT_MAY_EDIT] = IMPORT_NO_OBSTACLE,
        [STORE_IMPORT_DRAFT_WAITS] = IMPORT_DRAFT_WAITS,
        [STORE_IMPORT_HAS_RIVALS] = IMPORT_RIVALS,
        [STORE_IMPORT_FIXED_CLAIM] = IMPORT_FIXED_CLAIM};
    enum store_import_obstacle obstacle = STORE_IMPORT_MAY_EDIT;
    bool rewords = !entry->keeps_claim;

    if (entry->stays_pending) {
        return IMPORT_DRAFT_WAITS;
    }
    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        rewords |= !loss->is_source;
    }
    if (entry->known->is_verdict && entry->known->state == IMPORT_LIVE) {
        fmt_table_fail(
            &job->table,
            store_import_obstacle_find(
                job->room.view, &job->signer.grant, &entry->record,
                rewords ? &entry->check.texts[FMT_CHECK_SPEAKER] : NULL,
                &obstacle));
    }
    return of_planner[obstacle];
}

static void look_for_obstacle(struct import_job *job,
                              struct import_group groups[2],
                              struct import_entry *entry)
{
    const bool is_written = import_entry_is_written(entry);
    const struct import_change *change =
        entry->known != NULL ? entry->change : NULL;

    if (is_written && entry->obstacle == IMPORT_NO_OBSTACLE && change != NULL) {
        entry->obstacle = ask_planner(job, entry);
    }
    if (entry->obstacle != IMPORT_NO_OBSTACLE &&
        import_entry_is(entry, IMPORT_DIFFERENCE_REMOVED) &&
        !entry->is_unrelated && import_losses_are_declined(job, entry)) {
        entry->obstacle = IMPORT_NO_OBSTACLE;
    }
    if (is_written && entry->obstacle != IMPORT_NO_OBSTACLE) {
        const bool is_new = entry->obstacle == IMPORT_RESEMBLES;

        add_part(job, &groups[is_new], entry, entry->obstacle,
                 change != NULL ? code_of_cells(job, entry)
                                : code_of(entry, IMPORT_WORDING | IMPORT_URL));
    } else if (change != NULL && change->barred != 0) {
        add_part(job, &groups[0], entry, IMPORT_TOUCHES_BARS,
                 change->barred_code);
    }
}

void import_waits_ask_obstacles(struct import_job *job)
{
    struct import_group groups[] = {import_group_for(job),
                                    import_group_for(job)};

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        look_for_obstacle(job, groups, &job->entries[i]);
    }
    (void)import_group_ask(job, IMPORT_DOUBT_BLOCKED, &groups[0]);
    (void)import_group_ask(job, IMPORT_DOUBT_RESEMBLES, &groups[1]);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (import_entry_is_written(entry) &&
            entry->obstacle != IMPORT_NO_OBSTACLE &&
            import_answer_for(entry->next_part, IMPORT_DOUBT_RESEMBLES) !=
                IMPORT_ANSWER_IMPORT) {
            hold_whole(job, entry);
        }
    }
}

void import_waits_hold(struct import_job *job, struct import_entry *entry)
{
    const struct import_entry *waiting = NULL;

    for (struct import_entry *part = entry->next_part; part != NULL;
         part = part->next_part) {
        if (part->obstacle != IMPORT_NO_OBSTACLE) {
            import_questions_hold(part);
            entry->stays_pending |=
                import_entry_is_asked(part, IMPORT_DOUBT_BLOCKED);
            waiting =
                part->status == IMPORT_ROW_STATUS_WAITING ? part : waiting;
        }
    }
    if (import_entry_is_written(entry)) {
        job->counts[IMPORT_ROW_STATUS_WAITING] += import_entry_defers(entry);
    } else if (waiting != NULL &&
               (entry->status == IMPORT_ROW_STATUS_HERE ||
                entry->status == IMPORT_ROW_STATUS_SKIPPED ||
                entry->status == IMPORT_ROW_STATUS_KEPT_OUT)) {
        struct import_entry *parts = entry->next_part;

        *entry = *waiting;
        entry->next_part = parts;
        entry->questions = NULL;
    }
    entry->hides_page |= entry->known != NULL && entry->change != NULL &&
                         find_maybe_erased(entry) != 0;
}

const char *import_obstacle_name(enum import_obstacle obstacle)
{
    return obstacles[obstacle].name;
}
