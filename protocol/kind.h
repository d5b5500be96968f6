/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kind.h - words for the kinds of record and their relations, and groups of
 * both.
 */
#ifndef ASSAY_PROTOCOL_KIND_H
#define ASSAY_PROTOCOL_KIND_H

#include "kind_numbers.h"

/* Whether this version knows the kind: the numbers above have gaps. */
bool assay_kind_is_known(uint64_t kind);

/* The word for a kind ("found", "claim", ...); "unknown" for others. */
const char *assay_kind_name(uint64_t kind);

/* The type that a record kind is written with. */
enum assay_id_type assay_id_type_of_kind(uint64_t kind);

/* The word for a relation ("on", "same-as", ...); "unknown" for others. */
const char *assay_relation_name(uint64_t relation);

/* The relation with that name; 0 if there is none. */
uint64_t assay_relation_by_name(struct assay_bytes name);

/* Whether a relation joins two claims (16 to 31). */
bool assay_relation_is_link(uint64_t relation);

/* Whether the kind decides who may speak, and so counts only in a root's
 * log: 1 to 15, known or not. */
bool assay_kind_is_authority(uint64_t kind);

/* Whether a record of this kind is the first of a log of its own: found and
 * rotate. */
bool assay_kind_is_root(uint64_t kind);

/* Whether the kind is a takedown, a separation, a move or a site. */
bool assay_kind_is_decision(uint64_t kind);

#endif
