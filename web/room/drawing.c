/* SPDX-License-Identifier: Apache-2.0 */
#include "drawing.h"

#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "store/captures/cache.h"
#include "store/captures/file.h"

#include <unistd.h>

static enum assay_err take_still(struct store_ledger *ledger,
                                 const struct web_drawing *drawing,
                                 struct assay_buffer *still_out)
{
    uint64_t size = 0;
    int fd = -1;
    enum assay_err err =
        store_captures_open(ledger, drawing->file->sha256, &fd, &size);

    if (err != ASSAY_OK) {
        return err;
    }
    err = fmt_media_still(fd, drawing->moment_s, still_out);
    (void)close(fd);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_LIBRARY : err;
}

enum assay_err web_drawing_make(struct store_ledger *ledger,
                                const struct web_drawing *drawing,
                                struct assay_buffer *jpeg_out,
                                const char **missing_out)
{
    const struct fmt_picture_options options = {.finding = drawing->finding};
    const bool is_video = fmt_media_kind(drawing->file->media_type) != NULL;
    struct assay_buffer still = {0};
    struct assay_bytes file = ASSAY_BYTES_NONE;
    enum assay_err err =
        is_video ? take_still(ledger, drawing, &still)
                 : store_captures_read(ledger, drawing->file->sha256, &file);

    *missing_out = FMT_MEDIA_PACKAGE;
    if (err != ASSAY_OK) {
        return err;
    }
    err = fmt_picture_redraw(is_video ? assay_buffer_bytes(&still) : file,
                             &options, jpeg_out);
    *missing_out = fmt_picture_missing();
    assay_buffer_clear(&still);
    store_captures_release(file);
    return err;
}

/* An empty answer says that the file can't be drawn, so that readers don't
 * start a decoder for it again and again. */
enum assay_err web_drawing_get(struct store_ledger *ledger,
                               const struct web_drawing *drawing,
                               struct assay_buffer *jpeg_out,
                               const char **missing_out)
{
    const struct assay_bytes question[] = {
        assay_bytes_of("drawing/1"),
        drawing->file->media_type,
        {(const uint8_t *)&drawing->moment_s, sizeof(drawing->moment_s)},
        drawing->finding.words,
        drawing->finding.by,
        assay_bytes_of(drawing->finding.sign),
    };
    const struct store_cache_slot slot =
        store_cache_slot(ledger, drawing->file->sha256, question,
                         sizeof(question) / sizeof(question[0]));

    if (store_cache_get(&slot, jpeg_out)) {
        return jpeg_out->len > 0 ? ASSAY_OK : ASSAY_E_MALFORMED;
    }
    const enum assay_err err =
        web_drawing_make(ledger, drawing, jpeg_out, missing_out);

    if (err == ASSAY_OK) {
        store_cache_put(&slot, assay_buffer_bytes(jpeg_out));
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED) {
        store_cache_put(&slot, assay_bytes_of(""));
    }
    return err;
}
