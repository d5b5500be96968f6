/* SPDX-License-Identifier: Apache-2.0 */
#include "chain.h"

#include "../row_cache.h"
#include "../teams/trust.h"
#include "chain_walk.h"
#include "links.h"
#include "original.h"
#include "protocol/check.h"
#include "summary.h"
#include "system/array.h"

#include <stdlib.h>

#define PAGE_DEFAULT 50

/* A usual chain fits into one block. With several, glibc grows and trims its
 * heap for every chain. */
#define ARENA_BLOCK (256 * 1024)
#define SCRATCH_BLOCK (32 * 1024)
#define ID_LIST_FIRST 16

/* A chain and the memory that it lives in. */
struct chain_memory {
    struct store_chain chain; /* First: what is handed out points here. */
    struct system_arena arena;
    size_t sharer_count;
    size_t item_count;
    bool has_witnesses;
    bool has_versions;
    bool is_plain; /* No list is cut or spared, and nothing was checked. */
    bool is_list_entry;
    bool keeps_past;
};

enum assay_err store_id_list_add(struct store_id_list *list,
                                 struct system_arena *scratch,
                                 const struct assay_id *id)
{
    if (list->count == list->cap) {
        size_t cap = list->cap == 0 ? ID_LIST_FIRST : list->cap * 2;
        struct assay_id *ids =
            system_arena_alloc_array(scratch, cap, sizeof(*ids));

        if (ids == NULL) {
            return ASSAY_E_NOMEM;
        }
        if (list->count > 0) {
            memcpy(ids, list->ids, list->count * sizeof(*ids));
        }
        list->ids = ids;
        list->cap = cap;
    }
    list->ids[list->count++] = *id;
    return ASSAY_OK;
}

void store_id_list_sort(struct store_id_list *list)
{
    size_t count = 0;

    if (list->count == 0) {
        return;
    }
    qsort(list->ids, list->count, sizeof(*list->ids), assay_id_compare);
    for (size_t i = 0; i < list->count; i++) {
        if (count == 0 ||
            !assay_id_equal(&list->ids[i], &list->ids[count - 1])) {
            list->ids[count++] = list->ids[i];
        }
    }
    list->count = count;
}

bool store_id_list_has(const struct store_id_list *list,
                       const struct assay_id *id)
{
    return list->count > 0 && bsearch(id, list->ids, list->count, sizeof(*id),
                                      assay_id_compare) != NULL;
}

bool store_chain_has_room(const struct store_chain_walk *walk)
{
    return walk->item_count < STORE_CHAIN_ITEMS_MAX;
}

uint64_t store_chain_after(struct store_chain_walk *walk,
                           const struct assay_id *id, enum assay_kind kind,
                           store_chain_belongs_fn belongs)
{
    uint64_t after = 0;

    for (size_t i = 0; i < walk->options->after_count; i++) {
        struct store_chain_cursor *cursor = &walk->cursors[i];

        if (cursor->row != NULL &&
            cursor->row->record.payload.kind == (uint64_t)kind &&
            belongs(&cursor->row->record, id)) {
            cursor->is_used = true;
            after = cursor->row->lsn;
        }
    }
    return after;
}

enum assay_err store_chain_keep(struct store_chain_walk *walk,
                                const struct store_row *row,
                                struct store_item *item_out)
{
    struct store_row *kept = system_arena_take(walk->arena, sizeof(*kept));
    enum assay_err err;

    if (kept == NULL) {
        return ASSAY_E_NOMEM;
    }
    store_row_copy(row, kept);
    walk->item_count++;
    err = store_item_fill(walk->view, kept, walk->options->verify_signatures,
                          item_out);
    if (err == ASSAY_OK &&
        item_out->validity.state == ASSAY_AUTHORITY_MISSING) {
        err = store_id_list_add(&walk->missing, walk->scratch,
                                &kept->record.payload.auth);
    }
    return err;
}

enum assay_err store_chain_keep_named(struct store_chain_walk *walk,
                                      const struct assay_id *id,
                                      struct store_item *item_out)
{
    enum assay_err err = store_view_by_id(walk->view, id, &walk->named);

