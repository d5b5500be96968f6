/* SPDX-License-Identifier: Apache-2.0 */
/*
 * values.h - what readers take from a tree: strings, addresses, and the words
 * of the next post. Strings are the collector's, and empty if they are missing.
 */
#ifndef ASSAY_FORMATS_THREADS_VALUES_H
#define ASSAY_FORMATS_THREADS_VALUES_H

#include "collector.h"

const char *fmt_value_json(struct fmt_collector *collector,
                           const struct fmt_tree *node, const char *path);
/* A count in JSON; 0 if it is missing or absurd. */
size_t fmt_value_count(const struct fmt_tree *node, const char *path);
/* How many values a list or object in JSON has. */
size_t fmt_value_length(const struct fmt_tree *node, const char *path);
/* The count with which a text begins. */
size_t fmt_value_number(struct assay_bytes text);
const char *fmt_value_attribute(struct fmt_collector *collector,
                                const struct fmt_tree *node, const char *name);
/* The text of an element. */
const char *fmt_value_text(struct fmt_collector *collector,
                           const struct fmt_tree *node);
/* With its character references decoded. */
const char *fmt_value_unescaped(struct fmt_collector *collector,
                                struct assay_bytes text);
/* What follows a mark in a text, up to the next of "/?&#". */
const char *fmt_value_after(struct fmt_collector *collector, const char *text,
                            const char *mark);
/* The scheme and host of the answer's address; or else the usual ones. */
const char *fmt_value_origin(struct fmt_collector *collector,
                             const char *usual);
/* Whether the answer came from a domain or one of its subdomains. */
bool fmt_value_is_from(const struct fmt_collector *collector,
                       const char *domain);
/* Whether an address is on another host than the one that sent the answer. */
bool fmt_value_is_elsewhere(const struct fmt_collector *collector,
                            const char *url);
/* Whether the answer's address asks Reddit or Discourse for a translation. */
bool fmt_value_asks_translation(struct fmt_collector *collector);

/* Whether a link leads to a web address that its text doesn't have. */
bool fmt_value_loses_link(struct fmt_collector *collector, const char *text,
                          const char *url);

static inline const char *fmt_value_or(const char *text, const char *otherwise)
{
    return text[0] != '\0' ? text : otherwise;
}

/* Each adds words to the next post. Those of HTML's quotes and link previews
 * are other people's. An emoji's picture gives its name, and other pictures and
 * files are counted. An element that is cut off adds nothing. */
void fmt_words_plain(struct assay_lines *lines, const char *text);

/* Strikes out the words between two marks, "~" or "~~". The marks stay, as the
 * file has them. */
void fmt_words_strike(struct assay_lines *lines, const char *mark);
void fmt_words_element(struct fmt_collector *collector,
                       const struct fmt_tree *element);
void fmt_words_html(struct fmt_collector *collector, const char *html);
/* JSON: a link card's title and address, which are not the author's words. */
void fmt_words_card(struct fmt_collector *collector,
                    const struct fmt_tree *card, const char *url_key);

#endif
