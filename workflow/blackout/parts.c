/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "formats/quote/phrases.h"
#include "protocol/id_prefix.h"
#include "protocol/id_table.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

#include <stdlib.h>

struct part_index {
    struct assay_id_entry entry;
    size_t index;
};

static struct part_index *index_of(const struct blackout *blackout,
                                   const struct assay_id *id)
{
    return (struct part_index *)assay_id_table_find(blackout->part_indexes, id);
}

/* The numbers of the kinds are in that order already. */
static int compare_parts(const void *left, const void *right)
{
    const struct blackout_part *a = left;
    const struct blackout_part *b = right;

    if (a->kind != b->kind) {
        return system_array_order(a->kind, b->kind);
    }
    if (a->is_draft != b->is_draft) {
        return system_array_order(a->is_draft, b->is_draft);
    }
    /* A node may have got a verdict before the one that it replaces. */
    if (a->kind == ASSAY_KIND_VERDICT && !a->is_draft &&
        a->time_s != b->time_s) {
        return system_array_order(a->time_s, b->time_s);
    }
    return system_array_order(a->lsn, b->lsn);
}

/* Reasons and notes name pictures and sources by ids of one length. */
static void rename_copy(const struct blackout *blackout,
                        enum assay_id_type type, struct assay_buffer *text,
                        size_t at)
{
    struct assay_id id = {{0}};
    struct assay_id_prefix old;
    char name[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, id.hash, name);
    const size_t len = strlen(name);

    if (at + len > text->len ||
        assay_id_parse((struct assay_bytes){text->data + at, len}, &old,
                       NULL) != ASSAY_OK) {
        return;
    }
    memcpy(id.hash, old.bytes, sizeof(id.hash));
    const struct blackout_part *part = blackout_part_of(blackout, &id);

    if (part != NULL && part->has_copy) {
        assay_id_format(type, part->copy.hash, name);
        memcpy(text->data + at, name, len);
    }
}

static void rename_copies(const struct blackout *blackout,
                          struct assay_buffer *text)
{
    const struct assay_bytes all = assay_buffer_bytes(text);

    for (enum assay_id_type type = ASSAY_ID_RECORD; type <= ASSAY_ID_CAPTURE;
         type++) {
        const char *word = assay_id_type_name(type);

        for (size_t at = assay_ascii_find(all, 0, word); at < all.len;
             at = assay_ascii_find(all, at + 1, word)) {
            rename_copy(blackout, type, text, at);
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

void blackout_add_part(struct blackout *blackout,
                       const struct blackout_part *part)
{
    struct part_index *index = malloc(sizeof(*index));
    enum assay_err err = ASSAY_E_NOMEM;

    if (index != NULL) {
        *index = (struct part_index){.entry.id = part->id,
                                     .index = blackout->part_count};
        err = SYSTEM_ARRAY_PUSH(blackout->parts, blackout->part_count, part);
    }
    if (err == ASSAY_OK) {
        err = assay_id_table_add(&blackout->part_indexes, &index->entry);
    }
    if (err != ASSAY_OK) {
        blackout_is_ok(blackout, err);
        free(index);
    }
}

void blackout_forget_parts(struct blackout *blackout)
{
    for (size_t i = 0; i < blackout->part_count; i++) {
        blackout_file_free(blackout->parts[i].file);
    }
    while (blackout->part_indexes != NULL) {
        free(assay_id_table_pop(&blackout->part_indexes));
    }
    assay_buffer_clear(&blackout->remainders);
    free(blackout->checks);
    free(blackout->parts);
    blackout->checks = nullptr;
    blackout->parts = nullptr;
    blackout->check_count = 0;
    blackout->part_count = 0;
}

void blackout_sort_parts(struct blackout *blackout, size_t first)
{
    if (blackout->err != ASSAY_OK || first == blackout->part_count) {
        return;
    }
    qsort(blackout->parts + first, blackout->part_count - first,
          sizeof(*blackout->parts), compare_parts);
    for (size_t i = first; i < blackout->part_count; i++) {
        index_of(blackout, &blackout->parts[i].id)->index = i;
    }
}

struct blackout_part *blackout_part_of(const struct blackout *blackout,
                                       const struct assay_id *id)
{
    const struct part_index *found = id != NULL ? index_of(blackout, id) : NULL;

    return found != NULL ? &blackout->parts[found->index] : NULL;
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
           (!(part->file_has_words && part->is_unread) ||
            blackout->cover.media_type.len > 0);
}

bool blackout_takes_file(const struct blackout *blackout,
                         const struct assay_id *id)
{
    const struct blackout_part *part = blackout_part_of(blackout, id);

    return part != NULL && part->is_erased && !part->is_draft &&
           part->file_has_words && (part->is_unread || part->has_picture);
}

bool blackout_is_checked_file(const struct blackout *blackout,
                              const struct assay_id *id)
{
    const struct blackout_part *part = blackout_part_of(blackout, id);

    return part != NULL && part->is_checked;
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
    rename_copies(blackout, &out);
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
    assay_buffer_clear(&blackout->short_links);
    assay_buffer_clear(&blackout->files);
    assay_buffer_clear(&blackout->twins);
    assay_buffer_clear(&blackout->forms);
    assay_buffer_clear(&blackout->erased_files);
    blackout_forget_parts(blackout);
    free(blackout->words);
}
