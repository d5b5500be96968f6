/* SPDX-License-Identifier: Apache-2.0 */
#include "output_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "report.h"
#include "system/aside.h"
#include "system/user.h"

static enum cli_exit cannot_write(const char *path, const char *why)
{
    cli_report("%s cannot be written: %s.", path, why);
    return CLI_ENVIRONMENT;
}

static enum cli_exit begin_aside(struct cli_output_file *file, const char *path)
{
    enum assay_err err = system_files_parent(path, &file->folder, &file->name);

    if (err == ASSAY_OK) {
        err = system_aside_begin(file->folder, &file->aside);
    }
    file->fd = file->aside.fd;
    if (err == ASSAY_OK) {
        return CLI_DONE;
    }
    system_files_close(file->folder);
    return err == ASSAY_E_NOT_FOUND
               ? cannot_write(file->path, "there is no such folder")
               : cannot_write(file->path, assay_err_phrase(err));
}

/* /dev/stdout is a link, too, but the caller reads the file that it has open.
 */
static bool is_standard_output(const struct stat *about)
{
    struct stat output;

    return fstat(STDOUT_FILENO, &output) == 0 &&
           output.st_dev == about->st_dev && output.st_ino == about->st_ino;
}

enum cli_exit cli_output_file_open(struct cli_output_file *file,
                                   const char *path)
{
    struct stat about;
    bool is_there = lstat(path, &about) == 0;

    *file = (struct cli_output_file){
        .fd = -1, .path = path, .folder = -1, .aside = {.fd = -1}};
    if (!is_there || S_ISREG(about.st_mode)) {
        file->is_new = !is_there;
        return begin_aside(file, path);
    }
    if (stat(path, &about) == 0 && S_ISREG(about.st_mode) &&
        !is_standard_output(&about) && realpath(path, file->target) != NULL) {
        return begin_aside(file, file->target);
    }
    system_user_begin_writing(-1);
    file->fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    system_user_end_writing();
    return file->fd < 0 ? cannot_write(path, strerror(errno)) : CLI_DONE;
}

void cli_output_file_make_public(const struct cli_output_file *file)
{
    if (file->folder < 0) {
        return;
    }
    const mode_t mask = umask(0077);

    (void)umask(mask);
    system_user_begin_writing(file->folder);
    (void)fchmod(file->fd, 0666 & ~mask); /* FAT has no modes. */
    system_user_end_writing();
}

enum cli_exit cli_output_file_finish(struct cli_output_file *file,
                                     enum assay_err err)
{
    if (file->folder < 0) {
        if (close(file->fd) != 0 && err == ASSAY_OK) {
            err = ASSAY_E_IO;
        }
    } else {
        if (err == ASSAY_OK) {
            err = system_aside_place(&file->aside, file->folder, file->name,
                                     SYSTEM_ASIDE_REPLACE);
        }
        if (err != ASSAY_OK && file->is_new && file->aside.name[0] == '\0') {
            (void)unlinkat(file->folder, file->name, 0); /* Not durable. */
        }
        system_aside_drop(&file->aside);
        system_files_close(file->folder);
    }
    return err == ASSAY_OK || err == ASSAY_E_STOPPED
               ? cli_exit_of(err)
               : cli_report_err(file->path, err, NULL);
}
