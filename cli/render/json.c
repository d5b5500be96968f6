/* SPDX-License-Identifier: Apache-2.0 */
#include "json.h"

#include "../report.h"

static enum cli_exit finish(enum assay_err err)
{
    if (err == ASSAY_OK && fflush(stdout) != 0) {
        err = ASSAY_E_IO;
    }
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("standard output", err, NULL);
}

enum cli_exit cli_doc_print(struct fmt_doc *doc, json_t *document)
{
    return finish(fmt_doc_write(doc, document, stdout));
}

enum cli_exit cli_doc_print_line(struct fmt_doc *doc, json_t *document)
{
    return finish(fmt_doc_write_line(doc, document, stdout));
}
