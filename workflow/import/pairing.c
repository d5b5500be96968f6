/* SPDX-License-Identifier: Apache-2.0 */
#include "pairing.h"

#include "articles.h"
#include "compare.h"
#include "fields.h"
#include "identity.h"
#include "known_checks.h"
#include "removed_checks.h"
#include "signed_pages.h"

/* Checks whose words are compared with those of one row. */
#define CANDIDATES_MAX 64

/* In the order in which they are tried. */
enum rule {
    SAME_CHECK,
    SAME_PAGE,
    REDIRECTED,
    EARLIER_VERSION,
    MARKED,     /* Its words may be erased, but not its mark. */
    MOVED_PAGE, /* The same claim on a page that is gone. */
    CLOSE_WORDING,
    RELATED_WORDING,
    ONLY_ONE,
    MOVED_ROW, /* The same claim under another address, or none. */
    LEFT_OVER, /* Any check of its place that has no row. */
    MOVED_AND_RENAMED,
    MENDED_ELSEWHERE,
    RULE_COUNT
};

struct search {
    struct import_job *job;
    enum rule rule;
    size_t paired_count;
    size_t unpaired_count;

    struct import_entry *entry;
    struct import_page
        *page; /* NULL for a file, and for another desk's check. */
    struct import_known *found;
    size_t count;
    bool has_rival;
    bool has_lost_rival; /* To another row, by a guess. */
    bool has_live; /* Among the checks without a row that were looked at. */
};

static struct assay_bytes held_text(const struct search *search,
                                    enum fmt_check_text text)
{
    return search->job->held.check.texts[text];
}

static bool may_be_speaker(const struct search *search)
{
    const struct assay_bytes row =
        search->entry->check.texts[FMT_CHECK_SPEAKER];
    const struct assay_bytes held = held_text(search, FMT_CHECK_SPEAKER);

    return row.len == 0 || held.len == 0 ||
           import_identity_same_text(
               search->job, import_removed_bar(search->job, row), held) ||
           import_identity_same_text(search->job, row, held);
}

static bool is_same_day(const struct search *search)
{
    return assay_bytes_equal(search->entry->check.texts[FMT_CHECK_PUBLISHED],
                             held_text(search, FMT_CHECK_PUBLISHED));
}

static enum import_likeness likeness_of(const struct search *search,
                                        const struct import_known *version)
{
    struct import_job *job = search->job;
    struct assay_bytes claim = search->entry->check.texts[FMT_CHECK_CLAIM];

    if (version->removal == IMPORT_BLACKED_OUT) {
        claim = import_removed_bar(job, claim);
    }
    return import_known_read(job, version)
               ? import_identity_likeness(job, claim,
                                          held_text(search, FMT_CHECK_CLAIM))
               : IMPORT_UNRELATED;
}

/* Leaves the check in job->held. */
static bool is_from_source(const struct search *search,
                           const struct import_known *check)
{
    return import_known_read(search->job, check) &&
           (check->has_copy ||
            (search->page == NULL && search->job->is_forced) ||
            import_known_is_from_source(search->job, search->entry));
}

static bool is_here(const struct search *search,
                    const struct import_known *check)
{
    return search->page == NULL ||
           (check->page != NULL && (check->page == search->page ||
                                    check->page->moved_to == search->page));
}

static bool fits_exactly(const struct search *search,
                         const struct import_known *check)
{
    const bool has_address = assay_id_equal(
        &check->address, &search->entry->keys[IMPORT_KEY_ADDRESS]);

    if (search->page == NULL || !check->is_verdict) {
        return search->page == NULL || has_address;
    }
    if (search->rule == REDIRECTED) {
        return is_here(search, check);
    }
    return check->page == search->page &&
           (has_address || search->rule == SAME_PAGE);
}

/* A rumour that is checked again on another day, with another result, is
 * another check. */
