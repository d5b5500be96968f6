/* SPDX-License-Identifier: Apache-2.0 */
#include "report.h"

#include "../html/rater.h"
#include "parts.h"
#include "present/readers/reports.h"
#include "protocol/reading/ascii.h"

#define DESKS_MAX 32
#define CLAIM_LEN_MAX 300

/* Each desk that has a verdict, the claim's own desk, and the site's. */
struct desks {
    const struct assay_id *teams[DESKS_MAX + 2];
    size_t count;
};

static bool has_desk(const struct desks *desks, const struct assay_id *team)
{
    for (size_t i = 0; i < desks->count; i++) {
        if (assay_id_equal(team, desks->teams[i])) {
            return true;
        }
    }
    return false;
}

static void add_desk(const struct web_page *page, struct desks *desks,
                     const struct assay_id *team)
{
    if (team != nullptr && present_visit_shows_team(page->visit, team) &&
        !has_desk(desks, team)) {
        desks->teams[desks->count++] = team;
    }
}

static struct desks desks_of(const struct web_page *page,
                             const struct store_check *check)
{
    struct desks desks = {};

    for (size_t i = 0; i < check->desks.count && i < DESKS_MAX; i++) {
        add_desk(page, &desks, store_item_team(&check->desks.list[i]->item));
    }
    add_desk(page, &desks, store_item_team(check->item));
    add_desk(page, &desks, present_visit_desk(page->visit));
    return desks;
}

static struct assay_bytes posted(const struct web_page *page, const char *name)
{
    return assay_bytes_of(web_pairs_get(page->request->form, name));
}

static void write_contacts(struct web_page *page, const struct desks *desks)
{
    for (size_t i = 0; i < desks->count; i++) {
        if (!present_reports_reach(page->visit, desks->teams[i])) {
            WEB_HTML(
                &page->html, "<li><small>{}</small>",
                web_rater_name_of(&page->html, page->visit, desks->teams[i]));
            web_part_contact(page, desks->teams[i]);
            WEB_HTML(&page->html, "</li>\n");
        }
    }
}

/* Returns how many desks the form reaches. */
static size_t write_choices(struct web_page *page, const struct desks *desks)
{
    struct assay_id chosen = {{0}};
    size_t count = 0;
    (void)web_id_read(posted(page, "team"), ASSAY_ID_TEAM, &chosen);
    for (size_t i = 0; i < desks->count; i++) {
        const struct assay_id *team = desks->teams[i];
        if (present_reports_reach(page->visit, team)) {
            web_part_option(&page->html, web_id(ASSAY_ID_TEAM, team),
                            assay_id_equal(&chosen, team),
                            web_rater_name_of(&page->html, page->visit, team));
            count++;
        }
    }
    return count;
}

static void write_form(struct web_page *page, const struct desks *desks)
{
    struct web_html *html = &page->html;
    size_t begin_len = html->out->len;
    WEB_HTML(html, "<form method='post' class='fields'>"
                   "<p class='said'>{report.private}</p>"
                   "<label>{team}<select name='team'>");
    if (write_choices(page, desks) == 0) {
        html->out->len = begin_len;
        return;
    }
    WEB_HTML(html,
             "</select></label>\n<label>{report.what}"
             "<textarea name='text' rows='7' dir='auto' required>\n"
             "{}</textarea></label>\n"
             "<label>{report.contact}<input name='contact' value='{}' "
             "maxlength='200' inputmode='email' autocomplete='email'></label>\n"
             "<p class='acts'><button class='primary'>{report.send}"
             "</button></p></form>\n",
             web_text(posted(page, "text")), web_text(posted(page, "contact")));
}

/* A browser ends the lines of a form with CR LF. */
static enum assay_err keep(const struct web_page *page,
                           struct present_report report)
{
    struct assay_buffer text = {0};
    for (size_t i = 0; i < report.text.len; i++) {
        if (report.text.data[i] != '\r') {
            assay_buffer_add_byte(&text, report.text.data[i]);
        }
    }
    report.text = assay_buffer_bytes(&text);
    enum assay_err err = assay_buffer_err(&text);
    if (err == ASSAY_OK) {
        err = present_reports_add(page->visit, &report);
    }
    assay_buffer_clear(&text);
    return err;
}

/* Any script may be used, so this asks only for NAME@HOST.END without spaces.
 */
static bool may_be_address(struct assay_bytes text)
{
    const size_t at = assay_ascii_find(text, 0, "@");

    return at > 0 && assay_ascii_find(text, at + 2, ".") + 1 < text.len &&
           assay_ascii_find(text, at + 1, "@") >= text.len &&
           assay_ascii_find(text, 0, " ") >= text.len;
}

/* Returns the variant of "report.refused", or NULL if the report was kept. */
static const char *take(struct web_page *page, const struct store_check *check,
                        const struct desks *desks)
{
    struct present_report report = {
        .claim = check->item->id,
        .text = posted(page, "text"),
        .contact = assay_ascii_trim(posted(page, "contact")),
        .time_s = page->request->now_s,
    };
    enum assay_err err = ASSAY_E_AUTH;
    if (report.contact.len > 0 && !may_be_address(report.contact)) {
        page->response->status = 400;
        return "contact";
    }
    if (web_id_read(posted(page, "team"), ASSAY_ID_TEAM, &report.team) &&
        has_desk(desks, &report.team)) {
        err = keep(page, report);
    }
    if (err == ASSAY_OK) {
        return NULL;
    }
    page->response->status = 400;
    if (err == ASSAY_E_AUTH) {
        return "desk";
    }
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) {
        return err == ASSAY_E_LIMIT ? "long" : "empty";
    }
    page->response->status = 503;
    return "full";
}

void web_report_offer(struct web_page *page, const struct store_check *check)
{
    if (!page->room->is_static) {
        WEB_HTML(&page->html,
                 "<p class='acts'><a href='{~}claim/{}/report/' "
                 "rel='nofollow'>{report.title}</a></p>",
                 web_item_address(check->item));
        return;
    }
    struct desks desks = desks_of(page, check);
    WEB_HTML(&page->html,
             "<details><summary>{report.title}</summary><ul class='rows'>");
    write_contacts(page, &desks);
    WEB_HTML(&page->html, "</ul></details>");
}

void web_report_page(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    struct desks desks = desks_of(page, check);
    bool is_posted = strcmp(page->request->method, "POST") == 0;
    const char *refusal = is_posted ? take(page, check, &desks) : NULL;
    bool is_sent = is_posted && refusal == NULL;
    struct web_head head = {.title =
                                web_word("report", is_sent ? "sent" : "title"),
                            .is_unlisted = true};
    page->response->exposure = WEB_PRIVATE;
    web_page_begin(page, &head);
    WEB_HTML(html,
             "<div class='narrow'><h1>{}</h1>\n"
             "<ul class='claims minor'><li><a href='../' dir='auto'>",
             head.title);
    web_part_headline(page, check, CLAIM_LEN_MAX);
    WEB_HTML(html, "</a></li></ul>\n");
    if (refusal != NULL) {
        WEB_HTML(html, "<p class='notice' role='alert'><b>{}</b></p>",
                 web_word("report.refused", refusal));
    }
    if (is_sent) {
        WEB_HTML(html, "<p class='acts'><a href='../'>{report.back}</a></p>");
    } else {
        write_form(page, &desks);
        struct web_section section =
            web_section_begin(page, "report.direct", "rows");
        write_contacts(page, &desks);
        web_section_end(page, &section);
    }
    WEB_HTML(html, "</div>");
    web_page_end(page);
}
