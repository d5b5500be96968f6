/* SPDX-License-Identifier: Apache-2.0 */
/*
 * program.h - finds programs.
 */
#ifndef ASSAY_SYSTEM_PROGRAM_H
#define ASSAY_SYSTEM_PROGRAM_H

#include <limits.h>
#include <stdbool.h>

/* This path leads to the running program even after an upgrade. */
#define SYSTEM_PROGRAM_SELF "/proc/self/exe"

/* Finds a program as a shell does. The path is absolute, but links stay: a
 * program may go by the name under which it is started. */
bool system_program_find(const char *name, char path_out[PATH_MAX]);

/* The program beside the running one if there is one, else only its name. */
const char *system_program_beside(const char *name, char path[PATH_MAX]);

/* The assay that a node runs: $ASSAY_PROGRAM, else the one beside it. */
const char *system_program_assay(char path[PATH_MAX]);

/* Replaces this process by a program. Returns only if that fails. */
void system_program_exec(const char *path, const char *const *argv);

#endif
