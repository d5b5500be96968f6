/* SPDX-License-Identifier: Apache-2.0 */
#include "alike.h"

#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unicase.h>
#include <unictype.h>
#include <unistr.h>

/* A name with so many letters counts anywhere in a word. */
#define LONG_NAME 5

/* Letters of an ending, or between the words of a name. */
#define ENDING_MAX 3

#define STEM_MIN 3
#define MIDDLE_NAME_MAX 12

/* More letters are a sentence, not a name. */
#define KEY_LETTERS_MAX 64

/* Letters of the words that Arabic and Hebrew join to the next one. */
#define PREFIX_MAX 2

/* From here on, marks are vowels and not accents. */
#define INDIC_FIRST 0x900

/* What one character becomes at most; a ligature may be a sentence. */
#define FOLDED_MAX 32

struct letter {
    uint32_t origin;
    uint32_t origin_end;
    unsigned code : 21;
    bool is_capital : 1;
    bool begins_word : 1;
    bool begins_part : 1; /* Also in "#FindAnn" and "ann92", but not "1 2". */
};

struct letters {
    const struct letter *list;
    size_t count;
};

struct name {
    struct letters letters;
    size_t surname; /* See find_surname. */
};

/* How far a name has been followed in a text. */
struct match {
    size_t end;
    bool is_split;   /* A part of the text begins inside one of its words. */
    bool is_changed; /* A word has another ending. */
    bool has_words;  /* The name has several, so their stems are enough. */
    bool has_stem;   /* A word was taken by its stem. */
};

/* Letters that no accent tells from their plain form, and those forms. */
static uint32_t plain_form(uint32_t code)
{
    static const uint_least32_t pairs[] = U"ıiłløoœoæađdðdىيیيکكةه";

    for (size_t i = 0; code >= 0x80 && pairs[i] != 0; i += 2) {
        if (pairs[i] == code) {
            return pairs[i + 1];
        }
    }
    return code;
}

static bool is_digit(uint32_t code)
{
    return code < 0x80 ? code >= '0' && code <= '9'
                       : uc_is_general_category(code, UC_DECIMAL_DIGIT_NUMBER);
}

static bool is_skipped(uint32_t code)
{
    return code >= 0x80 &&
           (code == 0x640 ||
            uc_is_property_default_ignorable_code_point(code) ||
            (code < INDIC_FIRST && uc_is_general_category(code, UC_MARK)));
}

static bool is_letter(uint32_t code)
{
    return uc_is_alnum(code) || uc_is_general_category(code, UC_MARK);
}

static void add_letter(struct letter letter, struct assay_buffer *out)
{
    const uint32_t code = letter.code;
    uint32_t room[FOLDED_MAX] = {code >= 'A' && code <= 'Z' ? code + 32 : code};
    size_t count = code < 0x80 ? 1 : FOLDED_MAX;

    if (code >= 0x80 &&
        u32_casefold(&code, 1, NULL, UNINORM_NFKD, room, &count) != room) {
        out->has_failed = true;
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (!is_skipped(room[i])) {
            letter.code = plain_form(room[i]) & 0x1fffffU;
            SYSTEM_ARRAY_ADD(out, letter);
            letter = (struct letter){.origin = letter.origin,
                                     .origin_end = letter.origin_end};
        }
    }
}

/* A byte that is percent-encoded, once or more often; else -1. */
static int take_escape(struct assay_bytes text, size_t *pos)
{
    int byte = assay_ascii_at(text, *pos);
    size_t at = *pos + 1;

    while (byte == '%' && assay_ascii_hex(assay_ascii_at(text, at)) >= 0 &&
           assay_ascii_hex(assay_ascii_at(text, at + 1)) >= 0) {
        byte = 16 * assay_ascii_hex(text.data[at]) +
               assay_ascii_hex(text.data[at + 1]);
        at += 2;
    }
    if (at == *pos + 1) {
        return -1;
    }
    *pos = at;
    return byte;
}

/* Browsers copy the names in an address with escapes. */
static uint32_t next_character(struct assay_bytes text, size_t *pos)
{
    uint8_t bytes[4];
    size_t end = *pos;
    ucs4_t code = 0;

    for (size_t len = 0; len < sizeof(bytes);) {
        const int byte = take_escape(text, &end);

        if (byte < 0) {
            break;
        }
        bytes[len++] = (uint8_t)byte;
        if (u8_mbtoucr(&code, bytes, len) > 0) {
            *pos = end;
            return code;
        }
    }
    return assay_text_next(text, pos);
}

static struct letters read_letters(struct assay_bytes text,
                                   struct assay_buffer *out)
{
    uint32_t last = 0;
    bool has_gap = true;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t origin = (uint32_t)pos;
        const uint32_t code = next_character(text, &pos);

