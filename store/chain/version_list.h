/* SPDX-License-Identifier: Apache-2.0 */
/*
 * version_list.h - the one list of a check's versions (RECORDS 12.13). Not
 * installed.
 *
 * Records never change, so a correction is a new verdict that names those
 * before it. This list says what each of them is to readers: which version it
 * follows, whose text it repeats, and which notice it brings. A retraction is
 * an entry of its own, so it doesn't cut the history in two.
 *
 * Every chain has the list, whether it is read from a ledger or from a proof.
 * Pages, lists, exports and planners read it instead of comparing verdicts. It
 * has the chain's verdicts, of all teams and on all joined claims, so a version
 * that a room withholds lends no word and no rating to a notice.
 *
 * The state of a version is its verdict's item.version (version.h), and
 * ../fact_check/notice.h chooses among the notices.
 */
#ifndef ASSAY_STORE_CHAIN_VERSION_LIST_H
#define ASSAY_STORE_CHAIN_VERSION_LIST_H

#include "chain.h"
#include "event_kind.h"
#include "system/arena.h"

struct store_version {
    const struct store_verdict *verdict;
    const struct store_chain *wording;
    bool is_public; /* If not, it is a draft, is overtaken or has fallen. */
    /* It is on a wording of the chain's first claim, or a version there names
     * it. The others belong to joined checks. */
    bool is_of_check;
    bool is_undone; /* It is retracted, and had replaced such a version. */
    /* PUBLISHED, CHANGED, ERROR, NEW_FACTS or, for the entry of a retraction,
     * RETRACTED. A move, a minor edit and a copy have that of first. */
    enum store_event_kind notice;
    /* The version with the note and the date: the one before all moves and
     * minor edits, or its blacked-out copy. It may be this one. */
    const struct store_version *first;
    /* The version whose text it repeats: as a move, as a minor edit, or for
     * another wording. Each of these three may be NULL. */
    const struct store_version *repeats;
    const struct store_version *moved_to; /* Its own move or minor edit. */
    const struct store_version *next;     /* The first that follows it. */
    /* Two versions with the same line lead from one to the other by next. */
    const struct store_version *line;
    bool follows_public; /* Readers had a version before it. */
    bool is_changed;     /* More than a move or a minor edit has replaced it. */
    /* The verdict whose rating it took from readers; NULL if the rating has
     * stayed, if the room doesn't show that verdict, and for a retraction. */
    const struct store_verdict *was;
    bool has_withheld_correction; /* Any before it, or the one after it. */
};

/* Where the list finds the versions that a chain leaves out. */
struct store_version_source {
    const struct assay_log_view *shown;
    const struct assay_log_view *unmasked; /* The same, with all bodies. */
    struct assay_validity *validity;
};

/* Gives a chain its list, oldest first, and each verdict its entry. Call it
 * after store_summary_weigh. The views' errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_version_list(struct store_chain *whole,
                                  const struct store_version_source *source,
                                  struct system_arena *arena);

/* The version before a move or a minor edit; or NULL. */
static inline const struct store_version *
store_version_moved_from(const struct store_version *of)
{
    return of->verdict->item.publication.is_moved ? of->repeats : NULL;
}

/* The version before all of them, which may be this one. */
static inline const struct store_version *
store_version_unmoved(const struct store_version *of)
{
    while (store_version_moved_from(of) != NULL) {
        of = of->repeats;
    }
    return of;
}

static inline bool store_version_is_retraction(const struct store_version *of)
{
    return of->notice == STORE_EVENT_RETRACTED;
}

static inline bool store_version_is_by(const struct store_version *version,
                                       const struct assay_id *team)
{
    const struct assay_authority *by =
        version->verdict->item.validity.authority;

    return by != NULL && assay_id_equal(&by->team, team);
}

#endif
