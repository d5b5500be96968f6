/* SPDX-License-Identifier: Apache-2.0 */
#include "tail.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unictype.h>
#include <unistr.h>

static bool is_emoji_part(uint32_t code)
{
    /* The joiner of two emoji, and the selector of a sign's picture. */
    return code == 0x200d || code == 0xfe0f ||
           (code > 0x2000 && uc_is_property_emoji(code));
}

/* Question marks are among the emoji. */
static bool is_denying_emoji(uint32_t code)
{
    return assay_text_is_in(code, U"❌❎✖🚫⛔🙅👎🤥🧢🤡🙄🙃😉💩❓❔⁉");
}

bool search_tail_denies(struct assay_bytes words)
{
    static const char *const stems[] = {
        "fake",    "fals",   "fauss",  "faux",      "hoax",      "myth",
        "untru",   "wrong",  "debunk", "satir",     "sarca",     "mentira",
        "misinf",  "disinf", "desinf", "propagand", "conspira",  "misconce",
        "mislead", "rumor",  "rumour", "nonsense",  "incorrect", "bogus",
        "scam",    "legend", "never",  "dont",      "lüge",      "lÜge"};

    for (size_t pos = 0; pos < words.len; pos++) {
        for (size_t i = 0; i < sizeof(stems) / sizeof(*stems); i++) {
            if (assay_ascii_has(words, pos, stems[i])) {
                return true;
            }
        }
    }
    return false;
}

/* Names and common words have these letters, so they count only at the start of
 * a word of the tag. */
static bool is_denying_tag(struct assay_bytes tag)
{
    static const char *const beginnings[] = {"not",   "nope", "lie", "liar",
                                             "irony", "jok",  "bulo"};

    for (size_t pos = 1; pos < tag.len; pos++) {
        const bool begins_word = pos == 1 || uc_is_upper(tag.data[pos]);

        for (size_t i = 0;
             begins_word && i < sizeof(beginnings) / sizeof(*beginnings); i++) {
            if (assay_ascii_has(tag, pos, beginnings[i])) {
                return true;
            }
        }
    }
    return search_tail_denies(tag);
}

static size_t before_emoji(struct assay_bytes text)
{
    ucs4_t code = 0;
    const uint8_t *last = u8_prev(&code, text.data + text.len, text.data);

    return last != nullptr && is_emoji_part(code) && !is_denying_emoji(code)
               ? (size_t)(last - text.data)
               : text.len;
}

static size_t before_tag_or_link(struct assay_bytes text)
{
    size_t begin = text.len;

    while (begin > 0 && !assay_ascii_is_space(text.data[begin - 1])) {
        begin--;
    }
    const struct assay_bytes run = assay_ascii_slice(text, begin, text.len);
    /* Not "#1", and not the question "#bridge?". */
    const bool is_tag = run.len > 2 && run.data[0] == '#' &&
                        !uc_is_digit(run.data[1]) &&
                        assay_ascii_until(run, 0, "?,:;") == run.len;

    return (is_tag && !is_denying_tag(run)) || assay_ascii_has(run, 0, "http")
               ? begin
               : text.len;
}

size_t search_tail_begin(struct assay_bytes text)
{
    for (size_t len = SIZE_MAX; text.len > 0 && text.len < len;) {
        len = text.len;
        text.len = before_emoji(text);
        text.len = text.len < len ? text.len : before_tag_or_link(text);
        while (text.len > 0 && assay_ascii_is_space(text.data[text.len - 1])) {
            text.len--;
        }
    }
    return text.len;
}
