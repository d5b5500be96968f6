/* SPDX-License-Identifier: Apache-2.0 */
#include "container.h"

#define TAG_ORIENTATION 0x0112

/* Far more than a camera writes into one EXIF directory. */
#define ENTRIES_MAX 256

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

static enum byte_order order_at(struct assay_bytes file, uint64_t tiff)
{
    return has(file, tiff, "II") ? LITTLE : BIG;
}

/* Where a tag's value is, in the directory whose offset is at link; or 0. */
static uint64_t find_tag(struct assay_bytes file, uint64_t tiff, uint64_t link,
                         unsigned tag)
{
    const enum byte_order order = order_at(file, tiff);
    const uint64_t directory = tiff + number(file, link, 4, order);
    const uint64_t count = number(file, directory, 2, order);

    for (uint64_t i = 0; i < count && i < ENTRIES_MAX; i++) {
        const uint64_t entry = directory + 2 + 12 * i;

        if (number(file, entry, 2, order) == tag) {
            return entry + 8;
        }
    }
    return 0;
}

/* The orientation in the first directory of the EXIF data at pos. */
static int orientation_at(struct assay_bytes file, uint64_t pos)
{
    const uint64_t tiff = has(file, pos, "Exif") ? pos + 6 : pos;
    const uint64_t at = find_tag(file, tiff, tiff + 4, TAG_ORIENTATION);
    const uint64_t value = number(file, at, 2, order_at(file, tiff));

    return at != 0 && value >= 1 && value <= 8 ? (int)value : 1;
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

/* The first box of a type among those from pos on; else the file's length. */
static uint64_t find_box(struct assay_bytes file, uint64_t pos,
                         const char *type)
{
    while (pos < file.len && !has(file, pos + 4, type)) {
        const uint64_t len = number(file, pos, 4, BIG);

        pos = len < 8 ? file.len : pos + len;
    }
    return pos < file.len ? pos : file.len;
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

bool fmt_container_has_gain_map(struct assay_bytes file)
{
    const uint64_t brands_end = number(file, 0, 4, BIG);

    for (uint64_t pos = 8; pos < brands_end && pos < file.len; pos += 4) {
        if (has(file, pos, "tmap")) {
            return true;
        }
    }
    return false;
}

/* Metadata (cdsc) and auxiliary pictures (auxl) refer to both versions of the
 * photo. Such a reference gets an unknown type, so that no offset changes. */
void fmt_container_drop_gain_map(struct assay_bytes file,
                                 struct assay_buffer *copy_out)
{
    const uint64_t list =
        find_box(file, find_box(file, 0, "meta") + 12, "iref");
    const uint64_t end = list + number(file, list, 4, BIG);
    const unsigned id_len = number(file, list + 8, 1, BIG) == 0 ? 2 : 4;
    uint64_t len = 8;

    assay_buffer_add(copy_out, file);
    for (uint64_t pos = list + 12;
         pos < end && len >= 8 && !copy_out->has_failed; pos += len) {
        len = number(file, pos, 4, BIG);
        if ((has(file, pos + 4, "cdsc") || has(file, pos + 4, "auxl")) &&
            number(file, pos + 8 + id_len, 2, BIG) > 1) {
            copy_out->data[pos + 4] = '_';
        }
    }
}
