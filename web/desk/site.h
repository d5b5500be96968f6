/* SPDX-License-Identifier: Apache-2.0 */
/*
 * site.h - the name, colour and logo of a desk's reading room, for its
 * Settings.
 */
#ifndef ASSAY_WEB_DESK_SITE_H
#define ASSAY_WEB_DESK_SITE_H

#include "call.h"

/* The call of this name. */
enum assay_err web_desk_site(struct web_desk_call *call);

#endif
