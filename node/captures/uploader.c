/* SPDX-License-Identifier: Apache-2.0 */
#include "uploader.h"

#include "../process/clock.h"
#include "store/captures/remote.h"
#include "store/workers.h"
#include "workflow/bucket/fetcher.h"
#include "workflow/bucket/move.h"

#include <poll.h>
#include <sys/eventfd.h>

/* The pause doubles with each failure. */
#define PAUSE_MS 1000
#define PAUSE_MAX_MS 32000

/* How often a failure is logged at most, and the cache is trimmed. */
#define MINUTE_MS 60000

/* A damaged file may have been saved again. */
#define RETRY_DAMAGED_MS 3600000

static bool is_due(uint64_t *due_ms, uint64_t every_ms)
{
    const uint64_t now_ms = node_clock_ms();

    if (now_ms < *due_ms) {
        return false;
    }
    *due_ms = now_ms + every_ms;
    return true;
}

static void *work(void *context)
{
    const struct node_uploader *uploader = context;
    const struct store_watch watch = {.stop_fd = uploader->stop_fd};
    struct pollfd stop = {.fd = uploader->stop_fd, .events = POLLIN};
    struct bucket_session session;
    char why[BUCKET_WHY_SIZE];
    uint64_t log_ms = 0;
    uint64_t trim_ms = 0;
    uint64_t retry_ms = 0;
    int pause_ms = 0;

    bucket_session_init(&session, uploader->ledger, &watch);
    while (poll(&stop, 1, pause_ms) <= 0) {
        if (is_due(&retry_ms, RETRY_DAMAGED_MS)) {
            session.damaged.len = 0;
        }
        const enum assay_err err = bucket_move_up(&session);
        const bool has_failed = err != ASSAY_OK && err != ASSAY_E_NOT_FOUND &&
                                err != ASSAY_E_STOPPED;

        if ((bucket_fetcher_take_failure(uploader->ledger, why) ||
             has_failed) &&
            is_due(&log_ms, MINUTE_MS)) {
            node_log_event(
                &uploader->log, NODE_LOG_WARN, "bucket-failed", "reason",
                has_failed ? bucket_session_why(&session, err) : why);
        }
        if ((err == ASSAY_OK || err == ASSAY_E_REMOTE) &&
            is_due(&trim_ms, MINUTE_MS)) {
            (void)store_remote_trim(uploader->ledger,
                                    session.settings.cache_size);
        }
        pause_ms = has_failed && pause_ms > 0 ? 2 * pause_ms : PAUSE_MS;
        pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
    }
    bucket_session_clear(&session);
    return NULL;
}

enum assay_err node_uploader_start(struct node_uploader *uploader,
                                   struct store_ledger *ledger,
                                   const struct node_log *log)
{
    *uploader = (struct node_uploader){
        .ledger = ledger, .log = *log, .stop_fd = eventfd(0, EFD_CLOEXEC)};
    return uploader->stop_fd < 0
               ? ASSAY_E_BUSY
               : store_workers_start(&uploader->thread, 1, work, uploader,
                                     &uploader->thread_count);
}

void node_uploader_stop(struct node_uploader *uploader)
{
    if (uploader->ledger != NULL) {
        (void)eventfd_write(uploader->stop_fd, 1);
        store_workers_join(&uploader->thread, uploader->thread_count);
        system_files_close(uploader->stop_fd);
        uploader->ledger = NULL;
    }
}

void node_uploader_delete_once(struct store_ledger *ledger,
                               const struct node_log *log)
{
    struct bucket_session session;

    bucket_session_init(&session, ledger, NULL);
    session.wait_ms = PAUSE_MS;
    const enum assay_err err = bucket_move_delete(&session);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        node_log_event(log, NODE_LOG_WARN, "bucket-failed", "reason",
                       bucket_session_why(&session, err));
    }
    bucket_session_clear(&session);
}
