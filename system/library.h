/* SPDX-License-Identifier: Apache-2.0 */
/*
 * library.h - shared libraries that are loaded when they are needed. Linking
 * them would slow the start of every command.
 *
 * A build may leave libraries out (cmake/AssayFeatures.cmake). Such a library
 * fails like one that is not installed; only the advice differs.
 * cmake/AssayPackage.cmake must name the package of each such library.
 */
#ifndef ASSAY_SYSTEM_LIBRARY_H
#define ASSAY_SYSTEM_LIBRARY_H

#include "protocol/err.h"

#include <stdbool.h>
#include <stddef.h>

/* For a list of functions, as an X macro: the members of a struct that points
 * to them, and their names. */
#define SYSTEM_LIBRARY_MEMBER(name) __typeof__(name) *(name);
#define SYSTEM_LIBRARY_NAME(name) #name,

enum system_library {
    SYSTEM_LIBRARY_NONE,
    SYSTEM_LIBRARY_BROTLI,
    SYSTEM_LIBRARY_CRYPTO,
    SYSTEM_LIBRARY_CURL,
    SYSTEM_LIBRARY_EXPAT,
    SYSTEM_LIBRARY_GD,
    SYSTEM_LIBRARY_HEIF,
    SYSTEM_LIBRARY_ICU,
    SYSTEM_LIBRARY_PANGO,
    SYSTEM_LIBRARY_SECCOMP,
    SYSTEM_LIBRARY_SQLITE,
    SYSTEM_LIBRARY_STEMMER,
    SYSTEM_LIBRARY_XLSXWRITER,
    SYSTEM_LIBRARY_ZIP,
    SYSTEM_LIBRARY_ZLIB,
    SYSTEM_LIBRARY_ZSTD,
    /* These can be missing too, but are not loaded here. */
    SYSTEM_LIBRARY_AV1,
    SYSTEM_LIBRARY_FFMPEG,
    SYSTEM_LIBRARY_FONTS,
    SYSTEM_LIBRARY_HEVC,
    SYSTEM_LIBRARY_NEWER_HEIF,
    SYSTEM_LIBRARY_COUNT
};

/* Loads a library for the rest of the process, and fills a struct with the
 * functions in names, which ends with NULL. False notes it as missing. */
bool system_library_load(enum system_library library, const char *const *names,
                         void *functions_out);

/* Before a process enters the sandbox, where it finds only the system's
 * libraries. */
void system_library_preload(enum system_library library);

/* Notes a library as missing, and returns ASSAY_E_LIBRARY. */
enum assay_err system_library_fail(enum system_library library);

/* The library that this thread last noted, and its Debian package; static. */
enum system_library system_library_missing(void);
const char *system_library_package(void);

/* Like assay_err_phrase, but for ASSAY_E_LIBRARY it names that package and what
 * to do. Call it on the thread that failed. */
const char *system_library_phrase(enum assay_err err);

#endif
