/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cipher.h - the name and the bytes of an encrypted object. The format is in
 * docs/engineers/store.md.
 *
 * Nothing is random: each file has a key of its own, made from its hash, and a
 * chunk's nonce is its position. So an upload can hash the object and then send
 * it without keeping a copy. The caller must have compared the file with its
 * hash, since other bytes would reuse the nonces.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_CIPHER_H
#define ASSAY_WORKFLOW_BUCKET_CIPHER_H

#include "protocol/limits.h"
#include "system/files.h"

#define BUCKET_CIPHER_KEY_SIZE 32
#define BUCKET_CHUNK_SIZE ((size_t)64 << 10)
#define BUCKET_SEALED_CHUNK_SIZE (BUCKET_CHUNK_SIZE + 16)
#define BUCKET_NAME_LEN 144

/* Zeros: all objects are plain. */
struct bucket_cipher {
    bool is_on;
    bool has_plain; /* Some objects are not converted yet. */
    uint8_t key[BUCKET_CIPHER_KEY_SIZE];
};

struct bucket_name {
    char text[BUCKET_NAME_LEN + 1];
};

/* Turns a cipher on, with a key made from a secret; without one, at random. */
void bucket_cipher_init(struct bucket_cipher *cipher,
                        struct assay_bytes secret);

/* Tells keys apart, and may be public. */
struct bucket_name bucket_cipher_id(const struct bucket_cipher *cipher);

/* The name of a plain object: the hash in hex. */
struct bucket_name bucket_name_of(const uint8_t sha256[ASSAY_HASH_SIZE]);

/* The name of a file's object, also if the cipher is off. */
struct bucket_name bucket_cipher_name(const struct bucket_cipher *cipher,
                                      const uint8_t sha256[ASSAY_HASH_SIZE]);

/* False unless the name was encrypted with this key. */
bool bucket_cipher_read_name(const struct bucket_cipher *cipher,
                             const char *name,
                             uint8_t sha256_out[ASSAY_HASH_SIZE]);

/* The size of the file in an object; that of the object if none fits. */
uint64_t bucket_cipher_file_size(uint64_t object_size);

/* One object, which is either encrypted or decrypted. */
struct bucket_chunks {
    uint8_t key[BUCKET_CIPHER_KEY_SIZE];
    uint64_t index;
    size_t len;
    uint8_t chunk[BUCKET_SEALED_CHUNK_SIZE];
};

void bucket_chunks_init(struct bucket_chunks *chunks,
                        const struct bucket_cipher *cipher,
                        const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Gives the bytes of a file's object from an offset to the end of that chunk;
 * they are valid until the next call, and none at the object's end. The errors
 * of files. */
ASSAY_MUST_CHECK
enum assay_err bucket_chunks_encrypt(struct bucket_chunks *chunks, int fd,
                                     uint64_t offset,
                                     struct assay_bytes *piece_out);

/* Takes the next piece of an object, and gives each full chunk to take.
 * ASSAY_E_BODY if the object was changed, and the errors of take. */
ASSAY_MUST_CHECK
enum assay_err bucket_chunks_decrypt(struct bucket_chunks *chunks,
                                     struct assay_bytes piece,
                                     system_piece_fn take, void *context);

/* The same for the last chunk, at the object's end. */
ASSAY_MUST_CHECK
enum assay_err bucket_chunks_finish(struct bucket_chunks *chunks,
                                    system_piece_fn take, void *context);

void bucket_chunks_clear(struct bucket_chunks *chunks);

#endif
