/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_words.h"

#include "brief_words.h"

static void put_span(struct cli_term *term, enum cli_style style,
                     struct assay_bytes text, size_t begin, size_t end)
{
    cli_put_text(term, style,
                 (struct assay_bytes){text.data + begin, end - begin},
                 CLI_LINE);
}

void cli_snippet_put(struct cli_term *term, enum cli_style style,
                     const struct search_snippet *snippet)
{
    const bool has_colour = term->look.has_colour;
    size_t pos = 0;

    cli_put(term, CLI_DIM, snippet->is_cut_before ? "... " : "");
    for (size_t i = 0; i < snippet->mark_count; i++) {
        const struct search_mark mark = snippet->marks[i];

        put_span(term, style, snippet->text, pos, mark.begin);
        cli_put(term, CLI_PLAIN, has_colour ? "" : "[");
        put_span(term, CLI_WARN, snippet->text, mark.begin, mark.end);
        cli_put(term, CLI_PLAIN, has_colour ? "" : "]");
        pos = mark.end;
    }
    put_span(term, style, snippet->text, pos, snippet->text.len);
    cli_put(term, CLI_DIM, snippet->is_cut_after ? " ..." : "");
}

void cli_claim_put(struct cli_term *term, const struct cli_claim_words *claim)
{
    const bool is_shown =
        claim->line_count == 0 ||
        cli_brief_shows(term, claim->words.text, claim->line_count);
    const bool has_marks = claim->is_verbatim && is_shown;

    if (has_marks || claim->label != NULL) {
        cli_put(term, claim->style, has_marks ? "\u201c" : claim->label);
    }
    if (is_shown && claim->keeps_lines) {
        cli_put_text(term, claim->style, claim->words.text, CLI_PROSE);
    } else if (is_shown) {
        cli_snippet_put(term, claim->style, &claim->words);
    } else {
        cli_put(term, CLI_DIM, CLI_BRIEF_LEFT_OUT);
    }
    cli_put(term, claim->style, has_marks ? "\u201d" : "");
}
