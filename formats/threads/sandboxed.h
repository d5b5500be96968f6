/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sandboxed.h - reads a stranger's page or ZIP file in a child process that has
 * no ledger, no other file and no network.
 *
 * The child is a helper (system/helper.h) that prints the posts. Where the
 * system has no sandbox, the file is read in this process.
 */
#ifndef ASSAY_FORMATS_THREADS_SANDBOXED_H
#define ASSAY_FORMATS_THREADS_SANDBOXED_H

#include "thread.h"

#define FMT_SANDBOXED_CHILD "assay-thread"

/* As fmt_thread_read; also ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err fmt_sandboxed_thread_read(const struct fmt_thread_file *file,
                                         struct fmt_thread *thread_out);

#endif
