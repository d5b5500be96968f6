/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inputs.h - reads what an import is given into its table: files, folders, or
 * what is new at a web address. Whatever fails is reported, but for what the
 * table notes itself.
 */
#ifndef ASSAY_CLI_ARCHIVES_INPUTS_H
#define ASSAY_CLI_ARCHIVES_INPUTS_H

#include "../context.h"
#include "map_file.h"
#include "workflow/import/job.h"
#include "workflow/website/website.h"

/* Begin with the job, and perhaps a charset. */
struct cli_inputs {
    struct import_job *job;
    const struct assay_charset *charset;
    /* Where a file needs an encoding that the map lacks, a person at the
     * terminal is asked if answers is set. The app asks for itself. */
    struct cli_map_file *answers;
    bool is_for_app;
    bool lacks_encoding; /* Only for the app. */
    const char *sample;  /* A line of such a file, as it is read; or NULL. */
    const char *name;    /* For messages. */
    bool are_several;
    size_t ignored_count;     /* Files of other kinds in a folder. */
    struct website *site;     /* Owned; or NULL. */
    struct assay_buffer list; /* The job's inputs. */
    struct assay_buffer absences;
};

/* Adds a file, which is known again by its identity; by its header if that is
 * NULL. Unless are_several is set, it is the only one. */
void cli_inputs_add(struct cli_inputs *inputs, const char *name,
                    struct assay_bytes bytes, const char *identity);

/* Adds an open file; its path may be "-". */
enum cli_exit cli_inputs_add_fd(struct cli_inputs *inputs, const char *path,
                                int fd);

/* Adds one of several files, or the files in a folder and below it. */
enum cli_exit cli_inputs_add_path(struct cli_inputs *inputs, const char *path);

/* Adds the site's file, or its pending articles and its absences. */
enum cli_exit cli_inputs_add_site(struct cli_inputs *inputs);

/* Tells the site which articles need no more looking at: those that the ledger
 * has, that a person left out, and whose status has its bit in done. */
void cli_inputs_settle(struct cli_inputs *inputs, unsigned done);

/* Whether a file of the table is a page that may have removed words. */
bool cli_inputs_hide_page(struct import_job *job, size_t file);

/* Have no view or batch open. */
void cli_inputs_clear(struct cli_inputs *inputs);

#endif
