/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warc_gzip.h - unpacks a WARC file that is packed with gzip, as a whole or
 * record by record.
 */
#ifndef ASSAY_FORMATS_WARC_WARC_GZIP_H
#define ASSAY_FORMATS_WARC_WARC_GZIP_H

#include "reader.h"

/* Adds the sound members to the reader's spool, and names the damaged ones.
 * Fails with the errors of the reader and of reading. */
ASSAY_MUST_CHECK
enum assay_err fmt_warc_gunzip(struct fmt_reader *reader,
                               struct fmt_window *file);

#endif
