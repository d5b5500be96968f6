/* SPDX-License-Identifier: Apache-2.0 */
#include "mime.h"

#include "ascii.h"
#include "document.h"
#include "headers.h"
#include "mime_encodings.h"

/* Each level reads its bytes again. Real mail has four or five. */
#define DEPTH_MAX 16

/* The parts that are still to be read at one level. */
struct parts {
    struct assay_bytes rest;
    struct assay_bytes boundary; /* Empty where rest is a single part. */
    bool has_ended;
};

/* What follows the boundary in a line, trimmed; no bytes for other lines. */
static struct assay_bytes behind_boundary(struct assay_bytes line,
                                          struct assay_bytes boundary)
{
    size_t end = 2 + boundary.len;

    if (!assay_ascii_has(line, 0, "--") ||
        !assay_bytes_equal(assay_ascii_slice(line, 2, end), boundary)) {
        return ASSAY_BYTES_NONE;
    }
    return assay_ascii_trim(assay_ascii_slice(line, end, line.len));
}

static struct assay_bytes next_part(struct parts *parts)
{
    struct assay_bytes all = parts->rest;
    size_t end = 0;

    while (parts->boundary.len > 0 && parts->rest.len > 0) {
        size_t begin = all.len - parts->rest.len;
        struct assay_bytes line = assay_ascii_line(&parts->rest);
        struct assay_bytes mark = behind_boundary(line, parts->boundary);

        if (mark.data != NULL &&
            (mark.len == 0 || assay_ascii_is(mark, "--"))) {
            parts->has_ended = mark.len > 0;
            return assay_ascii_slice(all, 0, end);
        }
        end = begin + line.len;
    }
    parts->has_ended = true;
    return all;
}

static struct assay_bytes type_of(struct assay_bytes header)
{
    struct assay_bytes type = assay_header_field(header, "content-type");

    return type.len > 0 ? type : assay_bytes_of("text/plain");
}

static bool is_document(struct assay_bytes type)
{
    struct assay_bytes essence = assay_header_essence(type);

    return assay_ascii_is(essence, "text/plain") ||
           assay_ascii_is(essence, "text/html") ||
           assay_ascii_is(essence, "application/xhtml+xml");
}

static struct assay_bytes last_alternative(struct parts parts)
{
    struct assay_bytes chosen = ASSAY_BYTES_NONE;

    while (!parts.has_ended) {
        struct assay_bytes part = next_part(&parts);
        struct assay_bytes type = type_of(assay_entity_split(part).header);

        if (part.len > 0 &&
            (is_document(type) || assay_ascii_has(type, 0, "multipart/"))) {
            chosen = part;
        }
    }
    return chosen;
}

static struct assay_bytes root_of_related(struct parts parts,
                                          struct assay_bytes start)
{
    struct parts search = parts;

    while (start.len > 0 && !search.has_ended) {
        struct assay_bytes part = next_part(&search);
        struct assay_bytes header = assay_entity_split(part).header;

        if (assay_bytes_equal(assay_header_field(header, "content-id"),
                              start)) {
            return part;
        }
    }
    return next_part(&parts);
}

/* The parts inside an entity that a reader is shown. */
static struct parts parts_of(struct assay_bytes type, struct assay_bytes body)
{
    struct assay_bytes essence = assay_header_essence(type);
    struct parts parts = {.rest = body};

    if (assay_ascii_is(essence, "message/rfc822")) {
        return parts;
    }
    if (assay_ascii_has(essence, 0, "multipart/")) {
        parts.boundary = assay_header_parameter(type, "boundary");
    }
    (void)next_part(&parts); /* The preamble, or all without a boundary. */
    if (parts.has_ended) {
        return parts;
    }
    if (assay_ascii_is(essence, "multipart/alternative")) {
        return (struct parts){.rest = last_alternative(parts)};
    }
    if (assay_ascii_is(essence, "multipart/related")) {
        struct assay_bytes start = assay_header_parameter(type, "start");

        return (struct parts){.rest = root_of_related(parts, start)};
    }
    return parts;
}

/* Adds the text of an entity that is a document. Returns the parts of others.
 */
static struct parts read_entity(struct assay_bytes bytes,
                                struct assay_lines *lines)
{
    struct assay_entity entity = assay_entity_split(bytes);
    struct assay_bytes type = type_of(entity.header);
    struct assay_bytes disposition =
        assay_header_field(entity.header, "content-disposition");
    struct assay_buffer body = {0};

    if (entity.body.len == 0 ||
        assay_ascii_is(assay_header_essence(disposition), "attachment")) {
        return (struct parts){.has_ended = true};
    }
    if (!is_document(type)) {
        return parts_of(type, entity.body);
    }
    assay_mime_decode_body(
        assay_header_field(entity.header, "content-transfer-encoding"),
        entity.body, &body);
    assay_document_read(type, assay_buffer_bytes(&body), lines);
    assay_buffer_clear_for(&body, &lines->text);
    return (struct parts){.has_ended = true};
}

static void read_subject(struct assay_bytes header, struct assay_lines *lines)
{
    struct assay_buffer subject = {0};

    /* The subject of a saved page is its title, which is not on the page. */
    if (assay_header_field(header, "snapshot-content-location").data != NULL) {
        return;
    }
    assay_mime_decode_field(assay_header_field(header, "subject"), &subject);
    assay_lines_add(lines, assay_buffer_bytes(&subject));
    assay_lines_end_paragraph(lines);
    assay_buffer_clear_for(&subject, &lines->text);
}

void assay_mime_read(struct assay_bytes media_type, struct assay_bytes file,
                     struct assay_lines *lines)
{
    struct parts levels[DEPTH_MAX];
    size_t depth = 0;

    if (assay_ascii_has(file, 0, "\xef\xbb\xbf")) {
        file = assay_ascii_slice(file, 3, file.len);
    }
    if (assay_ascii_is(assay_header_essence(media_type), "message/rfc822")) {
        read_subject(assay_entity_split(file).header, lines);
    }
    levels[depth++] = (struct parts){.rest = file};
    while (depth > 0) {
        if (levels[depth - 1].has_ended) {
            depth--;
            continue;
        }
        struct parts inner = read_entity(next_part(&levels[depth - 1]), lines);
        if (depth < DEPTH_MAX) {
            levels[depth++] = inner;
        }
    }
}

void assay_mime_list(struct assay_bytes file, const char *essence,
                     struct assay_buffer *entities)
{
    const struct assay_entity whole = assay_entity_split(file);
    struct parts parts = {
        .rest = whole.body,
        .boundary = assay_header_parameter(type_of(whole.header), "boundary")};

    while (!parts.has_ended) {
        const struct assay_entity part = assay_entity_split(next_part(&parts));

        if (assay_ascii_is(assay_header_essence(type_of(part.header)),
                           essence)) {
            assay_buffer_add(
                entities,
                (struct assay_bytes){(const uint8_t *)&part, sizeof(part)});
        }
    }
}
