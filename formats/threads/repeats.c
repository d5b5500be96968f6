/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Comparing each reply with all posts before it would take quadratic time. So
 * there are three passes. The first lists the passages that are set off by
 * quotation marks or italics, and sorts their folded words into a table of
 * phrases. The second reads each post once, and looks every position up in that
 * table; a filter on the first bytes rules most positions out. The third pass
 * moves the passages that were found.
 *
 * Each phrase has a list of its passages in reading order. A passage leaves the
 * list when it is found, or when its own post is reached. Links are numbers
 * from 1, and 0 ends a list.
 *
 * A paragraph or line is not its author's own if it stands wholly in quotation
 * marks or italics, and repeats somebody else's post above it. In Discourse and
 * in chats, any earlier post counts. On the page of an unknown forum, quoted
 * words can't be told from the page's own.
 */
#include "repeats.h"

#include "../quote/fold.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>

/* Shorter words, such as "no" in italics, are anybody's. */
#define KEY_LEN sizeof(uint64_t)
#define FILTER_BITS 18

struct passage {
    size_t post;
    struct fmt_range place; /* In that post's layout. */
    struct fmt_range words; /* In the search's words. */
    size_t next;
    bool is_repeat;
};

struct phrase {
    struct assay_bytes words;
    size_t first; /* Of its passages. */
};

struct search {
    struct fmt_collector *collector;
    struct passage *passages; /* A paragraph comes before its lines. */
    size_t count;
    struct assay_buffer words;   /* Of all passages, folded. */
    struct assay_buffer italics; /* Of one post: sorted struct assay_bytes. */
    struct fmt_folded folded;
    struct phrase *phrases; /* Sorted, each once. */
    size_t phrase_count;
    bool *filter;
    size_t *ends; /* For each post, the first later one that is no reply. */
};

static bool is_of_word(uint32_t code_point)
{
    return uc_is_general_category_withtable(code_point, UC_CATEGORY_MASK_L |
                                                            UC_CATEGORY_MASK_N);
}

/* Messengers and Markdown write italics with the last two. */
static bool sets_off(uint32_t code_point)
{
    return uc_is_property_quotation_mark(code_point) || code_point == '_' ||
           code_point == '*';
}

/* A text from its first letter or digit to its last. */
static struct assay_bytes core_of(struct assay_bytes text, bool *has_marks_out)
{
    struct fmt_range core = {0, 0};
    bool opens = false;
    bool closes = false;

    for (size_t pos = 0; pos < text.len;) {
        const size_t begin = pos;
        const uint32_t code_point = assay_text_next(text, &pos);

        if (is_of_word(code_point)) {
            core = (struct fmt_range){core.end == 0 ? begin : core.begin, pos};
            closes = false;
        } else if (sets_off(code_point)) {
            opens |= core.end == 0;
            closes = true;
        }
    }
    *has_marks_out = opens && closes;
    return assay_ascii_slice(text, core.begin, core.end);
}

static int compare_texts(const void *a, const void *b)
{
    const struct assay_bytes *first = a;
    const struct assay_bytes *second = b;
    const int order =
        memcmp(first->data, second->data,
               first->len < second->len ? first->len : second->len);

    return order != 0 ? order : system_array_order(first->len, second->len);
}

static int compare_phrases(const void *a, const void *b)
{
    const struct phrase *first = a;
    const struct phrase *second = b;
    const int order = compare_texts(&first->words, &second->words);

    return order != 0 ? order : system_array_order(first->first, second->first);
}

static void sort_italics(struct search *search, struct assay_bytes rest)
{
    bool has_marks = false;

    search->italics.len = 0;
    while (rest.len > 0) {
        const struct assay_bytes core =
            core_of(assay_ascii_line(&rest), &has_marks);

        SYSTEM_ARRAY_ADD(&search->italics, core);
    }
    (void)system_array_unique(&search->italics, sizeof(rest), compare_texts);
}

static struct assay_bytes fold(struct search *search, struct assay_bytes text)
{
    fmt_fold(&search->folded, text);
    fmt_collector_fail(search->collector,
                       assay_buffer_err(&search->folded.text));
    return assay_buffer_bytes(&search->folded.text);
}

