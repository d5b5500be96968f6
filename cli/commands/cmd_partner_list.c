/* SPDX-License-Identifier: Apache-2.0 */
/* assay partner list: each desk's partners, alliances and requests. */
#include "../partners/desk_server.h"
#include "../render/json.h"
#include "../report.h"
#include "../team_option.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "present/json/network.h"
#include "store/chain/item.h"
#include "store/teams/partners.h"
#include "web/room/desk_room.h"

#include <stdlib.h>

/* "team1" and eight characters. */
#define SHORT_ID_LEN (5 + FMT_ID_CHARS)

static bool is(const json_t *object, const char *key, const char *word)
{
    return assay_bytes_equal(fmt_doc_text(object, key), assay_bytes_of(word));
}

static bool is_true(const json_t *object, const char *key)
{
    return json_is_true(json_object_get(object, key));
}

static void put_member(struct cli_term *term, enum cli_style style,
                       const json_t *object, const char *key)
{
    if (fmt_doc_text(object, key).len > 0) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_text(term, style, fmt_doc_text(object, key), CLI_LINE);
    }
}

static void put_name(struct cli_term *term, const json_t *team)
{
    put_member(term, CLI_BOLD, team, "name");
    cli_putf(term, CLI_DIM, " %.*s", SHORT_ID_LEN,
             json_string_value(json_object_get(team, "id")));
}

/* No line ends between the label and the time. */
static void put_time(struct cli_term *term, const char *label,
                     const json_t *team, const char *key)
{
    const char *time = json_string_value(json_object_get(team, key));

    if (time != NULL) {
        cli_dot(term);
        cli_put_glued(term, CLI_PLAIN, label);
        cli_put_glued(term, CLI_PLAIN, time);
    }
}

static void put_state(struct cli_term *term, const json_t *team)
{
    const bool is_well =
        is(team, "state", "connected") || is(team, "state", "here");

    cli_dot(term);
    if (is(team, "agreement", "ended")) {
        cli_put(term, CLI_WARN, "has ended the partnership");
    } else if (is_well) {
        cli_put(term, CLI_GOOD,
                is(team, "state", "here") ? "on this node" : "connected");
    } else if (is_true(team, "is_indirect")) {
        cli_put(term, CLI_PLAIN, "through other members");
    } else if (is(team, "state", "refused")) {
        cli_put(term, CLI_WARN, "has not accepted you, or no longer does");
    } else if (is(team, "state", "not-running")) {
        cli_put(term, CLI_WARN, "your own node is not running");
    } else {
        cli_put(term, CLI_WARN,
                fmt_doc_text(team, "detail").len > 0 ? "not connected:"
                                                     : "not connected yet");
        put_member(term, CLI_PLAIN, team, "detail");
    }
    if (!is_well) {
        put_time(term, "last heard ", team, "heard");
    }
}

static void print_team(struct cli_term *term, const char *role,
                       const json_t *team, bool is_last)
{
    cli_node_begin(term, is_last);
    cli_put(term, CLI_PLAIN, role);
    put_name(term, team);
    put_state(term, team);
    cli_end(term);
    cli_node_end(term);
}

static void print_leaver(struct cli_term *term, const json_t *team,
                         bool is_for_keeper, bool is_last)
{
    cli_node_begin(term, is_last);
    cli_put(term, CLI_PLAIN, "Member");
    put_name(term, team);
    cli_dot(term);
    cli_put(term, CLI_WARN, "has left the alliance");
    cli_end(term);
    if (is_for_keeper) {
        cli_put(term, CLI_PLAIN,
                "To take it off the list, a root key holder chooses \"Expel\" "
                "under Partners in the desk app.");
        cli_end(term);
    }
    cli_node_end(term);
}

static size_t count_indirect(const json_t *members)
{
    size_t count = 0;

    for (size_t i = 0; i < json_array_size(members); i++) {
        count += is_true(json_array_get(members, i), "is_indirect");
    }
    return count;
}

