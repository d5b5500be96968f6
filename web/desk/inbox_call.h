/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox_call.h - a member's inbox as JSON.
 */
#ifndef ASSAY_WEB_DESK_INBOX_CALL_H
#define ASSAY_WEB_DESK_INBOX_CALL_H

#include "call.h"

enum assay_err web_desk_inbox(struct web_desk_call *call);

#endif
