/* SPDX-License-Identifier: Apache-2.0 */
#include "temporary.h"

#include "tree.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* A name for mkdtemp or mkostemp. */
static char *template_of(const char *purpose)
{
    const char *parent = system_temporary_parent();
    size_t size = strlen(parent) + strlen(purpose) + sizeof("/assay-.XXXXXX");
    char *path = malloc(size);
    if (path != NULL) {
        (void)snprintf(path, size, "%s/assay-%s.XXXXXX", parent, purpose);
    }
    return path;
}

const char *system_temporary_parent(void)
{
    const char *parent = getenv("TMPDIR");

    return parent == NULL || parent[0] == '\0' ? "/tmp" : parent;
}

enum assay_err system_temporary_folder_at(char *path)
{
    return mkdtemp(path) != NULL ? ASSAY_OK : ASSAY_E_IO;
}

enum assay_err system_temporary_folder(const char *purpose, char **path_out)
{
    char *path = template_of(purpose);

    if (path == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (system_temporary_folder_at(path) != ASSAY_OK) {
        free(path);
        return ASSAY_E_IO;
    }
    *path_out = path;
    return ASSAY_OK;
}

enum assay_err system_temporary_remove(const char *dir)
{
    return system_tree_discard(dir) ? ASSAY_OK : ASSAY_E_IO;
}

enum assay_err system_temporary_named_file(const char *purpose, int *fd_out,
                                           char **path_out)
{
    char *path = template_of(purpose);

    if (path == NULL) {
        return ASSAY_E_NOMEM;
    }
    const int fd = mkostemp(path, O_CLOEXEC);

    if (fd < 0) {
        free(path);
        return ASSAY_E_IO;
    }
    *fd_out = fd;
    *path_out = path;
    return ASSAY_OK;
}

enum assay_err system_temporary_file(int *fd_out)
{
    char *path = NULL;
    int fd = -1;
    enum assay_err err = system_temporary_named_file("file", &fd, &path);

    if (err != ASSAY_OK) {
        return err;
    }
    if (unlink(path) == 0) {
        *fd_out = fd;
    } else {
        (void)close(fd);
        err = ASSAY_E_IO;
    }
    free(path);
    return err;
}

enum assay_err system_temporary_stream(FILE **file_out)
{
    int fd = -1;
    const enum assay_err err = system_temporary_file(&fd);

    if (err != ASSAY_OK) {
        return err;
    }
    FILE *file = fdopen(fd, "w+");

    if (file == NULL) {
        (void)close(fd);
        return ASSAY_E_NOMEM;
    }
    *file_out = file;
    return ASSAY_OK;
}
