/* SPDX-License-Identifier: Apache-2.0 */
#include "refusals.h"

#include "../report.h"
#include "formats/text/display.h"
#include "hints.h"
#include "protocol/buffer.h"

#include <stdio.h>
#include <string.h>

_Static_assert(ASSAY_LIST_MAX == 64 && ASSAY_RECORD_MAX == 32768,
               "the sentences state these limits");

/* The first row that fits is used. A row may be only for a command, or for the
 * kind of the record at fault. */
static const struct row {
    enum store_refusal refusal;
    enum cli_exit code;
    const char *only_for;
    const char *sentence;
} rows[] = {
    {STORE_REFUSAL_WRONG_KIND, CLI_USAGE, "challenge",
     "{id} is a {kind}. Only verdicts, sources and claims can be challenged."},
    {STORE_REFUSAL_WRONG_KIND, CLI_REFUSED, "takedown",
     "records of the kind \"{kind}\" cannot be taken down. Name a claim, or a "
     "part of its check."},
    {STORE_REFUSAL_WRONG_KIND, CLI_USAGE, NULL,
     "{id} is a {kind}, which is not meant here."},
    {STORE_REFUSAL_TOO_MANY, CLI_REFUSED, "retract",
     "too many records belong to this one. Nothing was changed. Begin with its "
     "verdicts, one at a time."},
    {STORE_REFUSAL_TOO_MANY, CLI_REFUSED, NULL,
     "a record can refer to at most 64 others, and a draft to 63. If it is a "
     "verdict, cite fewer sources, with: assay verdict add"},
    {STORE_REFUSAL_SENDER, CLI_REFUSED, NULL,
     "nothing was saved. A link in the {kind} may identify the person who "
     "shared it, by: {words}\nLeave that out. If it is in a draft, run: "
     "assay blackout CLAIM --words TEXT"},
    {STORE_REFUSAL_TOO_LONG, CLI_REFUSED, NULL,
     "all texts of a record together can have at most 32768 bytes"},
    {STORE_REFUSAL_RECORD_MISSING, CLI_REFUSED, NULL,
     "{id} refers to a record that hasn't reached this ledger. To fetch it: "
     "assay sync"},
    {STORE_REFUSAL_TEXT_MISSING, CLI_REFUSED, NULL,
     "{id} is not published, and its text hasn't reached this ledger. If this "
     "ledger isn't a desk node yet, run \"assay desk add\". Then: assay sync"},
    {STORE_REFUSAL_AUTHOR_UNKNOWN, CLI_REFUSED, NULL,
     "the author of this record is unknown, because this ledger lacks some of "
     "the team's records. To fetch them: assay sync"},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, "correct",
     "only the team that entered a claim can correct it. Add your own wording "
     "with \"assay claim add\", then: assay link NEW replaces {id}"},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, "verdict",
     "--supersedes: that verdict belongs to another team. To object to it, use "
     "assay challenge."},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, "endorse",
     "that verdict belongs to another team. You can approve only verdicts of "
     "your own team."},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, "again",
     "{id} belongs to another team, which alone can apply it."},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, "edit",
     "{id} belongs to another team, which alone can edit it. To object to it: "
     "assay challenge {id}"},
    {STORE_REFUSAL_OTHER_DESK, CLI_REFUSED, NULL,
     "{id} belongs to another team, which alone can publish it."},
    {STORE_REFUSAL_OWN_VERDICT, CLI_REFUSED, NULL,
     "that verdict is your own. Another member has to approve it."},
    {STORE_REFUSAL_NEEDS_EDITOR, CLI_REFUSED, "review",
     "only an editor of the verdict's team can begin or end a review. To "
     "object to the verdict: assay challenge {id}"},
    {STORE_REFUSAL_NEEDS_EDITOR, CLI_REFUSED, "takedown",
     "only an editor can take a record down or show it again. Ask an editor of "
     "your desk."},
    {STORE_REFUSAL_NOT_THE_AUTHOR, CLI_REFUSED, "retract",
     "only its author or an editor of the same team can withdraw this record."},
    {STORE_REFUSAL_NOT_THE_AUTHOR, CLI_REFUSED, NULL,
     "this replaces {id}, which only its author or an editor can do. Ask an "
     "editor."},
    {STORE_REFUSAL_MAY_NOT_PUBLISH, CLI_REFUSED, NULL,
     "your work needs a sign-off, so you can't publish. Ask an editor."},
    {STORE_REFUSAL_REMOVES_PUBLIC, CLI_REFUSED, NULL,
     "this would take back what is published, and your work needs a sign-off. "
     "Nothing was saved. Ask an editor."},
    {STORE_REFUSAL_DROPPED, CLI_REFUSED, "review",
     "that verdict was withdrawn, so it cannot be under review. Nothing was "
     "saved."},
    {STORE_REFUSAL_DROPPED, CLI_REFUSED, "correct",
     "{id} was withdrawn, and a retraction can't be undone. To check the claim "
     "again: assay claim add"},
    {STORE_REFUSAL_DROPPED, CLI_REFUSED, "edit",
     "{id} was withdrawn or erased, so it can't be edited. Write a new one "
     "instead. See: assay help {kind} add"},
    {STORE_REFUSAL_DROPPED, CLI_REFUSED, NULL,
     "{id} was withdrawn, erased or replaced, so it can't be published. See: "
     "assay list waiting"},
    {STORE_REFUSAL_REWORDED, CLI_REFUSED, "correct",
     "that claim was already replaced by {id}. Correct that one instead."},
    {STORE_REFUSAL_REWORDED, CLI_REFUSED, "edit",
     "that wording was replaced by {id}, and your team has set two of the "
     "wordings apart. Edit the new one without --from, or retract that link."},
    {STORE_REFUSAL_REWORDED, CLI_REFUSED, NULL,
     "{id} was reworded, and its old words stay in the desk. A verdict has to "
     "be on the new wording. See: assay list waiting"},
    {STORE_REFUSAL_SUPERSEDED, CLI_REFUSED, NULL,
     "that verdict was already replaced by a newer one, so it cannot be under "
     "review. Nothing was saved."},
    {STORE_REFUSAL_COVERED, CLI_REFUSED, "edit",
     "{id} is erased, hidden or taken down, and an edit would bring its words "
     "back. Write a new one instead."},
    {STORE_REFUSAL_COVERED, CLI_REFUSED, NULL,
     "the earlier verdict is erased, hidden or taken down. Write a new one "
     "with --rating."},
    {STORE_REFUSAL_ALREADY_PUBLIC, CLI_NO, NULL,
     "{id} is public already. Nothing was saved."},
    {STORE_REFUSAL_ALREADY_WITHDRAWN, CLI_NO, NULL,
     "{id} was already withdrawn, by {by}. Nothing was saved."},
    {STORE_REFUSAL_NOT_PUBLISHED, CLI_REFUSED, "takedown",
     "{id} is a draft, so nothing was taken down. If it is scheduled, it will "
     "still be published. To discard it and cancel the scheduled publication: "
     "assay retract {id} --all"},
    {STORE_REFUSAL_NOT_PUBLISHED, CLI_REFUSED, NULL,
     "that verdict is not published yet, so it cannot be under review. Nothing "
     "was saved."},
    {STORE_REFUSAL_NOT_UNDER_REVIEW, CLI_NO, NULL,
     "that verdict is not under review. Nothing was saved."},
    {STORE_REFUSAL_NOT_TAKEN_DOWN, CLI_NO, NULL,
     "your desk has no takedown of {id}. Nothing was saved."},
    {STORE_REFUSAL_NOTHING_LATE, CLI_NO, NULL,
     "no late record of this check waits for an editor. Nothing was saved. "
     "See: assay room list"},
    {STORE_REFUSAL_NOTHING_WAITS, CLI_NO, NULL,
     "no verdict on {id} or its parts waits for you. Nothing was saved. See: "
     "assay list waiting"},
    {STORE_REFUSAL_UNDER_REVIEW, CLI_REFUSED, "verdict",
     "the earlier verdict is under review. End that with assay verdict review "
     "--end, or write a new one with --rating."},
    {STORE_REFUSAL_UNDER_REVIEW, CLI_REFUSED, NULL,
     "{id} repeats a verdict that is now under review. End that with assay "
     "verdict review --end, or write a new verdict."},
    {STORE_REFUSAL_NO_WAY_BACK, CLI_REFUSED, NULL,
     "there is no version to go back to: the earlier ones are for other words, "
     "for another speaker than the claim's parts, or readers don't get them. "
     "Leave --go-back out."},
    {STORE_REFUSAL_WHOLE_IS_DOWN, CLI_REFUSED, "link",
     "{id} is taken down, and readers get the claim that would be its part. "
     "Take that down first, or show the whole again."},
    {STORE_REFUSAL_WHOLE_IS_DOWN, CLI_REFUSED, NULL,
     "this is a part of {id}, which is taken down. Nothing was saved. An "
     "editor can show that again, or keep the part: assay takedown {id} --keep "
     "PART"},
    {STORE_REFUSAL_FINAL, CLI_REFUSED, NULL,
     "records of the kind \"{kind}\" cannot be withdrawn."},
    {STORE_REFUSAL_UNDOES_PUBLISHING, CLI_REFUSED, NULL,
     "publishing can't be undone. Withdraw the claim or the verdict instead."},
    {STORE_REFUSAL_STAYS_INSIDE, CLI_REFUSED, "member",
     "{id} is a membership. Members choose a public name themselves: assay "
     "name set NAME"},
    {STORE_REFUSAL_STAYS_INSIDE, CLI_REFUSED, "schedule",
     "{id} is a scheduled publication. To publish its check earlier, cancel it "
     "first: assay retract {id}"},
    {STORE_REFUSAL_STAYS_INSIDE, CLI_REFUSED, NULL,
     "{id} is a note for colleagues, which stays in the desk. See: assay list "
     "waiting"},
    {STORE_REFUSAL_ON_A_DRAFT, CLI_REFUSED, "verdict",
     "the verdict cites or shows {id}, which would stay a draft. Have it "
     "published first. If it is your team's, add: --cite {id}"},
    {STORE_REFUSAL_ON_A_DRAFT, CLI_REFUSED, NULL,
     "{id} has to be published first. See: assay list waiting"},
    {STORE_REFUSAL_NEEDS_SIGNOFF, CLI_REFUSED, NULL,
     "the verdict needs {signoffs}, so nothing was saved. The last sign-off "
     "publishes or schedules it. See: assay help endorse"},
    {STORE_REFUSAL_REPLACES_PUBLIC, CLI_REFUSED, NULL,
     "this verdict needs no sign-off, so it would replace the published one at "
     "once. Nothing was saved. Add --publish to replace it now, or --at TIME "
     "to replace it later."},
    {STORE_REFUSAL_SCHEDULED, CLI_REFUSED, NULL,
     "this check was scheduled for {time}. Cancel that first, or give another "
     "hour with --at TIME. To cancel: assay retract {id}"},
    {STORE_REFUSAL_RESERVED_DRAFT, CLI_REFUSED, "correct",
     "an edit of this check waits with another wording, which would go out "
     "with yours. To change only the published one, use: assay edit {id}"},
    {STORE_REFUSAL_RESERVED_DRAFT, CLI_REFUSED, NULL,
     "this edit would also publish {id}, which was scheduled for later. To "
     "publish both then, give --at TIME in place of --publish."},
    {STORE_REFUSAL_CLAIM_REMOVED, CLI_REFUSED, NULL,
     "your desk has withdrawn the claim of {id}, so nothing was saved. To "
     "discard the draft: assay retract {id}"},
    {STORE_REFUSAL_OTHER_WORDING_WAITS, CLI_REFUSED, NULL,
     "another wording of this claim waits, so nothing was saved. Make your "
     "change there, or first discard it: assay retract {id}"},
    {STORE_REFUSAL_PART_WAITS, CLI_REFUSED, NULL,
     "the corrected speaker of the part {id} still waits, so nothing was "
     "saved. Approve, publish or discard that correction first. See: assay "
     "list waiting"},
    {STORE_REFUSAL_BLACKED_OUT, CLI_REFUSED, NULL,
     "{id} may bring back words that were blacked out. First have an editor "
     "black them out in the drafts, too, with assay blackout. Or make the "
     "change with assay edit, and discard it: assay retract {id}"},
    {STORE_REFUSAL_NOT_FOR_LATER, CLI_REFUSED, "source",
     "a schedule can't replace the published source {id}. Cancel the schedule "
     "if there is one, and publish the edit without --at when it is due."},
    {STORE_REFUSAL_NOT_FOR_LATER, CLI_REFUSED, NULL,
     "the check has too many records or parts for --at. Publish it without "
     "--at when it is due."},
    {STORE_REFUSAL_SERVER_AWAY, CLI_ENVIRONMENT, NULL,
     "nothing was saved, because the desk's server has to publish this and "
     "can't be reached. See: assay desk list"},
    {STORE_REFUSAL_SELF_LINK, CLI_REFUSED, NULL,
     "a {kind} cannot be linked to itself."},
    {STORE_REFUSAL_FUTURE_DATE, CLI_USAGE, NULL,
     "the date of --published is in the future. To publish later, use --at."},
    {STORE_REFUSAL_NOTHING_TO_CORRECT, CLI_USAGE, NULL,
     "--correction and --update need an earlier verdict to replace, and this "
     "verdict replaces none. Leave out that option, or --beside."},
    {STORE_REFUSAL_OTHER_CLAIM, CLI_REFUSED, "edit",
     "--from: that verdict is not your team's on this claim. Name one that is, "
     "or leave out --from."},
    {STORE_REFUSAL_OTHER_CLAIM, CLI_REFUSED, NULL,
     "--supersedes: that verdict is about another claim."},
    {STORE_REFUSAL_BASIS_IS_OWN, CLI_REFUSED, NULL,
     "--rests-on: that verdict is your own team's. Name another team's "
     "verdict."},
    {STORE_REFUSAL_BASIS_HAS_CHANGED, CLI_REFUSED, NULL,
     "--rests-on: that verdict was replaced or withdrawn. Name a current "
     "verdict."},
    {STORE_REFUSAL_BASIS_IS_DOWN, CLI_REFUSED, NULL,
     "--rests-on: that verdict was taken down. Leave out --rests-on, and give "
     "your own reasons."},
    {STORE_REFUSAL_UNCHANGED, CLI_USAGE, "correct",
     "the claim would stay the same, so nothing was saved. Give what is new, "
     "such as --text, --speaker or --url."},
    {STORE_REFUSAL_UNCHANGED, CLI_USAGE, NULL,
     "the check would stay the same, so nothing was saved. See: assay help "
     "edit"},
    {STORE_REFUSAL_NO_VERDICT, CLI_USAGE, "edit",
     "your team has no verdict on this claim to edit. To give one: assay "
     "verdict "
     "add {id}"},
    {STORE_REFUSAL_NO_VERDICT, CLI_USAGE, NULL,
     "--rating RATING is required. See: assay help verdict add"},
    {STORE_REFUSAL_SEVERAL_VERDICTS, CLI_USAGE, "verdict",
     "your team has several verdicts or drafts on earlier wordings. Give the "
     "verdict that should apply now, with --rating."},
    {STORE_REFUSAL_SEVERAL_VERDICTS, CLI_USAGE, "edit",
     "your team has several verdicts or drafts on this claim. Name the one to "
     "edit with --from. See: assay chain {id}"},
    {STORE_REFUSAL_SEVERAL_VERDICTS, CLI_USAGE, NULL,
     "several verdicts on this claim are waiting. Name the one to publish. "
     "See: assay list waiting"},
    {STORE_REFUSAL_CONFLICT, CLI_REFUSED, "again",
     "the edit and the current version differ in \"{field}\", and applying it "
     "might undo a colleague's change. Edit the check by hand, and discard the "
     "overtaken edit with assay retract."},
    {STORE_REFUSAL_CONFLICT, CLI_REFUSED, NULL,
     "a colleague has changed \"{field}\" since the version that you began "
     "from, so nothing was saved. Read the check again with assay chain, "
     "then repeat the edit without --from."},
    {STORE_REFUSAL_NEEDS_CAUSE, CLI_USAGE, NULL,
     "readers have this check, so say what the edit is: --minor, --update TEXT "
     "or --correction TEXT."},
    {STORE_REFUSAL_OTHER_CHECK, CLI_REFUSED, NULL,
     "--source: {id} belongs to another check. Name that check's claim."},
    {STORE_REFUSAL_COLLEAGUES_DRAFT, CLI_REFUSED, "verdict",
     "a colleague's draft would go out as a part of your edit. Read it with "
     "assay show {id}. To build on it, use: --from {id}"},
    {STORE_REFUSAL_COLLEAGUES_DRAFT, CLI_REFUSED, "source",
     "a colleague's draft would go out as a part of your edit. Read it with "
     "assay show {id}. Have it published or discarded first, or take it along "
     "with: --cite {id}"},
    {STORE_REFUSAL_COLLEAGUES_DRAFT, CLI_REFUSED, NULL,
     "a colleague's draft, {id}, would go out as a part of your edit. Publish "
     "or discard it first. See: assay list waiting"},
    {STORE_REFUSAL_DISCARDED_DRAFT, CLI_REFUSED, NULL,
     "{id} is left from a discarded edit, and would go out with this one. To "
     "keep it, name it in this command, without --from. To discard it, too: "
     "assay retract {id}"},
    {STORE_REFUSAL_DROPS_NOTE, CLI_REFUSED, NULL,
     "a correction or update waits, and would lose its note. To keep the note, "
     "leave out --minor, --update and --correction. To replace it, add: --from "
     "{id}"},
    {STORE_REFUSAL_RATED_LATER, CLI_REFUSED, NULL,
     "readers get your verdict on a newer wording of that claim, so this one "
     "would not count. Use assay edit, or name that wording: {id}"},
    {STORE_REFUSAL_OVERTAKEN, CLI_REFUSED, NULL,
     "the check was corrected, retracted or blacked out after this draft "
     "began, "
     "and the draft would undo that. Discard it with assay retract, or lay its "
     "changes over "
     "the current version: assay edit {id} --again"},
    {STORE_REFUSAL_NOT_OVERTAKEN, CLI_REFUSED, NULL,
     "--again is for an edit that missed a correction, a retraction or a "
     "black-out, and {id} is none that waits. They are listed by: assay list "
     "stale"},
    {STORE_REFUSAL_EDITS_REMOVED, CLI_REFUSED, "again",
     "this edit would bring back words of {id} that readers no longer get. If "
     "it was only retracted, add --update TEXT or --correction TEXT. Otherwise "
     "discard the edit with assay retract."},
    {STORE_REFUSAL_EDITS_REMOVED, CLI_REFUSED, NULL,
     "this edit would bring back the words of {id}, which was withdrawn, "
     "hidden "
     "or taken down. Discard the edit with assay retract, or write the text "
     "anew as a correction."},
    {STORE_REFUSAL_REPLACES_SEVERAL, CLI_REFUSED, NULL,
     "the edit would replace several published verdicts, so it is not minor. "
     "Compare them with assay chain, and use --correction TEXT or --update "
     "TEXT."},
    {STORE_REFUSAL_NOT_MINOR, CLI_REFUSED, NULL,
     "the change of \"{field}\" is not minor: a changed rating, speaker, date, "
     "stance, number or denial never is, nor is a dropped citation. Use "
     "--correction TEXT or --update TEXT."},
    {STORE_REFUSAL_TOO_MANY_MINOR_EDITS, CLI_REFUSED, NULL,
     "this check has had too many edits for another minor one. Use --update "
     "TEXT or --correction TEXT."},
    {STORE_REFUSAL_NO_MEMBER, CLI_NO, NULL,
     "that is not a member of this team. See: assay team show TEAM"},
    {STORE_REFUSAL_IS_ROOT, CLI_REFUSED, NULL,
     "that is the team's root key. To replace it: assay team rotate"},
    {STORE_REFUSAL_NOT_THEIR_RECORD, CLI_REFUSED, "rotate",
     "a --last was not signed by the old root key."},
    {STORE_REFUSAL_NOT_THEIR_RECORD, CLI_REFUSED, "grant",
     "a --last was not signed under that grant. To end all of a member's "
     "grants, give their key."},
    {STORE_REFUSAL_NOT_THEIR_RECORD, CLI_REFUSED, NULL,
     "a --last was not signed by this member."},
    {STORE_REFUSAL_TOO_MANY_WORDINGS, CLI_REFUSED, NULL,
     "this claim has too many wordings for another one. Enter the new one as a "
     "claim of its own: assay claim add"},
};

