/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Quotes stand in the text's order if their checks sent the same post or the
 * whole text, and otherwise by the claims' dates. Exactly the same pasted text
 * is the same thread.
 */
#include "thread.h"

#include "../room/quoted.h"
#include "../room/search.h"
#include "marked_text.h"
#include "protocol/reading/reading.h"
#include "quote.h"
#include "store/captures/page.h"
#include "store/chain/original.h"
#include "system/array.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/saved_thread.h"

/* Of a longer thread only the passages are shown. */
#define WHOLE_SENTENCES_MAX 5000
#define WHOLE_FILE_MAX ((uint64_t)8 << 20)

static bool is_within(const struct web_quoted *inner,
                      const struct web_quoted *outer)
{
    return inner->text_lsn == outer->text_lsn && inner->range.end > 0 &&
           inner->range.end <= outer->range.end;
}

static void write_check(struct web_page *page, const struct web_quoted *quoted)
{
    const struct store_check_options options = {0};
    struct store_check *check = NULL;

    if (web_page_is_ok(page, present_visit_check(page->visit, &quoted->claim,
                                                 &options, &check))) {
        struct search_claim_mark mark = {.degree = SEARCH_DEGREE_HERE};

        /* Without a post's author, all passages would look like one person's.
         */
        if (quoted->capture.author.len == 0) {
            mark.words.speaker = store_speaker_of(check->statements);
            mark.words.said = check->claim->said;
        }
        web_margin_check(page, &mark, check);
    }
    store_check_free(check);
}

/* False if the source is not known to show a quote differently. */
static bool write_difference(struct web_page *page,
                             const struct assay_place *place)
{
    struct store_quote_difference difference = {};
    const bool differs = capture_difference_find(web_page_quotes(page), place,
                                                 &difference) == ASSAY_OK &&
                         difference.flaw != STORE_FLAW_NONE;

    if (differs) {
        web_quote_difference(&page->html, difference.flaw,
                             assay_buffer_bytes(&difference.words));
    }
    assay_buffer_clear(&difference.words);
    return differs;
}

/* Writes the first passage, with the checks of all that lie within it. Returns
 * how many these are. */
static size_t write_passage(struct web_page *page,
                            const struct web_quoted *list, size_t count)
{
    size_t done = 0;

    WEB_HTML(&page->html,
             "<div class='marked'><div><p dir='auto' lang=''><mark "
             "class='{}'>{}</mark></p>",
             web_string(list->is_rated ? "here" : "listed"),
             web_text(list->words));
    if (!write_difference(page, &list->place) && list->range.end == 0) {
        WEB_HTML(&page->html, "<p class='small'>{thread.unconfirmed}</p>");
    }
    WEB_HTML(&page->html, "</div><div class='margin'><ul>");
    do {
        write_check(page, &list[done++]);
    } while (done < count && is_within(&list[done], list));
    WEB_HTML(&page->html, "</ul></div></div>\n");
    return done;
}

static bool has_copy(const struct web_quoted *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i].is_copy) {
            return true;
        }
    }
    return false;
}

/* The list is sorted. */
static bool is_one_text(const struct web_quoted *list, size_t count)
{
    return list[0].text_lsn == list[count - 1].text_lsn;
}

static void write_passages(struct web_page *page, const struct web_quoted *list,
                           size_t count)
{
    struct web_summary summary = {.count = 0};

    for (size_t i = 0; !list->is_rated && i < count; i++) {
        if (list[i].is_rated) {
            web_summary_add(&summary, &list[i].claim);
        }
    }
    web_summary_write(page, &summary);
    /* Only the original says in which order its excerpts stand. */
    if (has_copy(list, count) && !is_one_text(list, count)) {
        WEB_HTML(&page->html, "<p class='said narrow'>{thread.excerpts}</p>\n");
    } else {
        WEB_HTML(&page->html, "<p class='said narrow'>{thread.passages}</p>\n");
    }
    for (size_t at = 0; at < count;) {
        const struct web_quoted *first = &list[at];
        const struct fmt_post post = {.author = first->capture.author,
                                      .time = first->capture.published,
                                      .url = first->capture.url};

        WEB_HTML(&page->html, "<article class='post passages'>");
        web_post_byline(page, &post);
        while (at < count && list[at].text_lsn == first->text_lsn) {
            at += write_passage(page, &list[at], count - at);
        }
        WEB_HTML(&page->html, "</article>\n");
    }
    if (count >= WEB_QUOTED_MAX) {
        WEB_HTML(&page->html, "<p class='notice'>{thread.cut}</p>");
    }
}

