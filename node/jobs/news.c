/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "../process/clock.h"
#include "store/contents.h"
#include "store/handle.h"
#include "store/view.h"

#include <stdlib.h>
#include <sys/stat.h>

static const char *const ledger_paths[] = {
    STORE_PATH_BUCKET,   STORE_PATH_ERASURES,
    STORE_PATH_INCOMING, STORE_PATH_MODEL,
    STORE_PATH_REPORTS,  (STORE_PATH_REPORTS "/notices"),
    STORE_PATH_SEARCH,   STORE_PATH_SETTINGS,
    STORE_PATH_WEBSITES, nullptr};

static const char *const peers_paths[] = {STORE_PATH_PEER_STATES,
                                          (STORE_PATH_CACHE "/memos"), nullptr};

static bool have_changed(int folder, const char *const *paths, uint64_t *times)
{
    const uint64_t before = *times;
    struct stat info;

    for (*times = 0; *paths != nullptr; paths++) {
        if (fstatat(folder, *paths, &info, 0) == 0) {
            *times += (uint64_t)info.st_mtim.tv_sec * 1000000000U +
                      (uint64_t)info.st_mtim.tv_nsec;
        }
    }
    return *times != before;
}

/* The count rises just before views show the commit, and a job needs a view. */
static bool has_commit(struct store_ledger *ledger, uint64_t *commits)
{
    const uint64_t before = *commits;
    struct store_view *view = nullptr;

    if (store_ledger_commits(ledger) != before &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK) {
        *commits = store_view_commits(view);
    }
    store_view_end(view);
    return *commits != before;
}

unsigned node_news_look(struct store_ledger *ledger,
                        struct node_news_seen *seen)
{
    const int folder = store_ledger_dir_fd(ledger);
    /* Timers stand still while the machine sleeps. As a difference of whole
     * seconds, the lead wavers by one. */
    const int64_t lead_s =
        (int64_t)node_clock_wall_s() - (int64_t)(node_clock_ms() / 1000);
    bool has_news = llabs(lead_s - seen->lead_s) > 1;

    seen->lead_s = lead_s;
    has_news |= has_commit(ledger, &seen->commits);
    has_news |= have_changed(folder, ledger_paths, &seen->ledger_times);
    return (has_news ? NODE_NEWS_LEDGER : 0) |
           (have_changed(folder, peers_paths, &seen->peers_times)
                ? NODE_NEWS_PEERS
                : 0);
}
