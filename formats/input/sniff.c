/* SPDX-License-Identifier: Apache-2.0 */
#include "sniff.h"

#include "../media/kinds.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"

/* In a pattern, "?" is any byte and "#" any digit. */
static const struct {
    const char *pattern;
    const char *type;
} signatures[] = {
    {"%PDF-", "application/pdf"},
    {"\x89PNG\r\n", "image/png"},
    {"\xff\xd8\xff", "image/jpeg"},
    {"GIF8#a", "image/gif"},
    {"RIFF????WEBP", "image/webp"},
    {"????ftypavif", "image/avif"},
    {"????ftypavis", "image/avif"},
    {"????ftypmif1????avif", "image/avif"},
    {"????ftypmif1????mif1avif", "image/avif"},
    {"????ftypheic", "image/heic"},
    {"????ftypheix", "image/heic"},
    {"????ftypmif1", "image/heic"},
    {"\x1f\x8b\x08", "application/gzip"},
    {"PK\x03\x04", "application/zip"},
    {"WARC/#.#", "application/warc"},
};

/* What pages and saved parts of pages begin with. */
static const char *const page_tags[] = {
    "!doctype html", "a",      "article", "b",
    "blockquote",    "body",   "br",      "div",
    "font",          "h1",     "h2",      "head",
    "html",          "iframe", "link",    "main",
    "meta",          "p",      "script",  "section",
    "span",          "style",  "table",   "title"};

static bool begins_with(struct assay_bytes bytes, const char *pattern)
{
    for (size_t i = 0; pattern[i] != '\0'; i++) {
        int byte = assay_ascii_at(bytes, i);
        bool matches = pattern[i] == '#'   ? byte >= '0' && byte <= '9'
                       : pattern[i] == '?' ? byte >= 0
                                           : byte == (uint8_t)pattern[i];

        if (!matches) {
            return false;
        }
    }
    return true;
}

static bool has_tag(struct assay_bytes head, size_t pos, const char *name)
{
    int after = assay_ascii_at(head, pos + 1 + strlen(name));

    return assay_ascii_at(head, pos) == '<' &&
           assay_ascii_has(head, pos + 1, name) &&
           (after == '>' || after == '/' || assay_ascii_is_space(after));
}

/* The position after the comments and declarations that head begins with. */
static size_t skip_prolog(struct assay_bytes head)
{
    size_t pos = 0;

    while (assay_ascii_has(head, pos, "<!--") ||
           assay_ascii_has(head, pos, "<?xml")) {
        const char *end = head.data[pos + 1] == '!' ? "-->" : ">";

        pos = assay_ascii_skip_space(head, assay_ascii_find(head, pos, end) +
                                               strlen(end));
    }
    return pos;
}

static const char *markup_type(struct assay_bytes head)
{
    const size_t pos = skip_prolog(head);

    if (has_tag(head, pos, "svg") || has_tag(head, pos, "!doctype svg")) {
        return "image/svg+xml";
    }
    if (assay_ascii_has(head, 0, "<?xml")) {
        return has_tag(head, pos, "html") || has_tag(head, pos, "!doctype html")
                   ? "application/xhtml+xml"
                   : "application/xml";
    }
    for (size_t i = 0; i < sizeof(page_tags) / sizeof(page_tags[0]); i++) {
        if (has_tag(head, pos, page_tags[i])) {
            return "text/html";
        }
    }
    /* Browsers take whatever begins with a comment for a page. */
    return pos > 0 ? "text/html" : NULL;
}

static bool has_field(struct assay_bytes header, const char *name)
{
    return assay_header_field(header, name).len > 0;
}

static const char *message_type(struct assay_bytes head)
{
    const struct assay_bytes header = assay_entity_split(head).header;
    const struct assay_bytes type =
        assay_header_essence(assay_header_field(header, "content-type"));

    if (assay_ascii_at(head, assay_ascii_until(head, 0, ": \r\n")) != ':' &&
        !begins_with(head, "From ")) {
        return NULL;
    }
    const bool was_sent =
        has_field(header, "received") || has_field(header, "message-id");
    if (!was_sent && assay_ascii_is(type, "multipart/related")) {
        return "multipart/related";
    }
    return has_field(header, "from") &&
                   (was_sent || has_field(header, "mime-version") ||
                    has_field(header, "date") || has_field(header, "subject"))
               ? "message/rfc822"
               : NULL;
}

static const char *subtitles_type(struct assay_bytes head)
{
    struct assay_bytes first = assay_ascii_line(&head);
    struct assay_bytes second = assay_ascii_line(&head);

    if (begins_with(first, "WEBVTT") &&
        assay_ascii_until(first, 0, " \t") == strlen("WEBVTT")) {
        return "text/vtt";
    }
    return begins_with(first, "#") &&
                   (begins_with(second, "##:##:##?### -->") ||
                    begins_with(second, "#:##:##?### -->"))
               ? "application/x-subrip"
               : NULL;
}

const char *fmt_sniff_binary(struct assay_bytes bytes)
{
    for (size_t i = 0; i < sizeof(signatures) / sizeof(signatures[0]); i++) {
        if (begins_with(bytes, signatures[i].pattern)) {
            return signatures[i].type;
        }
    }
    const struct fmt_media_kind *kind = fmt_media_sniff(bytes);

    return kind == NULL ? NULL : kind->type;
}

const char *fmt_sniff_text(struct assay_bytes head)
{
    const char *type = markup_type(assay_ascii_trim(head));

    if (type == NULL) {
        type = subtitles_type(assay_ascii_trim(head));
    }
    if (type == NULL) {
        type = message_type(head);
    }
    return type == NULL ? "text/plain" : type;
}

const char *fmt_sniff_picture(struct assay_bytes bytes)
{
    const char *type = fmt_sniff_binary(bytes);

    return type != NULL && strstr("image/jpeg image/png image/gif image/webp",
                                  type) != NULL
               ? type
               : NULL;
}
