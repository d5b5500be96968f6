/* SPDX-License-Identifier: Apache-2.0 */
#include "moment.h"

#include "protocol/limits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PARTS_MAX 3
#define DIGITS_MAX 7

bool fmt_moment_read(const char *text, uint32_t *moment_s_out)
{
    uint64_t moment_s = 0;

    for (size_t part = 0; part < PARTS_MAX; part++) {
        const size_t count = strspn(text, "0123456789");
        const uint64_t number = strtoull(text, NULL, 10);

        if (count == 0 || count > DIGITS_MAX ||
            (part > 0 && (count != 2 || number >= 60))) {
            return false;
        }
        moment_s = 60 * moment_s + number;
        if (text[count] == '\0' && moment_s <= ASSAY_POSITION_MAX) {
            *moment_s_out = (uint32_t)moment_s;
            return true;
        }
        if (text[count] != ':') {
            return false;
        }
        text += count + 1;
    }
    return false;
}

void fmt_moment_write(uint32_t moment_s, char text_out[FMT_MOMENT_SIZE])
{
    const unsigned hours = moment_s / 3600;
    const unsigned minutes = moment_s / 60 % 60;

    if (hours > 0) {
        (void)snprintf(text_out, FMT_MOMENT_SIZE, "%u:%02u:%02u", hours,
                       minutes, moment_s % 60);
    } else {
        (void)snprintf(text_out, FMT_MOMENT_SIZE, "%u:%02u", minutes,
                       moment_s % 60);
    }
}
