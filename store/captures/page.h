/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page.h - a capture in memory, with the text that a reader sees. Not
 * installed.
 */
#ifndef ASSAY_STORE_CAPTURES_PAGE_H
#define ASSAY_STORE_CAPTURES_PAGE_H

#include "../styles/styled.h"
#include "cache.h"
#include "flaw.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/markup.h"
#include "protocol/rules/sighting.h"

struct store_page {
    struct assay_page page;   /* By rule 1. Borrows the capture's media type. */
    struct assay_page marked; /* By rule 3. */
    struct assay_bytes shown; /* The text with its styles, too, for people. */
    struct assay_markup markup;   /* That makes the shown text of rule 1's. */
    struct assay_markup unstyled; /* Rule 3's, if the styles add marks. */
    struct store_styles styles;
    struct assay_buffer kept; /* The text of rule 1, then its root. */
    bool borrows_bytes;
};

/* Reads the bytes, and their text if the media type has one. Video and sound
 * are checked, but not read. ASSAY_E_NOT_FOUND, ASSAY_E_CORRUPT, ASSAY_E_NOMEM,
 * ASSAY_E_REMOTE. */
ASSAY_MUST_CHECK
enum assay_err store_page_open(struct store_ledger *ledger,
                               const struct assay_capture *capture,
                               struct store_page *page_out);

/* The same for bytes that are in no ledger, and that it borrows. */
ASSAY_MUST_CHECK
enum assay_err store_page_of_bytes(struct assay_bytes media_type,
                                   struct assay_bytes bytes,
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

/* As assay_sighting_locate, in the shown text, for a quote of any rule. */
ASSAY_MUST_CHECK
enum assay_err store_page_locate(const struct store_page *page,
                                 const struct assay_place *place,
                                 struct assay_text_span *span_out);

/* Where a span of the text of rule 1 or 3 is in the shown text. */
struct assay_text_span store_page_shown_span(const struct store_page *page,
                                             const struct assay_page *from,
                                             struct assay_text_span span);

/* Where a span of the shown text is in that of rule 3. */
struct assay_text_span store_page_marked_span(const struct store_page *page,
                                              struct assay_text_span shown);

/* Widens a span of a text to whole lines. */
struct assay_text_span store_page_lines(struct assay_bytes text,
                                        struct assay_text_span span);

/* Notes a flaw if a span of the text of rule 1 or 3 means something else than
 * the page shows there. */
void store_page_judge(const struct store_page *page,
                      const struct assay_page *from,
                      struct assay_text_span span,
                      struct store_quote_difference *difference);

/* The same for a signed quote. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err
store_page_find_difference(const struct store_page *page,
                           const struct assay_place *place,
                           struct store_quote_difference *difference);

/* Whether a span of the shown text is the flat text of another formula. */
bool store_page_misreads_formula(const struct store_page *page,
                                 struct assay_text_span shown);

/* Whether any words of the page mean something else without their markup. */
bool store_page_can_mislead(const struct store_page *page);

/* Whether files of a capture's media type can have markup. */
bool store_page_may_differ(const struct assay_capture *capture);

/* As store_page_find_difference, for such a file's bytes. */
ASSAY_MUST_CHECK
enum assay_err store_page_add_difference(
    const struct assay_capture *capture, struct assay_bytes bytes,
    const struct assay_place *place, struct store_quote_difference *difference);

/* Where the cache keeps an answer about a quote; what names the question. */
struct store_cache_slot store_page_slot(struct store_ledger *ledger,
                                        const char *what,
                                        const struct assay_capture *capture,
                                        const struct assay_place *place);

#endif
