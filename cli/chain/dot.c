/* SPDX-License-Identifier: Apache-2.0 */
#include "dot.h"

#include "../render/chain_words.h"
#include "../render/origin_words.h"
#include "../render/state.h"
#include "../terminal/term.h"
#include "formats/quote/cut.h"
#include "present/item_id.h"
#include "store/chain/original.h"
#include "store/url/split.h"

#include <inttypes.h>
#include <stdlib.h>

/* Columns and lines of a label: a box that can be read beside others. */
#define LABEL_WIDTH 44
#define LABEL_LINES_MAX 7

/* A label that is being made: paragraphs, each cut to some lines. */
struct label {
    struct cli_term term;
    char *text; /* What the stream below has given; NULL on failure. */
    size_t len;
    FILE *stream;
};

struct graph {
    FILE *out;
    const struct store_check *check;
    const struct store_statement *claim; /* The one at hand. */
    bool has_failed;
};

/* How a box looks. */
struct box {
    const char *shape;
    const char *fill;
    const char *border;
    bool is_faint; /* It does not count now, or is not held. */
    struct assay_bytes url;
};

static void label_begin(struct label *label)
{
    static const struct cli_look look = {.width = LABEL_WIDTH, .is_utf8 = true};

    memset(label, 0, sizeof(*label));
    label->stream = open_memstream(&label->text, &label->len);
    if (label->stream != NULL) {
        cli_term_open(&label->term, label->stream, &look);
        label->term.cuts_urls = true; /* A box is as wide as its text. */
    }
}

static bool label_is_open(const struct label *label)
{
    return label->stream != NULL;
}

/* Ends the text; false where memory ran out. */
static bool label_end(struct label *label)
{
    int result;

    if (label->stream == NULL) {
        return false;
    }
    cli_term_close(&label->term);
    result = fclose(label->stream);
    label->stream = NULL;
    return result == 0 && label->text != NULL;
}

/* Adds a paragraph, cut where it is too long for a box. */
static void label_text(struct label *label, const char *before,
                       struct assay_bytes text, const char *after)
{
    size_t max = (size_t)LABEL_WIDTH * LABEL_LINES_MAX;
    bool is_cut = text.len > max;

    if (text.data == NULL || !label_is_open(label)) {
        return;
    }
    while (is_cut && max > 0 && (text.data[max] & 0xc0U) == 0x80) {
        max--;
    }
    if (is_cut) {
        text.len = max;
    }
    cli_put(&label->term, CLI_PLAIN, before);
    cli_put_text(&label->term, CLI_PLAIN, text, CLI_LINE);
    cli_put(&label->term, CLI_PLAIN, is_cut ? "\u2026" : "");
    cli_put(&label->term, CLI_PLAIN, after);
    cli_end(&label->term);
}

static void label_words(struct label *label, const char *words)
{
    if (label_is_open(label)) {
        cli_put(&label->term, CLI_PLAIN, words);
        cli_end(&label->term);
    }
}

static void label_id(struct label *label, enum assay_id_type type,
                     const struct assay_id *id)
{
    char text[ASSAY_ID_TEXT_MAX];

    fmt_id_short(type, id->hash, 0, text);
    label_words(label, text);
}

/* Graphviz reads backslashes, quotation marks and HTML's entities. */
static void write_escaped(FILE *out, const char *text)
{
    for (; *text != '\0'; text++) {
        switch (*text) {
        case '\n':
            (void)fputs("\\l", out);
            break;
        case '"':
            (void)fputs("\\\"", out);
            break;
        case '\\':
            (void)fputs("\\\\", out);
            break;
        case '&':
            (void)fputs("&amp;", out);
            break;
        default:
            (void)fputc(*text, out);
            break;
        }
    }
}

/* Nodes are named by their ids, so that edges need no table. */
static void write_name(FILE *out, const struct assay_id *id)
{
    (void)fputc('"', out);
    for (size_t i = 0; i < sizeof(id->hash); i++) {
        (void)fprintf(out, "%02x", (unsigned)id->hash[i]);
    }
    (void)fputc('"', out);
}

/* Where the box leads to in a picture that can be clicked: whole, while the
 * label has the address in lines. */
