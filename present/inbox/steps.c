/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "../desk/follows.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "sources.h"
#include "store/chain/withheld.h"
#include "store/log.h"
#include "store/teams/profile.h"
#include "workflow/waiting_changes.h"
#include "workflow/website/revisit.h"

enum step_flag {
    SIGNS = 1,        /* The command takes the member's key. */
    WHOLE_LEDGER = 2, /* It takes no --team. */
    FOR_EDITORS = 4,
    WITH_CAUSE = 8, /* Only for an item that has one. */
    WITHOUT_CAUSE = 16,
    WITH_ORIGINAL = 32,
    IF_REPEATABLE = 64,
    IF_RETRACTABLE = 128, /* The subject is a draft, or the member an editor. */
    WITH_HOUR = 256, /* Only while an earlier schedule's hour is to come. */
    WITH_CITES = 512,
    IF_CITES_MAY_STAY = 1024, /* A new verdict answers all but a withdrawal. */
    IF_REWRITTEN = 2048,      /* A cited page has other words. */
    IF_THEIRS = 4096 /* The cause is not "own", nor an original's fate. */
};

struct step {
    enum present_inbox_kind kind;
    unsigned flags;
    const char *cause; /* NULL: any. */
    const char *purpose;
    /* expand() fills in a name in braces. Words in capitals are for the user to
     * replace. NULL if only the app has this step. */
    const char *command;
    /* The key of the app's label. A link goes on with "#" and a screen, which
     * gets the claim after "=". NULL if the item's screen has this step. */
    const char *control;
};

struct writer {
    struct fmt_doc *doc;
    const struct present_desk *desk;
    const struct present_inbox_item *item;
    const struct present_taker *taker;
    struct assay_buffer line;
    json_t *list;
};

