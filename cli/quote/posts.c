/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Words outside the posts, or with --in-source, are quoted from the saved file
 * like any page. If messages of several days in a chat have the quoted words,
 * the quote gets no day.
 */
#include "posts.h"

#include "../render/chain_words.h"
#include "../report.h"
#include "formats/input/media_type.h"
#include "formats/quote/cut.h"
#include "post.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/utf8.h"
#include "store/url/split.h"
#include "system/array.h"

#include <stdio.h>
#include <unistr.h>

#define LISTED_MAX 5
#define DAY_LEN (sizeof("2026-03-27") - 1)
/* Bytes at the end of a post and the start of the next, by which a quote is
 * known to run across both. */
#define EDGE_LEN 6

struct finding {
    struct cli_posts *posts;
    const struct capture_quotable *page;
    const struct cli_quoter *quoter;
    struct assay_place *place;
    struct fmt_folded typed;
    struct fmt_folded scratch;
    size_t *hits; /* Indexes of posts. */
    size_t count;
    enum assay_err err;
};

static bool has_match(struct finding *finding, const struct fmt_folded *text)
{
    struct fmt_matches matches = {.count = 0};

    if (finding->err == ASSAY_OK) {
        finding->err = fmt_matches_find(text, finding->place, &matches);
    }
    return matches.count > 0;
}

static bool has_quote(struct finding *finding, struct assay_bytes text)
{
    fmt_fold(&finding->scratch, text);
    return text.len > 0 && has_match(finding, &finding->scratch);
}

/* Once for all quotes of a manifest. */
static void fold_posts(struct finding *finding)
{
    struct cli_posts *posts = finding->posts;

    for (size_t i = 0; i < posts->thread.post_count; i++) {
        fmt_fold(&finding->scratch, posts->thread.posts[i].text);
        assay_buffer_add(&posts->folded,
                         assay_buffer_bytes(&finding->scratch.text));
        assay_buffer_add_byte(&posts->folded, 0);
    }
    finding->err = assay_buffer_err(&posts->folded);
}

/* Only posts with the quote's longest word are looked at closely. */
static void find_hits(struct finding *finding)
{
    const struct fmt_thread *thread = &finding->posts->thread;
    const char *folded = (const char *)finding->posts->folded.data;
    char longest[64] = "";

    for (struct assay_bytes rest = assay_buffer_bytes(&finding->typed.text);
         rest.len > 0;) {
        const struct assay_bytes word = store_url_cut(&rest, " ");

        if (word.len > strlen(longest)) {
            (void)snprintf(longest, sizeof(longest), "%.*s", (int)word.len,
                           word.data);
        }
    }
    for (size_t i = 0; finding->err == ASSAY_OK && i < thread->post_count;
         i++) {
        if (strstr(folded, longest) != NULL &&
            has_quote(finding, thread->posts[i].text)) {
            finding->err = SYSTEM_ARRAY_PUSH(finding->hits, finding->count, &i);
        }
        folded += strlen(folded) + 1;
    }
}

static const struct fmt_post *hit_at(const struct finding *finding,
                                     size_t index)
{
    return &finding->posts->thread.posts[finding->hits[index]];
}

static void list_hits(const struct finding *finding)
{
    for (size_t i = 0; i < finding->count && i < LISTED_MAX; i++) {
        const struct fmt_post *post = hit_at(finding, i);

        cli_note("  %.*s  %.*s  %.*s", (int)post->author.len, post->author.data,
                 (int)post->time.len, post->time.data, (int)post->url.len,
                 post->url.data);
    }
}

static void prefer_speaker(struct finding *finding)
{
    const struct assay_bytes speaker = finding->quoter->speaker;
    size_t count = 0;

    for (size_t i = 0; speaker.len > 0 && i < finding->count; i++) {
        if (fmt_author_has_name(hit_at(finding, i)->author, speaker)) {
            finding->hits[count++] = finding->hits[i];
        }
    }
    finding->count = count > 0 ? count : finding->count;
}

/* The address of the first post, or that which was saved, may mean the thread.
 */
