/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A new or reworded row is kept out if it has the address or the claim of an
 * erased check, also of one that was written by hand. A row that would change a
 * hidden or taken-down check, or has its address or claim, is kept out even
 * with --force.
 *
 * These rows come in only with --force: one that is much like a hidden or
 * taken-down check; one that would change a check with blacked-out words; and a
 * new one whose address differs from a removed check's only by a #fragment.
 */
#include "removed_checks.h"

#include "../blackout/warnings.h"
#include "erasure_marks.h"
#include "formats/quote/phrases.h"
#include "identity.h"
#include "protocol/kinds/erased_article.h"
#include "store/chain/wordings.h"
#include "store/handle.h"
#include "store/lists.h"
#include "store/public/cover.h"

/* Bytes by which mending a word or two changes a claim. */
#define MENDED_MAX 16

/* The words of a removed check, which know a row with another address or none.
 */
struct import_covered {
    struct import_covered *next;
    const struct import_known *known;
    struct assay_bytes claim;
    enum assay_rating rating;
    bool has_address;
    struct assay_id page;
};

static void note_key(struct import_job *job, const struct assay_id *key,
                     unsigned removal)
{
    struct import_slot *slot = import_job_slot(job, key);

    if (slot != NULL) {
        slot->removals |= removal;
    }
    job->has_removals = true;
}

/* Erasing a check does not lift its takedown. */
static unsigned removal_of_erased(struct import_job *job,
                                  const struct assay_id *id)
{
    struct store_cover cover;

    (void)store_cover_find_id(&job->room, id, &cover);
    fmt_table_fail(&job->table, job->room.err);
    return cover.is_taken_down ? IMPORT_COVERED : IMPORT_ERASED;
}

/* Whether a retraction is the team's, and has done what it asks for. */
static bool has_erased(struct import_job *job, struct store_row *retraction)
{
    const struct assay_id *id =
        assay_record_about(&retraction->record, ASSAY_REL_ERASES);
    struct store_item item;
    struct store_row row;

    return id != NULL &&
           import_job_has_found(job,
                                store_view_by_id(job->room.view, id, &row)) &&
           row.is_erased &&
           import_job_has_found(job, store_item_fill(job->room.view, retraction,
                                                     false, &item)) &&
           item.validity.state == ASSAY_STANDS &&
           assay_id_equal(&item.validity.authority->team, &job->team);
}

void import_removed_begin(struct import_job *job, struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_RETRACT};
    struct store_stats stats;
    struct assay_id article;
    struct store_row row;
    uint64_t lsn = 0;

    job->room = store_cover_visibility(view, &job->team);
    job->covered = NULL;
    job->has_removals =
        import_job_has_found(job, store_view_stats(view, &stats)) &&
        stats.erased > 0;
    while (
        job->has_removals &&
        import_job_has_found(job, store_list_next(view, &query, &lsn, &row))) {
        if (assay_erased_article_read(&row.record, &article) &&
            has_erased(job, &row)) {
            note_key(
                job, &article,
                removal_of_erased(
                    job, assay_record_about(&row.record, ASSAY_REL_ERASES)));
        }
    }
}

static void note_held(struct import_job *job, enum import_mark sort,
                      unsigned removal)
{
    struct assay_id key;

    if (import_job_has_found(
            job, import_mark_key(sort, &job->team, &job->held.check, &key))) {
        note_key(job, &key, removal);
    }
}

/* The key of a check's address without its fragment. */
static struct assay_id page_of(const struct fmt_check *check)
{
    struct assay_bytes rest = check->texts[FMT_CHECK_URL];

    return fmt_url_key(fmt_url_cut(&rest, "#"), FMT_URL_CITATION);
}

