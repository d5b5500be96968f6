/* SPDX-License-Identifier: Apache-2.0 */
/*
 * split.h - the parts of a web address. Any text can be split;
 * assay_text_is_url says whether a record may hold it. Results borrow from the
 * arguments.
 */
#ifndef ASSAY_STORE_URL_SPLIT_H
#define ASSAY_STORE_URL_SPLIT_H

#include "protocol/buffer.h"

/* A part that is missing is empty. */
struct store_url {
    struct assay_bytes scheme; /* "http://" or "https://", in any case. */
    struct assay_bytes user;   /* With its password and the "@". */
    struct assay_bytes host;   /* With its port. */
    struct assay_bytes rest;   /* All behind the host, which is: */
    struct assay_bytes path;   /* Without its first "/". */
    struct assay_bytes query;
    struct assay_bytes fragment;
};

struct store_url store_url_split(struct assay_bytes text);

/* Whether http:// or https:// stands at pos. */
bool store_url_begins(struct assay_bytes text, size_t pos);

/* The host of an address; no bytes if the text has no scheme, or has a user, as
 * "https://famous.example@other.example" has. */
struct assay_bytes store_url_host(struct assay_bytes text);

/* The host without "www.", as people name a site. */
struct assay_bytes store_url_site(struct assay_bytes text);

/* Returns what comes before the first mark, and leaves what follows the
 * mark. */
struct assay_bytes store_url_cut(struct assay_bytes *part, const char *marks);

/* Removes a beginning, in any case, if the part has it. */
bool store_url_skip(struct assay_bytes *part, const char *start);

/* Reads one byte, which may be percent-encoded. */
uint8_t store_url_next_byte(struct assay_bytes part, size_t *pos);

#endif
