/* SPDX-License-Identifier: Apache-2.0 */
#include "compare.h"

#include "age.h"
#include "formats/url/clean.h"
#include "identity.h"
#include "known_checks.h"
#include "known_sources.h"
#include "last_signed.h"
#include "losses.h"
#include "notes.h"
#include "preview.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/same_words.h"
#include "protocol/text.h"
#include "reasons.h"
#include "removed_checks.h"

#define OF_CLAIM (IMPORT_WORDING | IMPORT_LISTS | IMPORT_CLAIM_LANG)

/* An import's draft is only the row as it was, so the member's next one takes
 * its place. Nothing is laid over a colleague's, which it would publish. */
static void read_published(struct import_job *job, struct import_entry *entry)
{
    const struct workflow_check *held = &job->held;
    const struct import_known *published =
        import_known_published(job, entry->known);

    entry->known = published != NULL ? published : entry->known;
    entry->stays_pending =
        published == NULL ||
        (held->item.is_waiting && held->item.validity.authority != NULL &&
         !assay_id_equal(&held->item.validity.authority->grant,
                         &job->signer.grant));
}

static struct assay_bytes keep(struct import_job *job, struct assay_bytes text)
{
    char url[ASSAY_URL_MAX + 1];

    text = assay_text_is_url(text) ? fmt_url_without_private(text, url) : text;
    return import_job_keep(job, text);
}

/* What was removed here stays out, and what was added here stays. An item that
 * the row has lost goes only if drops_lost is set. */
static struct fmt_check_texts merge_list(struct import_job *job,
                                         const struct fmt_check_texts lists[3],
                                         bool are_addresses, bool drops_lost)
{
    const struct fmt_check_texts *row = &lists[0];
    const struct fmt_check_texts *base = &lists[1];
    const struct fmt_check_texts *held = &lists[2];
    struct fmt_check_texts all = {fmt_table_alloc(&job->table,
                                                  row->count + held->count,
                                                  sizeof(*all.items)),
                                  0};

    for (size_t i = 0; all.items != NULL && i < row->count; i++) {
        if (!import_list_has(base, row->items[i], are_addresses) ||
            import_list_has(held, row->items[i], are_addresses)) {
            all.items[all.count++] = row->items[i];
        }
    }
    for (size_t i = 0;
         all.items != NULL && i < held->count && all.count < ASSAY_LIST_MAX;
         i++) {
        if (!import_list_has(row, held->items[i], are_addresses) &&
            !(drops_lost && !import_text_has_bar(held->items[i]) &&
              import_list_has(base, held->items[i], are_addresses))) {
            all.items[all.count++] = keep(job, held->items[i]);
        }
    }
    return all;
}

/* Returns the field if the list then differs from the check's. */
static unsigned take_list(struct import_job *job, struct import_entry *entry,
                          unsigned field, unsigned taken)
{
    const bool is_places = field == IMPORT_PLACES;
    const struct import_change *change = entry->change;
    const struct fmt_check *held = &job->held.check;
    struct fmt_check_texts *row =
        is_places ? &entry->check.appearances : &entry->check.topics;
    struct fmt_check_texts lists[] = {
        *row, is_places ? change->places : change->topics,
        is_places ? held->appearances : held->topics};

    if (row->count + lists[2].count == 0) {
        return 0;
    }
    const bool is_taken = (taken & field) != 0;

    if (!(is_places && entry->is_unrelated) &&
        !(is_taken && job->is_forced && !job->is_site)) {
        const bool drops = is_places ? import_losses_drops_places(job, entry)
                                     : change->is_strict;

        lists[0].count = is_taken ? row->count : 0;
        *row = merge_list(job, lists, is_places, is_taken && drops);
    }
    return import_list_has_more(row, &lists[2], is_places) ||
                   import_list_has_more(&lists[2], row, is_places)
               ? field
               : 0;
}

/* A correction by hand need not repeat the article's address, and an unrelated
 * claim inherits nothing from the old one. */
