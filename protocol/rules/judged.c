/* SPDX-License-Identifier: Apache-2.0 */
#include "judged.h"

#include "../kinds/verdict.h"
#include "overtaken.h"
#include "publication.h"

/* RECORDS 9.8: "Programs follow 64 versions at most." */
constexpr size_t VERSIONS_MAX = 64;

/* A correction of an erased version is not known to have judged again. */
static bool keeps_judgement(const struct assay_record *version,
                            const struct assay_record *base)
{
    struct assay_verdict now;
    struct assay_verdict then;

    if (base->payload.kind != ASSAY_KIND_VERDICT ||
        assay_verdict_read(version->body, &now, nullptr) != ASSAY_OK) {
        return false;
    }
    const bool is_correction = now.change.cause == ASSAY_CAUSE_ERROR;

    if (assay_verdict_read(base->body, &then, nullptr) != ASSAY_OK) {
        return is_correction;
    }
    return now.rating == then.rating &&
           (is_correction || assay_bytes_equal(now.rationale, then.rationale));
}

enum assay_err assay_judged_find(const struct assay_log_view *view,
                                 struct assay_validity *validity,
                                 const struct assay_record *verdict,
                                 struct assay_id *version_out)
{
    struct assay_record version = *verdict;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < VERSIONS_MAX; i++) {
        struct assay_publication publication;
        struct assay_record origin;
        struct assay_record base;

        err = assay_publication_find(view, validity, &version, &publication);
        if (err != ASSAY_OK) {
            return err;
        }
        *version_out = publication.origin;
        err = view->load(view->context, version_out, &origin);
        if (err != ASSAY_OK || assay_overtaken_base(&origin) == nullptr) {
            break;
        }
        err = view->load(view->context, assay_overtaken_base(&origin), &base);
        if (err == ASSAY_OK) {
            err = assay_publication_follow(view, validity, &base);
        }
        if (err == ASSAY_OK) {
            err = assay_publication_follow(view, validity, &origin);
        }
        if (err != ASSAY_OK || !keeps_judgement(&origin, &base)) {
            break;
        }
        version = base;
    }
    return assay_allow_not_found(err);
}
