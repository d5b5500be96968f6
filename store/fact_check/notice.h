/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notice.h - the one event of a check's history that stands beside its rating.
 * Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_NOTICE_H
#define ASSAY_STORE_FACT_CHECK_NOTICE_H

#include "history.h"

/* What readers must know besides the finding: an open review, or else the last
 * change, or else the last black-out. With a team, only of that team's check,
 * and not of a joined one. With NULL, of the desk whose own check it is, or
 * else of any. Zeros if there is none. */
struct store_event store_notice_of(const struct store_chain *whole,
                                   const struct assay_id *team);

#endif
