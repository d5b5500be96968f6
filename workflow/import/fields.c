/* SPDX-License-Identifier: Apache-2.0 */
#include "fields.h"

#include "formats/quote/phrases.h"
#include "formats/url/claim_page.h"
#include "identity.h"
#include "protocol/reading/ascii.h"
#include "reasons.h"
#include "store/chain/stale_copy.h"

#include <string.h>

/* The less precise of two dates or languages is no other one. */
static bool begins_alike(struct assay_bytes a, struct assay_bytes b)
{
    return assay_bytes_equal(assay_ascii_slice(a, 0, b.len),
                             assay_ascii_slice(b, 0, a.len));
}

static bool text_agrees(struct import_job *job, enum fmt_check_text text,
                        struct assay_bytes cell)
{
    const struct assay_bytes held = job->held.check.texts[text];
    struct fmt_claim_page page;

    if (cell.len == 0 || held.len == 0) {
        /* For a check without an article, a feed gives its page in a room. */
        return cell.len == held.len ||
               (text == FMT_CHECK_URL && fmt_claim_page_read(cell, &page));
    }
    if (text == FMT_CHECK_URL) {
        return assay_bytes_equal(cell, held) || store_url_is_same(cell, held);
    }
    if (text == FMT_CHECK_SAID || text == FMT_CHECK_PUBLISHED ||
        text == FMT_CHECK_LANG) {
        return begins_alike(cell, held);
    }
    return import_identity_same_text(job, cell, held);
}

static bool rating_agrees(struct import_job *job,
                          const struct import_entry *entry)
{
    const struct assay_bytes word = entry->check.texts[FMT_CHECK_WORD];

    return import_reasons_rating(job, entry) == job->held.check.rating &&
           (word.len == 0 || job->held.check.texts[FMT_CHECK_WORD].len == 0 ||
            text_agrees(job, FMT_CHECK_WORD, word));
}

static unsigned agreeing_reasons(struct import_job *job,
                                 const struct import_entry *entry,
                                 bool is_strict)
{
    const unsigned stated = import_fields_stated(entry) & IMPORT_REASONS;
    const struct assay_bytes lead =
        entry->states_headline ? entry->headline : entry->title;
    /* Formats differ in their titles, but the old one may tell the old rating.
     */
    const bool is_title_alone =
        entry->check.is_verdict && stated == IMPORT_TITLE &&
        !entry->states_headline && (is_strict || !rating_agrees(job, entry));
    unsigned fields = 0;

    if (!import_reasons_are_new(job, entry, is_strict) &&
        (!is_title_alone || entry->has_whole_reasons)) {
        return IMPORT_REASONS;
    }
    if (import_reasons_have_title(job, lead) ||
        (entry->states_headline &&
         lead.len + job->held.check.texts[FMT_CHECK_HEADLINE].len == 0)) {
        fields |= IMPORT_TITLE;
    }
    fields |= import_reasons_have_body(job, entry) ? IMPORT_BODY : 0;
    if (is_title_alone || (stated & ~fields) != 0) {
        return fields;
    }
    /* The two are there, but the whole is another. */
    return stated == IMPORT_TITLE ? 0 : fields & ~(unsigned)IMPORT_BODY;
}

static bool lists_agree(const struct fmt_check_texts *a,
                        const struct fmt_check_texts *b, bool are_addresses)
{
    return !import_list_has_more(a, b, are_addresses) &&
           !import_list_has_more(b, a, are_addresses);
}

/* A black-out leaves that as the whole path of an address. */
static bool has_barred_path(struct assay_bytes text)
{
    static const char path[] = STORE_BARRED_PATH;

    for (size_t pos = 0;
         (pos = assay_ascii_find(text, pos, path)) < text.len;) {
        pos += strlen(path);
        if (pos == text.len || assay_ascii_is_space(text.data[pos])) {
            return true;
        }
    }
    return false;
}

/* Up to 0.6.0, it left a part of a bar. */
bool import_text_has_bar(struct assay_bytes text)
{
    return assay_ascii_contains(text, FMT_BAR) || has_barred_path(text) ||
           assay_ascii_contains(text, "/%e2%96%88");
}

unsigned import_field_of(enum fmt_check_text text)
{
    static const unsigned fields[FMT_CHECK_TEXT_COUNT] = {
        [FMT_CHECK_CLAIM] = IMPORT_CLAIM,
        [FMT_CHECK_SPEAKER] = IMPORT_SPEAKER,
        [FMT_CHECK_SAID] = IMPORT_SAID,
        [FMT_CHECK_CLAIM_LANG] = IMPORT_CLAIM_LANG,
        [FMT_CHECK_DESK] = IMPORT_DESK,
        [FMT_CHECK_URL] = IMPORT_URL,
        [FMT_CHECK_PUBLISHED] = IMPORT_PUBLISHED,
        [FMT_CHECK_WORD] = IMPORT_RATING,
        [FMT_CHECK_LANG] = IMPORT_LANG,
        [FMT_CHECK_RATIONALE] = IMPORT_BODY,
        [FMT_CHECK_HEADLINE] = IMPORT_TITLE};

    return fields[text];
}

