/* SPDX-License-Identifier: Apache-2.0 */
#include "change.h"

#include "formats/url/claim_page.h"
#include "formats/url/clean.h"
#include "identity.h"
#include "known_checks.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "reasons.h"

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
    return import_job_keep(job, text);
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

/* For a check without an article, a feed gives its page in a reading room. */
static bool names_only_room(const struct import_job *job,
                            const struct fmt_check *check)
{
    struct fmt_claim_page page;

    return job->held.check.texts[FMT_CHECK_URL].len == 0 &&
           fmt_claim_page_read(check->texts[FMT_CHECK_URL], &page);
}

/* Whether a page has edited the claim in a way that says nothing in a sheet. */
static bool has_lost_detail(const struct import_job *job,
                            const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;

    return (import_entry_has_edited(entry, FMT_FIELD_SAID) &&
            !assay_bytes_equal(check->texts[FMT_CHECK_SAID],
                               held->texts[FMT_CHECK_SAID])) ||
           (import_entry_has_edited(entry, FMT_FIELD_TOPICS) &&
            import_change_has_more(&held->topics, &check->topics, false));
}

/* Whether a cell has lost some of its topics or places, but not all. */
static bool has_shorter_list(const struct import_job *job,
                             const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;

    return entry->difference == NULL &&
           ((check->topics.count > 0 &&
             import_change_has_more(&held->topics, &check->topics, false)) ||
            (check->appearances.count > 0 &&
             import_change_has_more(&held->appearances, &check->appearances,
                                    true)));
}

static unsigned other_contents(struct import_job *job,
                               const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;
    unsigned contents = 0;

    if (import_reasons_rating(job, entry) != held->rating) {
        contents |= IMPORT_CONTENT_RATING;
    }
    if (differs(job, check, FMT_CHECK_SPEAKER) ||
        adds(job, check, FMT_CHECK_SPEAKER)) {
        contents |= IMPORT_CONTENT_SPEAKER;
    }
    if (!begins_alike(check->texts[FMT_CHECK_SAID],
                      held->texts[FMT_CHECK_SAID]) ||
        adds(job, check, FMT_CHECK_SAID)) {
        contents |= IMPORT_CONTENT_SAID;
    }
    return contents;
}

static bool has_other_words(struct import_job *job,
                            const struct import_entry *entry, unsigned contents)
{
    const struct fmt_check *check = &entry->check;
    const struct assay_bytes *held = job->held.check.texts;

    return (contents & (IMPORT_CONTENT_SPEAKER | IMPORT_CONTENT_SAID)) != 0 ||
           differs(job, check, FMT_CHECK_CLAIM) ||
           (entry->has_no_speaker && held[FMT_CHECK_SPEAKER].len > 0) ||
           (import_entry_has_edited(entry, FMT_FIELD_SAID) &&
            !assay_bytes_equal(check->texts[FMT_CHECK_SAID],
                               held[FMT_CHECK_SAID]));
}

struct import_change import_change_of(struct import_job *job,
                                      struct store_view *view,
                                      const struct import_entry *entry,
                                      bool is_strict)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;
    const struct assay_bytes url = check->texts[FMT_CHECK_URL];
    const bool has_new_reasons = import_reasons_are_new(job, entry, is_strict);
    struct import_change change;

    change.of_speaker = differs(job, check, FMT_CHECK_SPEAKER);
    change.of_claim =
        differs(job, check, FMT_CHECK_CLAIM) || change.of_speaker ||
        has_lost_detail(job, entry) ||
        (entry->has_no_speaker && held->texts[FMT_CHECK_SPEAKER].len > 0) ||
        !begins_alike(check->texts[FMT_CHECK_SAID],
                      held->texts[FMT_CHECK_SAID]);
    change.contents = other_contents(job, entry) |
                      (has_new_reasons ? IMPORT_CONTENT_REASONS : 0);
    const bool is_finding_replaced =
        (change.contents & IMPORT_CONTENT_RATING) != 0 ||
        (held->texts[FMT_CHECK_URL].len > 0 && url.len > 0 &&
         !fmt_url_is_same(url, held->texts[FMT_CHECK_URL])) ||
        !begins_alike(check->texts[FMT_CHECK_PUBLISHED],
                      held->texts[FMT_CHECK_PUBLISHED]);
    change.replaces = change.of_claim || is_finding_replaced ||
                      (import_reasons_exist(held) && has_new_reasons);
    change.adds_detail =
        adds(job, check, FMT_CHECK_SPEAKER) ||
        adds(job, check, FMT_CHECK_SAID) ||
        import_change_has_more(&check->topics, &held->topics, false) ||
        import_change_has_more(&check->appearances, &held->appearances, true);
    change.of_claim |=
        is_strict && (change.adds_detail || has_shorter_list(job, entry) ||
                      differs(job, check, FMT_CHECK_CLAIM_LANG));
    change.of_words = has_other_words(job, entry, change.contents);
    change.of_layout = import_reasons_have_new_layout(job, entry);
    change.of_finding =
        is_finding_replaced || (job->is_forced && change.of_layout) ||
        (check->is_verdict && !held->is_verdict) ||
        differs(job, check, FMT_CHECK_WORD) ||
        adds(job, check, FMT_CHECK_PUBLISHED) ||
        (adds(job, check, FMT_CHECK_URL) && !names_only_room(job, check)) ||
        (is_strict && !held->is_verdict &&
         differs(job, check, FMT_CHECK_DESK)) ||
        (import_entry_has_edited(entry, FMT_FIELD_LANG) &&
         !begins_alike(check->texts[FMT_CHECK_LANG],
                       held->texts[FMT_CHECK_LANG])) ||
        has_new_reasons || has_new_source(job, view, check);
    return change;
}

void import_change_merge(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check *held = &job->held.check;
    struct fmt_check *check = &entry->check;

    check->rating = import_reasons_rating(job, entry);
    if (!import_entry_is_written(entry)) {
        return;
    }
    if (names_only_room(job, check)) {
        check->texts[FMT_CHECK_URL] = ASSAY_BYTES_NONE;
    }
    /* The old word is that of the old rating. */
    const bool is_rated_alike = check->rating == held->rating;
    for (size_t i = 0; i < FMT_CHECK_TEXT_COUNT; i++) {
        const bool is_of_reasons =
            i >= FMT_CHECK_RATIONALE && i <= FMT_CHECK_FORMAT;
        const bool is_of_claim = i <= FMT_CHECK_CLAIM_LANG;

        if (check->texts[i].len == 0 && !is_of_reasons &&
            (is_rated_alike || i != FMT_CHECK_WORD) &&
            !(entry->is_unrelated && is_of_claim) &&
            !(import_entry_has_edited(entry, FMT_FIELD_SAID) &&
              i == FMT_CHECK_SAID) &&
            !(entry->has_no_speaker && i == FMT_CHECK_SPEAKER)) {
            check->texts[i] = keep(job, held->texts[i]);
        }
    }
    import_reasons_merge(job, entry);
    if (!import_entry_has_edited(entry, FMT_FIELD_TOPICS)) {
        merge_list(job, &check->topics, &held->topics);
    }
    if (!entry->is_unrelated) {
        merge_list(job, &check->appearances, &held->appearances);
    }
    import_identity_keys(job, check, entry->keys);
}
