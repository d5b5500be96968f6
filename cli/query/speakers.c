/* SPDX-License-Identifier: Apache-2.0 */
#include "speakers.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "search/query/typos.h"
#include "search/words/terms.h"

#define NAMES_MAX 5

/* Claims that only mention the name rank first, so one page may not be enough.
 */
#define PAGES_MAX 5

/* Words of a name that are tried alone. */
#define WORDS_MAX 4

struct suggesting {
    const struct cli_search *search;
    uint64_t told[NAMES_MAX]; /* Hashes of the names. */
    size_t count;
};

static bool has_word(struct assay_bytes name, const struct search_word *typed)
{
    struct search_word word = {.end = 0};

    while (search_word_next(name, &word)) {
        if (strcmp(word.folded, typed->folded) == 0 ||
            search_typos_explain(typed, &word)) {
            return true;
        }
    }
    return false;
}

static bool has_words(struct assay_bytes name, struct assay_bytes typed)
{
    struct search_word word = {.end = 0};
    bool has = name.len > 0;

    while (has && search_word_next(typed, &word)) {
        has = has_word(name, &word);
    }
    return has;
}

static void tell(struct suggesting *suggesting, struct assay_bytes name)
{
    const uint64_t hash = search_words_hash(0, name);
    struct assay_buffer option = {0};

    for (size_t i = 0; i < suggesting->count; i++) {
        if (suggesting->told[i] == hash) {
            return;
        }
    }
    if (suggesting->count == 0) {
        cli_note("No speaker has exactly that name. Perhaps:");
    }
    suggesting->told[suggesting->count++] = hash;
    cli_shell_add(&option, "--speaker ", name);
    if (!option.has_failed) {
        cli_term_line(stderr, assay_buffer_bytes(&option));
    }
    assay_buffer_clear(&option);
}

/* NULL if the search fails. */
static struct search_hits *find(const struct cli_search *search,
                                const struct search_query *query)
{
    struct search_hits *hits = NULL;

    return search_claims(search->view, &search->asker, query, &hits) == ASSAY_OK
               ? hits
               : NULL;
}

static void tell_names_with(struct suggesting *suggesting,
                            struct assay_bytes words)
{
    struct search_query query = {.words = words, .limit = SEARCH_LIMIT_MAX};
    char next[SEARCH_CURSOR_SIZE];
    bool has_more = true;

    for (size_t page = 0; page < PAGES_MAX && has_more; page++) {
        struct search_hits *hits = find(suggesting->search, &query);

        if (hits == NULL) {
            return;
        }
        for (size_t i = 0; i < hits->count && suggesting->count < NAMES_MAX;
             i++) {
            const struct assay_bytes name = hits->list[i].check->claim->speaker;

            if (has_words(name, words)) {
                tell(suggesting, name);
            }
        }
        memcpy(next, hits->next, sizeof(next));
        query.after = assay_bytes_of(next);
        has_more = next[0] != '\0' && suggesting->count < NAMES_MAX;
        search_hits_free(hits);
    }
}

/* Then it was another option that has left nothing. */
static bool may_have_claims(const struct cli_search *search)
{
    const struct search_query query = {.speaker = search->query.speaker,
                                       .limit = 1};
    struct search_hits *hits = find(search, &query);
    const bool may_have = hits == NULL || hits->count > 0 || hits->is_behind;

    search_hits_free(hits);
    return may_have;
}

void cli_speakers_suggest(const struct cli_search *search)
{
    const struct assay_bytes typed = search->query.speaker;
    struct suggesting suggesting = {.search = search};
    struct search_word word = {.end = 0};

    if (!search_word_next(typed, &word) || may_have_claims(search)) {
        return;
    }
    tell_names_with(&suggesting, typed);
    if (suggesting.count > 0) {
        return;
    }
    word.end = 0;
    for (size_t i = 0; i < WORDS_MAX && search_word_next(typed, &word); i++) {
        if (!word.is_unspaced && word.len > 2 && !search_terms_skip(&word)) {
            tell_names_with(&suggesting, word.written);
        }
    }
}
