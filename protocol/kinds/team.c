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
    PROFILE_HOLD = 7,
    PROFILE_SITE = 8,
    PROFILE_UNSET = 12
};

enum { SITE_NAME = 1, SITE_COLOUR = 2, SITE_LOGO = 3 };

/* A PNG file's signature with the head of IHDR, and the chunk IEND. */
#define PNG_BEGIN "\x89PNG\r\n\x1a\n\0\0\0\rIHDR"
#define PNG_END "\0\0\0\0IEND\xae\x42\x60\x82"
#define PNG_BEGIN_LEN (sizeof(PNG_BEGIN) - 1)
#define PNG_END_LEN (sizeof(PNG_END) - 1)
#define PNG_LEN_MIN 45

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

static void read_unset(struct assay_cbor_reader *reader,
                       struct assay_profile *profile)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const uint64_t bits =
        assay_field_number(&value, UINT32_MAX, "unset has 32 bits");

    profile->unset = assay_field_is_right(&value) ? (uint32_t)bits : 0;
}

static uint32_t big_endian(const uint8_t bytes[4])
{
    return (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 |
           (uint32_t)bytes[2] << 8 | bytes[3];
}

enum assay_err assay_logo_measure(struct assay_bytes logo, uint32_t *width_out,
                                  uint32_t *height_out)
{
    if (logo.len < PNG_BEGIN_LEN ||
        memcmp(logo.data, PNG_BEGIN, PNG_BEGIN_LEN) != 0) {
        return ASSAY_E_MALFORMED;
    }
    if (logo.len < PNG_LEN_MIN ||
        memcmp(logo.data + logo.len - PNG_END_LEN, PNG_END, PNG_END_LEN) != 0) {
        return ASSAY_E_TRUNCATED;
    }
    const uint32_t width = big_endian(logo.data + PNG_BEGIN_LEN);
    const uint32_t height = big_endian(logo.data + PNG_BEGIN_LEN + 4);

    if (width == 0 || height == 0) {
        return ASSAY_E_MALFORMED;
    }
    if (logo.len > ASSAY_LOGO_MAX || width > ASSAY_LOGO_SIDE_MAX ||
        height > ASSAY_LOGO_SIDE_MAX) {
        return ASSAY_E_LIMIT;
    }
    *width_out = width;
    *height_out = height;
    return ASSAY_OK;
}

static struct assay_bytes read_logo(struct assay_cbor_reader *reader)
{
    const struct assay_bytes logo =
        assay_cbor_read_bytes(reader, ASSAY_LOGO_MAX);
    uint32_t width = 0;
    uint32_t height = 0;

    assay_field_require(reader,
                        assay_logo_measure(logo, &width, &height) == ASSAY_OK,
                        "a logo is a small PNG file");
    return logo;
}

static struct assay_site read_site(struct assay_cbor_reader *reader)
{
    struct assay_cbor_map map = assay_cbor_read_map(reader, ASSAY_RECORD_MAX);
    struct assay_site site = {.has_colour = false};
    uint64_t key = 0;

    while (assay_cbor_next_key(reader, &map, &key)) {
        if (key == SITE_NAME) {
            site.name = assay_field_text(reader, ASSAY_NAME_MAX);
        } else if (key == SITE_COLOUR) {
            site.has_colour = true;
            site.colour = (uint32_t)assay_field_number(reader, 0xffffff,
                                                       "a colour has 24 bits");
        } else if (key == SITE_LOGO) {
            site.logo = read_logo(reader);
        } else {
            (void)assay_cbor_skip(reader);
        }
    }
    return site;
}

static void read_added_site(struct assay_cbor_reader *reader,
                            struct assay_profile *profile)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const struct assay_site site = read_site(&value);

    if (assay_field_is_right(&value)) {
        profile->has_site = true;
        profile->site = site;
    }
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
    case PROFILE_SITE:
        read_added_site(reader, profile);
        break;
    case PROFILE_UNSET:
        read_unset(reader, profile);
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

static void write_site(struct assay_cbor_writer *writer,
                       const struct assay_site *site)
{
    assay_cbor_write_uint(writer, PROFILE_SITE);
    const size_t start = writer->len;

    assay_cbor_write_map(writer, assay_field_given(site->name) +
                                     (site->has_colour ? 1U : 0U) +
                                     assay_field_given(site->logo));
    assay_field_write_text(writer, SITE_NAME, site->name);
    if (site->has_colour) {
        assay_cbor_write_uint(writer, SITE_COLOUR);
        assay_cbor_write_uint(writer, site->colour);
    }
    if (site->logo.data != NULL) {
        assay_cbor_write_uint(writer, SITE_LOGO);
        assay_cbor_write_bytes(writer, site->logo);
    }
    struct assay_cbor_reader written = assay_field_written(writer, start);

    (void)read_site(&written);
    assay_field_insist(writer, &written);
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
            (profile->has_signoffs ? 1U : 0U) + (profile->has_hold ? 1U : 0U) +
            (profile->has_site ? 1U : 0U) + (profile->unset != 0 ? 1U : 0U),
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
    if (profile->has_site) {
        write_site(writer, &profile->site);
    }
    if (profile->unset != 0) {
        assay_cbor_write_uint(writer, PROFILE_UNSET);
        assay_cbor_write_uint(writer, profile->unset);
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
