/* SPDX-License-Identifier: Apache-2.0 */
#include "verdicts.h"

#include "../html/finding.h"
#include "article.h"
#include "parts.h"
#include "present/json/chain.h"
#include "verdict.h"
#include "versions.h"

static void write_reported_check(struct web_page *page,
                                 const struct store_chain_source *source)
{
    const struct assay_desk_check *check = &source->source.check;
    struct web_value id = web_item_address(&source->item);
    WEB_HTML(
        &page->html,
        "<div class='objection' data-record='{}'><b><a href='#{}'>{}</a></b>",
        id, id,
        WEB_SAY("source.check", web_name(check->desk), web_text(check->word)));
    if (check->date.len > 0) {
        WEB_HTML(&page->html, " <small>{}</small>", web_date(check->date));
    }
    WEB_HTML(&page->html, "<p class='small'>{}</p></div>\n",
             WEB_SAY("source.unsigned", web_item_desk(page, &source->item)));
}

/* The checks by other desks that sources report. */
static void write_reported_checks(struct web_page *page,
                                  const struct store_chain *whole)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);
        for (size_t i = 0; i < chain->source_count; i++) {
            if (chain->sources[i].is_check) {
                write_reported_check(page, &chain->sources[i]);
            }
        }
    }
}

/* The verdicts that count, but for the article, which may be NULL. */
static void write_side_by_side(struct web_page *page,
                               const struct store_chain *whole,
                               const struct store_chain_verdict *article,
                               bool are_joined)
{
    struct web_verdict_walk walk = {.whole = whole,
                                    .first = whole->summary.lead};
    size_t count = 0;

    while (web_verdict_next(&walk)) {
        if (present_verdict_counts(walk.verdict) && walk.verdict != article &&
            web_verdict_is_of_joined(&walk) == are_joined) {
            if (count++ == 0) {
                WEB_HTML(&page->html, "<div class='verdicts'>");
            }
            web_verdict_write(page, &walk);
        }
    }
    if (count > 0) {
        WEB_HTML(&page->html, "</div>\n");
    }
}

/* The joint standing counts related checks, too. With those, it tells no more
 * than whether there is another verdict. */
static struct assay_joint count_desks(const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};
    bool has_joined = false;
    bool has_own = false;

    while (web_verdict_next(&walk)) {
        has_joined |= web_verdict_is_of_joined(&walk);
        has_own |= present_verdict_counts(walk.verdict) &&
                   !web_verdict_is_of_joined(&walk);
    }
    if (!has_joined) {
        return whole->joint;
    }
    return (struct assay_joint){.standing = has_own ? ASSAY_STANDING_SINGLE
                                                    : ASSAY_STANDING_NONE};
}

static void write_more(struct web_page *page, const struct store_chain *whole)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *chain = store_chain_at(whole, i);

        web_part_more(page, chain, &chain->verdict_more);
    }
}

static bool next_earlier(struct web_verdict_walk *walk)
{
    while (web_verdict_next(walk)) {
        if (!present_verdict_counts(walk->verdict) &&
            web_version_is_earlier(walk)) {
            return true;
        }
    }
    return false;
}

void web_verdicts_write(struct web_page *page, const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole,
                                    .first = web_article_verdict(page, whole)};

    if (walk.first != NULL && web_verdict_next(&walk)) {
        web_verdict_write_article(page, &walk);
        return;
    }
    const struct assay_joint joint = count_desks(whole);

    if (joint.standing == ASSAY_STANDING_NONE) {
        WEB_HTML(&page->html, "<h2>{claim.found-none}</h2><p>{}</p>\n",
                 web_finding_unrated(whole));
    } else if (joint.team_count == 0) {
        WEB_HTML(&page->html, "<h2>{claim.found-none}</h2>\n");
    } else {
        WEB_HTML(&page->html, "<h2>{}</h2>\n",
                 WEB_SAY("claim.found", web_count(joint.team_count)));
    }
    if (joint.repeat_count > 0) {
        WEB_HTML(&page->html, "<p class='said'>{claim.repeats}</p>\n");
    }
    write_side_by_side(page, whole, NULL, false);
    write_reported_checks(page, whole);
    write_more(page, whole);
}

void web_verdicts_write_others(struct web_page *page,
                               const struct store_chain *whole)
{
    const struct store_chain_verdict *article =
        web_article_verdict(page, whole);

    if (article != NULL) {
        const struct web_section section =
            web_section_begin(page, "claim.others", NULL);

        write_side_by_side(page, whole, article, false);
        write_reported_checks(page, whole);
        web_section_end(page, &section);
        write_more(page, whole);
    }
    const struct web_section joined =
        web_section_begin(page, "claim.related-checks", NULL);

    write_side_by_side(page, whole, NULL, true);
    web_section_end(page, &joined);
}

void web_verdicts_write_past(struct web_page *page,
                             const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};
    struct web_section section = web_section_begin(page, "claim.past", NULL);

    while (web_verdict_next(&walk)) {
        if (!present_verdict_counts(walk.verdict) &&
            !web_version_is_earlier(&walk)) {
            web_verdict_write(page, &walk);
        }
    }
    web_section_end(page, &section);
}

void web_verdicts_write_earlier(struct web_page *page,
                                const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};
    bool has_any = false;
    bool has_two_histories = false; /* No fold may hide that warning. */

    while (next_earlier(&walk)) {
        has_any = true;
        has_two_histories |= walk.verdict->other_history != NULL;
    }
    if (!has_any) {
        return;
    }
    WEB_HTML(&page->html,
             "<details{}><summary>{versions.verdicts}</summary>"
             "<p class='small'>{versions.differences}</p>\n",
             web_string(has_two_histories ? " open" : ""));
    walk = (struct web_verdict_walk){.whole = whole};
    while (next_earlier(&walk)) {
        web_verdict_write(page, &walk);
    }
    WEB_HTML(&page->html, "</details>\n");
}
