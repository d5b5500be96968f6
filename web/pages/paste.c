/* SPDX-License-Identifier: Apache-2.0 */
#include "paste.h"

#include "../room/pasted.h"
#include "hits.h"
#include "marked_text.h"
#include "protocol/reading/ascii.h"
#include "search/words/url_terms.h"

static void write_form(struct web_page *page, struct assay_bytes text)
{
    WEB_HTML(&page->html,
             "<form method='post' class='fields narrow'><label>{paste.what}"
             "<textarea name='text' rows='10' dir='auto' "
             "required>\n{}</textarea></label>\n"
             "<p class='small'>{paste.private}</p>"
             "<p class='acts'><button "
             "class='primary'>{paste.send}</button></p></form>\n",
             web_text(text));
}

static void write_address(struct web_page *page, struct assay_bytes address)
{
    struct search_hits *hits =
        web_hits_find(page, &(struct search_query){.url = address});

    WEB_HTML(&page->html,
             "<div class='narrow'><p class='notice'>{paste.address}</p>");
    if (hits != NULL) {
        web_hits_write(page, hits, WEB_HIT_FULL);
    }
    WEB_HTML(&page->html, "</div>");
    search_hits_free(hits);
}

static void write_found(struct web_page *page, const struct search_marks *marks)
{
    const struct search_tally tally = search_marks_tally(marks);
    const size_t checked =
        tally.counts[SEARCH_DEGREE_HERE] + tally.counts[SEARCH_DEGREE_SAME];

    if (marks->is_behind) {
        WEB_HTML(&page->html, "<p class='notice'>{search.behind}</p>");
    }
    WEB_HTML(&page->html, "<p class='said narrow'>{} {thread.unmarked}</p>\n",
             web_word("paste", checked > 0 ? "found" : "none"));
    web_marked_text_write(page, marks);
    WEB_HTML(&page->html, "<h2>{paste.again}</h2>");
}

/* False if the reader has to change the text. */
static bool write_text(struct web_page *page, struct assay_bytes text)
{
    const struct fmt_thread_file file = {
        .bytes = text,
        .media_type = assay_bytes_of("text/plain; charset=utf-8")};
    struct web_pasted pasted = {0};
    const enum assay_err err = web_pasted_mark(&pasted, page->visit, &file);

    if (pasted.thread.problem != NULL) {
        WEB_HTML(&page->html, "<p class='notice' lang='en' dir='ltr'>{}</p>",
                 web_string(pasted.thread.problem));
    }
    if (err == ASSAY_E_LIMIT) {
        page->response->status = 413;
        WEB_HTML(&page->html,
                 "<p class='notice' role='alert'>{paste.long}</p>");
    } else if (err == ASSAY_E_MALFORMED) {
        page->response->status = 400;
    } else if (web_page_is_ok(page, err)) {
        write_found(page, &pasted.marks);
    }
    web_pasted_clear(&pasted);
    return err == ASSAY_OK;
}

void web_paste_page(struct web_page *page)
{
    struct assay_bytes text = assay_ascii_trim(
        assay_bytes_of(web_pairs_get(page->request->form, "text")));

    page->response->exposure = WEB_PRIVATE;
    page->response->is_in_history = text.len > 0;
    web_page_begin(page,
                   &(struct web_head){.title = web_word("paste.title", NULL),
                                      .is_unlisted = true});
    WEB_HTML(&page->html, "<h1>{paste.title}</h1>\n");
    if (search_address_is(text)) {
        write_address(page, text);
    } else if (text.len > 0 && write_text(page, text)) {
        text = ASSAY_BYTES_NONE;
    }
    write_form(page, text);
    web_page_end(page);
}
