/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The copies of a private original are listed together, also those of a chat.
 * That tells readers that two passages are from one text, which each copy's
 * envelope already says to partners and in every proof. Nothing else is learnt:
 * the original's body is never read here, only the places of checks that the
 * room shows. So a partner's room, which lacks the original, makes the same
 * list.
 */
#include "quoted.h"

#include "formats/quote/signed_words.h"
#include "passage.h"
#include "protocol/date.h"
#include "protocol/reading/reading.h"
#include "store/chain/withheld.h"
#include "store/fact_check/quoting.h"
#include "store/presented/read.h"
#include "store/public/visibility.h"
#include "system/array.h"

/* Claims that are looked at, shown or not. */
#define CLAIMS_MAX ((size_t)4 * WEB_QUOTED_MAX)

static struct store_quoting quoting_of(struct present_visit *visit,
                                       const struct assay_id *thread)
{
    return (struct store_quoting){
        .view = visit->view, .thread = *thread, .with_copies = true};
}

static bool is_copy(const struct store_place *place)
{
    return assay_record_about(&place->capture->row->record,
                              ASSAY_REL_EDITED_FROM) != NULL;
}

/* A copy does only if its words are quoted: a picture doesn't, nor a note that
 * stands for a private text. */
static bool belongs_to_thread(const struct store_place *place)
{
    if (place->about.media_type.len == 0) {
        return false;
    }
    return !is_copy(place) || (fmt_signed_words(&place->place).exact.len > 0 &&
                               assay_reading_has_text(place->about.media_type));
}

const struct assay_id *web_quoted_thread(struct present_visit *visit,
                                         const struct store_place *place)
{
    if (!belongs_to_thread(place)) {
        return NULL;
    }
    const struct assay_record *capture = &place->capture->row->record;
    const struct assay_id *original =
        assay_record_about(capture, ASSAY_REL_EDITED_FROM);

    /* A blacked-out copy takes the place of a public file. */
    if (original == NULL ||
        store_is_published(visit->visibility->view, original) ||
        assay_record_about(capture, ASSAY_REL_POST_OF) != NULL) {
        return store_quoting_thread(capture);
    }
    return original;
}

static bool is_passage(const struct store_place *place,
                       const struct assay_id *capture)
{
    return belongs_to_thread(place) &&
           assay_id_equal(&place->place.capture, capture) &&
           fmt_signed_words(&place->place).exact.len > 0;
}

/* The chain of the present claim; NULL unless it is today's wording of a shown
 * check that has a passage. */
static struct store_check *chain_of(struct present_visit *visit,
                                    const struct store_quoting *quoting)
{
    const struct store_check_options options = {0};
    struct store_check *check = NULL;

    if (quoting->claim.record.body.data == NULL ||
        present_visit_check(visit, &quoting->claim.record.id, &options,
                            &check) != ASSAY_OK) {
        return NULL;
    }
    for (size_t i = 0; i < check->statements->place_count; i++) {
        if (store_item_is_live(check->item) && check->is_shown &&
            is_passage(&check->statements->places[i], &quoting->capture)) {
            return check;
        }
    }
    store_check_free(check);
    return NULL;
}

/* A copy has no date, so its claim's stands in. */
static uint64_t time_of(const struct store_check *check,
                        const struct store_place *place)
{
    struct assay_bytes date = place->about.published;

    if (date.len == 0 && is_copy(place)) {
        date = check->claim->said;
    }
    return date.len > 0 ? assay_date_seconds(date) : 0;
}

static struct web_quoted passage_of(struct present_visit *visit,
                                    const struct store_check *check,
                                    const struct store_place *place)
{
    struct web_quoted quoted = {.claim = check->item->id,
                                .is_rated = check->is_rated,
                                .place = place->place,
                                .words = fmt_signed_words(&place->place).exact,
                                .capture = place->about,
                                .capture_id = place->place.capture,
                                .is_copy = is_copy(place),
                                .time_s = time_of(check, place),
                                .text_lsn = place->capture->row->lsn};
    struct web_passage passage;

    if (web_passage_open(visit, place, &passage) == ASSAY_OK) {
        quoted.range = (struct fmt_range){passage.offset,
                                          passage.offset + passage.quote.len};
        web_passage_close(&passage);
    }
    return quoted;
}

static bool are_copies_of_one_text(const struct web_quoted *a,
                                   const struct web_quoted *b)
{
    return a->is_copy && b->is_copy &&
           memcmp(a->capture.sha256, b->capture.sha256, ASSAY_HASH_SIZE) == 0 &&
           assay_bytes_equal(a->capture.author, b->capture.author) &&
           assay_bytes_equal(a->capture.published, b->capture.published);
}

/* Passages of equal copies stand together, in the order of their text. */
static void add_passage(struct assay_buffer *list, struct web_quoted quoted)
{
    const struct web_quoted *earlier = system_array_items(list);

    for (size_t i = 0; i < list->len / sizeof(quoted); i++) {
        if (are_copies_of_one_text(&earlier[i], &quoted)) {
            quoted.time_s = earlier[i].time_s;
            quoted.text_lsn = earlier[i].text_lsn;
            break;
        }
    }
    SYSTEM_ARRAY_ADD(list, quoted);
}

static int compare_passages(const void *left, const void *right)
{
    const struct web_quoted *a = left;
    const struct web_quoted *b = right;

    if (a->time_s != b->time_s) {
        return system_array_order(a->time_s, b->time_s);
    }
    if (a->text_lsn != b->text_lsn) {
        return system_array_order(a->text_lsn, b->text_lsn);
    }
    if (a->range.begin != b->range.begin) {
        return system_array_order(a->range.begin, b->range.begin);
    }
    if (a->words.len != b->words.len) {
        return system_array_order(b->words.len, a->words.len);
    }
    return assay_id_compare(&a->claim, &b->claim);
}

enum assay_err web_quoted_list(struct present_visit *visit,
                               const struct assay_id *thread,
                               struct assay_buffer *list)
{
    struct store_quoting quoting = quoting_of(visit, thread);
    enum assay_err err = ASSAY_OK;

    for (size_t count = 0;
         count < CLAIMS_MAX &&
         list->len / sizeof(struct web_quoted) < WEB_QUOTED_MAX;
         count++) {
        err = store_quoting_next(&quoting);
        if (err != ASSAY_OK) {
            break;
        }
        struct store_check *check = chain_of(visit, &quoting);

        for (size_t i = 0; check != NULL && i < check->statements->place_count;
             i++) {
            if (is_passage(&check->statements->places[i], &quoting.capture)) {
                add_passage(list, passage_of(visit, check,
                                             &check->statements->places[i]));
            }
        }
        store_check_free(check);
    }
    (void)system_array_unique(list, sizeof(struct web_quoted),
                              compare_passages);
    return list->has_failed ? ASSAY_E_NOMEM : assay_allow_not_found(err);
}

bool web_quoted_has_other(struct present_visit *visit,
                          const struct assay_id *thread,
                          const struct store_check *check)
{
    struct store_quoting quoting = quoting_of(visit, thread);
    struct store_check *other = NULL;

    for (size_t i = 0; other == NULL && i < CLAIMS_MAX &&
                       store_quoting_next(&quoting) == ASSAY_OK;
         i++) {
        if (!store_check_has(check, &quoting.claim.record.id)) {
            other = chain_of(visit, &quoting);
        }
    }
    const bool has_other = other != NULL;

    store_check_free(other);
    return has_other;
}
