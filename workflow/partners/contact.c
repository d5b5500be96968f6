/* SPDX-License-Identifier: Apache-2.0 */
#include "contact.h"

#include "protocol/rules/holding.h"
#include "store/chain/item.h"
#include "store/teams/contact_nodes.h"
#include "store/teams/hosted.h"
#include "store/teams/ties.h"
#include "store/transfer/prove.h"
#include "store/write/batch_end.h"

#include <sodium.h>
#include <stdlib.h>

#define FORMAT "assay-contact/1"
#define BASE64 sodium_base64_VARIANT_ORIGINAL

/* The first that has the server's present address, or else the first. */
static enum assay_err find_desk_record(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct assay_key *key,
                                       struct assay_id *record_out)
{
    bool is_found = false;
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK) {
        err = assay_desk_next(store_view_logs(view), validity, team, &node);
        if (err != ASSAY_OK || !assay_key_equal(&node.key, key)) {
            continue;
        }
        if (assay_bytes_equal(assay_desk_address(&node.record),
                              store_hosted_address(view))) {
            *record_out = node.record.id;
            return ASSAY_OK;
        }
        if (!is_found) {
            *record_out = node.record.id;
        }
        is_found = true;
    }
    return is_found ? assay_allow_not_found(err) : err;
}

static void put_proof(struct fmt_doc *doc, json_t *document,
                      const struct store_proof *proof)
{
    const size_t size = sodium_base64_ENCODED_LEN(proof->len, BASE64);
    char *text = malloc(size);

    doc->has_failed |= text == NULL;
    if (text != NULL) {
        fmt_doc_put_word(
            doc, document, "proof",
            sodium_bin2base64(text, size, proof->bytes, proof->len, BASE64));
    }
    free(text);
}

/* ASSAY_E_EXISTS ends the walk at the contact's team. */
static enum assay_err find_tie(void *context, const struct store_tie *tie)
{
    return !tie->has_left && assay_id_equal(&tie->team, context)
               ? ASSAY_E_EXISTS
               : ASSAY_OK;
}

/* ASSAY_E_AUTH if the node stays out. */
static enum assay_err check_node(struct store_ledger *ledger,
                                 const struct partners_contact *contact)
{
    struct assay_id team = contact->proved.team;
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_own_teams(ledger, view, &own);
    }
    if (err == ASSAY_OK) {
        err = store_ties_walk_all(view, &own, find_tie, &team);
        err = err == ASSAY_OK ? ASSAY_E_AUTH : err;
    }
    if (err == ASSAY_E_EXISTS) {
        err = assay_contact_check_with(
            (struct assay_bytes){contact->proof, contact->proof_len},
            store_view_logs(view));
    }
    store_teams_clear(&own);
    store_view_end(view);
    return err;
}

