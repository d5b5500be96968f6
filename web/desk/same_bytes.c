/* SPDX-License-Identifier: Apache-2.0 */
#include "same_bytes.h"

#include "present/readers/visit.h"
#include "store/fact_check/quoting.h"
#include "store/lists.h"
#include "store/public/cover.h"

/* The app asks for each of them. */
#define LISTED_MAX 8

/* A capture without a claim may be a colleague's, who can still discard it. */
static bool is_quoted(struct store_view *view, const struct assay_id *capture)
{
    struct store_quoting quoting = {
        .view = view, .thread = *capture, .with_copies = true};
    enum assay_err err;

    do {
        err = store_quoting_next(&quoting);
    } while (err == ASSAY_OK && quoting.claim.record.body.data == NULL);
    return err == ASSAY_OK;
}

static bool can_serve_again(struct web_desk_call *call,
                            struct present_visit *visit,
                            const struct assay_record *capture)
{
    return capture->body.data != NULL && web_desk_is_ours(call, capture) &&
           !store_cover_find(visit->visibility, capture, NULL) &&
           is_quoted(call->view, &capture->id);
}

enum assay_err web_desk_put_same_bytes(struct web_desk_call *call,
                                       const uint8_t *sha256)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    json_t *list = web_desk_list(call, call->out, "same_bytes");
    struct present_visit visit = {0};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err =
        present_visit_begin_on(&visit, &call->own.room, call->unmasked);

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    while (err == ASSAY_OK && json_array_size(list) < LISTED_MAX) {
        err = store_list_next(call->view, &query, &lsn, &row);
        if (err == ASSAY_OK && can_serve_again(call, &visit, &row.record)) {
            char id[ASSAY_ID_TEXT_MAX];

            assay_id_format(ASSAY_ID_CAPTURE, row.record.id.hash, id);
            fmt_doc_add(&call->doc, list, json_string(id));
        }
    }
    present_visit_end(&visit);
    return assay_allow_not_found(err);
}
