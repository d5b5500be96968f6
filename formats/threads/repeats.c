/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Comparing each reply with all posts before it would take quadratic time. So
 * there are three passes. The first lists the passages that are set off by
 * quotation marks or italics, and files them under the first bytes of their
 * folded words. The second reads each post once, and looks every position up in
 * that table. A passage leaves the table when it is found, or when its own post
 * is reached. The third pass moves the passages that were found.
 *
 * Links in the table are numbers from 1, and 0 ends a list. Each list is in
 * reading order.
 */
#include "repeats.h"

#include "../quote/fold.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>

/* Shorter words, such as "no" in italics, are anybody's. */
#define KEY_LEN sizeof(uint64_t)
#define SLOT_BITS 16

struct passage {
    size_t post;
    struct fmt_range place; /* In that post's layout. */
    struct fmt_range words; /* In the search's words. */
    size_t next;
    bool is_repeat;
};

struct search {
    struct fmt_collector *collector;
    struct passage *passages; /* A paragraph comes before its lines. */
    size_t count;
    struct assay_buffer words;   /* Of all passages, folded. */
    struct assay_buffer italics; /* Of one post: sorted struct assay_bytes. */
    struct fmt_folded folded;
    size_t *slots;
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

    return first->len != second->len
               ? system_array_order(first->len, second->len)
               : memcmp(first->data, second->data, first->len);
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

static size_t *slot_of(const struct search *search, const uint8_t *words)
{
    uint64_t key = 0;

    memcpy(&key, words, KEY_LEN);
    return &search->slots[(key * UINT64_C(0x9e3779b97f4a7c15)) >>
                          (64 - SLOT_BITS)];
}

static void file_passages(struct search *search)
{
    for (size_t number = search->count; number > 0; number--) {
        struct passage *passage = &search->passages[number - 1];
        size_t *slot =
            slot_of(search, search->words.data + passage->words.begin);

        passage->next = *slot;
        *slot = number;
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

static bool begins_with(const struct search *search, struct assay_bytes text,
                        struct fmt_range words)
{
    size_t len = 0;

    while (len < text.len && words.begin + len < words.end &&
           text.data[len] == search->words.data[words.begin + len]) {
        len++;
    }
    return fmt_collector_spend(search->collector, 1 + len / KEY_LEN) &&
           words.begin + len == words.end;
}

/* Finds the passages with which a rest of a post's folded text begins. */
static void look_up(struct search *search, size_t post, struct assay_bytes rest)
{
    size_t *link = slot_of(search, rest.data);

    while (*link != 0 && search->collector->err == ASSAY_OK) {
        struct passage *passage = &search->passages[*link - 1];

        if (passage->post >= search->ends[post]) {
            return;
        }
        passage->is_repeat =
            passage->post > post && begins_with(search, rest, passage->words);
        if (passage->is_repeat || passage->post <= post) {
            *link = passage->next;
        } else {
            link = &passage->next;
        }
    }
}

static void find_repeats(struct search *search)
{
    const size_t last = search->passages[search->count - 1].post;

    file_passages(search);
    find_ends(search);
    for (size_t post = 0; post < last && search->collector->err == ASSAY_OK;
         post++) {
        const struct assay_bytes text =
            fold(search, search->collector->posts[post].post.text);

        for (size_t pos = 0; pos + KEY_LEN <= text.len; pos++) {
            look_up(search, post, assay_ascii_slice(text, pos, text.len));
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
        search.slots = calloc((size_t)1 << SLOT_BITS, sizeof(*search.slots));
        search.ends = calloc(collector->count, sizeof(*search.ends));
        if (search.slots == NULL || search.ends == NULL ||
            search.words.has_failed) {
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
    free(search.slots);
    free(search.ends);
    assay_buffer_clear(&search.words);
    assay_buffer_clear(&search.italics);
    fmt_folded_clear(&search.folded);
}