static void take_singles(struct import_job *job, struct import_entry *entry,
                         unsigned taken)
{
    const struct assay_bytes *held = job->held.check.texts;
    const unsigned kept_back = entry->change->old | entry->change->withheld;
    struct fmt_check *check = &entry->check;

    if (job->is_site && held[FMT_CHECK_URL].len == 0 && !entry->hides_page) {
        taken |= IMPORT_URL;
    }
    taken |= entry->is_unrelated ? OF_CLAIM & ~kept_back : 0;
    check->rating = entry->own_rating = import_reasons_rating(job, entry);
    if ((kept_back & IMPORT_RATING) != 0 ||
        (import_fields_stated(entry) & IMPORT_RATING) == 0) {
        check->rating = job->held.check.rating;
        check->texts[FMT_CHECK_WORD] = ASSAY_BYTES_NONE;
    }
    entry->is_rating_given = true;
    /* The old word is that of the old rating. */
    if (check->texts[FMT_CHECK_WORD].len > 0 ||
        check->rating != job->held.check.rating) {
        taken |= IMPORT_RATING;
    } else {
        taken &= ~(unsigned)IMPORT_RATING;
    }
    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        if ((taken & import_field_of(text)) == 0) {
            check->texts[text] = keep(job, held[text]);
        }
    }
}

/* Returns the parts that are taken, unless the reasons stay as they are. */
static unsigned take_reasons(struct import_job *job, struct import_entry *entry,
                             unsigned taken)
{
    const struct import_change *change = entry->change;
    const unsigned kept_back = change->old | change->withheld | change->written;
    const unsigned parts = taken & IMPORT_REASONS;

    if ((taken & IMPORT_FINDING) == 0 &&
        ((kept_back & IMPORT_FINDING) != 0 || change->copy != NULL)) {
        import_reasons_keep(job, entry);
        return 0;
    }
    const bool keeps_side = assay_rating_side(entry->check.rating) ==
                            assay_rating_side(job->held.check.rating);
    /* A headline that went with its rating returns with it. */
    const bool keeps_headline =
        keeps_side || job->held.check.texts[FMT_CHECK_HEADLINE].len > 0;

    if (parts == IMPORT_TITLE && keeps_side &&
        ((kept_back & IMPORT_BODY) != 0 || change->copy != NULL ||
         (entry->body.len == 0 && !entry->states_headline))) {
        import_reasons_retitle(job, entry, change->title);
    } else if (parts == IMPORT_BODY && (kept_back & IMPORT_TITLE) != 0 &&
               keeps_headline) {
        import_reasons_keep_headline(job, entry);
    }
    import_reasons_merge(job, entry);
    return parts != 0 && import_reasons_differ(job, entry) ? parts : 0;
}

static unsigned stated_by_held(const struct import_job *job)
{
    unsigned fields = 0;

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        fields |=
            job->held.check.texts[text].len > 0 ? import_field_of(text) : 0;
    }
    return import_reasons_exist(&job->held.check) ? fields | IMPORT_FINDING
                                                  : fields | IMPORT_RATING;
}

/* The fields that go along with a change, but are none by themselves. */
static unsigned incidental(const struct import_job *job,
                           const struct import_entry *entry)
{
    const unsigned added = ~stated_by_held(job);
    unsigned fields = (added & (IMPORT_CLAIM_LANG | IMPORT_LANG)) |
                      (entry->change->copy == NULL ? IMPORT_LANG : 0);

    if (!entry->change->is_strict) {
        fields |= IMPORT_CLAIM_LANG | IMPORT_DESK |
                  (job->is_site ? IMPORT_LISTS | (added & IMPORT_WORDING) : 0);
    }
    return fields;
}

/* The addresses that the held check lacks, a line each. */
static struct assay_bytes new_sources(struct import_job *job,
                                      const struct fmt_check *check)
{
    const char *lines = "";
    struct assay_id unused;

    for (size_t i = 0; i < check->source_count; i++) {
        const struct fmt_check_source *source = &check->sources[i];

        if (import_known_source(job, &job->held.claim_id, source, &unused) ==
            IMPORT_SOURCE_NEW) {
            lines = fmt_table_say(&job->table, "%s%.*s\n", lines,
                                  (int)source->url.len,
                                  (const char *)source->url.data);
        }
    }
    return assay_ascii_trim(assay_bytes_of(lines));
}

