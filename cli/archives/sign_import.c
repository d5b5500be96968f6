/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_import.h"

#include "../terminal/progress.h"
#include "protocol/rules/article.h"
#include "store/acts/edit_import.h"
#include "store/acts/wordings.h"
#include "store/desk/stage.h"
#include "store/url/archives.h"
#include "store/url/senders.h"
#include "system/array.h"
#include "workflow/import/cells.h"
#include "workflow/import/identity.h"
#include "workflow/import/known_checks.h"
#include "workflow/import/known_sources.h"
#include "workflow/import/last_signed.h"
#include "workflow/import/reasons.h"
#include "workflow/import/sheets.h"
#include "workflow/import/trail.h"
#include "workflow/import/withdrawals.h"
#include "workflow/signed_article.h"

/* Checks on one claim. A wording that more desks share is a phrase such as
 * "Viral video", and no one claim. */
#define SHARERS_MAX 16

#define UNNAMED_DESK "an unnamed desk"
/* Its page, the server's answers, and the source that names them. */
#define ARTICLE_RECORDS 3

/* A verdict also names its claim, its basis and earlier versions, and may get
 * marks. */
#define CITES_MAX (ASSAY_LIST_MAX - 8)

/* One check being written. */
struct signing {
    struct import_job *job;
    struct cli_batch_signer *writer;
    struct import_entry *entry;
    struct assay_id claim;
    bool is_claim_fresh;
    /* Of the check that this one replaces, until the next write; or NULL. */
    const struct assay_claim *old_claim;
    bool is_old_claim_shared;

    /* What a verdict rests on. */
    struct assay_id cites[CITES_MAX];
    size_t cite_count;
    bool has_basis;
    struct assay_id basis;
};

static void name(struct signing *signing, uint64_t relation,
                 const struct assay_id *id)
{
    if (relation == ASSAY_REL_RESTS_ON) {
        signing->has_basis = true;
        signing->basis = *id;
    } else if (signing->cite_count < CITES_MAX &&
               !system_array_has_id(signing->cites, signing->cite_count, id)) {
        signing->cites[signing->cite_count++] = *id;
    }
}

static const struct import_input *input_of(const struct signing *signing)
{
    return &signing->job->inputs[signing->entry->row->file];
}

static void mark(void *context, const struct assay_id *key,
                 const struct assay_id *id)
{
    const struct signing *signing = context;
    struct store_mark_value value = {.record = *id};

    if (signing->entry != NULL) {
        memcpy(value.origin, input_of(signing)->origin, sizeof(value.origin));
    }
    cli_batch_mark(signing->writer, key, &value);
}

/* A page with removed words is not saved again. */
static const struct capture_saved *page_of(const struct signing *signing)
{
    const struct import_entry *entry = signing->entry;

    return entry->check.is_verdict && !entry->hides_page
               ? input_of(signing)->saved
               : NULL;
}

/* A verdict from a website cites only the newest copy of its article. */
static bool is_outdated(const struct signing *signing, struct store_view *view,
                        const struct assay_id *source)
{
    for (const struct import_loss *loss = signing->entry->difference.losses;
         loss != NULL; loss = loss->next) {
        if (loss->is_source && assay_id_equal(&loss->source, source)) {
            return true;
        }
    }
    return page_of(signing) != NULL &&
           workflow_article_in(view, source).has_copy;
}

static void inherit(struct signing *signing, struct store_view *view)
{
    const struct workflow_check *held = &signing->job->held;
    const struct assay_payload *payload = &held->row.record.payload;
    const struct assay_id key = import_identity_of_claim(&held->check);
    const struct import_slot *slot = import_job_slot(signing->job, &key);
    struct store_stage stage;
    struct store_row row;

    signing->old_claim = signing->entry->is_unrelated ? NULL : &held->claim;
    signing->is_old_claim_shared =
        slot != NULL && (slot->use_count > 1 || slot->has_verdict);
    /* From the end, so that citations are the first to find no room. */
    for (size_t i = held->check.is_verdict ? payload->about_count : 0; i > 0;
         i--) {
        const struct assay_about *about = &payload->about[i - 1];
        const bool is_basis = about->relation == ASSAY_REL_CITES ||
                              about->relation == ASSAY_REL_RESTS_ON;

        if (is_basis && !is_outdated(signing, view, &about->id) &&
            cli_batch_ok(signing->writer,
                         store_stage_find(view, &about->id, &row, &stage)) &&
            (!stage.is_dropped || import_entry_is_minor(signing->entry) ||
             import_entry_is(signing->entry, IMPORT_DIFFERENCE_MOVED))) {
            name(signing, about->relation, &about->id);
        }
    }
}

