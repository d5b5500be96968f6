/* SPDX-License-Identifier: Apache-2.0 */
#include "crawl.h"

#include "../assets.h"
#include "../html/messages.h"
#include "../pages/site_files.h"
#include "answer.h"
#include "paths.h"
#include "protocol/reading/ascii.h"

#include <stdio.h>

#define PREVIEW "\"og:image\" "

struct crawl {
    const struct web_room *room;
    struct web_paths paths;
    enum assay_err err;
};

static void add(struct crawl *crawl, const char *before,
                struct assay_bytes part, const char *after)
{
    char path[WEB_PATH_SIZE];
    int len = snprintf(path, sizeof(path), "%s%.*s%s", before, (int)part.len,
                       (const char *)part.data, after);

    if (crawl->err == ASSAY_OK && len < WEB_PATH_SIZE &&
        web_path_is_plain(path)) {
        crawl->err = web_paths_add(&crawl->paths, path);
    }
}

/* A link to another site is not a plain path, so add drops it. */
static void follow(struct crawl *crawl, const char *page,
                   struct assay_bytes link)
{
    const char *home = crawl->room->url;
    char folder[WEB_PATH_SIZE];
    size_t pos = assay_ascii_has(link, 0, "./") ? 2 : 0;

    if (home != NULL &&
        assay_bytes_equal(assay_ascii_slice(link, 0, strlen(home)),
                          assay_bytes_of(home))) {
        page = "/";
        pos = strlen(home);
    }
    (void)snprintf(folder, sizeof(folder), "%s", page);
    strrchr(folder, '/')[1] = '\0';
    for (; folder[1] != '\0' && assay_ascii_has(link, pos, "../"); pos += 3) {
        strrchr(folder, '/')[0] = '\0';
        strrchr(folder, '/')[1] = '\0';
    }
    add(crawl, folder,
        assay_ascii_slice(link, pos, assay_ascii_until(link, pos, "?#")), "");
}

/* Our pages escape quotation marks in text, so each =" begins an attribute. */
static void follow_all(struct crawl *crawl, const char *page,
                       struct assay_bytes html)
{
    size_t pos = assay_ascii_find(html, 0, "=\"");

    while (pos < html.len) {
        size_t end = assay_ascii_until(html, pos + 2, "\"");
        size_t name = pos;

        while (name > 0 && !assay_ascii_is_space(html.data[name - 1])) {
            name--;
        }
        if (assay_ascii_has(html, name, "href=") ||
            assay_ascii_has(html, name, "src=") ||
            assay_ascii_has(html, name, "poster=") ||
            assay_ascii_has(html, name, "action=") ||
            (name >= strlen(PREVIEW) &&
             assay_ascii_has(html, name - strlen(PREVIEW), PREVIEW))) {
            follow(crawl, page, assay_ascii_slice(html, pos + 2, end));
        }
        pos = assay_ascii_find(html, end, "=\"");
    }
}

static void follow_sitemap(struct crawl *crawl, struct assay_bytes xml)
{
    for (size_t pos = assay_ascii_find(xml, 0, "<loc>"); pos < xml.len;
         pos = assay_ascii_find(xml, pos, "<loc>")) {
        pos += strlen("<loc>");
        follow(crawl, "/",
               assay_ascii_slice(xml, pos, assay_ascii_until(xml, pos, "<")));
    }
}

/* What scripts and other sites ask for, though no page may link to it. */
static void add_companions(struct crawl *crawl, const char *page)
{
    struct assay_bytes path = assay_bytes_of(page);
    struct assay_bytes id =
        assay_ascii_slice(path, assay_ascii_until(path, 1, "/"), path.len);

    if (assay_ascii_has(path, 0, "/claim/")) {
        add(crawl, "/card", id, "");
        add(crawl, "/api/v1/claims", id, "chain.json");
        add(crawl, "/api/v1/claims", id, "proof");
    } else if (assay_ascii_has(path, 0, "/team/")) {
        add(crawl, "/api/v1/teams", id, "feed.json");
    }
}

static void add_roots(struct crawl *crawl)
{
    struct web_language language;

    for (size_t i = 0; web_languages_at(crawl->room->languages, i, &language);
         i++) {
        add(crawl, "/assets/" WEB_MESSAGES_FOLDER, assay_bytes_of(language.tag),
            ".json");
        add(crawl, "/", assay_bytes_of(language.folder), WEB_MISSING_FILE);
    }
    for (const struct web_asset *asset = web_assets; asset->path != NULL;
         asset++) {
        if (!assay_ascii_has(assay_bytes_of(asset->path), 0, "desk/")) {
            add(crawl, "/assets/", assay_bytes_of(asset->path), "");
        }
    }
    add(crawl, "/", assay_bytes_of(""), "");
    add(crawl, "/", assay_bytes_of(""), WEB_ROBOTS_FILE);
    add(crawl, "/", assay_bytes_of(""), WEB_SITEMAP_FILE);
    /* A desk links its corrections from its own site, however few they are. */
    add(crawl, "/corrections/", assay_bytes_of(""), "");
}

/* A plain web server would not keep a saved page from running. */
static bool is_file(const char *path, const struct web_response *response)
{
    return response->status == 200 && response->exposure != WEB_PRIVATE &&
           strcmp(strrchr(path, '/'), "/bytes") != 0;
}

enum assay_err web_crawl(const struct web_room *room, uint64_t now_s,
                         web_crawl_fn take, void *context)
{
    struct crawl crawl = {.room = room};
    struct web_request request = {.method = "GET", .now_s = now_s};
    const struct web_path *cursor = NULL;

    add_roots(&crawl);
    while (crawl.err == ASSAY_OK &&
           (request.path = web_paths_next(&crawl.paths, &cursor)) != NULL) {
        struct web_response response = {0};

        web_answer(room, &request, &response);
        struct assay_bytes body = assay_buffer_bytes(&response.body);
        if (response.status >= 500) {
            crawl.err = ASSAY_E_IO;
        } else if (is_file(request.path, &response)) {
            crawl.err = take(context, request.path, &response);
            if (strstr(response.media_type, "text/html") != NULL) {
                follow_all(&crawl, request.path, body);
                add_companions(&crawl, request.path);
            } else if (strcmp(response.media_type, "application/xml") == 0) {
                follow_sitemap(&crawl, body);
            }
        }
        web_response_clear(&response);
    }
    web_paths_clear(&crawl.paths);
    return crawl.err;
}
