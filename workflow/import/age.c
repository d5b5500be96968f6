/* SPDX-License-Identifier: Apache-2.0 */
#include "age.h"

#include "fields.h"
#include "known_checks.h"
#include "last_signed.h"

/* These fields differ from format to format. */
static constexpr unsigned INCIDENTAL =
    IMPORT_LISTS | IMPORT_CLAIM_LANG | IMPORT_LANG | IMPORT_DESK;

/* Reads the next version with the row's address and claim that is not live. */
static bool read_next(struct import_job *job, const struct import_entry *entry,
                      const struct import_link **link)
{
    while (*link != nullptr) {
        const struct import_known *version = (*link)->known;

        *link = (*link)->next;
        if (version->is_ours && version->state != IMPORT_LIVE &&
            version != entry->known) {
            return import_known_read(job, version);
        }
    }
    return false;
}

bool import_age_is_version(struct import_job *job,
                           const struct import_entry *entry)
{
    const struct import_link *link = import_known_links(job, &entry->row_key);
    const unsigned stated = import_fields_stated(entry) & ~INCIDENTAL;
    bool is = false;

    while (!is && read_next(job, entry, &link)) {
        is = (stated & ~import_fields_agreeing(job, entry, false)) == 0;
    }
    return is;
}

/* A report has no chain of versions, so its key has to find them. */
bool import_age_goes_back(struct import_job *job,
                          const struct import_entry *entry)
{
    const struct import_link *link = import_known_links(job, &entry->row_key);
    const unsigned changed = entry->change->changed & ~INCIDENTAL;
    struct import_versions versions = import_known_versions(job);
    unsigned agreeing = 0;

    while (import_known_step_back(job, &versions, &job->held)) {
        agreeing |= import_fields_agreeing(job, entry, false);
    }
    while (read_next(job, entry, &link)) {
        agreeing |= import_fields_agreeing(job, entry, false);
    }
    return (changed & agreeing) != 0;
}
