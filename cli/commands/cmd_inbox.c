/* SPDX-License-Identifier: Apache-2.0 */
/* assay inbox: what waits for a desk's members, and what is new. */
#include "../absent.h"
#include "../client.h"
#include "../inbox/conditions.h"
#include "../inbox/desks.h"
#include "../inbox/dismiss.h"
#include "../inbox/text.h"
#include "../render/json.h"
#include "../report.h"
#include "../write/input.h"
#include "formats/input/ago.h"
#include "present/inbox/news.h"
#include "store/chain/item.h"
#include "store/delivery/cut_off.h"
#include "web/app_messages.h"

#define SINCE_DEFAULT "yesterday"
#define LIMIT_DEFAULT 10

struct listing {
    struct cli_context *context;
    struct present_news_query news;
    struct fmt_doc doc;
    json_t *desks;
};

static bool is_cut_off(const struct present_desk *desk)
{
    const struct store_delivery_question question = {
        .ledger = desk->ledger, .view = desk->unmasked, .desk = &desk->team};

    return store_contact_since(&question, UINT64_MAX) == STORE_CONTACT_NONE;
}

static enum cli_exit add_entry(struct listing *listing,
                               const struct cli_inbox *inbox, bool has_desk)
{
    const struct assay_id *team = has_desk ? &inbox->desk.team : nullptr;
    struct fmt_doc *doc = &listing->doc;
    struct present_rows rows = {.desk = &inbox->desk,
                                .doc = doc,
                                .messages = web_app_messages(nullptr)};
    json_t *desk = fmt_doc_object(doc);
    enum assay_err err = present_rows_begin(&rows);

    rows.room.team = team;
    fmt_doc_put_id(doc, desk, "team", ASSAY_ID_TEAM,
                   has_desk ? team->hash : NULL);
    fmt_doc_put_text(doc, desk, "team_name",
                     has_desk ? store_team_name(inbox->desk.unmasked, team)
                              : ASSAY_BYTES_NONE);
    fmt_doc_put_bool(doc, desk, "has_key", inbox->member_count > 0);
    fmt_doc_put_bool(doc, desk, "is_cut_off",
                     has_desk && is_cut_off(&inbox->desk));
    if (err == ASSAY_OK) {
        cli_inbox_put_rows(inbox, &rows, listing->news.limit, desk);
        err = present_news_put(&rows, &listing->news, desk);
    }
    fmt_doc_add(doc, listing->desks, desk);
    return cli_context_err(listing->context, present_rows_end(&rows, err));
}

static enum cli_exit add_desk(void *context, struct cli_inbox *inbox)
{
    return add_entry(context, inbox, true);
}

/* Somebody who only reads other desks' checks has news, too. */
static enum cli_exit add_ledger(struct listing *listing)
{
    struct cli_inbox inbox = {.desk.ledger = listing->context->ledger};
    enum cli_exit code =
        cli_context_view(listing->context, STORE_NOW, &inbox.desk.view);

    inbox.desk.unmasked = inbox.desk.view;
    if (code == CLI_DONE) {
        code = add_entry(listing, &inbox, false);
    }
    store_view_end(inbox.desk.view);
    return code;
}

static bool has_anything(const json_t *desks)
{
    static const char *const lists[] = {"waiting", "changes", "checks"};
    size_t count = 0;

    for (size_t i = 0; i < json_array_size(desks); i++) {
        for (size_t at = 0; at < sizeof(lists) / sizeof(lists[0]); at++) {
            count += json_array_size(
                json_object_get(json_array_get(desks, i), lists[at]));
        }
    }
    return count > 0;
}

static enum cli_exit print(struct listing *listing, bool has_node)
{
    struct fmt_doc *doc = &listing->doc;
    json_t *document = fmt_doc_begin(doc, "assay-inbox/1");
    enum cli_exit code;

    fmt_doc_put_time(doc, document, "since", listing->news.since_s);
    fmt_doc_put_bool(doc, document, "has_node", has_node);
    fmt_doc_put(doc, document, "desks", json_incref(listing->desks));
    if (listing->context->json || doc->has_failed) {
        code = cli_doc_print(doc, document);
    } else {
        cli_inbox_print(document);
        json_decref(document);
        code = cli_report_output();
    }
    return code == CLI_DONE && !has_anything(listing->desks) ? CLI_NO : code;
}

static enum cli_exit list(struct cli_context *context,
                          const struct cli_args *args, bool has_node)
{
    const char *since = cli_args_value(args, "since");
    struct listing listing = {.context = context, .news.has_checks = true};
    uint64_t limit = LIMIT_DEFAULT;

    if (!cli_args_number(args, "limit", 1, UINT32_MAX, &limit)) {
        return CLI_USAGE;
    }
    (void)fmt_ago_read(SINCE_DEFAULT, context->now_s, &listing.news.since_s);
    listing.news.limit = (size_t)limit;
    listing.desks = fmt_doc_list(&listing.doc);
    enum cli_exit code =
        since != NULL ? cli_input_time(since, &listing.news.since_s) : CLI_DONE;

    if (code == CLI_DONE) {
        code = cli_inbox_each(context, add_desk, &listing);
    }
    if (code == CLI_DONE && json_array_size(listing.desks) == 0) {
        code = add_ledger(&listing);
    }
    if (code == CLI_DONE) {
        code = print(&listing, has_node);
    }
    json_decref(listing.desks);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool dismisses = cli_args_has(args, "dismiss");
    struct cli_client *client = NULL;
    enum cli_exit code =
        cli_context_open(context, dismisses ? STORE_WRITE : STORE_READ);

    if (code != CLI_DONE) {
        return code;
    }
    const bool has_node = cli_inbox_copy_conditions(context, args);

    if (dismisses) {
        return cli_inbox_dismiss(context, args);
    }
    code = list(context, args, has_node);
    if (code <= CLI_NO && has_node && !context->json &&
        cli_client_open(context, args, true, &client) == CLI_DONE) {
        (void)cli_absent_tell(context, client, true);
    }
    cli_client_close(client);
    return code;
}

static const struct cli_option options[] = {
    {"since", "TIME",
     "show what has arrived from this time on, such as 2h, 7d or 2025-10-09 "
     "(default: " SINCE_DEFAULT ")",
     false, false},
    {"limit", "N", "rows of each kind (default: 10)", false, false},
    {"dismiss", "ID", "close a row that needs nothing more", false, true},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_inbox = {
    .name = "inbox",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Show what waits for you, and what is new.",
    .arguments = "",
    .options = options,
    .details =
        "The first part is the desk app's inbox: what you have to remove, "
        "choose, approve, publish, answer, look at again or repair. Each row "
        "has the commands that deal "
        "with it; replace their words in capitals. You get the rows of the "
        "members whose keys are here, or of the one that --as names. If a row "
        "needs nothing more, --dismiss closes it for the whole desk.\n\n"
        "The second part has the corrections and new checks of your desk and "
        "of those that it shows, the answers to your objections and your "
        "desk's takedowns, by when they arrived in this ledger, whatever "
        "their dates. A day begins at midnight UTC.\n\n"
        "The command needs no node, but only a running node reports trouble on "
        "the server. The exit code is 1 if nothing waits and nothing is new.",
    .example = "assay inbox --since 2h",
    .run = run,
};