static const struct fmt_post *choose(struct finding *finding)
{
    const struct fmt_thread *thread = &finding->posts->thread;
    const struct fmt_post *named =
        fmt_thread_post_at(thread, finding->place->url);
    const char *dashes = finding->quoter->is_manifest ? "" : "--";

    for (size_t i = 0; i < finding->count; i++) {
        if (hit_at(finding, i) == named) {
            return named;
        }
    }
    prefer_speaker(finding);
    if (named != NULL && named != thread->posts &&
        named != fmt_thread_post_at(thread, thread->url)) {
        cli_report("%s: these words are not in the post at that address, but "
                   "in another one:",
                   finding->quoter->where);
    } else if (finding->count > 1 && thread->is_transcript) {
        cli_report("%s: %zu turns have these words. Quote more, or give a "
                   "claim's %sspeaker:",
                   finding->quoter->where, finding->count, dashes);
    } else if (finding->count > 1 && !thread->is_chat) {
        cli_report("%s: %zu posts have these words. Quote more, or give the "
                   "post's address as %surl:",
                   finding->quoter->where, finding->count, dashes);
    } else {
        return hit_at(finding, 0);
    }
    list_hits(finding);
    return NULL;
}

static bool is_across_posts(const struct finding *finding)
{
    const struct assay_bytes typed = assay_buffer_bytes(&finding->typed.text);
    const char *folded = (const char *)finding->posts->folded.data;
    size_t end =
        typed.len; /* Where the quote has the end of the post before. */
    char start[EDGE_LEN + 1];

    for (size_t i = 0; i < finding->posts->thread.post_count; i++) {
        const size_t len = strlen(folded);

        (void)snprintf(start, sizeof(start), "%.*s", EDGE_LEN, folded);
        if (len >= EDGE_LEN && end < typed.len &&
            assay_ascii_find(typed, end + EDGE_LEN, start) < typed.len) {
            return true;
        }
        if (len >= EDGE_LEN) {
            end = assay_ascii_find(typed, 0, folded + len - EDGE_LEN);
        }
        folded += len + 1;
    }
    return false;
}

/* Whether words that no post has would be put into the wrong mouth. */
static bool report_misattribution(struct finding *finding)
{
    const struct fmt_thread *thread = &finding->posts->thread;

    for (size_t i = 0; i < thread->post_count; i++) {
        const struct fmt_post *post = &thread->posts[i];

        if (has_quote(finding, post->quoted)) {
            cli_report(
                "%s: the post by %.*s only quotes these words. Save the page "
                "or post where they were first said, and quote that.",
                finding->quoter->where, (int)post->author.len,
                post->author.data);
            return true;
        }
    }
    if (is_across_posts(finding)) {
        cli_report(
            "%s: these words run across two posts. Quote each post by itself.",
            finding->quoter->where);
        return true;
    }
    return false;
}

static enum cli_exit refuse_absent(struct finding *finding)
{
    const struct fmt_thread *thread = &finding->posts->thread;
    struct assay_buffer all = {0};
    size_t deleted_count = 0;

    for (size_t i = 0; i < thread->post_count; i++) {
        assay_buffer_add(&all, thread->posts[i].text);
        assay_buffer_add_byte(&all, '\n');
        deleted_count += thread->posts[i].is_deleted;
    }
    fmt_fold(&finding->scratch, assay_buffer_bytes(&all));
    if (has_match(finding, &finding->scratch)) {
        cli_report(
            "%s: these words run across two posts. Quote each post by itself.",
            finding->quoter->where);
    } else {
        (void)cli_advice_not_in_text(finding->quoter, finding->page,
                                     &finding->scratch, finding->place);
    }
    if (thread->missing_count + deleted_count > 0) {
        cli_note("The saved thread lacks some posts: %zu missing, %zu deleted.",
                 thread->missing_count, deleted_count);
    }
    assay_buffer_clear(&all);
    return CLI_REFUSED;
}

/* A copy has all of a word or number that its quote cuts, so that readers are
 * told. A PDF may cover that rest, so there such a quote is refused. Gives the
 * words as they were typed if the text lacks them. */
static enum cli_exit words_to_copy(const struct finding *finding,
                                   const struct fmt_folded *folded,
                                   const struct assay_place *quote,
                                   struct assay_bytes *words_out)
{
    const struct assay_bytes text = folded->original;
    struct fmt_matches matches = {.count = 0};

