/* SPDX-License-Identifier: Apache-2.0 */
#include "difference.h"

#include "copy_markup.h"
#include "formats/quote/signed_words.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "quotable.h"
#include "saved_thread.h"
#include "store/captures/remote_marks.h"
#include "store/handle.h"
#include "store/inputs.h"

/* A request begins no further PDF after that long. */
#define PDF_TIME_MAX_S 10

/* A capture whose body the view has. */
struct saved {
    struct store_row row;
    struct assay_capture about;
};

typedef enum assay_err (*compare_fn)(struct store_quote_search *search,
                                     const struct assay_capture *file,
                                     const struct assay_place *place,
                                     struct store_quote_difference *difference);

static bool find_saved(struct store_view *view, const struct assay_id *id,
                       struct saved *saved)
{
    const struct assay_record *record = &saved->row.record;

    return id != NULL && store_view_by_id(view, id, &saved->row) == ASSAY_OK &&
           record->payload.kind == ASSAY_KIND_CAPTURE &&
           record->body.data != NULL &&
           assay_capture_read(record->body, &saved->about, NULL) == ASSAY_OK;
}

static bool find_original(struct store_view *view, const struct saved *copy,
                          struct saved *original)
{
    const struct assay_record *record = &copy->row.record;
    const struct assay_id *thread =
        assay_record_about(record, ASSAY_REL_POST_OF);
    const struct assay_id *id =
        thread != NULL ? thread
                       : assay_record_about(record, ASSAY_REL_EDITED_FROM);

    return assay_ascii_is(assay_header_essence(copy->about.media_type),
                          "text/plain") &&
           find_saved(view, id, original) &&
           !assay_capture_is_media(original->about.media_type);
}

static bool can_read(const struct store_quote_search *search,
                     const struct assay_capture *file)
{
    struct store_ledger *ledger = store_view_ledger(search->view);

    return store_captures_has(ledger, file->sha256) &&
           (search->may_fetch || !store_marks_have(ledger, file->sha256));
}

static enum assay_err compare_page(struct store_quote_search *search,
                                   const struct assay_capture *file,
                                   const struct assay_place *place,
                                   struct store_quote_difference *difference)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    enum assay_err err = store_captures_read(store_view_ledger(search->view),
                                             file->sha256, &bytes);

    search->read_len += bytes.len;
    if (err == ASSAY_OK) {
        err = store_page_add_difference(file, bytes, place, difference);
    }
    store_captures_release(bytes);
    return err;
}

/* A page that has run out of time must not be kept for long. */
static bool has_time(struct store_quote_search *search)
{
    const time_t now_s = time(NULL);

    search->began_s = search->began_s != 0 ? search->began_s : now_s;
    if (now_s - search->began_s > PDF_TIME_MAX_S) {
        store_inputs_note(STORE_INPUT_ANY);
        return false;
    }
    return true;
}

/* For a PDF, and for the file from which a quoted copy was made. What fails
 * may work later, or with another version of poppler. */
static enum assay_err compare_words(struct store_quote_search *search,
                                    const struct assay_capture *capture,
                                    const struct assay_place *place,
                                    struct store_quote_difference *difference)
{
    const struct assay_text_quote words = fmt_signed_words(place);
    const struct assay_place quote = {
        .exact = words.exact, .prefix = words.prefix, .suffix = words.suffix};
    const bool is_pdf = capture_pdf_is(capture->media_type);
    struct capture_quotable file = {};
    enum assay_err err =
        is_pdf && !has_time(search)
            ? ASSAY_E_LIMIT
            : capture_quotable_open(&file, store_view_ledger(search->view),
                                    capture);

    search->read_len += is_pdf ? 0 : capture->size;
    if (err == ASSAY_OK && file.problem == nullptr) {
        err = capture_quotable_compare(&file, &quote, difference);
    } else if (err == ASSAY_OK &&
               strcmp(file.problem, CAPTURE_PDF_NO_TEXT) != 0) {
        err = ASSAY_E_NOT_FOUND;
    }
    capture_quotable_close(&file);
    return err;
}

/* The cache keeps the words, and then a byte for the flaw. */
static enum assay_err ask(struct store_quote_search *search, compare_fn compare,
                          const struct assay_capture *file,
                          const struct assay_place *place,
                          struct store_quote_difference *difference)
{
    const struct store_cache_slot slot =
        store_page_slot(store_view_ledger(search->view),
                        "flaw 2, " CAPTURE_PDF_READING, file, place);
    struct assay_buffer *answer = &difference->words;

    if (!store_cache_get(&slot, answer)) {
        const enum assay_err err =
            can_read(search, file) ? compare(search, file, place, difference)
                                   : ASSAY_E_NOT_FOUND;

        assay_buffer_add_byte(answer, (uint8_t)difference->flaw);
        if (err != ASSAY_OK || answer->has_failed) {
            return err != ASSAY_OK ? err : ASSAY_E_NOMEM;
        }
        store_cache_put(&slot, assay_buffer_bytes(answer));
    }
    const uint8_t flaw = answer->len > 0 ? answer->data[--answer->len] : 0;

