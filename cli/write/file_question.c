/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Callers ask about a file when it is captured if the team keeps no drafts, and
 * otherwise with the first claim or source that names it.
 */
#include "file_question.h"

#include "../interrupt.h"
#include "../quote/quote.h"
#include "../report.h"
#include "confirm.h"
#include "formats/text/display.h"
#include "protocol/reading/ascii.h"

#include <stdio.h>

#define SHOWN_LINES_MAX 6
#define SHOWN_LINE_LEN_MAX 72

#define ACCOUNT                                                                \
    "A page that was saved in a browser may name the account that was logged " \
    "in"

static void show_line(struct assay_bytes line)
{
    size_t len = line.len;

    while (len > SHOWN_LINE_LEN_MAX ||
           (len > 0 && len < line.len && (line.data[len] & 0xc0U) == 0x80)) {
        len--;
    }
    cli_note("  %.*s%s", (int)len, line.data, len < line.len ? "\u2026" : "");
}

static enum cli_exit show_beginning(struct store_ledger *ledger,
                                    const struct assay_capture *capture)
{
    struct cli_quotable page = {0};
    const enum cli_exit code = cli_quotable_open(&page, ledger, capture);
    struct assay_bytes rest = ASSAY_BYTES_NONE;

    if (code == CLI_DONE && page.problem == NULL) {
        rest = page.text->original;
    }
    if (rest.len > 0) {
        cli_note("It begins:");
    }
    for (size_t i = 0; i < SHOWN_LINES_MAX && rest.len > 0; i++) {
        show_line(assay_ascii_line(&rest));
    }
    cli_quotable_close(&page);
    return code;
}

static enum cli_file_answer read_answer(bool has_text)
{
    char line[64];

    (void)fputs(has_text ? "Send the whole file (y), only the words that you "
                           "quote (q), or nothing (n)? "
                         : "Send the whole file (y/n)? ",
                stderr);
    const struct assay_bytes answer =
        assay_ascii_trim(assay_bytes_of(fgets(line, sizeof(line), stdin)));

    if (assay_ascii_is(answer, "y") || assay_ascii_is(answer, "yes")) {
        return CLI_FILE_WHOLE;
    }
    return has_text && assay_ascii_is(answer, "q") ? CLI_FILE_KEPT
                                                   : CLI_FILE_UNASKED;
}

enum cli_exit cli_file_ask(struct cli_context *context,
                           const struct assay_capture *capture,
                           const struct capture_file *file)
{
    const bool has_text = capture_file_may_be_chat(capture->media_type);
    char size[FMT_SIZE_MAX];

    if (context->file_answer != CLI_FILE_UNASKED) {
        return CLI_DONE;
    }
    /* Nothing is signed yet, so Ctrl-C may end the program. */
    cli_interrupt_release();
    if (cli_interrupt_has_come()) {
        return CLI_INTERRUPTED;
    }
    fmt_size(capture->size, size);
    cli_note("Partners can get all of this file once it is public, with any "
             "metadata: %s, %.*s.",
             size, (int)capture->media_type.len, capture->media_type.data);
    const enum cli_exit code =
        has_text ? show_beginning(context->ledger, capture) : CLI_DONE;

    if (code != CLI_DONE) {
        return code;
    }
    if (file->kind == CAPTURE_SAVED_PAGE) {
        cli_note(ACCOUNT ", also where the page doesn't show it.");
    }
    context->file_answer = read_answer(has_text);
    if (context->file_answer == CLI_FILE_UNASKED) {
        cli_note("%sNothing was signed.", feof(stdin) ? "\n" : "");
        return CLI_NO;
    }
    return CLI_DONE;
}

enum cli_exit cli_file_ask_of_archive(bool asks)
{
    cli_note("Warning: " ACCOUNT ". Partners get each page of this archive "
             "whole, once the page is public.");
    return asks ? cli_confirm_ask() : CLI_DONE;
}

void cli_file_tell(const struct capture_file *file)
{
    if (file->kind == CAPTURE_UNREAD) {
        cli_note("The file could not be read to its end, because %s. It may be "
                 "a private chat, so it stays in your desk. If all of it may "
                 "go out, give its id to: assay publish",
                 file->cause);
    } else if (file->kind == CAPTURE_KEPT) {
        cli_note(
            "Your desk keeps this file as a private original, so it stays. If "
            "all of it may go out, give its id to: assay publish");
    } else if (file->kind == CAPTURE_SAVED_PAGE) {
        cli_note("Warning: " ACCOUNT ", and partners get the whole file. If "
                 "this one does, erase it. On a terminal or in the desk app, "
                 "you can send only the words that you quote.");
    }
}
