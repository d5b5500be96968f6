/* SPDX-License-Identifier: Apache-2.0 */
#include "repeats.h"

static int compare_texts(struct assay_bytes a, struct assay_bytes b)
{
    const size_t len = a.len < b.len ? a.len : b.len;
    const int order = len > 0 ? memcmp(a.data, b.data, len) : 0;

    return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

static int compare_days(const struct web_check *a, const struct web_check *b)
{
    return compare_texts(a->texts[WEB_CHECK_PUBLISHED],
                         b->texts[WEB_CHECK_PUBLISHED]);
}

static size_t size_of(const struct web_check *check)
{
    size_t size =
        check->source_count + check->topics.count + check->appearances.count;

    for (size_t i = 0; i < WEB_CHECK_TEXT_COUNT; i++) {
        size += check->texts[i].len;
    }
    return size;
}

static bool is_better(const struct web_check *a, const struct web_check *b)
{
    int order = compare_days(a, b);

    if (order == 0) {
        order = (size_of(a) > size_of(b)) - (size_of(a) < size_of(b));
    }
    for (size_t i = 0; order == 0 && i < WEB_CHECK_TEXT_COUNT; i++) {
        order = compare_texts(a->texts[i], b->texts[i]);
    }
    return order > 0;
}

static void refuse(struct cli_job *job, struct cli_entry *entry,
                   const struct cli_entry *other)
{
    cli_entry_refuse(
        entry,
        cli_table_say(&job->table,
                      "The same check has another rating in %s, with the same "
                      "address, claim and date. Remove the wrong one.",
                      cli_table_place(&job->table, other->row)));
}

static void settle(struct cli_job *job, struct cli_entry *entry,
                   struct cli_entry *best)
{
    entry->fate = CLI_FATE_REPEATED;
    entry->remark = NULL;
    if (entry->check.rating == best->check.rating) {
        return;
    }
    if (compare_days(&entry->check, &best->check) == 0) {
        refuse(job, entry, best);
        refuse(job, best, entry);
    } else {
        entry->remark = cli_table_say(&job->table,
                                      "The same check has a later date and "
                                      "another rating in %s, which counts.",
                                      cli_table_place(&job->table, best->row));
    }
}

static struct cli_slot *slot_of(struct cli_job *job,
                                const struct cli_entry *entry)
{
    return entry->fate == CLI_FATE_NEW
               ? cli_job_slot(job, &entry->keys[CLI_KEY_CHECK])
               : NULL;
}

void cli_repeats_settle(struct cli_job *job)
{
    for (size_t i = 0; i < job->table.row_count && cli_job_goes_on(job); i++) {
        struct cli_entry *entry = &job->entries[i];
        struct cli_slot *slot = slot_of(job, entry);

        if (slot != NULL && (slot->row == NULL ||
                             is_better(&entry->check, &slot->row->check))) {
            slot->row = entry;
        }
    }
    for (size_t i = 0; i < job->table.row_count && cli_job_goes_on(job); i++) {
        struct cli_entry *entry = &job->entries[i];
        struct cli_slot *slot = slot_of(job, entry);

        if (slot != NULL && slot->row != entry) {
            settle(job, entry, slot->row);
        }
    }
}
