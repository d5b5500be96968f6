/* SPDX-License-Identifier: Apache-2.0 */
/*
 * machine.h - files and programs of the server that is being set up. Each
 * function says what has failed.
 */
#ifndef ASSAY_CLI_SETUP_MACHINE_H
#define ASSAY_CLI_SETUP_MACHINE_H

#include "../backup/restic.h"
#include "../command.h"
#include "system/process.h"

/* More than any certificate or file of settings has. */
#define CLI_MACHINE_FILE_MAX ((size_t)1024 * 1024)

struct cli_machine_file {
    const char *path;
    mode_t mode;
    const char *group; /* NULL: root's. */
};

bool cli_machine_has(const char *path);

/* Makes a folder that is missing. A user of NULL leaves it root's. */
enum cli_exit cli_machine_folder(const char *path, mode_t mode,
                                 const char *user);

/* Reads a file into an empty buffer, which the caller clears. A zero follows
 * its bytes. */
enum cli_exit cli_machine_read(const char *path, struct assay_buffer *text);

/* Replaces a file in one step. */
enum cli_exit cli_machine_write(const struct cli_machine_file *file,
                                struct assay_bytes text);

/* The same with a short text. */
__attribute__((format(printf, 2, 3))) enum cli_exit
cli_machine_print(const struct cli_machine_file *file, const char *format, ...);

/* Runs a program and collects what it prints; the caller clears result. Says
 * nothing, and returns whether the exit code is 0. */
bool cli_machine_try(const char *const *words, struct system_output *result);

/* The same for a program whose words are of no interest. */
bool cli_machine_ask(const char *const *words);

/* Shows the end of what a program has printed. */
void cli_machine_quote(const struct system_output *result);

/* Runs a program, and if that fails says trouble and shows the program's last
 * words. */
enum cli_exit cli_machine_run(const char *const *words, const char *trouble);

/* Has systemctl do something to a unit. If that fails, says trouble and shows
 * the unit's last lines in the journal. */
enum cli_exit cli_machine_unit(const char *verb, const char *unit,
                               const char *trouble);

#endif