static bool is_same_check(const struct search *search,
                          const struct import_known *check)
{
    struct import_job *job = search->job;
    const struct fmt_check *now = &search->entry->check;
    const struct import_entry *signed_row =
        import_signed_row(job, check, &job->held.row.record, false);

    return may_be_speaker(search) &&
           (job->held.check.rating == now->rating || is_same_day(search) ||
            (signed_row != NULL &&
             assay_bytes_equal(signed_row->check.texts[FMT_CHECK_WORD],
                               now->texts[FMT_CHECK_WORD])));
}

static bool is_on_other_site(const struct search *search,
                             const struct import_known *check)
{
    return search->page != NULL && check->page != NULL &&
           !store_url_is_same_site(check->page->url, search->page->url);
}

/* Whether a check of another page, or of none, is this page's now. */
static bool has_come_here(const struct search *search,
                          const struct import_known *check)
{
    if (!check->is_verdict || !import_known_read(search->job, check) ||
        search->entry->status == IMPORT_ROW_STATUS_SKIPPED) {
        return false;
    }
    if (check->page == NULL) {
        return check->state == IMPORT_LIVE && may_be_speaker(search);
    }
    if (assay_id_equal(&check->address,
                       &search->entry->keys[IMPORT_KEY_ADDRESS]) &&
        (!check->has_copy || check->named == search->page ||
         is_on_other_site(search, check))) {
        return true;
    }
    return check->state == IMPORT_GONE ||
           ((check->page->absence != NULL || is_on_other_site(search, check)) &&
            is_same_check(search, check));
}

/* Whether the row's address has a check, or is another part of the page. */
static bool has_own_place(const struct search *search, struct assay_bytes url)
{
    const struct import_entry *entry = search->entry;
    struct assay_bytes row = entry->check.texts[FMT_CHECK_URL];

    return import_known_live(search->job, &entry->keys[IMPORT_KEY_ADDRESS]) !=
               NULL ||
           store_url_is_same(store_url_cut(&row, "#"),
                             store_url_cut(&url, "#"));
}

/* One claim may be checked twice, so more has to speak for a new address. */
static bool has_new_address(const struct search *search,
                            const struct import_known *version,
                            const struct import_known *check)
{
    const struct fmt_check *row = &search->entry->check;
    const bool is_ours = is_from_source(search, check);
    const bool is_read = import_known_read(search->job, version);
    const struct assay_bytes url = held_text(search, FMT_CHECK_URL);

    if (!is_read || row->is_verdict != check->is_verdict ||
        (!is_ours && version->state == IMPORT_REPLACED)) {
        return false;
    }
    if (row->texts[FMT_CHECK_URL].len == 0 || url.len == 0) {
        return row->is_verdict && (is_ours || may_be_speaker(search));
    }
    if (!is_ours && has_own_place(search, url)) {
        return false;
    }
    /* The version that had a blacked-out speaker is erased. */
    const bool is_barred = check->removal == IMPORT_BLACKED_OUT;
    const bool was_speaker =
        is_barred && import_text_has_bar(import_removed_bar(
                         search->job, row->texts[FMT_CHECK_SPEAKER]));

    return (((is_ours || is_barred) && search->rule == MOVED_AND_RENAMED) ||
            was_speaker || may_be_speaker(search)) &&
           is_same_day(search) &&
           (row->is_verdict ||
            store_url_is_same_site(url, row->texts[FMT_CHECK_URL]));
}

/* Whether the page has one review, and had one check. */
static bool is_alone_on_page(const struct search *search,
                             const struct import_known *check)
{
    for (const struct import_known *other = check->page->checks; other != NULL;
         other = other->next_on_page) {
        if (other != check && other->state <= check->state) {
            return false;
        }
    }
    return search->page->row_count == 1;
}

