/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit.h - an edit while it is planned. Not installed.
 *
 * People edit a check; the ledger has only records that never change. So an
 * edit has four steps. It reads three versions of the claim and of the verdict:
 * the one that the member began from, the newest, which may be a draft, and the
 * one that readers have. It lays the member's changes over the newest
 * (merge.h). It compares the result with what readers have, to see whether a
 * cause is needed and whether "minor" is allowed. Then it signs the wording,
 * the sources and a verdict on both, as drafts, so that one publication takes
 * them all.
 *
 * The verdict is signed again even if only the claim or a source has changed.
 * It is what editors approve, and it is never without the words that it rates.
 *
 * edit_versions.c reads, edit_left.c says which drafts it leaves alone,
 * edit_drafts.c says which drafts may go along, edit_evidence.c finds what the
 * verdict cites, edit_cause.c judges the cause, edit_minor.c says what is
 * minor, and edit.c merges and signs. edit_again.c makes an edit of one that is
 * stale or overtaken.
 */
#ifndef ASSAY_STORE_ACTS_EDIT_H
#define ASSAY_STORE_ACTS_EDIT_H

#include "succession.h"

/* Copies of records, which outlast the act's writes. */
struct store_edited_claim {
    bool is_there;
    struct assay_id id;
    bool is_minor;
    bool is_colleagues_draft;
    struct assay_buffer body;
    struct assay_claim fields;
};

struct store_edited_verdict {
    bool is_there;
    struct assay_id id;
    bool is_colleagues_draft;
    struct store_draft named; /* Only its about. */
    struct assay_buffer body;
    struct assay_verdict fields;
    struct assay_buffer word; /* As readers get the rating. */
    uint64_t dated_s;
};

enum store_edited_version {
    STORE_FROM,
    STORE_NEWEST,
    STORE_PUBLIC,
    STORE_VERSIONS
};

struct store_editing {
    struct store_act *act;
    const struct store_edit *edit;
    struct store_edited_claim claims[STORE_VERSIONS];
    struct store_edited_verdict verdicts[STORE_VERSIONS];
    const struct assay_id *set_aside; /* As in struct store_rewording. */
    struct assay_id left_wording;     /* What set_aside may point to. */
    bool leaves_bare;                 /* That wording has no verdict. */
    bool is_reserved; /* The newest verdict or wording is or was scheduled. */
    size_t wording_count;
    size_t head_count;   /* Verdicts and drafts that nothing replaces. */
    size_t public_count; /* Laptops that were offline may each publish one. */
    bool is_covered;     /* The public verdict alone is hidden or taken down. */
    bool has_past;       /* Readers have no verdict, but they had this one: */
    struct assay_id past;
    struct store_draft draft; /* The next verdict, without its claim. */
};

/* What the edit comes to. The newest versions get the member's changes. */
struct store_edit_decision {
    enum store_edit_cause cause;
    struct assay_bytes note;
    bool is_implied; /* It is minor, although the member has not said so. */
    bool has_new_wording;
    bool has_new_fields; /* Of the verdict. */
    bool has_new_sources;
    struct assay_id last; /* The record that is published. */
};

static inline bool
store_edit_is_explained(const struct store_edit_decision *decision)
{
    return decision->cause == STORE_EDIT_UPDATE ||
           decision->cause == STORE_EDIT_CORRECTION;
}

/* Whether readers ever had a verdict, so that the next one takes a note. */
static inline bool
store_editing_had_readers(const struct store_editing *editing)
{
    return editing->verdicts[STORE_PUBLIC].is_there || editing->has_past;
}

static inline enum store_edit_cause store_edit_cause_of(enum assay_cause cause)
{
    if (cause == ASSAY_CAUSE_NONE) {
        return STORE_EDIT_UNSTATED;
    }
    return cause == ASSAY_CAUSE_ERROR ? STORE_EDIT_CORRECTION
                                      : STORE_EDIT_UPDATE;
}

void store_edited_copy_claim(struct store_act *act, const struct assay_id *id,
                             struct store_edited_claim *copy);
void store_edited_copy_verdict(struct store_act *act, const struct assay_id *id,
                               struct store_edited_verdict *copy);

