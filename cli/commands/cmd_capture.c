/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/sign_capture.h"
#include "../capture/viewer.h"
#include "../render/paging.h"
#include "../report.h"
#include "../write/input.h"
#include "../write/originals.h"
#include "../write/record_builder.h"
#include "../write/same_file.h"
#include "store/url/split.h"
#include "workflow/capture/fetch.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct cli_option options[] = {
    {"url", "URL", "the web address of the page", false, false},
    {"media-type", "TYPE",
     "the file's type, such as text/html (default: from its name)", false,
     false},
    {"title", "TEXT", "the title of the page or file", false, false},
    {"author", "NAME", "who wrote it", false, false},
    {"published", "DATE", "the date of publication", false, false},
    {"captured-at", "TIME", "when the copy was saved", false, false},
    CLI_WHOLE_OPTION,
    CLI_APART_OPTION,
    {"allow-private", NULL,
     "fetch from this computer and private networks, too", false, false},
    {"timeout", "SECONDS", "how long fetching may take (default: 60)", false,
     false},
    {"browser", NULL, "run the page in Chromium, and save a picture, too",
     false, false},
    {"warc", "FILE", "save the pages in a WARC file", false, false},
    {"wacz", "FILE", "save the pages in a WACZ file", false, false},
    {"all", NULL, "save every file and copy in the archive", false, false},
    {"max-bytes", "N", "save nothing if it would take more than N bytes", false,
     false},
    {"open", "ID", "show the file of a capture", false, false},
    {"text", "ID", "print the text of a capture, to quote from", false, false},
    {"pages", NULL, "with --text: print a form feed before each page of a PDF",
     false, false},
    {"publish", NULL, "publish it now, without waiting for a verdict", false,
     false},
    {"unsigned", NULL,
     "save the files, and leave the signing to another program", false, false},
    CLI_YES_OPTION,
    {NULL, NULL, NULL, false, false}};

/* What the command works on. */
enum job {
    JOB_FILE = 1,
    JOB_FETCH = 2,
    JOB_BROWSER = 4,
    JOB_ARCHIVE = 8,
    JOB_ARCHIVED_PAGE = 16,
    JOB_OPEN = 32,
    JOBS_WEB = JOB_FETCH | JOB_BROWSER,
    JOBS_SINGLE = JOB_FILE | JOBS_WEB | JOB_ARCHIVED_PAGE
};

#define FOR_WEB                                                                \
    "is for fetching, not for a file or an archive. Leave it out, or give "    \
    "only a web address"
#define FOR_SINGLE "describes one page. Choose the page with --url URL"

/* The jobs that each option is for. */
static const struct {
    const char *name;
    unsigned jobs;
    const char *otherwise;
} uses[] = {
    {"url", JOB_FILE | JOB_ARCHIVED_PAGE,
     "is for a file or an archive. A fetched page has its own address"},
    {"media-type", JOB_FILE | JOB_FETCH | JOB_ARCHIVED_PAGE,
     "can't be used with --browser or for a whole archive. Leave it out"},
    {"title", JOBS_SINGLE, FOR_SINGLE},
    {"author", JOBS_SINGLE, FOR_SINGLE},
    {"published", JOBS_SINGLE, FOR_SINGLE},
    {"captured-at", JOB_FILE,
     "is for a file. A fetched or archived page has its own time"},
    {"apart", JOB_FILE, "is for a file. Leave it out"},
    {"allow-private", JOBS_WEB, FOR_WEB},
    {"timeout", JOBS_WEB, FOR_WEB},
    {"browser", JOBS_WEB, FOR_WEB},
    {"all", JOB_ARCHIVE | JOB_ARCHIVED_PAGE,
     "needs --warc FILE or --wacz FILE"},
    {"whole", JOBS_SINGLE | JOB_ARCHIVE, "needs something to save"},
    {"unsigned", JOBS_SINGLE | JOB_ARCHIVE, "needs something to save"},
    {"publish", JOBS_SINGLE | JOB_ARCHIVE, "needs something to save"},
    {"max-bytes", JOBS_SINGLE | JOB_ARCHIVE, "needs something to save"},
    {"pages", JOB_OPEN, "needs --text ID"},
};

