/* SPDX-License-Identifier: Apache-2.0 */
#include "thread_work.h"

#include "same_bytes.h"
#include "search/query/search.h"
#include "store/chain/withheld.h"
#include "store/fact_check/quoting.h"
#include "store/lists.h"
#include "store/url/posts.h"
#include "system/array.h"
#include "workflow/blackout/same_file.h"

struct finding {
    const struct present_desk *desk;
    struct search_asker asker;
    struct assay_id *captures; /* Of the whole thread. */
    size_t capture_count;
    struct listed *list;
    size_t count;
    struct assay_buffer *members;
    size_t page_count; /* The checks of the best page so far. */
};

struct listed {
    uint64_t first_lsn;
    struct present_progress progress;
    bool is_public;
    bool is_own; /* The desk has entered the claim, or works on it. */
};

/* Without a team, every record counts as the desk's. */
static bool is_own(const struct present_desk *desk,
                   const struct assay_record *record)
{
    return assay_id_equal(&desk->team, &(struct assay_id){}) ||
           present_desk_has_signed(desk, record);
}

/* Adds the thread of a post, the private original of a copy, or else the
 * capture itself. The ledger may lack the former two. */
static enum assay_err add_capture(struct finding *finding,
                                  const struct assay_record *capture)
{
    const struct assay_id *id =
        assay_record_about(capture, ASSAY_REL_EDITED_FROM);

    if (id == nullptr || store_is_published(finding->desk->unmasked, id)) {
        id = store_quoting_thread(capture);
    }
    return system_array_has_id(finding->captures, finding->capture_count, id)
               ? ASSAY_OK
               : SYSTEM_ARRAY_PUSH(finding->captures, finding->capture_count,
                                   id);
}

static enum assay_err add_captures(struct finding *finding,
                                   const struct store_list_query *query)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_list_next(finding->desk->view, query, &lsn, &row)) ==
           ASSAY_OK) {
        /* Nobody is to learn what another desk's private original has. */
        if (is_own(finding->desk, &row.record) ||
            store_is_published(finding->desk->unmasked, &row.record.id)) {
            err = add_capture(finding, &row.record);
        }
        if (err != ASSAY_OK) {
            break;
        }
    }
    return assay_allow_not_found(err);
}

/* Adds a named capture, and completes the name with what its thread says. */
static enum assay_err add_named(struct finding *finding,
                                struct present_thread_name *name,
                                struct assay_capture *about)
{
    struct store_view *view = finding->desk->view;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, name->capture, &row);

    if (err == ASSAY_OK) {
        err = add_capture(finding, &row.record);
    }
    if (err == ASSAY_OK &&
        store_view_by_id(view, finding->captures, &row) == ASSAY_OK &&
        row.record.body.data != nullptr &&
        assay_capture_read(row.record.body, about, nullptr) == ASSAY_OK) {
        name->sha256 = about->sha256;
        name->url = about->url;
    }
    return err;
}

static bool is_of_thread(const struct present_desk *desk,
                         const struct store_check *check)
{
    return (!check->item->is_waiting ||
            is_own(desk, &check->item->row->record)) &&
           present_lists_wording(desk, check);
}

/* Returns the LSN of the oldest. */
static uint64_t add_wordings(struct finding *finding,
                             const struct store_check *check)
{
    uint64_t first_lsn = UINT64_MAX;

    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_item *item = check->statements[i].item;

        if (check->statements[i].is_wording && item->is_held) {
            SYSTEM_ARRAY_ADD(finding->members, item->id);
            first_lsn = item->row->lsn < first_lsn ? item->row->lsn : first_lsn;
        }
    }
    return first_lsn;
}

/* *listed_out is the check's entry, or NULL if it gets none. */
static enum assay_err add_check(struct finding *finding,
                                const struct store_check *check,
                                struct listed **listed_out)
{
    *listed_out = nullptr;
    for (size_t i = 0; i < finding->count; i++) {
        if (assay_id_equal(&finding->list[i].progress.claim,
                           &check->item->id)) {
            *listed_out = &finding->list[i];
            return ASSAY_OK;
        }
    }
    if (!is_of_thread(finding->desk, check)) {
        return ASSAY_OK;
    }
    const uint64_t first_lsn = add_wordings(finding, check);

