/* SPDX-License-Identifier: Apache-2.0 */
/*
 * output_file.h - a file that a command was told to write: there whole, or as
 * it was before.
 *
 * It is written aside and put in place at the end. Where the path leads to a
 * device or a pipe, that is written to. A symbolic link stays, and its target
 * is replaced.
 */
#ifndef ASSAY_CLI_OUTPUT_FILE_H
#define ASSAY_CLI_OUTPUT_FILE_H

#include <limits.h>

#include "command.h"
#include "protocol/err.h"
#include "system/aside.h"
#include "system/files.h"

struct cli_output_file {
    int fd;           /* Write here. */
    const char *path; /* Borrowed, as name is, its last part. */
    const char *name;
    int folder; /* -1 where it is written directly. */
    struct system_aside aside;
    bool is_new;
    char target[PATH_MAX]; /* Of a symbolic link. */
};

/* Opens it. What is wrong was said where the answer is not CLI_DONE, and there
 * is nothing to finish then. */
enum cli_exit cli_output_file_open(struct cli_output_file *file,
                                   const char *path);

/* A file is for its owner alone, since most may hold drafts. This gives one
 * that is meant for the public the mode that the umask leaves. */
void cli_output_file_make_public(const struct cli_output_file *file);

/* Puts it in place, or drops it where writing has failed with err, and says
 * what is wrong. ASSAY_E_STOPPED is only answered: the caller knows what to
 * say. */
enum cli_exit cli_output_file_finish(struct cli_output_file *file,
                                     enum assay_err err);

#endif
