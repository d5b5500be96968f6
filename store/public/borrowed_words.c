/* SPDX-License-Identifier: Apache-2.0 */
#include "borrowed_words.h"

#include "../chain/chain.h"
#include "../chain/stale_copy.h"
#include "../chain/takedown.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/basis.h"

/*
 * Nobody else knows which words a desk has removed, so this goes by what is
 * left. Words that are taken down, hidden or fallen can still be compared.
 * After a black-out, the copy shows what stood around each bar. After an
 * erasure nothing is left, and in doubt the words are withheld.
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

static bool shares_run(struct assay_bytes ours, struct assay_bytes theirs)
{
    const size_t len = theirs.len < RUN_LEN ? theirs.len : RUN_LEN;

    for (size_t at = 0; len > 0 && at + len <= theirs.len; at += RUN_LEN / 2) {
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
             (begin == 0 && next == theirs.len)) &&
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

/* True also if theirs can't be read. */
static bool repeats(const struct assay_verdict *ours,
                    const struct assay_record *basis, repeats_fn test)
{
    struct assay_verdict theirs;

    return !read_verdict(basis, &theirs) ||
           test(ours->rationale, theirs.rationale) ||
           test(ours->rationale, theirs.headline) ||
           test(ours->headline, theirs.rationale) ||
           test(ours->headline, theirs.headline);
}

/* A version that the desk has signed after the black-out is its answer. */
static bool repeats_blacked_out(struct store_visibility *visibility,
                                const struct store_row *verdict,
                                const struct assay_verdict *ours,
                                const struct store_item *basis)
{
    struct assay_record copy = basis->row->record;
    struct assay_validity *validity = NULL;

    if (verdict->record.payload.time_s > basis->retracted_s &&
        assay_record_about(&verdict->record, ASSAY_REL_SUPERSEDES) != NULL) {
        return false;
    }
    return store_visibility_is_ok(
               visibility, store_view_validity(visibility->view, &validity)) &&
           store_visibility_is_ok(
               visibility,
               assay_publication_follow(store_view_logs(visibility->view),
                                        validity, &copy)) &&
           repeats(ours, &copy, fills_bar);
}

/* An operator's order counts only in the room of the desk whose words they are.
 */
static bool is_removed(struct store_visibility *visibility,
                       const struct store_item *basis)
{
    const struct assay_id *team = &basis->validity.authority->team;
    const bool is_erased = basis->body == STORE_BODY_ERASED;

    return basis->validity.state != ASSAY_STANDS ||
           (is_erased && basis->erasure.has_by) ||
           store_visibility_is_ok(
               visibility, store_takedown_of_verdict(
                               visibility->view, &basis->row->record, team)) ||
           ((is_erased || store_visibility_has(visibility, STORE_CHOICE_HIDDEN,
                                               &basis->id)) &&
            store_visibility_is_room_of(visibility, team));
}

static bool find_basis(struct store_visibility *visibility,
                       const struct assay_id *id, struct store_row *row_out,
                       struct store_item *item_out)
{
    return store_visibility_is_ok(
               visibility,
               store_item_find(visibility->view, id, row_out, item_out)) &&
           row_out->record.payload.kind == ASSAY_KIND_VERDICT &&
           item_out->validity.authority != NULL;
}

bool store_borrows_removed_words(struct store_visibility *visibility,
                                 const struct assay_record *record,
                                 struct assay_id *basis_out)
{
    const struct assay_id *named =
        assay_record_about(record, ASSAY_REL_RESTS_ON);
    struct assay_verdict ours;
    struct store_row verdict;
    struct store_item basis;
    struct store_row row;

    if (named == NULL || record->payload.kind != ASSAY_KIND_VERDICT ||
        !store_visibility_is_ok(
            visibility,
            store_view_by_id(visibility->view, &record->id, &verdict)) ||
        !read_verdict(&verdict.record, &ours)) {
        return false;
    }
    for (int step = 0; named != NULL && step < ASSAY_BASIS_STEPS_MAX; step++) {
        *basis_out = *named;
        if (!find_basis(visibility, basis_out, &row, &basis)) {
            return false;
        }
        if (basis.is_blacked_out &&
            repeats_blacked_out(visibility, &verdict, &ours, &basis)) {
            return true;
        }
        if (!basis.is_blacked_out && is_removed(visibility, &basis) &&
            repeats(&ours, &row.record, shares_run)) {
            return true;
        }
        named = assay_record_about(&row.record, ASSAY_REL_RESTS_ON);
    }
    return false;
}
