/* SPDX-License-Identifier: Apache-2.0 */
#include "loose.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "snippet.h"
#include "system/array.h"
#include "typos.h"

/* Words that may have a typing error; each costs some hundred look-ups. */
#define TYPO_WORDS_MAX 4

/* A word without spaces has at least two syllables, or three letters. */
#define SYLLABLES_FROM 0x3400
#define WIDTH_MAX 3

#define BIT(index) (UINT32_C(1) << (index))

struct spelling {
    char (*words)[SEARCH_WORD_MAX + 1];
    size_t count;
};

/* Of one claim. The sets have a bit for each typed word. */
struct scan {
    struct search_loose *loose;
    struct search_reader reader;
    uint32_t as_forms;
    uint32_t as_typos;
    bool marks_typos;
    struct search_word last[WIDTH_MAX]; /* The latest first. */
    struct assay_buffer marks;
};

static void put(struct assay_buffer *out, const char *text)
{
    assay_buffer_add(out, assay_bytes_of(text));
}

static void take_word(void *context, const struct search_word *word,
                      bool is_compound)
{
    struct search_loose *loose = context;

    (void)is_compound;
    if (loose->count < SEARCH_LOOSE_MAX) {
        loose->words[loose->count] = *word;
        for (size_t i = 0; i <= SEARCH_WRITINGS; i++) {
            memcpy(loose->spellings[i][loose->count], word->folded,
                   word->len + 1);
        }
    }
    loose->count++;
}

static void take_spelling(void *context, const struct search_word *word,
                          bool is_compound)
{
    struct spelling *spelling = context;

    (void)is_compound;
    if (spelling->count < SEARCH_LOOSE_MAX) {
        memcpy(spelling->words[spelling->count++], word->folded, word->len + 1);
    }
}

static void set_widths(struct search_loose *loose)
{
    const struct search_word *words = loose->words;

    for (size_t begin = 0, end = 1; begin < loose->count; begin = end++) {
        size_t pos = 0;

        if (!words[begin].is_unspaced) {
            continue;
        }
        while (end < loose->count && words[end].is_unspaced &&
               words[end].begin == words[end - 1].end) {
            end++;
        }
        size_t width =
            assay_text_next(words[begin].written, &pos) >= SYLLABLES_FROM
                ? 2
                : WIDTH_MAX;
        width = width < end - begin ? width : end - begin;
        for (size_t i = begin + width - 1; i < end; i++) {
            loose->widths[i] = width;
        }
    }
}

/* Most searches fill their page with exact hits, and never come here. */
static bool has_words(struct search_loose *loose)
{
    const struct assay_bytes text = assay_buffer_bytes(&loose->pattern->loose);
    const struct search_reader reader = {.is_typed = true};
    size_t long_count = 0;

    if (loose->is_read) {
        return loose->count > 0;
    }
    loose->is_read = true;
    search_forms_read(&reader, text, take_word, loose);
    loose->count = loose->count > SEARCH_LOOSE_MAX ? 0 : loose->count;
    set_widths(loose);
    for (size_t i = 0; i < loose->count; i++) {
        long_count += search_typos_are_likely(&loose->words[i]);
    }
    loose->allows_typos &= long_count > 0 && long_count <= TYPO_WORDS_MAX;
    for (enum search_chinese i = 0; i < SEARCH_WRITINGS && loose->count > 0;
         i++) {
        struct spelling spelling = {loose->spellings[1 + i], 0};
        struct assay_buffer written = {0};

        search_chinese_write(text, i, &written);
        search_forms_read(&reader, assay_buffer_bytes(&written), take_spelling,
                          &spelling);
        assay_buffer_clear_for(&written, &loose->pattern->scratch);
    }
    return loose->count > 0;
}

static bool is_unfinished(const struct search_loose *loose, size_t index)
{
    return loose->pattern->is_unfinished && index + 1 == loose->count;
}

/* Adds an alternative to the group that begins at an offset, if it is new. */
static void put_once(struct assay_buffer *out, size_t group, size_t start)
{
    const size_t len = out->len - start;

    for (size_t at = group; !out->has_failed && at + len <= start; at++) {
        if (memcmp(out->data + at, out->data + start, len) == 0) {
            out->len = start;
            return;
        }
    }
}

/* Adds a token in quotation marks. False if no row has it. */
static bool put_token(struct search_sql *sql, const char *sign,
                      struct assay_bytes letters, struct assay_buffer *out)
{
    put(out, " \"");
    const size_t begin = out->len;

    put(out, sign);
    assay_buffer_add(out, letters);
    const uint64_t parts = search_word_filter_parts(
        sql, SEARCH_ANYWHERE,
        assay_ascii_slice(assay_buffer_bytes(out), begin, out->len));

