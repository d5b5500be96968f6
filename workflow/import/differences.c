/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A title, reasons, a topic or the claim's date that the page no longer has is
 * removed from the check. A new title alone replaces only the headline, unless
 * the check was given another rating by hand and lost the title. A correction
 * or move doesn't wait for the answer about a removal. Without a note, no cause
 * is stated. An article that was gone and comes back unchanged gets its check
 * again, and readers see no correction.
 */
#include "differences.h"

#include "../signed_article.h"
#include "articles.h"
#include "cells.h"
#include "compare.h"
#include "identity.h"
#include "known_checks.h"
#include "losses.h"
#include "page_edits.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "rewrites.h"
#include "signed_pages.h"
#include "withdrawals.h"

/* Leaves a verdict room for the longest rationale. */
#define NOTE_MAX 4000

/* Whether a check from a sheet has only moved, as far as anyone can tell. */
static bool is_moved_without_copy(struct import_job *job,
                                  const struct import_entry *entry)
{
    const struct import_signed *pair = entry->difference->pair;

    return !pair->has_copy && pair->page != NULL &&
           pair->page->absence != NULL &&
           entry->check.rating == job->held.check.rating &&
           assay_id_equal(&pair->wording, &entry->keys[IMPORT_KEY_WORDING]);
}

/* Whether the map adds nothing to the check of an article without markup. */
static bool is_typed_already(struct import_job *job,
                             const struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;

    return entry->check.rating == held->rating &&
           import_identity_same_text(job, entry->check.texts[FMT_CHECK_CLAIM],
                                     held->texts[FMT_CHECK_CLAIM]);
}

/* Whether any version of the check in job->held has this note. */
static bool was_noted(struct import_job *job, struct assay_bytes note)
{
    const struct assay_record *last = &job->held.row.record;
    struct assay_verdict body;
    struct store_row row;
    size_t index = 0;
    bool has_version = assay_verdict_read(last->body, &body, NULL) == ASSAY_OK;

    while (has_version && !assay_bytes_equal(body.change.what, note)) {
        has_version = workflow_article_next_version(job->room.view, last,
                                                    &index, &row, &body);
    }
    return has_version;
}

/* Some desks write each note after the last, in one text. */
static struct assay_bytes without_old_notes(struct assay_bytes line,
                                            const char *old_notes)
{
    struct assay_bytes rest = assay_bytes_of(old_notes);
    size_t len = 0;

    while (rest.len > 0) {
        const struct assay_bytes old = assay_ascii_line(&rest);

        if (old.len > len &&
            assay_bytes_equal(assay_ascii_slice(line, 0, old.len), old) &&
            (line.len == old.len ||
             (line.data[old.len] == ' ' && old.data[old.len - 1] == '.'))) {
            len = old.len;
        }
    }
    return assay_ascii_trim(assay_ascii_slice(line, len, line.len));
}

static struct assay_bytes as_note(struct import_job *job,
                                  struct assay_bytes text)
{
    text = import_cells_shorten(&job->table, text, NOTE_MAX);
    return text.len > 0 && assay_text_check(text, NULL) == ASSAY_OK
               ? import_job_keep(job, text)
               : ASSAY_BYTES_NONE;
}

static struct assay_bytes new_notes(struct import_job *job, const char *lines,
                                    const struct import_entry *review)
{
    struct assay_bytes rest = assay_bytes_of(lines);
    struct assay_buffer notes = {0};

    while (rest.len > 0 && notes.len < NOTE_MAX) {
        const struct assay_bytes line =
            without_old_notes(assay_ascii_line(&rest),
                              review != NULL ? review->row->corrections : "");

        if (line.len > 0) {
            assay_buffer_add(&notes, assay_bytes_of(notes.len > 0 ? "\n" : ""));
            assay_buffer_add(&notes, line);
        }
    }
    fmt_table_fail(&job->table, assay_buffer_err(&notes));
    const struct assay_bytes note = as_note(job, assay_buffer_bytes(&notes));
    assay_buffer_clear(&notes);
    return note;
}

