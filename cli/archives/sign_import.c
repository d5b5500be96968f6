/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_import.h"

#include "../terminal/progress.h"
#include "formats/url/archives.h"
#include "protocol/rules/article.h"
#include "store/acts/edit.h"
#include "store/acts/wordings.h"
#include "store/desk/stage.h"
#include "system/array.h"
#include "workflow/import/cells.h"
#include "workflow/import/hand_edits.h"
#include "workflow/import/identity.h"
#include "workflow/import/known_checks.h"
#include "workflow/import/reasons.h"
#include "workflow/import/withdrawals.h"
#include "workflow/signed_article.h"

/* Checks on one claim. A wording that more desks share is a phrase such as
 * "Viral video", and no one claim. */
#define SHARERS_MAX 16

#define UNNAMED_DESK "an unnamed desk"
/* Its page, the server's answers, and the source that names them. */
#define ARTICLE_RECORDS 3

/* A verdict also names its claim, and may get two marks. */
#define CITES_MAX (ASSAY_LIST_MAX - 3)

/* One check being written. */
struct signing {
    struct import_job *job;
    struct cli_batch_signer *writer;
    struct import_entry *entry;
    struct assay_id claim;
    bool is_claim_fresh;
    /* Of the check that this one replaces: */
    struct assay_id old;
    const struct assay_claim *old_claim; /* Until the next write; or NULL. */
    bool is_old_claim_shared;
    bool supersedes;
    bool has_minor_wording;
    bool is_minor;
    struct assay_id mended; /* The verdict that readers have. */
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

static void mark(const struct signing *signing, const struct assay_id *key,
                 const struct assay_id *id)
{
    struct store_mark_value value = {.record = *id};

    memcpy(value.origin, input_of(signing)->origin, sizeof(value.origin));
    cli_batch_mark(signing->writer, key, &value);
}

static void mark_bases(const struct signing *signing,
                       const struct assay_id *verdict)
{
    const struct import_entry *entry = signing->entry;
    const struct import_hand_edits *edits =
        entry->known != NULL ? entry->hand_edits : NULL;

    for (size_t i = 0; edits != NULL && i < edits->base_count; i++) {
        const struct assay_id key =
            import_identity_of_base(verdict, edits->bases[i].field);

        mark(signing, &key, &edits->bases[i].version);
    }
}

static const struct import_loss *losses_of(const struct import_entry *entry)
{
    return entry->difference != NULL ? entry->difference->losses : NULL;
}

/* A verdict from a website cites only the newest copy of its article. */
static bool is_outdated(const struct signing *signing, struct store_view *view,
                        const struct assay_id *source)
{
    for (const struct import_loss *loss = losses_of(signing->entry);
         loss != NULL; loss = loss->next) {
        if (loss->is_source && assay_id_equal(&loss->source, source)) {
            return true;
        }
    }
    return input_of(signing)->saved != NULL &&
           workflow_article_in(view, source).has_copy;
}

/* New topics or places are no correction. A minor edit of one that waits names
 * what that one names. */
static void find_minor(struct signing *signing)
{
    const struct workflow_check *held = &signing->job->held;
    const struct import_entry *entry = signing->entry;
    const struct assay_id *mended =
        held->item.is_waiting
            ? assay_record_about(&held->row.record, ASSAY_REL_MINOR_EDIT_OF)
            : &held->row.record.id;

    if (mended == NULL) {
        return;
    }
    signing->mended = *mended;
    signing->has_minor_wording =
        import_entry_has_minor_wording(entry) &&
        (held->check.is_verdict || !signing->is_old_claim_shared);
    signing->is_minor =
        import_entry_is_minor(entry) &&
        store_act_has_room_for_minor(&signing->writer->act, *mended);
}

static void inherit(struct signing *signing, struct store_view *view)
{
    const struct workflow_check *held = &signing->job->held;
    const struct assay_payload *payload = &held->row.record.payload;
    const struct assay_id key = import_identity_of_claim(&held->check);
    const struct import_slot *slot = import_job_slot(signing->job, &key);
    struct store_stage stage;
    struct store_row row;

    signing->old = held->row.record.id;
    signing->old_claim = signing->entry->is_unrelated ? NULL : &held->claim;
    signing->is_old_claim_shared = slot != NULL && slot->use_count > 1;
    find_minor(signing);
    if (!held->check.is_verdict) {
        return;
    }
    signing->supersedes = true;
    /* From the end, so that citations are the first to find no room. */
    for (size_t i = payload->about_count; i > 0; i--) {
        const struct assay_about *about = &payload->about[i - 1];
        const bool is_basis = about->relation == ASSAY_REL_CITES ||
                              about->relation == ASSAY_REL_RESTS_ON;

        if (is_basis && !is_outdated(signing, view, &about->id) &&
            cli_batch_ok(signing->writer,
                         store_stage_find(view, &about->id, &row, &stage)) &&
            (!stage.is_dropped || signing->is_minor ||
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
        const struct assay_bytes url =
            workflow_check_address(view, &old->places[i]);
        bool stays = url.len == 0;

        for (size_t k = 0; k < urls->count; k++) {
            if (assay_bytes_equal(url, urls->items[k])) {
                stays = is_taken[k] = true;
            }
        }
        if (stays) {
            claim->places[claim->place_count++] = old->places[i];
        }
    }
    for (size_t k = 0; k < urls->count && claim->place_count < ASSAY_LIST_MAX;
         k++) {
        if (!is_taken[k]) {
            claim->places[claim->place_count++].url = urls->items[k];
        }
    }
}

static struct assay_id sign_claim(const struct signing *signing)
{
    const struct fmt_check *check = &signing->entry->check;
    struct cli_batch_signer *writer = signing->writer;
    struct assay_claim claim = {.place_count = 0};

    fmt_check_to_body(check, fmt_claim_fields, &claim);
    for (size_t i = 0; i < check->topics.count; i++) {
        claim.topics.items[claim.topics.count++] = check->topics.items[i];
    }
    add_places(signing, &claim);
    if (signing->has_minor_wording && signing->old_claim != NULL) {
        claim.text = signing->old_claim->text;
        claim.speaker = signing->old_claim->speaker;
        claim.said = signing->old_claim->said;
        writer->act.outcome.id = store_act_put_wording(
            &writer->act,
            &(struct store_rewording){signing->entry->claim, &claim,
                                      ASSAY_BYTES_NONE, true, NULL});
    } else {
        store_act_claim(&writer->act, &claim);
    }
    return cli_batch_planned(writer);
}

/* Checks share a claim that is the same in all, but a team's verdicts don't. */
static void find_claim(struct signing *signing)
{
    const struct import_entry *entry = signing->entry;
    const struct assay_id key = import_identity_of_claim(&entry->check);
    struct import_slot *slot = import_job_slot(signing->job, &key);
    struct cli_batch_signer *writer = signing->writer;

    if (slot == NULL) {
        return;
    }
    signing->is_claim_fresh = signing->has_minor_wording ||
                              slot->use_count == 0 ||
                              slot->use_count >= SHARERS_MAX ||
                              (slot->has_verdict && entry->check.is_verdict);
    if (signing->is_claim_fresh) {
        slot->claim = sign_claim(signing);
        slot->use_count = 0;
        slot->has_verdict = false;
    }
    slot->use_count++;
    slot->has_verdict |= entry->check.is_verdict;
    signing->claim = slot->claim;
    if (entry->known != NULL && !signing->has_minor_wording &&
        (entry->known->is_verdict || !signing->is_old_claim_shared)) {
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
    struct store_view *view = store_batch_view(signing->writer->batch);
    enum import_source_state state = IMPORT_SOURCE_NEW;

    if (!signing->is_claim_fresh) {
        state = import_known_source(signing->job, view, &signing->claim, given,
                                    id_out);
    }
    if (state != IMPORT_SOURCE_NEW || entry->known == NULL ||
        entry->keeps_claim) {
        return state;
    }
    state =
        import_known_source(signing->job, view, &entry->claim, given, id_out);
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

/* The texts are valid until the next write. */
static struct assay_verdict old_verdict(const struct signing *signing)
{
    struct cli_batch_signer *writer = signing->writer;
    struct assay_verdict verdict = {.rating = 0};
    struct store_row row;

    if (writer->code == CLI_DONE &&
        cli_batch_ok(writer, store_view_by_id(store_batch_view(writer->batch),
                                              &signing->old, &row))) {
        (void)cli_batch_ok(writer,
                           assay_verdict_read(row.record.body, &verdict, NULL));
    }
    return verdict;
}

/* Readers take it for a move only if all but the address is the same. */
static struct assay_verdict moved_verdict(const struct signing *signing)
{
    struct assay_verdict verdict = old_verdict(signing);

    verdict.review_url = signing->entry->check.texts[FMT_CHECK_URL];
    return verdict;
}

static struct assay_verdict verdict_of(const struct import_entry *entry)
{
    const struct fmt_check check = import_reasons_to_sign(entry);
    struct assay_verdict verdict = {.rating = 0};

    fmt_check_to_body(&check, fmt_verdict_fields, &verdict);
    if (entry->difference != NULL && entry->difference->note.len > 0) {
        verdict.change = (struct assay_change){entry->difference->is_update
                                                   ? ASSAY_CAUSE_NEW_FACTS
                                                   : ASSAY_CAUSE_ERROR,
                                               entry->difference->note};
    }
    return verdict;
}

/* A row without a word for its rating gets none, so that it equals its check.
 */
static struct assay_id sign_verdict(const struct signing *signing)
{
    struct cli_batch_signer *writer = signing->writer;
    const struct store_ids old = {&signing->old, signing->supersedes ? 1 : 0};
    const size_t room = CITES_MAX - old.count - (signing->has_basis ? 1 : 0) -
                        (signing->is_minor ? 2 : 0);
    const size_t cite_count =
        signing->cite_count < room ? signing->cite_count : room;
    struct store_judgement judgement = {
        .claim = signing->claim,
        .verdict = import_entry_is(signing->entry, IMPORT_DIFFERENCE_MOVED)
                       ? moved_verdict(signing)
                       : verdict_of(signing->entry),
        .evidence = {{signing->cites, cite_count},
                     signing->has_basis ? &signing->basis : NULL},
        .supersedes = &old,
        .is_history = true};

    if (judgement.verdict.label.data == NULL) {
        judgement.verdict.label = assay_bytes_of("");
    }
    if (signing->is_minor) {
        judgement.verdict = old_verdict(signing);
        store_act_judge_minor(&writer->act, &judgement, &signing->mended);
    } else {
        store_act_judge(&writer->act, &judgement);
    }
    return cli_batch_planned(writer);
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
        fmt_url_is_archive(texts[FMT_CHECK_DESK])) {
        const struct assay_bytes site = fmt_url_publisher(texts[FMT_CHECK_URL]);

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
    struct store_view *view = store_batch_view(writer->batch);
    struct assay_id ids[ASSAY_LIST_MAX + 1];

    if (!import_known_read(job, view, entry->known)) {
        return;
    }
    for (size_t i = import_withdrawals_list(job, view, ids) - 1; i > 0; i--) {
        retract(writer, &ids[i], WORKFLOW_ARTICLE_GONE_EARLIER);
    }
    retract(writer, &ids[0], ASSAY_ARTICLE_GONE);
}

static void write_entry(struct import_job *job, struct cli_batch_signer *writer,
                        struct import_entry *entry)
{
    struct signing signing = {
        .job = job, .writer = writer, .entry = entry, .claim = entry->claim};
    struct store_view *view = store_batch_view(writer->batch);

    if (import_entry_is(entry, IMPORT_DIFFERENCE_WITHDRAWN)) {
        withdraw(job, writer, entry);
        return;
    }
    if (entry->known != NULL && import_known_read(job, view, entry->known)) {
        inherit(&signing, view);
    }
    if (!entry->keeps_claim) {
        find_claim(&signing);
    }
    if (input_of(&signing)->saved != NULL && entry->check.is_verdict) {
        add_article(&signing, input_of(&signing)->saved);
    }
    for (size_t i = 0;
         i < entry->check.source_count && writer->code == CLI_DONE; i++) {
        add_source(&signing, &entry->check.sources[i]);
    }
    const struct assay_id id = entry->check.is_verdict ? sign_verdict(&signing)
                                                       : sign_report(&signing);
    mark(&signing, &entry->keys[IMPORT_KEY_CHECK], &id);
    mark_bases(&signing, &id);
    /* A source can't be superseded. */
    if (entry->known != NULL && !entry->known->is_verdict) {
        retract(writer, &signing.old,
                "Replaced by a newer version of this check.");
    }
    for (const struct import_loss *loss = losses_of(entry); loss != NULL;
         loss = loss->next) {
        if (loss->is_source) {
            retract(writer, &loss->source, WORKFLOW_ARTICLE_UNCITED);
        }
    }
}

void cli_signing_move_bases(struct import_job *job,
                            struct cli_batch_signer *writer)
{
    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct signing signing = {
            .job = job, .writer = writer, .entry = &job->entries[i]};
        const struct import_hand_edits *edits = job->entries[i].hand_edits;

        for (size_t k = 0; edits != NULL && k < edits->caught_up_count; k++) {
            const struct import_base *base = &edits->caught_up[k];
            const struct assay_id key =
                import_identity_of_base(&base->version, base->field);

            mark(&signing, &key, &base->version);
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
