/* SPDX-License-Identifier: Apache-2.0 */
/*
 * order.h - what picture.c asks of its child, and how the child answers. Both
 * are the same program, so structs travel as they lie in memory.
 */
#ifndef ASSAY_FORMATS_IMAGE_ORDER_H
#define ASSAY_FORMATS_IMAGE_ORDER_H

#include "protocol/bytes.h"
#include "protocol/err.h"
#include "system/library.h"

enum fmt_sign {
    FMT_SIGN_OPEN,
    FMT_SIGN_TRUE,
    FMT_SIGN_MIXED,
    FMT_SIGN_DIFFER,
    FMT_SIGN_FALSE,
    FMT_SIGN_MISLEADING
};

enum fmt_order_part {
    FMT_ORDER_WORDS,
    FMT_ORDER_BY,
    FMT_ORDER_SITE_NAME,
    FMT_ORDER_FILE, /* The picture, or a card's logo. */
    FMT_ORDER_PARTS
};

/* The child's input is this struct, and then the bytes of each part. */
struct fmt_order {
    struct assay_bytes parts[FMT_ORDER_PARTS];
    uint32_t colour;
    uint32_t site_colour;
    enum fmt_sign sign;
    int side_max; /* 0 asks for a card. */
};

#define FMT_ORDER_REASON_SIZE 160

/* The child's output is this struct, and then the picture. */
struct fmt_order_answer {
    enum assay_err err;
    enum system_library missing;
    char reason[FMT_ORDER_REASON_SIZE]; /* The decoder's own words. */
};

/* The child's life: reads an order, confines itself, draws, and answers.
 * Returns the exit code. */
int fmt_order_serve(void);

#endif
