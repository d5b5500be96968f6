/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "formats/quote/phrases.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

#include <stdlib.h>

/* Reasons and notes name pictures and sources by ids of one length. */
static void rename_copy(const struct blackout_part *part,
                        struct assay_buffer *text)
{
    const struct assay_bytes all = assay_buffer_bytes(text);
    char old[ASSAY_ID_TEXT_MAX];
    char copy[ASSAY_ID_TEXT_MAX];

    assay_id_format(assay_id_type_of_kind(part->kind), part->id.hash, old);
    assay_id_format(assay_id_type_of_kind(part->kind), part->copy.hash, copy);
    const struct assay_bytes name = assay_bytes_of(copy);

    for (size_t at = 0; at + name.len <= all.len; at++) {
        if (assay_ascii_has(all, at, old)) {
            memcpy(text->data + at, name.data, name.len);
        }
    }
}

bool blackout_is_ok(struct blackout *blackout, enum assay_err err)
{
    if (blackout->err == ASSAY_OK) {
        blackout->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && blackout->err == ASSAY_OK;
}

struct blackout_part *blackout_part_of(const struct blackout *blackout,
                                       const struct assay_id *id)
{
    for (size_t i = 0; id != NULL && i < blackout->part_count; i++) {
        if (assay_id_equal(&blackout->parts[i].id, id)) {
            return &blackout->parts[i];
        }
    }
    return NULL;
}

struct assay_id blackout_new_id(const struct blackout *blackout,
                                const struct assay_id *id)
{
    const struct blackout_part *part = blackout_part_of(blackout, id);

    return part != NULL && part->has_copy ? part->copy : *id;
}

struct assay_bytes blackout_keep(struct blackout *blackout,
                                 struct assay_buffer *text)
{
    struct assay_buffer kept = *text;

    *text = (struct assay_buffer){0};
    SYSTEM_ARRAY_ADD(&blackout->texts, kept);
    if (blackout->texts.has_failed) {
        blackout_is_ok(blackout, ASSAY_E_NOMEM);
        assay_buffer_clear(&kept);
    }
    blackout_is_ok(blackout, assay_buffer_err(&kept));
    return assay_buffer_bytes(&kept);
}

bool blackout_copies(const struct blackout *blackout, const struct assay_id *id)
{
    const struct blackout_part *part = blackout_part_of(blackout, id);

    return part != NULL && part->is_copied &&
           !(part->file_has_words && part->is_unread);
}

bool blackout_is_in(const struct blackout *blackout, struct assay_bytes text)
{
    return fmt_phrases_are_in(&blackout->phrases, text);
}

struct assay_bytes blackout_text(struct blackout *blackout,
                                 struct assay_bytes text)
{
    struct assay_buffer ranges = {0};
    struct assay_buffer out = {0};

    fmt_phrases_find(&blackout->phrases, text, &ranges);
    fmt_phrases_bar(text, &ranges, NULL, &out);
    assay_buffer_clear(&ranges);
    for (size_t i = 0; i < blackout->part_count; i++) {
        if (blackout->parts[i].has_copy) {
            rename_copy(&blackout->parts[i], &out);
        }
    }
    return blackout_keep(blackout, &out);
}

void blackout_clear(struct blackout *blackout)
{
    struct assay_buffer *texts = system_array_items(&blackout->texts);

    for (size_t i = 0; i < blackout->texts.len / sizeof(*texts); i++) {
        assay_buffer_clear(&texts[i]);
    }
    assay_buffer_clear(&blackout->texts);
    assay_buffer_clear(&blackout->phrases);
    assay_buffer_clear(&blackout->files);
    assay_buffer_clear(&blackout->remainders);
    free(blackout->words);
    free(blackout->parts);
}
