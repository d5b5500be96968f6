/* SPDX-License-Identifier: Apache-2.0 */
#include "files.h"

#include <sys/resource.h>

/* Files that the threads of the reading room open. */
#define HTTP_FILES_OWN 128

/* Raises the limit up to wanted, as far as allowed; returns the limit. */
static uint64_t raise_limit(uint64_t wanted)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return UINT64_MAX; /* Assume that there are enough. */
    }
    if (limit.rlim_cur != RLIM_INFINITY && limit.rlim_cur < wanted) {
        struct rlimit raised = limit;

        raised.rlim_cur =
            limit.rlim_max == RLIM_INFINITY || limit.rlim_max > wanted
                ? (rlim_t)wanted
                : limit.rlim_max;
        if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
            limit = raised;
        }
    }
    return limit.rlim_cur == RLIM_INFINITY ? UINT64_MAX
                                           : (uint64_t)limit.rlim_cur;
}

/* How many of the wanted connections fit beside the other files. */
static uint64_t fit(uint64_t wanted, const struct node_log *log,
                    uint64_t others, const char *key)
{
    const uint64_t files_max = raise_limit(wanted + others);
    const uint64_t left = files_max > others ? files_max - others : 1;
    struct node_log_line line;

    if (files_max >= wanted + others) {
        return wanted;
    }
    node_log_begin(&line, log, NODE_LOG_WARN, "files-limited");
    node_log_number(&line, "files", files_max);
    node_log_number(&line, key, left);
    node_log_end(&line);
    return left;
}

void node_files_fit(struct node_config *config, const struct node_log *log)
{
    config->connections_max =
        fit(config->connections_max, log, NODE_FILES_OWN, "connections");
}

uint64_t node_files_fit_http(const struct node_config *config,
                             const struct node_log *log)
{
    const uint64_t wanted = config->http.connections_max;
    const uint64_t others =
        NODE_FILES_OWN + config->connections_max + HTTP_FILES_OWN;

    /* Half of the connections may have a video open. */
    (void)raise_limit(others + wanted + wanted / 2);
    return fit(wanted, log, others, "http-connections");
}
