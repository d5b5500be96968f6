/* SPDX-License-Identifier: Apache-2.0 */
/* RFC 8032, section 5.1.6, from step 2 on: libsodium signs only with a seed. */
#include "node_signature.h"

#include "../check.h"

#include <sodium.h>

#define SCALAR_SIZE crypto_core_ed25519_SCALARBYTES
#define NONCE_LABEL "assay-node-nonce/1"

struct secrets {
    uint8_t wide[crypto_core_ed25519_NONREDUCEDSCALARBYTES];
    uint8_t scalar[SCALAR_SIZE];
    uint8_t nonce[SCALAR_SIZE];
    uint8_t product[SCALAR_SIZE];
    crypto_hash_sha512_state hash;
};

static void hash_to_scalar(struct secrets *secrets,
                           const struct assay_bytes parts[3],
                           uint8_t scalar_out[SCALAR_SIZE])
{
    (void)crypto_hash_sha512_init(&secrets->hash);
    for (size_t i = 0; i < 3; i++) {
        (void)crypto_hash_sha512_update(&secrets->hash, parts[i].data,
                                        parts[i].len);
    }
    (void)crypto_hash_sha512_final(&secrets->hash, secrets->wide);
    crypto_core_ed25519_scalar_reduce(scalar_out, secrets->wide);
}

void assay_node_signing_key(const uint8_t secret[ASSAY_KEY_SIZE],
                            struct assay_key *key_out)
{
    ASSAY_CHECK(crypto_scalarmult_ed25519_base(key_out->bytes, secret) == 0);
}

void assay_node_sign(const uint8_t secret[ASSAY_KEY_SIZE],
                     struct assay_bytes message,
                     uint8_t signature_out[ASSAY_SIGNATURE_SIZE])
{
    struct secrets secrets = {.wide = {0}};
    struct assay_key key;
    uint8_t challenge[SCALAR_SIZE];
    const struct assay_bytes of_nonce[] = {
        assay_bytes_of(NONCE_LABEL), {secret, ASSAY_KEY_SIZE}, message};
    const struct assay_bytes of_challenge[] = {
        {signature_out, ASSAY_KEY_SIZE}, {key.bytes, ASSAY_KEY_SIZE}, message};

    /* The secret number, as RFC 7748 decodes it. */
    memcpy(secrets.wide, secret, ASSAY_KEY_SIZE);
    secrets.wide[0] &= 248;
    secrets.wide[31] = (secrets.wide[31] & 127) | 64;
    crypto_core_ed25519_scalar_reduce(secrets.scalar, secrets.wide);

    assay_node_signing_key(secret, &key);
    hash_to_scalar(&secrets, of_nonce, secrets.nonce);
    ASSAY_CHECK(crypto_scalarmult_ed25519_base_noclamp(signature_out,
                                                       secrets.nonce) == 0);
    hash_to_scalar(&secrets, of_challenge, challenge);
    crypto_core_ed25519_scalar_mul(secrets.product, challenge, secrets.scalar);
    crypto_core_ed25519_scalar_add(signature_out + ASSAY_KEY_SIZE,
                                   secrets.nonce, secrets.product);
    sodium_memzero(&secrets, sizeof(secrets));
}

bool assay_node_of_signing_key(const struct assay_key *key,
                               struct assay_key *node_out)
{
    return crypto_sign_ed25519_pk_to_curve25519(node_out->bytes, key->bytes) ==
           0;
}
