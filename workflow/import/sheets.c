/* SPDX-License-Identifier: Apache-2.0 */
#include "sheets.h"

#include "identity.h"
#include "protocol/hash.h"

/* In place of a code, for the mark that every file gets. */
static constexpr char ANY_COLUMNS[] = "";

struct sheet {
    const struct import_input *input;
    struct import_question *question; /* NULL if there are too many sheets. */
    unsigned added;
    struct import_question *on_added;
};

static const char *code_of(struct import_job *job, const char *text)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(assay_bytes_of(text), hash);
    return fmt_table_say(&job->table, "%02x%02x%02x%02x", hash[0], hash[1],
                         hash[2], hash[3]);
}

/* NULL for a field that has no column, or whose column is not signed. */
static const char *mark_of_column(struct import_job *job,
                                  const char *const *names,
                                  enum fmt_field field)
{
    if (names == nullptr || names[field][0] == '\0' ||
        field == FMT_FIELD_STATUS || field == FMT_FIELD_REFUSAL) {
        return nullptr;
    }
    return fmt_table_say(&job->table, "%s=%s", fmt_field_name(field),
                         names[field]);
}

/* NULL if the import has too many other sheets. */
static struct import_question *question_of(struct import_job *job,
                                           enum import_doubt doubt,
                                           const char *code,
                                           const char *subject)
{
    if (import_questions_before(job, doubt, code) >= IMPORT_SHEETS_MAX) {
        return NULL;
    }
    struct import_question *question =
        import_question_get(job, doubt, code, subject);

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
               : import_job_has_found(
                     job, store_import_find_origin(job->room.view, &job->team,
                                                   input->origin));
}

/* A bit for each field whose column was not there when the sheet was confirmed.
 */
static unsigned find_added(struct import_job *job,
                           const struct import_input *input,
                           const char *const *names, const char *code)
{
    const struct fmt_dictionary *listed = &job->map.columns;
    const bool is_marked = !input->is_piped && has_mark(job, input, code);
    unsigned added = 0;

    if (!is_marked &&
        (!job->map.keeps_sheet ||
         fmt_dictionary_find(listed, assay_bytes_of(names[FMT_FIELD_CLAIM])) ==
             0)) {
        return 0;
    }
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const char *mark = mark_of_column(job, names, field);

        if (mark != nullptr && field != FMT_FIELD_SPEAKER &&
            fmt_dictionary_find(listed, assay_bytes_of(names[field])) == 0 &&
            !has_mark(job, input, mark)) {
            added |= 1U << field;
        }
    }
    return added;
}

static struct sheet read_sheet(struct import_job *job,
                               struct import_input *input,
                               const char *const *names)
{
    const char *speakers = names[FMT_FIELD_SPEAKER];
    const char *code =
        code_of(job, fmt_table_say(&job->table, "%s\n%s",
                                   names[FMT_FIELD_CLAIM], speakers));
    struct sheet sheet = {.input = input,
                          .question = question_of(job, IMPORT_DOUBT_SHEET, code,
                                                  names[FMT_FIELD_CLAIM]),
                          .added = find_added(job, input, names, code)};
    const char *added = nullptr;

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        if ((sheet.added & 1U << field) != 0) {
            added = added == nullptr ? names[field]
                                     : fmt_table_say(&job->table, "%s, %s",
                                                     added, names[field]);
        }
    }
    if (added != nullptr) {
        sheet.on_added =
            question_of(job, IMPORT_DOUBT_COLUMNS, code_of(job, added), added);
    }
    if (sheet.question == nullptr ||
        (added != nullptr && sheet.on_added == nullptr)) {
        return (struct sheet){.input = input};
    }
    sheet.question->speaker_column = speakers[0] != '\0' ? speakers : nullptr;
    input->confirmed =
        is_confirmed(job, input, sheet.question) ? code : nullptr;
    input->has_added_column =
        added != nullptr && sheet.on_added->answer != IMPORT_ANSWER_IMPORT;
    return sheet;
}

void import_sheets_doubt(struct import_job *job,
                         const struct import_group *rows)
{
    struct import_group mixed = import_group_for(job);
    struct sheet sheet = {};

    for (size_t i = 0; i < rows->count && import_job_goes_on(job); i++) {
        struct import_entry *entry = rows->entries[i];
        struct import_input *input = &job->inputs[entry->row->file];

        if (entry->row->names == NULL) {
            continue;
        }
        if (input != sheet.input) {
            sheet = read_sheet(job, input, entry->row->names);
        }
        if (sheet.question == NULL) {
            import_entry_refuse(entry, "The files have too many different "
                                       "columns. Import fewer files at once.");
        } else if ((input->confirmed == NULL ||
                    sheet.question->answer != IMPORT_ANSWER_OPEN) &&
                   import_question_ask(job, sheet.question, entry) ==
                       IMPORT_ANSWER_MIXED) {
            mixed.entries[mixed.count++] = entry;
        }
        for (enum fmt_field field = 0; sheet.added >> field != 0; field++) {
            if ((sheet.added & 1U << field) != 0 &&
                fmt_table_cell(&job->table, entry->row, field)[0] != '\0') {
                (void)import_question_ask(job, sheet.on_added, entry);
            }
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_CLAIMS, &mixed);
}

void import_sheets_mark(struct import_job *job,
                        const struct import_entry *entry,
                        const struct import_marker *marker)
{
    const struct import_input *input = &job->inputs[entry->row->file];
    const char *codes[FMT_FIELD_COUNT + 2] = {[FMT_FIELD_COUNT] = ANY_COLUMNS,
                                              input->confirmed};

    if (job->is_site || input->is_piped) {
        return;
    }
    for (enum fmt_field field = 0;
         field < FMT_FIELD_COUNT && input->confirmed != nullptr &&
         !input->has_added_column;
         field++) {
        codes[field] = mark_of_column(job, entry->row->names, field);
    }
    for (size_t i = 0; i < sizeof(codes) / sizeof(*codes); i++) {
        if (codes[i] != nullptr) {
            const struct assay_id key =
                import_identity_of_sheet(&job->team, input->origin, codes[i]);

            marker->mark(marker->context, &key, &job->team);
        }
    }
}
