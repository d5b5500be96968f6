/* SPDX-License-Identifier: Apache-2.0 */
#include "original.h"

#include "../teams/awaited.h"
#include "../view_memo.h"
#include "links.h"
#include "protocol/proof/proof.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "version.h"
#include "wordings.h"

#include <stdlib.h>

/* Bytes in a row that two desks don't write by chance, and how far apart the
 * runs begin that are compared. */
#define RUN_LEN 24
#define RUN_STEP 6

struct search {
    struct store_view *view;
    enum assay_err err;
    const struct assay_proof *proof; /* In place of the view. */
};

/* The item points to the row, so it must not move. */
struct version {
    struct store_row row;
    struct store_item item;
};

static bool is_ok(struct search *search, enum assay_err err)
{
    if (search->err == ASSAY_OK) {
        search->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && search->err == ASSAY_OK;
}

/* Fills in only what this file reads. */
static bool load_proved(struct search *search, const struct assay_id *id,
                        struct version *out)
{
    const struct assay_log_view *logs = assay_proof_view(search->proof);
    struct assay_validity *validity = assay_proof_validity(search->proof);
    struct assay_record *record = &out->row.record;
    struct store_item *item = &out->item;

    *item = (struct store_item){.rating = 0};
    if (!is_ok(search, logs->load(logs->context, id, record)) ||
        !is_ok(search, assay_publication_follow(logs, validity, record)) ||
        !is_ok(search, assay_validity_of(validity, record, &item->validity)) ||
        item->validity.authority == NULL) {
        return false;
    }
    item->id = record->id;
    if (record->body.data != NULL &&
        assay_verdict_read(record->body, &item->verdict, NULL) == ASSAY_OK) {
        item->rating = item->verdict.rating;
    }
    return is_ok(search, assay_publication_find(logs, validity, record,
                                                &item->publication)) &&
           is_ok(search,
                 assay_basis_find(logs, validity, record,
                                  item->validity.authority, &item->basis));
}

/* Reads a verdict, or its blacked-out copy. id may not lie in *out. */
static bool load(struct search *search, const struct assay_id *id,
                 struct version *out)
{
    struct store_view *view = search->view;
    struct assay_validity *validity = NULL;
    struct store_row copy;

    if (search->proof != NULL) {
        return load_proved(search, id, out);
    }
    return is_ok(search, store_view_by_id(view, id, &copy)) &&
           is_ok(search, store_view_validity(view, &validity)) &&
           is_ok(search, assay_publication_follow(store_view_logs(view),
                                                  validity, &copy.record)) &&
           is_ok(search,
                 store_item_find(view, &copy.record.id, &out->row, &out->item));
}

static bool contains(struct assay_bytes text, struct assay_bytes words)
{
    for (size_t at = 0; text.data != NULL && at + words.len <= text.len; at++) {
        if (text.data[at] == words.data[0] &&
            memcmp(text.data + at, words.data, words.len) == 0) {
            return true;
        }
    }
    return false;
}

struct run {
    const uint8_t *bytes;
    bool is_copied;
};

static int compare_runs(const void *left, const void *right)
{
    return memcmp(((const struct run *)left)->bytes,
                  ((const struct run *)right)->bytes, RUN_LEN);
}

/* Of equal runs, the search always finds the same one. */
static void mark_runs(struct run *runs, size_t count, struct assay_bytes text,
                      bool is_copied)
{
    for (size_t at = 0; at + RUN_LEN <= text.len; at++) {
        struct run *run = bsearch(&(struct run){.bytes = text.data + at}, runs,
                                  count, sizeof(*runs), compare_runs);

        if (run != NULL) {
            run->is_copied = is_copied;
        }
    }
}

/* Runs are counted from the end, and the first takes what is left over. They
 * are sorted, since no text can make that slow. True without memory. */
static bool has_lost_run(struct assay_bytes ours, struct assay_bytes then,
                         struct assay_bytes now)
{
    const size_t count = (then.len - RUN_LEN) / RUN_STEP;
    const struct assay_bytes first =
        assay_ascii_slice(then, 0, then.len - count * RUN_STEP);
    struct run *runs = calloc(count + 1, sizeof(*runs));
    bool has = contains(ours, first) && !contains(now, first);

    if (runs == NULL) {
        return true;
    }
    for (size_t i = 0; i < count; i++) {
        runs[i].bytes = then.data + then.len - RUN_LEN - i * RUN_STEP;
    }
    qsort(runs, count, sizeof(*runs), compare_runs);
    mark_runs(runs, count, ours, true);
    mark_runs(runs, count, now, false);
    for (size_t i = 0; i < count; i++) {
        has |= runs[i].is_copied;
    }
    free(runs);
    return has;
}

/* Whether ours has all of a text that has changed, or a run that it has lost.
 */
static bool copies(struct assay_bytes ours, struct assay_bytes then,
                   struct assay_bytes now)
{
    if (then.len == 0 || assay_bytes_equal(then, now)) {
        return false;
    }
    if (then.len < RUN_LEN / 2) {
        return assay_bytes_equal(ours, then);
    }
    return contains(ours, then) ||
           (then.len >= RUN_LEN && has_lost_run(ours, then, now));
}

static bool differs(struct assay_bytes ours, const struct assay_verdict *now)
{
    return ours.len > 0 && !assay_bytes_equal(ours, now->headline) &&
           !assay_bytes_equal(ours, now->rationale);
}

/* In doubt, a text is a copy. now has zeros if the basis no longer holds. */
static bool is_old_copy(struct assay_bytes ours, const struct store_item *then,
                        const struct assay_verdict *now)
{
    return differs(ours, now) &&
           (then->rating == 0 ||
            copies(ours, then->verdict.headline, now->headline) ||
            copies(ours, then->verdict.rationale, now->rationale));
}

/* A minor edit doesn't make copied words the borrower's own, so the text from
 * before it counts, too. */
static bool is_outdated(struct assay_bytes ours, struct assay_bytes before,
                        const struct store_item *then,
                        const struct assay_verdict *now)
{
    return is_old_copy(ours, then, now) ||
           (differs(ours, now) && is_old_copy(before, then, now));
}

/* Whether only minor edits lead from one version to another, or the desk has
 * signed the same words again without a note, as for a new wording. */
static bool says_the_same(struct search *search, const struct store_item *then,
                          const struct store_item *now)
{
    const struct assay_id *id;
    struct version earlier;
    struct version first;
    size_t at = 0;

    if (assay_id_equal(store_item_origin(then), store_item_origin(now))) {
        return true;
    }
    if (!load(search, store_item_origin(now), &first) ||
        first.item.rating == 0 ||
        first.item.verdict.change.cause != ASSAY_CAUSE_NONE) {
        return false;
    }
    while ((id = assay_next_earlier(&first.row.record, &at)) != NULL) {
        if (load(search, id, &earlier) &&
            assay_id_equal(store_item_origin(&earlier.item),
                           store_item_origin(then)) &&
            assay_bytes_equal(earlier.item.verdict.headline,
                              first.item.verdict.headline) &&
            assay_bytes_equal(earlier.item.verdict.rationale,
                              first.item.verdict.rationale)) {
            return true;
        }
    }
    return false;
}

/* Whether the ledger has only the proof of a verdict's change. */
static bool is_awaited(struct search *search, const struct assay_id *id)
{
    return search->proof == NULL &&
           is_ok(search, store_awaited_reaches(store_view_lowest(search->view),
                                               id, ASSAY_PROVED_AMENDED));
}

/* A room withholds a version whose change is awaited. It is still compared, so
 * that the borrower's own words stay. */
static bool load_basis(struct search *search, const struct assay_basis *basis,
                       struct version *out)
{
    if (!is_awaited(search, &basis->newest)) {
        return load(search, &basis->id, out);
    }
    struct search unmasked = {.view = store_view_lowest(search->view)};
    const bool is_loaded = load(&unmasked, &basis->id, out);

    return is_ok(search, unmasked.err) && is_loaded;
}

/* Marks the outdated texts. Counts the changed bases that concern the verdict,
 * and lists them, the nearest first. */
static size_t compare(struct search *search, const struct store_item *verdict,
                      struct store_original *original,
                      struct assay_id changed_out[ASSAY_BASIS_STEPS_MAX])
{
    const struct assay_verdict *ours = &verdict->verdict;
    struct assay_basis basis = verdict->basis;
    bool repeats = true;
    size_t count = 0;
    const struct assay_verdict *before = ours;
    struct version origin;
    struct version then;
    struct version now;

    if (basis.state > ASSAY_BASIS_UNKNOWN && store_item_has_origin(verdict) &&
        load(search, store_item_origin(verdict), &origin)) {
        before = &origin.item.verdict;
    }
    for (int step = 0;
         step < ASSAY_BASIS_STEPS_MAX && basis.state > ASSAY_BASIS_UNKNOWN &&
         load_basis(search, &basis, &then);
         step++, basis = then.item.basis) {
        now.item = (struct store_item){.rating = 0};
        repeats &= basis.is_repeat;
        if (!assay_basis_has_changed(&basis) &&
            !is_awaited(search, &basis.newest) &&
            (assay_id_equal(&basis.newest, &then.item.id) ||
             !load(search, &basis.newest, &now) ||
             says_the_same(search, &then.item, &now.item))) {
            continue;
        }
        const bool has_headline = is_outdated(ours->headline, before->headline,
                                              &then.item, &now.item.verdict);
        const bool has_rationale = is_outdated(
            ours->rationale, before->rationale, &then.item, &now.item.verdict);

        original->is_headline_outdated |= has_headline;
        original->is_rationale_outdated |= has_rationale;
        if (step == 0 || repeats || has_headline || has_rationale) {
            changed_out[count++] = basis.id;
        }
    }
    return count;
}

static void take_notice(struct store_original *original,
                        const struct store_item *version)
{
    const struct assay_change *change = &version->verdict.change;

    if (change->cause != ASSAY_CAUSE_NONE) {
        original->notice = change->cause == ASSAY_CAUSE_ERROR
                               ? STORE_EVENT_ERROR
                               : STORE_EVENT_NEW_FACTS;
        original->notice_s = version->publication.time_s;
        original->note = change->what;
    }
}

/* A correction lasts: no later update takes its place. */
static void find_notice(struct search *search, const struct store_item *current,
                        struct store_original *original)
{
    const struct assay_id *id;
    struct version earlier;
    struct version first;
    size_t at = 0;

    if (!load(search, store_item_origin(current), &first)) {
        return;
    }
    take_notice(original, &first.item);
    while (original->notice != STORE_EVENT_ERROR &&
           (id = assay_next_earlier(&first.row.record, &at)) != NULL) {
        if (load(search, id, &earlier) &&
            earlier.item.verdict.change.cause == ASSAY_CAUSE_ERROR &&
            !earlier.item.publication.is_moved &&
            assay_names_earlier(&earlier.row.record, &original->basis)) {
            take_notice(original, &earlier.item);
        }
    }
}

/* One of two concurrent versions must not pass for the desk's finding, nor one
 * that is itself an outdated copy. */
static bool find_current(struct search *search, struct store_original *original)
{
    struct assay_id changed[ASSAY_BASIS_STEPS_MAX];
    struct store_original its = {.has_changed = false};
    struct version now;

    if (!load(search, &original->basis, &now) ||
        !is_ok(search, store_version_current(search->view, &now.row.record,
                                             &original->current)) ||
        is_awaited(search, &original->current) ||
        !load(search, &original->current, &now) ||
        !is_ok(search, store_version_fill(search->view, &now.item)) ||
        !store_item_is_live(&now.item) || now.item.is_concurrent) {
        return false;
    }
    (void)compare(search, &now.item, &its, changed);
    if (now.item.basis.is_stale || store_original_outdates(&its)) {
        return false;
    }
    find_notice(search, &now.item, original);
    return true;
}

/* A proof may lack what tells the current version, so any later one speaks. */
static void find_proved_notice(struct search *search,
                               struct store_original *original)
{
    const struct assay_proof *proof = search->proof;
    struct version basis;
    struct version later;

    for (size_t i = 0; i < assay_proof_record_count(proof) &&
                       original->notice != STORE_EVENT_ERROR;
         i++) {
        const struct assay_record *record = assay_proof_record(proof, i);

        if (record->payload.kind == ASSAY_KIND_VERDICT &&
            assay_names_earlier(record, &original->basis) &&
            load(search, &original->basis, &basis) &&
            load(search, &record->id, &later) &&
            later.item.validity.state == ASSAY_STANDS &&
            later.item.publication.was_public &&
            assay_id_equal(&later.item.validity.authority->team,
                           &basis.item.validity.authority->team)) {
            take_notice(original, &later.item);
        }
    }
}

static enum assay_err follow(struct search search,
                             const struct store_item *verdict,
                             struct store_original *original_out)
{
    struct assay_id changed[ASSAY_BASIS_STEPS_MAX];
    struct store_original original = {.words = verdict->verdict};
    size_t count = compare(&search, verdict, &original, changed);

    original.has_changed = count > 0;
    /* The desk that made the check goes before those that passed it on. */
    while (count > 0 && !original.has_current) {
        original.basis = changed[--count];
        if (search.proof == NULL) {
            original.has_current = find_current(&search, &original);
        } else {
            find_proved_notice(&search, &original);
        }
    }
    if (original.is_headline_outdated) {
        original.words.headline = ASSAY_BYTES_NONE;
    }
    if (original.is_rationale_outdated) {
        original.words.rationale = ASSAY_BYTES_NONE;
    }
    *original_out = original;
    return search.err;
}

enum assay_err store_basis_follow(struct store_view *view,
                                  const struct store_item *verdict,
                                  struct store_original *original_out)
{
    return follow((struct search){.view = view}, verdict, original_out);
}

enum assay_err store_basis_follow_proof(const struct assay_proof *proof,
                                        const struct store_item *verdict,
                                        struct store_original *original_out)
{
    struct search search = {.proof = proof};
    struct store_item item = *verdict;
    struct version proved;

    if (load(&search, &verdict->id, &proved)) {
        item.publication = proved.item.publication;
    }
    return follow(search, &item, original_out);
}

/* A room that doesn't show the claim's desk must still know of the correction,
 * so this reads beneath the mask. Only the new name comes from above it. */
enum assay_err store_original_speaker(struct store_view *view,
                                      const struct assay_id *claim,
                                      struct assay_bytes speaker,
                                      struct store_corrected *corrected_out)
{
    struct search search = {.view = store_view_lowest(view)};
    struct assay_claim fields;
    struct version newest;
    struct assay_id id;
    uint64_t lsn = 0;

    *corrected_out = (struct store_corrected){.is_corrected = false};
    if (speaker.len > 0 &&
        is_ok(&search, store_links_next(search.view, claim, ASSAY_REL_REPLACES,
                                        &lsn, &newest.row)) &&
        is_ok(&search, store_wordings_public(search.view, claim, &id)) &&
        !assay_id_equal(&id, claim) && load(&search, &id, &newest) &&
        store_item_is_live(&newest.item) &&
        assay_claim_read_into(newest.row.record.body, &fields, NULL) ==
            ASSAY_OK &&
        !assay_bytes_equal(fields.speaker, speaker)) {
        corrected_out->is_corrected = true;
        if (is_ok(&search, store_view_by_id(view, &id, &newest.row)) &&
            newest.row.record.body.data != NULL) {
            corrected_out->text = fields.speaker;
        }
    }
    return search.err;
}
