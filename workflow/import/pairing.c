/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A check has moved if its old page redirects to the new one or names it as
 * canonical. It has also moved if the old page is not found, and the new one
 * has the same claim, and the same rating or date.
 *
 * A check from a sheet, or one that was written by hand, belongs to the page at
 * its address. One that was withdrawn by hand, hidden, taken down or erased
 * stays out.
 */
#include "pairing.h"

#include "articles.h"
#include "compare.h"
#include "differences.h"
#include "identity.h"
#include "known_checks.h"
#include "removed_checks.h"
#include "signed_pages.h"

/* Checks of a page whose words are compared with those of one row. */
#define CANDIDATES_MAX 64

/* In the order in which they are tried. */
enum rule {
    /* Among the checks with the row's wording: */
    SAME_CHECK,
    SAME_PAGE,
    REDIRECTED,
    ELSEWHERE,
    /* Among the checks of its page, and of those that redirect there: */
    OTHER_VERSION,
    CLOSE_WORDING,
    RELATED_WORDING,
    ONLY_ONE,
    RULE_COUNT
};

struct search {
    struct import_job *job;
    struct store_view *view;
    struct import_entry *entry;
    struct import_page *page;
    enum rule rule;
};

static bool may_be_same_speaker(const struct search *search,
                                const struct import_signed *check)
{
    return import_known_read(search->job, search->view, check->known) &&
           !import_change_of(search->job, search->view, search->entry, false)
                .of_speaker;
}

/* A rumour that is checked again on another day, with another result, is
 * another check. */
static bool is_same_check(const struct search *search,
                          struct import_signed *check)
{
    const struct import_entry *review =
        import_signed_review(search->job, check);
    const struct fmt_check *now = &search->entry->check;
    const struct fmt_check *then = &search->job->held.check;
    const struct assay_bytes date = now->texts[FMT_CHECK_PUBLISHED];

    return may_be_same_speaker(search, check) &&
           (then->rating == now->rating ||
            (date.len > 0 &&
             assay_bytes_equal(date, then->texts[FMT_CHECK_PUBLISHED])) ||
            (review != NULL &&
             assay_bytes_equal(review->check.texts[FMT_CHECK_WORD],
                               now->texts[FMT_CHECK_WORD])));
}

/* Whether a check of another page, or of none, is this page's now. */
static bool has_come_here(const struct search *search,
                          struct import_signed *check, bool has_address)
{
    const struct import_page *from = check->page;

    if (!search->entry->check.is_verdict ||
        search->entry->status == IMPORT_ROW_STATUS_SKIPPED) {
        return false;
    }
    if (from == NULL) {
        return check->state == IMPORT_SIGNED_LIVE &&
               may_be_same_speaker(search, check);
    }
    if (has_address && (!check->has_copy || check->named == search->page ||
                        !fmt_url_is_same_site(from->url, search->page->url))) {
        return true;
    }
    return check->state == IMPORT_SIGNED_GONE ||
           (from->absence != NULL && is_same_check(search, check));
}

static bool fits_as_worded(const struct search *search,
                           struct import_signed *check)
{
    const bool has_address = assay_id_equal(
        &check->address, &search->entry->keys[IMPORT_KEY_ADDRESS]);

    if (search->rule == ELSEWHERE) {
        return has_come_here(search, check, has_address);
    }
    if (search->rule == REDIRECTED) {
        return check->page != NULL && check->page->moved_to == search->page;
    }
    return check->page == search->page &&
           (has_address || search->rule == SAME_PAGE);
}

static struct import_signed *find_worded(const struct search *search)
{
    struct import_signed *found = NULL;

    for (struct import_signed *check =
             import_signed_first(search->job, search->entry);
         check != NULL; check = check->next_worded) {
        if (check->entry == NULL &&
            (found == NULL || check->state < found->state) &&
            fits_as_worded(search, check)) {
            found = check;
        }
    }
    return found;
}

/* Whether the page has one review, and had one check. */
static bool is_only_one(const struct search *search,
                        const struct import_signed *check)
{
    for (const struct import_signed *other = check->page->checks; other != NULL;
         other = other->next_on_page) {
        if (other != check && other->state <= check->state) {
            return false;
        }
    }
    return search->page->row_count == 1;
}

static bool has_new_wording(const struct search *search,
                            const struct import_signed *check)
{
    return check->reworded != NULL &&
           assay_id_equal(&check->new_wording,
                          &search->entry->keys[IMPORT_KEY_WORDING]);
}

