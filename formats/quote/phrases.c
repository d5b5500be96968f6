/* SPDX-License-Identifier: Apache-2.0 */
#include "phrases.h"

#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/references.h"
#include "protocol/text.h"
#include "system/array.h"

#include <stdlib.h>
#include <unictype.h>

struct word {
    struct fmt_range spelt; /* In the spelling. */
    struct fmt_range origin;
};

/* A text's folded words with a space between them, but none between digits. A
 * letter of a script without spaces is a word. */
struct spelling {
    struct assay_buffer text;
    struct assay_buffer words;
};

static bool is_in_word(uint32_t character)
{
    return uc_is_alnum(character) || uc_is_general_category(character, UC_MARK);
}

/* Korean puts no space between a name and its ending. */
static bool stands_alone(uint32_t character)
{
    return fmt_is_unspaced(character) ||
           (character >= 0x1100 && character <= 0x11ff) ||
           (character >= 0xac00 && character <= 0xd7a3);
}

static struct fmt_range next_word(struct assay_bytes text, size_t pos)
{
    struct fmt_range word = {pos, pos};

    while (pos < text.len) {
        const bool is_encoded_space = assay_ascii_has(text, pos, "%20");
        const uint32_t character = assay_text_next(text, &pos);
        const bool is_first = word.begin == word.end;

        if (is_in_word(character) && !stands_alone(character)) {
            word.end = pos;
        } else if (!is_first) {
            break;
        } else if (is_in_word(character)) {
            word.end = pos;
            break;
        } else {
            pos += is_encoded_space ? 2 : 0;
            word = (struct fmt_range){pos, pos};
        }
    }
    return word;
}

/* A footnote's raised number is no part of the name before it. */
static void spell_plain(struct assay_bytes original, struct spelling *out)
{
    struct fmt_folded folded = {.keeps_heights = true};

    fmt_fold(&folded, original);
    const struct assay_bytes text = assay_buffer_bytes(&folded.text);

    for (struct fmt_range at = next_word(text, 0); at.begin < at.end;
         at = next_word(text, at.end)) {
        if (out->text.len > 0 &&
            !(uc_is_digit(out->text.data[out->text.len - 1]) &&
              uc_is_digit(text.data[at.begin]))) {
            assay_buffer_add_byte(&out->text, ' ');
        }
        /* Folding takes a Korean syllable apart. */
        while (at.end < text.len && !fmt_folded_is_boundary(&folded, at.end)) {
            at.end++;
        }
        struct word word = {.spelt.begin = out->text.len,
                            .origin = fmt_folded_origin(&folded, at)};

        assay_buffer_add(&out->text, assay_ascii_slice(text, at.begin, at.end));
        word.spelt.end = out->text.len;
        SYSTEM_ARRAY_ADD(&out->words, word);
    }
    out->text.has_failed |= folded.text.has_failed;
    fmt_folded_clear(&folded);
}

/* origins gets a uint32_t for each byte of out, and one for its end. */
static void decode_references(struct assay_bytes text, struct assay_buffer *out,
                              struct assay_buffer *origins)
{
    size_t noted = 0;
    uint32_t pos = 0;

    while (pos < text.len) {
        const uint32_t origin = pos;

        if (text.data[pos] == '&') {
            pos = (uint32_t)assay_reference_read(text, pos, true, out);
        } else {
            assay_buffer_add_byte(out, text.data[pos++]);
        }
        for (; noted < out->len; noted++) {
            SYSTEM_ARRAY_ADD(origins, origin);
        }
    }
    SYSTEM_ARRAY_ADD(origins, pos);
}

/* Markdown and HTML may have "Jos&eacute;&nbsp;Lee". */
static void spell(struct assay_bytes text, struct spelling *out)
{
    struct assay_buffer decoded = {0};
    struct assay_buffer origins = {0};

    decode_references(text, &decoded, &origins);
    if (!decoded.has_failed && !origins.has_failed) {
        spell_plain(assay_buffer_bytes(&decoded), out);
    }
    const uint32_t *origin_of = system_array_items(&origins);
    struct word *words = system_array_items(&out->words);

    for (size_t i = 0; i < out->words.len / sizeof(*words); i++) {
        words[i].origin = (struct fmt_range){origin_of[words[i].origin.begin],
                                             origin_of[words[i].origin.end]};
    }
    assay_buffer_clear_for(&decoded, &out->text);
    assay_buffer_clear_for(&origins, &out->text);
}

static void clear_for(struct spelling *spelling, struct assay_buffer *result)
{
    assay_buffer_clear_for(&spelling->text, result);
    assay_buffer_clear_for(&spelling->words, result);
}

/* The last word of a phrase that begins with the word at first; or NULL. */
static const struct word *match(const struct spelling *spelling, size_t first,
                                const struct fmt_phrase *phrase)
{
    const struct word *words = system_array_items(&spelling->words);
    const size_t count = spelling->words.len / sizeof(*words);
    const size_t begin = words[first].spelt.begin;
    uint8_t hash[ASSAY_HASH_SIZE];
    size_t last = first;

    while (last < count && words[last].spelt.end - begin < phrase->len) {
        last++;
    }
    if (last == count || words[last].spelt.end - begin != phrase->len) {
        return NULL;
    }
    assay_hash((struct assay_bytes){spelling->text.data + begin, phrase->len},
               hash);
    return memcmp(hash, phrase->hash, sizeof(hash)) == 0 ? &words[last] : NULL;
}

