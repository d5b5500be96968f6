/* SPDX-License-Identifier: Apache-2.0 */
#include "convert.h"

#include "system/array.h"
#include "system/files.h"
#include "vector.h"

#include <jansson.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define JSON_MAX ((size_t)16 << 20)
#define LAYERS 12
#define ALIGNMENT 32
#define TOKENS "tokenizer.ggml."

/* Numbers that share a scale, and numbers that are read at once. */
#define BLOCK 32
#define CHUNK (512 * BLOCK)

/* As the GGUF specification numbers them. Its numbers are little-endian, as are
 * those of safetensors and of every machine that has llama.cpp packages. */
enum value_type {
    U8 = 0,
    U32 = 4,
    I32 = 5,
    F32 = 6,
    BOOL = 7,
    STRING = 8,
    ARRAY = 9
};
enum tensor_type { TENSOR_F32 = 0, TENSOR_Q8 = 8 };
enum token_type { TOKEN_NORMAL = 1, TOKEN_UNKNOWN = 2, TOKEN_CONTROL = 3 };

static const struct {
    const char *key;
    enum value_type type;
    uint32_t value;
} settings[] = {
    {"bert.context_length", U32, 512},
    {"bert.embedding_length", U32, 384},
    {"bert.feed_forward_length", U32, 1536},
    {"bert.block_count", U32, LAYERS},
    {"bert.pooling_type", U32, 1}, /* The mean. */
    {"bert.attention.head_count", U32, 12},
    {"bert.attention.layer_norm_epsilon", F32, 0x2b8cbccc}, /* 1e-12 */
    {"bert.attention.causal", BOOL, false},
    {TOKENS "token_type_count", U32, 2},
    {TOKENS "bos_token_id", U32, 0},
    {TOKENS "padding_token_id", U32, 1},
    {TOKENS "eos_token_id", U32, 2},
    {TOKENS "seperator_token_id", U32, 2}, /* So spelt by llama.cpp. */
    {TOKENS "unknown_token_id", U32, 3},
    {TOKENS "add_space_prefix", BOOL, true},
    {TOKENS "remove_extra_whitespaces", BOOL, true},
    {TOKENS "add_bos_token", BOOL, true},
    {TOKENS "add_eos_token", BOOL, true},
};

/* The makers' names, and those of llama.cpp. */
static const char *const embeddings[][2] = {
    {"word_embeddings", "token_embd"},
    {"position_embeddings", "position_embd"},
    {"token_type_embeddings", "token_types"},
    {"LayerNorm", "token_embd_norm"}};
static const char *const in_layers[][2] = {
    {"attention.self.query", "attn_q"},
    {"attention.self.key", "attn_k"},
    {"attention.self.value", "attn_v"},
    {"attention.output.dense", "attn_output"},
    {"attention.output.LayerNorm", "attn_output_norm"},
    {"intermediate.dense", "ffn_up"},
    {"output.dense", "ffn_down"},
    {"output.LayerNorm", "layer_output_norm"}};

struct tensor {
    uint64_t offset; /* In the makers' file. */
    uint64_t count;
    enum tensor_type type;
};

struct writing {
    json_t *listing; /* Of the makers' tensors. */
    uint64_t data_offset;
    size_t token_count;
    struct assay_buffer head;
    uint64_t key_count;
    struct assay_buffer tensors;
    uint64_t data_len;
};

static void add_u32(struct writing *writing, uint32_t value)
{
    SYSTEM_ARRAY_ADD(&writing->head, value);
}

static void add_u64(struct writing *writing, uint64_t value)
{
    SYSTEM_ARRAY_ADD(&writing->head, value);
}

static void add_string(struct writing *writing, const char *text)
{
    add_u64(writing, assay_bytes_of(text).len);
    assay_buffer_add(&writing->head, assay_bytes_of(text));
}

static void add_key(struct writing *writing, const char *key,
                    enum value_type type)
{
    add_string(writing, key);
    add_u32(writing, type);
    writing->key_count++;
}

static void add_array(struct writing *writing, const char *key,
                      enum value_type type, size_t count)
{
    add_key(writing, key, ARRAY);
    add_u32(writing, type);
    add_u64(writing, count);
}

static void add_settings(struct writing *writing)
{
    add_key(writing, "general.architecture", STRING);
    add_string(writing, "bert");
    add_key(writing, TOKENS "model", STRING);
    add_string(writing, "t5");
    for (size_t i = 0; i < COUNT(settings); i++) {
        add_key(writing, settings[i].key, settings[i].type);
        if (settings[i].type == BOOL) {
            assay_buffer_add_byte(&writing->head, (uint8_t)settings[i].value);
        } else {
            add_u32(writing, settings[i].value);
        }
    }
}