    if (fmt_matches_find(folded, quote, &matches) != ASSAY_OK ||
        matches.count == 0) {
        *words_out = quote->exact;
        return CLI_DONE;
    }
    if (matches.are_cut && capture_quotable_is_pdf(finding->page)) {
        cli_report("%s: the quote cuts a word or number of the PDF in two, and "
                   "readers would not see the rest. Quote whole words.",
                   finding->quoter->where);
        return CLI_REFUSED;
    }
    struct fmt_range range = matches.list[0].exact;

    while (
        range.begin > 0 &&
        (assay_utf8_is_inside(text, range.begin) ||
         fmt_quote_is_cut(text, (struct fmt_range){range.begin, text.len}))) {
        range.begin--;
    }
    while (range.end < text.len &&
           (assay_utf8_is_inside(text, range.end) ||
            fmt_quote_is_cut(text, (struct fmt_range){0, range.end}))) {
        range.end++;
    }
    *words_out = assay_ascii_slice(text, range.begin, range.end);
    return CLI_DONE;
}

static enum cli_exit cut_to_quote(struct finding *finding,
                                  struct fmt_post *message)
{
    fmt_fold(&finding->scratch, message->text);
    const enum cli_exit code = words_to_copy(finding, &finding->scratch,
                                             finding->place, &message->text);

    finding->place->prefix = ASSAY_BYTES_NONE;
    finding->place->suffix = ASSAY_BYTES_NONE;
    return code;
}

/* Settles the quote in the capture that post describes. */
static enum cli_exit settle_in_copy(struct finding *finding,
                                    struct assay_buffer *words, bool has_told,
                                    struct cli_post *post)
{
    struct capture_quotable page = {.text = &finding->scratch};
    struct cli_quoter quoter = *finding->quoter;
    struct assay_place *place = finding->place;

    /* The address that was typed last goes first. */
    if (post->is_private && place->url.len > 0) {
        post->capture.url = ASSAY_BYTES_NONE;
    }
    if (post->capture.url.len > 0) {
        place->url = post->capture.url;
    }
    page.saved.page =
        (struct assay_page){.media_type = post->capture.media_type,
                            .bytes = post->text,
                            .text = post->text};
    assay_reading_root(post->text, page.saved.page.root);
    page.saved.marked = page.saved.page;
    page.saved.shown = post->text;
    fmt_fold(&finding->scratch, post->text);
    quoter.is_trial |= has_told;
    quoter.is_in_source = false; /* A copy has no source but its text. */
    return cli_quote_settle(&page, &quoter, place, words);
}

/* A saved forum's names and links are signed only if a member types them. */
static void tell_of_author(const struct finding *finding,
                           const struct fmt_post *from)
{
    const struct fmt_thread *thread = &finding->posts->thread;

    if (finding->posts->is_original && !thread->is_chat &&
        !thread->is_transcript && from->author.len > 0 &&
        !finding->quoter->is_trial) {
        cli_note("The post is by %.*s%s%.*s. Its author and address are signed "
                 "only if you give them yourself.",
                 (int)from->author.len, from->author.data,
                 from->url.len > 0 ? ", at " : "", (int)from->url.len,
                 from->url.data);
    }
}

static enum cli_exit settle_in(struct finding *finding, struct fmt_post from,
                               struct assay_buffer *words,
                               struct cli_post *post)
{
    /* A PDF may cover the rest of a turn. */
    if ((cli_posts_are_private(finding->posts) || from.is_for_signed_in ||
         capture_pdf_is(finding->posts->file.media_type)) &&
        cut_to_quote(finding, &from) != CLI_DONE) {
        return CLI_REFUSED;
    }
    const enum cli_exit code = cli_post_describe(finding->posts, &from, post);

    tell_of_author(finding, &from);
    return code == CLI_DONE ? settle_in_copy(finding, words, false, post)
                            : code;
}

/* For a private file without posts. The quote is first settled in the file. */
static enum cli_exit settle_in_excerpt(struct finding *finding,
                                       const struct capture_quotable *page,
                                       struct assay_buffer *words,
                                       struct cli_post *post)
{
    const struct cli_posts *posts = finding->posts;
    struct assay_place *place = finding->place;
    struct assay_place found = *place;
    struct assay_buffer found_words = {0};
    struct cli_quoter quoter = *finding->quoter;
    const bool is_checked = page->problem == NULL && !quoter.is_in_source;

    quoter.is_for_copy = true;
    enum cli_exit code = cli_quote_settle(page, &quoter, &found, &found_words);
    const struct assay_place quote = {
        .exact = found.exact, .prefix = found.prefix, .suffix = found.suffix};
    struct assay_bytes copied = ASSAY_BYTES_NONE;

