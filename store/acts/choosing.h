/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choosing.h - what a planner leaves to the member.
 *
 * Every choice is whether one thing is kept or goes with the act. The planner
 * proposes what is safe, and follows that unless the member has answered. If
 * nothing is safe, it proposes nothing, and refuses the act without an answer.
 *
 * A front end plans without a key, shows the choices that the planner has met,
 * and plans again with the answers. An answer may lead to further choices. So a
 * script, a terminal, the desk app and a program all get the same result.
 */
#ifndef ASSAY_STORE_ACTS_CHOOSING_H
#define ASSAY_STORE_ACTS_CHOOSING_H

#include "protocol/id.h"

#ifdef __cplusplus
extern "C" {
#endif

/* What may be kept. Later versions add sorts at the end. */
enum store_keep {
    STORE_KEEP_VERSION,   /* The earlier verdict, which then counts again. */
    STORE_KEEP_PART,      /* A part of a claim that is removed. */
    STORE_KEEP_SPEAKER,   /* The old speaker, on a part of a corrected claim. */
    STORE_KEEP_HEADLINE,  /* That of a verdict whose rating changes. */
    STORE_KEEP_NODE,      /* A desk node that an ending key has added. */
    STORE_KEEP_OWN_NODE,  /* The same, if it is the ledger's own. */
    STORE_KEEP_UNREACHED, /* A node's work that is not here: the act waits. */
    STORE_KEEP_CHECK,     /* The rest of a check whose wording is erased. */
    STORE_KEEP_FORM,      /* Another form of a name that is blacked out. */
    STORE_KEEP_BARRED,    /* Blacked-out words stay inside: the act fails. */
    STORE_KEEP_COUNT
};

enum store_chosen {
    STORE_CHOSEN_NOTHING,
    STORE_CHOSEN_TAKE,
    STORE_CHOSEN_KEEP
};

struct store_act_choice {
    enum store_keep sort;
    /* In an answer, zeros stand for all of the sort that no other one names. */
    struct assay_id id;
    enum store_chosen chosen;
    bool is_answered; /* The planner sets it, unless it took its proposal. */
    /* If the choice is about words, the id is their hash, and they begin so. */
    char words[128];
};

struct assay_buffer;

/* Zeros take every proposal. */
struct store_choosing {
    const struct store_act_choice *answers;
    size_t answer_count;
    struct assay_buffer *met; /* For Assay's programs: gets each choice once. */
};

#ifdef __cplusplus
}
#endif

#endif