/* They may be nearly 200, so they come last and share one explanation. */
static void print_indirect(struct cli_term *term, const json_t *members)
{
    size_t left = count_indirect(members);

    cli_node_begin(term, true);
    cli_putf(term, CLI_PLAIN, "The checks of %zu %s come through other members",
             left, left == 1 ? "desk" : "desks");
    cli_end(term);
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *team = json_array_get(members, i);

        if (is_true(team, "is_indirect")) {
            cli_node_begin(term, --left == 0);
            cli_put(term, CLI_PLAIN, "Member");
            put_name(term, team);
            put_time(term, "last heard ", team, "heard");
            put_time(term, "last record ", team, "last_record");
            cli_end(term);
            cli_node_end(term);
        }
    }
    cli_node_end(term);
}

static void print_members(struct cli_term *term, const json_t *members,
                          bool is_for_keeper)
{
    size_t left = json_array_size(members);

    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *team = json_array_get(members, i);

        if (is_true(team, "has_left")) {
            print_leaver(term, team, is_for_keeper, --left == 0);
        } else if (!is_true(team, "is_indirect")) {
            print_team(term, "Member", team, --left == 0);
        }
    }
    if (left > 0) {
        print_indirect(term, members);
    }
}

static void print_alliance(struct cli_term *term, const json_t *alliance,
                           bool is_last)
{
    const json_t *members = json_object_get(alliance, "members");
    const bool is_own = is_true(alliance, "is_own");

    cli_node_begin(term, is_last);
    cli_put(term, CLI_PLAIN, "Alliance");
    put_member(term, CLI_BOLD, alliance, "name");
    cli_dot(term);
    if (is_own) {
        cli_put(term, CLI_PLAIN, "kept by this desk");
    } else if (is_true(alliance, "is_member")) {
        cli_put(term, CLI_GOOD, "member");
    } else {
        cli_put(term, CLI_WARN, "not on its list");
    }
    cli_end(term);
    if (!is_own) {
        print_team(term, "Keeper", json_object_get(alliance, "keeper"),
                   json_array_size(members) == 0);
    }
    print_members(term, members, is_own);
    cli_node_end(term);
}

static void print_request(struct cli_term *term, const json_t *request,
                          bool is_last)
{
    cli_node_begin(term, is_last);
    cli_put(term, CLI_WARN, "Request");
    put_name(term, request);
    put_member(term, CLI_PLAIN, request, "address");
    cli_end(term);
    cli_put(term, CLI_PLAIN,
            is(request, "for", "partner")
                ? "To be partners: assay partner accept NAME"
                : "Asks to join the alliance. A root key holder can admit it "
                  "in the desk app.");
    cli_end(term);
    cli_node_end(term);
}

static size_t count_of(const json_t *desk)
{
    return json_array_size(json_object_get(desk, "partners")) +
           json_array_size(json_object_get(desk, "alliances")) +
           json_array_size(json_object_get(desk, "requests"));
}

static void print_desk(struct cli_term *term, const json_t *desk)
{
    size_t left = count_of(desk);
    size_t i = 0;
    json_t *entry = NULL;

    if (json_is_null(json_object_get(desk, "id"))) {
        cli_put(term, CLI_BOLD, "This ledger has no desk yet.");
    } else {
        put_name(term, desk);
    }
    cli_end(term);
    if (fmt_doc_text(desk, "link").len > 0) {
        cli_put(term, CLI_DIM, "Its link:");
        put_member(term, CLI_PLAIN, desk, "link");
        cli_end(term);
    }
    json_array_foreach(json_object_get(desk, "requests"), i, entry)
    {
        print_request(term, entry, --left == 0);
    }
    json_array_foreach(json_object_get(desk, "partners"), i, entry)
    {
        print_team(term, "Partner", entry, --left == 0);
    }
    json_array_foreach(json_object_get(desk, "alliances"), i, entry)
    {
        print_alliance(term, entry, --left == 0);
    }
}

