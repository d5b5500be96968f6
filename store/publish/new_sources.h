/* SPDX-License-Identifier: Apache-2.0 */
/*
 * new_sources.h - which edit of a published check a new source belongs to
 * (docs/engineers/records.md, 12.12). Not installed.
 *
 * A source is signed before its verdict, so it can't name its edit. It belongs
 * to the edits that cite it, and to the first update or correction that its
 * author has signed after it. Nothing is stored for that, so the answer is the
 * same for an edit that was discarded by any release, on any node.
 *
 * What can't be read counts as not there.
 */
#ifndef ASSAY_STORE_PUBLISH_NEW_SOURCES_H
#define ASSAY_STORE_PUBLISH_NEW_SOURCES_H

#include "../view.h"

/* Whether a source waits, and all edits that it belongs to were discarded. */
bool store_new_source_is_discarded(struct store_view *view,
                                   const struct assay_id *source);

/* Whether a waiting source stays in the desk when a record of its check is
 * published that doesn't cite it. */
bool store_new_source_stays(struct store_view *view,
                            const struct assay_id *source,
                            const struct assay_record *subject);

#endif
