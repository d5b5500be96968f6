/* SPDX-License-Identifier: Apache-2.0 */
/*
 * html.h - writes HTML or XML. Markup can only come from string literals;
 * every value is escaped.
 *
 *   WEB_HTML(html, "<h2>{claim.where}</h2><p>{}</p>", web_text(quote));
 *
 * {} is the next value, {key} a message, {/} the path to the root of the room
 * and {~} to the front page in this language. Quote all attributes; single
 * quotes in a template come out as double ones.
 */
#ifndef ASSAY_WEB_HTML_HTML_H
#define ASSAY_WEB_HTML_HTML_H

#include "messages.h"
#include "protocol/buffer.h"
#include "protocol/id.h"

struct web_html {
    struct assay_buffer *out;
    struct web_language language;
    const char *root;  /* "../../", or an address that ends in a slash. */
    bool is_text_only; /* Values bring no elements: in a title, in a feed. */
    bool is_unescaped; /* The output is plain text, not markup. */
    bool is_in_tag;    /* Kept by the writer. */
};

enum web_value_type {
    WEB_VALUE_END,
    WEB_VALUE_TEXT,
    WEB_VALUE_NAME,
    WEB_VALUE_URL,
    WEB_VALUE_QUERY,
    WEB_VALUE_COUNT,
    WEB_VALUE_DIGITS,
    WEB_VALUE_DATE,
    WEB_VALUE_ID,
    WEB_VALUE_MESSAGE
};

/* Made by the functions below. Borrows what it is given. */
struct web_value {
    enum web_value_type type;
    struct assay_bytes bytes;
    uint64_t number;
    const char *variant;
    const struct web_value *values;
};

/* Any bytes. Controls that reorder text are shown as [U+202E]. */
struct web_value web_text(struct assay_bytes text);
struct web_value web_string(const char *text);
/* The same, cut at a word and with an ellipsis if longer than len_max. */
struct web_value web_excerpt(struct assay_bytes text, size_t len_max);
/* Text within a sentence, whose direction must not affect the sentence. */
struct web_value web_name(struct assay_bytes name);
/* For href. Anything but an http or https address comes out as "#". */
struct web_value web_url(struct assay_bytes url);
/* Percent-encoded, for the query of an address. */
struct web_value web_query(struct assay_bytes text);
/* "31,234" by the language, and "31234". */
struct web_value web_count(uint64_t count);
struct web_value web_digits(uint64_t number);
/* A date as protocol/text.h has it, and the day of a time in UTC, in words. */
struct web_value web_date(struct assay_bytes date);
struct web_value web_day(uint64_t time_s);
struct web_value web_id(enum assay_id_type type, const struct assay_id *id);

/* The message "key", or "key.variant" unless variant is NULL. */
struct web_value web_word(const char *key, const char *variant);

/* A message with values. Its placeholders name a value by type: {text}, {name},
 * {count}, {date}, and {word} for a web_word. A count chooses its plural form,
 * such as "key.few". The result lives until the end of the block. */
#define WEB_SAY(key, ...)                                                      \
    web_say(key, (const struct web_value[]){__VA_ARGS__, {0}})
struct web_value web_say(const char *key, const struct web_value *values);

/* WEB_HTML(html, literal, value...) */
#define WEB_HTML(html, ...) WEB_HTML_ENDED(html, __VA_ARGS__, {0})
#define WEB_HTML_ENDED(html, markup, ...)                                      \
    web_html_write(html, "" markup, (const struct web_value[]){__VA_ARGS__})
void web_html_write(struct web_html *html, const char *markup,
                    const struct web_value *values);

#endif
