/* SPDX-License-Identifier: Apache-2.0 */
#include "thread.h"

#include "chain_words.h"
#include "claim_words.h"
#include "formats/text/characters.h"
#include "hits.h"
#include "present/json/fields.h"
#include "protocol/reading/ascii.h"
#include "search/query/hits.h"
#include "store/handle.h"
#include "store/public/cover.h"
#include "work.h"

#include <inttypes.h>

/* The brackets tell the degrees apart where there is no colour. */
static const struct {
    const char *label;
    const char *before;
    const char *after;
    enum cli_style style;
} looks[] = {
    [SEARCH_DEGREE_HERE] = {"Checked here", "[[", "]]", CLI_WARN},
    [SEARCH_DEGREE_SAME] = {"Same words checked elsewhere", "[", "]", CLI_BOLD},
    [SEARCH_DEGREE_EARLIER] = {"Earlier check of another speaker", "~", "~",
                               CLI_PLAIN},
    [SEARCH_DEGREE_RELATED] = {"Perhaps related", "~", "~", CLI_PLAIN},
    [SEARCH_DEGREE_WEAK] = {"A little alike", "", "", CLI_PLAIN},
};

struct writing {
    struct cli_term *term;
    const struct search_marks *marks;
    const struct present_desk *desk;
    const struct present_thread_work *work;
    struct store_visibility room;
    bool is_brief;
    bool needs_gap; /* Before whatever comes next. */
    enum assay_err err;
};

static void write_gap(struct writing *writing)
{
    if (writing->needs_gap) {
        cli_gap_line(writing->term);
    }
    writing->needs_gap = false;
}

/* A finished check of another text needs no word on the desk's work. */
static bool find_progress(struct writing *writing,
                          const struct store_check *check,
                          struct present_progress *progress_out)
{
    if (writing->desk == NULL) {
        return false;
    }
    writing->err = present_progress_of(writing->desk, check, progress_out);
    return writing->err == ASSAY_OK &&
           (progress_out->step < PRESENT_STEP_PUBLISHED ||
            (progress_out->step == PRESENT_STEP_PUBLISHED &&
             present_thread_work_of(writing->work, &check->item->id) != NULL));
}

static void write_check(struct writing *writing, const struct search_hit *hit)
{
    struct cli_term *term = writing->term;
    struct present_progress progress;
    const bool has_progress = find_progress(writing, hit->check, &progress);

    if (hit->check->state != STORE_STATE_RATED &&
        !(has_progress && hit->check->state == STORE_STATE_NONE)) {
        cli_dot(term);
        cli_check_state_words(term, CLI_PLAIN, hit->check);
    }
    if (hit->check->is_part) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "part of a longer claim");
    }
    if (has_progress) {
        cli_dot(term);
        cli_work_put(term, &progress);
    } else if (hit->check->item->is_waiting) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "not published");
    }
    cli_end(term);
    cli_findings_write(term, hit->check);
    if (hit->original != NULL) {
        cli_original_write(term, hit->original);
    }
}

static void write_source(struct cli_term *term,
                         const struct search_claim_mark *mark)
{
    struct assay_buffer words = {0};

    search_mark_tell_source(mark, &words);
    cli_put_text(term, CLI_PLAIN, assay_buffer_bytes(&words), CLI_LINE);
    cli_end(term);
    assay_buffer_clear(&words);
}

static void write_mark(struct writing *writing,
                       const struct search_claim_mark *mark)
{
    struct cli_term *term = writing->term;
    const bool shows_rating = search_degree_shows_rating(mark->degree);
    const struct search_hit *hit = NULL;
    const char *label = looks[mark->degree].label;

    if (shows_rating && writing->err == ASSAY_OK) {
        writing->err = search_marks_hit(writing->marks, mark, &hit);
    }
    if (hit != NULL && hit->check->state == STORE_STATE_NONE) {
        label = "Listed as a claim";
    }
    cli_put(term, shows_rating ? CLI_BOLD : CLI_DIM, label);
    cli_dot(term);
    cli_put_id(term, CLI_DIM, ASSAY_ID_CLAIM, mark->claim.hash, 0);
    if (store_cover_find_id(&writing->room, &mark->claim, NULL)) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "taken down or hidden");
    }
    if (hit != NULL) {
        write_check(writing, hit);
    }
    cli_end(term);
    cli_claim_put(
        term, &(struct cli_claim_words){.words.text = mark->words.text,
                                        .is_verbatim = mark->words.is_verbatim,
                                        .label = "Claim: ",
                                        .style = CLI_DIM});
    cli_end(term);
    if (search_degree_is_from_elsewhere(mark->degree)) {
        write_source(term, mark);
    }
}

