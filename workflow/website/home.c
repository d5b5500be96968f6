/* SPDX-License-Identifier: Apache-2.0 */
#include "home.h"

#include "../signed_article.h"
#include "articles.h"
#include "formats/feeds/signposts.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "system/aside.h"
#include "system/files.h"

#include <stdio.h>

#define TYPES_ROUTE "wp/v2/types"
#define POSTS_QUERY                                                            \
    "_fields=link,date_gmt,modified_gmt&per_page=100&orderby=modified"

/* A page names a few feeds, and robots.txt can name thousands of sitemaps. */
#define FEEDS_MAX 3
#define SITEMAPS_MAX 50

/* A page with so many links below its own path is a section. */
#define SECTION_LINKS 3

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static struct assay_bytes sheet_number(struct assay_bytes pairs)
{
    while (pairs.len > 0) {
        struct assay_bytes pair = store_url_cut(&pairs, "&#?");

        if (store_url_skip(&pair, "gid=")) {
            return pair;
        }
    }
    return assay_bytes_of("");
}

bool website_sheet_export(const char *url, char export_out[ASSAY_URL_MAX + 1])
{
    struct store_url parts = store_url_split(assay_bytes_of(url));
    const struct assay_bytes gid = sheet_number(parts.rest);

    if (!assay_ascii_is(parts.host, "docs.google.com") ||
        !store_url_skip(&parts.path, "spreadsheets/")) {
        return false;
    }
    if (store_url_skip(&parts.path, "u/")) { /* The number of an account. */
        (void)store_url_cut(&parts.path, "/");
    }
    if (!store_url_skip(&parts.path, "d/")) {
        return false;
    }
    const bool is_published = store_url_skip(&parts.path, "e/");
    const struct assay_bytes id = store_url_cut(&parts.path, "/");
    if (assay_ascii_is(parts.path, "export") ||
        assay_ascii_has(parts.path, 0, "gviz/") ||
        assay_ascii_contains(parts.query, "output=")) {
        return snprintf(export_out, ASSAY_URL_MAX + 1, "%s", url) > 0;
    }
    return snprintf(export_out, ASSAY_URL_MAX + 1,
                    "https://docs.google.com/spreadsheets/d/%s%.*s/%s%s%.*s",
                    is_published ? "e/" : "", (int)id.len, id.data,
                    is_published ? "pub?output=csv" : "export?format=csv",
                    gid.len > 0 ? "&gid=" : "", (int)gid.len,
                    gid.data) <= ASSAY_URL_MAX;
}

static void set_form(struct website_run *run, enum website_form form)
{
    run->form = form;
    website_fact_set(run->site, WEBSITE_FACT_FORM, form);
}

void website_home_arrive(struct website_run *run,
                         const struct website_answer *answer)
{
    const struct assay_bytes host = store_url_host(assay_bytes_of(answer->url));

    (void)snprintf(run->host, sizeof(run->host), "%.*s", (int)host.len,
                   host.data);
    website_fact_set_text(run->site, WEBSITE_FACT_HOST,
                          assay_bytes_of(run->host));
}

/* The folder of the address: without a file's name, "feed" or a last slash. */
static void set_section(struct website_run *run, const char *url, bool is_feed)
{
    struct assay_bytes path = store_url_split(assay_bytes_of(url)).path;

    path.len -= path.len > 0 && path.data[path.len - 1] == '/';
    size_t name = path.len;
    while (name > 0 && path.data[name - 1] != '/') {
        name--;
    }
    if (is_feed || assay_ascii_until(path, name, ".") < path.len) {
        path.len = name > 0 ? name - 1 : 0;
    }
    (void)snprintf(run->section, sizeof(run->section), "%.*s", (int)path.len,
                   path.data);
    website_fact_set_text(run->site, WEBSITE_FACT_SECTION,
                          assay_bytes_of(run->section));
}

static void guess(struct website_run *run, enum website_list_kind kind,
                  const char *base, const char *name)
{
    char link[2 * ASSAY_URL_MAX];

    (void)snprintf(link, sizeof(link), "/%s", name);
    website_list_link(run, kind, base, link, true);
    if (run->section[0] != '\0') {
        (void)snprintf(link, sizeof(link), "/%s/%s", run->section, name);
        website_list_link(run, kind, base, link, true);
    }
}

