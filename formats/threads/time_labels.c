/* SPDX-License-Identifier: Apache-2.0 */
#include "time_labels.h"

#include "protocol/reading/ascii.h"

#define LABELS_MIN 3

enum unit { HOUR, MINUTE, SECOND, UNIT_COUNT };

/* The word for one and for several of each unit, and the word "and". */
static const struct language {
    const char *words[UNIT_COUNT][2];
    const char *joiner;
} languages[] = {
    {{{"hour", "hours"}, {"minute", "minutes"}, {"second", "seconds"}}, "and "},
    {{{"stunde", "stunden"}, {"minute", "minuten"}, {"sekunde", "sekunden"}},
     "und "},
    {{{"hora", "horas"}, {"minuto", "minutos"}, {"segundo", "segundos"}}, "y "},
    {{{"hora", "horas"}, {"minuto", "minutos"}, {"segundo", "segundos"}}, "e "},
    {{{"heure", "heures"}, {"minute", "minutes"}, {"seconde", "secondes"}},
     "et "},
    {{{"ora", "ore"}, {"minuto", "minuti"}, {"secondo", "secondi"}}, "e "},
    {{{"uur", "uur"}, {"minuut", "minuten"}, {"seconde", "seconden"}}, "en "},
    {{{"घंटा", "घंटे"}, {"मिनट", "मिनट"}, {"सेकंड", "सेकंड"}}, "और "},
};

static int digit_at(struct assay_bytes text, size_t pos)
{
    const int byte = assay_ascii_at(text, pos);

    return byte >= '0' && byte <= '9' ? byte - '0' : -1;
}

/* Reads one or two digits; -1 without any. */
static int take_number(struct assay_bytes text, size_t *pos)
{
    int number = digit_at(text, *pos);

    if (number >= 0 && digit_at(text, ++*pos) >= 0) {
        number = 10 * number + digit_at(text, (*pos)++);
    }
    return number;
}

/* The bytes of "1:02" or "1:02:03" at the start; 0 without a time. */
static size_t read_time(struct assay_bytes text, int values[UNIT_COUNT])
{
    size_t pos = 0;
    size_t count = 1;

    values[HOUR] = 0;
    values[MINUTE] = 0;
    values[SECOND] = take_number(text, &pos);
    for (; values[SECOND] >= 0 && count < UNIT_COUNT &&
           assay_ascii_at(text, pos) == ':';
         count++) {
        pos++;
        values[HOUR] = values[MINUTE];
        values[MINUTE] = values[SECOND];
        values[SECOND] = take_number(text, &pos);
    }
    return count > 1 && values[SECOND] >= 0 ? pos : 0;
}

static bool take_word(struct assay_bytes text, size_t *pos, const char *word)
{
    const bool has = assay_ascii_has(text, *pos, word);

    *pos += has ? strlen(word) : 0;
    return has;
}

static size_t skip_spaces(struct assay_bytes text, size_t pos)
{
    do {
        pos = assay_ascii_skip_space(text, pos);
    } while (take_word(text, &pos, "\u00a0") ||
             take_word(text, &pos, "\u202f"));
    return pos;
}

/* Where the label ends that follows a time at pos; 0 without one. */
static size_t end_of_label(struct assay_bytes text, size_t pos,
                           const int values[UNIT_COUNT],
                           const struct language *language)
{
    const bool is_start = values[HOUR] + values[MINUTE] + values[SECOND] == 0;

    for (enum unit unit = is_start ? SECOND : HOUR; unit < UNIT_COUNT; unit++) {
        const char *const *words = language->words[unit];

        if (values[unit] == 0 && !is_start) {
            continue;
        }
        (void)take_word(text, &pos, ",");
        pos = skip_spaces(text, pos);
        (void)take_word(text, &pos, language->joiner);
        if (take_number(text, &pos) != values[unit]) {
            return 0;
        }
        pos = skip_spaces(text, pos);
        if ((values[unit] == 1 || !take_word(text, &pos, words[1])) &&
            !take_word(text, &pos, words[0])) {
            return 0;
        }
    }
    return pos;
}

/* Whether a text begins with a line such as "Chapter 2: Jobs". */
static bool is_chapter(struct assay_bytes text)
{
    static const char *const words[] = {"chapter",  "kapitel",  "capítulo",
                                        "chapitre", "capitolo", "hoofdstuk",
                                        "अध्याय"};
    size_t pos = 0;

    for (size_t i = 0; pos == 0 && i < sizeof(words) / sizeof(words[0]); i++) {
        (void)take_word(text, &pos, words[i]);
    }
    if (pos == 0) {
        return false;
    }
    pos = skip_spaces(text, pos);
    return take_number(text, &pos) > 0 &&
           assay_ascii_at(text, skip_spaces(text, pos)) == ':';
}

/* Returns the bytes of all labels. out may be NULL. */
static size_t remove_labels(struct assay_bytes text,
                            const struct language *language, size_t *count_out,
                            struct assay_buffer *out)
{
    int values[UNIT_COUNT];
    size_t label_len = 0;
    bool is_speech = false; /* It follows a label. */

    *count_out = 0;
    while (text.len > 0) {
        const size_t time_len = read_time(text, values);
        const size_t end =
            time_len > 0 ? end_of_label(text, time_len, values, language) : 0;
        const size_t line_end = assay_ascii_until(text, 0, "\n\f") + 1;

        *count_out += end > 0;
        label_len += end;
        if (out != NULL && (is_speech || !is_chapter(text))) {
            assay_buffer_add(
                out, assay_ascii_slice(text, 0, end > 0 ? time_len : line_end));
            assay_buffer_add(out, assay_bytes_of(end > 0 ? "\n" : ""));
        }
        is_speech = end > 0;
        text = assay_ascii_slice(
            text, end > 0 ? assay_ascii_skip_space(text, end) : line_end,
            text.len);
    }
    return label_len;
}

bool fmt_time_labels_remove(struct assay_bytes text, struct assay_buffer *out)
{
    const struct language *best = NULL;
    size_t best_len = 0;
    size_t count = 0;

    for (size_t i = 0; i < sizeof(languages) / sizeof(languages[0]); i++) {
        const size_t len = remove_labels(text, &languages[i], &count, NULL);

        if (count >= LABELS_MIN && len > best_len) {
            best = &languages[i];
            best_len = len;
        }
    }
    if (best != NULL) {
        (void)remove_labels(text, best, &count, out);
    }
    return best != NULL;
}
