/* SPDX-License-Identifier: Apache-2.0 */
#include "reasons.h"

#include "evidence.h"
#include "formats/input/reasons.h"
#include "present/json/chain.h"

struct writing {
    struct web_page *page;
    const struct store_check *check; /* NULL for a text without pictures. */
    bool counts;
};

static const char *const tags[] = {
    [FMT_REASONS_RULE] = "hr",     [FMT_REASONS_LINK] = "a",
    [FMT_REASONS_EMPHASIS] = "em", [FMT_REASONS_STRONG] = "strong",
    [FMT_REASONS_CODE] = "code",   [FMT_REASONS_PARAGRAPH] = "p",
    [FMT_REASONS_HEADING] = "h4",  [FMT_REASONS_QUOTE] = "blockquote",
    [FMT_REASONS_BULLETS] = "ul",  [FMT_REASONS_NUMBERS] = "ol",
    [FMT_REASONS_ITEM] = "li",     [FMT_REASONS_PREFORMATTED] = "pre",
};

/* A picture that the page doesn't have leaves its description. So does one that
 * would put today's finding into a past verdict. */
static void write_picture(const struct writing *writing,
                          const struct fmt_reasons_event *event)
{
    struct web_page *page = writing->page;
    struct present_shown shown;

    if (writing->check == NULL ||
        !present_shown_find_picture(page->visit, writing->check,
                                    &event->capture, event->moment_s, &shown) ||
        (shown.is_checked && !writing->counts) ||
        !web_evidence_write_picture(page, writing->check, &shown,
                                    web_text(event->text))) {
        WEB_HTML(&page->html, "<i>{}</i>", web_text(event->text));
    }
}

static void write_part(void *context, const struct fmt_reasons_event *event)
{
    const struct writing *writing = context;
    struct web_html *html = &writing->page->html;

    if (event->part == FMT_REASONS_TEXT) {
        WEB_HTML(html, "{}", web_text(event->text));
    } else if (event->part == FMT_REASONS_PICTURE) {
        write_picture(writing, event);
    } else if (event->is_end) {
        WEB_HTML(html, "</{}>", web_string(tags[event->part]));
    } else if (event->part == FMT_REASONS_LINK) {
        /* A link from a fact check must not lift a false page. */
        WEB_HTML(html, "<a href='{}' rel='nofollow noreferrer'>",
                 web_url(event->url));
    } else if (event->part == FMT_REASONS_NUMBERS) {
        WEB_HTML(html, "<ol start='{}'>", web_digits(event->start));
    } else {
        WEB_HTML(html, "<{}>", web_string(tags[event->part]));
    }
}

void web_reasons_write(struct web_page *page, const struct store_check *check,
                       const struct store_verdict *of)
{
    const struct assay_verdict *verdict = &of->verdict;
    struct writing writing = {page, check, of->counts};

    WEB_HTML(&page->html, "<div class='prose reasons' dir='auto' lang='{}'>",
             web_text(verdict->lang));
    web_page_is_ok(page,
                   fmt_reasons_read(verdict->rationale, verdict->is_commonmark,
                                    write_part, &writing));
    WEB_HTML(&page->html, "</div>\n");
}

void web_reasons_write_text(struct web_page *page, struct assay_bytes text)
{
    struct writing writing = {.page = page};

    WEB_HTML(&page->html, "<div class='prose reasons' dir='auto' lang=''>");
    web_page_is_ok(page, fmt_reasons_read(text, true, write_part, &writing));
    WEB_HTML(&page->html, "</div>\n");
}
