/* SPDX-License-Identifier: Apache-2.0 */
/*
 * basis.h - the verdict of another team that a verdict rests on, and what has
 * become of it (docs/engineers/records.md, section 9.7).
 */
#ifndef ASSAY_PROTOCOL_RULES_BASIS_H
#define ASSAY_PROTOCOL_RULES_BASIS_H

#include "validity.h"

/* Steps from a verdict to its origin: more desks than pass on a real check.
 * RECORDS 9.7: "for 8 steps at most" */
#define ASSAY_BASIS_STEPS_MAX 8

enum assay_basis_state {
    ASSAY_BASIS_NONE,    /* The verdict rests on no other. */
    ASSAY_BASIS_UNKNOWN, /* The basis is not held. */
    ASSAY_BASIS_HOLDS,
    ASSAY_BASIS_SUPERSEDED,
    ASSAY_BASIS_WITHDRAWN /* It was retracted, or it fell. */
};

struct assay_basis {
    enum assay_basis_state state;
    bool is_repeat; /* The verdict has no other rating than its basis. */
    bool is_stale;  /* It repeats, maybe through others, a verdict that was
                       superseded or withdrawn. */
    struct assay_id id;
    struct assay_id team;   /* Unless the basis is unknown. */
    struct assay_id origin; /* Of a repeat: the team that made the check, or the
                               id of the verdict that is not held. */
    struct assay_id newest; /* The version by which it is judged, if known. */
};

/* The basis of a record that is spoken under of; zeros if it is no verdict or
 * has none. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_basis_find(const struct assay_log_view *view,
                                struct assay_validity *validity,
                                const struct assay_record *record,
                                const struct assay_authority *of,
                                struct assay_basis *basis_out);

/* Whether the verdict's team should look at it again. */
bool assay_basis_has_changed(const struct assay_basis *basis);

/* "unknown", "holds", "superseded", "withdrawn"; NULL for none. */
const char *assay_basis_name(enum assay_basis_state state);

#endif
