/* SPDX-License-Identifier: Apache-2.0 */
/*
 * joining.h - which claims are one claim for an asker
 * (docs/engineers/records.md, section 9.6).
 */
#ifndef ASSAY_PROTOCOL_RULES_JOINING_H
#define ASSAY_PROTOCOL_RULES_JOINING_H

#include "../buffer.h"
#include "validity.h"

/* More desks than check one claim; a larger group is a mistake or an attack.
 * RECORDS 9.6: "more than 64 claims" */
#define ASSAY_JOINED_MAX 64

/* With a claim's wordings and the desk's own links, which always count first.
 * RECORDS 9.6: "256 claims at most" */
#define ASSAY_JOINED_ALL_MAX 256

struct assay_asker {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    /* Whether a link that stands and is not retracted counts; NULL: all do. */
    bool (*accepts)(void *context, const struct assay_record *link,
                    const struct assay_authority *by);
    void *context;
    const struct assay_id *desk; /* The team that asks; or NULL. */
    /* As the view's next_naming for links, but it may skip those that neither
     * join nor separate. May be NULL. */
    enum assay_err (*next_link)(void *view_context, const struct assay_id *id,
                                uint64_t *cursor,
                                struct assay_record *link_out);
    /* An array that gets each struct assay_joined_link; or NULL. */
    struct assay_buffer *links;
};

/* A link that joins more than two wordings of its team, from one of its ends.
 */
struct assay_joined_link {
    struct assay_id from;
    struct assay_id to;
    struct assay_id team;
};

struct assay_joined_claim {
    struct assay_id id;
    bool is_replaced;
    struct assay_id replaced_by;
    bool is_wording;    /* Wordings alone lead to it. */
    bool is_own;        /* Wordings and the desk's own links do. */
    bool has_desk_link; /* One of the desk's own links names it. */
    /* It came with an edit that has lost. No link says what replaces it. */
    bool is_set_aside;
};

struct assay_joined {
    /* The claim that was asked for, then the others by id. */
    struct assay_joined_claim claims[ASSAY_JOINED_ALL_MAX];
    size_t count;
    bool has_too_many; /* Then only its own are listed. */
};

/* Finds the claims that are joined to a claim that is held. Time is n log n in
 * their links. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_joining_find(const struct assay_asker *asker,
                                  const struct assay_id *claim,
                                  struct assay_joined *joined_out);

/* Whether a link of any kind counts between a claim and one of the others.
 * Errors as above. */
ASSAY_MUST_CHECK
enum assay_err assay_joining_is_linked(const struct assay_asker *asker,
                                       const struct assay_id *claim,
                                       const struct assay_joined *others,
                                       bool *is_linked_out);

/* The place of a claim in the list; joined->count if it is not there. */
size_t assay_joining_index(const struct assay_joined *joined,
                           const struct assay_id *claim);

/* The place of the wording that replaces a claim in the end. It is the claim's
 * own if none does, or if the replacements go in a circle. */
size_t assay_joining_current(const struct assay_joined *joined, size_t index);

/* The relation of a link between claim and another one, which is written to
 * *other_out. 0 unless it has one on and one kind of link, as it should. */
uint64_t assay_joining_relation(const struct assay_record *link,
                                const struct assay_id *claim,
                                struct assay_id *other_out);

#endif
