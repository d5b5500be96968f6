/* SPDX-License-Identifier: Apache-2.0 */
#include "merge.h"

#include <stddef.h>
#include <string.h>

/* Members of a body that change together. */
struct field {
    const char *name;
    bool (*is_equal)(const void *a, const void *b);
    size_t offset;
    size_t size;
};

#define FIELD(type, member, name, is_equal)                                    \
    {name, is_equal, offsetof(struct type, member),                            \
     sizeof(((struct type *)NULL)->member)}

static bool same_text(const void *a, const void *b)
{
    return assay_bytes_equal(*(const struct assay_bytes *)a,
                             *(const struct assay_bytes *)b);
}

static bool same_rating(const void *a, const void *b)
{
    return *(const enum assay_rating *)a == *(const enum assay_rating *)b;
}

static bool same_stance(const void *a, const void *b)
{
    return *(const enum assay_stance *)a == *(const enum assay_stance *)b;
}

static bool same_flag(const void *a, const void *b)
{
    return *(const bool *)a == *(const bool *)b;
}

static bool same_topics(const void *first, const void *second)
{
    const struct assay_text_list *a = first;
    const struct assay_text_list *b = second;
    bool is_same = a->count == b->count;

    for (size_t i = 0; is_same && i < a->count; i++) {
        is_same = assay_bytes_equal(a->items[i], b->items[i]);
    }
    return is_same;
}

static bool same_quote(const struct assay_place *a, const struct assay_place *b)
{
    return assay_bytes_equal(a->exact, b->exact) &&
           assay_bytes_equal(a->prefix, b->prefix) &&
           assay_bytes_equal(a->suffix, b->suffix) &&
           assay_bytes_equal(a->text_quote.exact, b->text_quote.exact) &&
           assay_bytes_equal(a->text_quote.prefix, b->text_quote.prefix) &&
           assay_bytes_equal(a->text_quote.suffix, b->text_quote.suffix);
}

static bool same_place(const void *first, const void *second)
{
    const struct assay_place *a = first;
    const struct assay_place *b = second;

    return assay_bytes_equal(a->url, b->url) &&
           a->has_capture == b->has_capture &&
           (!a->has_capture || assay_id_equal(&a->capture, &b->capture)) &&
           same_quote(a, b) && a->page == b->page &&
           a->has_moment == b->has_moment && a->moment_s == b->moment_s &&
           a->show == b->show && a->interview.how == b->interview.how &&
           assay_bytes_equal(a->interview.who, b->interview.who) &&
           assay_bytes_equal(a->interview.date, b->interview.date);
}

/* The field begins at a claim's places, and ends with their count. */
static bool same_places(const void *first, const void *second)
{
    const size_t offset = offsetof(struct assay_claim, places);
    const struct assay_claim *a = (const void *)((const char *)first - offset);
    const struct assay_claim *b = (const void *)((const char *)second - offset);
    bool is_same = a->place_count == b->place_count;

    for (size_t i = 0; is_same && i < a->place_count; i++) {
        is_same = same_place(&a->places[i], &b->places[i]);
    }
    return is_same;
}

static const struct field claim_fields[] = {
    FIELD(assay_claim, text, "text", same_text),
    FIELD(assay_claim, lang, "lang", same_text),
    FIELD(assay_claim, speaker, "speaker", same_text),
    FIELD(assay_claim, said, "said", same_text),
    FIELD(assay_claim, topics, "topics", same_topics),
    {"places", same_places, offsetof(struct assay_claim, places),
     offsetof(struct assay_claim, place_count) + sizeof(size_t) -
         offsetof(struct assay_claim, places)},
    {0}};

static const struct field verdict_fields[] = {
    FIELD(assay_verdict, rating, "rating", same_rating),
    FIELD(assay_verdict, label, "label", same_text),
    FIELD(assay_verdict, headline, "headline", same_text),
    FIELD(assay_verdict, rationale, "rationale", same_text),
    FIELD(assay_verdict, is_commonmark, "format", same_flag),
    FIELD(assay_verdict, lang, "lang", same_text),
    FIELD(assay_verdict, review_url, "url", same_text),
    FIELD(assay_verdict, published, "published", same_text),
    {0}};

static const struct field source_fields[] = {
    FIELD(assay_source, place, "place", same_place),
    FIELD(assay_source, stance, "stance", same_stance),
    FIELD(assay_source, title, "title", same_text),
    FIELD(assay_source, note, "note", same_text),
    {0}};

static const struct field report_fields[] = {
    FIELD(assay_source, check.word, "label", same_text),
    FIELD(assay_source, check.rating, "rating", same_rating),
    {0}};

static bool is_equal(const struct field *field, const void *a, const void *b)
{
    return field->is_equal((const char *)a + field->offset,
                           (const char *)b + field->offset);
}

static bool merge(struct store_act *act, const struct field *fields,
                  const void *from, const void *wanted, void *newest)
{
    bool has_changed = false;

    for (const struct field *field = fields; field->name != NULL; field++) {
        if (!is_equal(field, wanted, from) &&
            !is_equal(field, wanted, newest) &&
            store_act_need_field(act, is_equal(field, from, newest),
                                 STORE_REFUSAL_CONFLICT, field->name)) {
            memcpy((char *)newest + field->offset,
                   (const char *)wanted + field->offset, field->size);
            has_changed = true;
        }
    }
    return has_changed;
}

static bool differ(const struct field *field, const void *a, const void *b)
{
    while (field->name != NULL && is_equal(field, a, b)) {
        field++;
    }
    return field->name != NULL;
}

bool store_merge_claim(struct store_act *act, const struct assay_claim *from,
                       const struct assay_claim *wanted,
                       struct assay_claim *newest)
{
    return merge(act, claim_fields, from, wanted, newest);
}

bool store_merge_verdict(struct store_act *act,
                         const struct assay_verdict *from,
                         const struct assay_verdict *wanted,
                         struct assay_verdict *newest)
{
    return merge(act, verdict_fields, from, wanted, newest);
}

bool store_merge_source(struct store_act *act, const struct assay_source *from,
                        const struct assay_source *wanted,
                        struct assay_source *newest)
{
    /* An edit that says nothing about a reported check keeps it. */
    const bool has_new_finding =
        wanted->check.desk.data != NULL && from->check.desk.data != NULL &&
        merge(act, report_fields, from, wanted, newest);

    return merge(act, source_fields, from, wanted, newest) || has_new_finding;
}

bool store_claims_differ(const struct assay_claim *a,
                         const struct assay_claim *b)
{
    return differ(claim_fields, a, b);
}

bool store_verdicts_differ(const struct assay_verdict *a,
                           const struct assay_verdict *b)
{
    return differ(verdict_fields, a, b);
}
