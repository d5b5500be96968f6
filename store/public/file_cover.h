/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_cover.h - whether a saved file is taken down or hidden with another one:
 * a capture of the same bytes (a twin), its thread or its page.
 *
 * A black-out must uncover nothing. It erases the hash by which twins are
 * found, but the list of erasures keeps that. So a copy goes with whatever its
 * original went with, and a blacked-out capture still covers its twins.
 * Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_FILE_COVER_H
#define ASSAY_STORE_PUBLIC_FILE_COVER_H

#include "visibility.h"

/* Failures are noted in the visibility. */
bool store_file_is_covered(struct store_visibility *visibility,
                           const struct assay_record *capture);

/* Finds a team's takedown of a capture or of a twin. Adds to an array the ids
 * of those of them that are published, and have no takedown of their own.
 * ASSAY_E_NOT_FOUND, the view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_file_list_taken_along(struct store_view *view,
                                           const struct assay_id *team,
                                           const struct assay_id *capture,
                                           struct assay_id *takedown_out,
                                           struct assay_buffer *ids);

#endif