unsigned import_fields_stated(const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    unsigned fields = check->rating != 0 ? IMPORT_RATING : 0;

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        fields |= check->texts[text].len > 0 ? import_field_of(text) : 0;
    }
    fields |= entry->title.len > 0 || entry->states_headline ? IMPORT_TITLE : 0;
    fields |= entry->body.len > 0 ? IMPORT_BODY : 0;
    fields |= check->topics.count > 0 ? IMPORT_TOPICS : 0;
    fields |= check->appearances.count > 0 ? IMPORT_PLACES : 0;
    return check->is_verdict ? fields & ~(unsigned)IMPORT_DESK : fields;
}

unsigned import_fields_agreeing(struct import_job *job,
                                const struct import_entry *entry,
                                bool is_strict)
{
    const struct fmt_check *check = &entry->check;
    const struct fmt_check *held = &job->held.check;
    unsigned fields = agreeing_reasons(job, entry, is_strict);

    /* An import has signed the row without that headline. */
    if (entry->stale_headline.len > 0 &&
        held->texts[FMT_CHECK_HEADLINE].len == 0) {
        struct import_entry as_signed = *entry;

        import_reasons_drop_stale_headline(job, &as_signed);
        fields |= agreeing_reasons(job, &as_signed, is_strict);
    }
    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        if (text != FMT_CHECK_WORD &&
            text_agrees(job, text, check->texts[text])) {
            fields |= import_field_of(text);
        }
    }
    fields |= rating_agrees(job, entry) ? IMPORT_RATING : 0;
    fields |=
        lists_agree(&check->topics, &held->topics, false) ? IMPORT_TOPICS : 0;
    return lists_agree(&check->appearances, &held->appearances, true)
               ? fields | IMPORT_PLACES
               : fields;
}

unsigned import_fields_rewritten(const struct import_job *job,
                                 const struct import_entry *entry,
                                 const struct import_entry *copy)
{
    static const unsigned of_cell[FMT_FIELD_COUNT] = {
        [FMT_FIELD_CLAIM] = IMPORT_CLAIM,
        [FMT_FIELD_SPEAKER] = IMPORT_SPEAKER,
        [FMT_FIELD_SAID] = IMPORT_SAID,
        [FMT_FIELD_CLAIM_LANG] = IMPORT_CLAIM_LANG,
        [FMT_FIELD_PUBLISHED] = IMPORT_PUBLISHED,
        [FMT_FIELD_LANG] = IMPORT_LANG | IMPORT_CLAIM_LANG,
        [FMT_FIELD_TOPICS] = IMPORT_TOPICS,
        [FMT_FIELD_APPEARANCES] = IMPORT_PLACES,
        [FMT_FIELD_TITLE] = IMPORT_TITLE,
        [FMT_FIELD_RATIONALE] = IMPORT_BODY,
        [FMT_FIELD_WORD] = IMPORT_RATING,
        [FMT_FIELD_RATING] = IMPORT_RATING};
    unsigned fields = 0;

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        if (strcmp(fmt_table_cell_or_page(&job->table, entry->row, field),
                   fmt_table_cell_or_page(&job->table, copy->row, field)) !=
            0) {
            fields |= of_cell[field];
        }
    }
    return fields;
}

unsigned import_fields_differing(const struct fmt_check *a,
                                 const struct fmt_check *b)
{
    unsigned fields = a->rating != b->rating ? IMPORT_RATING : 0;

    for (enum fmt_check_text text = 0; text < FMT_CHECK_TEXT_COUNT; text++) {
        if (text != FMT_CHECK_WORD && text != FMT_CHECK_PUBLISHED &&
            !assay_bytes_equal(a->texts[text], b->texts[text])) {
            fields |= import_field_of(text);
        }
    }
    return fields;
}

unsigned import_fields_barred(const struct import_entry *entry)
{
    unsigned fields = import_text_has_bar(entry->body) ? IMPORT_BODY : 0;

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        fields |= import_text_has_bar(entry->check.texts[text])
                      ? import_field_of(text)
                      : 0;
    }
    return import_text_has_bar(entry->title) ||
                   import_text_has_bar(entry->headline)
               ? fields | IMPORT_TITLE
               : fields;
}

bool import_list_has(const struct fmt_check_texts *list,
                     struct assay_bytes item, bool are_addresses)
{
    bool has = false;

    for (size_t i = 0; !has && i < list->count; i++) {
        has = assay_bytes_equal(item, list->items[i]) ||
              (are_addresses && store_url_is_same(item, list->items[i]));
    }
    return has;
}

bool import_list_has_more(const struct fmt_check_texts *list,
                          const struct fmt_check_texts *other,
                          bool are_addresses)
{
    bool has_more = false;

    for (size_t i = 0; !has_more && i < list->count; i++) {
        has_more = !import_list_has(other, list->items[i], are_addresses);
    }
    return has_more;
}
