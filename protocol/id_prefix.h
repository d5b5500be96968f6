/* SPDX-License-Identifier: Apache-2.0 */
/*
 * id_prefix.h - the beginnings of ids (id.h), and what they match.
 */
#ifndef ASSAY_PROTOCOL_ID_PREFIX_H
#define ASSAY_PROTOCOL_ID_PREFIX_H

#include "id.h"

/* The prefix of a type, for instance "claim"; static. */
const char *assay_id_type_name(enum assay_id_type type);

/* Whether 32 bytes begin with the prefix's bits. */
bool assay_id_matches(const struct assay_id_prefix *prefix,
                      const uint8_t *bytes);

/* Upper and lower bound of the first eight bytes of what can match, as
 * big-endian numbers, for a search in an ordered index. */
void assay_id_range(const struct assay_id_prefix *prefix, uint64_t *first_out,
                    uint64_t *last_out);

#endif
