/* SPDX-License-Identifier: Apache-2.0 */
/*
 * download.h - gives an editor the desk's file, piece by piece.
 */
#ifndef ASSAY_WEB_DESK_DOWNLOAD_H
#define ASSAY_WEB_DESK_DOWNLOAD_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_download(struct web_desk_call *call);
enum assay_err web_desk_download_part(struct web_desk_call *call);
enum assay_err web_desk_download_end(struct web_desk_call *call);

#endif
