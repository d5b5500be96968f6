/* SPDX-License-Identifier: Apache-2.0 */
#include "forms.h"

#include "protocol/text.h"

#include <unictype.h>
#include <unistr.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Letters of a compound in a language that has many, and in any other. */
#define COMPOUND_MIN 8
#define RARE_COMPOUND_MIN 14

/* Letters that stay of a word without its article or ending. */
#define REST_MIN 3

/* Folded, as all of these lists. The first ARTICLES are also taken from a typed
 * word; the others begin too many words of their own. */
#define ARTICLES 7
static const char *const prefixes[] = {
    "ال", "وال", "بال", "فال", "كال", "لل", "ה",  "ولل", "و",  "ب",
    "ل",  "مي",  "ו",   "ב",   "ל",   "מ",  "ש",  "כ",   "וה", "וב",
    "ול", "מה",  "שה",  "שב",  "של",  "כש", "ומ", "וש"};

/* Persian and Hebrew have no stemmer. */
static const char *const endings[] = {"هايي", "هاي", "ها", "ان",
                                      "ים",   "ות",  "ה"};

/* A claim that names no language with a stemmer has that of its script. */
static const struct {
    uint32_t first;
    uint32_t last;
    const char *tag;
} scripts[] = {{0x370, 0x3ff, "el"}, {0x400, 0x4ff, "ru"},
               {0x530, 0x58f, "hy"}, {0x600, 0x6ff, "ar"},
               {0x900, 0x97f, "hi"}, {0xb80, 0xbff, "ta"}};

struct reading {
    const struct search_reader *reader;
    struct assay_bytes text;
    search_form_fn *visit;
    void *context;
};

struct indexing {
    const struct search_reader *reader;
    struct assay_buffer *out;
};

static size_t letter_count(const char *text, size_t len)
{
    return u8_mbsnlen((const uint8_t *)text, len);
}

static bool is_number(const struct search_word *word)
{
    return strspn(word->folded, "0123456789") == word->len;
}

/* Joins the groups of three digits that follow a number behind a space. */
static bool join_groups(struct assay_bytes text, struct search_word *number)
{
    const size_t len = number->len;
    struct search_word next = *number;

    while (len <= 3 && is_number(number) && search_word_next(text, &next) &&
           next.len == 3 && is_number(&next) &&
           number->len + next.len <= SEARCH_WORD_MAX) {
        size_t pos = number->end;

        if (!uc_is_general_category(assay_text_next(text, &pos),
                                    UC_SPACE_SEPARATOR) ||
            pos != next.begin) {
            break;
        }
        memcpy(number->folded + number->len, next.folded, next.len + 1);
        number->len += next.len;
        number->end = next.end;
    }
    return number->len > len;
}

/* The end of the part that begins at pos: where digits begin or end, and in a
 * hashtag at a capital. */
static size_t part_end(struct assay_bytes text, size_t pos, bool is_tag)
{
    uint32_t last = assay_text_next(text, &pos);

    while (pos < text.len) {
        size_t next = pos;
        const uint32_t code = assay_text_next(text, &next);
        size_t after = next;

        if ((uc_is_digit(code) && uc_is_alpha(last) && !uc_is_digit(last)) ||
            (uc_is_digit(last) && uc_is_alpha(code) && !uc_is_digit(code)) ||
            (is_tag && uc_is_upper(code) &&
             (!uc_is_upper(last) ||
              (after < text.len &&
               uc_is_lower(assay_text_next(text, &after)))))) {
            break;
        }
        last = code;
        pos = next;
    }
    return pos;
}

static void visit_word(const struct reading *reading,
                       const struct search_word *word, bool is_tag)
{
    const size_t min =
        is_tag || search_stems_has_compounds(reading->reader->language)
            ? COMPOUND_MIN
            : RARE_COMPOUND_MIN;

    reading->visit(reading->context, word,
                   word->len >= min &&
                       strspn(word->folded, "abcdefghijklmnopqrstuvwxyz") ==
                           word->len);
}

