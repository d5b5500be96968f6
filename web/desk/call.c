/* SPDX-License-Identifier: Apache-2.0 */
#include "call.h"

#include "store/damaged.h"
#include "store/desk/gate.h"
#include "store/view_rules.h"

#include <sodium.h>

static const struct {
    unsigned status;
    const char *code;
} refusals[] = {
    [WEB_INVALID] = {400, "invalid"},
    [WEB_TOO_LONG] = {413, "too-long"},
    [WEB_UNKNOWN] = {404, "not-found"},
    [WEB_OFF] = {403, "off"},
    [WEB_CLOSED] = {403, "closed"},
    [WEB_MOVED] = {410, "moved"},
    [WEB_ARRIVING] = {403, "arriving"},
    [WEB_BAD_CODE] = {403, "bad-code"},
    [WEB_SUBFOLDER] = {403, "subfolder"},
    [WEB_BAD_INVITATION] = {403, "bad-invitation"},
    [WEB_BAD_LOGIN] = {403, "bad-login"},
    [WEB_NO_SESSION] = {403, "no-session"},
    [WEB_REVOKED] = {403, "revoked"},
    [WEB_FORBIDDEN] = {403, "forbidden"},
    [WEB_STALE] = {409, "stale"},
    [WEB_CHANGED] = {409, "changed"},
    [WEB_BUSY] = {429, "busy"},
    [WEB_CAPTURE_FAILED] = {422, "capture-failed"},
    [WEB_NO_BROWSER] = {422, "no-browser"},
    [WEB_BAD_PICTURE] = {422, "bad-picture"},
    [WEB_NO_PACKAGE] = {422, "no-package"},
    [WEB_INTERRUPTED] = {409, "interrupted"},
    [WEB_NOT_A_DESK] = {422, "not-a-desk"},
    [WEB_DAMAGED_FILE] = {422, "damaged-file"},
    [WEB_DESK_IS_HERE] = {409, "desk-is-here"},
    [WEB_NOT_FROM_INSIDE] = {403, "not-from-inside"},
    [WEB_NO_ROOM] = {507, "no-room"},
    [WEB_TOO_LARGE] = {413, "too-large"},
    [WEB_OVER_NODE_LIMIT] = {413, "over-node-limit"},
    [WEB_NO_ROOM_FOR_FILE] = {507, "no-room-for-file"},
    [WEB_MISLABELLED] = {422, "mislabelled"},
    [WEB_CUT_MEDIA] = {422, "cut-media"},
    [WEB_DAMAGED_MEDIA] = {422, "damaged-media"},
    [WEB_TOO_MANY_TESTS] = {429, "too-many-tests"},
    [WEB_FAILED] = {500, "failed"},
};

static const struct assay_authority *authority_of(struct store_view *view,
                                                  const struct assay_id *grant)
{
    const struct assay_authority *authority = NULL;

    return store_view_authority(view, grant, &authority) == ASSAY_OK ? authority
                                                                     : NULL;
}

static bool may_read(void *context, const struct store_row *row)
{
    const struct web_desk_call *call = context;

    return store_gate_shows_to_desk(call->unmasked, &call->me.team,
                                    &row->record);
}

void web_desk_put_problem(struct web_desk_call *call, enum web_refusal refusal,
                          const char *detail)
{
    call->response->status = refusals[refusal].status;
    (void)json_object_clear(call->out);
    fmt_doc_put_word(&call->doc, call->out, "type", "about:blank");
    fmt_doc_put_number(&call->doc, call->out, "status", call->response->status);
    fmt_doc_put_word(&call->doc, call->out, "code", refusals[refusal].code);
    fmt_doc_put_word(&call->doc, call->out, "detail", detail);
}

void web_desk_rename_problem(struct web_desk_call *call,
                             enum web_refusal refusal)
{
    json_t *detail = json_incref(json_object_get(call->out, "detail"));

    web_desk_put_problem(call, refusal, json_string_value(detail));
    json_decref(detail);
}

