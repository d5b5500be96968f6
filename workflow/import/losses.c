/* SPDX-License-Identifier: Apache-2.0 */
#include "losses.h"

#include "compare.h"
#include "identity.h"
#include "known_checks.h"
#include "known_sources.h"
#include "last_signed.h"
#include "notes.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "protocol/text.h"
#include "reasons.h"
#include "store/captures/captures.h"
#include "store/refs.h"
#include "withdrawals.h"

static void add_loss(struct import_job *job, struct import_entry *entry,
                     struct import_loss loss)
{
    struct import_loss **link = &entry->difference.losses;

    /* The row's own link is left out for its blacked-out words. */
    if (entry->hides_page && assay_text_is_url(loss.text) &&
        import_text_has_bar(loss.text)) {
        return;
    }
    /* Sources are in the ledger's order, on which a question's code depends. */
    for (; *link != NULL && (!loss.is_source || (*link)->lsn <= loss.lsn);
         link = &(*link)->next) {
        if (loss.is_source && assay_id_equal(&(*link)->source, &loss.source)) {
            return;
        }
    }
    struct import_loss *added = fmt_table_alloc(&job->table, 1, sizeof(*added));

    if (added != NULL) {
        loss.text = import_job_keep(job, loss.text);
        loss.next = *link;
        *added = loss;
        *link = added;
    }
}

/* Formats differ in what they have. But a sheet that has the column may be the
 * same one, saved under another name. */
static bool may_lose(const struct import_entry *entry, enum fmt_field field)
{
    const char *const *names = entry->row->names;

    return names != NULL ? names[field][0] != '\0' : entry->change->is_strict;
}

/* Finds the version that has brought the speaker, or else a place. Returns
 * whether an import like this one has signed it, and not a person. */
static bool find_first_with(struct import_job *job,
                            const struct assay_bytes *place,
                            struct assay_id *id_out)
{
    const struct assay_bytes speaker = job->held.check.texts[FMT_CHECK_SPEAKER];
    struct import_versions versions = import_known_versions(job);
    struct workflow_check version = {.row = job->held.row};
    struct store_row first = job->held.row;
    bool is_of_verdict = !versions.is_reworded;
    bool has = true;

    while (has && import_known_step_back(job, &versions, &version)) {
        has = place != NULL
                  ? import_list_has(&version.check.appearances, *place, true)
                  : assay_bytes_equal(version.check.texts[FMT_CHECK_SPEAKER],
                                      speaker);
        first = has ? version.row : first;
        is_of_verdict |= has;
    }
    *id_out = import_known_original(job, &first).record.id;
    return is_of_verdict && import_known_came_alike(job, &first);
}

/* In a file, a claim that is written anew has no speaker to lose. */
static void find_speaker(struct import_job *job, struct import_entry *entry)
{
    struct import_change *change = entry->change;
    struct import_loss loss = {
        .part = "speaker", .text = job->held.check.texts[FMT_CHECK_SPEAKER]};

    if (loss.text.len > 0 && entry->check.texts[FMT_CHECK_SPEAKER].len == 0 &&
        !entry->has_no_speaker && (job->is_site || !entry->is_unrelated) &&
        may_lose(entry, FMT_FIELD_SPEAKER) &&
        (find_first_with(job, NULL, &loss.record) ||
         (change->had_speaker && change->is_strict))) {
        add_loss(job, entry, loss);
        change->lost |= IMPORT_SPEAKER;
    }
}

static void find_appearances(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check_texts *held = &job->held.check.appearances;
    const struct fmt_check_texts *row = &entry->check.appearances;
    const bool asks = !import_losses_drops_places(job, entry);

    for (size_t i = 0; asks && i < held->count; i++) {
        struct import_loss loss = {.part = "appearance",
                                   .text = held->items[i]};

        if (!import_list_has(row, loss.text, true) &&
            may_lose(entry, FMT_FIELD_APPEARANCES) &&
            find_first_with(job, &loss.text, &loss.record)) {
            add_loss(job, entry, loss);
            entry->change->lost |= IMPORT_PLACES;
        }
    }
}

