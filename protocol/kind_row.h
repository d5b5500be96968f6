/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kind_row.h - the table of kinds. Each kind of record has a row in kind.c that
 * says how its records are read, checked, exported, listed and shown. Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_KIND_ROW_H
#define ASSAY_PROTOCOL_KIND_ROW_H

#include "id.h"
#include "kind.h"

/* Which reader in kinds/ a body needs. */
enum assay_body_form {
    ASSAY_BODY_NOTE, /* One text, or none. */
    ASSAY_BODY_PROFILE,
    ASSAY_BODY_CAPTURE,
    ASSAY_BODY_CLAIM,
    ASSAY_BODY_SOURCE,
    ASSAY_BODY_VERDICT,
    ASSAY_BODY_PAGE_NOTICE
};

struct assay_kind_row {
    const char *name;
    enum assay_id_type id_type; /* The prefix of its ids. */
    enum assay_body_form body;
    const char *text;      /* The name of a note's text: "reason". */
    const char *text_rule; /* The error if a note lacks its text; NULL: a note
                              may lack it. */
    /* Sets of relations, as assay_relation_bit gives them. */
    uint32_t about_one;  /* about must have exactly one of each. */
    uint32_t about_any;  /* about may have any number of these. */
    uint64_t replies_to; /* The kinds that it may be on, as bits 1 << kind. An
                            export of a record includes its replies. */
    const char *challenge_word; /* What the chain says of a team that objects
                                   with it: "Challenged"; NULL: no objection. */
    /* Its place in the list of drafts, from 1; 0: it is not listed. What goes
     * out with an earlier entry gets none of its own. */
    unsigned waiting_rank;
    bool is_searched; /* A search finds its texts, and leads to its claim. */
};

/* The row of a kind; NULL if the kind is unknown. */
const struct assay_kind_row *assay_kind_row(uint64_t kind);

/* The known kind after this one, by number; 0 after the last. Begin with 0. */
uint64_t assay_kind_next(uint64_t kind);

/* Whether records of a kind reply to records of the kind on; 0 stands for any
 * unknown kind. */
bool assay_kind_replies_to(uint64_t kind, uint64_t on);

/* Whether records of a kind belong to the check of the record that they are on:
 * all replies but retractions. Removals and takedowns reach them. */
bool assay_kind_is_check_reply(uint64_t kind);

/* Whether the kind has a challenge_word. */
bool assay_kind_is_objection(uint64_t kind);

/* The bit of a relation in a row: all links share one. 0 for relations that
 * records of every kind may have. */
uint32_t assay_relation_bit(uint64_t relation);

#endif
