/* SPDX-License-Identifier: Apache-2.0 */
#include "brief_sources.h"

#include "../render/brief_words.h"
#include "../render/chain_words.h"
#include "../render/origin_words.h"
#include "../render/post_notes.h"
#include "formats/input/date_words.h"
#include "formats/text/display.h"
#include "present/item_id.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

/* Of " \u00b7 ". */
#define DOT_WIDTH 3
#define TITLE_WIDTH_MIN 20

/* Lines that the quotes of all sources may take, with their states. */
#define QUOTE_LINES_MAX 9

/* Of the words that stand for a longer quote, with its state. */
#define LINES_OF_LEFT_OUT 2

/* About as many columns as the state of a quote takes, with its copy's id. */
#define STATE_WIDTH 45

/* What a line of a quote loses to its indent and to wrapping. */
#define WRAP_LOSS 8

#define NO_COPY "no copy"

struct state {
    enum cli_style style;
    const char *words;
};

static void put_stance(struct cli_term *term,
                       const struct store_source_entry *entry)
{
    switch (store_source_stance(entry)) {
    case ASSAY_STANCE_SUPPORTS:
        cli_put_glued(term, CLI_GOOD, "for      ");
        break;
    case ASSAY_STANCE_REFUTES:
        cli_put_glued(term, CLI_BAD, "against  ");
        break;
    case ASSAY_STANCE_CONTEXT:
        cli_put_glued(term, CLI_DIM,
                      entry->resting_count > 0 ? "origin   " : "context  ");
        break;
    }
}

/* An address from its site on. */
static struct assay_bytes address_of(const struct store_place *place)
{
    const struct assay_bytes url = store_place_url(place);
    const struct assay_bytes site = store_url_site(url);

    return site.len > 0
               ? assay_ascii_slice(url, (size_t)(site.data - url.data), url.len)
               : url;
}

/* A site is never cut: its beginning can be a famous site's name. */
static void put_name(struct cli_term *term, const struct store_place *place,
                     size_t reserved, bool shows_quote)
{
    const struct assay_bytes title = store_place_title(place);
    const struct assay_bytes site = store_url_site(store_place_url(place));
    const struct assay_bytes quote = cli_place_words(&place->place).exact;
    const size_t site_width = cli_text_width(term, site);
    size_t room = cli_room_left(term);

    reserved += title.len > 0 && site.len > 0 ? DOT_WIDTH + site_width : 0;
    room =
        room > reserved + TITLE_WIDTH_MIN ? room - reserved : TITLE_WIDTH_MIN;
    if (title.len > 0) {
        cli_put_cut(term, CLI_PLAIN, title, room);
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, site, CLI_LINE);
    } else if (site.len > 0 && room > site_width + TITLE_WIDTH_MIN) {
        cli_put_cut(term, CLI_PLAIN, address_of(place), room);
    } else if (site.len > 0) {
        cli_put_text(term, CLI_PLAIN, site, CLI_LINE);
    } else if (!shows_quote && cli_place_is_quoted(place) &&
               cli_text_width(term, quote) + strlen("a saved file: ") <= room) {
        cli_put(term, CLI_PLAIN, "a saved file: ");
        cli_put_text(term, CLI_PLAIN, quote, CLI_LINE);
    } else {
        cli_put(term, CLI_PLAIN,
                place->capture != NULL ? "a saved file" : "an unusual address");
    }
}

static struct state state_of(const struct store_source *source)
{
    const struct store_place *place = &source->place;
    const enum cli_problem_kind problem =
        cli_problem_of_place(&source->item, place);

    if (problem == CLI_PROBLEM_SOURCE_COPY_CHANGED) {
        return (struct state){
            CLI_BAD, "\u2717 the saved copy is damaged or was changed"};
    }
    if (problem == CLI_PROBLEM_QUOTE_ABSENT) {
        return (struct state){CLI_BAD, "\u2717 NOT in the saved copy"};
    }
    if (cli_place_markup(place) != NULL) {
        return (struct state){CLI_WARN, cli_place_markup(place)};
    }
    if (problem == CLI_PROBLEM_QUOTE_UNSURE) {
        return (struct state){CLI_WARN, "! in the saved copy, but ambiguous, "
                                        "cutting a word, or hidden"};
    }
    if (place->state == STORE_PLACE_URL_ONLY) {
        return (struct state){CLI_WARN, "\u25cb no copy was saved"};
    }
    if (place->state == STORE_PLACE_NO_BYTES ||
        place->state == STORE_PLACE_UNKNOWN) {
        return (struct state){CLI_WARN, "\u25cb the saved copy is not here"};
    }
    /* Never a tick: another version of the PDF reader may find other words. */
    if (place->pdf.is_found) {
        return (struct state){CLI_WARN,
                              "\u25cb in the saved PDF, as it is read here"};
    }
    if (cli_place_words(&place->place).exact.len == 0) {
        return (struct state){CLI_DIM, "Nothing is quoted from the saved copy"};
    }
    if (problem == CLI_PROBLEM_UNCHECKED) {
        return (struct state){CLI_WARN, "\u25cb not checked in the saved copy"};
    }
    return cli_copy_is_withdrawn(place)
               ? (struct state){CLI_WARN, "! in a withdrawn copy"}
               : (struct state){CLI_GOOD, "\u2713 in the saved copy"};
}