/* Reads the versions, and names in the draft what the next verdict replaces. */
void store_editing_read(struct store_editing *editing);

/* Takes the drafts that the edit is not laid over out of the open verdicts. */
void store_editing_leave_drafts(struct store_editing *editing,
                                struct store_succession *succession);

/* Makes the next version of a reserved draft replace no minor edit that the
 * draft lacks. */
void store_editing_leave_minor_edits(struct store_editing *editing,
                                     const struct store_succession *succession);

/* Whether the edit begins from the published wording, although the newest one
 * waits. It comes after that. */
bool store_editing_leaves_wording(struct store_editing *editing,
                                  const struct store_succession *succession,
                                  const struct assay_id *named);

/* Reads them for a member who is about to edit, and sets the edit's claim to
 * the wording to begin from: that of from_verdict, or else the newest. */
void store_edit_begin(struct store_act *act, struct store_edit *edit,
                      struct store_editing *editing);

/* Whether the edit has a lesser cause or another note than the correction or
 * update that waits.
 */
bool store_editing_drops_note(const struct store_editing *editing);

/* Refuses an edit of a published check that would take along a draft which the
 * member may not know of. verdict is NULL if they named none. */
void store_editing_check_named(const struct store_editing *editing,
                               const struct assay_id *claim,
                               const struct assay_id *verdict);

/* The same for sources. It comes before their next versions are written. */
void store_editing_check_named_sources(const struct store_editing *editing);

/* Refuses another wording if the claim can't have one. */
bool store_editing_may_reword(const struct store_editing *editing);

void store_editing_clear(struct store_editing *editing);

/* Names the next verdict's sources and basis in the draft. */
void store_editing_cite(struct store_editing *editing, bool is_minor);

/* Whether the draft has a source or a basis that the published verdict lacks,
 * or lacks one of its sources that is not withdrawn. */
bool store_editing_changes_evidence(const struct store_editing *editing);

/* Whether the draft and a version differ in a source or the basis. */
bool store_editing_cites_differ(const struct store_editing *editing,
                                enum store_edited_version version);

/* Refuses evidence that a minor edit can't change. */
void store_editing_check_minor_evidence(const struct store_editing *editing);

/* An edit of a waiting edit keeps what that one says. */
void store_editing_take_cause(const struct store_editing *editing,
                              struct store_edit_decision *decision);

/* An edit without a cause is minor if it only sorts the claim under other
 * topics, or adds places. It comes after the merge. */
void store_editing_imply_cause(const struct store_editing *editing,
                               struct store_edit_decision *decision);

/* Readers are told nothing about what they never had. A desk may correct its
 * verdict by the note alone. */
void store_editing_settle_cause(const struct store_editing *editing,
                                struct store_edit_decision *decision);

/* Readers would take the verdict for an unexplained change if they ignored its
 * mark, as after a rewording that left the verdict behind. */
void store_editing_check_mark(struct store_act *act, const struct assay_id *id);

/* Each gives the name of a field whose change is more than minor; or NULL. */
const char *store_edit_claim_obstacle(const struct store_edit *edit,
                                      const struct assay_claim *now,
                                      const struct assay_claim *then);
const char *store_edit_verdict_obstacle(const struct store_edit *edit,
                                        const struct assay_verdict *now,
                                        const struct assay_verdict *then);
const char *store_edit_source_obstacle(const struct store_editing *editing,
                                       const struct assay_source *now,
                                       const struct assay_source *then);

/* Whether two wordings differ, but only in their topics and by added places. */
bool store_edit_adds_only_details(const struct assay_claim *now,
                                  const struct assay_claim *then);

/* False once a published verdict has had too many minor edits in a row. */
bool store_act_has_room_for_minor(struct store_act *act,
                                  struct assay_id verdict);

/* An edit that leaves the claim's parts alone, such as one that is applied
 * again. planned is a reserved draft whose place it takes, which makes it
 * reserved too; or NULL. */
void store_act_edit_replacing(struct store_act *act,
                              const struct store_edit *edit,
                              const struct assay_id *planned);

#endif
