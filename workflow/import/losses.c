/* SPDX-License-Identifier: Apache-2.0 */
#include "losses.h"

#include "change.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/reading/ascii.h"
#include "store/captures/captures.h"
#include "store/log.h"

static void add_loss(struct import_job *job, struct import_entry *entry,
                     struct import_loss loss)
{
    struct import_loss **link = &entry->difference->losses;

    for (; *link != NULL; link = &(*link)->next) {
        if (loss.is_source && assay_id_equal(&(*link)->source, &loss.source)) {
            return;
        }
    }
    *link = fmt_table_alloc(&job->table, 1, sizeof(**link));
    if (*link != NULL) {
        loss.text = import_job_keep(job, loss.text);
        **link = loss;
    }
}

static void find_speaker(struct import_job *job, struct import_entry *entry,
                         const struct import_entry *review)
{
    const struct assay_bytes held = job->held.check.texts[FMT_CHECK_SPEAKER];
    const struct assay_bytes now = entry->check.texts[FMT_CHECK_SPEAKER];

    if (held.len > 0 && !entry->has_no_speaker &&
        import_identity_same_text(job, held,
                                  review->check.texts[FMT_CHECK_SPEAKER]) &&
        !import_identity_same_text(job, held, now)) {
        add_loss(job, entry,
                 (struct import_loss){.part = "speaker", .text = held});
        entry->has_no_speaker = now.len == 0;
    }
}

static bool lacks(const struct fmt_check_texts *list, struct assay_bytes url)
{
    return import_change_has_more(&(struct fmt_check_texts){&url, 1}, list,
                                  true);
}

static bool find_appearances(struct import_job *job, struct import_entry *entry,
                             const struct import_entry *review)
{
    const struct fmt_check_texts *held = &job->held.check.appearances;
    const struct fmt_check_texts *then = &review->check.appearances;
    const struct fmt_check_texts *now = &entry->check.appearances;
    struct fmt_check_texts kept = {
        fmt_table_alloc(&job->table, ASSAY_LIST_MAX, sizeof(*kept.items)), 0};

    if (kept.items == NULL) {
        return false;
    }
    for (size_t i = 0; i < held->count; i++) {
        if (lacks(now, held->items[i]) && !lacks(then, held->items[i])) {
            add_loss(job, entry,
                     (struct import_loss){.part = "appearance",
                                          .text = held->items[i]});
        } else {
            kept.items[kept.count++] = import_job_keep(job, held->items[i]);
        }
    }
    const bool has_lost = kept.count < held->count;
    for (size_t i = 0; i < now->count && kept.count < ASSAY_LIST_MAX; i++) {
        if (lacks(then, now->items[i]) && lacks(&kept, now->items[i])) {
            kept.items[kept.count++] = now->items[i];
        }
    }
    entry->check.appearances = kept;
    return has_lost;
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

/* A source with a note or a saved copy is somebody's own work. */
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
           !source.place.has_capture &&
           assay_bytes_equal(source.note, given->note) &&
           store_log_find(job->room.view, assay_record_log(&row.record),
                          &log) == ASSAY_OK &&
           assay_id_equal(&log.team, &job->team);
}

static void lose_source(struct import_job *job, struct import_entry *entry,
                        const struct fmt_check_source *given)
{
    struct import_loss loss = {
        .part = "source", .text = given->url, .is_source = true};

    if (import_known_source(job, job->room.view, &job->held.claim_id, given,
                            &loss.source) == IMPORT_SOURCE_HELD &&
        is_as_imported(job, &loss.source, given)) {
        add_loss(job, entry, loss);
    }
}

bool import_losses_find(struct import_job *job, struct import_entry *entry,
                        const struct import_entry *review)
{
    struct assay_bytes links = assay_bytes_of(review->row->links);

    find_speaker(job, entry, review);
    for (size_t i = 0; i < review->check.source_count; i++) {
        if (!is_cited(entry, review->check.sources[i].url)) {
            lose_source(job, entry, &review->check.sources[i]);
        }
    }
    while (links.len > 0) {
        const struct assay_bytes url = assay_ascii_line(&links);

        if (url.len > 0 && !is_cited(entry, url) &&
            !is_in_page(job, entry, url)) {
            lose_source(job, entry, &(struct fmt_check_source){.url = url});
        }
    }
    return find_appearances(job, entry, review);
}
