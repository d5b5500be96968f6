/* SPDX-License-Identifier: Apache-2.0 */
/*
 * begin.h - begins an act (acts.h) in the caller's batch, which only Assay's
 * programs have.
 */
#ifndef ASSAY_STORE_ACTS_BEGIN_H
#define ASSAY_STORE_ACTS_BEGIN_H

#include "../keys/keyring.h"
#include "../write/author.h"
#include "acts.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"

/* Begins an act under a grant, and takes the batch. secret is borrowed; NULL
 * only plans. */
void store_act_begin(struct store_act *act, struct store_batch *batch,
                     const struct assay_id *grant, const uint8_t *secret,
                     uint64_t now_s);

#endif