    for (size_t i = 0; i < check->part_count; i++) {
        (void)add_wordings(finding, check->parts[i]);
    }
    if (!store_item_is_live(check->item)) {
        return ASSAY_OK;
    }
    struct listed listed = {.first_lsn = first_lsn,
                            .is_public = !check->first->item->is_waiting &&
                                         !check->is_taken_down};
    enum assay_err err =
        present_progress_of(finding->desk, check, &listed.progress);

    listed.is_own = is_own(finding->desk, &check->item->row->record) ||
                    (listed.progress.step != PRESENT_STEP_NOT_BEGUN &&
                     listed.progress.step != PRESENT_STEP_ELSEWHERE);
    if (err == ASSAY_OK) {
        err = SYSTEM_ARRAY_PUSH(finding->list, finding->count, &listed);
    }
    if (err == ASSAY_OK) {
        *listed_out = &finding->list[finding->count - 1];
    }
    return err;
}

/* Adds the checks of one capture, and takes its page if it has the most. A link
 * to the page of a check that is kept apart would tie it to the thread. */
static enum assay_err add_quoting(struct finding *finding,
                                  const struct assay_id *capture,
                                  struct present_thread_work *work)
{
    const struct store_viewer viewer =
        search_viewer_of(finding->desk->view, &finding->asker);
    const struct store_check_options options = {.is_for_list = true};
    struct store_quoting quoting = {
        .view = viewer.view, .thread = *capture, .with_copies = true};
    const bool is_apart = present_same_bytes_is_apart(viewer.view, capture);
    bool is_public = false;
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_quoting_next(&quoting)) == ASSAY_OK) {
        struct listed *listed = nullptr;
        struct store_check *check = nullptr;

        err = store_check_read(&viewer, &quoting.claim.record.id, &options,
                               &check);
        err = err == ASSAY_OK ? add_check(finding, check, &listed)
                              : assay_allow_not_found(err);
        store_check_free(check);
        if (listed != nullptr && is_apart) {
            listed->progress.is_apart = true;
        } else if (listed != nullptr && listed->is_own) {
            count++;
            is_public |= listed->is_public;
        }
    }
    if (is_public == work->is_page_public ? count > finding->page_count
                                          : is_public) {
        finding->page_count = count;
        work->has_page = true;
        work->page = *capture;
        work->is_page_public = is_public;
    }
    return assay_allow_not_found(err);
}

/* Adds the captures of a hit that have the address in another spelling. */
static enum assay_err add_places(struct finding *finding,
                                 const struct store_statement *claim,
                                 struct assay_bytes url)
{
    const struct assay_id key = store_url_post_key(url);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < claim->place_count; i++) {
        const struct store_place *place = &claim->places[i];
        const struct assay_id own = store_url_post_key(place->about.url);

        if (place->about.url.len > 0 &&
            (claim->place_count == 1 || assay_id_equal(&key, &own))) {
            err = add_capture(finding, &place->capture->row->record);
        }
    }
    return err;
}

/* Only the index knows the claims that give the address without a copy. */
static enum assay_err add_by_address(struct finding *finding,
                                     struct assay_bytes url)
{
    char next[SEARCH_CURSOR_SIZE] = "";
    struct search_query query = {.url = url, .limit = SEARCH_LIMIT_MAX};
    enum assay_err err =
        add_captures(finding, &(struct store_list_query){.list = STORE_LIST_URL,
                                                         .text = url});