/* Codes such as B12 and H5N1 stay whole. */
static void visit_parts(const struct reading *reading,
                        const struct search_word *word)
{
    const struct assay_bytes text = {reading->text.data, word->end};
    const int sign = word->begin > 0 ? text.data[word->begin - 1] : 0;
    const bool is_tag = sign == '#' || sign == '@';
    const size_t first_end =
        is_tag || strpbrk(word->folded, "0123456789") != NULL
            ? part_end(text, word->begin, is_tag)
            : text.len;
    const bool has_parts =
        first_end < text.len &&
        (is_tag ||
         (word->len > 3 && part_end(text, first_end, false) == text.len));

    if (!has_parts || !reading->reader->is_typed) {
        visit_word(reading, word, is_tag && !has_parts);
    }
    for (size_t pos = word->begin; has_parts && pos < text.len;) {
        struct search_word part = {.end = pos, .is_derived = true};

        pos = part_end(text, pos, is_tag);
        if (search_word_next((struct assay_bytes){text.data, pos}, &part)) {
            visit_word(reading, &part, is_tag);
        }
    }
}

static void add_key(struct search_keys *keys, const char *key, size_t len)
{
    if (keys->count == SEARCH_KEYS_MAX || len > SEARCH_WORD_MAX ||
        (keys->count > 0 && letter_count(key, len) < 2)) {
        return;
    }
    char *added = keys->list[keys->count];
    memmove(added, key, len);
    added[len] = '\0';
    for (size_t i = 0; i < keys->count; i++) {
        if (strcmp(keys->list[i], added) == 0) {
            return;
        }
    }
    keys->count++;
}

/* As people write without the keys for ä, ö, ü, ø and å. */
static void add_spelled_out(struct search_keys *keys,
                            struct assay_bytes written)
{
    uint8_t spelled[2 * SEARCH_WORD_MAX];
    struct search_word word = {.end = 0};
    size_t len = 0;

    for (size_t pos = 0; pos < written.len && pos < SEARCH_WORD_MAX;) {
        const size_t at = pos;
        const uint32_t code = assay_text_next(written, &pos);
        const uint32_t small = code | 0x20;

        memcpy(spelled + len, written.data + at, pos - at);
        len += pos - at;
        if (small == 0xe4 || small == 0xf6 || small == 0xfc || small == 0xf8 ||
            small == 0xe5 || code == 0x308) {
            spelled[len++] = small == 0xe5 ? 'a' : 'e';
        }
    }
    if (len > written.len &&
        search_word_next((struct assay_bytes){spelled, len}, &word)) {
        add_key(keys, word.folded, word.len);
    }
}

static void add_without_prefixes(struct search_keys *keys,
                                 const struct search_word *word, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const size_t len = strlen(prefixes[i]);

        if (strncmp(word->folded, prefixes[i], len) == 0 &&
            letter_count(word->folded + len, word->len - len) >= REST_MIN) {
            add_key(keys, word->folded + len, word->len - len);
        }
    }
}

/* Five Hebrew letters have a final form, whose code is one lower. */
static void add_without_ending(struct search_keys *keys, const char *key)
{
    const size_t len = strlen(key);
    char rest[SEARCH_WORD_MAX + 1];

    for (size_t i = 0; i < COUNT(endings); i++) {
        const size_t end = len - strlen(endings[i]);

        if (end < len && strcmp(key + end, endings[i]) == 0 &&
            letter_count(key, end) >= REST_MIN) {
            memcpy(rest, key, len + 1);
            if (rest[end - 2] == '\xd7' &&
                strchr("\x9b\x9e\xa0\xa4\xa6", rest[end - 1]) != NULL) {
                rest[end - 1]--;
            }
            add_key(keys, rest, end);
        }
    }
}

static unsigned language_of(const struct search_reader *reader, uint32_t letter)
{
    for (size_t i = 0; reader->language == 0 && i < COUNT(scripts); i++) {
        if (letter >= scripts[i].first && letter <= scripts[i].last) {
            return search_stems_language(assay_bytes_of(scripts[i].tag));
        }
    }
    return reader->language;
}

