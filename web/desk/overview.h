/* SPDX-License-Identifier: Apache-2.0 */
/*
 * overview.h - a desk's day at a glance: its people, its claims, and all that
 * waits for it.
 */
#ifndef ASSAY_WEB_DESK_OVERVIEW_H
#define ASSAY_WEB_DESK_OVERVIEW_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_overview(struct web_desk_call *call);
enum assay_err web_desk_version(struct web_desk_call *call);
enum assay_err web_desk_close_report(struct web_desk_call *call);

#endif