    while (err == ASSAY_OK) {
        struct search_hits *hits = nullptr;
        struct listed *listed = nullptr;

        err =
            search_claims(finding->desk->view, &finding->asker, &query, &hits);
        for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
            const struct search_hit *hit = &hits->list[i];

            if (hit->snippet.field != SEARCH_FIELD_APPEARANCE) {
                continue;
            }
            err = add_check(finding, hit->check, &listed);
            if (err == ASSAY_OK) {
                err = add_places(finding, hit->check->statements, url);
            }
        }
        if (err == ASSAY_OK) {
            memcpy(next, hits->next, sizeof(next));
            query.after = assay_bytes_of(next);
            err = next[0] == '\0' ? ASSAY_E_NOT_FOUND : ASSAY_OK;
        }
        search_hits_free(hits);
    }
    return assay_allow_not_found(err);
}

static int compare_listed(const void *left, const void *right)
{
    const struct listed *a = left;
    const struct listed *b = right;

    return system_array_order(a->first_lsn, b->first_lsn);
}

static int compare_ids(const void *left, const void *right)
{
    return assay_id_compare(left, right);
}

static enum assay_err finish(struct finding *finding,
                             struct present_thread_work *work)
{
    enum assay_err err = ASSAY_OK;

    work->is_saved = finding->capture_count > 0;
    for (size_t i = 0; err == ASSAY_OK && i < finding->capture_count; i++) {
        SYSTEM_ARRAY_ADD(&work->members, finding->captures[i]);
        err = add_quoting(finding, &finding->captures[i], work);
    }
    if (finding->count > 0) {
        qsort(finding->list, finding->count, sizeof(*finding->list),
              compare_listed);
    }
    for (size_t i = 0; err == ASSAY_OK && i < finding->count; i++) {
        work->counts[finding->list[i].progress.step]++;
        err = SYSTEM_ARRAY_PUSH(work->claims, work->count,
                                &finding->list[i].progress);
    }
    (void)system_array_unique(&work->members, sizeof(struct assay_id),
                              compare_ids);
    return err == ASSAY_OK ? assay_buffer_err(&work->members) : err;
}

enum assay_err present_thread_work_find(const struct present_desk *desk,
                                        struct present_thread_name name,
                                        struct present_thread_work *work_out)
{
    struct finding finding = {.desk = desk,
                              .members = &work_out->members,
                              .asker = {.desk = &desk->team,
                                        .own_teams = desk->counted.ids,
                                        .own_team_count = desk->counted.count,
                                        .has_budget = name.has_budget}};
    struct store_list_query same_bytes = {.list = STORE_LIST_SHA256};
    struct assay_capture about;
    enum assay_err err =
        name.capture != nullptr ? add_named(&finding, &name, &about) : ASSAY_OK;

    *work_out = (struct present_thread_work){};
    if (err == ASSAY_OK && name.sha256 != nullptr) {
        memcpy(same_bytes.id.hash, name.sha256, ASSAY_HASH_SIZE);
        err = add_captures(&finding, &same_bytes);
    }
    if (err == ASSAY_OK && name.url.len > 0) {
        err = add_by_address(&finding, name.url);
    }
    if (err == ASSAY_OK) {
        err = finish(&finding, work_out);
    }
    free(finding.captures);
    free(finding.list);
    return err;
}

const struct present_progress *
present_thread_work_of(const struct present_thread_work *work,
                       const struct assay_id *claim)
{
    for (size_t i = 0; i < work->count; i++) {
        if (assay_id_equal(&work->claims[i].claim, claim)) {
            return &work->claims[i];
        }
    }
    return nullptr;
}

static bool is_member(const struct present_thread_work *work,
                      const struct assay_id *id)
{
    return system_array_has(&work->members, id, sizeof(*id), compare_ids);
}

bool present_thread_work_has(const struct present_thread_work *work,
                             struct store_view *view, struct store_row row)
{
    if (row.record.payload.kind != ASSAY_KIND_CAPTURE) {
        return present_move_to_claim(view, &row) &&
               is_member(work, &row.record.id);
    }
    const struct assay_id *whole = blackout_taken_from(&row.record);

    return is_member(work, &row.record.id) ||
           (whole != nullptr && is_member(work, whole));
}

void present_thread_work_clear(struct present_thread_work *work)
{
    free(work->claims);
    assay_buffer_clear(&work->members);
    *work = (struct present_thread_work){};
}