        if (is_skipped(code) || !is_letter(code)) {
            has_gap |= !is_skipped(code);
            continue;
        }
        has_gap |= fmt_is_unspaced(code) || fmt_is_unspaced(last);
        const bool is_in_number = is_digit(last) && is_digit(code);
        const bool changes = is_digit(last) != is_digit(code) ||
                             (uc_is_lower(last) && uc_is_upper(code));

        add_letter((struct letter){origin, (uint32_t)pos, code & 0x1fffffU,
                                   uc_is_upper(code), has_gap,
                                   (has_gap || changes) && !is_in_number},
                   out);
        last = code;
        has_gap = false;
    }
    return (struct letters){system_array_items(out),
                            out->len / sizeof(struct letter)};
}

static bool is_edge(struct letters text, size_t at)
{
    return at >= text.count || text.list[at].begins_part;
}

/* With the last letters that Russian and Greek names change. */
static bool is_vowel(uint32_t code)
{
    return assay_text_is_in(code, U"aeiouyаеиоуыэюяіьαεηιουωσ");
}

/* "Müller" is also written "Mueller", and "Åberg" "Aaberg". */
static bool stands_for_accent(struct letters letters, size_t at)
{
    if (at == 0 || at >= letters.count) {
        return false;
    }
    const uint32_t last = letters.list[at - 1].code;
    const uint32_t code = letters.list[at].code;

    return (code == 'e' && assay_text_is_in(last, U"aou")) ||
           (code == 'a' && last == 'a');
}

static uint32_t code_at(struct letters text, size_t at)
{
    return at < text.count ? text.list[at].code : 0;
}

/* Whether a word's last vowel has become another, at a letter of the text. Of
 * "Eva", so little stays that at most one more vowel may follow: "Evou", but
 * not "even". */
static bool changes_vowel(struct letters text, struct letters word, size_t i,
                          size_t at)
{
    const bool ends =
        is_edge(text, at + 1) ||
        (is_vowel(code_at(text, at + 1)) && is_edge(text, at + 2));

    return i + 1 == word.count && is_vowel(word.list[i].code) &&
           is_vowel(code_at(text, at)) && !is_edge(text, at) &&
           (i >= STEM_MIN || (i + 1 == STEM_MIN && ends));
}

/* Moves a match behind one word of the name. */
static bool take_word(struct letters text, struct letters word,
                      struct match *match)
{
    const bool may_lose_ending = match->has_words && is_edge(text, match->end);
    struct match next = *match;

    for (size_t i = 0; i < word.count; i++) {
        const uint32_t code = word.list[i].code;

        next.end += i > 0 && code != code_at(text, next.end) &&
                    stands_for_accent(text, next.end);
        const uint32_t seen = code_at(text, next.end);
        const bool is_in_ending =
            i >= STEM_MIN && i + 2 >= word.count && !is_digit(code);

        if (seen != code && stands_for_accent(word, i)) {
            continue;
        }
        if (seen != code && is_in_ending && may_lose_ending) {
            next.is_changed = next.has_stem = true;
            break;
        }
        if (seen != code && !changes_vowel(text, word, i, next.end)) {
            return false;
        }
        next.is_changed |= seen != code;
        next.is_split |= i > 0 && is_edge(text, next.end);
        next.end++;
    }
    *match = next;
    return true;
}

/* The same behind the ending of the word before, a "de", or a middle name. */
static bool take_later_word(struct letters text, struct letters word,
                            struct match *match)
{
    const bool may_skip_word = is_edge(text, match->end) && !match->is_changed;

    for (size_t gap = 0; gap <= MIDDLE_NAME_MAX; gap++) {
        struct match next = *match;

        next.end += gap;
        if (gap > 0 && !is_edge(text, next.end)) {
            continue;
        }
        if ((gap <= ENDING_MAX || may_skip_word) &&
            take_word(text, word, &next)) {
            *match = next;
            return true;
        }
        if (gap > 0) {
            break;
        }
    }
    return false;
}

/* Takes the name's words from the letter at first on, and then those before. */
static bool take_name(struct letters text, struct letters name, size_t first,
                      struct match *match)
{
    size_t at = first;

    do {
        struct letters word = {name.list + at, 1};

        while (!is_edge(name, at + word.count)) {
            word.count++;
        }
        if (at == first && !take_word(text, word, match)) {
            return false;
        }
        if (at != first && !take_later_word(text, word, match)) {
            return false;
        }
        at = (at + word.count) % name.count;
    } while (at != first);
    return true;
}

