/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fields.h - the fields of a check, and in which of them a row agrees with
 * a version or with an earlier row. Sets of fields are bits.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_FIELDS_H
#define ASSAY_WORKFLOW_IMPORT_FIELDS_H

#include "job.h"

/* A bit's number is in the keys of marks. Released versions had 7 for the whole
 * finding, and 10 for headline and reasons. */
enum import_field {
    IMPORT_CLAIM = 1,
    IMPORT_SPEAKER = 1 << 1,
    IMPORT_SAID = 1 << 2,
    IMPORT_CLAIM_LANG = 1 << 3,
    IMPORT_URL = 1 << 4,
    IMPORT_PUBLISHED = 1 << 5,
    IMPORT_LANG = 1 << 6,
    IMPORT_TOPICS = 1 << 8,
    IMPORT_PLACES = 1 << 9,
    IMPORT_TITLE = 1 << 11, /* Or the headline. */
    IMPORT_BODY = 1 << 12,  /* The reasons below it. */
    IMPORT_RATING = 1 << 13,
    IMPORT_DESK = 1 << 14
};

#define IMPORT_FIELD_BITS 15
#define IMPORT_ALL_FIELDS                                                      \
    (((1U << IMPORT_FIELD_BITS) - 1) & ~(1U << 7 | 1U << 10))
#define IMPORT_LISTS ((unsigned)IMPORT_TOPICS | IMPORT_PLACES)
#define IMPORT_WORDING ((unsigned)IMPORT_CLAIM | IMPORT_SPEAKER | IMPORT_SAID)
#define IMPORT_REASONS ((unsigned)IMPORT_TITLE | IMPORT_BODY)
#define IMPORT_FINDING (IMPORT_REASONS | IMPORT_RATING)

/* The field that has a text of a check. */
unsigned import_field_of(enum fmt_check_text text);

/* Those that are not empty. */
unsigned import_fields_stated(const struct import_entry *entry);

/* Those in which the row has nothing new for the version in job->held.
 * is_strict: that came from the same source, so small differences are edits and
 * not those between formats. */
unsigned import_fields_agreeing(struct import_job *job,
                                const struct import_entry *entry,
                                bool is_strict);

/* Those whose cells have changed since the page was saved. */
unsigned import_fields_rewritten(const struct import_job *job,
                                 const struct import_entry *entry,
                                 const struct import_entry *copy);

/* The single texts and the rating in which two versions differ. */
unsigned import_fields_differing(const struct fmt_check *a,
                                 const struct fmt_check *b);

bool import_text_has_bar(struct assay_bytes text);

/* Those in which the row has a black-out's bar. */
unsigned import_fields_barred(const struct import_entry *entry);

bool import_list_has(const struct fmt_check_texts *list,
                     struct assay_bytes item, bool are_addresses);

/* Whether a list has an item that the other lacks. */
bool import_list_has_more(const struct fmt_check_texts *list,
                          const struct fmt_check_texts *other,
                          bool are_addresses);

#endif
