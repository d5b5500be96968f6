/* SPDX-License-Identifier: Apache-2.0 */
/*
 * slips.h - what this ledger notes about who may work in it over HTTP. Slips
 * are not records and never travel. Errors are those of the view or the batch.
 * Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_SLIPS_H
#define ASSAY_STORE_TEAMS_SLIPS_H

#include "../write/batch.h"

#define STORE_SLIP_TEXT_MAX 1024

/* 128 bits in hexadecimal, and a final zero. */
#define STORE_SECRET_SIZE 33

enum store_slip_sort {
    STORE_SLIP_HOSTED = 1, /* Named by a team whose desk is served here. */
    STORE_SLIP_CODE,       /* Named by a secret that founds one team. */
    STORE_SLIP_INVITATION, /* Named by a secret; the text is a role. */
    STORE_SLIP_REQUEST,    /* A key asks to join; the text is JSON. */
    STORE_SLIP_CONFIGURED, /* Named by a team in [http] write. */
    STORE_SLIP_PEER        /* The text is an address for `assay desk`. */
};

struct store_slip {
    enum store_slip_sort sort;
    struct assay_id name;
    struct assay_id team;
    uint64_t until_s;
    struct assay_bytes text; /* Lent by the view. */
};

/* Also removes the slips of this sort that have expired. ASSAY_E_LIMIT if the
 * text is too long, or the team has 256 other slips of this sort. */
ASSAY_MUST_CHECK
enum assay_err store_slip_put(struct store_batch *batch,
                              const struct store_slip *slip);

/* Names a slip by the hash of a new secret, and puts it. */
ASSAY_MUST_CHECK
enum assay_err store_slip_issue(struct store_batch *batch,
                                struct store_slip *slip,
                                char secret_out[STORE_SECRET_SIZE]);

/* The same for a code that founds one team within a day. */
ASSAY_MUST_CHECK
enum assay_err store_slip_issue_code(struct store_batch *batch,
                                     char code_out[STORE_SECRET_SIZE]);

/* A slip with only its sort and the name that a secret gives it. */
struct store_slip store_slip_named(enum store_slip_sort sort,
                                   struct assay_bytes secret);

/* Fills in a slip by its sort and name. ASSAY_E_NOT_FOUND, also if it has
 * expired. */
ASSAY_MUST_CHECK
enum assay_err store_slip_find(struct store_view *view, uint64_t now_s,
                               struct store_slip *slip);

/* Moves to the next slip of the sort that has not expired; begin with a name of
 * zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_slip_next(struct store_view *view, uint64_t now_s,
                               struct store_slip *slip);

ASSAY_MUST_CHECK
enum assay_err store_slip_remove(struct store_batch *batch,
                                 const struct store_slip *slip);

#endif
