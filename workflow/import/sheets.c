/* SPDX-License-Identifier: Apache-2.0 */
#include "sheets.h"

#include "protocol/hash.h"

static const char *code_of(struct import_job *job, const char *const *names)
{
    const char *both =
        fmt_table_say(&job->table, "%s\n%s", names[FMT_FIELD_CLAIM],
                      names[FMT_FIELD_SPEAKER]);
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(assay_bytes_of(both), hash);
    return fmt_table_say(&job->table, "%02x%02x%02x%02x", hash[0], hash[1],
                         hash[2], hash[3]);
}

/* NULL if the import has too many other sheets. */
static struct import_question *question_of(struct import_job *job,
                                           const char *const *names)
{
    const char *code = code_of(job, names);

    if (import_questions_before(job, IMPORT_DOUBT_SHEET, code) >=
        IMPORT_SHEETS_MAX) {
        return NULL;
    }
    /* Without a column, since an old map vouches for none of this. */
    struct import_question *question =
        import_question_get(job, IMPORT_DOUBT_SHEET, code, NULL);

    question->subject = names[FMT_FIELD_CLAIM];
    question->speaker_column =
        names[FMT_FIELD_SPEAKER][0] != '\0' ? names[FMT_FIELD_SPEAKER] : NULL;
    if (question->answer == IMPORT_ANSWER_OPEN && !job->confirms_sheets) {
        question->answer = IMPORT_ANSWER_IMPORT;
        question->standing = IMPORT_STANDING_UNASKED;
    }
    return question;
}

void import_sheets_doubt(struct import_job *job,
                         const struct import_group *rows)
{
    struct import_group mixed = import_group_for(job);
    struct import_question *question = NULL;
    const char *const *names = NULL; /* The rows of one file share them. */

    for (size_t i = 0; i < rows->count && import_job_goes_on(job); i++) {
        struct import_entry *entry = rows->entries[i];

        if (entry->row->names == NULL) {
            continue;
        }
        if (entry->row->names != names) {
            names = entry->row->names;
            question = question_of(job, names);
        }
        if (question == NULL && job->confirms_sheets) {
            import_entry_refuse(entry, "The files have too many different "
                                       "columns. Import fewer files at once.");
        } else if (question != NULL &&
                   import_question_ask(job, question, entry) ==
                       IMPORT_ANSWER_MIXED) {
            mixed.entries[mixed.count++] = entry;
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_CLAIMS, &mixed);
}
