/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_bucket.c - what a bucket's server sends: XML, an object's name, and an
 * encrypted object. No fuzzer can guess a valid object, so the input also says
 * how to change one of three chunks, and in what pieces it arrives. Only the
 * unchanged object is accepted, and no wrong byte comes out before a refusal.
 */
#include "protocol/buffer.h"
#include "protocol/cbor.h"
#include "protocol/check.h"
#include "protocol/key.h"
#include "system/temporary.h"
#include "workflow/bucket/cipher.h"
#include "workflow/bucket/xml.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

#define FILE_SIZE (2 * BUCKET_CHUNK_SIZE + 100)
#define PIECES_MAX 8

static struct {
    struct bucket_cipher cipher;
    struct bucket_chunks chunks;
    uint8_t file[FILE_SIZE];
    uint8_t sha256[ASSAY_HASH_SIZE];
    struct assay_buffer object;
} saved;

static void save_file(void)
{
    const struct assay_bytes file = {saved.file, FILE_SIZE};
    struct assay_bytes piece;
    int fd = -1;

    for (size_t i = 0; i < FILE_SIZE; i++) {
        saved.file[i] = (uint8_t)(i % 251);
    }
    ASSAY_CHECK(assay_key_self_test() == ASSAY_OK);
    ASSAY_CHECK(system_temporary_file(&fd) == ASSAY_OK);
    ASSAY_CHECK(system_files_write(fd, file) == ASSAY_OK);
    assay_hash(file, saved.sha256);
    bucket_cipher_init(&saved.cipher, assay_bytes_of("a secret"));
    bucket_chunks_init(&saved.chunks, &saved.cipher, saved.sha256);
    do {
        ASSAY_CHECK(bucket_chunks_encrypt(&saved.chunks, fd, saved.object.len,
                                          &piece) == ASSAY_OK);
        assay_buffer_add(&saved.object, piece);
    } while (piece.len > 0);
    system_files_close(fd);
}

static void check_element(void *context, const char *name, const char *text)
{
    (void)context;
    ASSAY_CHECK(name[0] != '\0' && strlen(text) < BUCKET_XML_TEXT_SIZE);
}

static void check_name(struct assay_bytes input)
{
    char name[BUCKET_NAME_LEN + 2] = "";
    uint8_t sha256[ASSAY_HASH_SIZE];

    for (size_t i = 0; i < input.len && i + 1 < sizeof(name); i++) {
        name[i] = (char)input.data[i];
    }
    ASSAY_CHECK(!bucket_cipher_read_name(&saved.cipher, name, sha256) ||
                memcmp(sha256, saved.sha256, sizeof(sha256)) == 0);
}

static enum assay_err check_piece(void *context, struct assay_bytes piece)
{
    size_t *len = context;

    ASSAY_CHECK(piece.len <= FILE_SIZE - *len);
    ASSAY_CHECK(assay_bytes_equal(
        piece, (struct assay_bytes){saved.file + *len, piece.len}));
    *len += piece.len;
    return ASSAY_OK;
}

/* In CBOR, a piece is a byte string, or its start and length in the object. */
static struct assay_bytes read_piece(struct assay_cbor_reader *input)
{
    if (assay_cbor_peek(input) == ASSAY_CBOR_BYTES) {
        return assay_cbor_read_bytes(input, FILE_SIZE);
    }
    const size_t start = assay_cbor_read_uint(input) % saved.object.len;
    const size_t len = assay_cbor_read_uint(input);
    const size_t left = saved.object.len - start;

    return (struct assay_bytes){saved.object.data + start,
                                len < left ? len : left};
}

static void check_object(struct assay_bytes pieces)
{
    struct assay_cbor_reader input;
    struct assay_buffer sent = {0};
    enum assay_err err = ASSAY_OK;
    size_t len = 0;

    assay_cbor_reader_init(&input, pieces);
    bucket_chunks_init(&saved.chunks, &saved.cipher, saved.sha256);
    for (size_t i = 0; err == ASSAY_OK && i < PIECES_MAX; i++) {
        const struct assay_bytes piece = read_piece(&input);

        assay_buffer_add(&sent, piece);
        err = bucket_chunks_decrypt(&saved.chunks, piece, check_piece, &len);
    }
    if (err == ASSAY_OK) {
        err = bucket_chunks_finish(&saved.chunks, check_piece, &len);
    }
    if (assay_bytes_equal(assay_buffer_bytes(&sent),
                          assay_buffer_bytes(&saved.object))) {
        ASSAY_CHECK(err == ASSAY_OK && len == FILE_SIZE);
    } else {
        ASSAY_CHECK(err == ASSAY_E_BODY);
    }
    ASSAY_CHECK(bucket_cipher_file_size(sent.len) <= sent.len);
    assay_buffer_clear(&sent);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes input = {data, data_len};

    if (saved.object.len == 0) {
        save_file();
    }
    ASSAY_CHECK(bucket_xml_read(input, "ListBucketResult", check_element,
                                NULL) != ASSAY_E_NOMEM);
    check_name(input);
    check_object(input);
    return 0;
}
