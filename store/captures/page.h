/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page.h - a capture in memory, with the text that a reader sees. Not
 * installed.
 */
#ifndef ASSAY_STORE_CAPTURES_PAGE_H
#define ASSAY_STORE_CAPTURES_PAGE_H

#include "cache.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/markup.h"
#include "protocol/rules/sighting.h"

struct store_page {
    struct assay_page page;   /* By rule 1. Borrows the capture's media type. */
    struct assay_page marked; /* By rule 3, which is what people are shown. */
    struct assay_markup markup;
    struct assay_buffer kept; /* The text of rule 1, then its root. */
};

/* Reads the bytes, and their text if the media type has one. Video and sound
 * are checked, but not read. ASSAY_E_NOT_FOUND, ASSAY_E_CORRUPT, ASSAY_E_NOMEM,
 * ASSAY_E_REMOTE. */
ASSAY_MUST_CHECK
enum assay_err store_page_open(struct store_ledger *ledger,
                               const struct assay_capture *capture,
                               struct store_page *page_out);
void store_page_close(struct store_page *page);

/* Gives a plain text the markup that it has lost, an array of struct assay_run.
 * Use it only for what people are shown. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_page_add_markup(struct store_page *page,
                                     struct assay_buffer *runs);

/* The text in which a place's quote is checked. */
const struct assay_page *store_page_of_rule(const struct store_page *page,
                                            const struct assay_place *place);

/* As assay_sighting_locate, in the marked text, for a quote of any rule. */
ASSAY_MUST_CHECK
enum assay_err store_page_locate(const struct store_page *page,
                                 const struct assay_place *place,
                                 struct assay_text_span *span_out);

/* Widens a span of a text to whole lines. */
struct assay_text_span store_page_lines(struct assay_bytes text,
                                        struct assay_text_span span);

/* The words that the page shows for a quote, if they mean something else than
 * the signed ones; else none. The page owns them. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_page_find_difference(const struct store_page *page,
                                          const struct assay_place *place,
                                          struct assay_bytes *words_out);

/* Whether any words of the page mean something else without their markup. */
bool store_page_can_mislead(const struct store_page *page);

/* Whether a quote can lack markup, by its rule and its page's media type. */
bool store_page_may_differ(const struct assay_capture *capture,
                           const struct assay_place *place);

/* Adds what store_page_find_difference gives, for such a page's bytes. */
ASSAY_MUST_CHECK
enum assay_err store_page_add_difference(const struct assay_capture *capture,
                                         struct assay_bytes bytes,
                                         const struct assay_place *place,
                                         struct assay_buffer *words);

/* Where the cache keeps an answer about a quote; what names the question. */
struct store_cache_slot store_page_slot(struct store_ledger *ledger,
                                        const char *what,
                                        const struct assay_capture *capture,
                                        const struct assay_place *place);

#endif
