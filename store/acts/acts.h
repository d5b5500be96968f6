/* SPDX-License-Identifier: Apache-2.0 */
/*
 * acts.h - what members do with checks: enter, judge, edit, approve, publish,
 * link, withdraw and take down. docs/engineers/library.md has an example.
 *
 * These planners are the only rules for writing. Commands, manifests, imports,
 * the desk app and other programs call them, so an act has one result.
 *
 * A planner turns a request into records, or into a reason why not. It puts
 * each record into the caller's batch at once, because later records name the
 * ids of earlier ones, and what a publication takes along is read from the
 * ledger as the batch leaves it. With a key, the records are signed. Without
 * one, the batch can never be committed and the records are a plan: a command
 * finds a refusal this way before it asks for a passphrase, and a node hands
 * the plan to the browser, which checks it and signs it anew.
 *
 * Every record is marked on its way in: it is a draft if its team holds such
 * records, if it names a draft, or if its author may not publish what it would
 * change. By default a team holds only unfinished work: its claims and sources
 * wait, and a verdict, an edit or an objection publishes what it needs.
 *
 * An act keeps its first failure, and later calls do nothing. So call any
 * number of planners, and look at the result of store_act_end. That is
 * ASSAY_E_REFUSED with a reason, ASSAY_E_NOT_FOUND for an id that is not held,
 * or an error of store_author_write.
 *
 * A request must not borrow from the batch's view, since writing moves that.
 */
#ifndef ASSAY_STORE_ACTS_ACTS_H
#define ASSAY_STORE_ACTS_ACTS_H

#include "../keys/secret.h"
#include "../refusal.h"
#include "../write/draft.h"
#include "choosing.h"
#include "protocol/authority.h"
#include "protocol/kinds/check_fields.h"

