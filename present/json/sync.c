/* SPDX-License-Identifier: Apache-2.0 */
#include "sync.h"

#include "formats/text/display.h"
#include "formats/text/json_writer.h"

#include <stdio.h>

static void write_json(const struct assay_control_progress *progress,
                       char line_out[PRESENT_SYNC_LINE_SIZE])
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-sync/1");

    fmt_doc_put_id(&doc, document, "node", ASSAY_ID_NODE, progress->node.bytes);
    fmt_doc_put_bool(&doc, document, "is_synced", progress->is_synced);
    fmt_doc_put_number(&doc, document, "records_in", progress->records_in);
    fmt_doc_put_number(&doc, document, "records_out", progress->records_out);
    fmt_doc_put_number(&doc, document, "bytes_in", progress->bytes_in);
    fmt_doc_put_number(&doc, document, "bytes_out", progress->bytes_out);
    fmt_doc_put_bool(&doc, document, "shares_no_team",
                     progress->shares_no_team);
    fmt_doc_put_bool(&doc, document, "skips_own_team",
                     progress->has_unfollowed);
    const size_t len = json_dumpb(document, line_out,
                                  PRESENT_SYNC_LINE_SIZE - 1, JSON_COMPACT);

    line_out[len < PRESENT_SYNC_LINE_SIZE && !doc.has_failed ? len : 0] = '\0';
    json_decref(document);
}

void present_sync_line(const struct assay_control_progress *progress,
                       bool is_json, bool lacks_more,
                       char line_out[PRESENT_SYNC_LINE_SIZE])
{
    const bool is_in_step = progress->is_synced && !progress->shares_no_team;
    const char *good = lacks_more ? "Synced" : "In step";
    char node[ASSAY_ID_TEXT_MAX];
    char in[FMT_NUMBER_MAX];
    char out[FMT_NUMBER_MAX];

    if (is_json) {
        write_json(progress, line_out);
        return;
    }
    fmt_id_short(ASSAY_ID_NODE, progress->node.bytes, 0, node);
    fmt_number(progress->records_in, in);
    fmt_number(progress->records_out, out);
    (void)snprintf(line_out, PRESENT_SYNC_LINE_SIZE,
                   "%s with %s: %s new records received, %s sent.",
                   is_in_step ? good : "Not in step", node, in, out);
}
