/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "../html/finding.h"
#include "formats/quote/phrases.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/teams/profile.h"

#include <ctype.h>

static bool is_mail_address(struct assay_bytes text)
{
    size_t at_count = 0;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c > 'z' || (isalnum(c) == 0 && strchr("@.+-_", c) == NULL)) {
            return false;
        }
        at_count += c == '@' ? 1 : 0;
    }
    return at_count == 1 && text.data[0] != '@';
}

struct web_value web_item_address(const struct store_item *item)
{
    return web_id(assay_id_type_of_kind(item->row->record.payload.kind),
                  &item->id);
}

struct web_value web_item_desk(struct web_page *page,
                               const struct store_item *item)
{
    return web_rater_name(&page->html, page->visit, item);
}

struct web_value web_desk_name(struct web_page *page, struct assay_bytes name)
{
    if (name.len == 0) {
        name = web_message_find(&page->html.language,
                                assay_bytes_of("team.unnamed"));
    }
    return web_name(name);
}

struct web_value web_item_basis_desk(struct web_page *page,
                                     const struct store_item *verdict)
{
    return web_desk_name(page,
                         web_rater_label(page->visit, &verdict->basis.team,
                                         verdict->basis_team_name));
}

void web_part_desk(struct web_page *page, const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;
    bool has_page =
        author != NULL && present_visit_shows_team(page->visit, &author->team);
    WEB_HTML(&page->html, "<a");
    if (has_page) {
        WEB_HTML(&page->html, " href='{~}team/{}/'",
                 web_id(ASSAY_ID_TEAM, &author->team));
    }
    WEB_HTML(&page->html, ">{}</a>", web_item_desk(page, item));
}

uint32_t web_entries_max(const struct web_page *page)
{
    /* A static file has no next page. */
    return page->room->is_static ? WEB_ENTRIES_ALL : 100;
}

bool web_id_read(struct assay_bytes text, enum assay_id_type type,
                 struct assay_id *id_out)
{
    struct assay_id_prefix prefix;
    if (text.len == 0 || assay_id_parse(text, &prefix, NULL) != ASSAY_OK ||
        prefix.type != type || prefix.bit_count != 8 * sizeof(id_out->hash)) {
        return false;
    }
    memcpy(id_out->hash, prefix.bytes, sizeof(id_out->hash));
    return true;
}

void web_part_claim_begin(struct web_html *html,
                          const struct store_check *check)
{
    if (web_claim_needs_quotes(check->statements)) {
        WEB_HTML(html, "&nbsp;<q class='claim' lang='{}'>",
                 web_text(check->claim->lang));
    } else {
        WEB_HTML(html, "&nbsp;<span class='claim' lang='{}'>",
                 web_text(check->claim->lang));
    }
}

void web_part_claim_end(struct web_html *html, const struct store_check *check)
{
    if (web_claim_needs_quotes(check->statements)) {
        WEB_HTML(html, "</q>");
    } else {
        WEB_HTML(html, "</span>");
    }
}

void web_part_dissent(struct web_page *page, const struct store_check *check)
{
    if (check->finding.dissent.verdict != NULL) {
        WEB_HTML(&page->html,
                 " <small class='dissent' dir='{language.direction}'>");
        web_finding_other(&page->html, page->visit, &check->finding.dissent);
        WEB_HTML(&page->html, "</small>");
    }
}

void web_part_rating(struct web_page *page, const struct store_check *check,
                     bool is_named)
{
    web_finding_badge(&page->html, &check->finding);
    if (is_named) {
        WEB_HTML(&page->html, "<small class='by'> (");
        web_finding_desks(&page->html, page->visit, check);
        WEB_HTML(&page->html, ")</small>");
    }
}

void web_part_rated(struct web_page *page, const struct store_check *check,
                    bool is_named, size_t len_max)
{
    struct web_html *html = &page->html;

    web_part_rating(page, check, is_named);
    if (check->claim->text.len == 0) {
        WEB_HTML(html, " <i>{text.gone}</i>");
        return;
    }
    web_part_claim_begin(html, check);
    WEB_HTML(html, "{}", web_excerpt(check->claim->text, len_max));
    web_part_claim_end(html, check);
}

void web_part_headline(struct web_page *page, const struct store_check *check,
                       size_t len_max)
{
    web_part_rated(page, check, check->finding.is_named, len_max);
    web_part_dissent(page, check);
}

void web_part_what_is_true(struct web_page *page,
                           const struct store_check *check)
{
    if (check->headline != NULL) {
        const struct assay_verdict *verdict = &check->headline->verdict;

        WEB_HTML(&page->html,
                 "<b class='headline' dir='auto' lang='{}'>{}</b> ",
                 web_text(verdict->lang),
                 web_excerpt(verdict->headline, WEB_HEADLINE_LEN_MAX));
    }
}

