/* SPDX-License-Identifier: Apache-2.0 */
#include "place_details.h"

#include "../report.h"
#include "formats/text/display.h"
#include "saved_copy.h"
#include "store/desk/stage.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/sender.h"

static struct cli_quoter quoter_of(const struct cli_statement *statement)
{
    return (struct cli_quoter){.where = "--quote",
                               .is_in_source =
                                   cli_args_has(statement->args, "in-source"),
                               .speaker = statement->speaker};
}

/* The copy of a post may lack its markup. Then a true quote is not in it, and
 * one that is in it may mislead. code is the result of looking for the quote.
 */
static enum cli_exit check_older_copy(const struct cli_statement *statement,
                                      const struct assay_id *thread,
                                      const struct assay_place *place,
                                      enum cli_exit code)
{
    struct store_quote_search search = {.view = statement->view,
                                        .may_fetch = true};
    const struct cli_quoter quoter = quoter_of(statement);
    struct store_quote_difference shown = {};
    struct assay_buffer runs =
        capture_difference_runs(statement->view, &place->capture);
    char id[ASSAY_ID_TEXT_MAX];

    if (code == CLI_DONE &&
        capture_difference_find(&search, place, &shown) == ASSAY_OK) {
        code = cli_advice_if_flawed(&quoter, &shown);
    }
    if (code == CLI_REFUSED && runs.len > 0) {
        fmt_id_short(ASSAY_ID_CAPTURE, thread->hash, 0, id);
        cli_note("This copy of the post lacks its strokes and raised digits. "
                 "Quote the thread instead: --capture %s",
                 id);
    }
    assay_buffer_clear(&shown.words);
    assay_buffer_clear(&runs);
    return code;
}

static enum cli_exit settle_quote(struct cli_statement *statement,
                                  const struct store_row *row,
                                  struct cli_posts *posts,
                                  struct assay_place *place)
{
    const struct cli_quoter quoter = quoter_of(statement);
    struct capture_quotable page = {0};
    struct assay_capture capture;

    if (row->record.body.data == NULL ||
        assay_capture_read(row->record.body, &capture, NULL) != ASSAY_OK) {
        cli_report("--capture: the record of that capture has no readable text "
                   "here, because it was erased, is missing or is malformed");
        return CLI_REFUSED;
    }
    enum cli_exit code =
        cli_quotable_open(&page, statement->context->ledger, &capture);

    if (code == CLI_DONE) {
        code = cli_posts_settle(posts, &page, &quoter, place,
                                &statement->quoted, &statement->post);
    }
    const struct assay_id *thread =
        assay_record_about(&row->record, ASSAY_REL_POST_OF);

    if (thread != NULL && !quoter.is_in_source) {
        code = check_older_copy(statement, thread, place, code);
    }
    if (code == CLI_DONE && thread != NULL) {
        code = cli_post_of_capture(&capture, &statement->post);
    }
    capture_quotable_close(&page);
    return code;
}

static struct assay_capture said_of(const struct assay_capture *file,
                                    struct assay_bytes url)
{
    struct assay_capture said = {
        .url = url, .media_type = file->media_type, .size = file->size};

    memcpy(said.sha256, file->sha256, sizeof(said.sha256));
    return said;
}

/* Naming a file that waits in the desk would publish it with the check. */
static enum cli_exit read_capture(struct cli_statement *statement,
                                  struct assay_place *place)
{
    struct cli_posts posts = {0};
    struct store_stage stage;
    struct store_row row;
    enum assay_err err =
        store_stage_find(statement->view, &place->capture, &row, &stage);

    if (err == ASSAY_OK && (place->exact.data != NULL || stage.waits)) {
        err = capture_file_open(statement->context->ledger, statement->view,
                                &row, &posts.thread);
    }
    if (err != ASSAY_OK) {
        cli_posts_clear(&posts);
        return cli_report_err("reading the capture", err, NULL);
    }
    /* A new capture of a post would conceal that its thread was withdrawn. */
    if (stage.is_dropped && !stage.waits && !posts.thread.is_chat) {
        fmt_thread_clear(&posts.thread);
    }
    const bool stays = cli_original_stays(statement, &row, &stage);
    enum cli_exit code =
        stage.waits ? cli_original_check(statement, &row) : CLI_DONE;

    (void)capture_file_is(&row.record, &posts.file);
    /* The capture of a file that is named again may say more than was typed. */
    if (stays && statement->has_saved && posts.file.tool.len == 0) {
        posts.file = said_of(&posts.file, place->url);
    }
    /* A file that is shown gets its copy later. */
    posts.is_original = stays && !cli_args_has(statement->args, "show");
    if (code == CLI_DONE && place->exact.data != NULL) {
        code = settle_quote(statement, &row, &posts, place);
    } else if (code == CLI_DONE && cli_posts_are_private(&posts)) {
        code = cli_post_of_private(&posts, &statement->post);
    }
    if (code == CLI_DONE && stays && !posts.thread.is_chat &&
        statement->context->session == NULL) {
        cli_original_tell("--whole");
    }
    if (code == CLI_DONE) {
        cli_post_tell(&statement->post, place);
    }
    cli_posts_clear(&posts);
    return code;
}

static enum cli_exit read_saved_copy(struct cli_statement *statement,
                                     struct assay_place *place)
{
    char id[ASSAY_ID_TEXT_MAX];