enum assay_err partners_contact_write(struct store_view *view,
                                      const struct assay_id *team,
                                      const struct assay_key *node,
                                      struct assay_bytes address,
                                      json_t **document_out)
{
    struct fmt_doc doc = {false};
    struct store_proof proof = {0};
    struct assay_id record;
    enum assay_err err = find_desk_record(view, team, node, &record);

    if (err == ASSAY_OK) {
        err = store_prove_contact(view, &record, &proof);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    json_t *document = fmt_doc_begin(&doc, FORMAT);

    partners_contact_put_unsigned(&doc, document, view, team, node, address);
    put_proof(&doc, document, &proof);
    store_proof_clear(&proof);
    if (doc.has_failed) {
        json_decref(document);
        return ASSAY_E_NOMEM;
    }
    *document_out = document;
    return ASSAY_OK;
}

enum assay_err partners_contact_read(const json_t *document,
                                     struct partners_contact *contact)
{
    const struct assay_bytes text = fmt_doc_text(document, "proof");
    const struct assay_bytes address = fmt_doc_text(document, "address");
    size_t len = 0;

    partners_contact_clear(contact);
    if (!assay_bytes_equal(fmt_doc_text(document, "format"),
                           assay_bytes_of(FORMAT)) ||
        text.len == 0 ||
        (address.data != NULL && !assay_address_is_right(address))) {
        return ASSAY_E_MALFORMED;
    }
    contact->proof = malloc(text.len);
    if (contact->proof == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (sodium_base642bin(contact->proof, text.len, (const char *)text.data,
                          text.len, NULL, &len, NULL, BASE64) != 0) {
        return ASSAY_E_MALFORMED;
    }
    if (address.data != NULL) {
        memcpy(contact->address, address.data, address.len);
    }
    contact->proof_len = len;
    enum assay_err err = assay_contact_open(
        (struct assay_bytes){contact->proof, len}, &contact->proved);

    return err == ASSAY_OK || err == ASSAY_E_NOMEM ? err : ASSAY_E_AUTH;
}

enum assay_err partners_contact_read_unsigned(const json_t *document,
                                              struct partners_contact *contact)
{
    const struct assay_bytes name = fmt_doc_text(document, "name");
    const struct assay_bytes address = fmt_doc_text(document, "address");
    struct assay_contact *said = &contact->proved;

    partners_contact_clear(contact);
    if (!fmt_doc_id(document, "team", ASSAY_ID_TEAM, said->team.hash) ||
        !fmt_doc_id(document, "node", ASSAY_ID_NODE, said->node.bytes) ||
        name.len == 0 || name.len > ASSAY_NAME_MAX ||
        !assay_address_is_right(address)) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(contact->address, address.data, address.len);
    /* The name borrows from the proof, as a signed one does. */
    contact->proof = (uint8_t *)strndup((const char *)name.data, name.len);
    said->name = assay_bytes_of((const char *)contact->proof);
    return contact->proof != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

void partners_contact_put_unsigned(struct fmt_doc *doc, json_t *document,
                                   struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_key *node,
                                   struct assay_bytes address)
{
    fmt_doc_put_id(doc, document, "team", ASSAY_ID_TEAM, team->hash);
    fmt_doc_put_text(doc, document, "name", store_team_name(view, team));
    fmt_doc_put_id(doc, document, "node", ASSAY_ID_NODE, node->bytes);
    fmt_doc_put_text(doc, document, "address",
                     assay_address_is_right(address) ? address
                                                     : ASSAY_BYTES_NONE);
}

bool partners_contact_is_revoked(struct store_view *view,
                                 const struct partners_contact *contact)
{
    const struct assay_contact *proved = &contact->proved;
    const struct assay_authority *by = NULL;
    struct assay_validity *validity = NULL;
    struct assay_id record;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_validity_authority(validity, &proved->grant, &by) ==
               ASSAY_OK &&
           by != NULL && (by->is_ended || !by->is_in_force) &&
           find_desk_record(view, &proved->team, &proved->node, &record) !=
               ASSAY_OK;
}

enum assay_err partners_contact_admit(struct store_ledger *ledger,
                                      const struct partners_contact *contact,
                                      struct assay_bytes address,
                                      uint64_t now_s, bool *is_admitted_out)
{
    const struct assay_contact *proved = &contact->proved;
    const struct store_contact_node node = {
        proved->node, proved->team, proved->record,
        proved->address.len > 0 ? proved->address : address};
    struct store_batch *batch = NULL;
    enum assay_err err = check_node(ledger, contact);

    *is_admitted_out = false;
    if (err != ASSAY_OK) {
        return err == ASSAY_E_AUTH ? ASSAY_OK : err;
    }
    err = store_batch_begin(ledger, now_s, &batch);
    if (err == ASSAY_OK) {
        err = store_batch_end(batch, store_contact_nodes_put(batch, &node));
    }
    err = err == ASSAY_E_EXISTS ? ASSAY_OK : err;
    *is_admitted_out = err == ASSAY_OK;
    return err == ASSAY_E_LIMIT ? ASSAY_E_BUSY : err;
}

struct store_partner
partners_contact_entry(const struct partners_contact *contact,
                       const struct assay_id *desk,
                       enum store_partner_sort sort)
{
    const struct assay_contact *proved = &contact->proved;
    const bool is_alliance =
        sort == STORE_ALLIANCE && proved->alliance.len <= ASSAY_NAME_MAX;

    return (struct store_partner){.desk = *desk,
                                  .sort = sort,
                                  .team = proved->team,
                                  .node = proved->node,
                                  .name = is_alliance ? proved->alliance
                                                      : proved->name,
                                  .address = assay_bytes_of(contact->address)};
}

void partners_contact_clear(struct partners_contact *contact)
{
    free(contact->proof);
    *contact = (struct partners_contact){.proof = NULL};
}