#ifdef __cplusplus
extern "C" {
#endif

struct store_ids {
    const struct assay_id *items;
    size_t count;
};

/* What a person should be told although the act went through. */
enum store_hint {
    STORE_HINT_NOTE_LEFT_OUT = 1,    /* Readers never saw what it corrects. */
    STORE_HINT_VERDICT_STRANDED = 2, /* A draft stays on the old wording. */
    STORE_HINT_RATING_LOST = 4,      /* The new text has no rating yet. */
    STORE_HINT_OTHER_WORDING = 8,    /* The claim has a newer wording. */
    STORE_HINT_SOURCE_DROPPED = 16,  /* A withdrawn one is not cited again. */
    STORE_HINT_NO_CAUSE = 32,        /* Readers are not told why it changed. */
    STORE_HINT_VERDICT_STAYS = 64,   /* The team has another current one. */
    STORE_HINT_JOINED_STAYS = 128,   /* The same, on a joined claim. */
    STORE_HINT_NO_SIGNOFF = 256,     /* Only an editor's approval counts. */
    STORE_HINT_MORE_REVIEWS = 512,   /* Other editors' reviews go on. */
    STORE_HINT_DOWN_ALREADY = 1024,
    STORE_HINT_CANCELLED = 4096,      /* The act has ended a schedule, */
    STORE_HINT_MOVED = 8192,          /* or made another in its place, */
    STORE_HINT_NOT_CANCELLED = 16384, /* or stopped one that it can't cancel. */
    STORE_HINT_DRAFT_LEFT = 32768     /* The edit is not laid over a draft. */
};

struct store_outcome {
    /* The record that the last planner was asked for. With is_repeat, the
     * member had said the same before, and this is that record. */
    struct assay_id id;
    bool is_repeat;
    struct assay_id schedule; /* With at_s, after store_act_end. */
    bool has_subject;         /* What is published or withdrawn: */
    struct assay_id subject;
    size_t draft_count;
    size_t released_count;
    uint64_t first_release_lsn; /* Of the record with which that count began. */
    bool has_public;            /* Some record is public at once, */
    bool has_public_check;      /* even a part of a check, */
    bool has_public_removal;    /* or a retraction or takedown. */

    unsigned hints;                /* Bits of enum store_hint. */
    struct assay_id newer_wording; /* Of STORE_HINT_OTHER_WORDING. */
    struct assay_id staying;       /* Of the two hints that end in _STAYS. */
    size_t replaced_count;         /* Verdicts that the request didn't name, */
    struct assay_id replaced;      /* and the first of them. */

    enum store_refusal refusal;
    struct assay_id culprit; /* The record at fault, or zeros. */
    uint64_t culprit_kind;
    const char *field; /* The field at fault, or NULL; static. */
    char words[256];   /* The words at fault, or empty. */
    size_t signoffs_lacking;
    uint64_t scheduled_s;
    struct assay_fault fault; /* Of a malformed body. */

    struct assay_id ended; /* The schedule of the hints about one, */
    uint64_t ended_s;      /* and its hour. */
    struct assay_id left;  /* Of STORE_HINT_DRAFT_LEFT, */
    uint64_t left_kind;    /* which is a verdict or a claim. */
};

/* What one member does in one batch. */
struct store_act {
    /* The caller may set these once the act has begun. */
    bool publishes;    /* What is signed goes out at once. */
    uint64_t at_s;     /* A verdict, wording or edit does at this Unix time. */
    bool makes_drafts; /* At first, whether the team's verdicts wait, too. */
    struct store_choosing choosing;

    struct store_outcome outcome;

    /* The rest is the planners'. */
    enum assay_err err;
    struct store_batch *batch;
    struct store_view *view; /* The batch's, unless the act only reads. */
    uint64_t view_lsn;
    struct assay_authority by;
    const uint8_t *secret;
    uint64_t now_s;
    uint64_t schedule_lsn; /* The records from here on wait for at_s. */
    struct assay_bytes edit_reason; /* For withdrawing an edited source. */
    bool holds_unfinished; /* New claims, sources and saved pages wait. */
    bool will_publish;     /* The caller publishes later in this batch. */
    /* It reads a check for an import, which neither brings back a retracted
     * version nor leaves a draft behind. */
    bool reads_for_import;
    uint64_t begin_lsn; /* The act's records come after it. */
};

/* Begins an act in a batch of its own, under the grant that a key has in a
 * team. The key is borrowed. ASSAY_E_AUTH if it may not sign for the team, and
 * the errors of beginning a write. After a failure there is no act to end. */
ASSAY_MUST_CHECK
enum assay_err store_act_begin_as(struct store_act *act,
                                  struct store_ledger *ledger,
                                  const struct store_secret *key,
                                  const struct assay_id *team, uint64_t now_s);

/* Commits the batch, or aborts it after a failure and without a secret. With
 * at_s, the last approval and the publication go into a schedule. The new
 * version of a scheduled draft keeps its hour, if the member may publish it.
 * Any other schedule that the act has made stale is cancelled. */
ASSAY_MUST_CHECK
enum assay_err store_act_end(struct store_act *act);

void store_act_claim(struct store_act *act, const struct assay_claim *claim);

void store_act_source(struct store_act *act, const struct assay_id *claim,
                      const struct assay_source *source);

/* What a verdict rests on. */
struct store_evidence {
    struct store_ids cites;
    const struct assay_id *basis; /* Another desk's verdict; or NULL. */
};

struct store_judgement {
    struct assay_id claim;
    /* While the rating stays, an absent label, lang, review_url or published
     * is that of the published verdict; an update takes no date. An empty
     * text stands for none. */
    struct assay_verdict verdict;
    struct store_evidence evidence;
    /* NULL: all the team's verdicts and drafts, on any wording. */
    const struct store_ids *supersedes;
    /* It repeats what was decided earlier, as an import does. It then takes
     * nothing from other verdicts, and is not compared with them. */
    bool is_history;
};

/* Its choice is STORE_KEEP_HEADLINE. */
void store_act_judge(struct store_act *act,
                     const struct store_judgement *judgement);

/* Signs the team's verdict on an earlier wording again for this one. */
void store_act_keep_verdict(struct store_act *act,
                            const struct assay_id *claim);

/* Gives a claim a new wording, and leaves its verdict on the old one. The note
 * tells readers what was wrong. store_act_edit keeps the rating. Its choice
 * is STORE_KEEP_SPEAKER. */
void store_act_reword(struct store_act *act, const struct assay_id *claim,
                      const struct assay_claim *wording,
                      struct assay_bytes note);

/* Puts a claim in the place of another desk's. It waits for its verdict. */
void store_act_carry_on(struct store_act *act, const struct assay_id *theirs,
                        const struct assay_claim *claim);

/* Enters a part of a claim, with that claim's speaker, date and topics. If the
 * claim has such a part, the outcome is a repeat. */
void store_act_split(struct store_act *act, const struct assay_id *whole,
                     struct assay_bytes text);

/* A version of a source, and what it should be. */
struct store_source_edit {
    struct assay_id from;
    struct assay_source source;
};

/* Signs a source's next version. That of a published source is a draft, and
 * withdraws the old one when it goes out. */
void store_act_edit_source(struct store_act *act,
                           const struct store_source_edit *edit);

enum store_edit_cause {
    /* For a draft; or as the waiting edit says; or minor, if only topics change
     * and places are added. */
    STORE_EDIT_UNSTATED,
    STORE_EDIT_MINOR,
    STORE_EDIT_UPDATE,
    STORE_EDIT_CORRECTION
};

/* Two versions of a text. lang may be none. */
struct store_edited_text {
    struct assay_bytes now;
    struct assay_bytes then;
    struct assay_bytes lang;
};

/* Whether they differ in a denial, or in a number that is written in words. */
typedef bool (*store_sense_fn)(const struct store_edited_text *text);

/* A change to a check. It names the versions that the member began from, and
 * says what they should be; NULL leaves a part alone. Only the fields that
 * differ are laid over the newest version. */
struct store_edit {
    struct assay_id claim;
    const struct assay_claim *wording;
    const struct assay_id *from_verdict; /* NULL: the newest. */
    const struct assay_verdict *verdict; /* Its change is not read. */
    const struct store_evidence *evidence;
    const struct store_source_edit *sources;
    size_t source_count;
    enum store_edit_cause cause;
    struct assay_bytes note; /* For readers of an update or correction. */
    bool resends;  /* A verdict that waits is signed again, even unchanged. */
    bool restores; /* A retracted from_verdict comes back, with the changes. */
    /* Such a change is not minor. With NULL, only digits are compared. */
    store_sense_fn changes_sense;
};

/* Signs all that follows from an edit, so that it goes out in one publication.
 * The outcome's id is the new verdict, or else the new wording or source. Its
 * choices are STORE_KEEP_HEADLINE and STORE_KEEP_SPEAKER. */
void store_act_edit(struct store_act *act, const struct store_edit *edit);

/* Approves a colleague's verdict. The last sign-off publishes it. With a claim,
 * does so for all that waits on it and its parts, and publishes the claim. */
void store_act_approve(struct store_act *act, const struct assay_id *id,
                       struct assay_bytes note);

/* Publishes a draft and what goes with it: for a verdict, the sources that it
 * cites. A claim stands for its verdict. With at_s, this takes the place of an
 * earlier schedule of the check. */
void store_act_publish(struct store_act *act, const struct assay_id *id);

/* Lets out late records (docs/engineers/records.md, 15.5). */
void store_act_let_out(struct store_act *act, struct store_ids late);

/* Links two claims; with ASSAY_REL_RESTS_ON, two sources. */
void store_act_link(struct store_act *act, const struct assay_id *from,
                    enum assay_relation relation, const struct assay_id *to,
                    struct assay_bytes note);

void store_act_challenge(struct store_act *act, const struct assay_id *id,
                         struct assay_bytes reason, struct store_ids cites);

/* Passes a record on. For a challenge, the note is the desk's answer. */
void store_act_carry(struct store_act *act, const struct assay_id *id,
                     struct assay_bytes note);

/* Marks a published verdict as under review, and ends that. */
void store_act_review(struct store_act *act, const struct assay_id *verdict,
                      struct assay_bytes reason);
void store_act_end_review(struct store_act *act, const struct assay_id *verdict,
                          struct assay_bytes reason);

enum store_withdrawn {
    STORE_WITH_COPIES, /* Of a saved page; and verdicts that would revive. */
    STORE_WITH_PARTS,  /* All that belongs to it, as far as the member may. */
    STORE_ALONE, /* But with the versions before a minor or a source's edit. */
    /* A verdict with all published versions of its check, even if it doesn't
     * count. A draft goes alone. */
    STORE_WITH_VERSIONS
};

struct store_eraser;

struct store_withdrawal {
    struct assay_id id;
    struct assay_bytes reason;
    enum store_withdrawn reach;
    struct store_ids along;            /* Further records. */
    const struct store_eraser *eraser; /* Only Assay's programs have one. */
};

/* With any reach, no earlier rating or wording comes back unless the member
 * keeps it (STORE_KEEP_VERSION). A claim that goes with all that belongs to it
 * needs an answer about its published parts. A waiting edit is discarded whole,
 * with its wording and its sources. */
void store_act_withdraw(struct store_act *act,
                        const struct store_withdrawal *withdrawal);

/* Keeps a published check or record from readers, and shows it again. A claim
 * takes along the team's parts of it that belong to no other whole, and holds
 * back those that are drafts (STORE_KEEP_PART). A verdict takes its earlier
 * versions with the same reasons. */
void store_act_take_down(struct store_act *act, const struct assay_id *id);
void store_act_show_again(struct store_act *act, const struct assay_id *id);

/* The same takedown, but these parts stay. keep may be NULL. */
void store_act_take_down_keeping(struct store_act *act,
                                 const struct assay_id *id,
                                 const struct store_ids *keep);

#ifdef __cplusplus
}
#endif

#endif
