/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fields.h - the texts and addresses by which a record is found.
 */
#ifndef ASSAY_STORE_CATALOG_FIELDS_H
#define ASSAY_STORE_CATALOG_FIELDS_H

#include "../view.h"
#include "protocol/buffer.h"

enum store_field {
    STORE_FIELD_NONE,
    STORE_FIELD_CLAIM,
    STORE_FIELD_SPEAKER,
    STORE_FIELD_TOPIC,
    STORE_FIELD_QUOTE,
    STORE_FIELD_LABEL,
    STORE_FIELD_RATIONALE,
    STORE_FIELD_NOTE,
    STORE_FIELD_TITLE,
    STORE_FIELD_PAGE,
    STORE_FIELD_APPEARANCE, /* Addresses: where the claim was made, */
    STORE_FIELD_REVIEW,     /* an article that checks it, */
    STORE_FIELD_SOURCE,     /* other evidence. */
    STORE_FIELD_PICTURE /* Only in hits: the record has a copy of a picture. */
};

#define STORE_FIELD_IS_ADDRESS(field) ((field) >= STORE_FIELD_APPEARANCE)

/* How much a match in a record counts. The shorter a claim, the more. */
enum store_rank {
    STORE_RANK_NONE,
    STORE_RANK_PAGE,
    STORE_RANK_CAPTURE,
    STORE_RANK_NOTE,
    STORE_RANK_VERDICT,
    STORE_RANK_CLAIM,
    STORE_RANK_MAX = STORE_RANK_CLAIM + 3
};

struct store_field_text {
    enum store_field field;
    struct assay_bytes text;
};

/* Borrows from the record. A claim's own text comes first. */
struct store_fields {
    enum store_rank rank;
    size_t count;
    struct store_field_text list[3 + 3 * ASSAY_LIST_MAX];
};

/* Whether records of a kind can have fields. */
bool store_fields_has_kind(uint64_t kind);

/* There are none if the body is missing or malformed. */
void store_fields_of(const struct assay_record *record,
                     struct store_fields *fields_out);

/* The text of a capture's page, as far as it is searched; the caller clears it.
 * It is empty for a type without text. ASSAY_E_NOT_FOUND if the page can't be
 * read, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_fields_page(struct store_ledger *ledger,
                                 const struct assay_record *capture,
                                 struct assay_buffer *text_out);

/* "claim", "rationale" and so on; static, stable. NULL for none. */
const char *store_field_name(enum store_field field);

#endif
