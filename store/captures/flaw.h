/* SPDX-License-Identifier: Apache-2.0 */
/*
 * flaw.h - why a reader of a saved file doesn't see a quote as it is signed.
 */
#ifndef ASSAY_STORE_CAPTURES_FLAW_H
#define ASSAY_STORE_CAPTURES_FLAW_H

#include "protocol/buffer.h"

enum store_quote_flaw {
    STORE_FLAW_NONE,
    STORE_FLAW_DIFFERS,     /* The file shows other words in its place. */
    STORE_FLAW_HIDDEN,      /* A page hides all of it. */
    STORE_FLAW_FORMULA,     /* It is the flat text of another formula. */
    STORE_FLAW_ACROSS_ROWS, /* It joins different rows of a PDF's table. */
    STORE_FLAW_COVERED      /* A PDF strikes out, covers or omits words. */
};

/* Begin with zeros, and clear the words in any case. */
struct store_quote_difference {
    enum store_quote_flaw flaw;
    struct assay_buffer words; /* The other words, if it differs. */
};

/* Its name in JSON and in the keys of messages; NULL for none. */
static inline const char *store_flaw_name(enum store_quote_flaw flaw)
{
    static const char *const names[] = {[STORE_FLAW_DIFFERS] = "differs",
                                        [STORE_FLAW_HIDDEN] = "hidden",
                                        [STORE_FLAW_FORMULA] = "formula",
                                        [STORE_FLAW_ACROSS_ROWS] =
                                            "across-rows",
                                        [STORE_FLAW_COVERED] = "covered"};

    return names[flaw];
}

#endif
