/* SPDX-License-Identifier: Apache-2.0 */
#include "size.h"

#include "../text/characters.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#define UNITS "KMGT"

/* More than any limit has. */
#define DIGITS_MAX 16

bool fmt_size_read(struct assay_bytes text, uint64_t *size_out)
{
    const uint8_t last = text.len == 0 ? 0 : text.data[text.len - 1];
    const char *unit = last == 0 ? NULL : strchr(UNITS, toupper(last));
    const size_t shift =
        unit == NULL ? 0 : 10 * (strlen(UNITS) - strlen(unit) + 1);
    uint64_t number = 0;

    text.len -= unit == NULL ? 0 : 1;
    if (!fmt_chars_number(text, DIGITS_MAX, &number) ||
        number > UINT64_MAX >> shift) {
        return false;
    }
    *size_out = number << shift;
    return true;
}

struct fmt_size fmt_size_of(uint64_t size)
{
    double number = (double)size / 1024;
    struct fmt_size words;
    const char *unit = UNITS;

    while (number >= 1024 && unit[1] != '\0') {
        number /= 1024;
        unit++;
    }
    if (size < 1024) {
        (void)snprintf(words.text, sizeof(words.text), "%" PRIu64 " B", size);
    } else {
        (void)snprintf(words.text, sizeof(words.text), "%.1f %ciB", number,
                       *unit);
    }
    return words;
}