/* A line stays in the map, but explains only one correction. Readers have not
 * yet had the note of a draft that is replaced. */
static void choose_note(struct import_job *job,
                        const struct import_entry *entry,
                        struct assay_bytes of_markup)
{
    struct import_difference *difference = entry->difference;
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    const char *update = fmt_map_said(&job->map, "update", url);
    const char *line =
        update != NULL ? update : fmt_map_said(&job->map, "note", url);
    const struct assay_bytes typed = as_note(job, assay_bytes_of(line));
    struct assay_verdict draft;

    if (typed.len > 0 &&
        (assay_bytes_equal(typed, of_markup) || !was_noted(job, typed))) {
        difference->note = typed;
        difference->is_update = update != NULL;
    } else if (of_markup.len == 0 && job->held.item.is_waiting &&
               assay_verdict_read(job->held.row.record.body, &draft, NULL) ==
                   ASSAY_OK) {
        difference->note = import_job_keep(job, draft.change.what);
        difference->is_update = draft.change.cause == ASSAY_CAUSE_NEW_FACTS;
    } else {
        difference->note = of_markup;
        difference->is_update =
            of_markup.len > 0 &&
            new_notes(job, entry->row->error_notes, difference->pair->review)
                    .len == 0;
    }
}

/* Compares all but the address. */
static void compare(struct import_job *job, struct store_view *view,
                    struct import_entry *entry,
                    const struct import_known *known)
{
    const struct import_signed *pair = entry->difference->pair;
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    const struct assay_bytes held = job->held.check.texts[FMT_CHECK_URL];

    if (held.len > 0 && url.len > 0 && !fmt_url_is_same(url, held)) {
        entry->difference->earlier_url = import_job_keep(job, held);
    }
    /* A correction by hand need not repeat the address. */
    if (held.len > 0 || pair->has_copy) {
        entry->check.texts[FMT_CHECK_URL] = ASSAY_BYTES_NONE;
    }
    import_compare(job, view, entry, known,
                   job->is_forced ||
                       ((pair->review != NULL || entry->edited_fields != 0) &&
                        !pair->is_revived));
    entry->check.texts[FMT_CHECK_URL] = url;
}

/* IMPORT_DIFFERENCE_NEW if there is no difference. */
static enum import_difference_kind kind_of(const struct import_entry *entry,
                                           bool has_new_note)
{
    const struct import_difference *difference = entry->difference;

    if (difference->pair->state == IMPORT_SIGNED_GONE) {
        return IMPORT_DIFFERENCE_RESTORED;
    }
    if (difference->losses != NULL && entry->is_unrelated) {
        return IMPORT_DIFFERENCE_REMOVED;
    }
    if (entry->status == IMPORT_ROW_STATUS_CHANGED || has_new_note) {
        return IMPORT_DIFFERENCE_CORRECTED;
    }
    if (difference->earlier_url.len > 0) {
        return IMPORT_DIFFERENCE_MOVED;
    }
    return difference->losses != NULL ? IMPORT_DIFFERENCE_REMOVED
                                      : IMPORT_DIFFERENCE_NEW;
}

/* A move signs no new words, so it can only leave a doubt about the address. */
static void drop_doubts_about_words(struct import_entry *entry)
{
    struct import_asked **link = &entry->questions;

    while (*link != NULL) {
        const enum import_doubt doubt = (*link)->question->doubt;

        if (doubt == IMPORT_DOUBT_ADDRESS || doubt == IMPORT_DOUBT_SITES) {
            link = &(*link)->next_of_entry;
        } else {
            *link = (*link)->next_of_entry;
        }
    }
}

