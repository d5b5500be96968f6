/* SPDX-License-Identifier: Apache-2.0 */
#include "thread_pick.h"

#include "../interrupt.h"
#include "../query/search_options.h"
#include "../render/work.h"
#include "../report.h"
#include "formats/quote/matches.h"
#include "formats/text/characters.h"
#include "protocol/reading/ascii.h"
#include "search/marks/marks.h"
#include "search/marks/split.h"

/* A choice is one digit. */
#define CHOICES_MAX 9

struct choices {
    struct cli_pick list[CHOICES_MAX];
    size_t count;
    bool has_more;
    bool has_claims; /* Of a sentence, whether they can be chosen or not. */
};

bool cli_answer_read(const char *question, struct cli_answer *answer_out)
{
    cli_interrupt_finish();
    cli_interrupt_release();
    (void)fflush(stdout);
    if (!cli_answers_are_over()) {
        (void)fprintf(stderr, "%s: ", question);
    }
    if (fgets(answer_out->text, sizeof(answer_out->text), stdin) == nullptr) {
        answer_out->text[0] = '\0';
    }
    fmt_chars_trim(answer_out->text);
    return answer_out->text[0] != '\0';
}

bool cli_answers_are_over()
{
    return feof(stdin) || ferror(stdin);
}

/* NULL if the person chooses none. */
static const struct cli_pick *choose(const struct choices *choices)
{
    struct cli_answer answer;

    while (cli_answer_read("Its number (Enter to go back)", &answer)) {
        const size_t index = (size_t)(answer.text[0] - '1');

        if (answer.text[1] == '\0' && index < choices->count) {
            return &choices->list[index];
        }
        cli_note("Give a number from 1 to %zu.", choices->count);
    }
    return nullptr;
}

static void add_choice(struct choices *choices, struct cli_pick pick)
{
    const struct cli_pick *last =
        choices->count > 0 ? &choices->list[choices->count - 1] : nullptr;

    if (last != nullptr && last->post == pick.post &&
        last->range.begin == pick.range.begin) {
        return;
    }
    choices->has_more |= choices->count == CHOICES_MAX;
    if (!choices->has_more) {
        choices->list[choices->count++] = pick;
    }
}

/* Words in quotation marks are taken as they are, others with their sentence.
 */
static enum assay_err find_sentences(const struct fmt_thread *thread,
                                     struct assay_bytes typed,
                                     struct choices *found)
{
    const bool is_exact = typed.len > 2 && typed.data[0] == '"' &&
                          typed.data[typed.len - 1] == '"';
    const struct assay_place words = {
        .exact = is_exact ? assay_ascii_slice(typed, 1, typed.len - 1) : typed};
    struct search_sentences sentences = {};
    struct fmt_folded folded = {};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && !found->has_more && i < thread->post_count; i++) {
        const struct fmt_post *post = &thread->posts[i];
        struct fmt_matches matches = {};

        fmt_fold(&folded, post->text);
        err = fmt_matches_find(&folded, &words, &matches);
        if (err == ASSAY_OK && matches.count > 0) {
            err = search_sentences_split(&sentences, post->layout);
        }
        for (size_t n = 0;
             err == ASSAY_OK && n < matches.count && n < FMT_MATCHES_MAX; n++) {
            struct cli_pick pick = {.post = post,
                                    .range = matches.list[n].exact};

            if (!is_exact && sentences.count > 0) {
                pick.range = search_sentences_around(&sentences, pick.range);
            }
            add_choice(found, pick);
        }
        found->has_more |= matches.count > FMT_MATCHES_MAX;
    }
    search_sentences_clear(&sentences);
    fmt_folded_clear(&folded);
    return err;
}

static void show_sentences(const struct choices *found)
{
    struct cli_term term;

    cli_term_open(&term, stderr, nullptr);
    for (size_t i = 0; i < found->count; i++) {
        const struct cli_pick *pick = &found->list[i];

        if (found->count > 1) {
            cli_putf(&term, CLI_BOLD, "%zu. ", i + 1);
        }
        cli_put(&term, CLI_PLAIN, "\u201c");
        cli_put_text(&term, CLI_PLAIN,
                     assay_ascii_slice(pick->post->text, pick->range.begin,
                                       pick->range.end),
                     CLI_LINE);
        cli_put(&term, CLI_PLAIN, "\u201d");
        cli_dot(&term);
        cli_put_text(&term, CLI_DIM, pick->post->author, CLI_LINE);
        cli_end(&term);
    }
    cli_term_close(&term);
}