static bool fits(const struct row *row, const struct store_outcome *outcome,
                 const char *command)
{
    if (row->refusal != outcome->refusal) {
        return false;
    }
    if (row->refusal == STORE_REFUSAL_STAYS_INSIDE ||
        row->refusal == STORE_REFUSAL_COLLEAGUES_DRAFT ||
        row->refusal == STORE_REFUSAL_NOT_FOR_LATER) {
        command = assay_kind_name(outcome->culprit_kind);
    }
    return row->only_for == NULL ||
           (command != NULL && strcmp(row->only_for, command) == 0);
}

/* Adds the value of the {name} at which a sentence begins. */
static void add_value(struct assay_buffer *text, const char *name,
                      const struct store_outcome *outcome)
{
    const size_t lacking = outcome->signoffs_lacking;
    char value[ASSAY_ID_TEXT_MAX + FMT_TIME_MAX] = "";

    if (strncmp(name, "{id}", strlen("{id}")) == 0) {
        fmt_id_short(assay_id_type_of_kind(outcome->culprit_kind),
                     outcome->culprit.hash, 0, value);
    } else if (strncmp(name, "{by}", strlen("{by}")) == 0) {
        fmt_id_short(ASSAY_ID_RECORD, outcome->id.hash, 0, value);
    } else if (strncmp(name, "{time}", strlen("{time}")) == 0) {
        fmt_time_words(outcome->scheduled_s, value);
    } else if (strncmp(name, "{kind}", strlen("{kind}")) == 0) {
        (void)snprintf(value, sizeof(value), "%s",
                       assay_kind_name(outcome->culprit_kind));
    } else if (strncmp(name, "{field}", strlen("{field}")) == 0) {
        (void)snprintf(value, sizeof(value), "%s", outcome->field);
    } else if (strncmp(name, "{words}", strlen("{words}")) == 0) {
        assay_buffer_add(text, assay_bytes_of(outcome->words));
    } else {
        (void)snprintf(value, sizeof(value), "%zu more sign-off%s", lacking,
                       lacking == 1 ? "" : "s");
    }
    assay_buffer_add(text, assay_bytes_of(value));
}

static void report(const char *sentence, const struct store_outcome *outcome)
{
    struct assay_buffer text = {0};

    for (const char *at = sentence; *at != '\0'; at++) {
        if (*at == '{') {
            add_value(&text, at, outcome);
            at += strcspn(at, "}");
        } else {
            assay_buffer_add_byte(&text, (uint8_t)*at);
        }
    }
    cli_report("%.*s", (int)text.len,
               (const char *)assay_buffer_bytes(&text).data);
    assay_buffer_clear(&text);
}

enum cli_exit cli_refusal_report(const struct store_outcome *outcome,
                                 const char *command)
{
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        if (fits(&rows[i], outcome, command)) {
            report(rows[i].sentence, outcome);
            if ((outcome->hints & STORE_HINT_DRAFT_LEFT) != 0) {
                cli_hints_tell_of_left(outcome);
            }
            return rows[i].code;
        }
    }
    cli_report("nothing was saved. %s",
               store_refusal_sentence(outcome->refusal));
    return CLI_REFUSED;
}