static void write_url(FILE *out, struct assay_bytes url)
{
    static const char unsafe[] = "\"\\<>";

    if (!store_url_begins(url, 0)) {
        return;
    }
    (void)fputs(", URL=\"", out);
    for (size_t i = 0; i < url.len; i++) {
        uint8_t byte = url.data[i];

        if (byte == '&') {
            (void)fputs("&amp;", out);
        } else if (byte <= ' ' || byte >= 0x7f ||
                   strchr(unsafe, byte) != NULL) {
            (void)fprintf(out, "%%%02X", (unsigned)byte);
        } else {
            (void)fputc(byte, out);
        }
    }
    (void)fputc('"', out);
}

static void write_node(struct graph *graph, const struct assay_id *id,
                       const struct box *box, struct label *label)
{
    if (!label_end(label)) {
        graph->has_failed = true;
        free(label->text);
        return;
    }
    (void)fputs("  ", graph->out);
    write_name(graph->out, id);
    (void)fputs(" [label=\"", graph->out);
    write_escaped(graph->out, label->text);
    (void)fprintf(graph->out, "\", shape=%s, fillcolor=\"%s\", color=\"%s\"%s",
                  box->shape, box->is_faint ? "#f4f4f4" : box->fill,
                  box->is_faint ? "#9a9a9a" : box->border,
                  box->is_faint ? ", style=\"filled,dashed\", "
                                  "fontcolor=\"#5c5c5c\""
                                : "");
    write_url(graph->out, box->url);
    (void)fputs("];\n", graph->out);
    free(label->text);
}

static void write_edge(struct graph *graph, const struct assay_id *from,
                       const struct assay_id *to, const char *label,
                       const char *attributes)
{
    (void)fputs("  ", graph->out);
    write_name(graph->out, from);
    (void)fputs(" -> ", graph->out);
    write_name(graph->out, to);
    (void)fprintf(graph->out, " [label=\"%s\"%s];\n", label, attributes);
}

/* What is wrong with a record, in a word each. */
static void label_state(struct label *label, const struct store_item *item)
{
    if (!item->is_held) {
        label_words(label, "\u25cb not in this ledger");
        return;
    }
    if (item->signature == STORE_SIGNATURE_BAD) {
        label_words(label, "\u2717 SIGNATURE BAD");
    }
    if (item->validity.state != ASSAY_STANDS) {
        label_words(label, "\u2717 not valid:");
        label_words(label, assay_validity_phrase(item->validity.state));
    }
    if (item->is_retracted) {
        label_words(label, item->is_blacked_out ? "\u2717 blacked out"
                                                : "\u2717 retracted");
    }
    if (item->is_log_forked) {
        label_words(label, "! its author's log is forked");
    }
    if (item->body == STORE_BODY_ERASED) {
        label_words(label, "\u25cb erased here");
    } else if (item->body == STORE_BODY_MALFORMED) {
        label_words(label, "\u2717 malformed, not counted");
    } else if (item->body == STORE_BODY_MISSING) {
        label_words(label, "\u25cb its text is missing here");
    }
}

static bool is_faint(const struct store_item *item)
{
    return !item->is_held || item->validity.state != ASSAY_STANDS ||
           item->is_retracted || item->body != STORE_BODY_HELD;
}

static void label_team(struct label *label, const struct store_item *item)
{
    if (item->team_name.data != NULL) {
        label_text(label, "", item->team_name, "");
    } else if (item->validity.authority != NULL) {
        label_id(label, ASSAY_ID_TEAM, &item->validity.authority->team);
    }
}

static const char *place_mark(const struct store_place *place)
{
    if (place->sight == ASSAY_UNSEEN) {
        return "quote only in the source";
    }
    switch (place->state) {
    case STORE_PLACE_FOUND:
        if (cli_place_markup(place) != NULL) {
            return cli_place_markup(place);
        }
        return fmt_edges_cut(place->edges) ? "quote cuts a word or number"
                                           : "quote found";
    case STORE_PLACE_ABSENT:
        return "quote NOT FOUND";
    case STORE_PLACE_AMBIGUOUS:
        return "quote ambiguous";
    case STORE_PLACE_BAD_BYTES:
        return "copy CHANGED";
    case STORE_PLACE_URL_ONLY:
    case STORE_PLACE_UNKNOWN:
    case STORE_PLACE_NO_BYTES:
    case STORE_PLACE_NOT_TEXT:
    case STORE_PLACE_NO_QUOTE:
    case STORE_PLACE_UNCHECKED:
        break;
    }
    return "quotes";
}

/* Whether the place's capture was written for an earlier place: graphviz
 * takes a second statement of a node as more about it. */
