/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A wording shows the words, or the speaker and date, that differ. One that
 * differs only in places or topics is left out.
 */
#include "wordings.h"

#include "parts.h"
#include "present/json/chain.h"
#include "store/fact_check/wordings.h"
#include "versions.h"

/* The words of a concurrent version stand with that version. */
static bool has_concurrent_version(const struct store_chain *wording)
{
    for (size_t i = 0; i < wording->verdict_count; i++) {
        if (wording->verdicts[i].item.is_concurrent &&
            present_verdict_counts(&wording->verdicts[i])) {
            return true;
        }
    }
    return false;
}

static bool is_earlier(const struct store_chain *whole,
                       const struct store_chain *joined)
{
    return web_wording_is_past(whole, joined) && !joined->is_set_aside &&
           !joined->item.is_waiting && !joined->item.is_blacked_out &&
           (!has_concurrent_version(joined) ||
            joined == store_wordings_first(whole, joined));
}

/* The next wording that the page has. */
static const struct store_chain *next_of(const struct store_chain *whole,
                                         const struct store_chain *wording)
{
    const struct store_chain *next = wording;

    while (next != wording->current && next != whole) {
        next = next->next;
        if (is_earlier(whole, next) && next->claim.text.len > 0) {
            return next;
        }
    }
    return whole;
}

static void write_wording(struct web_page *page,
                          const struct store_chain *whole,
                          const struct store_chain *wording)
{
    const struct assay_claim *claim = &wording->claim;
    const struct web_difference difference =
        web_version_compare(claim, &next_of(whole, wording)->claim);
    struct web_html *html = &page->html;

    if (claim->text.len > 0 && !difference.of_text && !difference.of_speaker) {
        return;
    }
    WEB_HTML(html, "<li><small>{link.to.replaces} · {} · {}</small>",
             web_item_desk(page, &wording->item),
             web_day(wording->item.publication.time_s));
    if (claim->text.len == 0) {
        WEB_HTML(html, "<p><i>{text.gone}</i></p>");
    } else if (difference.of_text) {
        WEB_HTML(html, "<p class='prose' dir='auto' lang='{}'>{}</p>",
                 web_text(claim->lang), web_text(claim->text));
    }
    if (difference.of_speaker) {
        web_version_write_speaker(page, claim);
    }
    WEB_HTML(html, "</li>\n");
}

/* Whether the page tells of a rewording that changed no part of the statement.
 */
static bool has_kept_statement(const struct store_chain *whole)
{
    const struct assay_claim *first =
        &store_wordings_first(whole, whole)->claim;
    const struct web_difference difference =
        web_version_compare(first, &whole->claim);

    return whole->current == whole && store_wordings_have_changed(whole) &&
           first->text.len > 0 && !difference.of_text && !difference.of_speaker;
}

static void write_fold(struct web_page *page, const struct store_chain *whole)
{
    struct web_html *html = &page->html;
    const size_t begin_len = html->out->len;

    WEB_HTML(html, "<details class='wordings'>"
                   "<summary>{versions.wordings}</summary><ul class='rows'>");
    const size_t empty_len = html->out->len;

    for (size_t i = 0; i < whole->joined_count; i++) {
        if (is_earlier(whole, &whole->joined[i])) {
            write_wording(page, whole, &whole->joined[i]);
        }
    }
    if (html->out->len > empty_len) {
        WEB_HTML(html, "</ul></details>\n");
        return;
    }
    html->out->len = begin_len;
    /* The notice of the rewording leads here. */
    if (has_kept_statement(whole)) {
        WEB_HTML(html, "<p class='small wordings'>{versions.same}</p>\n");
    }
}

static void write_old_addresses(struct web_page *page,
                                const struct store_chain *whole)
{
    for (size_t i = 0; i < whole->joined_count; i++) {
        const struct store_chain *joined = &whole->joined[i];

        if (!joined->item.is_waiting &&
            (joined->is_replaced || joined->item.is_blacked_out)) {
            web_part_hidden_link(page, &joined->item);
        }
    }
}

bool web_wording_is_past(const struct store_chain *whole,
                         const struct store_chain *joined)
{
    return joined->is_set_aside ||
           (joined->is_replaced && joined->shown == whole->shown &&
            joined->shown != joined);
}

void web_wordings_write(struct web_page *page, const struct store_chain *whole)
{
    write_fold(page, whole);
    write_old_addresses(page, whole);
}
