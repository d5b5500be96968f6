/* SPDX-License-Identifier: Apache-2.0 */
/*
 * library.h - shared libraries that are loaded when they are needed. Linking
 * them would slow the start of every command.
 *
 * cmake/AssayPackage.cmake must name the package of each such library.
 */
#ifndef ASSAY_SYSTEM_LIBRARY_H
#define ASSAY_SYSTEM_LIBRARY_H

#include <stdbool.h>
#include <stddef.h>

/* For a list of functions, as an X macro: the members of a struct that points
 * to them, and their names. */
#define SYSTEM_LIBRARY_MEMBER(name) __typeof__(name) *(name);
#define SYSTEM_LIBRARY_NAME(name) #name,

/* Loads a library for the rest of the process, and fills a struct with the
 * functions in names, which ends with NULL. file is static. */
bool system_library_load(const char *file, const char *const *names,
                         void *functions_out);

/* After ASSAY_E_LIBRARY: the file that this thread could not load. */
const char *system_library_missing(void);

#endif