static void note_words(struct import_job *job, const struct import_known *known)
{
    const struct fmt_check *check = &job->held.check;
    struct import_covered *covered =
        fmt_table_alloc(&job->table, 1, sizeof(*covered));

    if (covered != NULL) {
        *covered = (struct import_covered){job->covered,
                                           known,
                                           check->texts[FMT_CHECK_CLAIM],
                                           check->rating,
                                           check->texts[FMT_CHECK_URL].len > 0,
                                           page_of(check)};
        job->covered = covered;
    }
}

/* Then every version's address counts: a correction need not repeat it. */
static bool covers_later_wordings(struct import_job *job)
{
    struct store_lineage later;
    bool covers = import_job_has_found(
        job, store_wordings_list(job->room.view, &job->held.claim_id,
                                 STORE_EVER_LATER, &later));

    for (size_t i = 1; covers && i < later.count; i++) {
        covers = store_cover_find_id(&job->room, &later.entries[i].id, NULL);
    }
    store_lineage_clear(&later);
    fmt_table_fail(&job->table, job->room.err);
    return covers;
}

unsigned import_removed_note(struct import_job *job,
                             const struct import_known *known)
{
    const struct workflow_check *held = &job->held;
    const bool covers_claim =
        store_cover_find_id(&job->room, &held->claim_id, NULL);
    const bool is_covered =
        covers_claim || store_cover_find(&job->room, &held->row.record, NULL);

    fmt_table_fail(&job->table, job->room.err);
    unsigned removal = 0;

    if (is_covered) {
        removal = IMPORT_COVERED;
        note_held(job, covers_claim ? IMPORT_MARK_WORDING : IMPORT_MARK_VERSION,
                  removal);
        /* If only an earlier version is covered, the article is still public.
         */
        if (held->has_newer && !(covers_claim && covers_later_wordings(job))) {
            return removal;
        }
    } else if (assay_record_about(&held->row.record, ASSAY_REL_EDITED_FROM) !=
               NULL) {
        removal = IMPORT_BLACKED_OUT;
        job->has_removals = true;
    } else {
        return 0;
    }
    note_held(job, IMPORT_MARK_ARTICLE, removal);
    if (known != NULL) {
        note_words(job, known);
        blackout_phrases_of(job->room.view, &job->team, &held->row,
                            &job->blacked_out);
        fmt_table_fail(&job->table, assay_buffer_err(&job->blacked_out));
    }
    return removal;
}

static bool has_blacked_out_words(const struct import_job *job,
                                  const struct fmt_check *check)
{
    bool has = false;

    for (size_t i = 0;
         !has && i < sizeof(check->texts) / sizeof(check->texts[0]); i++) {
        has = fmt_phrases_are_in(&job->blacked_out, check->texts[i]);
    }
    return has;
}

/* What follows for a new row from its likeness to one removed check. Bars make
 * a claim less alike, but then the row has the words. */
static unsigned removal_like(struct import_job *job,
                             const struct fmt_check *check,
                             const struct assay_id *page,
                             const struct import_covered *covered)
{
    const struct assay_bytes claim = check->texts[FMT_CHECK_CLAIM];
    const unsigned removal = covered->known->removal;
    const bool has_no_address =
        !covered->has_address && check->texts[FMT_CHECK_URL].len == 0;

    if (removal == IMPORT_BLACKED_OUT &&
        (has_no_address || import_identity_likeness(
                               job, claim, covered->claim) >= IMPORT_RELATED) &&
        has_blacked_out_words(job, check)) {
        return removal;
    }
    if (covered->known->is_matched) {
        return 0;
    }
    if (covered->has_address && assay_id_equal(page, &covered->page) &&
        import_identity_likeness(job, claim, covered->claim) >=
            IMPORT_RELATED) {
        return IMPORT_ALIKE;
    }
    if (claim.len > covered->claim.len + MENDED_MAX ||
        covered->claim.len > claim.len + MENDED_MAX ||
        import_identity_likeness(job, claim, covered->claim) < IMPORT_CLOSE) {
        return 0;
    }
    return has_no_address && covered->rating == check->rating ? removal
                                                              : IMPORT_ALIKE;
}

