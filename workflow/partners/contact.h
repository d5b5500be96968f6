/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contact.h - a desk's contact as JSON (docs/engineers/json.md): who it is, by
 * signed records, and where its node answers.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_CONTACT_H
#define ASSAY_WORKFLOW_PARTNERS_CONTACT_H

#include "formats/text/json_writer.h"
#include "protocol/kinds/roster.h"
#include "protocol/proof/contact.h"
#include "store/teams/partners.h"

/* Below a room's address, or that of a team's page. */
#define PARTNERS_CONTACT_PATH "contact.json"

/* Begin with zeros, and end with partners_contact_clear. */
struct partners_contact {
    struct assay_contact proved; /* Borrows from proof. */
    uint8_t *proof;
    size_t proof_len;
    /* The room at the root of the node, as the sender says; or empty. */
    char address[ASSAY_ADDRESS_MAX + 1];
};

/* The contact of a team at a node. The address may be none. ASSAY_E_NOT_FOUND
 * if the node is not part of the team's desk; else the errors of store_prove.
 */
ASSAY_MUST_CHECK
enum assay_err partners_contact_write(struct store_view *view,
                                      const struct assay_id *team,
                                      const struct assay_key *node,
                                      struct assay_bytes address,
                                      json_t **document_out);

/* ASSAY_E_MALFORMED if the document is no contact, ASSAY_E_AUTH if it proves
 * nothing, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err partners_contact_read(const json_t *document,
                                     struct partners_contact *contact);

/* The same for what a server says of a desk that has not added it. Nothing of
 * that is proved. */
ASSAY_MUST_CHECK
enum assay_err partners_contact_read_unsigned(const json_t *document,
                                              struct partners_contact *contact);

/* Puts those members into a document. */
void partners_contact_put_unsigned(struct fmt_doc *doc, json_t *document,
                                   struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_key *node,
                                   struct assay_bytes address);

/* Whether this ledger knows better: the key that named the node has been
 * revoked, and no standing record names it. */
bool partners_contact_is_revoked(struct store_view *view,
                                 const struct partners_contact *contact);

/* Lets the contact's node connect, if its team is a partner or ally and the
 * node is part of that desk by the contact's records and this ledger's
 * together. address is where to dial it, unless one is signed; it may be none.
 * The errors of a batch. This thread must have no view open. */
ASSAY_MUST_CHECK
enum assay_err partners_contact_admit(struct store_ledger *ledger,
                                      const struct partners_contact *contact,
                                      struct assay_bytes address,
                                      uint64_t now_s, bool *is_admitted_out);

/* An entry about the contact's team, which borrows from the contact. */
struct store_partner
partners_contact_entry(const struct partners_contact *contact,
                       const struct assay_id *desk,
                       enum store_partner_sort sort);

void partners_contact_clear(struct partners_contact *contact);

#endif
