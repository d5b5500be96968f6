/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tokenize.c - runs the HTML tokenizer for html5lib_tests.py. Reads a JSON list
 * of [source, state, end tag], and prints for each a line with its tokens as
 * [type, data, attributes, is self-closing].
 */
#include "protocol/check.h"
#include "protocol/reading/tokenizer.h"

#include <jansson.h>

static json_t *decoded(struct assay_bytes piece, enum assay_html_mode mode)
{
    struct assay_buffer text = {0};

    assay_html_decode(piece, mode, &text);
    json_t *value =
        json_stringn((const char *)assay_buffer_bytes(&text).data, text.len);
    assay_buffer_clear(&text);
    return value;
}

static json_t *attributes_of(const struct assay_html_token *token)
{
    struct assay_html_attribute attribute;
    json_t *list = json_array();
    size_t pos = 0;

    while (assay_html_next_attribute(token->attributes, &pos, &attribute)) {
        json_array_append_new(
            list, json_pack("[oo]", decoded(attribute.name, ASSAY_HTML_NAME),
                            decoded(attribute.value, ASSAY_HTML_VALUE)));
    }
    return list;
}

static void tokenize(const json_t *test)
{
    const json_t *source = json_array_get(test, 0);
    struct assay_html_tokenizer tokenizer = {
        .source = {(const uint8_t *)json_string_value(source),
                   json_string_length(source)},
        .state =
            (enum assay_html_mode)json_integer_value(json_array_get(test, 1)),
        .end_tag = json_string_value(json_array_get(test, 2)),
    };
    struct assay_html_token token;
    json_t *tokens = json_array();

    while (assay_html_next(&tokenizer, &token)) {
        json_array_append_new(tokens, json_pack("[ioob]", token.type,
                                                decoded(token.data, token.mode),
                                                attributes_of(&token),
                                                token.is_self_closing));
    }
    json_dumpf(tokens, stdout, JSON_ENSURE_ASCII);
    printf("\n");
    json_decref(tokens);
}

int main(void)
{
    json_t *tests = json_loadf(stdin, JSON_ALLOW_NUL, NULL);

    ASSAY_CHECK(tests != NULL);
    for (size_t i = 0; i < json_array_size(tests); i++) {
        tokenize(json_array_get(tests, i));
    }
    json_decref(tests);
    return 0;
}
