/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An entry has the picture in which its claim was made, with the rating across
 * it, if the claim's page shows that picture.
 */
#include "hits.h"

#include "../html/finding.h"
#include "../html/rater.h"
#include "../room/search.h"
#include "basis.h"
#include "evidence.h"
#include "formats/input/reasons.h"
#include "parts.h"
#include "places.h"
#include "quote.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "store/fact_check/date.h"
#include "store/presented/markup.h"
#include "store/presented/read.h"

#define BRIEF_COUNT 3
#define BRIEF_LEN_MAX 160
#define FULL_LEN_MAX 500
#define TEASER_LEN_MAX 320
#define DESKS_MAX 3
#define PARTS_MAX 8
#define RELATED_MAX 3

static struct web_value piece(struct assay_bytes text, size_t from, size_t to)
{
    return web_text((struct assay_bytes){text.data + from, to - from});
}

static void write_marked(struct web_html *html,
                         const struct search_snippet *snippet)
{
    size_t at = 0;
    WEB_HTML(html, "{}", web_string(snippet->is_cut_before ? "… " : ""));
    for (size_t i = 0; i < snippet->mark_count; i++) {
        struct search_mark mark = snippet->marks[i];
        WEB_HTML(html, "{}<mark>{}</mark>",
                 piece(snippet->text, at, mark.begin),
                 piece(snippet->text, mark.begin, mark.end));
        at = mark.end;
    }
    WEB_HTML(html, "{}{}", piece(snippet->text, at, snippet->text.len),
             web_string(snippet->is_cut_after ? " …" : ""));
}

static void write_link(struct web_page *page, const struct search_hit *hit,
                       enum web_hit_form form)
{
    struct web_html *html = &page->html;
    const struct store_check *check = hit->check;
    WEB_HTML(html, "<a href='{~}claim/{}/", web_item_address(check->item));
    web_rater_write_anchor(html, page->visit, check);
    WEB_HTML(html, "' dir='auto'>");
    web_part_what_is_true(page, check);
    if (hit->snippet.field == SEARCH_FIELD_CLAIM &&
        hit->snippet.mark_count > 0) {
        web_part_rating(page, check, check->finding.is_named);
        web_part_claim_begin(html, check);
        write_marked(html, &hit->snippet);
        web_part_claim_end(html, check);
        web_part_dissent(page, check);
    } else {
        web_part_headline(page, check,
                          form == WEB_HIT_BRIEF ? BRIEF_LEN_MAX : FULL_LEN_MAX);
    }
    WEB_HTML(html, "</a>");
}

static void write_match(struct web_html *html, const struct search_hit *hit)
{
    if (hit->snippet.field > SEARCH_FIELD_CLAIM && hit->snippet.text.len > 0) {
        WEB_HTML(html, "<p class='small'><b>{}</b> <bdi>",
                 web_word("field", search_field_name(hit->snippet.field)));
        write_marked(html, &hit->snippet);
        WEB_HTML(html, "</bdi></p>");
    }
    const struct store_place *place =
        store_check_differing_place(hit->check, &hit->record);

    if (place != NULL) {
        web_quote_difference(html, place->flaw, place->page_words);
    }
}

/* A link's maker chooses the question, so no more than a nearly equal sentence
 * of it stands under the room's name. */
static void write_difference(struct web_html *html,
                             const struct search_hit *hit)
{
    if (search_hit_is_doubtful(hit)) {
        WEB_HTML(html, "<p class='small absent'>{search.differs}</p>");
    } else if (hit->closeness == SEARCH_RELATED) {
        WEB_HTML(html, "<p class='small absent'>{search.related}</p>");
    } else if (hit->closeness == SEARCH_CLOSE &&
               hit->snippet.mark_count + hit->asked.mark_count > 0) {
        WEB_HTML(html, "<p class='small'>{search.marked}</p>");
    }
    if (hit->asked.mark_count > 0 &&
        (hit->differences != 0 || hit->is_likely)) {
        WEB_HTML(html, "<p class='small'><b>{search.asked}</b> <bdi>");
        write_marked(html, &hit->asked);
        WEB_HTML(html, "</bdi></p>");
    }
}

static void write_original(struct web_page *page,
                           const struct store_check *original)
{
    if (original != NULL) {
        WEB_HTML(&page->html,
                 "<p class='small'>{search.original} <a href='{~}claim/{}/' "
                 "dir='auto'>",
                 web_item_address(original->item));
        web_part_headline(page, original, BRIEF_LEN_MAX);
        WEB_HTML(&page->html, "</a></p>");
    }
}

