/* SPDX-License-Identifier: Apache-2.0 */
#include "endorsement.h"

#include "retraction.h"

#include <stdlib.h>

enum assay_err assay_endorsement_judge(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_record *endorsement,
                                       const struct assay_authority *author,
                                       struct assay_signoff *signoff_out)
{
    struct assay_validity_result result;
    struct assay_record retraction;
    enum assay_err err = assay_validity_of(validity, endorsement, &result);

    if (err != ASSAY_OK) {
        return err;
    }
    *signoff_out = (struct assay_signoff){
        .by = result.authority,
        .stands = result.state == ASSAY_STANDS,
        .id = endorsement->id,
    };
    /* Other teams' never count, so they are not worth a look for more. */
    if (!signoff_out->stands || author == NULL ||
        !assay_id_equal(&author->team, &result.authority->team)) {
        return ASSAY_OK;
    }
    err = assay_retraction_find(view, validity, endorsement, result.authority,
                                &retraction);
    /* A black-out removes the remark, and leaves the approval. */
    signoff_out->is_retracted =
        err == ASSAY_OK && !assay_retraction_blacks_out(&retraction);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err grow(struct assay_signoff **signoffs, size_t *cap)
{
    struct assay_signoff *grown =
        realloc(*signoffs, (2 * *cap + 1) * sizeof(*grown));

    if (grown == NULL) {
        return ASSAY_E_NOMEM;
    }
    *signoffs = grown;
    *cap = 2 * *cap + 1;
    return ASSAY_OK;
}

enum assay_err assay_endorsement_count(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_id *verdict,
                                       const struct assay_authority *author,
                                       size_t *count_out)
{
    struct assay_signoff *signoffs = NULL;
    struct assay_record endorsement;
    uint64_t cursor = 0;
    size_t count = 0;
    size_t cap = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, verdict, ASSAY_KIND_ENDORSE,
                                &cursor, &endorsement);
        if (err == ASSAY_OK && count == cap) {
            err = grow(&signoffs, &cap);
        }
        if (err == ASSAY_OK && assay_record_is_on(&endorsement, verdict)) {
            err = assay_endorsement_judge(view, validity, &endorsement, author,
                                          &signoffs[count++]);
        }
    }
    if (err == ASSAY_E_NOT_FOUND) {
        *count_out = assay_standing_signoffs(author, signoffs, count);
        err = ASSAY_OK;
    }
    free(signoffs);
    return err;
}
