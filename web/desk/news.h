/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - what the teams that a desk counts have found on its checks.
 */
#ifndef ASSAY_WEB_DESK_NEWS_H
#define ASSAY_WEB_DESK_NEWS_H

#include "call.h"

/* Their current verdicts, those that contradict the desk first, each group by
 * arrival. */
enum assay_err web_desk_news(struct web_desk_call *call);

#endif