static void write_capture(struct graph *graph, const struct assay_id *from,
                          const struct store_place *place)
{
    struct box box = {"note", "#eef3fb", "#4a6fa5", false, ASSAY_BYTES_NONE};
    struct label label;

    if (place->capture == NULL) {
        return;
    }
    box.is_faint = is_faint(place->capture);
    box.url = place->about.url;
    label_begin(&label);
    label_words(&label, "CAPTURE");
    label_text(&label, "", place->about.title, "");
    label_text(&label, "", place->about.url, "");
    if (cli_place_lacks_url(place)) {
        label_words(&label, "\u25cb no web address");
    }
    if (place->state == STORE_PLACE_NO_BYTES) {
        label_words(&label, "\u25cb no copy here");
    }
    label_state(&label, place->capture);
    label_id(&label, ASSAY_ID_CAPTURE, &place->capture->id);
    write_node(graph, &place->capture->id, &box, &label);
    write_edge(graph, from, &place->capture->id, place_mark(place),
               place->state == STORE_PLACE_ABSENT ||
                       place->state == STORE_PLACE_BAD_BYTES
                   ? ", color=\"#c92a2a\", fontcolor=\"#c92a2a\""
                   : ", color=\"#4a6fa5\"");
}

/* The words of a page where they were seen there; else what they are said to
 * be. */
static void label_quote(struct label *label, const struct store_place *place)
{
    bool is_quoted = cli_place_is_quoted(place);

    label_text(label, is_quoted ? "\u201c" : "claimed quote: ",
               cli_place_words(&place->place).exact, is_quoted ? "\u201d" : "");
}

static void label_wording(struct label *label,
                          const struct store_statement *claim)
{
    if (label_is_open(label) && claim->claim->text.data != NULL) {
        cli_render_wording(&label->term, claim->item, claim->claim);
        cli_end(&label->term);
    }
}

static void write_claim(struct graph *graph, bool is_joined)
{
    const struct store_statement *claim = graph->claim;
    struct box box = {"box", "#fff3c4", "#8a6d00", is_faint(claim->item),
                      ASSAY_BYTES_NONE};
    struct label label;

    label_begin(&label);
    label_words(&label, is_joined ? "JOINED CLAIM" : "CLAIM");
    label_text(&label, "", claim->claim->text, "");
    label_wording(&label, claim);
    if (!is_joined && label_is_open(&label)) {
        cli_put(&label.term, CLI_PLAIN, "Overall: ");
        cli_check_state_words(&label.term, CLI_PLAIN, graph->check);
        cli_end(&label.term);
    }
    if (claim->is_replaced) {
        label_words(&label, "! corrected by its team");
    }
    label_state(&label, claim->item);
    label_id(&label, ASSAY_ID_CLAIM, &claim->item->id);
    write_node(graph, &claim->item->id, &box, &label);
    for (size_t i = 0; i < claim->place_count; i++) {
        write_capture(graph, &claim->item->id, &claim->places[i]);
    }
}

/* By enum assay_rating; grey for those without a colour. */
static const char *rating_fill(enum assay_rating rating)
{
    static const char *const fills[ASSAY_RATING_COUNT + 1] = {
        [ASSAY_RATING_TRUE] = "#c3ebc3",
        [ASSAY_RATING_MOSTLY_TRUE] = "#dff3d6",
        [ASSAY_RATING_MIXED] = "#fdf1cf",
        [ASSAY_RATING_MISLEADING] = "#fde0c8",
        [ASSAY_RATING_MOSTLY_FALSE] = "#fbd0c6",
        [ASSAY_RATING_FALSE] = "#f5b5ae",
    };

    return fills[rating] != NULL ? fills[rating] : "#e8e8ee";
}

/* A box for what a challenge cites, unless it is one of the sources. */
static void write_cite(struct graph *graph, const struct store_item *cite)
{
    const struct store_statement *claim = graph->claim;
    struct box box = {"box", "#ffffff", "#9a9a9a", is_faint(cite),
                      ASSAY_BYTES_NONE};
    char id[ASSAY_ID_TEXT_MAX];
    struct label label;

    for (size_t i = 0; i < claim->source_count; i++) {
        if (assay_id_equal(&claim->sources[i].item.id, &cite->id)) {
            return;
        }
    }
    present_item_id(cite, 0, id);
    label_begin(&label);
    label_words(&label, "CITED");
    label_team(&label, cite);
    label_state(&label, cite);
    label_words(&label, id);
    write_node(graph, &cite->id, &box, &label);
}

