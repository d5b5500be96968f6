/* SPDX-License-Identifier: Apache-2.0 */
#include "table.h"

#include "system/files.h"

#include <errno.h>
#include <sodium.h>
#include <sys/mman.h>

/* The times of modification of a table that was found whole, or damaged. */
static constexpr time_t WHOLE_S = 1000000000;
static constexpr time_t DAMAGED_S = 900000000;

static bool has_sound_head(const struct search_table_head *head, size_t size)
{
    return memcmp(head->magic, SEARCH_TABLE_MAGIC,
                  sizeof(SEARCH_TABLE_MAGIC)) == 0 &&
           head->slot_count > head->token_count &&
           (head->slot_count & (head->slot_count - 1)) == 0 &&
           search_table_size(head) == size;
}

static bool is_whole(const struct search_table_head *head, int fd,
                     time_t modified_s)
{
    uint8_t checksum[sizeof(head->checksum)];

    if (modified_s == WHOLE_S || modified_s == DAMAGED_S) {
        return modified_s == WHOLE_S;
    }
    search_table_checksum(head, checksum);
    const bool is = memcmp(checksum, head->checksum, sizeof(checksum)) == 0;
    const struct timespec times[] = {{.tv_nsec = UTIME_OMIT},
                                     {.tv_sec = is ? WHOLE_S : DAMAGED_S}};

    (void)futimens(fd, times);
    return is;
}

enum assay_err search_table_open(int folder, bool checks,
                                 struct search_table *table_out)
{
    struct stat info = {};
    int fd = -1;
    enum assay_err err =
        system_files_open(folder, SEARCH_TABLE_FILE, &fd, &info);
    const size_t size = (size_t)info.st_size;

    if (err != ASSAY_OK || size < sizeof(*table_out->head)) {
        system_files_close(fd);
        return err == ASSAY_OK ? ASSAY_E_CORRUPT : err;
    }
    struct search_table table = {
        .head = mmap(nullptr, size, PROT_READ, MAP_SHARED, fd, 0),
        .size = size};

    if (table.head == MAP_FAILED) {
        err = system_files_err(errno);
    } else if (!has_sound_head(table.head, size) ||
               !is_whole(table.head, fd, checks ? 0 : info.st_mtime)) {
        search_table_close(&table);
        err = ASSAY_E_CORRUPT;
    } else {
        table.slots = (const void *)(table.head + 1);
        table.rows = (const void *)(table.slots + table.head->slot_count);
        *table_out = table;
    }
    system_files_close(fd);
    return err;
}

void search_table_close(struct search_table *table)
{
    if (table->head != nullptr) {
        (void)munmap(table->head, table->size);
    }
    *table = (struct search_table){};
}

size_t search_table_size(const struct search_table_head *head)
{
    return sizeof(*head) + head->slot_count * sizeof(struct search_table_slot) +
           head->token_count * sizeof(struct search_table_row);
}

void search_table_checksum(const struct search_table_head *head,
                           uint8_t checksum_out[8])
{
    static const uint8_t key[crypto_shorthash_KEYBYTES] = {};
    const size_t begin = offsetof(struct search_table_head, token_count);

    (void)crypto_shorthash(checksum_out, (const uint8_t *)head + begin,
                           search_table_size(head) - begin, key);
}

/* The search ends even in a table whose disk has damaged it. */
size_t search_table_find(const struct search_table *table, uint64_t hash)
{
    const size_t mask = table->head->slot_count - 1;
    size_t at = (hash ^ hash >> 24) & mask;

    for (size_t left = mask; left > 0 && table->slots[at].token != 0 &&
                             table->slots[at].hash != hash >> 32;
         left--) {
        at = (at + 1) & mask;
    }
    return at;
}

void search_table_add(const struct search_table *table, uint32_t token,
                      float sum[restrict SEARCH_TABLE_DIMENSIONS])
{
    const struct search_table_row *row =
        &table->rows[token < table->head->token_count ? token : 0];
    const size_t half = sizeof(row->numbers);

    for (size_t i = 0; i < half; i++) {
        sum[i] +=
            row->scale * (float)((row->numbers[i] & 15) - SEARCH_TABLE_ZERO);
        sum[half + i] +=
            row->scale * (float)((row->numbers[i] >> 4) - SEARCH_TABLE_ZERO);
    }
}
