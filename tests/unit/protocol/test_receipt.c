/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/receipts/receipt.h"

#include "history.h"
#include "protocol/channel/noise.h"
#include "protocol/hash.h"
#include "protocol/receipts/node_signature.h"
#include "testing.h"

#include <sodium.h>

static uint8_t ids[ASSAY_RECEIPT_IDS_MAX * ASSAY_ID_SIZE];
static uint8_t space[ASSAY_RECEIPT_MAX];

struct choice {
    struct history *chance;
    size_t once_in;
    struct assay_id surely;
};

static void draw(struct history *chance, uint8_t *bytes, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        bytes[i] = (uint8_t)history_draw(chance);
    }
}

static struct assay_receipt sign(struct history *chance, size_t count,
                                 struct assay_noise_keypair *node_out)
{
    struct assay_receipt receipt = {
        .number = 7, .time_s = 1700000000, .ids = {ids, count * ASSAY_ID_SIZE}};
    uint8_t secret[ASSAY_KEY_SIZE];

    draw(chance, secret, sizeof(secret));
    draw(chance, ids, receipt.ids.len);
    assay_noise_keypair_make(secret, node_out);
    assay_receipt_sign(&receipt, node_out->secret);
    return receipt;
}

static bool picks(void *context, const struct assay_id *id)
{
    struct choice *choice = context;

    return assay_id_equal(id, &choice->surely) ||
           history_once_in(choice->chance, choice->once_in);
}

/* Writes a part into space. Returns its length. */
static size_t cut(struct history *chance, const struct assay_receipt *whole,
                  size_t once_in)
{
    struct choice choice = {
        chance, once_in,
        assay_receipt_id(whole, history_below(chance, whole->count))};
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_receipt_write_part(whole, picks, &choice, &writer);
    return writer.len;
}

static bool is_signed_by(size_t len, const struct assay_key *node)
{
    struct assay_cbor_reader reader;
    struct assay_receipt part;
    struct assay_key signer;

    assay_cbor_reader_init(&reader, (struct assay_bytes){space, len});
    assay_receipt_read(&reader, &part);
    return assay_cbor_reader_finish(&reader, NULL) == ASSAY_OK &&
           assay_receipt_check(&part, &signer) == ASSAY_OK &&
           assay_key_equal(&signer, node);
}

static void every_part_shows_whose_receipt_it_is(void **state)
{
    struct history *chance = history_new(1);
    struct assay_noise_keypair node;

    (void)state;
    for (size_t count = 1; count <= ASSAY_RECEIPT_IDS_MAX;
         count += count < 40 ? 1 : 123) {
        const struct assay_receipt whole = sign(chance, count, &node);

        for (size_t once_in = 1; once_in < 10000; once_in *= 4) {
            assert_true(is_signed_by(cut(chance, &whole, once_in), &node.key));
        }
    }
    history_free(chance);
}

static void no_byte_of_a_part_can_change_or_go(void **state)
{
    struct history *chance = history_new(2);
    struct assay_noise_keypair node;
    const struct assay_receipt whole = sign(chance, 13, &node);
    const size_t len = cut(chance, &whole, 5);

    (void)state;
    for (size_t at = 0; at < len; at++) {
        const uint8_t bit = (uint8_t)(1U << history_below(chance, 8));

        assert_false(is_signed_by(at, &node.key));
        space[at] ^= bit;
        assert_false(is_signed_by(len, &node.key));
        space[at] ^= bit;
    }
    history_free(chance);
}

/* RFC 6962, section 2.1, as it is written there. */
/* NOLINTNEXTLINE(misc-no-recursion): six deep. */
static void tree_hash(const uint8_t *first, size_t count,
                      uint8_t out[ASSAY_HASH_SIZE])
{
    uint8_t input[1 + 2 * ASSAY_HASH_SIZE] = {count > 1};
    size_t half = 1;

    while (2 * half < count) {
        half *= 2;
    }
    if (count == 1) {
        memcpy(input + 1, first, ASSAY_ID_SIZE);
    } else {
        tree_hash(first, half, input + 1);
        tree_hash(first + half * ASSAY_ID_SIZE, count - half,
                  input + 1 + ASSAY_HASH_SIZE);
    }
    assay_hash((struct assay_bytes){input, count == 1 ? 1 + ASSAY_ID_SIZE
                                                      : sizeof(input)},
               out);
}

static void the_root_is_that_of_rfc_6962(void **state)
{
    struct history *chance = history_new(3);
    struct assay_noise_keypair node;
    uint8_t root[ASSAY_HASH_SIZE];

    (void)state;
    for (size_t count = 1; count < 35; count++) {
        const struct assay_receipt whole = sign(chance, count, &node);
        const struct assay_bytes message = assay_receipt_message(&whole, space);

        tree_hash(ids, count, root);
        assert_memory_equal(message.data + message.len - sizeof(root), root,
                            sizeof(root));
    }
    history_free(chance);
}

/* Computed with plain integers, and verified with OpenSSL. The key's sign bit
 * is set, which XEdDSA would clear. */
static void a_node_signature_has_its_known_value(void **state)
{
    uint8_t secret[ASSAY_KEY_SIZE];
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    char hex[2 * ASSAY_SIGNATURE_SIZE + 1];
    struct assay_key key;

    (void)state;
    memset(secret, 3, sizeof(secret));
    assay_node_signing_key(secret, &key);
    assay_node_sign(secret, assay_bytes_of("A receipt."), signature);
    assert_string_equal(
        sodium_bin2hex(hex, sizeof(hex), key.bytes, sizeof(key.bytes)),
        "5f863f6e46f6c891ead8d9911b5963f509f4fd0a8d97cd839d255c5a6585fed4");
    assert_string_equal(
        sodium_bin2hex(hex, sizeof(hex), signature, sizeof(signature)),
        "5d460ed5ca151947bb74a48014ec9d8c36f7988b9fdf9ae8f1554df7aa470cac"
        "4651cef4b7a6b6f91d92563291acce8d2c40e91db2d653f92c6c88b8745da909");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_part_shows_whose_receipt_it_is),
        cmocka_unit_test(no_byte_of_a_part_can_change_or_go),
        cmocka_unit_test(a_node_signature_has_its_known_value),
        cmocka_unit_test(the_root_is_that_of_rfc_6962),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
