/* SPDX-License-Identifier: Apache-2.0 */
/*
 * save.h - stores a file, or the parts of a page, and gives them to the
 * job's caller.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_SAVE_H
#define ASSAY_WORKFLOW_CAPTURE_SAVE_H

#include "formats/warc/http_exchange.h"
#include "job.h"

/* All of it is borrowed. */
struct capture_web_page {
    const struct fmt_exchange *document;
    const char *tool;
    const char *media_type;   /* NULL: by the document's head or bytes. */
    struct assay_bytes title; /* Left out if no record could hold it. */
    const struct fmt_exchange *answers; /* Redirects, then the last answer. */
    size_t answer_count;                /* 0: there is no WARC file. */
    struct assay_bytes picture;         /* PNG, or no bytes. */
    struct assay_bytes screen;          /* The same, for its first screen. */
    bool is_one_of_many;
    bool omits_answers; /* They only show the way; there is no WARC file. */
    const struct fmt_exchange *posts; /* Further answers, for the WARC file. */
    size_t posts_count;
};

enum capture_reason capture_save_page(struct capture_job *job,
                                      const struct capture_web_page *page);

/* Reads fd to its end. The name helps to tell the media type. */
enum capture_reason capture_save_file(struct capture_job *job, const char *name,
                                      int fd);

#endif
