/* SPDX-License-Identifier: Apache-2.0 */
#include "changed_sense.h"

#include "protocol/reading/ascii.h"
#include "sentence.h"
#include "system/array.h"

#include <string.h>

/* Letters of a word from which it is still known with one of them missing, and
 * with one wrong or too many. */
#define DROPPED_LEN_MIN 5
#define WRONG_LEN_MIN 6

#define SPELLING_SIZE 24

struct word {
    unsigned kind; /* A denial or a number; 0 for any other word. */
    uint64_t value;
    bool is_common;
    char spelling[SPELLING_SIZE]; /* Folded and cut, without an apostrophe. */
};

struct side {
    struct assay_buffer memory;
    struct word *words;
    size_t count;
};

static struct word word_of(struct assay_bytes text,
                           const struct search_token *token)
{
    struct word word = {
        .kind = token->kind & (SEARCH_DIFFERS_NEGATION | SEARCH_DIFFERS_NUMBER),
        .value = token->stem,
        .is_common = token->kind == 0};
    const struct assay_bytes written =
        assay_ascii_slice(text, token->mark.begin, token->mark.end);
    struct search_word part = {.end = 0};

    while (search_word_next(written, &part)) {
        const size_t len = strlen(word.spelling);
        const size_t room = SPELLING_SIZE - 1 - len;

        memcpy(word.spelling + len, part.folded,
               part.len < room ? part.len : room);
    }
    /* A name such as "Covid19" may be mended. The planner compares its digits.
     */
    if (assay_ascii_is_letter(word.spelling[0]) &&
        strpbrk(word.spelling, "0123456789") != NULL) {
        word.kind = 0;
    }
    return word;
}

/* A word that was typed twice counts once. */
static void read_side(struct assay_bytes lang, struct assay_bytes text,
                      struct side *side)
{
    struct assay_buffer tokens = {0};
    struct word last = {.kind = 0};

    search_sentence_read(NULL, lang, text, SIZE_MAX, &tokens);
    const struct search_token *list = system_array_items(&tokens);

    for (size_t i = 0; i < tokens.len / sizeof(*list); i++) {
        const struct word word = word_of(text, &list[i]);

        if (list[i].begins_clause || word.value != last.value ||
            strcmp(word.spelling, last.spelling) != 0) {
            SYSTEM_ARRAY_ADD(&side->memory, word);
        }
        last = word;
    }
    assay_buffer_clear_for(&tokens, &side->memory);
    side->words = system_array_items(&side->memory);
    side->count = side->memory.len / sizeof(*side->words);
}

static size_t count_in(const struct side *side, const struct word *word)
{
    size_t count = 0;

    for (size_t i = 0; i < side->count; i++) {
        count += side->words[i].kind == word->kind &&
                 strcmp(side->words[i].spelling, word->spelling) == 0;
    }
    return count;
}

static bool differ_in_doubling(const char *a, const char *b)
{
    while (*a != '\0' && *a == *b) {
        const char letter[] = {*a, '\0'};

        a += strspn(a, letter);
        b += strspn(b, letter);
    }
    return *a == *b;
}

/* The first letter has to be right, or "either" would stand for "neither". */
static bool is_slip_for(const char *typed, const char *meant)
{
    const size_t len = strlen(meant);
    size_t at = 0;

    while (typed[at] != '\0' && typed[at] == meant[at]) {
        at++;
    }
    const char *rest = typed + at;
    const char *right = meant + at;

    if (at == 0) {
        return false;
    }
    if (*right != '\0' && len >= DROPPED_LEN_MIN &&
        strcmp(rest, right + 1) == 0) {
        return true;
    }
    if (*rest == '\0' || *right == '\0') {
        return false;
    }
    return (rest[0] == right[1] && rest[1] == right[0] &&
            strcmp(rest + 2, right + 2) == 0) ||
           (len >= WRONG_LEN_MIN &&
            (strcmp(rest + 1, right + 1) == 0 || strcmp(rest + 1, right) == 0));
}

/* The denial or number of the other text that a word stands for; or NULL. */
static const struct word *find_meant(const struct word *word,
                                     const struct side *own,
                                     const struct side *other, bool is_old)
{
    for (size_t i = 0; word->kind == 0 && i < other->count; i++) {
        const struct word *meant = &other->words[i];

        if (meant->kind != 0 &&
            (differ_in_doubling(word->spelling, meant->spelling) ||
             (is_old && is_slip_for(word->spelling, meant->spelling))) &&
            count_in(own, word) > count_in(other, word)) {
            return meant;
        }
    }
    return NULL;
}

static void mend(struct side *side, const struct side *other, bool is_old)
{
    for (size_t i = 0; i < side->count; i++) {
        const struct word *meant =
            find_meant(&side->words[i], side, other, is_old);

        if (meant != NULL) {
            side->words[i] = *meant;
        }
    }
}

static size_t next_of_kind(const struct side *side, size_t at, unsigned kind)
{
    while (at < side->count && side->words[at].kind != kind) {
        at++;
    }
    return at;
}

/* The word that a denial is about; the denial itself at the end. */
static const struct word *denied_by(const struct side *side, size_t denial)
{
    size_t at = denial + 1;

    while (at < side->count && side->words[at].is_common) {
        at++;
    }
    return &side->words[at < side->count ? at : denial];
}

/* Whether two denials are about different words, which the edit leaves alone.
 */
static bool has_moved(const struct side *now, size_t in_now,
                      const struct side *then, size_t in_then)
{
    const struct word *a = denied_by(now, in_now);
    const struct word *b = denied_by(then, in_then);

    return strcmp(a->spelling, b->spelling) != 0 &&
           count_in(now, a) == count_in(then, a) &&
           count_in(now, b) == count_in(then, b);
}

static bool differ_in(const struct side *now, const struct side *then,
                      unsigned kind)
{
    size_t a = next_of_kind(now, 0, kind);
    size_t b = next_of_kind(then, 0, kind);

    while (a < now->count && b < then->count) {
        if (now->words[a].value != then->words[b].value ||
            (kind == SEARCH_DIFFERS_NEGATION && has_moved(now, a, then, b))) {
            return true;
        }
        a = next_of_kind(now, a + 1, kind);
        b = next_of_kind(then, b + 1, kind);
    }
    return a < now->count || b < then->count;
}

static bool differ(const struct side *now, const struct side *then)
{
    return differ_in(now, then, SEARCH_DIFFERS_NEGATION) ||
           differ_in(now, then, SEARCH_DIFFERS_NUMBER);
}

bool search_sense_has_changed(const struct store_edited_text *text)
{
    struct side now = {.count = 0};
    struct side then = {.count = 0};

    read_side(text->lang, text->now, &now);
    read_side(text->lang, text->then, &then);
    bool has_changed = differ(&now, &then);

    if (has_changed) {
        mend(&then, &now, true);
        mend(&now, &then, false);
        has_changed = differ(&now, &then);
    }
    has_changed |= now.memory.has_failed || then.memory.has_failed;
    assay_buffer_clear(&now.memory);
    assay_buffer_clear(&then.memory);
    return has_changed;
}
