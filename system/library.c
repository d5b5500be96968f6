/* SPDX-License-Identifier: Apache-2.0 */
#include "library.h"

#include "assay_features.h"

#include <dlfcn.h>
#include <string.h>

/* Distributions differ in the names of some files. */
#define FILES_MAX 3

struct words {
    const char *package;
    const char *phrase;
};

/* clang-format off */
#define TO_INSTALL(package) \
    {package, "the package " package " is missing; install it"}
#define TO_BUILD(package) \
    {package, "this build lacks the package " package \
              "; install it and build Assay again"}
#define OPTIONAL(name, package, ...) \
    [SYSTEM_LIBRARY_##name] = {.to_install = TO_INSTALL(package), \
                               .to_build = TO_BUILD(ASSAY_DEV_##name), \
                               .files = {__VA_ARGS__}, \
                               .is_left_out = !ASSAY_HAS_##name}
#define OTHER(name, package, file) \
    [SYSTEM_LIBRARY_##name] = {.to_install = TO_INSTALL(package), \
                               .files = {file}}
/* clang-format on */

static const struct {
    struct words to_install;
    struct words to_build;
    const char *files[FILES_MAX + 1];
    bool is_left_out;
} libraries[SYSTEM_LIBRARY_COUNT] = {
    [SYSTEM_LIBRARY_NONE] = {.to_install = {.package = ""}},
    OPTIONAL(BROTLI, "libbrotli1", "libbrotlidec.so.1"),
    OPTIONAL(CURL, "libcurl4", "libcurl.so.4"),
    OPTIONAL(EXPAT, "libexpat1", "libexpat.so.1"),
    OPTIONAL(GD, "libgd3", "libgd.so.3"),
    OPTIONAL(HEIF, "libheif1", "libheif.so.1"),
    OPTIONAL(ICU, "libicu" ASSAY_ICU_ABI, "libicui18n.so." ASSAY_ICU_ABI),
    OPTIONAL(PANGO, "libpangocairo-1.0-0", "libpangocairo-1.0.so.0"),
    OPTIONAL(SECCOMP, "libseccomp2", "libseccomp.so.2"),
    OPTIONAL(SQLITE, "libsqlite3-0", "libsqlite3.so.0"),
    OPTIONAL(STEMMER, "libstemmer0d", "libstemmer.so.0d", "libstemmer.so.0",
             "libstemmer.so.2"),
    OPTIONAL(XLSXWRITER, "libxlsxwriter" ASSAY_XLSXWRITER_ABI,
             "libxlsxwriter.so." ASSAY_XLSXWRITER_ABI),
    OPTIONAL(ZIP, "libzip5 or libzip4", "libzip.so.5", "libzip.so.4"),
    OPTIONAL(ZLIB, "zlib1g", "libz.so.1"),
    OPTIONAL(ZSTD, "libzstd1", "libzstd.so.1"),
    OTHER(CRYPTO, "libssl3", "libcrypto.so.3"),
    OTHER(AV1, "libheif-plugin-dav1d", NULL),
    OTHER(FFMPEG, "ffmpeg", NULL),
    OTHER(FONTS, "fonts-noto-core", NULL),
    OTHER(HEVC, "libheif-plugin-libde265", NULL),
    OTHER(NEWER_HEIF, "libheif1 (1.18 or later)", NULL),
};

static _Thread_local enum system_library missing;

static bool load_file(const char *file, const char *const *names,
                      void *functions_out)
{
    void *library = dlopen(file, RTLD_NOW | RTLD_LOCAL);

    if (library == NULL) {
        return false;
    }
    for (size_t index = 0; names[index] != NULL; index++) {
        void *function = dlsym(library, names[index]);

        if (function == NULL) {
            return false;
        }
        /* POSIX gives pointers to functions and to data the same form. */
        memcpy((char *)functions_out + index * sizeof(function), &function,
               sizeof(function));
    }
    return true;
}

static struct words words_of_missing(void)
{
    return libraries[missing].is_left_out ? libraries[missing].to_build
                                          : libraries[missing].to_install;
}

void system_library_preload(enum system_library library)
{
    void *none = NULL;

    (void)system_library_load(library, (const char *[]){NULL}, &none);
}

bool system_library_load(enum system_library library, const char *const *names,
                         void *functions_out)
{
    for (const char *const *file = libraries[library].files; *file != NULL;
         file++) {
        if (load_file(*file, names, functions_out)) {
            return true;
        }
    }
    missing = library;
    return false;
}

enum assay_err system_library_fail(enum system_library library)
{
    missing = library;
    return ASSAY_E_LIBRARY;
}

enum system_library system_library_missing(void)
{
    return missing;
}

const char *system_library_package(void)
{
    return words_of_missing().package;
}

const char *system_library_phrase(enum assay_err err)
{
    return err == ASSAY_E_LIBRARY && missing != SYSTEM_LIBRARY_NONE
               ? words_of_missing().phrase
               : assay_err_phrase(err);
}
