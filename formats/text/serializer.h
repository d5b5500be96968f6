/* SPDX-License-Identifier: Apache-2.0 */
/*
 * serializer.h - values as bytes, from one process to another of the same
 * program. The same calls write and read, so a struct's members are listed only
 * once. Reading takes any bytes.
 */
#ifndef ASSAY_FORMATS_TEXT_SERIALIZER_H
#define ASSAY_FORMATS_TEXT_SERIALIZER_H

#include "protocol/buffer.h"

struct fmt_serializer {
    struct assay_buffer *out; /* NULL: it reads. */
    struct assay_bytes rest;  /* What is still to be read. */
    bool has_failed;          /* In reading. */
};

/* Each writes its value and returns it, or returns the value that it has read.
 * A text that is read is UTF-8, ends with a zero, and borrows from rest. A text
 * may be missing, and a string NULL. */
uint64_t fmt_serializer_number(struct fmt_serializer *serializer,
                               uint64_t number);
struct assay_bytes fmt_serializer_text(struct fmt_serializer *serializer,
                                       struct assay_bytes text);
const char *fmt_serializer_string(struct fmt_serializer *serializer,
                                  const char *string);
bool fmt_serializer_flag(struct fmt_serializer *serializer, bool flag);

#endif