/* clang-format off */
static const struct step steps[] = {
    {PRESENT_INBOX_FALLEN, WHOLE_LEDGER, nullptr, "to read the invalid work",
     "show {subject}", nullptr},
    {PRESENT_INBOX_FALLEN, SIGNS, "removal", "to remove it again",
     "edit {subject} --again --publish", "fallen.open"},
    {PRESENT_INBOX_FALLEN, SIGNS, "blackout", "to black the words out again",
     "blackout {claim} --words WORDS", "inbox.review#claim="},
    {PRESENT_INBOX_FALLEN, 0, "revocation", "to remove the member again",
     "team revoke {member}", "inbox.review#people"},
    {PRESENT_INBOX_FALLEN, SIGNS, "correction", "to sign it again",
     "edit {subject} --again{publish}", "fallen.open"},
    {PRESENT_INBOX_FALLEN, SIGNS, "draft-correction",
     "to sign it again, which publishes it unless it needs an approval",
     "edit {subject} --again{publish}", "fallen.open"},
    {PRESENT_INBOX_FALLEN, SIGNS, "approval", "to approve and publish it again",
     "edit {subject} --again --publish", "fallen.open"},
    {PRESENT_INBOX_FALLEN, SIGNS, "check", "to sign it again",
     "edit {subject} --again{publish}", "fallen.open"},
    {PRESENT_INBOX_FALLEN, SIGNS, "other", "to sign it again",
     "edit {subject} --again --publish", "fallen.open"},
    {PRESENT_INBOX_TAKE_DOWN, SIGNS, nullptr, "to take it down",
     "takedown {claim}", "takedown.do"},
    {PRESENT_INBOX_WITHDRAWN, WHOLE_LEDGER, nullptr,
     "to read why it was withdrawn", "show {other}", nullptr},
    {PRESENT_INBOX_WITHDRAWN, SIGNS, "retract",
     "to withdraw it, an editor runs", "retract {subject} --reason TEXT",
     nullptr},
    {PRESENT_INBOX_WITHDRAWN, SIGNS, nullptr,
     "to remove its text, an editor runs",
     "retract {subject} --erase --reason TEXT", nullptr},
    {PRESENT_INBOX_WITHDRAWN, FOR_EDITORS, nullptr, nullptr, nullptr,
     "inbox.withdrawn.do"},
    {PRESENT_INBOX_CANCELLED, SIGNS, "public", "to take it down",
     "takedown {claim}", "takedown.do"},
    {PRESENT_INBOX_CANCELLED, SIGNS | IF_REPEATABLE, "withheld",
     "to publish it after all", "publish {claim}", nullptr},
    {PRESENT_INBOX_LATE, SIGNS, "editor", "to let the change out",
     "publish {claim} --late", "let-out.do"},
    {PRESENT_INBOX_LATE, WHOLE_LEDGER, "operator", "to see what is hidden",
     "room list", nullptr},
    {PRESENT_INBOX_CONCURRENT, SIGNS, nullptr, "to replace both",
     "edit {claim} --from {subject} --correction TEXT{now}",
     "check.correct#judge="},
    {PRESENT_INBOX_OVERTAKEN, SIGNS, "overtaken",
     "to lay its changes over the current version",
     "edit {subject} --again{now}",
     "again.open"},
    {PRESENT_INBOX_OVERTAKEN, SIGNS, "after-retraction",
     "to bring the verdict back with its changes",
     "edit {subject} --again --correction TEXT{now}", "again.open"},
    {PRESENT_INBOX_OVERTAKEN, SIGNS | IF_RETRACTABLE, nullptr, "to discard it",
     "retract {subject} --reason TEXT", "again.discard.open"},
    {PRESENT_INBOX_SET_ASIDE, SIGNS, nullptr, "if you still want it",
     "edit {claim} --text TEXT --correction TEXT{now}", "check.correct#judge="},
    {PRESENT_INBOX_STOPPED, SIGNS, nullptr, "to cancel the schedule",
     "retract {subject} --reason TEXT", nullptr},
    {PRESENT_INBOX_JOIN, 0, nullptr,
     "to admit them, ask for the 16 characters on their screen",
     "team invite --confirm \"CHARACTERS\"", "people.admit"},
    {PRESENT_INBOX_JOIN, 0, nullptr, nullptr, nullptr, "people.decline"},
    {PRESENT_INBOX_SENT_BACK, SIGNS, nullptr, "to change it",
     "edit {claim} --rationale TEXT", nullptr},
    {PRESENT_INBOX_REWORDED, SIGNS, nullptr, "to rate the new words alike",
     "verdict add {claim}", nullptr},
    {PRESENT_INBOX_APPROVAL, WHOLE_LEDGER, nullptr,
     "to send it back with a comment, open it in the app", "desk", nullptr},
    {PRESENT_INBOX_APPROVAL, SIGNS | WITH_HOUR, nullptr,
     "to approve it for the hour that it had", "endorse {subject} --at {hour}",
     nullptr},
    {PRESENT_INBOX_APPROVAL, SIGNS, nullptr, "to approve it",
     "endorse {subject}", nullptr},
    {PRESENT_INBOX_NO_APPROVER, 0, nullptr, "to invite another editor",
     "team invite --role editor", nullptr},
    {PRESENT_INBOX_PUBLISH, SIGNS | WITH_HOUR, nullptr,
     "to schedule it for the hour that it had", "publish {subject} --at {hour}",
     nullptr},
    {PRESENT_INBOX_PUBLISH, SIGNS | WITHOUT_CAUSE, nullptr, "to publish it",
     "publish {subject}", nullptr},
    {PRESENT_INBOX_PUBLISH, SIGNS | WITH_CAUSE, nullptr,
     "to approve and publish it", "endorse {subject}", nullptr},
    {PRESENT_INBOX_PUBLISH, SIGNS, nullptr, "to discard it",
     "retract {subject} --reason TEXT", nullptr},
    {PRESENT_INBOX_IMPORT_WAITS, SIGNS, nullptr,
     "to import again, at a terminal", "import {source}", nullptr},
    {PRESENT_INBOX_REPORT, SIGNS | FOR_EDITORS, nullptr, "to close the report",
     "room reports --done {report}", nullptr},
    {PRESENT_INBOX_OBJECTION, SIGNS | WITHOUT_CAUSE, nullptr,
     "to answer it in public", "carry {subject} --note TEXT", "reply.open"},
    {PRESENT_INBOX_OBJECTION, SIGNS | IF_RETRACTABLE, "agreed",
     "to withdraw your objection", "retract {subject} --reason TEXT",
     "inbox.objection.do"},
    {PRESENT_INBOX_CHANGED, SIGNS | WITH_ORIGINAL, nullptr,
     "to take the change over", "edit {claim} --take-over{now}",
     "check.take-over"},
    {PRESENT_INBOX_CHANGED, SIGNS, "copy-withheld", "to black the words out",
     "blackout {claim} --words WORDS", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "copy-withheld", "to give your own reasons",
     "verdict add {claim} --rating RATING --rationale TEXT", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "words-removed",
     "to carry on, enter it anew in your own words, and run",
     "link NEW replaces {claim}", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "withdrawn",
     "to carry on, enter it anew in your own words, and run",
     "link NEW replaces {claim}", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "words-removed", "to rate that claim alike",
     "verdict add NEW", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "withdrawn", "to rate that claim alike",
     "verdict add NEW", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "reworded", "to rate the new words alike",
     "verdict add {claim}", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "unrated", "to rate the new words alike",
     "verdict add {claim}", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "blacked-out",
     "if your verdict has these words", "blackout {claim} --words WORDS",
     nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "blacked-out", "to confirm it",
     "verdict add {claim}", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "awaited", "to give a verdict of your own",
     "verdict add {claim} --rating RATING --rationale TEXT", nullptr},
    {PRESENT_INBOX_CHANGED, SIGNS, "hidden", "to show the newest wording",
     "hide --undo {claim}", nullptr},
    {PRESENT_INBOX_REPORTED, SIGNS, "corrected", "to update your report",
     "edit {claim} --source {subject} --take-over{publish}", nullptr},
    {PRESENT_INBOX_REPORTED, SIGNS, "blacked-out",
     "to black the words out, too", "blackout {claim} --words WORDS", nullptr},
    {PRESENT_INBOX_REPORTED, SIGNS, nullptr, "to withdraw your report",
     "retract {whole} --reason TEXT", "inbox.reported.do"},
    {PRESENT_INBOX_REPORTED, SIGNS, nullptr, "to erase it",
     "retract {whole} --erase --reason TEXT", nullptr},
    {PRESENT_INBOX_CONTRADICTION, SIGNS, nullptr, "to correct yours",
     "edit {claim} --rating RATING --correction TEXT{now}", nullptr},
    {PRESENT_INBOX_CONTRADICTION, SIGNS, nullptr, "to object to theirs",
     "challenge {subject} --reason TEXT", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, 0, nullptr,
     "to list the verdicts that rest on it", "cited {noticed}", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS, "own", "to update one of them",
     "edit {its-claim} --rating RATING --rationale TEXT --update TEXT{now}",
     nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS | WITH_CITES, "own",
     "to update it without that evidence",
     "edit {its-claim}{drops} --rating RATING --rationale TEXT --update "
     "TEXT{now}", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS, "original-removed", "to erase yours",
     "retract {subject} --erase --reason TEXT", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS, "original-withdrawn",
     "to withdraw yours", "retract {subject} --reason TEXT", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS, "original-corrected",
     "to withdraw yours", "retract {subject} --reason TEXT", nullptr},
    {PRESENT_INBOX_PAGE_NOTICE, SIGNS | IF_THEIRS, nullptr,
     "to sign the notice as your own", "cited {noticed} --adopt", nullptr},
    {PRESENT_INBOX_STALE, SIGNS | WITH_ORIGINAL, nullptr,
     "to take the change over", "edit {claim} --take-over{now}",
     "check.take-over"},
    {PRESENT_INBOX_STALE, SIGNS | WITH_CAUSE | IF_CITES_MAY_STAY, nullptr,
     "to update it",
     "edit {claim} --rating RATING --rationale TEXT --update TEXT{now}",
     nullptr},
    {PRESENT_INBOX_STALE, SIGNS | WITH_CITES, nullptr,
     "to update it without that evidence",
     "edit {claim}{drops} --rating RATING --rationale TEXT --update TEXT{now}",
     nullptr},
    {PRESENT_INBOX_STALE, SIGNS | WITHOUT_CAUSE, nullptr,
     "to judge it yourself",
     "verdict add {claim} --rating RATING --rationale TEXT --update TEXT{now}",
     nullptr},
    {PRESENT_INBOX_SENDER, WHOLE_LEDGER, nullptr, "to see the address",
     "chain {claim} --full", nullptr},
    {PRESENT_INBOX_SENDER, SIGNS, nullptr, "to remove it",
     "blackout {claim} --words TEXT", nullptr},
    {PRESENT_INBOX_QUOTE_DIFFERS, WHOLE_LEDGER, nullptr,
     "to compare the quote with its page", "chain {claim} --full", nullptr},
    {PRESENT_INBOX_REVISITED, SIGNS, "gone", "to tell readers",
     "cited {address} --gone --reason TEXT", nullptr},
    {PRESENT_INBOX_REVISITED, SIGNS, "moved", "to tell readers",
     "cited {address} --moved {moved} --reason TEXT", nullptr},
    {PRESENT_INBOX_REVISITED, SIGNS | IF_REWRITTEN, nullptr,
     "if its publisher has corrected it",
     "cited {address} --corrected --reason TEXT", nullptr},
    {PRESENT_INBOX_REVISITED, SIGNS | IF_REWRITTEN, nullptr,
     "if its publisher has retracted it",
     "cited {address} --retracted --reason TEXT", nullptr},
    {PRESENT_INBOX_LENT, SIGNS, nullptr, "to rate it",
     "verdict add {claim} --rating RATING --rationale TEXT",
     "check.judge#judge="},
    {PRESENT_INBOX_LENT, SIGNS, "ours", "if your rating holds for it, too",
     "link {claim} same-as {subject}", nullptr},
    {PRESENT_INBOX_NOT_ARRIVED, WHOLE_LEDGER, nullptr, "to try again now",
     "sync", nullptr},
    {PRESENT_INBOX_PARTNER, SIGNS, "partner",
     "to accept, if you expect this request", "partner accept {team}", nullptr},
    {PRESENT_INBOX_PARTNER, SIGNS, "partner", "to decline",
     "partner remove {team}", nullptr},
    {PRESENT_INBOX_PARTNER, WHOLE_LEDGER, "alliance",
     "to admit it to your alliance, open Partners in the app", "desk", nullptr},
    {PRESENT_INBOX_LEFT, SIGNS, "partner", "to end it on your side, too",
     "partner remove {team}", nullptr},
    {PRESENT_INBOX_LEFT, WHOLE_LEDGER, "alliance",
     "to take it off your list, open Partners in the app", "desk", nullptr},
    {PRESENT_INBOX_WEBSITE, SIGNS, nullptr, "to import them", "import {url}",
     nullptr},
    {PRESENT_INBOX_UNDELIVERED, WHOLE_LEDGER, nullptr,
     "to change the address, open Settings in the app", "desk", nullptr},
    {PRESENT_INBOX_CONDITION, WHOLE_LEDGER, nullptr, "to see what to do",
     "status", nullptr},
};
/* clang-format on */

