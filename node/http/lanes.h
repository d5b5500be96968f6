/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lanes.h - decides which worker makes a request's reply, and for how long.
 *
 * A lane is a queue with workers of its own, so that one sort of request can't
 * hold up another. These are the lanes in which a request begins:
 *
 *   BUILT_IN  the health check and the program's own files
 *   DESK      the desk app's calls, and the operator's page
 *   FORMS     readers' reports and partners' requests, which write
 *   SEARCH    searches
 *   TEXTS     readers' long texts
 *   READERS   all other pages
 *
 * A page moves on from READERS, and is begun anew, if it has used up that
 * lane's small budget of reads (COSTLY), must wait for the bucket (FILES) or
 * needs a picture (DRAWING). So nothing stays long in front of ordinary pages.
 * A reader's request that uses up a later lane's budget, too, is refused.
 *
 * A request that equals one at work gets no job, but waits for that reply. A
 * reader's job is cancelled once all who wait for it have left.
 *
 * All functions are for the server's thread.
 */
#ifndef ASSAY_NODE_HTTP_LANES_H
#define ASSAY_NODE_HTTP_LANES_H

#include "exchange.h"

/* The eventfd is written when a reply is ready. Stop after ASSAY_E_NOMEM, too.
 */
ASSAY_MUST_CHECK
enum assay_err node_lanes_start(struct node_exchanges *all, int wake_fd);

/* False if too many such requests are waiting. */
bool node_lanes_have_room(const struct node_exchange *exchange);

/* Gives the exchange its reply, if the cache has it. */
bool node_lanes_find_cached(struct node_exchange *exchange);

/* Takes an exchange whose connection is suspended, and resumes that later. If
 * the exchange has no reply then, the server is too busy. */
void node_lanes_add(struct node_exchange *exchange);

/* Collects replies from the workers and gives them new jobs. If they have been
 * stopped, the jobs that are left are refused. */
void node_lanes_dispatch(struct node_exchanges *all, bool is_stopped);

/* Cancels the jobs whose clients have left. */
void node_lanes_sweep(struct node_exchanges *all, uint64_t now_ms);

/* Cancels readers' long jobs, and waits for the others. Dispatch afterwards. */
void node_lanes_stop(struct node_exchanges *all);

#endif
