/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

#include "../assets.h"
#include "../html/messages.h"
#include "../pages/site_files.h"
#include "paths.h"
#include "present/readers/visit.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/desk/stale_causes.h"
#include "store/public/cover.h"
#include "store/teams/awaited.h"
#include "system/array.h"

#include <stdio.h>

#define PREVIEW "\"og:image\" "

static void add(struct web_links *links, const char *before,
                struct assay_bytes part, const char *after)
{
    struct assay_buffer *paths = &links->paths;
    const size_t from = paths->len;

    assay_buffer_add(paths, assay_bytes_of(before));
    assay_buffer_add(paths, part);
    assay_buffer_add(paths, assay_bytes_of(after));
    assay_buffer_add_byte(paths, 0);
    if (paths->has_failed ||
        !web_path_is_plain((const char *)paths->data + from)) {
        paths->len = from;
    }
}

/* A link to another site is not a plain path, so add drops it. */
static void follow(struct web_links *links, const char *page,
                   struct assay_bytes link)
{
    const char *home = links->room->url;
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
    add(links, folder,
        assay_ascii_slice(link, pos, assay_ascii_until(link, pos, "?#")), "");
}

/* The next quotation mark; the length if there is none. */
static size_t find_quote(struct assay_bytes html, size_t pos)
{
    const uint8_t *found =
        pos < html.len ? memchr(html.data + pos, '"', html.len - pos) : NULL;

    return found == NULL ? html.len : (size_t)(found - html.data);
}

/* The next =" after a position. */
static size_t find_attribute(struct assay_bytes html, size_t pos)
{
    do {
        pos = find_quote(html, pos + 1);
    } while (pos < html.len && html.data[pos - 1] != '=');
    return pos < html.len ? pos - 1 : html.len;
}

/* Our pages escape quotation marks in text, so each =" begins an attribute. */
static void follow_all(struct web_links *links, const char *page,
                       struct assay_bytes html)
{
    size_t pos = find_attribute(html, 0);

    while (pos < html.len) {
        size_t end = find_quote(html, pos + 2);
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
            follow(links, page, assay_ascii_slice(html, pos + 2, end));
        }
        pos = find_attribute(html, end);
    }
}

static void follow_sitemap(struct web_links *links, struct assay_bytes xml)
{
    for (size_t pos = assay_ascii_find(xml, 0, "<loc>"); pos < xml.len;
         pos = assay_ascii_find(xml, pos, "<loc>")) {
        pos += strlen("<loc>");
        follow(links, "/",
               assay_ascii_slice(xml, pos, assay_ascii_until(xml, pos, "<")));
    }
}

/* What scripts and other sites ask for, though no page may link to it. */
static void add_companions(struct web_links *links, const char *page)
{
    struct assay_bytes path = assay_bytes_of(page);
    struct assay_bytes id =
        assay_ascii_slice(path, assay_ascii_until(path, 1, "/"), path.len);

    if (assay_ascii_has(path, 0, "/claim/")) {
        add(links, "/card", id, "");
        if (links->room->url != NULL) {
            add(links, "/claim", id, WEB_OEMBED_FILE);
        }
        add(links, "/api/v1/claims", id, "chain.json");
        add(links, "/api/v1/claims", id, "proof");
    } else if (assay_ascii_has(path, 0, "/cited/")) {
        add(links, "/api/v1/cited", id, "verdicts.json");
    } else if (assay_ascii_has(path, 0, "/team/")) {
        add(links, "/api/v1/teams", id, "feed.json");
    }
}

void web_links_add_roots(struct web_links *links)
{
    struct web_language language;

    for (size_t i = 0; web_languages_at(links->room->languages, i, &language);
         i++) {
        add(links, "/assets/" WEB_MESSAGES_FOLDER, assay_bytes_of(language.tag),
            ".json");
        add(links, "/", assay_bytes_of(language.folder), WEB_MISSING_FILE);
    }
    for (const struct web_asset *asset = web_assets; asset->path != NULL;
         asset++) {
        if (!assay_ascii_has(assay_bytes_of(asset->path), 0, "desk/")) {
            add(links, "/assets/", assay_bytes_of(asset->path), "");
        }
    }
    add(links, "/", assay_bytes_of(""), "");
    add(links, "/", assay_bytes_of(""), WEB_ROBOTS_FILE);
    add(links, "/", assay_bytes_of(""), WEB_SITEMAP_FILE);
    /* A desk links its corrections from its own site, however few they are. */
    add(links, "/corrections/", assay_bytes_of(""), "");
}

