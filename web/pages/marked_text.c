/* SPDX-License-Identifier: Apache-2.0 */
#include "marked_text.h"

#include "../html/finding.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "search/query/hits.h"
#include "store/chain/original.h"
#include "store/presented/read.h"
#include "system/array.h"

#define CLAIM_LEN_MAX 240
#define DESKS_MAX 5

/* With more bytes before a mark, the margin would begin far above it. */
#define LEAD_IN_MAX 500

/* A row is a piece of text with its margin. It ends with its paragraph, or
 * before a second mark, so that a check stands beside its words. */
struct row {
    struct web_page *page;
    const struct search_marks *marks;
    bool is_open;
    size_t begin_len; /* Of the page. */
    size_t first_mark;
    size_t end_mark;
    bool has_margin; /* A mark that is not weak. */
};

/* Without the label, the rating above would seem to be about the headline. */
static void write_why(struct web_html *html,
                      const struct assay_verdict *verdict)
{
    if (verdict->headline.len > 0) {
        WEB_HTML(html, "<small>{desk.why} <bdi lang='{}'>{}</bdi></small>",
                 web_text(verdict->lang),
                 web_excerpt(verdict->headline, WEB_HEADLINE_LEN_MAX));
    }
}

/* The same words may have been another person's, years ago. */
static void write_source(struct web_html *html,
                         const struct search_claim_mark *mark)
{
    const struct search_checked_words *words = &mark->words;
    const bool is_named_here =
        mark->degree == SEARCH_DEGREE_HERE && words->speaker.len > 0;

    if (!search_degree_is_from_elsewhere(mark->degree) && !is_named_here) {
        return;
    }
    if (words->speaker.len > 0) {
        WEB_HTML(html, "<small>{claim.said-by} {}", web_name(words->speaker));
    } else {
        WEB_HTML(html, "<small>{thread.no-speaker}");
    }
    if (words->said.len > 0) {
        WEB_HTML(html, " · {}", web_date(words->said));
    }
    if (mark->is_rated) {
        WEB_HTML(html, " · {thread.checked} {}", web_day(words->checked_s));
    }
    WEB_HTML(html, "</small>");
}

void web_margin_check(struct web_page *page,
                      const struct search_claim_mark *mark,
                      const struct store_check *check)
{
    struct web_html *html = &page->html;
    const struct store_verdict **verdicts = check->desks.list;
    const size_t count = check->desks.count;
    const enum store_state state = check->state;
    const char *name =
        state != STORE_STATE_NONE ? search_degree_name(mark->degree) : "listed";

    WEB_HTML(html, "<li class='{}'><small>{}", web_string(name),
             web_word("thread.degree", name));
    if (check->is_part) {
        WEB_HTML(html, " · {thread.part}");
    }
    WEB_HTML(html, "</small>");
    web_part_check(page, check, CLAIM_LEN_MAX);
    write_source(html, mark);
    for (size_t i = 0; i < count && i < DESKS_MAX; i++) {
        const struct store_item *item = &verdicts[i]->item;
        const bool is_settled = !item->is_concurrent || !check->has_unsettled;

        WEB_HTML(html, "<small>{} ", web_item_desk(page, item));
        if (count > 1 && is_settled) {
            web_rating_badge(html, item->rating, item->word);
        }
        if (verdicts[i]->stale_source != NULL) {
            WEB_HTML(html, " <b>{thread.stale}</b>");
        }
        WEB_HTML(html, "</small>");
        if (state == STORE_STATE_RATED && verdicts[i] != check->headline &&
            is_settled) {
            write_why(html, store_words_of(verdicts[i]));
        }
    }
    if (check->notice.kind != STORE_EVENT_NONE) {
        WEB_HTML(html, "<small><b>");
        web_event_words(html, check, &check->notice);
        WEB_HTML(html, "</b></small>");
    }
    WEB_HTML(html, "</li>\n");
}

