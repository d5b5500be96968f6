/* SPDX-License-Identifier: Apache-2.0 */
#include "refusal.h"

static const struct {
    const char *code;
    const char *sentence;
} refusals[] = {
    [STORE_REFUSAL_WRONG_KIND] = {"invalid",
                                  "This kind of record is not meant here."},
    [STORE_REFUSAL_TOO_MANY] = {"too-long",
                                "A record can't refer to so many others."},
    [STORE_REFUSAL_TOO_LONG] = {"too-long", "The texts are too long together."},
    [STORE_REFUSAL_RECORD_MISSING] =
        {"incomplete", "A part of the check hasn't arrived here."},
    [STORE_REFUSAL_TEXT_MISSING] = {"incomplete",
                                    "A text of the check hasn't arrived here."},
    [STORE_REFUSAL_AUTHOR_UNKNOWN] =
        {"incomplete", "Some of the author's records haven't arrived."},
    [STORE_REFUSAL_OTHER_DESK] = {"forbidden", "This belongs to another desk."},
    [STORE_REFUSAL_OWN_DESK] = {"invalid", "This is your desk's own claim."},
    [STORE_REFUSAL_OWN_VERDICT] =
        {"forbidden", "Another member has to approve your verdict."},
    [STORE_REFUSAL_NEEDS_EDITOR] = {"forbidden",
                                    "Only an editor of its desk can do this."},
    [STORE_REFUSAL_NOT_THE_AUTHOR] =
        {"forbidden", "Only its author or an editor can withdraw this."},
    [STORE_REFUSAL_MAY_NOT_PUBLISH] = {"forbidden",
                                       "You can't publish. Ask an editor."},
    [STORE_REFUSAL_REMOVES_PUBLIC] =
        {"forbidden", "Only an editor can take back what is published."},
    [STORE_REFUSAL_DROPPED] = {"dropped",
                               "This was withdrawn, erased or replaced."},
    [STORE_REFUSAL_REWORDED] = {"dropped", "This wording was replaced."},
    [STORE_REFUSAL_SUPERSEDED] = {"dropped",
                                  "A newer verdict has replaced this one."},
    [STORE_REFUSAL_COVERED] = {"dropped",
                               "The verdict is erased, hidden or taken down."},
    [STORE_REFUSAL_ALREADY_PUBLIC] = {"already", "This is public already."},
    [STORE_REFUSAL_ALREADY_WITHDRAWN] = {"already",
                                         "This was withdrawn already."},
    [STORE_REFUSAL_NOT_PUBLISHED] = {"invalid", "This is not published."},
    [STORE_REFUSAL_NOT_UNDER_REVIEW] = {"already",
                                        "This verdict is not under review."},
    [STORE_REFUSAL_NOT_TAKEN_DOWN] = {"already",
                                      "Your desk has not taken this down."},
    [STORE_REFUSAL_NOTHING_LATE] = {"already", "No late record waits."},
    [STORE_REFUSAL_NOTHING_WAITS] = {"already",
                                     "No verdict of this claim waits for you."},
    [STORE_REFUSAL_UNDER_REVIEW] = {"under-review", "End the review first."},
    [STORE_REFUSAL_FINAL] = {"invalid",
                             "This kind of record can't be withdrawn."},
    [STORE_REFUSAL_UNDOES_PUBLISHING] = {"invalid",
                                         "Publishing can't be undone."},
    [STORE_REFUSAL_STAYS_INSIDE] = {"forbidden",
                                    "This record stays in the desk."},
    [STORE_REFUSAL_ON_A_DRAFT] = {"invalid",
                                  "Publish the claim or source first."},
    [STORE_REFUSAL_NEEDS_SIGNOFF] = {"needs-signoff",
                                     "The verdict needs another approval."},
    [STORE_REFUSAL_REPLACES_PUBLIC] =
        {"needs-publish", "Publish the correction, or set an hour."},
    [STORE_REFUSAL_SCHEDULED] = {"scheduled", "Cancel the set hour first."},
    [STORE_REFUSAL_PAST] = {"past", "This hour is over. Choose a later one."},
    [STORE_REFUSAL_NOT_FOR_LATER] = {"not-for-later",
                                     "This can only be published at once."},
    [STORE_REFUSAL_SELF_LINK] = {"invalid",
                                 "A record can't be linked to itself."},
    [STORE_REFUSAL_FUTURE_DATE] = {"invalid",
                                   "The date of publication is in the future."},
    [STORE_REFUSAL_NOTHING_TO_CORRECT] =
        {"invalid", "There is no earlier verdict to correct."},
    [STORE_REFUSAL_OTHER_CLAIM] =
        {"invalid", "The earlier verdict is about another claim."},
    [STORE_REFUSAL_BASIS_IS_OWN] =
        {"invalid", "A verdict can rest only on another desk's."},
    [STORE_REFUSAL_BASIS_HAS_CHANGED] =
        {"dropped",
         "The verdict that this one rests on was replaced or withdrawn."},
    [STORE_REFUSAL_BASIS_IS_DOWN] = {"forbidden",
                                     "The check that this verdict rests on was "
                                     "taken down. Write your own."},
    [STORE_REFUSAL_UNCHANGED] = {"unchanged", "Nothing was changed."},
    [STORE_REFUSAL_NO_VERDICT] =
        {"invalid", "Your desk has no verdict here to begin from."},
    [STORE_REFUSAL_SEVERAL_VERDICTS] = {"invalid",
                                        "Your desk has several verdicts here."},
    [STORE_REFUSAL_CONFLICT] =
        {"conflict", "A colleague has changed the same field meanwhile."},
    [STORE_REFUSAL_NEEDS_CAUSE] =
        {"needs-cause",
         "Say whether this is a minor edit, an update or a correction."},
    [STORE_REFUSAL_OTHER_CHECK] = {"invalid",
                                   "This source belongs to another check."},
    [STORE_REFUSAL_COLLEAGUES_DRAFT] =
        {"changed",
         "A colleague's edit waits, and would go out with this one."},
    [STORE_REFUSAL_EDITS_REMOVED] =
        {"edits-removed",
         "This edit would bring back what was withdrawn or taken down."},
    [STORE_REFUSAL_REPLACES_SEVERAL] =
        {"several",
         "This replaces several published verdicts, so it is not minor."},
    [STORE_REFUSAL_NOT_MINOR] =
        {"not-minor",
         "A changed rating, speaker, number or denial is never a minor edit."},
    [STORE_REFUSAL_TOO_MANY_MINOR_EDITS] =
        {"too-many-minor-edits",
         "This check can't have a further minor edit before its next update."},
    [STORE_REFUSAL_TOO_MANY_WORDINGS] =
        {"too-many-wordings", "This claim has too many wordings already."},
    [STORE_REFUSAL_DISCARDED_DRAFT] =
        {"changed", "A part of a discarded edit would go out with this one."},
    [STORE_REFUSAL_DROPS_NOTE] =
        {"changed", "A correction or update waits, and would lose its note."},
    [STORE_REFUSAL_RATED_LATER] =
        {"dropped", "Readers get the verdict on a newer wording. Edit that."},
    [STORE_REFUSAL_OVERTAKEN] =
        {"changed", "The check was corrected, retracted or blacked out after "
                    "this draft began. Apply it again, or discard it."},
    [STORE_REFUSAL_NOT_OVERTAKEN] =
        {"changed", "This is no edit that waits to be applied again."},
    [STORE_REFUSAL_NOT_FALLEN] =
        {"changed",
         "This is no invalid work, or it has been signed again already."},
    [STORE_REFUSAL_FALLEN_IS_STALE] =
        {"changed",
         "The check has changed since this was written. Make the change anew "
         "if it is still right, and dismiss the row in the inbox."},
    [STORE_REFUSAL_FALLEN_IS_REMOVED] =
        {"dropped",
         "The check, or a part of it, was taken down, hidden, withdrawn or "
         "blacked out, so this work may have removed words. Enter what is "
         "still right anew, and dismiss the row in the inbox."},
    [STORE_REFUSAL_FALLEN_HAS_RIVAL] =
        {"changed",
         "The check has a second verdict, which was written without seeing "
         "this one. Retract the one that is wrong, and then sign the check "
         "again."},
    [STORE_REFUSAL_FALLEN_BY_HAND] =
        {"invalid", "Such a record can't be signed again. Repeat the step that "
                    "made it, and dismiss the row in the inbox."},
    [STORE_REFUSAL_CLAIM_REMOVED] =
        {"dropped", "The claim was withdrawn after this was written."},
    [STORE_REFUSAL_RESERVED_DRAFT] =
        {"scheduled", "A draft that was scheduled would go out with this."},
    [STORE_REFUSAL_OTHER_WORDING_WAITS] =
        {"changed", "Another wording of the claim waits. Publish, apply or "
                    "discard that first."},
    [STORE_REFUSAL_BLACKED_OUT] =
        {"edits-removed", "This draft may bring back words that were blacked "
                          "out. Make its changes by hand."},
    [STORE_REFUSAL_BARRED_WORDS] =
        {"barred", "This has words or a picture that the desk has blacked out. "
                   "Only an editor can publish them again."},
    [STORE_REFUSAL_SENDER] =
        {"sender", "A link in this may identify the person who shared "
                   "it. Leave it out, or black it out."},
    [STORE_REFUSAL_NO_PAGE_NOTICE] = {"already",
                                      "No desk that you count has a notice "
                                      "about this page which your desk lacks."},
    [STORE_REFUSAL_NO_MEMBER] = {"already", "This key is not a member."},
    [STORE_REFUSAL_IS_ROOT] = {"invalid", "This is the team's root key."},
    [STORE_REFUSAL_NEEDS_LAST] = {"invalid", "Name the last good record."},
    [STORE_REFUSAL_NOT_THEIR_RECORD] =
        {"invalid",
         "A last good record was not signed under a grant that ends."},
    [STORE_REFUSAL_TOO_MANY_SCHEDULES] =
        {"too-long",
         "This key has more schedules than can be kept. Cancel some first."},
    [STORE_REFUSAL_UNREACHED] =
        {"unreached", "Let the desk's other nodes sync, and then try again."},
    [STORE_REFUSAL_SAME_WORD] = {"same-word",
                                 "Two ratings can't have the same word."},
    [STORE_REFUSAL_UNDECIDED] = {"undecided", "Choose what stays."},
    [STORE_REFUSAL_NO_WAY_BACK] =
        {"invalid", "There is no earlier version that readers would get."},
    [STORE_REFUSAL_WHOLE_IS_DOWN] =
        {"whole-is-down", "This is a part of a claim that is taken down."},
    [STORE_REFUSAL_SERVER_AWAY] =
        {"server-away",
         "The desk's server has to publish this, and can't be reached."},
    [STORE_REFUSAL_PART_WAITS] =
        {"part-waits", "The corrected speaker of a part still waits. Approve, "
                       "publish or discard that correction first."},
};

const char *store_refusal_code(enum store_refusal refusal)
{
    return refusals[refusal].code;
}

const char *store_refusal_sentence(enum store_refusal refusal)
{
    return refusals[refusal].sentence;
}
