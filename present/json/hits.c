/* SPDX-License-Identifier: Apache-2.0 */
#include "hits.h"

#include "chain.h"
#include "check.h"
#include "formats/quote/signed_words.h"
#include "record.h"
#include "search/similar/similar.h"
#include "store/damaged.h"
#include "store/fact_check/date.h"
#include "store/presented/read.h"

/* Verdicts, and checks by others, of one hit. The chain has all. */
#define FINDINGS_MAX 20

static void add_part(struct fmt_doc *doc, json_t *parts,
                     struct assay_bytes text, struct search_mark span,
                     bool is_marked)
{
    if (span.end > span.begin) {
        json_t *part = fmt_doc_object(doc);

        fmt_doc_put_text(doc, part, "text",
                         (struct assay_bytes){text.data + span.begin,
                                              span.end - span.begin});
        fmt_doc_put_bool(doc, part, "is_marked", is_marked);
        fmt_doc_add(doc, parts, part);
    }
}

/* Parts instead of offsets, which each language counts in its own way. */
static json_t *passage_json(struct fmt_doc *doc, json_t *match,
                            const struct search_snippet *snippet)
{
    json_t *parts = fmt_doc_list(doc);
    size_t pos = 0;

    for (size_t i = 0; i < snippet->mark_count; i++) {
        add_part(doc, parts, snippet->text,
                 (struct search_mark){pos, snippet->marks[i].begin}, false);
        add_part(doc, parts, snippet->text, snippet->marks[i], true);
        pos = snippet->marks[i].end;
    }
    add_part(doc, parts, snippet->text,
             (struct search_mark){pos, snippet->text.len}, false);
    fmt_doc_put(doc, match, "parts", parts);
    fmt_doc_put_bool(doc, match, "is_cut_before", snippet->is_cut_before);
    fmt_doc_put_bool(doc, match, "is_cut_after", snippet->is_cut_after);
    return match;
}

static json_t *match_json(struct fmt_doc *doc, struct store_view *view,
                          const struct search_hit *hit)
{
    json_t *match = fmt_doc_object(doc);

    present_record_put_id(doc, match, "id", view, &hit->record);
    fmt_doc_put_word(doc, match, "field",
                     search_field_name(hit->snippet.field));
    return passage_json(doc, match, &hit->snippet);
}

json_t *present_json_hit_verdict(struct fmt_doc *doc, struct store_view *view,
                                 const struct store_verdict *verdict)
{
    json_t *object = fmt_doc_object(doc);

    present_record_put_id(doc, object, "id", view, &verdict->item.id);
    fmt_doc_put_id(doc, object, "team", ASSAY_ID_TEAM,
                   store_item_team(&verdict->item)->hash);
    fmt_doc_put_text(doc, object, "team_name", verdict->item.team_name);
    fmt_doc_put_word(doc, object, "rating",
                     assay_rating_name(verdict->verdict.rating));
    fmt_doc_put_text(doc, object, "word", verdict->item.word);
    fmt_doc_put_word(doc, object, "joint_part", assay_part_name(verdict->part));
    fmt_doc_put_text(doc, object, "url", verdict->verdict.review_url);
    fmt_doc_put_bool(doc, object, "has_stale_source",
                     verdict->stale_source != NULL);
    fmt_doc_put_bool(doc, object, "applies", verdict->is_beside);
    fmt_doc_put_text(doc, object, "text", verdict->on->claim->text);
    fmt_doc_put_text(doc, object, "speaker", verdict->on->claim->speaker);
    return object;
}

static json_t *verdicts_json(struct fmt_doc *doc, struct store_view *view,
                             const struct store_check *check)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0;
         i < check->verdicts.count && json_array_size(list) < FINDINGS_MAX;
         i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->is_beside || verdict->is_related) {
            fmt_doc_add(doc, list,
                        present_json_hit_verdict(doc, view, verdict));
        }
    }
    return list;
}

