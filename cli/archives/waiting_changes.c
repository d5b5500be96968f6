/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting_changes.h"

#include "../report.h"
#include "system/array.h"
#include "workflow/import/waits.h"
#include "workflow/waiting_changes.h"

#include <stdlib.h>
#include <string.h>

static const char *cause_of(const struct import_asked *asked)
{
    const enum import_doubt doubt = asked->question->doubt;
    const char *obstacle = import_obstacle_name(asked->entry->obstacle);

    if (doubt == IMPORT_DOUBT_REMOVED || doubt == IMPORT_DOUBT_GONE) {
        return import_doubt_name(doubt);
    }
    return obstacle != NULL ? obstacle : "question";
}

/* An argument may name a folder or a workbook, whose files begin with it. */
static bool names_file(const char *argument, const char *file)
{
    const size_t len = strlen(argument);

    return len > 0 && strncmp(file, argument, len) == 0 &&
           (argument[len - 1] == '/' || strchr("/,", file[len]) != NULL);
}

/* The first argument stands for all others, such as standard input. */
static bool is_from(const struct cli_args *args, size_t index,
                    const struct fmt_table *table, const struct fmt_row *row)
{
    const char *file =
        row->file < table->file_count ? table->files[row->file].name : "";
    size_t found = args->positional_count - 1;

    while (found > 0 && !names_file(args->positionals[found], file)) {
        found--;
    }
    return found == index;
}

/* Other doubts about a new row are no change that readers lack. */
static void list_changes(const struct import_job *job,
                         const struct import_question *question,
                         const struct cli_args *args, size_t index,
                         struct assay_buffer *changes)
{
    for (const struct import_asked *asked = question->rows; asked != NULL;
         asked = asked->next) {
        const struct import_entry *entry = asked->entry;
        const struct workflow_waiting_change change = {
            entry->record, cause_of(asked), asked->code};

        if (asked->answer == IMPORT_ANSWER_OPEN &&
            entry->status == IMPORT_ROW_STATUS_WAITING &&
            (entry->known != NULL || entry->obstacle != IMPORT_NO_OBSTACLE ||
             question->doubt == IMPORT_DOUBT_UNDONE) &&
            is_from(args, index, &job->table, entry->row)) {
            SYSTEM_ARRAY_ADD(changes, change);
        }
    }
}

static const char *cause_for_editor(const struct import_entry *entry)
{
    if (import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN)) {
        return "gone";
    }
    return entry->difference.losses != NULL ? "removed" : "question";
}

static void list_for_editor(const struct import_job *job,
                            const struct cli_args *args, size_t index,
                            struct assay_buffer *changes)
{
    for (size_t i = 0; i < job->table.row_count; i++) {
        for (const struct import_entry *entry = &job->entries[i]; entry != NULL;
             entry = entry->next_part) {
            if (entry->needs_editor &&
                is_from(args, index, &job->table, entry->row)) {
                const struct workflow_waiting_change change = {
                    entry->record, cause_for_editor(entry),
                    import_entry_code(entry)};

                SYSTEM_ARRAY_ADD(changes, change);
            }
        }
    }
}

static bool save(const struct cli_import *import, const struct cli_args *args,
                 size_t index)
{
    const struct import_job *job = import->job;
    const char *argument = args->positionals[index];
    char *path = import->inputs.site == NULL && !import->inputs.is_for_app
                     ? realpath(argument, NULL)
                     : NULL;
    char *map = import->map_file.path != NULL
                    ? realpath(import->map_file.path, NULL)
                    : NULL;
    const struct workflow_change_source source = {
        path != NULL ? path : argument, map, job->map.is_own,
        cli_args_has(args, "allow-private"), cli_args_has(args, "publish")};
    struct assay_buffer changes = {0};

    for (size_t i = 0; i < job->question_count; i++) {
        list_changes(job, &job->questions[i], args, index, &changes);
    }
    list_for_editor(job, args, index, &changes);
    const bool is_saved =
        !changes.has_failed &&
        workflow_waiting_changes_save(
            import->context->ledger, &job->team, &source,
            system_array_items(&changes),
            changes.len / sizeof(struct workflow_waiting_change)) == ASSAY_OK;

    assay_buffer_clear(&changes);
    free(path);
    free(map);
    return is_saved;
}

enum cli_exit cli_waiting_changes_save(const struct cli_import *import,
                                       const struct cli_args *args)
{
    bool is_saved = true;

    for (size_t i = 0; is_saved && i < args->positional_count; i++) {
        is_saved = save(import, args, i);
    }
    if (!is_saved) {
        cli_report("the inbox could not be told what this import leaves "
                   "waiting. Check that the disk has space and that the "
                   "ledger's folder can be written. Then import again.");
    }
    return is_saved ? CLI_DONE : CLI_ENVIRONMENT;
}