/* The claim's page has the rest. */
static void write_parts(struct web_page *page, const struct store_check *check)
{
    WEB_HTML(&page->html, "<ul class='parts'>");
    for (size_t i = 0; i < check->part_count && i < PARTS_MAX; i++) {
        WEB_HTML(&page->html, "<li><a href='{~}claim/{}/' dir='auto'>",
                 web_item_address(check->parts[i]->item));
        web_part_headline(page, check->parts[i], BRIEF_LEN_MAX);
        WEB_HTML(&page->html, "</a></li>");
    }
    if (check->part_count > PARTS_MAX) {
        WEB_HTML(
            &page->html, "<li><a href='{~}claim/{}/'>{}</a></li>",
            web_item_address(check->item),
            WEB_SAY("more.show", web_count(check->part_count - PARTS_MAX)));
    }
    WEB_HTML(&page->html, "</ul>");
}

static void write_teaser(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    const struct store_verdict *of = check->voice;
    struct assay_buffer words = {0};

    if (of != NULL) {
        fmt_reasons_words(store_words_of(of), &words);
        WEB_HTML(html, "<p dir='auto' lang='{}'>{}</p>",
                 web_text(of->verdict.lang),
                 web_excerpt(assay_buffer_bytes(&words), TEASER_LEN_MAX));
    } else if (check->is_disputed) {
        WEB_HTML(html, "<p>{}</p>", web_finding_dispute(check));
    }
    assay_buffer_clear_for(&words, html->out);
}

/* The first picture in which the claim was made. It has the finding's band. */
static void write_picture(struct web_page *page,
                          const struct store_check *check)
{
    struct present_shown shown;

    for (size_t i = 0; i < check->statements->place_count; i++) {
        if (present_shown_of(page->visit, check, check->item,
                             &check->statements->places[i], &shown) &&
            web_evidence_write_picture(page, check, &shown,
                                       web_word("shown.checked", NULL))) {
            return;
        }
    }
}

static void write_other_check(struct web_html *html,
                              const struct store_check *check)
{
    if (check->reported.count > 0) {
        const struct assay_desk_check *other =
            &check->reported.list[0]->source.check;

        WEB_HTML(html, "<b dir='{language.direction}'>{}</b> · ",
                 WEB_SAY("source.check", web_name(other->desk),
                         web_text(other->word)));
    }
}

static void write_facts(struct web_page *page, const struct search_hit *hit)
{
    struct web_html *html = &page->html;
    const struct store_check *check = hit->check;
    const size_t count = check->desks.count;
    const bool has_ratings =
        (count > 1 || check->is_lost) && !check->has_unsettled;

    WEB_HTML(html, "<small>");
    for (size_t i = 0; i < count && i < DESKS_MAX; i++) {
        const struct store_item *item = &check->desks.list[i]->item;

        WEB_HTML(html, "{}", web_item_desk(page, item));
        if (has_ratings) {
            WEB_HTML(html, ": {}", web_rating_word(item));
        }
        WEB_HTML(html, "{}", web_string(i + 1 < count ? ", " : " · "));
    }
    WEB_HTML(html, "{}", web_string(count > DESKS_MAX ? "… · " : ""));
    write_other_check(html, check);
    WEB_HTML(html, "{}", web_day(store_check_date(check, hit->published_s)));
    web_finding_notices(html, check);
    if (check->claim->speaker.len > 0) {
        WEB_HTML(html, " · {claim.said-by} {}",
                 web_name(check->claim->speaker));
    }
    web_rater_write_correction(html, check->statements);
    web_rater_write_other_speakers(html, page->visit, check);
    WEB_HTML(html, "</small>");
}

/* The list has no entry for these, since their claims are joined to this one.
 */
static void write_related(struct web_page *page,
                          const struct store_check *check)
{
    for (size_t i = 0; i < check->related.count && i < RELATED_MAX; i++) {
        const struct store_verdict *verdict = check->related.list[i];

        WEB_HTML(&page->html,
                 "<p class='small related'><a "
                 "href='{~}claim/{}/'>{claim.related-check}</a> ",
                 web_item_address(verdict->on->item));
        web_rater_write_related(&page->html, page->visit, verdict);
        WEB_HTML(&page->html, "</p>");
    }
}

/* In static files, the search box reads the lists. */
static void write_keywords(struct web_html *html,
                           const struct store_check *check)
{
    WEB_HTML(html, "<span hidden>");
    for (size_t i = 0; i < check->statements->place_count; i++) {
        WEB_HTML(html, " {}",
                 web_text(store_place_url(&check->statements->places[i])));
    }
    for (size_t i = 0; i < check->claim->topics.count; i++) {
        WEB_HTML(html, " {}", web_text(check->claim->topics.items[i]));
    }
    WEB_HTML(html, "</span>");
}

