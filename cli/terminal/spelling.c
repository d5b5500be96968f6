/* SPDX-License-Identifier: Apache-2.0 */
#include "spelling.h"

#include "protocol/text.h"

#include <unictype.h>
#include <unistr.h>

#define MIDDLE_DOT 0xb7
#define NON_JOINER 0x200c
#define JOINER 0x200d
#define TAG_FIRST 0xe0020
#define TAG_LAST 0xe007f

/* Characters that are looked at on each side: a letter with its marks. */
#define REACH_MAX 6

/* What stands on one side of a character; 0 for nothing. */
struct side {
    ucs4_t nearest;
    ucs4_t base; /* The nearest that is not a mark. */
};

static bool is_letter(ucs4_t code_point)
{
    return uc_is_general_category_withtable(code_point, UC_CATEGORY_MASK_L) &&
           !assay_text_is_hidden(code_point);
}

static bool is_mark(ucs4_t code_point)
{
    return uc_is_general_category_withtable(code_point, UC_CATEGORY_MASK_M) ||
           uc_is_property_emoji_modifier(code_point);
}

/* Notes the next character outwards. Returns whether to look further. */
static bool note(struct side *side, ucs4_t code_point)
{
    side->nearest = side->nearest == 0 ? code_point : side->nearest;
    side->base = is_mark(code_point) ? 0 : code_point;
    return is_mark(code_point);
}

static struct side side_before(struct assay_bytes text, size_t pos)
{
    struct side side = {0, 0};
    const uint8_t *at = text.data + pos;
    ucs4_t code_point = 0;

    for (int i = 0; i < REACH_MAX; i++) {
        at = u8_prev(&code_point, at, text.data);
        if (at == NULL || !note(&side, code_point)) {
            break;
        }
    }
    return side;
}

static struct side side_after(struct assay_bytes text, size_t pos)
{
    struct side side = {0, 0};

    for (int i = 0; i < REACH_MAX && pos < text.len; i++) {
        if (!note(&side, assay_text_next(text, &pos))) {
            break;
        }
    }
    return side;
}

static bool joins(ucs4_t letter, int direction)
{
    int type = uc_joining_type(letter);

    return type == direction || type == UC_JOINING_TYPE_D;
}

static bool is_virama_of(ucs4_t mark, ucs4_t letter)
{
    return uc_combining_class(mark) == UC_CCC_VR && is_letter(letter) &&
           uc_script(mark) == uc_script(letter);
}

/* The contexts A1, A2 and B of UAX #31, section 2.3, and the emoji sequences of
 * UTS #51. Prose needs three more than identifiers do: a non-joiner after the
 * virama that ends a word (Malayalam), a joiner before a virama (Bengali,
 * Sinhala), and the joined form of a letter alone (Persian abbreviations). */
static bool needs_joiner(ucs4_t joiner, struct side before, struct side after)
{
    if (is_virama_of(before.nearest, before.base)) {
        return !is_mark(after.nearest);
    }
    if (joins(before.base, UC_JOINING_TYPE_L)) {
        return joins(after.base, UC_JOINING_TYPE_R) == (joiner == NON_JOINER);
    }
    return joiner == JOINER &&
           (is_virama_of(after.nearest, before.base) ||
            (uc_is_property_extended_pictographic(before.base) &&
             uc_is_property_extended_pictographic(after.nearest)));
}

/* Tags can hide any text, so only the flags that fonts have are let through:
 * England, Scotland and Wales. */
static bool is_in_flag(struct assay_bytes text, size_t pos)
{
#define FLAG(tags) "\U0001f3f4\U000e0067\U000e0062" tags "\U000e007f"
    static const char *const flags[] = {FLAG("\U000e0065\U000e006e\U000e0067"),
                                        FLAG("\U000e0073\U000e0063\U000e0074"),
                                        FLAG("\U000e0077\U000e006c\U000e0073")};
    const size_t len = strlen(flags[0]);

    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        for (size_t start = pos < len ? 0 : pos - len + 1;
             start < pos && start + len <= text.len; start++) {
            if (memcmp(text.data + start, flags[i], len) == 0) {
                return true;
            }
        }
    }
    return false;
}

bool cli_spelling_needs(struct assay_bytes text, size_t pos)
{
    size_t end = pos;
    const ucs4_t code_point = assay_text_next(text, &end);

    if (code_point == NON_JOINER || code_point == JOINER) {
        return needs_joiner(code_point, side_before(text, pos),
                            side_after(text, end));
    }
    /* Catalan words and foreign names in Chinese have it. The dot that parts
     * our own lines stands between spaces. */
    if (code_point == MIDDLE_DOT) {
        return is_letter(side_before(text, pos).base) &&
               is_letter(side_after(text, end).nearest);
    }
    return code_point >= TAG_FIRST && code_point <= TAG_LAST &&
           is_in_flag(text, pos);
}
