/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The browser has no code that plans an import. So the node runs `assay imports
 * prepare`, which writes the import in a batch that it throws away, and keeps
 * the records without signatures (store/transfer/unsigned_write.h).
 */
#include "prepared.h"

#include "captures.h"
#include "entries.h"
#include "protocol/hash.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "run_assay.h"
#include "store/captures/captures.h"
#include "store/transfer/unsigned_write.h"
#include "system/array.h"
#include "system/temporary.h"
#include "write_records.h"

#include <stdlib.h>
#include <unistd.h>

/* Of one answer: the browser signs them in a moment. */
#define PIECE_RECORDS 1000
#define PIECE_SIZE ((size_t)1 << 20)
/* Planning takes as long as this many other calls. */
#define PLAN_CALLS 20

static struct assay_id owner_of(const struct web_desk_call *call)
{
    struct assay_hasher hasher;
    struct assay_id owner;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, assay_bytes_of("prepared"));
    assay_hasher_add(&hasher,
                     (struct assay_bytes){call->me.grant.hash, ASSAY_ID_SIZE});
    assay_hasher_end(&hasher, owner.hash);
    return owner;
}

static struct web_transfer *take(struct web_desk_call *call)
{
    const struct assay_id owner = owner_of(call);

    return web_transfers_take(&call->desk->transfers, &owner);
}

static FILE *take_upload(struct web_desk_call *call)
{
    const json_t *size = json_object_get(call->in, "size");

    return size != NULL
               ? web_desk_take_upload(call, (uint64_t)json_integer_value(size))
               : NULL;
}

static enum assay_err refuse_gap(struct web_desk_call *call)
{
    return web_desk_refuse(call, WEB_INTERRUPTED,
                           "The import was interrupted. Begin again.");
}

/* A member prepares for the session's grant. An editor may do so for the root
 * key, whose signatures are checked like any other. */
static FILE *write_request(struct web_desk_call *call)
{
    struct assay_validity *validity = NULL;
    struct assay_id grant = call->me.grant;

    if (call->me.role == ASSAY_ROLE_EDITOR &&
        json_is_true(json_object_get(call->in, "as_root")) &&
        (store_view_validity(call->view, &validity) != ASSAY_OK ||
         assay_validity_root(validity, &call->me.team, &grant) != ASSAY_OK)) {
        return NULL;
    }
    FILE *request = NULL;

    if (system_temporary_stream(&request) != ASSAY_OK) {
        return NULL;
    }
    fmt_doc_put_id(&call->doc, call->in, "grant", ASSAY_ID_RECORD, grant.hash);
    if (call->doc.has_failed || json_dumpf(call->in, request, 0) != 0 ||
        fflush(request) != 0 || lseek(fileno(request), 0, SEEK_SET) != 0) {
        (void)fclose(request);
        return NULL;
    }
    return request;
}

/* The upload stays, since the member may correct the map and plan again. */
static enum assay_err run(struct web_desk_call *call, int records_fd)
{
    static const char *const words[] = {"imports", "prepare", NULL};
    FILE *upload = take_upload(call);
    FILE *request = write_request(call);
    enum assay_err err = request != NULL ? ASSAY_OK : ASSAY_E_IO;

    if (json_object_get(call->in, "size") != NULL &&
        (upload == NULL || lseek(fileno(upload), 0, SEEK_SET) != 0)) {
        err = refuse_gap(call);
    }
    if (err == ASSAY_OK && request != NULL) {
        const struct web_child_files files = {
            fileno(request), upload != NULL ? fileno(upload) : -1, records_fd};

        err = web_run_assay_with(call, words, &files, 0);
    }
    if (upload != NULL) {
        web_caller_state_keep_upload(&call->caller, upload);
    }
    if (request != NULL) {
        (void)fclose(request);
    }
    return err;
}

