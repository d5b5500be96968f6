/* SPDX-License-Identifier: Apache-2.0 */
/*
 * size.h - sizes as people type and read them: 512K, 64M, 10G, in steps of
 * 1024.
 */
#ifndef ASSAY_FORMATS_INPUT_SIZE_H
#define ASSAY_FORMATS_INPUT_SIZE_H

#include "protocol/bytes.h"

bool fmt_size_read(struct assay_bytes text, uint64_t *size_out);

struct fmt_size {
    char text[24];
};

/* Such as "1.5 GiB". */
struct fmt_size fmt_size_of(uint64_t size);

#endif
