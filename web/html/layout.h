/* SPDX-License-Identifier: Apache-2.0 */
/*
 * layout.h - the frame around every page: head, masthead and footer. Call
 * web_page_init, web_page_begin, write to page->html, then web_page_end.
 */
#ifndef ASSAY_WEB_HTML_LAYOUT_H
#define ASSAY_WEB_HTML_LAYOUT_H

#include "../request.h"
#include "html.h"
#include "present/readers/visit.h"
#include "store/presented/markup.h"

/* UTF-16 units in the search box: more would not fit into an address. */
#define WEB_SEARCH_BOX_MAX 800

/* Beside the page of a claim. */
#define WEB_OEMBED_FILE "oembed.json"

struct web_page {
    struct web_html html;
    const struct present_room *room;
    const struct web_request *request;
    struct web_response *response;
    const char *path; /* Below the language's folder: "claim/ID/". */
    bool has_told_damage;
    bool is_bare;     /* Without search, scripts and links to the room. */
    bool is_nameless; /* The ledger was not asked whose room this is. */
    bool is_file;     /* For a disk: without pictures and tools. */
    struct present_visit *visit; /* Set by the caller, if the page needs one. */
    size_t passage_count;        /* Saved pages that were read for this page. */
    struct store_quote_search quotes; /* See web_page_quotes. */
    enum assay_err err; /* The first failure; the page is then discarded. */
};

/* With which a page compares its quotes with their sources. */
static inline struct store_quote_search *web_page_quotes(struct web_page *page)
{
    page->quotes.view = page->visit->view;
    page->quotes.may_fetch = true;
    return &page->quotes;
}

struct web_head {
    struct web_value title;
    struct web_value description; /* For link previews; may be zeros. */
    const struct assay_id *team;  /* Whose feed to offer; NULL: the room's. */
    const struct assay_id *claim; /* Whose JSON to offer; may be NULL. */
    const struct store_check
        *check;       /* Whose finding a preview shows; or NULL. */
    json_t *review;   /* A ClaimReview; may be NULL. */
    bool has_card;    /* The claim can be embedded. */
    bool is_unlisted; /* Not for search engines. */
};

/* Takes the language from the path, and sets status 200 and the media type. */
void web_page_init(struct web_page *page, const struct present_room *room,
                   const struct web_request *request,
                   struct web_response *response);

/* Write all up to the content of <main>, and all after it. */
void web_page_begin(struct web_page *page, const struct web_head *head);
void web_page_end(struct web_page *page);

/* Says that damaged checks are left out, if the visit has met any so far and
 * the page has not said it yet. Otherwise the footer says it. */
void web_page_tell_damage(struct web_page *page);

/* Replaces the response with a page of the messages KEY.title and KEY.text.
 * Outside the folders of languages, it is in the language of the browser. */
void web_page_notice(struct web_page *page, unsigned status, const char *key);

/* Whether err is ASSAY_OK. Keeps any failure but ASSAY_E_NOT_FOUND. */
bool web_page_is_ok(struct web_page *page, enum assay_err err);

/* Begins the document; web_page_begin calls it. */
void web_page_doctype(struct web_page *page);

/* The room's name, and its look: zeros for a page without a visit. */
struct web_value web_page_title(const struct web_page *page);
const struct assay_site *web_page_site(const struct web_page *page);

/* Writes "?name=value&...", or nothing for an empty query. */
void web_html_query(struct web_html *html, struct web_pairs query);

/* Whether the room has pages in the language with this tag. */
bool web_page_find_language(const struct present_room *room,
                            struct assay_bytes tag,
                            struct web_language *language_out);

#endif
