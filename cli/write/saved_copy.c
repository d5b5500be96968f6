/* SPDX-License-Identifier: Apache-2.0 */
#include "saved_copy.h"

#include "formats/threads/services.h"
#include "present/desk/same_bytes.h"
#include "protocol/reading/reading.h"
#include "store/captures/captures.h"
#include "store/desk/stage.h"
#include "store/lists.h"
#include "store/url/compare.h"
#include "store/url/posts.h"
#include "workflow/capture/file_kind.h"
#include "workflow/capture/hollow_page.h"
#include "workflow/capture/pdf_text.h"
#include "workflow/capture/saved_thread.h"

/* The ledger lists captures only by their exact address. For its other forms,
 * so many recent ones are compared, and so many are searched for the post. */
#define RECENT_MAX 1000
#define OPENED_MAX 20

struct search {
    struct store_ledger *ledger;
    struct store_view *view;
    const struct cli_signer *signer;
    struct assay_bytes url;
    size_t opened_count;
};

static bool is_own_page(const struct search *search,
                        const struct store_row *row,
                        const struct assay_capture *capture)
{
    struct store_stage stage;

    return assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) == NULL &&
           assay_record_about(&row->record, ASSAY_REL_EDITED_FROM) == NULL &&
           assay_record_about(&row->record, ASSAY_REL_POST_OF) == NULL &&
           (assay_reading_has_text(capture->media_type) ||
            capture_pdf_is(capture->media_type)) &&
           store_stage_of(search->view, row, &stage) == ASSAY_OK &&
           !stage.is_dropped &&
           assay_id_equal(&stage.author->team, &search->signer->team) &&
           /* The desk app's originals have no address. */
           (!stage.waits || capture->url.len > 0) &&
           !present_same_bytes_is_apart(search->view, &row->record.id) &&
           store_captures_has(search->ledger, capture->sha256);
}

/* A copy in the Wayback Machine may have other words than the page. */
static bool is_same_page(struct assay_bytes a, struct assay_bytes b)
{
    const struct assay_id keys[] = {
        store_url_key(a, STORE_URL_PAGE), store_url_key(b, STORE_URL_PAGE),
        store_url_post_key(a), store_url_post_key(b)};
    struct assay_bytes dates[2];

    (void)store_url_original(a, &dates[0]);
    (void)store_url_original(b, &dates[1]);
    return assay_bytes_equal(dates[0], dates[1]) &&
           (assay_id_equal(&keys[0], &keys[1]) ||
            assay_id_equal(&keys[2], &keys[3]));
}

/* A short link has led to the page, or an API has stood in for it. */
static bool was_asked_for(const struct search *search,
                          const struct store_row *row)
{
    struct assay_capture answers;
    struct assay_bytes warc = ASSAY_BYTES_NONE;

    if (capture_thread_answers(search->view, row, &answers) == NULL ||
        store_captures_read(search->ledger, answers.sha256, &warc) !=
            ASSAY_OK) {
        return false;
    }
    const struct assay_bytes first = fmt_thread_first_address(warc);
    const bool is_same = first.len > 0 && is_same_page(first, search->url);

    store_captures_release(warc);
    return is_same;
}

static bool is_copy(struct search *search, const struct store_row *row)
{
    struct assay_capture capture;
    struct fmt_thread thread;

    if (row->record.body.data == NULL ||
        assay_capture_read(row->record.body, &capture, NULL) != ASSAY_OK ||
        !is_own_page(search, row, &capture)) {
        return false;
    }
    bool is_same =
        capture.url.len > 0 && is_same_page(capture.url, search->url);
    bool is_found = false;

    if (!is_same && (capture_pdf_is(capture.media_type) ||
                     search->opened_count++ >= OPENED_MAX)) {
        return false;
    }
    is_same = is_same || was_asked_for(search, row);
    if (capture_file_open(search->ledger, search->view, row, &thread) !=
            ASSAY_OK ||
        thread.is_chat) {
        is_found = false;
    } else if (thread.service != NULL) {
        is_found = is_same || fmt_thread_post_at(&thread, search->url) != NULL;
    } else {
        is_found = is_same && capture_hollow_of(search->ledger, &capture) ==
                                  CAPTURE_NOT_HOLLOW;
    }
    fmt_thread_clear(&thread);
    return is_found;
}

bool cli_saved_copy_find(struct store_ledger *ledger, struct store_view *view,
                         const struct cli_signer *signer,
                         struct assay_bytes url, struct assay_id *id_out)
{
    const struct store_list_query queries[] = {
        {.list = STORE_LIST_KIND,
         .kind = ASSAY_KIND_CAPTURE,
         .newest_first = true},
        {.list = STORE_LIST_URL, .text = url, .newest_first = true}};
    struct search search = {ledger, view, signer, url, 0};
    struct store_row row;

    for (size_t i = 0; i < sizeof(queries) / sizeof(queries[0]); i++) {
        uint64_t lsn = 0;

        for (size_t count = 0;
             count < RECENT_MAX &&
             store_list_next(view, &queries[i], &lsn, &row) == ASSAY_OK;
             count++) {
            if (is_copy(&search, &row)) {
                *id_out = row.record.id;
                return true;
            }
        }
    }
    return false;
}