    put(out, "\"");
    return parts != 0;
}

/* Adds an alternative that needs a key as tokens of some length, unless no row
 * has one of them. Its brackets keep put_once from finding it in a longer one.
 */
static void put_tokens(struct search_sql *sql, const char *sign,
                       struct assay_bytes key, size_t token_len,
                       struct assay_buffer *out)
{
    const size_t start = out->len;
    const size_t last = key.len - token_len;

    put(out, " OR (");
    for (size_t at = 0; at < key.len; at += token_len) {
        const struct assay_bytes piece = {key.data + (at < last ? at : last),
                                          token_len};

        if (!put_token(sql, sign, piece, out)) {
            out->len = start;
            return;
        }
    }
    put(out, ")");
}

static void put_key(struct search_sql *sql, struct assay_buffer *out,
                    size_t group, const char *letters)
{
    const struct assay_bytes key = assay_bytes_of(letters);
    const size_t start = out->len;

    if (key.len > 0) {
        put_tokens(sql, "", key, key.len, out);
        put_tokens(sql, SEARCH_KEY_SIGN, key, key.len, out);
    }
    if (key.len >= SEARCH_PIECE_LEN &&
        strspn(letters, "abcdefghijklmnopqrstuvwxyz") == key.len) {
        put_tokens(sql, SEARCH_PIECE_SIGN, key, SEARCH_PIECE_LEN, out);
    }
    put_once(out, group, start);
}

static void put_forms(const struct search_loose *loose,
                      struct search_index *index, size_t word,
                      struct assay_buffer *out)
{
    const size_t group = out->len;
    struct search_keys keys;

    for (unsigned i = 0; i < SEARCH_LANGUAGES; i++) {
        const struct search_reader reader = {&index->stemmers, i, true};

        if (i == 0 || (index->state.languages >> i & 1) != 0) {
            search_forms_keys(&reader, &loose->words[word], &keys);
            for (size_t k = 0; k < keys.count; k++) {
                put_key(&index->sql, out, group, keys.list[k]);
            }
        }
    }
    if (is_unfinished(loose, word)) {
        put(out, " OR \"");
        put(out, loose->words[word].folded);
        put(out, "\"*");
    }
}

/* A letter counts if the claim has it together with its neighbours. */
static void put_neighbours(const struct search_loose *loose, size_t letter,
                           struct assay_buffer *out)
{
    const size_t group = out->len;

    for (size_t end = letter; end < loose->count; end++) {
        for (size_t way = 0;
             way <= SEARCH_WRITINGS && end < letter + loose->widths[end];
             way++) {
            const size_t start = out->len;

            put(out, " OR \"");
            for (size_t i = end + 1 - loose->widths[end]; i <= end; i++) {
                put(out, loose->spellings[way][i]);
                put(out, " ");
            }
            put(out, "\"");
            put_once(out, group, start);
        }
    }
}

static void mark(struct scan *scan, size_t begin, size_t end)
{
    const struct search_mark found = {begin, end};

    SYSTEM_ARRAY_ADD(&scan->marks, found);
}

static void scan_letter(struct scan *scan, size_t end)
{
    const size_t width = scan->loose->widths[end];

    for (size_t way = 0;
         way <= SEARCH_WRITINGS && width > 0 && width <= end + 1; way++) {
        size_t same = 0;

        while (same < width &&
               strcmp(scan->last[same].folded,
                      scan->loose->spellings[way][end - same]) == 0) {
            same++;
        }
        if (same == width) {
            scan->as_forms |= (BIT(width) - 1) << (end + 1 - width);
            mark(scan, scan->last[width - 1].begin, scan->last[0].end);
            return;
        }
    }
}

static bool share_key(const struct search_keys *typed,
                      const struct search_keys *keys, bool is_compound)
{
    for (size_t i = 0; i < typed->count; i++) {
        for (size_t k = 0; k < keys->count; k++) {
            if (strcmp(typed->list[i], keys->list[k]) == 0 ||
                (is_compound &&
                 search_forms_is_part(typed->list[i], keys->list[k]))) {
                return true;
            }
        }
    }
    return false;
}

