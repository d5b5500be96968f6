/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A damaged file gets 404. One that exceeds a limit of time or size gets 503,
 * and is tried again after PAUSE_S. Static sites leave out both.
 */
#include "drawing.h"

#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "store/captures/cache.h"
#include "store/captures/file.h"
#include "system/library.h"

#include <unistd.h>

/* A drawing may have run out of time only because the machine was busy. */
#define PAUSE_S 600

/* An entry is a JPEG; or empty, if the file can't be drawn; or the time at
 * which it exceeded a limit. So readers don't start a decoder again and again.
 */
static void remember(const struct store_cache_slot *slot, uint64_t now_s,
                     enum assay_err err, const struct assay_buffer *jpeg)
{
    if (err == ASSAY_OK) {
        store_cache_put(slot, assay_buffer_bytes(jpeg));
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED) {
        store_cache_put(slot, assay_bytes_of(""));
    } else if (err == ASSAY_E_LIMIT) {
        store_cache_put(
            slot, (struct assay_bytes){(const uint8_t *)&now_s, sizeof(now_s)});
    }
}

/* ASSAY_E_NOT_FOUND if nothing is known. */
static enum assay_err recall(const struct store_cache_slot *slot,
                             uint64_t now_s, struct assay_buffer *jpeg_out)
{
    struct assay_buffer entry = {0};
    uint64_t failed_s = 0;
    enum assay_err err = ASSAY_E_MALFORMED;

    if (!store_cache_get(slot, &entry)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (entry.len > sizeof(failed_s)) {
        *jpeg_out = entry;
        return ASSAY_OK;
    }
    if (entry.len == sizeof(failed_s)) {
        memcpy(&failed_s, entry.data, sizeof(failed_s));
        /* A request that has waited is older than the failure. */
        err = now_s < failed_s + PAUSE_S && failed_s < now_s + PAUSE_S
                  ? ASSAY_E_LIMIT
                  : ASSAY_E_NOT_FOUND;
    }
    assay_buffer_clear(&entry);
    return err;
}

static enum assay_err take_still(struct store_ledger *ledger,
                                 const struct web_drawing *drawing,
                                 struct assay_buffer *still_out)
{
    const struct assay_bytes question[] = {
        assay_bytes_of("still/3"),
        {(const uint8_t *)&drawing->moment_s, sizeof(drawing->moment_s)},
    };
    const struct store_cache_slot slot =
        store_cache_slot(ledger, drawing->file->sha256, question, 2);
    struct fmt_media_errors unused;
    uint64_t size = 0;
    int fd = -1;
    enum assay_err err = recall(&slot, drawing->now_s, still_out);

    if (err == ASSAY_OK ||
        (err != ASSAY_E_NOT_FOUND && drawing->errors == NULL)) {
        return err;
    }
    err = store_captures_open(ledger, drawing->file->sha256, &fd, &size);
    if (err != ASSAY_OK) {
        return err;
    }
    err = fmt_media_still(fd, drawing->moment_s, still_out,
                          drawing->errors != NULL ? drawing->errors : &unused);
    (void)close(fd);
    if (!drawing->is_trial) {
        remember(&slot, drawing->now_s, err, still_out);
    }
    return err == ASSAY_E_NOT_FOUND ? system_library_fail(SYSTEM_LIBRARY_FFMPEG)
                                    : err;
}

enum assay_err web_drawing_make(struct store_ledger *ledger,
                                const struct web_drawing *drawing,
                                struct assay_buffer *jpeg_out)
{
    const struct fmt_picture_options options = {.finding = drawing->finding};
    const bool is_video = fmt_media_kind(drawing->file->media_type) != NULL;
    struct assay_buffer still = {0};
    struct assay_bytes file = ASSAY_BYTES_NONE;
    enum assay_err err =
        is_video ? take_still(ledger, drawing, &still)
                 : store_captures_read(ledger, drawing->file->sha256, &file);

    if (err != ASSAY_OK) {
        return err;
    }
    err = fmt_picture_redraw(is_video ? assay_buffer_bytes(&still) : file,
                             &options, jpeg_out);
    if (drawing->errors != NULL) {
        drawing->errors->failure = fmt_picture_failure();
    }
    assay_buffer_clear(&still);
    store_captures_release(file);
    return err;
}

enum assay_err web_drawing_get(const struct present_room *room,
                               const struct web_drawing *drawing,
                               struct assay_buffer *jpeg_out)
{
    const struct assay_bytes question[] = {
        assay_bytes_of("drawing/3"),
        drawing->file->media_type,
        {(const uint8_t *)&drawing->moment_s, sizeof(drawing->moment_s)},
        drawing->finding.words,
        drawing->finding.by,
        assay_bytes_of(drawing->finding.sign),
    };
    const struct store_cache_slot slot =
        store_cache_slot(room->ledger, drawing->file->sha256, question,
                         sizeof(question) / sizeof(question[0]));
    enum assay_err err = recall(&slot, drawing->now_s, jpeg_out);

    if (err != ASSAY_E_NOT_FOUND || slot.ledger == NULL) {
        return err;
    }
    if (room->put_off != NULL) {
        memcpy(room->put_off, drawing->file->sha256, sizeof(*room->put_off));
        *room->put_off |= 1;
        return ASSAY_E_BUSY;
    }
    err = web_drawing_make(room->ledger, drawing, jpeg_out);
    remember(&slot, drawing->now_s, err, jpeg_out);
    return err;
}
