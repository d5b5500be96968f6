/* SPDX-License-Identifier: Apache-2.0 */
#include "document.h"

#include "../kinds/capture.h"
#include "ascii.h"
#include "declaration.h"
#include "headers.h"
#include "html.h"
#include "subtitles.h"

static const struct {
    char essence[28];
    enum assay_format format;
} formats[] = {
    {"text/html", ASSAY_FORMAT_HTML},
    {"application/xhtml+xml", ASSAY_FORMAT_XHTML},
    {"image/svg+xml", ASSAY_FORMAT_XHTML},
    {"text/vtt", ASSAY_FORMAT_WEBVTT},
    {"application/x-subrip", ASSAY_FORMAT_SUBRIP},
    {"message/rfc822", ASSAY_FORMAT_MIME},
    {"multipart/related", ASSAY_FORMAT_MIME},
    {"application/x-mimearchive", ASSAY_FORMAT_MIME},
};

static void read_plain(struct assay_bytes rest, struct assay_lines *lines)
{
    while (rest.len > 0) {
        assay_lines_add(lines, assay_ascii_line(&rest));
        assay_lines_break(lines);
    }
}

enum assay_format assay_format_of(struct assay_bytes media_type)
{
    struct assay_bytes essence = assay_header_essence(media_type);

    for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
        if (assay_ascii_is(essence, formats[i].essence)) {
            return formats[i].format;
        }
    }
    return assay_capture_is_text(essence) ? ASSAY_FORMAT_PLAIN
                                          : ASSAY_FORMAT_NONE;
}

void assay_document_read(struct assay_bytes media_type,
                         struct assay_bytes bytes, struct assay_lines *lines)
{
    enum assay_format format = assay_format_of(media_type);
    bool is_xml = format == ASSAY_FORMAT_XHTML;
    bool is_page = is_xml || format == ASSAY_FORMAT_HTML;
    const struct assay_charset *charset =
        assay_charset_find(assay_header_parameter(media_type, "charset"));
    struct assay_buffer decoded = {0};

    if (charset == NULL && is_page) {
        charset = assay_declaration_find(bytes, is_xml, &decoded);
        decoded.len = 0;
    }
    (void)assay_charset_decode(charset, bytes, &decoded);
    struct assay_bytes source = assay_buffer_bytes(&decoded);
    if (is_page) {
        assay_html_read(source, is_xml, lines);
    } else if (format == ASSAY_FORMAT_PLAIN) {
        read_plain(source, lines);
    } else {
        assay_subtitles_read(source, format == ASSAY_FORMAT_WEBVTT, lines);
    }
    assay_lines_break(lines);
    assay_buffer_clear_for(&decoded, &lines->text);
}
