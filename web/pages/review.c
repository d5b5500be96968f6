/* SPDX-License-Identifier: Apache-2.0 */
#include "review.h"

#include "formats/input/reasons.h"
#include "formats/url/split.h"
#include "protocol/reading/ascii.h"
#include "store/fact_check/wordings.h"
#include "verdict_walk.h"
#include "workflow/export/claimreview.h"

static const struct store_chain_verdict *
find_own(struct web_page *page, const struct store_chain *chain)
{
    const struct store_chain_verdict *own = NULL;
    struct web_verdict_walk walk = {.whole = chain};

    while (web_verdict_next_current(&walk)) {
        const struct store_chain_verdict *verdict = walk.verdict;

        if (!web_visit_is_of(page->visit,
                             &verdict->item.validity.authority->team)) {
            continue;
        }
        if (own != NULL && own->verdict.rating != verdict->verdict.rating) {
            return NULL;
        }
        if (own == NULL && store_wordings_have(chain, walk.chain)) {
            own = verdict;
        }
    }
    return chain->is_replaced ? NULL : own;
}

/* A desk may name the claim's page as its article, in any language. */
static bool is_this_page(const struct web_page *page, struct assay_bytes url)
{
    return page->room->url != NULL && fmt_url_skip(&url, page->room->url) &&
           assay_ascii_find(url, 0, page->path) < url.len;
}

/* An export keeps the marks of CommonMark, since it may be imported again. */
static void take_marks_out(struct web_page *page,
                           const struct assay_verdict *verdict, json_t *review)
{
    struct assay_buffer words = {0};

    fmt_reasons_words(verdict, &words);
    if (words.len > 0) {
        words.has_failed |=
            json_string_setn(json_object_get(review, "reviewBody"),
                             (const char *)words.data, words.len) != 0;
    }
    assay_buffer_clear_for(&words, page->html.out);
}

json_t *web_review_of(struct web_page *page, const struct store_chain *chain)
{
    const struct store_chain_verdict *own = find_own(page, chain);
    struct export_review_address address = {.room_url = page->room->url};
    char url[2 * ASSAY_URL_MAX];
    json_t *review = NULL;

    if (own == NULL || (own->verdict.review_url.len > 0 &&
                        !is_this_page(page, own->verdict.review_url))) {
        return NULL;
    }
    if (page->room->url != NULL) {
        (void)snprintf(url, sizeof(url), "%s%s%s", page->room->url,
                       page->html.language.folder, page->path);
        address.url = url;
    }
    web_page_is_ok(page, export_claimreview(page->visit->view, &own->item.id,
                                            &address, &review));
    if (review != NULL && own->verdict.is_commonmark) {
        take_marks_out(page, &own->verdict, review);
    }
    return review;
}