/* The punctuation behind a mark stays on its line. */
static struct assay_bytes signs_after(const struct writing *writing,
                                      const struct search_stretch *stretch)
{
    const struct search_marks *marks = writing->marks;
    struct assay_bytes text = marks->thread->posts[stretch->post].text;
    size_t end = stretch->range.end;

    if (stretch->end_mark < marks->count &&
        marks->list[stretch->end_mark].post == stretch->post) {
        text.len = marks->list[stretch->end_mark].range.begin;
    }
    while (fmt_chars_is_one_of(assay_ascii_at(text, end), ".,:;!?)")) {
        end = fmt_letter_end(text, end);
    }
    return assay_ascii_slice(text, stretch->range.end, end);
}

static void write_marked(struct writing *writing,
                         const struct search_stretch *stretch)
{
    struct cli_term *term = writing->term;
    const enum cli_style style = looks[stretch->degree].style;

    write_gap(writing);
    cli_put(term, style, looks[stretch->degree].before);
    cli_put_text(term, style, stretch->text, CLI_LINE);
    cli_put(term, style, looks[stretch->degree].after);
    cli_put_text(term, CLI_PLAIN, signs_after(writing, stretch), CLI_LINE);
    cli_end(term);
    for (size_t i = stretch->first_mark; i < stretch->end_mark; i++) {
        cli_node_begin(term, i + 1 == stretch->end_mark);
        write_mark(writing, &writing->marks->list[i]);
        cli_node_end(term);
    }
    writing->needs_gap = true;
}

static void write_plain(struct writing *writing, struct assay_bytes text)
{
    size_t pos = writing->needs_gap ? assay_ascii_skip_space(text, 0) : 0;

    while (pos < text.len) {
        const size_t end = assay_ascii_until(text, pos, "\n");

        write_gap(writing);
        cli_put_text(writing->term, CLI_PLAIN,
                     assay_ascii_slice(text, pos, end), CLI_PROSE);
        if (end < text.len) {
            cli_end(writing->term);
        }
        pos = end + 1;
    }
}

static void put_field(struct cli_term *term, enum cli_style style,
                      const char *label, struct assay_bytes text)
{
    if (text.len > 0) {
        cli_dot(term);
        cli_put(term, style, label);
        cli_put_text(term, style, text, CLI_LINE);
    }
}

static void put_flag(struct cli_term *term, bool is_set, const char *words)
{
    put_field(term, CLI_WARN, "", assay_bytes_of(is_set ? words : ""));
}

static void put_origin(struct cli_term *term, const struct fmt_post *post)
{
    const struct assay_post_origin *origin = &post->origin;

    put_flag(term, post->is_deleted, "deleted");
    put_flag(term, post->is_for_signed_in, "for signed-in readers");
    put_flag(term, origin->is_edited && !post->is_deleted, "edited");
    put_flag(term, origin->is_forwarded, "forwarded");
    put_flag(term, origin->is_translated, "translated");
    if (origin->attachment_count > 0) {
        cli_dot(term);
        cli_putf(term, CLI_WARN, "%" PRIu64 " attachment%s left out",
                 origin->attachment_count,
                 origin->attachment_count == 1 ? "" : "s");
    }
}

static void write_byline(struct writing *writing, const struct fmt_post *post)
{
    struct cli_term *term = writing->term;

    write_gap(writing);
    if (writing->marks->thread->service == NULL) {
        return;
    }
    put_field(term, CLI_BOLD, "",
              post->author.len > 0 ? post->author
                                   : assay_bytes_of("(no name)"));
    put_field(term, CLI_DIM, "", post->time);
    put_field(term, CLI_DIM, "at ", post->moment);
    put_origin(term, post);
    put_field(term, CLI_DIM, "", post->url);
    put_field(term, CLI_DIM, "reply to ", post->parent);
    cli_end(term);
    if (post->quoted.len > 0 && !writing->is_brief) {
        cli_put(term, CLI_DIM, "Quotes somebody else: ");
        cli_put(term, CLI_DIM, "\u201c");
        cli_put_text(term, CLI_DIM, post->quoted, CLI_LINE);
        cli_put(term, CLI_DIM, "\u201d");
        cli_end(term);
    }
}

static void write_post(struct writing *writing, size_t index,
                       struct search_stretch *stretch)
{
    const struct fmt_post *post = &writing->marks->thread->posts[index];
    bool has_byline = !writing->is_brief;

