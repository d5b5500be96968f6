/* SPDX-License-Identifier: Apache-2.0 */
#include "stale_causes.h"

#include "../damaged.h"
#include "../internal.h"
#include "../lists.h"
#include "../lsn_memo.h"
#include "protocol/kinds/capture.h"
#include "protocol/record/earlier.h"
#include "system/array.h"

/* The memo is written when that spares reading so many records. */
#define SPARED_MIN 64

#define KINDS_MAX 4

/* Each says yes after an error, which the search then meets again. */
typedef bool (*is_cause_fn)(struct store_view *view,
                            const struct store_row *row);

static bool is_part(const struct store_row *row)
{
    return assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) != NULL;
}

/* An excerpt or a post has the address of the file that it is from, and is no
 * other copy of that page. */
static const struct assay_id *file_of(const struct store_row *row)
{
    const struct assay_id *file =
        assay_record_about(&row->record, ASSAY_REL_EDITED_FROM);

    if (file == nullptr) {
        file = assay_record_about(&row->record, ASSAY_REL_POST_OF);
    }
    return file != nullptr ? file : &row->record.id;
}

static bool may_share_address(struct store_view *view,
                              const struct store_row *capture)
{
    struct assay_capture about;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    if (is_part(capture)) {
        return false;
    }
    if (capture->record.body.data == NULL) {
        return true;
    }
    if (assay_capture_read(capture->record.body, &about, NULL) != ASSAY_OK ||
        about.url.len == 0) {
        return false;
    }
    const struct store_list_query query = {.list = STORE_LIST_URL,
                                           .text = about.url};
    do {
        err = store_list_next(view, &query, &lsn, &row);
    } while (
        err == ASSAY_OK &&
        (assay_id_equal(file_of(&row), file_of(capture)) || is_part(&row)));
    return err != ASSAY_E_NOT_FOUND;
}

static bool may_retract_evidence(struct store_view *view,
                                 const struct store_row *retraction)
{
    const struct assay_id *on =
        assay_record_about(&retraction->record, ASSAY_REL_ON);
    struct store_row row;

    return on != NULL && (store_view_by_id(view, on, &row) != ASSAY_OK ||
                          row.record.payload.kind == ASSAY_KIND_SOURCE ||
                          row.record.payload.kind == ASSAY_KIND_CAPTURE);
}

static bool may_have_fallen(struct store_view *view,
                            const struct store_row *row)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;

    return store_view_validity(view, &validity) != ASSAY_OK ||
           assay_validity_of(validity, &row->record, &result) != ASSAY_OK ||
           result.state != ASSAY_STANDS;
}

static bool has_basis(struct store_view *view, const struct store_row *verdict)
{
    (void)view;
    return assay_record_about(&verdict->record, ASSAY_REL_RESTS_ON) != NULL;
}

static bool may_retract(struct store_view *view,
                        const struct store_row *retraction,
                        enum assay_kind kind)
{
    const struct assay_id *on =
        assay_record_about(&retraction->record, ASSAY_REL_ON);
    struct store_row row;

    return on != NULL && (store_view_by_id(view, on, &row) != ASSAY_OK ||
                          row.record.payload.kind == kind);
}

static bool may_retract_claim(struct store_view *view,
                              const struct store_row *retraction)
{
    return may_retract(view, retraction, ASSAY_KIND_CLAIM);
}

static bool may_retract_verdict(struct store_view *view,
                                const struct store_row *retraction)
{
    return may_retract(view, retraction, ASSAY_KIND_VERDICT);
}

static bool supersedes(struct store_view *view, const struct store_row *verdict)
{
    (void)view;
    return assay_has_earlier(&verdict->record);
}

static bool rewords(struct store_view *view, const struct store_row *link)
{
    (void)view;
    return assay_record_about(&link->record, ASSAY_REL_REPLACES) != NULL;
}

static bool joins(struct store_view *view, const struct store_row *link)
{
    (void)view;
    return assay_record_about(&link->record, ASSAY_REL_SAME_AS) != NULL;
}

