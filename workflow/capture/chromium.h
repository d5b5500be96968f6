/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chromium.h - a headless Chromium as a child process, with an empty profile
 * and without a way to the network: only a tab that is given a proxy has one.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_CHROMIUM_H
#define ASSAY_WORKFLOW_CAPTURE_CHROMIUM_H

#include "job.h"

#include <limits.h>
#include <sys/types.h>

struct capture_chromium {
    pid_t pid;    /* Also its process group; 0: not running. */
    int fd;       /* Speaks the DevTools protocol (devtools.h). */
    char *folder; /* All that it writes. */
};

/* Finds $ASSAY_CHROMIUM, else one of the usual names in $PATH. */
enum capture_reason capture_chromium_find(struct capture_job *job,
                                          char path_out[PATH_MAX]);

/* chromium is zeros before; close it in any case. After false, it has no
 * folder, or else errno says why. */
bool capture_chromium_open(const char *path, struct capture_chromium *chromium);

/* Fails a job because Chromium has ended, with the error that it printed. */
enum capture_reason
capture_chromium_ended(struct capture_job *job,
                       const struct capture_chromium *chromium);

/* Ends all its processes and removes its folder. */
void capture_chromium_close(const struct capture_job *job,
                            struct capture_chromium *chromium);

#endif
