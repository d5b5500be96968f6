/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_chain.h"

#include "proof_roots.h"
#include "protocol/proof/proof_form.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/histories.h"
#include "protocol/rules/versions.h"
#include "store/chain/source_graph.h"
#include "store/chain/summary.h"
#include "store/chain/version_list.h"
#include "store/presented/read.h"
#include "system/array.h"

#include <stdlib.h>

/* A proof tells that a verdict is stale, but not through which source. */
static const struct store_source doubted[] = {
    [CLI_PROOF_WITHDRAWN_OR_EDITED] = {.doubt = STORE_DOUBT_WITHDRAWN,
                                       .has_later_version = true},
    [CLI_PROOF_PAGE_RETRACTED] = {.doubt = STORE_DOUBT_PAGE_RETRACTED},
    [CLI_PROOF_WITHDRAWN] = {.doubt = STORE_DOUBT_WITHDRAWN}};

/* One claim with those that are joined to it. */
struct check {
    struct cli_proof_reader *reader;
    struct assay_joined joined;
    struct store_chain *whole;
    struct assay_buffer voices; /* struct assay_voice */
    struct assay_buffer links;  /* struct assay_joined_link */
    struct store_source_graph graph;
};

static struct store_chain *chain_at(const struct check *check, size_t index)
{
    return index == 0 ? check->whole : &check->whole->joined[index - 1];
}

static bool has_takedown(const struct assay_proof *proof)
{
    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        if (assay_proof_record(proof, i)->payload.kind == ASSAY_KIND_TAKEDOWN) {
            return true;
        }
    }
    return false;
}

/* A proof doesn't tell whether a withheld verdict is hidden or erased, nor
 * whether another desk has only changed it. */
static void note_loss(const struct assay_proof *proof,
                      struct store_chain *chain,
                      const struct store_verdict *verdict)
{
    const struct store_item *item = &verdict->item;
    enum store_state loss = STORE_STATE_NONE;

    if (!item->publication.was_public || item->is_overtaken) {
        return;
    }
    if (item->is_blacked_out) {
        loss = STORE_STATE_ERASED;
    } else if (item->is_retracted || !verdict->is_published) {
        loss = STORE_STATE_RETRACTED;
    } else if (item->body != STORE_BODY_HELD) {
        chain->has_awaited = !store_item_is_by(item, assay_proof_desk(proof)) &&
                             !has_takedown(proof) &&
                             assay_proof_desk(proof) != nullptr;
        loss = chain->has_awaited ? STORE_STATE_NONE : STORE_STATE_TAKEN_DOWN;
    }
    store_summary_note_loss(chain, loss,
                            store_item_is_by(item, assay_proof_desk(proof)));
}

static void add_voice(struct check *check, size_t claim_index,
                      const struct assay_proof_verdict *from,
                      const struct store_item *item)
{
    const struct assay_proof *proof = check->reader->proof;
    const struct assay_asker asker = {.view = assay_proof_view(proof),
                                      .validity = assay_proof_validity(proof),
                                      .desk = assay_proof_desk(proof)};
    struct assay_voice voice =
        assay_joint_voice(&from->finding, &from->basis, claim_index);

    check->reader->err =
        store_summary_hear(&asker, chain_at(check, claim_index), item, &voice);
    SYSTEM_ARRAY_ADD(&check->voices, voice);
}

static void take_cites(struct cli_proof_reader *reader,
                       struct store_verdict *verdict)
{
    const struct assay_payload *payload = &verdict->item.row->record.payload;

    verdict->cites =
        cli_proof_alloc(reader, payload->about_count, sizeof(*verdict->cites));
    for (size_t i = 0; verdict->cites != NULL && i < payload->about_count;
         i++) {
        const struct assay_record *source =
            assay_proof_find(reader->proof, &payload->about[i].id);

        if (payload->about[i].relation == ASSAY_REL_CITES && source != NULL &&
            source->payload.kind == ASSAY_KIND_SOURCE) {
            verdict->cites[verdict->cite_count++] = source->id;
        }
    }
}

static void take_credit(struct cli_proof_reader *reader,
                        struct store_verdict *verdict)
{
    const struct assay_proof *proof = reader->proof;
    const struct assay_record *record =
        assay_proof_find(proof, &verdict->item.publication.origin);
    size_t count = 0;

