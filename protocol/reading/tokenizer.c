/* SPDX-License-Identifier: Apache-2.0 */
#include "tokenizer.h"

#include "ascii.h"
#include "references.h"

#define SPACES " \t\n\f\r"

/* Whether a tag's whole name is at pos. */
static bool has_name(struct assay_bytes source, size_t pos, const char *name)
{
    int next = assay_ascii_at(source, pos + strlen(name));

    return assay_ascii_has(source, pos, name) &&
           (assay_ascii_is_space(next) || next == '/' || next == '>');
}

static bool has_end_tag(const struct assay_html_tokenizer *tokenizer,
                        size_t pos)
{
    return assay_ascii_has(tokenizer->source, pos, "</") &&
           has_name(tokenizer->source, pos + 2, tokenizer->end_tag);
}

/* Between "<!--" and "-->", a script may hold "<script>" and "</script>". */
static size_t end_of_script(const struct assay_html_tokenizer *tokenizer)
{
    enum { PLAIN, ESCAPED, DOUBLE_ESCAPED } state = PLAIN;
    struct assay_bytes source = tokenizer->source;
    size_t pos = assay_ascii_until(source, tokenizer->pos, "<");

    for (; pos < source.len; pos = assay_ascii_until(source, pos + 1, "<-")) {
        if (state != DOUBLE_ESCAPED && has_end_tag(tokenizer, pos)) {
            break;
        }
        if (assay_ascii_has(source, pos, "-->")) {
            state = PLAIN;
        } else if (state == ESCAPED && has_name(source, pos, "<script")) {
            state = DOUBLE_ESCAPED;
        } else if (state == PLAIN ? assay_ascii_has(source, pos, "<!--")
                                  : has_name(source, pos, "</script")) {
            state = ESCAPED;
        }
    }
    return pos;
}

/* Makes the source up to end the token's data, and skips more bytes. */
static void take(struct assay_html_tokenizer *tokenizer, size_t end,
                 size_t more, struct assay_html_token *token)
{
    token->data = assay_ascii_slice(tokenizer->source, tokenizer->pos, end);
    tokenizer->pos = end + more;
}

/* Reads all the text of a state other than DATA. */
static void read_raw(struct assay_html_tokenizer *tokenizer,
                     struct assay_html_token *token)
{
    struct assay_bytes source = tokenizer->source;
    size_t end = tokenizer->pos;

    token->mode = tokenizer->state;
    tokenizer->state = ASSAY_HTML_DATA;
    if (token->mode == ASSAY_HTML_CDATA) {
        take(tokenizer, assay_ascii_find(source, end, "]]>"), 3, token);
    } else if (token->mode == ASSAY_HTML_PLAINTEXT ||
               tokenizer->end_tag == NULL) {
        take(tokenizer, source.len, 0, token);
    } else if (token->mode == ASSAY_HTML_SCRIPT) {
        take(tokenizer, end_of_script(tokenizer), 0, token);
    } else {
        while (end < source.len && !has_end_tag(tokenizer, end)) {
            end = assay_ascii_until(source, end + 1, "<");
        }
        take(tokenizer, end, 0, token);
    }
}

/* The length of what ends a comment at pos, or 0. The end of the source may cut
 * it short. */
static size_t comment_end_len(struct assay_bytes source, size_t pos)
{
    size_t left = source.len - pos;

    if (assay_ascii_has(source, pos, "-->")) {
        return 3;
    }
    size_t len = left < 4 ? left : 4;
    return memcmp(source.data + pos, "--!>", len) == 0 ? len : 0;
}

static void read_comment(struct assay_html_tokenizer *tokenizer,
                         struct assay_html_token *token)
{
    struct assay_bytes source = tokenizer->source;
    size_t end = tokenizer->pos;

    if (assay_ascii_has(source, end, ">") ||
        assay_ascii_has(source, end, "->")) {
        take(tokenizer, end, source.data[end] == '>' ? 1 : 2, token);
        return;
    }
    while (end < source.len && comment_end_len(source, end) == 0) {
        end = assay_ascii_until(source, end + 1, "-");
    }
    take(tokenizer, end, comment_end_len(source, end), token);
}

/* Reads what begins with "<!", "<?" or "</" and is not a tag. */
static void read_declaration(struct assay_html_tokenizer *tokenizer,
                             struct assay_html_token *token)
{
    struct assay_bytes source = tokenizer->source;
    struct assay_bytes cdata = assay_bytes_of("<![CDATA[");
    size_t pos = tokenizer->pos;

    if (tokenizer->allows_cdata &&
        assay_bytes_equal(assay_ascii_slice(source, pos, pos + cdata.len),
                          cdata)) {
        tokenizer->pos += cdata.len;
        tokenizer->state = ASSAY_HTML_CDATA;
        return;
    }
    token->type = assay_ascii_has(source, pos, "<!doctype")
                      ? ASSAY_HTML_DOCTYPE
                      : ASSAY_HTML_COMMENT;
    token->mode = ASSAY_HTML_RAWTEXT;
    if (assay_ascii_has(source, pos, "<!--")) {
        tokenizer->pos += 4;
        read_comment(tokenizer, token);
        return;
    }
    tokenizer->pos += assay_ascii_has(source, pos, "<?") ? 1 : 2;
    take(tokenizer, assay_ascii_until(source, pos, ">"), 1, token);
}

