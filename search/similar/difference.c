/* SPDX-License-Identifier: Apache-2.0 */
#include "difference.h"

#include "protocol/reading/ascii.h"
#include "sentence.h"
#include "system/array.h"

/* Words that are compared; the table has a cell for each pair. */
#define CLAIM_WORDS_MAX 256
#define TEXT_WORDS_MAX 2048

/* What a pair of equal words adds to a fit. Each word between costs 1. */
#define FIT_OF_WORD 4
#define FIT_OF_COMMON 1

/* Two sentences are nearly the same if one word differs for so many others. */
#define SAME_FOR_ONE_OTHER 3

/* Words on each side of the passage that are shown with it. */
#define CONTEXT_WORDS 8

#define SLIP_LEN_MIN 6

/* Bytes of "un", "anti" or "не", and of the shortest word that they turn. */
#define PREFIX_LEN_MAX 4
#define PREFIXED_LEN_MIN 4

/* The words of its own up to which a text is short. */
#define SHORT_MAX 8

#define ANY_KIND (~0U)
#define OTHERS                                                                 \
    (SEARCH_DIFFERS_NUMBER | SEARCH_DIFFERS_NAME | SEARCH_DIFFERS_WORD)

/* A word is in line with its partner, has one elsewhere, or has none. */
enum state { ABSENT, IN_LINE, MOVED };

struct side {
    const struct search_token *tokens;
    size_t count;
    size_t begin; /* The passage. */
    size_t end;
    uint8_t states[TEXT_WORDS_MAX];
};

struct sides {
    struct side claim;
    struct side text;
    size_t partners[CLAIM_WORDS_MAX]; /* Of the claim's words. */
    uint16_t fits[];
};

/* A typing error: two neighbours exchanged in a word that is not short. */
static bool is_slip(const char *a, const char *b)
{
    size_t at = 0;

    while (a[at] != '\0' && a[at] == b[at]) {
        at++;
    }
    return at > 0 && a[at] != '\0' && b[at] != '\0' && a[at] == b[at + 1] &&
           a[at + 1] == b[at] && strcmp(a + at + 2, b + at + 2) == 0 &&
           strlen(a) >= SLIP_LEN_MIN;
}

static bool are_same(const struct search_token *a, const struct search_token *b)
{
    return (a->stem == b->stem || is_slip(a->letters, b->letters)) &&
           (a->currency == 0 || b->currency == 0 || a->currency == b->currency);
}

/* The best fit that ends behind word i of the claim and word n of the text. */
static uint16_t *fit_at(struct sides *sides, size_t i, size_t n)
{
    return &sides->fits[i * (sides->text.count + 1) + n];
}

static int fit_by_pair(struct sides *sides, size_t i, size_t n)
{
    const struct search_token *token = &sides->claim.tokens[i - 1];

    if (!are_same(token, &sides->text.tokens[n - 1])) {
        return 0;
    }
    /* What stands in the next sentence fits less well. */
    return *fit_at(sides, i - 1, n - 1) -
           (i > 1 && sides->text.tokens[n - 1].begins_clause &&
            !token->begins_clause) +
           ((token->kind & OTHERS) != 0 ? FIT_OF_WORD : FIT_OF_COMMON);
}

static void pair(struct sides *sides, size_t i, size_t n, enum state state)
{
    sides->claim.states[i] = sides->text.states[n] = (uint8_t)state;
    sides->partners[i] = n;
}

static void trace_back(struct sides *sides, size_t i, size_t n)
{
    sides->claim.begin = sides->claim.end = i;
    sides->text.begin = sides->text.end = n;
    while (*fit_at(sides, i, n) > 0) {
        if (*fit_at(sides, i, n) == fit_by_pair(sides, i, n)) {
            pair(sides, --i, --n, IN_LINE);
            sides->claim.begin = i;
            sides->text.begin = n;
        } else if (*fit_at(sides, i, n) == *fit_at(sides, i - 1, n) - 1) {
            i--;
        } else {
            n--;
        }
    }
}

