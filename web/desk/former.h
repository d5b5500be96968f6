/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - an editor's yes to asking a partner that had left before Assay
 * asked rooms (workflow/partners/ask_former.h). It is a note of the type "done"
 * on that team, so it reaches all nodes of the desk.
 */
#ifndef ASSAY_WEB_DESK_FORMER_H
#define ASSAY_WEB_DESK_FORMER_H

#include "store/view.h"

/* The key in that note. A row's own key only dismisses it. */
#define WEB_FORMER_YES "ask"

/* Whether an editor of any of the ledger's desks has said yes. The thread must
 * have no view. */
bool web_former_has_yes(struct store_ledger *ledger,
                        const struct assay_id *team);

#endif
