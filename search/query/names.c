/* SPDX-License-Identifier: Apache-2.0 */
#include "names.h"

#include "../words/url_terms.h"
#include "formats/quote/alike.h"
#include "formats/quote/phrases.h"
#include "formats/threads/sandboxed.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/reading.h"
#include "protocol/utf8.h"
#include "store/captures/captures.h"
#include "store/captures/remote_marks.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "system/array.h"

#define NAME_WORDS_MAX 5

/* An answer to an objection to a verdict on a claim. */
#define STEPS_TO_CLAIM 3

struct scan {
    struct store_view *view;
    struct assay_bytes name;
    struct assay_buffer phrase;
    struct assay_buffer *names;
    bool is_unindexed; /* The text at hand. */
};

bool search_names_are_asked(const struct search_query *query)
{
    const struct assay_bytes words = query->words;
    size_t space_count = 0;

    for (size_t pos = 0; pos < words.len; pos++) {
        const bool begins_word = pos == 0 || words.data[pos - 1] == ' ';

        space_count += words.data[pos] == ' ';
        if (words.data[pos] == '*' || (begins_word && words.data[pos] == '-')) {
            return false;
        }
    }
    return query->with_withdrawn && words.len > 0 &&
           space_count < NAME_WORDS_MAX && !search_address_is(words) &&
           query->team == NULL && query->rating == 0 && !query->is_corrected &&
           query->after.len + query->topic.len + query->speaker.len +
                   query->lang.len + query->standings + query->since_s +
                   query->until_s ==
               0;
}

/* False for a record that is on no claim here. */
static bool find_subject(struct store_view *view, struct store_row row,
                         struct search_name *name)
{
    name->is_capture = row.record.payload.kind == ASSAY_KIND_CAPTURE;
    for (int i = 0;
         !name->is_capture && row.record.payload.kind != ASSAY_KIND_CLAIM;
         i++) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on == NULL || i == STEPS_TO_CLAIM) {
            return false;
        }
        const struct assay_id id = *on;

        if (store_readable_by_id(view, &id, &row) != ASSAY_OK) {
            return false;
        }
    }
    name->subject = row.record.id;
    return true;
}

static void scan_text(struct scan *scan, const struct store_row *row,
                      enum search_field field, struct assay_bytes text)
{
    struct assay_buffer ranges = {0};

    fmt_alike_find(text, scan->name, &ranges);
    const struct fmt_range *all = system_array_items(&ranges);

    for (size_t i = 0; i < ranges.len / sizeof(*all); i++) {
        const struct assay_bytes form =
            assay_utf8_prefix(assay_ascii_slice(text, all[i].begin, all[i].end),
                              SEARCH_FORM_SIZE - 1);
        struct search_name name = {.field = field};

        memcpy(name.form, form.data, form.len);
        if ((SEARCH_FIELD_IS_ADDRESS(field) || scan->is_unindexed ||
             !fmt_phrases_are_in(&scan->phrase, form)) &&
            find_subject(scan->view, *row, &name)) {
            SYSTEM_ARRAY_ADD(scan->names, name);
        }
    }
    assay_buffer_clear_for(&ranges, scan->names);
}

/* A chat's ZIP has no text, and its JSON may have escapes. */
static void scan_posts(struct scan *scan, const struct store_row *row,
                       const struct assay_capture *about)
{
    struct fmt_thread_file file = {.media_type = about->media_type,
                                   .wants_only_posts = true};
    struct fmt_thread thread;

    if (store_captures_read(store_view_ledger(scan->view), about->sha256,
                            &file.bytes) != ASSAY_OK) {
        return;
    }
    scan->is_unindexed = !assay_reading_has_text(about->media_type);
    const enum assay_err err = assay_ascii_has(file.bytes, 0, "pk\3\4")
                                   ? fmt_sandboxed_thread_read(&file, &thread)
                                   : fmt_thread_read(&file, &thread);

    for (size_t i = 0; err == ASSAY_OK && i < thread.post_count; i++) {
        scan_text(scan, row, SEARCH_FIELD_PAGE, thread.posts[i].author);
        scan_text(scan, row, SEARCH_FIELD_PAGE, thread.posts[i].text);
        scan_text(scan, row, SEARCH_FIELD_PAGE, thread.posts[i].quoted);
    }
    scan->is_unindexed = false;
    scan->names->has_failed |= err == ASSAY_E_NOMEM;
    fmt_thread_clear(&thread);
    store_captures_release(file.bytes);
}

/* Reading all web pages would take hours, so only other files are read. */
static void scan_file(struct scan *scan, const struct store_row *row)
{
    struct store_ledger *ledger = store_view_ledger(scan->view);
    struct assay_buffer text = {0};
    struct assay_capture about;

    if (row->record.payload.kind != ASSAY_KIND_CAPTURE ||
        row->record.body.data == NULL ||
        assay_capture_read(row->record.body, &about, NULL) != ASSAY_OK ||
        store_marks_have(ledger, about.sha256)) {
        return;
    }
    const enum assay_format format = assay_format_of(about.media_type);

    if (format != ASSAY_FORMAT_HTML && format != ASSAY_FORMAT_XHTML &&
        search_fields_page(ledger, &row->record, &text) == ASSAY_OK) {
        scan_text(scan, row, SEARCH_FIELD_PAGE, assay_buffer_bytes(&text));
    }
    if (assay_ascii_has(about.media_type, 0, "application/zip") ||
        assay_ascii_has(about.media_type, 0, "application/json")) {
        scan_posts(scan, row, &about);
    }
    assay_buffer_clear_for(&text, scan->names);
}

static void scan_record(struct scan *scan, const struct store_row *row)
{
    struct search_fields fields;

    search_fields_of(&row->record, &fields);
    for (size_t i = 0; i < fields.count; i++) {
        scan_text(scan, row, fields.list[i].field, fields.list[i].text);
    }
    scan_file(scan, row);
}

static int compare_names(const void *left, const void *right)
{
    const struct search_name *a = left;
    const struct search_name *b = right;
    const int order = memcmp(&a->subject, &b->subject, sizeof(a->subject));

    return order != 0 ? order : strcmp(a->form, b->form);
}

enum assay_err search_names_find(struct store_view *view,
                                 struct assay_bytes name,
                                 struct assay_buffer *names)
{
    struct scan scan = {.view = view, .name = name, .names = names};
    struct store_row row = {.lsn = 0};
    enum assay_err err = ASSAY_OK;

    if (fmt_phrases_add(&scan.phrase, name)) {
        while ((err = store_readable_next(view, row.lsn, &row)) == ASSAY_OK) {
            scan_record(&scan, &row);
        }
    }
    assay_buffer_clear_for(&scan.phrase, names);
    (void)system_array_unique(names, sizeof(struct search_name), compare_names);
    err = assay_allow_not_found(err);
    return err == ASSAY_OK ? assay_buffer_err(names) : err;
}
