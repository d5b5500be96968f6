/* SPDX-License-Identifier: Apache-2.0 */
#include "dictionary.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unicase.h>
#include <unictype.h>
#include <uninorm.h>
#include <unistr.h>

#define KEY_MAX (FMT_DICTIONARY_KEY_SIZE - 1)
#define CHAR_LEN_MAX 4

/* Latin and Greek accents, Arabic vowels, the Devanagari nukta and variation
 * selectors. Other marks are letters in their scripts. */
static bool is_accent(uint32_t c)
{
    return (c >= 0x300 && c <= 0x36f) || (c >= 0x64b && c <= 0x655) ||
           c == 0x93c || (c >= 0xfe00 && c <= 0xfe0f);
}

static uint32_t base_of(uint32_t c)
{
    ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];

    if (c >= 0xff01 && c <= 0xff5e) {
        c = c - 0xff01 + '!';
    }
    while (uc_canonical_decomposition(c, parts) == 2 && is_accent(parts[1])) {
        c = parts[0];
    }
    /* By way of the capital, the dotless i and the final sigma fall in. */
    return uc_tolower(uc_toupper(c));
}

static bool has_letter(struct assay_bytes phrase)
{
    for (size_t pos = 0; pos < phrase.len;) {
        if (uc_is_alpha(assay_text_next(phrase, &pos))) {
            return true;
        }
    }
    return false;
}

/* Without letters, signs are all that tells phrases apart: "-1", "?". */
void fmt_dictionary_key(struct assay_bytes phrase,
                        char key[FMT_DICTIONARY_KEY_SIZE])
{
    const bool keeps_signs = !has_letter(phrase);
    size_t len = 0;

    for (size_t pos = 0; pos < phrase.len && len + CHAR_LEN_MAX <= KEY_MAX;) {
        const uint32_t c = base_of(assay_text_next(phrase, &pos));
        const uint32_t kept =
            UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N |
            (keeps_signs ? UC_CATEGORY_MASK_P | UC_CATEGORY_MASK_S : 0U);

        if (!is_accent(c) && uc_is_general_category_withtable(c, kept)) {
            len += (size_t)u8_uctomb((uint8_t *)key + len, c, CHAR_LEN_MAX);
        }
    }
    key[len] = '\0';
}

void fmt_dictionary_put(struct fmt_dictionary *dictionary,
                        struct assay_bytes phrase, size_t value)
{
    char key[KEY_MAX + 1];

    if (dictionary->entries == NULL) {
        dictionary->entries = json_object();
    }
    fmt_dictionary_key(phrase, key);
    dictionary->has_failed |=
        json_object_set_new_nocheck(dictionary->entries, key,
                                    json_integer((json_int_t)value)) != 0;
}

void fmt_dictionary_put_all(struct fmt_dictionary *dictionary,
                            const char *phrases, size_t value, size_t step)
{
    const struct assay_bytes all = assay_bytes_of(phrases);

    for (size_t pos = 0; pos < all.len; value += step) {
        const size_t end = assay_ascii_until(all, pos, "|");

        fmt_dictionary_put(dictionary, assay_ascii_slice(all, pos, end), value);
        pos = end + 1;
    }
}

size_t fmt_dictionary_find(const struct fmt_dictionary *dictionary,
                           struct assay_bytes phrase)
{
    char key[KEY_MAX + 1];

    if (dictionary->entries == NULL) {
        return 0;
    }
    fmt_dictionary_key(phrase, key);
    return (size_t)json_integer_value(
        json_object_get(dictionary->entries, key));
}

bool fmt_dictionary_is_among(const char *phrases, struct assay_bytes phrase)
{
    const struct assay_bytes all = assay_bytes_of(phrases);
    char key[KEY_MAX + 1];
    char other[KEY_MAX + 1];

    fmt_dictionary_key(phrase, key);
    for (size_t pos = 0; pos < all.len;) {
        const size_t end = assay_ascii_until(all, pos, "|");

        fmt_dictionary_key(assay_ascii_slice(all, pos, end), other);
        if (strcmp(key, other) == 0) {
            return true;
        }
        pos = end + 1;
    }
    return false;
}

void fmt_dictionary_clear(struct fmt_dictionary *dictionary)
{
    json_decref(dictionary->entries);
    dictionary->entries = NULL;
}
