/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pictures.h - draws a picture for a member: one that the browser can't read,
 * or one of a page that is not published yet.
 */
#ifndef ASSAY_WEB_DESK_PICTURES_H
#define ASSAY_WEB_DESK_PICTURES_H

#include "call.h"

enum assay_err web_desk_draw(struct web_desk_call *call);

#endif
