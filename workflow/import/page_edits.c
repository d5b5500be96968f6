/* SPDX-License-Identifier: Apache-2.0 */
#include "page_edits.h"

#include "cells.h"
#include "change.h"
#include "reasons.h"

#define BIT(field) (1U << FMT_FIELD_##field)

/* A rating and its reasons belong together, and to their claim. */
#define FINDING (BIT(CLAIM) | BIT(WORD) | BIT(RATING) | BIT(RATIONALE))

_Static_assert(FMT_FIELD_COUNT <= 32, "each field has a bit");

static unsigned find_edited(const struct fmt_table *table,
                            const struct fmt_row *now,
                            const struct fmt_row *before)
{
    unsigned fields = 0;

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        if (strcmp(fmt_table_cell_or_page(table, now, field),
                   fmt_table_cell_or_page(table, before, field)) != 0) {
            fields |= 1U << field;
        }
    }
    return fields;
}

static void keep_text(struct import_job *job, struct import_entry *entry,
                      enum fmt_check_text text)
{
    entry->check.texts[text] =
        import_job_keep(job, job->held.check.texts[text]);
}

/* A date or a language may come from the page around the markup. */
static void take_text(struct import_job *job, struct import_entry *entry,
                      enum fmt_field field)
{
    const enum fmt_check_text text = fmt_columns[field].text;
    struct import_entry filled = *entry;

    if (fmt_table_cell_or_page(&job->table, entry->row, field)[0] != '\0') {
        import_cells_fill_from_page(job, &filled);
        entry->check.texts[text] = filled.check.texts[text];
    }
}

static void take_singles(struct import_job *job, struct import_entry *entry,
                         bool keeps_rest)
{
    static const enum fmt_field singles[] = {
        FMT_FIELD_CLAIM, FMT_FIELD_SPEAKER, FMT_FIELD_SAID, FMT_FIELD_PUBLISHED,
        FMT_FIELD_LANG};

    for (size_t i = 0; i < sizeof(singles) / sizeof(singles[0]); i++) {
        const enum fmt_field field = singles[i];

        if (import_entry_has_edited(entry, field)) {
            take_text(job, entry, field);
        } else if (keeps_rest &&
                   !(field == FMT_FIELD_SPEAKER && entry->has_no_speaker)) {
            keep_text(job, entry, fmt_columns[field].text);
        }
    }
    /* The claim's language may be read from the review's, and from its text. */
    if (keeps_rest && (entry->edited_fields &
                       (BIT(CLAIM_LANG) | BIT(LANG) | BIT(CLAIM))) == 0) {
        keep_text(job, entry, FMT_CHECK_CLAIM_LANG);
    }
}

/* If somebody has given the check another rating and has taken the title out,
 * a new title would speak for the old rating again. */
static bool takes_title(struct import_job *job,
                        const struct import_entry *entry,
                        const struct import_entry *copy)
{
    const enum assay_rating rating = import_reasons_rating(job, entry);

    return copy != NULL && import_entry_has_edited(entry, FMT_FIELD_TITLE) &&
           (rating == 0 || rating == job->held.check.rating ||
            import_reasons_have_title(job, copy->title));
}

static void keep_rating(struct import_job *job, struct import_entry *entry)
{
    keep_text(job, entry, FMT_CHECK_WORD);
    entry->check.rating = job->held.check.rating;
    entry->is_rating_given = true;
}

static void keep_reasons(struct import_job *job, struct import_entry *entry,
                         const struct import_entry *copy)
{
    if (takes_title(job, entry, copy)) {
        import_reasons_retitle(job, entry, copy->title);
    } else {
        entry->edited_fields &= ~BIT(TITLE);
        entry->check.texts[FMT_CHECK_RATIONALE] = ASSAY_BYTES_NONE;
        entry->title = ASSAY_BYTES_NONE;
        entry->body = ASSAY_BYTES_NONE;
    }
}

static bool has_topic(const struct fmt_check_texts *topics,
                      struct assay_bytes topic)
{
    return !import_change_has_more(&(struct fmt_check_texts){&topic, 1}, topics,
                                   false);
}

/* Topics that were added by hand stay beside the page's. */
static void join_topics(struct import_job *job, struct import_entry *entry,
                        const struct import_entry *copy)
{
    const struct fmt_check_texts *held = &job->held.check.topics;
    const struct fmt_check_texts *now = &entry->check.topics;
    struct fmt_check_texts all = {fmt_table_alloc(&job->table,
                                                  now->count + held->count + 1,
                                                  sizeof(*all.items)),
                                  0};

    for (size_t i = 0; all.items != NULL && i < now->count; i++) {
        all.items[all.count++] = now->items[i];
    }
    for (size_t i = 0;
         all.items != NULL && i < held->count && all.count < ASSAY_LIST_MAX;
         i++) {
        if (!has_topic(&copy->check.topics, held->items[i]) &&
            !has_topic(now, held->items[i])) {
            all.items[all.count++] = import_job_keep(job, held->items[i]);
        }
    }
    entry->check.topics = all;
}

void import_page_edits_take(struct import_job *job, struct import_entry *entry,
                            const struct import_entry *copy)
{
    /* Force takes a review as it is, if Assay can read its rating. */
    const bool keeps_rest = !job->is_forced || copy == NULL ||
                            entry->row->is_bare || entry->check.rating == 0;

    entry->edited_fields =
        copy != NULL ? find_edited(&job->table, entry->row, copy->row) : 0;
    take_singles(job, entry, keeps_rest);
    if (keeps_rest && (entry->edited_fields & FINDING) == 0) {
        keep_reasons(job, entry, copy);
        keep_rating(job, entry);
    } else if (entry->row->is_bare) {
        keep_rating(job, entry); /* The page states none. */
    }
}

void import_page_edits_take_lists(struct import_job *job,
                                  struct import_entry *entry,
                                  const struct import_entry *copy)
{
    if (copy != NULL && import_entry_has_edited(entry, FMT_FIELD_TOPICS)) {
        join_topics(job, entry, copy);
    } else {
        entry->check.topics.count = 0;
    }
    if (!import_entry_has_edited(entry, FMT_FIELD_SOURCES)) {
        entry->check.source_count = 0;
    }
    if (!import_entry_has_edited(entry, FMT_FIELD_APPEARANCES) &&
        !entry->is_unrelated) {
        entry->check.appearances.count = 0;
    }
}