static const struct step read_check = {.purpose = "to read the check",
                                       .command = "chain {claim}"};
static const struct step read_import = {.flags = WHOLE_LEDGER,
                                        .purpose = "to read its checks",
                                        .command = "imports show {subject}"};
static const struct step dismiss = {.flags = SIGNS,
                                    .purpose = "to dismiss this",
                                    .command = "inbox --dismiss {row}",
                                    .control = "inbox.done"};

static void add(struct writer *writer, const char *words)
{
    assay_buffer_add(&writer->line, assay_bytes_of(words));
}

static void add_option(struct writer *writer, const char *name,
                       struct assay_bytes value)
{
    if (value.data != nullptr) {
        add(writer, name);
        fmt_shell_quote(&writer->line, value);
    }
}

static void add_id(struct writer *writer, enum assay_id_type type,
                   const struct assay_id *id)
{
    char text[ASSAY_ID_TEXT_MAX];

    fmt_id_short(type, id->hash, 0, text);
    add(writer, text);
}

static void add_subject(struct writer *writer)
{
    const struct assay_id *id = &writer->item->subject;
    struct store_row row = {.lsn = 0};

    (void)!store_view_by_id(writer->desk->view, id, &row);
    add_id(writer, assay_id_type_of_kind(row.record.payload.kind), id);
}

