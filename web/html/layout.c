/* SPDX-License-Identifier: Apache-2.0 */
#include "layout.h"

#include "look.h"
#include "preview.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "workflow/export/claimreview.h"

#include <strings.h>

/* The path to the root of the room, so that the room works in any folder. */
static const char *root_of(const struct present_room *room, const char *path)
{
    static const char up[] = "../../../../../../../../";
    size_t len = 0;
    for (const char *c = path + 1; *c != '\0'; c++) {
        len += *c == '/' ? strlen("../") : 0;
    }
    if (len >= sizeof(up)) {
        return room->url != NULL ? room->url : "/";
    }
    return len == 0 ? "./" : &up[sizeof(up) - 1 - len];
}

static void write_addresses(struct web_page *page)
{
    struct web_html absolute = page->html;
    const struct web_value path = web_string(page->path);

    absolute.root = page->room->url;
    WEB_HTML(&absolute,
             "<link rel='canonical' href='{~}{}'>\n"
             "<meta property='og:url' content='{~}{}'>\n",
             path, path);
    for (size_t i = 0;
         web_languages_at(page->room->languages, i, &absolute.language); i++) {
        WEB_HTML(&absolute,
                 "<link rel='alternate' hreflang='{}' href='{~}{}'>\n",
                 web_string(absolute.language.tag), path);
    }
}

/* Without a picture of ours, a preview would take the false post's. */
static void write_preview(struct web_page *page, const struct web_head *head)
{
    struct web_html *html = &page->html;
    if (!page->is_bare) {
        WEB_HTML(html,
                 "<meta property='og:title' content='{}'>\n"
                 "<meta property='og:site_name' content='{}'>\n"
                 "<meta property='og:type' content='website'>\n",
                 head->title, web_page_title(page));
        web_preview_link(page, head->check);
    }
    if (head->description.type != WEB_VALUE_END) {
        WEB_HTML(html,
                 "<meta name='description' content='{}'>\n"
                 "<meta property='og:description' content='{}'>\n",
                 head->description, head->description);
    }
    if (head->is_unlisted) {
        WEB_HTML(html, "<meta name='robots' content='noindex'>\n");
    } else if (page->room->url != NULL) {
        write_addresses(page);
    }
}

/* oEmbed's consumers don't resolve a relative address. */
static void write_oembed(struct web_page *page, const struct assay_id *claim)
{
    struct web_html absolute = page->html;
    const struct web_value id = web_id(ASSAY_ID_CLAIM, claim);

    absolute.root = page->room->url;
    WEB_HTML(&absolute,
             "<link rel='alternate' type='application/json+oembed' "
             "title='{card.title}' href='{~}claim/{}/" WEB_OEMBED_FILE
             "?format=json&amp;url={}{}claim%2F{}%2F'>\n",
             id, web_query(assay_bytes_of(absolute.root)),
             web_query(assay_bytes_of(absolute.language.folder)), id);
}

static void write_assets(struct web_page *page, const struct web_head *head)
{
    struct web_html *html = &page->html;
    WEB_HTML(html, "<link rel='stylesheet' href='{/}assets/room.css'>\n");
    web_look_link_colour(html, web_page_site(page));
    web_look_link_icon(html, web_page_site(page));
    if (page->is_bare) {
        return;
    }
    WEB_HTML(html, "<script type='module' src='{/}assets/pages/room.js'>"
                   "</script>\n"
                   "<link rel='alternate' type='application/atom+xml' "
                   "title='{room.feed}' href='{/}");
    if (head->team != NULL) {
        WEB_HTML(html, "team/{}/", web_id(ASSAY_ID_TEAM, head->team));
    }
    WEB_HTML(html, "feed.atom'>\n");
    if (head->claim != NULL) {
        WEB_HTML(html,
                 "<link rel='alternate' type='application/json' "
                 "href='{/}api/v1/claims/{}/chain.json",
                 web_id(ASSAY_ID_CLAIM, head->claim));
        uint64_t as_of_s = store_view_as_of(page->visit->view);
        if (as_of_s != STORE_NOW) {
            WEB_HTML(html, "?as_of={}", web_digits(as_of_s));
        }
        WEB_HTML(html, "'>\n");
    }
    if (head->has_card && page->room->url != NULL) {
        write_oembed(page, head->claim);
    }
}

