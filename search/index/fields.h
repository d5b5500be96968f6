/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fields.h - the texts and addresses by which a record is found.
 */
#ifndef ASSAY_SEARCH_INDEX_FIELDS_H
#define ASSAY_SEARCH_INDEX_FIELDS_H

#include "protocol/buffer.h"
#include "protocol/kinds/capture.h"
#include "store/view.h"

enum search_field {
    SEARCH_FIELD_NONE,
    SEARCH_FIELD_CLAIM,
    SEARCH_FIELD_SPEAKER,
    SEARCH_FIELD_TOPIC,
    SEARCH_FIELD_QUOTE,
    SEARCH_FIELD_LABEL,
    SEARCH_FIELD_RATIONALE,
    SEARCH_FIELD_NOTE,
    SEARCH_FIELD_TITLE,
    SEARCH_FIELD_PAGE,
    SEARCH_FIELD_APPEARANCE, /* Addresses: where the claim was made, */
    SEARCH_FIELD_REVIEW,     /* an article that checks it, */
    SEARCH_FIELD_SOURCE,     /* other evidence. */
    SEARCH_FIELD_PICTURE /* Only in hits: the record has a copy of a picture. */
};

#define SEARCH_FIELD_IS_ADDRESS(field) ((field) >= SEARCH_FIELD_APPEARANCE)

/* How much a match in a record counts. The shorter a claim, the more. */
enum search_rank {
    SEARCH_RANK_NONE,
    SEARCH_RANK_PAGE,
    SEARCH_RANK_CAPTURE,
    SEARCH_RANK_NOTE,
    SEARCH_RANK_VERDICT,
    SEARCH_RANK_CLAIM,
    SEARCH_RANK_MAX = SEARCH_RANK_CLAIM + 3
};

struct search_field_text {
    enum search_field field;
    struct assay_bytes text;
};

/* Borrows from the record. A claim's own text comes first. */
struct search_fields {
    enum search_rank rank;
    size_t count;
    struct search_field_text list[3 + 4 * ASSAY_LIST_MAX];
    struct assay_bytes lang; /* Of a claim. */
};

/* Whether records of a kind can have fields. */
bool search_fields_has_kind(uint64_t kind);

/* There are none if the body is missing or malformed. */
void search_fields_of(const struct assay_record *record,
                      struct search_fields *fields_out);

/* Whether the text in a capture is read as that of a picture. A page's
 * screenshot would only repeat the page. */
bool search_fields_picture(const struct assay_record *capture,
                           struct assay_capture *about_out);

/* The text of a capture's page, as far as it is searched; the caller
 * clears it. It is empty for a type without text. ASSAY_E_NOT_FOUND if the page
 * can't be read, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_fields_page(struct store_ledger *ledger,
                                  const struct assay_record *capture,
                                  struct assay_buffer *text_out);

/* "claim", "rationale" and so on; static, stable. NULL for none. */
const char *search_field_name(enum search_field field);

#endif