    difference->flaw = flaw <= STORE_FLAW_COVERED ? flaw : STORE_FLAW_NONE;
    return ASSAY_OK;
}

static enum assay_err read_runs(struct store_quote_search *search,
                                const struct saved *copy,
                                const struct saved *original,
                                struct assay_buffer *runs)
{
    struct store_ledger *ledger = store_view_ledger(search->view);
    struct fmt_thread thread = {.post_count = 0};
    struct store_page own = {.kept.len = 0};
    enum assay_err err = store_page_open(ledger, &copy->about, &own);

    search->read_len += original->about.size;
    if (err == ASSAY_OK) {
        err = capture_thread_open(ledger, search->view,
                                  &original->row.record.id, &thread);
    }
    if (err == ASSAY_OK) {
        err = capture_copy_markup(&thread, copy->about.author, own.page.text,
                                  runs);
    }
    /* Only a failed child may do better at the next try. */
    const bool is_no_thread =
        (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) &&
        thread.failure == SYSTEM_FAILURE_NONE;

    fmt_thread_clear(&thread);
    store_page_close(&own);
    return is_no_thread ? ASSAY_OK : err;
}

/* A thread's posts may be in the service's answers beside its page. */
static enum assay_err find_runs(struct store_quote_search *search,
                                const struct saved *copy,
                                const struct saved *original,
                                struct assay_buffer *runs)
{
    struct assay_capture answers = {.size = 0};
    const bool has_answers =
        capture_thread_answers(search->view, &original->row, &answers) != NULL;
    const struct assay_bytes question[] = {
        assay_bytes_of("lost markup"),
        {copy->row.record.id.hash, ASSAY_HASH_SIZE},
        {answers.sha256, has_answers ? sizeof(answers.sha256) : 0}};
    const struct store_cache_slot slot = store_cache_slot(
        store_view_ledger(search->view), original->about.sha256, question,
        sizeof(question) / sizeof(question[0]));

    if (store_cache_get(&slot, runs)) {
        return ASSAY_OK;
    }
    if (!can_read(search, &copy->about) ||
        !can_read(search, &original->about) ||
        (has_answers && !can_read(search, &answers))) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err = read_runs(search, copy, original, runs);

    if (err == ASSAY_OK) {
        store_cache_put(&slot, assay_buffer_bytes(runs));
    }
    return err;
}

static enum assay_err compare_copy(struct store_quote_search *search,
                                   const struct saved *copy,
                                   const struct saved *original,
                                   const struct assay_place *place,
                                   struct store_quote_difference *difference)
{
    struct store_page page = {.kept.len = 0};
    struct assay_buffer runs = {0};
    enum assay_err err = find_runs(search, copy, original, &runs);

    if (err == ASSAY_OK && runs.len > 0) {
        err = store_page_open(store_view_ledger(search->view), &copy->about,
                              &page);
        err = err == ASSAY_OK ? store_page_add_markup(&page, &runs) : err;
    }
    if (err == ASSAY_OK) {
        err = store_page_find_difference(&page, place, difference);
    }
    store_page_close(&page);
    assay_buffer_clear(&runs);
    return err;
}

enum assay_err
capture_difference_find(struct store_quote_search *search,
                        const struct assay_place *place,
                        struct store_quote_difference *difference)
{
    struct saved quoted;
    struct saved original;

    if (!place->has_capture || fmt_signed_words(place).exact.len == 0 ||
        !find_saved(search->view, &place->capture, &quoted)) {
        return ASSAY_OK;
    }
    if (store_page_may_differ(&quoted.about)) {
        return ask(search, compare_page, &quoted.about, place, difference);
    }
    if (capture_pdf_is(quoted.about.media_type)) {
        return ask(search, compare_words, &quoted.about, place, difference);
    }
    if (!find_original(search->view, &quoted, &original)) {
        return ASSAY_OK;
    }
    const bool is_pdf = capture_pdf_is(original.about.media_type);
    const enum assay_err err =
        is_pdf ? ASSAY_OK
               : compare_copy(search, &quoted, &original, place, difference);

    /* Posts are read without the styles of their page. */
    return err == ASSAY_OK && difference->flaw == STORE_FLAW_NONE &&
                   (is_pdf || store_page_may_differ(&original.about))
               ? ask(search, compare_words, &original.about, place, difference)
               : err;
}

struct assay_buffer capture_difference_runs(struct store_view *view,
                                            const struct assay_id *capture)
{
    struct store_quote_search search = {.view = view, .may_fetch = true};
    struct assay_buffer runs = {0};
    struct saved copy;
    struct saved original;

    if (!find_saved(view, capture, &copy) ||
        !find_original(view, &copy, &original) ||
        capture_pdf_is(original.about.media_type) ||
        find_runs(&search, &copy, &original, &runs) != ASSAY_OK ||
        runs.len == 0) {
        assay_buffer_clear(&runs);
    }
    return runs;
}

void capture_difference_attach(void)
{
    store_check_set_comparison(capture_difference_find);
}
