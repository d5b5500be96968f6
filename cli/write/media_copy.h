/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media_copy.h - the copy that a place names in place of a picture or recording
 * that it shows. A file that gains nothing from a copy is named itself.
 */
#ifndef ASSAY_CLI_WRITE_MEDIA_COPY_H
#define ASSAY_CLI_WRITE_MEDIA_COPY_H

#include "place_checks.h"

/* Fills in copy, for cli_post_put, if the place needs one. Warns of a position
 * or an owner's name that others get all the same. copy may be NULL if nothing
 * is shown. */
enum cli_exit cli_media_copy(const struct cli_place_file *file,
                             const struct assay_place *place,
                             struct cli_post *copy);

/* Whether a picture or recording on this node has a GPS position. */
bool cli_media_has_position(struct store_ledger *ledger,
                            const struct assay_capture *capture);

#endif
