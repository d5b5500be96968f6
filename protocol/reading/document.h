/* SPDX-License-Identifier: Apache-2.0 */
/*
 * document.h - the text of a single document: plain text, a page or subtitles.
 * Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_DOCUMENT_H
#define ASSAY_PROTOCOL_READING_DOCUMENT_H

#include "lines.h"

/* The forms of RECORDS 11.1. */
enum assay_format {
    ASSAY_FORMAT_NONE,
    ASSAY_FORMAT_PLAIN,
    ASSAY_FORMAT_HTML,
    ASSAY_FORMAT_XHTML,
    ASSAY_FORMAT_WEBVTT,
    ASSAY_FORMAT_SUBRIP,
    ASSAY_FORMAT_MIME
};

enum assay_format assay_format_of(struct assay_bytes media_type);

/* Adds the text of a document whose format is neither NONE nor MIME. */
void assay_document_read(struct assay_bytes media_type,
                         struct assay_bytes bytes, struct assay_lines *lines);

#endif
