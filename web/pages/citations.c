/* SPDX-License-Identifier: Apache-2.0 */
#include "citations.h"

#include "parts.h"
#include "places.h"

const enum assay_stance web_stances[WEB_STANCE_COUNT] = {
    ASSAY_STANCE_REFUTES, ASSAY_STANCE_SUPPORTS, ASSAY_STANCE_CONTEXT};

static void write_citation(struct web_page *page,
                           const struct store_chain_source *source)
{
    if (!web_item_speaks(&source->item)) {
        WEB_HTML(&page->html, "<li>{source.withdrawn}</li>");
        return;
    }
    WEB_HTML(&page->html,
             "<li><span>{}</span> <a href='#{}' dir='auto'>{}</a></li>\n",
             web_word("stance", assay_stance_name(source->source.stance)),
             web_item_address(&source->item), web_place_title(&source->place));
}

void web_citations_write(struct web_page *page, const struct store_chain *chain,
                         const struct store_item *citing)
{
    const struct assay_record *record = &citing->row->record;
    if (assay_record_about(record, ASSAY_REL_CITES) == NULL) {
        return;
    }
    WEB_HTML(&page->html, "<ul class='sources' aria-label='{claim.sources}'>");
    for (size_t stance = 0; stance < WEB_STANCE_COUNT; stance++) {
        for (size_t i = 0; i < chain->source_count; i++) {
            const struct store_chain_source *source = &chain->sources[i];
            if (source->source.stance == web_stances[stance] &&
                assay_record_names(record, ASSAY_REL_CITES, &source->item.id)) {
                write_citation(page, source);
            }
        }
    }
    WEB_HTML(&page->html, "</ul>\n");
}