void web_summary_add(struct web_summary *summary, const struct assay_id *claim)
{
    if (summary->count < WEB_SUMMARY_MAX &&
        !system_array_has_id(summary->claims, summary->count, claim)) {
        summary->claims[summary->count++] = *claim;
    }
}

void web_summary_write(struct web_page *page, const struct web_summary *summary)
{
    const struct store_check_options options = {0};
    const struct web_section section =
        web_section_begin(page, "thread.summary", "claims minor narrow");

    for (size_t i = 0; i < summary->count; i++) {
        struct store_check *check = NULL;

        if (web_page_is_ok(page,
                           present_visit_check(page->visit, &summary->claims[i],
                                               &options, &check)) &&
            !check->is_part) {
            WEB_HTML(&page->html, "<li>");
            web_part_check(page, check, CLAIM_LEN_MAX);
            WEB_HTML(&page->html, "</li>\n");
        }
        store_check_free(check);
    }
    web_section_end(page, &section);
}

/* Only if the first verdict would be out of sight. */
static void write_summary(struct web_page *page,
                          const struct search_marks *marks)
{
    struct web_summary summary = {.count = 0};

    for (size_t i = 0; i < marks->count; i++) {
        const struct search_claim_mark *mark = &marks->list[i];

        if (!mark->is_rated || !search_degree_shows_rating(mark->degree)) {
            continue;
        }
        if (mark->post == 0 && mark->range.begin < LEAD_IN_MAX) {
            return;
        }
        web_summary_add(&summary, &mark->claim);
    }
    web_summary_write(page, &summary);
}

static void write_mark(const struct row *row,
                       const struct search_claim_mark *mark)
{
    const struct search_hit *hit = NULL;

    if (!search_degree_shows_rating(mark->degree)) {
        const bool is_earlier = mark->degree == SEARCH_DEGREE_EARLIER;

        WEB_HTML(&row->page->html,
                 "<li class='related'><small>{}</small>"
                 "<a href='{~}claim/{}/' dir='auto'>{}</a>",
                 web_word("thread.degree", is_earlier ? "earlier" : "related"),
                 web_id(ASSAY_ID_CLAIM, &mark->claim),
                 web_excerpt(mark->words.text, CLAIM_LEN_MAX));
        write_source(&row->page->html, mark);
        WEB_HTML(&row->page->html, "</li>\n");
        return;
    }
    if (web_page_is_ok(row->page, search_marks_hit(row->marks, mark, &hit))) {
        web_margin_check(row->page, mark, hit->check);
    }
}

/* Returns how many of the row's marks were left out. */
static size_t write_marks(const struct row *row, bool are_weak)
{
    size_t left = 0;

    WEB_HTML(&row->page->html, "<ul>");
    for (size_t i = row->first_mark; i < row->end_mark; i++) {
        const struct search_claim_mark *mark = &row->marks->list[i];

        if ((mark->degree == SEARCH_DEGREE_WEAK) == are_weak) {
            write_mark(row, mark);
        } else {
            left++;
        }
    }
    WEB_HTML(&row->page->html, "</ul>");
    return left;
}

static void write_margin(const struct row *row)
{
    struct web_html *html = &row->page->html;

    WEB_HTML(html, "<div class='margin'>");
    if (!row->has_margin || write_marks(row, false) > 0) {
        WEB_HTML(html, "<details><summary>{thread.weak}</summary>");
        (void)write_marks(row, true);
        WEB_HTML(html, "</details>");
    }
    WEB_HTML(html, "</div>");
}

static void end_row(struct row *row)
{
    if (row->is_open) {
        WEB_HTML(&row->page->html, "</p>");
        if (row->end_mark > row->first_mark) {
            write_margin(row);
        }
        WEB_HTML(&row->page->html, "</div>\n");
    }
    row->first_mark = row->end_mark;
    row->is_open = false;
    row->has_margin = false;
}

static void begin_row(struct row *row)
{
    if (!row->is_open) {
        row->begin_len = row->page->html.out->len;
        WEB_HTML(&row->page->html,
                 "<div class='marked'><p dir='auto' lang=''>");
    }
    row->is_open = true;
}

