/* SPDX-License-Identifier: Apache-2.0 */
#include "../cited/cited.h"
#include "../report.h"

#include <string.h>

/* Each job's options stand together, and the first of them is in jobs. */
static const struct cli_option options[] = {
    {"sites", NULL, "rank sites instead of pages", false, false},
    {"limit", "N", "how many to show (default: 50)", false, false},
    {"after", "N", "go on where an earlier list stopped; its last line gives N",
     false, false},

    {"retracted", NULL, "sign a notice that the publisher has retracted it",
     false, false},
    {"corrected", NULL, "sign a notice that the publisher has corrected it",
     false, false},
    {"gone", NULL, "sign a notice that the page is gone", false, false},
    {"moved", "URL", "sign a notice that the page has moved there", false,
     false},
    {"adopt", NULL, "sign the notice of a desk that counts as your own", false,
     false},
    {"reason", "TEXT", "the notice's reason (- reads standard input)", false,
     false},
    {"capture", "CAPTURE", "a saved copy as evidence, or its file", false,
     false},
    {"archive", "URL", "the address of a copy in a web archive", false, false},
    CLI_EFFECT_OPTIONS,

    {"revisit", NULL, "look again at the sources of your published checks",
     false, false},
    {"allow-private", NULL,
     "with --revisit: fetch from this computer and private networks, too",
     false, false},
    {0}};

struct job {
    const char *first_option;
    enum cli_exit (*run)(struct cli_context *context,
                         const struct cli_args *args);
};

static const struct job jobs[] = {{"sites", cli_cited_list},
                                  {"retracted", cli_cited_notice},
                                  {"revisit", cli_cited_revisit},
                                  {"", nullptr}};

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const struct job *owner = jobs;
    const struct job *job = jobs;
    const char *given = nullptr;

    for (const struct cli_option *at = options; at->name != nullptr; at++) {
        owner += strcmp(at->name, owner[1].first_option) == 0;
        if (!cli_args_has(args, at->name)) {
            continue;
        }
        if (given != nullptr && owner != job) {
            cli_report("--%s does not go with --%s. See: assay help cited",
                       at->name, given);
            return CLI_USAGE;
        }
        given = at->name;
        job = owner;
    }
    if (job->run == cli_cited_notice && args->positional_count == 0) {
        cli_report("--%s needs the address of a page. See: assay help cited",
                   given);
        return CLI_USAGE;
    }
    if (job->run == cli_cited_revisit && !cli_args_has(args, "revisit")) {
        cli_report("--%s goes only with --revisit.", given);
        return CLI_USAGE;
    }
    if (args->positional_count > 0 &&
        (job->run == cli_cited_revisit || cli_args_has(args, "sites"))) {
        cli_report("--%s takes no address. See: assay help cited",
                   job->run == cli_cited_revisit ? "revisit" : "sites");
        return CLI_USAGE;
    }
    return job->run(context, args);
}

const struct cli_command cli_cmd_cited = {
    .name = "cited",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "List the verdicts that rest on a page, or sign a notice on it.",
    .arguments = "[URL|SITE|DOI]",
    .positional_max = 1,
    .options = options,
    .details =
        "Without an address, ranks the cited pages by how many current "
        "verdicts rest on each, directly or through a trace. With a page, a "
        "site or a DOI, lists those verdicts, your desk's first, and marks "
        "each that has no other origin. Forms of one address count as one, as "
        "in assay search, and so do all addresses with the same DOI, except "
        "for --gone and --moved.\n\nA notice tells readers what has become of "
        "a page, "
        "beside every source that has it. Only --retracted makes verdicts "
        "stale, and only your desk's earlier ones. No rating changes. To "
        "correct a notice, give it again; a retraction stays until you "
        "withdraw it. To withdraw one: assay retract RECORD. "
        "A checker's notice waits for assay endorse. The file of --capture is "
        "not released.\n\n--revisit fetches the sources of your published "
        "checks again, and obeys robots.txt and each host's pauses. A run that "
        "was stopped goes on with the other pages. It reports pages that gave "
        "404 or 410 on two different days, have moved for good, have lost a "
        "quote or have another title, and puts them into the inbox. It signs "
        "nothing. Outside a terminal, it prints only new findings, and fails "
        "only if no page could be read.",
    .example = "assay cited --sites",
    .run = run,
};
