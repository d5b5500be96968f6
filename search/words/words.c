/* SPDX-License-Identifier: Apache-2.0 */
#include "words.h"

#include "protocol/text.h"
#include "spellings.h"

#include <unicase.h>
#include <unictype.h>
#include <uninorm.h>
#include <unistr.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define ZERO_WIDTH_SPACE 0x200b
#define TATWEEL 0x640

/* In UTF-8, lower bytes are ASCII or continue a character. */
#define FIRST_LEADING_BYTE 0xc2

enum role { SEPARATOR, LETTER, UNSPACED, MARK, IGNORED };

struct range {
    uint32_t first;
    uint32_t last;
};

/* Thai to Burmese, Khmer, Chinese, Japanese; and Korean, whose particles are
 * written without a space. */
static const struct range unspaced[] = {
    {0xe00, 0x109f},  {0x1100, 0x115f}, {0x1780, 0x17ff}, {0x2e80, 0x9fff},
    {0xac00, 0xd7a3}, {0xf900, 0xfaff}, {0xff66, 0xff9d}, {0x20000, 0x3ffff}};

/* Marks that writers often leave out. Those of Indic scripts are vowels. */
static const struct range optional[] = {{0x300, 0x6ff},
                                        {0x1ab0, 0x1aff},
                                        {0x1dc0, 0x20ff},
                                        {0xfe00, 0xfe2f},
                                        {0xe0100, 0xe01ef}};

/* Letters that only continue a Korean or Japanese syllable. */
static const struct range trailing[] = {{0x1160, 0x11ff}, {0xff9e, 0xff9f}};

/* Letters that Unicode does not decompose: a letter, and one or two others. */
static const uint16_t spellings[][3] = {
    {0xdf, 's', 's'},  {0xe6, 'a', 'e'},  {0xf0, 'd', 0},    {0xf8, 'o', 0},
    {0x111, 'd', 0},   {0x127, 'h', 0},   {0x131, 'i', 0},   {0x142, 'l', 0},
    {0x153, 'o', 'e'}, {0x3c2, 0x3c3, 0}, {0x629, 0x647, 0}, {0x649, 0x64a, 0},
    {0x671, 0x627, 0}, {0x6a9, 0x643, 0}, {0x6cc, 0x64a, 0}, {0x901, 0x902, 0}};

static bool is_in(uint32_t code, const struct range *ranges, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (code <= ranges[i].last) {
            return code >= ranges[i].first;
        }
    }
    return false;
}

static bool is_ascii_letter(uint32_t code)
{
    return (code | 0x20) >= 'a' && (code | 0x20) <= 'z';
}

static enum role role_of(uint32_t code)
{
    if (code < 0x80) {
        return (code >= '0' && code <= '9') || is_ascii_letter(code)
                   ? LETTER
                   : SEPARATOR;
    }
    const uint32_t category = uc_general_category(code).bitmask;
    if ((category & UC_CATEGORY_MASK_M) != 0) {
        return is_in(code, optional, COUNT(optional)) ||
                       uc_combining_class(code) == UC_CCC_NK
                   ? IGNORED
                   : MARK;
    }
    if (code == TATWEEL ||
        (category == UC_CATEGORY_MASK_Cf && code != ZERO_WIDTH_SPACE)) {
        return IGNORED;
    }
    if ((category & (UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_N)) == 0) {
        return SEPARATOR;
    }
    if (is_in(code, trailing, COUNT(trailing))) {
        return MARK;
    }
    return category != UC_CATEGORY_MASK_Nd &&
                   is_in(code, unspaced, COUNT(unspaced))
               ? UNSPACED
               : LETTER;
}

/* For one more letter of any script. */
static bool has_room(size_t len)
{
    return len + 4 <= SEARCH_WORD_MAX;
}

static void append(struct search_word *word, uint32_t code)
{
    if (code == 0 || !has_room(word->len)) {
        return;
    }
    if (code < 0x80) {
        word->folded[word->len++] = (char)code;
    } else {
        word->len +=
            (size_t)u8_uctomb((uint8_t *)word->folded + word->len, code, 4);
    }
}

