/* SPDX-License-Identifier: Apache-2.0 */
#include "restore.h"

#include "../query.h"
#include "protocol/rules/holding.h"
#include "quota.h"
#include "store/chain/item.h"
#include "store/desk/files.h"
#include "store/teams/counted.h"
#include "store/teams/invitation.h"
#include "store/write/batch_end.h"
#include "system/files.h"
#include "write_records.h"

#include <unistd.h>

static enum assay_err find_code(struct web_desk_call *call,
                                struct store_access *code_out)
{
    return web_desk_find_code(
        call,
        assay_bytes_of(web_pairs_get(call->request->headers, "Assay-Session")),
        code_out);
}

static enum assay_err refuse_gap(struct web_desk_call *call)
{
    return web_desk_refuse(call, WEB_INTERRUPTED,
                           "The upload was interrupted. Send the file again.");
}

static enum assay_err explain(struct web_desk_call *call, enum assay_err err)
{
    if (err == ASSAY_E_MALFORMED) {
        return web_desk_refuse(call, WEB_NOT_A_DESK,
                               "This is not a desk's file.");
    }
    if (err == ASSAY_E_VERSION) {
        return web_desk_refuse(call, WEB_INVALID,
                               "The file is from a newer version of Assay. Ask "
                               "the operator to upgrade.");
    }
    if (err == ASSAY_E_CORRUPT) {
        return web_desk_refuse(call, WEB_DAMAGED_FILE,
                               "The file was cut or changed. Copy it again.");
    }
    return err == ASSAY_E_FULL
               ? web_desk_refuse(call, WEB_NO_ROOM,
                                 "The node's disk has no room for this desk. "
                                 "Tell its operator.")
               : err;
}

/* The file is not signed, and can hide and erase the desk's records. So it must
 * not reach a desk that lives here, or that desk's other nodes. */
static enum assay_err check_vacancy(struct web_desk_call *call,
                                    const struct assay_id *desk)
{
    struct assay_validity *validity = NULL;
    struct store_teams own = {NULL, 0};
    bool is_here = false;
    enum assay_err err = store_view_validity(call->unmasked, &validity);

    if (err == ASSAY_OK) {
        err = assay_desk_has_node(store_view_logs(call->unmasked), validity,
                                  desk, &call->desk->node, &is_here);
    }
    if (err == ASSAY_OK) {
        err = store_own_teams(call->desk->ledger, call->unmasked, &own);
    }
    is_here = is_here || store_teams_have(&own, desk);
    store_teams_clear(&own);
    return err == ASSAY_OK && is_here
               ? web_desk_refuse(
                     call, WEB_DESK_IS_HERE,
                     "This node has the desk already. Its operator can add a "
                     "file to it with: assay desk restore FILE")
               : err;
}

/* Anybody can make a file of a team's public records. Where other desks may
 * count that team, it takes one from inside. */
static enum assay_err check_origin(struct web_desk_call *call,
                                   const struct store_desk_restore *restore)
{
    struct store_teams others = {NULL, 0};
    const struct store_teams none = {NULL, 0};
    const enum assay_err err = store_followed_teams(
        call->desk->ledger, call->unmasked, &none, 0, &others);
    const bool is_shared = others.count > 0;

    store_teams_clear(&others);
    if (err == ASSAY_OK && is_shared && !restore->is_from_inside) {
        return web_desk_refuse(call, WEB_NOT_FROM_INSIDE,
                               "The server can't confirm that this file comes "
                               "from the desk itself. The operator can restore "
                               "it with: assay desk restore FILE");
    }
    return err;
}

/* A link from `assay host invite` makes a guest of every desk but the first. */
static enum assay_err check_quota(struct web_desk_call *call,
                                  const struct store_access *code,
                                  uint64_t size)
{
    struct store_teams own = {NULL, 0};
    const enum assay_err err =
        store_own_teams(call->desk->ledger, call->unmasked, &own);
    const bool is_guest =
        code->text.len > 0 && store_counted_has_home(call->unmasked, &own);

    store_teams_clear(&own);
    if (err == ASSAY_OK &&
        !web_quota_admits_desk(call->desk->quotas, is_guest, size)) {
        return web_desk_refuse(
            call, WEB_NO_ROOM_FOR_FILE,
            "The desk's saved files are beyond this node's quota. Ask the "
            "operator to raise quota-per-team.");
    }
    return err;
}

/* What can be refused early is, before gigabytes are sent. */
static enum assay_err begin(struct web_desk_call *call,
                            const struct store_access *code, uint64_t size,
                            struct web_transfer **transfer_out)
{
    struct assay_id desk;
    enum assay_err err = store_desk_file_head(call->request->body, &desk);

    if (err == ASSAY_OK) {
        err = check_vacancy(call, &desk);
    }
    /* The disk has the file and its content at the same time. */
    if (err == ASSAY_OK && size > store_uploads_room(call->desk->ledger) / 2) {
        err = ASSAY_E_FULL;
    }
    if (err == ASSAY_OK) {
        err = web_transfer_new(call->desk->ledger, &code->name, transfer_out);
    }
    if (err == ASSAY_OK) {
        (*transfer_out)->restore.size = size;
    }
    return err;
}

