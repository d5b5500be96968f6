/* SPDX-License-Identifier: Apache-2.0 */
#include "addresses.h"

#include "identity.h"
#include "known_checks.h"
#include "signed_pages.h"

/* A review that names another page. */
struct stray {
    struct import_entry *entry;
    struct import_page *page;
    struct import_page *named;
    bool is_main;      /* All reviews of its page name that page. */
    bool is_canonical; /* The page calls that its own address, too. */
};

static bool name_one_page(struct import_job *job,
                          const struct import_page *page)
{
    const struct import_entry *entries = &job->entries[page->first_row];
    const struct import_page *first =
        import_page_at(job, entries[0].check.texts[FMT_CHECK_URL]);

    for (size_t i = 1; i < page->row_count; i++) {
        if (import_page_at(job, entries[i].check.texts[FMT_CHECK_URL]) !=
            first) {
            return false;
        }
    }
    return true;
}

static void use_fetched_address(struct import_job *job,
                                const struct stray *stray)
{
    stray->entry->check.texts[FMT_CHECK_URL] = stray->page->url;
    import_identity_keys(job, &stray->entry->check, stray->entry->keys);
}

/* A check from this page shows that the address was accepted before. */
static const struct import_known *signed_before(const struct stray *stray)
{
    for (const struct import_page *page = stray->page; page != NULL;
         page = page->next_former) {
        for (const struct import_known *check = page->checks; check != NULL;
             check = check->next_on_page) {
            if (stray->is_main ||
                (page == stray->page &&
                 assay_id_equal(&check->wording,
                                &stray->entry->keys[IMPORT_KEY_WORDING]))) {
                return check;
            }
        }
    }
    return NULL;
}

static bool is_on_named_page(const struct import_job *job,
                             const struct stray *stray)
{
    for (size_t i = 0; i < stray->named->row_count; i++) {
        const struct import_entry *other =
            &job->entries[stray->named->first_row + i];

        if (other->status != IMPORT_ROW_STATUS_REPEATED &&
            assay_id_equal(&other->keys[IMPORT_KEY_WORDING],
                           &stray->entry->keys[IMPORT_KEY_WORDING])) {
            return !stray->is_main ||
                   other->check.rating == stray->entry->check.rating;
        }
    }
    return false;
}

/* A page's only review is more than a teaser if it has another rating, or if
 * the page that it names is gone. */
static bool is_teaser(struct import_job *job, const struct stray *stray)
{
    struct import_entry *entry = stray->entry;

    for (const struct import_link *link =
             import_known_links(job, &entry->keys[IMPORT_KEY_CHECK]);
         link != NULL; link = link->next) {
        const struct import_known *known = link->known;

        if (known->is_ours && import_known_read(job, known) &&
            (!stray->is_main ||
             (job->held.check.rating == entry->check.rating &&
              (stray->named->absence == NULL ||
               known->state != IMPORT_LIVE)))) {
            return true;
        }
    }
    import_known_find_mark(job, entry);
    return import_known_is_erased(job, entry);
}

/* False if a person has to decide. */
static bool explain(struct import_job *job, const struct stray *stray)
{
    const struct import_known *before = signed_before(stray);
    const bool is_own_address =
        stray->is_canonical && stray->named->checks == NULL;
    const bool is_repeated = is_on_named_page(job, stray);

    if (is_repeated && (before == NULL || is_own_address)) {
        import_entry_decide(stray->entry, IMPORT_ROW_STATUS_REPEATED, NULL);
        if (is_own_address) {
            import_page_forward(stray->page, stray->named);
        }
    } else if (before != NULL) {
        if (!is_own_address &&
            (before->named != stray->named || before->page != stray->page)) {
            use_fetched_address(job, stray);
        }
    } else if (is_teaser(job, stray)) {
        import_entry_decide(stray->entry, IMPORT_ROW_STATUS_HERE, NULL);
    } else {
        return is_own_address && stray->named->row_count == 0;
    }
    return true;
}

static void look_at_page(struct import_job *job, struct import_page *page,
                         struct import_group *group)
{
    struct stray stray = {.page = page, .is_main = name_one_page(job, page)};

    for (size_t i = 0; i < page->row_count; i++) {
        struct import_entry *entry = &job->entries[page->first_row + i];
        const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];

        stray.entry = entry;
        stray.named = import_page_at(job, url);
        if (stray.named == NULL || stray.named == page ||
            entry->status != IMPORT_ROW_STATUS_NEW || entry->row->is_bare ||
            !entry->check.is_verdict ||
            !store_url_is_same_site(url, page->url)) {
            continue;
        }
        stray.is_canonical =
            stray.named ==
            import_page_at(job, assay_bytes_of(entry->row->page_url));
        if (!explain(job, &stray)) {
            entry->difference.named_url = url;
            use_fetched_address(job, &stray);
            group->entries[group->count++] = entry;
        }
    }
}

void import_addresses_doubt(struct import_job *job)
{
    if (!job->is_site) {
        return;
    }
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_page *page = import_page_of(job, &job->table.rows[i]);

        if (page != NULL && page->first_row == i) {
            look_at_page(job, page, &group);
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_ADDRESS, &group);
}
