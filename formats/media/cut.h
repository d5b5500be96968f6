/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cut.h - whether a file of video or sound ends too early, by the lengths that
 * its container states. It reads a few headers, and needs no other program.
 */
#ifndef ASSAY_FORMATS_MEDIA_CUT_H
#define ASSAY_FORMATS_MEDIA_CUT_H

#include <stdbool.h>

/* False also for formats and live recordings that state no length. */
bool fmt_media_is_cut(int fd);

#endif