static void add_sitemaps(struct website_run *run, const char *base)
{
    /* Guesses are tried from the last. */
    static const char *const names[] = {"sitemap.xml.gz", "wp-sitemap.xml",
                                        "sitemap_index.xml", "sitemap.xml"};
    const struct fmt_robots *robots = website_robots(run, base);
    struct assay_bytes rest = robots != NULL
                                  ? assay_buffer_bytes(&robots->sitemaps)
                                  : ASSAY_BYTES_NONE;
    char link[ASSAY_URL_MAX + 1];

    for (size_t i = 0; i < SITEMAPS_MAX && rest.len > 0; i++) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        if (line.len > 0 && line.len <= ASSAY_URL_MAX) {
            (void)snprintf(link, sizeof(link), "%.*s", (int)line.len,
                           line.data);
            website_list_link(run, WEBSITE_SITEMAP, base, link, false);
        }
    }
    for (size_t i = 0; i < COUNT(names); i++) {
        guess(run, WEBSITE_SITEMAP, base, names[i]);
    }
}

/* Adds the feeds of the section, or else those of the site. Returns how many.
 */
static size_t add_named_feeds(struct website_run *run, const char *base,
                              const struct assay_buffer *feeds, bool is_inside)
{
    char url[ASSAY_URL_MAX + 1];
    size_t count = 0;

    for (size_t at = 0; at < feeds->len && count < FEEDS_MAX;) {
        const char *link = (const char *)feeds->data + at;

        if (website_resolve(base, link, url) &&
            website_is_inside(run, url) == is_inside) {
            website_list_link(run, WEBSITE_FEED, base, url, false);
            count++;
        }
        at += strlen(link) + 1;
    }
    return count;
}

static void add_feeds(struct website_run *run, const char *base,
                      const struct assay_buffer *feeds)
{
    static const char *const names[] = {"index.xml", "feed.xml", "atom.xml",
                                        "rss",       "rss.xml",  "feed/"};
    const bool has_own = add_named_feeds(run, base, feeds, true) > 0;

    website_fact_set(run->site, WEBSITE_FACT_HAS_OWN_FEED, has_own);
    if (!has_own) {
        (void)add_named_feeds(run, base, feeds, false);
    }
    for (size_t i = 0; i < COUNT(names); i++) {
        guess(run, WEBSITE_FEED, base, names[i]);
    }
}

void website_home_add_posts(struct website_run *run, const char *types_url,
                            const char *route)
{
    char link[2 * ASSAY_URL_MAX];

    (void)snprintf(link, sizeof(link), "%.*s%s%c" POSTS_QUERY,
                   (int)(strlen(types_url) - strlen(TYPES_ROUTE)), types_url,
                   route, strchr(types_url, '?') != NULL ? '&' : '?');
    website_list_link(run, WEBSITE_POSTS, types_url, link, false);
}

/* The root is ".../wp-json/" or "...?rest_route=/". */
static void add_wordpress(struct website_run *run, const char *base,
                          const struct assay_buffer *roots)
{
    char root[ASSAY_URL_MAX + 1];
    char url[2 * ASSAY_URL_MAX];

    if (roots->len > 0 &&
        website_resolve(base, (const char *)roots->data, root)) {
        (void)snprintf(url, sizeof(url), "%s%s" TYPES_ROUTE, root,
                       root[strlen(root) - 1] == '/' ? "" : "/");
        website_list_link(run, WEBSITE_TYPES, base, url, false);
        website_home_add_posts(run, url, "wp/v2/posts");
    }
}

/* A section's page often has the markup of the articles that it shows. */
static bool is_article(const struct website_reading *reading,
                       const struct fmt_signposts *signposts)
{
    if (signposts->is_listing) {
        return false;
    }
    if (signposts->inner_count >= SECTION_LINKS) {
        return reading->has_own_review && signposts->is_article;
    }
    return reading->has_own_review || signposts->is_article ||
           (reading->review_count == 1 && signposts->feeds.len == 0);
}

static void take_page(struct website_run *run,
                      const struct website_answer *answer)
{
    const struct store_url url = store_url_split(assay_bytes_of(answer->url));
    const struct website_reading reading = website_read_page(run, answer);
    struct fmt_signposts signposts = {.is_article = false};
    const enum assay_err err =
        fmt_signposts_read(&signposts, answer->url, answer->head,
                           assay_buffer_bytes(&answer->body));

    if (err != ASSAY_OK) {
        run->err = err;
    } else if (url.path.len + url.query.len > 0 &&
               website_fact(run->site, WEBSITE_FACT_HAS_BEGUN) == 0 &&
               is_article(&reading, &signposts)) {
        set_form(run, WEBSITE_IS_ARTICLE);
    } else {
        set_form(run, WEBSITE_IS_SITE);
        set_section(run, answer->url, false);
        add_feeds(run, answer->url, &signposts.feeds);
        add_wordpress(run, answer->url, &signposts.wordpress);
        add_sitemaps(run, answer->url);
    }
    fmt_signposts_clear(&signposts);
}

