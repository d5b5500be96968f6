/* SPDX-License-Identifier: Apache-2.0 */
#include "verdicts.h"

#include "parts.h"
#include "verdict.h"

static void write_reported_check(struct web_page *page,
                                 const struct store_source *source)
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
                                  const struct store_check *check)
{
    for (size_t i = 0; i < check->reported.count; i++) {
        write_reported_check(page, check->reported.list[i]);
    }
}

/* How many verdicts a section has besides the article. */
static size_t count_in(const struct store_check *check,
                       enum store_section section)
{
    size_t count = 0;

    for (size_t i = 0; i < check->verdicts.count; i++) {
        count += check->verdicts.list[i]->section == section &&
                 check->verdicts.list[i] != check->article;
    }
    return count;
}

static void write_section(struct web_page *page,
                          const struct store_check *check,
                          enum store_section section)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->section == section && verdict != check->article) {
            web_verdict_write(page, check, verdict);
        }
    }
}

static void write_side_by_side(struct web_page *page,
                               const struct store_check *check,
                               enum store_section section)
{
    if (count_in(check, section) > 0) {
        WEB_HTML(&page->html, "<div class='verdicts'>");
        write_section(page, check, section);
        WEB_HTML(&page->html, "</div>\n");
    }
}

/* The joint standing counts related checks, too. With those, it tells no more
 * than whether there is another verdict. */
static struct assay_joint count_desks(const struct store_check *check)
{
    if (count_in(check, STORE_SECTION_JOINED) == 0) {
        return check->joint;
    }
    return (struct assay_joint){.standing =
                                    count_in(check, STORE_SECTION_COUNTED) > 0
                                        ? ASSAY_STANDING_SINGLE
                                        : ASSAY_STANDING_NONE};
}

static void write_more(struct web_page *page, const struct store_check *check)
{
    for (size_t i = 0; i < check->statement_count; i++) {
        web_part_more(page, check->statements[i].item,
                      &check->statements[i].verdict_more);
    }
}

void web_verdicts_write(struct web_page *page, const struct store_check *check)
{
    if (check->article != NULL) {
        web_verdict_write_article(page, check);
        return;
    }
    const struct assay_joint joint = count_desks(check);

    if (joint.standing == ASSAY_STANDING_NONE) {
        WEB_HTML(&page->html, "<h2>{claim.found-none}</h2><p>{}</p>\n",
                 web_finding_unrated(check));
    } else if (joint.team_count == 0) {
        WEB_HTML(&page->html, "<h2>{claim.found-none}</h2>\n");
    } else {
        WEB_HTML(&page->html, "<h2>{}</h2>\n",
                 WEB_SAY("claim.found", web_count(joint.team_count)));
    }
    if (joint.repeat_count > 0) {
        WEB_HTML(&page->html, "<p class='said'>{claim.repeats}</p>\n");
    }
    write_side_by_side(page, check, STORE_SECTION_COUNTED);
    write_reported_checks(page, check);
    write_more(page, check);
}

void web_verdicts_write_others(struct web_page *page,
                               const struct store_check *check)
{
    if (check->article != NULL) {
        const struct web_section section =
            web_section_begin(page, "claim.others", NULL);

        write_side_by_side(page, check, STORE_SECTION_COUNTED);
        write_reported_checks(page, check);
        web_section_end(page, &section);
        write_more(page, check);
    }
    const struct web_section joined =
        web_section_begin(page, "claim.related-checks", NULL);

    write_side_by_side(page, check, STORE_SECTION_JOINED);
    web_section_end(page, &joined);
}

void web_verdicts_write_past(struct web_page *page,
                             const struct store_check *check)
{
    const struct web_section section =
        web_section_begin(page, "claim.past", NULL);

    write_section(page, check, STORE_SECTION_PAST);
    web_section_end(page, &section);
}

void web_verdicts_write_earlier(struct web_page *page,
                                const struct store_check *check)
{
    bool has_two_histories = false; /* No fold may hide that warning. */

    if (count_in(check, STORE_SECTION_EARLIER) == 0) {
        return;
    }
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        has_two_histories |= verdict->section == STORE_SECTION_EARLIER &&
                             verdict->other_history != NULL;
    }
    WEB_HTML(&page->html,
             "<details{}><summary>{versions.verdicts}</summary>"
             "<p class='small'>{versions.differences}</p>\n",
             web_string(has_two_histories ? " open" : ""));
    write_section(page, check, STORE_SECTION_EARLIER);
    WEB_HTML(&page->html, "</details>\n");
}