static void write_challenges(struct graph *graph, const struct assay_id *on,
                             const struct store_replies *challenges)
{
    for (size_t i = 0; i < challenges->count; i++) {
        const struct store_reply *challenge = &challenges->list[i];
        struct box box = {"box", "#f1e4fb", "#7b3fa0",
                          is_faint(&challenge->item), ASSAY_BYTES_NONE};
        char heading[CLI_HEADING_MAX];
        struct label label;

        label_begin(&label);
        cli_heading(assay_kind_name(challenge->item.row->record.payload.kind),
                    heading);
        label_words(&label, heading);
        label_team(&label, &challenge->item);
        label_text(&label, "", challenge->text, "");
        label_state(&label, &challenge->item);
        label_id(&label, ASSAY_ID_RECORD, &challenge->item.id);
        write_node(graph, &challenge->item.id, &box, &label);
        write_edge(graph, &challenge->item.id, on, "challenges",
                   ", color=\"#7b3fa0\", fontcolor=\"#7b3fa0\"");
        for (size_t j = 0; j < challenge->cite_count; j++) {
            write_cite(graph, &challenge->cites[j]);
            write_edge(graph, &challenge->item.id, &challenge->cites[j].id,
                       "cites", ", style=dashed, constraint=false");
        }
    }
}

static void label_signoffs(struct label *label,
                           const struct store_verdict *verdict)
{
    char words[96];

    if (verdict->signoffs_needed == 0) {
        return;
    }
    (void)snprintf(
        words, sizeof(words), "%s%" PRIu32 " of %" PRIu32 " sign-offs",
        verdict->is_published ? "\u2713 published, " : "\u25cb waiting, ",
        verdict->signoffs_count, verdict->signoffs_needed);
    label_words(label, words);
}

static void label_rating(struct label *label,
                         const struct store_verdict *verdict)
{
    const char *rating = "cannot be read";
    char words[64];

    if (verdict->item.body == STORE_BODY_HELD) {
        rating = assay_rating_name(verdict->verdict.rating);
    } else if (verdict->item.body == STORE_BODY_ERASED) {
        rating = "erased";
    }
    (void)snprintf(words, sizeof(words), "VERDICT: %s%s", rating,
                   verdict->item.review.is_open ? " [under review]" : "");
    label_words(label, words);
}

static void write_verdict(struct graph *graph,
                          const struct store_verdict *verdict)
{
    const struct assay_id *id = &verdict->item.id;
    const bool is_current = cli_verdict_is_current(verdict);
    const bool is_outdated =
        verdict->original != NULL && verdict->original->is_rationale_outdated;
    struct box box = {"box", rating_fill(verdict->verdict.rating), "#444444",
                      !is_current, verdict->verdict.review_url};
    struct label label;

    label_begin(&label);
    label_rating(&label, verdict);
    if (verdict->item.is_overtaken) {
        label_words(&label, "\u25cb overtaken");
    } else if (verdict->is_past && !verdict->item.is_retracted) {
        label_words(&label, "\u2717 an earlier version");
    }
    label_text(&label, "", verdict->item.word, "");
    label_team(&label, &verdict->item);
    label_text(&label, cli_change_label(&verdict->verdict.change),
               verdict->verdict.change.what, "");
    label_text(&label, is_outdated ? "Outdated reasons: " : "",
               verdict->verdict.rationale, "");
    label_text(&label, "Published: ", verdict->verdict.published, "");
    label_text(&label, "Rests on: ", verdict->item.basis_team_name, "");
    if (assay_basis_has_changed(&verdict->item.basis)) {
        label_words(&label, cli_basis_trouble(&verdict->item.basis));
    }
    if (label_is_open(&label)) {
        cli_stale_words(&label.term, verdict->stale_source);
    }
    label_signoffs(&label, verdict);
    if (!verdict->is_accepted) {
        label_words(&label, "\u25cb team not counted here");
    }
    label_state(&label, &verdict->item);
    label_id(&label, ASSAY_ID_VERDICT, id);
    write_node(graph, id, &box, &label);
    write_edge(graph, id, &graph->claim->item->id,
               is_current ? "verdict" : "verdict, not counted",
               is_current ? ", penwidth=2"
                          : ", style=dashed, color=\"#9a9a9a\"");
    if (verdict->is_superseded) {
        write_edge(graph, &verdict->superseded_by, id, "supersedes",
                   ", color=\"#9a9a9a\", constraint=false");
    }
    for (size_t i = 0; i < verdict->cite_count; i++) {
        write_edge(graph, id, &verdict->cites[i], "cites", ", style=dashed");
    }
    write_challenges(graph, id, &verdict->challenges);
}

