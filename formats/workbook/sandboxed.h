/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sandboxed.h - unpacks and parses a workbook in a child process that has no
 * ledger, no other file and no network.
 *
 * The child is a helper (system/helper.h) that prints the cells. Where the
 * system has no sandbox, the workbook is read in this process.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_SANDBOXED_H
#define ASSAY_FORMATS_WORKBOOK_SANDBOXED_H

#include "workbook.h"

/* As fmt_workbook_read; also ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err fmt_sandboxed_workbook_read(struct assay_bytes bytes,
                                           fmt_workbook_sheet_fn take,
                                           void *context,
                                           struct fmt_remark *remark);

#endif
