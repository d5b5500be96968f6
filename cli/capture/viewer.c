/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The file's hash is checked, and it is copied into a private folder in the
 * ledger's cache, which every erasure of a file empties. HTML, SVG and text are
 * shown through view.html beside the copy, in a frame without scripts or remote
 * images and styles. MHTML, PDF, PNG, JPEG, GIF, WebP, MP4, QuickTime, MP3,
 * Ogg, WAV and FLAC go to xdg-open if their first bytes fit the type. Other
 * types are not opened.
 */

#include "viewer.h"

#include "../quote/quote.h"
#include "../report.h"
#include "formats/warc/http_exchange.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/declaration.h"
#include "protocol/reading/headers.h"
#include "store/captures/cache.h"
#include "store/captures/file.h"
#include "system/files.h"
#include "system/process.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* The page stands in a frame that runs no script and loads nothing. */
#define FRAME_BEGIN                                                            \
    "<!doctype html><meta charset=utf-8><title>Saved page</title>"             \
    "<meta http-equiv=Content-Security-Policy content=\"default-src 'none'; "  \
    "style-src 'unsafe-inline'; img-src data:; font-src data:\">"              \
    "<iframe sandbox style=\"position:fixed;inset:0;width:100%;height:100%;"   \
    "border:0\" srcdoc=\""
#define FRAME_END "\"></iframe>\n"

enum showing { SHOW_NOT, SHOW_AS_IS, SHOW_IN_FRAME };

struct form {
    const char *type;
    const char *name;
    enum showing showing;
    /* Some desktops choose the program by the first bytes, so these must fit.
     */
    const char *mark;
    size_t mark_pos;
};

static const struct form forms[] = {
    {"text/html", "capture.html", SHOW_IN_FRAME, "", 0},
    {"application/xhtml+xml", "capture.xhtml", SHOW_IN_FRAME, "", 0},
    {"image/svg+xml", "capture.svg", SHOW_IN_FRAME, "", 0},
    {"multipart/related", "capture.mhtml", SHOW_AS_IS, "from:", 0},
    {"application/x-mimearchive", "capture.mhtml", SHOW_AS_IS, "from:", 0},
    {"application/pdf", "capture.pdf", SHOW_AS_IS, "%pdf-", 0},
    {"image/png", "capture.png", SHOW_AS_IS, "png\r\n", 1},
    {"image/jpeg", "capture.jpg", SHOW_AS_IS, "\xff\xd8\xff", 0},
    {"image/gif", "capture.gif", SHOW_AS_IS, "gif8", 0},
    {"image/webp", "capture.webp", SHOW_AS_IS, "riff", 0},
    {"video/mp4", "capture.mp4", SHOW_AS_IS, "ftyp", 4},
    {"video/quicktime", "capture.mov", SHOW_AS_IS, "ftyp", 4},
    {"audio/mp4", "capture.m4a", SHOW_AS_IS, "ftyp", 4},
    {"audio/wav", "capture.wav", SHOW_AS_IS, "wave", 8},
    {"audio/flac", "capture.flac", SHOW_AS_IS, "flac", 0},
    {"video/webm", "capture.webm", SHOW_NOT, "", 0},
    {"audio/mpeg", "capture.mp3", SHOW_AS_IS, "id3", 0},
    {"audio/ogg", "capture.ogg", SHOW_AS_IS, "oggs", 0},
    {"message/rfc822", "capture.eml", SHOW_NOT, "", 0},
    {"application/warc", "capture.warc", SHOW_NOT, "", 0},
};
static const struct form text_form = {"", "capture.txt", SHOW_IN_FRAME, "", 0};
static const struct form other_form = {"", "capture.bin", SHOW_NOT, "", 0};

struct copy {
    struct assay_bytes type;
    int fd;
    struct assay_bytes bytes; /* Only for a frame. */
    const struct form *form;
    bool is_safe; /* To give to the desktop. */
    char folder[PATH_MAX];
    char path[PATH_MAX]; /* Of the file written last. */
};

static const struct form *form_of(struct assay_bytes type)
{
    for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
        if (fmt_http_is(type, forms[i].type)) {
            return &forms[i];
        }
    }
    return assay_capture_is_text(type) ? &text_form : &other_form;
}

