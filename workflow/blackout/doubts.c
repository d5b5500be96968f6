/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells where a black-out may not do what was meant: where it finds the words
 * nowhere, or leaves another form readable, such as #FindAnnLee.
 */
#include "parts.h"

#include "formats/quote/alike.h"
#include "formats/quote/phrases.h"
#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "protocol/utf8.h"
#include "system/array.h"

/* Bytes of a name. Scripts and encoded pictures have shorter ones by chance, so
 * those are searched only in links. */
#define IN_SOURCE_MIN 8

static void add_doubt(struct fmt_doc *doc, json_t *list, const char *sort,
                      struct blackout_form form, struct assay_bytes words)
{
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_word(doc, entry, "sort", sort);
    fmt_doc_put_word(doc, entry, "kind", assay_kind_name(form.kind));
    fmt_doc_put_text(doc, entry, "words", words);
    if (form.text.len > 0) {
        fmt_doc_put_text(doc, entry, "form", form.text);
    }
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

static bool has_form(const struct blackout_words *words,
                     struct assay_bytes text)
{
    for (size_t i = 0; i < words->form_count; i++) {
        if (assay_bytes_equal(words->forms[i].text, text)) {
            return true;
        }
    }
    return false;
}

static void find_forms(struct blackout *blackout, struct blackout_words *words,
                       uint64_t kind, struct assay_bytes text)
{
    struct assay_buffer ranges = {0};

    fmt_alike_find(text, words->typed, &ranges);
    const struct fmt_range *all = system_array_items(&ranges);

    for (size_t i = 0; i < ranges.len / sizeof(*all) &&
                       words->form_count < BLACKOUT_FORMS_MAX;
         i++) {
        const struct assay_bytes form = assay_utf8_prefix(
            assay_ascii_slice(text, all[i].begin, all[i].end), FMT_PHRASE_MAX);
        struct assay_buffer copy = {0};

        if (!has_form(words, form)) {
            assay_buffer_add(&copy, form);
            words->forms[words->form_count++] =
                (struct blackout_form){kind, blackout_keep(blackout, &copy)};
        }
    }
    blackout_is_ok(blackout, assay_buffer_err(&ranges));
    assay_buffer_clear(&ranges);
}

/* Several of the phrases may lead to one form. */
static bool is_told(const struct blackout *blackout, size_t before,
                    struct assay_bytes form)
{
    for (size_t i = 0; i < before; i++) {
        if (has_form(&blackout->words[i], form)) {
            return true;
        }
    }
    return false;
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
        if (kind != 0) {
            find_forms(blackout, words, kind, assay_buffer_bytes(&rest));
        }
        assay_buffer_clear_for(&one, &rest);
    }
    blackout_is_ok(blackout, assay_buffer_err(&rest));
    assay_buffer_clear(&ranges);
    assay_buffer_clear(&rest);
    return has_any;
}

bool blackout_search_source(struct blackout *blackout, struct assay_bytes bytes)
{
    struct assay_buffer links = {0};

    if (blackout_search(blackout, 0, bytes)) {
        return true;
    }
    for (size_t pos = 0;
         (pos = assay_ascii_find(bytes, pos, "href=")) < bytes.len;) {
        const size_t end = assay_ascii_until(bytes, pos, " >\n");

        assay_buffer_add(&links, assay_ascii_slice(bytes, pos, end));
        assay_buffer_add_byte(&links, '\n');
        pos = end;
    }
    for (size_t i = 0; i < blackout->words_count; i++) {
        struct blackout_words *words = &blackout->words[i];

        find_forms(blackout, words, ASSAY_KIND_CAPTURE,
                   words->typed.len >= IN_SOURCE_MIN
                       ? bytes
                       : assay_buffer_bytes(&links));
    }
    blackout_is_ok(blackout, assay_buffer_err(&links));
    assay_buffer_clear(&links);
    return false;
}

enum assay_err blackout_doubts(const struct blackout *blackout, json_t *list)
{
    struct fmt_doc doc = {false};

    for (size_t i = 0; i < blackout->words_count; i++) {
        const struct blackout_words *words = &blackout->words[i];

        for (size_t at = 0; at < words->form_count; at++) {
            if (!is_told(blackout, i, words->forms[at].text)) {
                add_doubt(&doc, list, "alike", words->forms[at], words->typed);
            }
        }
        if (words->form_count == 0 && !words->is_found) {
            add_doubt(&doc, list, "not-found",
                      (struct blackout_form){.kind = ASSAY_KIND_CLAIM},
                      words->typed);
        }
    }
    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if (part->kind == ASSAY_KIND_VERDICT && part->is_draft &&
            part->is_copied && !part->is_signers) {
            add_doubt(&doc, list, "new-author",
                      (struct blackout_form){.kind = part->kind},
                      ASSAY_BYTES_NONE);
            break;
        }
    }
    return doc.has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}
