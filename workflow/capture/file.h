/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file.h - stores a file that a person gives. Video and sound may be larger
 * than other files, and are examined. If they are faulty, those up to the usual
 * size get a note, and larger ones are refused.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_FILE_H
#define ASSAY_WORKFLOW_CAPTURE_FILE_H

#include "job.h"

/* Reads fd to its end, and sets the capture's size and hash. If it has no media
 * type, it gets a static one. Of the job, it needs the ledger and note. */
enum capture_reason capture_store_file(struct capture_job *job,
                                       const char *name, int fd,
                                       struct assay_capture *capture);

/* Gives a stored capture a static media type if it has none, by its bytes and a
 * name, which may be empty. */
ASSAY_MUST_CHECK
enum assay_err capture_guess_type(const struct capture_job *job,
                                  const char *name,
                                  struct assay_capture *capture);

#endif
