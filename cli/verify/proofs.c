/* SPDX-License-Identifier: Apache-2.0 */
#include "proofs.h"

#include "../interrupt.h"
#include "../report.h"
#include "folder.h"
#include "formats/text/shell.h"
#include "system/array.h"
#include "system/listing.h"
#include "verify.h"
#include "verify_proof.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

#define ENDING ".proof"

struct writing {
    const struct cli_named_proof *proofs;
    size_t count;
};

struct name {
    char text[NAME_MAX + 1];
};

static enum assay_err put_all(void *context, int folder)
{
    const struct writing *writing = context;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < writing->count; i++) {
        const struct cli_named_proof *named = &writing->proofs[i];
        struct name name;

        (void)snprintf(name.text, sizeof(name.text), "%03zu-%s" ENDING, i + 1,
                       named->name);
        const int fd = openat(folder, name.text,
                              O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);

        if (fd < 0) {
            return system_files_err(errno);
        }
        err = system_files_write(
            fd, (struct assay_bytes){named->proof.bytes, named->proof.len});
        if (close(fd) != 0 && err == ASSAY_OK) {
            err = system_files_err(errno);
        }
    }
    return cli_interrupt_has_come() ? ASSAY_E_STOPPED : err;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

static enum assay_err list_proofs(int folder, struct assay_buffer *names,
                                  size_t *other_count)
{
    struct system_listing list = system_listing_open(folder, ".");

    while (system_listing_next(&list)) {
        const char *ending = strrchr(list.name, '.');
        struct name name = {};

        if (ending == nullptr || strcmp(ending, ENDING) != 0) {
            (*other_count)++;
            continue;
        }
        (void)snprintf(name.text, sizeof(name.text), "%s", list.name);
        SYSTEM_ARRAY_ADD(names, name);
        list.err = assay_buffer_err(names);
    }
    (void)system_array_unique(names, sizeof(struct name), compare_names);
    return system_listing_close(&list);
}

static enum cli_exit verify_one(int folder, const char *name,
                                const struct cli_args *args, bool is_json)
{
    const bool is_brief = !cli_verify_asks(args) && !cli_args_has(args, "full");
    struct cli_args own = *args;
    struct cli_term term;
    struct stat status;
    int fd = -1;

    if (!is_json) {
        cli_term_open(&term, stdout, nullptr);
        cli_put_text(&term, CLI_DIM, assay_bytes_of(name), CLI_LINE);
        cli_end(&term);
        cli_term_close(&term);
        (void)fflush(stdout);
    }
    own.positionals[0] = name;
    const enum assay_err err = system_files_open(folder, name, &fd, &status);
    const enum cli_exit code =
        err == ASSAY_OK ? cli_verify_proof(fd, &own, is_json, is_brief)
                        : cli_report_err(name, err, nullptr);

    system_files_close(fd);
    if (!is_json) {
        (void)putchar('\n');
    }
    return code;
}

static void write_sum(size_t count, size_t failed_count, size_t other_count)
{
    struct cli_term term;

    cli_term_open(&term, stdout, nullptr);
    cli_verify_count(&term, CLI_STEP_GOOD, count - failed_count,
                     "proof is sound.", "proofs are sound.");
    cli_verify_count(&term, CLI_STEP_BAD, failed_count,
                     "proof did NOT pass; see above.",
                     "proofs did NOT pass; see above.");
    cli_verify_count(&term, CLI_STEP_UNKNOWN, other_count,
                     "other file was not checked.",
                     "other files were not checked.");
    cli_verify_mark(&term, CLI_STEP_UNKNOWN);
    cli_put(&term, CLI_PLAIN,
            "The folder may lack checks and newer records (--ask asks other "
            "rooms), and desks choose their own names (--full has their ids).");
    cli_end(&term);
    cli_term_close(&term);
}

enum cli_exit cli_proofs_write(const char *path,
                               const struct cli_named_proof *proofs,
                               size_t count)
{
    const enum cli_exit code =
        cli_folder_make(path, put_all, &(struct writing){proofs, count});

    if (code == CLI_DONE) {
        cli_note("The folder %s has %zu proof%s. Anyone can check it with: "
                 "assay verify %s",
                 path, count, count == 1 ? "" : "s", fmt_shell_word(path).text);
    }
    return code;
}

enum cli_exit cli_proofs_verify(int folder, const struct cli_args *args,
                                bool is_json)
{
    const char *path = cli_args_positional(args, 0);
    struct assay_buffer list = {};
    size_t failed_count = 0;
    size_t other_count = 0;
    const enum assay_err err = list_proofs(folder, &list, &other_count);
    const struct name *names = system_array_items(&list);
    const size_t count = err == ASSAY_OK ? list.len / sizeof(*names) : 0;
    enum cli_exit code =
        err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, nullptr);

    if (code == CLI_DONE && count == 0) {
        cli_report("%s is a folder without " WEB_FOLDER_PROOF ". Give a file, "
                   "or a folder from: assay prove",
                   path);
        code = CLI_ENVIRONMENT;
    }
    for (size_t i = 0; i < count && code < CLI_INTERRUPTED; i++) {
        const enum cli_exit own =
            verify_one(folder, names[i].text, args, is_json);

        failed_count += own != CLI_DONE;
        /* A fault counts for more than a room that doesn't answer. */
        if (code == CLI_DONE || own == CLI_NO || own >= CLI_INTERRUPTED) {
            code = own;
        }
    }
    if (count > 0 && !is_json && code < CLI_INTERRUPTED) {
        write_sum(count, failed_count, other_count);
    }
    assay_buffer_clear(&list);
    return code;
}