static void add_tokens(struct writing *writing, const json_t *vocabulary)
{
    const size_t count = json_array_size(vocabulary);

    writing->token_count = count;
    add_array(writing, TOKENS "tokens", STRING, count);
    for (size_t i = 0; i < count; i++) {
        add_string(writing, json_string_value(json_array_get(
                                json_array_get(vocabulary, i), 0)));
    }
    add_array(writing, TOKENS "scores", F32, count);
    for (size_t i = 0; i < count; i++) {
        const float score = (float)json_number_value(
            json_array_get(json_array_get(vocabulary, i), 1));

        SYSTEM_ARRAY_ADD(&writing->head, score);
    }
    /* <s>, <pad>, </s> and <unk> come first, and <mask> last. */
    add_array(writing, TOKENS "token_type", I32, count);
    for (size_t i = 0; i < count; i++) {
        const bool is_control = i < 3 || i == count - 1;

        add_u32(writing, i == 3       ? TOKEN_UNKNOWN
                         : is_control ? TOKEN_CONTROL
                                      : TOKEN_NORMAL);
    }
}

static void add_normalizer(struct writing *writing, const json_t *base64)
{
    const size_t cap = json_string_length(base64);
    uint8_t *map = malloc(cap + 1);
    size_t len = 0;

    if (map == NULL ||
        sodium_base642bin(map, cap, json_string_value(base64), cap, NULL, &len,
                          NULL, sodium_base64_VARIANT_ORIGINAL) != 0) {
        writing->head.has_failed = true;
    } else {
        add_array(writing, TOKENS "precompiled_charsmap", U8, len);
        assay_buffer_add(&writing->head, (struct assay_bytes){map, len});
    }
    free(map);
}

static uint64_t number_at(const json_t *list, size_t index)
{
    return (uint64_t)json_integer_value(json_array_get(list, index));
}

/* The makers' table of words has more rows than there are tokens. All sizes are
 * multiples of the alignment, but for that of this table. */
static void add_tensor(struct writing *writing, const char *theirs,
                       const char *ours)
{
    const json_t *entry = json_object_get(writing->listing, theirs);
    const json_t *shape = json_object_get(entry, "shape");
    const size_t rank = json_array_size(shape);
    const bool is_words = strcmp(ours, "token_embd.weight") == 0;
    struct tensor tensor = {
        writing->data_offset +
            number_at(json_object_get(entry, "data_offsets"), 0),
        1, is_words ? TENSOR_Q8 : TENSOR_F32};

    if (entry == NULL) {
        return; /* Not all have a bias. */
    }
    add_string(writing, ours);
    add_u32(writing, (uint32_t)rank);
    for (size_t i = rank; i-- > 0;) {
        const uint64_t size =
            is_words && i == 0 ? writing->token_count : number_at(shape, i);

        add_u64(writing, size);
        tensor.count *= size;
    }
    add_u32(writing, tensor.type);
    add_u64(writing, writing->data_len);
    writing->data_len += is_words ? tensor.count / BLOCK * (BLOCK + 2)
                                  : tensor.count * sizeof(float);
    writing->data_len += -writing->data_len % ALIGNMENT;
    SYSTEM_ARRAY_ADD(&writing->tensors, tensor);
}

static void add_tensors(struct writing *writing, const char *ending)
{
    char theirs[NAME_MAX];
    char ours[NAME_MAX];

    for (size_t i = 0; i < COUNT(embeddings); i++) {
        (void)snprintf(theirs, sizeof(theirs), "embeddings.%s.%s",
                       embeddings[i][0], ending);
        (void)snprintf(ours, sizeof(ours), "%s.%s", embeddings[i][1], ending);
        add_tensor(writing, theirs, ours);
    }
    for (size_t i = 0; i < LAYERS * COUNT(in_layers); i++) {
        const size_t layer = i / COUNT(in_layers);
        const char *const *names = in_layers[i % COUNT(in_layers)];

        (void)snprintf(theirs, sizeof(theirs), "encoder.layer.%zu.%s.%s", layer,
                       names[0], ending);
        (void)snprintf(ours, sizeof(ours), "blk.%zu.%s.%s", layer, names[1],
                       ending);
        add_tensor(writing, theirs, ours);
    }
}

