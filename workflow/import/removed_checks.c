/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A row stays out if it has the claim of an erased check, or is the only one at
 * such a check's address. A row waits if it has the address or claim of a
 * hidden or taken-down check, if it is only much like a removed check, or if it
 * has blacked-out words. --force changes none of this.
 */
#include "removed_checks.h"

#include "../blackout/known.h"
#include "erasure_marks.h"
#include "fields.h"
#include "formats/quote/phrases.h"
#include "identity.h"
#include "known_checks.h"
#include "last_signed.h"
#include "protocol/kinds/erased_article.h"
#include "protocol/record/earlier.h"
#include "reasons.h"
#include "store/chain/wordings.h"
#include "store/handle.h"
#include "store/lists.h"
#include "store/public/cover.h"
#include "trail.h"

/* Bytes by which mending a word or two changes a claim. */
#define MENDED_MAX 16

/* The words of a removed check, which know a row with another address or none.
 */
struct import_covered {
    struct import_covered *next;
    struct import_known *known;
    size_t claim_len;
    struct import_pieces claim;
    enum assay_rating rating;
    bool has_address;
    struct assay_id page;
};

static void note_key(struct import_job *job, const struct assay_id *key,
                     unsigned removal)
{
    struct import_slot *slot = import_job_slot(job, key);

    if (slot != NULL) {
        slot->removals |= removal;
    }
    job->has_removals = true;
}

/* Erasing a check does not lift its takedown. */
static unsigned removal_of_erased(struct import_job *job,
                                  const struct assay_id *id)
{
    struct store_cover cover;

    (void)store_cover_find_id(&job->room, id, &cover);
    fmt_table_fail(&job->table, job->room.err);
    return cover.is_taken_down ? IMPORT_COVERED | IMPORT_ERASED : IMPORT_ERASED;
}

/* Whether a retraction is the team's, and has done what it asks for. */
static bool has_erased(struct import_job *job, struct store_row *retraction)
{
    const struct assay_id *id =
        assay_record_about(&retraction->record, ASSAY_REL_ERASES);
    struct store_item item;
    struct store_row row;

    return id != NULL &&
           import_job_has_found(job,
                                store_view_by_id(job->room.view, id, &row)) &&
           row.is_erased &&
           import_job_has_found(job, store_item_fill(job->room.view, retraction,
                                                     false, &item)) &&
           item.validity.state == ASSAY_STANDS &&
           assay_id_equal(&item.validity.authority->team, &job->team);
}

void import_removed_begin(struct import_job *job)
{
    struct store_view *view = job->room.view;
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_RETRACT};
    struct store_stats stats;
    struct assay_id article;
    struct store_row row;
    uint64_t lsn = 0;

    job->covered = NULL;
    job->has_removals =
        import_job_has_found(job, store_view_stats(view, &stats)) &&
        stats.erased > 0;
    while (
        job->has_removals &&
        import_job_has_found(job, store_list_next(view, &query, &lsn, &row))) {
        if (assay_erased_article_read(&row.record, &article) &&
            has_erased(job, &row)) {
            note_key(
                job, &article,
                removal_of_erased(
                    job, assay_record_about(&row.record, ASSAY_REL_ERASES)));
        }
    }
}

static void note_held(struct import_job *job, enum import_mark sort,
                      unsigned removal)
{
    struct assay_id key;

    if (import_job_has_found(
            job, import_mark_key(sort, &job->team, &job->held.check, &key))) {
        note_key(job, &key, removal);
    }
}

/* The key of a check's address without its fragment. */
static struct assay_id page_of(const struct fmt_check *check)
{
    struct assay_bytes rest = check->texts[FMT_CHECK_URL];

    return store_url_clean_key(store_url_cut(&rest, "#"), STORE_URL_CITATION);
}

static void note_words(struct import_job *job, struct import_known *known)
{
    const struct fmt_check *check = &job->held.check;
    struct import_covered *covered =
        fmt_table_alloc(&job->table, 1, sizeof(*covered));

    if (covered != NULL) {
        *covered = (struct import_covered){
            job->covered,
            known,
            check->texts[FMT_CHECK_CLAIM].len,
            import_identity_pieces(job, check->texts[FMT_CHECK_CLAIM]),
            check->rating,
            check->texts[FMT_CHECK_URL].len > 0,
            page_of(check)};
        job->covered = covered;
    }
}

