/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A title stays the first paragraph of the reasons if it repeats the claim or
 * asks a question, since it would lead with the rumour, and if the reasons
 * already begin with it. A title that has once been the first paragraph stays
 * there. In a file, a new title alone, without reasons, changes nothing.
 */
#include "titles.h"

#include "formats/tables/dictionary.h"
#include "headlines.h"
#include "protocol/reading/ascii.h"

/* As in "Mountain Pass: no permit was refused". */
#define TOPIC_WORDS_MAX 2

/* Takes the first word off a text, in the form in which it is compared. */
static void cut_word(struct assay_bytes *text,
                     char word_out[FMT_DICTIONARY_KEY_SIZE])
{
    const size_t end = assay_ascii_until(*text, 0, " ");

    fmt_dictionary_key(assay_ascii_slice(*text, 0, end), word_out);
    *text = assay_ascii_slice(*text, end + 1, text->len);
}

static bool has_word(struct assay_bytes text, const char *word)
{
    char other[FMT_DICTIONARY_KEY_SIZE] = "";

    while (text.len > 0 && strcmp(other, word) != 0) {
        cut_word(&text, other);
    }
    return strcmp(other, word) == 0;
}

static bool has_only_words_of(struct assay_bytes text, struct assay_bytes claim)
{
    char of_claim[FMT_DICTIONARY_KEY_SIZE];
    char letters[FMT_DICTIONARY_KEY_SIZE];
    bool has_own_word = false;

    fmt_dictionary_key(claim, of_claim);
    fmt_dictionary_key(text, letters);
    /* Some scripts have no spaces between their words. */
    if (strstr(of_claim, letters) != NULL) {
        return true;
    }
    while (!has_own_word && text.len > 0) {
        cut_word(&text, letters);
        has_own_word = !has_word(claim, letters);
    }
    return !has_own_word;
}

static size_t count_words(struct assay_bytes text)
{
    char word[FMT_DICTIONARY_KEY_SIZE];
    size_t count = 0;

    while (text.len > 0) {
        cut_word(&text, word);
        count += word[0] != '\0';
    }
    return count;
}

/* A part of a title, without the separator that begins it, such as " - ". */
static struct assay_bytes part_of(struct assay_bytes title, size_t start,
                                  size_t end)
{
    const size_t space = assay_ascii_until(title, start + 1, " ");
    const bool has_separator =
        start > 0 && space < end && space - start <= strlen("–");

    return assay_ascii_slice(title, has_separator ? space + 1 : start, end);
}

static bool has_colon(struct assay_bytes title, size_t at)
{
    return assay_ascii_has(title, at, ":") || assay_ascii_has(title, at, "：");
}

/* Whether a part of a title is just a topic before a colon, or the site's name.
 */
static bool is_aside(struct assay_bytes title, size_t start, size_t end)
{
    const struct assay_bytes part = part_of(title, start, end);

    return count_words(part) <= TOPIC_WORDS_MAX && 2 * part.len < title.len &&
           (has_colon(title, end) || (start > 0 && !has_colon(title, start)));
}

/* Whether a title has the whole claim in it, or nothing but words of the claim
 * beside a label and the site's name. */
static bool repeats_claim(struct assay_bytes title, struct assay_bytes claim)
{
    char of_claim[FMT_DICTIONARY_KEY_SIZE];
    char letters[FMT_DICTIONARY_KEY_SIZE];

    fmt_dictionary_key(claim, of_claim);
    fmt_dictionary_key(title, letters);
    bool repeats = strstr(letters, of_claim) != NULL;

    for (size_t start = 0; !repeats && start < title.len;) {
        const size_t end = import_headlines_part_end(title, start);

        repeats = !is_aside(title, start, end) &&
                  has_only_words_of(part_of(title, start, end), claim);
        start = end;
    }
    return repeats;
}

static bool is_question(struct assay_bytes title)
{
    static const char *const marks[] = {"?", "？", "؟"};
    bool has_mark = false;

    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        has_mark |= assay_ascii_contains(title, marks[i]);
    }
    return has_mark;
}

bool import_title_may_lead(struct assay_bytes title, struct assay_bytes claim)
{
    return !is_question(title) && !repeats_claim(title, claim);
}
