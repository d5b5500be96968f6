/* SPDX-License-Identifier: Apache-2.0 */
#include "terms.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/split.h"
#include "system/array.h"
#include "url_terms.h"

#define PIECE_LETTERS 4

/* Several paragraphs: this bounds the lists that one question reads. */
#define WORDS_MAX 300

/* Without spaces, a word has about two syllables or four letters. */
#define WORD_LETTERS 4
#define SYLLABLE_LETTERS 2

/* From here on, a letter of a script without spaces is a whole syllable. */
#define SYLLABLES_FROM 0x2e80

/* Terms of a few sentences, and the upper bits that nearly sort them. */
#define FEW_TERMS 1024
#define BUCKET_BITS 9

/* Common words of other languages lose their weight by being common. */
static const char common[] =
    " a about after all also am an and are as at be been being but by can "
    "could "
    "d did do does for from had has have he her here him his how i if in into "
    "is it its just ll m me my no not of on or our out re s she so t than that "
    "the "
    "their them then there these they this those to up ve was we were what "
    "when "
    "where which who why will with would you your ";

struct reading {
    struct search_terms *terms;
    struct search_stemmers *stemmers;
    uint64_t languages;
    size_t letter_count; /* A word counts as WORD_LETTERS. */
    uint64_t last_one;   /* Hashes of the last unspaced letters; 0: none. */
    uint64_t last_two;
};

static void add(struct search_terms *terms, enum search_family family,
                uint64_t hash)
{
    const uint64_t mask = (UINT64_C(1) << SEARCH_TERM_BITS) - 1;
    const struct search_term term = {(hash << 1 & mask) | (uint64_t)family, 1};

    SYSTEM_ARRAY_ADD(&terms->buffer, term);
    terms->lengths[family]++;
}

/* The word's beginning and end count as letters. */
static void add_pieces(struct search_terms *terms,
                       const struct search_word *word)
{
    const struct assay_bytes text = assay_bytes_of(word->folded);
    uint32_t letters[SEARCH_WORD_MAX + 2] = {0};
    size_t count = 1;

    if (terms->skips_pieces) {
        return;
    }
    for (size_t pos = 0; pos < text.len;) {
        letters[count++] = assay_text_next(text, &pos);
    }
    for (size_t i = 0; i == 0 || i + PIECE_LETTERS <= count + 1; i++) {
        add(terms, SEARCH_PIECES,
            search_words_mix(0, &letters[i], PIECE_LETTERS * sizeof(*letters)));
    }
}

static void add_stems(struct reading *reading, const struct search_word *word)
{
    for (unsigned i = 0; reading->languages >> i != 0 && i < SEARCH_LANGUAGES;
         i++) {
        if ((reading->languages >> i & 1) != 0) {
            const struct assay_bytes stem =
                search_stem(reading->stemmers, i, word);

            reading->terms->buffer.has_failed |= stem.data == NULL;
            add(reading->terms, SEARCH_STEMS,
                search_words_mix(0, stem.data, stem.len));
        }
    }
}

/* Two syllables or three letters stand for a word, and one less for a piece. */
static void add_unspaced(struct reading *reading,
                         const struct search_word *word, bool is_syllable)
{
    const uint64_t one = search_words_mix(0, word->folded, word->len);
    const uint64_t two = search_words_mix(reading->last_one, &one, sizeof(one));
    const uint64_t three =
        search_words_mix(reading->last_two, &one, sizeof(one));

    add(reading->terms, SEARCH_STEMS, is_syllable ? two : three);
    if (!reading->terms->skips_pieces) {
        add(reading->terms, SEARCH_PIECES, is_syllable ? one : two);
    }
    reading->last_one = one;
    reading->last_two = two;
}

static void add_words(struct reading *reading, struct assay_bytes text)
{
    struct search_word word = {.end = 0};

    reading->last_one = 0;
    reading->last_two = 0;
    while (reading->letter_count < (size_t)WORDS_MAX * WORD_LETTERS &&
           search_word_next(text, &word)) {
        size_t pos = word.begin;

        if (word.is_unspaced) {
            const bool is_syllable =
                assay_text_next(text, &pos) >= SYLLABLES_FROM;

            reading->letter_count += is_syllable ? SYLLABLE_LETTERS : 1;
            add_unspaced(reading, &word, is_syllable);
            continue;
        }
        reading->letter_count += WORD_LETTERS;
        if (!search_terms_skip(&word)) {
            add_stems(reading, &word);
            add_pieces(reading->terms, &word);
        }
    }
}

static bool is_between(struct assay_bytes text, size_t pos, char low, char high)
{
    return pos < text.len && text.data[pos] >= low && text.data[pos] <= high;
}

/* #StopTheWHOTreaty2024 has five words. */
bool search_terms_tag_parts_at(struct assay_bytes tag, size_t pos)
{
    if (is_between(tag, pos, 'A', 'Z')) {
        return !is_between(tag, pos - 1, 'A', 'Z') ||
               is_between(tag, pos + 1, 'a', 'z');
    }
    return is_between(tag, pos, '0', '9') != is_between(tag, pos - 1, '0', '9');
}

/* Posts often have a link right behind a word. */
static size_t len_before_link(struct assay_bytes run)
{

    if (memchr(run.data, '/', run.len) == NULL) {
        return run.len;
    }
    for (size_t pos = 0; pos < run.len; pos++) {
        if (store_url_begins(run, pos) ||
            assay_ascii_has(run, pos, "pic.twitter.") ||
            assay_ascii_has(run, pos, "pic.x.")) {
            return pos;
        }
    }
    return search_address_is(run) ? 0 : run.len;
}

