/* SPDX-License-Identifier: Apache-2.0 */
/*
 * overview.h - the operator's page: the node's health, size and peers.
 */
#ifndef ASSAY_NODE_OVERVIEW_H
#define ASSAY_NODE_OVERVIEW_H

#include "web/html/layout.h"

struct node;

/* Writes the page; on the loop's thread. */
void node_overview_write(const struct node *node, struct web_page *page);

#endif
