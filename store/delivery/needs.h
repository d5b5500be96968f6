/* SPDX-License-Identifier: Apache-2.0 */
/*
 * needs.h - the records that a node needs in order to have a correction or a
 * removal (PROTOCOL 5.8). Not installed.
 */
#ifndef ASSAY_STORE_DELIVERY_NEEDS_H
#define ASSAY_STORE_DELIVERY_NEEDS_H

#include "../view.h"
#include "protocol/messages/transfer.h"

/* As many as one request can ask for, each once. Begin with zeros. */
struct store_needs {
    struct assay_id ids[ASSAY_WANT_MAX];
    uint32_t with_body; /* A bit for each whose body is needed, too. */
    size_t count;
};

/* Adds a tracked record, its new wording or its sign-offs, and what publishes
 * these. Returns their bits. If they don't fit or can't be read, it returns 0
 * and changes nothing. */
uint32_t store_needs_add(struct store_view *view, const struct assay_id *id,
                         struct store_needs *needs);

#endif