/* Smith and Waterman's local alignment. */
static void align(struct sides *sides)
{
    size_t best[2] = {0, 0};

    for (size_t i = 1; i <= sides->claim.count; i++) {
        for (size_t n = 1; n <= sides->text.count; n++) {
            const int above = *fit_at(sides, i - 1, n);
            const int left = *fit_at(sides, i, n - 1);
            const int skipping = (above > left ? above : left) - 1;
            const int pairing = fit_by_pair(sides, i, n);

            *fit_at(sides, i, n) =
                (uint16_t)(pairing > skipping ? pairing : skipping);
            if (*fit_at(sides, i, n) > *fit_at(sides, best[0], best[1])) {
                best[0] = i;
                best[1] = n;
            }
        }
    }
    trace_back(sides, best[0], best[1]);
}

static bool is_out_of_line(const struct side *claim,
                           const struct search_token *token)
{
    for (size_t i = 0; i < claim->count && (token->kind & OTHERS) != 0; i++) {
        if (claim->states[i] == ABSENT && are_same(&claim->tokens[i], token)) {
            return true;
        }
    }
    return false;
}

/* How many words of the clause beside the passage belong to it: as many as the
 * claim has there, and a few more if they are all that is left, or end in a
 * negation or in a word that the claim has elsewhere. */
static size_t reach(const struct sides *sides, bool is_forward, size_t wanted)
{
    const struct side *text = &sides->text;
    const size_t room = is_forward ? text->count - text->end : text->begin;
    size_t taken = wanted;

    for (size_t count = 0; count <= taken + 2; count++) {
        const size_t at =
            is_forward ? text->end + count : text->begin - count - 1;

        if (count == room || text->tokens[at + !is_forward].begins_clause) {
            return count <= taken + 1 ? count : taken;
        }
        if (count >= taken &&
            (text->tokens[at].kind == SEARCH_DIFFERS_NEGATION ||
             is_out_of_line(&sides->claim, &text->tokens[at]))) {
            taken = count + 1;
        }
    }
    return taken;
}

static void widen(struct sides *sides)
{
    struct side *claim = &sides->claim;
    struct side *text = &sides->text;

    if (text->end > text->begin) {
        text->begin -= reach(sides, false, claim->begin);
        text->end += reach(sides, true, claim->count - claim->end);
    }
    claim->begin = 0;
    claim->end = claim->count;
}

/* A negation in another place says something else. */
static void pair_moved(struct sides *sides, size_t begin, size_t end)
{
    for (size_t i = 0; i < sides->claim.count; i++) {
        const struct search_token *token = &sides->claim.tokens[i];

        for (size_t n = begin; n < end && sides->claim.states[i] == ABSENT &&
                               (token->kind & OTHERS) != 0;
             n++) {
            if (sides->text.states[n] == ABSENT &&
                are_same(token, &sides->text.tokens[n])) {
                pair(sides, i, n, MOVED);
            }
        }
    }
}

static bool has_kind(const struct search_token *token, unsigned kinds)
{
    return kinds == ANY_KIND || (token->kind & kinds) != 0;
}

static size_t count_in(const struct side *side, unsigned kinds, bool is_absent)
{
    size_t count = 0;

    for (size_t i = side->begin; i < side->end; i++) {
        count += (side->states[i] == ABSENT) == is_absent &&
                 has_kind(&side->tokens[i], kinds);
    }
    return count;
}

static bool both_have_own(const struct sides *sides, unsigned kinds)
{
    return count_in(&sides->claim, kinds, true) > 0 &&
           count_in(&sides->text, kinds, true) > 0;
}

static bool is_paired(const struct sides *sides, size_t i)
{
    return sides->claim.states[i] != ABSENT &&
           (sides->claim.tokens[i].kind & OTHERS) != 0;
}

static void unpair(struct sides *sides, size_t i)
{
    pair(sides, i, sides->partners[i], ABSENT);
}

static bool has_pivot(const struct sides *sides, size_t first, size_t last)
{
    for (size_t i = first + 1; i < last; i++) {
        if (is_paired(sides, i) &&
            sides->partners[first] > sides->partners[i] &&
            sides->partners[i] > sides->partners[last]) {
            return true;
        }
    }
    return false;
}

/* Two numbers in the other order, or two words on the other sides of a third:
 * "from 5 to 3", and "Norland attacked Sudland". */
