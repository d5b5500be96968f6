/* SPDX-License-Identifier: Apache-2.0 */
#include "passages.h"

#include "../kinds/claim.h"
#include "../kinds/source.h"
#include "../reading/markup.h"
#include "../reading/merkle.h"
#include "../rules/sighting.h"
#include "proof_form.h"

#include <stdlib.h>

/* Two on each level of the tree. */
#define HASHES_MAX 64

/* What JavaScript takes for a number. */
#define PLACE_MAX ((UINT64_C(1) << 53) - 1)

static void add_hash(struct assay_merkle *tree,
                     struct assay_cbor_reader *reader, uint64_t width)
{
    uint8_t hash[ASSAY_HASH_SIZE] = {0};

    assay_cbor_read_fixed(reader, hash, sizeof(hash));
    assay_merkle_add_subtree(tree, hash, width);
}

static void add_lines(struct assay_merkle *tree, struct assay_bytes lines)
{
    size_t begin = 0;

    for (size_t end = 0; end <= lines.len; end++) {
        if (end == lines.len || lines.data[end] == '\n') {
            assay_merkle_add_line(
                tree, (struct assay_bytes){lines.data + begin, end - begin});
            begin = end + 1;
        }
    }
}

/* The hashes end the item, so the reader fails on too few or too many. */
static bool read_root(struct assay_cbor_reader *reader,
                      struct assay_passage *passage)
{
    struct assay_merkle tree = {.len = 0};
    const uint64_t total = assay_cbor_read_uint(reader);
    const uint64_t first = assay_cbor_read_uint(reader);

    passage->lines = assay_cbor_read_text(reader, ASSAY_PROOF_MAX);
    (void)assay_cbor_read_array(reader, HASHES_MAX);
    if (reader->err != ASSAY_OK || total > UINT32_MAX || first >= total) {
        return false;
    }
    for (uint64_t width = UINT64_C(1) << 31; width > 0; width /= 2) {
        if ((first & width) != 0) {
            add_hash(&tree, reader, width);
        }
    }
    add_lines(&tree, passage->lines);
    if (tree.line_count > total) {
        return false;
    }
    while (tree.line_count < total) {
        const uint64_t lowest_bit = tree.line_count & (~tree.line_count + 1);

        add_hash(&tree, reader, lowest_bit);
    }
    assay_merkle_end(&tree, passage->root);
    return assay_cbor_reader_finish(reader, NULL) == ASSAY_OK;
}

static int compare_places(const void *left, const void *right)
{
    const struct assay_passage *a = left;
    const struct assay_passage *b = right;
    const int order = memcmp(a->record.hash, b->record.hash, ASSAY_ID_SIZE);

    return order != 0 ? order : (a->place > b->place) - (a->place < b->place);
}

/* Passages for one place keep the order of the file. */
static int compare_passages(const void *left, const void *right)
{
    const uint8_t *a = ((const struct assay_passage *)left)->lines.data;
    const uint8_t *b = ((const struct assay_passage *)right)->lines.data;
    const int order = compare_places(left, right);

    return order != 0 ? order : (a > b) - (a < b);
}

/* Zeros if the proof has no such place. */
static struct assay_place find_place(const struct assay_proof *proof,
                                     const struct assay_passage *passage)
{
    const struct assay_record *record =
        assay_proof_find(proof, &passage->record);
    const struct assay_place none = {.has_capture = false};
    struct assay_source source;
    struct assay_claim claim;

    if (passage->place >= ASSAY_LIST_MAX || record == NULL ||
        record->body.data == NULL || assay_body_is_malformed(record)) {
        return none;
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE && passage->place == 0 &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        return source.place;
    }
    if (record->payload.kind == ASSAY_KIND_CLAIM &&
        assay_claim_read(record->body, &claim, NULL) == ASSAY_OK &&
        passage->place < claim.place_count) {
        return claim.places[passage->place];
    }
    return none;
}

static void judge_all(const struct assay_proof *proof,
                      struct assay_passages *passages)
{
    struct assay_passage *list = (void *)passages->buffer.data;
    const size_t count = passages->buffer.len / sizeof(*list);

    qsort(list, count, sizeof(*list), compare_passages);
    passages->list = list;
    for (size_t i = 0; i < count; i++) {
        struct assay_passage passage = list[i];

        if (i > 0 &&
            compare_places(&list[passages->count - 1], &passage) == 0) {
            continue;
        }
        const struct assay_place place = find_place(proof, &passage);

        if (place.has_capture) {
            passage.state = assay_passage_judge(&passage, &place.text_quote);
        }
        passages->changed_count += passage.state == ASSAY_PASSAGE_CHANGED;
        list[passages->count++] = passage;
    }
}

enum assay_err assay_passage_read(struct assay_bytes value,
                                  struct assay_passage *passage_out)
{
    struct assay_passage passage = {.state = ASSAY_PASSAGE_UNCHECKED};
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, value);
    const size_t count = assay_cbor_read_array(&reader, 6);

    assay_cbor_read_fixed(&reader, passage.record.hash, ASSAY_ID_SIZE);
    passage.place = assay_cbor_read_uint(&reader);
    if (count != 6 || passage.place > PLACE_MAX ||
        !read_root(&reader, &passage)) {
        return ASSAY_E_MALFORMED;
    }
    *passage_out = passage;
    return ASSAY_OK;
}

/* RECORDS 10.5: "The quote is found if lines and hashes give the quote's root
 * (the Merkle hash of the whole text, section 11.3), and lines contains its
 * prefix, exact and suffix in a row." */
enum assay_passage_state
assay_passage_judge(const struct assay_passage *passage,
                    const struct assay_text_quote *quote)
{
    if (!assay_reading_knows(quote->rule)) {
        return ASSAY_PASSAGE_UNCHECKED;
    }
    if (memcmp(passage->root, quote->root, ASSAY_HASH_SIZE) != 0 ||
        assay_sighting_in_text(passage->lines, quote).state ==
            ASSAY_QUOTE_ABSENT) {
        return ASSAY_PASSAGE_CHANGED;
    }
    return ASSAY_PASSAGE_FOUND;
}

enum assay_err assay_passages_check(const struct assay_proof *proof,
                                    struct assay_passages *passages,
                                    struct assay_fault *fault_out)
{
    struct assay_passage passage;
    struct assay_bytes value;
    size_t cursor = 0;

    while (assay_proof_next_item(proof, ASSAY_PROOF_PASSAGE, &cursor, &value)) {
        if (assay_passage_read(value, &passage) != ASSAY_OK) {
            *fault_out = (struct assay_fault){
                cursor - value.len,
                "a passage's lines and hashes must make up one text"};
            return ASSAY_E_MALFORMED;
        }
        assay_buffer_add(
            &passages->buffer,
            (struct assay_bytes){(const uint8_t *)&passage, sizeof(passage)});
    }
    if (!passages->buffer.has_failed && passages->buffer.len > 0) {
        judge_all(proof, passages);
    }
    return assay_buffer_err(&passages->buffer);
}

const struct assay_passage *
assay_passages_find(const struct assay_passages *passages,
                    const struct assay_id *record, size_t place)
{
    const struct assay_passage key = {.record = *record, .place = place};

    if (passages->count == 0) {
        return NULL;
    }
    return bsearch(&key, passages->list, passages->count, sizeof(key),
                   compare_places);
}
