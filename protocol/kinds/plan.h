/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plan.h - the body of a schedule: signed records, and when to store them.
 *
 *   { 0: salt, ? 1: note, + 2: [ time, [ + [ envelope, body ] ] ] }
 */
#ifndef ASSAY_PROTOCOL_KINDS_PLAN_H
#define ASSAY_PROTOCOL_KINDS_PLAN_H

#include "body.h"

/* More full publish records than these don't fit into a body. */
#define ASSAY_PLAN_MAX 16

struct assay_plan_item {
    struct assay_bytes envelope;
    struct assay_bytes body;
};

struct assay_plan {
    uint64_t at_s; /* Unix time. */
    struct assay_plan_item items[ASSAY_PLAN_MAX];
    size_t count;
};

/* Reads the plan of a schedule, borrowing from its body. Signatures are not
 * checked. False if the body is not held or has no right plan. */
bool assay_plan_read(const struct assay_record *schedule,
                     struct assay_plan *plan_out);

/* Whether the plan of a schedule has the record with this id. */
bool assay_plan_has(const struct assay_record *schedule,
                    const struct assay_id *id);

/* Writes a schedule's body. */
void assay_plan_write(const struct assay_plan *plan,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer);

#endif
