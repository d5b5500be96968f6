/* SPDX-License-Identifier: Apache-2.0 */
#include "joining.h"

#include "../buffer.h"
#include "holding.h"
#include "retraction.h"

#include <stdlib.h>

/* A link that counts, seen from one of its claims. */
struct edge {
    uint64_t cursor;
    uint64_t relation;
    struct assay_id other;
    const struct assay_authority *by;
    struct assay_record link;
};

struct search {
    const struct assay_asker *asker;
    struct assay_joined joined;
    /* Sorted ids: set apart from the first claim, and from the one at hand. */
    struct assay_buffer apart_first;
    struct assay_buffer apart;
};

static bool has_id(const struct assay_buffer *ids, const struct assay_id *id)
{
    return ids->len > 0 && bsearch(id, ids->data, ids->len / ASSAY_ID_SIZE,
                                   ASSAY_ID_SIZE, assay_id_compare) != NULL;
}

/* Who speaks in a record that stands and is neither retracted nor another
 * desk's draft; else NULL. A black-out must not cut a check's wordings apart.
 */
static enum assay_err find_upholder(const struct assay_asker *asker,
                                    const struct assay_record *record,
                                    const struct assay_authority **by_out)
{
    struct assay_validity_result result;
    struct assay_record retraction;
    bool waits = false;
    enum assay_err err = assay_validity_of(asker->validity, record, &result);

    *by_out = NULL;
    if (err == ASSAY_OK && record->body.data == NULL) {
        err = assay_holding_waits(asker->view, asker->validity, record, &waits);
    }
    if (err != ASSAY_OK || waits || result.state != ASSAY_STANDS) {
        return err;
    }
    err = assay_retraction_find(asker->view, asker->validity, record,
                                result.authority, &retraction);
    if (err == ASSAY_E_NOT_FOUND ||
        (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_CLAIM &&
         assay_retraction_blacks_out(&retraction))) {
        *by_out = result.authority;
        return ASSAY_OK;
    }
    return err;
}

static bool joins(uint64_t relation)
{
    return relation == ASSAY_REL_SAME_AS || relation == ASSAY_REL_REPLACES;
}

static bool parts(uint64_t relation)
{
    return relation == ASSAY_REL_APART;
}

/* RECORDS 9.6: "A link MUST count only if it stands, is not retracted, is of a
 * team that the asker accepts, and names one record with on and one with a kind
 * of link, such as same-as." */
static enum assay_err next_edge(const struct assay_asker *asker,
                                const struct assay_id *claim,
                                bool (*is_wanted)(uint64_t relation),
                                struct edge *edge)
{
    for (;;) {
        enum assay_err err = asker->view->next_naming(
            asker->view->context, claim, ASSAY_KIND_LINK, &edge->cursor,
            &edge->link);

        if (err != ASSAY_OK) {
            return err;
        }
        edge->relation =
            assay_joining_relation(&edge->link, claim, &edge->other);
        if (!is_wanted(edge->relation)) {
            continue;
        }
        err = find_upholder(asker, &edge->link, &edge->by);
        if (err != ASSAY_OK) {
            return err;
        }
        if (edge->by != NULL &&
            (asker->accepts == NULL ||
             asker->accepts(asker->context, &edge->link, edge->by))) {
            return ASSAY_OK;
        }
    }
}

static enum assay_err find_apart(const struct assay_asker *asker,
                                 const struct assay_id *claim,
                                 struct assay_buffer *ids)
{
    struct edge edge = {.cursor = 0};
    enum assay_err err = next_edge(asker, claim, parts, &edge);

