/* SPDX-License-Identifier: Apache-2.0 */
/* Two fingerprints are of one picture if many spots have nearly the same hash,
 * and one scale and shift lays those spots on each other.
 *
 * A fingerprint has up to 256 spots. They must line up in at least 55% of the
 * overlap. That share is shown as "alike". If more than 12% of the sharp detail
 * then differs on the same background (overlap.h), the pictures share only
 * their layout.
 */
#include "fingerprint.h"

#define DISTANCE_MAX 13 /* Bits of 63. */
#define ANCHORS_MAX 16  /* The closest pairs, from which placings are tried. */
#define SIZE_RATIO_MAX 1.3F
#define SLACK 3.0F /* Pixels. */

/* The overlap is cut into GRID by GRID cells. If fewer than this share of those
 * with spots agree, the pictures have only a banner or a logo in common. */
#define GRID 5
#define SHARE_MIN 0.55F

/* The overlap is at least this part of the smaller picture. */
#define OVERLAP_MIN 0.3F

#define ODD_COLUMNS UINT64_C(0xaaaaaaaaaaaaaaaa)

struct pair {
    const struct fmt_spot *from;
    const struct fmt_spot *to;
    int distance;
};

struct pairs {
    struct pair list[FMT_SPOTS_MAX]; /* The closest first. */
    size_t count;
};

/* Where one picture lies in the other. */
struct placing {
    float scale;
    float x;
    float y;
};

static float larger(float a, float b)
{
    return a > b ? a : b;
}

static float smaller(float a, float b)
{
    return a < b ? a : b;
}

/* Inline; without a flag for the processor, the compiler's own is a call. */
static int count_bits(uint64_t bits)
{
    bits -= bits >> 1 & UINT64_MAX / 3;
    bits = (bits & UINT64_MAX / 5) + (bits >> 2 & UINT64_MAX / 5);
    return (int)(((bits + (bits >> 4)) & UINT64_MAX / 17) *
                     (UINT64_MAX / 255) >>
                 56);
}

static void find_pairs(const struct fmt_fingerprint *from,
                       const struct fmt_fingerprint *to, struct pairs *pairs)
{
    const struct fmt_spot *by_shade[2][FMT_SPOTS_MAX];
    size_t counts[2] = {0, 0};

    for (size_t i = 0; i < to->count; i++) {
        const size_t shade = to->spots[i].hash & 1;

        by_shade[shade][counts[shade]++] = &to->spots[i];
    }
    pairs->count = 0;
    for (size_t i = 0; i < from->count; i++) {
        struct pair pair = {&from->spots[i], NULL, DISTANCE_MAX + 1};
        const size_t shade = pair.from->hash & 1;

        for (size_t j = 0; j < counts[shade]; j++) {
            int distance =
                count_bits(pair.from->hash ^ by_shade[shade][j]->hash);

            if (distance < pair.distance) {
                pair = (struct pair){pair.from, by_shade[shade][j], distance};
            }
        }
        if (pair.to == NULL) {
            continue;
        }
        size_t at = pairs->count++;
        for (; at > 0 && pairs->list[at - 1].distance > pair.distance; at--) {
            pairs->list[at] = pairs->list[at - 1];
        }
        pairs->list[at] = pair;
    }
}

static bool agrees(struct placing placing, const struct pair *pair)
{
    const float size = pair->from->size * placing.scale;
    const float dx = pair->from->x * placing.scale + placing.x - pair->to->x;
    const float dy = pair->from->y * placing.scale + placing.y - pair->to->y;
    const float slack = SLACK * larger(placing.scale, 1);

    return dx * dx + dy * dy < slack * slack &&
           size < pair->to->size * SIZE_RATIO_MAX &&
           pair->to->size < size * SIZE_RATIO_MAX;
}

/* The placing that two pairs suggest; returns how many pairs agree with it. */
static size_t try_placing(const struct pairs *pairs, const struct pair *a,
                          const struct pair *b, struct placing *placing)
{
    const float dx = b->from->x - a->from->x;
    const float dy = b->from->y - a->from->y;
    size_t count = 0;

    placing->scale = (dx * (b->to->x - a->to->x) + dy * (b->to->y - a->to->y)) /
                     larger(dx * dx + dy * dy, 1);
    placing->x = a->to->x - a->from->x * placing->scale;
    placing->y = a->to->y - a->from->y * placing->scale;
    if (!agrees(*placing, a) || !agrees(*placing, b)) {
        return 0;
    }
    for (size_t i = 0; i < pairs->count; i++) {
        count += agrees(*placing, &pairs->list[i]);
    }
    return count;
}

/* The bit of the cell in which a spot comes to lie; 0 outside the overlap. */
static uint64_t cell_of(const struct fmt_overlap *overlap,
                        struct placing placing, const struct fmt_spot *spot)
{
    const float x = (spot->x * placing.scale + placing.x - overlap->x) * GRID /
                    overlap->width;
    const float y = (spot->y * placing.scale + placing.y - overlap->y) * GRID /
                    overlap->height;

    return x >= 0 && x < GRID && y >= 0 && y < GRID
               ? UINT64_C(1) << ((int)y * GRID + (int)x)
               : 0;
}

/* The cells that have two spots or more. */
static uint64_t cells_of(const struct fmt_overlap *overlap,
                         struct placing placing,
                         const struct fmt_fingerprint *fingerprint)
{
    uint64_t once = 0;
    uint64_t twice = 0;

    for (size_t i = 0; i < fingerprint->count; i++) {
        const uint64_t cell = cell_of(overlap, placing, &fingerprint->spots[i]);

        twice |= once & cell;
        once |= cell;
    }
    return twice;
}

