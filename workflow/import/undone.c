/* SPDX-License-Identifier: Apache-2.0 */
#include "undone.h"

#include "identity.h"

struct import_undone {
    struct import_undone *next;
    uint64_t lsn;
    struct assay_bytes word;
    enum assay_rating rating;
};

void import_undone_add(struct import_job *job)
{
    const struct workflow_check *held = &job->held;
    struct assay_id keys[IMPORT_KEY_COUNT];

    import_identity_keys(job, &held->check, keys);
    struct import_slot *slot = import_job_slot(job, &keys[IMPORT_KEY_WORDING]);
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

uint64_t import_undone_find(struct import_job *job,
                            const struct import_entry *entry)
{
    const struct import_slot *slot = (struct import_slot *)assay_id_table_find(
        job->slots, &entry->keys[IMPORT_KEY_WORDING]);
    const uint64_t current = entry->known != NULL ? entry->known->lsn : 0;
    const struct import_undone *undone = slot != NULL ? slot->undone : NULL;
    const bool is_reworded = entry->known != NULL &&
                             !assay_id_equal(&entry->known->wording,
                                             &entry->keys[IMPORT_KEY_WORDING]);

    for (; undone != NULL && undone->lsn > current; undone = undone->next) {
        if (is_reworded || undone->rating == entry->check.rating ||
            assay_bytes_equal(undone->word,
                              entry->check.texts[FMT_CHECK_WORD])) {
            return undone->lsn;
        }
    }
    return 0;
}