    if (code == CLI_DONE && is_checked) {
        code = words_to_copy(finding, page->text, &quote, &copied);
    }
    if (code == CLI_DONE) {
        code = is_checked ? cli_post_of_excerpt(posts, copied, post)
                          : cli_post_of_private(posts, post);
    }
    assay_buffer_clear(&found_words);
    /* Typed words were not checked. The note that stands for the file is not
     * signed as text, so that nobody looks for them in it. */
    if (code != CLI_DONE || !is_checked) {
        post->capture.media_type = assay_bytes_of("application/octet-stream");
        return code;
    }
    if (post->text.len == quote.exact.len) {
        place->exact = post->text;
    }
    place->prefix = ASSAY_BYTES_NONE;
    place->suffix = ASSAY_BYTES_NONE;
    place->page = found.page;
    return settle_in_copy(finding, words, true, post);
}

/* Words that a transcript has once, or that no turn has, are quoted from the
 * file. Others were joined from cues, or repeat there as captions roll. */
static bool is_in_file(struct finding *finding,
                       const struct capture_quotable *page)
{
    struct fmt_matches matches = {.count = 0};

    if (finding->err == ASSAY_OK && page->problem == NULL) {
        finding->err = fmt_matches_find(page->text, finding->place, &matches);
    }
    return finding->err == ASSAY_OK &&
           ((matches.count == 1 && !finding->posts->thread.has_time_labels) ||
            finding->count == 0);
}

static enum cli_exit settle_in_transcript(struct finding *finding,
                                          const struct capture_quotable *page,
                                          struct assay_buffer *words,
                                          struct cli_post *post)
{
    const enum cli_exit code =
        cli_posts_are_private(finding->posts)
            ? settle_in_excerpt(finding, page, words, post)
            : cli_quote_settle(page, finding->quoter, finding->place, words);

    if (code != CLI_DONE || finding->count != 1) {
        return code;
    }
    const struct fmt_post *turn = hit_at(finding, 0);

    if (capture_quotable_covers(page, turn->author)) {
        return CLI_DONE;
    }
    const bool needs_note = turn->author.len > 0 &&
                            finding->quoter->speaker.len == 0 &&
                            !finding->quoter->is_trial;

    /* One word before a colon may be a heading, such as "Claim" or "Fact". */
    if (turn->moment.len == 0 &&
        assay_ascii_until(turn->author, 0, " ") == turn->author.len) {
        if (needs_note) {
            cli_note("The words follow \"%.*s:\". If that is who said them, "
                     "give the name as the speaker.",
                     (int)turn->author.len, turn->author.data);
        }
        return CLI_DONE;
    }
    if (needs_note) {
        cli_note("The words are taken to be those of \"%.*s\". Check that this "
                 "is who said them.",
                 (int)turn->author.len, turn->author.data);
    }
    return cli_post_set_speaker(post, turn->author);
}

/* Of a chat's messages with the same words, nobody knows which one is meant. */
static bool is_of_one_day(const struct finding *finding)
{
    const struct assay_bytes day =
        assay_ascii_slice(hit_at(finding, 0)->time, 0, DAY_LEN);

    for (size_t i = 1; i < finding->count; i++) {
        if (!assay_bytes_equal(
                day, assay_ascii_slice(hit_at(finding, i)->time, 0, DAY_LEN))) {
            return false;
        }
    }
    return true;
}

static enum cli_exit settle_in_hit(struct finding *finding,
                                   const struct capture_quotable *page,
                                   struct assay_buffer *words,
                                   struct cli_post *post)
{
    const struct fmt_post *chosen = choose(finding);

    if (chosen == NULL) {
        return CLI_REFUSED;
    }
    struct fmt_post from = *chosen;

    from.author = capture_quotable_covers(page, from.author) ? ASSAY_BYTES_NONE
                                                             : from.author;
    if (finding->posts->thread.is_chat && !is_of_one_day(finding)) {
        cli_note("Messages of several days have these words, so the quote gets "
                 "no date. Quote more, or give the date yourself.");
        from.time = ASSAY_BYTES_NONE;
    }
    return settle_in(finding, from, words, post);
}

