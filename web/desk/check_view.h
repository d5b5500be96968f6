/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check_view.h - one check as its desk sees it, with drafts, names and notes.
 */
#ifndef ASSAY_WEB_DESK_CHECK_VIEW_H
#define ASSAY_WEB_DESK_CHECK_VIEW_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_chain(struct web_desk_call *call);
enum assay_err web_desk_versions(struct web_desk_call *call);
enum assay_err web_desk_notes(struct web_desk_call *call);
enum assay_err web_desk_markup(struct web_desk_call *call);

#endif