    /* Words that are spoken in a video are not on its page. */
    if (cli_args_has(statement->args, "moment")) {
        return CLI_DONE;
    }
    place->has_capture =
        cli_saved_copy_find(statement->context->ledger, statement->view,
                            &statement->signer, place->url, &place->capture);
    if (!place->has_capture) {
        cli_note("--quote: the quote was not checked, because your desk has no "
                 "copy of that page. Next time, add --save, or see: assay help "
                 "capture");
        return CLI_DONE;
    }
    const enum cli_exit code = read_capture(statement, place);

    fmt_id_short(ASSAY_ID_CAPTURE, place->capture.hash, 0, id);
    if (code != CLI_REFUSED) {
        cli_note("Used your saved copy %s.", id);
        return code;
    }
    cli_note("That is your saved copy %s. If the page has changed since, add "
             "--save.",
             id);
    return code;
}

/* What a place quotes. */
static enum cli_exit place_texts(const struct cli_args *args,
                                 struct assay_place *place)
{
    enum cli_exit exit_code =
        cli_builder_option(args, "quote", FMT_TEXT_LONG, &place->exact);

    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "prefix", FMT_TEXT_LONG, &place->prefix);
    }
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "suffix", FMT_TEXT_LONG, &place->suffix);
    }
    return exit_code == CLI_DONE ? cli_statement_page(args, place) : exit_code;
}

/* A copy has the address of the page itself. */
static enum cli_exit drop_short_link(struct store_ledger *ledger,
                                     struct assay_place *place)
{
    if (!capture_is_short_link(ledger, place->url)) {
        return CLI_DONE;
    }
    if (!place->has_capture) {
        cli_report("--url " CAPTURE_SHORT_LINK_REFUSED);
        return CLI_REFUSED;
    }
    cli_note("--url " CAPTURE_SENDER_IN_LINK
             ", so the saved copy's address takes its place.");
    place->url = ASSAY_BYTES_NONE;
    return CLI_DONE;
}

static enum cli_exit check_options(const struct cli_args *args)
{
    const bool has_capture =
        cli_args_has(args, "capture") || cli_args_has(args, "save");

    if (!cli_args_has(args, "quote") &&
        (cli_args_has(args, "prefix") || cli_args_has(args, "suffix"))) {
        cli_report("--prefix and --suffix need a --quote");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "quote") && !has_capture &&
        !cli_args_has(args, "url")) {
        cli_report("--quote needs --capture or --url, to say where it is from");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "in-source") &&
        (!has_capture || !cli_args_has(args, "quote"))) {
        cli_report("--in-source needs a --quote, and --capture or --save");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum cli_exit cli_statement_try_quote(const struct cli_statement *statement,
                                      const struct assay_capture *capture,
                                      const struct fmt_thread *thread)
{
    struct cli_quoter quoter = quoter_of(statement);
    struct cli_posts posts = {.thread = *thread,
                              .file = *capture,
                              .is_original =
                                  !cli_args_has(statement->args, "whole") &&
                                  !cli_args_has(statement->args, "show")};
    struct assay_place place = {.has_capture = true};
    struct assay_buffer words = {0};
    struct capture_quotable page = {0};
    struct cli_post post = {0};
    enum cli_exit code = check_options(statement->args);

    if (code == CLI_DONE) {
        code = cli_builder_option(statement->args, "url", FMT_TEXT_URL,
                                  &place.url);
    }
    if (code == CLI_DONE) {
        code = place_texts(statement->args, &place);
    }
    if (code != CLI_DONE || place.exact.data == NULL) {
        return code;
    }
    quoter.is_trial = true;
    code = cli_quotable_open(&page, statement->context->ledger, capture);
    if (code == CLI_DONE) {
        code = cli_posts_settle(&posts, &page, &quoter, &place, &words, &post);
    }
    capture_quotable_close(&page);
    cli_post_clear(&post);
    assay_buffer_clear(&words);
    assay_buffer_clear(&posts.folded); /* The thread is the caller's. */
    return code;
}

enum cli_exit cli_statement_quote(struct cli_statement *statement,
                                  struct assay_place *place_out)
{
    const struct cli_args *args = statement->args;
    struct assay_place place;
    const char *capture = cli_args_value(args, "capture");

    memset(&place, 0, sizeof(place));
    enum cli_exit exit_code =
        cli_builder_option(args, "url", FMT_TEXT_URL, &place.url);
    if (exit_code == CLI_DONE) {
        exit_code = check_options(args);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (statement->has_saved) {
        place.capture = statement->saved;
    } else if (capture != NULL) {
        exit_code = cli_context_record(statement->view, capture,
                                       ASSAY_KIND_CAPTURE, &place.capture);
    }
    place.has_capture = statement->has_saved || capture != NULL;
    if (exit_code == CLI_DONE) {
        exit_code = drop_short_link(statement->context->ledger, &place);
    }
    if (exit_code == CLI_DONE) {
        exit_code = place_texts(args, &place);
    }
    if (exit_code == CLI_DONE && place.has_capture) {
        exit_code = read_capture(statement, &place);
    } else if (exit_code == CLI_DONE && place.exact.data != NULL) {
        exit_code = read_saved_copy(statement, &place);
    }
    if (exit_code == CLI_DONE) {
        *place_out = place;
    }
    return exit_code;
}
