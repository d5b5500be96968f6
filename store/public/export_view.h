/* SPDX-License-Identifier: Apache-2.0 */
/*
 * export_view.h - a view for files that go to other people. It gives no body of
 * a record that is taken down, hidden or damaged. A team that is hidden as a
 * whole can still take its work elsewhere. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_EXPORT_VIEW_H
#define ASSAY_STORE_PUBLIC_EXPORT_VIEW_H

#include "cover.h"

/* Don't move it once it has begun. */
struct store_export_view {
    struct store_view *view;
    struct store_visibility room;
    bool may_be_covered;
};

/* team is the desk whose decisions count; with NULL, those at home. It and base
 * are borrowed until the end. End it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err store_export_view_begin(struct store_export_view *masked,
                                       struct store_view *base,
                                       const struct assay_id *team);

/* Returns a failure of the mask, or else err. */
ASSAY_MUST_CHECK
enum assay_err store_export_view_end(struct store_export_view *masked,
                                     enum assay_err err);

#endif
