/* SPDX-License-Identifier: Apache-2.0 */
#include "link.h"

#include "../render/json.h"
#include "../report.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "own_node.h"
#include "separation.h"
#include "site.h"
#include "store/teams/choices.h"
#include "store/teams/grants.h"
#include "store/teams/known_nodes.h"
#include "web/room/domain.h"
#include "workflow/partners/request.h"

/* Two requests and the site's file fit into the time that a desk call has. */
#define TIMEOUT_S 20

static const struct {
    const char *word;
    enum cli_exit code;
    const char *text; /* It follows the link. */
} problems[PARTNERS_REASON_COUNT] = {
    [PARTNERS_FAILED] = {"failed", CLI_ENVIRONMENT, NULL},
    [PARTNERS_NOT_A_LINK] = {"not-a-link", CLI_USAGE,
                             "is not a web address. Ask the other desk for its "
                             "link, which its desk app shows under Partners."},
    [PARTNERS_NO_TLS] =
        {"no-tls", CLI_REFUSED,
         "doesn't use https, so somebody else could pose as that desk. Ask for "
         "a link that begins with https://."},
    [PARTNERS_DESK_APP] = {"desk-app", CLI_REFUSED,
                           "is the desk app, not a desk's link. Ask for the "
                           "link that the app shows under Partners."},
    [PARTNERS_PRIVATE] = {"private", CLI_REFUSED,
                          "leads to this computer or a private network. To use "
                          "it anyway, add --allow-private."},
    [PARTNERS_UNREACHABLE] = {"unreachable", CLI_ENVIRONMENT, NULL},
    [PARTNERS_NO_DESK] = {"no-desk", CLI_REFUSED,
                          "leads to no desk. The link may be cut or out of "
                          "date. Ask the "
                          "other desk for its link."},
    [PARTNERS_SEVERAL] = {"several", CLI_REFUSED,
                          "is the room of several desks. Open it, and use the "
                          "address of one desk's page."},
    [PARTNERS_NO_NODE] = {"no-node", CLI_REFUSED,
                          "leads to a desk that has not added that server. One "
                          "of its editors has to, under Settings or with: "
                          "assay desk add"},
    [PARTNERS_FORGED] =
        {"forged", CLI_REFUSED,
         "claims to belong to a desk, but lacks that desk's signature. Don't "
         "use the link, and tell whoever gave it to you."},
    [PARTNERS_BUSY] = {"busy", CLI_ENVIRONMENT,
                       "is busy or out of order. Try again in a few minutes."},
    [PARTNERS_REFUSED] = {"refused", CLI_REFUSED,
                          "did not take the request. Ask the other desk for "
                          "its link again."},
};

enum cli_exit cli_link_explain(const char *text, const struct capture_job *job,
                               enum partners_reason reason)
{
    if (reason == PARTNERS_OK) {
        return CLI_DONE;
    }
    if (reason == PARTNERS_FAILED) {
        return cli_report_err(text, job->err, NULL);
    }
    if (reason == PARTNERS_UNREACHABLE) {
        cli_report("%s can't be reached: %s. Check the link, and try again.",
                   text, job->detail);
    } else {
        cli_report("%s %s", text, problems[reason].text);
    }
    return problems[reason].code;
}

enum cli_exit cli_link_report(struct cli_link *link,
                              enum partners_reason reason)
{
    if (reason != PARTNERS_OK) {
        link->problem = problems[reason].word;
    }
    return cli_link_explain(cli_args_positional(link->args, 0), &link->link.job,
                            reason);
}

static void put_label(struct cli_term *term, const char *label,
                      struct assay_bytes text)
{
    cli_putf(term, CLI_DIM, "%s ", label);
    cli_put_text(term, CLI_PLAIN, text, CLI_LINE);
}

