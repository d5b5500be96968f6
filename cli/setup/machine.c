/* SPDX-License-Identifier: Apache-2.0 */
#include "machine.h"

#include "../report.h"
#include "system/aside.h"
#include "system/files.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define QUOTED_LINES 6
#define QUOTED_LINE_MAX 600

/* A first backup to a distant place can take this long. */
#define RUN_MAX_S (24 * 3600)

bool cli_machine_has(const char *path)
{
    return access(path, F_OK) == 0;
}

static enum cli_exit tell(const char *path, enum assay_err err)
{
    if (err == ASSAY_OK) {
        return CLI_DONE;
    }
    (void)cli_report_err(path, err, NULL);
    return CLI_ENVIRONMENT;
}

enum cli_exit cli_machine_folder(const char *path, mode_t mode,
                                 const char *user)
{
    const struct passwd *owner = user == NULL ? NULL : getpwnam(user);
    const mode_t mask = umask(0);
    const bool is_there = mkdir(path, mode) == 0 || errno == EEXIST;
    const bool is_done =
        is_there &&
        (owner == NULL || lchown(path, owner->pw_uid, owner->pw_gid) == 0);
    const enum assay_err err = is_done ? ASSAY_OK : system_files_err(errno);

    (void)umask(mask);
    return tell(path, err);
}

enum cli_exit cli_machine_read(const char *path, struct assay_buffer *text)
{
    enum assay_err err =
        system_files_load_path(path, CLI_MACHINE_FILE_MAX, text);

    if (err == ASSAY_OK) {
        assay_buffer_add(text, (struct assay_bytes){(const uint8_t *)"", 1});
        err = assay_buffer_err(text);
    }
    if (err == ASSAY_OK) {
        text->len--;
    }
    return tell(path, err);
}

static enum assay_err fill(int fd, const struct cli_machine_file *file,
                           struct assay_bytes text)
{
    const struct group *group =
        file->group == NULL ? NULL : getgrnam(file->group);

    if (fchown(fd, 0, group == NULL ? 0 : group->gr_gid) != 0 ||
        fchmod(fd, file->mode) != 0) {
        return system_files_err(errno);
    }
    return system_files_write(fd, text);
}

enum cli_exit cli_machine_write(const struct cli_machine_file *file,
                                struct assay_bytes text)
{
    struct system_aside aside = {.fd = -1};
    char target[PATH_MAX];
    const char *name = NULL;
    int folder = -1;
    /* An operator's link stays a link. */
    enum assay_err err = system_files_parent(
        realpath(file->path, target) != NULL ? target : file->path, &folder,
        &name);

    if (err == ASSAY_OK) {
        system_aside_sweep(folder);
        err = system_aside_begin(folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = fill(aside.fd, file, text);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&aside, folder, name, SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&aside);
    system_files_close(folder);
    return tell(file->path, err);
}

enum cli_exit cli_machine_print(const struct cli_machine_file *file,
                                const char *format, ...)
{
    char text[PATH_MAX];
    va_list values;

    va_start(values, format);
    const int len = vsnprintf(text, sizeof(text), format, values);
    va_end(values);
    return len < (int)sizeof(text)
               ? cli_machine_write(file, assay_bytes_of(text))
               : tell(file->path, ASSAY_E_LIMIT);
}

bool cli_machine_try(const char *const *words, struct system_output *result)
{
    const struct system_process process = {
        .argv = words, .fds = {-1}, .orphan_signal = SIGTERM};
    const struct system_limits limits = {.time_s = RUN_MAX_S,
                                         .output_len = CLI_MACHINE_FILE_MAX};

    return system_process_run(process, limits, result) == ASSAY_OK &&
           result->exit_code == 0;
}

bool cli_machine_ask(const char *const *words)
{
    struct system_output result = {0};
    const bool is_done = cli_machine_try(words, &result);

    system_output_clear(&result);
    return is_done;
}

void cli_machine_quote(const struct system_output *result)
{
    const struct assay_buffer *text =
        result->errors.len > 0 ? &result->errors : &result->output;
    size_t begin = text->len;

    for (unsigned count = 0; begin > 0 && count <= QUOTED_LINES;) {
        count += text->data[--begin] == '\n';
    }
    while (begin < text->len) {
        const uint8_t *line = text->data + begin;
        const uint8_t *end = memchr(line, '\n', text->len - begin);
        const size_t len =
            end == NULL ? text->len - begin : (size_t)(end - line);

        if (len > 0) {
            cli_note("  %.*s",
                     len < QUOTED_LINE_MAX ? (int)len : QUOTED_LINE_MAX, line);
        }
        begin += len + 1;
    }
}

enum cli_exit cli_machine_run(const char *const *words, const char *trouble)
{
    struct system_output result = {0};
    const bool is_done = cli_machine_try(words, &result);

    if (result.exit_code == SYSTEM_EXIT_NOT_FOUND) {
        cli_report("%s, because %s is not installed.", trouble, words[0]);
    } else if (!is_done) {
        cli_report("%s%s", trouble,
                   result.errors.len + result.output.len > 0 ? ":" : ".");
        cli_machine_quote(&result);
    }
    system_output_clear(&result);
    return is_done ? CLI_DONE : CLI_ENVIRONMENT;
}

enum cli_exit cli_machine_unit(const char *verb, const char *unit,
                               const char *trouble)
{
    struct system_output lines = {0};
    char since[32];

    (void)snprintf(since, sizeof(since), "@%lld", (long long)time(NULL));
    /* Else systemd refuses a unit that has failed several times. */
    (void)cli_machine_ask(CLI_WORDS("systemctl", "reset-failed", unit));
    if (cli_machine_run(CLI_WORDS("systemctl", "--quiet", verb, unit),
                        trouble) == CLI_DONE) {
        return CLI_DONE;
    }
    (void)cli_machine_ask(CLI_WORDS("journalctl", "--sync"));
    (void)cli_machine_try(CLI_WORDS("journalctl", "--output=cat", "--lines=6",
                                    "--unit", unit, "--since", since),
                          &lines);
    cli_machine_quote(&lines);
    system_output_clear(&lines);
    return CLI_ENVIRONMENT;
}
