/* SPDX-License-Identifier: Apache-2.0 */
#include "review.h"

#include "formats/fields/fact_check.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "store/url/split.h"
#include "workflow/export/claimreview.h"

/* A room of several desks at home has no lead, but each of them owns it. */
static const struct store_verdict *find_own(struct web_page *page,
                                            const struct store_check *check)
{
    const struct store_verdict *own = NULL;

    if (check->statements->shown != check->statements) {
        return NULL;
    }
    if (check->lead != NULL && check->lead->on->is_wording) {
        return check->lead;
    }
    for (size_t i = 0; i < check->current.count; i++) {
        const struct store_verdict *verdict = check->current.list[i];

        if (!present_visit_is_of(page->visit,
                                 store_item_team(&verdict->item))) {
            continue;
        }
        if (verdict->is_unsettled ||
            (own != NULL && own->verdict.rating != verdict->verdict.rating)) {
            return NULL;
        }
        if (own == NULL && verdict->on->is_wording) {
            own = verdict;
        }
    }
    return own;
}

/* A desk may name the claim's page as its article, in any language. */
static bool is_this_page(const struct web_page *page, struct assay_bytes url)
{
    return page->room->url != NULL && store_url_skip(&url, page->room->url) &&
           assay_ascii_contains(url, page->path);
}

/* Search engines show this word beside the reasons. The identifier tells an
 * import which rating it is. */
static void translate_rating(struct web_page *page,
                             const struct assay_verdict *verdict,
                             json_t *review)
{
    const char *name = assay_rating_name(verdict->rating);
    json_t *rating = json_object_get(review, "reviewRating");
    struct assay_bytes tag = verdict->lang;
    struct assay_buffer word = {0};
    struct web_html plain = {.out = &word, .is_unescaped = true};

    if (!web_page_find_language(page->room, store_url_cut(&tag, "-"),
                                &plain.language) ||
        strcmp(plain.language.tag, "en") == 0) {
        return;
    }
    WEB_HTML(&plain, "{}", web_word("rating", name));
    word.has_failed |=
        json_string_setn(json_object_get(rating, "alternateName"),
                         (const char *)word.data, word.len) != 0 ||
        json_object_set_new(rating, "identifier",
                            json_sprintf(FMT_RATING_PREFIX "%s", name)) != 0;
    assay_buffer_clear_for(&word, page->html.out);
}

json_t *web_review_of(struct web_page *page, const struct store_check *check)
{
    const struct store_verdict *own = find_own(page, check);
    struct export_review_address address = {.room_url = page->room->url};
    char url[2 * ASSAY_URL_MAX];
    json_t *review = NULL;

    if (own == NULL || (own->verdict.review_url.len > 0 &&
                        !is_this_page(page, own->verdict.review_url))) {
        return NULL;
    }
    if (page->room->url != NULL) {
        (void)snprintf(url, sizeof(url), "%s%s", page->room->url, page->path);
        address.url = url;
    }
    web_page_is_ok(page, export_claimreview(page->visit->view, &own->item.id,
                                            &address, &review));
    if (review != NULL && own->item.word.len == 0) {
        translate_rating(page, &own->verdict, review);
    }
    return review;
}
