/* SPDX-License-Identifier: Apache-2.0 */
#include "reasons.h"

#include "cells.h"
#include "fields.h"
#include "formats/input/reasons.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "titles.h"

#define ELLIPSIS "\u2026"
#define EMPTY_LINE "\n\n"
/* The rationale of a verdict whose row has no text. */
#define NO_RATIONALE "Imported from the desk's archive."

/* Of another desk's article, only the beginning is ours to publish. */
#define EXCERPT_MAX 1000
/* A note also says who found what, and when. */
#define NOTE_ROOM (ASSAY_TEXT_MAX - 3 * ASSAY_NAME_MAX)

/* The text below its title. The table has the memory. */
static struct assay_bytes join(struct import_job *job, struct assay_bytes title,
                               struct assay_bytes text)
{
    struct assay_buffer both = {0};

    if (title.len == 0) {
        return text;
    }
    assay_buffer_add(&both, title);
    assay_buffer_add(&both, assay_bytes_of(text.len > 0 ? EMPTY_LINE : ""));
    assay_buffer_add(&both, text);
    text =
        assay_bytes_of(fmt_table_keep(&job->table, assay_buffer_bytes(&both)));
    fmt_table_fail(&job->table, assay_buffer_err(&both));
    assay_buffer_clear(&both);
    return text;
}

static struct assay_bytes without_title(struct assay_bytes text)
{
    const size_t end = assay_ascii_until(text, 0, "\n");

    return assay_ascii_has(text, end, EMPTY_LINE)
               ? assay_ascii_slice(text, end + strlen(EMPTY_LINE), text.len)
               : text;
}

/* Whether held is the body, perhaps shortened. */
static bool is_body(struct import_job *job, struct assay_bytes held,
                    struct assay_bytes body)
{
    const size_t len =
        held.len > strlen(ELLIPSIS) ? held.len - strlen(ELLIPSIS) : 0;
    const struct assay_bytes start = assay_ascii_slice(body, 0, len);

    if (len > 0 && assay_ascii_has(held, len, ELLIPSIS) &&
        assay_bytes_equal(assay_ascii_slice(held, 0, start.len), start)) {
        return true;
    }
    return body.len <= ASSAY_RECORD_MAX &&
           import_identity_same_text(job, held, body);
}

/* Where a headline became the first paragraph, the end may have lost its room.
 */
static bool are_same_words(struct import_job *job, struct assay_bytes a,
                           struct assay_bytes b)
{
    struct fmt_table *table = &job->table;

    return import_identity_same_text(job, a, b) ||
           assay_bytes_equal(import_cells_shorten(table, a, ASSAY_TEXT_MAX),
                             b) ||
           assay_bytes_equal(a, import_cells_shorten(table, b, ASSAY_TEXT_MAX));
}

/* ClaimReview has the reasons without their marks. The table has the memory. */
static struct assay_bytes held_without_marks(struct import_job *job)
{
    const struct fmt_check *held = &job->held.check;
    struct assay_bytes text = held->texts[FMT_CHECK_RATIONALE];
    struct assay_buffer plain = {0};

    if (fmt_check_is_markdown(held)) {
        fmt_reasons_words(
            &(struct assay_verdict){.rationale = text, .is_commonmark = true},
            &plain);
        text = assay_bytes_of(
            fmt_table_keep(&job->table, assay_buffer_bytes(&plain)));
    }
    fmt_table_fail(&job->table, assay_buffer_err(&plain));
    assay_buffer_clear(&plain);
    return text;
}

static bool are_held_words(struct import_job *job, struct assay_bytes words)
{
    const struct fmt_check *held = &job->held.check;

    return are_same_words(job, words, import_reasons_words(job, held)) ||
           (fmt_check_is_markdown(held) &&
            are_same_words(job, words,
                           join(job, held->texts[FMT_CHECK_HEADLINE],
                                held_without_marks(job))));
}

static bool has_held_text(struct import_job *job,
                          const struct import_entry *entry,
                          enum fmt_check_text text)
{
    return import_identity_same_text(job, entry->check.texts[text],
                                     job->held.check.texts[text]);
}

static void take_held(struct import_job *job, struct import_entry *entry,
                      enum fmt_check_text text)
{
    const struct assay_bytes held = job->held.check.texts[text];

    entry->check.texts[text] =
        held.len > 0 ? assay_bytes_of(fmt_table_keep(&job->table, held))
                     : ASSAY_BYTES_NONE;
}

static size_t count_empty_lines(struct assay_bytes text)
{
    size_t count = 0;

    for (size_t at = 0; at < text.len; at++) {
        count += assay_ascii_has(text, at, EMPTY_LINE);
    }
    return count;
}