/* A row has only addresses. So a new wording keeps the places of the old one
 * whole, with their copies and quotes, unless the row has dropped an address.
 */
static void add_places(const struct signing *signing, struct assay_claim *claim)
{
    const struct fmt_check_texts *urls = &signing->entry->check.appearances;
    const struct assay_claim *old = signing->old_claim;
    struct store_view *view = store_batch_view(signing->writer->batch);
    bool is_taken[ASSAY_LIST_MAX] = {false};

    for (size_t i = 0; old != NULL && i < old->place_count; i++) {
        struct assay_place place = old->places[i];
        char copy[ASSAY_URL_MAX + 1];
        const struct assay_bytes url =
            store_sender_drop(workflow_check_address(view, &place), copy, NULL);
        bool stays = url.len == 0;

        for (size_t k = 0; k < urls->count; k++) {
            if (assay_bytes_equal(url, urls->items[k])) {
                stays = is_taken[k] = true;
                place.url = place.url.len > 0 ? urls->items[k] : place.url;
            }
        }
        if (stays) {
            claim->places[claim->place_count++] = place;
        }
    }
    for (size_t k = 0; k < urls->count && claim->place_count < ASSAY_LIST_MAX;
         k++) {
        if (!is_taken[k]) {
            claim->places[claim->place_count++].url = urls->items[k];
        }
    }
}

/* It borrows from the view, until the next write. */
static void make_claim(const struct signing *signing, struct assay_claim *claim)
{
    const struct fmt_check *check = &signing->entry->check;

    *claim = (struct assay_claim){.place_count = 0};
    fmt_check_to_body(check, fmt_claim_fields, claim);
    for (size_t i = 0; i < check->topics.count; i++) {
        claim->topics.items[claim->topics.count++] = check->topics.items[i];
    }
    add_places(signing, claim);
}

/* If only a report's topics or places change, the new wording is minor. */
static struct assay_id sign_claim(const struct signing *signing, bool is_minor)
{
    struct store_act *act = &signing->writer->act;
    struct assay_claim claim;

    make_claim(signing, &claim);
    if (is_minor) {
        act->outcome.id = store_act_put_wording(
            act, &(struct store_rewording){signing->entry->claim, &claim,
                                           ASSAY_BYTES_NONE, true, NULL});
    } else {
        store_act_claim(act, &claim);
    }
    return cli_batch_planned(signing->writer);
}

/* Checks share a claim that is the same in all, but a team's verdicts don't. */
static void find_claim(struct signing *signing)
{
    const struct import_entry *entry = signing->entry;
    const struct assay_id key = import_identity_of_claim(&entry->check);
    struct import_slot *slot = import_job_slot(signing->job, &key);
    struct cli_batch_signer *writer = signing->writer;
    const bool replaces = entry->known != NULL && !signing->is_old_claim_shared;
    const bool is_minor =
        replaces && entry->keeps_words && entry->difference.losses == NULL;

    if (slot == NULL) {
        return;
    }
    signing->is_claim_fresh =
        is_minor || slot->use_count == 0 ||
        (entry->known != NULL && entry->known->is_reworded) ||
        slot->use_count >= SHARERS_MAX ||
        (slot->has_verdict && entry->check.is_verdict);
    if (signing->is_claim_fresh) {
        slot->claim = sign_claim(signing, is_minor);
        slot->use_count = 0;
        slot->has_verdict = false;
    }
    slot->use_count++;
    slot->has_verdict |= entry->check.is_verdict;
    signing->claim = slot->claim;
    if (replaces && !is_minor) {
        store_act_link(&writer->act, &signing->claim, ASSAY_REL_REPLACES,
                       &entry->claim, ASSAY_BYTES_NONE);
        (void)cli_batch_planned(writer);
    }
}

static struct assay_id sign_source(const struct signing *signing,
                                   const struct assay_source *source)
{
    struct cli_batch_signer *writer = signing->writer;

    store_act_source(&writer->act, &signing->claim, source);
    return cli_batch_planned(writer);
}