static bool fits_reworded(const struct search *search,
                          struct import_signed *check)
{
    struct import_job *job = search->job;
    const struct assay_bytes claim =
        search->entry->check.texts[FMT_CHECK_CLAIM];
    const bool is_own = check->page == search->page;

    if (import_article_is_blank(search->entry)) {
        return search->rule == ONLY_ONE && is_only_one(search, check) &&
               (!is_own || check->state == IMPORT_SIGNED_GONE ||
                (check->state == IMPORT_SIGNED_LIVE &&
                 import_signed_bare(job, check) != NULL));
    }
    if (search->rule == OTHER_VERSION) {
        return has_new_wording(search, check) ||
               import_signed_had_claim(job, check, claim);
    }
    /* Bars have changed the claim, and the copy is erased. The row stays out.
     */
    if (search->rule == ONLY_ONE &&
        check->known->removal == IMPORT_BLACKED_OUT) {
        return true;
    }
    if (search->rule != CLOSE_WORDING &&
        (!check->has_copy || check->state == IMPORT_SIGNED_WITHDRAWN)) {
        return false;
    }
    if (search->rule == ONLY_ONE) {
        return is_own && check->state == IMPORT_SIGNED_LIVE &&
               is_only_one(search, check);
    }
    const enum import_likeness least =
        search->rule == CLOSE_WORDING ? IMPORT_CLOSE : IMPORT_RELATED;
    return import_known_read(job, search->view, check->known) &&
           import_identity_likeness(
               job, claim, job->held.check.texts[FMT_CHECK_CLAIM]) >= least;
}

/* A redirect to an article that has checks of its own is no move. */
static struct import_signed *find_reworded(const struct search *search)
{
    const struct import_page *page = search->page;
    struct import_signed *found = NULL;
    size_t count = 0;

    for (; page != NULL;
         page = search->page->checks == NULL ? page->next_former : NULL) {
        for (struct import_signed *check = page->checks; check != NULL;
             check = check->next_on_page) {
            if (check->entry == NULL &&
                (found == NULL || check->state < found->state) &&
                count++ < CANDIDATES_MAX && fits_reworded(search, check)) {
                found = check;
            }
        }
    }
    return found;
}

/* A row that is refused or skipped only keeps its check from being withdrawn.
 */
static void pair(const struct search *search, struct import_signed *check)
{
    struct import_job *job = search->job;
    struct import_entry *entry = search->entry;

    check->entry = entry;
    check->known->is_matched = true;
    entry->difference->pair = check;
    entry->difference->is_pair_sure =
        check->has_copy &&
        (search->rule <= CLOSE_WORDING ||
         (check->page == search->page && is_only_one(search, check)));
    if (import_answer_for(entry, IMPORT_DOUBT_UNMARKED) == IMPORT_ANSWER_SKIP) {
        entry->status = IMPORT_ROW_STATUS_NEW;
    }
    if (entry->status != IMPORT_ROW_STATUS_NEW || !entry->check.is_verdict) {
        return;
    }
    if (check->state == IMPORT_SIGNED_WITHDRAWN) {
        if (!job->is_forced) {
            import_compare_keep_out(entry);
        }
        return;
    }
    entry->known =
        has_new_wording(search, check) ? check->reworded : check->known;
    if (check->known->removal == IMPORT_COVERED) {
        import_removed_keep_out(job, entry);
    } else if (import_known_read(job, search->view, entry->known)) {
        import_difference_keep_edits(job, entry);
    }
}

static bool seeks_pair(const struct import_entry *entry)
{
    return entry->difference->pair == NULL &&
           entry->status != IMPORT_ROW_STATUS_HERE &&
           entry->status != IMPORT_ROW_STATUS_REPEATED &&
           import_answer_for(entry, IMPORT_DOUBT_ADDRESS) != IMPORT_ANSWER_SKIP;
}

void import_pairing_find(struct import_job *job, struct store_view *view)
{
    struct search search = {.job = job, .view = view};

    for (; job->is_site && search.rule < RULE_COUNT; search.rule++) {
        for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
             i++) {
            search.entry = &job->entries[i];
            search.page = import_page_of(job, search.entry->row);
            if (search.page == NULL || !seeks_pair(search.entry)) {
                continue;
            }
            struct import_signed *check = search.rule < OTHER_VERSION
                                              ? find_worded(&search)
                                              : find_reworded(&search);
            if (check != NULL) {
                pair(&search, check);
            }
        }
    }
}
