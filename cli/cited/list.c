/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "../interrupt.h"
#include "../query/search_options.h"
#include "../render/claim_words.h"
#include "../render/hits.h"
#include "../render/json.h"
#include "../render/origin_words.h"
#include "../render/paging.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "present/item_id.h"
#include "present/json/cited.h"
#include "search/cited/tally.h"
#include "store/presented/markup.h"

#include <inttypes.h>

struct listing {
    struct cli_search search;
    struct search_cited cited;
    uint64_t limit;
    uint64_t after;
    uint64_t count;
    uint64_t last;
    bool has_more;
    bool has_told; /* Of the notices about the one page that is listed. */
    struct cli_term term;
};

static enum assay_err write_resting(void *context,
                                    const struct search_resting *resting)
{
    struct listing *listing = context;
    struct cli_term *term = &listing->term;
    const struct store_check *check = resting->check;
    char id[ASSAY_ID_TEXT_MAX];

    if (listing->count == listing->limit) {
        listing->has_more = true;
        return ASSAY_E_NOT_FOUND;
    }
    if (listing->count++ > 0) {
        cli_gap_line(term);
    }
    if (listing->cited.scope == SEARCH_CITED_PAGE && !listing->has_told &&
        resting->source->page_notices != nullptr) {
        listing->has_told = true;
        cli_page_notice_words(term, resting->source);
        cli_gap_line(term);
    }
    listing->last = resting->position;
    present_item_id(check->item, 0, id);
    cli_put(term, CLI_BOLD, id);
    cli_dot(term);
    cli_put(term, CLI_PLAIN, resting->is_traced ? "through a trace" : "cited");
    if (resting->is_only_origin) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "no other origin");
    }
    cli_end(term);
    cli_finding_write(term, check, resting->verdict);
    cli_claim_put(
        term, &(struct cli_claim_words){
                  .words.text = check->claim->text,
                  .is_verbatim = store_statement_is_verbatim(check->statements),
                  .label = "Claim: "});
    cli_end(term);
    if (listing->cited.scope != SEARCH_CITED_PAGE) {
        cli_put(term, CLI_DIM, "Source: ");
        cli_put_text(term, CLI_PLAIN, store_place_url(&resting->source->place),
                     CLI_LINE);
        cli_end(term);
        cli_page_notice_words(term, resting->source);
    }
    return ASSAY_OK;
}

static enum cli_exit list_verdicts(struct listing *listing)
{
    struct cli_search *search = &listing->search;
    struct fmt_doc doc = {};
    struct present_cited page = {
        .doc = &doc, .view = search->view, .limit = listing->limit};
    const enum cli_exit code = cli_search_index(search);

    if (code != CLI_DONE) {
        return code;
    }
    listing->cited.after = listing->after;
    const enum assay_err err =
        search->context->json
            ? present_cited_json(&page, &search->asker, &listing->cited)
            : search_cited_each(search->view, &search->asker, &listing->cited,
                                write_resting, listing, nullptr);

    if (err != ASSAY_OK) {
        json_decref(page.document);
        return cli_search_report(search, err);
    }
    if (!search->context->json) {
        return CLI_DONE;
    }
    listing->count =
        json_array_size(json_object_get(page.document, "verdicts"));
    return cli_doc_print(&doc, page.document);
}

static void write_ranked(struct cli_term *term,
                         const struct search_ranked *ranked, bool has_desk)
{
    cli_putf(term, CLI_BOLD, "%" PRIu64 " verdict%s", ranked->count,
             ranked->count == 1 ? "" : "s");
    if (has_desk && ranked->own_count < ranked->count) {
        cli_putf(term, CLI_PLAIN, ", %" PRIu64 " yours", ranked->own_count);
    }
    cli_dot(term);
    if (ranked->title.len > 0) {
        cli_put_text(term, CLI_PLAIN, ranked->title, CLI_LINE);
        cli_dot(term);
    }
    cli_put_text(term, CLI_PLAIN, ranked->address, CLI_LINE);
    cli_end(term);
}