static void add_decomposed(struct search_word *word, uint32_t code)
{
    const enum role role = role_of(code);
    const int digit = uc_decimal_value(code);

    if (role == SEPARATOR || role == IGNORED) {
        return;
    }
    code = digit >= 0 ? (uint32_t)('0' + digit) : uc_tolower(code);
    for (size_t i = 0; i < COUNT(spellings); i++) {
        if (code == spellings[i][0]) {
            append(word, spellings[i][1]);
            append(word, spellings[i][2]);
            return;
        }
    }
    append(word, code);
}

static void add_beyond_ascii(struct search_word *word, uint32_t code)
{
    ucs4_t stack[2 * UC_DECOMPOSITION_MAX_LENGTH];
    ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
    size_t depth = 0;

    stack[depth++] = code;
    while (depth > 0) {
        int tag = 0;
        int count = uc_decomposition(stack[--depth], &tag, parts);

        if (count <= 0) {
            add_decomposed(word, stack[depth]);
        }
        while (count > 0 && depth < COUNT(stack)) {
            stack[depth++] = parts[--count];
        }
    }
}

static bool is_digit_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len && text.data[pos] >= '0' && text.data[pos] <= '9';
}

/* 10,000 and 10.000 are 10000. */
static bool groups_digits(struct assay_bytes text, size_t pos)
{
    return (text.data[pos] == ',' || text.data[pos] == '.') && pos > 0 &&
           is_digit_at(text, pos - 1) && is_digit_at(text, pos + 1) &&
           is_digit_at(text, pos + 2) && is_digit_at(text, pos + 3) &&
           !is_digit_at(text, pos + 4);
}

static bool ends_before(const struct search_word *word, enum role role)
{
    return role == SEPARATOR || role == UNSPACED ||
           (role == LETTER && word->is_unspaced);
}

/* Only a number can have a unit: "H5m" is one word. */
static bool is_before_unit(struct assay_bytes text, size_t pos,
                           const struct search_word *word)
{
    if (!search_unit_begins(text, pos)) {
        return false;
    }
    for (size_t i = 0; i < word->len; i++) {
        if (word->folded[i] < '0' || word->folded[i] > '9') {
            return false;
        }
    }
    return true;
}

/* Most words are only ASCII letters, between a space and a space or a sign. */
static bool take_plain_word(struct assay_bytes text, struct search_word *word)
{
    const size_t begin =
        word->end + (word->end < text.len && text.data[word->end] == ' ');
    size_t len = 0;

    while (begin + len < text.len && is_ascii_letter(text.data[begin + len]) &&
           has_room(len)) {
        word->folded[len] = (char)(text.data[begin + len] | 0x20);
        len++;
    }
    if (len == 0 || (begin + len < text.len && text.data[begin + len] >= '0')) {
        return false;
    }
    word->folded[len] = '\0';
    word->len = len;
    word->begin = begin;
    word->end = begin + len;
    word->is_unspaced = false;
    word->written = (struct assay_bytes){text.data + begin, len};
    return true;
}

bool search_word_next(struct assay_bytes text, struct search_word *word)
{
    size_t pos = word->end;

    if (take_plain_word(text, word)) {
        return true;
    }
    word->len = 0;
    while (pos < text.len) {
        const size_t at = pos;
        const uint32_t code = text.data[pos] < 0x80
                                  ? text.data[pos++]
                                  : assay_text_next(text, &pos);
        const enum role role = role_of(code);

        if (groups_digits(text, at) ||
            (word->len == 0 && role != LETTER && role != UNSPACED)) {
            continue;
        }
        if (word->len == 0) {
            word->begin = at;
            word->is_unspaced = role == UNSPACED;
        } else if (ends_before(word, role) || is_before_unit(text, at, word)) {
            break;
        }
        if (code < 0x80) {
            append(word, code | 0x20);
        } else {
            add_beyond_ascii(word, code);
        }
        word->end = pos;
        word->written =
            (struct assay_bytes){text.data + word->begin, pos - word->begin};
    }
    word->len -= search_ordinal_ending_len(
        (struct assay_bytes){(const uint8_t *)word->folded, word->len});
    word->folded[word->len] = '\0';
    return word->len > 0;
}

