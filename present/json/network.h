/* SPDX-License-Identifier: Apache-2.0 */
/*
 * network.h - whom a desk works with, and how its node stands with theirs, as
 * JSON (docs/engineers/json.md).
 */
#ifndef ASSAY_PRESENT_JSON_NETWORK_H
#define ASSAY_PRESENT_JSON_NETWORK_H

#include "formats/text/json_writer.h"
#include "store/view.h"

struct present_network_question {
    struct store_ledger *ledger;
    struct store_view *view;
    const struct assay_id *desk; /* May be STORE_EVERY_DESK. */
    uint64_t now_s;
};

/* Puts partners, alliances and requests into an object. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err
present_network_put(struct fmt_doc *doc, json_t *object,
                    const struct present_network_question *question);

#endif
