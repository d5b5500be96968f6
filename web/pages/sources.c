/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each source stands open, with its note, its quote and its picture. What it
 * rests on is in a fold, and so are the later sources of a long list.
 *
 * A fold begins open if it has something that readers must not miss: a doubt,
 * an objection, or a picture or recording that the desk has chosen to show.
 *
 * A withdrawn source leaves a struck-out line, unless it is erased, taken down
 * or hidden, or was entered again with the same side, quote and page. A
 * withdrawn link without a copy also goes if a later such link on that claim is
 * erased or hidden.
 */
#include "sources.h"

#include "cited.h"
#include "evidence.h"
#include "objections.h"
#include "parts.h"
#include "places.h"
#include "present/json/chain.h"
#include "quote.h"
#include "store/chain/page_notices.h"
#include "store/presented/read.h"
#include "store/url/split.h"

/* About a phone's screen. Fewer further sources are not worth a fold. */
#define UNFOLDED_MAX 6
#define FOLDED_MIN 3
#define CITING_MAX 3

/* Whether a fold is open is known only at its end, so its tag has room for the
 * attribute. Returns where. */
static size_t begin_fold(struct web_page *page, struct web_value summary)
{
    WEB_HTML(&page->html, "<details ");
    const size_t attribute_at = page->html.out->len;

    WEB_HTML(&page->html, "    ><summary>{}</summary>", summary);
    return attribute_at;
}

static void end_fold(struct web_page *page, size_t attribute_at, bool is_open)
{
    static const char open[] = {'o', 'p', 'e', 'n'};

    WEB_HTML(&page->html, "</details>");
    if (is_open && !page->html.out->has_failed) {
        memcpy(page->html.out->data + attribute_at, open, sizeof(open));
    }
}

static void write_title(struct web_page *page,
                        const struct store_source_entry *entry)
{
    const struct store_place *place = &entry->source->place;
    const enum assay_stance stance = store_source_stance(entry);

    WEB_HTML(&page->html, "<p><b>{}</b> ",
             stance == ASSAY_STANCE_CONTEXT && entry->resting_count > 0
                 ? web_word("tree.origin", NULL)
                 : web_word("stance", assay_stance_name(stance)));
    web_place_link(page, place);
    if (place->about.published.len > 0) {
        WEB_HTML(&page->html, " <small>· {}</small>",
                 web_date(place->about.published));
    }
    WEB_HTML(&page->html, "</p>");
}

/* The first desks whose current verdicts cite a source. */
struct citing {
    const struct store_item *verdicts[CITING_MAX];
    size_t count;
    bool has_more;
};

static bool names_desk(const struct citing *citing, const struct store_item *of)
{
    for (size_t i = 0; i < citing->count; i++) {
        if (store_items_share_team(citing->verdicts[i], of)) {
            return true;
        }
    }
    return false;
}

static void add_citing(struct citing *citing, const struct store_item *verdict)
{
    if (names_desk(citing, verdict)) {
        return;
    }
    if (citing->count < CITING_MAX) {
        citing->verdicts[citing->count++] = verdict;
    } else {
        citing->has_more = true;
    }
}

/* Beside one verdict, only that a source is not cited is news. Returns whether
 * it has named the source's own desk. */
static bool write_citing(struct web_page *page, const struct store_check *check,
                         const struct store_source *source)
{
    const struct store_verdicts *all = &check->verdicts;
    struct web_html *html = &page->html;
    struct citing citing = {.count = 0};
    size_t verdict_count = 0;
    bool cites_any = false;

    for (size_t i = 0; i < all->count; i++) {
        const struct store_item *verdict = &all->list[i]->item;

        if (!all->list[i]->counts) {
            continue;
        }
        verdict_count++;
        cites_any |=
            assay_record_about(&verdict->row->record, ASSAY_REL_CITES) != NULL;
        if (store_source_is_cited_by(source, &verdict->row->record)) {
            add_citing(&citing, verdict);
        }
    }
    if (verdict_count == 1 && cites_any && citing.count == 0) {
        WEB_HTML(html, "<p class='small'>{tree.uncited}</p>");
    } else if (verdict_count > 1 && citing.count > 0) {
        WEB_HTML(html, "<p class='small'>{tree.cited-by}");
        for (size_t i = 0; i < citing.count; i++) {
            WEB_HTML(html, "{} {}", web_string(i > 0 ? "," : ""),
                     web_item_desk(page, citing.verdicts[i]));
        }
        WEB_HTML(html, "{}</p>", web_string(citing.has_more ? ", …" : ""));
        return names_desk(&citing, &source->item);
    }
    return false;
}

