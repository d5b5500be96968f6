/* SPDX-License-Identifier: Apache-2.0 */
#include "borrowed_words.h"

#include "../teams/awaited.h"
#include "../view_memo.h"
#include "chain.h"
#include "page_notices.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/basis.h"
#include "protocol/rules/review.h"
#include "stale_copy.h"
#include "takedown.h"

/*
 * Nobody else knows which words a desk has removed, so this goes by what is
 * left. Words that are taken down, hidden or fallen can still be compared.
 * After a black-out, the copy shows what stood around each bar. After an
 * erasure only a later version may be left. Without one, a verdict that names
 * the basis itself is withheld in doubt.
 */

/* Bytes in a row that two desks don't write by chance. */
#define RUN_LEN 24

/* Bytes on each side of a bar that are compared; both together must have the
 * second number, unless they are all the text. */
#define CONTEXT_LEN 16
#define CONTEXTS_LEN_MIN 12

/* The most that a bar is taken to stand for. */
#define GAP_LEN_MAX 256

#define BAR_LEN (sizeof(STORE_BAR) - 1)

typedef bool (*repeats_fn)(struct assay_bytes ours, struct assay_bytes theirs);

/* text.len + 1 if the words are not there. */
static size_t find(struct assay_bytes text, size_t from,
                   struct assay_bytes words)
{
    for (size_t at = from; at + words.len <= text.len; at++) {
        if (words.len == 0 ||
            (text.data[at] == words.data[0] &&
             memcmp(text.data + at, words.data, words.len) == 0)) {
            return at;
        }
    }
    return text.len + 1;
}

static bool is_space(uint8_t c)
{
    return c == ' ' || c == '\n';
}

/* The end of the web address in which a byte stands; else its own place. */
static size_t skip_address(struct assay_bytes text, size_t at)
{
    size_t begin = at;
    size_t end = at;

    while (begin > 0 && at - begin < GAP_LEN_MAX &&
           !is_space(text.data[begin - 1])) {
        begin--;
    }
    while (end < text.len && end - at < GAP_LEN_MAX &&
           !is_space(text.data[end])) {
        end++;
    }
    const struct assay_bytes word = assay_ascii_slice(text, begin, end);

    return assay_ascii_contains(word, "://") ? end : at;
}

/* Two desks may well cite the same address, or both say "No." */
static bool shares_run(struct assay_bytes ours, struct assay_bytes theirs)
{
    const size_t len = theirs.len < RUN_LEN ? theirs.len : RUN_LEN;

    if (len < RUN_LEN / 2) {
        return len > 0 && assay_bytes_equal(ours, theirs);
    }
    for (size_t at = skip_address(theirs, 0); at + len <= theirs.len;
         at = skip_address(theirs, at + RUN_LEN / 2)) {
        if (find(ours, 0, assay_ascii_slice(theirs, at, at + len)) <=
            ours.len) {
            return true;
        }
    }
    return false;
}

/* Whether words other than a bar stand between two contexts. An empty one is an
 * end of the text. */
static bool fills_gap(struct assay_bytes text, struct assay_bytes before,
                      struct assay_bytes after)
{
    for (size_t at = find(text, 0, before); at <= text.len;
         at = find(text, at + 1, before)) {
        const size_t gap = at + before.len;
        const struct assay_bytes near =
            assay_ascii_slice(text, gap, gap + GAP_LEN_MAX);
        const size_t len = after.len > 0 ? find(near, 1, after) : 1;

        if (len <= near.len &&
            assay_ascii_find(assay_ascii_slice(near, 0, len + BAR_LEN - 1), 0,
                             STORE_BAR) >= len) {
            return true;
        }
        if (before.len == 0) {
            break;
        }
    }
    return false;
}

static bool fills_bar(struct assay_bytes ours, struct assay_bytes theirs)
{
    size_t begin = 0;

    for (size_t bar = assay_ascii_find(theirs, 0, STORE_BAR);
         bar < theirs.len;) {
        size_t end = bar;

        while (assay_ascii_has(theirs, end, STORE_BAR)) {
            end += BAR_LEN;
        }
        const size_t next = assay_ascii_find(theirs, end, STORE_BAR);
        const struct assay_bytes before = assay_ascii_slice(
            theirs, bar - begin > CONTEXT_LEN ? bar - CONTEXT_LEN : begin, bar);
        const struct assay_bytes after = assay_ascii_slice(
            theirs, end, next - end > CONTEXT_LEN ? end + CONTEXT_LEN : next);

        if ((before.len + after.len >= CONTEXTS_LEN_MIN ||
             (begin == 0 && next == theirs.len &&
              before.len + after.len > 0)) &&
            fills_gap(ours, before, after)) {
            return true;
        }
        begin = end;
        bar = next;
    }
    return false;
}

static bool read_verdict(const struct assay_record *record,
                         struct assay_verdict *verdict_out)
{
    return record->body.data != NULL &&
           assay_verdict_read(record->body, verdict_out, NULL) == ASSAY_OK;
}

static bool repeats(const struct assay_verdict *ours,
                    const struct assay_verdict *theirs, repeats_fn test)
{
    return test(ours->rationale, theirs->rationale) ||
           test(ours->rationale, theirs->headline) ||
           test(ours->headline, theirs->rationale) ||
           test(ours->headline, theirs->headline);
}

