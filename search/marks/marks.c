/* SPDX-License-Identifier: Apache-2.0 */
#include "marks.h"

#include "../index/update.h"
#include "../query/hits.h"
#include "formats/text/display.h"
#include "overlaps.h"
#include "proposals.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "store/fact_check/quoting.h"
#include "store/handle.h"
#include "store/lists.h"
#include "system/array.h"
#include "verbatim.h"

/* Claims of this file or address that are looked for in every post. Any others
 * are still found by their words. */
#define KNOWN_MAX 1000

/* Chains that are kept for the marks that follow. */
#define HITS_MAX 32

#define DAY_LEN (sizeof("2025-10-09") - 1)

struct work {
    struct search_marking marking;
    struct assay_buffer known; /* The LSNs of those claims. */
};

static enum assay_err check_length(struct search_marking *marking)
{
    const struct fmt_thread *thread = marking->marks->thread;
    size_t left = marking->marks->sentences_max;

    for (size_t i = 0; i < thread->post_count; i++) {
        const size_t count =
            search_sentences_count(thread->posts[i].layout, left + 1);

        if (count > left) {
            return ASSAY_E_LIMIT;
        }
        left -= count;
    }
    return ASSAY_OK;
}

static enum assay_err know_by_capture(struct work *work,
                                      const struct assay_id *capture)
{
    struct store_quoting quoting = {.view = work->marking.marks->view,
                                    .thread = *capture,
                                    .with_copies = true};
    enum assay_err err = ASSAY_OK;

    while (work->known.len / sizeof(uint64_t) < KNOWN_MAX &&
           (err = store_quoting_next(&quoting)) == ASSAY_OK) {
        SYSTEM_ARRAY_ADD(&work->known, quoting.claim.lsn);
        SYSTEM_ARRAY_ADD(&work->marking.own_captures, quoting.capture);
    }
    return assay_allow_not_found(err);
}

/* A reader must not learn that the desk has a private file with these bytes. */
static enum assay_err know_by_file(struct work *work)
{
    const struct search_marks *marks = work->marking.marks;
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    memcpy(query.id.hash, marks->thread->sha256, ASSAY_HASH_SIZE);
    while (err == ASSAY_OK) {
        err = store_list_next(marks->view, &query, &lsn, &row);
        if (err == ASSAY_OK && row.record.body.data != NULL) {
            err = know_by_capture(work, &row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err know_by_address(struct work *work)
{
    struct search_marks *marks = work->marking.marks;
    const struct search_query query = {.url = marks->thread->url,
                                       .limit = SEARCH_LIMIT_MAX};
    struct search_hits *hits = NULL;
    const enum assay_err err =
        search_claims(marks->view, &marks->asker, &query, &hits);

    for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
        SYSTEM_ARRAY_ADD(&work->known, hits->list[i].check->item->row->lsn);
    }
    if (err == ASSAY_OK) {
        marks->replaced = hits->replaced;
    }
    search_hits_free(hits);
    return err;
}

static void mark_post(struct work *work, size_t index)
{
    struct search_marking *marking = &work->marking;
    const uint64_t *known = system_array_items(&work->known);
    struct search_candidate candidate;

    marking->post_index = index;
    marking->post = &marking->marks->thread->posts[index];
    if (!search_marking_is_ok(marking,
                              search_sentences_split(&marking->sentences,
                                                     marking->post->layout)) ||
        marking->sentences.count == 0) {
        return;
    }
    assay_reading_root(marking->post->text, marking->root);
    marking->has_heights = fmt_has_heights(marking->post->text);
    for (size_t i = 0; i < work->known.len / sizeof(*known); i++) {
        if (search_marking_read(marking, known[i], &candidate)) {
            search_verbatim_quotes(marking, &candidate);
        }
    }
    for (size_t i = 0;
         !marking->marks->is_file_only && i < marking->sentences.count; i++) {
        search_proposals_mark(marking, i);
    }
}

static void mark_posts(struct search_index *index, void *context)
{
    struct work *work = context;
    struct search_marks *marks = work->marking.marks;

    marks->count = 0;
    memset(work->marking.sought, 0, sizeof(work->marking.sought));
    memset(work->marking.judged, 0, sizeof(work->marking.judged));
    memset(&work->marking.recent, 0, sizeof(work->marking.recent));
    search_filter_begin(&work->marking.filter, index);
    if (!marks->is_file_only) {
        marks->is_behind = search_index_read(index, marks->view,
                                             marks->asker.has_budget, false);
    }
    for (size_t i = 0; i < marks->thread->post_count; i++) {
        mark_post(work, i);
    }
    search_overlaps_settle(marks);
}

enum assay_err search_marks_find(struct search_marks *marks)
{
    struct work work = {.marking = {.marks = marks,
                                    .filter = {.view = marks->view,
                                               .asker = &marks->asker,
                                               .query = &marks->filters}}};
    const enum search_fallback fallback =
        marks->asker.has_budget ? SEARCH_FALLBACK_QUICK : SEARCH_FALLBACK_ANY;
    enum assay_err err = check_length(&work.marking);

    marks->filters.spares_links = true;
    marks->hits = calloc(HITS_MAX, sizeof(*marks->hits));
    err = marks->hits == NULL ? ASSAY_E_NOMEM : err;

    if (err == ASSAY_OK) {
        err = know_by_file(&work);
    }
    if (err == ASSAY_OK && !marks->is_file_only && marks->thread->url.len > 0) {
        err = know_by_address(&work);
    }
    if (err == ASSAY_OK) {
        (void)system_array_unique(&work.known, sizeof(uint64_t),
                                  system_array_compare_u64);
        err = search_index_use(store_view_ledger(marks->view), fallback,
                               mark_posts, &work);
    }
    assay_buffer_clear_for(&work.marking.own_captures, &work.known);
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&work.known);
    }
    assay_buffer_clear(&work.known);
    search_sentences_clear(&work.marking.sentences);
    search_sentences_clear(&work.marking.phrase);
    fmt_folded_clear(&work.marking.folded);
    return err;
}

void search_marks_clear(struct search_marks *marks)
{
    for (size_t i = 0; marks->hits != NULL && i < HITS_MAX; i++) {
        search_hit_clear(&marks->hits[i]);
    }
    free(marks->hits);
    marks->hits = NULL;
    free(marks->list);
    marks->list = NULL;
    marks->count = 0;
}

bool search_marks_next(const struct search_marks *marks, size_t post,
                       struct search_stretch *stretch)
{
    const struct assay_bytes text = marks->thread->posts[post].text;
    const size_t begin = stretch->post == post ? stretch->range.end : 0;
    const size_t next = stretch->end_mark;

