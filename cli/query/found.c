/* SPDX-License-Identifier: Apache-2.0 */
#include "found.h"

#include "present/json/fields.h"

static void put_quoted(struct cli_term *term, struct assay_bytes word)
{
    cli_put(term, CLI_PLAIN, "\"");
    cli_put_text(term, CLI_PLAIN, word, CLI_LINE);
    cli_put(term, CLI_PLAIN, "\"");
}

static void put_guess(struct cli_term *term,
                      const struct search_keywords *keywords)
{
    cli_put(term, CLI_WARN, "Closest claim, ");
    cli_put(term, CLI_PLAIN,
            keywords->lacking_count > 0 ? "without "
                                        : "with your words in other forms");
    for (size_t i = 0; i < keywords->lacking_count; i++) {
        cli_put(term, CLI_PLAIN, i > 0 ? ", " : "");
        put_quoted(term, keywords->lacking[i]);
    }
}

void cli_found_tell(const struct cli_found *found,
                    const struct assay_record *claim)
{
    struct cli_term term;

    if (found->by != CLI_FOUND_BY_SOME_WORDS &&
        found->by != CLI_FOUND_BY_SOURCE) {
        return;
    }
    cli_term_open(&term, stderr, NULL);
    if (found->by == CLI_FOUND_BY_SOURCE) {
        cli_put(&term, CLI_PLAIN,
                "No claim was made at that address. It is a source of");
    } else {
        put_guess(&term, &found->keywords);
    }
    cli_put(&term, CLI_PLAIN, ": ");
    if (claim != NULL) {
        cli_found_put_claim(&term, claim);
    }
    cli_term_close(&term);
}

json_t *cli_found_json(struct fmt_doc *doc, const struct cli_found *found)
{
    static const char *const names[] = {
        [CLI_FOUND_BY_TEXT] = "text",
        [CLI_FOUND_BY_WORDS] = "words",
        [CLI_FOUND_BY_SOME_WORDS] = "some-words",
        [CLI_FOUND_BY_ADDRESS] = "address",
        [CLI_FOUND_BY_SOURCE] = "source-address"};

    if (found->by == CLI_FOUND_BY_ID) {
        return json_null();
    }
    json_t *object = fmt_doc_object(doc);
    json_t *lacking = fmt_doc_list(doc);

    for (size_t i = 0; i < found->keywords.lacking_count; i++) {
        const struct assay_bytes word = found->keywords.lacking[i];

        fmt_doc_add(doc, lacking,
                    json_stringn((const char *)word.data, word.len));
    }
    fmt_doc_put_word(doc, object, "by", names[found->by]);
    fmt_doc_put(doc, object, "lacking_words", lacking);
    return object;
}

void cli_found_put_claim(struct cli_term *term,
                         const struct assay_record *claim)
{
    cli_put_id(term, CLI_DIM, ASSAY_ID_CLAIM, claim->id.hash, 0);
    cli_put(term, CLI_PLAIN, " ");
    cli_put_text(term, CLI_PLAIN, present_fields_gist(claim), CLI_LINE);
}

void cli_found_write_conflict(struct cli_term *term,
                              const struct search_keywords *keywords)
{
    if (keywords->conflict == 0) {
        return;
    }
    cli_put(term, CLI_WARN, "! ");
    if (keywords->claim_word.len > 0) {
        cli_put(term, CLI_PLAIN, "That claim says ");
        put_quoted(term, keywords->claim_word);
        cli_put(term, CLI_PLAIN, " where your words don't.");
    } else if (keywords->conflict == SEARCH_DIFFERS_NEGATION) {
        cli_put(term, CLI_PLAIN, "Your words say ");
        put_quoted(term, keywords->typed_word);
        cli_put(term, CLI_PLAIN, " where that claim doesn't.");
    } else {
        cli_putf(term, CLI_PLAIN, "That claim has another %s than ",
                 keywords->conflict == SEARCH_DIFFERS_NAME ? "name" : "number");
        put_quoted(term, keywords->typed_word);
        cli_put(term, CLI_PLAIN, ".");
    }
    cli_end(term);
}
