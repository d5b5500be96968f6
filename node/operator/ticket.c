/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A ticket is the access token in the address of the operator's page. A restart
 * ends all tickets.
 */
#include "ticket.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void node_ticket_make(const struct node_ticket_key *key, uint64_t now_s,
                      char ticket_out[NODE_TICKET_SIZE])
{
    const size_t len =
        (size_t)snprintf(ticket_out, NODE_TICKET_SIZE, "%" PRIu64 "-", now_s);
    uint8_t tag[16];

    (void)crypto_generichash(tag, sizeof(tag), (const uint8_t *)ticket_out, len,
                             key->bytes, sizeof(key->bytes));
    (void)sodium_bin2hex(ticket_out + len, NODE_TICKET_SIZE - len, tag,
                         sizeof(tag));
}

bool node_ticket_is_good(const struct node_ticket_key *key, const char *ticket,
                         uint64_t now_s)
{
    char expected[NODE_TICKET_SIZE];

    if (ticket == NULL) {
        return false;
    }
    const uint64_t made_s = strtoull(ticket, NULL, 10);

    node_ticket_make(key, made_s, expected);
    return made_s <= now_s && now_s - made_s < NODE_TICKET_S &&
           strlen(ticket) == strlen(expected) &&
           sodium_memcmp(ticket, expected, strlen(expected)) == 0;
}