/* Shows a claim that has the words, with a number if it can be gone on with. */
static void offer_claim(struct cli_term *term,
                        const struct search_claim_mark *mark,
                        const struct present_progress *progress,
                        struct choices *choices)
{
    if ((progress->step <= PRESENT_STEP_WRITING ||
         progress->step == PRESENT_STEP_ELSEWHERE) &&
        !progress->is_change && choices->count + 1 < CHOICES_MAX) {
        choices->list[choices->count++] =
            (struct cli_pick){.has_claim = true, .claim = mark->claim};
        cli_putf(term, CLI_BOLD, "%zu. ", choices->count);
        cli_put(term, CLI_PLAIN, "Go on with: ");
    } else {
        cli_put(term, CLI_PLAIN, "These words have a check: ");
    }
    cli_put_text(term, CLI_PLAIN, mark->words.text, CLI_LINE);
    cli_dot(term);
    cli_work_put(term, progress);
    cli_end(term);
    choices->has_claims = true;
}

static enum assay_err offer_claims(const struct present_desk *desk,
                                   struct search_marks *marks,
                                   const struct cli_pick *pick,
                                   struct choices *choices)
{
    struct cli_term term;
    enum assay_err err = search_marks_find(marks);

    cli_term_open(&term, stderr, nullptr);
    for (size_t i = 0; err == ASSAY_OK && i < marks->count; i++) {
        const struct search_claim_mark *mark = &marks->list[i];
        const struct search_hit *hit = nullptr;
        struct present_progress progress;

        if (!search_degree_shows_rating(mark->degree) ||
            mark->range.end <= pick->range.begin ||
            mark->range.begin >= pick->range.end) {
            continue;
        }
        err = search_marks_hit(marks, mark, &hit);
        if (err == ASSAY_OK) {
            err = present_progress_of(desk, hit->check, &progress);
        }
        if (err == ASSAY_OK) {
            offer_claim(&term, mark, &progress, choices);
        }
    }
    if (choices->has_claims) {
        cli_putf(&term, CLI_BOLD, "%zu. ", choices->count + 1);
        cli_put(&term, CLI_PLAIN, "Enter another claim");
        cli_end(&term);
    }
    choices->list[choices->count++] = *pick;
    cli_term_close(&term);
    return err;
}

/* Nobody is to enter a claim twice. CLI_NO if the person goes back. */
static enum cli_exit pick_claim(struct cli_context *context,
                                const struct assay_id *team,
                                struct fmt_thread thread, struct cli_pick *pick)
{
    struct cli_search search = {};
    struct choices choices = {};
    enum cli_exit code =
        cli_search_begin(&search, context, &(struct cli_args){});
    const struct present_desk desk = {.team = *team,
                                      .now_s = context->now_s,
                                      .view = search.view,
                                      .unmasked = search.view};
    struct search_marks marks = {.view = search.view,
                                 .asker = search.asker,
                                 .thread = &thread,
                                 .sentences_max = SIZE_MAX - 1};

    thread.posts += pick->post - thread.posts;
    thread.post_count = 1;
    if (code == CLI_DONE) {
        code = cli_context_err(context,
                               offer_claims(&desk, &marks, pick, &choices));
    }
    search_marks_clear(&marks);
    cli_search_end(&search);
    if (code != CLI_DONE || !choices.has_claims) {
        return code;
    }
    const struct cli_pick *chosen = choose(&choices);

    *pick = chosen != nullptr ? *chosen : *pick;
    return chosen != nullptr ? CLI_DONE : CLI_NO;
}

enum cli_exit cli_thread_pick(struct cli_context *context,
                              const struct assay_id *team,
                              const struct fmt_thread *thread,
                              struct cli_pick *pick_out)
{
    struct cli_answer words;
    enum cli_exit code = CLI_NO;

    while (code == CLI_NO &&
           cli_answer_read("\nSome words of a sentence to check (Enter to end)",
                           &words)) {
        struct choices found = {};
        const enum assay_err err =
            find_sentences(thread, assay_bytes_of(words.text), &found);

        if (err != ASSAY_OK) {
            return cli_report_err("the text", err, nullptr);
        }
        if (found.count == 0 || found.has_more) {
            cli_note(found.has_more
                         ? "Many sentences have these words. Type more of them."
                         : "The text doesn't have these words. Copy some from "
                           "one post.");
            continue;
        }
        show_sentences(&found);
        const struct cli_pick *chosen =
            found.count == 1 ? found.list : choose(&found);

        if (chosen != nullptr) {
            *pick_out = *chosen;
            code = pick_claim(context, team, *thread, pick_out);
        }
    }
    return code;
}
