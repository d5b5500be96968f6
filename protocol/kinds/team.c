/* SPDX-License-Identifier: Apache-2.0 */
#include "team.h"

#include "../check.h"
#include "../kind_row.h"
#include "fields.h"

enum {
    PROFILE_NAME = 1,
    PROFILE_URL = 2,
    PROFILE_LANGS = 3,
    PROFILE_CONTACT = 4,
    PROFILE_WORDS = 5,
    PROFILE_SIGNOFFS = 6,
    PROFILE_HOLD = 7
};

enum { NOTE_TEXT = 1 };

static void read_langs(struct assay_cbor_reader *reader,
                       struct assay_text_list *langs)
{
    langs->count = assay_cbor_read_array(reader, ASSAY_LIST_MAX);
    for (size_t index = 0; index < langs->count; index++) {
        langs->items[index] = assay_field_lang(reader);
    }
}

static void read_words(struct assay_cbor_reader *reader,
                       struct assay_profile *profile)
{
    struct assay_cbor_map map = assay_cbor_read_map(reader, ASSAY_RECORD_MAX);
    uint64_t rating = 0;
    size_t at = reader->pos;

    while (assay_cbor_next_key(reader, &map, &rating)) {
        if (!assay_rating_is_known(rating)) {
            assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                               "there is no such rating");
            return;
        }
        profile->words[rating] = assay_field_text(reader, ASSAY_NAME_MAX);
        at = reader->pos;
    }
}

static void read_hold(struct assay_cbor_reader *reader,
                      struct assay_profile *profile)
{
    struct assay_cbor_reader value = assay_field_added(reader);

    profile->holds = assay_cbor_read_bool(&value);
    profile->has_hold = assay_field_is_right(&value);
}

static void read_field(struct assay_cbor_reader *reader, uint64_t key,
                       struct assay_profile *profile)
{
    switch (key) {
    case PROFILE_NAME:
        profile->name = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case PROFILE_URL:
        profile->url = assay_field_url(reader);
        break;
    case PROFILE_LANGS:
        read_langs(reader, &profile->langs);
        break;
    case PROFILE_CONTACT:
        profile->contact = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case PROFILE_WORDS:
        read_words(reader, profile);
        break;
    case PROFILE_SIGNOFFS:
        profile->has_signoffs = true;
        profile->signoffs = (uint32_t)assay_field_number(
            reader, ASSAY_SIGNOFFS_MAX, "a team asks for 16 sign-offs at most");
        break;
    case PROFILE_HOLD:
        read_hold(reader, profile);
        break;
    default:
        (void)assay_cbor_skip(reader);
        break;
    }
}

enum assay_err assay_profile_read(struct assay_bytes body,
                                  struct assay_profile *out,
                                  struct assay_fault *fault_out)
{
    struct assay_profile profile;
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    memset(&profile, 0, sizeof(profile));
    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        read_field(&reader, key, &profile);
    }

    enum assay_err err = assay_cbor_reader_finish(&reader, fault_out);
    if (err == ASSAY_OK) {
        *out = profile;
    }
    return err;
}

static size_t count_words(const struct assay_profile *profile)
{
    size_t count = 0;

    for (size_t rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        count += assay_field_given(profile->words[rating]);
    }
    return count;
}

static void write_words(struct assay_cbor_writer *writer,
                        const struct assay_profile *profile)
{
    size_t count = count_words(profile);

    if (count == 0) {
        return;
    }
    assay_cbor_write_uint(writer, PROFILE_WORDS);
    assay_cbor_write_map(writer, count);
    for (size_t rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        assay_field_write_text(writer, rating, profile->words[rating]);
    }
}

void assay_profile_write(const struct assay_profile *profile,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer)
{
    assay_field_write_begin(
        writer,
        assay_field_given(profile->name) + assay_field_given(profile->url) +
            (profile->langs.count > 0 ? 1U : 0U) +
            assay_field_given(profile->contact) +
            (count_words(profile) > 0 ? 1U : 0U) +
            (profile->has_signoffs ? 1U : 0U) + (profile->has_hold ? 1U : 0U),
        salt);
    assay_field_write_text(writer, PROFILE_NAME, profile->name);
    assay_field_write_text(writer, PROFILE_URL, profile->url);
    assay_field_write_list(writer, PROFILE_LANGS, &profile->langs);
    assay_field_write_text(writer, PROFILE_CONTACT, profile->contact);
    write_words(writer, profile);
    if (profile->has_signoffs) {
        assay_cbor_write_uint(writer, PROFILE_SIGNOFFS);
        assay_cbor_write_uint(writer, profile->signoffs);
    }
    if (profile->has_hold) {
        assay_cbor_write_uint(writer, PROFILE_HOLD);
        assay_cbor_write_bool(writer, profile->holds);
    }
}

enum assay_err assay_note_read(uint64_t kind, struct assay_bytes body,
                               struct assay_note *out,
                               struct assay_fault *fault_out)
{
    const struct assay_kind_row *row = assay_kind_row(kind);
    struct assay_note note = {ASSAY_BYTES_NONE};
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;
    size_t len_max =
        kind == ASSAY_KIND_MEMBER ? ASSAY_NAME_MAX : ASSAY_TEXT_MAX;

    ASSAY_CHECK(row != NULL && row->body == ASSAY_BODY_NOTE);
    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        if (key == NOTE_TEXT) {
            note.text = assay_field_text(&reader, len_max);
        } else {
            (void)assay_cbor_skip(&reader);
        }
    }
    assay_field_require(&reader,
                        row->text_rule == NULL || note.text.data != NULL,
                        row->text_rule);

    enum assay_err err = assay_cbor_reader_finish(&reader, fault_out);
    if (err == ASSAY_OK) {
        *out = note;
    }
    return err;
}

void assay_note_write(const struct assay_note *note,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer)
{
    assay_field_write_begin(writer, assay_field_given(note->text), salt);
    assay_field_write_text(writer, NOTE_TEXT, note->text);
}
