/* SPDX-License-Identifier: Apache-2.0 */
#include "signed_pages.h"

#include "../signed_article.h"
#include "cells.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/record/earlier.h"

/* Redirects that were seen on different visits can form a circle. */
#define HOPS_MAX 8

struct import_copy {
    struct import_copy *next;
    uint8_t hash[ASSAY_HASH_SIZE];
    struct import_entry *reviews;
    size_t review_count;
    const struct import_entry *bare; /* Of a page without markup; else NULL. */
};

static size_t count_checks(const struct import_page *page)
{
    size_t count = 0;

    for (const struct import_known *check = page->checks; check != NULL;
         check = check->next_on_page) {
        count++;
    }
    return count;
}

static void follow_redirects(struct import_job *job, struct import_page *from)
{
    struct import_page *to = from;

    for (size_t i = 0; i < HOPS_MAX && to != NULL && to->absence != NULL; i++) {
        to = import_page_at(job, assay_bytes_of(to->absence->moved_to));
    }
    if (to != NULL) {
        import_page_forward(from, to);
    }
}

/* Gives a row of a copy the columns and the memory of the job's table. */
static const struct fmt_row *adopt(struct fmt_table *table,
                                   const struct fmt_table *copy,
                                   const struct fmt_row *from)
{
    struct fmt_row *row = fmt_table_alloc(table, 1, sizeof(*row));
    const char **cells = fmt_table_spread(table, table->header.count);

    if (row == NULL || cells == NULL) {
        return NULL;
    }
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        if (table->columns[field] != 0) {
            cells[table->columns[field] - 1] = fmt_table_keep(
                table, assay_bytes_of(fmt_table_cell(copy, from, field)));
        }
    }
    *row = (struct fmt_row){
        .cells = cells,
        .count = table->header.count,
        .links = fmt_table_keep(table, assay_bytes_of(from->links)),
        .is_bare = from->is_bare,
        .page_title = fmt_table_keep(table, assay_bytes_of(from->page_title)),
        .page_date = fmt_table_keep(table, assay_bytes_of(from->page_date)),
        .modified_s = from->modified_s,
        .page_language =
            fmt_table_keep(table, assay_bytes_of(from->page_language)),
        .page_url = fmt_table_keep(table, assay_bytes_of(from->page_url)),
        .corrections =
            fmt_table_keep(table, assay_bytes_of(from->corrections))};
    return row;
}

static void read_copy(struct import_job *job,
                      const struct workflow_article *article,
                      struct import_copy *read)
{
    const struct import_cell_rules rules = import_cell_rules_of(job);
    struct fmt_table copy;

    memcpy(read->hash, article->copy.sha256, ASSAY_HASH_SIZE);
    read->review_count = 0;
    fmt_table_init(&copy);
    const size_t count = workflow_article_read(job->room.view, article, &copy)
                             ? copy.row_count
                             : 0;
    read->reviews = fmt_table_alloc(&job->table, count, sizeof(*read->reviews));
    for (size_t i = 0; read->reviews != NULL && i < count; i++) {
        struct import_entry *review = &read->reviews[read->review_count];

        review->row = adopt(&job->table, &copy, &copy.rows[i]);
        if (review->row == NULL) {
            break;
        }
        import_cells_read(job, &rules, review);
        import_identity_keys(job, &review->check, review->keys);
        if (review->row->is_bare) {
            read->bare = review;
        } else {
            read->review_count++;
        }
    }
    fmt_table_clear(&copy);
}

/* Whether any version of a check has a review's claim. */
static bool had_claim(struct import_job *job, const struct import_known *check,
                      const struct import_entry *review)
{
    const struct import_link *link =
        import_known_links(job, &review->keys[IMPORT_KEY_WORDING]);
    struct store_row last;
    struct store_row row;
    bool had = false;

    (void)import_job_has_found(
        job, store_view_by_lsn(job->room.view, check->lsn, &last));
    for (; !had && link != NULL && job->table.err == ASSAY_OK;
         link = link->next) {
        had = import_job_has_found(
                  job,
                  store_view_by_lsn(job->room.view, link->known->lsn, &row)) &&
              (row.lsn == last.lsn ||
               assay_names_earlier(&last.record, &row.record.id));
    }
    return had;
}