static bool is_cited(const struct import_entry *entry, struct assay_bytes url)
{
    struct assay_bytes links = assay_bytes_of(entry->row->links);
    bool is_found = false;

    for (size_t i = 0; !is_found && i < entry->check.source_count; i++) {
        is_found = store_url_is_same(entry->check.sources[i].url, url);
    }
    while (!is_found && links.len > 0) {
        is_found = store_url_is_same(assay_ascii_line(&links), url);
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

    if (saved == NULL ||
        store_captures_read(job->room.ledger,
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

static bool read_link(const struct store_row *row,
                      struct assay_source *source_out)
{
    return row->record.body.data != NULL &&
           assay_source_read(row->record.body, source_out, NULL) == ASSAY_OK &&
           !source_out->place.has_capture && source_out->title.len == 0 &&
           source_out->check.desk.data == NULL;
}

/* An import that is taken back signs a source anew, so the one that is lost may
 * be another. With a note, a title or a saved copy, it is somebody's own work.
 */
static void look_at_source(struct import_job *job, struct import_entry *entry,
                           const struct store_row *row)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct import_loss loss = {
        .part = "source", .is_source = true, .record = row->record.id};
    struct assay_source imported;
    struct assay_source source;
    struct store_row held;

    if (on == NULL || !read_link(row, &imported) ||
        is_cited(entry, imported.place.url) ||
        !import_known_came_alike(job, row) ||
        is_in_page(job, entry, imported.place.url)) {
        return;
    }
    loss.text = imported.place.url;
    if (import_known_source(job, on,
                            &(struct fmt_check_source){.url = loss.text},
                            &loss.source) == IMPORT_SOURCE_HELD &&
        store_view_by_id(job->room.view, &loss.source, &held) == ASSAY_OK &&
        read_link(&held, &source) &&
        assay_bytes_equal(source.note, imported.note)) {
        loss.lsn = held.lsn;
        add_loss(job, entry, loss);
    }
}

/* A verdict may cite the sources of its claim's earlier wordings. */
static void find_sources(struct import_job *job, struct import_entry *entry)
{
    const struct assay_record *verdict = &job->held.row.record;
    struct store_row row;
    uint64_t cursor = 0;

    for (size_t i = 0; i < verdict->payload.about_count; i++) {
        if (verdict->payload.about[i].relation == ASSAY_REL_CITES &&
            import_job_has_found(
                job, store_view_by_id(job->room.view,
                                      &verdict->payload.about[i].id, &row))) {
            look_at_source(job, entry, &row);
        }
    }
    while (assay_has_earlier(verdict) &&
           import_job_has_found(
               job, store_refs_next(job->room.view, &job->held.claim_id,
                                    ASSAY_KIND_SOURCE, &cursor, &row))) {
        look_at_source(job, entry, &row);
    }
}

static bool is_lost(const struct import_entry *entry, struct assay_bytes text)
{
    const struct import_loss *loss = entry->difference.losses;

    while (loss != NULL &&
           (loss->is_source || !assay_bytes_equal(loss->text, text))) {
        loss = loss->next;
    }
    return loss != NULL;
}

bool import_losses_drops_places(const struct import_job *job,
                                const struct import_entry *entry)
{
    return !job->is_site && entry->change->is_strict &&
           entry->check.appearances.count > 0 &&
           !entry->change->has_kept_places;
}

void import_losses_find(struct import_job *job, struct import_entry *entry)
{
    if (entry->row->is_bare) {
        return;
    }
    find_speaker(job, entry);
    if (may_lose(entry, FMT_FIELD_SOURCES)) {
        find_sources(job, entry);
    }
    find_appearances(job, entry);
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

static void add_loss_to(struct assay_hasher *hasher,
                        const struct import_loss *loss,
                        const struct assay_id *record)
{
    assay_hasher_add(hasher, loss->text);
    assay_hasher_add(hasher, (struct assay_bytes){record->hash, ASSAY_ID_SIZE});
}

uint32_t import_losses_row_code(const struct import_entry *entry)
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    for (size_t i = 0; i < entry->row->count; i++) {
        if (assay_bytes_of(entry->row->cells[i]).len > 0) {
            assay_hasher_add(&hasher, assay_bytes_of(entry->row->cells[i]));
        }
    }
    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        add_loss_to(&hasher, loss, &entry->record);
    }
    return import_code_end(&hasher);
}

/* Taking an import back signs its lost sources anew, in another order. */
static uint32_t code_of(const struct import_entry *entry)
{
    struct assay_hasher hasher;
    uint32_t code = 0;

    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        assay_hasher_init(&hasher);
        add_loss_to(&hasher, loss, &loss->record);
        code ^= import_code_end(&hasher);
    }
    return code;
}

bool import_losses_are_declined(struct import_job *job,
                                const struct import_entry *entry)
{
    struct fmt_dictionary answers =
        import_row_answers(job, IMPORT_DOUBT_REMOVED);
    const enum import_answer answer =
        import_code_answer(&answers, code_of(entry));

    fmt_dictionary_clear(&answers);
    return answer == IMPORT_ANSWER_SKIP;
}

/* Moves a row's losses to a part of their own. NULL if memory ran out. */
static struct import_entry *split_removal(struct import_job *job,
                                          struct import_entry *entry)
{
    struct import_entry *removal = import_entry_split(job, entry);

    if (removal == NULL) {
        return NULL;
    }
    if (import_entry_is(entry, IMPORT_DIFFERENCE_MOVED) &&
        import_known_read(job, entry->known)) {
        import_compare_keep_earlier(job, removal);
        import_notes_choose(job, removal);
    }
    removal->difference.kind = IMPORT_DIFFERENCE_REMOVED;
    import_losses_apply(job, removal);
    entry->difference.losses = NULL;
    return removal;
}

/* An accepted removal is signed in one version with the rest of its row. */
static void settle_removal(struct import_job *job, struct import_entry *entry)
{
    struct import_entry *removal = entry->next_part;

    import_questions_hold(removal);
    import_withdrawals_check_role(job, removal);
    if (import_entry_is_written(removal)) {
        struct import_asked *questions = entry->questions;

        *entry = *removal;
        entry->questions = questions;
    } else if (removal->status == IMPORT_ROW_STATUS_REFUSED) {
        import_entry_add_remark(job, entry, removal->remark);
    }
}

void import_losses_ask(struct import_job *job)
{
    const size_t count = job->table.row_count;
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        struct import_entry *entry = &job->entries[i];

        if (import_entry_is_written(entry) &&
            entry->difference.losses != NULL &&
            !import_entry_is(entry, IMPORT_DIFFERENCE_RESTORED)) {
            const uint32_t code = code_of(entry);

            import_group_add(job, &group,
                             import_entry_is(entry, IMPORT_DIFFERENCE_REMOVED)
                                 ? entry
                                 : split_removal(job, entry),
                             code);
        }
    }
    if (!(job->is_forced && job->is_site) && import_job_goes_on(job)) {
        (void)import_group_ask(job, IMPORT_DOUBT_REMOVED, &group);
    }
    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        const struct import_entry *part = job->entries[i].next_part;

        if (part != NULL && part->difference.losses != NULL) {
            settle_removal(job, &job->entries[i]);
        }
    }
}
