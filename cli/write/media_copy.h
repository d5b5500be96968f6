/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media_copy.h - the copy without metadata that a place names in place of a
 * local picture or recording.
 */
#ifndef ASSAY_CLI_WRITE_MEDIA_COPY_H
#define ASSAY_CLI_WRITE_MEDIA_COPY_H

#include "place_checks.h"

/* Puts such a copy into copy, for cli_post_put, if the place shows the file, or
 * cites a picture without a quote. CLI_REFUSED if the file is to be shown and
 * no copy can be made. copy may be NULL unless the file stays or is shown. */
enum cli_exit cli_media_copy(const struct cli_place_file *file,
                             const struct assay_place *place,
                             struct cli_post *copy);

#endif
