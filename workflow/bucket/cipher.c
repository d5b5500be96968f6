/* SPDX-License-Identifier: Apache-2.0 */
#include "cipher.h"

#include <sodium.h>
#include <string.h>

#define NONCE_SIZE crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define TAG_SIZE crypto_aead_xchacha20poly1305_ietf_ABYTES
#define NAME_SIZE (NONCE_SIZE + ASSAY_HASH_SIZE + TAG_SIZE)
#define ID_SIZE 16

#define KEY_LABEL "assay bucket key"

_Static_assert(2 * NAME_SIZE == BUCKET_NAME_LEN, "a name is in hex");

struct nonce {
    uint8_t bytes[NONCE_SIZE];
};

/* The hash may be NULL. */
static void derive(const struct bucket_cipher *cipher, const char *label,
                   const uint8_t *sha256, size_t len, uint8_t *out)
{
    crypto_generichash_state state;

    (void)crypto_generichash_init(&state, cipher->key, sizeof(cipher->key),
                                  len);
    (void)crypto_generichash_update(&state, (const uint8_t *)label,
                                    strlen(label));
    if (sha256 != NULL) {
        (void)crypto_generichash_update(&state, sha256, ASSAY_HASH_SIZE);
    }
    (void)crypto_generichash_final(&state, out, len);
}

static struct bucket_name in_hex(const uint8_t *bytes, size_t len)
{
    struct bucket_name name;

    (void)sodium_bin2hex(name.text, sizeof(name.text), bytes, len);
    return name;
}

static struct nonce nonce_of(const struct bucket_chunks *chunks)
{
    struct nonce nonce = {{0}};

    for (size_t i = 0; i < sizeof(chunks->index); i++) {
        nonce.bytes[i] = (uint8_t)(chunks->index >> (56 - 8 * i));
    }
    nonce.bytes[sizeof(chunks->index)] = chunks->len < BUCKET_SEALED_CHUNK_SIZE;
    return nonce;
}

static enum assay_err seal_chunk(struct bucket_chunks *chunks, int fd,
                                 uint64_t index)
{
    size_t len = 0;
    const enum assay_err err = system_files_read_at(
        fd, index * BUCKET_CHUNK_SIZE, chunks->chunk, BUCKET_CHUNK_SIZE, &len);

    chunks->index = index;
    chunks->len = err == ASSAY_OK ? len + TAG_SIZE : 0;
    if (err == ASSAY_OK) {
        (void)crypto_aead_xchacha20poly1305_ietf_encrypt(
            chunks->chunk, NULL, chunks->chunk, len, NULL, 0, NULL,
            nonce_of(chunks).bytes, chunks->key);
    }
    return err;
}

static enum assay_err open_chunk(struct bucket_chunks *chunks,
                                 system_piece_fn take, void *context)
{
    const size_t len = chunks->len;

    if (crypto_aead_xchacha20poly1305_ietf_decrypt(
            chunks->chunk, NULL, NULL, chunks->chunk, len, NULL, 0,
            nonce_of(chunks).bytes, chunks->key) != 0) {
        return ASSAY_E_BODY;
    }
    chunks->index++;
    chunks->len = 0;
    return take(context, (struct assay_bytes){chunks->chunk, len - TAG_SIZE});
}

void bucket_cipher_init(struct bucket_cipher *cipher, struct assay_bytes secret)
{
    crypto_generichash_state state;

    cipher->is_on = true;
    if (secret.len == 0) {
        randombytes_buf(cipher->key, sizeof(cipher->key));
        return;
    }
    (void)crypto_generichash_init(&state, NULL, 0, sizeof(cipher->key));
    (void)crypto_generichash_update(&state, (const uint8_t *)KEY_LABEL,
                                    strlen(KEY_LABEL));
    (void)crypto_generichash_update(&state, secret.data, secret.len);
    (void)crypto_generichash_final(&state, cipher->key, sizeof(cipher->key));
}

struct bucket_name bucket_cipher_id(const struct bucket_cipher *cipher)
{
    uint8_t id[ID_SIZE];

    derive(cipher, "id", NULL, sizeof(id), id);
    return in_hex(id, sizeof(id));
}

