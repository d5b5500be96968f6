/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each sitemap lists the claims among SITEMAP_RECORDS records of the ledger,
 * without the hidden, erased and withdrawn ones. It has only the English pages,
 * since each page names its other languages.
 */
#include "site_files.h"

#include "../html/look.h"
#include "../html/preview.h"
#include "formats/text/characters.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/inputs.h"
#include "store/presented/read.h"
#include "store/url/split.h"

/* A sitemap has the claims among so many records, in the order of arrival. So
 * none costs more as the ledger grows, and a new claim changes only the last.
 */
#define SITEMAP_RECORDS 4096
#define SITEMAP_DIGITS_MAX 9

#define XML_BEGIN                                                              \
    "<?xml version='1.0' encoding='utf-8'?>\n<!-- " WEB_SITE_FILE_MARK " -->"  \
    "\n"
#define SITEMAP_SCHEMA "xmlns='http://www.sitemaps.org/schemas/sitemap/0.9'"

/* Whether a name is a beginning, a version and an ending. Old links get today's
 * file, so the version may be any. */
static bool is_named(struct assay_bytes name, const char *beginning,
                     const char *ending)
{
    if (!store_url_skip(&name, beginning)) {
        return false;
    }
    size_t len = 0;

    while (len < name.len && assay_ascii_hex(name.data[len]) >= 0) {
        len++;
    }
    return len > 0 && assay_bytes_equal(assay_ascii_slice(name, len, name.len),
                                        assay_bytes_of(ending));
}

static void set_type(struct web_page *page, const char *media_type)
{
    page->response->media_type = media_type;
    page->response->exposure = WEB_DATA;
}

static bool answer_look(struct web_page *page, struct assay_bytes name)
{
    const struct assay_site *site = web_page_site(page);

    if (is_named(name, WEB_PREVIEW_NAME, ".png")) {
        web_preview_answer(page, NULL);
    } else if (is_named(name, "logo-", ".png") && site->logo.len > 0) {
        set_type(page, "image/png");
        assay_buffer_add(&page->response->body, site->logo);
    } else if (is_named(name, "colour-", ".css") && site->has_colour) {
        set_type(page, "text/css; charset=utf-8");
        web_look_style(site->colour, &page->response->body);
    } else {
        return false;
    }
    return true;
}

/* The path is "ID/preview-VERSION.png". */
static bool answer_preview(struct web_page *page, struct assay_bytes path)
{
    const struct assay_bytes text = store_url_cut(&path, "/");
    struct store_check *check = NULL;
    struct assay_id id;

    if (is_named(path, WEB_PREVIEW_NAME, ".png") &&
        web_id_read(text, ASSAY_ID_CLAIM, &id)) {
        const struct store_check_options options = {
            .page_max = web_entries_max(page), .follows_wordings = true};

        web_page_is_ok(page,
                       present_visit_check(page->visit, &id, &options, &check));
    }
    const bool is_found = web_preview_is_of(check);

    if (is_found) {
        web_preview_answer(page, check);
    }
    store_check_free(check);
    return is_found;
}

static void write_robots(struct web_page *page)
{
    struct web_html plain = {.out = page->html.out, .is_unescaped = true};

    set_type(page, "text/plain; charset=utf-8");
    WEB_HTML(&plain, "# " WEB_SITE_FILE_MARK "\nUser-agent: *\n"
                     "Disallow: /search/\nDisallow: /*/search/\n"
                     "Disallow: /*?as_of=\nDisallow: /*?day=\n");
    if (page->room->url != NULL) {
        WEB_HTML(&plain, "Sitemap: {}" WEB_SITEMAP_FILE "\n",
                 web_string(page->room->url));
    }
}

static uint64_t count_sitemaps(const struct web_page *page)
{
    return store_view_last_lsn(page->visit->view) / SITEMAP_RECORDS + 1;
}

/* One that is there stays, so the last LSN is no input of it. */
static bool has_sitemap(const struct web_page *page, uint64_t number)
{
    struct store_inputs *inputs = store_inputs_into(NULL);
    const bool is_there = number <= count_sitemaps(page);

    (void)store_inputs_into(inputs);
    return is_there;
}

