/* SPDX-License-Identifier: Apache-2.0 */
/*
 * redirect.h - where a node is, if its room's address redirects. No I/O.
 */
#ifndef ASSAY_NODE_NET_REDIRECT_H
#define ASSAY_NODE_NET_REDIRECT_H

#include "../config/endpoint.h"
#include "failure.h"

/* For one dial. A room that has moved twice, each time with a step from http to
 * https, needs four. */
#define NODE_REDIRECTS_MAX 5

/* The Location in the head of a response; no bytes unless it is a redirect.
 * Borrows from head. */
struct assay_bytes node_redirect_location(struct assay_bytes head);

/* Moves an address to a location, after count other redirects. The address
 * keeps its node and its rules. False, with the failure, if the redirect must
 * not be followed. */
bool node_redirect_follow(struct node_address *address,
                          struct assay_bytes location, size_t count,
                          struct node_failure *failure_out);

/* Adds to a failure that a redirect has led to this address. */
void node_redirect_explain(const struct node_address *address,
                           struct node_failure *failure);

#endif
