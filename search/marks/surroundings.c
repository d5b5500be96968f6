/* SPDX-License-Identifier: Apache-2.0 */
#include "surroundings.h"

#include "../words/words.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "store/captures/page.h"

/* A claim's page shows at least so many bytes on each side of a quote. Of the
 * rest only the length counts, or readers could test guesses about it. */
#define COMPARED_MAX 150

/* Bytes on each side in which the ends of the sentence are looked for. */
#define WINDOW 4096

/* A saved text doesn't say which of its lines end a paragraph. So it has two
 * keys: for all of them, and for none. */
struct saved_keys {
    uint64_t list[2];
};

uint64_t search_surroundings_key(const struct search_sentences *sentences,
                                 struct assay_bytes text,
                                 struct fmt_range quote)
{
    const struct fmt_range whole = search_sentences_around(sentences, quote);
    const struct assay_bytes sides[] = {
        assay_ascii_slice(text, whole.begin, quote.begin),
        assay_ascii_slice(text, quote.end, whole.end)};
    struct fmt_folded folded = {0};
    uint64_t key = 1;

    for (size_t i = 0; i < 2 && key != 0; i++) {
        fmt_fold(&folded, sides[i]);
        const size_t len = folded.text.len;
        const size_t begin =
            i == 0 && len > COMPARED_MAX ? len - COMPARED_MAX : 0;
        const struct assay_bytes near = assay_ascii_slice(
            assay_buffer_bytes(&folded.text), begin, begin + COMPARED_MAX);

        key = search_words_mix(key, &len, sizeof(len));
        if (near.len > 0) {
            key = search_words_mix(key, near.data, near.len);
        }
        key = folded.text.has_failed ? 0 : key;
    }
    fmt_folded_clear(&folded);
    return key;
}

static enum assay_err key_in(struct assay_bytes text, struct fmt_range quote,
                             uint64_t *key_out)
{
    struct search_sentences sentences = {.count = 0};
    const enum assay_err err = search_sentences_split(&sentences, text);

    if (err == ASSAY_OK && sentences.count > 0) {
        *key_out = search_surroundings_key(&sentences, text, quote);
    }
    search_sentences_clear(&sentences);
    return err;
}

static enum assay_err find_keys(const struct store_page *page,
                                const struct assay_place *place,
                                struct saved_keys *keys)
{
    struct assay_text_span found = {0, 0};
    struct assay_buffer window = {0};
    enum assay_err err = store_page_locate(page, place, &found);

    if (err != ASSAY_OK || found.end == 0) {
        return err;
    }
    const size_t begin = found.begin > WINDOW ? found.begin - WINDOW : 0;
    const struct fmt_range quote = {found.begin - begin, found.end - begin};

    assay_buffer_add(&window,
                     assay_ascii_slice(page->shown, begin, found.end + WINDOW));
    err = assay_buffer_err(&window);
    if (err == ASSAY_OK) {
        err = key_in(assay_buffer_bytes(&window), quote, &keys->list[0]);
    }
    for (size_t i = 0; i < window.len; i++) {
        window.data[i] = window.data[i] == '\n' ? '\f' : window.data[i];
    }
    if (err == ASSAY_OK) {
        err = key_in(assay_buffer_bytes(&window), quote, &keys->list[1]);
    }
    assay_buffer_clear(&window);
    return err;
}

bool search_surroundings_are_saved(struct store_ledger *ledger,
                                   const struct assay_capture *capture,
                                   const struct assay_place *place,
                                   uint64_t key)
{
    struct assay_buffer kept = {0};
    struct saved_keys keys = {{0, 0}};
    struct store_page saved;

    if (capture->media_type.len == 0 ||
        !assay_reading_has_text(capture->media_type)) {
        return false;
    }
    struct store_cache_slot slot =
        store_page_slot(ledger, "marked sentence around", capture, place);

    if (store_cache_get(&slot, &kept) && kept.len == sizeof(keys)) {
        memcpy(&keys, kept.data, sizeof(keys));
    } else if (store_page_open(ledger, capture, &saved) == ASSAY_OK) {
        if (find_keys(&saved, place, &keys) == ASSAY_OK) {
            store_cache_put(&slot, (struct assay_bytes){(const uint8_t *)&keys,
                                                        sizeof(keys)});
        }
        store_page_close(&saved);
    }
    assay_buffer_clear(&kept);
    return key != 0 && (key == keys.list[0] || key == keys.list[1]);
}
