/* SPDX-License-Identifier: Apache-2.0 */
#include "temporary.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Twice the depth of a browser's profile. */
#define DEPTH_MAX 16

/* The folders that are being emptied, the innermost last. */
struct removal {
    DIR *open[DEPTH_MAX];
    char names[DEPTH_MAX][NAME_MAX + 1];
    size_t depth;
};

/* Goes into a folder below the innermost one, or below the working folder. */
static bool enter(struct removal *removal, const char *path)
{
    int at = removal->depth == 0 ? AT_FDCWD
                                 : dirfd(removal->open[removal->depth - 1]);
    DIR *dir = NULL;
    int fd;

    if (removal->depth == DEPTH_MAX) {
        return false;
    }
    fd = openat(at, path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd >= 0) {
        dir = fdopendir(fd);
        if (dir == NULL) {
            (void)close(fd);
        }
    }
    if (dir == NULL) {
        return false;
    }
    if (removal->depth > 0) {
        (void)snprintf(removal->names[removal->depth], NAME_MAX + 1, "%s",
                       path);
    }
    removal->open[removal->depth++] = dir;
    return true;
}

/* Leaves the innermost folder, and removes it but for the outermost. */
static bool leave(struct removal *removal)
{
    removal->depth--;
    (void)closedir(removal->open[removal->depth]);
    return removal->depth == 0 ||
           unlinkat(dirfd(removal->open[removal->depth - 1]),
                    removal->names[removal->depth], AT_REMOVEDIR) == 0;
}

/* Removes one entry; a folder is entered instead. */
static bool remove_entry(struct removal *removal, const char *name)
{
    int at = dirfd(removal->open[removal->depth - 1]);
    struct stat about;

    if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0) {
        return true;
    }
    if (fstatat(at, name, &about, AT_SYMLINK_NOFOLLOW) != 0) {
        return false;
    }
    return S_ISDIR(about.st_mode) ? enter(removal, name)
                                  : unlinkat(at, name, 0) == 0;
}

/* A name for mkdtemp or mkstemp. */
static char *template_of(const char *purpose)
{
    const char *parent = getenv("TMPDIR");

    if (parent == NULL || parent[0] == '\0') {
        parent = "/tmp";
    }
    size_t size = strlen(parent) + strlen(purpose) + sizeof("/assay-.XXXXXX");
    char *path = malloc(size);
    if (path != NULL) {
        (void)snprintf(path, size, "%s/assay-%s.XXXXXX", parent, purpose);
    }
    return path;
}

enum assay_err system_temporary_folder(const char *purpose, char **path_out)
{
    char *path = template_of(purpose);

    if (path == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (mkdtemp(path) == NULL) {
        free(path);
        return ASSAY_E_IO;
    }
    *path_out = path;
    return ASSAY_OK;
}

enum assay_err system_temporary_remove(const char *dir)
{
    struct removal removal = {.depth = 0};
    bool is_removed = enter(&removal, dir);

    while (removal.depth > 0) {
        const struct dirent *entry = readdir(removal.open[removal.depth - 1]);

        if (entry == NULL) {
            is_removed = leave(&removal) && is_removed;
        } else {
            is_removed = remove_entry(&removal, entry->d_name) && is_removed;
        }
    }
    return is_removed && rmdir(dir) == 0 ? ASSAY_OK : ASSAY_E_IO;
}

enum assay_err system_temporary_file(int *fd_out)
{
    char *path = template_of("file");
    enum assay_err err = ASSAY_E_IO;

    if (path == NULL) {
        return ASSAY_E_NOMEM;
    }
    int fd = mkstemp(path);
    if (fd >= 0 && unlink(path) == 0) {
        *fd_out = fd;
        err = ASSAY_OK;
    } else if (fd >= 0) {
        (void)close(fd);
    }
    free(path);
    return err;
}
