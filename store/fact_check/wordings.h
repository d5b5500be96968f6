/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - what a chain shows of a check's wordings. ../chain/wordings.h
 * finds them in the ledger. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_WORDINGS_H
#define ASSAY_STORE_FACT_CHECK_WORDINGS_H

#include "../chain/chain.h"
#include "../chain/wordings.h"

/* Whether a claim is a minor edit of another of the check's wordings. */
bool store_wordings_is_minor_edit(const struct store_chain *whole,
                                  const struct store_chain *claim);

/* The wording that came before a claim's minor edits; it may be the claim. */
const struct store_chain *
store_wordings_unmended(const struct store_chain *whole,
                        const struct store_chain *claim);

/* Whether readers had another wording. A black-out or a minor edit is no
 * change. */
bool store_wordings_have_changed(const struct store_chain *whole);

/* Whether the desk has moved its verdict on to a claim that is not joined: the
 * other desk has cut the link since. */
bool store_wordings_is_left_behind(const struct store_chain *whole);

/* The wording that was published first. Its id names the check for good. */
const struct store_chain *store_wordings_first(const struct store_chain *whole,
                                               const struct store_chain *claim);

/* Whether a joined claim is whole's own, in any wording. */
bool store_wordings_have(const struct store_chain *whole,
                         const struct store_chain *claim);

#endif