/* An article without markup has only its place to go by. */
static bool fits_blank(const struct search *search,
                       const struct import_known *check)
{
    struct import_job *job = search->job;

    return search->rule == ONLY_ONE && search->page != NULL &&
           is_alone_on_page(search, check) && import_known_read(job, check) &&
           (check->page != search->page || check->state == IMPORT_GONE ||
            (check->state == IMPORT_LIVE &&
             import_signed_row(job, check, &job->held.row.record, true) !=
                 NULL));
}

/* One article may check several claims. A file of refused rows is never whole.
 */
static bool fits_reworded(const struct search *search,
                          const struct import_known *version,
                          const struct import_known *check)
{
    const bool is_ours = is_from_source(search, check);
    const bool is_removed =
        check->state >= IMPORT_WITHDRAWN || check->removal != 0;

    if (search->rule == ONLY_ONE) {
        return is_ours && check->state == IMPORT_LIVE &&
               (search->page == NULL || (check->page == search->page &&
                                         is_alone_on_page(search, check)));
    }
    if (search->rule == LEFT_OVER) {
        return (is_ours || check->removal == IMPORT_BLACKED_OUT) &&
               (search->page == NULL || is_removed);
    }
    return (is_ours ||
            (may_be_speaker(search) &&
             search->job->table.columns[FMT_FIELD_REFUSAL] == 0) ||
            search->page != NULL) &&
           likeness_of(search, version) >=
               (search->rule == CLOSE_WORDING ? IMPORT_CLOSE : IMPORT_RELATED);
}

/* The claim has changed, and the address is new or missing. A file with known
 * rows is likely to be complete, so a weaker likeness is enough there. */
static bool is_mended_elsewhere(const struct search *search,
                                const struct import_known *check)
{
    const struct fmt_check *row = &search->entry->check;

    if (search->page != NULL) {
        return is_on_other_site(search, check) &&
               assay_bytes_equal(store_url_split(check->page->url).path,
                                 store_url_split(search->page->url).path) &&
               likeness_of(search, check) >= IMPORT_CLOSE;
    }
    const bool is_whole = search->paired_count > 0 &&
                          row->texts[FMT_CHECK_SPEAKER].len > 0 &&
                          row->texts[FMT_CHECK_PUBLISHED].len > 0;

    return !search->job->is_site && !search->job->is_forced &&
           row->is_verdict == check->is_verdict &&
           !assay_id_equal(&check->wording,
                           &search->entry->keys[IMPORT_KEY_WORDING]) &&
           is_from_source(search, check) &&
           (may_be_speaker(search) ||
            (is_whole && row->texts[FMT_CHECK_URL].len > 0)) &&
           (row->texts[FMT_CHECK_URL].len == 0 ||
            (is_same_day(search) &&
             store_url_is_same_site(row->texts[FMT_CHECK_URL],
                                    held_text(search, FMT_CHECK_URL)))) &&
           (likeness_of(search, check) >= IMPORT_CLOSE ||
            (is_whole && is_same_day(search) &&
             likeness_of(search, check) == IMPORT_RELATED));
}

static bool fits(const struct search *search,
                 const struct import_known *version,
                 const struct import_known *check)
{
    if (import_article_is_blank(search->entry)) {
        return fits_blank(search, check);
    }
    switch (search->rule) {
    case SAME_CHECK:
    case SAME_PAGE:
    case REDIRECTED:
        return fits_exactly(search, check);
    case EARLIER_VERSION:
        return is_here(search, check);
    case MARKED:
        return is_here(search, check) || check->removal != 0;
    case MOVED_PAGE:
        return version == check && has_come_here(search, check);
    case MOVED_ROW:
    case MOVED_AND_RENAMED:
        return has_new_address(search, version, check);
    case MENDED_ELSEWHERE:
        return is_mended_elsewhere(search, check);
    case CLOSE_WORDING:
    case RELATED_WORDING:
    case ONLY_ONE:
    case LEFT_OVER:
    case RULE_COUNT:
        break;
    }
    return fits_reworded(search, version, check);
}