/* The file, address or id to work on; NULL unless there is exactly one. */
static const char *find_job(const struct cli_args *args, enum job *job_out)
{
    const char *word = cli_args_positional(args, 0);
    size_t archives =
        cli_args_count(args, "warc") + cli_args_count(args, "wacz");

    if (args->positional_count + archives + cli_args_count(args, "open") +
            cli_args_count(args, "text") !=
        1) {
        cli_report("%s",
                   archives == 1 && word != NULL
                       ? "too many arguments. To choose a page of the archive, "
                         "use --url URL."
                       : "give one file or web address, or one of --warc, "
                         "--wacz, --text and --open. See: assay help capture");
        return NULL;
    }
    if (archives == 1) {
        *job_out = cli_args_has(args, "url") ? JOB_ARCHIVED_PAGE : JOB_ARCHIVE;
        return cli_args_value(args,
                              cli_args_has(args, "warc") ? "warc" : "wacz");
    }
    if (word == NULL) {
        *job_out = JOB_OPEN;
        return cli_args_value(args,
                              cli_args_has(args, "open") ? "open" : "text");
    }
    *job_out = JOB_FILE;
    if (store_url_begins(assay_bytes_of(word), 0)) {
        *job_out = cli_args_has(args, "browser") ? JOB_BROWSER : JOB_FETCH;
    }
    return word;
}

static bool do_options_fit(const struct cli_args *args, enum job job)
{
    for (size_t i = 0; i < sizeof(uses) / sizeof(uses[0]); i++) {
        if (cli_args_has(args, uses[i].name) && (uses[i].jobs & job) == 0) {
            cli_report("--%s %s.", uses[i].name,
                       job == JOB_OPEN
                           ? "can't be used with --open or --text. Leave it out"
                           : uses[i].otherwise);
            return false;
        }
    }
    return true;
}

/* The file to capture; "-" is standard input. */
static enum cli_exit open_file(const char *path, int *fd_out)
{
    struct stat info;
    int fd = STDIN_FILENO;

    if (strcmp(path, "-") != 0) {
        fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);
    }
    if (fd < 0) {
        const char *why = strerror(errno);
        const char *slash = strchr(path, '/');
        /* As in "example.org/page" and "ftp://example.org". */
        bool is_like_address = slash != NULL && path[0] != '.' &&
                               path + strcspn(path, ".:") < slash;

        cli_report("%s: %s%s", path, why,
                   is_like_address
                       ? ". A web address must begin with https:// or http://."
                       : "");
        return CLI_ENVIRONMENT;
    }
    if (fstat(fd, &info) == 0 && S_ISDIR(info.st_mode)) {
        cli_report("%s is a folder. Capture the files in it one by one.", path);
        (void)close(fd);
        return CLI_USAGE;
    }
    *fd_out = fd;
    return CLI_DONE;
}

/* What the options say about the bytes. */
static enum cli_exit read_options(const struct cli_args *args,
                                  struct assay_capture *capture)
{
    const struct {
        const char *name;
        enum fmt_option_form form;
        struct assay_bytes *text;
    } texts[] = {{"url", FMT_TEXT_URL, &capture->url},
                 {"media-type", FMT_TEXT_NAME, &capture->media_type},
                 {"author", FMT_TEXT_NAME, &capture->author},
                 {"published", FMT_TEXT_DATE, &capture->published}};
    const char *captured_at = cli_args_value(args, "captured-at");
    enum cli_exit exit_code = CLI_DONE;

    for (size_t index = 0;
         exit_code == CLI_DONE && index < sizeof(texts) / sizeof(texts[0]);
         index++) {
        exit_code = cli_builder_option(args, texts[index].name,
                                       texts[index].form, texts[index].text);
    }
    if (exit_code == CLI_DONE && captured_at != NULL) {
        capture->has_captured_at = true;
        exit_code = cli_input_time(captured_at, &capture->captured_at_s);
    }
    return exit_code;
}

/* Without a key, only --team can tell which pages were saved before. */
static enum cli_exit open_unsigned(struct cli_context *context,
                                   struct assay_id *team_out)
{
    struct store_view *view = NULL;
    enum cli_exit exit_code = cli_builder_view(context, &view);

    if (exit_code == CLI_DONE && context->team_option != NULL) {
        exit_code = cli_context_team(view, context->team_option, team_out);
    }
    store_view_end(view);
    return exit_code;
}

