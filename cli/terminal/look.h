/* SPDX-License-Identifier: Apache-2.0 */
/*
 * look.h - the width, colours and characters that suit a terminal or a pipe.
 */
#ifndef ASSAY_CLI_TERMINAL_LOOK_H
#define ASSAY_CLI_TERMINAL_LOOK_H

#include <stdbool.h>
#include <stdio.h>

#define CLI_WIDTH_DEFAULT 80
#define CLI_WIDTH_MIN 40
#define CLI_WIDTH_MAX 120 /* Longer lines are not read with ease. */

/* What the output is like. */
struct cli_look {
    size_t width; /* Columns. */
    bool has_colour;
    bool is_utf8; /* Else everything is written in ASCII. */
    bool is_terminal;
    bool keeps_texts; /* None is cut short to fit the width. */
};

/* The nearest width from CLI_WIDTH_MIN to CLI_WIDTH_MAX. */
size_t cli_width_within(size_t width);

/*
 * How out is best written. A terminal has its own width, and colours unless
 * NO_COLOR is set or TERM is "dumb". A pipe or file has 80 columns, and gets
 * whole texts. Both get UTF-8 where the user's locale says so; a pipe or file
 * also where no locale is set.
 */
struct cli_look cli_look_of(FILE *out);

/* Whether out is a terminal: for programs one entry of a list is one line. */
bool cli_is_terminal(FILE *out);

#endif
