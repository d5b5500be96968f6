/* SPDX-License-Identifier: Apache-2.0 */
/*
 * position.h - looks for a GPS position in a recording that ffprobe can't
 * examine. It searches the whole file for the two forms that phones write.
 */
#ifndef ASSAY_FORMATS_MEDIA_POSITION_H
#define ASSAY_FORMATS_MEDIA_POSITION_H

#include <stdbool.h>

/* False also if the file can't be read. */
bool fmt_media_has_position(int fd);

#endif