/* The article's desk is named at the top. */
static void write_adder(struct web_page *page, const struct store_check *check,
                        const struct store_item *item)
{
    const struct store_verdict *article = check->article;

    if (article == NULL || !store_items_share_team(item, &article->item)) {
        WEB_HTML(&page->html, "<p class='small'>{}</p>",
                 WEB_SAY("tree.by", web_item_desk(page, item)));
    }
}

/* Returns whether the source is in doubt, or rests on one that was withdrawn.
 */
static bool write_traces(struct web_page *page,
                         const struct store_source *source)
{
    bool is_open = source->doubt != STORE_DOUBT_NONE;

    if (source->traces == NULL) {
        return is_open;
    }
    const size_t fold = begin_fold(page, web_word("tree.details", NULL));

    for (const struct store_trace *trace = source->traces; trace != NULL;
         trace = trace->next) {
        WEB_HTML(&page->html, "<div data-record='{}'><p><b>{origin.rests}</b> ",
                 web_item_address(&trace->item));
        if (store_item_is_live(&trace->basis->item)) {
            web_place_link(page, &trace->basis->place);
        } else {
            WEB_HTML(&page->html, "{origin.gone}");
        }
        WEB_HTML(&page->html, " <small>· {}</small></p>",
                 WEB_SAY("source.by", web_item_desk(page, &trace->item)));
        web_part_prose(page, trace->note);
        WEB_HTML(&page->html, "</div>");
        is_open |= trace->basis->doubt == STORE_DOUBT_WITHDRAWN;
    }
    end_fold(page, fold, is_open);
    return is_open;
}

static void write_address(struct web_page *page, const char *label,
                          struct assay_bytes url)
{
    if (url.len > 0) {
        WEB_HTML(&page->html,
                 "<p class='small'>{} <a href='{}' rel='nofollow noreferrer' "
                 "dir='ltr'>{}</a></p>",
                 web_word("page-notice", label), web_url(url), web_text(url));
    }
}

/* A reader can't test that two addresses are one page, and so gets both. */
void web_sources_write_notices(struct web_page *page,
                               const struct store_source *source)
{
    for (const struct store_page_notice *notice = source->page_notices;
         notice != nullptr; notice = notice->next) {
        const struct store_item *item = &notice->item;
        const struct assay_page_notice *said = &notice->said;
        struct web_value words =
            WEB_SAY("page-notice", web_item_desk(page, item),
                    web_day(item->row->record.payload.time_s));

        words.variant = assay_page_event_name(said->event);
        WEB_HTML(&page->html,
                 "<div data-record='{}' class='notice'><p><b>{}</b></p>",
                 web_item_address(item), words);
        web_part_prose(page, said->reason);
        if (!assay_bytes_equal(said->url, store_place_url(&source->place))) {
            write_address(page, "about", said->url);
        }
        write_address(page, "new-url", said->new_url);
        write_address(page, "archive", said->archive);
        WEB_HTML(&page->html, "</div>");
    }
}

static bool is_bare_link(const struct store_place *place)
{
    return place->place.url.len > 0 && !place->place.has_capture &&
           !web_quote_is_open(place, ASSAY_BYTES_NONE);
}

/* Leaves the list item open. Returns whether readers must not miss it. The note
 * and quote of a traced source are about another claim. */
static bool begin_source(struct web_page *page, const struct store_check *check,
                         const struct store_source_entry *entry)
{
    const struct store_source *source = entry->source;
    const struct web_value id = web_item_address(&source->item);
    bool is_notable = source->page_notices != nullptr;

    WEB_HTML(&page->html, "<li id='{}' data-record='{}'>", id, id);
    write_title(page, entry);
    web_sources_write_notices(page, source);
    if (!entry->is_traced) {
        web_part_prose(page, source->source.note);
        is_notable |= !web_quote_write(page, &source->place, ASSAY_BYTES_NONE);
        is_notable |=
            web_evidence_write(page, check, &source->item, &source->place);
    }
    if (is_bare_link(&source->place)) {
        WEB_HTML(&page->html, "<p class='small'>{tree.no-copy}</p>");
    }
    if (!write_citing(page, check, source)) {
        write_adder(page, check, &source->item);
    }
    web_cited_link(page, &source->place);
    is_notable |= write_traces(page, source);
    web_objections_write(page, check, &source->objections);
    return is_notable ||
           source->objections.count + source->objections.more.count > 0;
}