static void write_masthead(struct web_page *page)
{
    struct web_html *html = &page->html;
    if (page->is_nameless) {
        return;
    }
    if (page->is_bare) {
        WEB_HTML(html, "<header class='room'><strong>{}</strong></header>\n",
                 web_page_title(page));
        return;
    }
    WEB_HTML(html, "<a class='skip' href='#main'>{room.skip}</a>\n"
                   "<header class='room'>"
                   "<strong><a href='{~}'>");
    web_look_logo(html, web_page_site(page));
    WEB_HTML(html,
             "{}</a></strong>\n"
             "<form id='search' role='search' action='{~}search/' "
             "data-none='{search.none}' data-failed='{search.failed}' "
             "data-found='{search.found}'",
             web_page_title(page));
    if (page->room->is_static) {
        WEB_HTML(html, " data-list='{~}list/' data-similar='{search.similar}'");
    }
    WEB_HTML(html,
             "><input type='search' name='q' value='{}' dir='auto' "
             "maxlength='{}' autocomplete='off' aria-label='{search}' "
             "placeholder='{search.hint}'>"
             "<button>{search}</button></form></header>\n",
             web_string(web_pairs_get(page->request->query, "q")),
             web_digits(WEB_SEARCH_BOX_MAX));
}

static void write_language_link(struct web_page *page,
                                const struct web_language *language)
{
    struct web_html other = page->html;
    other.language = *language;
    WEB_HTML(&other, " <a lang='{}' hreflang='{}' href='{~}{}",
             web_string(language->tag), web_string(language->tag),
             web_string(page->path));
    web_html_query(&other, page->request->query);
    WEB_HTML(&other, "'>{language}</a>");
}

/* In static files, a page is written only if a link leads to it. */
static void link_damaged_checks(struct web_page *page)
{
    const struct store_damaged *damaged = present_visit_damaged(page->visit);

    for (size_t i = 0; i < damaged->count; i++) {
        if (damaged->list[i].is_readable) {
            WEB_HTML(&page->html, "<a hidden href='{~}claim/{}/'></a>",
                     web_id(ASSAY_ID_CLAIM, &damaged->list[i].on));
        }
    }
}

static void write_footer(struct web_page *page)
{
    struct web_language language;
    WEB_HTML(&page->html, "<footer class='foot small'>");
    web_page_tell_damage(page);
    if (page->visit != NULL && page->room->is_static) {
        link_damaged_checks(page);
    }
    WEB_HTML(&page->html, "<p>{room.about} "
                          "{language.note}</p>"
                          "<a href='{~}list/'>{list.all}</a> "
                          "<a href='{~}corrections/'>{list.corrections}</a> "
                          "<a href='{/}feed.atom'>{room.feed}</a>");
    if (!page->room->is_static) {
        WEB_HTML(&page->html, " <a href='{~}thread/'>{paste.title}</a>");
    }
    /* A link can't repeat a form, so it would drop the answer. */
    for (size_t i = 0; page->request->form.count == 0 &&
                       web_languages_at(page->room->languages, i, &language);
         i++) {
        if (strcmp(language.tag, page->html.language.tag) != 0) {
            write_language_link(page, &language);
        }
    }
    WEB_HTML(&page->html, "</footer>\n");
}

bool web_page_find_language(const struct present_room *room,
                            struct assay_bytes tag,
                            struct web_language *language_out)
{
    for (size_t i = 0; web_languages_at(room->languages, i, language_out);
         i++) {
        if (strlen(language_out->tag) == tag.len &&
            strncasecmp(language_out->tag, (const char *)tag.data, tag.len) ==
                0) {
            return true;
        }
    }
    return false;
}

/* Browsers list their languages from the most wanted down. */
static struct web_language language_of_browser(const struct web_page *page)
{
    struct assay_bytes list = assay_bytes_of(
        web_pairs_get(page->request->headers, "Accept-Language"));
    struct web_language language;

    while (list.len > 0) {
        struct assay_bytes item = store_url_cut(&list, ",");
        struct assay_bytes tag = assay_ascii_trim(store_url_cut(&item, ";"));

        if (web_page_find_language(page->room, tag, &language) ||
            web_page_find_language(page->room, store_url_cut(&tag, "-"),
                                   &language)) {
            return language;
        }
    }
    return page->html.language;
}