/* Whether the row has the corrected text, and the verdict only the old one. */
static bool rates_new_text(const struct import_job *job,
                           const struct import_entry *entry)
{
    const struct workflow_check *held = &job->held;
    const struct assay_id *on =
        assay_record_about(&held->row.record, ASSAY_REL_ON);
    struct assay_claim rated;
    struct store_row row;

    return entry->known->is_reworded && held->check.is_verdict &&
           entry->check.is_verdict &&
           assay_bytes_equal(entry->check.texts[FMT_CHECK_CLAIM],
                             held->claim.text) &&
           store_view_by_id(job->room.view, on, &row) == ASSAY_OK &&
           assay_claim_read(row.record.body, &rated, NULL) == ASSAY_OK &&
           !assay_same_words(rated.text, held->claim.text);
}

/* For a row that has nothing to sign. */
static void leave(struct import_job *job, struct import_entry *entry,
                  bool has_layout)
{
    const unsigned old = entry->change->old & ~incidental(job, entry);
    const char *remark = NULL;

    if (has_layout) {
        remark = "The check is here with the same words, but not with this "
                 "headline or format. To change that, use --force.";
    } else if (old != 0 && !job->is_site && !entry->known->is_reworded) {
        import_compare_keep_out(job, entry);
        entry->has_left_out = false;
        return;
    }
    import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, remark);
    entry->has_left_out = remark != NULL && !job->is_site;
}

/* What a row comes to. */
struct news {
    unsigned taken;
    unsigned fields;    /* Those of them that are a reason to sign. */
    bool is_of_finding; /* It has more for the verdict than its fields. */
    bool is_unrated;
    bool has_layout;
};

/* If the check keeps a rating of another side, it keeps its reasons, too. */
static void drop_stale_headline(struct import_job *job,
                                struct import_entry *entry, unsigned taken)
{
    const struct fmt_check *held = &job->held.check;

    if (entry->stale_headline.len == 0 ||
        ((taken & IMPORT_RATING) == 0 &&
         assay_rating_side(import_reasons_rating(job, entry)) !=
             assay_rating_side(held->rating))) {
        return;
    }
    import_reasons_drop_stale_headline(job, entry);
    if (assay_bytes_equal(entry->stale_headline,
                          held->texts[FMT_CHECK_HEADLINE])) {
        import_entry_add_remark(
            job, entry, "The rating changes sides, so the old headline goes.");
    }
}

static struct news merge(struct import_job *job, struct import_entry *entry)
{
    const struct import_change *change = entry->change;
    const unsigned taken = change->changed & ~change->withheld;

    drop_stale_headline(job, entry, taken);
    struct news news = {
        .is_unrated = rates_new_text(job, entry),
        .has_layout = (change->old & IMPORT_REASONS) == 0 &&
                      change->withheld == 0 && change->written == 0 &&
                      import_reasons_have_new_layout(job, entry),
        .is_of_finding =
            (entry->check.is_verdict && !entry->known->is_verdict) ||
            new_sources(job, &entry->check).len > 0};

    import_losses_find(job, entry);
    news.taken = taken & ~(IMPORT_LISTS | IMPORT_REASONS);
    news.taken |= take_list(job, entry, IMPORT_TOPICS, taken) |
                  take_list(job, entry, IMPORT_PLACES, taken);
    take_singles(job, entry, taken);
    news.taken |= take_reasons(job, entry, taken);
    news.fields = news.taken & ~incidental(job, entry);
    news.is_of_finding |=
        news.is_unrated || (news.has_layout && job->is_forced);
    news.is_of_finding |= (change->withheld & IMPORT_FINDING) == 0 &&
                          import_notes_are_new(job, entry);
    return news;
}

