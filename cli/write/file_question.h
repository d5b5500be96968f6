/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_question.h - tells a person what of a local file leaves the desk, and
 * asks before it goes out whole.
 */
#ifndef ASSAY_CLI_WRITE_FILE_QUESTION_H
#define ASSAY_CLI_WRITE_FILE_QUESTION_H

#include "../context.h"
#include "workflow/capture/file_kind.h"

/* Shows the file's beginning, and sets the context's file_answer. It asks only
 * once in a command. CLI_NO, with a note, if the person stops. */
enum cli_exit cli_file_ask(struct cli_context *context,
                           const struct assay_capture *capture,
                           const struct capture_file *file);

/* Before the pages of a web archive are signed: says what they may give away,
 * and asks if a person is there. CLI_NO, with a note, if the person stops. */
enum cli_exit cli_file_ask_of_archive(bool asks);

/* For a file that is being signed, and about which nobody was asked: says that
 * an unread file stays, and what a saved page may give away. */
void cli_file_tell(const struct capture_file *file);

#endif
