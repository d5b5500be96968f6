/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The words of a black-out. Their other forms, such as #FindAnnLee, are guesses
 * and a black-out can't be undone, so the member decides about each.
 */
#include "parts.h"

#include "formats/quote/alike.h"
#include "formats/quote/phrases.h"
#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "protocol/utf8.h"
#include "store/acts/choose.h"
#include "system/array.h"

/* Bytes of a name. Scripts and encoded pictures have shorter ones by chance, so
 * those are searched only in links. */
#define IN_SOURCE_MIN 8

static struct blackout_form *forms_of(const struct blackout *blackout,
                                      size_t *count_out)
{
    *count_out = blackout->forms.len / sizeof(struct blackout_form);
    return system_array_items(&blackout->forms);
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

static void add_form(struct blackout *blackout, size_t words_index,
                     struct assay_bytes text)
{
    struct assay_buffer copy = {};
    size_t count = 0;
    const struct blackout_form *forms = forms_of(blackout, &count);

    blackout->words[words_index].is_found = true;
    for (size_t i = 0; i < count; i++) {
        if (assay_bytes_equal(forms[i].text, text)) {
            return;
        }
    }
    assay_buffer_add(&copy, text);
    const struct blackout_form form = {
        blackout_keep(blackout, &copy), words_index,
        store_choose_words(&blackout->choosing, STORE_KEEP_FORM, text)};

    SYSTEM_ARRAY_ADD(&blackout->forms, form);
}

/* A bar may stand for a middle name. No text has that bar yet, so each side of
 * it is a form. */
static void add_sides(struct blackout *blackout, size_t words_index,
                      struct assay_bytes text)
{
    for (size_t pos = 0; pos < text.len;) {
        const size_t end = assay_ascii_find(text, pos, FMT_BAR);
        const struct assay_bytes side =
            assay_ascii_trim(assay_ascii_slice(text, pos, end));

        if (side.len > 0) {
            add_form(blackout, words_index,
                     assay_utf8_prefix(side, FMT_PHRASE_MAX));
        }
        pos = end + strlen(FMT_BAR);
    }
}

static void find_forms(struct blackout *blackout, size_t words_index,
                       struct assay_bytes text)
{
    struct assay_buffer ranges = {0};

    if (!blackout->words[words_index].is_form) {
        fmt_alike_find(text, blackout->words[words_index].typed, &ranges);
    }
    const struct fmt_range *all = system_array_items(&ranges);

    for (size_t i = 0; i < ranges.len / sizeof(*all); i++) {
        add_sides(blackout, words_index,
                  assay_ascii_slice(text, all[i].begin, all[i].end));
    }
    blackout_is_ok(blackout, assay_buffer_err(&ranges));
    assay_buffer_clear(&ranges);
}

static bool search(struct blackout *blackout, struct assay_bytes text,
                   bool wants_forms)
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
        if (wants_forms) {
            find_forms(blackout, i, assay_buffer_bytes(&rest));
        }
        assay_buffer_clear_for(&one, &rest);
    }
    blackout_is_ok(blackout, assay_buffer_err(&rest));
    assay_buffer_clear(&ranges);
    assay_buffer_clear(&rest);
    return has_any;
}

bool blackout_search_exact(struct blackout *blackout, struct assay_bytes text)
{
    return search(blackout, text, false);
}

bool blackout_search(struct blackout *blackout, struct assay_bytes text)
{
    return search(blackout, text, true);
}

bool blackout_search_source(struct blackout *blackout, struct assay_bytes bytes)
{
    struct assay_buffer links = {0};

    if (blackout_search_exact(blackout, bytes)) {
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
        find_forms(blackout, i,
                   blackout->words[i].typed.len >= IN_SOURCE_MIN
                       ? bytes
                       : assay_buffer_bytes(&links));
    }
    blackout_is_ok(blackout, assay_buffer_err(&links));
    assay_buffer_clear(&links);
    return false;
}

void blackout_forget_forms(struct blackout *blackout)
{
    while (blackout->words_count > 0 &&
           blackout->words[blackout->words_count - 1].is_form) {
        blackout->words_count--;
    }
    blackout->phrases.len = blackout->words_count * sizeof(struct fmt_phrase);
    blackout->forms.len = 0;
}

bool blackout_take_forms(struct blackout *blackout, size_t first)
{
    const size_t words_count = blackout->words_count;
    size_t count = 0;
    const struct blackout_form *forms = forms_of(blackout, &count);

    blackout_is_ok(blackout, assay_buffer_err(&blackout->forms));
    for (size_t i = first; i < count; i++) {
        if (forms[i].chosen == STORE_CHOSEN_TAKE &&
            blackout_add_words(blackout, forms[i].text) &&
            blackout->err == ASSAY_OK) {
            blackout->words[blackout->words_count - 1] =
                (struct blackout_words){forms[i].text, true, true};
        }
    }
    return blackout->words_count > words_count;
}

bool blackout_is_undecided(const struct blackout *blackout)
{
    size_t count = 0;
    const struct blackout_form *forms = forms_of(blackout, &count);

    for (size_t i = 0; i < count; i++) {
        if (forms[i].chosen == STORE_CHOSEN_NOTHING) {
            return true;
        }
    }
    return false;
}

/* If the member has kept a form, such as "Janet" beside "Jan", no guess at the
 * name's forms may stop a publication. */
void blackout_list_remembered(const struct blackout *blackout,
                              struct assay_buffer *phrases)
{
    size_t count = 0;
    const struct blackout_form *forms = forms_of(blackout, &count);

    assay_buffer_add(phrases, assay_buffer_bytes(&blackout->phrases));
    struct fmt_phrase *all = system_array_items(phrases);

    for (size_t i = 0; !phrases->has_failed && i < blackout->words_count; i++) {
        bool is_exact = blackout->words[i].is_form;

        for (size_t at = 0; at < count; at++) {
            is_exact |= forms[at].words_index == i &&
                        forms[at].chosen == STORE_CHOSEN_KEEP;
        }
        all[i].alike = is_exact ? (struct fmt_alike_key){} : all[i].alike;
    }
    assay_buffer_add(phrases, assay_buffer_bytes(&blackout->erased_files));
}

static void add_doubt(struct fmt_doc *doc, json_t *list, const char *sort,
                      uint64_t kind, struct assay_bytes words)
{
    json_t *entry = fmt_doc_object(doc);

    fmt_doc_put_word(doc, entry, "sort", sort);
    fmt_doc_put_word(doc, entry, "kind", assay_kind_name(kind));
    fmt_doc_put_text(doc, entry, "words", words);
    fmt_doc_add(doc, list, entry);
}

enum assay_err blackout_doubts(const struct blackout *blackout, json_t *list)
{
    struct fmt_doc doc = {false};

    for (size_t i = 0; i < blackout->words_count; i++) {
        if (!blackout->words[i].is_found) {
            add_doubt(&doc, list, "not-found", ASSAY_KIND_CLAIM,
                      blackout->words[i].typed);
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
