/* SPDX-License-Identifier: Apache-2.0 */
#include "sheets.h"

#include "identity.h"
#include "protocol/hash.h"

/* In place of a code, for the mark that every file gets. */
static constexpr char ANY_COLUMNS[] = "";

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
    struct import_question *question = import_question_get(
        job, IMPORT_DOUBT_SHEET, code, names[FMT_FIELD_CLAIM]);

    question->speaker_column =
        names[FMT_FIELD_SPEAKER][0] != '\0' ? names[FMT_FIELD_SPEAKER] : NULL;
    if (question->answer == IMPORT_ANSWER_OPEN && job->says_yes) {
        question->answer = IMPORT_ANSWER_IMPORT;
        question->standing = IMPORT_STANDING_IMPLIED;
    }
    return question;
}

static bool has_mark(struct import_job *job, const struct import_input *input,
                     const char *code)
{
    const struct assay_id key =
        import_identity_of_sheet(&job->team, input->origin, code);
    struct store_mark_value mark;

    return import_job_has_found(
        job, store_import_find_mark(job->room.view, &key, &mark));
}

static bool is_confirmed(struct import_job *job,
                         const struct import_input *input,
                         const struct import_question *question)
{
    if (question->answer != IMPORT_ANSWER_OPEN || input->is_piped) {
        return question->answer == IMPORT_ANSWER_IMPORT;
    }
    return has_mark(job, input, ANY_COLUMNS)
               ? has_mark(job, input, question->detail)
               : import_job_has_found(job, store_import_find_origin(
                                               job->room.view, input->origin));
}

void import_sheets_doubt(struct import_job *job,
                         const struct import_group *rows)
{
    struct import_group mixed = import_group_for(job);
    struct import_question *question = NULL;
    const struct import_input *last = NULL;

    for (size_t i = 0; i < rows->count && import_job_goes_on(job); i++) {
        struct import_entry *entry = rows->entries[i];
        struct import_input *input = &job->inputs[entry->row->file];

        if (entry->row->names == NULL) {
            continue;
        }
        if (input != last) {
            last = input;
            question = question_of(job, entry->row->names);
            input->confirmed =
                question != NULL && is_confirmed(job, input, question)
                    ? question->detail
                    : NULL;
        }
        if (question == NULL) {
            import_entry_refuse(entry, "The files have too many different "
                                       "columns. Import fewer files at once.");
        } else if ((input->confirmed == NULL ||
                    question->answer != IMPORT_ANSWER_OPEN) &&
                   import_question_ask(job, question, entry) ==
                       IMPORT_ANSWER_MIXED) {
            mixed.entries[mixed.count++] = entry;
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_CLAIMS, &mixed);
}

void import_sheets_mark(struct import_job *job,
                        const struct import_entry *entry,
                        const struct import_marker *marker)
{
    const struct import_input *input = &job->inputs[entry->row->file];
    const char *const codes[] = {ANY_COLUMNS, input->confirmed};

    for (size_t i = 0;
         i < 2 && codes[i] != NULL && !job->is_site && !input->is_piped; i++) {
        const struct assay_id key =
            import_identity_of_sheet(&job->team, input->origin, codes[i]);

        marker->mark(marker->context, &key, &job->team);
    }
}
