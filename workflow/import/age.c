/* SPDX-License-Identifier: Apache-2.0 */
#include "age.h"

#include "fields.h"
#include "identity.h"
#include "known_checks.h"
#include "store/fact_check/verdicts.h"

/* These fields differ from format to format. */
#define INCIDENTAL                                                             \
    (IMPORT_LISTS | IMPORT_CLAIM_LANG | IMPORT_LANG | IMPORT_DESK)

enum author { SAME_KIND, OTHER_KIND, PERSON };

/* Who has changed one of the fields in the version after job->held. It is
 * SAME_KIND of source if nobody has, and a PERSON if there is no such version.
 */
static enum author who_changed(struct import_job *job, unsigned fields)
{
    struct workflow_check *held = &job->held;
    const struct fmt_check before = held->check;
    struct store_row next;
    uint64_t cursor = 0;

    if (store_verdicts_newer(job->room.view, &held->item, &cursor, &next) !=
        ASSAY_OK) {
        return PERSON;
    }
    held->row = next;
    if (import_known_came_alike(job, &next) ||
        workflow_check_read(job->room.view, held) != ASSAY_OK ||
        (import_fields_differing(&before, &held->check) & fields) == 0) {
        return SAME_KIND;
    }
    return import_known_is_imported(job, &next) ? OTHER_KIND : PERSON;
}

struct assay_id import_age_name(struct assay_id version,
                                const uint8_t origin[STORE_MARK_ORIGIN_SIZE])
{
    for (size_t i = 0; i < STORE_MARK_ORIGIN_SIZE; i++) {
        version.hash[i] ^= origin[i];
    }
    return version;
}

/* Whether the version in job->held was signed from the row's own source. */
static bool was_signed_from(struct import_job *job,
                            const struct import_entry *entry)
{
    const struct assay_id version =
        import_known_original(job, &job->held.row).record.id;
    const struct assay_id id =
        import_age_name(version, job->inputs[entry->row->file].origin);
    const struct assay_id key = import_identity_of_base(&id, IMPORT_AGE_MARK);
    struct store_mark_value mark;

    return import_job_has_found(
               job, store_import_find_mark(job->room.view, &key, &mark)) ||
           (entry->has_mark && assay_id_equal(&entry->mark.record, &version) &&
            import_known_has_origin(job, entry, &entry->mark));
}

/* For a row that is the version in job->held. A desk corrects its sheet or
 * website, but not a file of ClaimReview. */
static enum import_age age_of_copy(struct import_job *job,
                                   const struct import_entry *entry,
                                   const struct import_known *version,
                                   unsigned changed)
{
    const struct import_known *known = entry->known;
    const bool is_behind = was_signed_from(job, entry) ||
                           (!job->is_site && entry->row->names == NULL);

    if (known == NULL || version->lsn > known->lsn) {
        return IMPORT_AGE_REMOVED;
    }
    const bool has_import_after =
        known->is_verdict ? who_changed(job, changed) != PERSON
                          : import_known_read(job, known) &&
                                import_known_is_imported(job, &job->held.row);

    if (!has_import_after) {
        return IMPORT_AGE_REMOVED;
    }
    return is_behind ? IMPORT_AGE_BEHIND : IMPORT_AGE_MIXED;
}

enum import_age import_age_of(struct import_job *job,
                              const struct import_entry *entry,
                              unsigned changed)
{
    const unsigned stated = import_fields_stated(entry) & ~INCIDENTAL;
    enum import_age age = IMPORT_AGE_NEW;

    for (const struct import_link *link =
             import_known_links(job, &entry->row_key);
         link != NULL; link = link->next) {
        const struct import_known *version = link->known;

        if (!version->is_ours || version->state == IMPORT_LIVE ||
            version == entry->known || !import_known_read(job, version)) {
            continue;
        }
        const unsigned agreeing = import_fields_agreeing(job, entry, false);
        const unsigned undone = changed & stated & agreeing;

        if ((stated & ~agreeing) == 0) {
            return age_of_copy(job, entry, version, changed);
        }
        if (undone != 0 && version->is_verdict &&
            (was_signed_from(job, entry) ||
             who_changed(job, undone) != SAME_KIND)) {
            age = IMPORT_AGE_MIXED;
        }
    }
    return age;
}
