/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cut_off.h - whether what a desk has published can have left this node. After
 * an error, the answers are those that cause no warning. Not installed.
 */
#ifndef ASSAY_STORE_DELIVERY_CUT_OFF_H
#define ASSAY_STORE_DELIVERY_CUT_OFF_H

#include "report.h"

enum store_contact {
    STORE_CONTACT_NEEDLESS, /* The desk has no partner and no further node. */
    STORE_CONTACT_MADE,     /* A peer is connected, or was heard in time. */
    STORE_CONTACT_NONE,
    STORE_CONTACT_NOT_RUNNING /* The ledger's own node. */
};

/* Whether the node has been in contact with a peer since a time. */
enum store_contact
store_contact_since(const struct store_delivery_question *question,
                    uint64_t since_s);

/* Whether the running node has had no contact since the desk last published a
 * verdict on a claim. */
bool store_check_is_cut_off(const struct store_delivery_question *question,
                            const struct assay_id *claim);

#endif
