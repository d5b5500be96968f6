/* SPDX-License-Identifier: Apache-2.0 */
#include "container.h"

#define TAG_ORIENTATION 0x0112

enum byte_order { BIG, LITTLE };

/* Bytes behind the end read as zeros. */
static uint64_t number(struct assay_bytes file, uint64_t pos, unsigned len,
                       enum byte_order order)
{
    uint64_t value = 0;

    for (unsigned i = 0; i < len; i++) {
        const uint64_t at = pos + (order == BIG ? i : len - 1 - i);

        value = value << 8 | (at < file.len ? file.data[at] : 0);
    }
    return value;
}

static bool has(struct assay_bytes file, uint64_t pos, const char *word)
{
    return pos + strlen(word) <= file.len &&
           memcmp(file.data + pos, word, strlen(word)) == 0;
}

/* The orientation in the first directory of the EXIF data at pos. */
static int orientation_at(struct assay_bytes file, uint64_t pos)
{
    const uint64_t tiff = has(file, pos, "Exif") ? pos + 6 : pos;
    const enum byte_order order = has(file, tiff, "II") ? LITTLE : BIG;
    const uint64_t directory = tiff + number(file, tiff + 4, 4, order);
    const uint64_t count = number(file, directory, 2, order);

    for (uint64_t i = 0; i < count; i++) {
        const uint64_t entry = directory + 2 + 12 * i;
        const uint64_t value = number(file, entry + 8, 2, order);

        if (number(file, entry, 2, order) == TAG_ORIENTATION) {
            return value >= 1 && value <= 8 ? (int)value : 1;
        }
    }
    return 1;
}

/* libjpeg takes a cut file for whole, and draws the rest in grey. */
static void read_jpeg(struct assay_bytes file, struct fmt_container *found)
{
    for (uint64_t pos = 2; pos + 1 < file.len; pos++) {
        const uint8_t marker = file.data[pos + 1];

        /* Compressed data, padding, or a restart marker. */
        if (file.data[pos] != 0xff || marker < 0xc0 || marker == 0xff ||
            (marker >= 0xd0 && marker <= 0xd8)) {
            continue;
        }
        if (marker == 0xd9) {
            return;
        }
        if (marker == 0xe1 && has(file, pos + 4, "Exif") &&
            found->orientation == 0) {
            found->orientation = orientation_at(file, pos + 4);
        } else if (marker <= 0xc2) {
            found->pixel_count =
                number(file, pos + 5, 2, BIG) * number(file, pos + 7, 2, BIG);
        }
        pos += 1 + number(file, pos + 2, 2, BIG);
    }
    found->is_cut = true;
}

static void read_png(struct assay_bytes file, struct fmt_container *found)
{
    uint64_t pos = 8;

    found->pixel_count = number(file, 16, 4, BIG) * number(file, 20, 4, BIG);
    while (pos < file.len && !has(file, pos + 4, "IEND")) {
        if (has(file, pos + 4, "eXIf") && found->orientation == 0) {
            found->orientation = orientation_at(file, pos + 8);
        }
        pos += 12 + number(file, pos, 4, BIG);
    }
    found->is_cut = pos >= file.len;
}

static void read_webp(struct assay_bytes file, struct fmt_container *found)
{
    found->is_cut = 8 + number(file, 4, 4, LITTLE) > file.len;
    for (uint64_t pos = 12; pos < file.len;
         pos += 8 + (number(file, pos + 4, 4, LITTLE) + 1) / 2 * 2) {
        if (has(file, pos, "EXIF") && found->orientation == 0) {
            found->orientation = orientation_at(file, pos + 8);
        }
    }
}

/* The length of the palette that a GIF's flags at pos announce. */
static uint64_t palette_len(struct assay_bytes file, uint64_t pos)
{
    const uint64_t flags = number(file, pos, 1, BIG);

    return flags & 0x80 ? UINT64_C(6) << (flags & 7) : 0;
}

static uint64_t skip_blocks(struct assay_bytes file, uint64_t pos)
{
    while (pos < file.len && file.data[pos] != 0) {
        pos += 1U + file.data[pos];
    }
    return pos + 1;
}

/* Only the first frame is drawn, so only that must be whole. */
static void read_gif(struct assay_bytes file, struct fmt_container *found)
{
    uint64_t pos = 13 + palette_len(file, 10);

    found->pixel_count =
        number(file, 6, 2, LITTLE) * number(file, 8, 2, LITTLE);
    while (has(file, pos, "!")) {
        pos = skip_blocks(file, pos + 2);
    }
    found->is_cut =
        skip_blocks(file, pos + 11 + palette_len(file, pos + 9)) > file.len;
}

/* What follows the box with the pixels doesn't matter: phones append things. */
static void read_boxes(struct assay_bytes file, struct fmt_container *found)
{
    for (uint64_t pos = 0, len = 0; pos + 8 <= file.len; pos += len) {
        len = number(file, pos, 4, BIG);
        len = len == 1 ? number(file, pos + 8, 8, BIG) : len;
        found->is_cut = len > file.len - pos;
        if (len < 8 || found->is_cut || has(file, pos + 4, "mdat")) {
            return;
        }
    }
}

struct fmt_container fmt_container_read(struct assay_bytes file,
                                        const char *type)
{
    struct fmt_container found = {0};

    if (strcmp(type, "image/jpeg") == 0) {
        read_jpeg(file, &found);
    } else if (strcmp(type, "image/png") == 0) {
        read_png(file, &found);
    } else if (strcmp(type, "image/webp") == 0) {
        read_webp(file, &found);
    } else if (strcmp(type, "image/gif") == 0) {
        read_gif(file, &found);
    } else {
        read_boxes(file, &found);
    }
    found.orientation += found.orientation == 0;
    return found;
}
