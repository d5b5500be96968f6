/* SPDX-License-Identifier: Apache-2.0 */
#include "bars.h"

#include "../chain/stale_copy.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

#include <string.h>

#define BLOCK_SIZE (sizeof(STORE_BAR) - 1)

/* So many bytes on each side of a bar tell where it is. */
#define CONTEXT_MAX 16

/* A longer passage may have a change of the draft in it. */
#define WORDS_MAX 120

/* A text, and how far it has been read. */
struct cursor {
    struct assay_bytes text;
    size_t pos;
};

/* Words of the draft, and the bar that the copy has for them. */
struct barred {
    struct assay_bytes words;
    struct assay_bytes bar;
};

static bool has_at(struct assay_bytes text, size_t pos, struct assay_bytes part)
{
    return pos <= text.len && part.len <= text.len - pos &&
           (part.len == 0 || memcmp(text.data + pos, part.data, part.len) == 0);
}

/* The first position from pos on; the text's length if there is none. */
static size_t find(struct assay_bytes text, size_t pos, struct assay_bytes part)
{
    while (pos < text.len && !has_at(text, pos, part)) {
        pos++;
    }
    return pos;
}

/* Takes the text before the next bar, and that bar, which has several blocks.
 */
static struct assay_bytes next_piece(struct cursor *copy,
                                     struct assay_bytes *bar_out)
{
    const struct assay_bytes block = assay_bytes_of(STORE_BAR);
    const size_t begin = copy->pos;
    const size_t end = find(copy->text, begin, block);

    for (copy->pos = end; has_at(copy->text, copy->pos, block);) {
        copy->pos += BLOCK_SIZE;
    }
    *bar_out = assay_ascii_slice(copy->text, end, copy->pos);
    return assay_ascii_slice(copy->text, begin, end);
}

/* Moves to where the words begin that follow a piece. */
static bool pass(struct cursor *draft, struct assay_bytes piece)
{
    if (has_at(draft->text, draft->pos, piece)) {
        draft->pos += piece.len;
        return true;
    }
    if (piece.len < CONTEXT_MAX) {
        return false;
    }
    const struct assay_bytes end =
        assay_ascii_slice(piece, piece.len - CONTEXT_MAX, piece.len);
    const size_t at = find(draft->text, draft->pos, end);

    draft->pos = at + end.len;
    return at < draft->text.len &&
           find(draft->text, at + 1, end) == draft->text.len;
}

/* Where the words end that come before a piece; 0 if that can't be told. A
 * short piece at the end of the copy has to end the draft, too. */
static size_t end_of_words(const struct cursor *draft, struct assay_bytes piece,
                           bool is_last)
{
    const struct assay_bytes text = draft->text;

    if (is_last && piece.len < CONTEXT_MAX) {
        return piece.len <= text.len &&
                       has_at(text, text.len - piece.len, piece)
                   ? text.len - piece.len
                   : 0;
    }
    const size_t len = piece.len < CONTEXT_MAX ? piece.len : CONTEXT_MAX;
    const size_t at =
        find(text, draft->pos + 1, assay_ascii_slice(piece, 0, len));

    return at < text.len ? at : 0;
}

static bool may_be_name(struct assay_bytes words)
{
    return words.len <= WORDS_MAX &&
           assay_ascii_until(words, 0, "\n!?") == words.len &&
           find(words, 0, assay_bytes_of(". ")) == words.len;
}

/* Adds what the draft has in the place of the copy's bars. */
static bool find_words(const struct store_barred_text *text,
                       struct assay_buffer *found)
{
    struct cursor copy = {text->copy, 0};
    struct cursor draft = {*text->draft, 0};
    struct barred barred;
    struct assay_bytes before = next_piece(&copy, &barred.bar);

    while (draft.text.len > 0 && barred.bar.len > 0) {
        struct assay_bytes next_bar;
        const struct assay_bytes after = next_piece(&copy, &next_bar);
        const size_t end = pass(&draft, before)
                               ? end_of_words(&draft, after, next_bar.len == 0)
                               : 0;

        if (end <= draft.pos) {
            return false;
        }
        barred.words = assay_ascii_slice(draft.text, draft.pos, end);
        if (!may_be_name(barred.words)) {
            return false;
        }
        SYSTEM_ARRAY_ADD(found, barred);
        draft.pos = end;
        before = after;
        barred.bar = next_bar;
    }
    return true;
}

/* The longest of the words that begin at a position; or NULL. */
static const struct barred *words_at(struct assay_bytes text, size_t pos,
                                     const struct assay_buffer *found)
{
    const struct barred *all = system_array_items(found);
    const struct barred *longest = NULL;

    for (size_t i = 0; i < found->len / sizeof(*all); i++) {
        if (has_at(text, pos, all[i].words) &&
            (longest == NULL || all[i].words.len > longest->words.len)) {
            longest = &all[i];
        }
    }
    return longest;
}

static void put_bars(struct store_act *act, struct assay_bytes *text,
                     const struct assay_buffer *found,
                     struct system_arena *arena)
{
    struct assay_buffer out = {0};

    for (size_t pos = 0; pos < text->len;) {
        const struct barred *barred = words_at(*text, pos, found);

        assay_buffer_add(&out, barred != NULL
                                   ? barred->bar
                                   : assay_ascii_slice(*text, pos, pos + 1));
        pos += barred != NULL ? barred->words.len : 1;
    }
    if (store_act_ok(act, assay_buffer_err(&out)) && out.len > 0) {
        const uint8_t *copy = system_arena_copy(arena, out.data, out.len);

        if (store_act_ok(act, copy != NULL ? ASSAY_OK : ASSAY_E_NOMEM)) {
            *text = (struct assay_bytes){copy, out.len};
        }
    }
    assay_buffer_clear(&out);
}

void store_act_carry_bars(struct store_act *act,
                          const struct store_barred_text *texts, size_t count,
                          struct system_arena *arena)
{
    struct assay_buffer found = {0};

    for (size_t i = 0; i < count; i++) {
        (void)store_act_need(act, find_words(&texts[i], &found),
                             STORE_REFUSAL_BLACKED_OUT, NULL);
    }
    (void)store_act_ok(act, assay_buffer_err(&found));
    for (size_t i = 0; act->err == ASSAY_OK && i < count; i++) {
        put_bars(act, texts[i].draft, &found, arena);
    }
    assay_buffer_clear(&found);
}
