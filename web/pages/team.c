/* SPDX-License-Identifier: Apache-2.0 */
#include "team.h"

#include "../html/finding.h"
#include "../html/rater.h"
#include "../room/domain.h"
#include "lists.h"
#include "parts.h"
#include "store/teams/grants.h"
#include "store/teams/profile.h"
#include "store/teams/texts.h"
#include "store/url/split.h"
#include "team_texts.h"

/* More than a newsroom has had. The API lists all. */
#define KEYS_MAX 300

static void write_heading(struct web_page *page, const struct assay_id *team,
                          const struct assay_profile *profile,
                          const struct assay_team_texts *texts)
{
    struct web_html *html = &page->html;
    struct web_domain domain = web_domain_of(page->visit->view, team);
    WEB_HTML(
        html,
        "<header><p class='kicker'><b>{team}</b></p><h1>{}</h1>"
        "<p class='said'>",
        web_desk_name(page, web_rater_label(page->visit, team, profile->name)));
    if (domain.confirmed_s != 0) {
        WEB_HTML(html, "<b class='found'>{}</b> ",
                 WEB_SAY("team.confirmed-on", web_text(domain.host),
                         web_day(domain.confirmed_s)));
    } else {
        WEB_HTML(html, "{team.unconfirmed} ");
    }
    WEB_HTML(html, "</p><p class='said facts'>");
    if (profile->url.len > 0) {
        WEB_HTML(html, "<span><b>{team.site}</b> <a href='{}'>{}</a></span> ",
                 web_url(profile->url), web_text(store_url_site(profile->url)));
    }
    WEB_HTML(html, "<span><b>{team.contact}</b> ");
    web_part_contact(page, team);
    WEB_HTML(html, "</span></p>");
    web_team_texts_link(page, texts);
    WEB_HTML(html, "</header>\n");
}

static void write_about(struct web_page *page, const struct assay_id *team,
                        const struct assay_profile *profile)
{
    struct web_html *html = &page->html;
    WEB_HTML(html, "<h2>{team.about}</h2><ul class='rows'>");
    if (profile->langs.count > 0) {
        WEB_HTML(html, "<li><small>{team.languages}</small>");
        for (size_t i = 0; i < profile->langs.count; i++) {
            WEB_HTML(html, "{}{}", web_string(i > 0 ? ", " : ""),
                     web_text(profile->langs.items[i]));
        }
        WEB_HTML(html, "</li>\n");
    }
    WEB_HTML(html,
             "<li><a href='corrections/'>{list.corrections}</a></li>"
             "<li><a href='{/}team/{}/feed.atom'>{room.feed}</a></li>"
             "<li><a href='{/}api/v1/teams/{}/feed.json'>{team.data}</a>"
             "</li></ul>\n",
             web_id(ASSAY_ID_TEAM, team), web_id(ASSAY_ID_TEAM, team));
}

static void write_words(struct web_page *page,
                        const struct assay_profile *profile)
{
    struct web_section section = web_section_begin(page, "team.words", "rows");
    for (enum assay_rating r = ASSAY_RATING_TRUE; r <= ASSAY_RATING_COUNT;
         r++) {
        if (profile->words[r].len > 0) {
            WEB_HTML(&page->html, "<li>");
            web_rating_badge(&page->html, r, profile->words[r]);
            WEB_HTML(&page->html, "<small>{}</small></li>\n",
                     WEB_SAY("verdict.means",
                             web_word("rated", assay_rating_name(r))));
        }
    }
    web_section_end(page, &section);
}

static void write_dated(struct web_page *page, const char *key,
                        const struct assay_id *record)
{
    struct store_row row;
    if (web_page_is_ok(page,
                       store_view_by_id(page->visit->view, record, &row))) {
        WEB_HTML(&page->html, " · {}",
                 WEB_SAY(key, web_day(row.record.payload.time_s)));
    }
}

static void write_key(struct web_page *page, struct assay_validity *validity,
                      const struct store_team_grant *seat)
{
    struct web_html *html = &page->html;
    const struct assay_authority *holder = seat->authority;
    struct assay_bytes name = seat->name;
    struct assay_id ending;
    char key[ASSAY_ID_TEXT_MAX];
    assay_id_format(ASSAY_ID_KEY, holder->key.bytes, key);
    WEB_HTML(html, "<li><span>{}{}{}</span><small>", web_name(name),
             web_string(name.len > 0 ? ", " : ""),
             web_word("role", holder->is_root ? "root"
                                              : assay_role_name(holder->role)));
    write_dated(page, "key.since", &holder->grant);
    if (web_page_is_ok(page, assay_validity_ending(validity, &holder->grant, 0,
                                                   &ending))) {
        WEB_HTML(html, "<b class='absent'>");
        write_dated(page, holder->is_root ? "key.replaced" : "key.revoked",
                    &ending);
        WEB_HTML(html, "</b>");
    } else if (holder->signoffs > 0) {
        WEB_HTML(html, " · {}",
                 WEB_SAY("key.approvals", web_count(holder->signoffs)));
    }
    WEB_HTML(html, "</small><p><code>{}</code></p>", web_string(key));
    if (holder->is_root && !holder->is_ended && holder->has_root_fork) {
        WEB_HTML(html, "<p class='notice'>{key.forked}</p>");
    }
    WEB_HTML(html, "</li>\n");
}

static void write_keys(struct web_page *page, const struct assay_id *team)
{
    struct store_view *view = page->visit->view;
    struct assay_validity *validity = NULL;
    struct store_team_grant seat;
    uint64_t after = 0;
    if (!web_page_is_ok(page, store_view_validity(view, &validity))) {
        return;
    }
    WEB_HTML(&page->html,
             "<h2>{team.keys}</h2><p class='said'>{team.keys-text}</p>"
             "<ul class='sources' id='keys'><li><span>{team.id}</span>"
             "<p><code>{}</code></p></li>\n",
             web_id(ASSAY_ID_TEAM, team));
    for (size_t i = 0; web_page_is_ok(
             page, store_team_grants_next(view, team, &after, &seat));
         i++) {
        if (i == KEYS_MAX) {
            WEB_HTML(&page->html, "<li>{team.more-keys}</li>");
            break;
        }
        if (seat.authority->is_in_force) {
            write_key(page, validity, &seat);
        }
    }
    WEB_HTML(&page->html, "</ul>\n");
}

bool web_team_page(struct web_page *page, const struct assay_id *team)
{
    struct store_view *view = page->visit->view;
    struct assay_profile profile;
    struct assay_team_texts texts;
    if (!web_page_is_ok(page, store_team_profile(view, team, &profile)) ||
        !web_page_is_ok(page, store_team_texts(view, team, &texts))) {
        return false;
    }
    web_page_begin(
        page, &(struct web_head){.title = web_desk_name(page, profile.name),
                                 .team = team});
    write_heading(page, team, &profile, &texts);
    WEB_HTML(&page->html, "<div class='columns'><div><h2>{list.checks}</h2>\n");
    web_list_checks(page, team);
    web_team_texts_write(page, team, &texts);
    write_keys(page, team);
    WEB_HTML(&page->html, "</div>\n<aside>");
    write_about(page, team, &profile);
    web_list_brief(page, team, "corrections");
    write_words(page, &profile);
    WEB_HTML(&page->html, "</aside></div>\n");
    web_page_end(page);
    return true;
}