    ids->len = 0;
    while (err == ASSAY_OK) {
        assay_buffer_add(ids,
                         (struct assay_bytes){edge.other.hash, ASSAY_ID_SIZE});
        err = next_edge(asker, claim, parts, &edge);
    }
    if (ids->len > 0) {
        qsort(ids->data, ids->len / ASSAY_ID_SIZE, ASSAY_ID_SIZE,
              assay_id_compare);
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

/* RECORDS 9.6: "A claim MUST be replaced only if the link is by the claim's own
 * team, and the new claim is joined to it, stands and is not retracted." */
static enum assay_err note_replacement(const struct assay_asker *asker,
                                       const struct edge *edge,
                                       const struct assay_record *better,
                                       struct assay_joined_claim *claim)
{
    const struct assay_authority *upholder = NULL;
    struct assay_validity_result result;
    struct assay_record record;
    enum assay_err err =
        asker->view->load(asker->view->context, &claim->id, &record);

    if (err == ASSAY_OK) {
        err = assay_validity_of(asker->validity, &record, &result);
    }
    if (err == ASSAY_OK && result.authority != NULL &&
        assay_id_equal(&result.authority->team, &edge->by->team)) {
        err = find_upholder(asker, better, &upholder);
    }
    if (upholder != NULL &&
        (!claim->is_replaced ||
         assay_id_compare(&better->id, &claim->replaced_by) < 0)) {
        claim->is_replaced = true;
        claim->replaced_by = better->id;
    }
    return err;
}

static void add(struct assay_joined *joined, const struct assay_id *claim)
{
    if (assay_joining_index(joined, claim) < joined->count) {
        return;
    }
    if (joined->count == ASSAY_JOINED_MAX) {
        joined->has_too_many = true;
    } else {
        joined->claims[joined->count++].id = *claim;
    }
}

static enum assay_err follow(struct search *search, const struct edge *edge,
                             struct assay_joined_claim *from)
{
    const struct assay_log_view *view = search->asker->view;
    struct assay_record other;

    if (has_id(&search->apart_first, &edge->other) ||
        has_id(&search->apart, &edge->other)) {
        return ASSAY_OK;
    }
    enum assay_err err = view->load(view->context, &edge->other, &other);
    if (err != ASSAY_OK || other.payload.kind != ASSAY_KIND_CLAIM) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    add(&search->joined, &other.id);
    return assay_record_names(&edge->link, ASSAY_REL_REPLACES, &from->id)
               ? note_replacement(search->asker, edge, &other, from)
               : ASSAY_OK;
}

static enum assay_err visit(struct search *search, size_t index)
{
    struct assay_joined_claim *claim = &search->joined.claims[index];
    struct edge edge = {.cursor = 0};
    enum assay_err err =
        find_apart(search->asker, &claim->id,
                   index == 0 ? &search->apart_first : &search->apart);

    while (err == ASSAY_OK) {
        err = next_edge(search->asker, &claim->id, joins, &edge);
        if (err == ASSAY_OK) {
            err = follow(search, &edge, claim);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err assay_joining_find(const struct assay_asker *asker,
                                  const struct assay_id *claim,
                                  struct assay_joined *joined_out)
{
    struct search search = {.asker = asker};
    struct assay_joined *joined = &search.joined;
    enum assay_err err = ASSAY_OK;

    add(joined, claim);
    for (size_t i = 0; err == ASSAY_OK && i < joined->count; i++) {
        err = visit(&search, i);
        if (joined->has_too_many) {
            joined->count = 1;
        }
    }
    assay_buffer_clear(&search.apart_first);
    assay_buffer_clear(&search.apart);
    if (err == ASSAY_OK) {
        qsort(joined->claims + 1, joined->count - 1, sizeof(joined->claims[0]),
              assay_id_compare);
        *joined_out = *joined;
    }
    return err;
}

enum assay_err assay_joining_is_linked(const struct assay_asker *asker,
                                       const struct assay_id *claim,
                                       const struct assay_joined *others,
                                       bool *is_linked_out)
{
    struct edge edge = {.cursor = 0};
    enum assay_err err;

    do {
        err = next_edge(asker, claim, assay_relation_is_link, &edge);
    } while (err == ASSAY_OK &&
             assay_joining_index(others, &edge.other) == others->count);
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *is_linked_out = err == ASSAY_OK;
    return ASSAY_OK;
}

size_t assay_joining_index(const struct assay_joined *joined,
                           const struct assay_id *claim)
{
    size_t index = 0;

    while (index < joined->count &&
           !assay_id_equal(&joined->claims[index].id, claim)) {
        index++;
    }
    return index;
}

uint64_t assay_joining_relation(const struct assay_record *link,
                                const struct assay_id *claim,
                                struct assay_id *other_out)
{
    const struct assay_id *on = assay_record_about(link, ASSAY_REL_ON);
    const struct assay_about *to = NULL;
    size_t end_count = 0;

    for (size_t i = 0; i < link->payload.about_count; i++) {
        const struct assay_about *about = &link->payload.about[i];

        if (assay_relation_is_link(about->relation)) {
            to = about;
        }
        end_count += to == about || about->relation == ASSAY_REL_ON;
    }
    if (on == NULL || to == NULL || end_count != 2 ||
        assay_id_equal(on, claim) == assay_id_equal(&to->id, claim)) {
        return 0;
    }
    *other_out = assay_id_equal(on, claim) ? to->id : *on;
    return to->relation;
}