/* Colour of the border and the edge, by what a source does for a claim. */
static const char *stance_colour(enum assay_stance stance)
{
    switch (stance) {
    case ASSAY_STANCE_SUPPORTS:
        return "#2b8a3e";
    case ASSAY_STANCE_REFUTES:
        return "#c92a2a";
    case ASSAY_STANCE_CONTEXT:
        return "#4c6ef5";
    }
    return "#9a9a9a";
}

static void write_source(struct graph *graph, const struct store_source *source)
{
    const struct assay_id *id = &source->item.id;
    const char *colour = stance_colour(source->source.stance);
    const struct assay_id *on = NULL;
    struct box box = {"box", "#ffffff", colour, is_faint(&source->item),
                      source->place.place.url};
    char attributes[64];
    struct label label;

    label_begin(&label);
    label_words(&label, "SOURCE");
    if (label_is_open(&label)) {
        cli_check_words(&label.term, &source->source.check);
        cli_doubt_words(&label.term, source);
    }
    label_text(&label, "", source->source.note, "");
    label_quote(&label, &source->place);
    label_text(&label, "", source->place.place.url, "");
    if (source->item.body == STORE_BODY_HELD &&
        source->place.state == STORE_PLACE_URL_ONLY) {
        label_words(&label, "\u25cb link only, no saved copy");
    }
    label_state(&label, &source->item);
    label_id(&label, source->item.is_held ? ASSAY_ID_SOURCE : ASSAY_ID_RECORD,
             id);
    write_node(graph, id, &box, &label);
    if (source->item.is_held) {
        on = assay_record_about(&source->item.row->record, ASSAY_REL_ON);
    }
    if (on != NULL && assay_id_equal(on, &graph->claim->item->id)) {
        (void)snprintf(attributes, sizeof(attributes),
                       ", color=\"%s\", fontcolor=\"%s\"", colour, colour);
        write_edge(graph, id, on,
                   source->source.stance == (enum assay_stance)0
                       ? "source"
                       : assay_stance_name(source->source.stance),
                   attributes);
    }
    for (const struct store_trace *trace = source->traces; trace != NULL;
         trace = trace->next) {
        write_edge(graph, id, &trace->basis->item.id, "rests on",
                   ", penwidth=2");
    }
    write_capture(graph, id, &source->place);
    write_challenges(graph, id, &source->challenges);
}

static void write_origin(struct graph *graph, const struct store_origin *origin)
{
    (void)fputs("  ", graph->out);
    write_name(graph->out, &origin->source->item.id);
    (void)fprintf(graph->out,
                  " [peripheries=2, xlabel=\"origin of %zu source%s\"];\n",
                  origin->resting_count, origin->resting_count == 1 ? "" : "s");
}

static void write_part(struct graph *graph, const struct store_check *part)
{
    const struct box box = {"box", "#fffbea", "#8a6d00", false,
                            ASSAY_BYTES_NONE};
    struct label label;

    label_begin(&label);
    label_words(&label, "PART");
    label_text(&label, "", part->claim->text, "");
    if (label_is_open(&label)) {
        cli_check_state_words(&label.term, CLI_PLAIN, part);
        cli_end(&label.term);
    }
    for (size_t i = 0; i < part->current.count; i++) {
        label_rating(&label, part->current.list[i]);
        label_team(&label, &part->current.list[i]->item);
    }
    label_id(&label, ASSAY_ID_CLAIM, &part->item->id);
    write_node(graph, &part->item->id, &box, &label);
    write_edge(graph, &part->item->id, &graph->claim->item->id, "part-of",
               ", color=\"#8a6d00\"");
}

