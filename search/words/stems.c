/* SPDX-License-Identifier: Apache-2.0 */
#include "stems.h"

#include "assay_features.h"
#include "spellings.h"
#include "system/library.h"

#include <pthread.h>
#include <stdlib.h>
#include <unicase.h>

static const char *const languages[SEARCH_LANGUAGES] = {
    "en", "ar", "ca", "da", "de", "el", "es", "eu", "fi", "fr",
    "ga", "hi", "hu", "hy", "id", "it", "lt", "ne", "nl", "no",
    "pt", "ro", "ru", "sr", "sv", "ta", "tr", "yi"};

/* A few thousand short words make up most of any text. */
#define CACHE_SLOTS 8192
#define CACHED_LEN_MAX 14

/* For a single claim, clearing the cache would cost more than it saves. */
#define UNCACHED_WORDS 256

struct search_cached_stem {
    uint8_t language;
    uint8_t word_len;
    uint8_t stem_len;
    uint8_t word[CACHED_LEN_MAX];
    uint8_t stem[CACHED_LEN_MAX];
};

static bool is_loaded; /* Written once. */

#if ASSAY_HAS_STEMMER
#include <libstemmer.h>

#define FUNCTIONS(X)                                                           \
    X(sb_stemmer_new)                                                          \
    X(sb_stemmer_delete) X(sb_stemmer_stem) X(sb_stemmer_length)

/* Written once. */
static struct {
    FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
} library;

static void load(void)
{
    static const char *const names[] = {FUNCTIONS(SYSTEM_LIBRARY_NAME) NULL};

    is_loaded = system_library_load(SYSTEM_LIBRARY_STEMMER, names, &library);
}

static struct assay_bytes run_stemmer(struct search_stemmers *stemmers,
                                      unsigned language,
                                      struct assay_bytes letters)
{
    struct sb_stemmer **stemmer = &stemmers->of[language];
    const sb_symbol *stem = NULL;

    if (*stemmer == NULL) {
        *stemmer = library.sb_stemmer_new(languages[language], NULL);
    }
    if (*stemmer != NULL) {
        stem =
            library.sb_stemmer_stem(*stemmer, letters.data, (int)letters.len);
    }
    if (stem == NULL) {
        return ASSAY_BYTES_NONE;
    }
    return (struct assay_bytes){stem,
                                (size_t)library.sb_stemmer_length(*stemmer)};
}

static void delete_stemmer(struct sb_stemmer *stemmer)
{
    library.sb_stemmer_delete(stemmer);
}

#else

static void load(void)
{
    is_loaded = false;
}

static struct assay_bytes run_stemmer(struct search_stemmers *stemmers,
                                      unsigned language,
                                      struct assay_bytes letters)
{
    (void)stemmers;
    (void)language;
    (void)letters;
    return ASSAY_BYTES_NONE;
}

static void delete_stemmer(struct sb_stemmer *stemmer)
{
    (void)stemmer;
}

#endif

bool search_stems_load(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    if (pthread_once(&once, load) != 0 || !is_loaded) {
        (void)system_library_fail(SYSTEM_LIBRARY_STEMMER);
        return false;
    }
    return true;
}

unsigned search_stems_language(struct assay_bytes tag)
{
    struct search_word first = {.end = 0};

    (void)search_word_next(tag, &first);
    const char *name =
        search_word_is_in(&first, " nb nn ") ? "no" : first.folded;
    for (unsigned i = 0; i < SEARCH_LANGUAGES; i++) {
        if (strcmp(name, languages[i]) == 0) {
            return i;
        }
    }
    return 0;
}

bool search_stems_has_compounds(unsigned language)
{
    return strstr("da de fi hu nl no sv", languages[language]) != NULL;
}

struct assay_bytes search_stem(struct search_stemmers *stemmers,
                               unsigned language,
                               const struct search_word *word)
{
    return search_stem_bytes(
        stemmers, language,
        (struct assay_bytes){(const uint8_t *)word->folded, word->len});
}

struct assay_bytes search_stem_bytes(struct search_stemmers *stemmers,
                                     unsigned language,
                                     struct assay_bytes letters)
{
    letters = search_month_in_full(languages[language], letters);
    if (stemmers->cache == NULL && stemmers->word_count++ > UNCACHED_WORDS) {
        stemmers->cache = calloc(CACHE_SLOTS, sizeof(*stemmers->cache));
    }
    if (stemmers->cache == NULL || letters.len > CACHED_LEN_MAX) {
        return run_stemmer(stemmers, language, letters);
    }
    const uint64_t hash = search_words_mix(language, letters.data, letters.len);
    struct search_cached_stem *slot = &stemmers->cache[hash % CACHE_SLOTS];

    if (slot->language == language &&
        assay_bytes_equal(letters,
                          (struct assay_bytes){slot->word, slot->word_len})) {
        return (struct assay_bytes){slot->stem, slot->stem_len};
    }
    const struct assay_bytes stem = run_stemmer(stemmers, language, letters);

    if (stem.len > 0 && stem.len <= CACHED_LEN_MAX) {
        slot->language = (uint8_t)language;
        slot->word_len = (uint8_t)letters.len;
        slot->stem_len = (uint8_t)stem.len;
        memcpy(slot->word, letters.data, letters.len);
        memcpy(slot->stem, stem.data, stem.len);
    }
    return stem;
}

bool search_stem_written(struct search_stemmers *stemmers, unsigned language,
                         const struct search_word *word,
                         struct search_word *stem_out)
{
    uint8_t room[2 * SEARCH_WORD_MAX];
    size_t len = sizeof(room);
    uint8_t *small =
        word->written.len > SEARCH_WORD_MAX
            ? NULL
            : u8_tolower(word->written.data, word->written.len,
                         languages[language], UNINORM_NFC, room, &len);

    *stem_out = (struct search_word){.end = 0};
    const bool has_stem =
        small != NULL &&
        search_word_next(search_stem_bytes(stemmers, language,
                                           (struct assay_bytes){small, len}),
                         stem_out);
    if (small != room) {
        free(small);
    }
    return has_stem;
}

void search_stemmers_clear(struct search_stemmers *stemmers)
{
    free(stemmers->cache);
    stemmers->cache = NULL;
    for (size_t i = 0; i < SEARCH_LANGUAGES; i++) {
        if (stemmers->of[i] != NULL) {
            delete_stemmer(stemmers->of[i]);
            stemmers->of[i] = NULL;
        }
    }
}