    if (err == ASSAY_OK) {
        return store_chain_keep(walk, &walk->named, item_out);
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *item_out = (struct store_item){.id = *id, .body = STORE_BODY_MISSING};
    item_out->validity.state = ASSAY_AUTHORITY_MISSING;
    return store_id_list_add(&walk->missing, walk->scratch, id);
}

bool store_chain_can_read(const struct store_item *item, enum assay_kind kind)
{
    return item->is_held && item->body == STORE_BODY_HELD &&
           item->row->record.payload.kind == (uint64_t)kind;
}

struct assay_bytes store_chain_note(const struct store_item *item)
{
    struct assay_note note = {ASSAY_BYTES_NONE};

    if (item->body != STORE_BODY_HELD ||
        assay_note_read(item->row->record.payload.kind, item->row->record.body,
                        &note, NULL) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return note.text;
}

bool store_chain_accepts(const struct store_chain_walk *walk,
                         const struct assay_id *team)
{
    return system_array_has_id(walk->options->own_teams,
                               walk->options->own_team_count, team) ||
           (!walk->options->ignores_trust && store_trust_has(walk->view, team));
}

struct assay_asker store_chain_asker(const struct store_chain_walk *walk)
{
    return (struct assay_asker){.view = store_view_logs(walk->view),
                                .validity = walk->validity,
                                .desk = walk->options->desk,
                                .next_link = store_links_next_record};
}

bool store_chain_is_desks(const struct store_chain_walk *walk,
                          const struct store_item *item)
{
    return walk->options->desk != NULL && item->validity.authority != NULL &&
           assay_id_equal(&item->validity.authority->team, walk->options->desk);
}

bool store_chain_picks(struct store_chain_walk *walk, const struct assay_id *id)
{
    return walk->options->filter.picks == NULL ||
           (store_view_by_id(walk->view, id, &walk->named) == ASSAY_OK &&
            store_filter_picks(walk->options->filter, &walk->named));
}

enum assay_err store_chain_is_accepted(struct store_chain_walk *walk,
                                       const struct store_item *item,
                                       bool *is_accepted_out)
{
    const struct assay_authority *authority = item->validity.authority;
    bool *is_accepted;

    if (authority == NULL) {
        *is_accepted_out = false;
        return ASSAY_OK;
    }
    is_accepted = store_id_map_get(&walk->accepted, &authority->team);
    if (is_accepted == NULL) {
        is_accepted = system_arena_alloc(walk->scratch, sizeof(*is_accepted));
        if (is_accepted == NULL) {
            return ASSAY_E_NOMEM;
        }
        *is_accepted = store_chain_accepts(walk, &authority->team);
        store_id_map_put(&walk->accepted, walk->scratch, &authority->team,
                         is_accepted);
    }
    *is_accepted_out = *is_accepted;
    return ASSAY_OK;
}

static size_t page_max_of(const struct store_check_options *options)
{
    if (options->page_max == 0) {
        return PAGE_DEFAULT;
    }
    return options->page_max < STORE_CHAIN_ITEMS_MAX ? options->page_max
                                                     : STORE_CHAIN_ITEMS_MAX;
}

static bool keeps_past(const struct store_check_options *options)
{
    return options->keeps_past || options->is_for_list;
}

static bool is_plain(const struct store_check_options *options,
                     size_t item_count)
{
    for (size_t i = 0; i < options->after_count; i++) {
        if (options->after[i] != 0) {
            return false;
        }
    }
    return item_count < page_max_of(options) && !options->verify_signatures &&
           !options->check_captures && !options->spares_sources;
}

/* Chains for such options are cut alike. */
static bool is_list_entry(const struct store_check_options *options)
{
    return options->is_for_list && options->page_max == 0 &&
           is_plain(options, 0);
}

/* Looks up the records behind which lists go on. */
static enum assay_err take_cursors(struct store_chain_walk *walk)
{
    const struct store_check_options *options = walk->options;

    walk->cursors = system_arena_alloc_array(
        walk->scratch, options->after_count, sizeof(*walk->cursors));
    if (walk->cursors == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < options->after_count; i++) {
        struct store_row *row = system_arena_alloc(walk->scratch, sizeof(*row));
        enum assay_err err = ASSAY_E_NOMEM;

        if (row != NULL) {
            err = store_view_by_lsn(walk->view, options->after[i], row);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        walk->cursors[i] = (struct store_chain_cursor){
            err == ASSAY_OK ? row : NULL, options->after[i] == 0};
    }
    return ASSAY_OK;
}

static void find_unknown_cursor(struct store_chain_walk *walk)
{
    for (size_t i = 0; i < walk->options->after_count; i++) {
        if (!walk->cursors[i].is_used) {
            walk->chain->after_unknown = walk->options->after[i];
        }
    }
}

/* Erasing a claim's text takes away its quotes, not the pages that it names. */
static enum assay_err take_named_places(struct store_chain_walk *walk)
{
    struct store_chain *chain = walk->chain;
    enum assay_err err = ASSAY_OK;

