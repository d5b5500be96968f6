/* SPDX-License-Identifier: Apache-2.0 */
/*
 * originals.h - the record that a copy stands for in a room. Failures are noted
 * in the visibility. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_ORIGINALS_H
#define ASSAY_STORE_PUBLIC_ORIGINALS_H

#include "visibility.h"

/* Finds the record of which this one is a copy, unless that is the private
 * original of an edited file. */
bool store_original_find(struct store_visibility *visibility,
                         const struct assay_record *copy,
                         struct store_row *original_out);

#endif
