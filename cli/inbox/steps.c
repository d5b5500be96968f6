/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "../render/stale.h"
#include "../render/unsettled.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "store/log.h"
#include "web/desk/follow.h"
#include "web/desk/inbox_sources.h"

enum step_flag {
    SIGNS = 1,        /* The command takes the member's key. */
    WHOLE_LEDGER = 2, /* It takes no --team. */
    FOR_EDITORS = 4,
    WITH_CAUSE = 8, /* Only for an item that has one. */
    WITHOUT_CAUSE = 16,
    WITH_ORIGINAL = 32,
    IF_REPEATABLE = 64,
    WITH_HOUR = 128 /* Only while the hour of an earlier schedule is to come. */
};

/* Writes a command, without "assay", and returns its purpose. */
typedef const char *(*advise_fn)(struct store_view *view,
                                 const struct web_inbox_item *item,
                                 char command_out[CLI_ADVICE_MAX]);

/* In a command, expand() fills in a name in braces. Words in capitals are for
 * the user to replace. */
struct step {
    enum web_inbox_kind kind;
    unsigned flags;
    const char *cause; /* NULL: any. */
    const char *purpose;
    const char *command;
    advise_fn advise; /* In place of the last two. */
};

struct writer {
    struct cli_inbox *inbox;
    const struct web_inbox_item *item;
    const struct cli_inbox_member *member; /* May be NULL. */
    struct assay_buffer line;
    json_t *list;
};

static const char *settle(struct store_view *view,
                          const struct web_inbox_item *item,
                          char command_out[CLI_ADVICE_MAX])
{
    struct store_unsettled unsettled = {.claim = item->claim,
                                        .id = item->subject};
    struct store_row row;

    if (store_view_by_id(view, &item->subject, &row) == ASSAY_OK) {
        unsettled.kind = row.record.payload.kind;
    }
    while (strcmp(store_unsettled_name(unsettled.cause), item->cause) != 0) {
        unsettled.cause++;
    }
    return cli_unsettled_advise(&unsettled, command_out);
}

static const char *mend(struct store_view *view,
                        const struct web_inbox_item *item,
                        char command_out[CLI_ADVICE_MAX])
{
    struct store_changed_check check = {.wording = item->claim,
                                        .change = STORE_CHECK_COPY_WITHHELD};

    (void)view;
    while (strcmp(store_check_change_name(check.change), item->cause) != 0) {
        check.change++;
    }
    return cli_stale_advise(&check, command_out);
}

