/* SPDX-License-Identifier: Apache-2.0 */
#include "media_upload.h"

#include "../query.h"
#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "protocol/kinds/capture.h"
#include "quota.h"
#include "system/files.h"

#include <sodium.h>
#include <stdlib.h>

/* Hashed in one call: seconds on a slow disk. */
#define STEP_SIZE ((uint64_t)256 << 20)
#define CHUNK_SIZE ((size_t)64 << 10)

static enum assay_err check_size(struct web_desk_call *call, uint64_t size,
                                 bool is_media)
{
    if (size > (is_media ? ASSAY_MEDIA_MAX : ASSAY_CAPTURE_MAX)) {
        return web_desk_refuse(call, WEB_TOO_LARGE,
                               "Video and sound can have 2 GiB at most, and "
                               "other files 64 MiB.");
    }
    return size > ASSAY_CAPTURE_MAX && size > call->desk->media_max
               ? web_desk_refuse(call, WEB_OVER_NODE_LIMIT,
                                 "The node's operator has set a lower limit "
                                 "for video and sound.")
               : ASSAY_OK;
}

static enum assay_err refuse_mislabelled(struct web_desk_call *call)
{
    return web_desk_refuse(
        call, WEB_MISLABELLED,
        "The file is not the video or sound that its name or type says.");
}

static enum assay_err explain(struct web_desk_call *call, enum assay_err err)
{
    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT) {
        return web_desk_refuse(call, WEB_INTERRUPTED,
                               "The upload was interrupted. Begin again.");
    }
    if (err == ASSAY_E_BUSY) {
        return web_desk_refuse(call, WEB_BUSY,
                               "Your colleagues are uploading four files. Try "
                               "again when one is done.");
    }
    return err == ASSAY_E_FULL ? web_quota_explain(call, err) : err;
}

/* Reads which upload the query names, and ends the call's view. */
static enum assay_err find_upload(struct web_desk_call *call,
                                  struct store_upload *upload)
{
    const char *hash = web_pairs_get(call->request->query, "sha256");
    const char *size = web_pairs_get(call->request->query, "size");

    *upload = (struct store_upload){.ledger = call->desk->ledger,
                                    .team = call->me.team,
                                    .key = call->me.key,
                                    .now_s = call->request->now_s};
    web_desk_end_view(call);
    if (hash == NULL || strlen(hash) != 2 * sizeof(upload->sha256) ||
        sodium_hex2bin(upload->sha256, sizeof(upload->sha256), hash,
                       strlen(hash), NULL, NULL, NULL) != 0 ||
        size == NULL || !web_query_number(size, &upload->size) ||
        upload->size == 0) {
        return ASSAY_E_MALFORMED;
    }
    return check_size(call, upload->size, true);
}

/* A key has one upload whose hash is being checked. */
static enum assay_err take_check(struct web_desk_call *call,
                                 const struct store_upload *upload,
                                 struct web_transfer **check_out)
{
    struct assay_id owner;

    assay_hash((struct assay_bytes){upload->key.bytes, ASSAY_KEY_SIZE},
               owner.hash);
    struct web_transfer *check =
        web_transfers_take(&call->desk->transfers, &owner);

    if (check != NULL && check->size == upload->size &&
        memcmp(check->sha256, upload->sha256, ASSAY_HASH_SIZE) == 0) {
        *check_out = check;
        return ASSAY_OK;
    }
    web_transfer_free(check);
    check = malloc(sizeof(*check));
    if (check == NULL) {
        return ASSAY_E_NOMEM;
    }
    *check =
        (struct web_transfer){.owner = owner, .fd = -1, .size = upload->size};
    memcpy(check->sha256, upload->sha256, ASSAY_HASH_SIZE);
    assay_hasher_init(&check->hasher);
    *check_out = check;
    const enum assay_err err = store_upload_open(upload, &check->fd);

    return err == ASSAY_OK ? web_desk_spend(call, WEB_COST_CAPTURE, 1) : err;
}

static enum assay_err hash_on(struct web_transfer *check)
{
    const uint64_t end = check->hashed + STEP_SIZE;
    uint8_t room[CHUNK_SIZE];
    struct assay_bytes chunk = {room, 0};

    while (check->hashed < check->size && check->hashed < end) {
        const enum assay_err err = system_files_read_at(
            check->fd, check->hashed, room, sizeof(room), &chunk.len);

        if (err != ASSAY_OK || chunk.len == 0) {
            return err == ASSAY_OK ? ASSAY_E_CORRUPT : err;
        }
        assay_hasher_add(&check->hasher, chunk);
        check->hashed += chunk.len;
    }
    return ASSAY_OK;
}

