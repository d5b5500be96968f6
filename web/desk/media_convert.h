/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media_convert.h - converts members' recordings in the background.
 */
#ifndef ASSAY_WEB_DESK_MEDIA_CONVERT_H
#define ASSAY_WEB_DESK_MEDIA_CONVERT_H

#include "call.h"

/* NULL without memory. */
struct web_conversions *web_conversions_new(void);

/* Cancels those that run, and waits for them. */
void web_conversions_free(struct web_conversions *conversions);

/* The call of this name. */
enum assay_err web_desk_media_convert(struct web_desk_call *call);

#endif