    chain->places = system_arena_alloc_array(
        walk->arena, chain->item.row->record.payload.about_count,
        sizeof(*chain->places));
    if (chain->places == NULL) {
        return ASSAY_E_NOMEM;
    }
    while (err == ASSAY_OK) {
        err = store_chain_place_named(walk, &chain->item, chain->place_count,
                                      &chain->places[chain->place_count]);
        chain->place_count += err == ASSAY_OK ? 1 : 0;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err take_claim(struct store_chain_walk *walk)
{
    struct store_chain *chain = walk->chain;
    enum assay_err err = store_view_by_id(walk->view, &walk->claim, &walk->row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (walk->row.record.payload.kind != ASSAY_KIND_CLAIM) {
        return ASSAY_E_AUTH;
    }
    err = store_chain_keep(walk, &walk->row, &chain->item);
    if (err != ASSAY_OK) {
        return err;
    }
    if (!store_chain_can_read(&chain->item, ASSAY_KIND_CLAIM)) {
        return take_named_places(walk);
    }
    err = assay_claim_read_into(walk->row.record.body, &chain->claim, NULL);
    ASSAY_CHECK(err == ASSAY_OK);
    if (walk->options->is_for_list && chain->is_replaced) {
        return ASSAY_OK;
    }
    chain->places = system_arena_alloc_array(
        walk->arena, chain->claim.place_count, sizeof(*chain->places));
    if (chain->places == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < chain->claim.place_count; i++) {
        err =
            store_chain_place(walk, &chain->claim.places[i], &chain->places[i]);
        if (err != ASSAY_OK) {
            return err;
        }
        chain->place_count = i + 1;
    }
    return ASSAY_OK;
}

static enum assay_err take_missing(struct store_chain_walk *walk)
{
    struct store_chain *chain = walk->chain;

    store_id_list_sort(&walk->missing);
    chain->missing = system_arena_alloc_array(walk->arena, walk->missing.count,
                                              sizeof(*chain->missing));
    if (chain->missing == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (walk->missing.count > 0) {
        memcpy(chain->missing, walk->missing.ids,
               walk->missing.count * sizeof(*chain->missing));
    }
    chain->missing_count = walk->missing.count;
    return ASSAY_OK;
}

enum assay_err store_chain_evidence(struct store_chain_walk *walk)
{
    enum assay_err err = take_claim(walk);

    if (err == ASSAY_OK) {
        err = store_chain_challenges(walk, &walk->claim,
                                     &walk->chain->challenges);
    }
    if (err == ASSAY_OK) {
        err = store_chain_verdicts(walk);
    }
    if (err != ASSAY_OK || (walk->options->spares_sources &&
                            store_chain_has_plain_sources(walk))) {
        return err;
    }
    return store_chain_sources(walk);
}

enum assay_err store_chain_check(struct store_chain_walk *walk)
{
    enum assay_err err = store_chain_evidence(walk);

    if (err == ASSAY_OK) {
        err = store_chain_links(walk);
    }
    if (err == ASSAY_OK) {
        err = store_chain_joined(walk);
    }
    for (size_t i = 0; err == ASSAY_OK && i <= walk->chain->joined_count; i++) {
        struct store_chain *claim =
            i == 0 ? walk->chain : &walk->chain->joined[i - 1];

        if (i == 0 || claim->shown == claim ||
            !assay_bytes_equal(claim->claim.speaker,
                               claim->current->claim.speaker)) {
            err = store_original_speaker(walk->view, &claim->item.id,
                                         claim->claim.speaker, &claim->speaker);
        }
    }
    return err == ASSAY_OK ? store_chain_origins(walk) : err;
}

static enum assay_err take_all(struct store_chain_walk *walk)
{
    enum assay_err err = store_view_validity(walk->view, &walk->validity);

    if (err == ASSAY_OK) {
        err = take_cursors(walk);
    }
    if (err == ASSAY_OK) {
        err = store_chain_check(walk);
    }
    if (err == ASSAY_OK) {
        err = store_chain_parts(walk);
    }
    if (err == ASSAY_OK && walk->options->finds_witnesses) {
        err = store_chain_witnesses(walk);
    }
    if (err == ASSAY_OK) {
        err = take_missing(walk);
    }
    if (err == ASSAY_OK) {
        store_summary_finish(walk->chain);
        find_unknown_cursor(walk);
    }
    return err;
}

void store_chain_zero(struct store_chain *chain)
{
    const size_t places = offsetof(struct store_chain, claim.places);
    const size_t rest = places + sizeof(chain->claim.places);

    memset(chain, 0, places + sizeof(chain->claim.places[0]));
    memset((uint8_t *)chain + rest, 0, sizeof(*chain) - rest);
}

static struct chain_memory *new_memory(void)
{
    struct chain_memory *memory = malloc(sizeof(*memory));
    const size_t rest = offsetof(struct chain_memory, arena);

    if (memory != NULL) {
        store_chain_zero(&memory->chain);
        memset((uint8_t *)memory + rest, 0, sizeof(*memory) - rest);
    }
    return memory;
}

enum assay_err store_chain_walk(struct store_view *view,
                                struct store_ledger *captures_of,
                                const struct assay_id *claim,
                                const struct store_check_options *options,
                                struct store_chain **chain_out)
{
    struct chain_memory *memory = new_memory();
    struct store_check_options ours = *options;
    struct system_arena scratch;
    struct store_chain_walk walk;
    enum assay_err err;

    if (memory == NULL) {
        return ASSAY_E_NOMEM;
    }
    system_arena_init(&memory->arena, ARENA_BLOCK);
    system_arena_init(&scratch, SCRATCH_BLOCK);
    walk = (struct store_chain_walk){
        .view = view,
        .captures_of = captures_of,
        .options = &ours,
        .claim = *claim,
        .keeps_past = keeps_past(options),
        .page_max = page_max_of(options),
        .chain = &memory->chain,
        .arena = &memory->arena,
        .scratch = &scratch,
        .search_left = STORE_CHAIN_SEARCH_MAX,
    };
    if (ours.listed != NULL && store_chain_accepts(&walk, ours.listed)) {
        ours.desk = ours.listed;
    }
    memory->chain.as_of_s = store_view_as_of(view);
    err = take_all(&walk);
    memory->item_count = walk.item_count;
    memory->has_witnesses = options->finds_witnesses;
    memory->has_versions = !options->is_for_list;
    memory->is_plain = is_plain(options, walk.item_count);
    memory->is_list_entry = is_list_entry(options);
    memory->keeps_past = walk.keeps_past;
    store_chain_places_end(&walk);
    assay_buffer_clear(&walk.voices);
    system_arena_clear(&scratch);
    if (err == ASSAY_OK) {
        *chain_out = &memory->chain;
    } else {
        store_chain_free(&memory->chain);
    }
    return err;
}

bool store_chain_share(struct store_chain *chain,
                       const struct store_check_options *options)
{
    struct chain_memory *memory = (struct chain_memory *)chain;
    const bool is_cut_alike =
        (memory->is_plain && is_plain(options, memory->item_count)) ||
        (memory->is_list_entry && is_list_entry(options));
    /* Parts have short pages, so they may be cut in a plain chain, too. */
    const bool has_parts_alike =
        chain->part_count == 0 || memory->keeps_past == keeps_past(options);
    const bool fits = is_cut_alike && has_parts_alike &&
                      (memory->has_witnesses || !options->finds_witnesses) &&
                      (memory->has_versions || options->is_for_list);

    memory->sharer_count += fits;
    return fits;
}

struct system_arena *store_chain_arena(struct store_chain *chain)
{
    return &((struct chain_memory *)chain)->arena;
}

void store_chain_free(struct store_chain *chain)
{
    struct chain_memory *memory = (struct chain_memory *)chain;

    if (memory != NULL && memory->sharer_count-- == 0) {
        system_arena_clear(&memory->arena);
        free(memory);
    }
}

bool store_chain_has(const struct store_chain *whole,
                     const struct assay_id *claim)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        if (assay_id_equal(&store_chain_at(whole, i)->item.id, claim)) {
            return true;
        }
    }
    return false;
}