void web_page_init(struct web_page *page, const struct present_room *room,
                   const struct web_request *request,
                   struct web_response *response)
{
    const char *path = request->path + 1;
    const struct web_language language =
        web_languages_of_path(room->languages, assay_bytes_of(path));
    *page = (struct web_page){
        .html = {.out = &response->body,
                 .language = language,
                 .root = root_of(room, request->path)},
        .room = room,
        .request = request,
        .response = response,
        .path = path + strlen(language.folder),
    };
    response->status = 200;
    response->media_type = "text/html; charset=utf-8";
}

void web_page_begin(struct web_page *page, const struct web_head *head)
{
    struct web_html *html = &page->html;
    web_page_doctype(page);
    html->is_text_only = true;
    WEB_HTML(html, "<title>{}", head->title);
    if (!page->is_nameless) {
        WEB_HTML(html, " | {}", web_page_title(page));
    }
    WEB_HTML(html, "</title>\n");
    html->is_text_only = false;
    write_preview(page, head);
    write_assets(page, head);
    if (head->review != NULL) {
        export_claimreview_script(head->review, html->out);
    }
    WEB_HTML(html, "</head>\n<body>\n");
    write_masthead(page);
    WEB_HTML(html, "<main id='main'>\n");
}

void web_page_end(struct web_page *page)
{
    WEB_HTML(&page->html, "</main>\n");
    if (!page->is_bare) {
        write_footer(page);
    }
    WEB_HTML(&page->html, "</body>\n</html>\n");
}

void web_page_tell_damage(struct web_page *page)
{
    if (page->visit != NULL && present_visit_damaged(page->visit)->count > 0 &&
        !page->has_told_damage) {
        page->has_told_damage = true;
        WEB_HTML(&page->html,
                 "<div><p class='notice'>{unsound.left-out}</p></div>");
    }
}

void web_page_notice(struct web_page *page, unsigned status, const char *key)
{
    struct web_head head = {.title = web_word(key, "title"),
                            .is_unlisted = true};
    page->response->status = status;
    page->response->body.len = 0;
    page->html.is_in_tag = false;
    page->path = "";
    if (page->html.language.folder[0] == '\0') {
        page->html.language = language_of_browser(page);
    }
    web_page_begin(page, &head);
    WEB_HTML(&page->html,
             "<h1>{}</h1><p class='said'>{}</p>"
             "<p class='acts'><a href='{~}'>{room.front}</a></p>",
             head.title, web_word(key, "text"));
    web_page_end(page);
}

bool web_page_is_ok(struct web_page *page, enum assay_err err)
{
    if (page->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        page->err = err;
    }
    return err == ASSAY_OK;
}

void web_page_doctype(struct web_page *page)
{
    WEB_HTML(&page->html,
             "<!doctype html>\n<html lang='{}' dir='{language.direction}'>\n"
             "<head>\n<meta charset='utf-8'>\n"
             "<meta name='viewport' content='width=device-width'>\n"
             "<meta name='format-detection' content='telephone=no'>\n",
             web_string(page->html.language.tag));
    /* A node sends the policy as a header. */
    if (page->room->is_static) {
        const char *origins = (const char *)page->response->origins.data;

        WEB_HTML(
            &page->html,
            "<meta http-equiv='Content-Security-Policy' content='{}{}{}'>\n",
            web_string("default-src 'self'; object-src 'none'; "
                       "base-uri 'none'; form-action 'self'"),
            web_string(origins != NULL ? "; connect-src 'self'" : ""),
            web_string(origins));
    }
}

struct web_value web_page_title(const struct web_page *page)
{
    return web_look_name(page->room, page->visit);
}

const struct assay_site *web_page_site(const struct web_page *page)
{
    static const struct assay_site plain = {.has_colour = false};
    return page->visit != NULL ? present_visit_site(page->visit) : &plain;
}

void web_html_query(struct web_html *html, struct web_pairs query)
{
    for (size_t i = 0; i < query.count; i++) {
        WEB_HTML(html, "{}{}={}", web_string(i == 0 ? "?" : "&"),
                 web_query(assay_bytes_of(query.list[i].name)),
                 web_query(assay_bytes_of(query.list[i].value)));
    }
}
