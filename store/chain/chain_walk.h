/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain_walk.h - the state of one walk over a claim's chain, for the files
 * that take its parts. Not installed.
 *
 *   chain.c           begins and ends; the claim, its places, what is missing
 *   chain_findings.c  all verdicts, and their sign-offs
 *   chain_verdicts.c  the standing, a page of verdicts
 *   chain_sources.c   a page of sources, and what the verdicts cite
 *   chain_replies.c   challenges and links
 *   chain_joined.c    which claims are joined; the joint standing
 *   chain_witnesses.c who else had the verdicts and captures; two histories
 *   chain_places.c    captures, and quotes looked for in them
 *   chain_origins.c   what sources rest on, and which verdicts are stale
 *   chain_doubts.c    what has become of one source
 *   chain_parts.c     the claim's parts
 */
#ifndef ASSAY_STORE_CHAIN_CHAIN_WALK_H
#define ASSAY_STORE_CHAIN_CHAIN_WALK_H

#include "../captures/page.h"
#include "../internal.h"
#include "chain.h"
#include "id_map.h"
#include "protocol/buffer.h"

/*
 * Records that one answer holds at most, about: lists inside lists (the
 * challenges of every source) end here however long each may be, and count
 * the rest as more. 4096 rows are 14 MiB.
 */
#define STORE_CHAIN_ITEMS_MAX 4096

/* Captured bytes that one walk hashes and searches at most. What comes after
 * is unchecked. */
#define STORE_CHAIN_SEARCH_MAX (UINT64_C(1) << 30)

/* Other sources with the same saved pages that one walk looks at. */
#define STORE_CHAIN_SIBLINGS_MAX 512

/* Ids in scratch memory. */
struct store_id_list {
    struct assay_id *ids;
    size_t count;
    size_t cap;
};

/* The capture that was looked at last. */
struct store_chain_page {
    const struct store_item *capture; /* NULL: none. */
    enum assay_err err;
    struct store_page saved;
};

/* A place where a list goes on. */
struct store_chain_cursor {
    struct store_row *row; /* NULL where there is no such record. */
    bool is_used;          /* A list in this page goes on there. */
};

struct store_chain_walk {
    struct store_view *view;
    struct store_ledger *captures_of;
    const struct store_check_options *options;
    struct assay_id claim;
    bool keeps_past;
    size_t page_max;
    struct store_chain_cursor *cursors; /* As many as the options' after. */
    struct store_chain *chain;          /* The result, */
    struct system_arena *arena;         /* which lives here. */
    struct system_arena *scratch;       /* Until the walk ends. */
    struct assay_validity *validity;    /* The view's. */
    struct store_id_map captures;       /* struct chain_capture by id. */
    struct store_id_map accepted;       /* By team. */
    struct store_chain_page open;
    uint64_t search_left; /* Bytes. */
    size_t item_count;
    size_t sibling_count;
    struct store_id_list missing;
    size_t claim_index;         /* Of claim and chain, among the joined. */
    struct assay_buffer voices; /* struct assay_voice, of all those claims. */
    struct store_row row;       /* For the loop that is running. */
    struct store_row named;     /* For what is looked up inside it. */
};

/* Adds an id; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_id_list_add(struct store_id_list *list,
                                 struct system_arena *scratch,
                                 const struct assay_id *id);

/* Sorts, and drops what is there twice. */
void store_id_list_sort(struct store_id_list *list);

/* Whether a sorted list has the id. */
bool store_id_list_has(const struct store_id_list *list,
                       const struct assay_id *id);

/* Whether the answer may grow by one more entry of a list. */
bool store_chain_has_room(const struct store_chain_walk *walk);

/* Whether a record that names id belongs to a list below it. */
typedef bool (*store_chain_belongs_fn)(const struct assay_record *record,
                                       const struct assay_id *id);

/* The LSN behind which the list of a kind below id goes on; 0: it begins. */
uint64_t store_chain_after(struct store_chain_walk *walk,
                           const struct assay_id *id, enum assay_kind kind,
                           store_chain_belongs_fn belongs);

/* Keeps a row in the result and fills the item of it. */
ASSAY_MUST_CHECK
enum assay_err store_chain_keep(struct store_chain_walk *walk,
                                const struct store_row *row,
                                struct store_item *item_out);

/* The same for what a record names, which is noted as missing where it is
 * not held. */
ASSAY_MUST_CHECK
enum assay_err store_chain_keep_named(struct store_chain_walk *walk,
                                      const struct assay_id *id,
                                      struct store_item *item_out);

/* Whether an item is held, of that kind, and its body can be read. */
bool store_chain_can_read(const struct store_item *item, enum assay_kind kind);

/* The text of a body that is a salt and a text; none where it can't be read. */
struct assay_bytes store_chain_note(const struct store_item *item);

