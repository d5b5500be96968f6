/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A script may black out the same words in each check of a thread. The first
 * run covers them all, and the later ones must not fail for that. Each only
 * leaves its note, so a further run finds nothing, as in any other check.
 */
#include "parts.h"

#include "formats/quote/phrases.h"
#include "notes.h"
#include "system/array.h"

/* What the notes on the named check say. */
struct memory {
    struct assay_buffer own; /* Phrases that were blacked out by naming it. */
    struct assay_buffer shared; /* And by naming another check. */
    bool was_covered;
};

static int compare_phrases(const void *a, const void *b)
{
    /* Older notes lack the rest. */
    return memcmp(a, b, offsetof(struct fmt_phrase, alike));
}

static bool has_phrase(const struct assay_buffer *phrases,
                       const struct fmt_phrase *phrase)
{
    return system_array_has(phrases, phrase, sizeof(*phrase), compare_phrases);
}

static void read_notes(struct blackout *blackout, struct store_view *view,
                       struct memory *memory)
{
    struct blackout_body body;
    struct store_row row;

    for (size_t i = 0; i < blackout->part_count; i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if (part->kind == ASSAY_KIND_NOTE && part->check_index == 0 &&
            part->is_ours &&
            blackout_is_ok(blackout,
                           store_view_by_lsn(view, part->lsn, &row)) &&
            blackout_body_read(&row.record, &body)) {
            const bool is_shared = blackout_note_is_shared(body.note.text);

            memory->was_covered |= is_shared;
            blackout_note_read_phrases(
                body.note.text, is_shared ? &memory->shared : &memory->own);
        }
    }
    blackout_is_ok(blackout, assay_buffer_err(&memory->own));
    blackout_is_ok(blackout, assay_buffer_err(&memory->shared));
}

bool blackout_is_done_by_other(struct blackout *blackout,
                               struct store_view *view)
{
    const struct fmt_phrase *all = system_array_items(&blackout->phrases);
    struct memory memory = {.was_covered = false};

    read_notes(blackout, view, &memory);
    (void)system_array_unique(&memory.own, sizeof(*all), compare_phrases);
    (void)system_array_unique(&memory.shared, sizeof(*all), compare_phrases);
    bool is_done = memory.was_covered && blackout->files.len > 0;

    for (size_t i = 0; blackout->err == ASSAY_OK && i < blackout->words_count;
         i++) {
        if (has_phrase(&memory.shared, &all[i]) &&
            !has_phrase(&memory.own, &all[i])) {
            blackout->words[i].is_found = true;
            is_done = true;
        }
    }
    assay_buffer_clear(&memory.own);
    assay_buffer_clear(&memory.shared);
    return is_done;
}
