/* SPDX-License-Identifier: Apache-2.0 */
/*
 * drawing.h - draws a captured picture, or a video's still, for readers.
 */
#ifndef ASSAY_WEB_ROOM_DRAWING_H
#define ASSAY_WEB_ROOM_DRAWING_H

#include "formats/image/picture.h"
#include "formats/media/errors.h"
#include "present/readers/room.h"
#include "protocol/kinds/capture.h"

struct web_drawing {
    const struct assay_capture *file;
    uint32_t moment_s;
    struct fmt_picture_finding finding; /* Zeros for none. */
    uint64_t now_s;
    bool is_trial; /* No record names the moment, so the still is not kept. */
    /* Optional. Gets what ffmpeg has said, and why a child has failed. With it,
     * a still that has failed before is tried again. */
    struct fmt_media_errors *errors;
};

/* Gives a JPEG, which the caller clears. ASSAY_E_NOT_FOUND if the file is not
 * here; ASSAY_E_LIBRARY; the other errors of fmt_picture_redraw and
 * store_captures_open. */
ASSAY_MUST_CHECK
enum assay_err web_drawing_make(struct store_ledger *ledger,
                                const struct web_drawing *drawing,
                                struct assay_buffer *jpeg_out);

/* The same through the ledger's cache, which erasing empties. It also keeps
 * failures: ASSAY_E_LIMIT for ten minutes. ASSAY_E_BUSY if the room puts the
 * drawing off. */
ASSAY_MUST_CHECK
enum assay_err web_drawing_get(const struct present_room *room,
                               const struct web_drawing *drawing,
                               struct assay_buffer *jpeg_out);

#endif