static void show(const struct cli_link *link, FILE *out)
{
    const struct partners_contact *contact = &link->link.contact;
    const struct assay_contact *proved = &contact->proved;
    struct cli_term term;

    cli_term_open(&term, out, NULL);
    cli_put_text(&term, CLI_BOLD, proved->name, CLI_LINE);
    cli_put(&term, CLI_PLAIN, " ");
    cli_put_id(&term, CLI_DIM, ASSAY_ID_TEAM, proved->team.hash, FMT_ID_CHARS);
    cli_end(&term);
    put_label(&term, "Server:", assay_bytes_of(contact->address));
    cli_end(&term);
    if (link->site.data != NULL) {
        put_label(&term, "Site:", link->site);
        cli_put(&term, link->is_confirmed ? CLI_GOOD : CLI_WARN,
                link->is_confirmed ? " confirms this desk."
                                   : " does not confirm this desk.");
    } else {
        cli_put(&term, CLI_WARN,
                link->link.is_unsigned
                    ? "The desk has not signed for this server, so nothing "
                      "confirms its name or id."
                    : "It names no site that could confirm its name.");
    }
    cli_end(&term);
    if (proved->alliance.data != NULL) {
        put_label(&term, "It keeps an alliance:", proved->alliance);
        cli_putf(&term, CLI_PLAIN, " (%zu %s)", proved->member_count,
                 proved->member_count == 1 ? "desk" : "desks");
        cli_end(&term);
    }
    cli_term_close(&term);
    (void)fflush(out);
}

static enum cli_exit check_expected(struct cli_link *link)
{
    const char *expected = cli_args_value(link->args, "expect");
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, link->link.contact.proved.team.hash, id);
    if (expected == NULL || strcmp(expected, id) == 0) {
        return CLI_DONE;
    }
    cli_report("the link leads to another team than you expect: %s", id);
    return cli_link_refuse(link, "other-team");
}

/* A desk that has named its nodes can sign for its server, too. */
static enum cli_exit check_records(struct cli_link *link)
{
    const struct partners_contact *contact = &link->link.contact;
    struct store_view *view = NULL;
    const bool has_view =
        link->context->ledger != NULL &&
        store_view_begin(link->context->ledger, STORE_NOW, &view) == ASSAY_OK;
    const bool is_revoked =
        has_view && partners_contact_is_revoked(view, contact);
    const bool lacks_signature =
        has_view && link->link.is_unsigned &&
        store_team_next_node(view, &contact->proved.team,
                             &(struct assay_desk_node){}) == ASSAY_OK;

    store_view_end(view);
    if (lacks_signature) {
        return cli_link_report(link, PARTNERS_NO_NODE);
    }
    if (is_revoked) {
        cli_report("the desk has revoked the key that named this server. Ask "
                   "the desk for its link.");
    }
    return is_revoked ? cli_link_refuse(link, "forged") : CLI_DONE;
}

enum cli_exit cli_link_follow(struct cli_link *link,
                              struct cli_context *context,
                              const struct cli_args *args, FILE *out)
{
    const struct assay_contact *proved = &link->link.contact.proved;
    const bool allows_private = cli_args_has(args, "allow-private");

    link->context = context;
    link->args = args;
    link->link.job = (struct capture_job){.ledger = context->ledger,
                                          .now_s = context->now_s,
                                          .allows_private = allows_private,
                                          .timeout_s = TIMEOUT_S};
    enum cli_exit code = cli_link_report(
        link, partners_link_follow(&link->link, cli_args_positional(args, 0)));

    code = code == CLI_DONE ? check_records(link) : code;
    if (code != CLI_DONE) {
        return code;
    }
    link->is_followed = true;
    link->site = web_domain_split(proved->site).origin;
    link->is_confirmed =
        cli_site_confirms(link->site, &proved->team, allows_private);
    if (!context->json) {
        show(link, out);
    }
    return check_expected(link);
}

enum cli_exit cli_link_read_room(struct cli_link *link,
                                 const struct cli_args *args,
                                 struct partners_room *room_out)
{
    const char *text = cli_args_positional(args, 0);

