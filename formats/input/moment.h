/* SPDX-License-Identifier: Apache-2.0 */
/*
 * moment.h - a moment of a video or a recording, as players show it.
 */
#ifndef ASSAY_FORMATS_INPUT_MOMENT_H
#define ASSAY_FORMATS_INPUT_MOMENT_H

#include <stdbool.h>
#include <stdint.h>

#define FMT_MOMENT_SIZE 16

/* Reads "83", "1:23" or "1:02:03", up to ASSAY_POSITION_MAX seconds. */
bool fmt_moment_read(const char *text, uint32_t *moment_s_out);

/* Writes "1:23" or "1:02:03". */
void fmt_moment_write(uint32_t moment_s, char text_out[FMT_MOMENT_SIZE]);

#endif
