/* SPDX-License-Identifier: Apache-2.0 */
#include "unlisted.h"

#include "protocol/reading/ascii.h"
#include "system/listing.h"
#include "system/tree.h"
#include "target.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

/* An id after its type; no owner's file has such a name by chance. */
#define ID "1????????????????????????????????????????????????????*"

/* The first claim of a list comes well within this. */
#define HEAD_SIZE 16384

static const char *const tops[] = {"api",    "card",        "claim",
                                   "team",   "list",        "checks",
                                   "differ", "corrections", "open"};

/* Below the site's folder, or a language's. */
static const char *const patterns[] = {
    "api/v1/*" ID,
    "card/claim" ID "/" WEB_INDEX_NAME,
    "claim/claim" ID "/" WEB_INDEX_NAME,
    "claim/claim" ID "/oembed.json",
    "claim/claim" ID "/preview-*",
    "claim/claim" ID "/evidence/*",
    "team/team" ID "/" WEB_INDEX_NAME,
    "team/team" ID "/feed.atom",
    "team/team" ID "/corrections/feed.atom",
};

struct search {
    struct web_paths *paths;
    const char *language; /* Its folder; NULL at the top. */
    bool has_found;
};

static bool has_our_name(const char *path)
{
    for (size_t i = 0; i < sizeof(patterns) / sizeof(*patterns); i++) {
        if (fnmatch(patterns[i], path, 0) == 0) {
            return true;
        }
    }
    return false;
}

/* A page of a list has no id in its address, but the room's style sheet and
 * links to claims. */
static bool is_list(const struct system_tree_entry *entry)
{
    uint8_t head[HEAD_SIZE];
    struct assay_bytes text = {head, 0};
    struct stat status;
    int fd = -1;
    const bool is_read =
        strcmp(entry->name, WEB_INDEX_NAME) == 0 &&
        system_files_open(entry->folder, entry->name, &fd, &status) ==
            ASSAY_OK &&
        system_files_read(fd, head, sizeof(head), &text.len) == ASSAY_OK;

    system_files_close(fd);
    return is_read && assay_ascii_contains(text, "assets/room.css") &&
           assay_ascii_contains(text, "claim/claim1");
}

static enum assay_err note_file(void *context,
                                const struct system_tree_entry *entry)
{
    struct search *search = context;
    const size_t count = web_paths_count(search->paths);
    struct web_path *path = NULL;
    char whole[PATH_MAX];
    const char *name = entry->path;

    if (!S_ISREG(entry->status.st_mode) ||
        !(has_our_name(name) || is_list(entry))) {
        return ASSAY_OK;
    }
    if (search->language != NULL) {
        (void)snprintf(whole, sizeof(whole), "%s/%s", search->language, name);
        name = whole;
    }
    const enum assay_err err =
        web_target_list(search->paths, assay_bytes_of(name), &path);

    search->has_found |= web_paths_count(search->paths) > count;
    return err;
}

static enum assay_err search_tops(struct search *search, int folder)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < sizeof(tops) / sizeof(*tops);
         i++) {
        err = system_tree_walk(folder, tops[i], note_file, search);
    }
    return err;
}

/* A whole site, or a copy of one, has its own assets. */
static bool is_language(int folder)
{
    struct stat status;

    return fstatat(folder, "corrections/" WEB_INDEX_NAME, &status, 0) == 0 &&
           fstatat(folder, "assets", &status, 0) != 0;
}

enum assay_err web_unlisted_find(int folder, struct web_paths *paths,
                                 bool *has_found)
{
    struct search search = {.paths = paths};
    const enum assay_err err = search_tops(&search, folder);

    if (err != ASSAY_OK) {
        return err;
    }
    struct system_listing list = system_listing_open(folder, ".");

    while (system_listing_next(&list)) {
        int below = -1;

        if (system_files_folder(folder, list.name, false, &below) == ASSAY_OK &&
            is_language(below)) {
            search.language = list.name;
            list.err = search_tops(&search, below);
        }
        system_files_close(below);
    }
    *has_found |= search.has_found;
    return system_listing_close(&list);
}
