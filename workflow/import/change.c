/* SPDX-License-Identifier: Apache-2.0 */
#include "change.h"

#include "entries.h"
#include "formats/url/clean.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#define ELLIPSIS "\u2026"

/* The less precise of two dates or languages is no other one. */
static bool begins_alike(struct assay_bytes a, struct assay_bytes b)
{
    return assay_bytes_equal(assay_ascii_slice(a, 0, b.len),
                             assay_ascii_slice(b, 0, a.len));
}

static bool differs(struct import_job *job, const struct fmt_check *check,
                    enum fmt_check_text field)
{
    const struct assay_bytes held = job->held.check.texts[field];

    return check->texts[field].len > 0 && held.len > 0 &&
           !import_identity_same_text(job, check->texts[field], held);
}

static bool adds(const struct import_job *job, const struct fmt_check *check,
                 enum fmt_check_text field)
{
    return check->texts[field].len > 0 && job->held.check.texts[field].len == 0;
}

static bool has_rationale(const struct fmt_check *check)
{
    const struct assay_bytes text = check->texts[FMT_CHECK_RATIONALE];

    return text.len > 0 &&
           !assay_bytes_equal(text, assay_bytes_of(IMPORT_NO_RATIONALE));
}

static struct assay_bytes without_title(struct assay_bytes text)
{
    const size_t end = assay_ascii_until(text, 0, "\n");

    return assay_ascii_has(text, end, "\n\n")
               ? assay_ascii_slice(text, end + 2, text.len)
               : text;
}

/* Whether held is the body, perhaps shortened. */
static bool is_body(struct import_job *job, struct assay_bytes held,
                    struct assay_bytes body)
{
    const size_t len =
        held.len > strlen(ELLIPSIS) ? held.len - strlen(ELLIPSIS) : 0;

    return (len > 0 && assay_ascii_has(held, len, ELLIPSIS) &&
            begins_alike(assay_ascii_slice(held, 0, len), body)) ||
           (body.len <= ASSAY_RECORD_MAX &&
            import_identity_same_text(job, held, body));
}

/* A title alone never replaces a rationale. */
static bool has_new_rationale(struct import_job *job,
                              const struct import_entry *entry, bool is_strict)
{
    const struct assay_bytes held = job->held.check.texts[FMT_CHECK_RATIONALE];

    if (!has_rationale(&entry->check) || !has_rationale(&job->held.check)) {
        return has_rationale(&entry->check);
    }
    return entry->body.len > 0 &&
           differs(job, &entry->check, FMT_CHECK_RATIONALE) &&
           (is_strict || !(is_body(job, held, entry->body) ||
                           is_body(job, without_title(held), entry->body)));
}

/* A guess doesn't overrule what somebody said about the same word before. */
static enum assay_rating rating_of(struct import_job *job,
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

static bool has_new_source(struct import_job *job, struct store_view *view,
                           const struct fmt_check *check)
{
    struct assay_id unused;

    for (size_t i = 0; i < check->source_count; i++) {
        if (import_known_source(job, view, &job->held.claim_id,
                                &check->sources[i],
                                &unused) == IMPORT_SOURCE_NEW) {
            return true;
        }
    }
    return false;
}

static struct assay_bytes keep(struct import_job *job, struct assay_bytes text)
{
    char url[ASSAY_URL_MAX + 1];

    text = assay_text_is_url(text) ? fmt_url_without_user(text, url) : text;
    return text.len > 0 ? assay_bytes_of(fmt_table_keep(&job->table, text))
                        : ASSAY_BYTES_NONE;
}

static void merge_list(struct import_job *job, struct fmt_check_texts *list,
                       const struct fmt_check_texts *held)
{
    if (list->count > 0) {
        return;
    }
    list->items =
        fmt_table_alloc(&job->table, held->count, sizeof(*list->items));
    for (; list->items != NULL && list->count < held->count; list->count++) {
        list->items[list->count] = keep(job, held->items[list->count]);
    }
}

bool import_change_has_more(const struct fmt_check_texts *list,
                            const struct fmt_check_texts *held,
                            bool are_addresses)
{
    for (size_t i = 0; i < list->count; i++) {
        bool is_held = false;

        for (size_t k = 0; !is_held && k < held->count; k++) {
            is_held = are_addresses
                          ? fmt_url_is_same(list->items[i], held->items[k])
                          : assay_bytes_equal(list->items[i], held->items[k]);
        }
        if (!is_held) {
            return true;
        }
    }
    return false;
}

struct import_change import_change_of(struct import_job *job,
                                      struct store_view *view,
                                      const struct import_entry *entry,
                                      bool is_strict)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;
    const struct assay_bytes url = check->texts[FMT_CHECK_URL];
    struct import_change change;

    change.of_speaker = differs(job, check, FMT_CHECK_SPEAKER);
    change.of_claim =
        differs(job, check, FMT_CHECK_CLAIM) || change.of_speaker ||
        (entry->has_no_speaker && held->texts[FMT_CHECK_SPEAKER].len > 0) ||
        !begins_alike(check->texts[FMT_CHECK_SAID],
                      held->texts[FMT_CHECK_SAID]);
    const bool is_finding_replaced =
        rating_of(job, entry) != held->rating ||
        (held->texts[FMT_CHECK_URL].len > 0 && url.len > 0 &&
         !fmt_url_is_same(url, held->texts[FMT_CHECK_URL])) ||
        !begins_alike(check->texts[FMT_CHECK_PUBLISHED],
                      held->texts[FMT_CHECK_PUBLISHED]);
    change.replaces =
        change.of_claim || is_finding_replaced ||
        (has_rationale(held) && has_new_rationale(job, entry, is_strict));
    change.adds_detail =
        adds(job, check, FMT_CHECK_SPEAKER) ||
        adds(job, check, FMT_CHECK_SAID) ||
        import_change_has_more(&check->topics, &held->topics, false) ||
        import_change_has_more(&check->appearances, &held->appearances, true);
    change.of_claim |= is_strict && (change.adds_detail ||
                                     differs(job, check, FMT_CHECK_CLAIM_LANG));
    change.of_finding = is_finding_replaced ||
                        (check->is_verdict && !held->is_verdict) ||
                        differs(job, check, FMT_CHECK_WORD) ||
                        adds(job, check, FMT_CHECK_PUBLISHED) ||
                        adds(job, check, FMT_CHECK_URL) ||
                        (is_strict && !held->is_verdict &&
                         differs(job, check, FMT_CHECK_DESK)) ||
                        has_new_rationale(job, entry, is_strict) ||
                        has_new_source(job, view, check);
    return change;
}

