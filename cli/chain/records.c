/* SPDX-License-Identifier: Apache-2.0 */
#include "tree.h"

#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/origin_words.h"
#include "../render/post_notes.h"
#include "../render/witness_words.h"
#include "formats/quote/cut.h"
#include "formats/text/display.h"
#include "passage.h"
#include "protocol/kind_row.h"
#include "system/array.h"

#include <inttypes.h>

void cli_tree_named(struct cli_tree *tree, enum assay_id_type type,
                    const struct assay_id *id)
{
    cli_put_id(tree->term, CLI_DIM, type, id->hash, 0);
}

void cli_tree_claim(struct cli_tree *tree, enum cli_style style,
                    const struct assay_claim *claim)
{
    if (claim->text.data != NULL) {
        cli_claim_put(tree->term,
                      &(struct cli_claim_words){.words.text = claim->text,
                                                .style = style,
                                                .keeps_lines = true});
        cli_end(tree->term);
    }
}

void cli_tree_where(struct cli_tree *tree, const struct store_place *place)
{
    const struct assay_bytes title = store_place_title(place);
    const struct assay_bytes url = store_place_url(place);

    if (title.data != NULL) {
        cli_put_text(tree->term, CLI_PLAIN, title, CLI_LINE);
        cli_dot(tree->term);
    }
    if (url.data != NULL) {
        cli_put_text(tree->term, CLI_PLAIN, url, CLI_LINE);
    } else if (title.data == NULL) {
        cli_put(tree->term, CLI_PLAIN, "a saved page");
    }
}

/* What kind of bytes were captured, how many and when. */
static void write_capture(struct cli_tree *tree,
                          const struct store_place *place)
{
    struct cli_term *term = tree->term;
    char number[FMT_NUMBER_MAX];

    if (place->capture == NULL) {
        return;
    }
    cli_tree_named(tree, ASSAY_ID_CAPTURE, &place->place.capture);
    if (place->about.media_type.data != NULL) {
        fmt_number(place->about.size, number);
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, place->about.media_type, CLI_LINE);
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "%s bytes", number);
    }
    if (place->about.derived != ASSAY_DERIVED_NONE) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, assay_derived_name(place->about.derived));
    }
    if (place->about.author.data != NULL) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "by ");
        cli_put_text(term, CLI_PLAIN, place->about.author, CLI_LINE);
    }
    if (place->about.published.data != NULL) {
        cli_dot(term);
        cli_put_glued(term, CLI_PLAIN, "published ");
        cli_put_text(term, CLI_PLAIN, place->about.published, CLI_LINE);
    }
    if (place->about.has_captured_at) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "captured ");
        cli_put_time(term, CLI_PLAIN, place->about.captured_at_s);
    }
    cli_end(term);
}

static void write_quote(struct cli_tree *tree, const struct store_place *from)
{
    struct assay_text_quote quote = cli_place_words(&from->place);
    struct cli_term *term = tree->term;

    if (quote.exact.data == NULL) {
        return;
    }
    if (!cli_place_is_quoted(from)) {
        cli_says(tree->term, CLI_PLAIN, "Claimed quote: ", quote.exact);
        return;
    }
    if (quote.prefix.data != NULL && from->sight == ASSAY_SEEN) {
        cli_put(term, CLI_DIM, "\u2026");
        cli_put_text(term, CLI_DIM, quote.prefix, CLI_TEXT);
    }
    cli_put(term, CLI_PLAIN, "\u201c");
    cli_put_text(term, CLI_PLAIN, quote.exact, CLI_TEXT);
    cli_put(term, CLI_PLAIN, "\u201d");
    if (quote.suffix.data != NULL && from->sight == ASSAY_SEEN) {
        cli_put_text(term, CLI_DIM, quote.suffix, CLI_TEXT);
        cli_put(term, CLI_DIM, "\u2026");
    }
    cli_end(term);
}

/* What a state means to a reader. */
struct place_words {
    enum cli_style style;
    const char *mark;
    const char *words;
};