/* A page notice's row has one of its stale verdicts. */
static struct store_row stale_verdict(const struct writer *writer)
{
    const struct present_inbox_item *item = writer->item;
    struct store_row row = {.lsn = 0};

    (void)!store_view_by_id(
        writer->desk->view,
        item->kind == PRESENT_INBOX_PAGE_NOTICE ? &item->other : &item->subject,
        &row);
    return row;
}

static void add_drops(struct writer *writer)
{
    const struct store_row row = stale_verdict(writer);
    const struct assay_payload *verdict = &row.record.payload;
    uint64_t cites = writer->item->cites;

    for (size_t i = 0; i < verdict->about_count; i++, cites >>= 1) {
        if ((cites & 1) != 0) {
            add(writer, " --drop ");
            add_id(writer, ASSAY_ID_SOURCE, &verdict->about[i].id);
        }
    }
}

static void add_whole(struct writer *writer)
{
    if (writer->item->stands_alone) {
        add_id(writer, ASSAY_ID_CLAIM, &writer->item->claim);
        add(writer, " --all");
    } else {
        add_subject(writer);
    }
}

static void add_url(struct writer *writer)
{
    const struct present_desk *desk = writer->desk;
    struct present_follow follows[PRESENT_FOLLOWS_MAX];
    const size_t count = present_follows_find(desk->view, &desk->team, follows);

    for (size_t i = 0; i < count; i++) {
        if (follows[i].lsn == writer->item->order) {
            fmt_shell_quote(&writer->line, assay_bytes_of(follows[i].url));
        }
    }
}

