/* SPDX-License-Identifier: Apache-2.0 */
#include "reading.h"

#include "ascii.h"
#include "document.h"
#include "markup.h"
#include "merkle.h"
#include "mime.h"

bool assay_reading_has_text(struct assay_bytes media_type)
{
    return assay_format_of(media_type) != ASSAY_FORMAT_NONE;
}

enum assay_err assay_reading_add(struct assay_bytes media_type,
                                 struct assay_bytes bytes,
                                 struct assay_lines *lines)
{
    const enum assay_format format = assay_format_of(media_type);

    if (format == ASSAY_FORMAT_NONE) {
        return ASSAY_E_NOT_FOUND;
    }
    if (format == ASSAY_FORMAT_MIME) {
        assay_mime_read(media_type, bytes, lines);
    } else {
        assay_document_read(media_type, bytes, lines);
    }
    return assay_buffer_err(&lines->text);
}

enum assay_err assay_reading_add_marked(struct assay_bytes media_type,
                                        struct assay_bytes bytes,
                                        struct assay_lines *lines)
{
    struct assay_buffer runs = {0};
    struct assay_lines read = {.marks_paragraphs = lines->marks_paragraphs,
                               .runs = &runs};
    const enum assay_err err = assay_reading_add(media_type, bytes, &read);

    assay_markup_move(&read, lines);
    return err == ASSAY_OK ? assay_buffer_err(&lines->text) : err;
}

enum assay_err assay_reading_text(struct assay_bytes media_type,
                                  struct assay_bytes bytes,
                                  struct assay_buffer *text_out)
{
    struct assay_lines lines = {0};
    const enum assay_err err = assay_reading_add(media_type, bytes, &lines);

    if (err != ASSAY_OK) {
        assay_buffer_clear(&lines.text);
        return err;
    }
    *text_out = lines.text;
    return ASSAY_OK;
}

void assay_reading_root(struct assay_bytes text,
                        uint8_t root_out[ASSAY_HASH_SIZE])
{
    struct assay_merkle tree = {.len = 0};

    do {
        assay_merkle_add_line(&tree, assay_ascii_line(&text));
    } while (text.len > 0);
    assay_merkle_end(&tree, root_out);
}