static void make_head(struct writing *writing, const json_t *tokenizer)
{
    uint64_t counts[2] = {0};

    assay_buffer_add(&writing->head, assay_bytes_of("GGUF"));
    add_u32(writing, 3);
    const size_t counts_offset = writing->head.len;

    SYSTEM_ARRAY_ADD(&writing->head, counts);
    add_settings(writing);
    add_tokens(writing,
               json_object_get(json_object_get(tokenizer, "model"), "vocab"));
    add_normalizer(writing,
                   json_object_get(json_object_get(tokenizer, "normalizer"),
                                   "precompiled_charsmap"));
    add_tensors(writing, "weight");
    add_tensors(writing, "bias");
    writing->head.has_failed |= writing->tensors.has_failed;
    counts[0] = writing->tensors.len / sizeof(struct tensor);
    counts[1] = writing->key_count;
    if (!writing->head.has_failed) {
        memcpy(writing->head.data + counts_offset, counts, sizeof(counts));
    }
}

/* A small positive number in 16 bits. The factor makes the exponents agree,
 * also below the normal range. */
static uint16_t half_of(float value)
{
    const float scaled = value * 0x1p-112F;
    uint32_t bits = 0;

    memcpy(&bits, &scaled, sizeof(bits));
    return (uint16_t)((bits + 0x1000) >> 13);
}

static void add_rounded(struct assay_buffer *out, const float *values,
                        size_t count)
{
    for (size_t at = 0; at + BLOCK <= count; at += BLOCK) {
        int8_t block[BLOCK];
        const uint16_t scale =
            half_of(search_vector_round(values + at, BLOCK, block));

        SYSTEM_ARRAY_ADD(out, scale);
        SYSTEM_ARRAY_ADD(out, block);
    }
}

/* Writes what waits in out, after *len bytes, and pads it if it is the end. */
static enum assay_err flush(struct assay_buffer *out, int fd, bool is_end,
                            uint64_t *len)
{
    for (*len += out->len; is_end && *len % ALIGNMENT != 0; ++*len) {
        assay_buffer_add_byte(out, 0);
    }
    const enum assay_err err =
        out->has_failed ? ASSAY_E_NOMEM
                        : system_files_write(fd, assay_buffer_bytes(out));

    out->len = 0;
    return err;
}

static enum assay_err write_tensor(const struct tensor *tensor, int weights_fd,
                                   int out_fd, struct assay_buffer *out)
{
    float values[CHUNK];
    enum assay_err err = ASSAY_OK;
    uint64_t written = 0;

    for (uint64_t at = 0; err == ASSAY_OK && at < tensor->count; at += CHUNK) {
        const size_t count =
            tensor->count - at < CHUNK ? tensor->count - at : CHUNK;
        size_t len = 0;

        err = system_files_read_at(
            weights_fd, tensor->offset + at * sizeof(float), (uint8_t *)values,
            count * sizeof(float), &len);
        if (err != ASSAY_OK || len < count * sizeof(float)) {
            return err != ASSAY_OK ? err : ASSAY_E_MALFORMED;
        }
        if (tensor->type == TENSOR_Q8) {
            add_rounded(out, values, count);
        } else {
            assay_buffer_add(out, (struct assay_bytes){(uint8_t *)values, len});
        }
        err = flush(out, out_fd, at + count == tensor->count, &written);
    }
    return err;
}

/* The JSON value that begins at an offset; NULL if there is none. */
static json_t *json_at(int fd, uint64_t offset)
{
    uint8_t *text = malloc(JSON_MAX);
    json_t *value = NULL;
    size_t len = 0;

    if (text != NULL &&
        system_files_read_at(fd, offset, text, JSON_MAX, &len) == ASSAY_OK) {
        value =
            json_loadb((const char *)text, len, JSON_DISABLE_EOF_CHECK, NULL);
    }
    free(text);
    return value;
}

enum assay_err search_model_convert(int tokenizer_fd, int weights_fd,
                                    int out_fd)
{
    struct writing writing = {.listing = json_at(weights_fd, sizeof(uint64_t))};
    json_t *tokenizer = json_at(tokenizer_fd, 0);
    uint64_t written = 0;
    size_t len = 0;
    enum assay_err err =
        tokenizer == NULL || writing.listing == NULL
            ? ASSAY_E_MALFORMED
            : system_files_read_at(weights_fd, 0,
                                   (uint8_t *)&writing.data_offset,
                                   sizeof(uint64_t), &len);

    if (err == ASSAY_OK) {
        writing.data_offset += sizeof(uint64_t);
        make_head(&writing, tokenizer);
        err = flush(&writing.head, out_fd, true, &written);
    }
    const struct tensor *tensors = system_array_items(&writing.tensors);

    for (size_t i = 0;
         err == ASSAY_OK && i < writing.tensors.len / sizeof(*tensors); i++) {
        err = write_tensor(&tensors[i], weights_fd, out_fd, &writing.head);
    }
    assay_buffer_clear(&writing.head);
    assay_buffer_clear(&writing.tensors);
    json_decref(writing.listing);
    json_decref(tokenizer);
    return err;
}
