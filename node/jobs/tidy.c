/* SPDX-License-Identifier: Apache-2.0 */
#include "tidy.h"

#include "../process/clock.h"
#include "store/erasure/tidy.h"
#include "store/handle.h"
#include "system/lock.h"
#include "workflow/website/tidy.h"

void node_tidy_run(struct node_job_run *run)
{
    struct node_tidy *tidy = run->state;
    const enum store_tidy_mode mode =
        tidy->has_tidied_all ? STORE_TIDY_DUE : STORE_TIDY_ALL;
    const int folder = store_ledger_dir_fd(run->ledger);

    /* Commands that have erased nothing then leave the work to the node. */
    (void)system_lock_try(folder, SYSTEM_LOCK_SHARED);
    const enum assay_err store_err =
        store_tidy(run->ledger, mode, node_clock_wall_s());
    const enum assay_err websites_err = website_wipe(run->ledger);
    const enum assay_err err = store_err != ASSAY_OK ? store_err : websites_err;
    const char *why = err == ASSAY_E_BUSY
                          ? "another program is reading the ledger"
                          : assay_err_phrase(err);

    system_lock_release(folder);
    if (err == ASSAY_OK) {
        tidy->has_tidied_all = true;
    } else if (err != tidy->logged) {
        node_log_event(&run->log, NODE_LOG_WARN, "erasure-unfinished", "reason",
                       why);
    }
    node_job_report(run, WORKFLOW_ERASURE, err == ASSAY_OK ? NULL : why);
    tidy->logged = err;
    run->rest_ms = err != ASSAY_OK ? 0 : run->rest_ms;
}
