/* SPDX-License-Identifier: Apache-2.0 */
/* The pictures and players that readers don't get, since each may be the erased
 * file of its claim. Few files are erased, so the search begins at those. */
#include "inbox_sources.h"

#include "../room/shown.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/erased.h"
#include "store/lsn_set.h"
#include "store/refs.h"
#include "system/array.h"

struct search {
    struct web_desk_call *call;
    struct web_inbox *inbox;
    struct web_visit visit;
    struct store_lsn_set seen; /* The public wordings. */
};

/* A partner's file concerns the desk only in the desk's own check. */
static enum assay_err add_file(struct search *search,
                               const struct store_row *claim,
                               const struct assay_id *file)
{
    struct web_desk_call *call = search->call;
    struct store_row row;
    const enum assay_err err = store_view_by_id(call->unmasked, file, &row);

    if (err != ASSAY_OK || !(web_desk_is_ours(call, &row.record) ||
                             web_desk_is_ours(call, &claim->record))) {
        return err;
    }
    const struct web_inbox_item item = {.kind = WEB_INBOX_WITHHELD_FILE,
                                        .order = row.lsn,
                                        .subject = *file,
                                        .claim = claim->record.id,
                                        .is_quiet = true};

    return web_inbox_add(search->inbox, &item,
                         (struct assay_bytes){item.claim.hash, ASSAY_ID_SIZE});
}

static enum assay_err add_check(struct search *search,
                                const struct assay_id *wording)
{
    struct store_view *view = search->call->unmasked;
    struct assay_buffer files = {0};
    struct store_row row;
    struct assay_id claim;
    enum assay_err err = store_wordings_public(view, wording, &claim);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &claim, &row);
    }
    if (err != ASSAY_OK || store_lsn_set_has(&search->seen, row.lsn)) {
        return err;
    }
    err = store_lsn_set_add(&search->seen, row.lsn);
    if (err == ASSAY_OK) {
        err = web_shown_list(&search->visit, &claim, true, &files);
    }
    const struct assay_id *ids = system_array_items(&files);

    for (size_t i = 0; err == ASSAY_OK && i < files.len / sizeof(*ids); i++) {
        err = add_file(search, &row, &ids[i]);
    }
    assay_buffer_clear(&files);
    return err;
}

static enum assay_err add_checks_of(struct search *search,
                                    const struct assay_id *erased)
{
    struct store_view *view = search->call->unmasked;
    struct store_row claim;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, erased, ASSAY_KIND_CLAIM, &lsn,
                                  &claim)) == ASSAY_OK) {
        if (assay_record_names(&claim.record, ASSAY_REL_CAPTURE, erased)) {
            err = assay_allow_not_found(add_check(search, &claim.record.id));
        }
    }
    return err;
}

enum assay_err web_inbox_add_withheld(struct web_desk_call *call,
                                      struct web_inbox *inbox)
{
    struct search search = {.call = call, .inbox = inbox};
    struct store_erased erased = {.order = STORE_ORDER_NONE};
    enum assay_err err =
        web_visit_begin_on(&search.visit, &call->own.room, call->unmasked);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_lsn_set_init(&search.seen, store_view_last_lsn(call->unmasked));
    while (err == ASSAY_OK &&
           (err = store_erased_next(call->unmasked, &erased)) == ASSAY_OK) {
        struct store_fence fence = store_fence_begin(call->unmasked);

        err = assay_allow_not_found(
            store_fence_end(&fence, add_checks_of(&search, &erased.id)));
    }
    err = err == ASSAY_E_NOT_FOUND ? web_visit_err(&search.visit) : err;
    web_visit_end(&search.visit);
    store_lsn_set_clear(&search.seen);
    return err;
}
