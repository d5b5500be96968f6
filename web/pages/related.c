/* SPDX-License-Identifier: Apache-2.0 */
#include "related.h"

#include "changes.h"
#include "parts.h"

#define TEXT_LEN_MAX 300
/* Each linked claim costs a chain. Later ones are listed without their words.
 */
#define HEADLINES_MAX 20

/* The row also names the desk that made the link. */
static void write_headline(struct web_page *page,
                           const struct store_check *check)
{
    WEB_HTML(&page->html, "<li><a href='{~}claim/{}/' dir='auto'>",
             web_item_address(check->item));
    web_part_rated(page, check, check->finding.is_named || check->lead != NULL,
                   TEXT_LEN_MAX);
    web_part_dissent(page, check);
    WEB_HTML(&page->html, "</a>");
}

/* Its ratings stand above, with their desks. */
static void write_joined(struct web_page *page,
                         const struct store_statement *joined)
{
    const struct assay_claim *claim = joined->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html,
             "<li><a href='{~}claim/{}/' dir='auto' lang='{}'>{}</a><small>{} "
             "· {} · ",
             web_item_address(joined->item), web_text(claim->lang),
             claim->text.len > 0
                 ? web_excerpt(claim->text,
                               joined->is_outdated ? SIZE_MAX : TEXT_LEN_MAX)
                 : web_word("text.gone", NULL),
             web_word("link.to", joined->is_replaced ? "replaces" : "same-as"),
             web_item_desk(page, joined->item));
    web_rater_write_speaker(html, claim);
    web_rater_write_correction(html, joined);
    WEB_HTML(html, "</small></li>\n");
}

static void write_link(struct web_page *page, const struct store_link *link,
                       bool with_headline)
{
    /* A desk's site looks through the verdicts for dissent. */
    const struct store_check_options options = {
        .page_max = present_visit_desk(page->visit) != NULL ? 0 : 1,
        .is_for_list = true};
    struct store_check *other = NULL;
    if (with_headline &&
        web_page_is_ok(page, present_visit_check(page->visit, &link->other.id,
                                                 &options, &other))) {
        write_headline(page, other);
    } else {
        WEB_HTML(&page->html, "<li><a href='{~}claim/{}/'>{link.to}</a>",
                 web_id(ASSAY_ID_CLAIM, &link->other.id));
    }
    WEB_HTML(&page->html, "<small>{} · {}{}{}</small></li>\n",
             web_word(link->is_outward ? "link.to" : "link.from",
                      assay_relation_name(link->relation)),
             web_item_desk(page, &link->item),
             web_string(link->note.len > 0 ? ": " : ""), web_name(link->note));
    store_check_free(other);
}

void web_related_write(struct web_page *page, const struct store_check *check)
{
    struct web_section section =
        web_section_begin(page, "claim.related", "claims minor");
    size_t count = 0;

    for (size_t i = 1; i < check->statement_count; i++) {
        if (check->statements[i].listing == STORE_LISTING_JOINED) {
            write_joined(page, &check->statements[i]);
        }
    }
    for (size_t i = 0; i < check->link_count; i++) {
        if (check->links[i].is_listed) {
            write_link(page, &check->links[i], count++ < HEADLINES_MAX);
        }
    }
    web_section_end(page, &section);
    if (check->has_too_many_joined) {
        WEB_HTML(&page->html, "<p class='small'>{claim.too-many}</p>");
    }
    web_part_more(page, check->item, &check->link_more);
}

void web_related_write_parts(struct web_page *page,
                             const struct store_check *check)
{
    if (check->part_count == 0) {
        return;
    }
    WEB_HTML(&page->html,
             "<h2 id='parts'>{claim.parts}</h2>\n<ul class='claims minor'>");
    for (size_t i = 0; i < check->part_count; i++) {
        const struct web_value id = web_item_address(check->parts[i]->item);

        WEB_HTML(&page->html,
                 "<li data-record='{}'><a href='{~}claim/{}/' dir='auto'>", id,
                 id);
        web_part_headline(page, check->parts[i], SIZE_MAX);
        WEB_HTML(&page->html, "</a>");
        web_changes_write_in_part(page, check->parts[i]);
        WEB_HTML(&page->html, "</li>\n");
    }
    WEB_HTML(&page->html, "</ul>\n");
}
