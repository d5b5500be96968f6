/* SPDX-License-Identifier: Apache-2.0 */
/*
 * transfer.h - a thread as bytes, from one process to another of the same
 * program. The hash of its file is left out.
 */
#ifndef ASSAY_FORMATS_THREADS_TRANSFER_H
#define ASSAY_FORMATS_THREADS_TRANSFER_H

#include "protocol/buffer.h"
#include "thread.h"

void fmt_transfer_write(const struct fmt_thread *thread,
                        struct assay_buffer *out);

/* Takes any bytes. Clear the thread in any case. ASSAY_E_MALFORMED,
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err
fmt_transfer_read(struct assay_bytes bytes, struct fmt_thread *thread_out);

#endif
