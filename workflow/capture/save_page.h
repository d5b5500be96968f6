/* SPDX-License-Identifier: Apache-2.0 */
/*
 * save_page.h - a page as captures that belong together: the document, which is
 * quoted, a WARC file with the server's answers, and a picture.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_SAVE_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_SAVE_PAGE_H

#include "cli/write/signer.h"
#include "formats/warc/http_exchange.h"

#include "protocol/kinds/capture.h"

/* What the command line says about the pages to keep. */
struct capture_keeper {
    struct cli_context *context;
    const struct cli_args *args;
    const struct cli_signer *signer;  /* Without a secret, nothing is signed. */
    const struct assay_capture *said; /* Goes before what a page says. */
};

/* All of it is borrowed. */
struct capture_web_page {
    const struct fmt_exchange *document;
    const char *tool;
    const char *media_type;   /* NULL: by the document's head or bytes. */
    struct assay_bytes title; /* Left out if no record could hold it. */
    const struct fmt_exchange *answers; /* Redirects, then the last answer. */
    size_t answer_count;                /* 0: there is no WARC file. */
    struct assay_bytes picture;         /* PNG, or no bytes. */
    bool is_one_of_many;                /* It is told in one line. */
};

/* Stores the parts of a page, signs all or none, and prints the document's id.
 */
enum cli_exit capture_keep_page(const struct capture_keeper *keeper,
                                const struct capture_web_page *page);

/* Prints the bodies of a page's captures in one line, for another signer. */
enum cli_exit capture_keep_print_unsigned(const struct assay_capture *captures,
                                          size_t count);

#endif
