/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A withdrawal retracts the verdict with its earlier versions at once. It needs
 * the same role as assay retract, and so does removing a source. The question
 * disappears if the page comes back first.
 */
#include "withdrawals.h"

#include "../signed_article.h"
#include "known_checks.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/holding.h"
#include "signed_pages.h"
#include "store/desk/stage.h"
#include "store/publish/reach.h"
#include "system/array.h"

/* Makes a row stand for the withdrawal of a check. A draft by hand may name an
 * article that is not out yet. */
static bool withdraw(struct import_job *job, struct import_entry *entry,
                     struct import_known *check)
{
    if (check->state != IMPORT_LIVE || !import_known_read(job, check) ||
        !(job->held.is_public || check->has_copy ||
          assay_has_earlier(&job->held.row.record) ||
          import_known_is_imported(job, &job->held.row))) {
        return false;
    }
    *entry =
        (struct import_entry){.row = entry->row,
                              .hides_page = entry->hides_page,
                              .check.is_verdict = check->is_verdict,
                              .status = IMPORT_ROW_STATUS_CHANGED,
                              .difference.kind = IMPORT_DIFFERENCE_WITHDRAWN,
                              .pair = check,
                              .known = check,
                              .record = job->held.row.record.id};
    (void)import_known_published(job, check);
    entry->check.rating = job->held.check.rating;
    entry->is_concealed = check->removal == IMPORT_COVERED;
    for (size_t i = 0; i < FMT_CHECK_TEXT_COUNT && !entry->is_concealed; i++) {
        entry->check.texts[i] = import_job_keep(job, job->held.check.texts[i]);
    }
    check->entry = entry;
    return true;
}

static void add_row(struct import_job *job, struct import_known *check,
                    size_t file)
{
    struct fmt_table *table = &job->table;

    if (withdraw(job, &job->entries[table->row_count], check)) {
        fmt_table_add(table, &(struct fmt_row){
                                 .file = file,
                                 .number = table->files[file].row_count + 1});
        job->withdrawal_count += table->err == ASSAY_OK;
    }
}

/* A review that can't be read may be the missing one. */
static bool is_read_whole(const struct import_job *job,
                          const struct import_page *page)
{
    for (size_t i = page->first_row; i < page->first_row + page->row_count;
         i++) {
        const struct import_entry *entry = &job->entries[i];

        if (job->table.rows[i].is_bare ||
            (entry->status == IMPORT_ROW_STATUS_REFUSED &&
             entry->pair == NULL)) {
            return false;
        }
    }
    return true;
}

/* Released versions have signed teasers from the pages that showed them. */
static bool was_own_review(struct import_job *job, struct import_known *check)
{
    const struct import_entry *review =
        import_known_read(job, check)
            ? import_signed_row(job, check, &job->held.row.record, false)
            : NULL;

    return review != NULL &&
           (check->named == NULL || check->named == check->page ||
            check->named ==
                import_page_at(job, assay_bytes_of(review->row->page_url)));
}

static void add_page(struct import_job *job, const struct import_page *page,
                     size_t file)
{
    for (struct import_known *check = page->checks; check != NULL;
         check = check->next_on_page) {
        if (check->entry == NULL &&
            (page->absence != NULL || was_own_review(job, check))) {
            add_row(job, check, file);
        }
    }
}

static bool may_retract(struct import_job *job, const struct assay_id *id)
{
    struct store_view *view = job->room.view;
    const struct assay_about on = {ASSAY_REL_ON, *id};
    const struct store_new_record retraction = {ASSAY_KIND_RETRACT, &on, 1,
                                                job->does_team_hold};
    enum store_reach reach = STORE_REACH_NONE;
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, id, &row, &stage);

    if (err == ASSAY_OK && !assay_holding_may_release(&job->signer)) {
        err = store_reach_of(view, &retraction, &reach);
    }
    fmt_table_fail(&job->table, err);
    return err == ASSAY_OK && reach == STORE_REACH_NONE &&
           stage.author != NULL &&
           assay_validity_may_retract(&job->signer, &row.record, stage.author);
}

