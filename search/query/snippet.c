/* SPDX-License-Identifier: Apache-2.0 */
#include "snippet.h"

#include "../words/words.h"
#include "protocol/utf8.h"
#include "system/array.h"

/* Bytes of a passage, and of its part before the first mark. */
#define PASSAGE_LEN 240
#define LEAD_LEN 60

/* A claim is shown whole unless it is much longer than a sentence. */
#define WHOLE_CLAIM_LEN 1200

/* Finds of each phrase that compete for the passage. */
#define FINDS_MAX 128

struct find {
    uint64_t first; /* The number of its first word; finds are sorted by it. */
    size_t phrase;
    struct search_mark mark;
};

/* Adds the finds in a field; returns how many phrases have one. */
static size_t find_all(struct search_pattern *pattern,
                       const struct search_field_text *field,
                       struct assay_buffer *finds)
{
    const char *folded = search_pattern_fold(pattern, field, 1);
    size_t phrase_count = 0;

    finds->len = 0;
    for (size_t i = 0; i < pattern->count; i++) {
        const char *phrase =
            search_pattern_phrase(pattern, &pattern->phrases[i]);
        const char *at = strstr(folded, phrase);
        const char *counted = folded;
        struct find find = {.phrase = i};

        phrase_count += at != NULL;
        for (size_t count = 0; at != NULL && count < FINDS_MAX; count++) {
            for (; counted < at; counted++) {
                find.first += *counted == ' ';
            }
            SYSTEM_ARRAY_ADD(finds, find);
            at = strstr(at + 1, phrase);
        }
    }
    return phrase_count;
}

static void locate(const struct search_pattern *pattern,
                   struct assay_bytes text, struct find *finds, size_t count)
{
    struct search_word word = {.end = 0};
    uint64_t read = 0;

    qsort(finds, count, sizeof(*finds), system_array_compare_u64);
    for (size_t i = 0; i < count; i++) {
        for (; read <= finds[i].first; read++) {
            (void)search_word_next(text, &word);
        }
        struct search_word last = word;
        for (size_t n = 1; n < pattern->phrases[finds[i].phrase].word_count;
             n++) {
            (void)search_word_next(text, &last);
        }
        finds[i].mark = (struct search_mark){word.begin, last.end};
    }
}

static int compare_marks(const void *a, const void *b)
{
    return system_array_order(((const struct find *)a)->mark.begin,
                              ((const struct find *)b)->mark.begin);
}

/* The offset of the find that has the most different phrases right behind it.
 */
static size_t best_start(const struct find *finds, size_t count)
{
    size_t best = 0;
    int best_count = 0;

    for (size_t i = 0; i < count; i++) {
        const size_t end = finds[i].mark.begin + PASSAGE_LEN - LEAD_LEN;
        uint64_t seen = 0;

        for (size_t n = i; n < count && finds[n].mark.begin < end; n++) {
            seen |= UINT64_C(1) << finds[n].phrase;
        }
        if (__builtin_popcountll(seen) > best_count) {
            best_count = __builtin_popcountll(seen);
            best = finds[i].mark.begin;
        }
    }
    return best;
}

/* The next space if it is near, else the next character. */
static size_t cut_from(struct assay_bytes text, size_t pos)
{
    for (size_t at = pos; at < pos + LEAD_LEN / 2; at++) {
        if (at >= text.len || text.data[at] <= ' ') {
            return at < text.len ? at : text.len;
        }
    }
    while (assay_utf8_is_inside(text, pos)) {
        pos++;
    }
    return pos;
}

static void cut(struct search_snippet *snippet, const struct find *finds,
                size_t count)
{
    const struct assay_bytes text = snippet->text;
    size_t begin = 0;
    size_t end = text.len;

    if (text.len > (snippet->field == SEARCH_FIELD_CLAIM ? WHOLE_CLAIM_LEN
                                                         : PASSAGE_LEN)) {
        const size_t start = best_start(finds, count);

        begin = start > LEAD_LEN ? cut_from(text, start - LEAD_LEN) : 0;
        while (begin < start && text.data[begin] <= ' ') {
            begin++;
        }
        end = cut_from(text, begin + PASSAGE_LEN);
    }
    snippet->text = (struct assay_bytes){text.data + begin, end - begin};
    snippet->is_cut_before = begin > 0;
    snippet->is_cut_after = end < text.len;
    for (size_t i = 0; i < count; i++) {
        const struct search_mark mark = finds[i].mark;

        if (mark.begin >= begin && mark.begin < end) {
            search_snippet_mark(snippet,
                                (struct search_mark){
                                    mark.begin - begin,
                                    (mark.end < end ? mark.end : end) - begin});
        }
    }
}

/* Takes what find_all has found in the field, and clears it. */
static void make(struct search_pattern *pattern,
                 const struct search_field_text *field,
                 struct assay_buffer *finds, const struct assay_buffer *marks,
                 struct search_snippet *snippet_out)
{
    const struct search_mark *more = system_array_items(marks);

    if (finds->len > 0) {
        locate(pattern, field->text, system_array_items(finds),
               finds->len / sizeof(struct find));
    }
    for (size_t i = 0; i < marks->len / sizeof(*more) && i < FINDS_MAX; i++) {
        const struct find find = {.mark = more[i]};

        SYSTEM_ARRAY_ADD(finds, find);
    }
    const size_t count = finds->len / sizeof(struct find);
    if (count > 0) {
        qsort(finds->data, count, sizeof(struct find), compare_marks);
    }
    *snippet_out =
        (struct search_snippet){.field = field->field, .text = field->text};
    cut(snippet_out, system_array_items(finds), count);
    assay_buffer_clear_for(finds, &pattern->scratch);
}

void search_snippet_make(struct search_pattern *pattern,
                         const struct search_fields *fields,
                         struct search_snippet *snippet_out)
{
    struct assay_buffer finds = {0};
    size_t best_count = find_all(pattern, &fields->list[0], &finds);
    size_t best = 0;
    size_t last = 0;

    while (last + 1 < fields->count && best_count < pattern->wanted_count) {
        const size_t count = find_all(pattern, &fields->list[++last], &finds);

        if (count > best_count) {
            best = last;
            best_count = count;
        }
    }
    if (best != last) {
        (void)find_all(pattern, &fields->list[best], &finds);
    }
    make(pattern, &fields->list[best], &finds, &(struct assay_buffer){0},
         snippet_out);
}

void search_snippet_with(struct search_pattern *pattern,
                         const struct search_field_text *field,
                         const struct assay_buffer *marks,
                         struct search_snippet *snippet_out)
{
    struct assay_buffer finds = {0};

    (void)find_all(pattern, field, &finds);
    make(pattern, field, &finds, marks, snippet_out);
}

void search_snippet_mark(struct search_snippet *snippet,
                         struct search_mark mark)
{
    const size_t count = snippet->mark_count;

    if (count > 0 && mark.begin <= snippet->marks[count - 1].end) {
        if (mark.end > snippet->marks[count - 1].end) {
            snippet->marks[count - 1].end = mark.end;
        }
    } else if (count < SEARCH_SNIPPET_MARKS_MAX) {
        snippet->marks[snippet->mark_count++] = mark;
    }
}
