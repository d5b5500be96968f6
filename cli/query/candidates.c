/* SPDX-License-Identifier: Apache-2.0 */
#include "candidates.h"

#include "../render/json.h"
#include "present/json/hits.h"
#include "present/json/record.h"

static enum assay_err add_claim(struct fmt_doc *doc, json_t *list,
                                struct store_view *view,
                                const struct assay_id *id)
{
    struct store_item item;
    struct store_row row;
    const enum assay_err err = store_item_find(view, id, &row, &item);

    if (err == ASSAY_OK) {
        json_t *record = fmt_doc_object(doc);

        present_record_put_whole(doc, record, view, &item);
        fmt_doc_add(doc, list, record);
    }
    return err;
}

static enum cli_exit print(const struct cli_context *context,
                           struct store_view *view,
                           const struct cli_candidates *candidates)
{
    static const char *const names[] = {[CLI_FIT_NONE] = "none",
                                        [CLI_FIT_SEVERAL] = "several",
                                        [CLI_FIT_DOUBTFUL] = "doubtful"};
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-candidates/1");
    json_t *claims = fmt_doc_list(&doc);
    json_t *suggestions = fmt_doc_list(&doc);
    json_t *list = candidates->fit == CLI_FIT_NONE ? suggestions : claims;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < candidates->count; i++) {
        err = add_claim(&doc, list, view, &candidates->ids[i]);
    }
    fmt_doc_put_word(&doc, document, "fit", names[candidates->fit]);
    fmt_doc_put(&doc, document, "claims", claims);
    fmt_doc_put_bool(&doc, document, "has_more", candidates->has_more);
    fmt_doc_put(&doc, document, "suggestions", suggestions);
    present_json_put_replaced(&doc, document, "replaced_in",
                              &candidates->replaced);
    if (err != ASSAY_OK) {
        json_decref(document);
        return cli_context_err(context, err);
    }
    return cli_doc_print(&doc, document);
}

void cli_candidates_add(struct cli_candidates *candidates,
                        const struct assay_id *id)
{
    for (size_t i = 0; i < candidates->count; i++) {
        if (assay_id_equal(&candidates->ids[i], id)) {
            return;
        }
    }
    if (candidates->count == CLI_CANDIDATES_MAX) {
        candidates->has_more = true;
    } else {
        candidates->ids[candidates->count++] = *id;
    }
}

enum cli_exit cli_candidates_print(const struct cli_context *context,
                                   struct store_view *view,
                                   const struct cli_candidates *candidates,
                                   enum cli_exit code)
{
    const enum cli_exit printed =
        context->json ? print(context, view, candidates) : CLI_DONE;

    return printed == CLI_DONE ? code : printed;
}
