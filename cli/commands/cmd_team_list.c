/* SPDX-License-Identifier: Apache-2.0 */
#include <stdio.h>
#include <stdlib.h>

#include "../context.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "present/json/team.h"
#include "store/chain/item.h"
#include "store/lists.h"

/* The list under way; doc is NULL for text. */
struct teams {
    struct store_view *view;
    struct assay_id *own;
    size_t own_count;
    struct store_teams counted;
    struct fmt_doc *doc;
    json_t *list;
    size_t count;
};

static void add_team(struct teams *teams, const struct assay_id *team)
{
    struct assay_bytes name = store_team_name(teams->view, team);
    const char *counted = present_team_counts_as(
        teams->view, &(struct store_teams){teams->own, teams->own_count},
        &teams->counted, team);
    char text[ASSAY_ID_TEXT_MAX];
    char head[ASSAY_ID_TEXT_MAX + 16];

    teams->count++;
    if (teams->doc != NULL) {
        fmt_doc_add(teams->doc, teams->list,
                    present_team_brief(teams->doc, teams->view, team, counted));
        return;
    }
    assay_id_format(ASSAY_ID_TEAM, team->hash, text);
    (void)snprintf(head, sizeof(head), "%s  %-7s", text, counted);
    cli_term_entry(stdout, head, name);
}

static enum cli_exit list_teams(struct cli_context *context,
                                struct teams *teams)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;
    enum cli_exit code = cli_context_own_teams(context, teams->view,
                                               &teams->own, &teams->own_count);

    if (code == CLI_DONE) {
        code = cli_context_counted(context, teams->view, &teams->counted.ids,
                                   &teams->counted.count);
    }
    while (code == CLI_DONE && err == ASSAY_OK) {
        err = store_list_next(teams->view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            add_team(teams, &row.record.id);
        }
    }
    store_teams_clear(&teams->counted);
    free(teams->own);
    if (code == CLI_DONE && err != ASSAY_E_NOT_FOUND) {
        code = cli_report_err("the list of teams", err, NULL);
    }
    return code;
}

static enum cli_exit print_json(struct cli_context *context,
                                struct teams *teams)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-teams/1");
    enum cli_exit code;

    teams->doc = &doc;
    teams->list = fmt_doc_list(&doc);
    code = list_teams(context, teams);
    fmt_doc_put(&doc, document, "teams", teams->list);
    if (code != CLI_DONE) {
        json_decref(document);
        return code;
    }
    return cli_doc_print(&doc, document);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct teams teams = {0};
    enum cli_exit code = cli_context_view(context, STORE_NOW, &teams.view);

    (void)args;
    if (code == CLI_DONE) {
        code = context->json ? print_json(context, &teams)
                             : list_teams(context, &teams);
    }
    store_view_end(teams.view);
    if (code != CLI_DONE || teams.count > 0) {
        return code;
    }
    if (!context->json) {
        cli_note("No teams are known here. Create one with: assay team found "
                 "--name NAME");
    }
    return CLI_NO;
}

const struct cli_command cli_cmd_team_list = {
    .name = "team",
    .lists_texts = true,
    .sub = "list",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "List known teams, and whose verdicts count here.",
    .arguments = "",
    .example = "assay team list",
    .run = run,
};
