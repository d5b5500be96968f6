/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mime.h - the text of a mail, or of a page saved as a single file (MHTML), by
 * RECORDS 11.6. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_MIME_H
#define ASSAY_PROTOCOL_READING_MIME_H

#include "headers.h"
#include "lines.h"

void assay_mime_read(struct assay_bytes media_type, struct assay_bytes file,
                     struct assay_lines *lines);

/* Adds a struct assay_entity for each outermost part that has a media type. */
void assay_mime_list(struct assay_bytes file, const char *essence,
                     struct assay_buffer *entities);

#endif
