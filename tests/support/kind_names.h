/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kind_names.h - reads the names of kinds in test vectors.
 */
#ifndef ASSAY_TESTS_SUPPORT_KIND_NAMES_H
#define ASSAY_TESTS_SUPPORT_KIND_NAMES_H

#include "protocol/kind_row.h"

/* The first kind with that name; 0 if there is none. */
static inline uint64_t test_kind_by_name(struct assay_bytes name)
{
    uint64_t kind = assay_kind_next(0);

    while (kind != 0 &&
           !assay_bytes_equal(assay_bytes_of(assay_kind_name(kind)), name)) {
        kind = assay_kind_next(kind);
    }
    return kind;
}

#endif