/* A tag that the end of the source cuts short is dropped. */
static void read_tag(struct assay_html_tokenizer *tokenizer,
                     enum assay_html_type type, struct assay_html_token *token)
{
    struct assay_bytes source = tokenizer->source;
    struct assay_html_attribute attribute;
    size_t name = tokenizer->pos + (type == ASSAY_HTML_END_TAG ? 2 : 1);
    size_t name_end = assay_ascii_until(source, name, SPACES "/>");
    size_t attributes_end = name_end;
    size_t end = name_end;

    while (assay_html_next_attribute(source, &end, &attribute)) {
        attributes_end = end;
    }
    tokenizer->pos = end + 1;
    if (end < source.len) {
        *token = (struct assay_html_token){
            .type = type,
            .data = assay_ascii_slice(source, name, name_end),
            .mode = ASSAY_HTML_NAME,
            .attributes = assay_ascii_slice(source, name_end, attributes_end),
            .is_self_closing =
                end > attributes_end && source.data[end - 1] == '/',
        };
    }
}

static struct assay_bytes read_value(struct assay_bytes source, size_t *pos)
{
    size_t begin = assay_ascii_skip_space(source, *pos);
    int quote = assay_ascii_at(source, begin);

    if (quote == '"' || quote == '\'') {
        *pos =
            assay_ascii_until(source, begin + 1, quote == '"' ? "\"" : "'") + 1;
        return assay_ascii_slice(source, begin + 1, *pos - 1);
    }
    *pos = assay_ascii_until(source, begin, SPACES ">");
    return assay_ascii_slice(source, begin, *pos);
}

bool assay_html_next(struct assay_html_tokenizer *tokenizer,
                     struct assay_html_token *token_out)
{
    struct assay_bytes source = tokenizer->source;
    size_t pos = tokenizer->pos;

    if (pos >= source.len) {
        return false;
    }
    int second = source.data[pos] == '<' ? assay_ascii_at(source, pos + 1) : -1;
    int third = second == '/' ? assay_ascii_at(source, pos + 2) : -1;
    *token_out = (struct assay_html_token){.type = ASSAY_HTML_TEXT};
    if (tokenizer->state != ASSAY_HTML_DATA) {
        read_raw(tokenizer, token_out);
    } else if (assay_ascii_is_letter(second)) {
        read_tag(tokenizer, ASSAY_HTML_START_TAG, token_out);
    } else if (assay_ascii_is_letter(third)) {
        read_tag(tokenizer, ASSAY_HTML_END_TAG, token_out);
    } else if (third == '>') {
        tokenizer->pos += 3;
    } else if (second == '!' || second == '?' || third >= 0) {
        read_declaration(tokenizer, token_out);
    } else {
        take(tokenizer, assay_ascii_until(source, pos + 1, "<"), 0, token_out);
    }
    return true;
}

bool assay_html_next_attribute(struct assay_bytes attributes, size_t *pos,
                               struct assay_html_attribute *attribute_out)
{
    *pos = assay_ascii_skip_space(attributes, *pos);
    while (assay_ascii_at(attributes, *pos) == '/') {
        *pos = assay_ascii_skip_space(attributes, *pos + 1);
    }
    if (*pos >= attributes.len || attributes.data[*pos] == '>') {
        return false;
    }
    size_t end = assay_ascii_until(attributes, *pos + 1, SPACES "/>=");
    attribute_out->name = assay_ascii_slice(attributes, *pos, end);
    attribute_out->value = ASSAY_BYTES_NONE;
    *pos = assay_ascii_skip_space(attributes, end);
    if (assay_ascii_at(attributes, *pos) == '=') {
        (*pos)++;
        attribute_out->value = read_value(attributes, pos);
    }
    return true;
}

bool assay_html_attribute(const struct assay_html_token *tag, const char *name,
                          struct assay_buffer *value)
{
    struct assay_html_attribute attribute;
    size_t pos = 0;

    do {
        if (!assay_html_next_attribute(tag->attributes, &pos, &attribute)) {
            return false;
        }
    } while (!assay_ascii_is(attribute.name, name));
    if (value != NULL) {
        value->len = 0;
        assay_html_decode(attribute.value, ASSAY_HTML_VALUE, value);
    }
    return true;
}

void assay_html_decode(struct assay_bytes piece, enum assay_html_mode mode,
                       struct assay_buffer *out)
{
    bool has_references = mode == ASSAY_HTML_DATA ||
                          mode == ASSAY_HTML_RCDATA || mode == ASSAY_HTML_VALUE;
    bool keeps_zero = mode == ASSAY_HTML_DATA || mode == ASSAY_HTML_CDATA;

    for (size_t pos = 0; pos < piece.len;) {
        uint8_t byte = piece.data[pos++];

        if (byte == '&' && has_references) {
            pos = assay_reference_read(piece, pos - 1, mode == ASSAY_HTML_VALUE,
                                       out);
        } else if (byte == '\r') {
            pos += assay_ascii_at(piece, pos) == '\n' ? 1 : 0;
            assay_buffer_add_byte(out, '\n');
        } else if (byte == 0 && !keeps_zero) {
            assay_buffer_add_char(out, 0xfffd);
        } else if (mode == ASSAY_HTML_NAME) {
            assay_buffer_add_byte(out, (uint8_t)assay_ascii_lower(byte));
        } else {
            assay_buffer_add_byte(out, byte);
        }
    }
}