static enum assay_err take_signatures(struct web_desk_call *call,
                                      struct store_unsigned *write)
{
    const size_t size = (size_t)PIECE_RECORDS * ASSAY_SIGNATURE_SIZE;
    uint8_t *room = malloc(size);
    const struct assay_bytes all =
        room != NULL ? web_desk_base64(json_object_get(call->in, "signatures"),
                                       room, size)
                     : ASSAY_BYTES_NONE;
    struct assay_record record;
    enum assay_err err = room != NULL ? ASSAY_OK : ASSAY_E_NOMEM;

    for (size_t at = 0; err == ASSAY_OK && at + ASSAY_SIGNATURE_SIZE <= all.len;
         at += ASSAY_SIGNATURE_SIZE) {
        err = store_unsigned_next(write, &record);
        if (err == ASSAY_OK) {
            err = store_unsigned_sign(write, &record, all.data + at);
        }
    }
    free(room);
    return err == ASSAY_E_SIGNATURE || err == ASSAY_E_NOT_FOUND
               ? ASSAY_E_MALFORMED
               : err;
}

static enum assay_err put_piece(struct web_desk_call *call,
                                struct store_unsigned *write)
{
    json_t *list = web_desk_list(call, call->out, "records");
    const size_t begin = write->reader.pos;
    struct assay_record record;
    enum assay_err err = ASSAY_OK;

    fmt_doc_put_number(&call->doc, call->out, "offset", begin);
    while (json_array_size(list) < PIECE_RECORDS &&
           write->reader.pos - begin < PIECE_SIZE && !call->doc.has_failed &&
           (err = store_unsigned_next(write, &record)) == ASSAY_OK) {
        fmt_doc_add(&call->doc, list, web_entry_bytes(call, &record));
    }
    return assay_allow_not_found(err);
}

/* Lists what the team's records after after_lsn have changed. A further import
 * may have brought the same checks. */