static bool is_ok(struct store_borrowing *search, enum assay_err err)
{
    if (search->err == ASSAY_OK) {
        search->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK;
}

static bool is_removed(struct store_borrowing *search,
                       const struct store_item *basis)
{
    const struct assay_id *team = &basis->validity.authority->team;
    const bool is_erased = basis->body == STORE_BODY_ERASED;

    return basis->validity.state != ASSAY_STANDS ||
           (is_erased && basis->erasure.has_by) ||
           is_ok(search, store_awaited_reaches(search->view, &basis->id,
                                               ASSAY_PROVED_REMOVED)) ||
           is_ok(search, store_takedown_covers(search->view,
                                               &basis->row->record, team)) ||
           (search->is_ordered_away != nullptr &&
            search->is_ordered_away(search->context, basis));
}

static bool find_basis(struct store_borrowing *search,
                       const struct assay_id *id, struct store_row *row_out,
                       struct store_item *item_out)
{
    return is_ok(search,
                 store_item_find(search->view, id, row_out, item_out)) &&
           row_out->record.payload.kind == ASSAY_KIND_VERDICT &&
           item_out->validity.authority != NULL;
}

/* Its newest blacked-out copy, or its newest version with the verdict's rating.
 */
static bool find_newest(struct store_borrowing *search,
                        const struct store_item *basis,
                        enum assay_rating rating, struct store_row *row_out,
                        struct store_item *item_out)
{
    const struct assay_log_view *logs = store_view_logs(search->view);
    struct assay_record newest = basis->row->record;
    struct assay_validity *validity = NULL;

    return is_ok(search, store_view_validity(search->view, &validity)) &&
           is_ok(search, assay_publication_follow(logs, validity, &newest)) &&
           is_ok(search, assay_review_follow_rating(logs, validity,
                                                    basis->validity.authority,
                                                    rating, &newest)) &&
           find_basis(search, &newest.id, row_out, item_out);
}

/* The verdict that may be a copy. */
struct borrower {
    struct assay_verdict verdict;
    bool names_basis; /* Otherwise only an earlier version does. */
};

static bool repeats_removed(struct store_borrowing *search,
                            const struct borrower *ours,
                            const struct store_item *basis)
{
    struct assay_verdict theirs;
    struct store_item newest;
    struct store_row row;

    if (!find_newest(search, basis, ours->verdict.rating, &row, &newest)) {
        return false;
    }
    const bool is_gone =
        (!basis->is_blacked_out && is_removed(search, basis)) ||
        is_removed(search, &newest);

    if (!read_verdict(&basis->row->record, &theirs) &&
        !read_verdict(&row.record, &theirs)) {
        return is_gone && ours->names_basis;
    }
    return (is_gone && repeats(&ours->verdict, &theirs, shares_run)) ||
           (basis->row->is_erased &&
            repeats(&ours->verdict, &theirs, fills_bar));
}

static bool follow_bases(struct store_borrowing *search,
                         const struct borrower *ours,
                         const struct assay_record *version,
                         struct assay_id *basis_out)
{
    const struct assay_id *named =
        assay_record_about(version, ASSAY_REL_RESTS_ON);
    struct store_item basis;
    struct store_row row;

    for (int step = 0; named != NULL && step < ASSAY_BASIS_STEPS_MAX; step++) {
        *basis_out = *named;
        if (!find_basis(search, basis_out, &row, &basis)) {
            return false;
        }
        if (repeats_removed(search, ours, &basis)) {
            return true;
        }
        named = assay_record_about(&row.record, ASSAY_REL_RESTS_ON);
    }
    return false;
}

/* Finds an earlier version that names a basis. Each version of a check asks
 * about the same ones, so the view keeps those that have none. */
static bool find_version(struct store_borrowing *search,
                         const struct assay_record *record,
                         struct store_row *row_out)
{
    struct store_view *view = search->view;
    const struct assay_id *id;
    struct assay_bytes memo;

    for (size_t at = 0; (id = assay_next_earlier(record, &at)) != NULL;) {
        if (store_view_memo_get(view, STORE_MEMO_NO_BASIS, id, &memo) ||
            !is_ok(search, store_view_by_id(view, id, row_out))) {
            continue;
        }
        if (assay_record_about(&row_out->record, ASSAY_REL_RESTS_ON) != NULL) {
            return true;
        }
        store_view_memo_put(view, STORE_MEMO_NO_BASIS, id, ASSAY_BYTES_NONE);
    }
    return false;
}

/* An adopted page notice has all the words of its original. */
static bool adopts_removed(struct store_borrowing *search,
                           const struct assay_record *notice,
                           struct assay_id *basis_out)
{
    struct store_item original;
    struct store_row row = {.record = *notice};

    for (int step = 0; step < ASSAY_BASIS_STEPS_MAX &&
                       is_ok(search, store_page_notice_original(
                                         search->view, &row, &original));
         step++) {
        if (is_removed(search, &original)) {
            *basis_out = original.id;
            return true;
        }
    }
    return false;
}

bool store_borrows_removed_words(struct store_borrowing *search,
                                 const struct assay_record *record,
                                 struct assay_id *basis_out)
{
    struct borrower ours = {
        .names_basis = assay_record_about(record, ASSAY_REL_RESTS_ON) != NULL};
    struct store_row earlier;
    struct store_row verdict;

    if (record->payload.kind == ASSAY_KIND_PAGE_NOTICE) {
        return adopts_removed(search, record, basis_out);
    }
    return record->payload.kind == ASSAY_KIND_VERDICT &&
           (ours.names_basis || find_version(search, record, &earlier)) &&
           is_ok(search,
                 store_view_by_id(search->view, &record->id, &verdict)) &&
           read_verdict(&verdict.record, &ours.verdict) &&
           follow_bases(search, &ours,
                        ours.names_basis ? record : &earlier.record, basis_out);
}
