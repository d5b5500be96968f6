/* SPDX-License-Identifier: Apache-2.0 */
#include "compare.h"

#include "hand_edits.h"
#include "known_checks.h"
#include "protocol/rules/same_words.h"
#include "reasons.h"
#include "rewrites.h"
#include "store/fact_check/verdicts.h"

#define CONFLICT                                                               \
    "The row has changed, but still has a rating, headline, rationale, "       \
    "speaker or date that was corrected here. Update or empty that cell. To "  \
    "undo the correction, use --force."
#define NO_REASONS                                                             \
    "The row has another rating but no rationale, and the check has reasons "  \
    "that were written here. Give the row a rationale, or edit the check. To " \
    "drop the reasons, use --force."

enum age {
    AGE_NEW,
    AGE_REPLACED, /* The row is a version that was replaced. */
    AGE_MIXED     /* It has something new, and something that was corrected. */
};

/* Whether a person has changed some of these contents of job->held, a replaced
 * version that agrees with the row in them. After a further import, only the
 * note or mark of an edit still shows that. */
static bool was_corrected(struct import_job *job, struct store_view *view,
                          const struct import_entry *entry, unsigned contents)
{
    struct workflow_check *held = &job->held;
    struct assay_verdict verdict;
    struct store_row next;
    uint64_t cursor = 0;

    if (import_known_is_last_import(job, view)) {
        return true;
    }
    if (store_verdicts_newer(view, &held->item, &cursor, &next) != ASSAY_OK ||
        next.record.body.data == NULL ||
        assay_verdict_read(next.record.body, &verdict, NULL) != ASSAY_OK ||
        (verdict.change.cause == ASSAY_CAUSE_NONE &&
         assay_record_about(&next.record, ASSAY_REL_MINOR_EDIT_OF) == NULL)) {
        return false;
    }
    held->row = next;
    return workflow_check_read(view, held) == ASSAY_OK &&
           (import_change_of(job, view, entry, false).contents & contents) != 0;
}

/* now compares the row with today's check. */
static enum age age_of(struct import_job *job, struct store_view *view,
                       const struct import_entry *entry,
                       const struct import_change *now)
{
    const struct import_known *known =
        import_known_first(job, &entry->keys[IMPORT_KEY_CHECK]);
    enum age age = AGE_NEW;

    for (; known != NULL; known = known->next[IMPORT_KEY_CHECK]) {
        if (!known->is_ours || known->is_live ||
            !import_known_read(job, view, known)) {
            continue;
        }
        const struct import_change change =
            import_change_of(job, view, entry, false);

        if (!change.of_claim && !change.of_finding) {
            return AGE_REPLACED;
        }
        const unsigned undone = now->contents & ~change.contents;

        if (undone != 0 && was_corrected(job, view, entry, undone)) {
            age = AGE_MIXED;
        }
    }
    return age;
}

/* Returns whether the row was stopped. Somebody has to settle a sheet's mixed
 * row, or its news would be lost. An article's news is proposed anyway. */
static bool stop_old_row(struct import_entry *entry, enum age age)
{
    if (age == AGE_MIXED && entry->difference == NULL) {
        import_entry_refuse(entry, CONFLICT);
    } else if (age != AGE_NEW) {
        import_compare_keep_out(entry);
    }
    return age != AGE_NEW;
}

/* Returns whether the row was stopped. */
static bool stop_at_obstacle(struct import_entry *entry)
{
    const enum import_obstacle obstacle = entry->hand_edits != NULL
                                              ? entry->hand_edits->obstacle
                                              : IMPORT_OBSTACLE_NONE;

    if (obstacle == IMPORT_OBSTACLE_REPLACED) {
        import_compare_keep_out(entry);
    } else if (obstacle == IMPORT_OBSTACLE_WAITING) {
        import_entry_refuse(entry,
                            "The row has changed, but an edit of its check "
                            "waits. Publish or discard that edit, and import "
                            "the row again. See: assay list waiting");
    } else if (obstacle == IMPORT_OBSTACLE_RIVALS) {
        import_entry_refuse(entry,
                            "The row has changed, but its check has two "
                            "current versions. Settle that with assay edit, "
                            "and import the row again.");
    } else if (obstacle == IMPORT_OBSTACLE_UNRATED) {
        import_entry_refuse(entry,
                            "The row has changed, but its check was corrected "
                            "here, and the two claims differ in a number or a "
                            "denial. Update the row's claim, rating and "
                            "reasons. To undo the correction, use --force.");
    }
    return obstacle != IMPORT_OBSTACLE_NONE;
}

static const char *what_force_adds(const struct import_change *change)
{
    if (change->adds_detail) {
        return "The check is here, but its claim has fewer details. To add "
               "them, use --force.";
    }
    if (change->of_layout) {
        return "The check is here with the same words, but not with this "
               "headline or format. To change that, use --force.";
    }
    return NULL;
}

