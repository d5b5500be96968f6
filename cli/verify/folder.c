/* SPDX-License-Identifier: Apache-2.0 */
#include "folder.h"

#include "../interrupt.h"
#include "../report.h"
#include "protocol/proof/proof_receipts.h"
#include "store/captures/file.h"
#include "store/captures/page.h"
#include "system/array.h"
#include "system/tree.h"
#include "verify.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <unistd.h>

#define STAMP_FILES 2

/* The most that a page can have with its headers. */
#define PAGE_LEN_MAX (ASSAY_CAPTURE_MAX + ASSAY_CAPTURE_MAX / 4)

/* A token, and the message that it covers. Begins as zeros. */
struct stamp {
    size_t cursor;
    size_t number;
    char paths[STAMP_FILES][WEB_FOLDER_PATH_SIZE];
    struct assay_bytes bytes[STAMP_FILES];
    uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX];
};

struct writing {
    struct store_ledger *ledger;
    struct assay_bytes proof;
    struct assay_bytes page;
    int top;
    struct web_folder folder;
    size_t file_count;
    struct assay_buffer sums;
};

static enum assay_err create(struct writing *writing, const char *path,
                             const uint8_t hash[ASSAY_HASH_SIZE], int *fd_out)
{
    char hex[2 * ASSAY_HASH_SIZE + 1];

    if (hash != NULL) {
        sodium_bin2hex(hex, sizeof(hex), hash, ASSAY_HASH_SIZE);
        assay_buffer_add(&writing->sums, assay_bytes_of(hex));
        assay_buffer_add(&writing->sums, assay_bytes_of("  "));
        assay_buffer_add(&writing->sums, assay_bytes_of(path));
        assay_buffer_add_byte(&writing->sums, '\n');
    }
    *fd_out = openat(writing->top, path,
                     O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    return *fd_out < 0 ? system_files_err(errno) : ASSAY_OK;
}

static enum assay_err finish(int fd, enum assay_err err)
{
    if (fd >= 0 && close(fd) != 0 && err == ASSAY_OK) {
        return system_files_err(errno);
    }
    return err;
}

static enum assay_err put(struct writing *writing, const char *path,
                          struct assay_bytes bytes)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    int fd = -1;

    assay_hash(bytes, hash);
    const enum assay_err err = create(
        writing, path, strcmp(path, WEB_FOLDER_SUMS) == 0 ? NULL : hash, &fd);

    return finish(fd, err == ASSAY_OK ? system_files_write(fd, bytes) : err);
}

static enum assay_err put_piece(void *fd, struct assay_bytes piece)
{
    return cli_interrupt_has_come() ? ASSAY_E_STOPPED
                                    : system_files_write(*(int *)fd, piece);
}

static enum assay_err put_file(struct writing *writing,
                               const struct web_folder_file *file)
{
    uint64_t size = 0;
    int from = -1;
    int to = -1;
    enum assay_err err = store_captures_open(
        writing->ledger, file->capture.sha256, &from, &size);

    if (err == ASSAY_E_NOT_FOUND) {
        SYSTEM_ARRAY_ADD(&writing->folder.missing, file->record->id);
        return assay_buffer_err(&writing->folder.missing);
    }
    if (err == ASSAY_OK) {
        err = create(writing, file->path, file->capture.sha256, &to);
    }
    if (err == ASSAY_OK) {
        err = system_files_stream(from, put_piece, &to);
    }
    writing->file_count++;
    system_files_close(from);
    return finish(to, err);
}