    if (has_byline) {
        write_byline(writing, post);
    }
    while (search_marks_next(writing->marks, index, stretch)) {
        if (writing->is_brief && stretch->degree >= SEARCH_DEGREE_WEAK) {
            continue;
        }
        if (!has_byline) {
            write_byline(writing, post);
            has_byline = true;
        }
        if (stretch->degree >= SEARCH_DEGREE_WEAK) {
            write_plain(writing, stretch->text);
        } else {
            write_marked(writing, stretch);
            stretch->range.end += signs_after(writing, stretch).len;
        }
    }
    cli_end(writing->term);
    writing->needs_gap |= has_byline;
}

/* Most of these have nothing to do with their claim, so they stand apart. */
static void write_weak(struct writing *writing)
{
    struct search_stretch stretch = {.post = 0};

    write_gap(writing);
    cli_put(writing->term, CLI_BOLD,
            "Sentences that are only a little like a claim:");
    cli_end(writing->term);
    writing->needs_gap = true;
    for (size_t i = 0; i < writing->marks->thread->post_count; i++) {
        while (search_marks_next(writing->marks, i, &stretch)) {
            if (stretch.degree == SEARCH_DEGREE_WEAK) {
                write_marked(writing, &stretch);
            }
        }
    }
}

static bool is_marked(const struct search_marks *marks,
                      const struct assay_id *claim)
{
    for (size_t i = 0; i < marks->count; i++) {
        if (search_degree_shows_rating(marks->list[i].degree) &&
            assay_id_equal(&marks->list[i].claim, claim)) {
            return true;
        }
    }
    return false;
}

/* A claim may have no quote, or one that this copy of the thread lacks. */
static void write_unmarked(struct writing *writing,
                           const struct present_progress *progress)
{
    struct cli_term *term = writing->term;
    struct store_row row;

    if (is_marked(writing->marks, &progress->claim) ||
        store_view_by_id(writing->marks->view, &progress->claim, &row) !=
            ASSAY_OK) {
        return;
    }
    write_gap(writing);
    cli_put(term, CLI_BOLD, "Also from this text");
    cli_dot(term);
    cli_put_id(term, CLI_DIM, ASSAY_ID_CLAIM, progress->claim.hash, 0);
    cli_dot(term);
    cli_work_put(term, progress);
    cli_end(term);
    cli_put(term, CLI_DIM, "Claim: ");
    cli_put_text(term, CLI_DIM, present_fields_gist(&row.record), CLI_LINE);
    cli_end(term);
    writing->needs_gap = true;
}

static void write_head(struct cli_term *term, const struct fmt_thread *thread)
{
    put_field(term, CLI_BOLD, "", thread->title);
    cli_end(term);
    if (thread->service != NULL) {
        cli_putf(term, CLI_PLAIN, "%s, %zu %s%s", thread->service,
                 thread->post_count, thread->is_transcript ? "turn" : "post",
                 thread->post_count == 1 ? "" : "s");
    }
    if (thread->missing_count > 0) {
        cli_putf(term, CLI_WARN, ", %s%zu more missing",
                 thread->is_missing_more ? "at least " : "",
                 thread->missing_count);
    }
    cli_end(term);
}

static void write_tally(struct cli_term *term, const struct search_marks *marks)
{
    const struct search_tally tally = search_marks_tally(marks);

    cli_putf(term, CLI_PLAIN,
             "Marked passages: %zu that desks quoted from this text, %zu with "
             "the same words as a claim, and %zu perhaps related. The rest was "
             "not checked.",
             tally.counts[SEARCH_DEGREE_HERE], tally.counts[SEARCH_DEGREE_SAME],
             tally.counts[SEARCH_DEGREE_EARLIER] +
                 tally.counts[SEARCH_DEGREE_RELATED]);
    cli_end(term);
}

enum assay_err cli_thread_write(struct cli_term *term,
                                const struct search_marks *marks,
                                const struct present_desk *desk,
                                const struct present_thread_work *work,
                                bool is_brief)
{
    const struct fmt_thread *thread = marks->thread;
    struct writing writing = {
        .term = term,
        .marks = marks,
        .desk = desk,
        .work = work,
        .room = {.ledger = store_view_ledger(marks->view), .view = marks->view},
        .is_brief = is_brief,
        .needs_gap = thread->service != NULL || thread->title.len > 0};
    struct search_stretch stretch = {.post = 0};

    write_head(term, thread);
    for (size_t i = 0; i < thread->post_count; i++) {
        write_post(&writing, i, &stretch);
    }
    for (size_t i = 0; desk != NULL && i < work->count; i++) {
        write_unmarked(&writing, &work->claims[i]);
    }
    if (!is_brief && search_marks_tally(marks).counts[SEARCH_DEGREE_WEAK] > 0) {
        write_weak(&writing);
    }
    write_gap(&writing);
    write_tally(term, marks);
    store_visibility_clear(&writing.room);
    return writing.err;
}