static json_t *reported_json(struct fmt_doc *doc,
                             const struct store_check *check)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < check->reported.count && i < FINDINGS_MAX; i++) {
        const struct assay_source *source = &check->reported.list[i]->source;
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_text(doc, object, "desk", source->check.desk);
        fmt_doc_put_word(doc, object, "rating",
                         source->check.rating == 0
                             ? NULL
                             : assay_rating_name(source->check.rating));
        fmt_doc_put_text(doc, object, "word", source->check.word);
        fmt_doc_put_text(doc, object, "url", source->place.url);
        fmt_doc_add(doc, list, object);
    }
    return list;
}

static json_t *quotes_json(struct fmt_doc *doc, const struct store_check *check)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < check->statements->place_count; i++) {
        const struct store_place *place = &check->statements->places[i];
        const struct assay_text_quote quote = fmt_signed_words(&place->place);

        if (quote.exact.len == 0) {
            continue;
        }
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_text(doc, object, "url",
                         place->place.url.len > 0 ? place->place.url
                                                  : place->about.url);
        fmt_doc_put_text(doc, object, "exact", quote.exact);
        fmt_doc_put_text(doc, object, "prefix", quote.prefix);
        fmt_doc_put_text(doc, object, "suffix", quote.suffix);
        fmt_doc_add(doc, list, object);
    }
    return list;
}

static json_t *claim_json(struct fmt_doc *doc, struct store_view *view,
                          const struct search_hit *hit)
{
    const struct store_check *check = hit->check;
    json_t *claim = fmt_doc_object(doc);
    json_t *topics = fmt_doc_list(doc);

    for (size_t i = 0; i < check->claim->topics.count; i++) {
        fmt_doc_add_text(doc, topics, check->claim->topics.items[i]);
    }
    fmt_doc_put_text(doc, claim, "text", check->claim->text);
    fmt_doc_put_text(doc, claim, "lang", check->claim->lang);
    fmt_doc_put_text(doc, claim, "speaker", check->claim->speaker);
    present_speaker_correction_put(doc, claim, check);
    fmt_doc_put(doc, claim, "topics", topics);
    fmt_doc_put_number(doc, claim, "spread", hit->spread);
    fmt_doc_put_bool(doc, claim, "is_waiting", check->item->is_waiting);
    fmt_doc_put_bool(doc, claim, "is_withdrawn",
                     check->item->is_retracted ||
                         check->item->validity.state != ASSAY_STANDS);
    fmt_doc_put(doc, claim, "joint_standing",
                present_joint_json(doc, check->state == STORE_STATE_REPLACED
                                            ? &check->joint
                                            : &check->shown_joint));
    fmt_doc_put_word(doc, claim, "check_state",
                     store_state_name(check->finding.state));
    fmt_doc_put(doc, claim, "lead",
                check->is_taken_down ? json_null()
                                     : present_lead_json(doc, check));
    fmt_doc_put(doc, claim, "verdicts", verdicts_json(doc, view, check));
    fmt_doc_put(doc, claim, "other_checks", reported_json(doc, check));
    fmt_doc_put(doc, claim, "quotes", quotes_json(doc, check));
    return claim;
}

static json_t *original_json(struct fmt_doc *doc, struct store_view *view,
                             const struct store_check *check)
{
    json_t *original = fmt_doc_object(doc);

    present_record_put_id(doc, original, "id", view, &check->item->id);
    fmt_doc_put_text(doc, original, "text", check->claim->text);
    fmt_doc_put_text(doc, original, "lang", check->claim->lang);
    fmt_doc_put(doc, original, "verdicts", verdicts_json(doc, view, check));
    return original;
}

static json_t *page_json(struct fmt_doc *doc,
                         const struct assay_capture *capture)
{
    json_t *page = fmt_doc_object(doc);

    fmt_doc_put_text(doc, page, "title", capture->title);
    fmt_doc_put_text(doc, page, "url", capture->url);
    return page;
}