/* Then every version's address counts: a correction need not repeat it. */
static bool covers_later_wordings(struct import_job *job)
{
    struct store_lineage later;
    bool covers = import_job_has_found(
        job, store_wordings_list(job->room.view, &job->held.claim_id,
                                 STORE_EVER_LATER, &later));

    for (size_t i = 1; covers && i < later.count; i++) {
        covers = store_cover_find_id(&job->room, &later.entries[i].id, NULL);
    }
    store_lineage_clear(&later);
    fmt_table_fail(&job->table, job->room.err);
    return covers;
}

static bool is_barred(const struct workflow_check *held)
{
    const struct assay_claim *claim = &held->claim;

    return assay_record_about(&held->row.record, ASSAY_REL_EDITED_FROM) !=
               NULL ||
           import_text_has_bar(claim->text) ||
           import_text_has_bar(claim->speaker);
}

unsigned import_removed_note(struct import_job *job, struct import_known *known)
{
    const struct workflow_check *held = &job->held;
    const bool covers_claim =
        store_cover_find_id(&job->room, &held->claim_id, NULL);
    const bool is_covered =
        covers_claim || store_cover_find(&job->room, &held->row.record, NULL);

    fmt_table_fail(&job->table, job->room.err);
    unsigned removal = 0;

    if (is_covered) {
        removal = IMPORT_COVERED;
        note_held(job, covers_claim ? IMPORT_MARK_WORDING : IMPORT_MARK_VERSION,
                  removal);
        /* If only an earlier version is covered, the article is still public.
         */
        if (held->has_newer && !(covers_claim && covers_later_wordings(job))) {
            return removal;
        }
    } else if (job->has_removals && is_barred(held)) {
        removal = IMPORT_BLACKED_OUT;
    } else {
        return 0;
    }
    note_held(job, IMPORT_MARK_ARTICLE, removal);
    if (known != NULL) {
        note_words(job, known);
        blackout_phrases_of(job->room.view, &job->team, &held->row,
                            &job->blacked_out);
        fmt_table_fail(&job->table, assay_buffer_err(&job->blacked_out));
    }
    return removal;
}

static bool has_blacked_out_words(const struct import_job *job,
                                  const struct fmt_check *check)
{
    bool has = false;

    for (size_t i = 0;
         !has && i < sizeof(check->texts) / sizeof(check->texts[0]); i++) {
        has = fmt_phrases_are_in(&job->blacked_out, check->texts[i]);
    }
    return has;
}

/* What follows for a new row from its likeness to one removed check. Bars make
 * a claim less alike, but then the row has the words, perhaps damaged. */
static unsigned removal_like(struct import_job *job,
                             const struct import_entry *entry,
                             const struct assay_id *page,
                             const struct import_pieces *claim,
                             const struct import_covered *covered)
{
    const struct fmt_check *check = &entry->check;
    const size_t len = check->texts[FMT_CHECK_CLAIM].len;
    const enum import_likeness likeness =
        import_identity_compare(claim, &covered->claim);
    const unsigned removal = covered->known->removal;
    const bool has_no_address =
        !covered->has_address && check->texts[FMT_CHECK_URL].len == 0;

    if (removal == IMPORT_BLACKED_OUT &&
        (has_no_address || likeness >= IMPORT_RELATED) &&
        has_blacked_out_words(job, check)) {
        return removal;
    }
    if (import_known_last(job, covered->known)->entry != NULL) {
        return 0;
    }
    if (likeness >= IMPORT_RELATED &&
        ((covered->has_address && assay_id_equal(page, &covered->page)) ||
         (removal == IMPORT_BLACKED_OUT && entry->has_odd_signs))) {
        return IMPORT_ALIKE;
    }
    if (len > covered->claim_len + MENDED_MAX ||
        covered->claim_len > len + MENDED_MAX || likeness < IMPORT_CLOSE) {
        return 0;
    }
    return has_no_address && covered->rating == check->rating ? removal
                                                              : IMPORT_ALIKE;
}

static unsigned removal_by_key(struct import_job *job,
                               const struct fmt_check *check,
                               enum import_mark sort)
{
    struct assay_id key;

