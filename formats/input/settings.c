/* SPDX-License-Identifier: Apache-2.0 */
#include "settings.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"

#include <stdio.h>
#include <unictype.h>

/* The quotation marks that open a value, with those that close it. */
static const struct quotation {
    const char *opener;
    const char *closers[2];
} quotations[] = {
    {"\"", {"\"", "\""}}, {"'", {"'", "'"}}, {"“", {"”", "\""}},
    {"„", {"“", "”"}},    {"”", {"”", "”"}}, {"‘", {"’", "'"}},
    {"‚", {"‘", "’"}},    {"’", {"’", "’"}}, {"«", {"»", "»"}},
    {"»", {"«", "»"}},    {"‹", {"›", "›"}}, {"「", {"」", "」"}}};

static struct assay_bytes rest_of(struct assay_bytes text, size_t pos)
{
    return fmt_chars_trimmed(assay_ascii_slice(text, pos, text.len));
}

static bool is_comment_or_empty(struct assay_bytes text)
{
    return text.len == 0 || fmt_chars_is_one_of(text.data[0], ";#");
}

static void set_name(struct assay_bytes text,
                     char name_out[FMT_SETTING_NAME_MAX])
{
    text = fmt_chars_trimmed(text);
    (void)snprintf(name_out, FMT_SETTING_NAME_MAX, "%.*s", (int)text.len,
                   text.data);
    fmt_chars_lower(name_out);
}

static void read_quoted(struct assay_bytes text, const char *const closers[2],
                        struct fmt_setting *setting)
{
    const size_t first = assay_ascii_find(text, 0, closers[0]);
    const size_t second = assay_ascii_find(text, 0, closers[1]);
    const size_t end = first < second ? first : second;
    const size_t after = end + strlen(closers[first < second ? 0 : 1]);

    setting->value = fmt_chars_trimmed(assay_ascii_slice(text, 0, end));
    if (end == text.len) {
        setting->fault = "the value has no closing quotation mark. Add it, or "
                         "put the whole value in marks of another kind";
    } else if (!is_comment_or_empty(rest_of(text, after))) {
        setting->fault = "the value goes on after its closing quotation mark. "
                         "Put the whole value in marks of a kind that it "
                         "doesn't contain";
    }
}

/* A comment begins after a blank, but "#1" is a number. Blanks of other kinds,
 * which come from copying, become spaces in the buffer. */
static void read_bare(struct assay_bytes text, struct assay_buffer *value,
                      struct fmt_setting *setting)
{
    bool is_after_blank = true;
    uint32_t last = 0;

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t code = assay_text_next(text, &pos);
        size_t peek = pos;
        const uint32_t next =
            pos < text.len ? assay_text_next(text, &peek) : ' ';

        if (is_after_blank &&
            (code == ';' || (code == '#' && !uc_is_digit(next)))) {
            setting->may_be_cut |=
                code == '#' && next != '#' && !uc_is_property_white_space(next);
            break;
        }
        /* In other programs, these begin a comment wherever they stand. */
        if (((code == ';' || code == '#') && !uc_is_digit(next)) ||
            (code == '/' && next == '/' && last != ':')) {
            setting->may_be_cut |=
                is_after_blank ||
                assay_ascii_until(text, pos, " \t") < text.len;
        }
        last = code;
        is_after_blank = uc_is_property_white_space(code);
        assay_buffer_add_char(value, is_after_blank ? ' ' : code);
    }
    setting->value = assay_ascii_trim(assay_buffer_bytes(value));
}

static void read_value(struct assay_bytes text, struct assay_buffer *value,
                       struct fmt_setting *setting)
{
    for (size_t i = 0; i < sizeof(quotations) / sizeof(quotations[0]); i++) {
        const struct quotation *marks = &quotations[i];

        if (assay_ascii_has(text, 0, marks->opener)) {
            read_quoted(rest_of(text, strlen(marks->opener)), marks->closers,
                        setting);
            return;
        }
    }
    value->len = 0;
    read_bare(text, value, setting);
}

/* An indented line goes on with a list, unless it has a key or a section. The
 * entries of lists have no "=", but "[::1]:7117" has a bracket. */
static bool continues_list(struct assay_bytes line, struct assay_bytes text)
{
    const size_t end = assay_ascii_until(text, 0, "=]:;#");

    return text.data > line.data &&
           !fmt_chars_is_one_of(assay_ascii_at(text, end), "=]") &&
           !assay_ascii_has(text, end, ": ");
}

/* Returns whether the line has a value or a fault. */
static bool read_line(struct assay_bytes line, struct assay_buffer *value,
                      struct fmt_setting *setting)
{
    const struct assay_bytes text = fmt_chars_trimmed(line);
    const bool is_section = assay_ascii_at(text, 0) == '[';
    const size_t end = assay_ascii_until(text, 0, is_section ? "]" : "=:");

    if (assay_text_check(line, nullptr) != ASSAY_OK) {
        setting->fault = "the line is not plain text. Remove control "
                         "characters, and save the file as UTF-8";
    } else if (is_comment_or_empty(text)) {
        return false;
    } else if (setting->key[0] != '\0' && continues_list(line, text)) {
        read_value(text, value, setting);
    } else if (end == text.len ||
               (is_section && !is_comment_or_empty(rest_of(text, end + 1)))) {
        setting->fault = "the line is neither a [section] nor a key = value";
    } else if (is_section) {
        set_name(assay_ascii_slice(text, 1, end), setting->section);
        setting->key[0] = '\0';
        return false;
    } else {
        set_name(assay_ascii_slice(text, 0, end), setting->key);
        read_value(rest_of(text, end + 1), value, setting);
    }
    return true;
}

enum assay_err fmt_settings_read(struct assay_bytes file, fmt_setting_fn take,
                                 void *context)
{
    struct assay_buffer decoded = {};
    struct assay_buffer value = {};
    struct fmt_setting setting = {};
    bool goes_on = true;

    (void)assay_charset_decode(assay_charset_find(assay_bytes_of("utf-8")),
                               file, &decoded);
    struct assay_bytes rest = assay_buffer_bytes(&decoded);
    /* No code page is guessed, since a path would name another folder. The
     * bytes as they are get the message with their line. */
    if (assay_ascii_contains(rest, "\ufffd")) {
        rest = file;
    }
    while (goes_on && rest.len > 0) {
        setting.line++;
        setting.fault = nullptr;
        setting.may_be_cut = false;
        goes_on = !read_line(assay_ascii_line(&rest), &value, &setting) ||
                  take(context, &setting);
    }
    assay_buffer_clear_for(&value, &decoded);
    const enum assay_err err = assay_buffer_err(&decoded);
    assay_buffer_clear(&decoded);
    return err;
}
