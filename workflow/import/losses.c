/* SPDX-License-Identifier: Apache-2.0 */
#include "losses.h"

#include "../signed_article.h"
#include "change.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "signed_pages.h"
#include "store/captures/captures.h"
#include "store/log.h"

/* Goes through the versions of the check in job->held, from the last. */
struct search {
    struct import_job *job;
    struct import_entry *entry;
    struct store_row version;
    const struct import_entry *review; /* In that version's copy. */
    /* What the page lacks, and all later versions have had: */
    bool seeks_speaker;
    bool seeks_appearance[ASSAY_LIST_MAX];
};

static void add_loss(const struct search *search, struct import_loss loss)
{
    struct import_loss **link = &search->entry->difference->losses;

    for (; *link != NULL; link = &(*link)->next) {
        if (loss.is_source && assay_id_equal(&(*link)->source, &loss.source)) {
            return;
        }
    }
    *link = fmt_table_alloc(&search->job->table, 1, sizeof(**link));
    if (*link != NULL) {
        loss.text = import_job_keep(search->job, loss.text);
        loss.version = search->version.record.id;
        **link = loss;
    }
}

/* A row whose cell is unchanged already has the speaker of its check. */
static bool names_speaker(const struct import_job *job,
                          const struct import_entry *entry,
                          const struct import_entry *review)
{
    const bool is_unchanged =
        strcmp(fmt_table_cell(&job->table, entry->row, FMT_FIELD_SPEAKER),
               fmt_table_cell(&job->table, review->row, FMT_FIELD_SPEAKER)) ==
        0;

    return (is_unchanged ? review : entry)->check.texts[FMT_CHECK_SPEAKER].len >
           0;
}

static void find_speaker(struct search *search)
{
    const struct assay_bytes held =
        search->job->held.check.texts[FMT_CHECK_SPEAKER];

    if (search->seeks_speaker && held.len > 0 &&
        import_identity_same_text(
            search->job, held,
            search->review->check.texts[FMT_CHECK_SPEAKER])) {
        add_loss(search, (struct import_loss){.part = "speaker", .text = held});
        search->seeks_speaker = false;
    }
}

static bool lacks(const struct fmt_check_texts *list, struct assay_bytes url)
{
    return import_change_has_more(&(struct fmt_check_texts){&url, 1}, list,
                                  true);
}

static void find_appearances(struct search *search)
{
    const struct fmt_check_texts *held = &search->job->held.check.appearances;

    for (size_t i = 0; i < held->count; i++) {
        if (search->seeks_appearance[i] &&
            !lacks(&search->review->check.appearances, held->items[i])) {
            add_loss(search, (struct import_loss){.part = "appearance",
                                                  .text = held->items[i]});
            search->seeks_appearance[i] = false;
        }
    }
}

static void join_appearances(struct import_job *job, struct import_entry *entry,
                             const struct import_entry *review)
{
    const struct fmt_check_texts *held = &job->held.check.appearances;
    const struct fmt_check_texts *now = &entry->check.appearances;
    struct fmt_check_texts all = {
        fmt_table_alloc(&job->table, ASSAY_LIST_MAX, sizeof(*all.items)), 0};

    if (all.items == NULL) {
        return;
    }
    for (size_t i = 0; i < held->count; i++) {
        all.items[all.count++] = import_job_keep(job, held->items[i]);
    }
    for (size_t i = 0; i < now->count && all.count < ASSAY_LIST_MAX; i++) {
        if (lacks(&review->check.appearances, now->items[i]) &&
            lacks(&all, now->items[i])) {
            all.items[all.count++] = now->items[i];
        }
    }
    entry->check.appearances = all;
}

static bool is_cited(const struct import_entry *entry, struct assay_bytes url)
{
    struct assay_bytes links = assay_bytes_of(entry->row->links);
    bool is_found = false;

    for (size_t i = 0; !is_found && i < entry->check.source_count; i++) {
        is_found = fmt_url_is_same(entry->check.sources[i].url, url);
    }
    while (!is_found && links.len > 0) {
        is_found = fmt_url_is_same(assay_ascii_line(&links), url);
    }
    return is_found;
}

/* A new layout, or the limit on links, can hide one that is still there. HTML
 * has several spellings for "&", so the search ends before it. */
static bool is_in_page(struct import_job *job, const struct import_entry *entry,
                       struct assay_bytes url)
{
    const struct capture_saved *saved = job->inputs[entry->row->file].saved;
    const size_t len = assay_ascii_until(url, 0, "&");
    const char *ends = len < url.len ? "&" : "\"'#> ";
    struct assay_bytes page;
    bool is_found = false;

    if (store_captures_read(job->room.ledger,
                            saved->parts[CAPTURE_DOCUMENT].sha256,
                            &page) != ASSAY_OK) {
        return false;
    }
    for (size_t at = 0; !is_found && at + len < page.len; at++) {
        is_found = page.data[at] == url.data[0] &&
                   memcmp(page.data + at, url.data, len) == 0 &&
                   strchr(ends, page.data[at + len]) != NULL;
    }
    store_captures_release(page);
    return is_found;
}

/* A source with a note, a title or a saved copy is somebody's own work. */
static bool is_as_imported(const struct import_job *job,
                           const struct assay_id *id,
                           const struct fmt_check_source *given)
{
    struct assay_source source;
    struct store_log log;
    struct store_row row;

    return store_view_by_id(job->room.view, id, &row) == ASSAY_OK &&
           row.record.body.data != NULL &&
           assay_source_read(row.record.body, &source, NULL) == ASSAY_OK &&
           !source.place.has_capture && source.title.len == 0 &&
           assay_bytes_equal(source.note, given->note) &&
           store_log_find(job->room.view, assay_record_log(&row.record),
                          &log) == ASSAY_OK &&
           assay_id_equal(&log.team, &job->team);
}

