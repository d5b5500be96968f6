/* SPDX-License-Identifier: Apache-2.0 */
#include "open_thread.h"

#include "../report.h"
#include "../thread_option.h"
#include "formats/input/media_type.h"
#include "formats/warc/limited_buffer.h"
#include "messages.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "system/files.h"
#include "workflow/capture/live_thread.h"
#include "workflow/capture/saved_thread.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

static enum cli_exit report(const char *name, enum assay_err err,
                            const struct fmt_thread *thread)
{
    if (err == ASSAY_OK) {
        return CLI_DONE;
    }
    if (err == ASSAY_E_NOMEM || thread->problem == NULL) {
        return cli_report_err(name, err, NULL);
    }
    cli_report("%s: %s", name, thread->problem);
    return CLI_REFUSED;
}

static bool is_pdf(struct assay_bytes bytes)
{
    return assay_ascii_has(bytes, 0, "%pdf-");
}

static enum assay_err read_all(int fd, struct assay_buffer *bytes)
{
    uint8_t piece[16384];
    size_t len = sizeof(piece);
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && len == sizeof(piece)) {
        err = system_files_read(fd, piece, sizeof(piece), &len);
        if (err == ASSAY_OK) {
            err = fmt_buffer_add(bytes, (struct assay_bytes){piece, len},
                                 ASSAY_CAPTURE_MAX);
        }
    }
    return err;
}

static enum cli_exit open_file(const struct cli_thread_source *source,
                               struct fmt_thread *thread)
{
    const bool is_input = strcmp(source->name, "-") == 0;
    const int fd = is_input
                       ? STDIN_FILENO
                       : open(source->name, O_RDONLY | O_CLOEXEC | O_NOCTTY);
    struct assay_buffer bytes = {0};
    struct stat info;

    if (fd < 0) {
        cli_report("%s: %s. Give a file, a capture's id, or a web address that "
                   "begins with https:// or http://.",
                   source->name, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    enum assay_err err = read_all(fd, &bytes);

    if (err == ASSAY_OK) {
        struct fmt_thread_file file = {.bytes = assay_buffer_bytes(&bytes),
                                       .url = source->url};

        file.media_type =
            assay_bytes_of(fmt_media_type(source->name, file.bytes));
        err = is_pdf(file.bytes) ? capture_thread_of_pdf(&file, thread)
                                 : fmt_thread_read(&file, thread);
    } else if (err == ASSAY_E_LIMIT) {
        thread->problem = "The file has more than 64 MiB. Export a shorter "
                          "period, without media.";
    } else if (fstat(fd, &info) == 0 && S_ISDIR(info.st_mode)) {
        thread->problem = "This is a folder. Name a file in it, such as "
                          "result.json, messages.html or _chat.txt.";
    }
    if (err == ASSAY_OK && thread->is_encoding_unclear) {
        thread->problem = FMT_THREAD_UNCLEAR_ENCODING;
        err = ASSAY_E_MALFORMED;
    }
    if (!is_input) {
        system_files_close(fd);
    }
    assay_buffer_clear(&bytes);
    return report(is_input ? "standard input" : source->name, err, thread);
}

static enum cli_exit open_address(const struct cli_thread_source *source,
                                  struct fmt_thread *thread)
{
    struct capture_job job = {.allows_private = source->allows_private,
                              .refuses_login = true,
                              .timeout_s = source->timeout_s > 0
                                               ? source->timeout_s
                                               : CAPTURE_FETCH_TIMEOUT_S};
    struct capture_live_thread live = {0};
    enum cli_exit code = cli_capture_report(
        &job, capture_live_thread_visit(&job, source->name, &live));

    if (code == CLI_DONE) {
        enum assay_err err = capture_live_thread_read(&job, NULL, &live);
        const struct fmt_thread_file file = {
            .bytes = assay_buffer_bytes(&live.page), .url = live.thread.url};

        if (live.outcome != CAPTURE_REFUSED && is_pdf(file.bytes)) {
            err = capture_thread_of_pdf(&file, thread);
        } else {
            *thread = live.thread;
            live.thread = (struct fmt_thread){0};
        }
        code = report(source->name, err, thread);
    }
    capture_live_thread_clear(&live);
    return code;
}

enum cli_exit cli_thread_open(struct cli_context *context,
                              struct store_view *view,
                              const struct cli_thread_source *source,
                              struct fmt_thread *thread_out)
{
    const struct assay_bytes name = assay_bytes_of(source->name);
    struct assay_id id;

    *thread_out = (struct fmt_thread){0};
    if (store_url_begins(name, 0)) {
        return open_address(source, thread_out);
    }
    if (!cli_thread_is_id(source->name)) {
        return open_file(source, thread_out);
    }
    const enum cli_exit code =
        cli_context_record(view, source->name, ASSAY_KIND_CAPTURE, &id);

    if (code != CLI_DONE) {
        return code;
    }
    return report(source->name,
                  capture_thread_open(context->ledger, view, &id, thread_out),
                  thread_out);
}