/* Whether the asker accepts a team. */
bool store_chain_accepts(const struct store_chain_walk *walk,
                         const struct assay_id *team);

/* The rules as this walk asks them, but for accepts and context. */
struct assay_asker store_chain_asker(const struct store_chain_walk *walk);

/* Whether an item is of the desk that asks. */
bool store_chain_is_desks(const struct store_chain_walk *walk,
                          const struct store_item *item);

/* Whether the filter picks a record; not if that can't be read. */
bool store_chain_picks(struct store_chain_walk *walk,
                       const struct assay_id *id);

/* Whether the item's team is one that the asker accepts. */
ASSAY_MUST_CHECK
enum assay_err store_chain_is_accepted(struct store_chain_walk *walk,
                                       const struct store_item *item,
                                       bool *is_accepted_out);

/* Fills place_out for a place as a body gave it. */
ASSAY_MUST_CHECK
enum assay_err store_chain_place(struct store_chain_walk *walk,
                                 const struct assay_place *place,
                                 struct store_place *place_out);

/* The same for what a record that cannot be read was said in: its payload
 * names the captures all the same. index counts them from 0; ASSAY_E_NOT_FOUND
 * where it names no more. */
ASSAY_MUST_CHECK
enum assay_err store_chain_place_named(struct store_chain_walk *walk,
                                       const struct store_item *item,
                                       size_t index,
                                       struct store_place *place_out);

/* Lets go of captured bytes. */
void store_chain_places_end(struct store_chain_walk *walk);

/* Each takes its part of the chain. Sources follow verdicts. */
ASSAY_MUST_CHECK
enum assay_err store_chain_verdicts(struct store_chain_walk *walk);
ASSAY_MUST_CHECK
enum assay_err store_chain_sources(struct store_chain_walk *walk);
ASSAY_MUST_CHECK
enum assay_err store_chain_links(struct store_chain_walk *walk);

/* Whether the option spares_sources may leave them out. Needs the verdicts. */
bool store_chain_has_plain_sources(struct store_chain_walk *walk);

/* Takes the claim at hand, with all its parts but the links. */
ASSAY_MUST_CHECK
enum assay_err store_chain_evidence(struct store_chain_walk *walk);

/* Takes the joined claims and the joint standing. Follows the links. */
ASSAY_MUST_CHECK
enum assay_err store_chain_joined(struct store_chain_walk *walk);

/* Takes a page of the challenges on a record. */
ASSAY_MUST_CHECK
enum assay_err store_chain_challenges(struct store_chain_walk *walk,
                                      const struct assay_id *on,
                                      struct store_replies *challenges_out);

/* Fills a reply that has its item. */
ASSAY_MUST_CHECK
enum assay_err store_chain_reply(struct store_chain_walk *walk,
                                 struct store_reply *reply);

/* Whether an item has a say on a source: the filter picks it, and it is of the
 * source's team or of an accepted one. */
bool store_chain_has_say(const struct store_chain_walk *walk,
                         const struct store_item *item,
                         const struct store_item *source);

/* Fills a source that has its item. */
ASSAY_MUST_CHECK
enum assay_err store_source(struct store_chain_walk *walk,
                            struct store_source *source);

/* Finds the source that has taken the place of a retracted one: its blacked-out
 * copy, its edit, or the same evidence entered again; or what has succeeded
 * that in turn. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_chain_successor(struct store_chain_walk *walk,
                                     const struct store_item *source,
                                     struct assay_id *id_out);

/* Sets the doubt and the page notices of a source that has no successor. */
ASSAY_MUST_CHECK
enum assay_err store_chain_doubt(struct store_chain_walk *walk,
                                 struct store_source *source);

/* Sets a verdict's stale_source if the doubt of a source on which it rests is
 * its weightiest so far. */
ASSAY_MUST_CHECK
enum assay_err store_chain_weigh_doubt(struct store_chain_walk *walk,
                                       const struct store_source *source,
                                       struct store_verdict *verdict);

/* Each follows store_chain_joined. */
ASSAY_MUST_CHECK
enum assay_err store_chain_origins(struct store_chain_walk *walk);
ASSAY_MUST_CHECK
enum assay_err store_chain_parts(struct store_chain_walk *walk);

/* Takes the claim with its links, joined claims and origins. */
ASSAY_MUST_CHECK
enum assay_err store_chain_check(struct store_chain_walk *walk);

/* After all else. */
ASSAY_MUST_CHECK
enum assay_err store_chain_witnesses(struct store_chain_walk *walk);

/* Once claims are joined: looks for a verdict on a wording that is not. */
ASSAY_MUST_CHECK
enum assay_err store_chain_wordings(struct store_chain_walk *walk);

/* Sets all to zeros but the room for a claim's further places, which is most of
 * a chain. */
void store_chain_zero(struct store_chain *chain);

#endif
