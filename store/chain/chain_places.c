/* SPDX-License-Identifier: Apache-2.0 */
#include "../captures/remote_marks.h"
#include "chain_walk.h"
#include "picture.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"

/* A capture that places name: looked up once. */
struct chain_capture {
    struct store_item item;
    struct assay_capture about;
    bool is_known; /* Held, and its body says what the bytes are. */
    bool has_picture;
    struct assay_id picture;
};

/* What the cache keeps of a quote that was found. Its page_words follow. */
struct answer {
    uint64_t sight;
    uint64_t flaw;
    uint64_t offset;
    struct assay_edge edges[2];
};

static enum assay_err find_capture(struct store_chain_walk *walk,
                                   const struct assay_id *id,
                                   struct chain_capture **capture_out)
{
    struct chain_capture *capture = store_id_map_get(&walk->captures, id);
    enum assay_err err;

    if (capture != NULL) {
        *capture_out = capture;
        return ASSAY_OK;
    }
    capture = system_arena_alloc(walk->arena, sizeof(*capture));
    if (capture == NULL) {
        return ASSAY_E_NOMEM;
    }
    err = store_chain_keep_named(walk, id, &capture->item);
    if (err != ASSAY_OK) {
        return err;
    }
    if (store_chain_can_read(&capture->item, ASSAY_KIND_CAPTURE)) {
        err = assay_capture_read(capture->item.row->record.body,
                                 &capture->about, NULL);
        ASSAY_CHECK(err == ASSAY_OK);
        capture->is_known = true;
        err = store_picture_find(walk->view, &capture->item, &capture->picture);
        capture->has_picture = err == ASSAY_OK;
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    store_id_map_put(&walk->captures, walk->scratch, &capture->item.id,
                     capture);
    *capture_out = capture;
    return ASSAY_OK;
}

void store_chain_places_end(struct store_chain_walk *walk)
{
    store_page_close(&walk->open.saved);
    walk->open.capture = NULL;
}

/* Opens a capture, which hashes it. The last one stays open, as the places of a
 * claim are mostly in one page. */
static enum assay_err open_page(struct store_chain_walk *walk,
                                const struct store_place *place)
{
    if (walk->open.capture != place->capture) {
        store_chain_places_end(walk);
        walk->open.capture = place->capture;
        walk->open.err = store_page_open(walk->captures_of, &place->about,
                                         &walk->open.saved);
    }
    return walk->open.err;
}

static enum store_place_state state_of(const struct store_place *place,
                                       enum assay_quote_state state)
{
    if (state != ASSAY_QUOTE_ABSENT) {
        return state == ASSAY_QUOTE_FOUND ? STORE_PLACE_FOUND
                                          : STORE_PLACE_AMBIGUOUS;
    }
    /* Older programs signed quotes of mail as typed, without a look at its
     * bytes. */
    return place->place.exact.data == NULL ||
                   assay_capture_is_text(place->about.media_type)
               ? STORE_PLACE_ABSENT
               : STORE_PLACE_NOT_TEXT;
}

/* By the text that readers see. Words that are there several times are told
 * apart only in the bytes. */
static enum assay_err find_edges(const struct assay_page *page,
                                 struct store_place *place)
{
    struct assay_bytes text = page->text;
    struct assay_text_span span = {0, 0};
    enum assay_err err = assay_sighting_locate(page, &place->place, &span);

    if (span.end == 0) {
        text = page->bytes;
        span.begin = place->quote_offset;
        span.end = span.begin + place->place.exact.len;
    }
    if (err == ASSAY_OK) {
        place->edges[0] = assay_sighting_edge(text, span.begin);
        place->edges[1] = assay_sighting_edge(text, span.end);
    }
    return err;
}

static enum assay_err keep_page_words(struct store_chain_walk *walk,
                                      struct assay_bytes words,
                                      struct store_place *place)
{
    if (words.len == 0) {
        return ASSAY_OK;
    }
    uint8_t *copy = system_arena_alloc(walk->arena, words.len);

    if (copy == NULL) {
        return ASSAY_E_NOMEM;
    }
    memcpy(copy, words.data, words.len);
    place->page_words = (struct assay_bytes){copy, words.len};
    return ASSAY_OK;
}

static enum assay_err find_page_words(struct store_chain_walk *walk,
                                      struct store_place *place)
{
    struct store_quote_difference difference = {};
    enum assay_err err = store_page_find_difference(&walk->open.saved,
                                                    &place->place, &difference);

    if (err == ASSAY_OK) {
        place->flaw = difference.flaw;
        err =
            keep_page_words(walk, assay_buffer_bytes(&difference.words), place);
    }
    assay_buffer_clear(&difference.words);
    return err;
}

static enum assay_err look_for_quote(struct store_chain_walk *walk,
                                     struct store_place *place)
{
    const struct assay_page *page =
        store_page_of_rule(&walk->open.saved, &place->place);
    bool is_of_bytes = place->place.exact.data != NULL;
    uint64_t rule = place->place.text_quote.rule;
    struct assay_sighting sighting = {0};
    enum assay_err err = ASSAY_OK;

