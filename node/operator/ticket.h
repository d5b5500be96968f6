/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ticket.h - proves for an hour that its holder could use the control socket.
 * An address would prove nothing: behind a proxy, all come from the loopback.
 */
#ifndef ASSAY_NODE_OPERATOR_TICKET_H
#define ASSAY_NODE_OPERATOR_TICKET_H

#include <stdbool.h>
#include <stdint.h>

#define NODE_TICKET_SIZE 56
#define NODE_TICKET_S 3600

/* Random. */
struct node_ticket_key {
    uint8_t bytes[32];
};

void node_ticket_make(const struct node_ticket_key *key, uint64_t now_s,
                      char ticket_out[NODE_TICKET_SIZE]);

/* Accepts NULL for the ticket. */
bool node_ticket_is_good(const struct node_ticket_key *key, const char *ticket,
                         uint64_t now_s);

#endif