static unsigned find_exchange(struct sides *sides)
{
    const struct search_token *tokens = sides->claim.tokens;

    for (size_t first = 0; first < sides->claim.count; first++) {
        for (size_t last = sides->claim.count - 1;
             is_paired(sides, first) && last > first; last--) {
            const bool are_numbers = (tokens[first].kind & tokens[last].kind) ==
                                     SEARCH_DIFFERS_NUMBER;

            if (is_paired(sides, last) &&
                sides->partners[first] > sides->partners[last] &&
                (are_numbers || has_pivot(sides, first, last))) {
                unpair(sides, first);
                unpair(sides, last);
                return are_numbers ? SEARCH_DIFFERS_NUMBER
                                   : SEARCH_DIFFERS_ORDER;
            }
        }
    }
    return 0;
}

/* The runs of words that are not in line, and have one of these kinds. */
static size_t count_gaps(const struct side *side, unsigned kinds)
{
    size_t count = 0;
    bool is_counted = false;

    for (size_t i = side->begin; i < side->end; i++) {
        const bool counts = side->states[i] != IN_LINE &&
                            (is_counted || has_kind(&side->tokens[i], kinds));

        count += counts && !is_counted;
        is_counted = counts;
    }
    return count;
}

/* In any language, the one change in a copied sentence may turn it round: a
 * word that is put in or left out, or an ending. English endings don't. */
static bool has_lone_change(struct sides *sides, struct assay_bytes lang)
{
    const size_t in_claim = count_gaps(&sides->claim, OTHERS);
    const size_t in_text = count_gaps(&sides->text, OTHERS);
    size_t ending_count = 0;
    size_t ending = 0;

    for (size_t i = 0; i < sides->claim.count; i++) {
        const struct search_token *token = &sides->claim.tokens[i];

        if (sides->claim.states[i] == IN_LINE) {
            const struct search_token *other =
                &sides->text.tokens[sides->partners[i]];

            if (token->form != other->form && token->stem == other->stem) {
                ending_count++;
                ending = i;
            }
        }
    }
    if (in_claim + in_text == 0 && ending_count == 1 &&
        search_stems_language(lang) != 0) {
        unpair(sides, ending);
        return true;
    }
    if (in_claim + in_text == 0) {
        return ending_count == 0 && both_have_own(sides, ANY_KIND) &&
               count_gaps(&sides->claim, ANY_KIND) == 1 &&
               count_gaps(&sides->text, ANY_KIND) == 1;
    }
    return ending_count == 0 && in_claim <= 1 && in_text <= 1 &&
           count_in(&sides->claim, OTHERS, true) +
                   count_in(&sides->text, OTHERS, true) >
               0;
}

static bool is_nearly_same(const struct sides *sides, bool is_negated)
{
    const size_t same = count_in(&sides->claim, OTHERS, false);
    /* A negation changes the verb, too: "won" and "did not win". */
    const size_t allowed =
        same / SAME_FOR_ONE_OTHER + (same < SAME_FOR_ONE_OTHER || is_negated);
    const size_t in_claim = count_in(&sides->claim, OTHERS, true);
    const size_t in_text = count_in(&sides->text, OTHERS, true);
    /* Without spaces, a word is several tokens. */
    const bool is_one_place = count_gaps(&sides->claim, ANY_KIND) <= 1 &&
                              count_gaps(&sides->text, ANY_KIND) <= 1 &&
                              in_claim < same && in_text < same;

    return same > is_negated && sides->claim.count < CLAIM_WORDS_MAX &&
           (is_one_place || (in_claim <= allowed && in_text <= allowed));
}

static bool has_prefix_before(const char *longer, const char *word)
{
    const size_t len = strlen(word);
    const size_t all = strlen(longer);

    return len >= PREFIXED_LEN_MIN && all > len &&
           all - len <= PREFIX_LEN_MAX && strcmp(longer + all - len, word) == 0;
}

/* Whether the claim has all words of the text, but one only behind a prefix. */
static bool lacks_only_prefix(const struct sides *sides)
{
    const struct search_token *own = NULL;
    size_t count = 0;

    for (size_t n = 0; n < sides->text.count; n++) {
        if (sides->text.states[n] == ABSENT &&
            has_kind(&sides->text.tokens[n], OTHERS)) {
            own = &sides->text.tokens[n];
            count++;
        }
    }
    for (size_t i = 0; count == 1 && i < sides->claim.count; i++) {
        if (sides->claim.states[i] == ABSENT &&
            has_prefix_before(sides->claim.tokens[i].letters, own->letters)) {
            return true;
        }
    }
    return false;
}

static size_t count_negations(const struct side *side)
{
    return count_in(side, SEARCH_DIFFERS_NEGATION, false) +
           count_in(side, SEARCH_DIFFERS_NEGATION, true);
}