struct bucket_name bucket_name_of(const uint8_t sha256[ASSAY_HASH_SIZE])
{
    return in_hex(sha256, ASSAY_HASH_SIZE);
}

struct bucket_name bucket_cipher_name(const struct bucket_cipher *cipher,
                                      const uint8_t sha256[ASSAY_HASH_SIZE])
{
    uint8_t key[BUCKET_CIPHER_KEY_SIZE];
    uint8_t name[NAME_SIZE];

    if (!cipher->is_on) {
        return bucket_name_of(sha256);
    }
    derive(cipher, "nonce", sha256, NONCE_SIZE, name);
    derive(cipher, "name", NULL, sizeof(key), key);
    (void)crypto_aead_xchacha20poly1305_ietf_encrypt(name + NONCE_SIZE, NULL,
                                                     sha256, ASSAY_HASH_SIZE,
                                                     NULL, 0, NULL, name, key);
    sodium_memzero(key, sizeof(key));
    return in_hex(name, sizeof(name));
}

bool bucket_cipher_read_name(const struct bucket_cipher *cipher,
                             const char *name,
                             uint8_t sha256_out[ASSAY_HASH_SIZE])
{
    uint8_t key[BUCKET_CIPHER_KEY_SIZE];
    uint8_t bytes[NAME_SIZE];

    if (!cipher->is_on || strspn(name, "0123456789abcdef") != BUCKET_NAME_LEN ||
        sodium_hex2bin(bytes, sizeof(bytes), name, strlen(name), NULL, NULL,
                       NULL) != 0) {
        return false;
    }
    derive(cipher, "name", NULL, sizeof(key), key);
    const bool is_ours = crypto_aead_xchacha20poly1305_ietf_decrypt(
                             sha256_out, NULL, NULL, bytes + NONCE_SIZE,
                             NAME_SIZE - NONCE_SIZE, NULL, 0, bytes, key) == 0;

    sodium_memzero(key, sizeof(key));
    return is_ours;
}

uint64_t bucket_cipher_file_size(uint64_t object_size)
{
    const uint64_t chunk_count = object_size / BUCKET_SEALED_CHUNK_SIZE + 1;

    return object_size % BUCKET_SEALED_CHUNK_SIZE < TAG_SIZE
               ? object_size
               : object_size - chunk_count * TAG_SIZE;
}

void bucket_chunks_init(struct bucket_chunks *chunks,
                        const struct bucket_cipher *cipher,
                        const uint8_t sha256[ASSAY_HASH_SIZE])
{
    derive(cipher, "file", sha256, sizeof(chunks->key), chunks->key);
    chunks->index = 0;
    chunks->len = 0;
}

enum assay_err bucket_chunks_encrypt(struct bucket_chunks *chunks, int fd,
                                     uint64_t offset,
                                     struct assay_bytes *piece_out)
{
    const uint64_t index = offset / BUCKET_SEALED_CHUNK_SIZE;
    const size_t at = (size_t)(offset % BUCKET_SEALED_CHUNK_SIZE);
    const bool is_sealed = chunks->len > 0 && chunks->index == index;
    const enum assay_err err =
        is_sealed ? ASSAY_OK : seal_chunk(chunks, fd, index);

    if (err == ASSAY_OK) {
        *piece_out = (struct assay_bytes){
            chunks->chunk + at, at < chunks->len ? chunks->len - at : 0};
    }
    return err;
}

enum assay_err bucket_chunks_decrypt(struct bucket_chunks *chunks,
                                     struct assay_bytes piece,
                                     system_piece_fn take, void *context)
{
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < piece.len;) {
        const size_t room = BUCKET_SEALED_CHUNK_SIZE - chunks->len;
        const size_t len = piece.len - at < room ? piece.len - at : room;

        memcpy(chunks->chunk + chunks->len, piece.data + at, len);
        chunks->len += len;
        at += len;
        if (len == room) {
            err = open_chunk(chunks, take, context);
        }
    }
    return err;
}

enum assay_err bucket_chunks_finish(struct bucket_chunks *chunks,
                                    system_piece_fn take, void *context)
{
    return open_chunk(chunks, take, context);
}

void bucket_chunks_clear(struct bucket_chunks *chunks)
{
    sodium_memzero(chunks->key, sizeof(chunks->key));
}
