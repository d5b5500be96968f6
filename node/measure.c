/* SPDX-License-Identifier: Apache-2.0 */
#include "measure.h"

#include "node.h"
#include "operator/metrics.h"
#include "process/clock.h"

#include <stdlib.h>
#include <string.h>

void node_measure_answer(void *context, const char *path,
                         struct node_http_answer *answer)
{
    static const char only_page[] = "Not found. The metrics are at /metrics.\n";
    struct node *node = context;
    struct workflow_conditions conditions = {NULL, 0};
    struct node_metrics_values values = {
        .uptime_s = (node_clock_ms() - node->started_ms) / 1000};
    struct store_stats stats;

    if (strcmp(path, "/metrics") != 0) {
        answer->text = strdup(only_page);
        answer->text_len = answer->text == NULL ? 0 : strlen(only_page);
        answer->content_type = "text/plain";
        return;
    }
    answer->status = 503;
    if (node->is_stopping ||
        store_ledger_stats(node->ledger, &stats) != ASSAY_OK) {
        return;
    }
    values.records = stats.records;
    values.last_lsn = stats.last_lsn;
    values.missing = stats.missing;
    values.disk_bytes = stats.disk_bytes;
    values.captures_missing_own = node->job_shared.missing_files.own;
    values.captures_missing_others = node->job_shared.missing_files.others;
    values.free_bytes = node->job_shared.figures.free_bytes;
    values.backup_s = node->job_shared.figures.backup_s;
    node_peers_measure(node->peers, &values);
    if (workflow_conditions_read(node->ledger, &conditions) == ASSAY_OK) {
        node_metrics_add_conditions(&values, &conditions, node_clock_wall_s());
        answer->text = node_metrics_text(&values, &answer->text_len);
    }
    free(conditions.list);
    if (answer->text != NULL) {
        answer->status = 200;
        answer->content_type = "text/plain; version=0.0.4";
    }
}