/* An export from which somebody has cut the headline's column, or whose title
 * was dropped because the claim or the reasons begin with it. */
static bool lacks_only_headline(struct import_job *job,
                                const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;

    return !entry->states_headline &&
           import_reasons_rating(job, entry) == job->held.check.rating &&
           (has_held_text(job, entry, FMT_CHECK_RATIONALE) ||
            (texts[FMT_CHECK_FORMAT].len == 0 &&
             import_identity_same_text(job, texts[FMT_CHECK_RATIONALE],
                                       held_without_marks(job))));
}

static struct assay_bytes first_line(struct assay_bytes text)
{
    return assay_ascii_slice(text, 0, assay_ascii_until(text, 0, "\n"));
}

/* Whether the reasons begin with a title that may lead as what is true. */
static bool has_leading_title(const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;
    const struct assay_bytes title = entry->title;

    return title.len > 0 && title.len <= ASSAY_TITLE_MAX &&
           assay_ascii_until(title, 0, "\t") == title.len &&
           assay_bytes_equal(first_line(texts[FMT_CHECK_RATIONALE]), title) &&
           import_title_may_lead(title, texts[FMT_CHECK_CLAIM]);
}

/* Finds the headline for a row without that column, whose verdict has one. The
 * row may be of an older export, which has the headline as its first paragraph.
 */
static void find_headline(struct import_job *job, struct import_entry *entry)
{
    const struct assay_bytes *held = job->held.check.texts;
    struct assay_bytes *texts = entry->check.texts;
    const struct assay_bytes text = texts[FMT_CHECK_RATIONALE];
    const struct assay_bytes first = first_line(text);
    const struct assay_bytes rest = without_title(text);
    const bool is_headline = assay_bytes_equal(first, held[FMT_CHECK_HEADLINE]);

    if (!is_headline && entry->title.len > 0) {
        return; /* import_reasons_to_sign decides. */
    }
    if (!is_headline &&
        assay_bytes_equal(first, first_line(held[FMT_CHECK_RATIONALE]))) {
        if (entry->check.rating == job->held.check.rating) {
            take_held(job, entry, FMT_CHECK_HEADLINE);
        }
        return;
    }
    if (rest.len == 0 || rest.len == text.len || first.len > ASSAY_TITLE_MAX) {
        return;
    }
    if (!is_headline) {
        if (count_empty_lines(rest) !=
            count_empty_lines(held[FMT_CHECK_RATIONALE])) {
            return;
        }
        import_entry_add_remark(
            job, entry, "The rationale's first paragraph is the new headline.");
    }
    texts[FMT_CHECK_HEADLINE] = first;
    texts[FMT_CHECK_RATIONALE] = rest;
}

/* Without the sentence that stands in for one. */
static struct assay_bytes held_rationale(const struct import_job *job)
{
    const struct assay_bytes text = job->held.check.texts[FMT_CHECK_RATIONALE];

    return assay_bytes_equal(text, assay_bytes_of(NO_RATIONALE))
               ? ASSAY_BYTES_NONE
               : text;
}

static bool is_first_paragraph(struct assay_bytes title,
                               struct assay_bytes text)
{
    return title.len > 0 &&
           assay_bytes_equal(assay_ascii_slice(text, 0, title.len), title) &&
           (text.len == title.len ||
            assay_ascii_has(text, title.len, EMPTY_LINE));
}

static bool has_held_reasons(struct import_job *job,
                             const struct import_entry *entry)
{
    const struct assay_bytes words = import_reasons_words(job, &entry->check);

    return are_held_words(job, words) ||
           are_same_words(job, words,
                          join(job, job->held.check.texts[FMT_CHECK_HEADLINE],
                               held_rationale(job)));
}

/* A title that did not lead may say what an earlier rating said. */
static bool has_stale_title(const struct import_job *job,
                            const struct import_entry *entry)
{
    const struct assay_bytes *held = job->held.check.texts;

    return held[FMT_CHECK_HEADLINE].len == 0 &&
           assay_bytes_equal(entry->title,
                             first_line(held[FMT_CHECK_RATIONALE]));
}

/* The same words keep the layout and the marks that they have. */
static void merge_edited(struct import_job *job, struct import_entry *entry)
{
    const bool are_same = has_held_reasons(job, entry);

    if (are_same) {
        take_held(job, entry, FMT_CHECK_HEADLINE);
        take_held(job, entry, FMT_CHECK_RATIONALE);
    }
    take_held(job, entry, FMT_CHECK_FORMAT);
    entry->keeps_layout = are_same || has_stale_title(job, entry);
}

