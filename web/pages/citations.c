/* SPDX-License-Identifier: Apache-2.0 */
#include "citations.h"

#include "parts.h"
#include "places.h"
#include "store/presented/read.h"

static void write_citation(struct web_page *page,
                           const struct store_source *source)
{
    struct web_value id = web_item_address(&source->item);
    if (!store_item_is_live(&source->item)) {
        WEB_HTML(&page->html, "<li data-record='{}'>{}</li>", id,
                 web_word(source->has_successor ? "source.edited"
                                                : "source.withdrawn",
                          NULL));
        return;
    }
    WEB_HTML(&page->html,
             "<li data-record='{}'><span>{}</span> "
             "<a href='#{}' dir='auto'>",
             id, web_word("stance", assay_stance_name(source->source.stance)),
             id);
    web_place_title(page, &source->place);
    WEB_HTML(&page->html, "</a></li>\n");
}

void web_citations_write(struct web_page *page, const struct store_check *check,
                         const struct store_item *citing)
{
    const struct assay_record *record = &citing->row->record;

    if (assay_record_about(record, ASSAY_REL_CITES) == NULL) {
        return;
    }
    WEB_HTML(&page->html, "<ul class='sources' aria-label='{claim.sources}'>");
    for (size_t i = 0; i < check->sources.count; i++) {
        const struct store_source *source = check->sources.list[i];

        if (assay_record_names(record, ASSAY_REL_CITES, &source->item.id)) {
            write_citation(page, source);
        }
    }
    WEB_HTML(&page->html, "</ul>\n");
}
