/* SPDX-License-Identifier: Apache-2.0 */
#include "undone.h"

#include "identity.h"
#include "known_checks.h"
#include "last_signed.h"
#include "protocol/record/earlier.h"

/* Checks without an address share one key, and each costs a comparison. */
#define CANDIDATES_MAX 1000

struct import_undone {
    struct import_undone *next;
    uint64_t lsn;
    struct assay_bytes claim;
};

static void add_under(struct import_job *job, const struct assay_id *key)
{
    const struct workflow_check *held = &job->held;
    struct import_slot *slot = import_job_slot(job, key);
    struct import_undone *undone =
        fmt_table_alloc(&job->table, 1, sizeof(*undone));

    if (slot != NULL && undone != NULL) {
        *undone = (struct import_undone){slot->undone, held->row.lsn,
                                         held->check.texts[FMT_CHECK_CLAIM]};
        slot->undone = undone;
    }
}

void import_undone_add(struct import_job *job)
{
    struct assay_id keys[IMPORT_KEY_COUNT];

    import_identity_keys(job, &job->held.check, keys);
    add_under(job, &keys[IMPORT_KEY_WORDING]);
    add_under(job, &keys[IMPORT_KEY_ADDRESS]);
}

/* An edit by hand says nothing about the row, so only a later import counts. */
static bool has_later_import(const struct import_change *change, uint64_t lsn)
{
    bool has = false;

    for (size_t i = 0; !has && i < IMPORT_FIELD_BITS; i++) {
        has = change->lsns[i] >= lsn;
    }
    return has;
}

/* An article may have several checks. */
static bool is_version_of_known(struct import_job *job,
                                const struct import_entry *entry, uint64_t lsn)
{
    struct store_row row;

    return import_job_has_found(job,
                                store_view_by_lsn(job->room.view, lsn, &row)) &&
           (assay_names_earlier(&row.record, &entry->first) ||
            assay_names_earlier(&row.record, &entry->record));
}

/* Another file's import says nothing about this row. */
static bool would_return(struct import_job *job,
                         const struct import_entry *entry, enum import_key key,
                         const struct import_undone *undone)
{
    const struct assay_bytes *texts = entry->check.texts;
    const struct import_change *change = entry->change;

    if (key == IMPORT_KEY_ADDRESS && texts[FMT_CHECK_URL].len == 0 &&
        import_identity_likeness(job, texts[FMT_CHECK_CLAIM], undone->claim) <
            IMPORT_CLOSE) {
        return false;
    }
    if (entry->known == NULL) {
        return true;
    }
    if (key == IMPORT_KEY_ADDRESS && (change->changed & IMPORT_CLAIM) == 0 &&
        !is_version_of_known(job, entry, undone->lsn)) {
        return false;
    }
    return !has_later_import(change, undone->lsn) || !change->is_strict;
}

static uint64_t find_under(struct import_job *job,
                           const struct import_entry *entry,
                           enum import_key key)
{
    const struct import_slot *slot = (struct import_slot *)assay_id_table_find(
        job->slots, &entry->keys[key]);
    const struct import_undone *undone = slot != NULL ? slot->undone : NULL;

    for (size_t i = 0; undone != NULL && i < CANDIDATES_MAX; i++) {
        if (would_return(job, entry, key, undone)) {
            return undone->lsn;
        }
        undone = undone->next;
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
