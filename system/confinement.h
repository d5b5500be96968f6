/* SPDX-License-Identifier: Apache-2.0 */
/*
 * confinement.h - takes from a server what it doesn't need: other people's
 * files, new privileges, starting programs, and the kernel's rarer calls. It
 * keeps the network. Start a launcher first (launcher.h).
 */
#ifndef ASSAY_SYSTEM_CONFINEMENT_H
#define ASSAY_SYSTEM_CONFINEMENT_H

#include "protocol/err.h"

#include <stdbool.h>

/* If it is a link, a confined process can read where it leads at the start. */
#define SYSTEM_RESOLVER_FILE "/etc/resolv.conf"

enum system_access {
    SYSTEM_ACCESS_READ,
    SYSTEM_ACCESS_SOCKETS, /* To make and remove them, in the path's folder. */
    SYSTEM_ACCESS_ALL
};

/* A file, or a folder with all that is below it. */
struct system_confinement_path {
    const char *path; /* Ignored if it is NULL, or doesn't exist. */
    enum system_access access;
};

/* What holds; NULL, or else why it doesn't. */
struct system_confinement {
    const char *why_not_files;
    const char *why_not_calls;
};

/* What this system allows. */
struct system_confinement system_confinement_probe(void);

/* Confines this process, which has one thread, as far as the probe's result
 * allows, and corrects that. Besides the paths, the process may read the
 * system's libraries, shared data and settings. If confinement would lock it
 * out of these, or of a path with SYSTEM_ACCESS_ALL, it keeps all files. */
void system_confinement_enter(const struct system_confinement_path *paths,
                              size_t count,
                              struct system_confinement *confinement);

#endif
