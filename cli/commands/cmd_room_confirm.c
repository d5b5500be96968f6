/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/messages.h"
#include "../partners/site.h"
#include "../report.h"
#include "../write/room_choice.h"
#include "protocol/reading/ascii.h"
#include "web/room/domain.h"
#include "workflow/capture/fetch.h"

#include <stdio.h>

struct question {
    struct assay_id team;
    char id[ASSAY_ID_TEXT_MAX];
    char url[ASSAY_URL_MAX + sizeof(WEB_DOMAIN_FILE)];
    struct assay_bytes origin; /* The beginning of url. */
};

static enum cli_exit find_site(struct cli_context *context, bool allows_http,
                               struct question *question)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    struct assay_bytes origin = web_domain_of(view, &question->team).origin;
    if (assay_ascii_has(origin, 0, allows_http ? "http" : "https:")) {
        (void)snprintf(question->url, sizeof(question->url),
                       "%.*s" WEB_DOMAIN_FILE, (int)origin.len,
                       (const char *)origin.data);
        question->origin =
            (struct assay_bytes){(const uint8_t *)question->url, origin.len};
        assay_id_format(ASSAY_ID_TEAM, question->team.hash, question->id);
    } else {
        cli_report("the team's profile names no https site. The team can add "
                   "one: assay team profile --url URL");
        code = CLI_NO;
    }
    store_view_end(view);
    return code;
}

static enum cli_exit take_answer(struct cli_context *context,
                                 const struct question *question,
                                 const struct fmt_exchange *answer)
{
    unsigned status = fmt_http_status(assay_buffer_bytes(&answer->head));
    enum cli_exit code;

    if (status >= 500 || status == 429) {
        cli_report("%s answers with status %u. Try again later.", question->url,
                   status);
        return CLI_ENVIRONMENT;
    }
    if (cli_site_names_team(answer, question->id)) {
        code = cli_choose(context, STORE_CHOICE_DOMAIN, &question->team,
                          &question->origin);
        if (code == CLI_DONE) {
            cli_note("%s confirms the team.", question->url);
        }
        return code;
    }
    code = cli_choose(context, STORE_CHOICE_DOMAIN, &question->team, NULL);
    cli_report("%s does not confirm the team. It must be a text file with this "
               "line: %s",
               question->url, question->id);
    return code == CLI_DONE ? CLI_NO : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct capture_job job = {.allows_private =
                                  cli_args_has(args, "allow-private"),
                              .timeout_s = CAPTURE_FETCH_TIMEOUT_S};
    struct capture_visit visit = {0};
    struct question question;
    enum cli_exit code = cli_choice_find(context, cli_args_positional(args, 0),
                                         ASSAY_KIND_FOUND, &question.team);

    if (code == CLI_DONE) {
        code = find_site(context, job.allows_private, &question);
    }
    if (code == CLI_DONE) {
        code = cli_capture_report(
            &job, capture_fetch_page(&job, question.url, &visit));
    }
    if (code == CLI_DONE) {
        code = take_answer(context, &question, capture_visit_page(&visit));
    }
    capture_visit_clear(&visit);
    return code;
}

static const struct cli_option options[] = {
    {"allow-private", NULL,
     "accept a site in your own network, also without TLS", false, false},
    {0}};

const struct cli_command cli_cmd_room_confirm = {
    .name = "room",
    .sub = "confirm",
    .summary = "Check that a team's own web site confirms the team.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Anybody can give a team any name. This command "
               "fetches " WEB_DOMAIN_FILE
               " from the site in the team's profile. If the file has the "
               "team's id as a line, readers see the site beside the name. If "
               "not, an earlier confirmation ends.",
    .example = "assay room confirm team1qxy...",
    .run = run,
};
