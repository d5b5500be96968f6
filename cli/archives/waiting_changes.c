/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting_changes.h"

#include "../report.h"
#include "system/array.h"
#include "workflow/import/waits.h"
#include "workflow/waiting_changes.h"

#include <stdlib.h>

static const char *cause_of(const struct import_asked *asked)
{
    const enum import_doubt doubt = asked->question->doubt;
    const char *obstacle = import_obstacle_name(asked->entry->obstacle);

    if (doubt == IMPORT_DOUBT_REMOVED || doubt == IMPORT_DOUBT_GONE) {
        return import_doubt_name(doubt);
    }
    return obstacle != NULL ? obstacle : "question";
}

/* A doubt about a new row is no change that readers lack. */
static void list_changes(const struct import_question *question,
                         struct assay_buffer *changes)
{
    for (const struct import_asked *asked = question->rows; asked != NULL;
         asked = asked->next) {
        const struct import_entry *entry = asked->entry;
        const struct workflow_waiting_change change = {
            entry->record, cause_of(asked), asked->code};

        if (asked->answer == IMPORT_ANSWER_OPEN &&
            entry->status == IMPORT_ROW_STATUS_WAITING &&
            (entry->known != NULL || entry->obstacle != IMPORT_NO_OBSTACLE)) {
            SYSTEM_ARRAY_ADD(changes, change);
        }
    }
}

void cli_waiting_changes_save(const struct cli_import *import,
                              const struct cli_args *args)
{
    const struct import_job *job = import->job;
    const char *first = cli_args_positional(args, 0);
    char *path = import->inputs.site == NULL ? realpath(first, NULL) : NULL;
    char *map = import->map_file.path != NULL
                    ? realpath(import->map_file.path, NULL)
                    : NULL;
    const struct workflow_change_source source = {
        path != NULL ? path : first, map, job->map.is_own,
        cli_args_has(args, "allow-private")};
    struct assay_buffer changes = {0};

    for (size_t i = 0; i < job->question_count; i++) {
        list_changes(&job->questions[i], &changes);
    }
    if (changes.has_failed ||
        workflow_waiting_changes_save(
            import->context->ledger, &job->team, &source,
            system_array_items(&changes),
            changes.len / sizeof(struct workflow_waiting_change)) != ASSAY_OK) {
        cli_note("The inbox could not be told what this import leaves waiting. "
                 "Check that the "
                 "ledger's folder can be written.");
    }
    assay_buffer_clear(&changes);
    free(path);
    free(map);
}
