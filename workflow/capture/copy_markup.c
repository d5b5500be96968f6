/* SPDX-License-Identifier: Apache-2.0 */
#include "copy_markup.h"

#include "formats/quote/lost_markup.h"
#include "formats/quote/matches.h"
#include "protocol/reading/ascii.h"

struct search {
    struct assay_bytes text;
    struct assay_buffer *runs; /* The fewest that a place needs. */
    struct assay_buffer tried;
    bool is_found;
};

static void try_place(struct search *search, struct assay_bytes marked)
{
    if (fmt_lost_markup_find(search->text, marked, &search->tried) &&
        (!search->is_found || search->tried.len < search->runs->len)) {
        search->is_found = true;
        search->runs->len = 0;
        assay_buffer_add(search->runs, assay_buffer_bytes(&search->tried));
    }
}

static void try_excerpts(struct search *search, struct assay_bytes post)
{
    struct fmt_folded level = {.drops_heights = true};
    struct fmt_matches matches = {.count = 0};

    fmt_fold(&level, post);
    search->tried.has_failed |=
        fmt_matches_find(&level, &(struct assay_place){.exact = search->text},
                         &matches) != ASSAY_OK;
    for (size_t i = 0; i < matches.count && i < FMT_MATCHES_MAX; i++) {
        const struct fmt_range found = matches.list[i].exact;

        try_place(search, assay_ascii_slice(post, found.begin, found.end));
    }
    fmt_folded_clear(&level);
}

static bool may_be_from(struct assay_bytes author, const struct fmt_post *post)
{
    return post->text.len > 0 &&
           (author.len == 0 || assay_bytes_equal(post->author, author));
}

/* An author's whole post goes before the same words inside another. A copy
 * without an author is as likely an excerpt. */
enum assay_err capture_copy_markup(const struct fmt_thread *thread,
                                   struct assay_bytes author,
                                   struct assay_bytes text,
                                   struct assay_buffer *runs)
{
    struct search search = {.text = text, .runs = runs};

    for (size_t i = 0; i < thread->post_count; i++) {
        if (may_be_from(author, &thread->posts[i])) {
            try_place(&search, thread->posts[i].text);
        }
    }
    const bool is_excerpt =
        !search.is_found || (author.len == 0 && runs->len > 0);

    for (size_t i = 0; is_excerpt && i < thread->post_count; i++) {
        if (may_be_from(author, &thread->posts[i])) {
            try_excerpts(&search, thread->posts[i].text);
        }
    }
    assay_buffer_clear_for(&search.tried, runs);
    return assay_buffer_err(runs);
}
