/* SPDX-License-Identifier: Apache-2.0 */
#include "duplicate_rows.h"

#include "fields.h"
#include "identity.h"

static int compare_texts(struct assay_bytes a, struct assay_bytes b)
{
    const size_t len = a.len < b.len ? a.len : b.len;
    const int order = len > 0 ? memcmp(a.data, b.data, len) : 0;

    return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

static int compare_days(const struct fmt_check *a, const struct fmt_check *b)
{
    return compare_texts(a->texts[FMT_CHECK_PUBLISHED],
                         b->texts[FMT_CHECK_PUBLISHED]);
}

static size_t size_of(const struct fmt_check *check)
{
    size_t size =
        check->source_count + check->topics.count + check->appearances.count;

    for (size_t i = 0; i < FMT_CHECK_TEXT_COUNT; i++) {
        size += check->texts[i].len;
    }
    return size;
}

static bool is_better(const struct fmt_check *a, const struct fmt_check *b)
{
    int order = compare_days(a, b);

    if (order == 0) {
        order = (size_of(a) > size_of(b)) - (size_of(a) < size_of(b));
    }
    for (size_t i = 0; order == 0 && i < FMT_CHECK_TEXT_COUNT; i++) {
        order = compare_texts(a->texts[i], b->texts[i]);
    }
    return order > 0;
}

static void refuse(struct import_job *job, struct import_entry *entry,
                   const struct import_entry *other)
{
    import_entry_refuse(
        entry,
        fmt_table_say(&job->table,
                      "The same check has another rating in %s, with the same "
                      "address, claim and date. Remove the wrong one.",
                      fmt_table_place(&job->table, other->row)));
}

static bool has_other(struct import_job *job, const struct fmt_check *check,
                      const struct fmt_check *kept, enum fmt_check_text field)
{
    return check->texts[field].len > 0 &&
           !import_identity_same_text(job, check->texts[field],
                                      kept->texts[field]);
}

static void note_loss(struct import_job *job, struct import_entry *entry,
                      const struct import_entry *best)
{
    const struct fmt_check *check = &entry->check;
    const char *lost = NULL;

    if (has_other(job, check, &best->check, FMT_CHECK_SPEAKER)) {
        lost = "speaker";
    } else if (has_other(job, check, &best->check, FMT_CHECK_SAID)) {
        lost = "date of the claim";
    } else if (import_list_has_more(&check->appearances,
                                    &best->check.appearances, true)) {
        lost = "appearance";
    } else {
        return;
    }
    entry->remark = fmt_table_say(
        &job->table,
        "Its %s is left out, since %s is the same check. Join the two rows, "
        "or give one a #place at the end of its address.",
        lost, fmt_table_place(&job->table, best->row));
}

static void settle(struct import_job *job, struct import_entry *entry,
                   struct import_entry *best)
{
    entry->status = IMPORT_ROW_STATUS_REPEATED;
    entry->remark = NULL;
    if (entry->check.rating == best->check.rating) {
        note_loss(job, entry, best);
        return;
    }
    if (compare_days(&entry->check, &best->check) == 0) {
        refuse(job, entry, best);
        refuse(job, best, entry);
    } else {
        entry->remark = fmt_table_say(&job->table,
                                      "The same check has a later date and "
                                      "another rating in %s, which counts.",
                                      fmt_table_place(&job->table, best->row));
    }
}

static struct import_slot *slot_of(struct import_job *job,
                                   const struct import_entry *entry)
{
    return entry->status == IMPORT_ROW_STATUS_NEW
               ? import_job_slot(job, &entry->keys[IMPORT_KEY_CHECK])
               : NULL;
}

void import_duplicates_settle(struct import_job *job)
{
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];
        struct import_slot *slot = slot_of(job, entry);

        if (slot != NULL && (slot->row == NULL ||
                             is_better(&entry->check, &slot->row->check))) {
            slot->row = entry;
        }
    }
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];
        struct import_slot *slot = slot_of(job, entry);

        if (slot != NULL && slot->row != entry) {
            settle(job, entry, slot->row);
        }
    }
}