    if (!store_item_has_origin(&verdict->item) || record == NULL) {
        return;
    }
    struct store_verdict *origin = cli_proof_alloc(reader, 1, sizeof(*origin));

    if (origin != NULL) {
        cli_proof_item(reader, record, &origin->item);
    }
    if (origin != NULL && reader->err == ASSAY_OK &&
        origin->item.validity.authority != NULL) {
        reader->err = assay_endorsement_count(
            assay_proof_view(proof), assay_proof_validity(proof), &record->id,
            origin->item.validity.authority, &count);
        origin->signoffs_count = (uint32_t)count;
        verdict->origin = origin;
    }
}

/* What has become of the verdict and the sources on which it rests. */
static void take_doubts(const struct check *check,
                        struct store_verdict *verdict)
{
    struct cli_proof_reader *reader = check->reader;
    const struct store_item *item = &verdict->item;
    const enum cli_proof_doubt doubt =
        cli_proof_doubt(reader->proof, &check->joined, &item->row->record);

    verdict->stale_source =
        doubt != CLI_PROOF_NO_DOUBT ? &doubted[doubt] : NULL;
    reader->needs_full |= doubt == CLI_PROOF_WITHDRAWN_OR_EDITED;
    if (item->basis.state > ASSAY_BASIS_UNKNOWN) {
        struct store_original *original =
            cli_proof_alloc(reader, 1, sizeof(*original));

        if (original != NULL) {
            reader->err =
                store_basis_follow_proof(reader->proof, item, original);
            verdict->original = original;
        }
    }
}

static void take_verdict(struct check *check, size_t claim_index,
                         const struct assay_proof_verdict *from,
                         struct store_verdict *verdict)
{
    struct cli_proof_reader *reader = check->reader;
    const struct assay_authority *author = from->item.validity.authority;

    *verdict = (struct store_verdict){
        .verdict = from->verdict,
        .is_accepted = true,
        .is_published = from->finding.is_published,
        .is_latest = from->finding.is_current,
        .is_superseded = from->finding.is_superseded,
        .signoffs_needed = author != NULL ? author->signoffs : 0,
        .signoffs_count = (uint32_t)from->signoff_count};
    cli_proof_item(reader, from->item.record, &verdict->item);
    if (reader->err != ASSAY_OK) {
        return;
    }
    verdict->item.verdict = from->verdict;
    verdict->item.rating = from->verdict.rating;
    verdict->item.word = from->word;
    verdict->item.basis = from->basis;
    note_loss(reader->proof, chain_at(check, claim_index), verdict);
    if (assay_proof_has_voice(reader->proof, from)) {
        add_voice(check, claim_index, from, &verdict->item);
    }
    if (reader->is_summary) {
        return;
    }
    cli_proof_challenges(reader, &verdict->item, &verdict->challenges);
    take_cites(reader, verdict);
    take_credit(reader, verdict);
    if (reader->err == ASSAY_OK && verdict->is_latest) {
        take_doubts(check, verdict);
    }
}

static bool was_published(const struct store_verdict *verdict)
{
    return verdict->is_published &&
           verdict->item.validity.state == ASSAY_STANDS;
}

static void find_other_history(struct cli_proof_reader *reader,
                               const struct store_chain *chain,
                               struct store_verdict *verdict)
{
    for (size_t i = 0; reader->err == ASSAY_OK && was_published(verdict) &&
                       i < chain->verdict_count;
         i++) {
        const struct store_verdict *other = &chain->verdicts[i];
        bool differ = false;

        if (was_published(other)) {
            reader->err = assay_histories_differ(
                assay_proof_view(reader->proof), &verdict->item.row->record,
                &other->item.row->record, &differ);
        }
        verdict->other_history = differ ? other : verdict->other_history;
    }
}

