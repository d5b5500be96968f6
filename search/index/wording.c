/* SPDX-License-Identifier: Apache-2.0 */
#include "wording.h"

#include "../words/stems.h"
#include "../words/url_terms.h"

#define TITLE_MAX 300

static void add_line(struct search_wording *wording, struct assay_bytes line)
{
    assay_buffer_add(&wording->text, line);
    assay_buffer_add_byte(&wording->text, '\n');
}

/* Most addresses repeat the headline, whose words must not count twice. */
static void add_address(struct search_wording *wording, struct assay_bytes url,
                        struct assay_bytes headline)
{
    struct assay_buffer known = {0};
    struct assay_buffer title = {0};
    struct search_word word = {.end = 0};

    search_words_fold(headline, &known);
    assay_buffer_add(&known, (struct assay_bytes){(const uint8_t *)" ", 2});
    (void)search_address_title(url, &title);
    while (!known.has_failed &&
           search_word_next(assay_buffer_bytes(&title), &word)) {
        if (!search_word_is_in(&word, (const char *)known.data)) {
            assay_buffer_add(&wording->text, word.written);
            assay_buffer_add_byte(&wording->text, word.is_unspaced ? '-' : ' ');
        }
    }
    assay_buffer_add_byte(&wording->text, '\n');
    assay_buffer_clear_for(&known, &wording->text);
    assay_buffer_clear_for(&title, &wording->text);
}

void search_wording_begin(struct search_wording *wording,
                          const struct assay_claim *claim)
{
    wording->text.len = 0;
    wording->title_count = 0;
    wording->languages = UINT64_C(1) << search_stems_language(claim->lang);
    add_line(wording, claim->text);
    add_line(wording, claim->speaker);
    if (claim->place_count > 0) {
        const struct assay_place *place = &claim->places[0];
        const struct assay_bytes quote = place->text_quote.rule != 0
                                             ? place->text_quote.exact
                                             : place->exact;

        if (!search_words_equal(quote, claim->text)) {
            add_line(wording, quote);
        }
    }
}

void search_wording_add_review(struct search_wording *wording,
                               struct assay_bytes url,
                               struct assay_bytes summary)
{
    const uint64_t hash = search_words_mix(0, url.data, url.len);
    struct assay_bytes line = {summary.data, 0};

    for (size_t i = 0; i < wording->title_count; i++) {
        if (wording->titles[i] == hash) {
            return;
        }
    }
    if (url.len == 0 || wording->title_count == SEARCH_WORDING_TITLES_MAX) {
        return;
    }
    wording->titles[wording->title_count++] = hash;
    while (line.len < summary.len && summary.data[line.len] != '\n') {
        line.len++;
    }
    line.len = line.len > TITLE_MAX ? 0 : line.len;
    add_line(wording, line);
    add_address(wording, url, line);
}