/* clang-format off */
static const struct step steps[] = {
    {WEB_INBOX_FALLEN, WHOLE_LEDGER, NULL, "to read the invalid work",
     "show {subject}", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "removal", "to remove it again",
     "edit {subject} --again --publish", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "blackout", "to black the words out again",
     "blackout {claim} --words WORDS", NULL},
    {WEB_INBOX_FALLEN, 0, "revocation", "to remove the member again",
     "team revoke {member}", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "correction", "to sign it again",
     "edit {subject} --again{publish}", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "draft-correction",
     "to sign it again, which publishes it unless it needs an approval",
     "edit {subject} --again{publish}", NULL},
    {WEB_INBOX_FALLEN, WHOLE_LEDGER, "removed-check", "to read the check",
     "chain {claim}", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "approval", "to approve and publish it again",
     "edit {subject} --again --publish", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "check", "to sign it again",
     "edit {subject} --again{publish}", NULL},
    {WEB_INBOX_FALLEN, SIGNS, "other", "to sign it again",
     "edit {subject} --again --publish", NULL},
    {WEB_INBOX_TAKE_DOWN, SIGNS, NULL, "to take it down",
     "takedown {claim}", NULL},
    {WEB_INBOX_WITHDRAWN, WHOLE_LEDGER, NULL, "to read why it was withdrawn",
     "show {other}", NULL},
    {WEB_INBOX_WITHDRAWN, SIGNS, "retract", "to withdraw it, an editor runs",
     "retract {subject} --reason TEXT", NULL},
    {WEB_INBOX_WITHDRAWN, SIGNS, NULL, "to remove its text, an editor runs",
     "retract {subject} --erase --reason TEXT", NULL},
    {WEB_INBOX_CANCELLED, SIGNS, "public", "to take it down",
     "takedown {claim}", NULL},
    {WEB_INBOX_CANCELLED, SIGNS | IF_REPEATABLE, "withheld",
     "to publish it after all", "publish {claim}", NULL},
    {WEB_INBOX_LATE, SIGNS, "editor", "to let the change out",
     "publish {claim} --late", NULL},
    {WEB_INBOX_LATE, WHOLE_LEDGER, "operator", "to see what is hidden",
     "room list", NULL},
    {WEB_INBOX_CONCURRENT, SIGNS, NULL, NULL, NULL, settle},
    {WEB_INBOX_OVERTAKEN, SIGNS, NULL, NULL, NULL, settle},
    {WEB_INBOX_OVERTAKEN, SIGNS, "overtaken", "to discard it",
     "retract {subject} --reason TEXT", NULL},
    {WEB_INBOX_OVERTAKEN, SIGNS, "after-retraction", "to discard it",
     "retract {subject} --reason TEXT", NULL},
    {WEB_INBOX_SET_ASIDE, SIGNS, NULL, NULL, NULL, settle},
    {WEB_INBOX_STOPPED, SIGNS, NULL, "to cancel the schedule",
     "retract {subject} --reason TEXT", NULL},
    {WEB_INBOX_JOIN, 0, NULL,
     "to admit them, ask for the 16 characters on their screen",
     "team invite --confirm \"CHARACTERS\"", NULL},
    {WEB_INBOX_SENT_BACK, SIGNS, NULL, "to change it",
     "edit {claim} --rationale TEXT", NULL},
    {WEB_INBOX_REWORDED, SIGNS, NULL, "to rate the new words alike",
     "verdict add {claim}", NULL},
    {WEB_INBOX_APPROVAL, WHOLE_LEDGER, NULL,
     "to send it back with a comment, open it in the app", "desk", NULL},
    {WEB_INBOX_APPROVAL, SIGNS | WITH_HOUR, NULL,
     "to approve it for the hour that it had", "endorse {subject} --at {hour}",
     NULL},
    {WEB_INBOX_APPROVAL, SIGNS, NULL, "to approve it",
     "endorse {subject}", NULL},
    {WEB_INBOX_NO_APPROVER, 0, NULL, "to invite another editor",
     "team invite --role editor", NULL},
    {WEB_INBOX_PUBLISH, SIGNS | WITH_HOUR, NULL,
     "to schedule it for the hour that it had", "publish {subject} --at {hour}",
     NULL},
    {WEB_INBOX_PUBLISH, SIGNS, NULL, "to publish it",
     "publish {subject}", NULL},
    {WEB_INBOX_PUBLISH, SIGNS, NULL, "to discard it",
     "retract {subject} --reason TEXT", NULL},
    {WEB_INBOX_IMPORT_WAITS, SIGNS, NULL, "to import again, at a terminal",
     "import {source}", NULL},
    {WEB_INBOX_REPORT, SIGNS | FOR_EDITORS, NULL, "to close the report",
     "room reports --done {report}", NULL},
    {WEB_INBOX_OBJECTION, SIGNS, NULL, "to answer it in public",
     "carry {subject} --note TEXT", NULL},
    {WEB_INBOX_CHANGED, SIGNS | WITH_ORIGINAL, NULL, "to take the change over",
     "edit {claim} --take-over", NULL},
    {WEB_INBOX_CHANGED, SIGNS, NULL, NULL, NULL, mend},
    {WEB_INBOX_REPORTED, SIGNS, "corrected", "to update your report",
     "edit {claim} --source {subject} --take-over{publish}", NULL},
    {WEB_INBOX_REPORTED, SIGNS, "blacked-out", "to black the words out, too",
     "blackout {claim} --words WORDS", NULL},
    {WEB_INBOX_REPORTED, SIGNS, NULL, "to withdraw your report",
     "retract {whole} --reason TEXT", NULL},
    {WEB_INBOX_REPORTED, SIGNS, NULL, "to erase it",
     "retract {whole} --erase --reason TEXT", NULL},
    {WEB_INBOX_CONTRADICTION, SIGNS, NULL, "to correct yours",
     "edit {claim} --rating RATING --correction TEXT", NULL},
    {WEB_INBOX_CONTRADICTION, SIGNS, NULL, "to object to theirs",
     "challenge {subject} --reason TEXT", NULL},
    {WEB_INBOX_STALE, SIGNS | WITH_ORIGINAL, NULL, "to take the change over",
     "edit {claim} --take-over", NULL},
    {WEB_INBOX_STALE, SIGNS | WITH_CAUSE, NULL, "to update it",
     "edit {claim} --rating RATING --rationale TEXT --update TEXT", NULL},
    {WEB_INBOX_STALE, SIGNS | WITHOUT_CAUSE, NULL, "to judge it yourself",
     "verdict add {claim} --rating RATING --rationale TEXT --update TEXT",
     NULL},
    {WEB_INBOX_SENDER, WHOLE_LEDGER, NULL, "to see the address", "chain {claim} --full", NULL},
    {WEB_INBOX_SENDER, SIGNS, NULL, "to remove it", "blackout {claim} --words TEXT", NULL},
    {WEB_INBOX_QUOTE_DIFFERS, WHOLE_LEDGER, NULL, "to compare the quote with its page", "chain {claim} --full", NULL},
    {WEB_INBOX_LENT, SIGNS, NULL, "to rate it",
     "verdict add {claim} --rating RATING --rationale TEXT", NULL},
    {WEB_INBOX_LENT, SIGNS, "ours", "if your rating holds for it, too",
     "link {claim} same-as {subject}", NULL},
    {WEB_INBOX_NOT_ARRIVED, WHOLE_LEDGER, NULL, "to try again now",
     "sync", NULL},
    {WEB_INBOX_PARTNER, SIGNS, "partner",
     "to accept, if you expect this request", "partner accept {team}", NULL},
    {WEB_INBOX_PARTNER, SIGNS, "partner", "to decline",
     "partner remove {team}", NULL},
    {WEB_INBOX_PARTNER, WHOLE_LEDGER, "alliance",
     "to admit it to your alliance, open Partners in the app", "desk", NULL},
    {WEB_INBOX_LEFT, WHOLE_LEDGER, NULL,
     "to take it off your list, open Partners in the app", "desk", NULL},
    {WEB_INBOX_WEBSITE, SIGNS, NULL, "to import them", "import {url}", NULL},
    {WEB_INBOX_UNDELIVERED, WHOLE_LEDGER, NULL,
     "to change the address, open Settings in the app", "desk", NULL},
    {WEB_INBOX_CONDITION, WHOLE_LEDGER, NULL, "to see what to do",
     "status", NULL},
};
/* clang-format on */