static void put(struct assay_buffer *out, const char *sign, const char *text,
                size_t len)
{
    assay_buffer_add(out, assay_bytes_of(sign));
    assay_buffer_add(out, (struct assay_bytes){(const uint8_t *)text, len});
}

static bool begins_earlier_key(const struct search_keys *keys, size_t index)
{
    for (size_t i = 0; i < index; i++) {
        if (strstr(keys->list[i], keys->list[index]) == keys->list[i]) {
            return true;
        }
    }
    return false;
}

static void index_word(void *context, const struct search_word *word,
                       bool is_compound)
{
    const struct indexing *indexing = context;
    struct search_keys keys;

    search_forms_keys(indexing->reader, word, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const char *key = keys.list[i];
        const size_t len = strlen(key);

        /* Only parts and joined numbers are not among the folded words. */
        if (i > 0 || word->is_derived) {
            put(indexing->out, " " SEARCH_KEY_SIGN, key, len);
        }
        if (!is_compound || begins_earlier_key(&keys, i)) {
            continue;
        }
        for (size_t at = 0; at + SEARCH_PIECE_LEN <= len; at++) {
            put(indexing->out, " " SEARCH_PIECE_SIGN, key + at,
                SEARCH_PIECE_LEN);
        }
    }
}

void search_forms_read(const struct search_reader *reader,
                       struct assay_bytes text, search_form_fn *visit,
                       void *context)
{
    const struct reading reading = {reader, text, visit, context};
    struct search_word word = {.end = 0};
    size_t joined_end = 0;

    while (search_word_next(text, &word)) {
        struct search_word number = word;

        number.is_derived = true;
        if (word.begin >= joined_end && join_groups(text, &number)) {
            joined_end = number.end;
            visit(context, &number, false);
        }
        if (word.begin >= joined_end || !reader->is_typed) {
            visit_parts(&reading, &word);
        }
    }
}

void search_forms_keys(const struct search_reader *reader,
                       const struct search_word *word,
                       struct search_keys *keys_out)
{
    const bool is_ascii = letter_count((const char *)word->written.data,
                                       word->written.len) == word->written.len;
    size_t pos = 0;
    const uint32_t letter = assay_text_next(assay_bytes_of(word->folded), &pos);
    const bool has_articles = letter >= 0x5d0 && letter <= 0x6ff;
    struct search_word stem;

    keys_out->count = 0;
    add_key(keys_out, word->folded, word->len);
    if (word->is_unspaced || strpbrk(word->folded, "0123456789") != NULL) {
        return;
    }
    const unsigned language = language_of(reader, letter);
    if (has_articles) {
        add_without_prefixes(keys_out, word,
                             reader->is_typed ? ARTICLES : COUNT(prefixes));
    } else if (!is_ascii) {
        add_spelled_out(keys_out, word->written);
    }
    for (size_t i = 0, count = keys_out->count; i < count; i++) {
        const struct assay_bytes found = search_stem_bytes(
            reader->stemmers, language, assay_bytes_of(keys_out->list[i]));

        if (found.len > 0) {
            add_key(keys_out, (const char *)found.data, found.len);
        }
        if (has_articles) {
            add_without_ending(keys_out, keys_out->list[i]);
        }
    }
    if (!is_ascii &&
        search_stem_written(reader->stemmers, language, word, &stem)) {
        add_key(keys_out, stem.folded, stem.len);
    }
}

/* The shortest parts are too often inside a word by chance. */
bool search_forms_is_part(const char *part, const char *compound)
{
    const size_t len = strlen(part);
    const size_t whole = strlen(compound);

    if (len < SEARCH_PIECE_LEN || len + REST_MIN > whole) {
        return false;
    }
    return len > SEARCH_PIECE_LEN
               ? strstr(compound, part) != NULL
               : strncmp(compound, part, len) == 0 ||
                     strcmp(compound + whole - len, part) == 0;
}

void search_forms_index(const struct search_reader *reader,
                        struct assay_bytes text, struct assay_buffer *out)
{
    struct indexing indexing = {reader, out};

    search_forms_read(reader, text, index_word, &indexing);
}