/* Reads what stands between two spaces. Of a link, only a title counts. */
static void add_run(struct reading *reading, struct assay_bytes run)
{
    const size_t len = len_before_link(run);
    struct assay_buffer title = {0};
    size_t begin = 0;
    bool is_tag = false;

    for (size_t pos = 0; pos < len; pos++) {
        if (is_tag && search_terms_tag_parts_at(run, pos)) {
            add_words(reading,
                      (struct assay_bytes){run.data + begin, pos - begin});
            begin = pos;
        }
        is_tag = is_tag || run.data[pos] == '#' || run.data[pos] == '@';
    }
    add_words(reading, (struct assay_bytes){run.data + begin, len - begin});
    if (len < run.len &&
        search_address_title(
            (struct assay_bytes){run.data + len, run.len - len}, &title)) {
        add_words(reading, assay_buffer_bytes(&title));
    }
    assay_buffer_clear_for(&title, &reading->terms->buffer);
}

static size_t bucket_of(uint64_t hash)
{
    return (size_t)(hash >> (SEARCH_TERM_BITS - BUCKET_BITS));
}

/* Hashes spread evenly, so few are out of order once they are in buckets. qsort
 * would take half the time of reading a claim. */
static void sort_few(struct search_term *list, size_t count)
{
    uint16_t starts[(1 << BUCKET_BITS) + 1] = {0};
    uint64_t hashes[FEW_TERMS];

    for (size_t i = 0; i < count; i++) {
        hashes[i] = list[i].hash;
        starts[bucket_of(hashes[i]) + 1]++;
    }
    for (size_t i = 1; i < 1 << BUCKET_BITS; i++) {
        starts[i] += starts[i - 1];
    }
    for (size_t i = 0; i < count; i++) {
        list[starts[bucket_of(hashes[i])]++].hash = hashes[i];
    }
    for (size_t i = 1; i < count; i++) {
        const uint64_t hash = list[i].hash;
        size_t at = i;

        for (; at > 0 && list[at - 1].hash > hash; at--) {
            list[at].hash = list[at - 1].hash;
        }
        list[at].hash = hash;
    }
}

static void count_terms(struct search_terms *terms)
{
    struct search_term *list = system_array_items(&terms->buffer);
    const size_t total = terms->buffer.len / sizeof(*list);

    if (total > FEW_TERMS) {
        qsort(list, total, sizeof(*list), system_array_compare_u64);
    } else {
        sort_few(list, total);
    }
    for (size_t i = 0; i < total; i++) {
        if (i > 0 && list[terms->count - 1].hash == list[i].hash) {
            list[terms->count - 1].count++;
        } else {
            list[terms->count++] = list[i];
        }
    }
    terms->list = list;
}

static void add_text(struct reading *reading, struct assay_bytes text)
{
    size_t begin = 0;

    for (size_t pos = 0; pos <= text.len; pos++) {
        const size_t space_len = search_space_len(text, pos);

        if (pos < text.len && space_len == 0) {
            continue;
        }
        if (pos > begin) {
            add_run(reading,
                    (struct assay_bytes){text.data + begin, pos - begin});
        }
        begin = pos + space_len;
    }
    reading->terms->is_cut =
        reading->letter_count >= (size_t)WORDS_MAX * WORD_LETTERS;
}

static struct reading begin_reading(struct search_terms *terms,
                                    struct search_stemmers *stemmers,
                                    uint64_t languages)
{
    *terms = (struct search_terms){.buffer = terms->buffer,
                                   .skips_pieces = terms->skips_pieces};
    terms->buffer.len = 0;
    return (struct reading){
        .terms = terms, .stemmers = stemmers, .languages = languages};
}

void search_terms_of(struct search_terms *terms,
                     struct search_stemmers *stemmers, uint64_t languages,
                     struct assay_bytes text)
{
    struct reading reading = begin_reading(terms, stemmers, languages);

    add_text(&reading, text);
    count_terms(terms);
}

void search_terms_with_head(struct search_terms *terms,
                            struct search_stemmers *stemmers,
                            uint64_t languages, struct assay_bytes text,
                            size_t head_len, struct search_terms *head_out)
{
    struct reading reading = begin_reading(terms, stemmers, languages);

    add_text(&reading, assay_ascii_slice(text, 0, head_len));
    *head_out = *terms;
    head_out->buffer = (struct assay_buffer){0};
    assay_buffer_add(&head_out->buffer, assay_buffer_bytes(&terms->buffer));
    count_terms(head_out);
    add_text(&reading, assay_ascii_slice(text, head_len, text.len));
    count_terms(terms);
}

uint64_t search_terms_count(const struct search_terms *terms, uint64_t hash)
{
    const struct search_term *term =
        terms->count == 0 ? NULL
                          : bsearch(&hash, terms->list, terms->count,
                                    sizeof(*term), system_array_compare_u64);

    return term == NULL ? 0 : term->count;
}

bool search_terms_next_shared(const struct search_terms *a,
                              const struct search_terms *b,
                              struct search_shared *shared)
{
    size_t i = shared->next_a;
    size_t n = shared->next_b;

    while (i < a->count && n < b->count) {
        const uint64_t of_a = a->list[i].hash;
        const uint64_t of_b = b->list[n].hash;

        if (of_a == of_b) {
            *shared = (struct search_shared){i, n, i + 1, n + 1};
            return true;
        }
        i += of_a < of_b;
        n += of_b < of_a;
    }
    return false;
}

bool search_terms_skip(const struct search_word *word)
{
    return word->len <= strlen("about") && search_word_is_in(word, common);
}