/* Without bytes, it writes the capture. */
static enum assay_err write_file(struct copy *copy, const char *name,
                                 struct assay_bytes bytes)
{
    if (snprintf(copy->path, sizeof(copy->path), "%s/%s", copy->folder, name) >=
        PATH_MAX) {
        return ASSAY_E_LIMIT;
    }
    int fd = open(copy->path, O_WRONLY | O_CREAT | O_EXCL, 0600);
    enum assay_err err = fd < 0               ? ASSAY_E_IO
                         : bytes.data == NULL ? system_files_copy(copy->fd, fd)
                                              : system_files_write(fd, bytes);
    system_files_close(fd);
    return err;
}

static void add_as_attribute(struct assay_buffer *frame,
                             struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len; pos++) {
        uint8_t byte = text.data[pos];

        if (byte == '&' || byte == '"') {
            assay_buffer_add(frame,
                             assay_bytes_of(byte == '&' ? "&amp;" : "&quot;"));
        } else {
            assay_buffer_add_byte(frame, byte);
        }
    }
}

static enum assay_err write_frame(struct copy *copy)
{
    const struct assay_charset *charset =
        assay_charset_find(assay_header_parameter(copy->type, "charset"));
    struct assay_buffer text = {0};
    struct assay_buffer frame = {0};

    assay_buffer_add(&frame, assay_bytes_of(FRAME_BEGIN));
    if (copy->form == &text_form) {
        assay_buffer_add(
            &frame, assay_bytes_of("<plaintext style='white-space:pre-wrap'>"));
    } else if (charset == NULL) {
        charset = assay_declaration_find(
            copy->bytes, !fmt_http_is(copy->type, "text/html"), &text);
        text.len = 0;
    }
    (void)assay_charset_decode(charset, copy->bytes, &text);
    add_as_attribute(&frame, assay_buffer_bytes(&text));
    assay_buffer_add(&frame, assay_bytes_of(FRAME_END));
    assay_buffer_clear_for(&text, &frame);
    enum assay_err err = assay_buffer_err(&frame);
    if (err == ASSAY_OK) {
        err = write_file(copy, "view.html", assay_buffer_bytes(&frame));
    }
    assay_buffer_clear(&frame);
    return err;
}

static enum cli_exit write_copy(struct store_ledger *ledger, struct copy *copy)
{
    enum assay_err err = store_cache_make_opened(ledger, copy->folder);

    if (err == ASSAY_OK) {
        err = write_file(copy, copy->form->name, ASSAY_BYTES_NONE);
    }
    if (err == ASSAY_OK && copy->form->showing == SHOW_IN_FRAME) {
        err = write_frame(copy);
    }
    if (err != ASSAY_OK) {
        cli_report(
            "the copy could not be written to the ledger's folder cache: %s.",
            assay_err_phrase(err));
        return CLI_ENVIRONMENT;
    }
    (void)printf("%s/%s\n", copy->folder, copy->form->name);
    return cli_report_output();
}

static enum cli_exit find_capture(struct store_view *view, const char *text,
                                  struct assay_capture *capture_out)
{
    struct store_row row;
    enum cli_exit exit_code =
        cli_context_row(view, text, ASSAY_KIND_CAPTURE, &row);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (row.record.body.data == NULL ||
        assay_capture_read(row.record.body, capture_out, NULL) != ASSAY_OK) {
        cli_report("this capture was erased, or can't be read here. See: assay "
                   "show %s",
                   text);
        return CLI_NO;
    }
    return CLI_DONE;
}

static void print_pages(struct assay_bytes text, struct assay_bytes pages)
{
    size_t done = 0;

    for (size_t at = 0; at < pages.len; at += sizeof(done)) {
        size_t begin;

        memcpy(&begin, pages.data + at, sizeof(begin));
        if (begin < text.len) {
            (void)fwrite(text.data + done, 1, begin - done, stdout);
            (void)putchar('\f');
            done = begin;
        }
    }
    (void)fwrite(text.data + done, 1, text.len - done, stdout);
    (void)putchar('\n');
}

