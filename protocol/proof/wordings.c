/* SPDX-License-Identifier: Apache-2.0 */
#include "wordings.h"

#include "../rules/decisions.h"
#include "../rules/publication.h"

/* A link, seen from one of its claims. */
struct edge {
    uint64_t cursor;
    struct assay_record link;
    struct assay_id other;
};

static struct assay_publication
publication_of(const struct assay_proof *proof,
               const struct assay_record *record)
{
    struct assay_publication publication;

    if (assay_publication_find(assay_proof_view(proof),
                               assay_proof_validity(proof), record,
                               &publication) != ASSAY_OK) {
        return (struct assay_publication){.origin = record->id};
    }
    return publication;
}

static bool is_own_claim(const struct assay_proof *proof,
                         const struct assay_record *link,
                         const struct assay_id *id)
{
    struct assay_validity *validity = assay_proof_validity(proof);
    const struct assay_record *claim = assay_proof_find(proof, id);
    struct assay_validity_result by;
    struct assay_validity_result of;

    return claim != NULL && claim->payload.kind == ASSAY_KIND_CLAIM &&
           assay_validity_of(validity, link, &by) == ASSAY_OK &&
           assay_validity_of(validity, claim, &of) == ASSAY_OK &&
           by.state == ASSAY_STANDS && of.authority != NULL &&
           assay_id_equal(&by.authority->team, &of.authority->team);
}

/* Moves to the next link that has been public, by the team of both claims. */
static bool next_edge(const struct assay_proof *proof,
                      const struct assay_id *claim, uint64_t relation,
                      struct edge *edge)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_record *link = &edge->link;

    while (view->next_naming(view->context, claim, ASSAY_KIND_LINK,
                             &edge->cursor, link) == ASSAY_OK) {
        if (assay_joining_relation(link, claim, &edge->other) == relation &&
            is_own_claim(proof, link, claim) &&
            is_own_claim(proof, link, &edge->other) &&
            publication_of(proof, link).was_public) {
            return true;
        }
    }
    return false;
}

static bool are_apart(const struct assay_proof *proof,
                      const struct assay_id *claim, const struct edge *joining)
{
    const struct assay_authority *editor = NULL;
    struct edge edge = {.cursor = 0};

    while (next_edge(proof, claim, ASSAY_REL_APART, &edge)) {
        if (assay_id_equal(&edge.other, &joining->other) &&
            assay_decision_author(assay_proof_view(proof),
                                  assay_proof_validity(proof), &edge.link,
                                  &editor) == ASSAY_OK) {
            return true;
        }
    }
    return false;
}

bool assay_wordings_have(const struct assay_wordings *wordings,
                         const struct assay_id *id)
{
    for (size_t i = 0; id != NULL && i < wordings->count; i++) {
        if (assay_id_equal(&wordings->ids[i], id)) {
            return true;
        }
    }
    return false;
}

void assay_wordings_find(const struct assay_proof *proof,
                         const struct assay_id *id,
                         struct assay_wordings *wordings_out)
{
    wordings_out->count = 0;
    if (id != NULL) {
        wordings_out->ids[wordings_out->count++] = *id;
    }
    for (size_t i = 0; i < wordings_out->count; i++) {
        const struct assay_id *claim = &wordings_out->ids[i];
        struct edge edge = {.cursor = 0};

        while (wordings_out->count < ASSAY_WORDINGS_MAX &&
               next_edge(proof, claim, ASSAY_REL_REPLACES, &edge)) {
            if (!assay_wordings_have(wordings_out, &edge.other) &&
                !are_apart(proof, claim, &edge)) {
                wordings_out->ids[wordings_out->count++] = edge.other;
            }
        }
    }
}