/* A verdict can cite the sources of its claim's earlier wording. */
static enum import_source_state
find_source(const struct signing *signing, const struct fmt_check_source *given,
            struct assay_id *id_out)
{
    const struct import_entry *entry = signing->entry;
    enum import_source_state state = IMPORT_SOURCE_NEW;

    signing->job->room.view = store_batch_view(signing->writer->batch);
    if (!signing->is_claim_fresh) {
        state =
            import_known_source(signing->job, &signing->claim, given, id_out);
    }
    if (state != IMPORT_SOURCE_NEW || entry->known == NULL ||
        entry->keeps_claim) {
        return state;
    }
    state = import_known_source(signing->job, &entry->claim, given, id_out);
    return state == IMPORT_SOURCE_HELD && !entry->check.is_verdict
               ? IMPORT_SOURCE_NEW
               : state;
}

static void add_source(struct signing *signing,
                       const struct fmt_check_source *given)
{
    const struct assay_id key = import_identity_of_source(
        &signing->claim, given->url, IMPORT_FORM_CURRENT);
    const struct assay_source source = {
        .place.url = given->url, .stance = given->stance, .note = given->note};
    struct assay_id id;
    const enum import_source_state state = find_source(signing, given, &id);

    if (state == IMPORT_SOURCE_DRAFT) {
        return;
    }
    if (state == IMPORT_SOURCE_NEW) {
        id = sign_source(signing, &source);
    }
    mark(signing, &key, &id);
    if (state != IMPORT_SOURCE_GONE && given->is_cited) {
        name(signing, ASSAY_REL_CITES, &id);
    }
}

/* The article as it was when its check was taken from it. */
static void add_article(struct signing *signing,
                        const struct capture_saved *saved)
{
    struct cli_batch_signer *writer = signing->writer;
    struct assay_source source = {.place.has_capture = true,
                                  .stance = ASSAY_STANCE_CONTEXT,
                                  .note = assay_bytes_of(ASSAY_ARTICLE_NOTE)};

    for (size_t part = CAPTURE_DOCUMENT; part <= CAPTURE_WARC; part++) {
        if (!saved->has[part]) {
            continue;
        }
        cli_builder_begin(&writer->builder, ASSAY_KIND_CAPTURE);
        assay_capture_write(&saved->parts[part], writer->builder.salt,
                            &writer->builder.writer);
        if (part == CAPTURE_DOCUMENT) {
            source.place.capture = cli_batch_sign(writer);
        } else {
            (void)cli_batch_about(writer, ASSAY_REL_BELONGS_TO,
                                  &source.place.capture);
            (void)cli_batch_sign(writer);
        }
    }
    const struct assay_id id = sign_source(signing, &source);
    name(signing, ASSAY_REL_CITES, &id);
}

static struct store_evidence add_sources(struct signing *signing)
{
    const struct fmt_check *check = &signing->entry->check;
    const size_t count =
        import_entry_is(signing->entry, IMPORT_DIFFERENCE_MOVED)
            ? 0
            : check->source_count;

    if (page_of(signing) != NULL) {
        add_article(signing, page_of(signing));
    }
    for (size_t i = 0; i < count && signing->writer->code == CLI_DONE; i++) {
        add_source(signing, &check->sources[i]);
    }
    return (struct store_evidence){{signing->cites, signing->cite_count},
                                   signing->has_basis ? &signing->basis : NULL};
}

static struct store_evidence
add_sources_to_edit(void *context, const struct assay_id *claim, bool is_new)
{
    struct signing *signing = context;

    signing->claim = is_new ? cli_batch_planned(signing->writer) : *claim;
    signing->is_claim_fresh = is_new;
    return add_sources(signing);
}

/* A row without a word for its rating gets none, so that it equals its check.
 */
static struct assay_verdict verdict_of(const struct import_entry *entry)
{
    const struct fmt_check check = import_reasons_to_sign(entry);
    const struct import_difference *difference = &entry->difference;
    struct assay_verdict verdict = {.rating = 0};

    fmt_check_to_body(&check, fmt_verdict_fields, &verdict);
    if (verdict.label.data == NULL) {
        verdict.label = assay_bytes_of("");
    }
    if (difference->note.len > 0) {
        verdict.change = (struct assay_change){
            difference->is_update ? ASSAY_CAUSE_NEW_FACTS : ASSAY_CAUSE_ERROR,
            difference->note};
    }
    return verdict;
}

