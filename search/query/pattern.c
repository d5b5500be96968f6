/* SPDX-License-Identifier: Apache-2.0 */
#include "pattern.h"

#include "../words/pairs.h"
#include "../words/words.h"
#include "protocol/text.h"

#include <unictype.h>

/* A word, or what stands between quotation marks. */
struct piece {
    struct assay_bytes text;
    bool is_unwanted;
    bool is_prefix;
    bool is_strict;
};

static void put(struct assay_buffer *out, const char *text)
{
    assay_buffer_add(out, assay_bytes_of(text));
}

/* Phones and word processors turn " into those of the language. */
static bool is_quotation_mark(uint32_t code)
{
    return code == '"' || code == 0xab || code == 0xbb ||
           (code >= 0x201c && code <= 0x201e);
}

static struct piece next_piece(struct assay_bytes typed, size_t *pos,
                               bool is_typing)
{
    struct piece piece = {.is_unwanted = typed.data[*pos] == '-' &&
                                         *pos + 1 < typed.len &&
                                         !uc_is_digit(typed.data[*pos + 1])};
    const size_t begin = *pos + (piece.is_unwanted ? 1 : 0);
    bool is_quoted = false;
    bool is_open = true;

    for (*pos = begin; *pos < typed.len && is_open;) {
        const bool is_first = *pos == begin;
        const uint32_t code = assay_text_next(typed, pos);

        if (is_quotation_mark(code)) {
            is_quoted = is_open = is_first;
            piece.is_strict |= is_first;
        } else if (uc_is_property_white_space(code)) {
            is_open = is_quoted;
        } else {
            piece.is_prefix = code == '*';
        }
    }
    piece.text = (struct assay_bytes){typed.data + begin, *pos - begin};
    piece.is_strict =
        (piece.is_strict || piece.is_prefix) && !piece.is_unwanted;
    piece.is_prefix |= is_open && is_typing && !piece.is_unwanted;
    return piece;
}

static void end_phrase(struct search_pattern *pattern,
                       const struct search_phrase *phrase)
{
    put(&pattern->text, phrase->is_prefix ? "" : " ");
    assay_buffer_add_byte(&pattern->text, '\0');
}

/* One letter begins too many words to be a prefix. While it is being typed
 * behind other words, it is left out. */
static struct search_phrase phrase_of(const struct search_pattern *pattern,
                                      const struct piece *piece)
{
    struct search_phrase phrase = {.at = pattern->text.len,
                                   .is_unwanted = piece->is_unwanted,
                                   .is_strict = piece->is_strict};
    struct search_word word = {.end = 0};

    while (search_word_next(piece->text, &word)) {
        size_t first_len = 0;

        (void)assay_text_next(assay_bytes_of(word.folded), &first_len);
        phrase.is_prefix =
            piece->is_prefix && (word.is_unspaced || first_len < word.len);
        phrase.word_count++;
    }
    if (piece->is_prefix && !phrase.is_prefix && phrase.word_count == 1 &&
        pattern->wanted_count > 0) {
        phrase.word_count = 0;
    }
    return phrase;
}

static void put_phrase(const struct search_pattern *pattern,
                       const struct search_phrase *phrase,
                       struct assay_buffer *out)
{
    put(out, " \"");
    put(out, search_pattern_phrase(pattern, phrase));
    put(out, phrase->is_prefix ? "\"*" : "\"");
}

static void put_match(const struct search_pattern *pattern,
                      enum search_match_level match, struct assay_buffer *out)
{
    if (match == SEARCH_MATCH_WHOLE) {
        put(out, "\"");
        search_pairs_add(
            assay_bytes_of(search_pattern_phrase(pattern, &pattern->whole)),
            out);
        put(out, pattern->whole.is_prefix ? "\"*" : "\"");
        return;
    }
    put(out, match == SEARCH_MATCH_RECORD ? "((" : "(head:(");
    for (size_t i = 0; i < pattern->count; i++) {
        if (!pattern->phrases[i].is_unwanted) {
            put_phrase(pattern, &pattern->phrases[i], out);
        }
    }
    put(out, "))");
}

static size_t count_found(const struct search_pattern *pattern,
                          const char *folded, bool is_unwanted)
{
    size_t count = 0;

    for (size_t i = 0; i < pattern->count; i++) {
        const struct search_phrase *phrase = &pattern->phrases[i];

        count += phrase->is_unwanted == is_unwanted &&
                 strstr(folded, search_pattern_phrase(pattern, phrase)) != NULL;
    }
    return count;
}

