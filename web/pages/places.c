/* SPDX-License-Identifier: Apache-2.0 */
#include "places.h"

#include "../html/finding.h"
#include "../room/page_picture.h"
#include "../room/passage.h"
#include "formats/url/split.h"
#include "parts.h"
#include "protocol/reading/reading.h"

/* Each passage reads a saved page. Later quotes are shown without one. */
#define PASSAGES_MAX 32
#define TITLE_LEN_MAX 160
#define ADDRESS_LEN_MAX 48

static struct assay_bytes quote_of(const struct assay_place *place)
{
    return place->exact.len > 0 ? place->exact : place->text_quote.exact;
}

static bool has_bytes(const struct store_place *place)
{
    return place->about.media_type.len > 0 &&
           place->state != STORE_PLACE_NO_BYTES;
}

/* Returns the variant of the message "quote"; NULL without a passage. */
static const char *write_passage(struct web_page *page,
                                 const struct store_place *place)
{
    struct web_passage passage;
    page->passage_count++;
    if (!web_page_is_ok(page, web_passage_open(page->visit, place, &passage))) {
        return NULL;
    }
    WEB_HTML(&page->html,
             "<blockquote dir='auto'>{}{}"
             "<mark>{}</mark>{}{}</blockquote>\n",
             web_string(passage.is_cut_before ? "… " : ""),
             web_text(passage.before), web_text(passage.quote),
             web_text(passage.after),
             web_string(passage.is_cut_after ? " …" : ""));
    const char *state = passage.splits_word ? "cut" : "found";
    web_passage_close(&passage);
    return state;
}

/* Returns the variant of the message "quote" that says what is known. */
static const char *write_quote(struct web_page *page,
                               const struct store_place *place)
{
    bool can_look = has_bytes(place) &&
                    assay_reading_has_text(place->about.media_type) &&
                    page->passage_count < PASSAGES_MAX;
    const char *state = can_look ? write_passage(page, place) : NULL;
    if (state != NULL) {
        return state;
    }
    WEB_HTML(&page->html, "<blockquote dir='auto'>{}</blockquote>\n",
             web_text(quote_of(&place->place)));
    return can_look ? "absent" : "unchecked";
}

static void write_saved(struct web_page *page, const struct store_place *place)
{
    const struct store_item *capture = place->capture;
    uint64_t saved_s = place->about.has_captured_at
                           ? place->about.captured_at_s
                           : capture->row->record.payload.time_s;
    WEB_HTML(&page->html, "{}", WEB_SAY("saved.on", web_day(saved_s)));
    web_part_edited(page, &capture->row->record);
    if (!web_item_speaks(capture)) {
        WEB_HTML(&page->html, " <b>{saved.withdrawn}</b>");
    } else if (has_bytes(place) &&
               web_visit_releases(page->visit, &capture->id)) {
        WEB_HTML(&page->html, " <a href='{~}saved/{}/'>{saved.read}</a>",
                 web_item_address(capture));
    }
}

/* The picture of the saved page, or a released capture that is a picture. */
static const struct assay_id *picture_of(struct web_page *page,
                                         const struct store_place *place,
                                         struct assay_id *shown)
{
    static const char *const types[] = {"image/png", "image/jpeg", "image/webp",
                                        "image/gif"};
    if (!has_bytes(place)) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        if (assay_bytes_equal(place->about.media_type,
                              assay_bytes_of(types[i])) &&
            web_visit_releases(page->visit, &place->capture->id)) {
            return &place->capture->id;
        }
    }
    return place->has_picture &&
                   web_page_picture_choose(page->visit, &place->picture, shown)
               ? shown
               : NULL;
}

/* The finding is part of the frame, so that a screenshot has it, too. */
static void write_picture(struct web_page *page,
                          const struct store_chain *chain,
                          const struct store_place *place)
{
    struct web_finding finding = web_finding_of(chain);
    struct assay_id shown;
    const struct assay_id *picture = picture_of(page, place, &shown);
    if (page->is_file || picture == NULL) {
        return;
    }
    WEB_HTML(&page->html, "<div class='picture'><p>");
    web_finding_badge(&page->html, &finding);
    WEB_HTML(&page->html,
             "</p><img src='{/}api/v1/captures/{}/picture' "
             "alt='{saved.picture}' loading='lazy'></div>",
             web_id(ASSAY_ID_CAPTURE, picture));
}

struct assay_bytes web_place_url(const struct store_place *place)
{
    return place->place.url.len > 0 ? place->place.url : place->about.url;
}

struct web_value web_place_title(const struct store_place *place)
{
    struct assay_bytes url = web_place_url(place);
    struct assay_bytes shown = fmt_url_site(url);
    if (place->about.title.len > 0) {
        return web_excerpt(place->about.title, TITLE_LEN_MAX);
    }
    if (shown.len == 0) {
        return web_word("saved.title", NULL);
    }
    /* A short path tells the pages of one site apart. */
    size_t rest_len = url.len - (size_t)(shown.data - url.data);
    if (rest_len <= ADDRESS_LEN_MAX && rest_len > shown.len + 1) {
        shown.len = rest_len;
    }
    return web_text(shown);
}

void web_place_link(struct web_page *page, const struct store_place *place)
{
    struct assay_bytes url = web_place_url(place);
    if (url.len == 0) {
        WEB_HTML(&page->html, "<bdi>{}</bdi>", web_place_title(place));
        return;
    }
    /* A link from a fact check must not lift a false page in search results. */
    WEB_HTML(&page->html,
             "<a href='{}' rel='nofollow noreferrer' dir='auto'>{}</a>",
             web_url(url), web_place_title(place));
    if (place->about.title.len > 0) {
        WEB_HTML(&page->html, " <small>{}</small>",
                 web_text(fmt_url_site(url)));
    }
}

void web_place_quote(struct web_page *page, const struct store_place *place)
{
    const char *state =
        quote_of(&place->place).len > 0 ? write_quote(page, place) : NULL;
    bool is_saved = place->about.media_type.len > 0;
    if (state == NULL && !is_saved) {
        return;
    }
    WEB_HTML(&page->html, "<p class='small'>");
    if (state != NULL) {
        WEB_HTML(&page->html, "<span class='{}'>{}</span> ", web_string(state),
                 web_word("quote", state));
    }
    if (is_saved) {
        write_saved(page, place);
    }
    WEB_HTML(&page->html, "</p>\n");
}

void web_places_write(struct web_page *page, const struct store_chain *chain)
{
    struct web_finding finding = web_finding_of(chain);
    if (chain->place_count == 0 || chain->item.body != STORE_BODY_HELD) {
        return;
    }
    WEB_HTML(&page->html, "<h2 id='said'>{claim.where}</h2>\n");
    for (size_t i = 0; i < chain->place_count; i++) {
        WEB_HTML(&page->html, "<figure><figcaption>");
        if (quote_of(&chain->places[i].place).len > 0) {
            web_finding_badge(&page->html, &finding);
            WEB_HTML(&page->html, " {claim.said-in} ");
        }
        web_place_link(page, &chain->places[i]);
        WEB_HTML(&page->html, "</figcaption>\n");
        web_place_quote(page, &chain->places[i]);
        write_picture(page, chain, &chain->places[i]);
        WEB_HTML(&page->html, "</figure>\n");
    }
}
