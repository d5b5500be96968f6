/* SPDX-License-Identifier: Apache-2.0 */
#include "load.h"

#include "../report.h"
#include "../write/input.h"
#include "../write/originals.h"

#include "../capture/messages.h"
#include "workflow/capture/file.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#define PART_MAX 255

/* Opens a part of a path below folder_fd. Links are not followed, so that a
 * manifest from elsewhere cannot make a desk publish its own files. */
static int open_part(int folder_fd, const char *part, size_t len, int flags)
{
    char name[PART_MAX + 1];

    if (len > PART_MAX) {
        errno = ENAMETOOLONG;
        return -1;
    }
    memcpy(name, part, len);
    name[len] = '\0';
    return openat(folder_fd, name,
                  O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NOCTTY | O_NONBLOCK |
                      flags);
}

static int open_below(int folder_fd, const char *file)
{
    int fd = folder_fd;
    const char *part = file;

    for (;;) {
        size_t len = strcspn(part, "/");
        bool is_last = part[len] == '\0';
        int next = open_part(fd, part, len, is_last ? 0 : O_DIRECTORY);
        int why = errno;

        if (fd != folder_fd) {
            (void)close(fd);
        }
        errno = why;
        if (next < 0 || is_last) {
            return next;
        }
        fd = next;
        part += len + 1;
    }
}

static enum cli_exit open_capture(const struct cli_load *load, const char *file,
                                  int *fd_out)
{
    struct stat info;
    int fd = open_below(load->folder_fd, file);

    if (fd < 0) {
        cli_report("%s: %s", file,
                   errno == ELOOP ? "it is a symbolic link" : strerror(errno));
        return errno == EACCES ? CLI_ENVIRONMENT : CLI_REFUSED;
    }
    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) {
        cli_report("%s: it is not a regular file", file);
        (void)close(fd);
        return CLI_REFUSED;
    }
    *fd_out = fd;
    return CLI_DONE;
}

static enum cli_exit check_hash(const struct cli_manifest_capture *capture,
                                const uint8_t *sha256)
{
    char text[2 * ASSAY_HASH_SIZE + 1];

    if (capture->sha256 == NULL) {
        return CLI_DONE;
    }
    (void)sodium_bin2hex(text, sizeof(text), sha256, ASSAY_HASH_SIZE);
    if (strcmp(text, capture->sha256) != 0) {
        cli_report("%s: its SHA-256 is %s, but the manifest says %s",
                   capture->file, text, capture->sha256);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static void show_note(void *context, enum capture_note note,
                      const char *subject, uint64_t number)
{
    (void)context;
    cli_capture_note(note, subject, number);
}

/* Stores one capture's bytes, and tells the media type where nobody did. */
static enum cli_exit store_bytes(struct cli_load *load, size_t index)
{
    const struct cli_manifest_capture *capture =
        &load->manifest->captures[index];
    struct cli_load_capture *found = &load->captures[index];
    struct capture_job job = {.ledger = load->context->ledger,
                              .note = show_note};
    struct assay_capture stored = {.size = 0};
    int fd = -1;
    enum cli_exit exit_code = open_capture(load, capture->file, &fd);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (capture->media_type != NULL) {
        stored.media_type = assay_bytes_of(capture->media_type);
    }
    const enum capture_reason reason =
        capture_store_file(&job, capture->file, fd, &stored);
    (void)close(fd);
    if (reason != CAPTURE_OK) {
        return job.err == ASSAY_E_STOPPED ? cli_load_stopped()
                                          : cli_capture_report(&job, reason);
    }
    exit_code = check_hash(capture, stored.sha256);
    if (exit_code == CLI_DONE && capture->captured_at != NULL) {
        exit_code = cli_input_time(capture->captured_at, &found->captured_at_s);
    }
    memcpy(found->sha256, stored.sha256, sizeof(found->sha256));
    found->size = stored.size;
    found->media_type = (const char *)stored.media_type.data;
    return exit_code;
}

static enum cli_exit check_places(struct cli_load *load, size_t index)
{
    const enum cli_exit exit_code = cli_load_places(load, index);

    return exit_code == CLI_INTERRUPTED ? cli_load_stopped() : exit_code;
}

enum cli_exit cli_load_stopped(void)
{
    cli_report("interrupted. Nothing was loaded. Run the command again; files "
               "that were copied already are not copied twice.");
    return CLI_INTERRUPTED;
}

enum cli_exit cli_load_files(struct cli_load *load)
{
    enum cli_exit exit_code = CLI_DONE;
    bool has_original = false;

    for (size_t index = 0;
         exit_code == CLI_DONE && index < load->manifest->capture_count;
         index++) {
        cli_progress_show(&load->watch.progress, index,
                          load->manifest->capture_count, "captures stored");
        exit_code = store_bytes(load, index);
        if (exit_code == CLI_DONE) {
            exit_code = check_places(load, index);
        }
        has_original |= !load->manifest->captures[index].whole;
    }
    cli_progress_end(&load->watch.progress);
    if (exit_code == CLI_DONE && has_original) {
        cli_original_tell("\"whole\": true to its capture");
    }
    return exit_code;
}