/* What came through a pipe has to be in a file, so that Assay can ask. */
static void add_source(struct writer *writer)
{
    json_t *source = workflow_waiting_changes_source(
        writer->desk->ledger, &writer->desk->team, &writer->item->other);
    const struct assay_bytes name = fmt_doc_text(source, "name");

    fmt_shell_quote(&writer->line,
                    name.len > 1 ? name : assay_bytes_of("FILE"));
    add_option(writer, " --map ", fmt_doc_text(source, "map"));
    if (json_is_true(json_object_get(source, "is_own"))) {
        add(writer, " --own");
    }
    if (json_is_true(json_object_get(source, "allows_private"))) {
        add(writer, " --allow-private");
    }
    if (json_is_true(json_object_get(source, "publishes"))) {
        add(writer, " --publish");
    }
    json_decref(source);
}

static void take_move(void *context, const struct website_finding *finding)
{
    if (finding->change == WEBSITE_PAGE_MOVED && finding->now.len > 0) {
        fmt_shell_quote(context, finding->now);
    }
}

/* After an erasure, the new address is unknown until the next revisit. */
static void add_move(struct writer *writer)
{
    const struct present_desk *desk = writer->desk;
    const size_t before = writer->line.len;

    (void)!website_each_finding(desk->ledger, &desk->team,
                                &writer->item->subject, take_move,
                                &writer->line);
    add(writer, writer->line.len == before ? "URL" : "");
}

static void add_member(struct writer *writer)
{
    char text[ASSAY_ID_TEXT_MAX];
    struct store_log log;

    if (store_log_find(writer->desk->view, &writer->item->other, &log) ==
        ASSAY_OK) {
        assay_id_format(ASSAY_ID_KEY, log.key.bytes, text);
        add(writer, text);
    }
}