static void add_claim(struct web_links *links, const struct assay_id *claim)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_CLAIM, claim->hash, text);
    add(links, "/claim/", assay_bytes_of(text), "/");
}

static enum assay_err add_kept_wordings(struct web_links *links,
                                        struct store_visibility *room,
                                        const struct assay_id *id)
{
    struct store_lineage wordings = {NULL, 0};
    const enum assay_err err =
        store_wordings_list(room->view, id, STORE_EVER_PUBLIC, &wordings);

    for (size_t i = 0; err == ASSAY_OK && i < wordings.count; i++) {
        struct store_row row;

        if (store_visibility_is_ok(
                room,
                store_view_by_id(room->view, &wordings.entries[i].id, &row)) &&
            row.record.payload.kind == ASSAY_KIND_CLAIM &&
            store_cover_find(room, &row.record, NULL) &&
            store_visibility_shows(room, &row.record)) {
            add_claim(links, &row.record.id);
        }
    }
    store_lineage_clear(&wordings);
    return err == ASSAY_OK ? room->err : assay_allow_not_found(err);
}

static enum assay_err add_kept_fallen(struct web_links *links,
                                      struct store_visibility *room)
{
    struct assay_buffer causes = {0};
    struct store_row row;
    const enum assay_err err =
        store_stale_causes(room->view, STORE_CAUSES_OF_CHANGES, 0, &causes);
    const uint64_t *lsns = system_array_items(&causes);

    for (size_t i = 0; err == ASSAY_OK && i < causes.len / sizeof(*lsns); i++) {
        if (store_visibility_is_ok(
                room, store_view_by_lsn(room->view, lsns[i], &row)) &&
            store_visibility_is_fallen_claim(room, &row.record) &&
            store_visibility_shows(room, &row.record)) {
            add_claim(links, &row.record.id);
        }
    }
    assay_buffer_clear(&causes);
    return err == ASSAY_OK ? room->err : err;
}

static enum assay_err add_kept_awaited(struct web_links *links,
                                       struct store_visibility *room)
{
    struct assay_buffer awaited = {0};
    enum assay_err err = store_awaited_list(room->view, &awaited);
    const struct assay_id *ids = system_array_items(&awaited);

    for (size_t i = 0; err == ASSAY_OK && i < awaited.len / sizeof(*ids); i++) {
        err = add_kept_wordings(links, room, &ids[i]);
    }
    assay_buffer_clear(&awaited);
    return err;
}

enum assay_err web_links_add_wordless(struct web_links *links)
{
    struct store_takedown takedown = {0};
    struct present_visit visit = {0};
    enum assay_err err = present_visit_begin(&visit, links->room, STORE_NOW);

    while (err == ASSAY_OK &&
           (err = store_takedown_next(visit.visibility->view, NULL,
                                      &takedown)) == ASSAY_OK) {
        struct store_fence fence = store_fence_begin(visit.view);

        err = assay_allow_not_found(store_fence_end(
            &fence, add_kept_wordings(links, visit.visibility, &takedown.on)));
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = add_kept_fallen(links, visit.visibility);
    }
    if (err == ASSAY_OK) {
        err = add_kept_awaited(links, visit.visibility);
    }
    present_visit_end(&visit);
    return assay_allow_not_found(err);
}

void web_links_add(struct web_links *links, const char *path,
                   const struct web_response *response)
{
    const struct assay_bytes body = assay_buffer_bytes(&response->body);

    if (strstr(response->media_type, "text/html") != NULL) {
        follow_all(links, path, body);
        add_companions(links, path);
    } else if (strcmp(response->media_type, "application/xml") == 0) {
        follow_sitemap(links, body);
    }
}
