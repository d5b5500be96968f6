/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The note of a black-out has hashes of the words, so a member could use it to
 * test a guess at them.
 */
#include "notes.h"

#include "formats/text/json_dump.h"
#include "formats/text/json_writer.h"
#include "protocol/reading/ascii.h"
#include "store/lists.h"
#include "store/log.h"
#include "store/refs.h"
#include "system/array.h"

#include <sodium.h>

#define PHRASES_TYPE "blacked-out"

static json_t *load(struct assay_bytes note)
{
    return json_loadb((const char *)note.data, note.len, 0, NULL);
}

static bool has_type(const json_t *note, const char *type)
{
    return assay_ascii_is(fmt_doc_text(note, "type"), type);
}

/* Takes the note. */
static void dump(const struct fmt_doc *doc, json_t *note,
                 struct assay_buffer *out)
{
    fmt_json_add(note, JSON_COMPACT, out);
    out->has_failed |= doc->has_failed;
    json_decref(note);
}

static void add_children(struct fmt_doc *doc, json_t *value, json_t *queue)
{
    for (void *at = json_object_iter(value); at != NULL;
         at = json_object_iter_next(value, at)) {
        fmt_doc_add(doc, queue, json_incref(json_object_iter_value(at)));
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        fmt_doc_add(doc, queue, json_incref(json_array_get(value, i)));
    }
}

static uint32_t read_count(const json_t *entry, const char *name)
{
    return (uint32_t)json_integer_value(json_object_get(entry, name));
}

static bool read_hash(const json_t *entry, const char *name,
                      uint8_t hash_out[ASSAY_HASH_SIZE])
{
    const struct assay_bytes hex = fmt_doc_text(entry, name);

    return hex.len == (size_t)2 * ASSAY_HASH_SIZE &&
           sodium_hex2bin(hash_out, ASSAY_HASH_SIZE, (const char *)hex.data,
                          hex.len, NULL, NULL, NULL) == 0;
}

bool blackout_kind_is_note(uint64_t kind)
{
    return kind == ASSAY_KIND_NOTE || kind == ASSAY_KIND_DRAFT;
}

bool blackout_note_each(struct assay_bytes note, blackout_text_fn visit,
                        void *context, struct assay_buffer *out)
{
    struct fmt_doc doc = {false};
    json_t *whole = load(note);

    if (json_object_get(whole, "value") == NULL) {
        json_decref(whole);
        return false;
    }
    json_t *queue = fmt_doc_list(&doc);

    fmt_doc_add(&doc, queue, json_incref(json_object_get(whole, "value")));
    for (size_t i = 0; i < json_array_size(queue); i++) {
        json_t *value = json_array_get(queue, i);
        struct assay_bytes text = assay_bytes_of(json_string_value(value));

        if (text.len > 0) {
            visit(context, &text, FMT_TEXT_LONG);
            doc.has_failed |=
                json_string_setn(value, (const char *)text.data, text.len) != 0;
        }
        add_children(&doc, value, queue);
    }
    json_decref(queue);
    dump(&doc, whole, out);
    return true;
}

bool blackout_note_repeat(struct assay_bytes note, struct assay_bytes author,
                          struct assay_buffer *out)
{
    struct fmt_doc doc = {false};
    struct assay_buffer text = {0};
    json_t *whole = load(note);
    json_t *value = json_object_get(whole, "value");

    if (value == NULL || has_type(whole, "on-it")) {
        json_decref(whole);
        return false;
    }
    if (has_type(whole, "remark") && json_is_object(value) && author.len > 0) {
        assay_buffer_add(&text, author);
        assay_buffer_add(&text, assay_bytes_of(": "));
        assay_buffer_add(&text, fmt_doc_text(value, "text"));
        fmt_doc_put_text(&doc, value, "text", assay_buffer_bytes(&text));
        assay_buffer_clear_for(&text, out);
    }
    dump(&doc, whole, out);
    return true;
}

struct fmt_phrase blackout_phrase_of_file(const struct assay_capture *file)
{
    struct fmt_phrase phrase = {};

    memcpy(phrase.hash, file->sha256, sizeof(phrase.hash));
    return phrase;
}

bool blackout_phrases_have(const struct assay_buffer *phrases,
                           struct fmt_phrase wanted)
{
    const struct fmt_phrase *all = system_array_items(phrases);

