/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choose.h - how planners meet a choice (choosing.h). Not installed.
 */
#ifndef ASSAY_STORE_ACTS_CHOOSE_H
#define ASSAY_STORE_ACTS_CHOOSE_H

#include "../fact_check/whole.h"
#include "planner.h"

/* A sort's word in the desk API, such as "part". Static. */
const char *store_keep_name(enum store_keep sort);

/* Whether the id of such a choice is a node's key, and no record's. */
static inline bool store_keep_is_of_node(enum store_keep sort)
{
    return sort >= STORE_KEEP_NODE && sort <= STORE_KEEP_UNREACHED;
}

/* Notes a choice, and gives the member's answer, or else the proposal. */
enum store_chosen store_choose(const struct store_choosing *choosing,
                               enum store_keep sort, const struct assay_id *id,
                               enum store_chosen proposal);

/* A choice about some words, which is undecided. */
struct store_act_choice store_choice_of_words(enum store_keep sort,
                                              struct assay_bytes words);

/* Notes that choice, and gives the member's answer. Nothing is proposed. */
enum store_chosen store_choose_words(const struct store_choosing *choosing,
                                     enum store_keep sort,
                                     struct assay_bytes words);

/* For what nobody is asked about: it goes, unless all of its sort are kept. */
enum store_chosen store_choose_unasked(const struct store_choosing *choosing,
                                       enum store_keep sort);

/* Refuses the act if a choice is undecided. */
bool store_act_is_kept(struct store_act *act, enum store_keep sort,
                       enum store_chosen chosen);

/* Both in one. A choice is noted after a refusal, too, so that a person is
 * asked about all at once. */
bool store_act_keeps(struct store_act *act, enum store_keep sort,
                     const struct assay_id *id, enum store_chosen proposal);

struct store_parts_choice {
    struct assay_id whole;
    struct store_part_query query; /* The answers give its keep. */
    enum store_chosen proposal;    /* For a published part; a draft is taken. */
    /* Whether the act can change a part; NULL if it can change any. */
    bool (*is_due)(void *context, const struct store_item *part);
    void *context;
};

/* Adds the ids of the parts that go with a whole. ASSAY_E_REFUSED if one is
 * undecided, and the errors of store_whole_list_parts. */
ASSAY_MUST_CHECK
enum assay_err store_choose_parts(struct store_view *view,
                                  const struct store_choosing *choosing,
                                  const struct store_parts_choice *choice,
                                  struct assay_buffer *ids);

/* The same in an act. */
void store_act_choose_parts(struct store_act *act,
                            const struct store_parts_choice *choice,
                            struct assay_buffer *ids);

/* Whether a claim is a wording that waits, of a check that readers have. */
bool store_is_waiting_edit(struct store_view *view,
                           const struct store_item *claim);

/* Whether the erasure of a record takes its whole check. That of a claim does,
 * unless it is erased already, or is a late or waiting edit. Nothing is safe
 * for a wording that was corrected since: the correction may be what must stay.
 */
enum store_chosen store_choose_check(struct store_view *view,
                                     const struct store_choosing *choosing,
                                     const struct store_item *item);

#endif
