/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notice_calls.h - members say where notices go. These calls send nothing;
 * notices.h does.
 */
#ifndef ASSAY_WEB_DESK_NOTICE_CALLS_H
#define ASSAY_WEB_DESK_NOTICE_CALLS_H

#include "call.h"

enum assay_err web_desk_notices(struct web_desk_call *call);
enum assay_err web_desk_notices_set(struct web_desk_call *call);
enum assay_err web_desk_notices_test(struct web_desk_call *call);
enum assay_err web_desk_notices_confirm(struct web_desk_call *call);
enum assay_err web_desk_notices_carry(struct web_desk_call *call);

#endif