/* Fits a placing to all pairs that agree with it, by least squares. */
static struct placing refined(const struct pairs *pairs, struct placing placing)
{
    struct fmt_spot from = {0};
    struct fmt_spot to = {0};
    float count = 0;
    float squares = 0;
    float products = 0;

    for (size_t i = 0; i < pairs->count; i++) {
        const struct pair *pair = &pairs->list[i];

        if (agrees(placing, pair)) {
            const float dx = pair->from->x - from.x;
            const float dy = pair->from->y - from.y;

            count++;
            from.x += dx / count;
            from.y += dy / count;
            to.x += (pair->to->x - to.x) / count;
            to.y += (pair->to->y - to.y) / count;
            squares +=
                dx * (pair->from->x - from.x) + dy * (pair->from->y - from.y);
            products += dx * (pair->to->x - to.x) + dy * (pair->to->y - to.y);
        }
    }
    const float scale =
        squares > 1 && products > 0 ? products / squares : placing.scale;
    return count == 0 ? placing
                      : (struct placing){scale, to.x - from.x * scale,
                                         to.y - from.y * scale};
}

static struct fmt_overlap overlap_of(const struct fmt_fingerprint *asked,
                                     struct placing placing,
                                     const struct fmt_fingerprint *saved)
{
    const float x = larger(placing.x, 0);
    const float y = larger(placing.y, 0);

    return (struct fmt_overlap){
        x, y,
        smaller(placing.x + asked->width * placing.scale, saved->width) - x,
        smaller(placing.y + asked->height * placing.scale, saved->height) - y};
}

static float share_of(const struct pairs *pairs,
                      const struct fmt_fingerprint *asked,
                      struct placing placing,
                      const struct fmt_fingerprint *saved)
{
    const float width = asked->width * placing.scale;
    const float height = asked->height * placing.scale;
    const struct fmt_overlap overlap = overlap_of(asked, placing, saved);
    uint64_t agreed = 0;

    if (overlap.width * overlap.height <=
        OVERLAP_MIN * smaller(width * height, saved->width * saved->height)) {
        return 0;
    }
    for (size_t i = 0; i < pairs->count; i++) {
        if (agrees(placing, &pairs->list[i])) {
            agreed |= cell_of(&overlap, placing, pairs->list[i].from);
        }
    }
    const uint64_t both = cells_of(&overlap, placing, asked) &
                          cells_of(&overlap, (struct placing){1, 0, 0}, saved);
    const float share = (float)count_bits(agreed) /
                        larger((float)count_bits(both | agreed), GRID);
    return share < SHARE_MIN ? 0 : share;
}

static float compare(const struct fmt_fingerprint *asked,
                     const struct fmt_fingerprint *saved,
                     struct fmt_placing *placing_out)
{
    struct pairs pairs;
    struct placing best = {1, 0, 0};
    size_t best_count = 0;

    find_pairs(asked, saved, &pairs);
    for (size_t i = 0; i < pairs.count && i < ANCHORS_MAX; i++) {
        for (size_t j = 0; j < i; j++) {
            struct placing placing;
            size_t count =
                try_placing(&pairs, &pairs.list[j], &pairs.list[i], &placing);

            if (count > best_count) {
                best = placing;
                best_count = count;
            }
        }
    }
    if (best_count < FMT_SPOTS_MIN) {
        return 0;
    }
    const struct placing exact = refined(&pairs, refined(&pairs, best));
    placing_out->scale = exact.scale;
    placing_out->x = exact.x;
    placing_out->y = exact.y;
    placing_out->overlap = overlap_of(asked, exact, saved);
    return share_of(&pairs, asked, best, saved);
}

static void mirror(struct fmt_fingerprint *fingerprint)
{
    for (size_t i = 0; i < fingerprint->count; i++) {
        fingerprint->spots[i].x =
            fingerprint->width - 1 - fingerprint->spots[i].x;
        fingerprint->spots[i].hash ^= ODD_COLUMNS;
    }
}

/* Turns by a right angle: exchanges rows and columns, and mirrors. */
static void turn(struct fmt_fingerprint *fingerprint)
{
    const float width = fingerprint->width;

    fingerprint->width = fingerprint->height;
    fingerprint->height = width;
    for (size_t i = 0; i < fingerprint->count; i++) {
        const struct fmt_spot old = fingerprint->spots[i];
        uint64_t hash = 0;

        for (unsigned bit = 0; bit < 64; bit++) {
            hash |= (old.hash >> bit & 1) << (bit % 8 * 8 + bit / 8);
        }
        fingerprint->spots[i] =
            (struct fmt_spot){hash, old.y, old.x, old.size, old.strength};
    }
    mirror(fingerprint);
}

float fmt_fingerprint_likeness(const struct fmt_fingerprint *asked,
                               const struct fmt_fingerprint *saved,
                               struct fmt_placing *placing_out)
{
    struct fmt_fingerprint moved = *asked;
    float best = 0;

    /* Four turns, and four more in the mirror. */
    for (int i = 0; i < 8; i++) {
        if (i == 4) {
            moved = *asked;
            mirror(&moved);
        }
        struct fmt_placing placing = {.is_mirrored = i >= 4,
                                      .turn_count = i % 4};
        const float share = compare(&moved, saved, &placing);
        if (share > best) {
            best = share;
            *placing_out = placing;
        }
        turn(&moved);
    }
    return best;
}
