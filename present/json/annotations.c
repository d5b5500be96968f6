/* SPDX-License-Identifier: Apache-2.0 */
#include "annotations.h"

#include "chain.h"
#include "protocol/kinds/ratings.h"
#include "protocol/reading/ascii.h"
#include "search/query/hits.h"
#include "store/presented/read.h"

#include <sodium.h>

/* Bytes of prefix and suffix. dom-anchor-text-quote fails on longer ones. */
#define CONTEXT_LEN 32

struct writing {
    struct fmt_doc *doc;
    const struct search_marks *marks;
    const char *room_url;
    char file[2 * ASSAY_HASH_SIZE + 1]; /* Its hash. */
};

static bool is_within_character(struct assay_bytes text, size_t pos)
{
    return pos < text.len && (text.data[pos] & 0xc0U) == 0x80;
}

/* What stands between two paragraphs differs from page to page, so the context
 * ends with the line. */
static struct fmt_range with_context(struct assay_bytes text,
                                     struct fmt_range range)
{
    struct fmt_range wide = range;

    while (wide.begin > 0 && range.begin - wide.begin < CONTEXT_LEN &&
           text.data[wide.begin - 1] != '\n') {
        wide.begin--;
    }
    wide.end = assay_ascii_until(
        assay_ascii_slice(text, 0, range.end + CONTEXT_LEN), range.end, "\n");
    while (is_within_character(text, wide.begin)) {
        wide.begin++;
    }
    while (is_within_character(text, wide.end)) {
        wide.end--;
    }
    return wide;
}

static json_t *selector_json(struct fmt_doc *doc, struct assay_bytes text,
                             struct fmt_range range)
{
    const struct fmt_range wide = with_context(text, range);
    json_t *selector = json_pack("{ss}", "type", "TextQuoteSelector");

    fmt_doc_put_text(doc, selector, "exact",
                     assay_ascii_slice(text, range.begin, range.end));
    if (wide.begin < range.begin) {
        fmt_doc_put_text(doc, selector, "prefix",
                         assay_ascii_slice(text, wide.begin, range.begin));
    }
    if (range.end < wide.end) {
        fmt_doc_put_text(doc, selector, "suffix",
                         assay_ascii_slice(text, range.end, wide.end));
    }
    return selector;
}

static json_t *target_json(const struct writing *writing,
                           const struct search_claim_mark *mark)
{
    const struct fmt_thread *thread = writing->marks->thread;
    const struct fmt_post *post = &thread->posts[mark->post];
    const struct assay_bytes url = post->url.len > 0 ? post->url : thread->url;
    struct fmt_doc *doc = writing->doc;
    json_t *target = json_pack("{ss}", "type", "SpecificResource");

    if (url.len > 0) {
        fmt_doc_put_text(doc, target, "source", url);
    } else {
        fmt_doc_put(doc, target, "source",
                    json_sprintf("hash://sha256/%s", writing->file));
    }
    fmt_doc_put(doc, target, "selector",
                selector_json(doc, post->text, mark->range));
    return target;
}

static json_t *text_body(struct fmt_doc *doc, const char *purpose,
                         struct assay_bytes value)
{
    json_t *body = json_pack("{ssssss}", "type", "TextualBody", "purpose",
                             purpose, "format", "text/plain");

    fmt_doc_put_text(doc, body, "value", value);
    return body;
}

static json_t *verdict_body(struct fmt_doc *doc,
                            const struct store_item *verdict)
{
    json_t *body = text_body(
        doc, "assessing", assay_bytes_of(assay_rating_name(verdict->rating)));
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, verdict->validity.authority->team.hash,
                    team);
    json_t *creator =
        json_pack("{ss+ss}", "id", "assay:", team, "type", "Organization");

    fmt_doc_put_text(doc, creator, "name", verdict->team_name);
    fmt_doc_put(doc, body, "creator", creator);
    return body;
}