static enum assay_err list_changed(struct web_desk_call *call,
                                   uint64_t after_lsn, struct assay_buffer *ids)
{
    struct store_row row = {.lsn = after_lsn};
    const struct assay_payload *payload = &row.record.payload;
    enum assay_err err;

    while ((err = store_view_next(call->view, row.lsn, &row)) == ASSAY_OK) {
        if (payload->kind == ASSAY_KIND_NOTE ||
            payload->kind == ASSAY_KIND_DRAFT ||
            !web_desk_is_ours(call, &row.record)) {
            continue;
        }
        if (payload->kind == ASSAY_KIND_IMPORT ||
            payload->kind == ASSAY_KIND_PROFILE) {
            return ASSAY_E_PREV;
        }
        for (size_t i = 0; i < payload->about_count; i++) {
            if (payload->about[i].relation != ASSAY_REL_HELD_FOR) {
                SYSTEM_ARRAY_ADD(ids, payload->about[i].id);
            }
        }
    }
    (void)system_array_unique(ids, ASSAY_ID_SIZE, assay_id_compare);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

/* Whether a record was planned on something that is no longer so. */
static bool is_outdated(struct web_desk_call *call,
                        const struct assay_record *record,
                        const struct assay_buffer *changed)
{
    const struct assay_payload *payload = &record->payload;
    struct assay_capture capture;

    for (size_t i = 0; changed->len > 0 && i < payload->about_count; i++) {
        if (bsearch(&payload->about[i].id, changed->data,
                    changed->len / ASSAY_ID_SIZE, ASSAY_ID_SIZE,
                    assay_id_compare) != NULL) {
            return true;
        }
    }
    return payload->kind == ASSAY_KIND_CAPTURE &&
           (assay_capture_read(record->body, &capture, NULL) != ASSAY_OK ||
            !store_captures_has(call->desk->ledger, capture.sha256));
}

static enum assay_err put_all(struct web_desk_call *call,
                              struct store_unsigned *write, size_t signed_len)
{
    const uint64_t last_lsn = store_view_last_lsn(call->view);
    struct assay_buffer changed = {0};
    struct assay_record record;
    enum assay_err err = list_changed(call, write->after_lsn, &changed);

    store_batch_widen(call->batch);
    while (err == ASSAY_OK &&
           (err = store_unsigned_next(write, &record)) == ASSAY_OK) {
        if (write->reader.pos > signed_len) {
            err = refuse_gap(call);
        } else if (is_outdated(call, &record, &changed)) {
            err = ASSAY_E_PREV;
        } else {
            err = web_desk_put_record(call, &record);
        }
    }
    assay_buffer_clear(&changed);
    if (err == ASSAY_E_PREV) {
        return web_desk_refuse(call, WEB_STALE,
                               "A colleague has changed what this builds on. "
                               "Prepare it again.");
    }
    err = err == ASSAY_E_NOT_FOUND ? store_unsigned_mark(write, call->batch)
                                   : err;
    return err == ASSAY_OK ? web_desk_check_outcome(call, last_lsn) : err;
}

enum assay_err web_desk_prepare(struct web_desk_call *call)
{
    const struct assay_id owner = owner_of(call);
    struct web_transfer *transfer = NULL;
    enum assay_err err = web_desk_spend(call, WEB_COST_CALL, PLAN_CALLS);

    if (err != ASSAY_OK ||
        assay_ascii_is(fmt_doc_text(call->in, "action"), "plan")) {
        return err == ASSAY_OK ? run(call, -1) : err;
    }
    web_transfer_free(take(call));
    err = web_transfer_new(call->desk->ledger, &owner, &transfer);
    if (err == ASSAY_OK) {
        err = run(call, transfer->fd);
    }
    const off_t size = err == ASSAY_OK ? lseek(transfer->fd, 0, SEEK_END) : 0;
    if (size > 0) {
        err = web_desk_spend(call, WEB_COST_BYTE, (uint64_t)size);
    }
    if (err != ASSAY_OK || size <= 0) {
        web_transfer_free(transfer);
        return err;
    }
    fmt_doc_put_number(&call->doc, call->out, "size", (uint64_t)size);
    web_transfers_keep(&call->desk->transfers, transfer, call->request->now_s);
    return ASSAY_OK;
}

enum assay_err web_desk_sign(struct web_desk_call *call)
{
    const size_t offset =
        (size_t)json_integer_value(json_object_get(call->in, "offset"));
    struct web_transfer *transfer = take(call);
    struct store_unsigned write;

    if (transfer == NULL || offset != transfer->signed_len) {
        web_transfer_free(transfer);
        return refuse_gap(call);
    }
    web_desk_end_view(call);
    enum assay_err err = store_unsigned_open(transfer->fd, &write);
    if (err == ASSAY_OK) {
        write.reader.pos = offset > 0 ? offset : write.reader.pos;
        err = take_signatures(call, &write);
    }
    if (err == ASSAY_OK) {
        transfer->signed_len = write.reader.pos;
        err = put_piece(call, &write);
    }
    store_unsigned_close(&write);
    web_transfers_keep(&call->desk->transfers, transfer, call->request->now_s);
    return err;
}

enum assay_err web_desk_commit(struct web_desk_call *call)
{
    struct web_transfer *transfer = take(call);
    struct store_unsigned write;

    if (transfer == NULL) {
        return refuse_gap(call);
    }
    enum assay_err err = store_unsigned_open(transfer->fd, &write);
    if (err == ASSAY_OK) {
        err = put_all(call, &write, transfer->signed_len);
    }
    store_unsigned_close(&write);
    web_transfer_free(transfer);
    return err;
}

enum assay_err web_desk_discard(struct web_desk_call *call)
{
    FILE *upload = take_upload(call);

    if (upload != NULL) {
        (void)fclose(upload);
    }
    web_transfer_free(take(call));
    return ASSAY_OK;
}