static void scan_word(void *context, const struct search_word *word,
                      bool is_compound)
{
    struct scan *scan = context;
    const struct search_loose *loose = scan->loose;
    struct search_keys keys;

    memmove(scan->last + 1, scan->last, (WIDTH_MAX - 1) * sizeof(*word));
    scan->last[0] = *word;
    search_forms_keys(&scan->reader, word, &keys);
    for (size_t i = 0; i < loose->count; i++) {
        const struct search_word *typed = &loose->words[i];

        if (typed->is_unspaced) {
            scan_letter(scan, i);
        } else if (share_key(&loose->keys[i], &keys, is_compound) ||
                   (is_unfinished(loose, i) && !word->is_derived &&
                    strncmp(word->folded, typed->folded, typed->len) == 0)) {
            scan->as_forms |= BIT(i);
            mark(scan, word->begin, word->end);
        } else if (scan->marks_typos && !word->is_derived &&
                   search_typos_explain(typed, word)) {
            scan->as_typos |= BIT(i);
            mark(scan, word->begin, word->end);
        }
    }
}

/* The snippet is of the first field with a word. */
static bool scan_fields(struct scan *scan, const struct search_fields *fields,
                        struct search_snippet *snippet_out)
{
    bool has_snippet = false;

    for (size_t i = 0; i < fields->count; i++) {
        if (SEARCH_FIELD_IS_ADDRESS(fields->list[i].field)) {
            continue;
        }
        scan->marks.len = 0;
        memset(scan->last, 0, sizeof(scan->last));
        search_forms_read(&scan->reader, fields->list[i].text, scan_word, scan);
        if (!has_snippet && scan->marks.len > 0) {
            has_snippet = true;
            search_snippet_with(scan->loose->pattern, &fields->list[i],
                                &scan->marks, snippet_out);
        }
    }
    return (scan->as_forms | scan->as_typos) == BIT(scan->loose->count) - 1;
}

static void put_word(struct search_loose *loose, struct search_index *index,
                     size_t word, enum search_looseness looseness,
                     struct assay_buffer *out)
{
    /* No row has this first alternative. */
    put(out, "(_");
    if (loose->words[word].is_unspaced) {
        put_neighbours(loose, word, out);
    } else {
        put_forms(loose, index, word, out);
    }
    if (looseness == SEARCH_LOOSE_TYPO) {
        search_typos_express(index, &loose->words[word], out);
    }
    put(out, ")");
}

bool search_loose_may_have_typos(struct search_loose *loose)
{
    return has_words(loose) && loose->allows_typos;
}

void search_loose_express_sample(struct search_loose *loose,
                                 struct search_index *index,
                                 enum search_looseness looseness, size_t size,
                                 struct assay_buffer *out)
{
    size_t lens[SEARCH_LOOSE_MAX] = {0};

    if (!has_words(loose) || loose->count <= size + 1) {
        return;
    }
    for (size_t i = 0; i < loose->count; i++) {
        if (looseness == SEARCH_LOOSE_FORM ||
            !search_typos_are_likely(&loose->words[i])) {
            lens[i] = loose->words[i].len;
        }
    }
    for (size_t i = 0; i < loose->count; i++) {
        if (search_pattern_is_in_sample(size, lens, loose->count, i)) {
            put(out, out->len > 0 ? " AND " : "");
            put_word(loose, index, i, SEARCH_LOOSE_FORM, out);
        }
    }
}

bool search_loose_express(struct search_loose *loose,
                          struct search_index *index,
                          enum search_looseness looseness,
                          struct assay_buffer *out)
{
    if (!has_words(loose)) {
        return false;
    }
    put(out, "(");
    for (size_t i = 0; i < loose->count; i++) {
        put(out, i == 0 ? "" : " AND ");
        put_word(loose, index, i, looseness, out);
    }
    search_pattern_express_strict(loose->pattern, out);
    put(out, ")");
    return true;
}

bool search_loose_match(struct search_loose *loose, struct search_index *index,
                        const struct search_fields *fields,
                        enum search_looseness *looseness_out,
                        struct search_snippet *snippet_out)
{
    const unsigned language = search_stems_language(fields->lang);
    const struct search_reader typed = {&index->stemmers, language, true};
    struct scan scan = {.loose = loose,
                        .reader = {&index->stemmers, language, false}};

    if (!has_words(loose) ||
        !search_pattern_has_strict(loose->pattern, fields)) {
        return false;
    }
    for (size_t i = 0; i < loose->count; i++) {
        search_forms_keys(&typed, &loose->words[i], &loose->keys[i]);
    }
    bool fits = scan_fields(&scan, fields, snippet_out);
    *looseness_out = fits ? SEARCH_LOOSE_FORM : SEARCH_LOOSE_TYPO;
    if (!fits && loose->allows_typos) {
        scan.marks_typos = true;
        fits = scan_fields(&scan, fields, snippet_out);
    }
    assay_buffer_clear_for(&scan.marks, &loose->pattern->scratch);
    return fits;
}