    for (size_t i = 0; i < phrases->len / sizeof(*all); i++) {
        if (memcmp(&all[i], &wanted, sizeof(wanted)) == 0) {
            return true;
        }
    }
    return false;
}

bool blackout_phrases_have_file(const struct assay_buffer *phrases,
                                const struct assay_capture *file)
{
    return blackout_phrases_have(phrases, blackout_phrase_of_file(file));
}

void blackout_note_write_phrases(const struct assay_buffer *phrases,
                                 bool is_shared, struct assay_buffer *out)
{
    const struct fmt_phrase *all = system_array_items(phrases);
    struct fmt_doc doc = {false};
    json_t *note = fmt_doc_object(&doc);
    json_t *list = fmt_doc_list(&doc);

    for (size_t i = 0; i < phrases->len / sizeof(*all); i++) {
        json_t *entry = fmt_doc_object(&doc);

        fmt_doc_put_number(&doc, entry, "length", all[i].len);
        fmt_doc_put_hash(&doc, entry, "sha256", all[i].hash);
        fmt_doc_put_number(&doc, entry, "letters", all[i].alike.letter_count);
        fmt_doc_put_number(&doc, entry, "words", all[i].alike.word_count);
        fmt_doc_put_hash(&doc, entry, "letters_sha256", all[i].alike.hash);
        fmt_doc_add(&doc, list, entry);
    }
    fmt_doc_put_word(&doc, note, "type", PHRASES_TYPE);
    fmt_doc_put(&doc, note, "value", list);
    fmt_doc_put_bool(&doc, note, "is_shared", is_shared);
    dump(&doc, note, out);
}

bool blackout_note_is_shared(struct assay_bytes note)
{
    json_t *whole = load(note);
    const bool is_shared = has_type(whole, PHRASES_TYPE) &&
                           json_is_true(json_object_get(whole, "is_shared"));

    json_decref(whole);
    return is_shared;
}

void blackout_note_read_phrases(struct assay_bytes note,
                                struct assay_buffer *phrases)
{
    json_t *whole = load(note);
    const json_t *list =
        has_type(whole, PHRASES_TYPE) ? json_object_get(whole, "value") : NULL;

    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *entry = json_array_get(list, i);
        struct fmt_phrase phrase = {
            .len = read_count(entry, "length"),
            .alike.letter_count = read_count(entry, "letters"),
            .alike.word_count = read_count(entry, "words")};

        if (json_is_string(entry)) {
            (void)fmt_phrases_add(phrases,
                                  assay_bytes_of(json_string_value(entry)));
        } else if (read_hash(entry, "sha256", phrase.hash)) {
            (void)read_hash(entry, "letters_sha256", phrase.alike.hash);
            SYSTEM_ARRAY_ADD(phrases, phrase);
        }
    }
    json_decref(whole);
}

bool blackout_is_of_team(struct store_view *view,
                         const struct assay_record *record,
                         const struct assay_id *team)
{
    struct store_log log;

    return store_log_find(view, assay_record_log(record), &log) == ASSAY_OK &&
           assay_id_equal(&log.team, team);
}

static void load_note(struct store_view *view, const struct assay_id *team,
                      const struct assay_record *record,
                      struct assay_buffer *phrases)
{
    struct assay_note note;

    if (assay_ascii_contains(record->body, PHRASES_TYPE) &&
        blackout_is_of_team(view, record, team) &&
        assay_note_read(ASSAY_KIND_NOTE, record->body, &note, NULL) ==
            ASSAY_OK) {
        blackout_note_read_phrases(note.text, phrases);
    }
}

void blackout_notes_load(struct store_view *view, const struct assay_id *team,
                         const struct assay_id *on,
                         struct assay_buffer *phrases)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (on != NULL &&
           store_refs_next(view, on, ASSAY_KIND_NOTE, &lsn, &row) == ASSAY_OK) {
        load_note(view, team, &row.record, phrases);
    }
}

void blackout_notes_load_all(struct store_view *view,
                             const struct assay_id *team,
                             struct assay_buffer *phrases)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_NOTE};
    struct store_row row;
    uint64_t lsn = 0;

    while (store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        load_note(view, team, &row.record, phrases);
    }
    fmt_phrases_drop_repeats(phrases);
}
