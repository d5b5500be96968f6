/* SPDX-License-Identifier: Apache-2.0 */
/*
 * key.h - a question that is answered with one key.
 */
#ifndef ASSAY_CLI_TERMINAL_KEY_H
#define ASSAY_CLI_TERMINAL_KEY_H

/* Writes a prompt and waits for one of the keys on standard input, a terminal.
 * What was typed before is dropped. Returns 0 for Ctrl-D, if the terminal is
 * gone, or once stop_fd can be read. */
char cli_key_ask(const char *prompt, int stop_fd, const char *keys);

#endif
