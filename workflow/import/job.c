/* SPDX-License-Identifier: Apache-2.0 */
#include "job.h"

#include <stdlib.h>

struct import_job *import_job_new(void)
{
    struct import_job *job = calloc(1, sizeof(*job));

    if (job != NULL) {
        fmt_table_init(&job->table);
        fmt_map_init(&job->map);
    }
    return job;
}

void import_job_free(struct import_job *job)
{
    if (job == NULL) {
        return;
    }
    import_job_reset(job);
    workflow_check_clear(&job->held);
    fmt_folded_clear(&job->folded);
    fmt_map_clear(&job->map);
    fmt_table_clear(&job->table);
    free(job);
}

void import_job_reset(struct import_job *job)
{
    while (job->slots != NULL) {
        (void)assay_id_table_pop(&job->slots);
    }
    store_lsn_set_clear(&job->undone);
    assay_buffer_clear(&job->blacked_out);
    assay_buffer_clear(&job->imports);
    store_visibility_clear(&job->room);
    memset(job->counts, 0, sizeof(job->counts));
    memset(job->questions, 0, sizeof(job->questions));
    fmt_table_drop(&job->table, job->withdrawal_count);
    job->withdrawal_count = 0;
    job->spare_count = 0;
    job->entries = NULL;
    job->checks = NULL;
    job->question_count = 0;
    job->verdict_count = 0;
    job->corrects_public = false;
}

bool import_job_goes_on(struct import_job *job)
{
    fmt_table_fail(&job->table, store_watch_tell(job->watch, job->done_count,
                                                 job->table.row_count));
    return job->table.err == ASSAY_OK;
}

struct import_slot *import_job_slot(struct import_job *job,
                                    const struct assay_id *key)
{
    struct import_slot *slot =
        (struct import_slot *)assay_id_table_find(job->slots, key);

    if (slot != NULL) {
        return slot;
    }
    slot = fmt_table_alloc(&job->table, 1, sizeof(*slot));
    if (slot != NULL) {
        slot->entry.id = *key;
        fmt_table_fail(&job->table,
                       assay_id_table_add(&job->slots, &slot->entry));
    }
    return slot;
}

bool import_entry_is_written(const struct import_entry *entry)
{
    return entry->status == IMPORT_ROW_STATUS_NEW ||
           entry->status == IMPORT_ROW_STATUS_CHANGED;
}

bool import_entry_is_minor(const struct import_entry *entry)
{
    return entry->status == IMPORT_ROW_STATUS_CHANGED && entry->keeps_words &&
           !entry->keeps_claim && entry->keeps_finding &&
           entry->known->is_verdict && !entry->known->is_reworded &&
           entry->difference.losses == NULL;
}

bool import_entry_is(const struct import_entry *entry,
                     enum import_difference_kind kind)
{
    return entry->difference.kind == kind;
}

const char *import_entry_difference(const struct import_job *job,
                                    const struct import_entry *entry)
{
    static const char *const names[] = {"new",     "moved",     "corrected",
                                        "removed", "withdrawn", "restored"};
    const enum import_difference_kind kind = entry->difference.kind;

    if (!job->is_site && kind < IMPORT_DIFFERENCE_REMOVED) {
        return NULL;
    }
    return kind == IMPORT_DIFFERENCE_NEW && entry->earlier != NULL
               ? names[IMPORT_DIFFERENCE_CORRECTED]
               : names[kind];
}

const char *import_entry_place(struct import_job *job,
                               const struct import_entry *entry)
{
    return job->is_site && entry->hides_page
               ? IMPORT_HIDDEN_PAGE
               : fmt_table_place(&job->table, entry->row);
}

struct import_entry *import_entry_split(struct import_job *job,
                                        struct import_entry *entry)
{
    struct import_entry *part = fmt_table_alloc(&job->table, 1, sizeof(*part));

    if (part != NULL) {
        *part = *entry;
        part->questions = NULL;
        part->status = IMPORT_ROW_STATUS_CHANGED;
        entry->next_part = part;
    }
    return part;
}

bool import_entry_defers(const struct import_entry *entry)
{
    const struct import_entry *part = entry->next_part;

    while (part != NULL && part->status != IMPORT_ROW_STATUS_WAITING &&
           part->status != IMPORT_ROW_STATUS_REFUSED) {
        part = part->next_part;
    }
    return part != NULL;
}

bool import_job_has_found(struct import_job *job, enum assay_err err)
{
    fmt_table_fail(&job->table, assay_allow_not_found(err));
    return err == ASSAY_OK;
}

size_t import_job_count(const struct import_job *job,
                        enum import_difference_kind kind)
{
    size_t count = 0;

    for (size_t i = 0; i < job->table.row_count; i++) {
        count += import_entry_is_written(&job->entries[i]) &&
                 import_entry_is(&job->entries[i], kind);
    }
    return count;
}

struct assay_bytes import_job_keep(struct import_job *job,
                                   struct assay_bytes text)
{
    return text.len > 0 ? assay_bytes_of(fmt_table_keep(&job->table, text))
                        : ASSAY_BYTES_NONE;
}

void import_entry_decide(struct import_entry *entry,
                         enum import_row_status status, const char *remark)
{
    entry->status = status;
    entry->remark = remark;
}

void import_entry_note(struct import_entry *entry, const char *remark)
{
    if (entry->remark == NULL) {
        entry->remark = remark;
    }
}

void import_entry_add_remark(struct import_job *job, struct import_entry *entry,
                             const char *remark)
{
    entry->remark =
        entry->remark == NULL
            ? remark
            : fmt_table_say(&job->table, "%s %s", entry->remark, remark);
}

void import_entry_refuse(struct import_entry *entry, const char *reason)
{
    if (entry->status != IMPORT_ROW_STATUS_REFUSED) {
        entry->status = IMPORT_ROW_STATUS_REFUSED;
        entry->remark = reason;
    }
}