/* Another desk's check becomes a note, which has neither headline nor format.
 */
static void place_headline(struct import_job *job, struct import_entry *entry)
{
    struct assay_bytes *texts = entry->check.texts;
    const char *column =
        fmt_table_name(&job->table, entry->row, FMT_FIELD_HEADLINE);

    if (!entry->check.is_verdict) {
        entry->body = join(job, entry->headline, entry->body);
        texts[FMT_CHECK_FORMAT] = ASSAY_BYTES_NONE;
        return;
    }
    texts[FMT_CHECK_HEADLINE] = entry->headline;
    entry->states_headline =
        entry->headline.len > 0 ||
        (column[0] != '\0' && texts[FMT_CHECK_FORMAT].len > 0 &&
         entry->body.len > 0);
}

void import_reasons_make(struct import_job *job, struct import_entry *entry)
{
    struct assay_bytes *texts = entry->check.texts;
    size_t len_max =
        import_cells_are_exact(job, entry) ? NOTE_ROOM : EXCERPT_MAX;

    len_max = entry->check.is_verdict ? ASSAY_TEXT_MAX : len_max;
    place_headline(job, entry);
    struct assay_bytes text = entry->body;
    if (assay_bytes_equal(entry->title, texts[FMT_CHECK_CLAIM]) ||
        assay_bytes_equal(entry->title, entry->headline) ||
        assay_bytes_equal(entry->title,
                          assay_ascii_slice(text, 0, entry->title.len))) {
        entry->title = ASSAY_BYTES_NONE;
    } else {
        text = join(job, entry->title, assay_ascii_slice(text, 0, len_max));
    }
    if (text.len > len_max && len_max != EXCERPT_MAX && entry->remark == NULL) {
        entry->remark = fmt_table_say(
            &job->table, "The rationale is shortened to %zu bytes.", len_max);
    }
    texts[FMT_CHECK_RATIONALE] =
        import_cells_shorten(&job->table, text, len_max);
}

void import_reasons_begin_with(struct import_job *job,
                               struct import_entry *entry,
                               struct assay_bytes paragraph)
{
    if (!assay_bytes_equal(assay_ascii_slice(entry->body, 0, paragraph.len),
                           paragraph)) {
        entry->body = join(job, paragraph, entry->body);
        import_reasons_make(job, entry);
    }
}

bool import_reasons_have_title(const struct import_job *job,
                               struct assay_bytes title)
{
    return is_first_paragraph(title,
                              job->held.check.texts[FMT_CHECK_HEADLINE]) ||
           is_first_paragraph(title, held_rationale(job));
}

bool import_reasons_exceed(const struct import_job *job,
                           struct assay_bytes title)
{
    const struct assay_bytes text = held_rationale(job);

    return text.len > 0 && !assay_bytes_equal(text, title);
}

void import_reasons_retitle(struct import_job *job, struct import_entry *entry,
                            struct assay_bytes old_title)
{
    struct assay_bytes text = held_rationale(job);

    if (is_first_paragraph(old_title, text)) {
        text = assay_ascii_slice(text, old_title.len + strlen(EMPTY_LINE),
                                 text.len);
    }
    entry->body = import_job_keep(job, text);
    entry->has_whole_reasons = true;
    import_reasons_make(job, entry);
}

void import_reasons_keep_headline(struct import_job *job,
                                  struct import_entry *entry)
{
    entry->title = ASSAY_BYTES_NONE;
    entry->headline =
        import_job_keep(job, job->held.check.texts[FMT_CHECK_HEADLINE]);
    import_reasons_make(job, entry);
}

void import_reasons_keep(struct import_job *job, struct import_entry *entry)
{
    take_held(job, entry, FMT_CHECK_HEADLINE);
    take_held(job, entry, FMT_CHECK_RATIONALE);
    take_held(job, entry, FMT_CHECK_FORMAT);
    entry->keeps_layout = true;
}

bool import_reasons_have_body(struct import_job *job,
                              const struct import_entry *entry)
{
    const struct assay_bytes held = held_rationale(job);

    return is_body(job, held, entry->body) ||
           (job->held.check.texts[FMT_CHECK_HEADLINE].len == 0 &&
            is_body(job, without_title(held), entry->body));
}

unsigned import_reasons_parts(const struct fmt_check *check)
{
    const struct fmt_check text = {.texts[FMT_CHECK_RATIONALE] =
                                       check->texts[FMT_CHECK_RATIONALE]};

    return (check->texts[FMT_CHECK_HEADLINE].len > 0 ? IMPORT_TITLE : 0U) |
           (import_reasons_exist(&text) ? IMPORT_BODY : 0U);
}