    if (!import_job_has_found(job,
                              import_mark_key(sort, &job->team, check, &key))) {
        return 0;
    }
    const struct import_slot *slot =
        (struct import_slot *)assay_id_table_find(job->slots, &key);

    if (slot != NULL) {
        return slot->removals;
    }
    struct store_mark_value mark;

    if (!import_job_has_found(job, import_mark_find(job->room.view, &key)) ||
        !import_job_has_found(
            job, store_import_find_mark(job->room.view, &key, &mark))) {
        return 0;
    }
    return removal_of_erased(job, &mark.record);
}

/* An older version has signed the address with its sender. */
static unsigned removal_by(struct import_job *job,
                           const struct fmt_check *check, enum import_mark sort)
{
    const unsigned removal = removal_by_key(job, check, sort);
    struct fmt_check given = *check;

    given.texts[FMT_CHECK_URL] = check->url_as_given;
    return removal == 0 && check->url_as_given.len > 0
               ? removal_by_key(job, &given, sort)
               : removal;
}

/* Whether the row's address is that of a removed check with a fragment added.
 * It may be another check of a round-up, so a person has to decide. */
static bool is_in_removed_article(struct import_job *job,
                                  const struct fmt_check *check)
{
    struct assay_bytes rest = check->texts[FMT_CHECK_URL];
    struct fmt_check page = {0};

    page.texts[FMT_CHECK_URL] = store_url_cut(&rest, "#");
    return rest.len > 0 && removal_by(job, &page, IMPORT_MARK_ARTICLE) != 0;
}

/* An article may have other checks beside an erased one. */
static unsigned removal_of_article(struct import_job *job,
                                   const struct import_entry *entry)
{
    const unsigned removal =
        removal_by(job, &entry->check, IMPORT_MARK_ARTICLE);
    const struct import_slot *slot =
        import_job_slot(job, &entry->keys[IMPORT_KEY_ADDRESS]);

    if (entry->known != NULL) {
        return (removal & IMPORT_ERASED) == 0 && entry->is_unrelated
                   ? removal & IMPORT_COVERED
                   : 0;
    }
    if ((removal & IMPORT_ERASED) != 0) {
        return slot != NULL && slot->row_count > 1 ? IMPORT_ALIKE : removal;
    }
    if (removal == IMPORT_BLACKED_OUT && job->blacked_out.len > 0 &&
        !entry->has_odd_signs && !has_blacked_out_words(job, &entry->check)) {
        return 0;
    }
    return removal;
}

/* Whether only the claim and the address are new to an erased check's row. */
static bool has_erased_rest(struct import_job *job,
                            const struct import_entry *entry)
{
    struct assay_id key;

    return import_identity_of_rest(&job->team, entry, &key) &&
           import_job_has_found(job, import_mark_find(job->room.view, &key));
}

static unsigned removals_of(struct import_job *job,
                            const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const struct assay_id page = page_of(check);
    const struct import_pieces claim =
        import_identity_pieces(job, check->texts[FMT_CHECK_CLAIM]);
    const bool is_new = entry->known == NULL;
    const unsigned changed =
        is_new ? IMPORT_ALL_FIELDS
               : entry->change->changed & ~entry->change->withheld;
    unsigned removals = is_new ? 0 : entry->pair->removal & IMPORT_COVERED;

    for (const struct import_covered *covered = job->covered;
         is_new && covered != NULL; covered = covered->next) {
        removals |= removal_like(job, entry, &page, &claim, covered);
    }
    if ((changed & (IMPORT_CLAIM | IMPORT_FINDING)) != 0 &&
        (!is_new || check->texts[FMT_CHECK_URL].len == 0)) {
        removals |= removal_by(job, check, IMPORT_MARK_VERSION);
    }
    /* An article may have other checks, whose findings can still change. */
    if ((changed & IMPORT_CLAIM) != 0) {
        removals |= removal_of_article(job, entry) |
                    removal_by(job, check, IMPORT_MARK_WORDING);
    }
    if (is_new &&
        (is_in_removed_article(job, check) || has_erased_rest(job, entry) ||
         job->inputs[entry->row->file].may_be_erased)) {
        removals |= IMPORT_ALIKE;
    }
    /* A black-out erases whole records, but only its words must stay out. */
    return !is_new && entry->hides_page ? removals & ~(unsigned)IMPORT_ERASED
                                        : removals;
}

