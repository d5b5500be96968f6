/* SPDX-License-Identifier: Apache-2.0 */
/*
 * roster.h - the bodies that say where desks can be reached: a roster, and a
 * desk record with its node's address.
 *
 *   roster { 0: salt, 1: name, + 2: [* [ team, node, ? address ] ] }
 *   desk   { 0: salt, 1: node, + 2: address }
 */
#ifndef ASSAY_PROTOCOL_KINDS_ROSTER_H
#define ASSAY_PROTOCOL_KINDS_ROSTER_H

#include "body.h"

/* As many fit into a body with addresses of 90 bytes. */
#define ASSAY_ROSTER_MAX 200

/* Bytes in the address of a node's room. */
#define ASSAY_ADDRESS_MAX ASSAY_NAME_MAX

struct assay_roster_entry {
    struct assay_id team;
    struct assay_key node;
    struct assay_bytes address; /* Of the node's room; may be none. */
};

struct assay_roster {
    struct assay_bytes name;
    struct assay_roster_entry entries[ASSAY_ROSTER_MAX];
    size_t count;
};

/* Reads a roster, borrowing from its body. False if the body is not held or is
 * malformed. A list that is wrong has no entries. */
bool assay_roster_read(const struct assay_record *record,
                       struct assay_roster *roster_out);

/* The entry of a team; NULL. */
const struct assay_roster_entry *
assay_roster_entry_of(const struct assay_roster *roster,
                      const struct assay_id *team);

/* Whether a text can be the address of a node's room: a URL that ends with a
 * slash, without user, query or fragment. */
bool assay_address_is_right(struct assay_bytes text);

/* The address in a desk record, borrowed; or none. */
struct assay_bytes assay_desk_address(const struct assay_record *record);

/* Writes the body of a desk record. The address may be none. */
void assay_desk_write(const struct assay_key *node, struct assay_bytes address,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer);

#endif