static enum import_difference_kind kind_of(const struct import_entry *entry,
                                           const struct news *news)
{
    const bool has_losses = entry->difference.losses != NULL;

    if (entry->known->state == IMPORT_GONE) {
        return IMPORT_DIFFERENCE_RESTORED;
    }
    if (has_losses && entry->is_unrelated) {
        return IMPORT_DIFFERENCE_REMOVED;
    }
    if (news->is_of_finding || (news->fields & ~(unsigned)IMPORT_URL) != 0) {
        return IMPORT_DIFFERENCE_CORRECTED;
    }
    if (news->fields != 0) {
        return entry->difference.earlier_url.len > 0 &&
                       entry->known->is_verdict &&
                       (news->taken & (IMPORT_WORDING | IMPORT_LISTS)) == 0
                   ? IMPORT_DIFFERENCE_MOVED
                   : IMPORT_DIFFERENCE_CORRECTED;
    }
    return has_losses ? IMPORT_DIFFERENCE_REMOVED : IMPORT_DIFFERENCE_NEW;
}

/* A move signs no new words, so it can only leave a doubt about the address. */
static void drop_doubts_about_words(struct import_entry *entry)
{
    for (enum import_doubt doubt = 0; doubt < IMPORT_DOUBT_COUNT; doubt++) {
        if (doubt != IMPORT_DOUBT_ADDRESS && doubt != IMPORT_DOUBT_SITES &&
            doubt != IMPORT_DOUBT_MOVED) {
            import_entry_drop_question(entry, doubt);
        }
    }
}

/* Makes the row the check's next version. */
static void replace(struct import_job *job, struct import_entry *entry,
                    const struct news *news)
{
    const enum import_difference_kind kind = entry->difference.kind;
    const unsigned replaced = news->fields & stated_by_held(job);

    entry->status = kind == IMPORT_DIFFERENCE_RESTORED
                        ? IMPORT_ROW_STATUS_NEW
                        : IMPORT_ROW_STATUS_CHANGED;
    entry->keeps_claim = (news->taken & (IMPORT_WORDING | IMPORT_LISTS)) == 0 &&
                         (news->fields & OF_CLAIM) == 0;
    entry->keeps_words = (news->taken & IMPORT_WORDING) == 0;
    entry->keeps_finding =
        !news->is_of_finding && (news->fields & ~OF_CLAIM) == 0;
    entry->has_other_speaker = (replaced & IMPORT_SPEAKER) != 0;
    /* The other kinds have questions of their own. */
    entry->rewrites =
        (replaced & ~(unsigned)(IMPORT_LANG | IMPORT_CLAIM_LANG)) != 0 &&
        !job->held.item.is_waiting &&
        (kind == IMPORT_DIFFERENCE_CORRECTED || !job->is_site);
    entry->earlier = NULL;
    if (kind == IMPORT_DIFFERENCE_REMOVED ||
        kind == IMPORT_DIFFERENCE_RESTORED) {
        import_losses_apply(job, entry);
    }
    import_identity_keys(job, &entry->check, entry->keys);
    if (kind != IMPORT_DIFFERENCE_MOVED) {
        import_notes_choose(job, entry);
    }
    if (kind == IMPORT_DIFFERENCE_MOVED && job->is_site) {
        drop_doubts_about_words(entry);
    } else if (kind != IMPORT_DIFFERENCE_RESTORED) {
        import_compare_keep_earlier(job, entry);
    }
}

/* Returns whether something keeps the row's news out for good. */
static bool stop(struct import_job *job, struct import_entry *entry,
                 const struct news *news)
{
    if (entry->known->is_verdict && !entry->check.is_verdict) {
        import_entry_decide(
            entry, IMPORT_ROW_STATUS_KEPT_OUT,
            "The check differs from your desk's verdict here. To change "
            "the verdict, add --own.");
    } else if (news->is_unrated && news->fields == 0 &&
               job->held.item.review.is_open) {
        import_entry_decide(
            entry, IMPORT_ROW_STATUS_KEPT_OUT,
            "The verdict is under review. To keep it for the new text, "
            "end the review first.");
    }
    entry->has_left_out = entry->status == IMPORT_ROW_STATUS_KEPT_OUT;
    return entry->status != IMPORT_ROW_STATUS_NEW;
}

void import_compare_keep_out(struct import_job *job, struct import_entry *entry)
{
    import_entry_decide(
        entry, IMPORT_ROW_STATUS_KEPT_OUT,
        "The check was withdrawn, erased or corrected here, so this "
        "version stays out. To import it anyway, unless it was erased, add "
        "--force.");
    entry->has_left_out = !job->is_site && entry->known == NULL &&
                          entry->pair != NULL && entry->pair->removal == 0 &&
                          !import_known_is_erased(job, entry) &&
                          !import_age_is_version(job, entry);
}

