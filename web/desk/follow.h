/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follow.h - a member's call to visit an address that the desk may follow.
 */
#ifndef ASSAY_WEB_DESK_FOLLOW_H
#define ASSAY_WEB_DESK_FOLLOW_H

#include "call.h"

enum assay_err web_desk_visit(struct web_desk_call *call);

#endif
