/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check.h - a fact check as archives have it: a claim, a finding and sources in
 * one piece. In the ledger, the finding is a verdict, or a source that reports
 * another desk's check. Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WEB_FORMATS_CHECK_H
#define ASSAY_WEB_FORMATS_CHECK_H

#include "../words.h"
#include "protocol/buffer.h"

enum web_check_text {
    WEB_CHECK_CLAIM,
    WEB_CHECK_SPEAKER,
    WEB_CHECK_SAID,
    WEB_CHECK_CLAIM_LANG,
    WEB_CHECK_DESK,
    WEB_CHECK_URL,
    WEB_CHECK_PUBLISHED,
    WEB_CHECK_WORD,
    WEB_CHECK_LANG,
    WEB_CHECK_RATIONALE,
    WEB_CHECK_TEXT_COUNT
};

struct web_check_texts {
    struct assay_bytes *items;
    size_t count;
};

struct web_check_source {
    struct assay_bytes url;
    struct assay_bytes note;
    enum assay_stance stance;
    bool is_cited;
};

/* Borrows all its texts and lists. */
struct web_check {
    struct assay_bytes texts[WEB_CHECK_TEXT_COUNT];
    enum assay_rating rating; /* May be 0 for another desk's check. */
    bool is_verdict;
    struct web_check_texts topics;
    struct web_check_texts appearances;
    struct web_check_source *sources;
    size_t source_count;
};

/* A check in the ledger. Begin with zeros, read any number of checks into it,
 * and don't move it. Texts borrow from the view. */
struct web_held_check {
    struct web_check check;
    struct store_row row; /* The verdict or source. */
    struct store_item item;
    struct assay_id claim_id;
    struct assay_claim claim;
    bool is_withdrawn; /* It or its claim fell or was retracted. */
    bool is_public;    /* Both are published, with all sign-offs. */
    bool is_replaced;  /* By a verdict that has its sign-offs. */
    bool has_newer;    /* The same, or by a draft. */
    struct assay_bytes appearances[ASSAY_LIST_MAX];
    char signed_on[WEB_TIME_MAX];
    struct assay_buffer sources;
};

/* Reads the check of held->row, without its sources. ASSAY_E_NOT_FOUND if the
 * record is no check, or the view doesn't give its body or its claim's. */
ASSAY_MUST_CHECK
enum assay_err web_check_read(struct store_view *view,
                              struct web_held_check *held);

/* Adds the published sources that the check cites or its team has given. */
ASSAY_MUST_CHECK
enum assay_err web_check_read_sources(struct store_view *view,
                                      struct web_held_check *held);

/* Reads a team's next check, log by log, after the record at *cursor_lsn (begin
 * with 0). ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err web_check_next(struct store_view *view,
                              const struct assay_id *team, uint64_t *cursor_lsn,
                              struct web_held_check *held);

/* Whether a check is public, and is what its team says today. */
bool web_check_is_current(const struct web_held_check *held);

void web_check_clear(struct web_held_check *held);

/* The address of a place, or else of the page that was saved there. */
struct assay_bytes web_check_address(struct store_view *view,
                                     const struct assay_place *place);

/* Writes the note of a source that reports a check: who found what and when,
 * then the rationale. */
void web_check_write_note(const struct web_check *check,
                          struct assay_buffer *note);

#endif
