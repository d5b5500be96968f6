/* SPDX-License-Identifier: Apache-2.0 */
/*
 * difference.h - shows how a quote differs from the nearest passage of a page:
 *
 *     You gave:     cut burglaries by [13] % since
 *     The page has: cut burglaries by [12] % since
 */
#ifndef ASSAY_FORMATS_QUOTE_DIFFERENCE_H
#define ASSAY_FORMATS_QUOTE_DIFFERENCE_H

#include "protocol/buffer.h"

/* Adds the two lines to out. passage may have more words at its ends. With
 * is_literal, what folding ignores is a difference, too. Adds nothing if the
 * two have little in common. Returns the part of passage that is shown. */
struct assay_bytes fmt_difference_write(struct assay_bytes quote,
                                        struct assay_bytes passage,
                                        bool is_literal,
                                        struct assay_buffer *out);

#endif
