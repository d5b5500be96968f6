/* SPDX-License-Identifier: Apache-2.0 */
/*
 * work.h - all of a desk's checks, by state, person, topic and date.
 */
#ifndef ASSAY_WEB_DESK_WORK_H
#define ASSAY_WEB_DESK_WORK_H

#include "call.h"

enum assay_err web_desk_work(struct web_desk_call *call);

#endif