/* About as many as a quote takes with its state. */
static size_t lines_of(const struct cli_term *term,
                       const struct store_place *place)
{
    const size_t width =
        cli_text_width(term, cli_place_words(&place->place).exact);

    return 1 + (width + STATE_WIDTH) / (term->look.width - WRAP_LOSS);
}

/* Only words that stand in a saved page get quotation marks. */
static void put_quote(struct cli_term *term, const struct store_place *place)
{
    const struct assay_bytes words = cli_place_words(&place->place).exact;
    const bool has_marks = cli_place_is_quoted(place);

    if (lines_of(term, place) > QUOTE_LINES_MAX) {
        cli_put(term, CLI_DIM, "Quoted: " CLI_BRIEF_LEFT_OUT " ");
    } else if (words.len > 0) {
        cli_put(term, has_marks ? CLI_PLAIN : CLI_DIM,
                has_marks ? "\u201c" : "Quoted: ");
        cli_put_text(term, CLI_PLAIN, words, CLI_LINE);
        cli_put(term, CLI_PLAIN, has_marks ? "\u201d " : " ");
    }
}

/* The state follows the quote on its last line only if all of it fits there. */
static void put_evidence(struct cli_term *term,
                         const struct store_source *source)
{
    const struct store_item *copy = source->place.capture;
    const struct state state = state_of(source);
    char id[ASSAY_ID_TEXT_MAX] = "";

    if (copy != NULL) {
        present_item_id(copy, 0, id);
    }
    cli_next_line(term);
    put_quote(term, &source->place);
    if (term->is_open &&
        cli_room_left(term) < strlen(state.words) + DOT_WIDTH + strlen(id)) {
        cli_next_line(term);
    }
    cli_put(term, state.style,
            cli_place_markup(&source->place) != NULL ? "! " : "");
    cli_put(term, state.style, state.words);
    cli_dot(term);
    cli_put(term, CLI_DIM, id);
}

/* If no source is cited, the quotes of all are shown. */
static bool is_evidence(const struct store_source_entry *entry, bool has_cited)
{
    return entry->is_cited || !has_cited;
}

static bool is_bare_link(const struct store_place *place)
{
    return place->state == STORE_PLACE_URL_ONLY &&
           cli_place_words(&place->place).exact.len == 0;
}

/* That a source is not cited is news only if others are. */
static void write_source(struct cli_term *term,
                         const struct store_source_entry *entry, bool has_cited)
{
    const struct store_source *source = entry->source;
    const struct assay_interview *interview = &source->place.place.interview;
    const bool is_interview = interview->how != ASSAY_INTERVIEW_NONE;
    const bool is_told = is_evidence(entry, has_cited);
    const bool is_link = is_told && is_bare_link(&source->place);
    size_t reserved = is_link ? strlen(" [" NO_COPY "]") : 0;
    char date[FMT_DATE_WORDS_SIZE];

    fmt_date_in_words(
        is_interview ? interview->date : source->place.about.published, date);
    reserved += date[0] != '\0' ? DOT_WIDTH + strlen(date) : 0;
    put_stance(term, entry);
    if (is_interview) {
        cli_put(term, CLI_PLAIN, "Interview with ");
        cli_brief_text(term, CLI_PLAIN, interview->who, 1);
    } else {
        put_name(term, &source->place, reserved, is_told);
    }
    if (date[0] != '\0') {
        cli_dot(term);
        cli_put_glued(term, CLI_PLAIN, date);
    }
    cli_brief_tags(term, &source->item);
    cli_brief_tag(term, source->doubt != STORE_DOUBT_NONE, "in doubt");
    cli_post_notes_tag(term, &source->place);
    cli_brief_tag(term, !is_told, "not cited");
    cli_brief_tag(term, is_link, NO_COPY);
    if (is_told && !is_link) {
        put_evidence(term, source);
    }
    cli_end(term);
    cli_page_notice_words(term, source);
}