static struct assay_id sign_edit(struct signing *signing)
{
    const struct import_entry *entry = signing->entry;
    const bool has_moved = import_entry_is(entry, IMPORT_DIFFERENCE_MOVED);
    const struct assay_verdict verdict = verdict_of(entry);
    struct assay_claim wording;

    make_claim(signing, &wording);
    store_act_edit_imported(
        &signing->writer->act,
        &(struct store_import_edit){
            .from = entry->record,
            .wording = entry->keeps_claim ? NULL : &wording,
            .is_minor = entry->keeps_words &&
                        entry->status == IMPORT_ROW_STATUS_CHANGED &&
                        entry->difference.losses == NULL,
            .verdict =
                has_moved || import_entry_is_minor(entry) ? NULL : &verdict,
            .moved_to = has_moved ? verdict.review_url : ASSAY_BYTES_NONE,
            .add_sources = add_sources_to_edit,
            .context = signing});
    return cli_batch_planned(signing->writer);
}

static struct assay_id sign_verdict(const struct signing *signing,
                                    struct store_evidence evidence)
{
    store_act_judge(
        &signing->writer->act,
        &(struct store_judgement){.claim = signing->claim,
                                  .verdict = verdict_of(signing->entry),
                                  .evidence = evidence,
                                  .is_history = true});
    return cli_batch_planned(signing->writer);
}

static enum assay_stance stance_of(enum assay_rating rating)
{
    const int side = rating != 0 ? assay_rating_side(rating) : 0;

    if (side == 0) {
        return ASSAY_STANCE_CONTEXT;
    }
    return side > 0 ? ASSAY_STANCE_SUPPORTS : ASSAY_STANCE_REFUTES;
}

static struct assay_id sign_report(const struct signing *signing)
{
    struct fmt_table *table = &signing->job->table;
    struct fmt_check check = signing->entry->check;
    struct assay_bytes *texts = check.texts;
    struct assay_buffer note = {0};

    /* A changed check may inherit an archive's name from its old version. */
    if (texts[FMT_CHECK_DESK].len == 0 ||
        store_url_is_archive(texts[FMT_CHECK_DESK])) {
        const struct assay_bytes site =
            store_url_publisher(texts[FMT_CHECK_URL]);

        texts[FMT_CHECK_DESK] =
            site.len > 0 ? import_cells_shorten(table, site, ASSAY_NAME_MAX)
                         : assay_bytes_of(UNNAMED_DESK);
    }
    if (texts[FMT_CHECK_WORD].len == 0) {
        texts[FMT_CHECK_WORD] = assay_bytes_of(assay_rating_name(check.rating));
    }
    workflow_check_write_note(&check, &note);
    (void)cli_batch_ok(signing->writer, assay_buffer_err(&note));
    struct assay_source source = {.place.url = texts[FMT_CHECK_URL],
                                  .stance = stance_of(check.rating),
                                  .note = assay_buffer_bytes(&note)};
    fmt_check_to_body(&check, fmt_source_fields, &source);
    const struct assay_id id = sign_source(signing, &source);
    assay_buffer_clear(&note);
    return id;
}

static void retract(struct cli_batch_signer *writer, const struct assay_id *id,
                    const char *reason)
{
    cli_batch_note(writer, ASSAY_KIND_RETRACT, id, reason);
    (void)cli_batch_sign(writer);
}

static void withdraw(struct import_job *job, struct cli_batch_signer *writer,
                     struct import_entry *entry)
{
    struct assay_id ids[ASSAY_LIST_MAX + 1];

    if (!import_known_read(job, entry->known)) {
        return;
    }
    for (size_t i = import_withdrawals_list(job, ids) - 1; i > 0; i--) {
        retract(writer, &ids[i],
                job->is_site ? WORKFLOW_ARTICLE_GONE_EARLIER
                             : WORKFLOW_ROW_WITHDRAWN);
    }
    retract(writer, &ids[0],
            job->is_site ? ASSAY_ARTICLE_GONE : WORKFLOW_ROW_WITHDRAWN);
}

/* A new check, or the next version of a report, which can't be superseded. */
static struct assay_id sign_anew(struct signing *signing)
{
    const struct import_entry *entry = signing->entry;

