/* SPDX-License-Identifier: Apache-2.0 */
/*
 * buffer.h - bytes that grow at their end.
 *
 * When memory runs out, the buffer notes that and ignores what follows. So the
 * caller adds without checking, and asks assay_buffer_err once.
 */
#ifndef ASSAY_PROTOCOL_BUFFER_H
#define ASSAY_PROTOCOL_BUFFER_H

#include "bytes.h"
#include "err.h"

/* Zeros are an empty buffer. End it with assay_buffer_clear. */
struct assay_buffer {
    uint8_t *data; /* NULL while nothing was added. */
    size_t len;    /* The caller may lower it. */
    size_t cap;
    bool has_failed;
};

/* bytes must not lie in the buffer itself. */
void assay_buffer_add(struct assay_buffer *buffer, struct assay_bytes bytes);
void assay_buffer_add_byte(struct assay_buffer *buffer, uint8_t byte);

/* Adds a Unicode scalar value as UTF-8. */
void assay_buffer_add_char(struct assay_buffer *buffer, uint32_t code_point);

/* What is there, borrowed until the next change. Its data is never NULL. */
struct assay_bytes assay_buffer_bytes(const struct assay_buffer *buffer);

/* ASSAY_E_NOMEM if anything could not be added. */
ASSAY_MUST_CHECK
enum assay_err assay_buffer_err(const struct assay_buffer *buffer);

void assay_buffer_clear(struct assay_buffer *buffer);

/* Clears a buffer that helped to fill result. If it has failed, so has
 * result. */
void assay_buffer_clear_for(struct assay_buffer *buffer,
                            struct assay_buffer *result);

#endif
