/* SPDX-License-Identifier: Apache-2.0 */
#include "text.h"

#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/delivery.h"
#include "../render/steps.h"
#include "formats/input/date.h"
#include "formats/text/display.h"
#include "formats/text/json_writer.h"

/* Columns. A stranger's objection may have any length. */
#define NOTE_WIDTH_MAX 800

/* Desks, and checks, that the row about corrections names. */
#define NAMED_MAX 5

static size_t number_of(const json_t *object, const char *key)
{
    return (size_t)json_integer_value(json_object_get(object, key));
}

static uint64_t time_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text != NULL ? fmt_date_seconds(text) : number_of(object, key);
}

static void put_count(struct cli_term *term, enum cli_style style, size_t count,
                      const char *one, const char *several)
{
    char number[FMT_NUMBER_MAX];

    fmt_number(count, number);
    cli_putf(term, style, "%s %s", count == 0 ? "no" : number,
             count == 1 ? one : several);
}

static void put_paragraph(struct cli_term *term, const char *words)
{
    cli_put(term, CLI_PLAIN, words);
    cli_end(term);
}

/* Adds a rating and a name to a row's first line. */
static void put_facts(struct cli_term *term, const json_t *row,
                      const char *name_key)
{
    const enum assay_rating rating =
        assay_rating_by_name(fmt_doc_text(row, "rating"));

    if (rating != 0) {
        const bool is_retraction = assay_bytes_equal(
            fmt_doc_text(row, "event"), assay_bytes_of("retracted"));

        cli_dot(term);
        cli_put(term, CLI_PLAIN, is_retraction ? "now " : "");
        cli_rating_heading(term, rating, fmt_doc_text(row, "word"));
    }
    if (fmt_doc_text(row, name_key).len > 0) {
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, fmt_doc_text(row, name_key), CLI_LINE);
    }
}

static void put_note(struct cli_term *term, const char *label,
                     struct assay_bytes note)
{
    if (note.len == 0) {
        return;
    }
    cli_put(term, CLI_DIM, label);
    if (cli_text_width(term, note) <= NOTE_WIDTH_MAX) {
        cli_put_text(term, CLI_PLAIN, note, CLI_LINE);
    } else {
        cli_put(term, CLI_DIM, "(long text left out; --json has it)");
    }
    cli_end(term);
}

static void put_texts(struct cli_term *term, const json_t *row)
{
    const struct assay_bytes text = fmt_doc_text(row, "text");
    const bool is_page = assay_bytes_equal(fmt_doc_text(row, "kind"),
                                           assay_bytes_of("revisited"));

    if (text.len > 0) {
        cli_claim_put(term, &(struct cli_claim_words){.words.text = text});
    } else if (fmt_doc_text(row, "claim").len > 0) {
        cli_put(term, CLI_DIM, "(the claim's words are removed or withheld)");
    }
    cli_end(term);
    put_note(term, is_page ? "page: " : "says: ", fmt_doc_text(row, "note"));
    put_note(term, "was: ", fmt_doc_text(row, "was"));
    put_note(term, "now: ", fmt_doc_text(row, "now"));
}

static void put_lacking(struct cli_term *term, const json_t *desks)
{
    size_t count = 0;

    for (size_t i = 0; i < json_array_size(desks); i++) {
        const json_t *desk = json_array_get(desks, i);
        const char *state = json_string_value(json_object_get(desk, "state"));
        const bool has_answered = strcmp(state, "lacks") == 0;
        const struct assay_bytes name = fmt_doc_text(desk, "name");

        if ((has_answered || strcmp(state, "unreached") == 0) &&
            count++ < NAMED_MAX) {
            cli_put_text(term, CLI_PLAIN,
                         name.len > 0 ? name : fmt_doc_text(desk, "id"),
                         CLI_LINE);
            cli_put(term, CLI_PLAIN, " lacks one or more");
            cli_delivery_put_grounds(term,
                                     has_answered ? STORE_ANSWER_LACKS
                                                  : STORE_ANSWER_UNREACHED,
                                     time_of(desk, "heard"));
            cli_end(term);
        }
    }
    if (count == 0) {
        put_paragraph(term, "No other desk is known to have them.");
    } else if (count > NAMED_MAX) {
        put_count(term, CLI_PLAIN, count - NAMED_MAX, "more desk lacks",
                  "more desks lack");
        put_paragraph(term, " one or more.");
    }
}

static void put_delivery(struct cli_term *term, const json_t *delivery)
{
    const json_t *checks = json_object_get(delivery, "checks");
    const size_t count = json_array_size(checks);
    struct assay_id claim = {{0}};

    put_lacking(term, json_object_get(delivery, "desks"));
    for (size_t i = 0; i < count && i < NAMED_MAX; i++) {
        (void)fmt_doc_id(json_array_get(checks, i), "claim", ASSAY_ID_CLAIM,
                         claim.hash);
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_CLAIM, claim.hash, 0);
        cli_dot(term);
        put_texts(term, json_array_get(checks, i));
    }
    if (count > NAMED_MAX) {
        put_count(term, CLI_PLAIN, count - NAMED_MAX, "more check is",
                  "more checks are");
        put_paragraph(term, " listed with --json.");
    }
}

static void put_row(struct cli_term *term, const json_t *row)
{
    const json_t *delivery = json_object_get(row, "delivery");
    const char *detail = json_string_value(json_object_get(row, "detail"));

    cli_gap_line(term);
    cli_put_text(term, CLI_BOLD, fmt_doc_text(row, "title"), CLI_LINE);
    put_facts(term, row, "author");
    cli_end(term);
    cli_node_begin(term, true);
    put_texts(term, row);
    if (detail != NULL) {
        put_paragraph(term, detail);
    }
    if (json_is_object(delivery)) {
        put_delivery(term, delivery);
    }
    cli_steps_put(term, json_object_get(row, "steps"));
    cli_node_end(term);
}