/* Makes a correction or a move remove what the page has lost, too. */
static void add_removal(struct import_job *job, struct import_entry *entry)
{
    if (import_entry_is(entry, IMPORT_DIFFERENCE_MOVED) &&
        import_known_read(job, job->room.view, entry->known)) {
        import_rewrites_keep_earlier(job, entry);
        choose_note(job, entry, ASSAY_BYTES_NONE);
    }
    entry->difference->kind = IMPORT_DIFFERENCE_REMOVED;
    import_losses_apply(job, entry);
}

/* Moves a row's losses to a proposal of their own. NULL if memory ran out. */
static struct import_entry *split_removal(struct import_job *job,
                                          struct import_entry *entry)
{
    struct import_entry *removal =
        fmt_table_alloc(&job->table, 1, sizeof(*removal));
    struct import_difference *difference =
        fmt_table_alloc(&job->table, 1, sizeof(*difference));

    if (removal == NULL || difference == NULL) {
        return NULL;
    }
    *difference = *entry->difference;
    *removal = *entry;
    removal->difference = difference;
    removal->questions = NULL;
    add_removal(job, removal);
    entry->difference->losses = NULL;
    entry->difference->removal = removal;
    return removal;
}

/* An accepted removal is signed in one version with the rest of its row. */
static void settle_removal(struct import_job *job, struct import_entry *entry)
{
    struct import_entry *removal = entry->difference->removal;

    import_questions_hold(removal);
    import_withdrawals_check_role(job, job->room.view, removal);
    if (import_entry_is_written(removal)) {
        struct import_asked *questions = entry->questions;

        *entry = *removal;
        entry->questions = questions;
    } else if (removal->status == IMPORT_ROW_STATUS_REFUSED) {
        import_entry_add_remark(job, entry, removal->remark);
    }
    job->counts[IMPORT_ROW_STATUS_WAITING] +=
        import_entry_defers_removal(entry);
}

static void ask_removed(struct import_job *job)
{
    const size_t count = job->table.row_count;
    struct import_group group = import_group_for(job);
    uint32_t *codes = fmt_table_alloc(&job->table, count, sizeof(*codes));

    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        struct import_entry *entry = &job->entries[i];

        if (import_entry_is_written(entry) &&
            entry->difference->losses != NULL &&
            !import_entry_is(entry, IMPORT_DIFFERENCE_RESTORED)) {
            codes[group.count] = import_losses_code(entry);
            group.entries[group.count++] =
                import_entry_is(entry, IMPORT_DIFFERENCE_REMOVED)
                    ? entry
                    : split_removal(job, entry);
        }
    }
    group.codes = codes;
    if (!job->is_forced && import_job_goes_on(job)) {
        (void)import_group_ask(job, IMPORT_DOUBT_REMOVED, &group);
    }
    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        if (job->entries[i].difference->removal != NULL) {
            settle_removal(job, &job->entries[i]);
        }
    }
}

/* Without markup, a notice that the page is not found looks like a new title.
 */
static uint64_t find_retitled(struct import_job *job,
                              const struct import_entry *entry)
{
    const bool is_doubtful =
        !job->is_forced && entry->row->is_bare &&
        import_entry_is(entry, IMPORT_DIFFERENCE_CORRECTED) &&
        import_entry_has_edited(entry, FMT_FIELD_TITLE);

    return is_doubtful ? entry->known->lsn : 0;
}

static uint64_t find_withdrawn(struct import_job *job,
                               const struct import_entry *entry)
{
    (void)job;
    return import_entry_is(entry, IMPORT_DIFFERENCE_RESTORED)
               ? entry->difference->pair->known->lsn
               : 0;
}

/* Asks about each row for which find gives the LSN of a verdict. */
static void ask_about(struct import_job *job, enum import_doubt doubt,
                      uint64_t (*find)(struct import_job *job,
                                       const struct import_entry *entry))
{
    const size_t count = job->table.row_count;
    struct import_group group = import_group_for(job);

    group.codes = fmt_table_alloc(&job->table, count, sizeof(uint32_t));
    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        struct import_entry *entry = &job->entries[i];
        const uint64_t lsn =
            import_entry_is_written(entry) ? find(job, entry) : 0;

        if (lsn != 0) {
            group.codes[group.count] =
                import_signed_code(job, lsn) ^ import_losses_code(entry);
            group.entries[group.count++] = entry;
        }
    }
    (void)import_group_ask(job, doubt, &group);
}

