/* SPDX-License-Identifier: Apache-2.0 */
#include "passages.h"

#include "formats/quote/signed_words.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/sighting.h"
#include "protocol/utf8.h"
#include "verify.h"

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

/* A passage that was judged has its record in the proof. */
static enum assay_id_type type_of(const struct assay_proof *proof,
                                  const struct assay_passage *passage)
{
    return assay_id_type_of_kind(
        assay_proof_find(proof, &passage->record)->payload.kind);
}

void cli_passage_write(struct cli_term *term, const struct assay_place *place,
                       const struct assay_passage *passage)
{
    const struct assay_text_quote quote = fmt_signed_words(place);
    const bool is_found =
        passage != NULL && passage->state == ASSAY_PASSAGE_FOUND;

    if (quote.exact.data == NULL) {
        return;
    }
    cli_put(term, CLI_DIM, is_found ? "Quote: " : "Claimed quote: ");
    cli_put_text(term, CLI_PLAIN, quote.exact, CLI_PROSE);
    cli_end(term);
    if (is_found) {
        if (passage->lines.len > quote.exact.len) {
            write_context(term, passage->lines, &quote);
        }
        cli_verify_mark(term, CLI_STEP_GOOD);
        cli_put(term, CLI_PLAIN,
                "the quote is in the text whose hash was signed");
        cli_end(term);
    } else if (passage != NULL && passage->state == ASSAY_PASSAGE_CHANGED) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_put(term, CLI_PLAIN, "the passage around this quote was changed");
        cli_end(term);
    }
}

void cli_passages_write_changed(struct cli_term *term,
                                const struct assay_proof *proof,
                                const struct assay_passages *passages)
{
    for (size_t i = 0; i < passages->count; i++) {
        const struct assay_passage *passage = &passages->list[i];

        if (passage->state == ASSAY_PASSAGE_CHANGED) {
            cli_verify_mark(term, CLI_STEP_BAD);
            cli_put(term, CLI_BAD,
                    "A passage in this proof was changed: it does not match "
                    "the signed quote of ");
            cli_put_id(term, CLI_BAD, type_of(proof, passage),
                       passage->record.hash, 0);
            cli_put(term, CLI_BAD,
                    ". Get the proof again, or from another room.");
            cli_end(term);
        }
    }
}

json_t *cli_passages_json(struct fmt_doc *doc, const struct assay_proof *proof,
                          const struct assay_passages *passages)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < passages->count; i++) {
        const struct assay_passage *passage = &passages->list[i];
        const bool is_good = passage->state == ASSAY_PASSAGE_FOUND;

        if (passage->state == ASSAY_PASSAGE_UNCHECKED) {
            continue;
        }
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_id(doc, object, "id", type_of(proof, passage),
                       passage->record.hash);
        fmt_doc_put_number(doc, object, "place_index", passage->place);
        fmt_doc_put_bool(doc, object, "is_good", is_good);
        fmt_doc_put_text(doc, object, "text",
                         is_good ? passage->lines : ASSAY_BYTES_NONE);
        fmt_doc_add(doc, list, object);
    }
    return list;
}
