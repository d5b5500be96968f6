/* SPDX-License-Identifier: Apache-2.0 */
#include "table.h"

#include "backups.h"
#include "certificate.h"
#include "contacts.h"
#include "former_partners.h"
#include "heartbeat.h"
#include "housekeeping.h"
#include "indexing.h"
#include "integrity.h"
#include "monitor.h"
#include "notices.h"
#include "stamper.h"
#include "tidy.h"
#include "uploader.h"
#include "visits.h"

static bool is_server(const struct node_job_shared *shared)
{
    return !shared->is_sync_once;
}

static bool is_server_but_no_mirror(const struct node_job_shared *shared)
{
    return is_server(shared) && !node_config_is_mirror(shared->config);
}

static bool has_authority(const struct node_job_shared *shared)
{
    return is_server_but_no_mirror(shared) &&
           shared->config->authority[0] != '\0';
}

static bool has_heartbeat(const struct node_job_shared *shared)
{
    return is_server(shared) && shared->config->heartbeat[0] != '\0';
}

static bool has_certificates(const struct node_job_shared *shared)
{
    return is_server(shared) && shared->config->certificates.count > 0;
}

static bool has_backups(const struct node_job_shared *shared)
{
    return is_server_but_no_mirror(shared) &&
           shared->config->backup.folder[0] != '\0';
}

/* The jobs finish in this order: a visit must have ended before erased text is
 * wiped for the last time. */
const struct node_job node_jobs[] = {
    {.name = "bucket",
     .interval_ms = 1000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_OWN_THREAD,
     .state_size = sizeof(struct node_uploader),
     .is_enabled = is_server,
     .run = node_uploader_run,
     .finish = node_uploader_finish},

    /* [receipts] seconds gives the interval. The first run is at once, so that
     * a wrong setting shows in the log. */
    {.name = "time-stamps",
     .thread = NODE_JOB_OWN_THREAD,
     .state_size = sizeof(struct node_stamper),
     .is_enabled = has_authority,
     .prepare = node_stamper_prepare,
     .run = node_stamper_run},

    {.name = "contacts",
     .interval_ms = 1000,
     .waits_for = NODE_NEWS_ANY,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct node_contacts),
     .is_enabled = is_server_but_no_mirror,
     .prepare = node_contacts_prepare,
     .run = node_contacts_run,
     .finish = node_contacts_finish},

    {.name = "former-partners",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_ANY,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_BEFORE_LOOP,
     .state_size = sizeof(struct node_former_partners),
     .is_enabled = is_server_but_no_mirror,
     .prepare = node_former_partners_prepare,
     .run = node_former_partners_run,
     .finish = node_former_partners_finish},

    {.name = "websites",
     .interval_ms = 1000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_POOL,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct web_rounds),
     .is_enabled = is_server_but_no_mirror,
     .prepare = node_visits_prepare,
     .run = node_visits_run,
     .finish = node_visits_finish},

    /* The factor keeps the inboxes from slowing down an import or a sync. */
    {.name = "notices",
     .interval_ms = 500,
     .waits_for = NODE_NEWS_ANY,
     .pause_factor = 20,
     .thread = NODE_JOB_POOL,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct node_notices),
     .is_enabled = is_server_but_no_mirror,
     .prepare = node_notices_prepare,
     .run = node_notices_run,
     .finish = node_notices_finish},

    /* The first run is over before peers can ask for erased files. A wipe reads
     * the whole file, and any followed team can erase: hence the factor. */
    {.name = "erasures",
     .interval_ms = 1000,
     .waits_for = NODE_NEWS_LEDGER,
     .pause_factor = 20,
     .thread = NODE_JOB_POOL,
     .start = NODE_JOB_BEFORE_LOOP,
     .state_size = sizeof(struct node_tidy),
     .run = node_tidy_run,
     .finish = node_tidy_run},

    /* A search indexes the last few records itself, so this need not hurry. */
    {.name = "search-index",
     .interval_ms = 500,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_POOL,
     .state_size = sizeof(struct node_indexing),
     .is_enabled = is_server,
     .prepare = node_indexing_prepare,
     .run = node_indexing_run,
     .interrupt = node_indexing_interrupt,
     .finish = node_indexing_finish},

    {.name = "missing-files",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_POOL,
     .state_size = sizeof(struct store_files_missing),
     .is_enabled = is_server,
     .run = node_missing_files_run,
     .publish = node_missing_files_publish},

    {.name = "old-uploads",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_POOL,
     .is_enabled = is_server,
     .run = node_old_uploads_run},

    {.name = "quota",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_POOL,
     .state_size = sizeof(struct web_desk_limits),
     .is_enabled = is_server,
     .prepare = node_quota_prepare,
     .run = node_quota_run},

    /* The factor gives it at most a fiftieth of one core. */
    {.name = "monitor",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_ANY,
     .pause_factor = 50,
     .thread = NODE_JOB_POOL,
     .state_size = sizeof(struct node_monitor),
     .is_enabled = is_server,
     .prepare = node_monitor_prepare,
     .run = node_monitor_run,
     .finish = node_monitor_save,
     .publish = node_monitor_publish},

    /* These three go by the wall clock. */
    {.name = "backups",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct node_backups),
     .is_enabled = has_backups,
     .prepare = node_backups_prepare,
     .run = node_backups_run},

    {.name = "certificates",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_LEDGER,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct node_certificates),
     .is_enabled = has_certificates,
     .prepare = node_certificates_prepare,
     .run = node_certificates_run},

    {.name = "heartbeat",
     .interval_ms = 2000,
     .waits_for = NODE_NEWS_ANY,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_AFTER_INTERVAL,
     .state_size = sizeof(struct node_heartbeat),
     .is_enabled = has_heartbeat,
     .prepare = node_heartbeat_prepare,
     .run = node_heartbeat_run},

    /* It also goes by the wall clock. A node's first minute is busy enough. */
    {.name = "integrity",
     .interval_ms = 60000,
     .thread = NODE_JOB_OWN_THREAD,
     .start = NODE_JOB_AFTER_INTERVAL,
     .is_enabled = is_server,
     .run = node_integrity_run},

    {.name = "dead-readers",
     .interval_ms = 60000,
     .thread = NODE_JOB_POOL,
     .start = NODE_JOB_AFTER_INTERVAL,
     .is_enabled = is_server,
     .run = node_dead_readers_run},
};

const size_t node_job_count = sizeof(node_jobs) / sizeof(node_jobs[0]);
