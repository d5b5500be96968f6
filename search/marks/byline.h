/* SPDX-License-Identifier: Apache-2.0 */
/*
 * byline.h - the author and date above a pasted post, as in
 * "Ann Lee @ann · 3 March 2026".
 *
 * A byline ends with its line, though it has no full stop. The first half of a
 * wrapped sentence must not pass for one, since it may deny the second. So a
 * byline has nothing but a name or an account, and perhaps a date set apart
 * from it.
 */
#ifndef ASSAY_SEARCH_MARKS_BYLINE_H
#define ASSAY_SEARCH_MARKS_BYLINE_H

#include "protocol/bytes.h"

/* The bytes of the byline with which a text begins; 0 without one. It may take
 * several short lines. */
size_t search_byline_len(struct assay_bytes text);

#endif