    *stretch = (struct search_stretch){.post = post,
                                       .range = {begin, text.len},
                                       .degree = SEARCH_DEGREE_NONE,
                                       .first_mark = next,
                                       .end_mark = next};
    if (next < marks->count && marks->list[next].post == post) {
        stretch->range.end = marks->list[next].range.begin;
        if (stretch->range.end == begin) {
            stretch->end_mark =
                search_overlaps_end(marks, next, &stretch->range.end);
        }
    }
    for (size_t i = next; i < stretch->end_mark; i++) {
        if (marks->list[i].degree < stretch->degree) {
            stretch->degree = marks->list[i].degree;
        }
    }
    stretch->text = assay_ascii_slice(text, begin, stretch->range.end);
    return stretch->text.len > 0;
}

struct search_tally search_marks_tally(const struct search_marks *marks)
{
    struct search_tally tally = {{0}};
    struct search_stretch stretch = {.post = 0};

    for (size_t i = 0; i < marks->thread->post_count; i++) {
        while (search_marks_next(marks, i, &stretch)) {
            tally.counts[stretch.degree]++;
        }
    }
    return tally;
}

enum assay_err search_marks_hit(const struct search_marks *marks,
                                const struct search_claim_mark *mark,
                                const struct search_hit **hit_out)
{
    struct search_hit *hit = &marks->hits[mark->claim.hash[0] % HITS_MAX];
    enum assay_err err = ASSAY_OK;

    if (hit->check == NULL ||
        !assay_id_equal(&hit->check->item->id, &mark->claim)) {
        search_hit_clear(hit);
        err = search_hit_read(marks->view, &marks->asker, &mark->claim, hit);
    }
    if (err == ASSAY_OK) {
        *hit_out = hit;
    } else {
        search_hit_clear(hit);
    }
    return err;
}

const char *search_degree_name(enum search_degree degree)
{
    static const char *const names[] = {"here",    "same",    "related",
                                        "related", "related", NULL};

    return names[degree];
}

void search_mark_tell_source(const struct search_claim_mark *mark,
                             struct assay_buffer *out)
{
    const struct search_checked_words *words = &mark->words;
    char checked[FMT_TIME_MAX] = "";

    assay_buffer_add(out, assay_bytes_of(words->speaker.len > 0
                                             ? "Said by "
                                             : "Speaker not recorded"));
    assay_buffer_add(out, words->speaker);
    assay_buffer_add(out, assay_bytes_of(words->said.len > 0 ? ", " : ""));
    assay_buffer_add(out, assay_ascii_slice(words->said, 0, DAY_LEN));
    if (fmt_time_rfc3339(words->checked_s, checked)) {
        assay_buffer_add(
            out, assay_bytes_of(mark->is_rated ? "; checked " : "; listed "));
        assay_buffer_add(
            out, assay_ascii_slice(assay_bytes_of(checked), 0, DAY_LEN));
    }
}
