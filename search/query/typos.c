/* SPDX-License-Identifier: Apache-2.0 */
#include "typos.h"

#include "../index/full_text.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unistr.h>

#define LETTERS_MIN 5
#define LETTERS_MAX 24

/* Letters that are tried at one place: more than an alphabet has. */
#define ALPHABET_MAX 80

static struct assay_bytes first_letter(struct assay_bytes text)
{
    size_t len = 0;

    if (text.len > 0) {
        (void)assay_text_next(text, &len);
    }
    return (struct assay_bytes){text.data, len};
}

static struct assay_bytes behind_letter(struct assay_bytes text)
{
    return assay_ascii_slice(text, first_letter(text).len, text.len);
}

/* Adds the word of up to four parts. */
static void put_word(struct assay_buffer *out,
                     const struct assay_bytes parts[4])
{
    assay_buffer_add(out, assay_bytes_of(" OR \""));
    for (size_t i = 0; i < 4; i++) {
        assay_buffer_add(out, parts[i]);
    }
    assay_buffer_add_byte(out, '"');
}

/* Tries each letter that follows head in a word of the index, before tail and
 * in place of its first letter. False if there is none. */
static bool put_letters(struct search_index *index, struct assay_bytes head,
                        struct assay_bytes tail, struct assay_buffer *out)
{
    uint8_t from[SEARCH_WORD_MAX + sizeof("1234x")];
    uint8_t word[sizeof(from)];
    size_t len = head.len;
    size_t count = 0;

    memcpy(from, head.data, head.len);
    for (; count < ALPHABET_MAX; count++) {
        from[len] = count == 0 ? 'a' : UINT8_MAX;
        const struct assay_bytes term = {
            word,
            search_texts_next_word(index, (struct assay_bytes){from, len + 1},
                                   word, sizeof(word))};

        if (term.len <= head.len ||
            memcmp(term.data, head.data, head.len) != 0) {
            break;
        }
        const struct assay_bytes letter =
            first_letter(assay_ascii_slice(term, head.len, term.len));
        put_word(out, (struct assay_bytes[4]){head, letter, tail});
        put_word(out,
                 (struct assay_bytes[4]){head, letter, behind_letter(tail)});
        memcpy(from + head.len, letter.data, letter.len);
        len = head.len + letter.len;
    }
    return count > 0;
}

bool search_typos_are_likely(const struct search_word *typed)
{
    const size_t count = u8_mbsnlen((const uint8_t *)typed->folded, typed->len);

    return !typed->is_unspaced && count >= LETTERS_MIN &&
           count <= LETTERS_MAX && strpbrk(typed->folded, "0123456789") == NULL;
}

bool search_typos_explain(const struct search_word *typed,
                          const struct search_word *meant)
{
    struct assay_bytes a = assay_bytes_of(typed->folded);
    struct assay_bytes b = assay_bytes_of(meant->folded);

    while (a.len > 0 && assay_bytes_equal(first_letter(a), first_letter(b))) {
        a = behind_letter(a);
        b = behind_letter(b);
    }
    if (a.len == typed->len || !search_typos_are_likely(typed) ||
        assay_ascii_until(b, 0, "0123456789") < b.len) {
        return false;
    }
    const struct assay_bytes a_rest = behind_letter(a);
    const struct assay_bytes b_rest = behind_letter(b);
    return assay_bytes_equal(a_rest, b) || assay_bytes_equal(a, b_rest) ||
           assay_bytes_equal(a_rest, b_rest) ||
           (assay_bytes_equal(first_letter(a), first_letter(b_rest)) &&
            assay_bytes_equal(first_letter(a_rest), first_letter(b)) &&
            assay_bytes_equal(behind_letter(a_rest), behind_letter(b_rest)));
}

void search_typos_express(struct search_index *index,
                          const struct search_word *typed,
                          struct assay_buffer *out)
{
    const struct assay_bytes word = assay_bytes_of(typed->folded);
    struct assay_bytes tail = word;
    bool goes_on = search_typos_are_likely(typed);

    while (goes_on && tail.len > 0) {
        tail = behind_letter(tail);
        const struct assay_bytes head = {word.data, word.len - tail.len};
        const struct assay_bytes rest = behind_letter(tail);

        put_word(out, (struct assay_bytes[4]){head, rest});
        put_word(out, (struct assay_bytes[4]){head, first_letter(rest),
                                              first_letter(tail),
                                              behind_letter(rest)});
        goes_on = put_letters(index, head, tail, out);
    }
}