static void write_plain(struct row *row, struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        const size_t end = assay_ascii_until(text, pos, "\n");

        if (end > pos) {
            begin_row(row);
            WEB_HTML(&row->page->html, "{}",
                     web_text(assay_ascii_slice(text, pos, end)));
        }
        if (end < text.len) {
            end_row(row);
        }
        pos = end + 1;
    }
}

/* Words without a verdict must not stand out as if they had one. */
static const char *class_of(const struct search_marks *marks,
                            const struct search_stretch *stretch)
{
    for (size_t i = stretch->first_mark; i < stretch->end_mark; i++) {
        if (marks->list[i].is_rated ||
            !search_degree_shows_rating(stretch->degree)) {
            return search_degree_name(stretch->degree);
        }
    }
    return "listed";
}

static void write_stretch(struct row *row, const struct search_stretch *stretch)
{
    if (stretch->degree >= SEARCH_DEGREE_WEAK) {
        row->end_mark = stretch->end_mark;
        write_plain(row, stretch->text);
        return;
    }
    if (row->has_margin ||
        row->page->html.out->len > row->begin_len + LEAD_IN_MAX) {
        end_row(row);
    }
    begin_row(row);
    row->end_mark = stretch->end_mark;
    row->has_margin = true;
    WEB_HTML(&row->page->html, "<mark class='{}'>{}</mark>",
             web_string(class_of(row->marks, stretch)),
             web_text(stretch->text));
}

static void write_flag(struct web_html *html, bool is_set, const char *name)
{
    if (is_set) {
        WEB_HTML(html, "<span>{}</span> ", web_word("thread.post", name));
    }
}

void web_post_byline(struct web_page *page, const struct fmt_post *post)
{
    const struct assay_bytes day =
        assay_ascii_slice(post->time, 0, strlen("YYYY-MM-DD"));
    struct web_html *html = &page->html;

    if (post->author.len + post->time.len == 0 && !post->is_deleted) {
        return;
    }
    WEB_HTML(html, "<p class='byline'>");
    if (post->author.len > 0) {
        WEB_HTML(html, "<b>{}</b> ", web_name(post->author));
    }
    if (assay_text_is_date(day)) {
        WEB_HTML(html, "<span>{}</span> ", web_date(day));
    }
    if (post->moment.len > 0) {
        WEB_HTML(html, "<span dir='ltr'>{}</span> ", web_text(post->moment));
    }
    write_flag(html, post->is_deleted, "deleted");
    write_flag(html, post->origin.is_edited && !post->is_deleted, "edited");
    write_flag(html, post->origin.is_forwarded, "forwarded");
    write_flag(html, post->origin.is_translated, "translated");
    write_flag(html, post->origin.attachment_count > 0, "attachments");
    if (post->url.len > 0) {
        WEB_HTML(html,
                 "<a href='{}' rel='nofollow noreferrer'>{thread.original}</a>",
                 web_url(post->url));
    }
    WEB_HTML(html, "</p>\n");
}

void web_marked_text_write(struct web_page *page,
                           const struct search_marks *marks)
{
    const struct fmt_thread *thread = marks->thread;
    struct search_stretch stretch = {.post = 0};
    struct row row = {.page = page, .marks = marks};

    write_summary(page, marks);
    if (thread->missing_count > 0) {
        WEB_HTML(&page->html, "<p class='notice'>{thread.missing} {}</p>",
                 web_count(thread->missing_count));
    }
    for (size_t i = 0; i < thread->post_count; i++) {
        WEB_HTML(&page->html, "<article class='post'>");
        web_post_byline(page, &thread->posts[i]);
        if (thread->posts[i].quoted.len > 0) {
            WEB_HTML(&page->html,
                     "<blockquote dir='auto' lang=''>{}</blockquote>",
                     web_text(thread->posts[i].quoted));
        }
        while (search_marks_next(marks, i, &stretch)) {
            write_stretch(&row, &stretch);
        }
        end_row(&row);
        WEB_HTML(&page->html, "</article>\n");
    }
}