static void add_range(struct assay_buffer *ranges, struct fmt_range range)
{
    struct fmt_range *all = system_array_items(ranges);
    const size_t count = ranges->len / sizeof(*all);

    if (count == 0 || range.begin > all[count - 1].end) {
        SYSTEM_ARRAY_ADD(ranges, range);
    } else if (range.end > all[count - 1].end) {
        all[count - 1].end = range.end;
    }
}

/* Emphasis that begins or ends among the words goes around the bar. */
static void add_bar(struct assay_bytes words, struct assay_buffer *out)
{
    size_t opened = 0;
    size_t closed = 0;
    bool is_after_space = false;

    for (size_t i = 0; i < words.len; i++) {
        if (words.data[i] != '*') {
            is_after_space = assay_ascii_is_space(words.data[i]);
        } else if (is_after_space) {
            opened++;
        } else {
            closed++;
        }
    }
    for (size_t i = closed; i < opened; i++) {
        assay_buffer_add_byte(out, '*');
    }
    assay_buffer_add(out, assay_bytes_of(FMT_BAR));
    for (size_t i = opened; i < closed; i++) {
        assay_buffer_add_byte(out, '*');
    }
}

bool fmt_phrases_add(struct assay_buffer *phrases, struct assay_bytes words)
{
    struct spelling spelling = {.text.len = 0};

    if (words.len <= FMT_PHRASE_MAX) {
        spell(words, &spelling);
    }
    struct fmt_phrase phrase = {.len = spelling.text.len};

    if (phrase.len > 0) {
        assay_hash(assay_buffer_bytes(&spelling.text), phrase.hash);
        phrase.alike = fmt_alike_key_of(words);
        SYSTEM_ARRAY_ADD(phrases, phrase);
    }
    clear_for(&spelling, phrases);
    return phrase.len > 0;
}

static int compare_phrases(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fmt_phrase));
}

void fmt_phrases_drop_repeats(struct assay_buffer *phrases)
{
    (void)system_array_unique(phrases, sizeof(struct fmt_phrase),
                              compare_phrases);
}

void fmt_phrases_find(const struct assay_buffer *phrases,
                      struct assay_bytes text, struct assay_buffer *ranges)
{
    const struct fmt_phrase *all = system_array_items(phrases);
    struct spelling spelling = {.text.len = 0};

    if (phrases->len > 0 && text.len > 0) {
        spell(text, &spelling);
    }
    const struct word *words = system_array_items(&spelling.words);

    for (size_t at = 0; at < spelling.words.len / sizeof(*words); at++) {
        for (size_t i = 0; i < phrases->len / sizeof(*all); i++) {
            const struct word *last = match(&spelling, at, &all[i]);

            if (last != NULL) {
                add_range(ranges, (struct fmt_range){words[at].origin.begin,
                                                     last->origin.end});
            }
        }
    }
    clear_for(&spelling, ranges);
}

void fmt_phrases_find_alike(const struct assay_buffer *phrases,
                            struct assay_bytes text,
                            struct assay_buffer *ranges)
{
    const struct fmt_phrase *all = system_array_items(phrases);
    struct assay_buffer keys = {0};

    for (size_t i = 0; i < phrases->len / sizeof(*all); i++) {
        SYSTEM_ARRAY_ADD(&keys, all[i].alike);
    }
    fmt_phrases_find(phrases, text, ranges);
    fmt_alike_find_keys(text, &keys, ranges);
    fmt_phrases_merge(ranges);
    assay_buffer_clear_for(&keys, ranges);
}

static int compare_ranges(const void *left, const void *right)
{
    const struct fmt_range *a = left;
    const struct fmt_range *b = right;

    return (a->begin > b->begin) - (a->begin < b->begin);
}

void fmt_phrases_merge(struct assay_buffer *ranges)
{
    struct fmt_range *all = system_array_items(ranges);
    const size_t count = ranges->len / sizeof(*all);
    struct assay_buffer merged = {.has_failed = ranges->has_failed};

    if (count > 0) {
        qsort(all, count, sizeof(*all), compare_ranges);
    }
    for (size_t i = 0; i < count; i++) {
        if (all[i].begin < all[i].end) {
            add_range(&merged, all[i]);
        }
    }
    assay_buffer_clear(ranges);
    *ranges = merged;
}

bool fmt_phrases_are_in(const struct assay_buffer *phrases,
                        struct assay_bytes text)
{
    struct assay_buffer ranges = {0};

    fmt_phrases_find(phrases, text, &ranges);
    const bool are_in = ranges.len > 0 || ranges.has_failed;

    assay_buffer_clear(&ranges);
    return are_in;
}

void fmt_phrases_bar(struct assay_bytes text, const struct assay_buffer *ranges,
                     struct fmt_range *part, struct assay_buffer *out)
{
    const struct fmt_range *all = system_array_items(ranges);
    const struct fmt_range old =
        part != NULL ? *part : (struct fmt_range){0, 0};
    struct fmt_range moved = old;
    size_t pos = 0;

    for (size_t i = 0; i < ranges->len / sizeof(*all); i++) {
        assay_buffer_add(out, assay_ascii_slice(text, pos, all[i].begin));
        const size_t bar_begin = out->len;

        add_bar(assay_ascii_slice(text, all[i].begin, all[i].end), out);
        pos = all[i].end;
        if (old.begin >= all[i].begin) {
            moved.begin =
                old.begin < pos ? bar_begin : out->len + old.begin - pos;
        }
        if (old.end > all[i].begin) {
            moved.end = old.end < pos ? out->len : out->len + old.end - pos;
        }
    }
    assay_buffer_add(out, assay_ascii_slice(text, pos, text.len));
    out->has_failed |= ranges->has_failed;
    if (part != NULL) {
        *part = moved;
    }
}
