/* SPDX-License-Identifier: Apache-2.0 */
/*
 * links.h - the links that give a check its shape: same-as, replaces, apart and
 * part-of. A viral claim has thousands of others, which a view reads only once.
 * Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_LINKS_H
#define ASSAY_STORE_CHAIN_LINKS_H

#include "../view.h"

bool store_links_gives_shape(const struct assay_record *link);

#define STORE_LINKS_ANY 0

/* As store_refs_next, for a claim's links with one of those relations or
 * translation-of, or with any of them. */
ASSAY_MUST_CHECK
enum assay_err store_links_next(struct store_view *view,
                                const struct assay_id *claim, uint64_t relation,
                                uint64_t *after_lsn, struct store_row *row_out);

/* The same as next_link of a struct assay_asker. */
enum assay_err store_links_next_record(void *view, const struct assay_id *claim,
                                       uint64_t *after_lsn,
                                       struct assay_record *link_out);

#endif
