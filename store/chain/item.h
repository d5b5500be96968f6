/* SPDX-License-Identifier: Apache-2.0 */
/*
 * item.h - one record with its state, and a place with what was found there.
 * Both borrow from the view. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_ITEM_H
#define ASSAY_STORE_CHAIN_ITEM_H

#include "../captures/captures.h"
#include "../captures/flaw.h"
#include "../view.h"
#include "check_state.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/receipts/witness.h"
#include "protocol/rules/joint.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/review.h"
#include "protocol/rules/sighting.h"
#include "protocol/rules/standing.h"

enum store_body_state {
    STORE_BODY_HELD,
    STORE_BODY_MALFORMED, /* Held, but it breaks its kind's rules. */
    STORE_BODY_ERASED,    /* Erased here, on purpose: see erasure. */
    STORE_BODY_MISSING    /* Not received, or the record is not held. */
};

enum store_signature_state {
    STORE_SIGNATURE_STORED, /* Checked when it was stored. */
    STORE_SIGNATURE_GOOD,   /* Checked again just now. */
    STORE_SIGNATURE_BAD     /* Checked again just now, and it fails. */
};

/* Where a verdict stands in the history of its check (RECORDS 12.13). */
enum store_version_state {
    STORE_VERSION_NONE, /* It is no verdict that stands. */
    STORE_VERSION_RETRACTED,
    STORE_VERSION_SUPERSEDED,
    STORE_VERSION_OVERTAKEN,
    STORE_VERSION_WAITING,
    STORE_VERSION_OUTDATED, /* The check was taken back elsewhere. */
    STORE_VERSION_CURRENT
};

/* What is known of any record in the chain. */
struct store_item {
    struct assay_id id;
    bool is_held;          /* If not, only the id is known. */
    struct store_row *row; /* NULL if not held. */
    struct assay_validity_result validity;
    struct assay_bytes team_name;   /* None where it is erased or missing. */
    struct assay_bytes member_name; /* Likewise; a root has none. */
    bool is_log_forked;
    enum store_signature_state signature;
    enum store_body_state body;
    const char *malformed_rule;
    struct store_erasure erasure;
    bool is_dated_ahead; /* Its time is after its receipt here by a day. */
    bool is_retracted;   /* By a standing retraction that may. */
    struct assay_id retracted_by;
    struct assay_bytes retract_reason; /* None where its body is gone. */
    uint64_t retracted_s;              /* The retraction's own time. */
    struct assay_review review;        /* Of a verdict. */
    bool is_waiting; /* Not published: its words are for its desk alone. */

    /* Of a verdict: */
    enum assay_rating rating; /* 0 if it can't be read. */
    struct assay_bytes word;  /* Its label, else its team's word then. */
    struct assay_basis basis;
    struct assay_bytes basis_team_name;

    /* Of a verdict or capture, with the option finds_witnesses: who else had
     * it, those that vouch first. */
    const struct assay_witness *witnesses;
    size_t witness_count;
    enum assay_dating dating;
    struct assay_publication publication; /* Of a claim, source or verdict. */
    bool is_blacked_out; /* Retracted only to remove words from the check. */
    struct assay_verdict verdict; /* Zeros if it is none, or was not read. */
    bool is_overtaken; /* An edit that missed a correction or a retraction. */
    /* In a chain: it counts beside a version that it had not seen. */
    bool is_concurrent;
    enum store_version_state version; /* In a chain that is not for a list. */
};

/* Whether a record stands, is not retracted and has its words. False for NULL.
 */
static inline bool store_item_is_live(const struct store_item *item)
{
    return item != NULL && item->is_held &&
           item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD;
}

/* The team of a record that is held; NULL if its author is unknown. */
static inline const struct assay_id *
store_item_team(const struct store_item *item)
{
    return item->validity.authority != NULL ? &item->validity.authority->team
                                            : NULL;
}

/* False if either team is unknown, as in the next function. */
static inline bool store_item_is_by(const struct store_item *item,
                                    const struct assay_id *team)
{
    return team != NULL && item->validity.authority != NULL &&
           assay_id_equal(&item->validity.authority->team, team);
}

