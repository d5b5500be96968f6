/* SPDX-License-Identifier: Apache-2.0 */
/*
 * noise.h - what stands in a cell without saying anything: control characters,
 * placeholders and filler.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_NOISE_H
#define ASSAY_WORKFLOW_IMPORT_NOISE_H

#include "formats/tables/table.h"

/* A copy without colour codes and other control characters, in which line ends
 * are LF. */
struct assay_bytes import_noise_without_controls(struct fmt_table *table,
                                                 struct assay_bytes text);

/* What people and programs write where they have nothing to say. */
bool import_noise_is_placeholder(struct assay_bytes text);

/* The text, unless it is a score or a tick box, which explains nothing. */
struct assay_bytes import_noise_unless_filler(struct assay_bytes text);

/* What programs write where they have no date. */
bool import_noise_is_zero_day(const char *day);

#endif
