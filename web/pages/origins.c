/* SPDX-License-Identifier: Apache-2.0 */
#include "origins.h"

#include "parts.h"
#include "places.h"

static void write_name(struct web_page *page,
                       const struct store_chain_source *source)
{
    if (store_item_is_live(&source->item)) {
        web_place_link(page, &source->place);
    } else {
        WEB_HTML(&page->html, "{origin.gone}");
    }
}

void web_origins_write_traces(struct web_page *page,
                              const struct store_chain_source *source)
{
    for (const struct store_trace *trace = source->traces; trace != NULL;
         trace = trace->next) {
        WEB_HTML(&page->html, "<div data-record='{}'><p><b>{origin.rests}</b> ",
                 web_item_address(&trace->item));
        write_name(page, trace->basis);
        WEB_HTML(&page->html, " <small>· {}</small></p>",
                 WEB_SAY("source.by", web_item_desk(page, &trace->item)));
        web_part_prose(page, trace->note);
        WEB_HTML(&page->html, "</div>");
    }
}

void web_origins_write(struct web_page *page, const struct store_chain *whole)
{
    struct web_section section =
        web_section_begin(page, "origin.title", "sources");

    for (size_t i = 0; i < whole->origin_count; i++) {
        const struct store_origin *origin = &whole->origins[i];

        WEB_HTML(&page->html, "<li><span>");
        write_name(page, origin->source);
        WEB_HTML(&page->html, "</span><p>{}</p><ul>",
                 web_word("origin",
                          origin->resting_count > 1 ? "shared" : "single"));
        for (size_t j = 0; j < origin->resting_count; j++) {
            WEB_HTML(&page->html, "<li>");
            write_name(page, origin->resting[j]);
            WEB_HTML(&page->html, "</li>");
        }
        WEB_HTML(&page->html, "</ul></li>\n");
    }
    web_section_end(page, &section);
}

void web_origins_write_stale(struct web_page *page,
                             const struct store_chain_verdict *verdict)
{
    if (verdict->stale_source != NULL) {
        WEB_HTML(
            &page->html, "<p class='notice'><b>{}</b></p>\n",
            web_word("stale", store_doubt_name(verdict->stale_source->doubt)));
    }
}
