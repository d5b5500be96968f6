/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - the wordings of a claim: the claims that its team has connected
 * with "replaces" links. A scope says which of these links count.
 *
 * Readers and the desk get today's wordings, of which one is current
 * (protocol/rules/joining.h). What was taken from readers needs more: there a
 * retracted link or wording still connects, and there is no limit, so neither
 * frees a wording by accident. Errors are the view's and ASSAY_E_NOMEM. Not
 * installed.
 */
#ifndef ASSAY_STORE_CHAIN_WORDINGS_H
#define ASSAY_STORE_CHAIN_WORDINGS_H

#include "../view.h"
#include "protocol/rules/joining.h"

enum store_scope {
    STORE_FOR_PUBLIC,   /* Today's, without drafts. */
    STORE_FOR_DESK,     /* Today's, with drafts. */
    STORE_EVER_PUBLIC,  /* All that a takedown covers (RECORDS 15.2). */
    STORE_EVER_EARLIER, /* Of these, the ones that it replaces in turn, */
    STORE_EVER_LATER,   /* and the ones that replace it. */
    /* Those next to it that are withdrawn with it, even if they are drafts or
       no longer count. The caller decides whether to go on from them. */
    STORE_GOING_ALONG
};

struct store_wordings {
    struct assay_joined all; /* The first is the one that was asked for. */
    struct assay_id current;
};

/* Finds today's wordings, for STORE_FOR_PUBLIC or STORE_FOR_DESK.
 * ASSAY_E_NOT_FOUND if the claim is not held. */
ASSAY_MUST_CHECK
enum assay_err store_wordings_find(struct store_view *view,
                                   const struct assay_id *claim,
                                   enum store_scope scope,
                                   struct store_wordings *wordings_out);

/* Finds the newest wording that is published; ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_wordings_public(struct store_view *view,
                                     const struct assay_id *claim,
                                     struct assay_id *public_out);

/* Whether, for readers, a verdict is on a wording that has replaced a claim,
 * directly or through others. */
bool store_wordings_rates_later(struct store_view *view,
                                const struct assay_record *verdict,
                                const struct assay_id *claim);

struct store_lineage_entry {
    struct assay_id id;
    /* Not for today's wordings: */
    size_t from_index; /* The entry from which it was reached, */
    uint64_t linked_s; /* and when that link was published, by its signer. */
};

struct store_lineage {
    struct store_lineage_entry *entries; /* The first was asked for. */
    size_t count;
};

/* Lists the wordings in any scope. A record that is not a held claim is alone
 * in its list. Clear the list also after a failure. */
ASSAY_MUST_CHECK
enum assay_err store_wordings_list(struct store_view *view,
                                   const struct assay_id *id,
                                   enum store_scope scope,
                                   struct store_lineage *lineage_out);

bool store_lineage_has(const struct store_lineage *lineage,
                       const struct assay_id *id);

void store_lineage_clear(struct store_lineage *lineage);

#endif