enum assay_err search_pattern_read(struct search_pattern *pattern,
                                   struct assay_bytes typed, bool is_typing)
{
    size_t word_count = 0;
    size_t prefix_count = 0;

    for (size_t pos = 0; pos < typed.len;) {
        const struct piece piece = next_piece(typed, &pos, is_typing);
        const struct search_phrase phrase = phrase_of(pattern, &piece);

        word_count += phrase.word_count;
        prefix_count += phrase.is_prefix;
        if (word_count > SEARCH_WORDS_MAX ||
            prefix_count > SEARCH_PREFIXES_MAX) {
            return ASSAY_E_LIMIT;
        }
        if (phrase.word_count == 0) {
            continue;
        }
        pattern->phrases[pattern->count++] = phrase;
        search_words_fold(piece.text, &pattern->text);
        end_phrase(pattern, &phrase);
        if (!phrase.is_unwanted) {
            pattern->wanted_count++;
            pattern->whole.word_count += phrase.word_count;
            pattern->whole.is_prefix = phrase.is_prefix;
            search_words_fold(piece.text, &pattern->scratch);
        }
        if (!phrase.is_unwanted && !phrase.is_strict) {
            assay_buffer_add(&pattern->loose, piece.text);
            pattern->is_unfinished = phrase.is_prefix;
        }
    }
    pattern->text.has_failed |= pattern->loose.has_failed;
    if (pattern->wanted_count < 2) {
        pattern->whole.word_count = 0;
    }
    pattern->whole.at = pattern->text.len;
    assay_buffer_add(&pattern->text, assay_buffer_bytes(&pattern->scratch));
    end_phrase(pattern, &pattern->whole);
    return assay_buffer_err(&pattern->text);
}

void search_pattern_clear(struct search_pattern *pattern)
{
    assay_buffer_clear(&pattern->text);
    assay_buffer_clear(&pattern->loose);
    assay_buffer_clear(&pattern->scratch);
}

void search_pattern_express(const struct search_pattern *pattern,
                            enum search_match_level match, bool is_exact,
                            struct assay_buffer *out)
{
    put_match(pattern, match, out);
    if (is_exact &&
        (match == SEARCH_MATCH_RECORD ||
         (match == SEARCH_MATCH_CLAIM && pattern->whole.word_count > 0))) {
        put(out, " NOT ");
        put_match(pattern, match + 1, out);
    }
}

bool search_pattern_is_in_sample(size_t size, const size_t *lens, size_t count,
                                 size_t at)
{
    size_t before = 0;

    for (size_t i = 0; i < count; i++) {
        before += lens[i] > lens[at] || (lens[i] == lens[at] && i < at);
    }
    return lens[at] > 0 && before < size;
}

/* The words that every hit has; a prefix is none. Returns how many. */
static size_t list_wanted(const struct search_pattern *pattern,
                          const char *words[SEARCH_WORDS_MAX],
                          size_t lens[SEARCH_WORDS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < pattern->count; i++) {
        const struct search_phrase *phrase = &pattern->phrases[i];
        const char *space = search_pattern_phrase(pattern, phrase);

        for (size_t n = phrase->is_prefix;
             !phrase->is_unwanted && n < phrase->word_count; n++) {
            words[count] = space + 1;
            lens[count] = strcspn(space + 1, " ");
            space += 1 + lens[count++];
        }
    }
    return count;
}

static size_t longest_of(const size_t *lens, size_t count)
{
    size_t longest = 0;

    for (size_t i = 1; i < count; i++) {
        longest = lens[i] > lens[longest] ? i : longest;
    }
    return longest;
}

/* Long words are the likeliest to be absent. */
uint64_t search_pattern_parts(const struct search_pattern *pattern,
                              struct search_sql *sql)
{
    const char *words[SEARCH_WORDS_MAX];
    size_t lens[SEARCH_WORDS_MAX] = {0};
    const size_t count = list_wanted(pattern, words, lens);
    uint64_t parts = SEARCH_ALL_PARTS;

    for (size_t i = 0; i < count && parts != 0; i++) {
        const size_t at = longest_of(lens, count);

        parts &= search_word_filter_parts(
            sql, SEARCH_ANYWHERE,
            (struct assay_bytes){(const uint8_t *)words[at], lens[at]});
        lens[at] = 0;
    }
    return parts;
}

uint64_t search_pattern_parts_beside(const struct search_pattern *pattern,
                                     struct search_sql *sql)
{
    uint64_t parts = 0;