    link->args = args;
    link->link.job = (struct capture_job){
        .allows_private = cli_args_has(args, "allow-private"),
        .timeout_s = TIMEOUT_S};
    return cli_link_report(
        link, partners_link_read_room(&link->link, text, room_out));
}

enum cli_exit cli_link_refuse(struct cli_link *link, const char *problem)
{
    link->problem = problem;
    return CLI_REFUSED;
}

enum cli_exit cli_link_send(struct cli_link *link, json_t *request)
{
    return cli_link_report(
        link, partners_link_send(&link->link, request, &link->is_granted));
}

enum cli_exit cli_link_ask(struct cli_link *link, const struct assay_id *desk,
                           enum store_partner_sort sort)
{
    json_t *contact = NULL;
    const struct store_partner tie = {
        .desk = *desk,
        .sort = sort == STORE_ASKS_MEMBER ? STORE_ALLIANCE : STORE_PARTNER,
        .team = link->link.contact.proved.team};
    /* The node runs the command with --once, for a member with another key. */
    enum cli_exit code = cli_separation_retract(
        link->context, &tie, !cli_args_has(link->args, "once"));

    if (code != CLI_DONE) {
        return code;
    }
    code = cli_own_node_contact(link->context, desk, &contact);

    if (code != CLI_DONE) {
        link->problem = code == CLI_REFUSED ? "own-node" : NULL;
        return code;
    }
    return cli_link_send(
        link,
        partners_request_new(sort, &link->link.contact.proved.team, contact));
}

enum assay_err cli_link_note(const struct cli_link *link,
                             struct store_batch *batch)
{
    const struct assay_id *team = &link->link.contact.proved.team;
    enum assay_err err = ASSAY_OK;

    if (link->link.job.allows_private && !cli_args_has(link->args, "once")) {
        err = store_known_nodes_allow_private(batch, team);
    }
    return err == ASSAY_OK && link->is_confirmed
               ? store_choice_put(batch, STORE_CHOICE_DOMAIN, team, link->site)
               : err;
}

static json_t *desk_json(struct fmt_doc *doc, const struct cli_link *link)
{
    const struct partners_contact *contact = &link->link.contact;
    const struct assay_contact *proved = &contact->proved;
    json_t *desk = fmt_doc_object(doc);

    fmt_doc_put_id(doc, desk, "id", ASSAY_ID_TEAM, proved->team.hash);
    fmt_doc_put_text(doc, desk, "name", proved->name);
    fmt_doc_put_id(doc, desk, "node", ASSAY_ID_NODE, proved->node.bytes);
    fmt_doc_put_word(doc, desk, "address", contact->address);
    fmt_doc_put_text(doc, desk, "site", link->site);
    fmt_doc_put_bool(doc, desk, "is_confirmed", link->is_confirmed);
    fmt_doc_put_text(doc, desk, "alliance", proved->alliance);
    fmt_doc_put_number(doc, desk, "member_count", proved->member_count);
    return desk;
}

enum cli_exit cli_link_end(struct cli_link *link, enum cli_exit code)
{
    struct fmt_doc doc = {false};
    enum cli_exit printed = CLI_DONE;

    if (link->context != NULL && link->context->json) {
        json_t *document = fmt_doc_begin(&doc, "assay-link/1");

        if (code != CLI_DONE && link->problem == NULL) {
            link->problem = problems[PARTNERS_FAILED].word;
        }
        fmt_doc_put(&doc, document, "desk",
                    link->is_followed ? desk_json(&doc, link) : json_null());
        fmt_doc_put_bool(&doc, document, "is_granted", link->is_granted);
        fmt_doc_put_word(&doc, document, "problem", link->problem);
        printed = cli_doc_print(&doc, document);
    }
    partners_link_clear(&link->link);
    return code == CLI_DONE ? printed : code;
}
