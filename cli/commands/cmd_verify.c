/* SPDX-License-Identifier: Apache-2.0 */
#include "../hints.h"
#include "../query/resolve.h"
#include "../query/resolve_text.h"
#include "../report.h"
#include "../verify/verify.h"
#include "../verify/verify_proof.h"
#include "../write/covers.h"
#include "store/url/split.h"

#include <strings.h>
#include <sys/stat.h>

/* A mistyped name of a file must not verify some claim instead. So only an
 * address, or several words without a slash or a dot, are looked up. */
static bool is_path(const char *text)
{
    struct stat about;

    if (stat(text, &about) == 0) {
        return true;
    }
    if (store_url_begins(assay_bytes_of(text), 0)) {
        return false;
    }
    if (cli_hint_begins_as_id(text)) {
        return strchr(text, '/') != NULL;
    }
    return strchr(text, ' ') == NULL || strpbrk(text, "/.") != NULL;
}

static bool is_id(const char *text)
{
    struct assay_id_prefix prefix;

    return assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK;
}

static enum cli_exit verify_here(struct cli_context *context, const char *text)
{
    struct store_view *view = NULL;
    struct assay_id id;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && text == NULL) {
        code = cli_verify_all(view, context->json);
    } else if (code == CLI_DONE) {
        code = cli_resolve_record(context, view, text, &id);
        if (code == CLI_DONE) {
            code = cli_verify_record(view, &id, context->json);
            cli_cover_tell_takedown(context, view, &id);
        }
    }
    store_view_end(view);
    return code;
}

/* The words may be meant as a file, so the claim must have all of them.
 * Otherwise it is the file that is missing. */
static enum cli_exit verify_words(struct cli_context *context,
                                  const struct cli_args *args)
{
    const struct cli_resolve_options options = {.needs_all_words = true};
    const char *text = cli_args_positional(args, 0);
    struct store_view *view = NULL;
    struct cli_found claim;
    char id[ASSAY_ID_TEXT_MAX];
    const bool is_found =
        !cli_verify_asks(args) &&
        cli_context_view(context, STORE_NOW, &view) == CLI_DONE &&
        cli_resolve_text(context, view, text, options, &claim) == CLI_DONE;

    store_view_end(view);
    if (!is_found) {
        return cli_verify_file(args, context->now_s, context->json);
    }
    cli_note("There is no file of that name. This is the claim with these "
             "words in your ledger.");
    assay_id_format(ASSAY_ID_CLAIM, claim.id.hash, id);
    return verify_here(context, id);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct fmt_claim_page page;

    if (cli_args_has(args, "all") == (text != NULL)) {
        cli_report("give a record, a file or --all. See: assay help verify");
        return CLI_USAGE;
    }
    if (text != NULL && fmt_claim_page_read(assay_bytes_of(text), &page)) {
        return cli_verify_page(&page, args, context->json, false);
    }
    if (text != NULL && is_path(text)) {
        return cli_verify_file(args, context->now_s, context->json);
    }
    if (text != NULL && !cli_hint_begins_as_id(text) &&
        strchr(text, ' ') != NULL) {
        return verify_words(context, args);
    }
    if (cli_verify_asks(args)) {
        cli_report("--ask and --room need a proof. To write one: assay prove "
                   "CLAIM -o FILE");
        return CLI_USAGE;
    }
    if (text != NULL && cli_hint_begins_as_id(text) && !is_id(text)) {
        cli_report("\"%s\" is neither a file nor the id of a record. To see "
                   "ids: assay log",
                   text);
        return CLI_USAGE;
    }
    return verify_here(context, text);
}

static const struct cli_option options[] = {
    {"all", NULL, "verify every record in this ledger", false, false},
    {"full", NULL, "show each proof of a thread's folder in full", false,
     false},
    {"ask", NULL, "ask the rooms that a proof names for a second opinion",
     false, false},
    {"room", "URL", "ask this room instead", false, true},
    {"allow-private", NULL, "also ask rooms in your own network", false, false},
    {"ca", "FILE", "trust time-stamps by these certificates, not the system's",
     false, false},
    {0},
};

const struct cli_command cli_cmd_verify = {
    .name = "verify",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Verify a record, an exported file or the whole ledger.",
    .arguments = "[RECORD|FILE|URL]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "For a record, checks its signature and text, whether its author had "
        "the right to sign it, and whether a revoked key affects it. The exit "
        "code is 1 if anything is wrong. A withdrawn record passes, and the "
        "output says that it was withdrawn.\n\nFor a file from \"assay "
        "export\" or \"assay prove\", checks everything in it and shows the "
        "verdicts. You need no ledger for that. Of a proof, it also shows who "
        "else had each verdict and saved page, and by when. Of a folder from "
        "\"assay prove --folder\", it checks the saved files, too. Of one from "
        "\"assay prove --thread\", it checks every proof.\n\n"
        "For the address of a claim's page, it fetches the proof from that "
        "room, and also checks the passages around the quotes. FILE can be - "
        "for standard input.\n\n"
        "With --ask, it fetches the claim's proof from partners' rooms and "
        "judges all records together. The exit code is 1 if the file lacks a "
        "correction, a retraction or a revocation, and 4 if no room answered.",
    .example = "assay verify ./proof.assay",
    .run = run,
};