bool import_reasons_differ(const struct import_job *job,
                           const struct import_entry *entry)
{
    const struct fmt_check check = import_reasons_to_sign(entry);

    return (import_fields_differing(&check, &job->held.check) &
            IMPORT_REASONS) != 0;
}

struct assay_bytes import_reasons_words(struct import_job *job,
                                        const struct fmt_check *check)
{
    return join(job, check->texts[FMT_CHECK_HEADLINE],
                check->texts[FMT_CHECK_RATIONALE]);
}

enum assay_rating import_reasons_rating(struct import_job *job,
                                        const struct import_entry *entry)
{
    const struct assay_bytes word = entry->check.texts[FMT_CHECK_WORD];
    const struct fmt_check *held = &job->held.check;

    return !entry->is_rating_given && held->rating != 0 && word.len > 0 &&
                   import_identity_same_text(job, word,
                                             held->texts[FMT_CHECK_WORD])
               ? held->rating
               : entry->check.rating;
}

bool import_reasons_exist(const struct fmt_check *check)
{
    const struct assay_bytes text = check->texts[FMT_CHECK_RATIONALE];

    return check->texts[FMT_CHECK_HEADLINE].len > 0 ||
           (text.len > 0 &&
            !assay_bytes_equal(text, assay_bytes_of(NO_RATIONALE)));
}

bool import_reasons_are_new(struct import_job *job,
                            const struct import_entry *entry, bool is_strict)
{
    if (entry->has_whole_reasons) {
        return !has_held_reasons(job, entry);
    }
    if (!import_reasons_exist(&entry->check) ||
        !import_reasons_exist(&job->held.check)) {
        return import_reasons_exist(&entry->check);
    }
    /* A title alone never replaces a rationale. */
    if (entry->body.len == 0) {
        return entry->states_headline &&
               !has_held_text(job, entry, FMT_CHECK_HEADLINE);
    }
    const struct assay_bytes held = import_reasons_words(job, &job->held.check);
    const struct assay_bytes words = import_reasons_words(job, &entry->check);
    /* A row that states its format may remove marks on purpose. */
    const bool are_same = entry->check.texts[FMT_CHECK_FORMAT].len > 0
                              ? are_same_words(job, words, held)
                              : are_held_words(job, words);
    if (are_same || lacks_only_headline(job, entry)) {
        return false;
    }
    const bool has_new_headline =
        entry->states_headline &&
        !has_held_text(job, entry, FMT_CHECK_HEADLINE);
    if (is_strict || has_new_headline) {
        return true;
    }
    return !is_body(job, held, entry->body) &&
           !is_body(job, without_title(held), entry->body);
}

bool import_reasons_have_new_layout(struct import_job *job,
                                    const struct import_entry *entry)
{
    if (entry->states_headline &&
        !has_held_text(job, entry, FMT_CHECK_HEADLINE)) {
        return true;
    }
    return entry->check.texts[FMT_CHECK_FORMAT].len > 0 &&
           !has_held_text(job, entry, FMT_CHECK_FORMAT);
}

/* Whether the row leads with a text, in any of the places that a headline has.
 */
static bool leads_with(const struct import_entry *entry,
                       struct assay_bytes text)
{
    return is_first_paragraph(text, entry->headline) ||
           is_first_paragraph(text, entry->title) ||
           is_first_paragraph(text, entry->body);
}

/* Whether the held verdict replaces an erased one that was not the first. */
static bool follows_erased_change(const struct import_job *job)
{
    const struct assay_id *id;
    struct store_row row;

    for (size_t at = 0;
         (id = assay_next_earlier(&job->held.row.record, &at)) != NULL;) {
        if (store_view_by_id(job->room.view, id, &row) == ASSAY_OK &&
            row.record.body.data == NULL &&
            assay_next_earlier(&row.record, &(size_t){0}) != NULL) {
            return true;
        }
    }
    return false;
}

/* The source still has the headline at the next import, so all versions count.
 * If one of the row's side has it, somebody has kept it. */
void import_reasons_find_stale_headline(struct import_job *job,
                                        struct import_entry *entry)
{
    const enum assay_rating rating = import_reasons_rating(job, entry);
    const struct assay_bytes *held = job->held.check.texts;
    struct import_versions versions = import_known_versions(job);
    struct assay_bytes stale = ASSAY_BYTES_NONE;
    bool is_kept = false;
    bool has_any = false;
    bool is_cut = false;

