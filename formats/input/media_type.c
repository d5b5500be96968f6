/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The type comes from the first of these that applies:
 *
 * - the signature of a binary format: PDF, pictures, sound, video, ZIP, gzip or
 *   WARC;
 * - a common extension. But a web page named .pdf or .jpg is text/html, and
 *   MHTML named .html is multipart/related;
 * - the text of the first HEAD_MAX bytes, as sniff.h reads it. It is
 *   text/plain if it has no control characters and no other type fits.
 *
 * Anything else is application/octet-stream.
 */
#include "media_type.h"

#include "../text/encoding.h"
#include "sniff.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/declaration.h"
#include "protocol/reading/document.h"
#include "protocol/reading/headers.h"

#include <strings.h>

/* Bytes that are sniffed: room for the header of a mail that went far. */
#define HEAD_MAX 65536

#define ESCAPE 0x1b
#define DELETE 0x7f

/* A type, and its spellings with a character set; NULL: it stays bare. */
struct format {
    const char *extension;
    const char *type;
    const char *utf8;
    const char *utf16le;
    const char *utf16be;
};

#define UTF16(type) (type "; charset=utf-16le"), (type "; charset=utf-16be")
#define TEXT(type) (type), (type "; charset=utf-8"), UTF16(type)
#define DATA(type) (type), NULL, UTF16(type)
#define BARE(type) (type), NULL, NULL, NULL

static const struct format formats[] = {
    {"csv", TEXT("text/csv")},
    {"eml", BARE("message/rfc822")},
    {"gif", BARE("image/gif")},
    {"htm", TEXT("text/html")},
    {"html", TEXT("text/html")},
    {"jpeg", BARE("image/jpeg")},
    {"jpg", BARE("image/jpeg")},
    {"json", DATA("application/json")},
    {"md", TEXT("text/markdown")},
    {"mht", BARE("multipart/related")},
    {"mhtml", BARE("multipart/related")},
    {"mp3", BARE("audio/mpeg")},
    {"mp4", BARE("video/mp4")},
    {"pdf", BARE("application/pdf")},
    {"png", BARE("image/png")},
    {"shtml", TEXT("text/html")},
    {"srt", DATA("application/x-subrip")},
    {"svg", DATA("image/svg+xml")},
    {"tsv", TEXT("text/tab-separated-values")},
    {"txt", TEXT("text/plain")},
    {"vtt", TEXT("text/vtt")},
    {"warc", BARE("application/warc")},
    {"webm", BARE("video/webm")},
    {"webp", BARE("image/webp")},
    {"xht", DATA("application/xhtml+xml")},
    {"xhtml", DATA("application/xhtml+xml")},
    {"xml", DATA("application/xml")},
    {"zip", BARE("application/zip")},
};

#define FORMAT_COUNT (sizeof(formats) / sizeof(formats[0]))

static const struct format *by_extension(const char *name)
{
    const char *dot = strrchr(name, '.');

    for (size_t i = 0; dot != NULL && i < FORMAT_COUNT; i++) {
        if (strcasecmp(dot + 1, formats[i].extension) == 0) {
            return &formats[i];
        }
    }
    return NULL;
}

static const struct format *by_type(const char *type)
{
    for (size_t i = 0; i < FORMAT_COUNT; i++) {
        if (strcmp(type, formats[i].type) == 0) {
            return &formats[i];
        }
    }
    return NULL;
}

/* Logs of terminals have escapes, and are text. */
static bool has_controls(struct assay_bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if ((text.data[i] < ' ' && text.data[i] != ESCAPE &&
             !assay_ascii_is_space(text.data[i])) ||
            text.data[i] == DELETE) {
            return true;
        }
    }
    return false;
}

/* NULL if the bytes are not text. */
static const struct format *by_text(struct assay_bytes bytes)
{
    struct assay_buffer buffer = {0};

    (void)assay_charset_decode(nullptr, assay_ascii_slice(bytes, 0, HEAD_MAX),
                               &buffer);
    const struct assay_bytes head = assay_buffer_bytes(&buffer);
    const char *type = fmt_sniff_text(head);
    const bool is_text = strcmp(type, "text/plain") != 0 || !has_controls(head);
    assay_buffer_clear(&buffer);
    return is_text ? by_type(type) : NULL;
}

/* The name decides between kinds of text, since a page's source can be kept as
 * a .txt on purpose. But a "report.pdf" is often the page that asked to log in,
 * and a "page.html" can be MHTML. */
static const struct format *choose(const char *name, struct assay_bytes bytes)
{
    const struct format *named = by_extension(name);
    const struct format *sniffed = by_text(bytes);

    if (named == NULL || sniffed == NULL) {
        return named == NULL ? sniffed : named;
    }
    if (named->utf16le == NULL) {
        return sniffed == by_type("text/html") ? sniffed : named;
    }
    return strcmp(named->type, "text/html") == 0 &&
                   sniffed == by_type("multipart/related")
               ? sniffed
               : named;
}

static const char *with_charset(const struct format *format,
                                struct assay_bytes bytes)
{
    if (assay_ascii_has(bytes, 0, "\xff\xfe")) {
        return format->utf16le;
    }
    if (assay_ascii_has(bytes, 0, "\xfe\xff")) {
        return format->utf16be;
    }
    /* ISO-2022-JP is valid UTF-8, too, and only its escapes tell it apart. */
    return format->utf8 != NULL && assay_charset_is_utf8(bytes) &&
                   !fmt_encoding_needs_name(bytes) &&
                   assay_ascii_until(bytes, 0, "\x1b") == bytes.len
               ? format->utf8
               : format->type;
}

const char *fmt_media_type(const char *name, struct assay_bytes bytes)
{
    const char *binary = fmt_sniff_binary(bytes);

    if (binary != NULL) {
        return binary;
    }
    const struct format *format = choose(name, bytes);
    if (format == NULL) {
        return "application/octet-stream";
    }
    return format->utf16le == NULL ? format->type : with_charset(format, bytes);
}

bool fmt_media_is_encoding_unclear(struct assay_bytes type,
                                   struct assay_bytes bytes)
{
    const enum assay_format format = assay_format_of(type);
    const bool is_xml = format == ASSAY_FORMAT_XHTML;
    struct assay_buffer scratch = {0};

    if (format == ASSAY_FORMAT_NONE || format == ASSAY_FORMAT_MIME ||
        assay_charset_find(assay_header_parameter(type, "charset")) != NULL ||
        fmt_encoding_has_mark(bytes) || assay_charset_is_utf8(bytes)) {
        return false;
    }
    const bool is_declared =
        (is_xml || format == ASSAY_FORMAT_HTML) &&
        assay_declaration_find(bytes, is_xml, &scratch) != NULL;
    assay_buffer_clear(&scratch);
    return !is_declared;
}