static void list_if_set_off(struct search *search, size_t post,
                            struct fmt_range place)
{
    struct fmt_collector *collector = search->collector;
    const struct assay_bytes text = assay_ascii_slice(
        collector->posts[post].post.text, place.begin, place.end);
    bool has_marks = false;
    const struct assay_bytes core = core_of(text, &has_marks);

    if (!has_marks && !system_array_has(&search->italics, &core, sizeof(core),
                                        compare_texts)) {
        return;
    }
    const struct assay_bytes words = fold(search, core);
    const struct passage passage = {
        .post = post,
        .place = place,
        .words = {search->words.len, search->words.len + words.len}};

    if (words.len >= KEY_LEN &&
        fmt_collector_spend(collector, sizeof(passage))) {
        assay_buffer_add(&search->words, words);
        fmt_collector_fail(
            collector,
            SYSTEM_ARRAY_PUSH(search->passages, search->count, &passage));
    }
}

static void list_passages(struct search *search, size_t post)
{
    const struct fmt_collected *entry = &search->collector->posts[post];
    const struct assay_bytes layout = entry->post.layout;

    sort_italics(search, entry->italics);
    for (size_t pos = 0, end = 0; pos < layout.len; pos = end + 1) {
        end = assay_ascii_until(layout, pos, "\n\f");
        if (assay_ascii_at(layout, end) == '\n' &&
            (pos == 0 || layout.data[pos - 1] == '\f')) {
            list_if_set_off(
                search, post,
                (struct fmt_range){pos, assay_ascii_until(layout, end, "\f")});
        }
        list_if_set_off(search, post, (struct fmt_range){pos, end});
    }
}

static bool *filter_at(const struct search *search, const uint8_t *words)
{
    uint64_t key = 0;

    memcpy(&key, words, KEY_LEN);
    return &search->filter[(key * UINT64_C(0x9e3779b97f4a7c15)) >>
                           (64 - FILTER_BITS)];
}

static void sort_phrases(struct search *search)
{
    const struct assay_bytes all = assay_buffer_bytes(&search->words);
    struct phrase *phrases = search->phrases;

    for (size_t i = 0; i < search->count; i++) {
        const struct fmt_range words = search->passages[i].words;

        phrases[i] = (struct phrase){
            assay_ascii_slice(all, words.begin, words.end), i + 1};
        *filter_at(search, phrases[i].words.data) = true;
    }
    qsort(phrases, search->count, sizeof(*phrases), compare_phrases);
    search->phrase_count = 1;
    for (size_t i = 1; i < search->count; i++) {
        if (assay_bytes_equal(phrases[i - 1].words, phrases[i].words)) {
            search->passages[phrases[i - 1].first - 1].next = phrases[i].first;
        } else {
            phrases[search->phrase_count++] = phrases[i];
        }
    }
}

/* Any later post may answer one that has no parent here. */
static void find_ends(struct search *search)
{
    const struct fmt_collector *collector = search->collector;
    const struct fmt_collected *posts = collector->posts;

    for (size_t i = collector->count; i-- > 0;) {
        size_t end = i + 1;

        while (end < collector->count && posts[i].post.id.len > 0 &&
               assay_bytes_equal(posts[end].post.parent, posts[i].post.id)) {
            end = search->ends[end];
        }
        search->ends[i] = end;
    }
    for (size_t i = 0, next_root = 0; i < collector->count; i++) {
        if (i == next_root || collector->order != FMT_POSTS_AS_TREE) {
            next_root = search->ends[i];
            search->ends[i] = collector->count;
        }
    }
}

/* A post has the phrase, so the replies to that post repeat it. */
static void note_found(struct search *search, size_t post,
                       struct phrase *phrase)
{
    const struct fmt_collected *posts = search->collector->posts;

    while (phrase->first != 0 &&
           search->passages[phrase->first - 1].post < search->ends[post]) {
        struct passage *passage = &search->passages[phrase->first - 1];
        const struct assay_bytes author = posts[passage->post].post.author;
        const bool is_own = author.len > 0 &&
                            assay_bytes_equal(author, posts[post].post.author);

        passage->is_repeat = passage->post > post && !is_own;
        phrase->first = passage->next;
    }
}