static struct place_words words_of(enum store_place_state state)
{
    switch (state) {
    case STORE_PLACE_URL_ONLY:
        return (struct place_words){CLI_WARN, "\u25cb ",
                                    "link only, no copy was saved"};
    case STORE_PLACE_UNKNOWN:
        return (struct place_words){
            CLI_WARN, "\u25cb ", "the record of this capture is missing here"};
    case STORE_PLACE_NO_BYTES:
        return (struct place_words){CLI_WARN, "\u25cb ",
                                    "a copy was saved, but it is not here"};
    case STORE_PLACE_NOT_TEXT:
        return (struct place_words){
            CLI_WARN, "\u25cb ",
            "copy saved here; it is not text, so no quote can be checked"};
    case STORE_PLACE_NO_QUOTE:
        return (struct place_words){CLI_GOOD, "\u2713 ",
                                    "copy saved here, and it matches its hash"};
    case STORE_PLACE_FOUND:
        return (struct place_words){CLI_GOOD, "\u2713 ",
                                    "quote found in the saved copy"};
    case STORE_PLACE_ABSENT:
        return (struct place_words){CLI_BAD, "\u2717 ",
                                    "quote NOT FOUND in the saved copy"};
    case STORE_PLACE_AMBIGUOUS:
        return (struct place_words){
            CLI_WARN, "! ", "quote found more than once in the saved copy"};
    case STORE_PLACE_BAD_BYTES:
        return (struct place_words){
            CLI_BAD, "\u2717 ", "the copy saved here does NOT match its hash"};
    case STORE_PLACE_UNCHECKED:
        return (struct place_words){CLI_WARN, "\u25cb ",
                                    "copy saved here, but not checked"};
    }
    return (struct place_words){CLI_BAD, "\u2717 ", "unknown"};
}

/* Never a tick: another version of the reader may find other words. */
static void write_pdf_state(struct cli_term *term,
                            const struct store_pdf_check *pdf)
{
    cli_put(term, CLI_WARN,
            pdf->problem != NULL || pdf->is_found ? "\u25cb " : "! ");
    if (pdf->problem != NULL) {
        cli_put(term, CLI_PLAIN, "quote not checked: ");
        cli_put(term, CLI_PLAIN, pdf->problem);
    } else {
        cli_putf(term, CLI_PLAIN, "quote %s by %s here",
                 pdf->is_found ? "found" : "NOT FOUND", pdf->reader);
    }
    cli_end(term);
}

static void write_place_state(struct cli_tree *tree,
                              const struct store_place *place)
{
    struct place_words words = words_of(place->state);
    char number[FMT_NUMBER_MAX];

    if (cli_place_markup(place) == NULL &&
        (place->pdf.problem != NULL || place->pdf.reader[0] != '\0')) {
        write_pdf_state(tree->term, &place->pdf);
        return;
    }
    if (place->sight == ASSAY_UNSEEN) {
        words = (struct place_words){
            CLI_WARN, "! ", "only in the page's source, not shown to readers"};
    } else if (cli_place_markup(place) != NULL) {
        words = (struct place_words){CLI_WARN, "! ", cli_place_markup(place)};
    } else if (fmt_edges_cut(place->edges)) {
        words = (struct place_words){
            CLI_WARN, "! ", "quote found, but it cuts a word or number in two"};
    }
    cli_put(tree->term, words.style, words.mark);
    cli_put(tree->term, words.style == CLI_BAD ? CLI_BAD : CLI_PLAIN,
            words.words);
    if (place->state == STORE_PLACE_FOUND && place->place.exact.data != NULL) {
        fmt_number(place->quote_offset, number);
        cli_putf(tree->term, CLI_PLAIN, ", at byte %s", number);
    }
    if (place->page_words.len > 0) {
        cli_put(tree->term, CLI_PLAIN, ". It has: ");
        cli_put_text(tree->term, CLI_PLAIN, place->page_words, CLI_LINE);
    }
    cli_end(tree->term);
}

/* Whether anything is to be said of a record beyond that it is there. */
static bool is_in_trouble(const struct store_item *item)
{
    return item->is_held &&
           (item->validity.state != ASSAY_STANDS || item->is_retracted ||
            item->body != STORE_BODY_HELD || item->is_log_forked ||
            item->signature == STORE_SIGNATURE_BAD);
}

void cli_tree_witnesses(struct cli_tree *tree, const struct store_item *item)
{
    for (size_t i = 0; i < item->witness_count; i++) {
        cli_witness_put(tree->term, &item->witnesses[i]);
        cli_end(tree->term);
    }
    if (item->witness_count > 0) {
        cli_dating_write(tree->term, item->dating, &item->row->record);
    }
}

void cli_tree_place(struct cli_tree *tree, const struct store_place *place)
{
    write_capture(tree, place);
    if (place->has_picture) {
        cli_put(tree->term, CLI_PLAIN, "picture: ");
        cli_put_glued(tree->term, CLI_PLAIN, "assay capture --open ");
        cli_tree_named(tree, ASSAY_ID_CAPTURE, &place->picture);
        cli_end(tree->term);
    }
    cli_place_details(tree->term, &place->place);
    if (tree->form->is_of_proof && place->place.has_capture) {
        cli_passage_write(tree->term, place);
    } else {
        write_quote(tree, place);
        write_place_state(tree, place);
    }
    (void)cli_post_notes_line(tree->term, "the post", &place->about,
                              store_place_url(place));
    if (cli_place_lacks_url(place)) {
        cli_put(tree->term, CLI_WARN, "\u25cb ");
        cli_put(tree->term, CLI_PLAIN,
                "no web address was given; only the saved copy shows it");
        cli_end(tree->term);
    }
    if (place->capture != NULL) {
        cli_tree_witnesses(tree, place->capture);
    }
    if (place->capture != NULL && is_in_trouble(place->capture)) {
        cli_put(tree->term, CLI_PLAIN, "The capture's record:");
        cli_end(tree->term);
        cli_render_state(tree->term, place->capture);
    }
}