/* A report's claim may have got its new speaker or day from another check's
 * row. */
static bool shares_imported_wording(struct import_job *job,
                                    const struct import_entry *entry)
{
    struct store_row wording;

    return !entry->known->is_verdict && entry->known->is_reworded &&
           import_job_has_found(job, store_view_by_id(job->room.view,
                                                      &job->held.claim_id,
                                                      &wording)) &&
           import_known_is_imported(job, &wording);
}

unsigned import_compare_additions(const struct import_job *job,
                                  const struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;
    const unsigned changed = entry->change->changed & ~incidental(job, entry);
    unsigned added = changed & IMPORT_WORDING & ~stated_by_held(job);

    if ((changed & ~(added | IMPORT_LISTS)) != 0) {
        return 0;
    }
    if (import_list_has_more(&entry->check.topics, &held->topics, false)) {
        added |= changed & IMPORT_TOPICS;
    }
    if (import_list_has_more(&entry->check.appearances, &held->appearances,
                             true)) {
        added |= changed & IMPORT_PLACES;
    }
    return added;
}

void import_compare_begin(struct import_job *job, struct import_entry *entry)
{
    if (entry->pair == NULL || !import_known_read(job, entry->pair)) {
        return;
    }
    import_removed_bar_row(job, entry);
    entry->has_left_out &= !entry->hides_page;
    if (entry->status != IMPORT_ROW_STATUS_NEW || entry->known == NULL) {
        return;
    }
    read_published(job, entry);
    entry->record = job->held.row.record.id;
    entry->claim = job->held.claim_id;
    entry->first = import_known_first_version(job);
    import_reasons_find_stale_headline(job, entry);
    import_last_signed_find(job, entry);
    struct import_change *change = entry->change;

    if (change == NULL) {
        return;
    }
    /* An article that rates in a sentence has the rating that it was given. */
    const unsigned unread = import_reasons_rating(job, entry) == 0
                                ? IMPORT_RATING | IMPORT_BODY
                                : 0;

    if (job->is_forced && !entry->row->is_bare) {
        change->changed |= change->old & ~unread;
        change->old &= unread;
        change->written &= unread;
    }
    if (shares_imported_wording(job, entry)) {
        change->changed |= change->old & (IMPORT_SPEAKER | IMPORT_SAID);
        change->old &= ~change->changed;
    }
    if (entry->has_no_speaker &&
        job->held.check.texts[FMT_CHECK_SPEAKER].len > 0) {
        change->changed |= IMPORT_SPEAKER;
    }
    if (entry->row->is_bare) {
        import_entry_drop_question(entry, IMPORT_DOUBT_UNMARKED);
    }
}

void import_compare_decide(struct import_job *job, struct import_entry *entry)
{
    if (entry->status != IMPORT_ROW_STATUS_NEW || entry->known == NULL ||
        !import_known_read(job, entry->known)) {
        return;
    }
    const struct news news = merge(job, entry);

    if ((news.fields & IMPORT_URL) != 0) {
        entry->difference.earlier_url =
            import_job_keep(job, job->held.check.texts[FMT_CHECK_URL]);
    }
    entry->difference.kind = kind_of(entry, &news);
    if (entry->difference.kind == IMPORT_DIFFERENCE_NEW) {
        leave(job, entry, news.has_layout);
    } else if (!stop(job, entry, &news)) {
        replace(job, entry, &news);
    }
}

void import_compare_keep_earlier(struct import_job *job,
                                 struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;

    entry->earlier = fmt_table_alloc(&job->table, 1, sizeof(*entry->earlier));
    if (entry->earlier != NULL) {
        *entry->earlier = (struct import_earlier){
            import_job_keep(job, held->texts[FMT_CHECK_CLAIM]),
            import_job_keep(job, held->texts[FMT_CHECK_WORD]), held->rating,
            import_preview_values(job, held), new_sources(job, &entry->check)};
    }
}