struct assay_bytes import_removed_bar(struct import_job *job,
                                      struct assay_bytes text)
{
    struct assay_buffer ranges = {0};
    struct assay_buffer barred = {0};

    if (job->blacked_out.len == 0) {
        return text;
    }
    fmt_phrases_find(&job->blacked_out, text, &ranges);
    if (ranges.len > 0) {
        fmt_phrases_bar(text, &ranges, NULL, &barred);
        text = import_job_keep(job, assay_buffer_bytes(&barred));
    }
    assay_buffer_clear_for(&ranges, &barred);
    fmt_table_fail(&job->table, assay_buffer_err(&barred));
    assay_buffer_clear(&barred);
    return text;
}

/* An erased version has the row's address and claim, or the check's. */
static unsigned fields_as_erased(struct import_job *job,
                                 const struct import_entry *entry)
{
    struct fmt_check check = import_reasons_to_sign(entry);
    unsigned fields = 0;

    if ((removal_by(job, &check, IMPORT_MARK_VERSION) & IMPORT_ERASED) != 0) {
        fields = IMPORT_CLAIM | IMPORT_URL | IMPORT_RATING | IMPORT_BODY;
    }
    check.texts[FMT_CHECK_URL] = job->held.check.texts[FMT_CHECK_URL];
    if ((removal_by(job, &check, IMPORT_MARK_VERSION) & IMPORT_ERASED) != 0) {
        fields |= IMPORT_CLAIM | IMPORT_RATING | IMPORT_BODY;
    }
    check.texts[FMT_CHECK_CLAIM] = job->held.check.texts[FMT_CHECK_CLAIM];
    if ((removal_by(job, &check, IMPORT_MARK_VERSION) & IMPORT_ERASED) != 0) {
        fields |= IMPORT_RATING | IMPORT_BODY;
    }
    fields |= has_erased_rest(job, entry) ? IMPORT_SPEAKER | IMPORT_BODY : 0;
    if (import_known_is_erased(job, entry)) {
        fields |= IMPORT_CLAIM | IMPORT_URL;
        /* Then its wording is erased, which may be for the speaker alone. */
        fields |= job->held.row.is_erased ? 0U : IMPORT_SPEAKER;
    }
    (void)import_known_read(job, entry->pair);
    return fields;
}

static void make_unedited_keys(struct import_job *job,
                               struct import_entry *entry)
{
    struct fmt_check check = job->held.check;

    check.texts[FMT_CHECK_RATIONALE] =
        import_reasons_to_sign(entry).texts[FMT_CHECK_RATIONALE];
    for (size_t i = 0; i < 2; i++) {
        fmt_table_fail(&job->table,
                       import_mark_key(IMPORT_MARK_VERSION, &job->team, &check,
                                       &entry->unedited_keys[i]));
        check.rating = entry->check.rating;
    }
}

static bool had_blackout(struct import_job *job,
                         const struct import_entry *entry)
{
    const struct assay_id *id;
    struct store_row row;
    bool had = is_barred(&job->held) ||
               (removal_by(job, &entry->check, IMPORT_MARK_ARTICLE) &
                IMPORT_BLACKED_OUT) != 0;

    for (size_t at = 0; !had && (id = assay_next_earlier(&job->held.row.record,
                                                         &at)) != NULL;) {
        had = import_job_has_found(
                  job, store_view_by_id(job->room.view, id, &row)) &&
              assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) != NULL;
    }
    return had;
}

static void drop_barred_items(struct import_job *job,
                              struct fmt_check_texts *list)
{
    size_t count = 0;

    for (size_t i = 0; i < list->count; i++) {
        if (!fmt_phrases_are_in(&job->blacked_out, list->items[i])) {
            list->items[count++] = list->items[i];
        }
    }
    list->count = count;
}