static void take_verdicts(struct check *check, size_t claim_index)
{
    struct cli_proof_reader *reader = check->reader;
    struct store_chain *chain = chain_at(check, claim_index);
    struct assay_proof_verdict *list = NULL;
    size_t count = 0;

    reader->err = assay_proof_verdicts_on(reader->proof, &chain->item.id, &list,
                                          &count, &chain->standing);
    chain->verdicts = cli_proof_alloc(reader, count, sizeof(*chain->verdicts));
    chain->verdict_count = chain->verdicts != NULL ? count : 0;
    for (size_t i = 0; i < chain->verdict_count; i++) {
        take_verdict(check, claim_index, &list[i], &chain->verdicts[i]);
        if (list[i].finding.is_superseded) {
            chain->verdicts[i].superseded_by =
                list[list[i].finding.superseder_index].finding.id;
        }
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        find_other_history(reader, chain, &chain->verdicts[i]);
    }
    free(list);
}

static bool is_cited(const struct store_chain *chain,
                     const struct assay_id *source, bool by_current)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        if ((chain->verdicts[i].is_latest || !by_current) &&
            assay_record_names(&chain->verdicts[i].item.row->record,
                               ASSAY_REL_CITES, source)) {
            return true;
        }
    }
    return false;
}

/* Those on the claim, and those that its verdicts cite. */
static void take_sources(struct cli_proof_reader *reader,
                         struct store_chain *chain)
{
    struct assay_buffer records = {0};

    for (size_t i = 0; i < assay_proof_record_count(reader->proof); i++) {
        const struct assay_record *record =
            assay_proof_record(reader->proof, i);

        if (record->payload.kind == ASSAY_KIND_SOURCE &&
            (assay_record_is_on(record, &chain->item.id) ||
             is_cited(chain, &record->id, false))) {
            SYSTEM_ARRAY_ADD(&records, i);
        }
    }
    const size_t *indexes = system_array_items(&records);
    const size_t count = records.len / sizeof(*indexes);

    reader->err = assay_buffer_err(&records);
    chain->sources = cli_proof_alloc(reader, count, sizeof(*chain->sources));
    for (size_t i = 0; reader->err == ASSAY_OK && i < count; i++) {
        struct store_source *source = &chain->sources[i];

        cli_proof_source(reader, assay_proof_record(reader->proof, indexes[i]),
                         source);
        source->is_cited = is_cited(chain, &source->item.id, true);
        chain->source_count++;
    }
    assay_buffer_clear(&records);
}

static void take_claim(struct check *check, size_t index)
{
    struct cli_proof_reader *reader = check->reader;
    const struct assay_joined_claim *joined = &check->joined.claims[index];
    const struct assay_record *record =
        assay_proof_find(reader->proof, &joined->id);
    struct store_chain *chain = chain_at(check, index);

    chain->as_of_s = STORE_NOW;
    cli_proof_item(reader, record, &chain->item);
    if (reader->err == ASSAY_OK && chain->item.body == STORE_BODY_HELD) {
        reader->err = assay_claim_read(record->body, &chain->claim, NULL);
    }
    chain->places = cli_proof_alloc(reader, chain->claim.place_count,
                                    sizeof(*chain->places));
    for (size_t i = 0; !reader->is_summary && chain->places != NULL &&
                       i < chain->claim.place_count;
         i++) {
        cli_proof_place(reader, &chain->item, i, &chain->claim.places[i],
                        &chain->places[chain->place_count++]);
    }
    if (!reader->is_summary) {
        cli_proof_challenges(reader, &chain->item, &chain->challenges);
    }
    if (reader->err == ASSAY_OK) {
        take_verdicts(check, index);
    }
    if (reader->err == ASSAY_OK && !reader->is_summary) {
        take_sources(reader, chain);
    }
}

static void weigh(struct check *check)
{
    const struct assay_proof *proof = check->reader->proof;
    const struct store_version_source source = {assay_proof_view(proof),
                                                assay_proof_view(proof),
                                                assay_proof_validity(proof)};
    const struct store_weighing weighing = {
        .whole = check->whole,
        .joined = &check->joined,
        .voices = system_array_items(&check->voices),
        .voice_count = check->voices.len / sizeof(struct assay_voice),
        .desk = assay_proof_desk(proof),
        .links = system_array_items(&check->links),
        .link_count = check->links.len / sizeof(struct assay_joined_link)};

    check->reader->err = assay_versions_drop_outdated(
        assay_proof_view(proof), assay_proof_validity(proof), &check->joined,
        weighing.voices, weighing.voice_count);
    store_summary_weigh(&weighing);
    for (size_t i = 0; i < check->joined.count; i++) {
        struct store_chain *claim = chain_at(check, i);
        const struct assay_bytes now = claim->current->claim.speaker;

        if (claim->claim.speaker.len > 0 &&
            store_item_is_live(&claim->current->item) &&
            !assay_bytes_equal(now, claim->claim.speaker)) {
            claim->speaker = (struct store_corrected){true, now};
        }
    }
    if (check->reader->err == ASSAY_OK) {
        check->reader->err =
            store_version_list(check->whole, &source, check->reader->arena);
    }
}

