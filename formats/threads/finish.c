/* SPDX-License-Identifier: Apache-2.0 */
/* Puts the collected posts in reading order, and counts those that lack. */
#include "collector.h"

#include "repeats.h"
#include "services.h"
#include "system/array.h"

/* Posts are numbered from 1 here. 0 is none, and the parent of the topmost. */
struct family {
    size_t parent;
    size_t first_child;
    size_t next_sibling;
    size_t child_count;
    bool is_placed;
};

static void link_families(struct fmt_collector *collector,
                          struct family *families)
{
    for (size_t number = collector->count; number > 0; number--) {
        const char *id =
            (const char *)collector->posts[number - 1].post.parent.data;
        const json_t *index = json_object_get(collector->indexes, id);
        const size_t parent =
            index != NULL ? (size_t)json_integer_value(index) + 1 : 0;

        if (index == NULL) {
            fmt_collector_mention(collector, id, 1);
        }
        families[number].parent = parent;
        families[number].next_sibling = families[parent].first_child;
        families[parent].first_child = number;
        families[parent].child_count++;
    }
}

static void count_missing(struct fmt_collector *collector,
                          const struct family *families)
{
    size_t count = 0;
    size_t reply_count = 0;

    for (void *at = json_object_iter(collector->mentioned); at != NULL;
         at = json_object_iter_next(collector->mentioned, at)) {
        if (json_object_get(collector->indexes, json_object_iter_key(at)) ==
            NULL) {
            count += (size_t)json_integer_value(json_object_iter_value(at));
        }
    }
    for (size_t i = 0; i < collector->count; i++) {
        if (collector->posts[i].reply_count > families[i + 1].child_count) {
            reply_count +=
                collector->posts[i].reply_count - families[i + 1].child_count;
        }
    }
    /* A withheld post may be both a missing parent and a missing reply. */
    if (collector->reader == NULL || !collector->reader->withholds_replies) {
        count += reply_count;
    } else if (reply_count > count) {
        count = reply_count;
    }
    if (collector->stated_count >= collector->count + count) {
        collector->thread.missing_count =
            collector->stated_count - collector->count;
        return;
    }
    /* Without a total, the missing posts may have replies of their own. */
    collector->thread.missing_count = count;
    collector->thread.is_missing_more = count > 0;
}

static size_t next_in_tree(const struct family *families, size_t number)
{
    if (families[number].first_child != 0) {
        return families[number].first_child;
    }
    while (number != 0 && families[number].next_sibling == 0) {
        number = families[number].parent;
    }
    return families[number].next_sibling;
}

static int compare_numbers(const void *a, const void *b)
{
    const struct assay_bytes first = ((const struct fmt_collected *)a)->post.id;
    const struct assay_bytes second =
        ((const struct fmt_collected *)b)->post.id;

    return first.len != second.len ? system_array_order(first.len, second.len)
                                   : memcmp(first.data, second.data, first.len);
}

/* Posts that answer each other in a circle are not in the tree, and come last.
 */
static void order_posts(const struct fmt_collector *collector,
                        struct family *families, struct fmt_collected *ordered)
{
    size_t count = 0;
    size_t number = 0;

    while (collector->order == FMT_POSTS_AS_TREE &&
           (number = next_in_tree(families, number)) != 0) {
        ordered[count++] = collector->posts[number - 1];
        families[number].is_placed = true;
    }
    for (size_t i = 0; i < collector->count; i++) {
        if (!families[i + 1].is_placed) {
            ordered[count++] = collector->posts[i];
        }
    }
    if (collector->order == FMT_POSTS_BY_NUMBER) {
        qsort(ordered, count, sizeof(*ordered), compare_numbers);
    }
}

static void arrange(struct fmt_collector *collector)
{
    struct family *families = calloc(collector->count + 1, sizeof(*families));
    struct fmt_collected *ordered =
        calloc(collector->count + 1, sizeof(*ordered));

    if (families == NULL || ordered == NULL) {
        fmt_collector_fail(collector, ASSAY_E_NOMEM);
        free(ordered);
    } else {
        link_families(collector, families);
        count_missing(collector, families);
        order_posts(collector, families, ordered);
        free(collector->posts);
        collector->posts = ordered;
    }
    free(families);
}

static void complete(struct fmt_collector *collector)
{
    struct fmt_thread *thread = &collector->thread;

    arrange(collector);
    if (collector->err == ASSAY_OK && !thread->is_transcript) {
        fmt_repeats_move(collector);
    }
    thread->posts = system_arena_alloc_array(&thread->arena, collector->count,
                                             sizeof(*thread->posts));
    if (thread->posts == NULL) {
        fmt_collector_fail(collector, ASSAY_E_NOMEM);
        return;
    }
    for (size_t i = 0; collector->err == ASSAY_OK && i < collector->count;
         i++) {
        thread->posts[thread->post_count++] = collector->posts[i].post;
    }
    if (thread->url.len == 0 && thread->post_count > 0) {
        thread->url = thread->posts[0].url;
    }
}

enum assay_err fmt_collector_finish(struct fmt_collector *collector,
                                    struct fmt_thread *thread_out)
{
    if (collector->next_page != NULL) {
        fmt_collector_problem(
            collector,
            "The thread goes on, on a page that is not in this file.");
    }
    if (collector->err == ASSAY_OK) {
        complete(collector);
    }
    if (collector->err == ASSAY_E_LIMIT) {
        collector->thread.problem =
            "The thread is too large to read. Export a shorter period.";
    }
    *thread_out = collector->thread;
    json_decref(collector->indexes);
    json_decref(collector->mentioned);
    json_decref(collector->seen);
    free(collector->posts);
    free((void *)collector->queue);
    assay_buffer_clear(&collector->own.text);
    assay_buffer_clear(&collector->quoted.text);
    assay_buffer_clear(&collector->italics.text);
    return collector->err;
}