/* The sources that are shown before the quotes have used up their lines. */
static size_t count_shown(const struct cli_term *term,
                          const struct store_source_tree *tree,
                          size_t shown_max, bool has_cited)
{
    size_t line_count = 0;
    size_t count = 0;

    for (; count < tree->live_count && count < shown_max; count++) {
        const struct store_source_entry *entry = &tree->entries[count];
        const struct store_place *place = &entry->source->place;
        const size_t lines = lines_of(term, place);

        if (is_evidence(entry, has_cited) && !is_bare_link(place)) {
            line_count += lines <= QUOTE_LINES_MAX ? lines : LINES_OF_LEFT_OUT;
        }
        if (line_count > QUOTE_LINES_MAX) {
            break;
        }
    }
    return count;
}

static bool has_sources_in_parts(const struct store_check *check)
{
    bool has = false;

    for (size_t i = 0; i < check->part_count; i++) {
        has |= check->parts[i]->tree.live_count > 0;
    }
    return has;
}

static void write_heading(struct cli_term *term,
                          const struct store_source_tree *tree,
                          size_t shown_count, const struct store_check *check)
{
    const bool has_one_origin = store_source_tree_has_one_origin(tree);
    const size_t count = tree->live_count - has_one_origin;
    char number[FMT_NUMBER_MAX];

    fmt_number(count, number);
    cli_putf(term, CLI_BOLD, "%s source%s", count > 0 ? number : "No",
             count == 1 ? "" : "s");
    if (has_one_origin) {
        cli_put(term, CLI_BOLD, ", and all lead to one");
    } else if (count == 0 && has_sources_in_parts(check)) {
        cli_put(term, CLI_BOLD, " but those of its parts");
    } else if (count > 0 && tree->entries[0].resting_count > 0) {
        cli_put(term, CLI_PLAIN, "; those on a branch lead to the one above");
    }
    if (shown_count < tree->live_count) {
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", shown_count - has_one_origin);
    }
    cli_end(term);
}

static bool can_open(const struct store_place *place)
{
    return place->capture != NULL && place->capture->body == STORE_BODY_HELD &&
           place->state != STORE_PLACE_NO_BYTES &&
           place->state != STORE_PLACE_BAD_BYTES;
}

/* The first that is quoted, else the first; NULL if none can be opened. */
static const struct store_place *place_to_open(const struct cli_told *told)
{
    const struct store_place *first = NULL;

    for (size_t i = 0; i < told->count; i++) {
        const struct store_place *place = &told->list[i]->place;

        if (can_open(place) && cli_place_is_quoted(place)) {
            return place;
        }
        first = first == NULL && can_open(place) ? place : first;
    }
    return first;
}

static void write_command(struct cli_term *term, const char *label,
                          struct assay_bytes program,
                          const struct store_item *copy)
{
    cli_unwrap(term);
    cli_put(term, CLI_DIM, label);
    cli_put_text(term, CLI_PLAIN, program, CLI_LINE);
    cli_put(term, CLI_PLAIN, " capture --open ");
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_CAPTURE, copy->id.hash, 0);
    cli_end(term);
}

void cli_brief_sources(struct cli_term *term, const struct store_check *check,
                       size_t shown_max, struct cli_told *told_out)
{
    const struct store_source_tree *tree = &check->tree;
    bool has_cited = false;

    ASSAY_CHECK(shown_max <= CLI_TOLD_MAX);
    for (size_t i = 0; i < tree->live_count; i++) {
        has_cited |= tree->entries[i].is_cited;
    }
    const size_t count = count_shown(term, tree, shown_max, has_cited);

    told_out->count = 0;
    write_heading(term, tree, count, check);
    for (size_t i = 0; i < count; i++) {
        const struct store_source_entry *entry = &tree->entries[i];

        if (entry->is_resting) {
            cli_node_begin(term,
                           i + 1 == count || !tree->entries[i + 1].is_resting);
            write_source(term, entry, has_cited);
            cli_node_end(term);
        } else {
            write_source(term, entry, has_cited);
        }
        if (is_evidence(entry, has_cited)) {
            told_out->list[told_out->count++] = entry->source;
        }
    }
}

void cli_brief_open_command(struct cli_term *term, struct assay_bytes program,
                            const struct store_check *check,
                            const struct cli_told *told)
{
    const struct store_place *best = place_to_open(told);

    if (best != NULL) {
        write_command(term, "Open a source's copy: ", program, best->capture);
        return;
    }
    for (size_t i = 0; i < check->statements->place_count; i++) {
        if (can_open(&check->statements->places[i])) {
            write_command(term, "Open the claim's copy: ", program,
                          check->statements->places[i].capture);
            return;
        }
    }
}