static bool find_listed(const struct check *check, const struct assay_id *id,
                        struct store_source **source_out)
{
    for (size_t at = 0; at < check->joined.count; at++) {
        const struct store_chain *chain = chain_at(check, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            if (chain->sources != NULL &&
                assay_id_equal(&chain->sources[i].item.id, id)) {
                *source_out = &chain->sources[i];
                return true;
            }
        }
    }
    return false;
}

/* False if the graph is full, and after an error. */
static bool add_node(struct check *check, const struct assay_record *source,
                     size_t *index_out)
{
    struct store_source_graph *graph = &check->graph;

    *index_out = store_source_graph_find(graph, &source->id);
    if (*index_out < graph->count) {
        return true;
    }
    if (graph->count == STORE_SOURCE_NODES_MAX) {
        check->whole->has_more_traces = true;
        return false;
    }
    struct store_source_node *node =
        cli_proof_alloc(check->reader, 1, sizeof(*node));
    struct store_source *outside =
        cli_proof_alloc(check->reader, 1, sizeof(*outside));

    if (node == NULL || outside == NULL) {
        return false;
    }
    node->is_outside = !find_listed(check, &source->id, &node->source);
    if (node->is_outside) {
        node->source = outside;
        cli_proof_source(check->reader, source, outside);
    }
    graph->nodes[graph->count++] = node;
    return check->reader->err == ASSAY_OK;
}

static void add_trace(struct cli_proof_reader *reader,
                      const struct assay_record *record,
                      struct store_source *source,
                      const struct store_source *basis)
{
    struct store_trace *trace = cli_proof_alloc(reader, 1, sizeof(*trace));

    if (trace != NULL) {
        *trace = (struct store_trace){.note = cli_proof_note(record),
                                      .basis = basis,
                                      .next = source->traces};
        cli_proof_item(reader, record, &trace->item);
        source->traces = trace;
    }
}

static void add_edges(struct check *check, struct store_source *source)
{
    const struct assay_proof *proof = check->reader->proof;
    const struct assay_record *record =
        assay_proof_find(proof, &source->item.id);
    struct cli_proof_roots ends = {.count = 0};
    struct assay_proof_item item;
    size_t from = 0;
    size_t to = 0;

    if (record == NULL) {
        return;
    }
    if (store_item_is_live(&source->item)) {
        cli_proof_traces(proof, record, &ends);
    } else if (assay_proof_judge(proof, record, &item) == ASSAY_OK) {
        ends.list[0] = cli_proof_successor(proof, &item);
        if (ends.list[0] != NULL) {
            ends.count = 1;
        }
    }
    for (size_t i = 0; i < ends.count; i++) {
        if (!add_node(check, record, &from) ||
            !add_node(check, ends.list[i], &to)) {
            continue;
        }
        check->graph.nodes[from]->reaches[to] = true;
        if (!store_item_is_live(&source->item)) {
            store_source_replace(source, check->graph.nodes[to]->source);
        } else {
            add_trace(check->reader, ends.by[i], source,
                      check->graph.nodes[to]->source);
        }
    }
}

static void find_origins(struct check *check)
{
    struct cli_proof_reader *reader = check->reader;

    for (size_t at = 0; at < check->joined.count; at++) {
        const struct store_chain *chain = chain_at(check, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            add_edges(check, &chain->sources[i]);
        }
    }
    for (size_t i = 0; reader->err == ASSAY_OK && i < check->graph.count; i++) {
        if (check->graph.nodes[i]->is_outside) {
            add_edges(check, check->graph.nodes[i]->source);
        }
    }
    if (reader->err == ASSAY_OK) {
        reader->err =
            store_source_graph_end(&check->graph, reader->arena, check->whole);
    }
}

