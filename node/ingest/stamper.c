/* SPDX-License-Identifier: Apache-2.0 */
#include "stamper.h"

#include "../process/clock.h"
#include "store/workers.h"
#include "system/files.h"
#include "workflow/timestamp/authority.h"

#include <poll.h>
#include <sys/eventfd.h>

/* A token is ten times the size of a receipt. */
#define RECEIPTS_A_STAMP 6

/* An archive needs many tokens, which must not flood the authority. */
#define BACKLOG_PAUSE_MS 15000

static enum assay_err stamp(void *authority, struct assay_bytes message,
                            struct assay_stamp *stamp_out)
{
    return timestamp_authority_ask(authority, message, stamp_out);
}

/* Returns the pause until the next step. */
static uint64_t step(struct node_stamper *stamper,
                     struct timestamp_authority *authority)
{
    bool has_more = false;

    timestamp_authority_clear(authority);
    const enum assay_err err =
        store_receipts_sign(&stamper->signer, node_clock_wall_s(), &has_more);

    if (err != ASSAY_OK && err != ASSAY_E_STOPPED) {
        node_log_event(
            &stamper->log, NODE_LOG_WARN, "time-stamp-failed", "reason",
            err == ASSAY_E_REMOTE ? authority->why : assay_err_phrase(err));
    }
    if (err != ASSAY_OK) {
        return stamper->pause_ms;
    }
    if (authority->answer.len == 0) {
        return has_more ? 0 : stamper->pause_ms;
    }
    if (!has_more) {
        return RECEIPTS_A_STAMP * stamper->pause_ms;
    }
    return stamper->pause_ms < BACKLOG_PAUSE_MS ? stamper->pause_ms
                                                : BACKLOG_PAUSE_MS;
}

static void *work(void *context)
{
    struct node_stamper *stamper = context;
    struct pollfd stop = {.fd = stamper->stop_fd, .events = POLLIN};
    struct timestamp_authority authority = {
        .url = stamper->url,
        .ca_file = stamper->ca_file[0] != '\0' ? stamper->ca_file : NULL,
        .stop_fd = stamper->stop_fd};

    stamper->signer.context = &authority;
    /* A wrong setting shows in the log at once. */
    for (uint64_t pause_ms = 0; poll(&stop, 1, (int)pause_ms) <= 0;) {
        pause_ms = step(stamper, &authority);
    }
    stamper->signer.context = NULL;
    timestamp_authority_clear(&authority);
    return NULL;
}

enum assay_err node_stamper_start(struct node_stamper *stamper,
                                  struct store_ledger *ledger,
                                  const struct store_node_key *key,
                                  const struct node_config *config,
                                  const struct node_log *log)
{
    if (config->authority[0] == '\0' || node_config_is_mirror(config)) {
        return ASSAY_OK;
    }
    *stamper = (struct node_stamper){.signer = {.ledger = ledger,
                                                .key = key,
                                                .backlog_s = config->receipt_s,
                                                .stamp = stamp},
                                     .log = *log,
                                     .pause_ms = config->receipt_s * 1000,
                                     .stop_fd = eventfd(0, EFD_CLOEXEC)};
    memcpy(stamper->url, config->authority, sizeof(stamper->url));
    memcpy(stamper->ca_file, config->authority_ca, sizeof(stamper->ca_file));
    return stamper->stop_fd < 0
               ? ASSAY_E_BUSY
               : store_workers_start(&stamper->thread, 1, work, stamper,
                                     &stamper->thread_count);
}

void node_stamper_stop(struct node_stamper *stamper)
{
    if (stamper->signer.ledger != NULL) {
        (void)eventfd_write(stamper->stop_fd, 1);
        store_workers_join(&stamper->thread, stamper->thread_count);
        system_files_close(stamper->stop_fd);
        stamper->signer.ledger = NULL;
    }
}
