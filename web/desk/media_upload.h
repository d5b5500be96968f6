/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media_upload.h - takes video and sound from a member's browser, in parts. The
 * hash of the whole file names an upload, so it can go on after any break.
 */
#ifndef ASSAY_WEB_DESK_MEDIA_UPLOAD_H
#define ASSAY_WEB_DESK_MEDIA_UPLOAD_H

#include "call.h"

/* The calls of these names, in their order. */
enum assay_err web_desk_media_type(struct web_desk_call *call);
enum assay_err web_desk_media_begin(struct web_desk_call *call);
enum assay_err web_desk_media_part(struct web_desk_call *call);
enum assay_err web_desk_media_end(struct web_desk_call *call);

#endif