static unsigned differences_of(struct sides *sides, struct assay_bytes lang)
{
    const bool is_negated =
        count_negations(&sides->claim) != count_negations(&sides->text);
    unsigned found = is_negated ? SEARCH_DIFFERS_NEGATION : 0;

    if (!is_nearly_same(sides, is_negated)) {
        pair_moved(sides, 0, sides->text.count);
        return lacks_only_prefix(sides) ? SEARCH_DIFFERS_WORD : 0;
    }
    found |=
        both_have_own(sides, SEARCH_DIFFERS_NUMBER) ? SEARCH_DIFFERS_NUMBER : 0;
    found |=
        both_have_own(sides, SEARCH_DIFFERS_NAME) ? SEARCH_DIFFERS_NAME : 0;
    if (!is_negated && both_have_own(sides, OTHERS & ~found)) {
        found |= SEARCH_DIFFERS_WORD;
    }
    found |= find_exchange(sides);
    return found == 0 && has_lone_change(sides, lang) ? SEARCH_DIFFERS_WORD
                                                      : found;
}

/* Whether one side has no negation, and the other has one right before a word
 * that they share. */
static bool negates(const struct side *side, const struct side *other)
{
    bool is_found = false;

    for (size_t i = 0; i < other->count; i++) {
        if (other->tokens[i].kind == SEARCH_DIFFERS_NEGATION) {
            return false;
        }
    }
    for (size_t i = 1; i < side->count; i++) {
        is_found |= side->tokens[i - 1].kind == SEARCH_DIFFERS_NEGATION &&
                    side->states[i] != ABSENT && !side->tokens[i].begins_clause;
    }
    return is_found;
}

/* Whether the text has the words on both sides of one of the claim's, and one
 * or two others in its place. */
static bool replaces_word(const struct sides *sides)
{
    const struct side *claim = &sides->claim;

    for (size_t i = 1; i + 1 < claim->count; i++) {
        if (claim->states[i] != ABSENT ||
            !has_kind(&claim->tokens[i], OTHERS) ||
            claim->states[i - 1] != IN_LINE ||
            claim->states[i + 1] != IN_LINE) {
            continue;
        }
        const size_t first = sides->partners[i - 1] + 1;
        const size_t count = sides->partners[i + 1] - first;

        if ((count == 1 || count == 2) &&
            has_kind(&sides->text.tokens[first], OTHERS) &&
            sides->text.states[first] == ABSENT) {
            return true;
        }
    }
    return false;
}

/* In a short text, any words in place of the claim's may turn it round: "crime
 * has fallen" for "crime rose last year". So may a "no" anywhere. */
static bool swaps_words(const struct sides *sides)
{
    const struct side *text = &sides->text;
    size_t own = 0;
    bool denies = false;

    for (size_t i = 0; i < text->count; i++) {
        if (text->states[i] == ABSENT) {
            own += has_kind(&text->tokens[i], OTHERS);
            denies |= text->tokens[i].kind == SEARCH_DIFFERS_NEGATION;
        }
    }
    return own <= SHORT_MAX &&
           (denies || (own > 0 && count_in(&sides->claim, OTHERS, true) > 0));
}

/* What stands around the passage can turn it round, too. */
static void take_context(struct side *text)
{
    text->begin =
        text->begin <= CONTEXT_WORDS ? 0 : text->begin - CONTEXT_WORDS;
    text->end = text->count - text->end <= CONTEXT_WORDS
                    ? text->count
                    : text->end + CONTEXT_WORDS;
}

/* Words with only common ones between them get one mark, and so do all that are
 * left when the marks run out. */
static void mark(const struct side *side, bool marks_common, size_t offset,
                 struct search_snippet *snippet)
{
    bool is_open = false;

    for (size_t i = side->begin; i < side->end; i++) {
        const struct search_token *token = &side->tokens[i];

        if (side->states[i] != ABSENT) {
            is_open = is_open && token->kind == 0;
        } else if (token->kind != 0 || marks_common) {
            if (!is_open && snippet->mark_count < SEARCH_SNIPPET_MARKS_MAX) {
                snippet->marks[snippet->mark_count++].begin =
                    token->mark.begin - offset;
            }
            snippet->marks[snippet->mark_count - 1].end =
                token->mark.end - offset;
            is_open = true;
        }
    }
}