static bool next_stamp(const struct assay_proof *proof, struct stamp *stamp)
{
    static const char *const endings[STAMP_FILES] = {"tsr", "receipt"};
    struct assay_testimony testimony;
    bool is_sound = false;

    do {
        if (!assay_proof_next_receipt(proof, &stamp->cursor, &testimony,
                                      &is_sound)) {
            return false;
        }
    } while (!is_sound || !testimony.receipt.is_stamped);
    stamp->number++;
    stamp->bytes[0] = testimony.receipt.stamp.token;
    stamp->bytes[1] = assay_receipt_message(&testimony.receipt, stamp->space);
    for (size_t i = 0; i < STAMP_FILES; i++) {
        (void)snprintf(stamp->paths[i], WEB_FOLDER_PATH_SIZE,
                       WEB_FOLDER_STAMPS "/%zu.%s", stamp->number, endings[i]);
    }
    return true;
}

static enum assay_err put_evidence(struct writing *writing)
{
    const struct assay_proof *proof = writing->folder.proof;
    struct web_folder_file file;
    struct stamp stamp = {.cursor = 0};
    enum assay_err err =
        mkdirat(writing->top, WEB_FOLDER_FILES, 0777) == 0 &&
                mkdirat(writing->top, WEB_FOLDER_STAMPS, 0777) == 0
            ? ASSAY_OK
            : system_files_err(errno);

    for (size_t cursor = 0;
         err == ASSAY_OK && web_folder_next_file(proof, &cursor, &file);) {
        err = put_file(writing, &file);
    }
    while (err == ASSAY_OK && next_stamp(proof, &stamp)) {
        for (size_t i = 0; err == ASSAY_OK && i < STAMP_FILES; i++) {
            err = put(writing, stamp.paths[i], stamp.bytes[i]);
        }
    }
    writing->folder.stamp_count = stamp.number;
    return err;
}

/* The proof comes last, so that a folder cut off by a crash can't be verified.
 */
static enum assay_err put_all(void *context, int top)
{
    struct writing *writing = context;
    struct assay_buffer guide = {0};

    writing->top = top;
    enum assay_err err = put_evidence(writing);

    web_folder_write_guide(&writing->folder, &guide);
    if (err == ASSAY_OK && (err = assay_buffer_err(&guide)) == ASSAY_OK) {
        err = put(writing, WEB_FOLDER_GUIDE, assay_buffer_bytes(&guide));
    }
    if (err == ASSAY_OK) {
        err = put(writing, WEB_FOLDER_PAGE, writing->page);
    }
    if (err == ASSAY_OK) {
        err = put(writing, WEB_FOLDER_PROOF, writing->proof);
    }
    if (err == ASSAY_OK &&
        (err = assay_buffer_err(&writing->sums)) == ASSAY_OK) {
        err = put(writing, WEB_FOLDER_SUMS, assay_buffer_bytes(&writing->sums));
    }
    assay_buffer_clear(&guide);
    return err;
}

static void tell(const struct writing *writing, const char *path)
{
    const size_t missing =
        writing->folder.missing.len / sizeof(struct assay_id);

    cli_note("The folder is %s. Saved files: %zu. Time-stamps: %zu. Its "
             "page " WEB_FOLDER_GUIDE " says how to check them.",
             path, writing->file_count, writing->folder.stamp_count);
    if (missing > 0) {
        cli_note("This ledger lacks %zu of the claim's saved files. The page "
                 "lists them.",
                 missing);
    }
}

enum cli_exit cli_folder_make(const char *path, cli_folder_fill_fn fill,
                              void *context)
{
    int top = -1;

    cli_interrupt_catch();
    if (mkdir(path, 0777) != 0) {
        if (errno == EEXIST) {
            cli_report("%s already exists. Name a new folder.", path);
            return CLI_REFUSED;
        }
        if (errno == ENOENT) {
            cli_report("%s can't be made: the folder above it does not exist.",
                       path);
            return CLI_ENVIRONMENT;
        }
        return cli_report_err(path, system_files_err(errno), NULL);
    }
    enum assay_err err = system_tree_open(path, false, &top);

    err = err == ASSAY_OK ? fill(context, top) : err;
    if (err != ASSAY_OK && system_tree_remove(AT_FDCWD, path) != ASSAY_OK) {
        cli_note("%s is incomplete. Delete it.", path);
    }
    system_files_close(top);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, NULL);
}

