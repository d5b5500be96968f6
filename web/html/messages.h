/* SPDX-License-Identifier: Apache-2.0 */
/*
 * messages.h - the words of pages in each language.
 *
 * web/assets/messages/TAG.json is one flat object, parsed at its first use.
 * docs/engineers/web.md explains how to add a language.
 */
#ifndef ASSAY_WEB_HTML_MESSAGES_H
#define ASSAY_WEB_HTML_MESSAGES_H

#include "protocol/bytes.h"

#include <jansson.h>

struct web_language {
    const char *tag;    /* "de" */
    const char *folder; /* Of its pages: "de/", and "" for English. */
    const char *asset;
    const json_t *messages; /* NULL without memory: no message is found. */
};

/* The languages from index 0, which is English. False after the last. Safe on
 * any thread. */
bool web_language_at(size_t index, struct web_language *language_out);

/* English if tag is NULL or unknown. */
struct web_language web_language_find(const char *tag);

/* A message with its placeholders; static. None if the key is unknown. */
struct assay_bytes web_message_find(const struct web_language *language,
                                    struct assay_bytes key);

#endif