static enum cli_exit print_ranks(const struct listing *listing,
                                 const struct search_ranked *list)
{
    struct fmt_doc doc = {};
    json_t *document = fmt_doc_begin(&doc, "assay-cited-ranking/1");
    json_t *entries = fmt_doc_list(&doc);

    for (size_t i = 0; i < listing->count; i++) {
        json_t *entry = fmt_doc_object(&doc);

        fmt_doc_put_text(&doc, entry, "address", list[i].address);
        fmt_doc_put_text(&doc, entry, "title", list[i].title);
        fmt_doc_put_number(&doc, entry, "verdicts", list[i].count);
        fmt_doc_put_number(&doc, entry, "own_verdicts", list[i].own_count);
        fmt_doc_add(&doc, entries, entry);
    }
    fmt_doc_put(&doc, document, "ranking", entries);
    fmt_doc_put(&doc, document, "next",
                listing->has_more ? json_integer((json_int_t)listing->last)
                                  : json_null());
    return cli_doc_print(&doc, document);
}

static enum cli_exit show_ranks(struct listing *listing,
                                const struct search_tally *ranking)
{
    const size_t first =
        listing->after < ranking->count ? listing->after : ranking->count;

    listing->has_more = ranking->count - first > listing->limit;
    listing->count =
        listing->has_more ? listing->limit : ranking->count - first;
    listing->last = first + listing->count;
    if (listing->search.context->json) {
        return print_ranks(listing, ranking->list + first);
    }
    for (size_t i = first; i < listing->last; i++) {
        write_ranked(&listing->term, &ranking->list[i],
                     listing->search.asker.desk != nullptr);
    }
    return CLI_DONE;
}

static enum cli_exit list_ranks(struct listing *listing, bool is_by_site)
{
    const struct cli_search *search = &listing->search;
    struct search_tally ranking = {};
    struct cli_watch watch;

    cli_watch_begin(&watch, "verdicts read");
    store_ledger_watch(search->context->ledger, &watch.store);
    const enum assay_err err =
        search_tally_make(search->view, &search->asker, is_by_site, &ranking);

    store_ledger_watch(search->context->ledger, nullptr);
    cli_watch_end(&watch);
    cli_interrupt_release();
    enum cli_exit code = err == ASSAY_E_STOPPED
                             ? CLI_INTERRUPTED
                             : cli_context_err(search->context, err);

    if (code == CLI_DONE) {
        code = show_ranks(listing, &ranking);
    }
    search_tally_clear(&ranking);
    return code;
}

static void sum_up(const struct listing *listing, bool has_address)
{
    if (listing->has_more) {
        cli_note("There are more. To go on, add --after %" PRIu64,
                 listing->last);
    } else if (listing->count == 0 && has_address) {
        cli_note("No current verdict rests on that. To see what is cited, "
                 "run: assay cited");
    } else if (listing->count == 0) {
        cli_note("No current verdict cites a web address.");
    }
}

enum cli_exit cli_cited_list(struct cli_context *context,
                             const struct cli_args *args)
{
    const char *address = cli_args_positional(args, 0);
    struct listing listing = {.limit = CLI_PAGE_DEFAULT};

    if (!cli_args_number(args, "limit", 1, CLI_PAGE_MAX, &listing.limit) ||
        !cli_args_number(args, "after", 0, INT64_MAX, &listing.after)) {
        return CLI_USAGE;
    }
    if (address != nullptr &&
        !search_cited_read(assay_bytes_of(address), &listing.cited)) {
        cli_report("\"%s\" is not a page, a site or a DOI. Give one such as "
                   "https://example.org/study, example.org or 10.1000/182.",
                   address);
        return CLI_USAGE;
    }
    enum cli_exit code =
        cli_search_begin(&listing.search, context, &(struct cli_args){});

    if (code == CLI_DONE) {
        cli_term_open(&listing.term, stdout, nullptr);
        code = address != nullptr
                   ? list_verdicts(&listing)
                   : list_ranks(&listing, cli_args_has(args, "sites"));
        cli_term_close(&listing.term);
    }
    if (code == CLI_DONE && !context->json) {
        sum_up(&listing, address != nullptr);
    }
    if (code == CLI_DONE && address != nullptr &&
        listing.cited.scope != SEARCH_CITED_SITE) {
        cli_cited_tell_moves(listing.search.view, listing.search.asker.desk,
                             &listing.cited);
    }
    cli_search_end(&listing.search);
    return code == CLI_DONE && listing.count == 0 ? CLI_NO : code;
}
