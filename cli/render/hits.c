/* SPDX-License-Identifier: Apache-2.0 */
#include "hits.h"

#include "../report.h"
#include "brief_words.h"
#include "chain_words.h"
#include "claim_words.h"
#include "present/item_id.h"
#include "protocol/utf8.h"
#include "search/query/names.h"
#include "search/similar/similar.h"
#include "store/chain/original.h"
#include "store/fact_check/date.h"
#include "store/presented/markup.h"
#include "system/array.h"

/* More lines of verdicts would hide the next hit. */
#define FINDINGS_MAX 4
#define CLAIM_LEN_MAX 1500

static const char *const field_labels[] = {
    [SEARCH_FIELD_SPEAKER] = "Said by: ",
    [SEARCH_FIELD_TOPIC] = "Topic: ",
    [SEARCH_FIELD_QUOTE] = "On a cited page: ",
    [SEARCH_FIELD_LABEL] = "Rated: ",
    [SEARCH_FIELD_RATIONALE] = "Rationale: ",
    [SEARCH_FIELD_NOTE] = "Note: ",
    [SEARCH_FIELD_TITLE] = "Title: ",
    [SEARCH_FIELD_PAGE] = "On the page: ",
    [SEARCH_FIELD_APPEARANCE] = "Appeared at: ",
    [SEARCH_FIELD_REVIEW] = "Checked at: ",
    [SEARCH_FIELD_SOURCE] = "Source: ",
    [SEARCH_FIELD_PICTURE] = "Picture: ",
};

static void write_field(struct cli_term *term,
                        const struct search_snippet *snippet)
{
    if (field_labels[snippet->field] != NULL && snippet->text.len > 0) {
        cli_put(term, CLI_DIM, field_labels[snippet->field]);
        cli_snippet_put(term, CLI_PLAIN, snippet);
        cli_end(term);
    }
}

/* Writes a field, unless the hit's snippet shows it. */
static void write_other(struct cli_term *term, const struct search_hit *hit,
                        enum search_field field, struct assay_bytes text)
{
    if (hit->snippet.field != field) {
        write_field(term,
                    &(struct search_snippet){.field = field, .text = text});
    }
}

static void put_head(struct cli_term *term, const char *id, uint64_t time_s)
{
    char day[FMT_TIME_MAX];

    fmt_time_words(time_s, day);
    day[strcspn(day, " ")] = '\0';
    cli_put(term, CLI_BOLD, id);
    cli_dot(term);
    cli_put(term, CLI_PLAIN, day);
    cli_dot(term);
}

static void put_state(struct cli_term *term, bool applies, const char *words)
{
    if (applies) {
        cli_dot(term);
        cli_put(term, CLI_WARN, words);
    }
}

static void write_head(struct cli_term *term, const struct search_hit *hit)
{
    const struct store_item *item = hit->check->item;
    char id[ASSAY_ID_TEXT_MAX];

    present_item_id(item, 0, id);
    put_head(term, id, store_check_date(hit->check, hit->published_s));
    cli_check_state_words(term, CLI_PLAIN, hit->check);
    if (hit->spread > 1) {
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "seen %u times", (unsigned)hit->spread);
    }
    put_state(term, item->is_waiting, "not published");
    put_state(term, hit->check->is_taken_down, "taken down or hidden");
    put_state(term, item->is_retracted, "withdrawn");
    put_state(term, hit->check->statements->is_replaced,
              "has a better wording");
    put_state(term, item->validity.state != ASSAY_STANDS,
              assay_validity_phrase(item->validity.state));
    cli_end(term);
}

static void end_with_link(struct cli_term *term, struct assay_bytes url)
{
    if (url.len > 0) {
        cli_dot(term);
        cli_put_text(term, CLI_DIM, url, CLI_LINE);
    }
    cli_end(term);
}

static void write_headline(struct cli_term *term, struct assay_bytes headline)
{
    if (headline.len > 0) {
        cli_put(term, CLI_DIM, "Why: ");
        cli_put_text(term, CLI_PLAIN, headline, CLI_LINE);
        cli_end(term);
    }
}

void cli_finding_write(struct cli_term *term, const struct store_check *check,
                       const struct store_verdict *verdict)
{
    const bool is_withheld = store_verdict_is_withheld(verdict);

    cli_rating_heading(term, verdict->verdict.rating, verdict->item.word);
    cli_review_mark(term, &verdict->item.review);
    cli_dot(term);
    cli_put_team(term, CLI_PLAIN, &verdict->item);
    cli_namesake_mark(term, check, &verdict->item);
    cli_rated_speaker(term, verdict);
    put_state(term, verdict->item.is_waiting, "not published");
    put_state(term, verdict->stale_source != NULL,
              "stale: a source is in doubt");
    put_state(term, !verdict->counts && !is_withheld, "not counted");
    put_state(term, is_withheld,
              verdict->on->has_awaited ? "withheld, not counted"
                                       : "taken down or hidden, not counted");
    end_with_link(term, verdict->verdict.review_url);
    if (!is_withheld) {
        write_headline(term, store_words_of(verdict)->headline);
    }
}