/* A spreadsheet replaces its last copy. */
static bool file_fits(const struct website_run *run, uint64_t size)
{
    const uint64_t old_size = website_file_size(run->site);

    return !run->options->has_budget || size <= old_size ||
           size - old_size <= run->budget;
}

static void note_age(struct website *site, const struct website_answer *answer)
{
    const struct workflow_age age =
        workflow_age_of_head(answer->head, website_now_s());
    const bool is_old = workflow_age_is_older(
        age, (struct workflow_age){
                 .modified_s = website_fact(site, WEBSITE_FACT_FILE_MODIFIED_S),
                 .sent_s = website_fact(site, WEBSITE_FACT_FILE_SENT_S)});

    website_fact_set(site, WEBSITE_FACT_FILE_IS_OLD, is_old);
    if (!is_old) {
        website_fact_set(site, WEBSITE_FACT_FILE_MODIFIED_S, age.modified_s);
        website_fact_set(site, WEBSITE_FACT_FILE_SENT_S, age.sent_s);
    }
}

static void take_file(struct website_run *run,
                      const struct website_answer *answer)
{
    const struct assay_bytes bytes = assay_buffer_bytes(&answer->body);
    struct website *site = run->site;
    uint8_t hash[ASSAY_HASH_SIZE];

    system_aside_sweep(site->folder);
    run->err = system_aside_replace(site->folder, WEBSITE_FILE, bytes);
    if (run->err == ASSAY_OK) {
        assay_hash(bytes, hash);
        set_form(run, WEBSITE_IS_FILE);
        website_fact_set(site, WEBSITE_FACT_FILE_PRINT, website_print(hash));
        website_fact_set_text(site, WEBSITE_FACT_FILE_PRINT,
                              fmt_http_field(answer->head, "content-type"));
        site->file_print = 0;
        note_age(site, answer);
    }
}

static bool is_html(const struct website_answer *answer)
{
    struct assay_bytes body = assay_buffer_bytes(&answer->body);
    const struct store_url url = store_url_split(assay_bytes_of(answer->url));

    (void)store_url_skip(&body, "\xef\xbb\xbf");
    /* Scripts often send a spreadsheet as text/html. */
    return assay_ascii_has(assay_ascii_trim(body), 0, "<") ||
           (fmt_http_is_html(fmt_http_field(answer->head, "content-type")) &&
            (url.path.len + url.query.len == 0 ||
             assay_ascii_contains(body, "<html")));
}

enum website_outcome website_home_take(struct website_run *run,
                                       const struct website_list *home,
                                       const struct website_answer *answer)
{
    const struct store_url given =
        store_url_split(assay_bytes_of(run->site->url));

    if (!is_html(answer)) {
        if (!file_fits(run, answer->body.len)) {
            website_trouble_budget(run);
            return WEBSITE_UNASKED;
        }
        take_file(run, answer);
    } else if (home->request.is_sheet ||
               (run->form == WEBSITE_IS_FILE && given.path.len > 0)) {
        return website_trouble(run, WEBSITE_MALFORMED,
                               "%s gives a web page in place of the "
                               "spreadsheet. Publish the sheet, so that it can "
                               "be read without signing in.",
                               run->site->url);
    } else if (answer->body.len > WEBSITE_PAGE_SIZE_MAX) {
        return website_trouble(run, WEBSITE_TOO_LARGE,
                               "%s is larger than 8 MiB.", answer->url);
    } else {
        take_page(run, answer);
    }
    return WEBSITE_GOT;
}

void website_home_take_listing(struct website_run *run,
                               enum fmt_listing_kind kind,
                               const struct website_answer *answer)
{
    struct fmt_signposts signposts = {.is_article = false};

    if (kind != FMT_LISTING_FEED) {
        set_form(run, WEBSITE_IS_SITEMAP);
        return;
    }
    set_form(run, WEBSITE_IS_SITE);
    set_section(run, answer->url, true);
    website_fact_set(run->site, WEBSITE_FACT_HAS_OWN_FEED, 1);
    run->err = fmt_signposts_read(&signposts, answer->url, answer->head,
                                  assay_bytes_of(""));
    if (run->err == ASSAY_OK) {
        add_wordpress(run, answer->url, &signposts.wordpress);
        add_sitemaps(run, answer->url);
    }
    fmt_signposts_clear(&signposts);
}
