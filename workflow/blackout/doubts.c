/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells where a black-out may not do what was meant: where it finds the words
 * nowhere, or leaves a longer form readable, such as #FindAnnLee.
 */
#include "parts.h"

#include "formats/quote/phrases.h"
#include "formats/text/json_writer.h"
#include "system/array.h"

static void add_doubt(struct fmt_doc *doc, json_t *list, const char *sort,
                      uint64_t kind, struct assay_bytes words)
{
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_word(doc, entry, "sort", sort);
    fmt_doc_put_word(doc, entry, "kind", assay_kind_name(kind));
    fmt_doc_put_text(doc, entry, "words", words);
    fmt_doc_add(doc, list, entry);
}

bool blackout_add_words(struct blackout *blackout, struct assay_bytes typed)
{
    const struct blackout_words words = {.typed = typed};

    if (!fmt_phrases_add(&blackout->phrases, typed)) {
        return false;
    }
    blackout_is_ok(blackout, SYSTEM_ARRAY_PUSH(blackout->words,
                                               blackout->words_count, &words));
    return true;
}

bool blackout_search(struct blackout *blackout, uint64_t kind,
                     struct assay_bytes text)
{
    struct assay_buffer ranges = {0};
    struct assay_buffer rest = {0};

    fmt_phrases_find(&blackout->phrases, text, &ranges);
    fmt_phrases_bar(text, &ranges, NULL, &rest);
    const bool has_any = ranges.len > 0;

    for (size_t i = 0; i < blackout->words_count; i++) {
        struct blackout_words *words = &blackout->words[i];
        struct assay_buffer one = {0};

        if (has_any && !words->is_found &&
            fmt_phrases_add(&one, words->typed)) {
            words->is_found = fmt_phrases_are_in(&one, text);
        }
        if (kind != 0 && words->alike_kind == 0 &&
            fmt_phrases_has_alike(assay_buffer_bytes(&rest), words->typed)) {
            words->alike_kind = kind;
        }
        assay_buffer_clear_for(&one, &rest);
    }
    blackout_is_ok(blackout, assay_buffer_err(&rest));
    assay_buffer_clear(&ranges);
    assay_buffer_clear(&rest);
    return has_any;
}

enum assay_err blackout_doubts(const struct blackout *blackout, json_t *list)
{
    struct fmt_doc doc = {false};

    for (size_t i = 0; i < blackout->words_count; i++) {
        const struct blackout_words *words = &blackout->words[i];

        if (words->alike_kind != 0) {
            add_doubt(&doc, list, "alike", words->alike_kind, words->typed);
        } else if (!words->is_found) {
            add_doubt(&doc, list, "not-found", ASSAY_KIND_CLAIM, words->typed);
        }
    }
    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if (part->kind == ASSAY_KIND_VERDICT && part->is_draft &&
            part->is_copied && !part->is_signers) {
            add_doubt(&doc, list, "new-author", part->kind, ASSAY_BYTES_NONE);
            break;
        }
    }
    return doc.has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}