enum assay_err web_desk_begin_view(struct web_desk_call *call)
{
    enum assay_err err =
        store_view_begin(call->desk->ledger, STORE_NOW, &call->unmasked);

    if (err == ASSAY_OK) {
        err =
            store_view_mask(call->unmasked, STORE_NOW,
                            (struct store_filter){may_read, call}, &call->view);
    }
    if (err == ASSAY_OK) {
        store_damaged_check_bodies(call->view, NULL);
    }
    return err;
}

void web_desk_end_view(struct web_desk_call *call)
{
    store_view_end(call->view);
    store_view_end(call->unmasked);
    call->view = NULL;
    call->unmasked = NULL;
}

const struct present_desk *web_desk_of(struct web_desk_call *call)
{
    call->lent = (struct present_desk){.ledger = call->desk->ledger,
                                       .team = call->me.team,
                                       .now_s = call->request->now_s,
                                       .view = call->view,
                                       .unmasked = call->unmasked,
                                       .counted = call->counted};
    return &call->lent;
}

enum assay_err web_desk_begin_batch(struct web_desk_call *call)
{
    enum assay_err err = store_batch_begin(call->desk->ledger,
                                           call->request->now_s, &call->batch);

    if (err == ASSAY_OK) {
        call->view = store_batch_view(call->batch);
        call->unmasked = call->view;
    }
    return err;
}

void web_desk_abort_batch(struct web_desk_call *call)
{
    store_batch_abort(call->batch);
    call->batch = NULL;
    call->view = NULL;
    call->unmasked = NULL;
}

enum assay_err web_desk_id(const json_t *text, uint8_t *bytes_out)
{
    struct assay_id_prefix prefix;

    if (!json_is_string(text) ||
        assay_id_parse(assay_bytes_of(json_string_value(text)), &prefix,
                       NULL) != ASSAY_OK ||
        prefix.bit_count != (size_t)8 * ASSAY_ID_SIZE) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(bytes_out, prefix.bytes, ASSAY_ID_SIZE);
    return ASSAY_OK;
}

enum assay_err web_desk_row(struct web_desk_call *call,
                            struct store_row *row_out)
{
    struct assay_id id;
    enum assay_err err = web_desk_id(json_object_get(call->in, "id"), id.hash);

    return err == ASSAY_OK ? store_view_by_id(call->view, &id, row_out) : err;
}

struct assay_bytes web_desk_base64(const json_t *text, uint8_t *room,
                                   size_t room_len)
{
    size_t len = 0;

    if (!json_is_string(text) ||
        sodium_base642bin(room, room_len, json_string_value(text),
                          json_string_length(text), NULL, &len, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0) {
        return ASSAY_BYTES_NONE;
    }
    return (struct assay_bytes){room, len};
}

json_t *web_desk_list(struct web_desk_call *call, json_t *object,
                      const char *key)
{
    fmt_doc_put(&call->doc, object, key, fmt_doc_list(&call->doc));
    return json_object_get(object, key);
}

enum assay_err web_desk_spend(struct web_desk_call *call, enum web_cost cost,
                              uint64_t amount)
{
    return web_caller_state_spend(&call->caller, cost, amount)
               ? ASSAY_OK
               : web_desk_refuse(call, WEB_BUSY,
                                 "This key has reached its limit. Try again in "
                                 "a few minutes.");
}

bool web_desk_is_ours(const struct web_desk_call *call,
                      const struct assay_record *record)
{
    const struct assay_authority *author =
        authority_of(call->unmasked, assay_record_log(record));

    return author != NULL && assay_id_equal(&author->team, &call->me.team);
}

const struct assay_authority *web_desk_signer(const struct web_desk_call *call,
                                              const struct assay_id *grant)
{
    const struct assay_authority *signer = authority_of(call->unmasked, grant);

    return store_authority_may_sign(signer) ? signer : NULL;
}

enum assay_err web_desk_refuse_closed(struct web_desk_call *call)
{
    return web_desk_refuse(
        call, WEB_CLOSED,
        "The operator has closed your desk. You can still read and download "
        "everything, and cancel a scheduled publication.");
}
