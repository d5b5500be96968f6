/* SPDX-License-Identifier: Apache-2.0 */
/*
 * authority.h - who speaks under a grant, as rules/validity.h finds it.
 */
#ifndef ASSAY_PROTOCOL_AUTHORITY_H
#define ASSAY_PROTOCOL_AUTHORITY_H

#include "id.h"

enum assay_role {
    ASSAY_ROLE_CHECKER = 1,
    ASSAY_ROLE_EDITOR = 2,
    ASSAY_ROLE_ARCHIVIST = 3
};

enum assay_validity_state {
    ASSAY_STANDS,
    ASSAY_CUT_BY_REVOKE,     /* Beyond a standing revocation's last good. */
    ASSAY_CUT_BY_ROTATE,     /* In a root's log, beyond the rotation's cut. */
    ASSAY_GRANT_FELL,        /* The member record it speaks under fell. */
    ASSAY_ROOT_NOT_IN_FORCE, /* Under the losing side of a root fork. */
    ASSAY_OUT_OF_PLACE,      /* A kind of authority outside a root's log. */
    ASSAY_AUTHORITY_MISSING  /* Part of the path is not held, or the path does
                                not lead to the author's key. */
};

/* Who speaks under a grant. */
struct assay_authority {
    struct assay_id grant;
    struct assay_id team; /* The founding record. */
    struct assay_id root; /* The root grant it was made under, or itself. */
    struct assay_key key;
    enum assay_role role; /* A root speaks as an editor. */
    uint32_t signoffs;    /* That its verdicts need. Roots: 0. */
    bool is_root;
    bool is_root_chair; /* A root, or a member with the key of a root in the
                           team's chain: one person. */
    bool is_in_force;   /* The grant record itself stands. */
    bool is_ended;      /* A standing revocation or rotation names it. */
    bool has_root_fork; /* The team's chain of roots has a fork. */
    enum assay_validity_state state; /* Of the grant record itself. */
    struct assay_id cut_by; /* What made it fall, where something did. */
    bool is_supervised; /* All that it says for the team waits as a draft. */
};

#endif
