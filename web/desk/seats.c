/* SPDX-License-Identifier: Apache-2.0 */
#include "seats.h"

/* The upload of a key that was silent for so long is dropped. */
#define UPLOAD_IDLE_S 600

#define MINUTE_S 60

/* Far more than a person needs, and a brake on a stolen key. */
static const struct {
    uint64_t at_once;
    uint64_t a_minute;
} limits[WEB_COST_COUNT] = {
    [WEB_COST_CALL] = {3000, 1200},
    [WEB_COST_RECORD] = {2000, 60},
    [WEB_COST_CAPTURE] = {60, 2},
    [WEB_COST_BYTE] = {UINT64_C(1) << 30, UINT64_C(1) << 24},
};

static void drop_upload(struct web_seat *seat)
{
    if (seat->upload != NULL) {
        (void)fclose(seat->upload);
        seat->upload = NULL;
    }
}

static void refill(struct web_seat *seat, uint64_t now_s)
{
    for (size_t i = 0; i < WEB_COST_COUNT && now_s > seat->seen_s; i++) {
        const uint64_t gained =
            (now_s / MINUTE_S - seat->seen_s / MINUTE_S) * limits[i].a_minute;

        seat->spent[i] -= gained < seat->spent[i] ? gained : seat->spent[i];
    }
    /* A slow call brings an old time; a clock that was set back, an older one.
     */
    if (now_s > seat->seen_s || seat->seen_s - now_s > UPLOAD_IDLE_S) {
        seat->seen_s = now_s;
    }
}

/* Finds or makes the key's seat. The caller unlocks the seats. */
static struct web_seat *lock_seat(const struct web_sitter *sitter)
{
    struct web_seats *seats = sitter->seats;
    struct web_seat *oldest = seats->list;
    struct web_seat *found = NULL;

    (void)pthread_mutex_lock(&seats->lock);
    for (size_t i = 0; i < seats->count; i++) {
        struct web_seat *seat = &seats->list[i];

        if (seat->seen_s + UPLOAD_IDLE_S < sitter->now_s) {
            drop_upload(seat);
        }
        found = assay_key_equal(&seat->key, &sitter->key) ? seat : found;
        oldest = seat->seen_s < oldest->seen_s ? seat : oldest;
    }
    if (found == NULL) {
        found = seats->count < WEB_SEATS_MAX ? &seats->list[seats->count++]
                                             : oldest;
        drop_upload(found);
        *found = (struct web_seat){.key = sitter->key};
    }
    refill(found, sitter->now_s);
    return found;
}

void web_seats_init(struct web_seats *seats)
{
    (void)pthread_mutex_init(&seats->lock, NULL);
}

void web_seats_clear(struct web_seats *seats)
{
    for (size_t i = 0; i < seats->count; i++) {
        drop_upload(&seats->list[i]);
    }
    (void)pthread_mutex_destroy(&seats->lock);
}

bool web_seat_spend(const struct web_sitter *sitter, enum web_cost cost,
                    uint64_t amount)
{
    struct web_seat *seat = lock_seat(sitter);
    const bool fits = amount <= limits[cost].at_once - seat->spent[cost];

    seat->spent[cost] += fits ? amount : 0;
    (void)pthread_mutex_unlock(&sitter->seats->lock);
    return fits;
}

bool web_seat_log_in(const struct web_sitter *sitter, uint64_t challenge)
{
    struct web_seat *seat = lock_seat(sitter);
    uint64_t *least = seat->logins;
    bool is_new = true;

    for (size_t i = 0; i < WEB_SEAT_LOGINS; i++) {
        is_new = is_new && seat->logins[i] != challenge;
        least = seat->logins[i] < *least ? &seat->logins[i] : least;
    }
    is_new = is_new && challenge > *least;
    if (is_new) {
        *least = challenge;
    }
    (void)pthread_mutex_unlock(&sitter->seats->lock);
    return is_new;
}

FILE *web_seat_take_upload(const struct web_sitter *sitter)
{
    struct web_seat *seat = lock_seat(sitter);
    FILE *upload = seat->upload;

    seat->upload = NULL;
    (void)pthread_mutex_unlock(&sitter->seats->lock);
    return upload;
}

void web_seat_keep_upload(const struct web_sitter *sitter, FILE *upload)
{
    struct web_seat *seat = lock_seat(sitter);

    drop_upload(seat);
    seat->upload = upload;
    (void)pthread_mutex_unlock(&sitter->seats->lock);
}
