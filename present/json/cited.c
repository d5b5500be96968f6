/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "chain.h"
#include "hits.h"
#include "store/url/senders.h"

struct listing {
    struct present_cited *page;
    json_t *list;
    uint64_t last;
    bool has_more;
};

static enum assay_err add_resting(void *context,
                                  const struct search_resting *resting)
{
    struct listing *listing = context;
    struct fmt_doc *doc = listing->page->doc;
    const struct store_source *source = resting->source;
    char url[ASSAY_URL_MAX + 1];

    if (json_array_size(listing->list) == listing->page->limit) {
        listing->has_more = true;
        return ASSAY_E_NOT_FOUND;
    }
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_id(doc, entry, "claim", ASSAY_ID_CLAIM,
                   resting->check->item->id.hash);
    fmt_doc_put(
        doc, entry, "verdict",
        present_json_hit_verdict(doc, listing->page->view, resting->verdict));
    fmt_doc_put_id(doc, entry, "source", ASSAY_ID_SOURCE, source->item.id.hash);
    fmt_doc_put_text(
        doc, entry, "url",
        store_sender_drop(store_place_url(&source->place), url, nullptr));
    fmt_doc_put_text(doc, entry, "title", store_place_title(&source->place));
    fmt_doc_put_bool(doc, entry, "is_traced", resting->is_traced);
    fmt_doc_put_bool(doc, entry, "is_only_origin", resting->is_only_origin);
    present_page_notices_put(doc, entry, source);
    fmt_doc_add(doc, listing->list, entry);
    listing->last = resting->position;
    return ASSAY_OK;
}

enum assay_err present_cited_json(struct present_cited *page,
                                  const struct search_asker *asker,
                                  const struct search_cited *cited)
{
    static const char *const scopes[] = {[SEARCH_CITED_PAGE] = "page",
                                         [SEARCH_CITED_SITE] = "site",
                                         [SEARCH_CITED_DOI] = "doi"};
    struct fmt_doc *doc = page->doc;
    struct listing listing = {.page = page, .list = fmt_doc_list(doc)};
    const enum assay_err err = search_cited_each(
        page->view, asker, cited, add_resting, &listing, &page->is_behind);

    page->document = fmt_doc_begin(doc, "assay-cited/1");
    fmt_doc_put_word(doc, page->document, "scope", scopes[cited->scope]);
    fmt_doc_put(doc, page->document, "verdicts", listing.list);
    fmt_doc_put(doc, page->document, "next",
                listing.has_more ? json_integer((json_int_t)listing.last)
                                 : json_null());
    fmt_doc_put_bool(doc, page->document, "is_behind", page->is_behind);
    return err;
}