    if (!is_of_bytes && rule == 0) {
        place->state = STORE_PLACE_NO_QUOTE;
    } else if (!assay_reading_has_text(page->media_type)) {
        place->state = STORE_PLACE_NOT_TEXT;
    } else if (page->bytes.len > walk->search_left ||
               (!is_of_bytes && !assay_reading_knows(rule))) {
        place->state = STORE_PLACE_UNCHECKED;
    } else {
        walk->search_left -= page->bytes.len;
        err = assay_sighting_check(page, &place->place, &sighting);
        place->state = state_of(place, sighting.state);
        place->sight = sighting.sight;
        place->quote_offset = sighting.offset;
    }
    if (err == ASSAY_OK && place->state == STORE_PLACE_FOUND &&
        place->sight != ASSAY_UNSEEN) {
        err = find_edges(page, place);
        err = err == ASSAY_OK ? find_page_words(walk, place) : err;
    }
    return err;
}

/* Whether the quote was found before, in this very file. */
static bool recall(struct store_chain_walk *walk,
                   const struct store_cache_slot *slot,
                   struct store_place *place)
{
    struct assay_buffer kept = {0};
    struct answer answer;
    const bool is_known =
        store_cache_get(slot, &kept) && kept.len >= sizeof(answer) &&
        keep_page_words(walk,
                        assay_ascii_slice(assay_buffer_bytes(&kept),
                                          sizeof(answer), kept.len),
                        place) == ASSAY_OK;

    if (is_known) {
        memcpy(&answer, kept.data, sizeof(answer));
        place->state = STORE_PLACE_FOUND;
        place->sight = (enum assay_sight)answer.sight;
        place->flaw = answer.flaw <= STORE_FLAW_COVERED
                          ? (enum store_quote_flaw)answer.flaw
                          : STORE_FLAW_NONE;
        place->quote_offset = answer.offset;
        memcpy(place->edges, answer.edges, sizeof(place->edges));
    }
    assay_buffer_clear(&kept);
    return is_known;
}

static void remember(const struct store_cache_slot *slot,
                     const struct store_place *place)
{
    const struct answer answer = {place->sight,
                                  place->flaw,
                                  place->quote_offset,
                                  {place->edges[0], place->edges[1]}};
    struct assay_buffer kept = {0};

    assay_buffer_add(
        &kept, (struct assay_bytes){(const uint8_t *)&answer, sizeof(answer)});
    assay_buffer_add(&kept, place->page_words);
    if (!kept.has_failed) {
        store_cache_put(slot, assay_buffer_bytes(&kept));
    }
    assay_buffer_clear(&kept);
}

static enum assay_err check_quote(struct store_chain_walk *walk,
                                  struct store_place *place)
{
    struct store_cache_slot slot =
        store_page_slot(walk->captures_of, "quote found, and its flaw",
                        &place->about, &place->place);

    if (recall(walk, &slot, place)) {
        return ASSAY_OK;
    }
    enum assay_err err = open_page(walk, place);
    if (err == ASSAY_OK) {
        err = look_for_quote(walk, place);
    }
    if (err == ASSAY_OK && place->state == STORE_PLACE_FOUND) {
        remember(&slot, place);
    }
    return err;
}

/* What is to be said of the bytes of a known capture. */
static enum assay_err check_bytes(struct store_chain_walk *walk,
                                  struct store_place *place)
{
    if (walk->captures_of == NULL ||
        !store_captures_has(walk->captures_of, place->about.sha256)) {
        place->state = STORE_PLACE_NO_BYTES;
        return ASSAY_OK;
    }
    if (!walk->options->check_captures || walk->search_left == 0 ||
        (assay_capture_is_media(place->about.media_type) &&
         store_marks_have(walk->captures_of, place->about.sha256))) {
        place->state = STORE_PLACE_UNCHECKED;
        return ASSAY_OK;
    }
    enum assay_err err = check_quote(walk, place);
    if (err == ASSAY_E_REMOTE) {
        place->state = STORE_PLACE_UNCHECKED;
        return ASSAY_OK;
    }
    if (err != ASSAY_E_CORRUPT && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    place->state =
        err == ASSAY_E_CORRUPT ? STORE_PLACE_BAD_BYTES : STORE_PLACE_NO_BYTES;
    return ASSAY_OK;
}

enum assay_err store_chain_place(struct store_chain_walk *walk,
                                 const struct assay_place *place,
                                 struct store_place *place_out)
{
    struct store_place result = {
        .place = *place,
        .state = STORE_PLACE_URL_ONLY,
    };
    struct chain_capture *capture = NULL;
    enum assay_err err = ASSAY_OK;

    if (place->has_capture) {
        err = find_capture(walk, &place->capture, &capture);
        if (err != ASSAY_OK) {
            return err;
        }
        result.capture = &capture->item;
        result.about = capture->about;
        result.has_picture = capture->has_picture;
        result.picture = capture->picture;
        result.state =
            capture->item.is_held ? STORE_PLACE_NO_BYTES : STORE_PLACE_UNKNOWN;
        if (capture->is_known) {
            err = check_bytes(walk, &result);
        }
    }
    if (err == ASSAY_OK) {
        *place_out = result;
    }
    return err;
}

enum assay_err store_chain_place_named(struct store_chain_walk *walk,
                                       const struct store_item *item,
                                       size_t index,
                                       struct store_place *place_out)
{
    const struct assay_payload *payload = &item->row->record.payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        struct assay_place place = {.has_capture = true,
                                    .capture = payload->about[i].id};

        if (payload->about[i].relation != ASSAY_REL_CAPTURE) {
            continue;
        }
        if (index == 0) {
            enum assay_err err = store_chain_place(walk, &place, place_out);

            place_out->is_bare = true;
            return err;
        }
        index--;
    }
    return ASSAY_E_NOT_FOUND;
}