static void write_likeness(struct cli_term *term, const struct search_hit *hit)
{
    const char *lead = "The same sentence, except for";

    cli_put(term, CLI_GOOD, hit->is_likely ? "Likely the same claim:" : "");
    cli_put(term, CLI_WARN,
            hit->closeness == SEARCH_RELATED
                ? "Related in meaning; it may also say the opposite:"
                : "");
    for (unsigned bit = SEARCH_DIFFERS_NUMBER; bit <= SEARCH_DIFFERS_LAST;
         bit <<= 1) {
        if ((hit->differences & bit) != 0) {
            cli_putf(term, CLI_WARN, "%s %s %s", lead,
                     bit == SEARCH_DIFFERS_ORDER ? "the" : "a",
                     search_difference_name(bit));
            lead = " and";
        }
    }
    if (search_hit_is_doubtful(hit)) {
        cli_put(term, CLI_WARN,
                hit->differences != 0
                    ? ":"
                    : "Partly the same words; the verdict may not apply:");
    }
    cli_end(term);
}

void cli_findings_write(struct cli_term *term, const struct store_check *check)
{
    size_t count = 0;

    for (size_t i = 0; i < check->verdicts.count; i++) {
        if (check->verdicts.list[i]->is_beside && count++ < FINDINGS_MAX) {
            cli_finding_write(term, check, check->verdicts.list[i]);
        }
    }
    for (size_t i = 0; i < check->reported.count; i++) {
        const struct assay_source *source = &check->reported.list[i]->source;

        if (count++ < FINDINGS_MAX) {
            cli_check_words(term, &source->check);
            end_with_link(term, source->place.url);
        }
    }
    if (count > FINDINGS_MAX) {
        cli_putf(term, CLI_DIM, "and %zu more", count - FINDINGS_MAX);
        cli_end(term);
    }
    cli_related_write(term, check);
}

/* The whole claim, with the marks of a passage of it. */
static struct search_snippet uncut(struct search_snippet passage,
                                   struct assay_bytes claim)
{
    struct search_snippet whole = {.text = claim};

    for (size_t at = 0; at + passage.text.len <= claim.len; at++) {
        if (assay_bytes_equal(
                passage.text,
                (struct assay_bytes){claim.data + at, passage.text.len})) {
            whole.mark_count = passage.mark_count;
            for (size_t i = 0; i < passage.mark_count; i++) {
                whole.marks[i] =
                    (struct search_mark){.begin = at + passage.marks[i].begin,
                                         .end = at + passage.marks[i].end};
            }
            break;
        }
    }
    return whole;
}

static void write_claim(struct cli_term *term, const struct search_hit *hit)
{
    struct search_snippet text = {.text = hit->check->claim->text};

    if (hit->snippet.field == SEARCH_FIELD_CLAIM) {
        text = hit->snippet;
    }
    if (term->look.keeps_texts && (text.is_cut_before || text.is_cut_after)) {
        text = uncut(text, hit->check->claim->text);
    } else if (!term->look.keeps_texts && text.mark_count == 0 &&
               text.text.len > CLAIM_LEN_MAX) {
        text.is_cut_after = true;
        text.text = assay_utf8_prefix(text.text, CLAIM_LEN_MAX);
    }
    cli_claim_put(term, &(struct cli_claim_words){
                            .words = text,
                            .is_verbatim = store_statement_is_verbatim(
                                hit->check->statements),
                            .label = "Claim: "});
    cli_end(term);
    if (hit->asked.mark_count > 0) {
        cli_put(term, CLI_DIM, "Compared with: ");
        cli_snippet_put(term, CLI_PLAIN, &hit->asked);
        cli_end(term);
    }
    write_other(term, hit, SEARCH_FIELD_SPEAKER, hit->check->claim->speaker);
    if (hit->check->statements->speaker.is_corrected) {
        cli_put(term, CLI_WARN, "Wrong speaker");
        cli_speaker_correction(term, hit->check->statements);
        cli_end(term);
    }
    if (hit->check->claim->said.len > 0) {
        cli_put(term, CLI_DIM, "Said on: ");
        cli_brief_date(term, hit->check->claim->said);
        cli_end(term);
    }
}

