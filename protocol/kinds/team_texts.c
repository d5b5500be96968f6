/* SPDX-License-Identifier: Apache-2.0 */
#include "team_texts.h"

#include "../check.h"
#include "fields.h"

/* The key of the first text. The others follow it. */
#define FIRST_KEY 9U

static struct assay_bytes read_text(struct assay_cbor_reader *reader)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const struct assay_bytes text =
        assay_cbor_read_text(&value, ASSAY_TEXT_MAX);

    return assay_field_is_right(&value) ? text : ASSAY_BYTES_NONE;
}

const char *assay_team_text_name(enum assay_team_text which)
{
    static const char *const names[ASSAY_TEAM_TEXT_COUNT] = {"about", "method",
                                                             "corrections"};

    ASSAY_CHECK((size_t)which < ASSAY_TEAM_TEXT_COUNT);
    return names[which];
}

struct assay_team_texts assay_team_texts_read(struct assay_bytes body)
{
    struct assay_team_texts texts = {0};
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        if (key >= FIRST_KEY && key < FIRST_KEY + ASSAY_TEAM_TEXT_COUNT) {
            texts.items[key - FIRST_KEY] = read_text(&reader);
        } else {
            (void)assay_cbor_skip(&reader);
        }
    }
    return texts;
}

void assay_team_text_write(enum assay_team_text which, struct assay_bytes text,
                           const uint8_t salt[ASSAY_SALT_SIZE],
                           struct assay_cbor_writer *writer)
{
    ASSAY_CHECK((size_t)which < ASSAY_TEAM_TEXT_COUNT);
    assay_field_write_begin(writer, 1, salt);
    assay_cbor_write_uint(writer, FIRST_KEY + (uint64_t)which);
    const size_t start = writer->len;

    assay_cbor_write_text(writer, text);
    struct assay_cbor_reader written = assay_field_written(writer, start);

    (void)assay_cbor_read_text(&written, ASSAY_TEXT_MAX);
    assay_field_insist(writer, &written);
}
