/* SPDX-License-Identifier: Apache-2.0 */
/*
 * delivery.h - which desks have a desk's corrections, as JSON for that desk
 * (docs/engineers/desk-api.md).
 */
#ifndef ASSAY_PRESENT_JSON_DELIVERY_H
#define ASSAY_PRESENT_JSON_DELIVERY_H

#include "formats/text/json_writer.h"
#include "store/delivery/report.h"

/* JSON's null if there is nothing to report. */
json_t *present_delivery_json(struct fmt_doc *doc, struct store_view *view,
                              const struct store_delivery *delivery);

#endif