const char *import_difference_name(const struct import_entry *entry)
{
    static const char *const names[] = {"new",     "moved",     "corrected",
                                        "removed", "withdrawn", "restored"};

    if (entry->difference == NULL) {
        return NULL;
    }
    return import_entry_is(entry, IMPORT_DIFFERENCE_NEW) &&
                   entry->earlier != NULL
               ? names[IMPORT_DIFFERENCE_CORRECTED]
               : names[entry->difference->kind];
}

void import_difference_keep_edits(struct import_job *job,
                                  struct import_entry *entry)
{
    struct import_signed *pair = entry->difference->pair;
    const struct import_entry *copy = entry->row->is_bare
                                          ? import_signed_bare(job, pair)
                                          : import_signed_review(job, pair);

    if (import_article_is_blank(entry) || is_moved_without_copy(job, entry)) {
        import_page_edits_take(job, entry, copy);
        import_page_edits_take_lists(job, entry, copy);
        drop_doubts_about_words(entry);
    } else if (copy != NULL &&
               (!entry->row->is_bare || is_typed_already(job, entry))) {
        import_page_edits_take(job, entry, copy);
    }
    import_identity_keys(job, &entry->check, entry->keys);
}

void import_difference_find(struct import_job *job, struct store_view *view,
                            struct import_entry *entry,
                            const struct import_known *known)
{
    struct import_difference *difference = entry->difference;
    const struct import_entry *review =
        entry->row->is_bare ? NULL : difference->pair->review;
    const struct assay_bytes note =
        new_notes(job, entry->row->corrections, review);

    if (!import_known_read(job, view, known)) {
        return;
    }
    if (review != NULL) {
        import_losses_find(job, entry, review);
        import_page_edits_take_lists(job, entry, review);
    }
    compare(job, view, entry, known);
    if (entry->status != IMPORT_ROW_STATUS_HERE &&
        entry->status != IMPORT_ROW_STATUS_CHANGED) {
        return;
    }
    difference->kind =
        kind_of(entry, review != NULL && note.len > 0 && !was_noted(job, note));
    if (entry->status == IMPORT_ROW_STATUS_HERE &&
        difference->kind != IMPORT_DIFFERENCE_NEW) {
        entry->remark = NULL;
        import_compare_replace(job, entry, known,
                               (struct import_change){.of_claim = false});
        import_change_merge(job, entry);
    }
    if (difference->kind == IMPORT_DIFFERENCE_REMOVED ||
        difference->kind == IMPORT_DIFFERENCE_RESTORED) {
        import_losses_apply(job, entry);
    }
    import_identity_keys(job, &entry->check, entry->keys);
    /* The other kinds have questions of their own. */
    entry->rewrites &= difference->kind == IMPORT_DIFFERENCE_CORRECTED;
    if (difference->kind == IMPORT_DIFFERENCE_MOVED) {
        entry->earlier = NULL;
        entry->check.source_count = 0;
        drop_doubts_about_words(entry);
        return;
    }
    choose_note(job, entry, note);
    if (difference->kind == IMPORT_DIFFERENCE_RESTORED) {
        entry->status = IMPORT_ROW_STATUS_NEW;
        entry->earlier = NULL;
    }
}

void import_differences_doubt(struct import_job *job)
{
    if (job->is_site) {
        ask_about(job, IMPORT_DOUBT_UNDONE, import_pages_find_undone);
        ask_about(job, IMPORT_DOUBT_RETITLED, find_retitled);
        ask_removed(job);
        ask_about(job, IMPORT_DOUBT_RESTORED, find_withdrawn);
    }
}