static bool begins_name(struct letters text, size_t at)
{
    const uint32_t code = text.list[at].code;
    const size_t most = code >= 0x590 && code <= 0x6ff ? PREFIX_MAX : 0;

    for (size_t count = 0; count <= most && count <= at; count++) {
        if (is_edge(text, at - count)) {
            return true;
        }
    }
    return false;
}

/* Whether a match lies close enough to the edges of its words. */
static bool fits(struct letters text, struct letters name, size_t begin,
                 struct match match)
{
    const bool begins = begins_name(text, begin);
    size_t ending = 0;

    while (ending <= ENDING_MAX && !is_edge(text, match.end + ending)) {
        ending++;
    }
    if (match.has_stem) {
        return !match.is_split && ending <= ENDING_MAX;
    }
    if (name.count >= LONG_NAME) {
        return !match.is_split || (begins && ending == 0);
    }
    if (match.is_split && !fmt_is_unspaced(name.list[0].code)) {
        return false;
    }
    if (is_digit(name.list[name.count - 1].code)) {
        return begins && ending == 0;
    }
    if (name.count == LONG_NAME - 1 && !match.is_changed) {
        return begins || ending == 0;
    }
    /* "Janowi" has a long ending, and so has "annual". */
    if (name.count == STEM_MIN && text.list[begin].is_capital) {
        return begins && ending <= ENDING_MAX;
    }
    return begins && ending < name.count && ending < ENDING_MAX;
}

/* Where the last word begins, which may also come first; else 0. */
static size_t find_surname(struct letters name)
{
    size_t at = name.count - 1;

    while (at > 0 && !(name.list[at].begins_word && is_edge(name, at))) {
        at--;
    }
    return fmt_is_unspaced(name.list[at].code) ? 0 : at;
}

/* The first and the last word of a name that has more; else no letters. */
static struct letters drop_middle(struct letters name, struct assay_buffer *out)
{
    const size_t surname = find_surname(name);
    size_t second = 1;

    while (second < surname && !name.list[second].begins_word) {
        second++;
    }
    for (size_t i = 0; second < surname && i < name.count; i++) {
        if (i < second || i >= surname) {
            SYSTEM_ARRAY_ADD(out, name.list[i]);
        }
    }
    return (struct letters){system_array_items(out),
                            out->len / sizeof(struct letter)};
}

/* Where a form ends that begins at a letter; 0 without one. */
static size_t end_of_form(struct letters text, struct name name, size_t at)
{
    const size_t firsts[] = {0, name.surname};

    for (size_t i = 0; name.letters.count > 0 && i <= (name.surname > 0); i++) {
        struct match match = {.end = at, .has_words = name.surname > 0};

        if (text.list[at].code == name.letters.list[firsts[i]].code &&
            take_name(text, name.letters, firsts[i], &match) &&
            fits(text, name.letters, at, match)) {
            return match.end;
        }
    }
    return 0;
}

static struct name name_of(struct letters letters)
{
    return (struct name){letters,
                         letters.count > 0 ? find_surname(letters) : 0};
}

/* As phrases.h reads words, which knows only the escape of a space. */
static struct fmt_range whole_words(struct assay_bytes text,
                                    struct letter first, struct letter last)
{
    struct fmt_range range = {first.origin, last.origin_end};

    if (text.data[last.origin] != '%') {
        range.end = fmt_letter_end(text, last.origin);
    }
    if (range.begin >= 3 && !assay_ascii_has(text, range.begin - 3, "%20")) {
        while (range.begin > 0 && text.data[range.begin] != '%' &&
               assay_ascii_hex(text.data[range.begin - 1]) >= 0) {
            range.begin--;
        }
    }
    return range;
}

/* Adds the whole words that have some letters, and returns where they end. */
static size_t add_words(struct assay_bytes text, struct letters all,
                        size_t begin, size_t end, struct assay_buffer *ranges)
{
    while (begin > 0 && !all.list[begin].begins_word) {
        begin--;
    }
    while (end < all.count && !all.list[end].begins_word) {
        end++;
    }
    const struct fmt_range range =
        whole_words(text, all.list[begin], all.list[end - 1]);

    SYSTEM_ARRAY_ADD(ranges, range);
    return end;
}

/* The letters of a text, without those that may stand for an accent. */
static struct letters read_bare(struct assay_bytes text,
                                struct assay_buffer *out)
{
    struct assay_buffer all = {0};
    const struct letters letters = read_letters(text, &all);

    for (size_t i = 0; i < letters.count; i++) {
        struct letter *kept = system_array_items(out);

        if (letters.list[i].begins_part || !stands_for_accent(letters, i)) {
            SYSTEM_ARRAY_ADD(out, letters.list[i]);
        } else if (out->len > 0) {
            kept[out->len / sizeof(*kept) - 1].origin_end =
                letters.list[i].origin_end;
        }
    }
    assay_buffer_clear_for(&all, out);
    return (struct letters){system_array_items(out),
                            out->len / sizeof(struct letter)};
}

