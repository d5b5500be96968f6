/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reported.h - a desk's reports of other desks' checks that are out of date.
 *
 * No record ties a report to a verdict, so they are paired by their article.
 * A team speaks for an article only if the desk counts its verdicts, and its
 * profile names the article's website.
 */
#ifndef ASSAY_PRESENT_DESK_REPORTED_H
#define ASSAY_PRESENT_DESK_REPORTED_H

#include "store/view.h"

enum present_reported_cause {
    PRESENT_REPORTED_CORRECTED,
    PRESENT_REPORTED_WITHDRAWN,
    /* From here on, the report may have words that the partner has removed. */
    PRESENT_REPORTED_TAKEN_DOWN,
    PRESENT_REPORTED_BLACKED_OUT,
    PRESENT_REPORTED_ERASED
};

struct present_reported {
    enum present_reported_cause cause;
    struct assay_id report;
    struct assay_id partner;
    struct assay_id verdict; /* The partner's; zeros if it is erased. */
};

typedef enum assay_err (*present_reported_fn)(
    void *context, const struct present_reported *reported);

/* Visits them until visit fails. The view must have all bodies. The view's
 * errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_reported_each(struct store_view *view,
                                     const struct assay_id *desk,
                                     present_reported_fn visit, void *context);

#endif