/* Without the parts. */
static void take_check(struct check *check, const struct assay_id *claim)
{
    struct cli_proof_reader *reader = check->reader;
    struct store_chain *whole = check->whole;
    struct assay_asker asker = cli_proof_asker(reader->proof);

    asker.links = &check->links;
    reader->err = assay_joining_find(&asker, claim, &check->joined);
    if (reader->err == ASSAY_OK) {
        whole->joined_count = check->joined.count - 1;
        whole->joined =
            cli_proof_alloc(reader, whole->joined_count, sizeof(*whole));
    }
    for (size_t i = 0; reader->err == ASSAY_OK && i < check->joined.count;
         i++) {
        take_claim(check, i);
    }
    if (reader->err == ASSAY_OK) {
        reader->err = assay_buffer_err(&check->voices);
    }
    if (reader->err == ASSAY_OK) {
        weigh(check);
    }
    if (reader->err == ASSAY_OK) {
        find_origins(check);
    }
    assay_buffer_clear(&check->voices);
    assay_buffer_clear(&check->links);
}

static bool is_whole_of(const struct store_chain *whole,
                        const struct assay_record *link)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        if (assay_trace_part(link, &store_chain_at(whole, i)->item.id) !=
            NULL) {
            return true;
        }
    }
    return false;
}

/* Anybody can sign a link, so readers must know who did. */
static void add_part(struct cli_proof_reader *reader, struct store_chain *whole,
                     struct store_chain *part, const struct assay_record *by)
{
    struct store_link *link = &whole->links[whole->link_count++];

    *link = (struct store_link){.relation = ASSAY_REL_PART_OF,
                                .other = part->item,
                                .other_text = part->claim.text};
    cli_proof_item(reader, by, &link->item);
    whole->parts[whole->part_count++] = part;
}

/* chains has the whole, and then the parts at all depths, the nearest first. */
static void link_parts(struct cli_proof_reader *reader,
                       struct store_chain *chains,
                       const struct cli_proof_roots *parts, size_t at)
{
    struct store_chain *whole = &chains[at];
    size_t count = 0;

    for (size_t i = at; i < parts->count; i++) {
        count += is_whole_of(whole, parts->by[i]);
    }
    whole->parts = cli_proof_alloc(reader, count, sizeof(struct store_chain *));
    whole->links = cli_proof_alloc(reader, count, sizeof(*whole->links));
    for (size_t i = at; reader->err == ASSAY_OK && i < parts->count; i++) {
        struct store_chain *part = &chains[i + 1];

        if (is_whole_of(whole, parts->by[i])) {
            add_part(reader, whole, part, parts->by[i]);
            whole->has_rated_parts |=
                part->summary.applied.check_count > 0 || part->has_rated_parts;
        }
    }
    reader->needs_full |= at > 0 && count > 0;
}

enum assay_err cli_proof_check(struct cli_proof_reader *reader,
                               const struct assay_id *claim,
                               struct store_check **check_out)
{
    struct cli_proof_roots parts = {.count = 0};
    struct assay_joined joined;

    reader->needs_full =
        has_takedown(reader->proof) || cli_proof_is_partial(reader->proof);
    reader->err = cli_proof_joined(reader->proof, claim, &joined);
    if (reader->err == ASSAY_OK) {
        reader->err = cli_proof_parts(reader->proof, &joined, &parts);
    }
    struct store_chain *chains =
        cli_proof_alloc(reader, parts.count + 1, sizeof(*chains));

    for (size_t i = parts.count + 1; reader->err == ASSAY_OK && i-- > 0;) {
        take_check(&(struct check){.reader = reader, .whole = &chains[i]},
                   i == 0 ? claim : &parts.list[i - 1]->id);
        if (reader->err == ASSAY_OK) {
            link_parts(reader, chains, &parts, i);
            store_summary_finish(&chains[i]);
        }
    }
    return reader->err == ASSAY_OK
               ? store_check_of_chain(chains, reader->arena, check_out)
               : reader->err;
}

bool cli_proof_is_partial(const struct assay_proof *proof)
{
    return assay_proof_has_id(proof, ASSAY_PROOF_PARTIAL,
                              &assay_proof_claim(proof)->id);
}
