/* SPDX-License-Identifier: Apache-2.0 */
#include "passage.h"

#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "formats/quote/signed_words.h"
#include "protocol/proof/passages.h"
#include "protocol/reading/ascii.h"
#include "protocol/utf8.h"

/* Bytes on each side of a quote: about two lines. */
#define CONTEXT_LEN 160

static void write_context(struct cli_term *term, struct assay_bytes lines,
                          const struct assay_text_quote *quote)
{
    const size_t at = assay_sighting_in_text(lines, quote).offset;
    size_t begin = at > CONTEXT_LEN ? at - CONTEXT_LEN : 0;
    size_t end = at + quote->exact.len + CONTEXT_LEN;

    end = end < lines.len ? end : lines.len;
    while (assay_utf8_is_inside(lines, begin)) {
        begin++;
    }
    while (assay_utf8_is_inside(lines, end)) {
        end++;
    }
    cli_put(term, CLI_DIM, begin > 0 ? "Passage: \u2026" : "Passage: ");
    cli_put_text(term, CLI_PLAIN, assay_ascii_slice(lines, begin, end),
                 CLI_PROSE);
    cli_put(term, CLI_DIM, end < lines.len ? "\u2026" : "");
    cli_end(term);
}

void cli_passage_write(struct cli_term *term, const struct store_place *place)
{
    const struct assay_text_quote quote = fmt_signed_words(&place->place);
    /* A passage of rule 1 would give struck-out words as standing. */
    const struct assay_passage *passage =
        store_place_is_as_shown(place) ? place->passage : nullptr;
    const bool is_found =
        passage != nullptr && passage->state == ASSAY_PASSAGE_FOUND;

    cli_says(term, CLI_PLAIN,
             is_found ? "Quote: " : "Claimed quote: ", quote.exact);
    if (is_found) {
        if (passage->lines.len > quote.exact.len) {
            write_context(term, passage->lines, &quote);
        }
        cli_put(term, CLI_GOOD, "\u2713 ");
        cli_put(term, CLI_PLAIN,
                "the quote is in the text whose hash was signed");
    } else if (passage != nullptr && passage->state == ASSAY_PASSAGE_CHANGED) {
        cli_put(term, CLI_BAD, "\u2717 ");
        cli_put(term, CLI_PLAIN, "the passage around this quote was changed");
    }
    cli_end(term);
    cli_flaw_write(term, place);
}
