/* SPDX-License-Identifier: Apache-2.0 */
#include "integrity.h"

#include "../process/clock.h"
#include "store/integrity/damage.h"
#include "store/memo.h"
#include "system/reason.h"

#include <stdio.h>

#define EVERY_S (UINT64_C(24) * 3600)
#define RETRY_MS (UINT64_C(3600) * 1000)

/* When the last finished check began; 0 if none is known. */
static uint64_t last_check_s(struct store_ledger *ledger)
{
    struct assay_buffer memo = {0};
    uint64_t began_s = 0;

    if (store_memo_load(ledger, STORE_MEMO_LAST_CHECK, &memo) &&
        memo.len == sizeof(began_s)) {
        memcpy(&began_s, memo.data, sizeof(began_s));
    }
    assay_buffer_clear(&memo);
    return began_s;
}

static void report_failure(struct node_job_run *run, int code,
                           const struct assay_buffer *errors)
{
    char why[WORKFLOW_DETAIL_SIZE];

    if (errors->len > 0) {
        (void)snprintf(why, sizeof(why), "%s",
                       system_reason_of(assay_buffer_bytes(errors)).text);
    } else {
        (void)snprintf(why, sizeof(why), "assay check ended with the code %d.",
                       code);
    }
    node_log_event(&run->log, NODE_LOG_ERROR, "check-failed", "reason", why);
    node_job_report(run, WORKFLOW_LEDGER_UNCHECKED, why);
}

/* Whether the check has come to a result. */
static bool check(struct node_job_run *run)
{
    const char *const argv[] = {"assay",        "check",
                                "--ledger",     store_ledger_dir(run->ledger),
                                "--background", NULL};
    struct system_output result = {0};
    struct store_damage damage;
    const int code = node_job_run_assay(run, argv, &result);
    const bool is_damaged =
        code != 0 && store_damage_read(run->ledger, &damage);

    if (node_job_is_stopping(run)) {
        system_output_clear(&result);
        return false;
    }
    if (code == 0) {
        node_log_event(&run->log, NODE_LOG_INFO, "checked", NULL, NULL);
    } else if (is_damaged) {
        node_log_event(&run->log, NODE_LOG_ERROR, "ledger-damaged", "reason",
                       damage.text);
        node_job_report(run, WORKFLOW_LEDGER_DAMAGED, damage.text);
    } else {
        report_failure(run, code, &result.errors);
    }
    system_output_clear(&result);
    return code == 0 || is_damaged;
}

void node_integrity_run(struct node_job_run *run)
{
    const uint64_t now_s = node_clock_wall_s();

    /* The difference is also large if the clock was set back. */
    if (now_s - last_check_s(run->ledger) < EVERY_S) {
        return;
    }
    if (check(run)) {
        node_job_report(run, WORKFLOW_LEDGER_UNCHECKED, NULL);
        store_memo_save(
            run->ledger, STORE_MEMO_LAST_CHECK,
            (struct assay_bytes){(const uint8_t *)&now_s, sizeof(now_s)});
    }
    /* After a failure, or if a full disk has refused the memo. */
    if (last_check_s(run->ledger) != now_s) {
        run->pause_ms = RETRY_MS;
    }
}
