/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include "store/teams/ties.h"
#include "store/write/batch_end.h"

#define FORMAT "assay-request/1"

static const char *const words[] = {[STORE_ASKS_PARTNER] = "partner",
                                    [STORE_ASKS_MEMBER] = "member",
                                    [STORE_ASKS_MOVE] = "move"};

const char *partners_request_word(enum store_partner_sort sort)
{
    return words[sort];
}

bool partners_request_sort(struct assay_bytes word,
                           enum store_partner_sort *sort_out)
{
    for (int sort = STORE_ASKS_PARTNER; sort <= STORE_ASKS_MOVE; sort++) {
        if (assay_bytes_equal(word, assay_bytes_of(words[sort]))) {
            *sort_out = (enum store_partner_sort)sort;
            return true;
        }
    }
    return false;
}

static json_t *begin(struct fmt_doc *doc, enum store_partner_sort sort,
                     const struct assay_id *to)
{
    json_t *request = fmt_doc_begin(doc, FORMAT);

    fmt_doc_put_word(doc, request, "for", words[sort]);
    fmt_doc_put_id(doc, request, "to", ASSAY_ID_TEAM, to->hash);
    return request;
}

static json_t *end(const struct fmt_doc *doc, json_t *request)
{
    if (doc->has_failed) {
        json_decref(request);
        return NULL;
    }
    return request;
}

json_t *partners_request_new(enum store_partner_sort sort,
                             const struct assay_id *to, json_t *contact)
{
    struct fmt_doc doc = {false};
    json_t *request = begin(&doc, sort, to);

    fmt_doc_put(&doc, request, "contact", contact);
    return end(&doc, request);
}

json_t *partners_request_new_move(const struct assay_id *to,
                                  const struct assay_key *node,
                                  struct assay_bytes address)
{
    struct fmt_doc doc = {false};
    json_t *request = begin(&doc, STORE_ASKS_MOVE, to);

    fmt_doc_put_id(&doc, request, "node", ASSAY_ID_NODE, node->bytes);
    fmt_doc_put_text(&doc, request, "address", address);
    return end(&doc, request);
}

/* The entry borrows from the request and the contact. */
static enum assay_err read_request(const json_t *request,
                                   struct partners_contact *contact,
                                   struct store_partner *entry)
{
    if (!assay_bytes_equal(fmt_doc_text(request, "format"),
                           assay_bytes_of(FORMAT)) ||
        !partners_request_sort(fmt_doc_text(request, "for"), &entry->sort) ||
        !fmt_doc_id(request, "to", ASSAY_ID_TEAM, entry->desk.hash)) {
        return ASSAY_E_MALFORMED;
    }
    if (entry->sort == STORE_ASKS_MOVE) {
        entry->address = fmt_doc_text(request, "address");
        if (!fmt_doc_id(request, "node", ASSAY_ID_NODE, entry->node.bytes) ||
            !assay_address_is_right(entry->address)) {
            return ASSAY_E_MALFORMED;
        }
        memcpy(entry->team.hash, entry->node.bytes, ASSAY_ID_SIZE);
        return ASSAY_OK;
    }
    enum assay_err err =
        partners_contact_read(json_object_get(request, "contact"), contact);

    *entry = partners_contact_entry(contact, &entry->desk, entry->sort);
    return err == ASSAY_OK && assay_id_equal(&entry->team, &entry->desk)
               ? ASSAY_E_MALFORMED
               : err;
}

static enum assay_err is_granted(struct store_view *view,
                                 const struct store_partner *request,
                                 bool *is_granted_out)
{
    struct store_partner partner = *request;
    struct assay_alliance alliance;
    enum assay_err err = ASSAY_OK;

    *is_granted_out = false;
    if (request->sort == STORE_ASKS_PARTNER) {
        partner.sort = STORE_PARTNER;
        *is_granted_out = store_partner_find(view, 0, &partner) == ASSAY_OK;
    } else if (request->sort == STORE_ASKS_MEMBER) {
        err = store_alliance_find(view, &request->desk, &alliance);
        *is_granted_out =
            err == ASSAY_OK &&
            assay_roster_entry_of(&alliance.roster, &request->team) != NULL;
    }
    return err;
}

static enum assay_err keep(struct store_ledger *ledger,
                           struct store_batch *batch,
                           const struct store_partner *request,
                           bool *is_granted_out)
{
    struct store_view *view = store_batch_view(batch);
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_teams_have(&own, &request->desk)
                  ? is_granted(view, request, is_granted_out)
                  : ASSAY_E_NOT_FOUND;
    }
    store_teams_clear(&own);
    if (err == ASSAY_OK && !*is_granted_out) {
        err = store_partner_put(batch, request);
    }
    return err == ASSAY_E_LIMIT ? ASSAY_E_BUSY : err;
}

enum assay_err partners_request_take(struct store_ledger *ledger,
                                     const json_t *request, uint64_t now_s,
                                     bool *is_granted_out)
{
    struct partners_contact contact = {.proof = NULL};
    struct store_partner entry = {.time_s = 0};
    struct store_batch *batch = NULL;
    enum assay_err err = read_request(request, &contact, &entry);

    if (err == ASSAY_OK) {
        err = store_batch_begin(ledger, now_s, &batch);
    }
    if (err == ASSAY_OK) {
        err =
            store_batch_end(batch, keep(ledger, batch, &entry, is_granted_out));
    }
    partners_contact_clear(&contact);
    return err;
}

enum assay_err partners_request_accept(struct store_batch *batch,
                                       uint64_t now_s,
                                       struct store_partner request)
{
    request.sort = STORE_ASKS_PARTNER;
    enum assay_err err =
        store_partner_find(store_batch_view(batch), now_s, &request);
    struct store_partner partner = request;

    partner.sort = STORE_PARTNER;
    if (err == ASSAY_OK) {
        err = store_partner_put(batch, &partner);
    }
    return err == ASSAY_OK ? store_partner_end(batch, &request) : err;
}