static unsigned removal_by(struct import_job *job,
                           const struct fmt_check *check, enum import_mark sort)
{
    struct assay_id key;

    if (!import_job_has_found(job,
                              import_mark_key(sort, &job->team, check, &key))) {
        return 0;
    }
    const struct import_slot *slot =
        (struct import_slot *)assay_id_table_find(job->slots, &key);

    if (slot != NULL) {
        return slot->removals;
    }
    struct store_mark_value mark;

    if (!import_job_has_found(job, import_mark_find(job->room.view, &key)) ||
        !import_job_has_found(
            job, store_import_find_mark(job->room.view, &key, &mark))) {
        return 0;
    }
    return removal_of_erased(job, &mark.record);
}

/* Whether the row's address is that of a removed check with a fragment added.
 * It may be another check of a round-up, so a person has to decide. */
static bool is_in_removed_article(struct import_job *job,
                                  const struct fmt_check *check)
{
    struct assay_bytes rest = check->texts[FMT_CHECK_URL];
    struct fmt_check page = {0};

    page.texts[FMT_CHECK_URL] = fmt_url_cut(&rest, "#");
    return rest.len > 0 && removal_by(job, &page, IMPORT_MARK_ARTICLE) != 0;
}

static unsigned removals_of(struct import_job *job,
                            const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const bool has_address = check->texts[FMT_CHECK_URL].len > 0;
    const struct assay_id page = page_of(check);
    unsigned removals = 0;

    if (entry->known != NULL) {
        removals = entry->known->removal;
    }
    for (const struct import_covered *covered = job->covered;
         entry->known == NULL && covered != NULL; covered = covered->next) {
        removals |= removal_like(job, check, &page, covered);
    }
    removals |=
        removal_by(job, check, IMPORT_MARK_ARTICLE) & IMPORT_BLACKED_OUT;
    if (entry->known != NULL && !has_address &&
        has_blacked_out_words(job, check)) {
        removals |= IMPORT_BLACKED_OUT;
    }
    if (entry->known != NULL || !has_address) {
        removals |= removal_by(job, check, IMPORT_MARK_VERSION);
    }
    /* An article may have other checks, whose findings can still change. */
    if (!entry->keeps_claim) {
        removals |= removal_by(job, check, IMPORT_MARK_ARTICLE);
        removals |= removal_by(job, check, IMPORT_MARK_WORDING);
    }
    if (entry->known == NULL && is_in_removed_article(job, check)) {
        removals |= IMPORT_ALIKE;
    }
    return removals;
}

void import_removed_keep_out(struct import_job *job, struct import_entry *entry)
{
    const unsigned removals = job->has_removals ? removals_of(job, entry) : 0;

    if ((removals & IMPORT_COVERED) != 0) {
        entry->status = IMPORT_ROW_STATUS_KEPT_OUT;
        entry->remark =
            "A check with this address or claim is taken down or hidden "
            "here. To import the row, show that check again first.";
    } else if ((removals & IMPORT_BLACKED_OUT) != 0 && !job->is_forced) {
        entry->status = IMPORT_ROW_STATUS_KEPT_OUT;
        entry->remark = "This row may bring back words that were blacked out. "
                        "To import it anyway, add --force.";
    } else if (removals == IMPORT_ALIKE && !job->is_forced) {
        entry->status = IMPORT_ROW_STATUS_KEPT_OUT;
        entry->remark = "This claim or address is much like one that is taken "
                        "down, hidden, erased or blacked out here. If it is "
                        "another check, add --force.";
    } else if (removals != 0 && !job->is_forced) {
        entry->status = IMPORT_ROW_STATUS_KEPT_OUT;
        entry->remark =
            "A check with this address or claim was erased here, so the "
            "row stays out. To import it anyway, add --force.";
    }
}
