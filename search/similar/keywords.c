/* SPDX-License-Identifier: Apache-2.0 */
#include "keywords.h"

#include "../index/fields.h"
#include "../words/spellings.h"
#include "../words/terms.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "sentence.h"
#include "system/array.h"

/* Two initials are found in most sentences by chance. */
#define INITIALS_MIN 3

/* Words of a text that are compared. */
#define TOKENS_MAX 512

struct tokens {
    struct assay_bytes text;
    struct assay_buffer memory;
    const struct search_token *list;
    size_t count;
};

struct claim_words {
    struct search_fields fields;
    struct search_stemmers stemmers;
    unsigned language;
    struct assay_bytes text;
    struct assay_bytes said;
    bool has_speaker;
};

static bool is_abbreviation(const struct search_word *word)
{
    for (size_t i = 0; i < word->written.len; i++) {
        if (word->written.data[i] < 'A' || word->written.data[i] > 'Z') {
            return false;
        }
    }
    return word->len >= INITIALS_MIN;
}

/* Whether the words of a text, from first on, have these initials. */
static bool has_initials(struct assay_bytes text,
                         const struct search_word *first, const char *initials)
{
    struct search_word word = *first;

    while (word.folded[0] == *initials) {
        initials++;
        if (*initials == '\0' || !search_word_next(text, &word)) {
            break;
        }
    }
    return *initials == '\0';
}

static uint64_t hash_stem(struct claim_words *claim,
                          const struct search_word *word)
{
    const struct assay_bytes stem =
        search_stem(&claim->stemmers, claim->language, word);

    return stem.len > 0 ? search_words_mix(0, stem.data, stem.len)
                        : search_words_mix(0, word->folded, word->len);
}

static bool has_word(struct claim_words *claim, const struct search_word *typed)
{
    const uint64_t stem = hash_stem(claim, typed);
    const bool is_short = is_abbreviation(typed);

    for (size_t i = 0; i < claim->fields.count; i++) {
        const struct search_field_text *field = &claim->fields.list[i];
        struct search_word word = {.end = 0};

        while (!SEARCH_FIELD_IS_ADDRESS(field->field) &&
               search_word_next(field->text, &word)) {
            if (hash_stem(claim, &word) == stem ||
                (is_short && has_initials(field->text, &word, typed->folded))) {
                return true;
            }
        }
    }
    return false;
}

static struct tokens read_tokens(struct claim_words *claim,
                                 struct assay_bytes text)
{
    struct tokens tokens = {.text = text};

    search_sentence_read(&claim->stemmers, claim->fields.lang, text, TOKENS_MAX,
                         &tokens.memory);
    tokens.list = system_array_items(&tokens.memory);
    tokens.count = tokens.memory.len / sizeof(*tokens.list);
    return tokens;
}

static struct assay_bytes written(const struct tokens *tokens, size_t index)
{
    const struct search_mark mark = tokens->list[index].mark;

    return assay_ascii_slice(tokens->text, mark.begin, mark.end);
}

static bool has_token(const struct tokens *tokens,
                      const struct search_token *token)
{
    for (size_t i = 0; i < tokens->count; i++) {
        const struct search_token *other = &tokens->list[i];

        if (other->stem == token->stem &&
            (other->currency == token->currency || other->currency == 0 ||
             token->currency == 0)) {
            return true;
        }
    }
    return false;
}

/* The negation before a word in its clause; tokens->count if there is none. */
static size_t negation_of(const struct tokens *tokens, size_t index)
{
    for (size_t i = index; i > 0 && !tokens->list[i].begins_clause; i--) {
        if (tokens->list[i - 1].denies) {
            return i - 1;
        }
    }
    return tokens->count;
}

static bool is_content(const struct search_token *token)
{
    return token->kind != 0 && token->kind != SEARCH_DIFFERS_NEGATION;
}

/* Whether a text has a word, and each time behind a negation, or each time not.
 */
static bool has_only(const struct tokens *tokens,
                     const struct search_token *token, bool is_denied)
{
    bool has = false;

    for (size_t i = 0; i < tokens->count; i++) {
        if (tokens->list[i].stem != token->stem) {
            continue;
        }
        if ((negation_of(tokens, i) < tokens->count) != is_denied) {
            return false;
        }
        has = true;
    }
    return has;
}

static size_t first_negation(const struct tokens *tokens)
{
    size_t at = 0;

    while (at < tokens->count && !tokens->list[at].denies) {
        at++;
    }
    return at;
}

