/* SPDX-License-Identifier: Apache-2.0 */
#include "background.h"

#include "../report.h"
#include "store/guard.h"
#include "store/integrity/damage.h"

#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/resource.h>
#include <time.h>

#define LOWEST_PRIORITY 19

/* After so much work, the check rests so many times as long. */
#define WORK_MS 100
#define REST_FACTOR 9

static int64_t work_ms(void)
{
    struct timespec used = {0, 0};

    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return (int64_t)used.tv_sec * 1000 + used.tv_nsec / 1000000;
}

static bool rest(void *context, uint64_t done, uint64_t total)
{
    int64_t *rested_at_ms = context;
    const int64_t worked_ms = work_ms() - *rested_at_ms;

    (void)done;
    (void)total;
    if (worked_ms >= WORK_MS) {
        *rested_at_ms += worked_ms;
        (void)poll(NULL, 0, (int)(REST_FACTOR * worked_ms));
    }
    return true;
}

enum cli_exit cli_background_check(struct cli_context *context)
{
    int64_t rested_at_ms = work_ms();
    const struct store_integrity_hooks hooks = {&rested_at_ms, NULL, rest};
    struct store_integrity_report report = {0};

    (void)signal(SIGINT, SIG_DFL); /* The node may have inherited SIG_IGN. */
    (void)setpriority(PRIO_PROCESS, 0, LOWEST_PRIORITY);
    store_guard_widen();
    const enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code != CLI_DONE) {
        return code;
    }
    store_guard_note_in(context->ledger);
    const enum assay_err err =
        store_damage_check(context->ledger, true, &hooks, &report);

    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    if (report.problems > 0) {
        cli_report("the ledger is damaged. To see how: assay check");
        return CLI_NO;
    }
    (void)printf("%" PRIu64 " record%s verified: no problems found\n",
                 report.records, report.records == 1 ? "" : "s");
    return CLI_DONE;
}
