/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The faults are a stray &, an entity of HTML, a control character, and a
 * server's warnings before or after the document. Of one that is cut off or
 * whose tags don't match, a visit takes the articles before the damage, and
 * reports it.
 */
#include "repair.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/references.h"

#include <stdio.h>

/* Some hundred warnings. */
#define WARNINGS_LEN_MAX 65536
/* The reader gets pieces of this size, so that no document is copied whole. */
#define PIECE_LEN 65536
/* HTML's longest entity has 33 bytes. */
#define REFERENCE_LEN_MAX 40

struct repairer {
    struct assay_bytes text;
    size_t pos;
    size_t literal_end; /* Of the last CDATA section or comment. */
    struct assay_buffer out;
    struct assay_buffer decoded;
};

static bool has_tag(struct assay_bytes text, size_t pos,
                    const char *const *tags)
{
    for (; *tags != NULL; tags++) {
        if (assay_ascii_has(text, pos, *tags) &&
            fmt_chars_is_one_of(assay_ascii_at(text, pos + strlen(*tags)),
                                "> \t\r\n")) {
            return true;
        }
    }
    return false;
}

/* Where the CDATA section or comment at pos ends; pos if there is none. */
static size_t end_of_literal(struct assay_bytes text, size_t pos)
{
    if (assay_ascii_at(text, pos + 1) != '!') {
        return pos;
    }
    if (assay_ascii_has(text, pos, "<![cdata[")) {
        return assay_ascii_find(text, pos, "]]>");
    }
    return assay_ascii_has(text, pos, "<!--")
               ? assay_ascii_find(text, pos, "-->")
               : pos;
}

/* The length of the character at pos if XML forbids it; else 0. */
static size_t forbidden_len(struct assay_bytes text, size_t pos)
{
    const uint8_t byte = text.data[pos];

    if (byte == 0xef && (assay_ascii_has(text, pos, "\xef\xbf\xbe") ||
                         assay_ascii_has(text, pos, "\xef\xbf\xbf"))) {
        return 3;
    }
    return byte < ' ' && byte != '\t' && byte != '\n' && byte != '\r';
}

static void add_escaped(struct assay_buffer *out, struct assay_bytes text)
{
    char escape[sizeof("&#255;")];

    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] < 0x80) {
            (void)snprintf(escape, sizeof(escape), "&#%d;", text.data[i]);
            assay_buffer_add(out, assay_bytes_of(escape));
        } else {
            assay_buffer_add_byte(out, text.data[i]);
        }
    }
}

/* Unlike in HTML, the semicolon is required: "?a=1&reg_id=2" is an address. */
static void repair_reference(struct repairer *repairer)
{
    const struct assay_bytes text = assay_ascii_slice(
        repairer->text, repairer->pos, repairer->pos + REFERENCE_LEN_MAX);

    repairer->decoded.len = 0;
    const size_t len = assay_reference_read(text, 0, true, &repairer->decoded);
    const bool is_reference = text.data[len - 1] == ';';
    const struct assay_bytes meant =
        is_reference ? assay_buffer_bytes(&repairer->decoded)
                     : assay_bytes_of("&");

    if (meant.len > 0 && forbidden_len(meant, 0) == 0) {
        add_escaped(&repairer->out, meant);
    }
    repairer->pos += is_reference ? len : 1;
}

/* Copies the text up to the next fault or reference, and mends that. */
static void repair_next(struct repairer *repairer, size_t end)
{
    const struct assay_bytes text = repairer->text;
    size_t pos = repairer->pos;

    for (; pos < end && forbidden_len(text, pos) == 0; pos++) {
        if (text.data[pos] == '&' && pos >= repairer->literal_end) {
            break;
        }
        if (text.data[pos] == '<' && pos >= repairer->literal_end) {
            repairer->literal_end = end_of_literal(text, pos);
        }
    }
    assay_buffer_add(&repairer->out,
                     assay_ascii_slice(text, repairer->pos, pos));
    repairer->pos = pos;
    if (pos < end && text.data[pos] == '&') {
        repair_reference(repairer);
    } else if (pos < end) {
        repairer->pos += forbidden_len(text, pos);
    }
}

static enum assay_err repair_piece(struct repairer *repairer)
{
    const size_t end =
        assay_ascii_slice(repairer->text, 0, repairer->pos + PIECE_LEN).len;

    repairer->out.len = 0;
    while (repairer->pos < end) {
        repair_next(repairer, end);
    }
    return repairer->decoded.has_failed ? ASSAY_E_NOMEM
                                        : assay_buffer_err(&repairer->out);
}

struct assay_bytes fmt_repair_skip_warnings(struct assay_bytes bytes)
{
    static const char *const starts[] = {
        "<?xml", "<rss", "<feed", "<urlset", "<sitemapindex", "<rdf:rdf", NULL};
    static const char *const others[] = {"<!doctype", "<html", "<head", "<body",
                                         NULL};
    const struct assay_bytes head =
        assay_ascii_slice(bytes, 0, WARNINGS_LEN_MAX);
    size_t pos = assay_ascii_until(head, 0, "<");

    while (pos < head.len && !has_tag(head, pos, starts) &&
           !has_tag(head, pos, others)) {
        pos = assay_ascii_until(head, end_of_literal(head, pos) + 1, "<");
    }
    if (pos == 0 || !has_tag(head, pos, starts)) {
        return bytes;
    }
    /* In the middle of other text, such as a sheet's cell, it is a quote. */
    return fmt_chars_is_one_of(head.data[pos - 1], "\r\n>") ||
                   assay_ascii_find(head, 0, " on line ") < pos
               ? assay_ascii_slice(bytes, pos, bytes.len)
               : bytes;
}

enum assay_err fmt_repair_read(const struct fmt_xml_options *options,
                               struct assay_bytes text)
{
    struct repairer repairer = {.text = text};
    struct fmt_xml *xml = NULL;
    enum assay_err err = fmt_xml_new(options, &xml);

    while (err == ASSAY_OK && repairer.pos < text.len) {
        err = repair_piece(&repairer);
        if (err == ASSAY_OK) {
            err = fmt_xml_feed(xml, assay_buffer_bytes(&repairer.out),
                               repairer.pos == text.len);
        }
    }
    fmt_xml_free(xml);
    assay_buffer_clear(&repairer.out);
    assay_buffer_clear(&repairer.decoded);
    return err;
}