void web_part_check(struct web_page *page, const struct store_check *check,
                    size_t len_max)
{
    WEB_HTML(&page->html, "<a href='{~}claim/{}/' dir='auto'>",
             web_item_address(check->item));
    web_part_what_is_true(page, check);
    web_part_headline(page, check, len_max);
    WEB_HTML(&page->html, "</a>");
}

void web_part_hidden_link(struct web_page *page, const struct store_item *claim)
{
    WEB_HTML(&page->html, "<a hidden href='{~}claim/{}/'></a>",
             web_item_address(claim));
}

void web_part_prose(struct web_page *page, struct assay_bytes text)
{
    if (text.len > 0) {
        WEB_HTML(&page->html, "<p class='prose' dir='auto'>{}</p>\n",
                 web_text(text));
    }
}

/* RECORDS 12.6: "Programs call a copy edited only if they can tell" */
void web_part_copy(struct web_page *page, const struct assay_record *capture,
                   const struct assay_capture *about, struct assay_bytes words)
{
    if (assay_record_about(capture, ASSAY_REL_EDITED_FROM) == NULL) {
        return;
    }
    if (about->derived == ASSAY_DERIVED_STILL) {
        WEB_HTML(&page->html, " {saved.still}");
    } else if (about->derived == ASSAY_DERIVED_CONVERTED) {
        WEB_HTML(&page->html, " {saved.converted}");
    } else if (assay_ascii_has(about->media_type, 0, "image/") ||
               assay_ascii_contains(words, FMT_BAR)) {
        WEB_HTML(&page->html, " <b>{saved.edited}</b>");
    } else if (words.len > 0 && !assay_capture_is_media(about->media_type)) {
        WEB_HTML(&page->html, " {saved.excerpt}");
    }
}

void web_part_more(struct web_page *page, const struct store_item *claim,
                   const struct store_more *more)
{
    if (more->count == 0) {
        return;
    }
    if (page->room->is_static || more->next_lsn == 0) {
        WEB_HTML(&page->html, "<p class='small'>{}</p>",
                 WEB_SAY("more.left", web_count(more->count)));
        return;
    }
    const uint64_t as_of_s = store_view_as_of(page->visit->view);

    WEB_HTML(&page->html, "<p class='acts'><a href='{~}claim/{}/?after={}",
             web_item_address(claim), web_digits(more->next_lsn));
    if (as_of_s != STORE_NOW) {
        WEB_HTML(&page->html, "&amp;as_of={}", web_digits(as_of_s));
    }
    WEB_HTML(&page->html, "'>{}</a></p>",
             WEB_SAY("more.show", web_count(more->count)));
}

void web_part_speaker(struct web_page *page, const struct assay_claim *claim)
{
    WEB_HTML(&page->html, "<p class='small'>");
    web_rater_write_speaker(&page->html, claim);
    WEB_HTML(&page->html, "</p>");
}

void web_part_option(struct web_html *html, struct web_value value,
                     bool is_chosen, struct web_value label)
{
    html->is_text_only = true;
    WEB_HTML(html, "<option value='{}'{}>{}</option>", value,
             web_string(is_chosen ? " selected" : ""), label);
    html->is_text_only = false;
}

void web_part_contact(struct web_page *page, const struct assay_id *team)
{
    struct web_html *html = &page->html;
    struct assay_profile profile;
    if (!web_page_is_ok(
            page, store_team_profile(page->visit->view, team, &profile))) {
        return;
    }
    struct assay_bytes contact =
        profile.contact.len > 0 ? profile.contact : profile.url;
    if (contact.len == 0) {
        WEB_HTML(html, "{team.no-contact}");
    } else if (assay_text_is_url(contact)) {
        WEB_HTML(html, "<a href='{}'>{}</a>", web_url(contact),
                 web_text(contact));
    } else if (is_mail_address(contact)) {
        WEB_HTML(html, "<a href='mailto:{}'>{}</a>", web_text(contact),
                 web_text(contact));
    } else {
        WEB_HTML(html, "{}", web_name(contact));
    }
}

struct web_section web_section_begin(struct web_page *page,
                                     const char *heading_key,
                                     const char *list_class)
{
    size_t begin_len = page->html.out->len;
    WEB_HTML(&page->html, "<h2>{}</h2>\n", web_word(heading_key, NULL));
    if (list_class != NULL) {
        WEB_HTML(&page->html, "<ul class='{}'>", web_string(list_class));
    }
    return (struct web_section){begin_len, page->html.out->len,
                                list_class != NULL};
}

bool web_section_end(struct web_page *page, const struct web_section *section)
{
    if (page->html.out->len == section->empty_len) {
        page->html.out->len = section->begin_len;
        return false;
    }
    if (section->is_list) {
        WEB_HTML(&page->html, "</ul>\n");
    }
    return true;
}