static void consider(struct search *search, struct import_known *version)
{
    const struct import_known *found = search->found;

    if (version == NULL || !version->is_ours ||
        (search->rule <= REDIRECTED && version->state == IMPORT_REPLACED)) {
        return;
    }
    struct import_known *check = import_known_last(search->job, version);

    search->has_lost_rival |=
        check->entry != NULL && check->entry->pairing == IMPORT_PAIR_BY_MOVE;
    if (check->entry != NULL || check == found ||
        search->count >= CANDIDATES_MAX) {
        return;
    }
    search->count += search->rule > MOVED_PAGE;
    search->has_live |= check->state == IMPORT_LIVE;
    if (!fits(search, version, check)) {
        return;
    }
    if (found == NULL || check->state < found->state ||
        (check->state == found->state &&
         check->is_verdict > found->is_verdict)) {
        search->found = check;
        search->has_rival = false;
    } else {
        search->has_rival |= check->state == found->state;
    }
}

static void consider_links(struct search *search, const struct assay_id *key)
{
    for (const struct import_link *link = import_known_links(search->job, key);
         link != NULL && search->count < CANDIDATES_MAX; link = link->next) {
        consider(search, link->known);
    }
}

static void consider_key(struct search *search, enum import_key key)
{
    consider_links(search, &search->entry->keys[key]);
}

/* After a black-out, the check has bars where its row still has the words. */
static void consider_wording(struct search *search)
{
    const struct assay_bytes claim =
        search->entry->check.texts[FMT_CHECK_CLAIM];
    const struct fmt_check barred = {
        .texts[FMT_CHECK_CLAIM] = import_removed_bar(search->job, claim)};
    struct assay_id keys[IMPORT_KEY_COUNT];

    consider_key(search, IMPORT_KEY_WORDING);
    if (!assay_bytes_equal(barred.texts[FMT_CHECK_CLAIM], claim)) {
        import_identity_keys(search->job, &barred, keys);
        consider_links(search, &keys[IMPORT_KEY_WORDING]);
    }
}

/* A redirect to an article that has checks of its own is no move. */
static void consider_place(struct search *search)
{
    const struct import_page *page = search->page;

    if (page == NULL && search->entry->check.texts[FMT_CHECK_URL].len > 0) {
        consider_key(search, IMPORT_KEY_ADDRESS);
    }
    for (; page != NULL;
         page = search->page->checks == NULL ? page->next_former : NULL) {
        for (struct import_known *check = page->checks; check != NULL;
             check = check->next_on_page) {
            consider(search, check);
        }
    }
}

/* Many rows without a check are new ones, and not worth this search. */
static void consider_all(struct search *search)
{
    for (struct import_known *check = search->job->checks;
         check != NULL && search->unpaired_count <= CANDIDATES_MAX &&
         search->count < CANDIDATES_MAX;
         check = check->next) {
        if (search->page == NULL || is_on_other_site(search, check)) {
            consider(search, check);
        }
    }
}

static void consider_mark(struct search *search)
{
    struct import_job *job = search->job;
    struct import_entry *entry = search->entry;

    if (!import_known_is_erased(job, entry)) {
        return;
    }
    consider(search, import_known_after(job, &entry->mark.record));
    if (search->found == NULL && entry->status == IMPORT_ROW_STATUS_NEW) {
        import_compare_keep_out(job, entry);
    }
}

static void look(struct search *search)
{
    const enum rule rule = search->rule;
    const bool is_page = search->page != NULL;

    if (rule == SAME_CHECK || rule == EARLIER_VERSION) {
        consider_key(search, is_page ? IMPORT_KEY_WORDING : IMPORT_KEY_CHECK);
    } else if (rule == MARKED) {
        consider_mark(search);
    } else if (rule <= MOVED_PAGE || rule == MOVED_ROW ||
               rule == MOVED_AND_RENAMED) {
        if (is_page == (rule <= MOVED_PAGE)) {
            consider_wording(search);
        }
    } else if (rule == MENDED_ELSEWHERE) {
        consider_all(search);
    } else {
        consider_place(search);
    }
}

