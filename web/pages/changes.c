/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The top of a page has the notices that the check has chosen.
 * Those of the page's article have all of their note. The others name their
 * desk, and their note is cut, since it is whole at its verdict.
 */
#include "changes.h"

#include "parts.h"
#include "store/presented/read.h"

#include <stdio.h>

/* These leave room for the verdicts of several desks, or for several parts. */
#define NOTE_LEN_MAX 200
#define SHARED_NOTICES_MAX 3

static void begin_notice(struct web_page *page,
                         const struct store_event *change)
{
    const bool is_retraction = change->kind == STORE_EVENT_RETRACTED;

    WEB_HTML(&page->html, "<div class='notice'><b>{}</b> <small>{}</small>",
             web_word("change", is_retraction ? "other-retracted"
                                              : store_event_name(change->kind)),
             web_event_day(change));
}

static struct assay_bytes word_of(struct web_page *page,
                                  const struct store_item *verdict)
{
    char key[sizeof("rating.mostly-false")];

    (void)snprintf(key, sizeof(key), "rating.%s",
                   assay_rating_name(verdict->rating));
    return verdict->word.len > 0
               ? verdict->word
               : web_message_find(&page->html.language, assay_bytes_of(key));
}

static void end_notice(struct web_page *page, const struct store_event *change,
                       size_t note_len_max)
{
    if (change->text.len > 0) {
        WEB_HTML(&page->html, "<p class='prose' dir='auto'>{}</p>",
                 web_excerpt(change->text, note_len_max));
    }
    if (change->was != NULL) {
        WEB_HTML(&page->html, "<p class='small'>{}</p>",
                 WEB_SAY("change.was", web_name(word_of(page, change->was))));
    }
    WEB_HTML(&page->html, "</div>\n");
}

static void write_at_top(struct web_page *page,
                         const struct store_event *change,
                         const struct store_verdict *article)
{
    const bool is_articles =
        article != NULL && store_items_share_team(&article->item, change->of);

    begin_notice(page, change);
    if (!is_articles) {
        WEB_HTML(&page->html, " <small>· <a href='#{}'>{}</a></small>",
                 web_item_address(change->of), web_item_desk(page, change->of));
    }
    end_notice(page, change, is_articles ? SIZE_MAX : NOTE_LEN_MAX);
}

/* Where a verdict leads, only its own desk's versions belong at the top. */
static void write_concurrent(struct web_page *page,
                             const struct store_check *check)
{
    for (size_t i = 0; i < (check->lead != NULL ? 1 : check->current.count);
         i++) {
        const struct store_verdict *verdict = check->current.list[i];

        if (verdict->concurrent_count > 0) {
            WEB_HTML(&page->html, "<p class='notice'><b>{}</b></p>\n",
                     WEB_SAY(verdict->concurrent_count == 2
                                 ? "versions.pair"
                                 : "versions.several",
                             web_item_desk(page, &verdict->item)));
            return;
        }
    }
}

void web_changes_write_at_top(struct web_page *page,
                              const struct store_check *check)
{
    const struct store_events *notices = &check->notices;
    const size_t count_max =
        check->article != NULL || check->lead != NULL || check->is_own
            ? STORE_NOTICES_MAX
            : SHARED_NOTICES_MAX;

    if (check->article == NULL && check->state == STORE_STATE_RATED) {
        write_concurrent(page, check);
    }
    for (size_t i = 0; i < notices->count && i < count_max; i++) {
        write_at_top(page, &notices->list[i], check->article);
    }
    if (notices->count > count_max || check->has_more_notices) {
        WEB_HTML(
            &page->html,
            "<p class='notice'><a href='#history'>{change.more}</a></p>\n");
    }
    if (check->untold != STORE_EVENT_NONE) {
        WEB_HTML(&page->html, "<p class='notice'>{}</p>\n",
                 web_word("change.untold", store_event_name(check->untold)));
    }
    if (check->part_notice.kind != STORE_EVENT_NONE) {
        begin_notice(page, &check->part_notice);
        WEB_HTML(
            &page->html,
            " <small>· <a href='#parts'>{change.of-part}</a></small></div>\n");
    }
}

void web_changes_write_in_part(struct web_page *page,
                               const struct store_check *part)
{
    for (size_t i = 0; i < part->notices.count && i < SHARED_NOTICES_MAX; i++) {
        const struct store_event *change = &part->notices.list[i];

        begin_notice(page, change);
        WEB_HTML(&page->html, " <small>· {}</small>",
                 web_item_desk(page, change->of));
        end_notice(page, change, NOTE_LEN_MAX);
    }
}

void web_changes_write_in_verdict(struct web_page *page,
                                  const struct store_verdict *verdict)
{
    if (verdict->event.kind != STORE_EVENT_PUBLISHED) {
        begin_notice(page, &verdict->event);
        web_part_prose(page, verdict->event.text);
        WEB_HTML(&page->html, "</div>\n");
    }
}