/* An earlier version answers only for the sources that it cites. */
static void lose_source(const struct search *search,
                        const struct fmt_check_source *given)
{
    struct import_job *job = search->job;
    const struct assay_record *version = &search->version.record;
    const bool is_last = search->version.lsn == job->held.row.lsn;
    const struct assay_id *on = assay_record_about(version, ASSAY_REL_ON);
    struct import_loss loss = {
        .part = "source", .text = given->url, .is_source = true};
    enum import_source_state state = import_known_source(
        job, job->room.view, &job->held.claim_id, given, &loss.source);

    if (state == IMPORT_SOURCE_NEW && on != NULL) {
        state =
            import_known_source(job, job->room.view, on, given, &loss.source);
    }
    if (state == IMPORT_SOURCE_HELD &&
        is_as_imported(job, &loss.source, given) &&
        (is_last ||
         assay_record_names(version, ASSAY_REL_CITES, &loss.source))) {
        add_loss(search, loss);
    }
}

static void find_sources(const struct search *search)
{
    const struct import_entry *review = search->review;
    struct assay_bytes links = assay_bytes_of(review->row->links);

    for (size_t i = 0; i < review->check.source_count; i++) {
        if (!is_cited(search->entry, review->check.sources[i].url)) {
            lose_source(search, &review->check.sources[i]);
        }
    }
    while (links.len > 0) {
        const struct assay_bytes url = assay_ascii_line(&links);

        if (url.len > 0 && !is_cited(search->entry, url) &&
            !is_in_page(search->job, search->entry, url)) {
            lose_source(search, &(struct fmt_check_source){.url = url});
        }
    }
}

/* What the check has and this version lacks was added by hand afterwards. */
static bool step_back(struct search *search)
{
    struct store_view *view = search->job->room.view;
    const struct fmt_check *held = &search->job->held.check;
    const struct assay_id *on =
        assay_record_about(&search->version.record, ASSAY_REL_ON);
    struct assay_bytes urls[ASSAY_LIST_MAX];
    struct fmt_check_texts places = {urls, 0};
    struct assay_claim claim;
    struct store_row row;

    if (on == NULL || store_view_by_id(view, on, &row) != ASSAY_OK ||
        row.record.body.data == NULL ||
        assay_claim_read(row.record.body, &claim, NULL) != ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < claim.place_count; i++) {
        urls[places.count] = workflow_check_address(view, &claim.places[i]);
        places.count += urls[places.count].len > 0;
    }
    for (size_t i = 0; i < held->appearances.count; i++) {
        search->seeks_appearance[i] &=
            !lacks(&places, held->appearances.items[i]);
    }
    search->seeks_speaker &=
        assay_bytes_equal(claim.speaker, held->texts[FMT_CHECK_SPEAKER]);
    return workflow_article_step_back(view, &search->version);
}

static bool is_lost(const struct import_entry *entry, struct assay_bytes text)
{
    const struct import_loss *loss = entry->difference->losses;

    while (loss != NULL &&
           (loss->is_source || !assay_bytes_equal(loss->text, text))) {
        loss = loss->next;
    }
    return loss != NULL;
}

void import_losses_find(struct import_job *job, struct import_entry *entry,
                        const struct import_entry *review)
{
    const struct fmt_check_texts *held = &job->held.check.appearances;
    struct search search = {.job = job,
                            .entry = entry,
                            .version = job->held.row,
                            .seeks_speaker =
                                !entry->has_no_speaker &&
                                !names_speaker(job, entry, review)};
    size_t count = 0;

    for (size_t i = 0; i < held->count; i++) {
        search.seeks_appearance[i] =
            lacks(&entry->check.appearances, held->items[i]);
    }
    do {
        search.review = import_signed_review_in(job, entry->difference->pair,
                                                &search.version.record);
        if (search.review != NULL) {
            find_speaker(&search);
            find_sources(&search);
            find_appearances(&search);
        }
    } while (++count < WORKFLOW_ARTICLE_VERSIONS_MAX && step_back(&search));
    join_appearances(job, entry, review);
}

void import_losses_apply(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check_texts all = entry->check.appearances;
    struct fmt_check_texts kept = {
        fmt_table_alloc(&job->table, all.count + 1, sizeof(*kept.items)), 0};

    for (size_t i = 0; kept.items != NULL && i < all.count; i++) {
        if (!is_lost(entry, all.items[i])) {
            kept.items[kept.count++] = all.items[i];
        }
    }
    entry->check.appearances = kept;
    entry->keeps_claim &= kept.count == all.count;
    if (is_lost(entry, entry->check.texts[FMT_CHECK_SPEAKER])) {
        entry->check.texts[FMT_CHECK_SPEAKER] = ASSAY_BYTES_NONE;
        entry->keeps_claim = false;
    }
    import_identity_keys(job, &entry->check, entry->keys);
}

uint32_t import_losses_code(const struct import_entry *entry)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    for (size_t i = 0; i < entry->row->count; i++) {
        if (assay_bytes_of(entry->row->cells[i]).len > 0) {
            assay_hasher_add(&hasher, assay_bytes_of(entry->row->cells[i]));
        }
    }
    for (const struct import_loss *loss = entry->difference->losses;
         loss != NULL; loss = loss->next) {
        assay_hasher_add(&hasher, loss->text);
        assay_hasher_add(
            &hasher, (struct assay_bytes){loss->version.hash, ASSAY_ID_SIZE});
    }
    assay_hasher_end(&hasher, hash);
    return (uint32_t)hash[0] << 24 | (uint32_t)hash[1] << 16 |
           (uint32_t)hash[2] << 8 | hash[3];
}