/* The entries are whole branches. Returns whether readers must not miss one. */
static bool write_branches(struct web_page *page,
                           const struct store_check *check,
                           const struct store_source_entry *entries,
                           size_t count)
{
    bool is_notable = false;

    WEB_HTML(&page->html, "<ul class='tree'>");
    for (size_t i = 0; i < count; i++) {
        const struct store_source_entry *entry = &entries[i];

        is_notable |= begin_source(page, check, entry);
        if (entry->resting_count > 0) {
            WEB_HTML(&page->html, "<ul>");
            continue;
        }
        WEB_HTML(&page->html, "</li>\n");
        if (entry->is_resting && (i + 1 == count || !entry[1].is_resting)) {
            WEB_HTML(&page->html, "</ul></li>\n");
        }
    }
    WEB_HTML(&page->html, "</ul>\n");
    return is_notable;
}

static size_t count_unfolded(const struct store_source_tree *tree)
{
    size_t count = UNFOLDED_MAX;

    while (count < tree->live_count && tree->entries[count].is_resting) {
        count++;
    }
    return count + FOLDED_MIN <= tree->live_count ? count : tree->live_count;
}

static void write_live(struct web_page *page, const struct store_check *check,
                       const struct store_source_tree *tree)
{
    const size_t unfolded = count_unfolded(tree);
    const size_t rest = tree->live_count - unfolded;

    write_branches(page, check, tree->entries, unfolded);
    if (rest > 0) {
        const size_t fold =
            begin_fold(page, WEB_SAY("tree.more", web_count(rest)));

        end_fold(page, fold,
                 write_branches(page, check, tree->entries + unfolded, rest));
    }
}

/* Its title or address may be why it was withdrawn. */
static void write_withdrawn(struct web_page *page,
                            const struct store_source *source)
{
    const struct store_item *item = &source->item;
    const struct web_value id = web_item_address(item);
    const struct assay_bytes site =
        store_url_site(store_place_url(&source->place));

    WEB_HTML(&page->html,
             "<li id='{}' data-record='{}' class='struck'>"
             "<p><span>{}</span> <b>{}</b></p>",
             id, id,
             site.len > 0 ? web_name(site) : web_word("tree.unnamed", NULL),
             WEB_SAY("tree.withdrawn", web_item_desk(page, item),
                     web_day(item->retracted_s)));
    web_part_prose(page, item->retract_reason);
    WEB_HTML(&page->html, "</li>\n");
}

/* One page of a longer list can't give the number. */
static void write_heading(struct web_page *page,
                          const struct store_check *check,
                          const struct store_source_tree *tree)
{
    bool is_counted = tree->live_count > 0;

    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_statement *on = &check->statements[i];

        is_counted &=
            on->source_more.count == 0 && on->source_total <= on->source_count;
    }
    if (!is_counted) {
        WEB_HTML(&page->html, "<h2>{claim.sources}</h2>\n");
    } else if (store_source_tree_has_one_origin(tree)) {
        WEB_HTML(&page->html, "<h2>{}</h2>\n",
                 WEB_SAY("tree.one-origin", web_count(tree->live_count - 1)));
    } else {
        WEB_HTML(&page->html, "<h2>{}</h2>\n",
                 WEB_SAY("tree.count", web_count(tree->live_count)));
    }
}

static void write_tree(struct web_page *page, const struct store_check *check,
                       const struct store_source_tree *tree)
{
    if (tree->count > 0) {
        write_heading(page, check, tree);
    }
    if (tree->live_count > 0) {
        write_live(page, check, tree);
    }
    if (tree->count > tree->live_count) {
        WEB_HTML(&page->html, "<ul class='tree'>");
        for (size_t i = tree->live_count; i < tree->count; i++) {
            write_withdrawn(page, tree->entries[i].source);
        }
        WEB_HTML(&page->html, "</ul>\n");
    }
}

void web_sources_write(struct web_page *page, const struct store_check *check)
{
    write_tree(page, check, &check->tree);
    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_statement *on = &check->statements[i];

        web_part_more(page, on->item->is_waiting ? check->item : on->item,
                      &on->source_more);
    }
}