static enum assay_err add_desk(struct fmt_doc *doc, json_t *list,
                               const struct present_network_question *question)
{
    const bool is_desk = !assay_id_equal(question->desk, STORE_EVERY_DESK);
    char link[ASSAY_URL_MAX + 1] = "";
    json_t *object = fmt_doc_object(doc);
    enum assay_err err =
        is_desk ? web_desk_room_link(question->ledger, question->view,
                                     question->desk, link)
                : ASSAY_OK;

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM,
                   is_desk ? question->desk->hash : NULL);
    fmt_doc_put_text(doc, object, "name",
                     store_team_name(question->view, question->desk));
    fmt_doc_put_word(doc, object, "link", link[0] != '\0' ? link : NULL);
    if (err == ASSAY_OK) {
        err = present_network_put(doc, object, question);
    }
    fmt_doc_add(doc, list, object);
    return err;
}

/* A server that can't be asked leaves this ledger's own entries in the list. */
static void ask_server(struct cli_context *context, json_t *desk)
{
    struct cli_desk_server server = {};
    struct assay_id team;
    json_t *network = NULL;
    const enum cli_exit code =
        fmt_doc_id(desk, "id", ASSAY_ID_TEAM, team.hash)
            ? cli_desk_server_network(context, &team, &server, &network)
            : CLI_DONE;

    if (code == CLI_DONE) {
        (void)json_object_update_existing(desk, network);
    } else {
        cli_note("The list lacks the requests that only the desk's "
                 "server has.");
    }
    json_decref(network);
}

static enum cli_exit print(const struct cli_context *context,
                           struct fmt_doc *doc, json_t *desks)
{
    struct cli_term term;
    enum cli_exit code = CLI_DONE;
    size_t count = 0;

    for (size_t i = 0; i < json_array_size(desks); i++) {
        count += count_of(json_array_get(desks, i));
    }
    if (context->json) {
        json_t *document = fmt_doc_begin(doc, "assay-partners/1");

        fmt_doc_put(doc, document, "desks", json_incref(desks));
        code = cli_doc_print(doc, document);
        return code == CLI_DONE && count == 0 ? CLI_NO : code;
    }
    cli_term_open(&term, stdout, NULL);
    for (size_t i = 0; i < json_array_size(desks); i++) {
        print_desk(&term, json_array_get(desks, i));
    }
    cli_term_close(&term);
    if (count == 0) {
        (void)fflush(stdout);
        cli_note("No partners yet. To ask a desk: assay partner add LINK");
    }
    return count == 0 ? CLI_NO : CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct fmt_doc doc = {false};
    struct assay_id one = *STORE_EVERY_DESK;
    struct assay_id *own = NULL;
    struct present_network_question question = {.now_s = context->now_s};
    size_t count = 0;
    json_t *desks = fmt_doc_list(&doc);
    enum cli_exit code = cli_context_view(context, STORE_NOW, &question.view);

    (void)args;
    question.ledger = context->ledger;
    if (code == CLI_DONE) {
        code =
            context->team_option != NULL
                ? cli_team_option_desk(context, question.view, &one)
                : cli_context_own_teams(context, question.view, &own, &count);
    }
    for (size_t i = 0; code == CLI_DONE && (i == 0 || i < count); i++) {
        question.desk = count > 0 ? &own[i] : &one;
        code = cli_context_err(context, add_desk(&doc, desks, &question));
    }
    store_view_end(question.view);
    for (size_t i = 0; code == CLI_DONE && i < json_array_size(desks); i++) {
        ask_server(context, json_array_get(desks, i));
    }
    if (code == CLI_DONE) {
        code = print(context, &doc, desks);
    }
    json_decref(desks);
    free(own);
    return code;
}

const struct cli_command cli_cmd_partner_list = {
    .name = "partner",
    .sub = "list",
    .team = CLI_TEAM_HEEDED,
    .summary = "List partners, alliances and requests.",
    .arguments = "",
    .details =
        "For each desk of this ledger, the list shows the desk's link, and "
        "whether the node of each partner or alliance member is connected. If "
        "not, it says why, and when that node was last heard. In a large "
        "alliance, the node is connected to only a few members, and the list "
        "says whose checks come through these. It also says which members "
        "have left.",
    .example = "assay partner list",
    .run = run,
};