/* A part may come again, since an answer may get lost. */
static enum assay_err write_part(struct web_desk_call *call,
                                 const struct web_transfer *transfer,
                                 uint64_t offset)
{
    const struct assay_bytes part = call->request->body;

    if (transfer == NULL || transfer->is_restoring ||
        offset > (uint64_t)lseek(transfer->fd, 0, SEEK_END)) {
        return refuse_gap(call);
    }
    if (offset + part.len > transfer->restore.size) {
        return ASSAY_E_LIMIT;
    }
    return lseek(transfer->fd, (off_t)offset, SEEK_SET) < 0
               ? ASSAY_E_IO
               : system_files_write(transfer->fd, part);
}

static enum assay_err host(struct web_desk_call *call,
                           const struct assay_id *desk)
{
    struct store_access code;
    uint64_t missing = 0;
    enum assay_err err = web_desk_begin_batch(call);

    if (err != ASSAY_OK) {
        return err;
    }
    err = find_code(call, &code);
    if (err == ASSAY_OK) {
        err = store_invitation_redeem(call->desk->ledger, call->batch, &code,
                                      desk);
    }
    if (err == ASSAY_OK) {
        err = store_files_count_missing_of(call->view, desk, &missing);
    }
    fmt_doc_put_id(&call->doc, call->out, "team", ASSAY_ID_TEAM, desk->hash);
    fmt_doc_put_text(&call->doc, call->out, "name",
                     store_team_name(call->view, desk));
    fmt_doc_put_number(&call->doc, call->out, "missing", missing);
    call->view = NULL; /* It ends with the batch. */
    call->unmasked = NULL;
    return store_batch_end(call->batch, err);
}

static enum assay_err step(struct web_desk_call *call,
                           const struct store_access *code,
                           struct web_transfer *transfer)
{
    struct store_desk_restore *restore = &transfer->restore;
    enum assay_err err = ASSAY_OK;

    if (!transfer->is_restoring) {
        transfer->is_restoring = true;
        err = store_desk_restore_begin(transfer->fd, restore);
    }
    if (err == ASSAY_OK && restore->phase == STORE_DESK_CHECKED) {
        err = check_vacancy(call, &restore->desk);
        err = err == ASSAY_OK ? check_origin(call, restore) : err;
        err = err == ASSAY_OK ? check_quota(call, code, restore->pages_size)
                              : err;
    }
    web_desk_end_view(call);
    if (err == ASSAY_OK) {
        err = store_desk_restore_step(restore, call->desk->ledger,
                                      call->request->now_s);
    }
    fmt_doc_put_number(&call->doc, call->out, "done",
                       restore->offset + (restore->phase == STORE_DESK_CHECKING
                                              ? 0
                                              : restore->size));
    fmt_doc_put_number(&call->doc, call->out, "total", 2 * restore->size);
    return err == ASSAY_OK && restore->phase == STORE_DESK_RESTORED
               ? host(call, &restore->desk)
               : err;
}

enum assay_err web_desk_restore_part(struct web_desk_call *call)
{
    const char *offset_text = web_pairs_get(call->request->query, "offset");
    const char *size_text = web_pairs_get(call->request->query, "size");
    struct store_access code;
    uint64_t offset = 0;
    uint64_t size = 0;
    enum assay_err err = find_code(call, &code);

    if (err != ASSAY_OK) {
        return err;
    }
    if (offset_text == NULL || !web_query_number(offset_text, &offset) ||
        size_text == NULL || !web_query_number(size_text, &size)) {
        return ASSAY_E_MALFORMED;
    }
    struct web_transfer *transfer =
        web_transfers_take(&call->desk->transfers, &code.name);
    if (offset == 0) {
        web_transfer_free(transfer);
        transfer = NULL;
        err = begin(call, &code, size, &transfer);
    }
    if (err == ASSAY_OK) {
        err = write_part(call, transfer, offset);
    }
    if (err == ASSAY_OK) {
        web_transfers_keep(&call->desk->transfers, transfer,
                           call->request->now_s);
    } else {
        web_transfer_free(transfer);
    }
    return explain(call, err);
}

enum assay_err web_desk_restore(struct web_desk_call *call)
{
    struct store_access code;
    enum assay_err err = find_code(call, &code);

    if (err != ASSAY_OK) {
        return err;
    }
    struct web_transfer *transfer =
        web_transfers_take(&call->desk->transfers, &code.name);
    if (transfer == NULL) {
        return refuse_gap(call);
    }
    err = step(call, &code, transfer);
    if (err == ASSAY_OK && transfer->restore.phase != STORE_DESK_RESTORED) {
        web_transfers_keep(&call->desk->transfers, transfer,
                           call->request->now_s);
    } else {
        web_transfer_free(transfer);
    }
    return explain(call, err);
}