size_t search_space_len(struct assay_bytes text, size_t pos)
{
    size_t end = pos;

    if (pos >= text.len || text.data[pos] < FIRST_LEADING_BYTE) {
        return pos < text.len && text.data[pos] <= ' ';
    }
    return uc_is_property_white_space(assay_text_next(text, &end)) ? end - pos
                                                                   : 0;
}

/* The space before the word is tested apart: strstr is slow if a text begins
 * with a byte that the list is full of. */
bool search_word_is_in(const struct search_word *word, const char *list)
{
    char entry[SEARCH_WORD_MAX + sizeof(" ")];

    memcpy(entry, word->folded, SEARCH_WORD_MAX);
    memcpy(entry + word->len, " ", sizeof(" "));
    for (const char *at = strstr(list, entry); at != NULL && word->len > 0;
         at = strstr(at + 1, entry)) {
        if (at > list && at[-1] == ' ') {
            return true;
        }
    }
    return false;
}

bool search_word_is_written_in(const struct search_word *word, const char *list)
{
    for (const char *at = list + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
        if (assay_bytes_equal(
                word->written,
                (struct assay_bytes){(const uint8_t *)at, strcspn(at, " ")})) {
            return true;
        }
    }
    return false;
}

/* Folds some whole words of ASCII letters, and returns where they end. It has
 * no branch for a word's end, which the processor can't predict. */
static size_t fold_plain_words(struct assay_bytes text, size_t begin,
                               struct assay_buffer *out)
{
    uint8_t folded[SEARCH_WORD_MAX];
    size_t pos = begin;
    size_t len = 0;
    size_t word_len = 0;

    for (; pos < text.len && has_room(len) && text.data[pos] < 0x80 &&
           !is_digit_at(text, pos);
         pos++) {
        const size_t is_letter = is_ascii_letter(text.data[pos]);

        folded[len] = ' ';
        len += is_letter & (word_len == 0);
        folded[len] = text.data[pos] | 0x20;
        len += is_letter;
        word_len = (word_len + 1) & (0 - is_letter);
    }
    /* The last word may go on. */
    assay_buffer_add(
        out, (struct assay_bytes){folded, len - word_len - (word_len > 0)});
    return pos - word_len;
}

void search_words_fold(struct assay_bytes text, struct assay_buffer *out)
{
    struct search_word word = {.end = fold_plain_words(text, 0, out)};

    while (search_word_next(text, &word)) {
        assay_buffer_add_byte(out, ' ');
        assay_buffer_add(
            out, (struct assay_bytes){(uint8_t *)word.folded, word.len});
        word.end = fold_plain_words(text, word.end, out);
    }
}

bool search_words_equal(struct assay_bytes a, struct assay_bytes b)
{
    struct search_word of_a = {.end = 0};
    struct search_word of_b = {.end = 0};

    while (search_word_next(a, &of_a)) {
        if (!search_word_next(b, &of_b) ||
            strcmp(of_a.folded, of_b.folded) != 0) {
            return false;
        }
    }
    return of_b.end == 0 ? assay_bytes_equal(a, b)
                         : !search_word_next(b, &of_b);
}

/* FNV-1a, with the upper bits folded into the lower ones. */
uint64_t search_words_mix(uint64_t seed, const void *data, size_t len)
{
    const uint64_t prime = UINT64_C(0x100000001b3);
    const uint8_t *bytes = data;
    uint64_t hash = (seed ^ UINT64_C(0xcbf29ce484222325)) * prime;

    for (size_t i = 0; i < len; i++) {
        hash = (hash ^ bytes[i]) * prime;
    }
    return hash ^ hash >> 32;
}

uint64_t search_words_hash(uint64_t seed, struct assay_bytes text)
{
    struct search_word word = {.end = 0};

    while (search_word_next(text, &word)) {
        seed = search_words_mix(seed, word.folded, word.len);
    }
    return seed;
}
