/* SPDX-License-Identifier: Apache-2.0 */
/* What a revisit has found of cited pages, one item for each finding. */
#include "sources.h"

#include "store/chain/page_notices.h"
#include "store/desk/stage.h"
#include "store/public/export_view.h"
#include "store/refs.h"
#include "store/url/compare.h"
#include "workflow/stored_check.h"
#include "workflow/website/revisit.h"

#include <inttypes.h>
#include <stdio.h>

struct search {
    struct present_inbox *inbox;
    struct store_view *published;
    struct workflow_check held;
};

/* Whether a current verdict of the desk names the record. */
static bool has_check(struct search *search, const struct assay_id *named)
{
    const struct present_desk *desk = search->inbox->desk;
    struct store_row row;
    uint64_t cursor = 0;

    while (store_refs_next(search->published, named, ASSAY_KIND_VERDICT,
                           &cursor, &row) == ASSAY_OK) {
        if (present_desk_has_signed(desk, &row.record) &&
            workflow_check_current(search->published, row.lsn, &search->held) ==
                ASSAY_OK) {
            return true;
        }
    }
    return false;
}

/* A notice tells either of a page's words or of where it is. An earlier one
 * will do only if it says just what was found. */
static bool answers(const struct assay_page_notice *notice, uint64_t signed_s,
                    const struct website_finding *finding)
{
    const bool is_gone = finding->change == WEBSITE_PAGE_GONE;
    const bool has_moved = finding->change == WEBSITE_PAGE_MOVED;
    const bool is_of_words = notice->event == ASSAY_PAGE_CORRECTED;

    if (signed_s >= finding->since_s) {
        return notice->event == ASSAY_PAGE_RETRACTED ||
               is_of_words != (is_gone || has_moved);
    }
    return (is_gone && notice->event == ASSAY_PAGE_GONE) ||
           (has_moved && notice->event == ASSAY_PAGE_MOVED &&
            store_url_is_same(notice->new_url, finding->now));
}

/* A notice that waits for its approval has a row of its own. */
static bool has_notice(const struct present_desk *desk,
                       const struct assay_record *source,
                       const struct website_finding *finding)
{
    struct store_page_notices notices =
        store_page_notices_on(desk->view, source);
    const struct assay_record *notice = &notices.row.record;

    notices.takes_drafts = true;
    while (store_page_notices_next(&notices) == ASSAY_OK) {
        if (present_desk_has_signed(desk, notice) &&
            answers(&notices.found.said, notice->payload.time_s, finding)) {
            return true;
        }
    }
    return false;
}

static void add_page(void *context, const struct website_finding *finding)
{
    struct search *search = context;
    const struct present_desk *desk = search->inbox->desk;
    const struct assay_bytes url =
        website_source_address(search->published, &finding->source);
    struct store_stage stage;
    struct store_row row;
    char version[64];

    if (url.len == 0 ||
        store_stage_find(desk->view, &finding->source, &row, &stage) !=
            ASSAY_OK ||
        stage.is_dropped || has_notice(desk, &row.record, finding)) {
        return;
    }
    struct present_inbox_item item =
        present_inbox_item_of(desk, PRESENT_INBOX_REVISITED, &row);

    item.cause = website_change_name(finding->change);
    (void)snprintf(version, sizeof(version), "%s %" PRIu64, item.cause,
                   finding->since_s);
    if (has_check(search, &finding->source) || has_check(search, &item.claim)) {
        present_inbox_add(search->inbox, &item, assay_bytes_of(version));
    }
}

/* As with a website, a state that can't be read keeps no other item back. */
enum assay_err present_inbox_add_pages(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct search search = {.inbox = inbox};
    struct store_export_view masked;
    const enum assay_err err =
        store_export_view_begin(&masked, desk->unmasked, &desk->team);

    if (err == ASSAY_OK) {
        search.published = masked.view;
        (void)!website_each_finding(desk->ledger, &desk->team, nullptr,
                                    add_page, &search);
    }
    workflow_check_clear(&search.held);
    return store_export_view_end(&masked, err);
}