static void add_pages(struct import_job *job)
{
    const struct fmt_table *table = &job->table;
    const size_t read_count = table->row_count;

    for (size_t i = 0; i < read_count && import_job_goes_on(job); i++) {
        const struct import_page *page = import_page_of(job, &table->rows[i]);

        if (page != NULL && page->first_row == i && is_read_whole(job, page)) {
            add_page(job, page, table->rows[i].file);
        }
    }
    for (size_t i = 0; i < job->absence_count && import_job_goes_on(job); i++) {
        const struct import_absence *absence = &job->absences[i];
        const struct import_page *page =
            import_page_at(job, assay_bytes_of(absence->url));

        if (absence->is_gone && page != NULL && page->absence != NULL) {
            add_page(job, page, absence->file);
        }
    }
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        /* The rows may have moved. */
        for (struct import_entry *part = &job->entries[i]; part != NULL;
             part = part->next_part) {
            part->row = &table->rows[i];
        }
    }
}

/* A row stays in its file, so its answer has to outlast edits by hand. */
static uint32_t code_of(struct import_job *job,
                        const struct import_known *check)
{
    bool has_version = !job->is_site && import_known_read(job, check);
    struct import_versions versions = import_known_versions(job);

    while (has_version && !import_known_is_imported(job, &job->held.row)) {
        has_version = import_known_step_back(job, &versions, &job->held);
    }
    return import_signed_code(
        job, has_version ? import_known_original(job, &job->held.row).lsn
                         : check->lsn);
}

/* Another desk's sheet doesn't withdraw our verdict. */
void import_withdrawals_propose(struct import_job *job)
{
    if (job->is_site) {
        add_pages(job);
    }
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->is_withdrawn && entry->pair != NULL &&
            entry->pair->is_verdict <= entry->check.is_verdict) {
            (void)withdraw(job, entry, entry->pair);
        }
        if (import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN)) {
            import_group_add(job, &group, entry, code_of(job, entry->known));
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_GONE, &group);
}

size_t import_withdrawals_list(struct import_job *job,
                               struct assay_id ids_out[ASSAY_LIST_MAX + 1])
{
    struct store_view *view = job->room.view;
    struct assay_verdict body;
    struct store_item item;
    struct store_row newer;
    struct store_row row;
    size_t count = 1;

    ids_out[0] = job->held.row.record.id;
    /* Old verdicts name only the version before them. */
    for (size_t i = 0;
         i < count && store_view_by_id(view, &ids_out[i], &newer) == ASSAY_OK;
         i++) {
        size_t index = 0;

        while (count <= ASSAY_LIST_MAX &&
               workflow_article_next_version(view, &newer.record, &index, &row,
                                             &body)) {
            if (!system_array_has_id(ids_out, count, &row.record.id) &&
                store_item_fill(view, &row, false, &item) == ASSAY_OK &&
                !item.is_retracted && item.validity.state == ASSAY_STANDS &&
                assay_id_equal(&item.validity.authority->team, &job->team)) {
                ids_out[count++] = row.record.id;
            }
        }
    }
    return count;
}

void import_withdrawals_check_role(struct import_job *job,
                                   struct import_entry *entry)
{
    struct assay_id ids[ASSAY_LIST_MAX + 1];
    size_t count = 0;
    bool may = true;

    if (!import_entry_is_written(entry)) {
        return;
    }
    if (import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN) &&
        import_known_read(job, entry->known)) {
        count = import_withdrawals_list(job, ids);
    }
    if (count == 0 && entry->known != NULL && !entry->known->is_verdict &&
        entry->known->state == IMPORT_LIVE) {
        ids[count++] = entry->record; /* A report's next version retracts it. */
    }
    for (size_t i = 0; i < count; i++) {
        may &= may_retract(job, &ids[i]);
    }
    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        may &= !loss->is_source || may_retract(job, &loss->source);
    }
    if (!may) {
        import_entry_refuse(
            entry, "Only an editor can withdraw this check or its sources, or "
                   "replace a report. Ask an editor to import it.");
        entry->needs_editor = true;
    }
}