/* An annotation can't say that a verdict is not counted. */
static void add_verdicts(struct fmt_doc *doc, const struct store_check *check,
                         json_t *bodies)
{
    bool is_reviewed = false;
    bool is_stale = false;

    for (size_t i = 0; i < check->current.count; i++) {
        const struct store_verdict *verdict = check->current.list[i];

        fmt_doc_add(doc, bodies, verdict_body(doc, &verdict->item));
        is_reviewed |= verdict->item.review.is_open;
        is_stale |= verdict->stale_source != NULL;
    }
    if (is_stale) {
        fmt_doc_add(doc, bodies,
                    text_body(doc, "tagging", assay_bytes_of("stale")));
    }
    if (is_reviewed) {
        fmt_doc_add(doc, bodies,
                    text_body(doc, "tagging", assay_bytes_of("under-review")));
    }
}

static json_t *source_body(struct fmt_doc *doc,
                           const struct search_claim_mark *mark)
{
    struct assay_buffer words = {0};

    search_mark_tell_source(mark, &words);
    json_t *body = text_body(doc, "commenting", assay_buffer_bytes(&words));

    doc->has_failed |= words.has_failed;
    assay_buffer_clear(&words);
    return body;
}

static json_t *bodies_json(const struct writing *writing,
                           const struct search_claim_mark *mark,
                           const char *claim)
{
    struct fmt_doc *doc = writing->doc;
    const struct search_hit *hit = NULL;
    json_t *bodies = fmt_doc_list(doc);
    json_t *link =
        json_pack("{ssss}", "type", "SpecificResource", "purpose", "linking");

    fmt_doc_put(doc, link, "source",
                writing->room_url != NULL
                    ? json_sprintf("%sclaim/%s/", writing->room_url, claim)
                    : json_sprintf("assay:%s", claim));
    fmt_doc_add(doc, bodies, link);
    fmt_doc_add(doc, bodies, text_body(doc, "describing", mark->words.text));
    fmt_doc_add(doc, bodies,
                text_body(doc, "tagging",
                          assay_bytes_of(search_degree_name(mark->degree))));
    if (search_degree_is_from_elsewhere(mark->degree)) {
        fmt_doc_add(doc, bodies, source_body(doc, mark));
    }
    if (!search_degree_shows_rating(mark->degree)) {
        return bodies;
    }
    if (search_marks_hit(writing->marks, mark, &hit) == ASSAY_OK) {
        add_verdicts(doc, hit->check, bodies);
    } else {
        doc->has_failed = true;
    }
    return bodies;
}

static json_t *annotation_json(const struct writing *writing,
                               const struct search_claim_mark *mark)
{
    struct fmt_doc *doc = writing->doc;
    json_t *annotation = fmt_doc_object(doc);
    char claim[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_CLAIM, mark->claim.hash, claim);
    fmt_doc_put(doc, annotation, "id",
                json_sprintf("assay:%s/%.16s/%zu/%zu", claim, writing->file,
                             mark->post, mark->range.begin));
    fmt_doc_put_word(doc, annotation, "type", "Annotation");
    fmt_doc_put_word(doc, annotation, "motivation",
                     search_degree_shows_rating(mark->degree) ? "assessing"
                                                              : "linking");
    fmt_doc_put(doc, annotation, "target", target_json(writing, mark));
    fmt_doc_put(doc, annotation, "body", bodies_json(writing, mark, claim));
    return annotation;
}

json_t *present_json_annotations(struct fmt_doc *doc,
                                 const struct search_marks *marks,
                                 const char *room_url)
{
    struct writing writing = {.doc = doc, .marks = marks, .room_url = room_url};
    json_t *page = json_pack("{ss}", "@context", PRESENT_ANNOTATIONS_CONTEXT);
    json_t *items = fmt_doc_list(doc);

    sodium_bin2hex(writing.file, sizeof(writing.file), marks->thread->sha256,
                   ASSAY_HASH_SIZE);
    for (size_t i = 0; i < marks->count; i++) {
        if (marks->list[i].degree != SEARCH_DEGREE_WEAK) {
            fmt_doc_add(doc, items, annotation_json(&writing, &marks->list[i]));
        }
    }
    fmt_doc_put(doc, page, "id",
                json_sprintf("assay:annotations/%s", writing.file));
    fmt_doc_put_word(doc, page, "type", "AnnotationPage");
    fmt_doc_put(doc, page, "items", items);
    return page;
}
