/* SPDX-License-Identifier: Apache-2.0 */
/*
 * replacements.h - which joined claim takes the place of which
 * (docs/engineers/records.md sections 9.6 and 12.13). Not installed.
 *
 * Links say it first. But an edit from a node that was apart brings a wording,
 * too, and then the wordings must follow the versions of the verdict: all of
 * them lead to one, and that is not the wording of an edit which has lost.
 */
#ifndef ASSAY_PROTOCOL_RULES_REPLACEMENTS_H
#define ASSAY_PROTOCOL_RULES_REPLACEMENTS_H

#include "joining.h"

/* A link that counts, by the team of the claim that it replaces. */
struct assay_replacement {
    size_t old;
    struct assay_id by; /* It need not be joined. */
    bool is_retracted;  /* That claim is, but it still replaces. */
    bool is_wording;    /* Both claims are the team's. */
};

/* Sets what replaces each joined claim. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_replacements_choose(const struct assay_asker *asker,
                                         const struct assay_replacement *links,
                                         size_t count,
                                         struct assay_joined *joined);

#endif
