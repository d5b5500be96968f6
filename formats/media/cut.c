/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Truncation shows in MP4, QuickTime, 3GP, WebM, Matroska, Ogg, AVI and WAV
 * files that state their length. Only ffmpeg finds a truncated MP3 file, or one
 * without tracks; without ffmpeg, such a file is saved.
 */
#include "cut.h"

#include "kinds.h"
#include "system/files.h"

/* Hours of video in fragments of a second, and an end to a made-up file. */
#define STEPS_MAX 200000

#define OGG_HEADER_SIZE 27
#define OGG_PAGE_MAX (OGG_HEADER_SIZE + 255 + 255 * 255)

/* What lies behind the end of the file reads as zeros. */
static void read_at(int fd, uint64_t offset, uint8_t *out, size_t cap)
{
    size_t len = 0;

    if (system_files_read_at(fd, offset, out, cap, &len) != ASSAY_OK) {
        len = 0;
    }
    memset(out + len, 0, cap - len);
}

static uint64_t big_endian(const uint8_t *bytes, size_t len)
{
    uint64_t number = 0;

    for (size_t i = 0; i < len; i++) {
        number = number << 8 | bytes[i];
    }
    return number;
}

/* Phones append data of their own, so only the boxes of the film count. */
static bool is_cut_mp4(int fd, uint64_t size)
{
    bool has_index = false;
    bool has_data = false;
    uint64_t at = 0;

    for (size_t step = 0; at < size && step < STEPS_MAX; step++) {
        uint8_t box[16];

        read_at(fd, at, box, sizeof(box));
        const bool is_index = memcmp(box + 4, "moov", 4) == 0;
        const bool is_data = memcmp(box + 4, "mdat", 4) == 0;
        uint64_t len = big_endian(box, 4);

        len = len == 1 ? big_endian(box + 8, 8) : len == 0 ? size - at : len;
        if (len > size - at &&
            (is_index || is_data || memcmp(box + 4, "moof", 4) == 0)) {
            return true;
        }
        has_index = has_index || is_index;
        has_data = has_data || is_data;
        at = len < 8 || len > size - at ? size : at + len;
    }
    return !has_index || !has_data;
}

/* The file has two elements, a header and the segment, with ids of 4 bytes. */
static bool is_cut_matroska(int fd, uint64_t size)
{
    uint64_t at = 0;

    for (int element = 0; element < 2 && at <= size; element++) {
        uint8_t head[12];
        size_t width = 1;

        read_at(fd, at, head, sizeof(head));
        while (width < 8 && (head[4] & (0x100 >> width)) == 0) {
            width++;
        }
        const uint64_t unknown = (UINT64_C(1) << (7 * width)) - 1;
        const uint64_t len = big_endian(head + 4, width) & unknown;

        at += 4 + width + (len == unknown ? 0 : len);
    }
    return at > size;
}

/* Writers to a pipe state the largest length, and some are off by a header. */
static bool is_cut_riff(int fd, uint64_t size)
{
    uint8_t head[8];

    read_at(fd, 0, head, sizeof(head));
    const uint8_t turned[] = {head[7], head[6], head[5], head[4]};
    const uint64_t len = big_endian(turned, sizeof(turned));

    return len < 0x7fff0000 && len > size + 64;
}

/* The last page that begins must end, too. */
static bool is_cut_ogg(int fd, uint64_t size)
{
    uint8_t tail[OGG_PAGE_MAX + OGG_HEADER_SIZE + 255];
    const size_t len = size < OGG_PAGE_MAX ? (size_t)size : OGG_PAGE_MAX;

    read_at(fd, size - len, tail, sizeof(tail));
    for (size_t at = len; at-- > 0;) {
        if (memcmp(tail + at, "OggS", sizeof("OggS")) == 0) {
            const size_t count = tail[at + OGG_HEADER_SIZE - 1];
            size_t end = at + OGG_HEADER_SIZE + count;

            for (size_t i = 0; i < count; i++) {
                end += tail[at + OGG_HEADER_SIZE + i];
            }
            return end > len;
        }
    }
    return false;
}

bool fmt_media_is_cut(int fd)
{
    const struct fmt_media_kind *kind = fmt_media_sniff_file(fd);
    struct stat status;

    if (kind == NULL || fstat(fd, &status) != 0) {
        return false;
    }
    const uint64_t size = (uint64_t)status.st_size;

    switch (kind->container) {
    case FMT_CONTAINER_MP4:
        return is_cut_mp4(fd, size);
    case FMT_CONTAINER_MATROSKA:
        return is_cut_matroska(fd, size);
    case FMT_CONTAINER_OGG:
        return is_cut_ogg(fd, size);
    case FMT_CONTAINER_RIFF:
        return is_cut_riff(fd, size);
    case FMT_CONTAINER_OTHER:
        break;
    }
    return false;
}