static void write_link(struct graph *graph, const struct store_link *link)
{
    const struct assay_id *claim = &graph->claim->item->id;
    struct box box = {"box", "#fffbea", "#8a6d00", !link->other.is_held,
                      ASSAY_BYTES_NONE};
    const char *attributes =
        link->item.validity.state == ASSAY_STANDS && !link->item.is_retracted
            ? ", color=\"#8a6d00\""
            : ", color=\"#9a9a9a\", style=dashed";
    struct label label;

    if (!store_check_has(graph->check, &link->other.id)) {
        label_begin(&label);
        label_words(&label, "LINKED CLAIM");
        label_text(&label, "", link->other_text, "");
        label_state(&label, &link->other);
        label_id(&label, ASSAY_ID_CLAIM, &link->other.id);
        write_node(graph, &link->other.id, &box, &label);
    }
    write_edge(graph, link->is_outward ? claim : &link->other.id,
               link->is_outward ? &link->other.id : claim,
               assay_relation_name(link->relation), attributes);
}

/* Whether a list below a verdict or source goes on behind what is drawn. */
static bool is_cut_below(const struct store_check *check)
{
    const struct store_statement *own = check->statements;
    bool is_cut = false;

    for (size_t i = 0; i < own->verdict_count; i++) {
        is_cut = is_cut || own->verdicts[i].challenges.more.count > 0 ||
                 own->verdicts[i].endorsements.more.count > 0;
    }
    for (size_t i = 0; i < own->source_count; i++) {
        is_cut = is_cut || own->sources[i].challenges.more.count > 0;
    }
    for (size_t i = 1; i < check->statement_count; i++) {
        is_cut = is_cut || check->statements[i].verdict_more.count > 0 ||
                 check->statements[i].source_more.count > 0;
    }
    return is_cut;
}

/* Says in the picture that it is not the whole chain, and how to go on. */
static void write_more(struct graph *graph)
{
    char words[CLI_MORE_MAX];
    bool has_more = false;

    for (size_t i = 0; i < CLI_CHAIN_LISTS; i++) {
        if (cli_chain_more(graph->check, graph->claim, i, words)) {
            (void)fprintf(graph->out, "%s\\l%s",
                          has_more ? "" : "  more [label=\"This is a page.",
                          words);
            has_more = true;
        }
    }
    if (is_cut_below(graph->check)) {
        (void)fprintf(
            graph->out,
            "%s\\lSome lists are cut short. To see the rest, leave out --dot.",
            has_more ? "" : "  more [label=\"This is a page.");
        has_more = true;
    }
    if (has_more) {
        (void)fputs("\\l\", shape=plaintext, style=\"\"];\n", graph->out);
    }
}

/* Draws the graph's own claim, or one that is joined to it. */
static void write_evidence(struct graph *graph,
                           const struct store_statement *claim)
{
    const struct store_statement *first = graph->claim;

    graph->claim = claim;
    write_claim(graph, claim != first);
    for (size_t i = 0; i < claim->source_count; i++) {
        write_source(graph, &claim->sources[i]);
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        write_verdict(graph, &claim->verdicts[i]);
    }
    write_challenges(graph, &claim->item->id, &claim->challenges);
    graph->claim = first;
}

enum assay_err cli_render_dot(const struct store_check *check, FILE *out)
{
    struct graph graph = {out, check, check->statements, false};

    (void)fputs("digraph assay_chain {\n"
                "  charset=\"UTF-8\";\n"
                "  rankdir=RL;\n"
                "  nodesep=0.25;\n"
                "  ranksep=0.9;\n"
                "  node [style=filled, fontname=\"DejaVu Sans\", fontsize=10, "
                "margin=\"0.14,0.09\"];\n"
                "  edge [fontname=\"DejaVu Sans\", fontsize=9];\n",
                out);
    write_evidence(&graph, check->statements);
    for (size_t i = 1; i < check->statement_count; i++) {
        write_evidence(&graph, &check->statements[i]);
        write_edge(&graph, &check->statements[i].item->id, &check->item->id,
                   "joined", ", style=dotted, dir=none");
    }
    for (size_t i = 0; i < check->link_count; i++) {
        if (!check->links[i].leads_to_part) {
            write_link(&graph, &check->links[i]);
        }
    }
    for (size_t i = 0; i < check->part_count; i++) {
        write_part(&graph, check->parts[i]);
    }
    for (size_t i = 0; i < check->traced.count; i++) {
        write_source(&graph, check->traced.list[i]);
    }
    for (size_t i = 0; i < check->origin_count; i++) {
        write_origin(&graph, &check->origins[i]);
    }
    write_more(&graph);
    (void)fputs("}\n", out);
    if (graph.has_failed) {
        return ASSAY_E_NOMEM;
    }
    return ferror(out) != 0 ? ASSAY_E_IO : ASSAY_OK;
}
