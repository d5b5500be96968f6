/* SPDX-License-Identifier: Apache-2.0 */
/*
 * links.h - which earlier records of its log a new record names, beside the
 * one before it.
 *
 * With them a chain of prev leads from any record of a log to any earlier one
 * in few steps, whatever lies between: some 50 in a log of 300,000. That is
 * what keeps a proof small (docs/engineers/records.md, section 10).
 */
#ifndef ASSAY_PROTOCOL_RECORD_LINKS_H
#define ASSAY_PROTOCOL_RECORD_LINKS_H

#include <stddef.h>
#include <stdint.h>

#define ASSAY_LINKS_MAX 2

/* Writes the numbers (seq) that record seq of a log links back to, the larger
 * first, and returns how many there are. */
size_t assay_links_of(uint64_t seq, uint64_t seqs_out[ASSAY_LINKS_MAX]);

#endif