static const struct import_entry *find_review(struct import_job *job,
                                              const struct import_known *check,
                                              const struct import_copy *read)
{
    const struct import_entry *found = NULL;

    for (size_t i = 0; i < read->review_count; i++) {
        const struct assay_id *keys = read->reviews[i].keys;

        if (assay_id_equal(&keys[IMPORT_KEY_WORDING], &check->wording) &&
            (found == NULL ||
             assay_id_equal(&keys[IMPORT_KEY_ADDRESS], &check->address))) {
            found = &read->reviews[i];
        }
    }
    for (size_t i = 0; found == NULL && i < read->review_count; i++) {
        found =
            had_claim(job, check, &read->reviews[i]) ? &read->reviews[i] : NULL;
    }
    return found;
}

/* NULL if memory ran out. */
static const struct import_copy *copy_of(struct import_job *job,
                                         struct import_page *page,
                                         const struct assay_record *version)
{
    const struct workflow_article article =
        workflow_article_of(job->room.view, version);
    struct import_copy **link = &page->copies;

    while (*link != NULL &&
           memcmp((*link)->hash, article.copy.sha256, ASSAY_HASH_SIZE) != 0) {
        link = &(*link)->next;
    }
    if (*link == NULL) {
        *link = fmt_table_alloc(&job->table, 1, sizeof(**link));
        if (*link != NULL) {
            read_copy(job, &article, *link);
        }
    }
    return *link;
}

void import_pages_add(struct import_job *job, struct import_known *known)
{
    const struct workflow_check *held = &job->held;
    const struct workflow_article article =
        workflow_article_of(job->room.view, &held->row.record);

    if (!known->is_verdict) {
        return;
    }
    known->page = import_page_at(job, article.url);
    known->named = import_page_at(job, held->check.texts[FMT_CHECK_URL]);
    known->has_copy = article.has_copy;
    if (known->page != NULL) {
        known->next_on_page = known->page->checks;
        known->page->checks = known;
    }
}

uint32_t import_signed_code(struct import_job *job, uint64_t lsn)
{
    struct store_row row;
    uint32_t code = 0;

    if (import_job_has_found(job,
                             store_view_by_lsn(job->room.view, lsn, &row))) {
        for (size_t i = 0; i < sizeof(code); i++) {
            code = code << 8 | row.record.id.hash[i];
        }
    }
    return code;
}

void import_pages_link(struct import_job *job)
{
    for (size_t i = 0; job->is_site && i < job->table.row_count; i++) {
        const struct fmt_row *row = &job->table.rows[i];
        struct import_page *page = import_page_of(job, row);

        if (page != NULL && page->row_count++ == 0) {
            page->url = assay_bytes_of(job->table.files[row->file].name);
            page->first_row = i;
            job->spare_count += count_checks(page);
        }
    }
    for (size_t i = 0; i < job->absence_count; i++) {
        struct import_page *page =
            import_page_at(job, assay_bytes_of(job->absences[i].url));

        if (page != NULL && page->row_count == 0) {
            page->absence = &job->absences[i];
            job->spare_count += count_checks(page);
        }
    }
    for (size_t i = 0; i < job->absence_count; i++) {
        follow_redirects(
            job, import_page_at(job, assay_bytes_of(job->absences[i].url)));
    }
}

struct import_page *import_page_at(struct import_job *job,
                                   struct assay_bytes url)
{
    if (url.len == 0) {
        return NULL;
    }
    const struct assay_id key = store_url_key(url, STORE_URL_PAGE);
    struct import_slot *slot = import_job_slot(job, &key);

    if (slot != NULL && slot->page == NULL) {
        slot->page = fmt_table_alloc(&job->table, 1, sizeof(*slot->page));
        if (slot->page != NULL) {
            slot->page->url = url;
        }
    }
    return slot != NULL ? slot->page : NULL;
}

struct import_page *import_page_of(struct import_job *job,
                                   const struct fmt_row *row)
{
    return import_page_at(job,
                          assay_bytes_of(job->table.files[row->file].name));
}

void import_page_forward(struct import_page *from, struct import_page *to)
{
    if (from != to && to->row_count > 0 && to->moved_to == NULL &&
        from->moved_to == NULL && from->next_former == NULL) {
        from->moved_to = to;
        from->next_former = to->next_former;
        to->next_former = from;
    }
}

const struct import_entry *import_signed_row(struct import_job *job,
                                             const struct import_known *check,
                                             const struct assay_record *version,
                                             bool is_bare)
{
    const struct import_copy *copy = check->has_copy && check->page != NULL
                                         ? copy_of(job, check->page, version)
                                         : NULL;

    if (copy == NULL) {
        return NULL;
    }
    return is_bare ? copy->bare : find_review(job, check, copy);
}
