/* SPDX-License-Identifier: Apache-2.0 */
#include "download.h"

#include "system/files.h"

#include <stdlib.h>
#include <unistd.h>

/* A slow line carries it within the client's patience. */
#define PIECE_SIZE ((size_t)2 << 20)

static enum assay_err take(struct web_desk_call *call,
                           struct web_transfer **transfer_out)
{
    *transfer_out = web_transfers_take(&call->desk->transfers, &call->me.grant);
    return *transfer_out != NULL
               ? ASSAY_OK
               : web_desk_refuse(call, WEB_INTERRUPTED,
                                 "The download was interrupted. Begin again.");
}

static enum assay_err add_spooled(const struct web_transfer *transfer,
                                  uint64_t offset, struct assay_buffer *out)
{
    uint8_t *piece = malloc(PIECE_SIZE);
    size_t len = 0;
    enum assay_err err = ASSAY_E_NOMEM;

    if (piece != NULL) {
        err = lseek(transfer->fd, (off_t)offset, SEEK_SET) < 0
                  ? ASSAY_E_IO
                  : system_files_read(transfer->fd, piece, PIECE_SIZE, &len);
        assay_buffer_add(out, (struct assay_bytes){piece, len});
    }
    free(piece);
    return err;
}

/* The last piece can be asked for again, since an answer may get lost. */
static enum assay_err add_piece(struct web_transfer *transfer, uint64_t offset,
                                struct assay_buffer *out)
{
    struct store_desk_file *file = &transfer->file;

    if (offset < transfer->spooled) {
        return add_spooled(transfer, offset, out);
    }
    if (offset == transfer->before.offset) {
        file->place = transfer->before;
    }
    if (offset != file->place.offset) {
        return ASSAY_E_MALFORMED;
    }
    transfer->before = file->place;
    return store_desk_file_next(file, PIECE_SIZE, out);
}

enum assay_err web_desk_download(struct web_desk_call *call)
{
    struct web_transfer *transfer = NULL;

    if (call->me.role != ASSAY_ROLE_EDITOR) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "Only an editor can download everything.");
    }
    enum assay_err err = web_desk_spend(call, WEB_COST_CAPTURE, 1);
    if (err == ASSAY_OK) {
        err = web_transfer_new(call->desk->ledger, &call->me.grant, &transfer);
    }
    if (err == ASSAY_OK) {
        err = store_desk_file_begin(call->unmasked, &call->me.team,
                                    transfer->fd, &transfer->file);
    }
    if (err != ASSAY_OK) {
        web_transfer_free(transfer);
        return err;
    }
    transfer->before = transfer->file.place;
    transfer->spooled = transfer->before.offset;
    fmt_doc_put_number(&call->doc, call->out, "size", transfer->file.size);
    web_transfers_keep(&call->desk->transfers, transfer, call->request->now_s);
    return ASSAY_OK;
}

enum assay_err web_desk_download_part(struct web_desk_call *call)
{
    const json_int_t offset =
        json_integer_value(json_object_get(call->in, "offset"));
    struct assay_buffer *body = &call->response->body;
    struct web_transfer *transfer = NULL;
    enum assay_err err = take(call, &transfer);

    if (transfer == NULL) {
        return err;
    }
    web_desk_end_view(call);
    err = add_piece(transfer, (uint64_t)offset, body);
    web_transfers_keep(&call->desk->transfers, transfer, call->request->now_s);
    if (err == ASSAY_OK) {
        call->response->media_type = "application/octet-stream";
    } else {
        assay_buffer_clear(body);
    }
    return err;
}

enum assay_err web_desk_download_end(struct web_desk_call *call)
{
    struct web_transfer *transfer = NULL;
    const enum assay_err err = take(call, &transfer);

    if (transfer != NULL) {
        fmt_doc_put_number(&call->doc, call->out, "missing",
                           transfer->file.missing +
                               transfer->file.place.damaged);
    }
    web_transfer_free(transfer);
    return err;
}
