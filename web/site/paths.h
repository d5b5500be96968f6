/* SPDX-License-Identifier: Apache-2.0 */
/*
 * paths.h - the paths of a site, each once, with what is known of their
 * answers.
 */
#ifndef ASSAY_WEB_SITE_PATHS_H
#define ASSAY_WEB_SITE_PATHS_H

#include "protocol/buffer.h"
#include "system/arena.h"

/* Longer than any path of the room. */
#define WEB_PATH_SIZE 256

struct web_numbers {
    const uint32_t *list;
    uint32_t count;
};

struct web_path {
    const char *text;          /* A page ends in a slash. */
    uint32_t number;           /* From 0, in the order in which they came. */
    uint32_t hash;             /* Of the text. */
    struct web_numbers inputs; /* As in store/inputs.h. */
    struct web_numbers links;  /* To other paths. */
    uint64_t stamp;            /* Of its file, for the target. */
    bool is_current;           /* Else it must be answered again. */
    bool is_unchecked;         /* It must be, too, but that can wait. */
    bool is_file;              /* Its answer belongs in the site. */
    bool is_listed;            /* The target has its file. */
    bool is_written;           /* By this run. */
    bool is_root;              /* Needs no link, so none is kept. */
    bool is_reached;           /* By the last crawl. */
    bool is_taken;             /* By one of its threads. */
};

struct web_paths {
    struct system_arena arena;
    uint32_t
        *slots; /* A hash table of numbers from 1; made when first needed. */
    size_t slot_count;
    struct assay_buffer list; /* Of pointers. */
};

void web_paths_init(struct web_paths *paths);

/* Whether a path begins with a slash and can name only a file below a folder:
 * letters, digits and "-._/", and no part that is empty or begins with a dot.
 */
bool web_path_is_plain(const char *path);

/* Whether it is the address of a recording, which names its bytes. */
bool web_path_is_saved_file(const char *path);

/* After the first web_paths_add: finds a path, or gives NULL. */
struct web_path *web_paths_find(const struct web_paths *paths,
                                const char *text);

/* Finds a path, or adds it. NULL without memory. */
struct web_path *web_paths_add(struct web_paths *paths, const char *text);

/* Before the first web_paths_add: adds a path that an earlier set had, and
 * borrows its text. NULL without memory. */
struct web_path *web_paths_append(struct web_paths *paths, const char *text,
                                  uint32_t hash);

size_t web_paths_count(const struct web_paths *paths);
struct web_path *web_paths_at(const struct web_paths *paths, size_t number);

/* Copies an array of uint32_t, for as long as the paths live. False without
 * memory. */
bool web_paths_keep(struct web_paths *paths, const struct assay_buffer *array,
                    struct web_numbers *numbers_out);

/* Leaves an empty set. */
void web_paths_clear(struct web_paths *paths);

#endif