void present_json_put_replaced(struct fmt_doc *doc, json_t *object,
                               const char *key,
                               const struct search_replaced *replaced)
{
    fmt_doc_put_ids(doc, object, key);
    for (size_t i = 0; i < replaced->count; i++) {
        fmt_doc_add_id(doc, object, key, ASSAY_ID_CLAIM,
                       replaced->claims[i].hash);
    }
}

json_t *present_json_passage(struct fmt_doc *doc,
                             const struct search_snippet *snippet)
{
    return snippet->mark_count == 0
               ? json_null()
               : passage_json(doc, fmt_doc_object(doc), snippet);
}

const char *present_json_closeness(enum search_closeness closeness)
{
    static const char *const names[] = {NULL, "close", "related", "weak"};

    return names[closeness];
}

const char *present_json_meaning(enum search_meaning_state state)
{
    static const char *const names[] = {"off", "on", "partial", "unavailable"};

    return names[state];
}

json_t *present_json_hit(struct fmt_doc *doc, struct store_view *view,
                         const struct search_hit *hit, bool is_similar)
{
    const bool is_claim = hit->check != NULL;
    json_t *object = fmt_doc_object(doc);
    json_t *differences = fmt_doc_list(doc);

    for (unsigned bit = SEARCH_DIFFERS_NUMBER; bit <= SEARCH_DIFFERS_LAST;
         bit <<= 1) {
        if ((hit->differences & bit) != 0) {
            fmt_doc_add_text(doc, differences,
                             assay_bytes_of(search_difference_name(bit)));
        }
    }
    present_record_put_id(doc, object, "id", view,
                          is_claim ? &hit->check->item->id : &hit->record);
    fmt_doc_put_time(doc, object, "published",
                     is_claim ? store_check_date(hit->check, hit->published_s)
                              : hit->published_s);
    fmt_doc_put(doc, object, "claim",
                is_claim ? claim_json(doc, view, hit) : json_null());
    fmt_doc_put(doc, object, "page",
                is_claim ? json_null() : page_json(doc, &hit->page));
    fmt_doc_put(doc, object, "match",
                hit->snippet.field == SEARCH_FIELD_NONE
                    ? json_null()
                    : match_json(doc, view, hit));
    fmt_doc_put(doc, object, "likeness",
                is_similar ? json_integer((json_int_t)(hit->likeness * 100))
                           : json_null());
    fmt_doc_put_bool(doc, object, "is_likely", hit->is_likely);
    fmt_doc_put(doc, object, "differences", differences);
    fmt_doc_put_word(doc, object, "closeness",
                     present_json_closeness(hit->closeness));
    fmt_doc_put(doc, object, "asked", present_json_passage(doc, &hit->asked));
    fmt_doc_put(doc, object, "original",
                hit->original != NULL ? original_json(doc, view, hit->original)
                                      : json_null());
    return object;
}

json_t *present_json_hits(struct store_view *view,
                          const struct search_hits *hits)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-hits/1");
    json_t *list = fmt_doc_list(&doc);

    for (size_t i = 0; i < hits->count; i++) {
        fmt_doc_add(
            &doc, list,
            present_json_hit(&doc, view, &hits->list[i], hits->is_similar));
    }
    fmt_doc_put(&doc, document, "hits", list);
    fmt_doc_put_word(&doc, document, "next",
                     hits->next[0] == '\0' ? NULL : hits->next);
    fmt_doc_put_bool(&doc, document, "is_similar", hits->is_similar);
    fmt_doc_put_bool(&doc, document, "is_behind", hits->is_behind);
    fmt_doc_put_number(&doc, document, "damaged_count",
                       store_damaged_met(view)->count);
    fmt_doc_put(&doc, document, "picture", json_null());
    fmt_doc_put_word(&doc, document, "meaning",
                     present_json_meaning(hits->meaning));
    present_json_put_replaced(&doc, document, "replaced_in", &hits->replaced);
    fmt_doc_put(&doc, document, "other_forms", fmt_doc_list(&doc));
    if (doc.has_failed) {
        json_decref(document);
        return NULL;
    }
    return document;
}
