/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting.h"

#include <sodium.h>
#include <stdlib.h>

/* Enough for the records that fit into 16 MiB. */
#define BUCKETS 8192

/* Sources whose numbers are equal modulo this have one share of the room. Peers
 * are numbered one by one, and far fewer are connected at a time. */
#define SHARES 4096

struct store_waiting {
    struct store_waiter *buckets[BUCKETS];
    struct store_waiter *awake;
    struct store_waiter **last_awake; /* Where the next one is linked. */
    size_t shares[SHARES];            /* What the waiters of sources take. */
    size_t size;
    size_t size_max;
    size_t share_max;
    size_t count;
    /* Ids that a record names are its author's choice; under a random key
     * nobody can choose them so that they meet in one bucket. */
    uint8_t key[crypto_shorthash_KEYBYTES];
};

enum assay_err store_waiting_new(size_t size_max, size_t share_max,
                                 struct store_waiting **waiting_out)
{
    struct store_waiting *waiting = calloc(1, sizeof(*waiting));

    if (waiting == NULL || sodium_init() < 0) {
        free(waiting);
        return ASSAY_E_NOMEM;
    }
    waiting->size_max = size_max;
    waiting->share_max = share_max;
    waiting->last_awake = &waiting->awake;
    crypto_shorthash_keygen(waiting->key);
    *waiting_out = waiting;
    return ASSAY_OK;
}

static void free_list(struct store_waiter *waiter)
{
    while (waiter != NULL) {
        struct store_waiter *next = waiter->next;

        free(waiter);
        waiter = next;
    }
}

void store_waiting_free(struct store_waiting *waiting)
{
    if (waiting == NULL) {
        return;
    }
    for (size_t index = 0; index < BUCKETS; index++) {
        free_list(waiting->buckets[index]);
    }
    free_list(waiting->awake);
    free(waiting);
}

static size_t *share_of(struct store_waiting *waiting, uint64_t source)
{
    return &waiting->shares[source % SHARES];
}

static struct store_waiter **bucket_of(struct store_waiting *waiting,
                                       const struct assay_id *id)
{
    uint8_t hash[crypto_shorthash_BYTES];
    size_t index = 0;

    _Static_assert(sizeof(index) <= sizeof(hash), "the hash must fill it");
    (void)crypto_shorthash(hash, id->hash, sizeof(id->hash), waiting->key);
    memcpy(&index, hash, sizeof(index));
    return &waiting->buckets[index % BUCKETS];
}

bool store_waiting_add(struct store_waiting *waiting,
                       const struct store_arrival *arrival)
{
    size_t size =
        sizeof(struct store_waiter) + arrival->envelope.len + arrival->body.len;
    size_t *share = share_of(waiting, arrival->source);
    struct store_waiter *waiter = NULL;

    if (size <= waiting->size_max - waiting->size &&
        size <= waiting->share_max - *share) {
        waiter = malloc(size);
    }
    if (waiter == NULL) {
        return false;
    }
    *share += size;
    waiting->size += size;
    waiting->count++;
    waiter->size = size;
    waiter->arrival = *arrival;
    store_arrival_copy(&waiter->arrival, waiter->data);
    store_waiting_put_back(waiting, waiter);
    return true;
}

void store_waiting_put_back(struct store_waiting *waiting,
                            struct store_waiter *waiter)
{
    struct store_waiter **bucket = bucket_of(waiting, &waiter->arrival.lacks);

    waiter->next = *bucket;
    *bucket = waiter;
}

void store_waiting_keep_awake(struct store_waiting *waiting,
                              struct store_waiter *waiter)
{
    waiter->next = NULL;
    *waiting->last_awake = waiter;
    waiting->last_awake = &waiter->next;
}

void store_waiting_wake(struct store_waiting *waiting,
                        const struct assay_id *id)
{
    struct store_waiter **link = bucket_of(waiting, id);

    while (*link != NULL) {
        struct store_waiter *waiter = *link;

        if (assay_id_equal(&waiter->arrival.lacks, id)) {
            *link = waiter->next;
            store_waiting_keep_awake(waiting, waiter);
        } else {
            link = &waiter->next;
        }
    }
}

static int compare_cookies(const void *a, const void *b)
{
    const struct store_waiter *const *first = a;
    const struct store_waiter *const *second = b;
    uint64_t one = (*first)->arrival.cookie;
    uint64_t other = (*second)->arrival.cookie;

    return one == other ? 0 : (one < other ? -1 : 1);
}

enum assay_err store_waiting_wake_all(struct store_waiting *waiting)
{
    struct store_waiter **list = NULL;
    size_t count = 0;

    if (waiting->count == 0) {
        return ASSAY_OK;
    }
    list = calloc(waiting->count, sizeof(*list));
    if (list == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t index = 0; index < BUCKETS; index++) {
        for (struct store_waiter *waiter = waiting->buckets[index];
             waiter != NULL; waiter = waiter->next) {
            list[count++] = waiter;
        }
        waiting->buckets[index] = NULL;
    }
    qsort(list, count, sizeof(list[0]), compare_cookies);
    for (size_t index = 0; index < count; index++) {
        store_waiting_keep_awake(waiting, list[index]);
    }
    free(list);
    return ASSAY_OK;
}

struct store_waiter *store_waiting_take(struct store_waiting *waiting)
{
    struct store_waiter *waiter = waiting->awake;

    if (waiter != NULL) {
        waiting->awake = waiter->next;
        if (waiting->awake == NULL) {
            waiting->last_awake = &waiting->awake;
        }
    }
    return waiter;
}

void store_waiting_drop(struct store_waiting *waiting,
                        struct store_waiter *waiter)
{
    *share_of(waiting, waiter->arrival.source) -= waiter->size;
    waiting->size -= waiter->size;
    waiting->count--;
    free(waiter);
}

void store_waiting_forget(struct store_waiting *waiting, uint64_t source)
{
    if (*share_of(waiting, source) == 0) {
        return;
    }
    for (size_t index = 0; index < BUCKETS; index++) {
        struct store_waiter **link = &waiting->buckets[index];

        while (*link != NULL) {
            struct store_waiter *waiter = *link;

            if (waiter->arrival.source == source) {
                *link = waiter->next;
                store_waiting_drop(waiting, waiter);
            } else {
                link = &waiter->next;
            }
        }
    }
}

size_t store_waiting_count(const struct store_waiting *waiting)
{
    return waiting->count;
}

bool store_waiting_has_awake(const struct store_waiting *waiting)
{
    return waiting->awake != NULL;
}
