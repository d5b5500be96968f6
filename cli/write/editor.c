/* SPDX-License-Identifier: Apache-2.0 */
#include "editor.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../report.h"
#include "../values.h"
#include "input.h"
#include "protocol/limits.h"
#include "system/files.h"
#include "system/process.h"
#include "system/temporary.h"

/* With room for the comments. */
#define FILE_MAX (CLI_TYPED_MAX + 4096)

/* What a comment line may begin with: the first that the text leaves free. */
static const char marks[] = "#;@!%&|:";

/* A text to be written: for which option, with what in comments. */
struct task {
    const char *option_name;
    const char *hint; /* NULL: none. */
    const char *text; /* That is too long; NULL: none yet. */
    char mark;
};

static bool has_line_with(const char *text, char mark)
{
    const char *line = text;

    while (line != NULL && *line != mark) {
        line = strchr(line, '\n');
        line = line == NULL ? NULL : line + 1;
    }
    return line != NULL;
}

/* 0 where each is taken. */
static char free_mark(const char *text)
{
    const char *mark = marks;

    while (*mark != '\0' && has_line_with(text, *mark)) {
        mark++;
    }
    return *mark;
}

/* An id is often captured, as in claim=$(assay claim add), and the terminal is
 * still there on standard error. */
static bool has_terminal(void)
{
    return isatty(STDIN_FILENO) &&
           (isatty(STDOUT_FILENO) || isatty(STDERR_FILENO));
}

static const char *editor_name(void)
{
    const char *name = getenv("VISUAL");

    if (name == NULL || name[0] == '\0') {
        name = getenv("EDITOR");
    }
    return name == NULL || name[0] == '\0' ? "vi" : name;
}

/* The editor's value may hold arguments: a shell splits it, as git does. */
static bool run_editor(const char *path)
{
    const struct sigaction ignore = {.sa_handler = SIG_IGN};
    struct sigaction interrupt;
    struct sigaction quit;
    char script[4096];
    const char *const argv[] = {"/bin/sh", "-c", script, "sh", path, NULL};
    const int screen = isatty(STDOUT_FILENO) ? STDOUT_FILENO : STDERR_FILENO;
    const struct system_process process = {
        .argv = argv,
        .fds = {STDIN_FILENO, screen, STDERR_FILENO},
        .fd_count = 3};

    if (snprintf(script, sizeof(script), "%s \"$@\"", editor_name()) >=
        (int)sizeof(script)) {
        return false;
    }
    const pid_t pid = system_process_start(&process);
    /* Ctrl-C is the editor's: what was typed must not go with us. */
    (void)sigaction(SIGINT, &ignore, &interrupt);
    (void)sigaction(SIGQUIT, &ignore, &quit);
    const int exit_code = system_process_wait(pid);
    (void)sigaction(SIGINT, &interrupt, NULL);
    (void)sigaction(SIGQUIT, &quit, NULL);
    return exit_code == 0;
}

/* Leaves out lines that begin with the mark. */
static void strip_comments(char *text, char mark)
{
    char *to = text;
    const char *from = text;

    while (*from != '\0') {
        size_t len = strcspn(from, "\n");

        len += from[len] == '\n' ? 1U : 0U;
        if (*from != mark) {
            memmove(to, from, len);
            to += len;
        }
        from += len;
    }
    *to = '\0';
}

/* Reads what was written, without its comments. */
static enum cli_exit read_file(const char *path, const struct task *task,
                               char **text_out)
{
    struct assay_buffer saved = {0};
    enum assay_err err = system_files_load_path(path, FILE_MAX, &saved);
    enum cli_exit code = CLI_ENVIRONMENT;

    if (err == ASSAY_E_LIMIT) {
        cli_report("the text for --%s is much longer than %d bytes. Nothing "
                   "was saved.",
                   task->option_name, ASSAY_TEXT_MAX);
        code = CLI_REFUSED;
    } else if (err != ASSAY_OK) {
        cli_report("%s cannot be read.", path);
    } else {
        code = cli_values_decode(task->option_name, assay_buffer_bytes(&saved),
                                 text_out);
    }
    if (code == CLI_DONE) {
        strip_comments(*text_out, task->mark);
    }
    assay_buffer_clear(&saved);
    return code;
}

