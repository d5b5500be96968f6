/* SPDX-License-Identifier: Apache-2.0 */
#include "cues.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/subtitles.h"

/* Lines before the first cue, in a file that doesn't say "WEBVTT". */
#define LEADING_LINES_MAX 4
/* Rolling captions show no more lines at once. */
#define ROLLED_MAX 4

struct cue {
    struct assay_bytes moment;
    struct assay_buffer lines; /* Each is "VOICE<tab>WORDS" and a line feed. */
};

static bool is_digit_at(struct assay_bytes text, size_t pos)
{
    return fmt_chars_is_one_of(assay_ascii_at(text, pos), "0123456789");
}

/* "00:01.000 --> 00:04.000", or SubViewer's "0:00:01.000,0:00:04.000". */
static bool is_timing(struct assay_bytes line)
{
    size_t colon_count = 0;
    size_t len = 0;

    line = assay_ascii_trim(line);
    while (fmt_chars_is_one_of(assay_ascii_at(line, len), "0123456789:.,")) {
        colon_count += line.data[len++] == ':';
    }
    if (!is_digit_at(line, 0) || colon_count == 0) {
        return false;
    }
    return assay_ascii_has(line, assay_ascii_skip_space(line, len), "-->") ||
           (len == line.len && colon_count == 4 &&
            assay_ascii_until(line, 0, ",") < len);
}

bool fmt_cues_are_in(struct assay_bytes text)
{
    if (assay_ascii_has(text, 0, "webvtt")) {
        return true;
    }
    for (size_t i = 0; i < LEADING_LINES_MAX; i++) {
        if (is_timing(assay_ascii_line(&text))) {
            return true;
        }
    }
    return false;
}

/* The name in "<v.loud Ann Birch>". */
static struct assay_bytes voice_of(struct assay_bytes line)
{
    const size_t end = assay_ascii_until(line, 0, ">");

    if (!assay_ascii_has(line, 0, "<v ") && !assay_ascii_has(line, 0, "<v.")) {
        return ASSAY_BYTES_NONE;
    }
    return assay_ascii_slice(line, assay_ascii_until(line, 0, " "), end);
}

/* Adds a line as RECORDS 11.5 reads it, which leaves no tab in it. */
static void add_text(struct assay_bytes line, bool is_webvtt,
                     struct assay_buffer *out)
{
    struct assay_buffer file = {0};
    struct assay_lines words = {0};

    assay_buffer_add(&file, assay_bytes_of("-->\n"));
    assay_buffer_add(&file, line);
    assay_subtitles_read(assay_buffer_bytes(&file), is_webvtt, &words);
    assay_buffer_add(out, assay_buffer_bytes(&words.text));
    assay_buffer_clear_for(&file, out);
    assay_buffer_clear_for(&words.text, out);
}

static void add_line(struct cue *cue, struct assay_bytes line, bool is_webvtt)
{
    const size_t begin = cue->lines.len;

    add_text(voice_of(assay_ascii_trim(line)), is_webvtt, &cue->lines);
    assay_buffer_add_byte(&cue->lines, '\t');
    const size_t words = cue->lines.len;

    add_text(line, is_webvtt, &cue->lines);
    if (cue->lines.len == words) {
        cue->lines.len = begin;
    } else {
        assay_buffer_add_byte(&cue->lines, '\n');
    }
}

/* Where another speaker begins within a line; or its end. */
static size_t next_speaker(struct assay_bytes line)
{
    static const char *const marks[] = {"<v ", "<v.", " >> ", " &gt;&gt; "};

    for (size_t pos = 1; pos < line.len; pos++) {
        for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
            if (assay_ascii_has(line, pos, marks[i])) {
                return pos;
            }
        }
    }
    return line.len;
}

static void add_turns(struct cue *cue, struct assay_bytes line, bool is_webvtt)
{
    while (line.len > 0) {
        const size_t end = next_speaker(line);

        add_line(cue, assay_ascii_slice(line, 0, end), is_webvtt);
        line = assay_ascii_slice(line, end, line.len);
    }
}

/* Takes the next cue that has words off the text. */
static bool take_cue(struct assay_bytes *text, bool is_webvtt, struct cue *cue)
{
    bool is_in_cue = false;

    cue->lines.len = 0;
    while (text->len > 0) {
        struct assay_bytes rest = *text;
        const struct assay_bytes line = assay_ascii_line(&rest);
        const struct assay_bytes trimmed = assay_ascii_trim(line);
        const bool is_blank = line.len == 0 || (!is_webvtt && trimmed.len == 0);

        if (cue->lines.len > 0 && (is_blank || is_timing(line))) {
            break;
        }
        *text = rest;
        if (is_timing(line)) {
            cue->moment = assay_ascii_slice(
                trimmed, 0, assay_ascii_until(trimmed, 0, ".,- \t"));
            is_in_cue = true;
        } else if (is_blank) {
            is_in_cue = false;
        } else if (is_in_cue) {
            add_turns(cue, line, is_webvtt);
        }
    }
    return cue->lines.len > 0;
}

/* The bytes of the first lines of a cue with which the one before has ended. */
static size_t repeated_len(const struct cue *before, const struct cue *cue)
{
    const struct assay_bytes old = assay_buffer_bytes(&before->lines);
    const struct assay_bytes lines = assay_buffer_bytes(&cue->lines);
    size_t repeated = 0;
    size_t len = 0;

    for (size_t i = 0; i < ROLLED_MAX && len < lines.len; i++) {
        len = assay_ascii_until(lines, len, "\n") + 1;
        if (len <= old.len &&
            (len == old.len || old.data[old.len - len - 1] == '\n') &&
            assay_bytes_equal(assay_ascii_slice(old, old.len - len, old.len),
                              assay_ascii_slice(lines, 0, len))) {
            repeated = len;
        }
    }
    return repeated;
}

static void write_cue(const struct cue *cue, size_t begin,
                      struct assay_buffer *out)
{
    struct assay_bytes moment = cue->moment;
    struct assay_bytes rest = assay_ascii_slice(assay_buffer_bytes(&cue->lines),
                                                begin, cue->lines.len);

    while (rest.len > 0) {
        assay_buffer_add(out, moment);
        assay_buffer_add_byte(out, '\t');
        assay_buffer_add(out, assay_ascii_line(&rest));
        assay_buffer_add_byte(out, '\n');
        moment = ASSAY_BYTES_NONE;
    }
}

/* Returns whether the captions roll: a cue repeats a line, and adds another.
 * Otherwise, words that come twice were said twice. */
static bool write_cues(struct assay_bytes text, bool drops_repeats,
                       struct assay_buffer *out)
{
    const bool is_webvtt = assay_ascii_has(text, 0, "webvtt");
    struct cue cues[2] = {0};
    bool rolls = false;

    for (size_t i = 0; take_cue(&text, is_webvtt, &cues[i]); i = 1 - i) {
        const size_t repeated = repeated_len(&cues[1 - i], &cues[i]);

        rolls |= repeated > 0 && repeated < cues[i].lines.len;
        write_cue(&cues[i], drops_repeats ? repeated : 0, out);
    }
    assay_buffer_clear_for(&cues[0].lines, out);
    assay_buffer_clear_for(&cues[1].lines, out);
    return rolls;
}

void fmt_cues_read(struct assay_bytes text, struct assay_buffer *out)
{
    const size_t begin = out->len;

    if (write_cues(text, false, out)) {
        out->len = begin;
        (void)write_cues(text, true, out);
    }
}
