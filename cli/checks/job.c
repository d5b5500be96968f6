/* SPDX-License-Identifier: Apache-2.0 */
#include "job.h"

#include "../interrupt.h"

#include <stdlib.h>

struct cli_job *cli_job_new(void)
{
    struct cli_job *job = calloc(1, sizeof(*job));

    if (job != NULL) {
        cli_table_init(&job->table);
        cli_map_init(&job->map);
    }
    return job;
}

void cli_job_free(struct cli_job *job)
{
    if (job == NULL) {
        return;
    }
    while (job->slots != NULL) {
        (void)assay_id_table_pop(&job->slots);
    }
    store_lsn_set_clear(&job->undone);
    web_check_clear(&job->held);
    cli_folded_clear(&job->folded);
    cli_map_clear(&job->map);
    cli_table_clear(&job->table);
    free(job);
}

bool cli_job_goes_on(struct cli_job *job)
{
    if (cli_interrupt_has_come()) {
        cli_table_fail(&job->table, ASSAY_E_STOPPED);
    }
    return job->table.err == ASSAY_OK;
}

struct cli_slot *cli_job_slot(struct cli_job *job, const struct assay_id *key)
{
    struct cli_slot *slot =
        (struct cli_slot *)assay_id_table_find(job->slots, key);

    if (slot != NULL) {
        return slot;
    }
    slot = cli_table_alloc(&job->table, 1, sizeof(*slot));
    if (slot != NULL) {
        slot->entry.id = *key;
        cli_table_fail(&job->table,
                       assay_id_table_add(&job->slots, &slot->entry));
    }
    return slot;
}

bool cli_entry_is_written(const struct cli_entry *entry)
{
    return entry->fate == CLI_FATE_NEW || entry->fate == CLI_FATE_CHANGED;
}

void cli_entry_refuse(struct cli_entry *entry, const char *reason)
{
    if (entry->fate != CLI_FATE_REFUSED) {
        entry->fate = CLI_FATE_REFUSED;
        entry->remark = reason;
    }
}