    if (entry->known == NULL || !entry->keeps_claim ||
        (entry->check.is_verdict && signing->is_old_claim_shared)) {
        find_claim(signing);
    }
    const struct store_evidence evidence = add_sources(signing);
    const struct assay_id id = entry->check.is_verdict
                                   ? sign_verdict(signing, evidence)
                                   : sign_report(signing);

    if (entry->known != NULL && entry->known->state == IMPORT_LIVE) {
        retract(signing->writer, &entry->record,
                "Replaced by a newer version of this check.");
    }
    return id;
}

static void write_entry(struct import_job *job, struct cli_batch_signer *writer,
                        struct import_entry *entry)
{
    struct signing signing = {
        .job = job, .writer = writer, .entry = entry, .claim = entry->claim};
    struct assay_id rest;

    job->room.view = store_batch_view(writer->batch);
    if (import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN)) {
        withdraw(job, writer, entry);
        return;
    }
    if (entry->known != NULL && import_known_read(job, entry->known)) {
        inherit(&signing, job->room.view);
    }
    const struct assay_id id = entry->known != NULL && entry->known->is_verdict
                                   ? sign_edit(&signing)
                                   : sign_anew(&signing);

    mark(&signing, &entry->keys[IMPORT_KEY_CHECK], &id);
    if (import_identity_of_rest(&job->team, entry, &rest)) {
        mark(&signing, &rest, &id);
    }
    /* Bars give a check another key than its row. */
    if (entry->known != NULL && entry->hides_page &&
        (entry->change->withheld & (IMPORT_CLAIM | IMPORT_URL)) == 0) {
        mark(&signing, &entry->row_key, &id);
    }
    import_last_signed_mark(job, entry, &id,
                            &(struct import_marker){mark, &signing});
    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        if (loss->is_source) {
            retract(writer, &loss->source, WORKFLOW_ARTICLE_UNCITED);
        }
    }
}

void cli_signing_remember(struct import_job *job,
                          struct cli_batch_signer *writer)
{
    struct signing signing = {.job = job, .writer = writer};
    const struct import_marker marker = {mark, &signing};

    import_last_signed_mark_upgrade(job, &marker);
    for (size_t i = 0; i < job->table.row_count; i++) {
        signing.entry = &job->entries[i];
        if (i == 0 || job->table.rows[i].file != job->table.rows[i - 1].file) {
            import_sheets_mark(job, signing.entry, &marker);
        }
        if (!import_entry_is_written(signing.entry)) {
            import_last_signed_mark(job, signing.entry, NULL, &marker);
            import_trail_mark(job, signing.entry, &marker);
        }
    }
}

size_t cli_signing_count(const struct import_job *job)
{
    size_t count = 0;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (import_entry_is_written(entry)) {
            count +=
                entry->check.source_count + (entry->known != NULL ? 4 : 2) +
                (job->inputs[entry->row->file].saved != NULL ? ARTICLE_RECORDS
                                                             : 0);
        }
    }
    return count;
}

struct assay_id cli_signing_write(struct import_job *job,
                                  struct cli_batch_signer *writer)
{
    const size_t total = job->counts[IMPORT_ROW_STATUS_NEW] +
                         job->counts[IMPORT_ROW_STATUS_CHANGED];
    struct cli_progress progress;
    size_t done = 0;

    cli_progress_begin(&progress);
    for (size_t i = 0;
         i < job->table.row_count && cli_batch_ok(writer, job->table.err);
         i++) {
        if (import_entry_is_written(&job->entries[i])) {
            write_entry(job, writer, &job->entries[i]);
            cli_progress_show(&progress, ++done, total, "checks signed");
        }
    }
    cli_progress_end(&progress);
    cli_batch_note(
        writer, ASSAY_KIND_IMPORT, &writer->first,
        fmt_table_say(&job->table, "%zu check%s (%s): %zu new, %zu changed",
                      total, total == 1 ? "" : "s", job->table.format,
                      job->counts[IMPORT_ROW_STATUS_NEW],
                      job->counts[IMPORT_ROW_STATUS_CHANGED]));
    /* Here, a record that is not found is a failure. */
    (void)cli_batch_ok(writer, job->table.err == ASSAY_E_NOT_FOUND
                                   ? ASSAY_E_CORRUPT
                                   : job->table.err);
    return cli_batch_sign(writer);
}