    for (size_t i = 0; i < pattern->count; i++) {
        const struct search_phrase *phrase = &pattern->phrases[i];
        const char *first = search_pattern_phrase(pattern, phrase) + 1;

        if (phrase->is_prefix) {
            return SEARCH_ALL_PARTS;
        }
        parts |= search_word_filter_parts(
            sql, SEARCH_BESIDE_CLAIM,
            (struct assay_bytes){(const uint8_t *)first, strcspn(first, " ")});
    }
    return parts;
}

void search_pattern_express_sample(const struct search_pattern *pattern,
                                   size_t size, struct assay_buffer *out)
{
    const char *words[SEARCH_WORDS_MAX];
    size_t lens[SEARCH_WORDS_MAX] = {0};
    const size_t count = list_wanted(pattern, words, lens);

    for (size_t i = 0; i < count && count > size + 1; i++) {
        if (search_pattern_is_in_sample(size, lens, count, i)) {
            put(out, " \"");
            assay_buffer_add(
                out, (struct assay_bytes){(const uint8_t *)words[i], lens[i]});
            put(out, "\"");
        }
    }
}

void search_pattern_express_strict(const struct search_pattern *pattern,
                                   struct assay_buffer *out)
{
    for (size_t i = 0; i < pattern->count; i++) {
        if (pattern->phrases[i].is_strict) {
            put(out, " AND");
            put_phrase(pattern, &pattern->phrases[i], out);
        }
    }
}

bool search_pattern_has_strict(struct search_pattern *pattern,
                               const struct search_fields *fields)
{
    const char *folded =
        search_pattern_fold(pattern, fields->list, fields->count);

    for (size_t i = 0; i < pattern->count; i++) {
        const struct search_phrase *phrase = &pattern->phrases[i];

        if (phrase->is_strict &&
            strstr(folded, search_pattern_phrase(pattern, phrase)) == NULL) {
            return false;
        }
    }
    return true;
}

enum search_match_level search_pattern_match(struct search_pattern *pattern,
                                             const struct search_fields *fields)
{
    const char *folded = NULL;

    if (fields->rank >= SEARCH_RANK_CLAIM) {
        folded = search_pattern_fold(pattern, fields->list, 1);
        if (pattern->whole.word_count > 0 &&
            strstr(folded, search_pattern_phrase(pattern, &pattern->whole)) !=
                NULL) {
            return SEARCH_MATCH_WHOLE;
        }
        if (count_found(pattern, folded, false) == pattern->wanted_count) {
            return SEARCH_MATCH_CLAIM;
        }
    }
    folded = search_pattern_fold(pattern, fields->list, fields->count);
    return count_found(pattern, folded, false) == pattern->wanted_count
               ? SEARCH_MATCH_RECORD
               : SEARCH_MATCH_NONE;
}

bool search_pattern_rejects(struct search_pattern *pattern,
                            const struct search_fields *fields)
{
    return pattern->count > pattern->wanted_count &&
           count_found(
               pattern,
               search_pattern_fold(pattern, fields->list, fields->count),
               true) > 0;
}

const char *search_pattern_phrase(const struct search_pattern *pattern,
                                  const struct search_phrase *phrase)
{
    return (const char *)pattern->text.data + phrase->at;
}

static void fold(struct search_pattern *pattern,
                 const struct search_field_text *list, size_t count)
{
    pattern->scratch.len = 0;
    for (size_t i = 0; i < count; i++) {
        if (!SEARCH_FIELD_IS_ADDRESS(list[i].field)) {
            search_words_fold(list[i].text, &pattern->scratch);
            put(&pattern->scratch, " \n");
        }
    }
    assay_buffer_add_byte(&pattern->scratch, '\0');
}

/* A claim's text is matched and then marked. It lies in the ledger, so the same
 * bytes stay at its address. */
const char *search_pattern_fold(struct search_pattern *pattern,
                                const struct search_field_text *list,
                                size_t count)
{
    const bool is_claim = count == 1 && list[0].field == SEARCH_FIELD_CLAIM;

    if (!is_claim || list[0].text.data != pattern->folded_claim.data ||
        list[0].text.len != pattern->folded_claim.len) {
        fold(pattern, list, count);
        pattern->folded_claim = is_claim ? list[0].text : ASSAY_BYTES_NONE;
    }
    return pattern->scratch.has_failed ? ""
                                       : (const char *)pattern->scratch.data;
}