static void write_index(struct web_page *page)
{
    const uint64_t count = count_sitemaps(page);

    set_type(page, "application/xml");
    WEB_HTML(&page->html, XML_BEGIN "<sitemapindex " SITEMAP_SCHEMA ">\n");
    for (uint64_t number = 1; number <= count; number++) {
        WEB_HTML(&page->html,
                 "<sitemap><loc>{}sitemap-{}.xml</loc></sitemap>\n",
                 web_string(page->room->url), web_digits(number));
    }
    WEB_HTML(&page->html, "</sitemapindex>\n");
}

/* A wording that another desk has replaced may still be the desk's page. */
static bool is_kept(struct web_page *page, const struct assay_id *claim)
{
    struct store_check *check = NULL;
    const bool is_shown = present_visit_check(page->visit, claim,
                                              &(struct store_check_options){0},
                                              &check) == ASSAY_OK &&
                          check->is_shown;

    store_check_free(check);
    return is_shown;
}

static bool is_listed(struct web_page *page, const struct store_row *row)
{
    struct store_fence fence = store_fence_begin(page->visit->view);
    struct store_wordings wordings;
    const bool has_page =
        row->record.payload.kind == ASSAY_KIND_CLAIM &&
        row->record.body.data != NULL &&
        present_visit_shows(page->visit, row) &&
        present_visit_upholds(page->visit, row) &&
        store_wordings_find(page->visit->view, &row->record.id,
                            STORE_FOR_PUBLIC, &wordings) == ASSAY_OK &&
        (assay_id_equal(&wordings.current, &row->record.id) ||
         is_kept(page, &row->record.id));

    return store_fence_end(&fence, ASSAY_OK) == ASSAY_OK && has_page;
}

static void write_sitemap(struct web_page *page, uint64_t number)
{
    const struct web_value url = web_string(page->room->url);
    const uint64_t end = number * SITEMAP_RECORDS;
    uint64_t lsn = number > 1 ? end - SITEMAP_RECORDS - 1 : 0;
    struct store_row row;
    size_t count = 0;

    set_type(page, "application/xml");
    WEB_HTML(&page->html, XML_BEGIN "<urlset " SITEMAP_SCHEMA ">\n");
    for (; web_page_is_ok(page,
                          store_readable_next(page->visit->view, lsn, &row)) &&
           row.lsn < end;
         lsn = row.lsn) {
        if (is_listed(page, &row)) {
            WEB_HTML(&page->html, "<url><loc>{}claim/{}/</loc></url>\n", url,
                     web_id(ASSAY_ID_CLAIM, &row.record.id));
            count++;
        }
    }
    /* A sitemap must not be empty. */
    if (number == 1 || count == 0) {
        WEB_HTML(&page->html, "<url><loc>{}</loc></url>\n", url);
    }
    WEB_HTML(&page->html, "</urlset>\n");
}

static bool answer_sitemap(struct web_page *page, struct assay_bytes name)
{
    uint64_t number = 0;

    if (strcmp(page->path, WEB_SITEMAP_FILE) == 0) {
        write_index(page);
        return true;
    }
    if (!store_url_skip(&name, "sitemap-") || assay_ascii_at(name, 0) == '0' ||
        !fmt_chars_number(store_url_cut(&name, "."), SITEMAP_DIGITS_MAX,
                          &number) ||
        !assay_bytes_equal(name, assay_bytes_of("xml")) ||
        !has_sitemap(page, number)) {
        return false;
    }
    write_sitemap(page, number);
    return true;
}

/* A server sends this file for any address, so its links begin at the top. */
static void write_missing(struct web_page *page)
{
    page->html.root = page->room->url != NULL ? page->room->url : "/";
    web_page_notice(page, 200, "missing");
    WEB_HTML(&page->html, "<!-- " WEB_SITE_FILE_MARK " -->\n");
}

bool web_site_file(struct web_page *page)
{
    struct assay_bytes path = assay_bytes_of(page->path);

    if (store_url_skip(&path, "claim/")) {
        return answer_preview(page, path);
    }
    if (store_url_skip(&path, WEB_LOOK_FOLDER)) {
        return answer_look(page, path);
    }
    if (page->room->is_static && strcmp(page->path, WEB_MISSING_FILE) == 0) {
        write_missing(page);
        return true;
    }
    if (page->html.language.folder[0] != '\0') {
        return false;
    }
    if (strcmp(page->path, WEB_ROBOTS_FILE) == 0) {
        write_robots(page);
        return true;
    }
    return page->room->url != NULL && answer_sitemap(page, path);
}