/* For a row that has nothing to sign. */
static void decide_unchanged(struct import_entry *entry,
                             const struct import_change *change)
{
    const struct import_hand_edits *edits = entry->hand_edits;
    const char *remark = what_force_adds(change);

    if (edits != NULL && edits->has_conflict &&
        edits->obstacle == IMPORT_OBSTACLE_WAITING) {
        (void)stop_at_obstacle(entry);
    } else if (edits != NULL && edits->has_conflict) {
        import_entry_refuse(entry,
                            edits->lacks_reasons ? NO_REASONS : CONFLICT);
    } else if (remark == NULL && edits != NULL && edits->has_old_cell) {
        import_compare_keep_out(entry);
        entry->is_old = !edits->has_late_cell;
    } else {
        import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, remark);
        entry->has_left_out = remark != NULL;
    }
}

static void note_conflict(struct import_job *job, struct import_entry *entry)
{
    const struct import_hand_edits *edits = entry->hand_edits;

    if (edits == NULL) {
        return;
    }
    if (edits->lacks_reasons) {
        import_entry_add_remark(job, entry,
                                "Its rating is left out. " NO_REASONS);
    } else if (edits->has_conflict) {
        import_entry_add_remark(
            job, entry,
            "Its rating, headline and rationale are left out, since one of "
            "them was corrected here. Update or empty that cell. To undo the "
            "correction, use --force.");
    } else if (edits->has_late_cell) {
        import_entry_add_remark(
            job, entry,
            "A cell has changed to a value that was corrected here, and is "
            "left out. To undo the correction, use --force.");
    }
    entry->has_left_out |= edits->has_conflict || edits->has_late_cell;
}

/* Whether the row has the corrected text, and the verdict only the old one. */
static bool rates_new_text(const struct import_job *job,
                           struct store_view *view,
                           const struct import_entry *entry)
{
    const struct workflow_check *held = &job->held;
    const struct assay_id *on =
        assay_record_about(&held->row.record, ASSAY_REL_ON);
    struct assay_claim rated;
    struct store_row row;

    return held->check.is_verdict && entry->check.is_verdict &&
           (entry->hand_edits == NULL || !entry->hand_edits->has_old_claim) &&
           assay_bytes_equal(entry->check.texts[FMT_CHECK_CLAIM],
                             held->claim.text) &&
           store_view_by_id(view, on, &row) == ASSAY_OK &&
           assay_claim_read(row.record.body, &rated, NULL) == ASSAY_OK &&
           !assay_same_words(rated.text, held->claim.text);
}

void import_compare_keep_out(struct import_entry *entry)
{
    import_entry_decide(
        entry, IMPORT_ROW_STATUS_KEPT_OUT,
        "The check was withdrawn, erased or corrected here, so this "
        "version stays out. To import it anyway, with any words that "
        "were blacked out, add --force.");
}

bool import_compare_is_replaced(struct import_job *job, struct store_view *view,
                                const struct import_entry *entry)
{
    const struct import_change none = {.contents = 0};

    return age_of(job, view, entry, &none) == AGE_REPLACED;
}

void import_compare_replace(struct import_job *job, struct import_entry *entry,
                            const struct import_known *known,
                            struct import_change change)
{
    entry->status = IMPORT_ROW_STATUS_CHANGED;
    entry->known = known;
    entry->claim = job->held.claim_id;
    entry->keeps_claim = !change.of_claim && !change.adds_detail;
    entry->keeps_words = !change.of_words;
    entry->keeps_finding = !change.of_finding;
    entry->has_other_speaker = change.of_speaker;
    entry->rewrites = change.replaces && !job->held.item.is_waiting;
    import_rewrites_keep_earlier(job, entry);
}

void import_compare(struct import_job *job, struct store_view *view,
                    struct import_entry *entry,
                    const struct import_known *known, bool is_strict)
{
    const struct import_change change =
        import_change_of(job, view, entry, is_strict);
    const bool is_stale = import_reasons_have_stale_headline(job, entry);
    const bool is_unrated =
        known->is_reworded && rates_new_text(job, view, entry);
    const bool is_same = !change.of_claim && !change.of_finding;

    if (is_same && !is_unrated) {
        decide_unchanged(entry, &change);
    } else if (is_same && job->held.item.review.is_open) {
        import_entry_decide(
            entry, IMPORT_ROW_STATUS_KEPT_OUT,
            "The verdict is under review. To keep it for the new text, "
            "end the review first.");
    } else if (known->is_verdict && !entry->check.is_verdict) {
        import_entry_decide(
            entry, IMPORT_ROW_STATUS_KEPT_OUT,
            "The check differs from your desk's verdict here. To change "
            "the verdict, add --own.");
    } else if (stop_at_obstacle(entry) ||
               (!is_strict &&
                stop_old_row(entry, age_of(job, view, entry, &change)))) {
        return;
    } else if (is_stale && !job->is_forced) {
        import_entry_refuse(
            entry, "The rating and the rationale are new, but assay-headline "
                   "is the old one. Change or empty that cell. If the headline "
                   "still holds, use --force.");
        return;
    } else if (import_known_read(job, view, known)) {
        import_compare_replace(job, entry, known, change);
        note_conflict(job, entry);
    }
    import_change_merge(job, entry);
}
