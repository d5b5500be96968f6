/* SPDX-License-Identifier: Apache-2.0 */
#include "record_builder.h"

#include "../quote/quote.h"
#include "../report.h"

static enum cli_exit settle_quote(struct cli_context *context,
                                  struct store_view *view,
                                  const struct cli_args *args,
                                  struct assay_buffer *words,
                                  struct assay_place *place)
{
    const struct cli_quoter quoter = {
        .where = "--quote", .is_in_source = cli_args_has(args, "in-source")};
    struct cli_quotable page = {0};
    struct store_row row;
    struct assay_capture capture;
    enum assay_err err = store_view_by_id(view, &place->capture, &row);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the capture", err, NULL);
    }
    if (row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &capture, NULL) != ASSAY_OK) {
        cli_report("--capture: the record of that capture has no readable text "
                   "here, because it was erased, is missing or is malformed");
        return CLI_REFUSED;
    }
    enum cli_exit exit_code =
        cli_quotable_open(&page, context->ledger, &capture);
    if (exit_code == CLI_DONE) {
        exit_code = cli_quote_settle(&page, &quoter, place, words);
    }
    cli_quotable_close(&page);
    return exit_code;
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
    return exit_code;
}

enum cli_exit cli_builder_place(struct cli_context *context,
                                struct store_view *view,
                                const struct cli_args *args,
                                struct assay_buffer *words,
                                struct assay_place *place_out)
{
    struct assay_place place;
    const char *capture = cli_args_value(args, "capture");

    memset(&place, 0, sizeof(place));
    enum cli_exit exit_code =
        cli_builder_option(args, "url", FMT_TEXT_URL, &place.url);
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (!cli_args_has(args, "quote") &&
        (cli_args_has(args, "prefix") || cli_args_has(args, "suffix"))) {
        cli_report("--prefix and --suffix need a --quote");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "quote") && capture == NULL &&
        place.url.data == NULL) {
        cli_report("--quote needs --capture or --url, to say where it is from");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "in-source") &&
        (capture == NULL || !cli_args_has(args, "quote"))) {
        cli_report("--in-source needs a --capture and a --quote");
        return CLI_USAGE;
    }
    if (capture != NULL) {
        exit_code = cli_context_record(view, capture, ASSAY_KIND_CAPTURE,
                                       &place.capture);
        place.has_capture = true;
    }
    if (exit_code == CLI_DONE) {
        exit_code = place_texts(args, &place);
    }
    if (exit_code == CLI_DONE && capture != NULL && place.exact.data != NULL) {
        exit_code = settle_quote(context, view, args, words, &place);
    }
    if (exit_code == CLI_DONE) {
        *place_out = place;
    }
    return exit_code;
}
