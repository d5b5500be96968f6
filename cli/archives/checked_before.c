/* SPDX-License-Identifier: Apache-2.0 */
#include "checked_before.h"

#include "../render/hits.h"
#include "check_text.h"
#include "search/similar/similar.h"
#include "store/lists.h"

#include <stdlib.h>

/* Each search takes a few milliseconds; one that has to index takes longer. */
#define SEARCHES_MAX 100
#define CATCH_UPS_MAX 3
#define SHOWN_MAX 5
#define CLAIM_SHOWN_MAX 200

struct search {
    struct import_job *job;
    struct store_view *view;
    struct search_asker asker;
    struct cli_term term;
    size_t count;
    size_t catch_ups;
    size_t shown;
};

static bool is_earlier(void *last_lsn, const struct store_row *row)
{
    return row->lsn <= *(const uint64_t *)last_lsn;
}

static bool had_claims(struct store_view *view, uint64_t last_lsn)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CLAIM};
    struct store_row row;
    uint64_t first_lsn = 0;

    return store_list_next(view, &query, &first_lsn, &row) == ASSAY_OK &&
           first_lsn <= last_lsn;
}

static void show(struct search *search, const struct import_entry *entry,
                 const struct search_hit *hit)
{
    struct fmt_table *table = &search->job->table;
    struct cli_term *term = &search->term;

    cli_gap_line(term);
    cli_putf(term, CLI_BOLD,
             "Likely checked before, %s: ", fmt_table_place(table, entry->row));
    cli_check_put_cell(term, search->job, entry->check.texts[FMT_CHECK_CLAIM],
                       CLAIM_SHOWN_MAX);
    cli_end(term);
    cli_node_begin(term, true);
    cli_hit_write(term, hit);
    cli_node_end(term);
    search->shown++;
}

/* False when it is time to stop. */
static bool look_up(struct search *search, const struct import_entry *entry)
{
    const struct search_query query = {.words =
                                           entry->check.texts[FMT_CHECK_CLAIM],
                                       .is_joined_once = true,
                                       .spares_model = true};
    struct search_hits *hits = NULL;

    do {
        search_hits_free(hits);
        hits = NULL;
        if (search_similar(search->view, &search->asker, &query, NULL, &hits) !=
            ASSAY_OK) {
            return false;
        }
    } while (hits->is_behind && ++search->catch_ups < CATCH_UPS_MAX);
    if (hits->count > 0 && hits->list[0].is_likely) {
        show(search, entry, &hits->list[0]);
    }
    search_hits_free(hits);
    return ++search->count < SEARCHES_MAX &&
           search->catch_ups < CATCH_UPS_MAX && search->shown < SHOWN_MAX;
}

static void look_up_all(struct search *search)
{
    struct import_job *job = search->job;
    bool goes_on = true;

    cli_term_open(&search->term, stdout, NULL);
    for (size_t i = 0;
         goes_on && i < job->table.row_count && import_job_goes_on(job); i++) {
        goes_on = job->entries[i].status != IMPORT_ROW_STATUS_NEW ||
                  look_up(search, &job->entries[i]);
    }
    cli_term_close(&search->term);
    if (search->shown > 0 || !goes_on) {
        (void)puts("\nTo go through the closest pairs across desks: "
                   "assay matches");
    }
}

void cli_earlier_show(struct cli_context *context, struct import_job *job,
                      uint64_t last_lsn)
{
    struct search search = {.job = job,
                            .asker = {.context = &last_lsn,
                                      .shows = is_earlier,
                                      .has_budget = true}};
    struct assay_id *own = NULL;

    if (store_view_begin(context->ledger, STORE_NOW, &search.view) ==
            ASSAY_OK &&
        had_claims(search.view, last_lsn) &&
        cli_context_counted(context, search.view, &own,
                            &search.asker.own_team_count) == CLI_DONE) {
        search.asker.own_teams = own;
        search.asker.desk = cli_context_desk(context);
        look_up_all(&search);
    }
    store_view_end(search.view);
    free(own);
}
