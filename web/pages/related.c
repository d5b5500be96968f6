/* SPDX-License-Identifier: Apache-2.0 */
#include "related.h"

#include "changes.h"
#include "parts.h"
#include "wordings.h"

#define TEXT_LEN_MAX 300
/* Each linked claim costs a chain. Later ones are listed without their words.
 */
#define HEADLINES_MAX 20

/* The row also names the desk that made the link. */
static void write_headline(struct web_page *page,
                           const struct store_chain *chain)
{
    struct web_finding finding = web_finding_of(page->visit, chain);

    finding.is_named |= finding.lead.verdict != NULL;
    WEB_HTML(&page->html, "<li><a href='{~}claim/{}/' dir='auto'>",
             web_item_address(&chain->item));
    web_part_rated(&page->html, &finding, chain, TEXT_LEN_MAX);
    web_part_dissent(&page->html, &finding);
    WEB_HTML(&page->html, "</a>");
}

/* Its ratings stand above, with their desks. */
static void write_joined(struct web_page *page,
                         const struct store_chain *joined)
{
    const struct assay_claim *claim = &joined->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html,
             "<li><a href='{~}claim/{}/' dir='auto' lang='{}'>{}</a><small>{} "
             "· {} · ",
             web_item_address(&joined->item), web_text(claim->lang),
             claim->text.len > 0
                 ? web_excerpt(claim->text,
                               joined->is_outdated ? SIZE_MAX : TEXT_LEN_MAX)
                 : web_word("text.gone", NULL),
             web_word("link.to", joined->is_replaced ? "replaces" : "same-as"),
             web_item_desk(page, &joined->item));
    web_rater_write_speaker(html, claim);
    web_rater_write_correction(html, joined);
    WEB_HTML(html, "</small></li>\n");
}

/* Another desk's new wording stands at the top of the page. */
static bool is_correction(const struct store_chain *joined)
{
    return joined->state == STORE_STATE_REPLACED && !joined->is_outdated;
}

static bool is_joined(const struct store_chain *whole,
                      const struct assay_id *id)
{
    for (size_t i = 0; i < whole->joined_count; i++) {
        if (assay_id_equal(&whole->joined[i].item.id, id)) {
            return true;
        }
    }
    return false;
}

static void write_link(struct web_page *page,
                       const struct store_chain_link *link, bool with_headline)
{
    /* A desk's site looks through the verdicts for dissent. */
    const struct store_chain_options options = {
        .page_max = present_visit_desk(page->visit) != NULL ? 0 : 1,
        .is_for_list = true};
    struct store_chain *other = NULL;
    if (with_headline &&
        web_page_is_ok(page, present_visit_chain(page->visit, &link->other.id,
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
    store_chain_free(other);
}

void web_related_write(struct web_page *page, const struct store_chain *whole)
{
    struct web_section section =
        web_section_begin(page, "claim.related", "claims minor");
    size_t count = 0;
    for (size_t i = 0; i < whole->joined_count; i++) {
        if (!whole->joined[i].item.is_waiting &&
            !whole->joined[i].item.is_blacked_out &&
            !web_wording_is_past(whole, &whole->joined[i]) &&
            !is_correction(&whole->joined[i])) {
            write_joined(page, &whole->joined[i]);
        }
    }
    for (size_t i = 0; i < whole->link_count; i++) {
        const struct store_chain_link *link = &whole->links[i];
        if (store_item_is_live(&link->item) && link->other_text.len > 0 &&
            link->relation != ASSAY_REL_APART &&
            !store_chain_links_part(whole, link) &&
            !is_joined(whole, &link->other.id)) {
            write_link(page, link, count++ < HEADLINES_MAX);
        }
    }
    web_section_end(page, &section);
    if (whole->has_too_many_joined) {
        WEB_HTML(&page->html, "<p class='small'>{claim.too-many}</p>");
    }
    web_part_more(page, whole, &whole->link_more);
}

void web_related_write_parts(struct web_page *page,
                             const struct store_chain *whole)
{
    if (whole->part_count == 0) {
        return;
    }
    WEB_HTML(&page->html,
             "<h2 id='parts'>{claim.parts}</h2>\n<ul class='claims minor'>");
    for (size_t i = 0; i < whole->part_count; i++) {
        const struct web_value id = web_item_address(&whole->parts[i]->item);

        WEB_HTML(&page->html,
                 "<li data-record='{}'><a href='{~}claim/{}/' dir='auto'>", id,
                 id);
        web_part_headline(page, whole->parts[i], SIZE_MAX);
        WEB_HTML(&page->html, "</a>");
        web_changes_write_in_part(page, whole->parts[i]);
        WEB_HTML(&page->html, "</li>\n");
    }
    WEB_HTML(&page->html, "</ul>\n");
}