static enum cli_exit print_text(struct store_ledger *ledger,
                                const struct assay_capture *capture,
                                bool marks_pages)
{
    struct capture_quotable page = {0};
    enum cli_exit exit_code = cli_quotable_open(&page, ledger, capture);

    if (exit_code == CLI_DONE && page.problem != NULL) {
        cli_report("there is no text, because %s.", page.problem);
        exit_code = CLI_NO;
    }
    if (exit_code == CLI_DONE && page.text->original.len > 0) {
        print_pages(page.text->original,
                    marks_pages ? assay_buffer_bytes(&page.pdf.pages)
                                : ASSAY_BYTES_NONE);
        exit_code = cli_report_output();
    }
    capture_quotable_close(&page);
    return exit_code;
}

static enum assay_err open_capture(struct store_ledger *ledger,
                                   const struct assay_capture *capture,
                                   struct copy *copy)
{
    uint8_t room[16];
    struct assay_bytes head = {room, 0};
    uint64_t size = 0;
    enum assay_err err =
        store_captures_open(ledger, capture->sha256, &copy->fd, &size);

    copy->type = capture->media_type;
    copy->form = form_of(copy->type);
    if (err == ASSAY_OK) {
        err = system_files_read_at(copy->fd, 0, room, sizeof(room), &head.len);
    }
    copy->is_safe =
        copy->form->showing != SHOW_NOT &&
        assay_ascii_has(head, copy->form->mark_pos, copy->form->mark);
    return err == ASSAY_OK && copy->form->showing == SHOW_IN_FRAME
               ? store_captures_read(ledger, capture->sha256, &copy->bytes)
               : err;
}

static enum cli_exit make_copy(struct cli_context *context,
                               struct store_view *view, const char *text,
                               struct copy *copy)
{
    struct assay_capture capture = {.size = 0};
    enum cli_exit exit_code = find_capture(view, text, &capture);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    enum assay_err err = open_capture(context->ledger, &capture, copy);
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report(
            "the file of this capture is not in this ledger. Sync with a node "
            "that has it, or import an export that was made with --captures.");
        return CLI_NO;
    }
    exit_code = err == ASSAY_OK ? write_copy(context->ledger, copy)
                                : cli_report_err(text, err, NULL);
    system_files_close(copy->fd);
    store_captures_release(copy->bytes);
    return exit_code;
}

static bool is_set(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0';
}

static enum cli_exit show(const struct copy *copy)
{
    const char *const argv[] = {"xdg-open", copy->path, NULL};
    const struct system_process process = {
        .argv = argv,
        .fds = {STDIN_FILENO, STDERR_FILENO, STDERR_FILENO},
        .fd_count = 3};

    if (!copy->is_safe) {
        cli_note("Assay doesn't open this kind of file. Open the copy yourself "
                 "if you trust it.");
        return CLI_DONE;
    }
    if (!is_set("DISPLAY") && !is_set("WAYLAND_DISPLAY")) {
        cli_note("There is no desktop here. To see the capture, open %s",
                 copy->path);
        return CLI_DONE;
    }
    if (system_process_wait(system_process_start(&process)) != 0) {
        cli_report("xdg-open is missing or found no program for the file. "
                   "Install the package xdg-utils, or open %s",
                   copy->path);
        return CLI_ENVIRONMENT;
    }
    return CLI_DONE;
}

enum cli_exit cli_viewer_open(struct cli_context *context, const char *text)
{
    struct copy copy = {.fd = -1};
    struct store_view *view = NULL;
    enum cli_exit exit_code = cli_context_view(context, STORE_NOW, &view);

    if (exit_code == CLI_DONE) {
        exit_code = make_copy(context, view, text, &copy);
    }
    store_view_end(view);
    /* The viewer may run for hours. */
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    if (exit_code == CLI_DONE) {
        exit_code = show(&copy);
    }
    return exit_code;
}

enum cli_exit cli_viewer_print(struct cli_context *context, const char *text,
                               bool marks_pages)
{
    struct assay_capture capture = {.size = 0};
    struct store_view *view = NULL;
    enum cli_exit exit_code = cli_context_view(context, STORE_NOW, &view);

    if (exit_code == CLI_DONE) {
        exit_code = find_capture(view, text, &capture);
    }
    if (exit_code == CLI_DONE) {
        exit_code = print_text(context->ledger, &capture, marks_pages);
    }
    store_view_end(view);
    return exit_code;
}