    if (rating == 0 || !entry->check.is_verdict) {
        return;
    }
    do {
        const bool leads = leads_with(entry, held[FMT_CHECK_HEADLINE]);

        if (assay_rating_side(job->held.check.rating) ==
            assay_rating_side(rating)) {
            is_kept = leads || import_reasons_have_title(job, entry->title);
        } else if (leads) {
            stale = import_job_keep(job, held[FMT_CHECK_HEADLINE]);
        }
        has_any |= held[FMT_CHECK_HEADLINE].len > 0;
        is_cut |= follows_erased_change(job);
    } while (!is_kept && import_known_step_back(job, &versions, &job->held));
    /* A black-out or an erasure has taken the version that would tell. */
    if (!has_any && is_cut) {
        stale = entry->headline.len > 0 ? entry->headline : entry->title;
    }
    if (versions.count > 0) {
        (void)import_known_read(job, entry->known);
    }
    entry->stale_headline = is_kept ? ASSAY_BYTES_NONE : stale;
}

void import_reasons_drop_stale_headline(struct import_job *job,
                                        struct import_entry *entry)
{
    const struct assay_bytes stale = entry->stale_headline;

    if (stale.len == 0) {
        return;
    }
    if (assay_bytes_equal(stale, entry->headline)) {
        entry->headline = ASSAY_BYTES_NONE;
    }
    if (assay_bytes_equal(stale, entry->title)) {
        entry->title = ASSAY_BYTES_NONE;
    }
    if (is_first_paragraph(stale, entry->body)) {
        entry->body = assay_ascii_slice(
            entry->body, stale.len + strlen(EMPTY_LINE), entry->body.len);
    }
    import_reasons_make(job, entry);
    entry->states_headline |= entry->title.len == 0;
}

void import_reasons_merge(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;
    const struct assay_bytes headline = held->texts[FMT_CHECK_HEADLINE];
    const struct assay_bytes *texts = entry->check.texts;
    /* The old reasons don't hold for a rating of the other side. */
    const bool may_hold = assay_rating_side(entry->check.rating) ==
                          assay_rating_side(held->rating);
    bool keeps_reasons = may_hold && entry->body.len == 0 &&
                         (import_reasons_exist(held) || entry->title.len == 0);

    if (entry->has_whole_reasons) {
        merge_edited(job, entry);
        return;
    }
    if (!keeps_reasons && texts[FMT_CHECK_RATIONALE].len == 0) {
        if (import_reasons_exist(held) && held->is_verdict) {
            import_entry_add_remark(job, entry,
                                    "The rating changes sides, so the old "
                                    "reasons go with the old version. To give "
                                    "new ones, fill in the rationale.");
        }
        return;
    }
    if (!entry->states_headline &&
        (headline.len > 0 || fmt_check_is_markdown(held))) {
        keeps_reasons |= lacks_only_headline(job, entry) ||
                         are_held_words(job, texts[FMT_CHECK_RATIONALE]);
    }
    if (texts[FMT_CHECK_FORMAT].len == 0) {
        take_held(job, entry, FMT_CHECK_FORMAT);
    }
    if (keeps_reasons) {
        take_held(job, entry, FMT_CHECK_RATIONALE);
    }
    entry->keeps_layout = has_held_text(job, entry, FMT_CHECK_RATIONALE) ||
                          has_stale_title(job, entry);
    if (entry->states_headline || headline.len == 0) {
        return;
    }
    if (keeps_reasons) {
        take_held(job, entry, FMT_CHECK_HEADLINE);
    } else {
        find_headline(job, entry);
    }
    if (import_reasons_to_sign(entry).texts[FMT_CHECK_HEADLINE].len == 0) {
        import_entry_add_remark(job, entry,
                                "The verdict loses its headline. To keep one, "
                                "give it in the column assay-headline.");
    }
}

struct fmt_check import_reasons_to_sign(const struct import_entry *entry)
{
    struct fmt_check check = entry->check;
    struct assay_bytes *texts = check.texts;

    if (texts[FMT_CHECK_HEADLINE].len == 0 && !entry->states_headline &&
        !entry->keeps_layout && has_leading_title(entry)) {
        const struct assay_bytes text = texts[FMT_CHECK_RATIONALE];

        texts[FMT_CHECK_HEADLINE] = entry->title;
        texts[FMT_CHECK_RATIONALE] = assay_ascii_slice(
            text, entry->title.len + strlen(EMPTY_LINE), text.len);
    }
    if (texts[FMT_CHECK_RATIONALE].len == 0) {
        texts[FMT_CHECK_RATIONALE] = assay_bytes_of(NO_RATIONALE);
    }
    return check;
}
