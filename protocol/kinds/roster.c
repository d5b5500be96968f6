/* SPDX-License-Identifier: Apache-2.0 */
#include "roster.h"

#include "../text.h"
#include "fields.h"
#include "team.h"

enum { KEY_TEXT = 1, KEY_ADDED = 2 };

/* A reader of the value under the added key. It has failed if there is none. */
static struct assay_cbor_reader find_added(struct assay_bytes body)
{
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        if (key == KEY_ADDED) {
            return assay_field_added(&reader);
        }
        (void)assay_cbor_skip(&reader);
    }
    assay_field_require(&reader, false, "the key is missing");
    return reader;
}

static struct assay_bytes read_address(struct assay_cbor_reader *reader)
{
    const struct assay_bytes address =
        assay_field_text(reader, ASSAY_ADDRESS_MAX);

    assay_field_require(reader, assay_address_is_right(address),
                        "an address is the URL of a folder");
    return address;
}

static void read_entry(struct assay_cbor_reader *reader,
                       struct assay_roster_entry *entry)
{
    const size_t count = assay_cbor_read_array(reader, 3);

    assay_field_require(reader, count >= 2, "an entry has a team and a node");
    assay_cbor_read_fixed(reader, entry->team.hash, ASSAY_ID_SIZE);
    assay_cbor_read_fixed(reader, entry->node.bytes, ASSAY_KEY_SIZE);
    entry->address = count == 3 ? read_address(reader) : ASSAY_BYTES_NONE;
}

bool assay_roster_read(const struct assay_record *record,
                       struct assay_roster *roster_out)
{
    struct assay_note note;

    if (record->body.data == NULL ||
        assay_note_read(ASSAY_KIND_ROSTER, record->body, &note, NULL) !=
            ASSAY_OK) {
        return false;
    }
    struct assay_cbor_reader list = find_added(record->body);
    const size_t count = assay_cbor_read_array(&list, ASSAY_ROSTER_MAX);

    for (size_t i = 0; i < count; i++) {
        read_entry(&list, &roster_out->entries[i]);
    }
    roster_out->name = note.text;
    roster_out->count = assay_field_is_right(&list) ? count : 0;
    return true;
}

const struct assay_roster_entry *
assay_roster_entry_of(const struct assay_roster *roster,
                      const struct assay_id *team)
{
    for (size_t i = 0; i < roster->count; i++) {
        if (assay_id_equal(&roster->entries[i].team, team)) {
            return &roster->entries[i];
        }
    }
    return NULL;
}

/* RECORDS 12.2: "An address MUST be a URL of at most 256 bytes that ends with a
 * slash and has no `@`, `?` or `#`." */
bool assay_address_is_right(struct assay_bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == '@' || text.data[i] == '?' || text.data[i] == '#') {
            return false;
        }
    }
    return text.len > 0 && text.len <= ASSAY_ADDRESS_MAX &&
           assay_text_is_url(text) && text.data[text.len - 1] == '/';
}

struct assay_bytes assay_desk_address(const struct assay_record *record)
{
    if (record->body.data == NULL) {
        return ASSAY_BYTES_NONE;
    }
    struct assay_cbor_reader value = find_added(record->body);
    const struct assay_bytes address = read_address(&value);

    return assay_field_is_right(&value) ? address : ASSAY_BYTES_NONE;
}

void assay_desk_write(const struct assay_key *node, struct assay_bytes address,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer)
{
    char text[ASSAY_ID_TEXT_MAX];

    if (!assay_address_is_right(address)) {
        address = ASSAY_BYTES_NONE;
    }
    assay_id_format(ASSAY_ID_NODE, node->bytes, text);
    assay_field_write_begin(writer, 1 + assay_field_given(address), salt);
    assay_field_write_text(writer, KEY_TEXT, assay_bytes_of(text));
    assay_field_write_text(writer, KEY_ADDED, address);
}
