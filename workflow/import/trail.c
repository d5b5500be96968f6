/* SPDX-License-Identifier: Apache-2.0 */
#include "trail.h"

#include "erasure_marks.h"
#include "identity.h"

/* For IMPORT_KEY_CHECK, it is that of all that the row says. */
static struct assay_id trail_key(const struct import_job *job,
                                 const struct import_entry *entry,
                                 enum import_key shared)
{
    struct assay_id key = entry->keys[shared];

    if (shared == IMPORT_KEY_CHECK) {
        import_identity_of_entry(entry, key.hash);
    }
    return import_identity_of_trail(&job->team, &key);
}

bool import_trail_has(struct import_job *job, const struct import_entry *entry,
                      enum import_key shared)
{
    const struct assay_id key = trail_key(job, entry, shared);
    struct store_mark_value mark;

    return import_job_has_found(
        job, store_import_find_mark(job->room.view, &key, &mark));
}

void import_trail_tell_once(struct import_job *job, struct import_entry *entry)
{
    if (entry->has_left_out && entry->known == NULL) {
        entry->has_left_out = !import_trail_has(job, entry, IMPORT_KEY_CHECK);
        entry->trail |= 1U << IMPORT_KEY_CHECK;
    }
}

void import_trail_mark(struct import_job *job, const struct import_entry *entry,
                       const struct import_marker *marker)
{
    const bool has_address =
        fmt_table_cell(&job->table, entry->row, FMT_FIELD_URL)[0] != '\0';
    const unsigned keys =
        entry->trail & ~(has_address ? 0 : 1U << IMPORT_KEY_ADDRESS);

    for (enum import_key shared = 0; shared < IMPORT_KEY_COUNT; shared++) {
        if ((keys & 1U << shared) != 0 &&
            !import_trail_has(job, entry, shared)) {
            const struct assay_id key = trail_key(job, entry, shared);

            marker->mark(marker->context, &key, &job->team);
        }
    }
}