/* fd is open unless path is a web address. */
static enum cli_exit write_capture(struct cli_context *context,
                                   const struct cli_args *args, enum job job,
                                   const char *path, int fd,
                                   struct assay_capture *capture)
{
    struct cli_signer signer = {.secret = NULL};
    uint64_t timeout_s = CAPTURE_FETCH_TIMEOUT_S;
    uint64_t budget = 0;
    const bool signs = !cli_args_has(args, "unsigned");
    const bool is_web_archive = fd >= 0 && job != JOB_FILE;
    enum cli_exit exit_code = signs ? cli_signer_choose(context, false, &signer)
                                    : open_unsigned(context, &signer.team);

    if (exit_code == CLI_DONE && cli_args_has(args, "publish")) {
        exit_code = cli_signer_publish_at_once(&signer);
    }
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "title", FMT_TEXT_TITLE, &capture->title);
    }
    if (exit_code == CLI_DONE &&
        !cli_args_number(args, "timeout", 1, CAPTURE_FETCH_TIMEOUT_MAX_S,
                         &timeout_s)) {
        exit_code = CLI_USAGE;
    }
    if (exit_code == CLI_DONE &&
        !cli_args_number(args, "max-bytes", 0, UINT64_MAX, &budget)) {
        exit_code = CLI_USAGE;
    }
    if (exit_code == CLI_DONE && signs) {
        exit_code = cli_signer_unlock(context, &signer);
    }
    if (exit_code == CLI_DONE) {
        const struct cli_capture_input input = {
            .name = path,
            .fd = fd,
            .is_whole = cli_args_has(args, "whole"),
            .may_reuse = true,
            .is_apart = cli_args_has(args, "apart"),
            .is_web_archive = is_web_archive};
        const struct capture_job asked = {
            .said = *capture,
            .allows_private = cli_args_has(args, "allow-private"),
            .uses_browser = job == JOB_BROWSER,
            .takes_all = cli_args_has(args, "all"),
            .has_budget = cli_args_has(args, "max-bytes"),
            .budget = budget,
            .timeout_s = (unsigned)timeout_s};

        exit_code = cli_capture_run(context, &signer, asked, input);
    }
    cli_signer_clear(&signer);
    return exit_code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    enum job job = JOB_FILE;
    const char *path = find_job(args, &job);
    struct assay_capture capture = {.size = 0};
    int fd = -1;

    if (path == NULL || !do_options_fit(args, job)) {
        return CLI_USAGE;
    }
    if (cli_args_has(args, "publish") && cli_args_has(args, "unsigned")) {
        cli_report("use either --publish or --unsigned.");
        return CLI_USAGE;
    }
    if (job == JOB_OPEN) {
        return cli_args_has(args, "open")
                   ? cli_viewer_open(context, path)
                   : cli_viewer_print(context, path,
                                      cli_args_has(args, "pages"));
    }
    enum cli_exit exit_code = read_options(args, &capture);
    if (exit_code == CLI_DONE && (job & JOBS_WEB) == 0) {
        exit_code = open_file(path, &fd);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    exit_code = write_capture(context, args, job, path, fd, &capture);
    if (fd > STDIN_FILENO) {
        (void)close(fd);
    }
    return exit_code;
}

const struct cli_command cli_cmd_capture = {
    .name = "capture",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Save a copy of a page or file as evidence.",
    .arguments = "[FILE|URL]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "Prints the id of the copy, to cite it with. Saving the same file "
        "again takes no extra space, and if a claim quotes the earlier copy, "
        "its id is printed, unless you add --apart. FILE can be - for standard "
        "input, and can "
        "have at most 64 MiB; video and sound, 2 GiB.\n\nA page is fetched "
        "from its web address, and kept with a WARC file of the server's "
        "answers, headers and redirects. Without --allow-private only public "
        "addresses are fetched from. Use --browser for a page whose text is "
        "made by scripts. $ASSAY_CHROMIUM can name the browser.\n\nIf the page "
        "is a thread, its other posts are fetched, too. \n\nA file or a page "
        "of an archive stays in your desk, unless you add --whole here or to "
        "the claim or source that cites it. A chat stays even then.\n\n--warc "
        "and --wacz save every page of a web "
        "archive, or the page that --url names, and print one id for each. "
        "Damaged parts are named and skipped.\n\n--open prints the path of a "
        "temporary copy, and shows the copy if there is a "
        "desktop.\n\n--unsigned needs no key. For each new page it prints a "
        "line with the bodies of its captures, as CBOR in hexadecimal. A node "
        "uses it for members who sign in their browser.",
    .example = "assay capture page.html --url https://example.org/page",
    .run = run};