/* The key of some letters, from the one at first on, and then those before. */
static struct fmt_alike_key key_of(struct letters name, size_t first)
{
    struct fmt_alike_key key = {.letter_count = (uint32_t)name.count};
    uint8_t bytes[KEY_LETTERS_MAX * 3];

    for (size_t i = 0; i < name.count; i++) {
        const size_t at = (first + i) % name.count;
        uint32_t code = name.list[at].code;

        code =
            i >= STEM_MIN && i + 1 == name.count && is_vowel(code) ? 'a' : code;
        key.word_count += at == 0 || is_edge(name, at);
        for (size_t byte = 0; byte < 3; byte++) {
            bytes[3 * i + byte] = (uint8_t)(code >> (16 - 8 * byte));
        }
    }
    assay_hash((struct assay_bytes){bytes, 3 * name.count}, key.hash);
    return key;
}

/* Whether a key's name begins at a letter, perhaps with its surname. A desk has
 * many names of one length, so seen keeps the keys of both orders for the next.
 */
static bool has_key(struct letters text, size_t at,
                    const struct fmt_alike_key *key,
                    struct fmt_alike_key seen[2])
{
    const struct letters name = {text.list + at, key->letter_count};
    size_t second = 1;

    if (name.count == 0 || name.count > KEY_LETTERS_MAX ||
        name.count > text.count - at) {
        return false;
    }
    if (seen[0].letter_count != name.count) {
        while (!is_edge(name, second)) {
            second++;
        }
        seen[0] = key_of(name, 0);
        seen[1] = second < name.count ? key_of(name, second) : seen[0];
    }
    const struct match match = {
        .end = at + name.count,
        .is_split = seen[0].word_count > key->word_count,
        .is_changed = is_vowel(name.list[name.count - 1].code)};

    return (memcmp(seen[0].hash, key->hash, sizeof(key->hash)) == 0 ||
            (key->word_count > 1 &&
             memcmp(seen[1].hash, key->hash, sizeof(key->hash)) == 0)) &&
           fits(text, name, at, match);
}

void fmt_alike_find(struct assay_bytes text, struct assay_bytes name,
                    struct assay_buffer *ranges)
{
    struct assay_buffer buffers[3] = {{0}};
    const struct letters all = read_letters(text, &buffers[0]);
    struct letters wanted = read_letters(name, &buffers[1]);

    /* A phone number loses its first zeros abroad. */
    while (wanted.count > LONG_NAME && wanted.list[0].code == '0') {
        wanted = (struct letters){wanted.list + 1, wanted.count - 1};
    }
    const struct name whole = name_of(wanted);
    const struct name brief =
        name_of(wanted.count > 0 ? drop_middle(wanted, &buffers[2]) : wanted);

    for (size_t at = 0; at < all.count; at++) {
        size_t end = end_of_form(all, whole, at);

        end = end > 0 ? end : end_of_form(all, brief, at);
        if (end > 0) {
            at = add_words(text, all, at, end, ranges) - 1;
        }
    }
    for (size_t i = 0; i < sizeof(buffers) / sizeof(buffers[0]); i++) {
        assay_buffer_clear_for(&buffers[i], ranges);
    }
}

struct fmt_alike_key fmt_alike_key_of(struct assay_bytes name)
{
    struct assay_buffer buffer = {0};
    const struct letters letters = read_bare(name, &buffer);
    struct fmt_alike_key key = {.letter_count = 0};

    if (letters.count > 0 && letters.count <= KEY_LETTERS_MAX &&
        !buffer.has_failed) {
        key = key_of(letters, 0);
    }
    assay_buffer_clear(&buffer);
    return key;
}

void fmt_alike_find_keys(struct assay_bytes text,
                         const struct assay_buffer *keys,
                         struct assay_buffer *ranges)
{
    const struct fmt_alike_key *list = system_array_items(keys);
    struct assay_buffer buffer = {0};
    const struct letters all =
        read_bare(keys->len > 0 ? text : ASSAY_BYTES_NONE, &buffer);

    for (size_t at = 0; at < all.count; at++) {
        struct fmt_alike_key seen[2] = {{0}};
        const size_t count =
            begins_name(all, at) ? keys->len / sizeof(*list) : 0;

        for (size_t i = 0; i < count; i++) {
            if (has_key(all, at, &list[i], seen)) {
                (void)add_words(text, all, at, at + list[i].letter_count,
                                ranges);
            }
        }
    }
    assay_buffer_clear_for(&buffer, ranges);
}