static const struct step read_check = {.purpose = "to read the check",
                                       .command = "chain {claim}"};
static const struct step read_import = {.flags = WHOLE_LEDGER,
                                        .purpose = "to read its checks",
                                        .command = "imports show {subject}"};
static const struct step dismiss = {.flags = SIGNS,
                                    .purpose = "to dismiss this",
                                    .command = "inbox --dismiss {row}"};

static void add(struct writer *writer, const char *words)
{
    assay_buffer_add(&writer->line, assay_bytes_of(words));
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

    (void)!store_view_by_id(writer->inbox->call.view, id, &row);
    add_id(writer, assay_id_type_of_kind(row.record.payload.kind), id);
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
    const struct web_desk_call *call = &writer->inbox->call;
    struct web_follow follows[WEB_FOLLOWS_MAX];
    const size_t count = web_follows_find(call->view, &call->me.team, follows);

    for (size_t i = 0; i < count; i++) {
        if (follows[i].lsn == writer->item->order) {
            fmt_shell_quote(&writer->line, assay_bytes_of(follows[i].url));
        }
    }
}

/* What came through a pipe has to be in a file, so that Assay can ask. */
static void add_source(struct writer *writer)
{
    json_t *source =
        web_inbox_import_source(&writer->inbox->call, writer->item);
    const struct assay_bytes name = fmt_doc_text(source, "name");

    fmt_shell_quote(&writer->line,
                    name.len > 1 ? name : assay_bytes_of("FILE"));
    cli_shell_add(&writer->line, " --map ", fmt_doc_text(source, "map"));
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

static void add_member(struct writer *writer)
{
    char text[ASSAY_ID_TEXT_MAX];
    struct store_log log;

    if (store_log_find(writer->inbox->call.view, &writer->item->other, &log) ==
        ASSAY_OK) {
        assay_id_format(ASSAY_ID_KEY, log.key.bytes, text);
        add(writer, text);
    }
}

/* A correction that needs no sign-off can't be a draft. */
static bool publishes_again(const struct writer *writer)
{
    return writer->member != NULL && writer->member->authority.signoffs == 0 &&
           (writer->item->was_public ||
            strcmp(writer->item->cause, "draft-correction") == 0);
}

static bool begins(const char *text, const char *name)
{
    return strncmp(text, name, strlen(name)) == 0;
}

static void expand(struct writer *writer, const char *name)
{
    const struct web_inbox_item *item = writer->item;

    if (begins(name, "{claim}")) {
        add_id(writer, ASSAY_ID_CLAIM, &item->claim);
    } else if (begins(name, "{subject}")) {
        add_subject(writer);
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
    } else if (begins(name, "{source}")) {
        add_source(writer);
    } else if (begins(name, "{member}")) {
        add_member(writer);
    } else if (begins(name, "{publish}")) {
        add(writer, publishes_again(writer) ? " --publish" : "");
    } else if (begins(name, "{row}")) {
        add(writer, item->key);
    }
}

static void write_command(struct writer *writer, const char *command,
                          unsigned flags)
{
    const struct cli_inbox *inbox = writer->inbox;

    writer->line.len = 0;
    cli_shell_begin(&writer->line, inbox->ledger_option);
    add(writer, " ");
    for (; *command != '\0'; command++) {
        if (*command == '{') {
            expand(writer, command);
            command = strchr(command, '}');
        } else {
            assay_buffer_add_byte(&writer->line, (uint8_t)*command);
        }
    }
    if (inbox->needs_team && (flags & WHOLE_LEDGER) == 0) {
        add(writer, " --team ");
        add_id(writer, ASSAY_ID_TEAM, &inbox->call.me.team);
    }
    if (inbox->needs_key && (flags & SIGNS) != 0) {
        add(writer, " --as ");
        fmt_shell_quote(&writer->line,
                        assay_bytes_of(writer->member->key.name));
    }
}

static void add_step(struct writer *writer, const struct step *step)
{
    struct fmt_doc *doc = &writer->inbox->call.doc;
    json_t *object = fmt_doc_object(doc);
    char advised[CLI_ADVICE_MAX];

    if (step->advise != NULL) {
        fmt_doc_put_word(
            doc, object, "purpose",
            step->advise(writer->inbox->call.view, writer->item, advised));
        write_command(writer, advised, step->flags);
    } else {
        fmt_doc_put_word(doc, object, "purpose", step->purpose);
        write_command(writer, step->command, step->flags);
    }
    fmt_doc_put_text(doc, object, "command", assay_buffer_bytes(&writer->line));
    fmt_doc_add(doc, writer->list, object);
}

static bool applies(const struct writer *writer, const struct step *step)
{
    const struct web_inbox_item *item = writer->item;
    const bool is_checker = writer->member != NULL &&
                            writer->member->authority.role != ASSAY_ROLE_EDITOR;
    const bool has_hour = item->at_s > writer->inbox->call.request->now_s;
    const unsigned unfit = (is_checker ? FOR_EDITORS : 0U) |
                           (has_hour ? 0U : WITH_HOUR) |
                           (item->can_be_repeated ? 0U : IF_REPEATABLE) |
                           (item->can_take_over ? 0U : WITH_ORIGINAL) |
                           (item->cause != NULL ? WITHOUT_CAUSE : WITH_CAUSE);

    return step->kind == item->kind &&
           (step->cause == NULL ||
            assay_bytes_equal(assay_bytes_of(step->cause),
                              assay_bytes_of(item->cause))) &&
           (step->flags & unfit) == 0;
}

json_t *cli_inbox_steps(struct cli_inbox *inbox,
                        const struct web_inbox_item *item)
{
    struct writer writer = {.inbox = inbox,
                            .item = item,
                            .member = cli_inbox_member_of(inbox, item),
                            .list = fmt_doc_list(&inbox->call.doc)};

    if (item->is_import) {
        add_step(&writer, &read_import);
    } else if (web_inbox_has_claim(item)) {
        add_step(&writer, &read_check);
    }
    for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
        if (applies(&writer, &steps[i])) {
            add_step(&writer, &steps[i]);
        }
    }
    if (web_inbox_done_on(item) != NULL) {
        add_step(&writer, &dismiss);
    }
    inbox->call.doc.has_failed |= assay_buffer_err(&writer.line) != ASSAY_OK;
    assay_buffer_clear(&writer.line);
    return writer.list;
}
