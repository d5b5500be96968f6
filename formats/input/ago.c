/* SPDX-License-Identifier: Apache-2.0 */
#include "ago.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DAY_S UINT64_C(86400)

/* More could overflow when they are multiplied by a unit. */
#define DIGITS_MAX 9

static const struct {
    const char *word;
    uint64_t length_s;
} units[] = {
    {"m", 60},
    {"min", 60},
    {"minute", 60},
    {"minutes", 60},
    {"h", 3600},
    {"hour", 3600},
    {"hours", 3600},
    {"d", DAY_S},
    {"day", DAY_S},
    {"days", DAY_S},
    {"w", 7 * DAY_S},
    {"week", 7 * DAY_S},
    {"weeks", 7 * DAY_S},
};

static const char *skip_spaces(const char *text)
{
    return text + strspn(text, " ");
}

/* Moves behind the word and its spaces, if the text begins with it. */
static bool take_word(const char **text, const char *word)
{
    const size_t len = strcspn(*text, " ");

    if (len != strlen(word) || strncasecmp(*text, word, len) != 0) {
        return false;
    }
    *text = skip_spaces(*text + len);
    return true;
}

static bool take_span(const char **text, uint64_t *span_s_out)
{
    const size_t digit_count = strspn(*text, "0123456789");
    const uint64_t count = strtoull(*text, NULL, 10);

    if (digit_count == 0 || digit_count > DIGITS_MAX) {
        return false;
    }
    *text = skip_spaces(*text + digit_count);
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        if (take_word(text, units[i].word)) {
            (void)take_word(text, "ago");
            *span_s_out = count * units[i].length_s;
            return true;
        }
    }
    return false;
}

bool fmt_ago_read(const char *text, uint64_t now_s, uint64_t *time_s_out)
{
    uint64_t span_s = now_s % DAY_S;

    text = skip_spaces(text);
    if (take_word(&text, "yesterday")) {
        span_s += DAY_S;
    } else if (!take_word(&text, "today") && !take_span(&text, &span_s)) {
        return false;
    }
    if (*text != '\0') {
        return false;
    }
    *time_s_out = span_s < now_s ? now_s - span_s : 0;
    return true;
}
