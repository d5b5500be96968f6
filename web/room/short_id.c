/* SPDX-License-Identifier: Apache-2.0 */
#include "short_id.h"

/* More ids begin alike only if somebody has worked for it. */
#define CANDIDATES_MAX 16

/* Characters behind the "1" of a whole id. */
#define WHOLE_LEN 58

bool web_short_id_read(struct assay_bytes text,
                       struct assay_id_prefix *prefix_out)
{
    return text.len > ASSAY_ID_SHORT_MIN && text.len < WHOLE_LEN &&
           assay_id_parse(text, prefix_out, NULL) == ASSAY_OK &&
           prefix_out->type != ASSAY_ID_KEY &&
           prefix_out->type != ASSAY_ID_NODE;
}

enum assay_err web_short_id_find(struct present_visit *visit,
                                 const struct assay_id_prefix *prefix,
                                 struct assay_id *id_out)
{
    struct assay_id ids[CANDIDATES_MAX];
    struct store_row row;
    size_t count = 0;
    size_t shown_count = 0;
    enum assay_err err =
        store_view_by_prefix(visit->view, prefix, ids, CANDIDATES_MAX, &count);

    for (size_t i = 0; err == ASSAY_OK && i < count && count <= CANDIDATES_MAX;
         i++) {
        err = store_view_by_id(visit->view, &ids[i], &row);
        if (err == ASSAY_OK && present_visit_shows(visit, &row)) {
            ids[shown_count++] = ids[i];
        }
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (shown_count != 1) {
        return ASSAY_E_NOT_FOUND;
    }
    *id_out = ids[0];
    return ASSAY_OK;
}
