/* SPDX-License-Identifier: Apache-2.0 */
/*
 * transfer.h - a workbook's sheets as bytes, from one process to another of the
 * same program.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_TRANSFER_H
#define ASSAY_FORMATS_WORKBOOK_TRANSFER_H

#include "protocol/buffer.h"
#include "workbook.h"

/* Reads a workbook, and adds its sheets and any reason to refuse it to out.
 * ASSAY_E_LIBRARY, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_workbook_transfer_write(struct assay_bytes workbook,
                                           struct assay_buffer *out);

/* As fmt_workbook_read, from the output of fmt_workbook_transfer_write. Takes
 * any bytes; ASSAY_E_TRUNCATED if they are not of that form. */
ASSAY_MUST_CHECK
enum assay_err fmt_workbook_transfer_read(struct assay_bytes bytes,
                                          fmt_workbook_sheet_fn take,
                                          void *context,
                                          struct fmt_remark *remark);

#endif
