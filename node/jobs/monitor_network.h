/* SPDX-License-Identifier: Apache-2.0 */
/*
 * monitor_network.h - the monitor's look at other machines: peers, mirrors, and
 * the desks' partners, alliances and websites.
 */
#ifndef ASSAY_NODE_JOBS_MONITOR_NETWORK_H
#define ASSAY_NODE_JOBS_MONITOR_NETWORK_H

#include "monitor.h"

/* After a failure, the conditions stay as they were. */
void node_monitor_network(struct store_ledger *ledger,
                          const struct node_monitor *monitor, uint64_t now_s);

#endif