static void drop_barred_lists(struct import_job *job, struct fmt_check *check)
{
    size_t count = 0;

    drop_barred_items(job, &check->topics);
    drop_barred_items(job, &check->appearances);
    for (size_t i = 0; i < check->source_count; i++) {
        if (!fmt_phrases_are_in(&job->blacked_out, check->sources[i].url)) {
            check->sources[count] = check->sources[i];
            check->sources[count++].note =
                import_removed_bar(job, check->sources[i].note);
        }
    }
    check->source_count = count;
}

void import_removed_bar_row(struct import_job *job, struct import_entry *entry)
{
    struct assay_bytes *const reasons[] = {&entry->title, &entry->body,
                                           &entry->headline};
    const size_t before = job->blacked_out.len;

    if (!job->has_removals) {
        return;
    }
    entry->as_erased = fields_as_erased(job, entry);
    if (!had_blackout(job, entry)) {
        return;
    }
    make_unedited_keys(job, entry);
    blackout_phrases_of(job->room.view, &job->team, &job->held.row,
                        &job->blacked_out);
    entry->hides_page = true;
    entry->lacks_bars = is_barred(&job->held) && job->blacked_out.len == before;
    for (size_t i = 0; i < FMT_CHECK_TEXT_COUNT; i++) {
        entry->check.texts[i] = import_removed_bar(job, entry->check.texts[i]);
    }
    for (size_t i = 0; i < sizeof(reasons) / sizeof(reasons[0]); i++) {
        *reasons[i] = import_removed_bar(job, *reasons[i]);
    }
    drop_barred_lists(job, &entry->check);
}

void import_removed_check_row(struct import_job *job,
                              struct import_entry *entry)
{
    if (entry->known == NULL && (!job->is_forced || job->has_removals) &&
        (import_trail_has(job, entry, IMPORT_KEY_ADDRESS) ||
         import_trail_has(job, entry, IMPORT_KEY_WORDING))) {
        entry->obstacle = IMPORT_RESEMBLES;
        entry->hides_page = job->has_removals;
        entry->trail = 1U << IMPORT_KEY_ADDRESS | 1U << IMPORT_KEY_WORDING;
    }
    if (!job->has_removals) {
        return;
    }
    const unsigned removals = removals_of(job, entry);
    const unsigned of_article =
        removal_by(job, &entry->check, IMPORT_MARK_ARTICLE);
    const bool stays_out =
        (removals & IMPORT_ERASED) != 0 && entry->known == NULL;

    if (stays_out) {
        import_entry_decide(
            entry, IMPORT_ROW_STATUS_KEPT_OUT,
            "A check with this address or claim was erased here, so the row "
            "stays out.");
        entry->has_left_out =
            !job->is_site &&
            !import_trail_has(job, entry, IMPORT_KEY_WORDING) &&
            removal_by(job, &entry->check, IMPORT_MARK_WORDING) == 0;
        entry->obstacle = IMPORT_NO_OBSTACLE;
        entry->trail = (of_article & IMPORT_ERASED) != 0
                           ? 1U << IMPORT_KEY_WORDING
                           : 1U << IMPORT_KEY_ADDRESS;
    } else if ((removals & IMPORT_COVERED) != 0) {
        entry->obstacle = IMPORT_IS_COVERED;
        if (entry->known != NULL) {
            entry->trail = 1U << IMPORT_KEY_WORDING;
        }
    } else if (removals != 0) {
        entry->obstacle =
            entry->known == NULL ? IMPORT_RESEMBLES : IMPORT_TOUCHES_BARS;
    }
    entry->hides_page |=
        ((removals | of_article) & ~(unsigned)IMPORT_COVERED) != 0;
    if (entry->known == NULL && removals == 0 &&
        of_article == IMPORT_BLACKED_OUT) {
        drop_barred_lists(job, &entry->check);
    }
}

bool import_removed_block_damaged(struct import_job *job,
                                  struct import_entry *entry)
{
    if (!job->has_removals || entry->known == nullptr) {
        return false;
    }
    const unsigned removals = removals_of(job, entry);
    const bool has_lost_words = entry->hides_page || entry->change->has_erasure;

    if (removals == 0 && !(has_lost_words && entry->has_odd_signs)) {
        return false;
    }
    entry->obstacle = (removals & IMPORT_COVERED) != 0 ? IMPORT_IS_COVERED
                                                       : IMPORT_TOUCHES_BARS;
    return true;
}