static bool write_task(int fd, const struct task *task)
{
    const char mark = task->mark;
    const char *text = task->text == NULL ? "" : task->text;
    bool is_written = true;

    if (task->text != NULL) {
        is_written = dprintf(fd,
                             "%c This text is %zu bytes too long. A text can "
                             "have at most %d.\n%s",
                             mark, strlen(text) - ASSAY_TEXT_MAX,
                             ASSAY_TEXT_MAX, text) > 0;
    }
    if (task->hint != NULL) {
        is_written = is_written && dprintf(fd, "\n%c %s", mark, task->hint) > 0;
    }
    return is_written &&
           dprintf(
               fd,
               "\n%c Write the text for --%s above. Lines that begin with %c "
               "are ignored;\n%c if the text is empty, nothing is saved.\n",
               mark, task->option_name, mark, mark) > 0;
}

/* Reports a failure. */
static bool make_file(int *fd_out, char **path_out)
{
    if (system_temporary_named_file("text", fd_out, path_out) != ASSAY_OK) {
        cli_report("no temporary file can be created in %s.",
                   system_temporary_parent());
        return false;
    }
    return true;
}

/* Writes the file to edit; one that there is goes when the new one is whole. */
static enum cli_exit prepare(const struct task *task, char **path)
{
    char *fresh = NULL;
    int fd = -1;

    if (!make_file(&fd, &fresh)) {
        return CLI_ENVIRONMENT;
    }
    bool is_written = write_task(fd, task);
    if (close(fd) != 0 || !is_written) {
        cli_report("%s cannot be written.", fresh);
        (void)unlink(fresh);
        free(fresh);
        return CLI_ENVIRONMENT;
    }
    if (*path != NULL) {
        (void)unlink(*path);
        free(*path);
    }
    *path = fresh;
    return CLI_DONE;
}

static bool is_blank(const char *text)
{
    return text[strspn(text, " \t\r\n")] == '\0';
}

/* Lets a person write, and takes in what they wrote, whatever becomes of the
 * editor: text is NULL only where it cannot be read. */
static enum cli_exit edit(const char *path, const struct task *task,
                          char **text)
{
    enum cli_exit code = CLI_DONE;

    if (!run_editor(path)) {
        cli_report("the editor \"%s\" failed. Nothing was saved.",
                   editor_name());
        code = CLI_ENVIRONMENT;
    }
    enum cli_exit read_code = read_file(path, task, text);
    return code == CLI_DONE ? read_code : code;
}

enum cli_exit cli_editor_text(const char *option_name, const char *hint,
                              const char *text, char **text_out, char **path)
{
    const struct task task = {option_name, hint, text,
                              text == NULL ? marks[0] : free_mark(text)};
    char *edited = NULL;

    if (!has_terminal()) {
        cli_report("--%s is required (use - to read it from standard input).",
                   option_name);
        return CLI_USAGE;
    }
    enum cli_exit code = prepare(&task, path);
    if (code != CLI_DONE) {
        return code;
    }
    code = edit(*path, &task, &edited);
    if (edited != NULL && is_blank(edited)) {
        (void)unlink(*path);
        free(*path);
        *path = NULL;
    }
    if (code != CLI_DONE) {
        free(edited);
        return code;
    }
    *text_out = edited;
    return CLI_DONE;
}

bool cli_editor_can_hold(const char *text)
{
    return has_terminal() && free_mark(text) != '\0';
}

void cli_editor_keep(const char *text)
{
    char *path = NULL;
    int fd = -1;

    if (is_blank(text) || !make_file(&fd, &path)) {
        return;
    }
    bool is_written = dprintf(fd, "%s\n", text) > 0;
    if (close(fd) != 0 || !is_written) {
        cli_report("%s cannot be written.", path);
    }
    (void)cli_editor_end(path, CLI_REFUSED);
}

enum cli_exit cli_editor_end(char *path, enum cli_exit code)
{
    if (path != NULL && code == CLI_DONE) {
        (void)unlink(path);
    } else if (path != NULL && chmod(path, S_IRUSR | S_IWUSR) == 0) {
        cli_note("Your text is kept in %s", path);
    }
    free(path);
    return code;
}
