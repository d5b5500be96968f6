/* SPDX-License-Identifier: Apache-2.0 */
#include "undone.h"

#include "identity.h"
#include "last_signed.h"

struct import_undone {
    struct import_undone *next;
    uint64_t lsn;
    struct assay_bytes word;
    enum assay_rating rating;
};

static void add_under(struct import_job *job, const struct assay_id *key)
{
    const struct workflow_check *held = &job->held;
    struct import_slot *slot = import_job_slot(job, key);
    struct import_undone *undone =
        fmt_table_alloc(&job->table, 1, sizeof(*undone));

    if (slot != NULL && undone != NULL) {
        *undone = (struct import_undone){
            slot->undone, held->row.lsn,
            import_job_keep(job, held->check.texts[FMT_CHECK_WORD]),
            held->check.rating};
        slot->undone = undone;
    }
}

void import_undone_add(struct import_job *job)
{
    struct assay_id keys[IMPORT_KEY_COUNT];

    import_identity_keys(job, &job->held.check, keys);
    add_under(job, &keys[IMPORT_KEY_WORDING]);
    if (!job->is_site && job->held.check.texts[FMT_CHECK_URL].len > 0) {
        add_under(job, &keys[IMPORT_KEY_ADDRESS]);
    }
}

/* An edit by hand says nothing about the row, so only a later import counts. */
static uint64_t last_signed_lsn(const struct import_entry *entry)
{
    uint64_t lsn = 0;

    for (size_t i = 0; entry->known != NULL && i < IMPORT_FIELD_BITS; i++) {
        lsn = entry->change->lsns[i] > lsn ? entry->change->lsns[i] : lsn;
    }
    return lsn;
}

static uint64_t find_under(const struct import_job *job,
                           const struct import_entry *entry,
                           enum import_key key)
{
    const struct import_slot *slot = (struct import_slot *)assay_id_table_find(
        job->slots, &entry->keys[key]);
    const uint64_t signed_lsn = last_signed_lsn(entry);
    const bool is_reworded = entry->known != NULL &&
                             !assay_id_equal(&entry->known->wording,
                                             &entry->keys[IMPORT_KEY_WORDING]);

    for (const struct import_undone *undone = slot != NULL ? slot->undone
                                                           : NULL;
         undone != NULL && undone->lsn > signed_lsn; undone = undone->next) {
        if (!job->is_site || is_reworded ||
            undone->rating == entry->check.rating ||
            assay_bytes_equal(undone->word,
                              entry->check.texts[FMT_CHECK_WORD])) {
            return undone->lsn;
        }
    }
    return 0;
}

uint64_t import_undone_find(struct import_job *job,
                            const struct import_entry *entry)
{
    if (job->is_forced && !job->is_site) {
        return 0;
    }
    const uint64_t lsn = find_under(job, entry, IMPORT_KEY_WORDING);

    return lsn != 0 ? lsn : find_under(job, entry, IMPORT_KEY_ADDRESS);
}