static size_t count_empty_lines(struct assay_bytes text)
{
    size_t count = 0;

    for (size_t at = 0; at < text.len; at++) {
        count += assay_ascii_has(text, at, "\n\n");
    }
    return count;
}

/* A cell has the headline, an empty line and the reasons. Returns the length of
 * the headline if it is as it was, or the reasons have as many paragraphs as
 * before; else 0. */
static size_t headline_len(const struct workflow_reasons *held,
                           struct assay_bytes text)
{
    const size_t len = assay_ascii_until(text, 0, "\n");
    const struct assay_bytes first = {text.data, len};
    const struct assay_bytes rest = assay_ascii_slice(text, len + 2, text.len);

    return held->headline.len > 0 && rest.len > 0 && len <= ASSAY_TITLE_MAX &&
                   assay_ascii_has(text, len, "\n\n") &&
                   (assay_bytes_equal(first, held->headline) ||
                    count_empty_lines(rest) == count_empty_lines(held->text))
               ? len
               : 0;
}

/* Reasons keep their format and their headline. */
static void keep_reasons(struct import_job *job, struct import_entry *entry)
{
    const struct workflow_reasons *held = &job->held.reasons;
    const struct assay_bytes text = entry->check.texts[FMT_CHECK_RATIONALE];
    const size_t len = headline_len(held, text);

    if (text.len == 0 || (held->headline.len == 0 && !held->is_commonmark)) {
        return;
    }
    entry->reasons = (struct workflow_reasons){
        .text = text, .is_commonmark = held->is_commonmark};
    if (!differs(job, &entry->check, FMT_CHECK_RATIONALE)) {
        entry->reasons.headline = keep(job, held->headline);
        entry->reasons.text = keep(job, held->text);
    } else if (len > 0) {
        entry->reasons.headline = (struct assay_bytes){text.data, len};
        entry->reasons.text =
            (struct assay_bytes){text.data + len + 2, text.len - len - 2};
    }
}

void import_change_merge(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;
    struct fmt_check *check = &entry->check;

    check->rating = rating_of(job, entry);
    if (!import_entry_is_written(entry)) {
        return;
    }
    /* The old word and the old reasons are those of the old rating. */
    const bool is_rated_alike = check->rating == held->rating;
    if (is_rated_alike && entry->body.len == 0 && has_rationale(held)) {
        check->texts[FMT_CHECK_RATIONALE] = ASSAY_BYTES_NONE;
    }
    for (size_t i = 0; i < FMT_CHECK_TEXT_COUNT; i++) {
        const bool is_of_rating =
            i == FMT_CHECK_WORD || i == FMT_CHECK_RATIONALE;
        const bool is_of_claim = i <= FMT_CHECK_CLAIM_LANG;

        if (check->texts[i].len == 0 && (is_rated_alike || !is_of_rating) &&
            !(entry->is_unrelated && is_of_claim) &&
            !(entry->has_no_speaker && i == FMT_CHECK_SPEAKER)) {
            check->texts[i] = keep(job, held->texts[i]);
        }
    }
    keep_reasons(job, entry);
    merge_list(job, &check->topics, &held->topics);
    if (!entry->is_unrelated) {
        merge_list(job, &check->appearances, &held->appearances);
    }
    import_identity_keys(job, check, entry->keys);
}
