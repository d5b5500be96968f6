/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chromium.h - a headless Chromium as a child process, with an empty profile
 * and without a way to the network: only a tab that is given a proxy has one.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_CHROMIUM_H
#define ASSAY_WORKFLOW_CAPTURE_CHROMIUM_H

#include "cli/command.h"

#include <limits.h>
#include <sys/types.h>

struct capture_chromium {
    pid_t pid;    /* Also its process group; 0: not running. */
    int fd;       /* Speaks the DevTools protocol (devtools.h). */
    char *folder; /* All that it writes. */
};

/* Finds $ASSAY_CHROMIUM, else one of the usual names in $PATH. Reports why it
 * returns false. */
bool capture_chromium_find(char path_out[PATH_MAX]);

/* chromium is zeros before; close it in any case. Reports why it returns false.
 */
bool capture_chromium_open(const char *path, struct capture_chromium *chromium);

/* Reports that it has ended too early, with the error that it printed. */
void capture_chromium_report(const struct capture_chromium *chromium);

/* Ends all its processes and removes its folder. */
void capture_chromium_close(struct capture_chromium *chromium);

#endif