/* A correction that needs no sign-off can't be a draft. */
static bool publishes_again(const struct writer *writer)
{
    const struct assay_authority *member = writer->taker->member;

    return member != nullptr && member->signoffs == 0 &&
           (writer->item->was_public ||
            strcmp(writer->item->cause, "draft-correction") == 0);
}

/* Where verdicts wait, one that needs no sign-off is replaced only on request.
 */
static bool must_publish(const struct writer *writer)
{
    const struct assay_authority *member = writer->taker->member;
    struct store_holding holding;

    return member != nullptr && member->signoffs == 0 &&
           store_team_holds(writer->desk->view, &writer->desk->team,
                            &holding) == ASSAY_OK &&
           holding.all;
}

static bool begins(const char *text, const char *name)
{
    return strncmp(text, name, strlen(name)) == 0;
}

static void expand(struct writer *writer, const char *name)
{
    const struct present_inbox_item *item = writer->item;

    if (begins(name, "{claim}")) {
        add_id(writer, ASSAY_ID_CLAIM, &item->claim);
    } else if (begins(name, "{subject}")) {
        add_subject(writer);
    } else if (begins(name, "{its-claim}")) {
        const struct store_row row = stale_verdict(writer);
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        add_id(writer, ASSAY_ID_CLAIM, on != nullptr ? on : &item->claim);
    } else if (begins(name, "{drops}")) {
        add_drops(writer);
    } else if (begins(name, "{whole}")) {
        add_whole(writer);
    } else if (begins(name, "{other}")) {
        add_id(writer, ASSAY_ID_RECORD, &item->other);
    } else if (begins(name, "{hour}")) {
        char hour[FMT_TIME_MAX];

        (void)fmt_time_rfc3339(item->at_s, hour);
        add(writer, hour);
    } else if (begins(name, "{team}")) {
        add_id(writer, ASSAY_ID_TEAM, &item->subject);
    } else if (begins(name, "{report}")) {
        add(writer, item->report);
    } else if (begins(name, "{url}")) {
        add_url(writer);
    } else if (begins(name, "{address}")) {
        fmt_shell_quote(&writer->line, website_source_address(
                                           writer->desk->view, &item->subject));
    } else if (begins(name, "{moved}")) {
        add_move(writer);
    } else if (begins(name, "{noticed}")) {
        fmt_shell_quote(&writer->line,
                        present_inbox_noticed_url(writer->desk, item));
    } else if (begins(name, "{source}")) {
        add_source(writer);
    } else if (begins(name, "{member}")) {
        add_member(writer);
    } else if (begins(name, "{publish}")) {
        add(writer, publishes_again(writer) ? " --publish" : "");
    } else if (begins(name, "{now}")) {
        add(writer, must_publish(writer) ? " --publish" : "");
    } else if (begins(name, "{row}")) {
        add(writer, item->key);
    }
}

static void put_command(struct writer *writer, const struct step *step,
                        json_t *object)
{
    const struct present_taker *taker = writer->taker;

    add(writer, "assay");
    add_option(writer, " --ledger ", assay_bytes_of(taker->ledger));
    add(writer, " ");
    for (const char *at = step->command; *at != '\0'; at++) {
        if (*at == '{') {
            expand(writer, at);
            at = strchr(at, '}');
        } else {
            assay_buffer_add_byte(&writer->line, (uint8_t)*at);
        }
    }
    if (taker->names_team && (step->flags & WHOLE_LEDGER) == 0) {
        add(writer, " --team ");
        add_id(writer, ASSAY_ID_TEAM, &writer->desk->team);
    }
    if ((step->flags & SIGNS) != 0) {
        add_option(writer, " --as ", assay_bytes_of(taker->key_name));
    }
    fmt_doc_put_word(writer->doc, object, "purpose", step->purpose);
    fmt_doc_put_text(writer->doc, object, "command",
                     assay_buffer_bytes(&writer->line));
}