static void write_page(struct cli_term *term, const struct search_hit *hit)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, hit->record.hash, 0, id);
    put_head(term, id, hit->published_s);
    cli_put(term, CLI_PLAIN, "saved page");
    cli_end(term);
    write_other(term, hit, SEARCH_FIELD_TITLE, hit->page.title);
    write_other(term, hit, SEARCH_FIELD_SOURCE, hit->page.url);
}

static void write_picture(struct cli_term *term, const struct search_hit *hit)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, hit->record.hash, 0, id);
    cli_putf(term, CLI_DIM,
             "%s%d%% alike. Compare: ", field_labels[SEARCH_FIELD_PICTURE],
             (int)(hit->likeness * 100));
    cli_put_glued(term, CLI_PLAIN, "assay capture --open ");
    cli_put(term, CLI_PLAIN, id);
    cli_end(term);
}

static void write_some(struct cli_term *term, const struct search_hits *hits,
                       bool are_weak)
{
    for (size_t i = 0, count = 0; i < hits->count; i++) {
        if ((hits->list[i].closeness == SEARCH_WEAK) != are_weak) {
            continue;
        }
        if (count++ > 0) {
            cli_gap_line(term);
        }
        cli_hit_write(term, &hits->list[i]);
    }
}

void cli_hits_write(struct cli_term *term, const struct search_hits *hits)
{
    const size_t strong_count = search_hits_count_strong(hits);

    write_some(term, hits, false);
    if (strong_count < hits->count) {
        if (strong_count > 0) {
            cli_gap_line(term);
        }
        cli_put(term, CLI_BOLD,
                strong_count > 0
                    ? "Only a little alike:"
                    : "Nothing found. These claims are only a little alike:");
        cli_end(term);
        cli_gap_line(term);
        write_some(term, hits, true);
    }
}

static enum assay_id_type type_of(const struct search_name *name)
{
    return name->is_capture ? ASSAY_ID_CAPTURE : ASSAY_ID_CLAIM;
}

void cli_names_write(struct cli_term *term, const struct assay_buffer *names)
{
    const struct search_name *all = system_array_items(names);
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < names->len / sizeof(*all); i++) {
        const char *label = field_labels[all[i].field];

        if (i == 0) {
            cli_put(term, CLI_BOLD, "In addresses, or in other forms:");
            cli_end(term);
        }
        fmt_id_short(type_of(&all[i]), all[i].subject.hash, 0, id);
        cli_put(term, CLI_BOLD, id);
        cli_dot(term);
        cli_put(term, CLI_DIM, label != NULL ? label : "In the claim: ");
        cli_put_text(term, CLI_PLAIN, assay_bytes_of(all[i].form), CLI_LINE);
        cli_end(term);
    }
}

void cli_names_put(struct fmt_doc *doc, json_t *document,
                   const struct assay_buffer *names)
{
    const struct search_name *all = system_array_items(names);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < names->len / sizeof(*all); i++) {
        json_t *entry = fmt_doc_object(doc);

        fmt_doc_put_id(doc, entry, "id", type_of(&all[i]), all[i].subject.hash);
        fmt_doc_put_word(doc, entry, "field", search_field_name(all[i].field));
        fmt_doc_put_word(doc, entry, "form", all[i].form);
        fmt_doc_add(doc, list, entry);
    }
    fmt_doc_put(doc, document, "other_forms", list);
}

void cli_replaced_tell(const struct search_replaced *replaced)
{
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < replaced->count; i++) {
        fmt_id_short(ASSAY_ID_CLAIM, replaced->claims[i].hash, 0, id);
        cli_note("That address was replaced in a check, so its rating is not "
                 "about that post. See: assay chain %s",
                 id);
    }
}

void cli_original_write(struct cli_term *term,
                        const struct store_check *original)
{
    char id[ASSAY_ID_TEXT_MAX];

    present_item_id(original->item, 0, id);
    cli_putf(term, CLI_DIM, "A translation of %s. On that original:", id);
    cli_end(term);
    cli_findings_write(term, original);
}

static void write_quote_difference(struct cli_term *term,
                                   const struct search_hit *hit)
{
    const struct store_place *place =
        hit->check != NULL
            ? store_check_differing_place(hit->check, &hit->record)
            : NULL;

    if (place != NULL) {
        cli_flaw_write(term, place);
    }
}

void cli_hit_write(struct cli_term *term, const struct search_hit *hit)
{
    if (hit->check == NULL) {
        write_page(term, hit);
    } else {
        write_likeness(term, hit);
        write_head(term, hit);
        cli_findings_write(term, hit->check);
        write_claim(term, hit);
        if (hit->original != NULL) {
            cli_original_write(term, hit->original);
        }
    }
    write_field(term, &hit->snippet);
    write_quote_difference(term, hit);
    if (hit->snippet.field == SEARCH_FIELD_PICTURE) {
        write_picture(term, hit);
    }
}
