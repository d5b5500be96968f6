/* SPDX-License-Identifier: Apache-2.0 */
#include "convert.h"

#include "system/files.h"
#include "table.h"
#include "tokens.h"
#include "vector.h"

#include <jansson.h>
#include <stdlib.h>
#include <unistd.h>

#define DIMENSIONS SEARCH_TABLE_DIMENSIONS

/* By so much the makers score an unknown letter below the rarest token. */
#define UNKNOWN_PENALTY 10

struct moments {
    double sums[DIMENSIONS];
    double squares[DIMENSIONS];
};

static void add_token(struct search_table_head *head, uint32_t token,
                      const json_t *entry)
{
    struct search_table_slot *slots = (void *)(head + 1);
    const struct assay_bytes text =
        assay_bytes_of(json_string_value(json_array_get(entry, 0)));
    const float score = (float)json_number_value(json_array_get(entry, 1));
    uint32_t *len_max = search_tokens_begins_word(text, 0)
                            ? &head->first_len_max
                            : &head->inner_len_max;
    uint64_t hash = SEARCH_TABLE_HASH_SEED;

    for (size_t i = 0; i < text.len; i++) {
        hash = search_table_hash(hash, text.data[i]);
    }
    slots[search_table_find(
        &(struct search_table){.head = head, .slots = slots}, hash)] =
        (struct search_table_slot){(uint32_t)(hash >> 32), token, score};
    *len_max = text.len > *len_max ? (uint32_t)text.len : *len_max;
    if (score - UNKNOWN_PENALTY < head->unknown_score) {
        head->unknown_score = score - UNKNOWN_PENALTY;
    }
}

static void set_row(struct search_table_row *row,
                    const float values[DIMENSIONS], struct moments *moments)
{
    float largest = 0;
    float square = 0;

    for (size_t i = 0; i < DIMENSIONS; i++) {
        const float size = values[i] < 0 ? -values[i] : values[i];

        largest = size > largest ? size : largest;
        square += size * size;
    }
    const float inverse_length = search_vector_inverse_root(square);

    row->scale = largest / (SEARCH_TABLE_ZERO - 1);
    for (size_t i = 0; i < DIMENSIONS; i++) {
        const float steps = largest > 0 ? values[i] / row->scale : 0;
        const unsigned number = (unsigned)(steps + SEARCH_TABLE_ZERO + 0.5F);
        const double unit = values[i] * inverse_length;

        row->numbers[i % sizeof(row->numbers)] |=
            (uint8_t)(i < sizeof(row->numbers) ? number : number << 4);
        moments->sums[i] += unit;
        moments->squares[i] += unit * unit;
    }
}

/* The file's one tensor fills its end. Its numbers are little-endian floats. */
static enum assay_err add_rows(struct search_table_head *head, int fd)
{
    struct search_table_slot *slots = (void *)(head + 1);
    struct search_table_row *rows = (void *)(slots + head->slot_count);
    struct moments moments = {};
    float values[DIMENSIONS];

    if (lseek(fd, -(off_t)(head->token_count * sizeof(values)), SEEK_END) < 0) {
        return ASSAY_E_MALFORMED;
    }
    for (size_t token = 0; token < head->token_count; token++) {
        if (read(fd, values, sizeof(values)) != sizeof(values)) {
            return ASSAY_E_IO;
        }
        set_row(&rows[token], values, &moments);
    }
    for (size_t i = 0; i < DIMENSIONS; i++) {
        const double mean = moments.sums[i] / head->token_count;

        head->means[i] = (float)mean;
        head->inverse_deviations[i] = search_vector_inverse_root(
            (float)(moments.squares[i] / head->token_count - mean * mean));
    }
    return ASSAY_OK;
}

/* The rows are still zeros. NULL without memory. */
static struct search_table_head *new_table(const json_t *vocabulary)
{
    struct search_table_head first = {.magic = SEARCH_TABLE_MAGIC,
                                      .token_count =
                                          (uint32_t)json_array_size(vocabulary),
                                      .slot_count = 1};

    while (first.slot_count < 2 * first.token_count) {
        first.slot_count *= 2;
    }
    struct search_table_head *head = calloc(1, search_table_size(&first));

    if (head != nullptr) {
        *head = first;
    }
    for (uint32_t token = SEARCH_TOKEN_UNKNOWN + 1;
         head != nullptr && token < first.token_count; token++) {
        add_token(head, token, json_array_get(vocabulary, token));
    }
    return head;
}

enum assay_err search_model_convert(int tokenizer_fd, int weights_fd,
                                    int out_fd)
{
    struct assay_buffer text = {};
    enum assay_err err =
        lseek(tokenizer_fd, 0, SEEK_SET) == 0
            ? system_files_load(tokenizer_fd, INT32_MAX, -1, &text)
            : ASSAY_E_IO;
    json_t *tokenizer = json_loadb((const char *)assay_buffer_bytes(&text).data,
                                   text.len, 0, nullptr);
    struct search_table_head *head = new_table(
        json_object_get(json_object_get(tokenizer, "model"), "vocab"));

    json_decref(tokenizer);
    assay_buffer_clear(&text);
    /* The file is the makers', so jansson can only have lacked memory. */
    if (head == nullptr || head->token_count == 0) {
        free(head);
        return err == ASSAY_OK ? ASSAY_E_NOMEM : err;
    }
    err = add_rows(head, weights_fd);
    if (err == ASSAY_OK) {
        search_table_checksum(head, head->checksum);
        err = system_files_write(out_fd,
                                 (struct assay_bytes){(const uint8_t *)head,
                                                      search_table_size(head)});
    }
    free(head);
    return err;
}
