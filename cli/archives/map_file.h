/* SPDX-License-Identifier: Apache-2.0 */
/*
 * map_file.h - the file of --map, and the options that say the same as its
 * lines. The file only grows, so a person's edits and comments stay. Whatever
 * fails is reported.
 */
#ifndef ASSAY_CLI_ARCHIVES_MAP_FILE_H
#define ASSAY_CLI_ARCHIVES_MAP_FILE_H

#include "../command.h"
#include "workflow/import/rating_words.h"

/* Begin with zeros; the caller clears text. */
struct cli_map_file {
    const char *path; /* NULL: the map is not kept. */
    struct assay_buffer text;
    size_t saved_len;
};

enum cli_exit cli_map_file_load(struct cli_map_file *file,
                                const struct cli_args *args,
                                struct fmt_map *map);

/* Adds the line "KIND NAME = VALUE", and follows it. */
void cli_map_file_add(struct cli_map_file *file, const char *kind,
                      struct assay_bytes name, struct assay_bytes value,
                      struct fmt_map *map);

/* Adds the columns, words and questions that the map doesn't have yet. */
enum cli_exit cli_map_file_save(struct cli_map_file *file,
                                struct import_job *job,
                                const struct import_tally *tally);

/* Writes it as it is, if it has grown. */
enum cli_exit cli_map_file_write(struct cli_map_file *file);

#endif