static enum assay_err examine(struct web_desk_call *call,
                              struct web_transfer *check)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hasher_end(&check->hasher, hash);
    if (memcmp(hash, check->sha256, sizeof(hash)) != 0) {
        return ASSAY_E_CORRUPT;
    }
    if (fmt_media_sniff_file(check->fd) == NULL) {
        return refuse_mislabelled(call);
    }
    const enum fmt_media_state state = fmt_media_examine(check->fd);

    if (state == FMT_MEDIA_CUT) {
        return web_desk_refuse(call, WEB_CUT_MEDIA, "The file is cut off.");
    }
    return state == FMT_MEDIA_DAMAGED
               ? web_desk_refuse(call, WEB_DAMAGED_MEDIA,
                                 "No video or sound can be read from the file.")
               : ASSAY_OK;
}

static enum assay_err finish(struct web_desk_call *call,
                             const struct store_upload *upload,
                             struct web_transfer *check)
{
    const enum assay_err err = examine(call, check);

    if (err != ASSAY_OK) {
        store_upload_drop(upload);
        return err;
    }
    web_quota_charge(call->desk->quotas, upload, 1);
    return store_upload_keep(upload, check->fd);
}

enum assay_err web_desk_media_type(struct web_desk_call *call)
{
    uint8_t room[FMT_MEDIA_HEAD_SIZE];
    const struct assay_bytes head =
        web_desk_base64(json_object_get(call->in, "head"), room, sizeof(room));
    const struct assay_bytes said = fmt_doc_text(call->in, "type");
    const char *ending = json_string_value(json_object_get(call->in, "ending"));
    const char *name = ending == NULL ? "" : ending;
    const struct fmt_media_kind *kind = fmt_media_sniff_named(head, name);
    const bool is_media =
        kind != NULL && (said.len == 0 || assay_capture_is_media(said));

    if (fmt_media_is_mislabelled(head, said, name)) {
        return refuse_mislabelled(call);
    }
    fmt_doc_put_text(&call->doc, call->out, "type",
                     is_media ? assay_bytes_of(kind->type) : ASSAY_BYTES_NONE);
    return check_size(
        call, (uint64_t)json_integer_value(json_object_get(call->in, "size")),
        is_media);
}

enum assay_err web_desk_media_begin(struct web_desk_call *call)
{
    struct store_upload upload;
    uint64_t held = 0;
    enum assay_err err = find_upload(call, &upload);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_upload_begin(
        &upload, web_quota_left(call->desk->quotas, &upload), &held);
    fmt_doc_put_number(&call->doc, call->out, "held", held);
    return explain(call, web_quota_explain(call, err));
}

enum assay_err web_desk_media_part(struct web_desk_call *call)
{
    const struct assay_bytes part = call->request->body;
    const char *text = web_pairs_get(call->request->query, "offset");
    struct store_upload upload;
    uint64_t offset = 0;
    uint64_t held = 0;
    enum assay_err err =
        web_desk_spend(call, WEB_COST_MEDIA_BYTE,
                       part.len > CHUNK_SIZE ? part.len : CHUNK_SIZE);

    if (err == ASSAY_OK) {
        err = text != NULL && web_query_number(text, &offset)
                  ? find_upload(call, &upload)
                  : ASSAY_E_MALFORMED;
    }
    /* Small files may be outside the quota, so they cost as much as any other.
     */
    if (err == ASSAY_OK && upload.size <= ASSAY_CAPTURE_MAX) {
        err = web_desk_spend(call, WEB_COST_BYTE, part.len);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    err = store_upload_add(&upload, offset, part, &held);
    fmt_doc_put_number(&call->doc, call->out, "held", held);
    return explain(call, err);
}

enum assay_err web_desk_media_end(struct web_desk_call *call)
{
    struct web_transfer *check = NULL;
    struct store_upload upload;
    enum assay_err err = find_upload(call, &upload);
    bool is_kept = err == ASSAY_OK && store_upload_is_kept(&upload);

    if (err == ASSAY_OK && !is_kept) {
        err = take_check(call, &upload, &check);
    }
    if (err == ASSAY_OK && check != NULL) {
        err = hash_on(check);
        is_kept = check->hashed >= check->size;
    }
    if (err == ASSAY_OK && check != NULL && is_kept) {
        err = finish(call, &upload, check);
    }
    if (err == ASSAY_OK && !is_kept) {
        web_transfers_keep(&call->desk->transfers, check, upload.now_s);
    } else {
        web_transfer_free(check);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put_bool(&call->doc, call->out, "is_kept", is_kept);
    }
    return explain(call, err);
}
