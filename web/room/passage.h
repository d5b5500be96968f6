/* SPDX-License-Identifier: Apache-2.0 */
/*
 * passage.h - what the public sees of a saved page: a quote with a few
 * sentences around it, and the hashes that tie them to the signed root of the
 * page's text (RECORDS 10.5).
 */
#ifndef ASSAY_WEB_ROOM_PASSAGE_H
#define ASSAY_WEB_ROOM_PASSAGE_H

#include "present/readers/visit.h"
#include "protocol/buffer.h"

/* Bytes that are shown on each side of a quote: two or three sentences. */
#define WEB_PASSAGE_SIDE_MAX 320

/* Only whole lines can be proved. They may have this many bytes beside the
 * quote, a long paragraph; more would give away a page that has few breaks. */
#define WEB_PASSAGE_EXTRA_MAX 2048

/* The texts are UTF-8, with a line feed between paragraphs. */
struct web_passage {
    struct assay_bytes before;
    struct assay_bytes quote;
    struct assay_bytes after;
    size_t offset;      /* Of the quote, in the page's shown text. */
    bool is_cut_before; /* In the middle of a paragraph: show an ellipsis. */
    bool is_cut_after;
    bool splits_word; /* The quote begins or ends inside a word or number. */
    bool adds_markup; /* It has markup that the signed text lacks. */

    /* The whole lines in which these three lie. None if they can't be proved:
     * the lines are too long, or the quote has no root. */
    struct assay_bytes lines;
    uint64_t first_line;     /* From 0. */
    uint64_t line_count;     /* Of the whole text. */
    struct assay_bytes path; /* Hashes, one after another. */

    uint64_t page_len;        /* Of the whole saved page. */
    struct assay_buffer kept; /* Owns the bytes above. */
};

/*
 * Finds the passage of a place in a chain of this visit, whatever the chain's
 * options were. ASSAY_E_NOT_FOUND if the place has no quote, the saved page is
 * not here, or its text lacks the quote; ASSAY_E_CORRUPT if it is damaged;
 * ASSAY_E_NOMEM, ASSAY_E_IO.
 */
ASSAY_MUST_CHECK
enum assay_err web_passage_open(struct present_visit *visit,
                                const struct store_place *place,
                                struct web_passage *passage_out);

/* The same in the text of the quote's own rule, for a proof. */
ASSAY_MUST_CHECK
enum assay_err web_passage_open_signed(struct present_visit *visit,
                                       const struct assay_place *place,
                                       struct web_passage *passage_out);

void web_passage_close(struct web_passage *passage);

#endif
