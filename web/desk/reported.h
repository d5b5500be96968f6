/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reported.h - a desk's reports of other desks' checks that are out of date.
 *
 * No record ties a report to a verdict, so they are paired by their article.
 * A team speaks for an article only if the desk counts its verdicts, and its
 * profile names the article's website.
 */
#ifndef ASSAY_WEB_DESK_REPORTED_H
#define ASSAY_WEB_DESK_REPORTED_H

#include "store/view.h"

enum web_reported_cause {
    WEB_REPORTED_CORRECTED,
    WEB_REPORTED_WITHDRAWN,
    /* From here on, the report may have words that the partner has removed. */
    WEB_REPORTED_TAKEN_DOWN,
    WEB_REPORTED_BLACKED_OUT,
    WEB_REPORTED_ERASED
};

struct web_reported {
    enum web_reported_cause cause;
    struct assay_id report;
    struct assay_id partner;
    struct assay_id verdict; /* The partner's; zeros if it is erased. */
};

typedef enum assay_err (*web_reported_fn)(void *context,
                                          const struct web_reported *reported);

/* Visits them until visit fails. The view must have all bodies. The view's
 * errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_reported_each(struct store_view *view,
                                 const struct assay_id *desk,
                                 web_reported_fn visit, void *context);

#endif
