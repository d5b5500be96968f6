/* SPDX-License-Identifier: Apache-2.0 */
#include "sources.h"

#include "evidence.h"
#include "objections.h"
#include "origins.h"
#include "parts.h"
#include "places.h"
#include "store/fact_check/sources.h"

static void write_other_check(struct web_page *page,
                              const struct store_chain_source *source)
{
    const struct assay_desk_check *check = &source->source.check;
    struct web_value id = web_item_address(&source->item);
    WEB_HTML(
        &page->html,
        "<div class='objection' data-record='{}'><b><a href='#{}'>{}</a></b>",
        id, id,
        WEB_SAY("source.check", web_name(check->desk), web_text(check->word)));
    if (check->date.len > 0) {
        WEB_HTML(&page->html, " <small>{}</small>", web_date(check->date));
    }
    WEB_HTML(&page->html, "<p class='small'>{}</p></div>\n",
             WEB_SAY("source.unsigned", web_item_desk(page, &source->item)));
}

static void write_source(struct web_page *page, const struct store_chain *whole,
                         const struct store_chain_source *source)
{
    struct web_value id = web_item_address(&source->item);
    WEB_HTML(&page->html,
             "<li id='{}' data-record='{}'>"
             "<span>{}</span><div>",
             id, id,
             web_word("stance", assay_stance_name(source->source.stance)));
    web_place_link(page, &source->place);
    WEB_HTML(&page->html, " <small>· {}</small>",
             WEB_SAY("source.by", web_item_desk(page, &source->item)));
    web_part_prose(page, source->source.note);
    web_place_quote(page, &source->place);
    web_evidence_write(page, whole, &source->item, &source->place);
    web_origins_write_traces(page, source);
    web_objections_write(page, whole, &source->challenges);
    WEB_HTML(&page->html, "</div></li>\n");
}

void web_sources_write(struct web_page *page, const struct store_chain *whole)
{
    struct web_section section =
        web_section_begin(page, "claim.sources", "sources all");
    struct store_source_walk walk = {.whole = whole};
    while (store_source_next(&walk)) {
        if (store_item_is_live(&walk.source->item)) {
            write_source(page, whole, walk.source);
        }
    }
    web_section_end(page, &section);
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *chain = store_chain_at(whole, i);
        web_part_more(page, chain->item.is_waiting ? whole : chain,
                      &chain->source_more);
    }
}

void web_sources_write_checks(struct web_page *page,
                              const struct store_chain *whole)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);
        for (size_t i = 0; i < chain->source_count; i++) {
            if (chain->sources[i].is_check) {
                write_other_check(page, &chain->sources[i]);
            }
        }
    }
}
