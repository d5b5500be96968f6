/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each text is CommonMark like a verdict's reasons, but without pictures.
 *
 * If the record of a text is hidden, the page has the text before it.
 */
#include "team_texts.h"

#include "reasons.h"

static bool has_any(const struct assay_team_texts *texts)
{
    for (size_t i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        if (texts->items[i].len > 0) {
            return true;
        }
    }
    return false;
}

static void write_check(struct web_page *page, const struct assay_id *team)
{
    WEB_HTML(&page->html,
             "<section id='check' data-team='{}' data-root='{/}'>"
             "<h2>{check.title}</h2><p class='said'>{check.desk}</p>"
             "<p class='acts'><a href='{/}api/v1/teams/{}/proof' "
             "download='desk.proof'>{check}</a></p>"
             "<p class='notice' role='alert' hidden>{check.failed}</p>"
             "<noscript><p class='small'>{check.offline} "
             "<code>assay verify desk.proof</code></p></noscript>"
             "</section>\n",
             web_id(ASSAY_ID_TEAM, team), web_id(ASSAY_ID_TEAM, team));
}

void web_team_texts_link(struct web_page *page,
                         const struct assay_team_texts *texts)
{
    if (!has_any(texts)) {
        return;
    }
    WEB_HTML(&page->html, "<p class='said facts' id='to-texts'>");
    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        const char *name = assay_team_text_name(i);

        if (texts->items[i].len > 0) {
            WEB_HTML(&page->html, "<a href='#{}'>{}</a> ", web_string(name),
                     web_word("team.texts", name));
        }
    }
    WEB_HTML(&page->html, "</p>");
}

void web_team_texts_write(struct web_page *page, const struct assay_id *team,
                          const struct assay_team_texts *texts)
{
    if (!has_any(texts)) {
        return;
    }
    WEB_HTML(&page->html, "<div id='texts'><h2>{team.texts}</h2>\n");
    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        const char *name = assay_team_text_name(i);

        if (texts->items[i].len > 0) {
            WEB_HTML(&page->html, "<h3 id='{}'>{}</h3>", web_string(name),
                     web_word("team.texts", name));
            web_reasons_write_text(page, texts->items[i]);
        }
    }
    WEB_HTML(&page->html, "</div>\n");
    write_check(page, team);
}