/* One source that a challenge rests on, or a verdict for the second time. */
static void write_source_again(struct cli_tree *tree,
                               const struct store_source *source)
{
    cli_put(tree->term, CLI_PLAIN, assay_stance_name(source->source.stance));
    cli_dot(tree->term);
    cli_put_item_id(tree->term, &source->item);
    cli_dot(tree->term);
    cli_put(tree->term, CLI_DIM, "shown above");
    cli_end(tree->term);
    cli_tree_where(tree, &source->place);
    cli_end(tree->term);
}

static enum cli_style stance_style(enum assay_stance stance)
{
    switch (stance) {
    case ASSAY_STANCE_SUPPORTS:
        return CLI_GOOD;
    case ASSAY_STANCE_REFUTES:
        return CLI_BAD;
    case ASSAY_STANCE_CONTEXT:
        return CLI_BOLD;
    }
    return CLI_PLAIN;
}

/* A source that says nothing here. */
static const char *unread_words(const struct store_item *item)
{
    if (!item->is_held) {
        return "a source that is missing here";
    }
    return item->body == STORE_BODY_ERASED ? "an erased source"
                                           : "an unreadable source";
}

/* An imported check's note begins by saying the check again, since pages
 * show only the note. Returns the note without that paragraph. */
static struct assay_bytes note_of(const struct assay_source *source)
{
    const struct assay_desk_check *check = &source->check;
    const struct assay_bytes parts[] = {
        assay_bytes_of("Found \""),
        check->word,
        assay_bytes_of("\" by "),
        check->desk,
        assay_bytes_of(check->date.len > 0 ? " on " : ""),
        check->date,
        assay_bytes_of(".")};
    const struct assay_bytes note = source->note;
    size_t at = 0;

    for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
        if (parts[i].len > 0 &&
            (note.len - at < parts[i].len ||
             memcmp(note.data + at, parts[i].data, parts[i].len) != 0)) {
            return note;
        }
        at += parts[i].len;
    }
    while (at < note.len && note.data[at] == '\n') {
        at++;
    }
    return at == note.len ? ASSAY_BYTES_NONE
                          : (struct assay_bytes){note.data + at, note.len - at};
}

/* The first line of a source's node, and what it says. */
static void write_source(struct cli_tree *tree,
                         const struct store_source *source)
{
    struct cli_term *term = tree->term;

    if (source->item.body != STORE_BODY_HELD ||
        source->source.stance == (enum assay_stance)0) {
        cli_put(term, CLI_WARN, unread_words(&source->item));
        cli_dot(term);
        cli_put_item_id(tree->term, &source->item);
        cli_end(term);
        if (source->place.capture != NULL) {
            cli_tree_where(tree, &source->place);
            cli_end(term);
            cli_tree_place(tree, &source->place);
        }
        return;
    }
    cli_put(term, stance_style(source->source.stance),
            assay_stance_name(source->source.stance));
    cli_dot(term);
    cli_put_item_id(tree->term, &source->item);
    cli_end(term);
    cli_check_words(term, &source->source.check);
    cli_tree_where(tree, &source->place);
    cli_end(term);
    cli_says(tree->term, CLI_PLAIN, "Note: ", note_of(&source->source));
    cli_tree_place(tree, &source->place);
}

void cli_tree_brief_source(struct cli_tree *tree,
                           const struct store_source *source)
{
    if (source->item.body == STORE_BODY_HELD) {
        cli_tree_where(tree, &source->place);
        cli_dot(tree->term);
    }
    cli_put_item_id(tree->term, &source->item);
    cli_put(tree->term, CLI_WARN,
            source->doubt == STORE_DOUBT_WITHDRAWN ? " (withdrawn)" : "");
    cli_end(tree->term);
}

static void write_traces(struct cli_tree *tree, const struct store_trace *trace)
{
    for (; trace != NULL; trace = trace->next) {
        cli_put(tree->term, CLI_BOLD, "Rests on: ");
        cli_tree_brief_source(tree, trace->basis);
        cli_put(tree->term, CLI_DIM, "traced by ");
        cli_put_team(tree->term, CLI_DIM, &trace->item);
        cli_put(tree->term, CLI_WARN, trace->item.is_waiting ? " (draft)" : "");
        cli_dot(tree->term);
        cli_put_item_id(tree->term, &trace->item);
        cli_says(tree->term, CLI_PLAIN, ": ", trace->note);
        cli_end(tree->term);
        if (trace->item.signature == STORE_SIGNATURE_BAD) {
            cli_render_state(tree->term, &trace->item);
        }
    }
}

