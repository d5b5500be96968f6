/* SPDX-License-Identifier: Apache-2.0 */
#include "places.h"

#include "../html/finding.h"
#include "../room/page_picture.h"
#include "../room/passage.h"
#include "evidence.h"
#include "formats/input/moment.h"
#include "formats/threads/origin.h"
#include "formats/url/split.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/rules/trace.h"
#include "witnesses.h"

#include <inttypes.h>
#include <stdio.h>

/* Each passage reads a saved page. Later quotes are shown without one. */
#define PASSAGES_MAX 32
#define TITLE_LEN_MAX 160
#define ADDRESS_LEN_MAX 48

static bool is_interview(const struct store_place *place)
{
    return place->place.interview.how != ASSAY_INTERVIEW_NONE;
}

static bool has_bytes(const struct store_place *place)
{
    return place->about.media_type.len > 0 &&
           place->state != STORE_PLACE_NO_BYTES;
}

/* This and the next two return the variant of the message "quote" that says
 * what is known. */
static const char *write_alone(struct web_page *page,
                               const struct store_place *place,
                               const char *state)
{
    WEB_HTML(&page->html, "<blockquote dir='auto'>{}</blockquote>\n",
             web_text(assay_trace_quote(&place->place)));
    return state;
}

static const char *write_passage(struct web_page *page,
                                 const struct store_place *place)
{
    struct web_passage passage;
    const enum assay_err err = web_passage_open(page->visit, place, &passage);

    page->passage_count++;
    if (err == ASSAY_E_REMOTE || err == ASSAY_E_CORRUPT) {
        return write_alone(page, place,
                           err == ASSAY_E_REMOTE ? "unchecked" : "damaged");
    }
    if (!web_page_is_ok(page, err)) {
        return write_alone(page, place, "absent");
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

static const char *write_quote(struct web_page *page,
                               const struct store_place *place)
{
    const bool can_look = has_bytes(place) &&
                          assay_reading_has_text(place->about.media_type) &&
                          page->passage_count < PASSAGES_MAX;

    return can_look ? write_passage(page, place)
                    : write_alone(page, place, "unchecked");
}

static void write_note(struct web_page *page, bool holds, struct web_value note)
{
    if (holds) {
        WEB_HTML(&page->html, " <b>{}</b>", note);
    }
}

static void write_origin(struct web_page *page,
                         const struct assay_post_origin *origin)
{
    char count[sizeof("18446744073709551615")];

    (void)snprintf(count, sizeof(count), "%" PRIu64, origin->attachment_count);
    write_note(page, origin->served_by.len > 0,
               WEB_SAY("post.served-by", web_name(origin->served_by)));
    write_note(page, origin->first_seen.len > 0,
               WEB_SAY("post.first-seen", web_date(origin->first_seen)));
    write_note(page, origin->edited_at.len > 0,
               WEB_SAY("post.edited-at", web_date(origin->edited_at)));
    write_note(page, origin->is_edited && origin->edited_at.len == 0,
               web_word("post.edited", NULL));
    write_note(page, origin->is_translated, web_word("post.translated", NULL));
    write_note(page, origin->is_forwarded, web_word("post.forwarded", NULL));
    write_note(page, origin->attachment_count > 0,
               WEB_SAY("post.attachments", web_string(count)));
}

static struct assay_post_origin origin_of(const struct store_place *place)
{
    return fmt_origin_notable(&place->about, store_place_url(place));
}

static void write_saved(struct web_page *page, const struct store_place *place)
{
    const struct store_item *capture = place->capture;
    const struct assay_post_origin origin = origin_of(place);
    uint64_t saved_s = place->about.has_captured_at
                           ? place->about.captured_at_s
                           : capture->row->record.payload.time_s;
    if (is_interview(place)) {
        WEB_HTML(&page->html, "{interview.own}");
    } else {
        WEB_HTML(&page->html, "{}", WEB_SAY("saved.on", web_day(saved_s)));
        web_part_copy(page, &capture->row->record, &place->about,
                      assay_trace_quote(&place->place));
    }
    write_origin(page, &origin);
    if (!store_item_is_live(capture)) {
        WEB_HTML(&page->html, " <b>{saved.withdrawn}</b>");
    } else if (has_bytes(place) &&
               web_visit_releases(page->visit, &capture->id)) {
        WEB_HTML(&page->html, " <a href='{~}saved/{}/'>{saved.read}</a>",
                 web_item_address(capture));
    }
}

/* The picture of a saved page. The finding is part of the frame, so that a
 * screenshot has it, too. */
static void write_picture(struct web_page *page,
                          const struct store_chain *chain,
                          const struct store_place *place)
{
    struct web_finding finding = web_finding_of(chain);
    struct assay_id shown;
    if (page->is_file || !has_bytes(place) || !place->has_picture ||
        !web_page_picture_choose(page->visit, &place->picture, &shown)) {
        return;
    }
    WEB_HTML(&page->html, "<div class='picture'><p>");
    web_finding_badge(&page->html, &finding);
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
    struct assay_bytes shown = fmt_url_site(url);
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
                 web_text(fmt_url_site(url)));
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

bool web_place_quote(struct web_page *page, const struct store_place *place)
{
    const char *state = assay_trace_quote(&place->place).len > 0
                            ? write_quote(page, place)
                            : NULL;
    const struct assay_post_origin origin = origin_of(place);
    bool is_saved = place->about.media_type.len > 0;
    /* That a desk's quote is in its own notes would be no news. */
    if (is_interview(place) && state != NULL && strcmp(state, "found") == 0) {
        state = NULL;
    }
    if (state == NULL && !is_saved) {
        return true;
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
    if (is_saved) {
        web_witnesses_write(page, place->capture);
    }
    return assay_post_origin_is_empty(&origin) &&
           (state == NULL || strcmp(state, "found") == 0 ||
            strcmp(state, "unchecked") == 0);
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
        if (assay_trace_quote(&chain->places[i].place).len > 0) {
            web_finding_badge(&page->html, &finding);
            WEB_HTML(&page->html, " {claim.said-in} ");
        }
        web_place_link(page, &chain->places[i]);
        WEB_HTML(&page->html, "</figcaption>\n");
        web_place_quote(page, &chain->places[i]);
        if (!web_evidence_write(page, chain, &chain->item, &chain->places[i])) {
            write_picture(page, chain, &chain->places[i]);
        }
        WEB_HTML(&page->html, "</figure>\n");
    }
}