enum cli_exit cli_folder_write(struct store_ledger *ledger, const char *path,
                               struct assay_bytes proof,
                               struct assay_bytes page, uint64_t now_s)
{
    struct writing writing = {
        .ledger = ledger, .proof = proof, .page = page, .folder.now_s = now_s};
    struct assay_proof *opened = NULL;
    const enum assay_err err = assay_proof_open(proof, &opened, NULL);

    writing.folder.proof = opened;
    const enum cli_exit code = err == ASSAY_OK
                                   ? cli_folder_make(path, put_all, &writing)
                                   : cli_report_err(path, err, NULL);

    if (code == CLI_DONE) {
        tell(&writing, path);
    }
    assay_buffer_clear(&writing.folder.missing);
    assay_buffer_clear(&writing.sums);
    assay_proof_free(opened);
    return code;
}

/* Counts a file that is not as the proof says, and names it. */
static bool check_file(int folder, const char *path,
                       const uint8_t hash[ASSAY_HASH_SIZE],
                       struct cli_folder_counts *counts, struct cli_term *term)
{
    struct stat status;
    int fd = -1;
    const bool is_there =
        system_files_open(folder, path, &fd, &status) == ASSAY_OK;
    const bool is_sound =
        is_there && store_captures_check_file(fd, hash) == ASSAY_OK;

    system_files_close(fd);
    counts->changed += is_there && !is_sound;
    counts->missing += !is_there;
    if (term != NULL && !is_sound) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_putf(term, CLI_PLAIN, "%s %s", path,
                 is_there ? "was changed after it was signed."
                          : "is not in the folder.");
        cli_end(term);
    }
    return is_sound;
}

struct cli_folder_counts cli_folder_check(int folder,
                                          const struct assay_proof *proof,
                                          struct cli_term *term)
{
    struct cli_folder_counts counts = {0, 0, 0};
    struct web_folder_file file;
    struct stamp stamp = {.cursor = 0};
    uint8_t hash[ASSAY_HASH_SIZE];

    for (size_t cursor = 0; web_folder_next_file(proof, &cursor, &file);) {
        const bool is_sound =
            check_file(folder, file.path, file.capture.sha256, &counts, term);

        counts.sound += is_sound;
    }
    while (next_stamp(proof, &stamp)) {
        for (size_t i = 0; i < STAMP_FILES; i++) {
            assay_hash(stamp.bytes[i], hash);
            (void)check_file(folder, stamp.paths[i], hash, &counts, term);
        }
    }
    return counts;
}

static bool load_sound(int folder, const struct web_folder_file *file,
                       struct assay_buffer *bytes)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int fd = -1;
    const bool is_loaded =
        system_files_open(folder, file->path, &fd, &status) == ASSAY_OK &&
        system_files_load(fd, PAGE_LEN_MAX, -1, bytes) == ASSAY_OK;

    system_files_close(fd);
    assay_hash(assay_buffer_bytes(bytes), hash);
    return is_loaded && memcmp(hash, file->capture.sha256, sizeof(hash)) == 0;
}

void cli_folder_find_difference(int folder, const struct assay_proof *proof,
                                const struct assay_place *place,
                                struct store_quote_difference *difference)
{
    struct assay_buffer bytes = {0};
    struct web_folder_file file;

    for (size_t cursor = 0; web_folder_next_file(proof, &cursor, &file);) {
        if (assay_id_equal(&file.record->id, &place->capture) &&
            store_page_may_differ(&file.capture) &&
            load_sound(folder, &file, &bytes) &&
            store_page_add_difference(&file.capture, assay_buffer_bytes(&bytes),
                                      place, difference) != ASSAY_OK) {
            assay_buffer_clear(&difference->words);
        }
        assay_buffer_clear(&bytes);
    }
}
