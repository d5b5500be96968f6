/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tokenizer.h - the tokenizer of the WHATWG's HTML Standard. Not installed.
 *
 * Tokens are pieces of the source, so the tokenizer needs no memory however
 * long a tag is. assay_html_decode turns a piece into what the standard emits.
 * Parse errors are not reported, and a DOCTYPE is not taken apart.
 */
#ifndef ASSAY_PROTOCOL_READING_TOKENIZER_H
#define ASSAY_PROTOCOL_READING_TOKENIZER_H

#include "../buffer.h"

/* How a piece of the source is read. All but the last two are states of the
 * tokenizer, too. */
enum assay_html_mode {
    ASSAY_HTML_DATA,
    ASSAY_HTML_RCDATA,
    ASSAY_HTML_RAWTEXT,
    ASSAY_HTML_SCRIPT,
    ASSAY_HTML_PLAINTEXT,
    ASSAY_HTML_CDATA,
    ASSAY_HTML_NAME, /* Of a tag or an attribute. */
    ASSAY_HTML_VALUE /* Of an attribute. */
};

enum assay_html_type {
    ASSAY_HTML_TEXT, /* May be empty. */
    ASSAY_HTML_START_TAG,
    ASSAY_HTML_END_TAG,
    ASSAY_HTML_COMMENT,
    ASSAY_HTML_DOCTYPE
};

struct assay_html_token {
    enum assay_html_type type;
    struct assay_bytes data;   /* The text, the comment, or the tag's name. */
    enum assay_html_mode mode; /* How to decode data. */
    struct assay_bytes attributes;
    bool is_self_closing;
};

/* Begin with the source, and zeros for the rest. The caller sets the last three
 * between tokens, where the standard's tree builder would. */
struct assay_html_tokenizer {
    struct assay_bytes source;
    size_t pos;
    enum assay_html_mode state;
    const char *end_tag; /* Ends RCDATA, RAWTEXT and SCRIPT; in lower case. */
    bool allows_cdata;
};

struct assay_html_attribute {
    struct assay_bytes name;
    struct assay_bytes value;
};

/* Reads a token; false at the end. */
bool assay_html_next(struct assay_html_tokenizer *tokenizer,
                     struct assay_html_token *token_out);

/* Reads the attribute at *pos of a token's attributes; false at their end. */
bool assay_html_next_attribute(struct assay_bytes attributes, size_t *pos,
                               struct assay_html_attribute *attribute_out);

/* Whether a tag has an attribute. Its decoded value replaces what is in value,
 * unless that is NULL. Of several with one name, the first counts. */
bool assay_html_attribute(const struct assay_html_token *tag, const char *name,
                          struct assay_buffer *value);

/* Adds the characters that a piece of the source stands for. */
void assay_html_decode(struct assay_bytes piece, enum assay_html_mode mode,
                       struct assay_buffer *out);

#endif
