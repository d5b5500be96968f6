/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mend.h - corrects a single wrong bit in a row of the table records, the usual
 * damage by a disk or by memory. Not installed.
 *
 * The hashes and the signature of a record show which bit it was: with any
 * other bit changed, they still don't match.
 */
#ifndef ASSAY_STORE_INTEGRITY_MEND_H
#define ASSAY_STORE_INTEGRITY_MEND_H

#include <stdbool.h>

#include "protocol/bytes.h"

/* The longest row that is tried, in bytes: a quarter of a second of work. */
#define STORE_MEND_MAX 4096

/* Corrects the bytes of a row. Returns whether they now verify; *bit_out is
 * then the number of the bit that was changed. Otherwise they are as before. */
bool store_mend_row(uint8_t *bytes, size_t len, size_t *bit_out);

#endif
