/* SPDX-License-Identifier: Apache-2.0 */
#include "newer_copy.h"

#include "difference.h"
#include "formats/quote/matches.h"
#include "hollow_page.h"
#include "quotable.h"
#include "saved_thread.h"
#include "store/captures/captures.h"
#include "store/captures/page.h"
#include "store/chain/copies.h"

/* Even a small PDF can take long. At this cost a walk reads eight. */
#define PDF_COST (UINT64_C(120) << 20)

/* Posts without permalinks share an address, and can't be told apart. */
static const struct fmt_post *find_post(const struct fmt_thread *thread,
                                        struct assay_bytes url)
{
    const struct fmt_post *post = fmt_thread_post_at(thread, url);

    for (size_t i = 0; post != NULL && i < thread->post_count; i++) {
        if (post != &thread->posts[i] &&
            assay_bytes_equal(post->url, thread->posts[i].url)) {
            return NULL;
        }
    }
    return post;
}

static enum assay_err find_words(struct assay_bytes text,
                                 struct assay_bytes words)
{
    /* Words that stood are gone if the page now strikes them out. */
    struct fmt_folded folded = {.skips_struck =
                                    !assay_markup_has_stroke(words)};
    struct fmt_matches matches;

    fmt_fold(&folded, text);
    const enum assay_err err = fmt_matches_find(
        &folded, &(struct assay_place){.exact = words}, &matches);

    fmt_folded_clear(&folded);
    if (err == ASSAY_OK && (matches.count == 0 || matches.are_cut)) {
        return ASSAY_E_NOT_FOUND;
    }
    return err;
}

/* Whether a post still has a quote as the quoted copy of its thread shows it.
 */
static bool shows_alike(const struct store_comparison *comparison,
                        const struct fmt_post *post)
{
    struct store_quote_search search = {.view = comparison->view,
                                        .may_fetch = true};
    struct store_quote_difference own = {};
    const bool shows =
        capture_difference_find(&search, &comparison->place->place, &own) ==
            ASSAY_OK &&
        own.words.len > 0 &&
        find_words(post->text, assay_buffer_bytes(&own.words)) == ASSAY_OK;

    assay_buffer_clear(&own.words);
    return shows;
}

/* A post that is merely missing may be on another page of the thread. */
static enum assay_err compare_post(const struct store_comparison *comparison,
                                   enum store_quote_fate *fate_out)
{
    const struct store_place *place = comparison->place;
    struct fmt_thread thread;
    enum assay_err err =
        capture_thread_open(comparison->ledger, comparison->view,
                            &comparison->row->record.id, &thread);

    if (err == ASSAY_OK && thread.service != NULL) {
        const struct fmt_post *post = find_post(&thread, place->about.url);

        if (post != NULL && post->is_deleted) {
            *fate_out = STORE_QUOTE_GONE;
        } else if (post != NULL && shows_alike(comparison, post)) {
            *fate_out = STORE_QUOTE_KEPT;
        } else if (post != NULL) {
            err = store_copies_search(comparison, post->text, fate_out);
        }
    }
    fmt_thread_clear(&thread);
    return err == ASSAY_E_MALFORMED ? ASSAY_OK : err;
}

/* Two copies may have the same page, and differ in the service's answers. */
static enum assay_err ask_thread(const struct store_comparison *comparison,
                                 enum store_quote_fate *fate_out)
{
    struct assay_bytes question = assay_bytes_of("post");
    struct assay_capture answers;
    uint64_t cost = comparison->copy->size;

    if (capture_thread_answers(comparison->view, comparison->row, &answers) !=
            NULL &&
        store_captures_has(comparison->ledger, answers.sha256)) {
        question = (struct assay_bytes){answers.sha256, sizeof(answers.sha256)};
        cost += answers.size;
    }
    return store_copies_ask(comparison, question, cost, compare_post, fate_out);
}

/* For words that the text has. What can't be judged is taken to stand. */
static bool stands_in(struct store_ledger *ledger,
                      const struct store_place *place)
{
    struct capture_quotable file = {};
    struct fmt_matches matches = {};
    enum store_quote_flaw flaw = STORE_FLAW_NONE;
    const bool is_covered =
        capture_quotable_open(&file, ledger, &place->about) == ASSAY_OK &&
        capture_quotable_find(&file, &place->place, &matches, &flaw) ==
            ASSAY_OK &&
        flaw == STORE_FLAW_COVERED && matches.count <= FMT_MATCHES_MAX;

    capture_quotable_close(&file);
    return !is_covered && !matches.are_cut;
}

/* ASSAY_E_NOT_FOUND while the file or poppler is missing. */
static enum assay_err search_pdf(const struct store_comparison *comparison,
                                 const struct assay_capture *file,
                                 enum store_quote_fate *fate_out)
{
    struct store_place place = {.place.exact = comparison->place->place.exact,
                                .about = *file,
                                .state = STORE_PLACE_NOT_TEXT};
    struct capture_pdf pdf = {0};
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    const enum assay_err err =
        store_captures_read(comparison->ledger, file->sha256, &bytes);

    if (err != ASSAY_OK) {
        return err;
    }
    store_captures_release(bytes);
    capture_pdf_check_place(&pdf, comparison->ledger, &place);
    if (place.pdf.problem == NULL) {
        *fate_out = place.pdf.is_found && stands_in(comparison->ledger, &place)
                        ? STORE_QUOTE_KEPT
                        : STORE_QUOTE_GONE;
    }
    capture_pdf_clear(&pdf);
    return pdf.reader[0] != '\0' ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

/* Versions of poppler read other words, so a quote is gone only if this one
 * finds it in the older copy. */
static enum assay_err compare_pdf(const struct store_comparison *comparison,
                                  enum store_quote_fate *fate_out)
{
    enum store_quote_fate before = STORE_QUOTE_UNKNOWN;
    const enum assay_err err =
        search_pdf(comparison, &comparison->place->about, &before);

    if (err != ASSAY_OK || before != STORE_QUOTE_KEPT) {
        return err;
    }
    return search_pdf(comparison, comparison->copy, fate_out);
}

static enum assay_err compare(const struct store_comparison *comparison,
                              enum store_quote_fate *fate_out)
{
    const struct store_place *place = comparison->place;
    const bool is_pdf = capture_pdf_is(comparison->copy->media_type);

    if (is_pdf && capture_pdf_is(place->about.media_type)) {
        return store_copies_ask(comparison, assay_bytes_of("drawn PDF"),
                                PDF_COST, compare_pdf, fate_out);
    }
    if (!is_pdf && assay_record_about(&place->capture->row->record,
                                      ASSAY_REL_POST_OF) != NULL) {
        return ask_thread(comparison, fate_out);
    }
    return ASSAY_E_NOT_FOUND;
}

/* The structure says nothing if the quoted copy has the same. */
static bool is_gate(const struct store_comparison *comparison,
                    const struct assay_page *copy)
{
    const enum capture_gate gate = capture_gate_of(copy);
    struct store_page own;

    if (gate == CAPTURE_GATE_NONE || gate == CAPTURE_GATE_BRIEF) {
        return false;
    }
    if (store_page_open(comparison->ledger, &comparison->place->about, &own) !=
        ASSAY_OK) {
        return true;
    }
    const bool is_new = capture_gate_of(&own.page) != gate;

    store_page_close(&own);
    return is_new;
}

void capture_newer_copy_attach(void)
{
    store_copies_set_reader(compare, find_words, is_gate);
}
