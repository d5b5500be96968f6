/* SPDX-License-Identifier: Apache-2.0 */
/*
 * viewer.h - shows a capture's file on the desktop. Anybody may have made the
 * capture, so only types that can't run as programs are opened.
 */
#ifndef ASSAY_CLI_CAPTURE_VIEWER_H
#define ASSAY_CLI_CAPTURE_VIEWER_H

#include "../context.h"

/* Copies the file of the capture that text names into a temporary folder,
 * prints its path, and gives it to xdg-open if there is a desktop. */
enum cli_exit cli_viewer_open(struct cli_context *context, const char *text);

/* Prints the text of the capture with this id, as quotes are found in it. */
enum cli_exit cli_viewer_print(struct cli_context *context, const char *text,
                               bool marks_pages);

#endif