static void write_hit(struct web_page *page, const struct search_hit *hit,
                      enum web_hit_form form)
{
    if (form == WEB_HIT_LEAD) {
        WEB_HTML(&page->html, "<li class='lead'>");
    } else {
        WEB_HTML(&page->html, "<li>");
    }
    if (form != WEB_HIT_BRIEF) {
        write_picture(page, hit->check);
    }
    write_link(page, hit, form);
    if (form == WEB_HIT_LEAD && hit->check->headline == NULL) {
        write_teaser(page, hit->check);
    }
    web_basis_write_in_list(page, hit->check);
    if (hit->check->is_corrected_elsewhere) {
        WEB_HTML(&page->html, "<p><b>{claim.corrected-elsewhere}</b></p>");
    }
    if (form != WEB_HIT_BRIEF && hit->has_parts) {
        write_parts(page, hit->check);
    }
    if (form != WEB_HIT_BRIEF) {
        write_match(&page->html, hit);
        write_difference(&page->html, hit);
        write_original(page, hit->original);
        write_facts(page, hit);
        write_related(page, hit->check);
    }
    if (form == WEB_HIT_FULL && page->room->is_static) {
        write_keywords(&page->html, hit->check);
    }
    WEB_HTML(&page->html, "</li>\n");
}

/* Their verdicts must not look like answers. */
static void write_weak(struct web_page *page, const struct search_hits *hits)
{
    if (search_hits_count_strong(hits) == hits->count) {
        return;
    }
    WEB_HTML(&page->html,
             "<details><summary>{search.weak}</summary><ul class='claims'>\n");
    for (size_t i = 0; i < hits->count; i++) {
        if (hits->list[i].closeness == SEARCH_WEAK) {
            write_hit(page, &hits->list[i], WEB_HIT_FULL);
        }
    }
    WEB_HTML(&page->html, "</ul></details>\n");
}

static bool is_old_address(const struct web_page *page,
                           const struct store_check *check)
{
    return page->room->is_static &&
           (check->state == STORE_STATE_REPLACED || check->is_left_behind);
}

static void write_old_addresses(struct web_page *page,
                                const struct search_hits *hits)
{
    for (size_t i = 0; i < hits->count; i++) {
        if (is_old_address(page, hits->list[i].check)) {
            web_part_hidden_link(page, hits->list[i].check->item);
        }
    }
}

/* The hit that stands first, in large type; the count if none does. A borrowed
 * verdict whose basis has changed would promote the claim without a rating. */
static size_t find_lead(const struct search_hits *hits)
{
    size_t at = 0;

    while (at < hits->count &&
           (hits->list[at].closeness == SEARCH_WEAK ||
            hits->list[at].check->state == STORE_STATE_BASIS_CHANGED)) {
        at++;
    }
    return at;
}

struct search_hits *web_hits_find(struct web_page *page,
                                  const struct search_query *query)
{
    struct search_hits *hits = NULL;
    if (!web_page_is_ok(page, web_visit_search(page->visit, query, &hits))) {
        return NULL;
    }
    if (search_hits_are_partial(hits)) {
        page->response->exposure = WEB_PRIVATE;
    }
    return hits;
}

void web_hits_write(struct web_page *page, const struct search_hits *hits,
                    enum web_hit_form first)
{
    enum web_hit_form others = first == WEB_HIT_LEAD ? WEB_HIT_FULL : first;
    const size_t lead = first == WEB_HIT_LEAD ? find_lead(hits) : hits->count;

    if (hits->is_behind && first != WEB_HIT_BRIEF) {
        WEB_HTML(&page->html, "<p class='notice'>{search.behind}</p>");
    }
    for (size_t i = 0; i < hits->replaced.count; i++) {
        WEB_HTML(&page->html,
                 "<p class='notice'>{search.replaced} <a href='{~}claim/{}/'>"
                 "{search.replaced-check}</a></p>",
                 web_id(ASSAY_ID_CLAIM, &hits->replaced.claims[i]));
    }
    if (first != WEB_HIT_BRIEF) {
        web_page_tell_damage(page);
    }
    WEB_HTML(&page->html, "<ul class='claims'>\n");
    if (lead < hits->count) {
        write_hit(page, &hits->list[lead], first);
    }
    for (size_t i = 0; i < hits->count; i++) {
        if (i != lead && hits->list[i].closeness != SEARCH_WEAK &&
            !is_old_address(page, hits->list[i].check)) {
            write_hit(page, &hits->list[i], others);
        }
    }
    WEB_HTML(&page->html, "</ul>\n");
    write_old_addresses(page, hits);
    write_weak(page, hits);
}

bool web_hits_section(struct web_page *page, const char *heading_key,
                      struct search_query query)
{
    query.limit = BRIEF_COUNT;
    struct search_hits *hits = web_hits_find(page, &query);
    bool has_more = false;
    if (hits != NULL && hits->count > 0) {
        WEB_HTML(&page->html, "<h2>{}</h2>", web_word(heading_key, NULL));
        web_hits_write(page, hits, WEB_HIT_BRIEF);
        has_more = hits->next[0] != '\0';
    }
    search_hits_free(hits);
    return has_more;
}