static inline bool store_items_share_team(const struct store_item *a,
                                          const struct store_item *b)
{
    return store_item_is_by(a, store_item_team(b));
}

/* Whether a record is retracted, other than by a black-out. */
static inline bool store_item_is_withdrawn(const struct store_item *item)
{
    return item->is_retracted && !item->is_blacked_out;
}

/* Whether a claim, source or verdict stands in for an earlier version. */
static inline bool store_item_has_origin(const struct store_item *item)
{
    return item->publication.was_public &&
           !assay_id_equal(&item->publication.origin, &item->id);
}

enum store_place_state {
    STORE_PLACE_URL_ONLY,  /* A URL, nothing archived. */
    STORE_PLACE_UNKNOWN,   /* The capture's record is not held. */
    STORE_PLACE_NO_BYTES,  /* Known, its bytes are not here. */
    STORE_PLACE_NOT_TEXT,  /* Held; quotes cannot be looked for in it. */
    STORE_PLACE_NO_QUOTE,  /* Held, nothing is quoted. */
    STORE_PLACE_FOUND,     /* The quote is in the capture. */
    STORE_PLACE_ABSENT,    /* It does not. */
    STORE_PLACE_AMBIGUOUS, /* It stands there more than once. */
    STORE_PLACE_BAD_BYTES, /* The bytes here do not have their hash. */
    STORE_PLACE_UNCHECKED  /* The file is here; nothing looked into it. */
};

#define STORE_PDF_READER_SIZE 32

/* What a PDF reader made of a quote. The walk leaves zeros: running other
 * programs is up to its caller. */
struct store_pdf_check {
    char reader[STORE_PDF_READER_SIZE]; /* Empty unless it has read the PDF. */
    bool is_found;
    const char *problem; /* Static; why it has not. */
};

struct assay_passage;

/* A place with what was found there. */
struct store_place {
    struct assay_place place;
    bool is_bare; /* Its record's body is gone: nothing but the capture is
                     known of it. */
    enum store_place_state state;
    uint64_t quote_offset;      /* FOUND: as in struct assay_sighting. */
    struct store_item *capture; /* NULL for a URL alone. */
    struct assay_capture about; /* Where the capture's body is held. */
    enum assay_sight sight;     /* FOUND and AMBIGUOUS. */
    struct store_pdf_check pdf; /* NOT_TEXT. */
    bool has_picture;        /* The capture's team has a picture of the page. */
    struct assay_id picture; /* Its capture. */

    /* FOUND and seen: where the quote begins and ends. Else zeros. */
    struct assay_edge edges[2];
    enum store_quote_flaw flaw;
    struct assay_bytes page_words; /* What the source shows, if it differs. */

    /* Of a proof: the text around the quote, which it may lack. */
    const struct assay_passage *passage;

    struct assay_bytes own_title; /* What a source calls it; may be none. */
};

/* False if the source is known to show the quote differently. */
static inline bool store_place_is_as_shown(const struct store_place *place)
{
    return place->flaw == STORE_FLAW_NONE;
}

/* The source's own title, else the saved page's; none if neither has one. */
static inline struct assay_bytes
store_place_title(const struct store_place *place)
{
    return place->own_title.len > 0 ? place->own_title : place->about.title;
}

/* The place's own address, else the saved page's; none if neither has one. */
static inline struct assay_bytes
store_place_url(const struct store_place *place)
{
    return place->place.url.len > 0 ? place->place.url : place->about.url;
}

/* Fills an item for one record alone (show, log, list use it). chain's memory
 * is not needed: row must outlive the item. */
ASSAY_MUST_CHECK
enum assay_err store_item_fill(struct store_view *view, struct store_row *row,
                               bool verify_signature,
                               struct store_item *item_out);

/* The same by id, without checking the signature; ASSAY_E_NOT_FOUND. id may not
 * lie in *row_out. */
ASSAY_MUST_CHECK
enum assay_err store_item_find(struct store_view *view,
                               const struct assay_id *id,
                               struct store_row *row_out,
                               struct store_item *item_out);

/* The name of a team now: the last standing profile's, else the founding
 * record's. None where it is not held. */
struct assay_bytes store_team_name(struct store_view *view,
                                   const struct assay_id *team);

#endif
