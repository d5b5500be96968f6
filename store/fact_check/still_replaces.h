/* SPDX-License-Identifier: Apache-2.0 */
/*
 * still_replaces.h - the mark with which a retraction keeps earlier wordings
 * from leading the check again (RECORDS 9.6). Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_STILL_REPLACES_H
#define ASSAY_STORE_FACT_CHECK_STILL_REPLACES_H

#include "../write/author.h"

/* Adds it to the unsigned retraction of a wording that a later one has
 * replaced; if the whole check goes, to those of all its wordings and the links
 * between them. An editor's erasure of the whole check needs none. The view's
 * errors. */
ASSAY_MUST_CHECK
enum assay_err store_still_replaces_mark(struct store_view *view,
                                         const struct assay_authority *by,
                                         bool is_whole_check,
                                         struct store_draft *retraction);

#endif
