/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media.h - video and sound for the members' players.
 */
#ifndef ASSAY_WEB_DESK_MEDIA_H
#define ASSAY_WEB_DESK_MEDIA_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_media(struct web_desk_call *call);
enum assay_err web_desk_media_facts(struct web_desk_call *call);
enum assay_err web_desk_media_ticket(struct web_desk_call *call);

#endif
