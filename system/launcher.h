/* SPDX-License-Identifier: Apache-2.0 */
/*
 * launcher.h - does for a confined process the few things that it can no longer
 * do itself.
 *
 * Children inherit confinement, and it can't be widened later. So a server
 * first forks a launcher, before it has read any secret, and then confines
 * itself. Over a socket, it asks the launcher to start a child, to open a file
 * of its configuration, or to write one file. The launcher takes the server for
 * a stranger: it checks each request against rules that were fixed at the fork,
 * and never reads a child's output.
 *
 * A child is made the server's own (CLONE_PARENT), so process.h waits for it
 * and stops it like any other. The launcher ends when the server does.
 */
#ifndef ASSAY_SYSTEM_LAUNCHER_H
#define ASSAY_SYSTEM_LAUNCHER_H

#include "process.h"

/* The functions run in the launcher. */
struct system_launcher_rules {
    bool (*may_run_assay)(void *context, const char *const *argv);
    bool (*may_read)(void *context, const char *path);
    void *context;
    const char *const *helpers; /* Names for this program; ends with NULL. */
    const char *writable;       /* A file's path, or NULL. */
};

/* Call it once, before there are threads. system_process_start uses the
 * launcher from then on. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err
system_launcher_start(const struct system_launcher_rules *rules);

/* Ends the launcher, if there is one, and waits for it. */
void system_launcher_stop(void);

/* The rest works on any thread, and without a launcher, too. */

/* Whether somebody has killed the launcher. */
bool system_launcher_is_lost(void);

/* Opens a file or folder for reading. Returns -1, with errno, on failure. */
int system_launcher_open(const char *path);

/* Replaces a file by one with a short text. The errors of system_files_err. */
ASSAY_MUST_CHECK enum assay_err system_launcher_write(const char *path,
                                                      const char *text);

#endif
