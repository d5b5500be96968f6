/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_notices.h - from a notice about a page to what it reaches. The ledger
 * only leads from a source to its notices, so this asks the search index. The
 * errors are those of search_cited_each.
 */
#ifndef ASSAY_PRESENT_DESK_PAGE_NOTICES_H
#define ASSAY_PRESENT_DESK_PAGE_NOTICES_H

#include "store/desk/stale.h"

/* Lets a search for stale verdicts find those on retracted pages, too. Call it
 * before the first step. */
ASSAY_MUST_CHECK
enum assay_err present_page_notices_suspect(struct store_stale_search *search);

#endif