/* Posts are read without the styles of their page. */
static bool is_styled(struct web_page *page,
                      const struct assay_capture *capture)
{
    struct store_page saved = {};
    const bool is =
        store_page_may_differ(capture) &&
        store_page_open(page->room->ledger, capture, &saved) == ASSAY_OK &&
        saved.styles.adds_marks;

    store_page_close(&saved);
    return is;
}

static bool may_show_whole(struct web_page *page, const struct assay_id *id)
{
    struct assay_capture capture;
    struct store_row row;

    return present_visit_releases(page->visit, id) &&
           web_page_is_ok(page,
                          store_view_by_id(page->visit->view, id, &row)) &&
           row.record.body.data != NULL &&
           assay_capture_read(row.record.body, &capture, NULL) == ASSAY_OK &&
           assay_reading_has_text(capture.media_type) &&
           capture.size <= WHOLE_FILE_MAX && !is_styled(page, &capture);
}

/* The capture whose whole text may be shown, or NULL. Once there is a copy, the
 * thread's own file may have words that were blacked out. */
static const struct assay_id *whole_of(struct web_page *page,
                                       const struct assay_id *thread,
                                       const struct web_quoted *list,
                                       size_t count)
{
    if (!has_copy(list, count)) {
        return may_show_whole(page, thread) ? thread : NULL;
    }
    for (size_t i = 0; is_one_text(list, count) && i < count; i++) {
        if (may_show_whole(page, &list[i].capture_id)) {
            return &list[i].capture_id;
        }
    }
    return NULL;
}

/* False if nothing was written. */
static bool write_whole(struct web_page *page, const struct assay_id *id)
{
    struct fmt_thread thread;
    struct search_marks marks = {.view = page->visit->view,
                                 .asker = web_visit_asker(page->visit),
                                 .thread = &thread,
                                 .sentences_max = WHOLE_SENTENCES_MAX,
                                 .is_file_only = true};
    const bool is_marked = capture_thread_open(page->room->ledger, marks.view,
                                               id, &thread) == ASSAY_OK &&
                           !thread.has_signed_in_posts &&
                           search_marks_find(&marks) == ASSAY_OK &&
                           marks.count > 0;

    if (is_marked) {
        WEB_HTML(&page->html,
                 "<p class='notice pinned'><b>{saved.warning}</b></p>"
                 "<p class='said narrow'>{thread.unmarked}</p>\n");
        web_marked_text_write(page, &marks);
    }
    search_marks_clear(&marks);
    fmt_thread_clear(&thread);
    return is_marked;
}

static void write_page(struct web_page *page, const struct assay_id *capture,
                       const struct web_quoted *list, size_t count)
{
    /* The thread's own title may be the false claim. */
    web_page_begin(page,
                   &(struct web_head){.title = web_word("thread.title", NULL),
                                      .is_unlisted = true});
    WEB_HTML(&page->html, "<h1>{thread.title}</h1>\n");
    if (list->capture.title.len > 0) {
        WEB_HTML(&page->html, "<p class='said' dir='auto'><cite>{}</cite></p>",
                 web_text(list->capture.title));
    }
    const struct assay_id *check = whole_of(page, capture, list, count);

    if (check == NULL || !write_whole(page, check)) {
        write_passages(page, list, count);
    }
    web_page_end(page);
}

bool web_thread_page(struct web_page *page, const struct assay_id *capture)
{
    struct assay_buffer list = {0};
    const bool has_any =
        web_page_is_ok(page, web_quoted_list(page->visit, capture, &list)) &&
        list.len > 0;

    if (has_any) {
        write_page(page, capture, system_array_items(&list),
                   list.len / sizeof(struct web_quoted));
    }
    assay_buffer_clear(&list);
    return has_any;
}

void web_thread_links(struct web_page *page, const struct store_check *check)
{
    struct assay_id linked[ASSAY_LIST_MAX] = {0};
    size_t count = 0;

    for (size_t i = 0; !page->is_file && i < check->claim->place_count; i++) {
        const struct assay_id *thread =
            web_quoted_thread(page->visit, &check->statements->places[i]);

        if (thread != NULL && !system_array_has_id(linked, count, thread) &&
            web_quoted_has_other(page->visit, thread, check)) {
            linked[count++] = *thread;
            WEB_HTML(&page->html,
                     "<p class='acts'><a "
                     "href='{~}thread/{}/'>{thread.link}</a></p>\n",
                     web_id(ASSAY_ID_CAPTURE, thread));
        }
    }
}
