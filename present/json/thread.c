/* SPDX-License-Identifier: Apache-2.0 */
#include "thread.h"

#include "hits.h"
#include "search/query/hits.h"

static void put_known(struct fmt_doc *doc, json_t *object, const char *key,
                      struct assay_bytes text)
{
    fmt_doc_put_text(doc, object, key, text.len > 0 ? text : ASSAY_BYTES_NONE);
}

static void put_degree(struct fmt_doc *doc, json_t *object,
                       enum search_degree degree)
{
    fmt_doc_put_word(doc, object, "degree", search_degree_name(degree));
    fmt_doc_put_bool(doc, object, "is_weak", degree == SEARCH_DEGREE_WEAK);
    fmt_doc_put_bool(doc, object, "is_earlier",
                     degree == SEARCH_DEGREE_EARLIER);
}

/* The claims that show a rating, each once. */
static json_t *checks_json(struct fmt_doc *doc,
                           const struct search_marks *marks)
{
    json_t *checks = fmt_doc_list(doc);
    json_t *seen = fmt_doc_object(doc);
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < marks->count; i++) {
        const struct search_claim_mark *mark = &marks->list[i];
        const struct search_hit *hit = NULL;

        assay_id_format(ASSAY_ID_CLAIM, mark->claim.hash, id);
        if (!search_degree_shows_rating(mark->degree) ||
            json_object_get(seen, id) != NULL) {
            continue;
        }
        fmt_doc_put_null(doc, seen, id);
        if (search_marks_hit(marks, mark, &hit) == ASSAY_OK) {
            fmt_doc_add(doc, checks,
                        present_json_hit(doc, marks->view, hit, false));
        } else {
            doc->has_failed = true;
        }
    }
    json_decref(seen);
    return checks;
}

static json_t *stretch_json(struct fmt_doc *doc,
                            const struct search_marks *marks,
                            const struct search_stretch *stretch)
{
    json_t *part = fmt_doc_object(doc);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = stretch->first_mark; i < stretch->end_mark; i++) {
        const struct search_claim_mark *mark = &marks->list[i];
        json_t *object = fmt_doc_object(doc);

        put_degree(doc, object, mark->degree);
        fmt_doc_put_id(doc, object, "claim", ASSAY_ID_CLAIM, mark->claim.hash);
        fmt_doc_put_text(doc, object, "text", mark->words.text);
        put_known(doc, object, "speaker", mark->words.speaker);
        put_known(doc, object, "said", mark->words.said);
        fmt_doc_put_time(doc, object, "checked", mark->words.checked_s);
        fmt_doc_add(doc, list, object);
    }
    fmt_doc_put_text(doc, part, "text", stretch->text);
    put_degree(doc, part, stretch->degree);
    fmt_doc_put(doc, part, "marks", list);
    return part;
}

static json_t *origin_json(struct fmt_doc *doc,
                           const struct assay_post_origin *origin)
{
    json_t *object = fmt_doc_object(doc);

    put_known(doc, object, "served_by", origin->served_by);
    put_known(doc, object, "first_seen", origin->first_seen);
    put_known(doc, object, "edited_at", origin->edited_at);
    fmt_doc_put_bool(doc, object, "is_edited", origin->is_edited);
    fmt_doc_put_bool(doc, object, "is_translated", origin->is_translated);
    fmt_doc_put_bool(doc, object, "is_forwarded", origin->is_forwarded);
    fmt_doc_put_number(doc, object, "attachment_count",
                       origin->attachment_count);
    return object;
}

static json_t *post_json(struct fmt_doc *doc, const struct fmt_post *post,
                         json_t *parts)
{
    json_t *object = fmt_doc_object(doc);

    put_known(doc, object, "post_id", post->id);
    put_known(doc, object, "parent", post->parent);
    put_known(doc, object, "author", post->author);
    put_known(doc, object, "time", post->time);
    put_known(doc, object, "moment", post->moment);
    put_known(doc, object, "url", post->url);
    fmt_doc_put_bool(doc, object, "is_deleted", post->is_deleted);
    fmt_doc_put_bool(doc, object, "is_for_signed_in", post->is_for_signed_in);
    fmt_doc_put_bool(doc, object, "is_edited", post->origin.is_edited);
    fmt_doc_put(doc, object, "origin", origin_json(doc, &post->origin));
    put_known(doc, object, "quoted", post->quoted);
    put_known(doc, object, "text", post->text);
    fmt_doc_put(doc, object, "parts", parts);
    return object;
}

json_t *present_json_thread(struct fmt_doc *doc,
                            const struct search_marks *marks)
{
    const struct fmt_thread *thread = marks->thread;
    struct search_stretch stretch = {.post = 0};
    json_t *document = fmt_doc_begin(doc, "assay-thread/1");
    json_t *posts = fmt_doc_list(doc);

    for (size_t i = 0; i < thread->post_count; i++) {
        json_t *parts = fmt_doc_list(doc);

        while (search_marks_next(marks, i, &stretch)) {
            fmt_doc_add(doc, parts, stretch_json(doc, marks, &stretch));
        }
        fmt_doc_add(doc, posts, post_json(doc, &thread->posts[i], parts));
    }
    fmt_doc_put_word(doc, document, "service", thread->service);
    fmt_doc_put_bool(doc, document, "is_chat", thread->is_chat);
    fmt_doc_put_bool(doc, document, "is_transcript", thread->is_transcript);
    fmt_doc_put_bool(doc, document, "has_time_labels", thread->has_time_labels);
    put_known(doc, document, "title", thread->title);
    put_known(doc, document, "url", thread->url);
    fmt_doc_put_number(doc, document, "missing_count", thread->missing_count);
    fmt_doc_put_bool(doc, document, "is_missing_more", thread->is_missing_more);
    fmt_doc_put_word(doc, document, "problem", thread->problem);
    fmt_doc_put_bool(doc, document, "is_behind", marks->is_behind);
    fmt_doc_put(doc, document, "posts", posts);
    fmt_doc_put(doc, document, "checks", checks_json(doc, marks));
    present_json_put_replaced(doc, document, "replaced_in", &marks->replaced);
    return document;
}