static void put_control(struct writer *writer, const struct step *step,
                        json_t *object)
{
    const size_t len = strcspn(step->control, "#");
    const bool is_link = step->control[len] != '\0';
    char claim[ASSAY_ID_TEXT_MAX];

    add(writer, is_link ? step->control + len + 1 : "");
    if (strchr(step->control, '=') != nullptr) {
        assay_id_format(ASSAY_ID_CLAIM, writer->item->claim.hash, claim);
        add(writer, claim);
    }
    fmt_doc_put_text(writer->doc, object, "control",
                     (struct assay_bytes){(const uint8_t *)step->control, len});
    fmt_doc_put_text(writer->doc, object, "route",
                     is_link ? assay_buffer_bytes(&writer->line)
                             : ASSAY_BYTES_NONE);
    fmt_doc_put_bool(writer->doc, object, "publishes",
                     step->command != nullptr &&
                         strstr(step->command, "{publish}") != nullptr &&
                         publishes_again(writer));
}

static void add_step(struct writer *writer, const struct step *step)
{
    const bool is_in_app = writer->taker->is_in_app;

    if ((is_in_app ? step->control : step->command) != nullptr) {
        json_t *object = fmt_doc_object(writer->doc);

        writer->line.len = 0;
        (is_in_app ? put_control : put_command)(writer, step, object);
        fmt_doc_add(writer->doc, writer->list, object);
    }
}

static bool applies(const struct writer *writer, const struct step *step)
{
    const struct present_inbox_item *item = writer->item;
    const struct assay_authority *member = writer->taker->member;
    const bool is_checker =
        member != nullptr && member->role != ASSAY_ROLE_EDITOR;
    const bool must_drop =
        item->cites != 0 && strcmp(item->cause, "withdrawn") == 0;
    const bool is_rewritten = item->kind == PRESENT_INBOX_REVISITED &&
                              (strcmp(item->cause, "lost-quote") == 0 ||
                               strcmp(item->cause, "retitled") == 0);
    const bool is_own =
        item->kind == PRESENT_INBOX_PAGE_NOTICE &&
        (begins(item->cause, "own") || begins(item->cause, "original"));
    const unsigned unfit =
        (is_rewritten ? 0U : IF_REWRITTEN) |
        (item->cites != 0 ? 0U : WITH_CITES) |
        (must_drop ? IF_CITES_MAY_STAY : 0U) | (is_checker ? FOR_EDITORS : 0U) |
        (item->at_s > writer->desk->now_s ? 0U : WITH_HOUR) |
        (is_own ? IF_THEIRS : 0U) |
        (item->can_be_repeated ? 0U : IF_REPEATABLE) |
        (item->can_take_over ? 0U : WITH_ORIGINAL) |
        (item->cause != nullptr ? WITHOUT_CAUSE : WITH_CAUSE);

    return step->kind == item->kind &&
           (step->cause == nullptr ||
            assay_bytes_equal(assay_bytes_of(step->cause),
                              assay_bytes_of(item->cause))) &&
           (step->flags & unfit) == 0 &&
           ((step->flags & IF_RETRACTABLE) == 0 || !is_checker ||
            store_is_draft(writer->desk->view, &item->subject));
}

json_t *present_inbox_steps(struct fmt_doc *doc,
                            const struct present_desk *desk,
                            const struct present_inbox_item *item,
                            const struct present_taker *taker)
{
    struct writer writer = {doc, desk, item, taker, {}, fmt_doc_list(doc)};

    if (item->is_import) {
        add_step(&writer, &read_import);
    } else if (present_inbox_has_claim(item)) {
        add_step(&writer, &read_check);
    }
    for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
        if (applies(&writer, &steps[i])) {
            add_step(&writer, &steps[i]);
        }
    }
    if (item->key[0] != '\0' && present_inbox_done_on(item) != nullptr) {
        add_step(&writer, &dismiss);
    }
    doc->has_failed |= assay_buffer_err(&writer.line) != ASSAY_OK;
    assay_buffer_clear(&writer.line);
    return writer.list;
}