static void put_action(struct cli_term *term, const json_t *heading,
                       const json_t *rows)
{
    cli_gap_line(term);
    cli_putf(term, CLI_BOLD, "== %s (%zu)",
             json_string_value(json_object_get(heading, "title")),
             number_of(heading, "count"));
    cli_end(term);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);

        if (json_equal(json_object_get(row, "action"),
                       json_object_get(heading, "action"))) {
            put_row(term, row);
        }
    }
}

static void put_rest(struct cli_term *term, size_t listed, size_t count)
{
    if (listed < count) {
        cli_gap_line(term);
        put_count(term, CLI_PLAIN, count - listed, "more is", "more are");
        cli_putf(term, CLI_PLAIN, " not shown. To see all, add --limit %zu.",
                 count);
        cli_end(term);
    }
}

static void put_waiting(struct cli_term *term, const json_t *desk)
{
    const json_t *actions = json_object_get(desk, "actions");
    const json_t *rows = json_object_get(desk, "waiting");
    const size_t count = number_of(desk, "waiting_count");
    const size_t others = number_of(desk, "colleagues_count");
    const bool has_key = json_is_true(json_object_get(desk, "has_key"));
    const struct assay_bytes name = fmt_doc_text(desk, "team_name");

    cli_put_text(term, CLI_BOLD,
                 name.len > 0 ? name : fmt_doc_text(desk, "team"), CLI_LINE);
    cli_put(term, CLI_BOLD, ": ");
    if (count == 0) {
        cli_put(term, CLI_BOLD, "nothing waits");
    } else {
        put_count(term, CLI_BOLD, count, "thing waits", "things wait");
    }
    cli_put(term, CLI_BOLD, has_key ? " for you" : " for its members");
    if (others > 0) {
        cli_putf(term, CLI_PLAIN, " (%zu for colleagues)", others);
    }
    cli_end(term);
    if (json_is_true(json_object_get(desk, "is_cut_off"))) {
        put_paragraph(term, "No colleague or partner is connected, so there "
                            "may be more. See: assay peers");
    }
    if (!has_key && count > 0) {
        put_paragraph(term, "No member's key is here, so use the desk app for "
                            "whatever has to be signed.");
    }
    for (size_t i = 0; i < json_array_size(actions); i++) {
        put_action(term, json_array_get(actions, i), rows);
    }
    put_rest(term, json_array_size(rows), count);
}

static void put_entry(struct cli_term *term, const json_t *entry)
{
    struct assay_id claim = {{0}};

    cli_put_text(term, CLI_BOLD, fmt_doc_text(entry, "title"), CLI_LINE);
    put_facts(term, entry,
              fmt_doc_text(entry, "author").len > 0 ? "author" : "team_name");
    cli_dot(term);
    cli_put_time(term, CLI_PLAIN, time_of(entry, "received"));
    cli_dot(term);
    (void)fmt_doc_id(entry, "claim", ASSAY_ID_CLAIM, claim.hash);
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_CLAIM, claim.hash, 0);
    cli_end(term);
    cli_node_begin(term, true);
    put_texts(term, entry);
    cli_node_end(term);
}

static void put_group(struct cli_term *term, const json_t *list, size_t count)
{
    if (count > 0) {
        cli_gap_line(term);
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        put_entry(term, json_array_get(list, i));
    }
    put_rest(term, json_array_size(list), count);
}

static void put_news(struct cli_term *term, const json_t *desk,
                     uint64_t since_s)
{
    const size_t changes = number_of(desk, "change_count");
    const size_t checks = number_of(desk, "check_count");

    cli_gap_line(term);
    cli_put(term, CLI_BOLD, "Arrived since ");
    cli_put_time(term, CLI_BOLD, since_s);
    cli_put(term, CLI_BOLD, ": ");
    put_count(term, CLI_BOLD, changes, "changed check", "changed checks");
    cli_put(term, CLI_BOLD, ", ");
    put_count(term, CLI_BOLD, checks, "new check", "new checks");
    cli_end(term);
    put_group(term, json_object_get(desk, "changes"), changes);
    put_group(term, json_object_get(desk, "checks"), checks);
    cli_gap_line(term);
}

void cli_inbox_print(const json_t *document)
{
    const json_t *desks = json_object_get(document, "desks");
    struct cli_term term;
    size_t news_count = 0;

    cli_term_open(&term, stdout, NULL);
    for (size_t i = 0; i < json_array_size(desks); i++) {
        const json_t *desk = json_array_get(desks, i);

        if (fmt_doc_text(desk, "team").len > 0) {
            put_waiting(&term, desk);
        } else {
            put_paragraph(&term, "This ledger has no desk, so nothing waits.");
        }
        put_news(&term, desk, time_of(document, "since"));
        news_count +=
            number_of(desk, "change_count") + number_of(desk, "check_count");
    }
    if (news_count > 0) {
        put_paragraph(&term, "To read a check: assay chain CLAIM");
    }
    put_paragraph(&term, "For another time, add --since 2h or --since 7d.");
    if (!json_is_true(json_object_get(document, "has_node"))) {
        put_paragraph(&term, "No node answers here, so other desks may have "
                             "more. See: assay help sync");
    }
    cli_term_close(&term);
}