static const struct sort {
    const char *memo;
    enum assay_kind falling; /* The kind whose fall is a cause; or 0. */
    struct {
        enum assay_kind kind;
        is_cause_fn is_cause; /* NULL: all are. */
    } kinds[KINDS_MAX];
} sorts[] = {
    [STORE_CAUSES_OF_DOUBTS] = {"doubt-causes",
                                ASSAY_KIND_SOURCE,
                                {{ASSAY_KIND_CAPTURE, may_share_address},
                                 {ASSAY_KIND_RETRACT, may_retract_evidence},
                                 {ASSAY_KIND_VERDICT, has_basis}}},
    [STORE_CAUSES_OF_CHANGES] = {"change-causes",
                                 ASSAY_KIND_CLAIM,
                                 {{ASSAY_KIND_LINK, rewords},
                                  {ASSAY_KIND_RETRACT, may_retract_claim},
                                  {ASSAY_KIND_TAKEDOWN, NULL},
                                  {ASSAY_KIND_VERDICT, has_basis}}},
    [STORE_CAUSES_OF_VERSIONS] = {"version-causes",
                                  0,
                                  {{ASSAY_KIND_VERDICT, supersedes},
                                   {ASSAY_KIND_LINK, rewords},
                                   {ASSAY_KIND_RETRACT, may_retract_verdict}}},
    [STORE_CAUSES_OF_JOINS] = {"join-causes", 0, {{ASSAY_KIND_LINK, joins}}},
};

static bool has_kind(struct store_view *view, enum assay_kind kind,
                     uint64_t after_lsn)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = (uint64_t)kind};
    struct store_row row;

    return store_list_next(view, &query, &after_lsn, &row) != ASSAY_E_NOT_FOUND;
}

static enum assay_err add_kind(struct store_view *view, enum assay_kind kind,
                               is_cause_fn is_cause, uint64_t lsn,
                               struct assay_buffer *lsns)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = (uint64_t)kind};
    struct store_row row;
    enum assay_err err;

    while ((err = store_readable_list_next(view, &query, &lsn, &row)) ==
           ASSAY_OK) {
        struct store_fence fence = store_fence_begin(view);
        const bool is_one = is_cause == NULL || is_cause(view, &row);

        if (store_fence_end(&fence, ASSAY_OK) == ASSAY_OK && is_one) {
            SYSTEM_ARRAY_ADD(lsns, lsn);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(lsns) : err;
}

static bool picks_all(void *context, const struct store_row *row)
{
    (void)context;
    (void)row;
    return true;
}

static enum assay_err list_causes(struct store_view *view,
                                  const struct sort *sort, uint64_t after_lsn,
                                  struct assay_buffer *lsns)
{
    const bool uses_memo = after_lsn == 0 && view->as_of_s == STORE_NOW &&
                           !view->is_batch && !view->is_trial;
    const uint64_t known_lsn =
        uses_memo ? store_lsn_memo_load(view, sort->memo, lsns) : 0;
    const uint64_t from = uses_memo ? known_lsn : after_lsn;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && i < KINDS_MAX && sort->kinds[i].kind != 0; i++) {
        err = add_kind(view, sort->kinds[i].kind, sort->kinds[i].is_cause, from,
                       lsns);
    }
    /* The end of a grant reaches records of any age. */
    if (err == ASSAY_OK && sort->falling != 0 &&
        (has_kind(view, ASSAY_KIND_REVOKE, after_lsn) ||
         has_kind(view, ASSAY_KIND_ROTATE, after_lsn))) {
        err = add_kind(view, sort->falling, may_have_fallen, known_lsn, lsns);
    }
    if (err == ASSAY_OK && uses_memo &&
        view->last_lsn - known_lsn >= SPARED_MIN) {
        store_lsn_memo_save(view, sort->memo, lsns);
    }
    return err;
}

enum assay_err store_stale_causes(struct store_view *view,
                                  enum store_causes sort, uint64_t after_lsn,
                                  struct assay_buffer *lsns)
{
    const struct store_filter all = {picks_all, NULL};
    struct store_view *unmasked = NULL;

    if (view->mask.picks == NULL || view->is_trial) {
        return list_causes(view, &sorts[sort], after_lsn, lsns);
    }
    /* All desks of a ledger share the memo. */
    enum assay_err err = store_view_mask(view, view->as_of_s, all, &unmasked);
    if (err == ASSAY_OK) {
        err = list_causes(unmasked, &sorts[sort], after_lsn, lsns);
    }
    store_view_end(unmasked);
    return err;
}
