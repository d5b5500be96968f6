/* SPDX-License-Identifier: Apache-2.0 */
#include "metrics.h"

#include "../config/scdoc.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#define AT(field) offsetof(struct node_metrics_values, field)

/* Name, type, help, and the value's place. */
static const struct {
    const char *name;
    const char *type;
    const char *help;
    size_t offset;
} metrics[] = {
    {"assayd_uptime_seconds", "gauge", "Seconds since the node started.",
     AT(uptime_s)},
    {"assayd_records", "gauge", "Records in the ledger.", AT(records)},
    {"assayd_last_lsn", "counter", "Number of the newest record.",
     AT(last_lsn)},
    {"assayd_missing_references", "gauge",
     "Records that others refer to and that are missing here.", AT(missing)},
    {"assayd_ledger_bytes", "gauge", "Disk space of the records, in bytes.",
     AT(disk_bytes)},
    {"assayd_ledger_blocked", "gauge",
     "1 while the ledger cannot be written, else 0.", AT(is_blocked)},
    {"assayd_connections", "gauge", "Open connections.", AT(connections)},
    {"assayd_connections_accepted_total", "counter",
     "Incoming connections that were accepted.", AT(accepted)},
    {"assayd_connections_refused_total", "counter",
     "Incoming connections that were refused because of a limit.",
     AT(turned_away)},
    {"assayd_neighbours", "gauge", "Peers that new records are sent to.",
     AT(neighbours)},
    {"assayd_reserve_addresses", "gauge",
     "Known addresses that can replace a lost neighbour.", AT(in_reserve)},
    {"assayd_teams_followed", "gauge",
     "Teams that the node follows. With accept = open, it keeps the records of "
     "all.",
     AT(teams)},
    {"assayd_ingest_queued", "gauge",
     "Records that are being checked or written.", AT(queued)},
    {"assayd_ingest_waiting", "gauge",
     "Records that wait for earlier ones they build on.", AT(waiting)},
    {"assayd_ingest_added_total", "counter",
     "Records from peers that were saved.", AT(added)},
    {"assayd_ingest_refused_total", "counter",
     "Records from peers that were invalid.", AT(refused)},
    {"assayd_ingest_batches_total", "counter", "Batches that were written.",
     AT(batches)},
    {"assayd_ingest_last_batch_microseconds", "gauge",
     "Duration of the last batch, in microseconds.", AT(last_batch_us)},
    {"assayd_peer_received_bytes_total", "counter",
     "Bytes received from peers.", AT(bytes_in)},
    {"assayd_peer_sent_bytes_total", "counter", "Bytes sent to peers.",
     AT(bytes_out)},
    {"assayd_peer_sent_records_total", "counter", "Records sent to peers.",
     AT(records_out)},
    {"assayd_captures_missing_own", "gauge",
     "Saved pages of own and hosted desks that are missing here.",
     AT(captures_missing_own)},
    {"assayd_captures_missing_others", "gauge",
     "Saved pages that other teams cite and that are missing here.",
     AT(captures_missing_others)},
    {"assayd_captures_wanted", "gauge",
     "Saved pages that are being looked for.", AT(captures_wanted)},
    {"assayd_captures_fetched_total", "counter",
     "Saved pages that were fetched from peers.", AT(captures_fetched)},
    {"assayd_captures_failed_total", "counter",
     "Fetched pages that did not match their hash.", AT(captures_failed)},
    {"assayd_captures_bytes", "gauge",
     "Disk space of saved pages, in bytes (estimated between counts).",
     AT(captures_bytes)},
    {"assayd_captures_received_bytes_total", "counter",
     "Bytes of saved pages received from peers.", AT(blob_bytes_in)},
    {"assayd_captures_sent_bytes_total", "counter",
     "Bytes of saved pages sent to peers.", AT(blob_bytes_out)},
    {"assayd_disk_free_bytes", "gauge", "Free space on the ledger's disk.",
     AT(free_bytes)},
    {"assayd_backup_timestamp_seconds", "gauge",
     "When the last whole backup was made, in Unix time; 0 if none is known.",
     AT(backup_s)},
    {"assayd_desks_lacking_corrections", "gauge",
     "Other desks that still lack one of this node's corrections or removals "
     "after an hour.",
     AT(desks_lacking)},
};

#define NAME_SIZE 64
#define HELP_SIZE 400

/* There are no labels, since scripts expect each line to be "name value". */
static void describe(size_t kind, char name_out[NAME_SIZE],
                     char help_out[HELP_SIZE])
{
    const struct workflow_condition_words *words =
        workflow_condition_words((enum workflow_condition_kind)kind);

    (void)snprintf(name_out, NAME_SIZE, "assayd_condition_%s_level",
                   words->name);
    for (char *at = strchr(name_out, '-'); at != NULL; at = strchr(at, '-')) {
        *at = '_';
    }
    (void)snprintf(
        help_out, HELP_SIZE,
        "1 while this problem exists, 2 once it is persistent: %s %s",
        words->problem, words->advice);
}

static void print_conditions(FILE *out,
                             const struct node_metrics_values *values)
{
    char name[NAME_SIZE];
    char help[HELP_SIZE];

    for (size_t kind = 0; kind < WORKFLOW_CONDITION_COUNT; kind++) {
        describe(kind, name, help);
        (void)fprintf(out, "# HELP %s %s\n# TYPE %s gauge\n%s %" PRIu64 "\n",
                      name, help, name, name, values->condition_levels[kind]);
    }
}

static void print_entry(FILE *out, const char *name, const char *help)
{
    (void)fputc('*', out);
    node_scdoc_put(out, name);
    (void)fputs("*\n\t", out);
    node_scdoc_put(out, help);
    (void)fputs("\n\n", out);
}

void node_metrics_add_conditions(struct node_metrics_values *values,
                                 const struct workflow_conditions *conditions,
                                 uint64_t now_s)
{
    for (size_t i = 0; i < conditions->count; i++) {
        const struct workflow_condition *condition = &conditions->list[i];
        uint64_t *level = &values->condition_levels[condition->kind];

        if (*level < 2) {
            *level = workflow_condition_is_lasting(condition, now_s) ? 2 : 1;
        }
    }
}

char *node_metrics_text(const struct node_metrics_values *values,
                        size_t *len_out)
{
    char *text = NULL;
    FILE *out = open_memstream(&text, len_out);

    if (out == NULL) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        uint64_t value = 0;

        memcpy(&value, (const char *)values + metrics[i].offset, sizeof(value));
        (void)fprintf(out, "# HELP %s %s\n# TYPE %s %s\n%s %" PRIu64 "\n",
                      metrics[i].name, metrics[i].help, metrics[i].name,
                      metrics[i].type, metrics[i].name, value);
    }
    print_conditions(out, values);
    if (fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

void node_metrics_print_scdoc(FILE *out)
{
    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        print_entry(out, metrics[i].name, metrics[i].help);
    }
    for (size_t kind = 0; kind < WORKFLOW_CONDITION_COUNT; kind++) {
        char name[NAME_SIZE];
        char help[HELP_SIZE];

        describe(kind, name, help);
        print_entry(out, name, help);
    }
}