/* Notes it as shown, too. */
static bool was_shown(struct cli_tree *tree, const struct store_source *source)
{
    const struct store_source **shown = system_array_items(&tree->shown);

    for (size_t i = 0; i < tree->shown.len / sizeof(source); i++) {
        if (shown[i] == source) {
            return true;
        }
    }
    SYSTEM_ARRAY_ADD(&tree->shown, source);
    return false;
}

void cli_tree_source(struct cli_tree *tree, const struct store_source *source,
                     bool is_last)
{
    const struct store_item *item = &source->item;

    cli_node_begin(tree->term, is_last);
    if (item->body == STORE_BODY_HELD && was_shown(tree, source)) {
        write_source_again(tree, source);
        cli_node_end(tree->term);
        return;
    }
    write_source(tree, source);
    cli_doubt_words(tree->term, source);
    cli_page_notice_words(tree->term, source);
    cli_render_state(tree->term, item);
    write_traces(tree, source->traces);
    if (item->is_held && item->row != NULL) {
        const struct assay_id *on =
            assay_record_about(&item->row->record, ASSAY_REL_ON);

        if (on != NULL && !assay_id_equal(on, &tree->claim->item->id)) {
            cli_put(tree->term, CLI_PLAIN, "attached to another claim: ");
            cli_tree_named(tree, ASSAY_ID_CLAIM, on);
            cli_end(tree->term);
        }
    }
    cli_tree_replies(tree, &source->challenges, "challenge", true);
    cli_node_end(tree->term);
}

/* Who challenges, or what an endorsement does. */
static void put_reply(struct cli_tree *tree, const struct store_reply *reply,
                      const char *challenge)
{
    struct cli_term *term = tree->term;

    if (challenge != NULL) {
        const bool is_mark = assay_record_about(&reply->item.row->record,
                                                ASSAY_REL_REVIEWS) != NULL;

        cli_put(term, CLI_WARN, is_mark ? "Review requested" : challenge);
        cli_put(term, CLI_PLAIN, " by ");
        cli_put_team(tree->term, CLI_BOLD, &reply->item);
        cli_put(term, CLI_PLAIN,
                reply->is_accepted ? "" : " (not counted here)");
    } else if (reply->counts) {
        cli_put(term, CLI_GOOD, "\u2713 ");
        cli_put(term, CLI_PLAIN, "signed off");
    } else {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "endorsed, but not as a sign-off");
    }
}

static void write_cites(struct cli_tree *tree, const struct store_reply *reply)
{
    for (size_t i = 0; i < reply->cite_count; i++) {
        const struct store_item *cite = &reply->cites[i];

        cli_node_begin(tree->term, i + 1 == reply->cite_count);
        cli_put(tree->term, CLI_PLAIN, "cites ");
        cli_put_item_id(tree->term, cite);
        cli_end(tree->term);
        cli_render_state(tree->term, cite);
        cli_node_end(tree->term);
    }
}

static void write_more(struct cli_tree *tree, const struct store_more *more,
                       const char *what, bool is_last)
{
    char number[FMT_NUMBER_MAX];

    if (more->count == 0) {
        return;
    }
    fmt_number(more->count, number);
    cli_node_begin(tree->term, is_last);
    cli_putf(tree->term, CLI_DIM, "\u2026 and %s more %s%s: ", number, what,
             more->count == 1 ? "" : "s");
    if (more->next_lsn > 0) {
        cli_putf(tree->term, CLI_DIM, "add --after %" PRIu64, more->next_lsn);
    } else {
        cli_put(tree->term, CLI_DIM, "use a smaller --limit to see them");
    }
    cli_node_end(tree->term);
}

void cli_tree_replies(struct cli_tree *tree,
                      const struct store_replies *replies, const char *what,
                      bool is_last)
{
    struct cli_term *term = tree->term;

    for (size_t i = 0; i < replies->count; i++) {
        const struct store_reply *reply = &replies->list[i];
        uint64_t kind = reply->item.row->record.payload.kind;
        const char *challenge = assay_kind_row(kind)->challenge_word;

        cli_node_begin(term, is_last && i + 1 == replies->count &&
                                 replies->more.count == 0);
        put_reply(tree, reply, challenge);
        cli_dot(term);
        cli_put_item_id(tree->term, &reply->item);
        cli_end(term);
        cli_says(tree->term, CLI_PLAIN,
                 challenge != NULL ? "Why: " : "Note: ", reply->text);
        cli_render_state(term, &reply->item);
        cli_says(term, CLI_PLAIN, "Answer: ", reply->answer_text);
        write_cites(tree, reply);
        cli_node_end(term);
    }
    write_more(tree, &replies->more, what, is_last);
}
