/* SPDX-License-Identifier: Apache-2.0 */
#include "quote.h"

#include "../room/passage.h"
#include "formats/threads/origin.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/reading/reading.h"
#include "protocol/rules/same_words.h"
#include "protocol/rules/trace.h"
#include "witnesses.h"
#include "workflow/capture/difference.h"

#include <inttypes.h>
#include <stdio.h>

/* Each passage reads a saved page. Later quotes are shown without one. */
#define PASSAGES_MAX 32

struct lookup {
    const char *state; /* The variant of the message "quote"; may be NULL. */
    enum store_quote_flaw flaw;
    bool is_found;
    struct web_passage passage; /* Open if it is found. */
};

static bool is_interview(const struct store_place *place)
{
    return place->place.interview.how != ASSAY_INTERVIEW_NONE;
}

static const char *state_of(const struct web_passage *passage)
{
    if (assay_markup_has_stroke(passage->quote)) {
        return "struck";
    }
    return passage->splits_word ? "cut" : "found";
}

static void open_passage(struct web_page *page, const struct store_place *place,
                         struct lookup *lookup)
{
    lookup->state = "unchecked";
    if (!web_quote_has_bytes(place) ||
        !assay_reading_has_text(place->about.media_type) ||
        page->passage_count >= PASSAGES_MAX) {
        return;
    }
    const enum assay_err err =
        web_passage_open(page->visit, place, &lookup->passage);

    page->passage_count++;
    if (err == ASSAY_OK) {
        lookup->is_found = true;
        lookup->state = state_of(&lookup->passage);
    } else if (err == ASSAY_E_CORRUPT) {
        lookup->state = "damaged";
    } else if (err != ASSAY_E_REMOTE) {
        web_page_is_ok(page, err);
        lookup->state = "absent";
    }
}

/* Words that are hidden have no context. If the passage lacks what the source
 * shows, as that of a PDF or of a copy may, those words stand for it. */
static void look_up(struct web_page *page, const struct store_place *place,
                    struct lookup *lookup)
{
    struct store_quote_difference difference = {};

    if (web_quote_has_bytes(place) && page->passage_count < PASSAGES_MAX &&
        capture_difference_find(web_page_quotes(page), &place->place,
                                &difference) == ASSAY_OK) {
        lookup->flaw = difference.flaw;
    }
    if (lookup->flaw == STORE_FLAW_NONE || lookup->flaw == STORE_FLAW_DIFFERS) {
        open_passage(page, place, lookup);
    }
    if (lookup->flaw == STORE_FLAW_DIFFERS && !lookup->passage.adds_markup) {
        web_passage_close(&lookup->passage);
        lookup->is_found = true;
        lookup->passage =
            (struct web_passage){.quote = assay_buffer_bytes(&difference.words),
                                 .adds_markup = true,
                                 .kept = difference.words};
    } else {
        assay_buffer_clear(&difference.words);
    }
    if (lookup->flaw != STORE_FLAW_NONE) {
        lookup->state = store_flaw_name(lookup->flaw);
    }
}

static bool is_sound(const struct lookup *lookup)
{
    return lookup->state == NULL || strcmp(lookup->state, "found") == 0 ||
           strcmp(lookup->state, "unchecked") == 0;
}

/* The verifier knows the classes that a page may have, and these warnings look
 * alike. */
static const char *class_of(const struct lookup *lookup)
{
    return lookup->flaw != STORE_FLAW_NONE ||
                   strcmp(lookup->state, "struck") == 0
               ? "cut"
               : lookup->state;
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
    } else if (web_quote_has_bytes(place) &&
               present_visit_releases(page->visit, &capture->id)) {
        WEB_HTML(&page->html, " <a href='{~}saved/{}/'>{saved.read}</a>",
                 web_item_address(capture));
    }
}

static void write_foot(struct web_page *page, const struct store_place *place,
                       const struct lookup *lookup)
{
    const bool is_saved = place->about.media_type.len > 0;
    /* That a desk's quote is in its own notes would be no news. */
    const bool is_plain =
        is_interview(place) && lookup->is_found && is_sound(lookup);

    if (lookup->state == NULL && !is_saved) {
        return;
    }
    WEB_HTML(&page->html, "<p class='small'>");
    if (lookup->state != NULL && !is_plain) {
        WEB_HTML(&page->html, "<span class='{}'>{}</span> ",
                 web_string(class_of(lookup)),
                 web_word("quote", lookup->state));
    }
    if (is_saved) {
        write_saved(page, place);
    }
    WEB_HTML(&page->html, "</p>\n");
}

/* It begins open where the quote alone would mislead. */
static void write_passage(struct web_page *page,
                          const struct web_passage *passage, bool differs)
{
    if (!differs && assay_ascii_trim(passage->before).len == 0 &&
        assay_ascii_trim(passage->after).len == 0) {
        return;
    }
    WEB_HTML(&page->html,
             "<details{}><summary>{}</summary>"
             "<blockquote dir='auto'>{}{}"
             "<mark>{}</mark>{}{}</blockquote></details>\n",
             web_string(passage->splits_word || differs ? " open" : ""),
             web_word("quote.context", passage->adds_markup ? "marked" : NULL),
             web_string(passage->is_cut_before ? "… " : ""),
             web_text(passage->before), web_text(passage->quote),
             web_text(passage->after),
             web_string(passage->is_cut_after ? " …" : ""));
}

bool web_quote_write(struct web_page *page, const struct store_place *place,
                     struct assay_bytes told)
{
    const struct assay_bytes words = assay_trace_quote(&place->place);
    const struct assay_post_origin origin = origin_of(place);
    struct lookup lookup = {.state = NULL};

    if (words.len > 0) {
        look_up(page, place, &lookup);
    }
    if (web_quote_is_open(place, told)) {
        WEB_HTML(&page->html, "<blockquote dir='auto'>{}</blockquote>\n",
                 web_text(lookup.is_found && !lookup.passage.adds_markup
                              ? lookup.passage.quote
                              : words));
    }
    write_foot(page, place, &lookup);
    const bool is_usual =
        is_sound(&lookup) && assay_post_origin_is_empty(&origin);

    if (lookup.is_found) {
        write_passage(page, &lookup.passage, lookup.flaw != STORE_FLAW_NONE);
        web_passage_close(&lookup.passage);
    }
    if (place->about.media_type.len > 0) {
        web_witnesses_write(page, place->capture);
    }
    return is_usual;
}

void web_quote_difference(struct web_html *html, enum store_quote_flaw flaw,
                          struct assay_bytes page_words)
{
    WEB_HTML(html, "<p class='small'><b>{}</b> <bdi>{}</bdi></p>",
             web_word("quote", store_flaw_name(flaw)), web_text(page_words));
}

bool web_quote_is_open(const struct store_place *place, struct assay_bytes told)
{
    const struct assay_bytes words = assay_trace_quote(&place->place);

    return words.len > 0 && !assay_same_words(words, told);
}

bool web_quote_has_bytes(const struct store_place *place)
{
    return place->about.media_type.len > 0 &&
           place->state != STORE_PLACE_NO_BYTES;
}
