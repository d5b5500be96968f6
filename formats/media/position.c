/* SPDX-License-Identifier: Apache-2.0 */
#include "position.h"

#include "protocol/bytes.h"
#include "system/files.h"

#include <string.h>

#define CHUNK_SIZE ((size_t)64 << 10)

/* More than either form needs, so that chunks can't cut one in two. */
#define OVERLAP 64

/* A 3GPP box, with its version and flags. */
static const char box[] = "loci\0\0\0\0";

static size_t count_digits(struct assay_bytes text, size_t at)
{
    size_t count = 0;

    while (at + count < text.len && text.data[at + count] >= '0' &&
           text.data[at + count] <= '9') {
        count++;
    }
    return count;
}

/* The end of an angle of ISO 6709, such as +065.4321; or 0 if none is there. */
static size_t skip_angle(struct assay_bytes text, size_t at)
{
    if (at >= text.len || (text.data[at] != '+' && text.data[at] != '-')) {
        return 0;
    }
    const size_t point = at + 1 + count_digits(text, at + 1);

    if (point == at + 1 || point >= text.len || text.data[point] != '.') {
        return 0;
    }
    const size_t decimals = count_digits(text, point + 1);

    return decimals >= 2 ? point + 1 + decimals : 0;
}

static bool is_position_at(struct assay_bytes text, size_t at)
{
    const size_t longitude = skip_angle(text, at);

    if (longitude != 0) {
        return skip_angle(text, longitude) != 0;
    }
    return text.len - at >= sizeof(box) - 1 &&
           memcmp(text.data + at, box, sizeof(box) - 1) == 0;
}

bool fmt_media_has_position(int fd)
{
    uint8_t room[CHUNK_SIZE];
    struct assay_bytes chunk = {room, sizeof(room)};

    for (uint64_t offset = 0; chunk.len == sizeof(room);
         offset += sizeof(room) - OVERLAP) {
        if (system_files_read_at(fd, offset, room, sizeof(room), &chunk.len) !=
            ASSAY_OK) {
            return false;
        }
        for (size_t at = 0; at < chunk.len; at++) {
            if (is_position_at(chunk, at)) {
                return true;
            }
        }
    }
    return false;
}
