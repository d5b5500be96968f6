/* SPDX-License-Identifier: Apache-2.0 */
#include "same_file.h"

#include "captures.h"
#include "entries.h"
#include "formats/quote/phrases.h"
#include "system/array.h"
#include "workflow/blackout/same_file.h"

/* More than a dialog can show. */
#define CHECKS_MAX 100

static enum assay_err find_same_file(struct web_desk_call *call,
                                     struct blackout_same_file *same_out)
{
    struct assay_capture capture;
    struct store_row row;
    const enum assay_err err = web_desk_capture(call, &row, &capture);

    return err == ASSAY_OK ? blackout_same_file_find(call->view, &call->me.team,
                                                     &row, same_out)
                           : err;
}

enum assay_err web_desk_blacked_out_in(struct web_desk_call *call)
{
    const struct assay_bytes text = fmt_doc_text(call->in, "text");
    json_t *list = web_desk_list(call, call->out, "words");
    struct assay_buffer ranges = {0};
    struct blackout_same_file same = {0};
    const enum assay_err err = find_same_file(call, &same);

    fmt_doc_put_bool(&call->doc, call->out, "has_any", same.phrases.len > 0);
    fmt_phrases_find(&same.phrases, text, &ranges);
    const struct fmt_range *all = system_array_items(&ranges);

    for (size_t i = 0; i < ranges.len / sizeof(*all); i++) {
        fmt_doc_add(&call->doc, list,
                    json_stringn((const char *)text.data + all[i].begin,
                                 all[i].end - all[i].begin));
    }
    call->doc.has_failed |= ranges.has_failed;
    assay_buffer_clear(&ranges);
    blackout_same_file_clear(&same);
    return err;
}

enum assay_err web_desk_checks_with(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "claims");
    struct blackout_same_file same = {0};
    struct store_row row;
    enum assay_err err = find_same_file(call, &same);

    for (size_t i = 0; err == ASSAY_OK && i < same.pictured.count &&
                       json_array_size(list) < CHECKS_MAX;
         i++) {
        err = store_view_by_lsn(call->view, same.pictured.list[i], &row);
        if (err == ASSAY_OK && row.record.body.data != NULL) {
            fmt_doc_add(&call->doc, list,
                        web_entry_of_claim(call, &row.record.id));
        }
    }
    blackout_same_file_clear(&same);
    return err;
}