/* Another file may have another edition of the check. */
static bool is_moved_by_another(const struct search *search,
                                const struct import_known *check)
{
    return !is_from_source(search, check) &&
           held_text(search, FMT_CHECK_URL).len > 0 &&
           search->entry->check.texts[FMT_CHECK_URL].len > 0;
}

static enum import_pairing pairing_of(const struct search *search)
{
    const struct import_known *check = search->found;

    if (search->rule == MOVED_PAGE) {
        return is_on_other_site(search, check) &&
                       check->page->absence == NULL &&
                       !assay_id_equal(&check->address,
                                       &search->entry->keys[IMPORT_KEY_ADDRESS])
                   ? IMPORT_PAIR_BY_MOVE
                   : IMPORT_PAIR_SURE;
    }
    if (search->rule == MOVED_ROW || search->rule == MOVED_AND_RENAMED) {
        return search->has_rival || search->has_lost_rival ||
                       search->rule != MOVED_ROW ||
                       is_moved_by_another(search, check)
                   ? IMPORT_PAIR_BY_MOVE
                   : IMPORT_PAIR_SURE;
    }
    return search->rule < CLOSE_WORDING ||
                   (search->rule <= ONLY_ONE && !search->has_rival &&
                    is_from_source(search, check))
               ? IMPORT_PAIR_SURE
               : IMPORT_PAIR_BY_WORDS;
}

/* A row that is refused or skipped only keeps its check from being withdrawn,
 * or from being taken for another row's. */
static void pair(struct search *search)
{
    struct import_entry *entry = search->entry;
    struct import_known *check = search->found;

    check->entry = entry;
    entry->pair = check;
    entry->pairing = pairing_of(search);
    search->paired_count++;
    search->unpaired_count--;
    if (import_answer_for(entry, IMPORT_DOUBT_UNMARKED) == IMPORT_ANSWER_SKIP) {
        entry->status = IMPORT_ROW_STATUS_NEW;
    }
    if (entry->status != IMPORT_ROW_STATUS_NEW) {
        return;
    }
    if (check->state < IMPORT_WITHDRAWN) {
        entry->known = check;
        return;
    }
    if (search->rule > MARKED) {
        entry->trail =
            assay_id_equal(&check->wording, &entry->keys[IMPORT_KEY_WORDING])
                ? 1U << IMPORT_KEY_ADDRESS
                : 1U << IMPORT_KEY_WORDING;
    }
    if (search->job->is_forced) {
        entry->pair = NULL;
    } else if (search->rule <= CLOSE_WORDING ||
               (entry->trail == 1U << IMPORT_KEY_ADDRESS &&
                import_known_read(search->job, check) &&
                (search->job->held.check.rating == entry->check.rating ||
                 (entry->check.texts[FMT_CHECK_URL].len > 0 &&
                  is_from_source(search, check))))) {
        import_compare_keep_out(search->job, entry);
    } else {
        entry->obstacle = IMPORT_RESEMBLES;
    }
}

static bool seeks_pair(const struct import_entry *entry)
{
    return entry->pair == NULL && entry->status != IMPORT_ROW_STATUS_HERE &&
           entry->status != IMPORT_ROW_STATUS_REPEATED &&
           entry->status != IMPORT_ROW_STATUS_KEPT_OUT &&
           import_answer_for(entry, IMPORT_DOUBT_ADDRESS) != IMPORT_ANSWER_SKIP;
}

static void begin(struct search *search, struct import_entry *entry)
{
    search->entry = entry;
    search->has_lost_rival = false;
    search->page = search->job->is_site && entry->check.is_verdict
                       ? import_page_of(search->job, entry->row)
                       : NULL;
    search->found = NULL;
    search->count = 0;
    search->has_rival = false;
    search->has_live = false;
}