/* A word like "without" that the claim lacks, right before one that it has;
 * typed->count if there is none. */
static size_t find_weak_denial(const struct tokens *typed,
                               const struct tokens *own)
{
    for (size_t i = 0; i < own->count; i++) {
        if (own->list[i].kind == SEARCH_DIFFERS_NEGATION) {
            return typed->count;
        }
    }
    for (size_t i = 0; i + 1 < typed->count; i++) {
        if (typed->list[i].kind == SEARCH_DIFFERS_NEGATION &&
            has_token(own, &typed->list[i + 1])) {
            return i;
        }
    }
    return typed->count;
}

/* The typed negation that the claim lacks; typed->count if there is none. */
static size_t find_typed_denial(const struct tokens *typed,
                                const struct tokens *own)
{
    if (first_negation(own) == own->count) {
        return first_negation(typed) < typed->count
                   ? first_negation(typed)
                   : find_weak_denial(typed, own);
    }
    for (size_t i = 0; i < typed->count; i++) {
        if (is_content(&typed->list[i]) &&
            negation_of(typed, i) < typed->count &&
            has_only(own, &typed->list[i], false)) {
            return negation_of(typed, i);
        }
    }
    return typed->count;
}

/* Keywords may leave out the claim's negation. They assert the opposite only if
 * they keep the word right behind it, and one that the claim always denies. */
static bool asserts_denied(const struct tokens *typed, const struct tokens *own,
                           size_t negation)
{
    bool is_first = true;

    for (size_t i = negation + 1;
         i < own->count && negation_of(own, i) == negation; i++) {
        if (!is_content(&own->list[i])) {
            continue;
        }
        const bool is_typed = has_token(typed, &own->list[i]);

        if (is_first && !is_typed) {
            return false;
        }
        if (is_typed && has_only(own, &own->list[i], true)) {
            return true;
        }
        is_first = false;
    }
    return false;
}

/* A word like "false" or "without" that is all that the typed words lack of the
 * claim; own->count if there is none. */
static size_t find_untyped_denial(const struct tokens *typed,
                                  const struct tokens *own)
{
    size_t found = own->count;

    for (size_t i = 0; i < typed->count; i++) {
        if (typed->list[i].kind == SEARCH_DIFFERS_NEGATION) {
            return own->count;
        }
    }
    for (size_t i = 0; i < own->count; i++) {
        if (own->list[i].kind == SEARCH_DIFFERS_NEGATION) {
            found = i;
        } else if (is_content(&own->list[i]) &&
                   !has_token(typed, &own->list[i])) {
            return own->count;
        }
    }
    return found;
}

static void find_denial(const struct tokens *typed, const struct tokens *own,
                        struct search_keywords *keywords)
{
    const size_t in_typed = find_typed_denial(typed, own);
    const size_t untyped = find_untyped_denial(typed, own);

    if (in_typed < typed->count) {
        keywords->conflict = SEARCH_DIFFERS_NEGATION;
        keywords->typed_word = written(typed, in_typed);
    }
    if (first_negation(typed) < typed->count) {
        return;
    }
    for (size_t i = 0; keywords->conflict == 0 && i < own->count; i++) {
        if (i == untyped ||
            (own->list[i].denies && asserts_denied(typed, own, i))) {
            keywords->conflict = SEARCH_DIFFERS_NEGATION;
            keywords->claim_word = written(own, i);
        }
    }
}

static bool is_year(const struct tokens *tokens, size_t index)
{
    const struct assay_bytes text = written(tokens, index);

    return text.len == strlen("2025") && assay_text_is_date(text) &&
           (assay_ascii_has(text, 0, "19") || assay_ascii_has(text, 0, "20"));
}

/* Whether the claim has a word of that sort which was not typed. */
static bool has_untyped(const struct tokens *own, const struct tokens *typed,
                        size_t like)
{
    for (size_t i = 0; i < own->count; i++) {
        if (own->list[i].kind == typed->list[like].kind &&
            (is_year(own, i) || !is_year(typed, like)) &&
            !has_token(typed, &own->list[i])) {
            return true;
        }
    }
    return false;
}

/* A name may be the speaker's, and a year that of the claim's date. */
static bool is_elsewhere(struct claim_words *claim, const struct tokens *typed,
                         size_t index)
{
    const struct assay_bytes text = written(typed, index);
    struct search_word word = {.end = 0};

    if (typed->list[index].kind == SEARCH_DIFFERS_NUMBER) {
        return claim->said.len > 0 &&
               assay_bytes_equal(
                   text, assay_ascii_slice(claim->said, 0, strlen("2025")));
    }
    return search_word_next(text, &word) && has_word(claim, &word);
}