static void describe(struct sides *sides, struct assay_bytes text,
                     struct search_comparison *comparison)
{
    const struct side *side = &sides->text;
    const bool marks_common = comparison->differences == SEARCH_DIFFERS_WORD &&
                              !both_have_own(sides, OTHERS);

    comparison->is_literal =
        count_gaps(&sides->claim, ANY_KIND) + count_gaps(side, ANY_KIND) == 0;
    comparison->is_doubtful =
        comparison->differences != 0 || replaces_word(sides) ||
        swaps_words(sides) ||
        count_negations(&sides->claim) < count_negations(side) ||
        negates(&sides->claim, side) || negates(side, &sides->claim);
    mark(&sides->claim, marks_common, 0, &comparison->claim);
    if (side->end > side->begin) {
        if (comparison->differences == 0 ||
            count_in(side, ANY_KIND, true) == 0) {
            take_context(&sides->text);
        }
        const size_t begin = side->tokens[side->begin].mark.begin;

        comparison->asked = (struct search_snippet){
            .field = SEARCH_FIELD_CLAIM,
            .text = assay_ascii_slice(text, begin,
                                      side->tokens[side->end - 1].mark.end),
            .is_cut_before = side->begin > 0,
            .is_cut_after = side->end < side->count};
        mark(side, marks_common, begin, &comparison->asked);
    }
}

static void take_tokens(struct side *side, struct assay_buffer buffer)
{
    side->tokens = system_array_items(&buffer);
    side->count = buffer.len / sizeof(*side->tokens);
}

static struct assay_buffer tokens_in(struct search_stemmers *stemmers,
                                     struct search_compared_text *asked,
                                     struct assay_bytes lang)
{
    if (asked->tokens.len == 0 || !assay_bytes_equal(asked->lang, lang)) {
        asked->lang = lang;
        asked->tokens.len = 0;
        search_sentence_read(stemmers, lang, asked->text, TEXT_WORDS_MAX,
                             &asked->tokens);
    }
    return asked->tokens;
}

enum assay_err search_difference_find(struct search_stemmers *stemmers,
                                      struct search_compared_text *asked,
                                      const struct assay_claim *claim,
                                      struct search_comparison *comparison_out)
{
    const size_t size = sizeof(struct search_token);
    struct assay_buffer of_claim = {0};
    const struct assay_buffer of_text = tokens_in(stemmers, asked, claim->lang);

    search_sentence_read(stemmers, claim->lang, claim->text, CLAIM_WORDS_MAX,
                         &of_claim);
    struct sides *sides =
        calloc(1, sizeof(*sides) + (of_claim.len / size + 1) *
                                       (of_text.len / size + 1) *
                                       sizeof(sides->fits[0]));
    const bool has_memory =
        sides != NULL && !of_claim.has_failed && !of_text.has_failed;

    if (has_memory) {
        take_tokens(&sides->claim, of_claim);
        take_tokens(&sides->text, of_text);
        align(sides);
        widen(sides);
        pair_moved(sides, sides->text.begin, sides->text.end);
        *comparison_out = (struct search_comparison){
            .differences = differences_of(sides, claim->lang),
            .claim = {.field = SEARCH_FIELD_CLAIM, .text = claim->text}};
        describe(sides, asked->text, comparison_out);
    }
    free(sides);
    assay_buffer_clear(&of_claim);
    return has_memory ? ASSAY_OK : ASSAY_E_NOMEM;
}

enum assay_err
search_difference_show(const struct search_comparison *comparison,
                       struct search_hit *hit)
{
    hit->snippet = comparison->claim;
    hit->differences = comparison->differences;
    hit->passage.len = 0;
    assay_buffer_add(&hit->passage, comparison->asked.text);
    if (comparison->asked.mark_count > 0 && !hit->passage.has_failed) {
        hit->asked = comparison->asked;
        hit->asked.text = assay_buffer_bytes(&hit->passage);
    }
    return assay_buffer_err(&hit->passage);
}

const char *search_difference_name(enum search_difference difference)
{
    static const char *const names[] = {[SEARCH_DIFFERS_NUMBER] = "number",
                                        [SEARCH_DIFFERS_NAME] = "name",
                                        [SEARCH_DIFFERS_NEGATION] = "negation",
                                        [SEARCH_DIFFERS_WORD] = "word",
                                        [SEARCH_DIFFERS_ORDER] = "order"};

    return names[difference];
}