/* Words that are only related tell little while another row or check of the
 * place could be meant. */
static void doubt_related(struct search *search, struct import_entry *entry)
{
    const struct import_slot *slot =
        import_job_slot(search->job, &entry->keys[IMPORT_KEY_ADDRESS]);

    begin(search, entry);
    search->rule = RELATED_WORDING;
    consider_place(search);
    if (search->has_live || (slot != NULL && slot->unpaired_count > 0)) {
        entry->pairing = IMPORT_PAIR_BY_WORDS;
    }
}

/* Another desk has signed it itself, or somebody has typed the article's. */
static bool is_there(const struct import_job *job,
                     const struct import_entry *entry)
{
    const struct import_link *link =
        import_known_links(job, &entry->keys[IMPORT_KEY_CHECK]);

    if (import_article_is_blank(entry)) {
        return import_known_live(job, &entry->keys[IMPORT_KEY_ADDRESS]) != NULL;
    }
    while (link != NULL && link->known->is_ours) {
        link = link->next;
    }
    return link != NULL && !entry->check.is_verdict;
}

/* Only a report of another desk's check can be there as that desk's verdict. */
static bool has_new_report(const struct import_job *job)
{
    bool has = false;

    for (size_t i = 0; !has && i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        has = entry->known == NULL && entry->status == IMPORT_ROW_STATUS_NEW &&
              !entry->check.is_verdict;
    }
    return has;
}

/* An earlier version of a check that has another row. On a website, the check
 * may have left the address to a new article. */
static bool is_left_behind(struct import_job *job,
                           const struct import_entry *entry)
{
    const struct import_link *link =
        import_known_links(job, &entry->keys[IMPORT_KEY_CHECK]);

    if (link == NULL || !link->known->is_ours || job->is_forced) {
        return false;
    }
    const struct import_known *last = import_known_last(job, link->known);

    return !last->has_copy || last->page == import_page_of(job, entry->row);
}

static void count_row(struct import_job *job, struct import_entry *entry)
{
    struct import_slot *slot =
        import_job_slot(job, &entry->keys[IMPORT_KEY_ADDRESS]);
    const bool is_new =
        entry->known == NULL && entry->status == IMPORT_ROW_STATUS_NEW;

    if (is_new && is_there(job, entry)) {
        import_entry_decide(entry, IMPORT_ROW_STATUS_HERE, NULL);
    } else if (is_new && is_left_behind(job, entry)) {
        import_compare_keep_out(job, entry);
    }
    if (slot != NULL) {
        slot->row_count++;
        slot->unpaired_count += is_new;
    }
}

void import_pairing_find(struct import_job *job)
{
    const size_t count = job->table.row_count;
    struct search search = {.job = job};
    struct import_group related = import_group_for(job);

    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        import_known_find_mark(job, &job->entries[i]);
        search.unpaired_count += seeks_pair(&job->entries[i]);
    }
    for (; search.rule < RULE_COUNT; search.rule++) {
        for (size_t i = 0;
             i < count && search.unpaired_count > 0 && import_job_goes_on(job);
             i++) {
            begin(&search, &job->entries[i]);
            if (seeks_pair(search.entry)) {
                look(&search);
            }
            if (search.found == NULL) {
                continue;
            }
            pair(&search);
            if (search.rule == RELATED_WORDING || search.rule == ONLY_ONE) {
                related.entries[related.count++] = search.entry;
            }
        }
    }
    if (import_job_goes_on(job) && has_new_report(job)) {
        import_known_find_others(job);
    }
    for (size_t i = 0; i < count && import_job_goes_on(job); i++) {
        count_row(job, &job->entries[i]);
    }
    for (size_t i = 0; i < related.count; i++) {
        doubt_related(&search, related.entries[i]);
    }
}
