/* SPDX-License-Identifier: Apache-2.0 */
/*
 * phone.h - finds what looks like a phone number. The desk app has the same
 * rule; tests/vectors/private.json has the examples of both.
 */
#ifndef ASSAY_FORMATS_QUOTE_PHONE_H
#define ASSAY_FORMATS_QUOTE_PHONE_H

#include "fold.h"

/* Moves to the next number in a text; begin with zeros. False at the end. */
bool fmt_phone_next(struct assay_bytes text, struct fmt_range *number);

#endif