static bool is_joined_unit(const struct tokens *tokens, size_t index)
{
    return search_unit_begins(tokens->text, tokens->list[index].mark.begin);
}

/* Whether the claim has the number before a typed word, too, but another unit
 * with it: "14mm" is not "14 nm". */
static bool has_other_unit(const struct tokens *own, const struct tokens *typed,
                           size_t index)
{
    for (size_t i = 1; i < own->count && index > 0; i++) {
        if (own->list[i - 1].stem == typed->list[index - 1].stem &&
            (is_joined_unit(own, i) || is_joined_unit(typed, index)) &&
            !has_token(typed, &own->list[i]) &&
            !has_token(own, &typed->list[index])) {
            return true;
        }
    }
    return false;
}

static void find_stand_in(struct claim_words *claim, const struct tokens *typed,
                          const struct tokens *own,
                          struct search_keywords *keywords)
{
    for (size_t i = 0; keywords->conflict == 0 && i < typed->count; i++) {
        const unsigned kind = typed->list[i].kind;

        if (has_other_unit(own, typed, i)) {
            keywords->conflict = SEARCH_DIFFERS_NUMBER;
            keywords->typed_word =
                assay_ascii_slice(typed->text, typed->list[i - 1].mark.begin,
                                  typed->list[i].mark.end);
        } else if ((kind == SEARCH_DIFFERS_NUMBER ||
                    kind == SEARCH_DIFFERS_NAME) &&
                   !has_token(own, &typed->list[i]) &&
                   !is_elsewhere(claim, typed, i) &&
                   (has_untyped(own, typed, i) ||
                    (kind == SEARCH_DIFFERS_NAME && claim->has_speaker))) {
            keywords->conflict = kind;
            keywords->typed_word = written(typed, i);
        }
    }
}

static enum assay_err find_conflict(struct claim_words *claim,
                                    struct assay_bytes text,
                                    struct search_keywords *keywords)
{
    struct tokens typed = read_tokens(claim, text);
    struct tokens own = read_tokens(claim, claim->text);
    const bool has_failed = typed.memory.has_failed || own.memory.has_failed;

    find_denial(&typed, &own, keywords);
    /* A name alone, as from a check's reasons, stands in place of nothing. */
    if (keywords->found > 0) {
        find_stand_in(claim, &typed, &own, keywords);
    }
    assay_buffer_clear(&typed.memory);
    assay_buffer_clear(&own.memory);
    return has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}

static void count_words(struct claim_words *claim, struct assay_bytes typed,
                        struct search_keywords *keywords)
{
    struct search_word word = {.end = 0};

    while (search_word_next(typed, &word)) {
        if (search_terms_skip(&word)) {
            continue;
        }
        keywords->count++;
        if (has_word(claim, &word)) {
            keywords->found++;
        } else if (keywords->lacking_count < SEARCH_LACKING_MAX) {
            keywords->lacking[keywords->lacking_count++] = word.written;
        }
    }
}

enum assay_err search_keywords_count(struct assay_bytes typed,
                                     const struct assay_record *claim,
                                     struct search_keywords *keywords_out)
{
    struct claim_words words = {.language = 0};
    struct assay_claim body;

    if (!search_stems_load()) {
        return ASSAY_E_LIBRARY;
    }
    search_fields_of(claim, &words.fields);
    words.language = search_stems_language(words.fields.lang);
    *keywords_out = (struct search_keywords){.count = 0};
    count_words(&words, typed, keywords_out);

    enum assay_err err = ASSAY_OK;

    if (claim->body.data != NULL &&
        assay_claim_read_into(claim->body, &body, NULL) == ASSAY_OK) {
        words.text = body.text;
        words.said = body.said;
        words.has_speaker = body.speaker.len > 0;
        err = find_conflict(&words, typed, keywords_out);
    }
    search_stemmers_clear(&words.stemmers);
    return err;
}

bool search_keywords_may_name(const struct search_keywords *keywords,
                              const struct search_hit *hit)
{
    return (hit->differences & ~(unsigned)SEARCH_DIFFERS_WORD) == 0 &&
           (hit->is_likely || 2 * keywords->found > keywords->count);
}