static enum cli_exit settle(struct finding *finding,
                            const struct capture_quotable *page,
                            struct assay_buffer *words, struct cli_post *post)
{
    struct assay_place *place = finding->place;
    const struct assay_place typed = *place;

    find_hits(finding);
    if (finding->posts->thread.is_transcript && is_in_file(finding, page)) {
        return settle_in_transcript(finding, page, words, post);
    }
    const bool is_outside = finding->count == 0 && page->problem == NULL &&
                            has_match(finding, page->text);

    /* The prefix or suffix may be the author's name, or in the next post. */
    if (is_outside) {
        place->prefix = ASSAY_BYTES_NONE;
        place->suffix = ASSAY_BYTES_NONE;
        find_hits(finding);
    }
    if (finding->err != ASSAY_OK) {
        return cli_report_err(finding->quoter->where, finding->err, NULL);
    }
    if (finding->count == 0 && report_misattribution(finding)) {
        return CLI_REFUSED;
    }
    if (is_outside && finding->count != 1) {
        const struct fmt_post whole = {.text = page->text->original};

        *place = typed;
        return cli_posts_are_private(finding->posts)
                   ? settle_in(finding, whole, words, post)
                   : cli_quote_settle(page, finding->quoter, place, words);
    }
    return finding->count == 0 ? refuse_absent(finding)
                               : settle_in_hit(finding, page, words, post);
}

bool cli_posts_are_private(const struct cli_posts *posts)
{
    return posts->thread.is_chat || posts->is_original;
}

static bool is_ascii(struct assay_bytes text)
{
    return u8_mbsnlen(text.data, text.len) == text.len;
}

static enum cli_exit refuse_encoding(const struct cli_quoter *quoter)
{
    cli_report("%s: the saved file is not UTF-8 and names no encoding, so its "
               "letters can't be read. Save it as UTF-8, or capture it with "
               "--media-type \"text/plain; charset=windows-1252\" (for a page: "
               "text/html) and the name of its encoding.",
               quoter->where);
    return CLI_REFUSED;
}

static enum cli_exit
settle_anywhere(struct cli_posts *posts, const struct capture_quotable *page,
                const struct cli_quoter *quoter, struct assay_place *place,
                struct assay_buffer *words, struct cli_post *post)
{
    struct finding finding = {
        .posts = posts, .page = page, .quoter = quoter, .place = place};
    const bool has_posts = posts->thread.post_count > 0;

    if (!cli_posts_are_private(posts) && (!has_posts || quoter->is_in_source)) {
        return cli_quote_settle(page, quoter, place, words);
    }
    if (posts->folded.len == 0) {
        fold_posts(&finding);
    }
    fmt_fold(&finding.typed, place->exact);
    enum cli_exit code = has_posts
                             ? settle(&finding, page, words, post)
                             : settle_in_excerpt(&finding, page, words, post);

    /* Posts are read without the styles of their page. */
    if (code == CLI_DONE && has_posts && post->text.len > 0 &&
        (capture_quotable_is_pdf(page) || page->saved.styles.adds_marks ||
         page->saved.styles.formulas.len > 0)) {
        code = cli_quote_compare(page, quoter, cli_place_words(place).exact);
    }
    fmt_folded_clear(&finding.typed);
    fmt_folded_clear(&finding.scratch);
    free(finding.hits);
    return code;
}

enum cli_exit
cli_posts_settle(struct cli_posts *posts, const struct capture_quotable *page,
                 const struct cli_quoter *quoter, struct assay_place *place,
                 struct assay_buffer *words, struct cli_post *post)
{
    const bool is_unclear =
        page->problem == nullptr &&
        fmt_media_is_encoding_unclear(page->saved.page.media_type,
                                      page->saved.page.bytes);

    if (is_unclear && !is_ascii(place->exact)) {
        return refuse_encoding(quoter);
    }
    const enum cli_exit code =
        settle_anywhere(posts, page, quoter, place, words, post);

    /* The words around a quote are signed, too, and so is a post's copy. */
    return code == CLI_DONE && is_unclear &&
                   !(is_ascii(assay_buffer_bytes(words)) &&
                     is_ascii(post->text) && is_ascii(post->capture.author) &&
                     is_ascii(post->capture.title))
               ? refuse_encoding(quoter)
               : code;
}

void cli_posts_clear(struct cli_posts *posts)
{
    fmt_thread_clear(&posts->thread);
    assay_buffer_clear(&posts->folded);
}