/* The first of some phrases whose byte at pos is at least that one. */
static size_t first_with(const struct search *search, struct fmt_range among,
                         size_t pos, int byte)
{
    while (among.begin < among.end) {
        const size_t middle = among.begin + (among.end - among.begin) / 2;

        if (assay_ascii_at(search->phrases[middle].words, pos) < byte) {
            among.begin = middle + 1;
        } else {
            among.end = middle;
        }
    }
    return among.begin;
}

/* Finds the phrases with which a rest of a post's folded text begins. */
static void look_up(struct search *search, size_t post, struct assay_bytes rest)
{
    struct fmt_range among = {0, search->phrase_count};
    size_t pos = 0;

    for (; pos < rest.len && among.begin < among.end; pos++) {
        among.begin = first_with(search, among, pos, rest.data[pos]);
        among.end = first_with(search, among, pos, rest.data[pos] + 1);
        if (among.begin < among.end &&
            search->phrases[among.begin].words.len == pos + 1) {
            note_found(search, post, &search->phrases[among.begin]);
        }
    }
    (void)fmt_collector_spend(search->collector, pos / KEY_LEN);
}

static void find_repeats(struct search *search)
{
    const size_t last = search->passages[search->count - 1].post;

    sort_phrases(search);
    find_ends(search);
    for (size_t post = 0; post < last && search->collector->err == ASSAY_OK;
         post++) {
        const struct assay_bytes text =
            fold(search, search->collector->posts[post].post.text);

        for (size_t pos = 0;
             pos + KEY_LEN <= text.len && search->collector->err == ASSAY_OK;
             pos++) {
            if (*filter_at(search, text.data + pos)) {
                look_up(search, post, assay_ascii_slice(text, pos, text.len));
            }
        }
    }
}

static void add_layout(struct assay_lines *lines, struct assay_bytes layout)
{
    for (size_t pos = 0, end = 0; pos < layout.len; pos = end + 1) {
        end = assay_ascii_until(layout, pos, "\n\f");
        assay_lines_add(lines, assay_ascii_slice(layout, pos, end));
        assay_lines_break(lines);
        if (assay_ascii_at(layout, end) != '\n') {
            assay_lines_end_paragraph(lines);
        }
    }
    assay_lines_end_paragraph(lines);
}

/* Moves the repeats of one post from a passage on. Returns the next post's. */
static size_t move_repeats(const struct search *search, size_t index)
{
    struct fmt_collector *collector = search->collector;
    const size_t owner = search->passages[index].post;
    struct fmt_post *post = &collector->posts[owner].post;
    size_t done = 0;

    add_layout(&collector->quoted, post->quoted);
    for (; index < search->count && search->passages[index].post == owner;
         index++) {
        const struct fmt_range place = search->passages[index].place;

        if (search->passages[index].is_repeat && place.begin >= done) {
            add_layout(&collector->own,
                       assay_ascii_slice(post->layout, done, place.begin));
            add_layout(&collector->quoted,
                       assay_ascii_slice(post->layout, place.begin, place.end));
            done = place.end;
        }
    }
    add_layout(&collector->own,
               assay_ascii_slice(post->layout, done, post->layout.len));
    fmt_collector_give_words(collector, post);
    return index;
}

void fmt_repeats_move(struct fmt_collector *collector)
{
    struct search search = {.collector = collector};

    for (size_t i = 1; i < collector->count && collector->err == ASSAY_OK;
         i++) {
        list_passages(&search, i);
    }
    if (search.count > 0) {
        search.phrases = calloc(search.count, sizeof(*search.phrases));
        search.filter =
            calloc((size_t)1 << FILTER_BITS, sizeof(*search.filter));
        search.ends = calloc(collector->count, sizeof(*search.ends));
        if (search.phrases == NULL || search.filter == NULL ||
            search.ends == NULL || search.words.has_failed) {
            fmt_collector_fail(collector, ASSAY_E_NOMEM);
        } else {
            find_repeats(&search);
        }
    }
    for (size_t i = 0; i < search.count && collector->err == ASSAY_OK;) {
        i = search.passages[i].is_repeat ? move_repeats(&search, i) : i + 1;
    }
    fmt_collector_fail(collector, assay_buffer_err(&search.italics));
    free(search.passages);
    free(search.phrases);
    free(search.filter);
    free(search.ends);
    assay_buffer_clear(&search.words);
    assay_buffer_clear(&search.italics);
    fmt_folded_clear(&search.folded);
}
