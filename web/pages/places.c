/* SPDX-License-Identifier: Apache-2.0 */
#include "places.h"

#include "../html/finding.h"
#include "../room/page_picture.h"
#include "evidence.h"
#include "formats/input/moment.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "quote.h"
#include "store/url/split.h"

#include <stdio.h>

#define TITLE_LEN_MAX 160
#define ADDRESS_LEN_MAX 48

/* The picture of a saved page. The finding is part of the frame, so that a
 * screenshot has it, too. */
static void write_picture(struct web_page *page,
                          const struct store_check *check,
                          const struct store_place *place)
{
    struct assay_id shown;
    if (page->is_file || !web_quote_has_bytes(place) || !place->has_picture ||
        !web_page_picture_choose(page->visit, &place->picture, &shown)) {
        return;
    }
    WEB_HTML(&page->html, "<div class='picture'><p>");
    web_finding_badge(&page->html, &check->finding);
    WEB_HTML(&page->html,
             "</p><img src='{/}api/v1/captures/{}/picture' "
             "alt='{saved.picture}' loading='lazy'></div>",
             web_id(ASSAY_ID_CAPTURE, &shown));
}

/* The variant of the message "saved.title". */
static const char *kind_of(const struct store_place *place)
{
    static const char *const kinds[] = {"image", "video", "audio"};
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (assay_ascii_has(place->about.media_type, 0, kinds[i])) {
            return kinds[i];
        }
    }
    return place->place.page > 0 ? "document" : NULL;
}

static struct web_value title_of(const struct store_place *place)
{
    struct assay_bytes url = store_place_url(place);
    struct assay_bytes shown = store_url_site(url);
    if (store_place_title(place).len > 0) {
        return web_excerpt(store_place_title(place), TITLE_LEN_MAX);
    }
    if (shown.len == 0) {
        return web_word("saved.title", kind_of(place));
    }
    /* A short path tells the pages of one site apart. */
    size_t rest_len = url.len - (size_t)(shown.data - url.data);
    if (rest_len <= ADDRESS_LEN_MAX && rest_len > shown.len + 1) {
        shown.len = rest_len;
    }
    return web_text(shown);
}

void web_place_title(struct web_page *page, const struct store_place *place)
{
    static const char *const keys[] = {
        [ASSAY_INTERVIEW_IN_PERSON] = "interview.in-person",
        [ASSAY_INTERVIEW_PHONE] = "interview.phone",
        [ASSAY_INTERVIEW_WRITTEN] = "interview.written"};
    const struct assay_interview *interview = &place->place.interview;
    WEB_HTML(&page->html, "{}",
             interview->how == ASSAY_INTERVIEW_NONE
                 ? title_of(place)
                 : WEB_SAY(keys[interview->how], web_name(interview->who)));
}

static void write_position(struct web_page *page,
                           const struct assay_place *place)
{
    char text[FMT_MOMENT_SIZE];
    if (place->interview.date.len > 0) {
        WEB_HTML(&page->html, " · {}", web_date(place->interview.date));
    }
    if (place->page > 0) {
        (void)snprintf(text, sizeof(text), "%u", place->page);
        WEB_HTML(&page->html, " · {}", WEB_SAY("place.page", web_string(text)));
    }
    if (place->has_moment) {
        fmt_moment_write(place->moment_s, text);
        WEB_HTML(&page->html, " · {}",
                 WEB_SAY("place.moment", web_string(text)));
    }
}

static void write_link(struct web_page *page, const struct store_place *place,
                       struct assay_bytes url)
{
    WEB_HTML(&page->html, "<a href='{}", web_url(url));
    if (place->place.page > 0 && memchr(url.data, '#', url.len) == NULL) {
        WEB_HTML(&page->html, "#page={}", web_digits(place->place.page));
    }
    /* A link from a fact check must not lift a false page in search results. */
    WEB_HTML(&page->html, "' rel='nofollow noreferrer' dir='auto'>");
    web_place_title(page, place);
    WEB_HTML(&page->html, "</a>");
    if (store_place_title(place).len > 0) {
        WEB_HTML(&page->html, " <small>{}</small>",
                 web_text(store_url_site(url)));
    }
}

void web_place_link(struct web_page *page, const struct store_place *place)
{
    struct assay_bytes url = store_place_url(place);
    if (url.len > 0) {
        write_link(page, place, url);
    } else {
        WEB_HTML(&page->html, "<bdi>");
        web_place_title(page, place);
        WEB_HTML(&page->html, "</bdi>");
    }
    write_position(page, &place->place);
}

/* Ends the caption, and adds the quote. */
static void write_caption(struct web_page *page,
                          const struct store_check *check,
                          const struct store_place *place)
{
    /* The words may be false, so their rating stands with them. */
    if (web_quote_is_open(place, check->claim->text)) {
        web_finding_badge(&page->html, &check->finding);
        WEB_HTML(&page->html, " {claim.said-in} ");
    }
    web_place_link(page, place);
    WEB_HTML(&page->html, "</figcaption>\n");
    web_quote_write(page, place, check->claim->text);
}

/* The attribute tells the verifier which place it is. */
void web_places_write_picture(struct web_page *page,
                              const struct store_check *check)
{
    const struct store_place *first = web_evidence_first(page, check);

    if (first == NULL || check->item->body != STORE_BODY_HELD) {
        return;
    }
    WEB_HTML(&page->html, "<figure id='picture' data-place='{}'>",
             web_digits((uint64_t)(first - check->statements->places)));
    web_evidence_write(page, check, check->item, first);
    if (check->statements->place_count == 1) {
        WEB_HTML(&page->html, "<figcaption id='said'>");
    } else {
        WEB_HTML(&page->html, "<figcaption>");
    }
    write_caption(page, check, first);
    WEB_HTML(&page->html, "</figure>\n");
}

void web_places_write(struct web_page *page, const struct store_check *check)
{
    const struct store_place *at_top = web_evidence_first(page, check);
    size_t count = 0;

    for (size_t i = 0; check->item->body == STORE_BODY_HELD &&
                       i < check->statements->place_count;
         i++) {
        const struct store_place *place = &check->statements->places[i];

        if (place == at_top) {
            continue;
        }
        if (count++ == 0) {
            WEB_HTML(&page->html, "<h2 id='said'>{claim.where}</h2>\n");
        }
        WEB_HTML(&page->html, "<figure><figcaption>");
        write_caption(page, check, place);
        if (!web_evidence_write(page, check, check->item, place)) {
            write_picture(page, check, place);
        }
        WEB_HTML(&page->html, "</figure>\n");
    }
}
