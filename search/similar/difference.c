/* SPDX-License-Identifier: Apache-2.0 */
#include "difference.h"

#include "../query/snippet.h"
#include "../words/terms.h"
#include "protocol/text.h"

#include <stdio.h>
#include <unictype.h>

/* Longer texts are more than a sentence. */
#define WORDS_MAX 128

/* One other word may differ for this many that are the same. */
#define SAME_FOR_ONE_OTHER 8

#define ANY_OTHER 8U

/* Folded: English, German, French, Spanish, Portuguese, Italian, Dutch, Polish,
 * Turkish, Indonesian, Russian, Arabic, Hindi, Chinese. */
static const char negations[] =
    " not no never none nobody nothing neither cannot without nicht kein keine "
    "keinen keinem keiner nie niemals ohne ne pas jamais aucun aucune sans "
    "nunca jamas ningun ninguna nao nenhum nenhuma non niet geen nooit nigdy "
    "degil tidak bukan "
    "не нет никогда "
    "لا لم لن ليس "
    "नहीं "
    "不 没 沒 未 ";

static const char numbers[] =
    " zero one two three four five six seven eight nine ten eleven twelve "
    "fifteen twenty thirty forty fifty sixty seventy eighty ninety hundred "
    "thousand million billion trillion hundreds "
    "thousands millions billions half third quarter twice double triple "
    "doubled tripled zwei drei vier funf sechs sieben "
    "acht neun zehn hundert tausend millionen milliarden deux trois quatre "
    "cinq "
    "dix mille milliards dos tres cuatro cinco diez mil millones dois milhoes "
    "bilhoes lakh crore "
    "一 二 三 四 五 六 七 八 九 十 百 千 万 亿 ";

struct token {
    uint64_t hash;
    unsigned kind; /* An enum search_difference, or ANY_OTHER. */
    bool is_paired;
    struct search_mark mark;
};

struct sentence {
    struct token tokens[WORDS_MAX];
    size_t count;
};

/* Takes the 't of "don't", "isn't" and so on into the word. */
static bool take_contraction(struct assay_bytes text, struct search_word *word)
{
    struct search_word next = *word;

    if (word->folded[word->len - 1] != 'n' || !search_word_next(text, &next) ||
        strcmp(next.folded, "t") != 0 || text.data[next.begin - 1] == ' ') {
        return false;
    }
    word->end = next.end;
    return true;
}

static unsigned kind_of(struct assay_bytes text, struct search_word *word)
{
    size_t pos = word->begin;

    if (take_contraction(text, word) || search_word_is_in(word, negations)) {
        return SEARCH_DIFFERS_NEGATION;
    }
    if (strpbrk(word->folded, "0123456789") != NULL ||
        search_word_is_in(word, numbers)) {
        return SEARCH_DIFFERS_NUMBER;
    }
    if (search_terms_skip(word)) {
        return 0;
    }
    return uc_is_upper(assay_text_next(text, &pos)) ? SEARCH_DIFFERS_NAME
                                                    : ANY_OTHER;
}

/* "two" is "2". The list begins with the numbers up to twelve. */
static void write_as_digits(struct search_word *word)
{
    const char *at = numbers + 1;

    for (int value = 0; value <= 12; value++) {
        const size_t len = strcspn(at, " ");

        if (len == word->len && memcmp(at, word->folded, len) == 0) {
            word->len = (size_t)snprintf(word->folded, sizeof(word->folded),
                                         "%d", value);
        }
        at += len + 1;
    }
}

static bool read_sentence(struct search_stemmers *stemmers, unsigned language,
                          struct assay_bytes text, struct sentence *sentence)
{
    struct search_word word = {.end = 0};

    while (sentence->count < WORDS_MAX && search_word_next(text, &word)) {
        const unsigned kind = kind_of(text, &word);

        if (kind == SEARCH_DIFFERS_NUMBER) {
            write_as_digits(&word);
        }
        if (kind != 0) {
            const struct assay_bytes stem =
                search_stem(stemmers, language, &word);

            sentence->tokens[sentence->count++] =
                (struct token){search_words_mix(0, stem.data, stem.len),
                               kind,
                               false,
                               {word.begin, word.end}};
        }
    }
    return sentence->count < WORDS_MAX;
}

/* Numbers pair only in their order: "from 5 to 3" is not "from 3 to 5". */
static size_t pair(struct sentence *a, struct sentence *b)
{
    size_t next_number = 0;
    size_t count = 0;

    for (size_t i = 0; i < a->count; i++) {
        struct token *token = &a->tokens[i];
        const bool is_number = token->kind == SEARCH_DIFFERS_NUMBER;

        for (size_t n = is_number ? next_number : 0;
             n < b->count && !token->is_paired; n++) {
            if (!b->tokens[n].is_paired && b->tokens[n].hash == token->hash) {
                token->is_paired = b->tokens[n].is_paired = true;
                next_number = is_number ? n : next_number;
                count++;
            }
        }
    }
    return count;
}

static size_t count_unpaired(const struct sentence *sentence, unsigned kinds)
{
    size_t count = 0;

    for (size_t i = 0; i < sentence->count; i++) {
        count += !sentence->tokens[i].is_paired &&
                 (sentence->tokens[i].kind & kinds) != 0;
    }
    return count;
}

/* A number or a name differs only if each side has one of its own. */
static unsigned differences_of(const struct sentence *a,
                               const struct sentence *b, size_t same_count)
{
    unsigned found = 0;

    for (unsigned kind = SEARCH_DIFFERS_NUMBER; kind <= SEARCH_DIFFERS_NAME;
         kind <<= 1) {
        found |= count_unpaired(a, kind) > 0 && count_unpaired(b, kind) > 0
                     ? kind
                     : 0;
    }
    if ((count_unpaired(a, SEARCH_DIFFERS_NEGATION) > 0) !=
        (count_unpaired(b, SEARCH_DIFFERS_NEGATION) > 0)) {
        found |= SEARCH_DIFFERS_NEGATION;
    }
    const unsigned others = ~(found | SEARCH_DIFFERS_NEGATION);
    /* A negation changes the verb, too: "won" and "did not win". */
    const size_t allowed = same_count / SAME_FOR_ONE_OTHER +
                           (found == SEARCH_DIFFERS_NEGATION && same_count > 2);

    return same_count >= 2 && same_count >= count_unpaired(a, ~0U) &&
                   same_count >= count_unpaired(b, ~0U) &&
                   count_unpaired(a, others) <= allowed &&
                   count_unpaired(b, others) <= allowed
               ? found
               : 0;
}

unsigned search_difference_find(struct search_stemmers *stemmers,
                                struct assay_bytes lang,
                                struct assay_bytes text,
                                struct search_snippet *claim)
{
    const unsigned language = search_stems_language(lang);
    struct sentence asked = {.count = 0};
    struct sentence held = {.count = 0};

    if (!read_sentence(stemmers, language, text, &asked) ||
        !read_sentence(stemmers, language, claim->text, &held)) {
        return 0;
    }
    const unsigned found = differences_of(&asked, &held, pair(&asked, &held));
    for (size_t i = 0; i < held.count; i++) {
        if (!held.tokens[i].is_paired && (held.tokens[i].kind & found) != 0) {
            search_snippet_mark(claim, held.tokens[i].mark);
        }
    }
    return found;
}
