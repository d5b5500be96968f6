/* SPDX-License-Identifier: Apache-2.0 */
#include "chain.h"

#include "formats/fields/body_values.h"
#include "formats/quote/cut.h"
#include "record.h"
#include "store/fact_check/state.h"

#define FORMAT "assay-chain/1"

static void put_witnesses(struct fmt_doc *doc, json_t *object,
                          const struct store_item *item)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < item->witness_count; i++) {
        fmt_doc_add(doc, list, web_witness_json(doc, &item->witnesses[i]));
    }
    fmt_doc_put(doc, object, "witnesses", list);
    fmt_doc_put_word(doc, object, "dating", assay_dating_name(item->dating));
}

/* The capture's record, with what its body says where that is held. */
static json_t *archived_of(struct fmt_doc *doc, const struct store_place *place)
{
    const struct assay_capture *about = &place->about;
    json_t *object;

    if (place->capture == NULL) {
        return json_null();
    }
    object = fmt_doc_object(doc);
    fmt_doc_put(doc, object, "record", web_record_brief(doc, place->capture));
    if (about->media_type.data == NULL) {
        return object;
    }
    fmt_doc_put_text(doc, object, "title", about->title);
    fmt_doc_put_text(doc, object, "author", about->author);
    fmt_doc_put_text(doc, object, "published", about->published);
    fmt_doc_put_text(doc, object, "url", about->url);
    fmt_doc_put_text(doc, object, "media_type", about->media_type);
    fmt_doc_put_number(doc, object, "size", about->size);
    fmt_doc_put_hash(doc, object, "sha256", about->sha256);
    if (about->has_captured_at) {
        fmt_doc_put_time(doc, object, "captured_at", about->captured_at_s);
    } else {
        fmt_doc_put_null(doc, object, "captured_at");
    }
    fmt_doc_put_text(doc, object, "tool", about->tool);
    fmt_doc_put_word(doc, object, "derived",
                     assay_derived_name(about->derived));
    put_witnesses(doc, object, place->capture);
    return object;
}

/* For programs: stable. */
static const char *place_name(enum store_place_state state)
{
    switch (state) {
    case STORE_PLACE_URL_ONLY:
        return "url-only";
    case STORE_PLACE_UNKNOWN:
        return "unknown";
    case STORE_PLACE_NO_BYTES:
        return "no-bytes";
    case STORE_PLACE_NOT_TEXT:
        return "not-text";
    case STORE_PLACE_NO_QUOTE:
        return "no-quote";
    case STORE_PLACE_FOUND:
        return "found";
    case STORE_PLACE_ABSENT:
        return "absent";
    case STORE_PLACE_AMBIGUOUS:
        return "ambiguous";
    case STORE_PLACE_BAD_BYTES:
        return "bad-bytes";
    case STORE_PLACE_UNCHECKED:
        return "unchecked";
    }
    return "unknown";
}

static json_t *texts_of(struct fmt_doc *doc, const struct assay_bytes *texts,
                        uint64_t count)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < count; i++) {
        fmt_doc_add_text(doc, list, texts[i]);
    }
    return list;
}

static void put_field(struct fmt_doc *doc, json_t *object,
                      const struct fmt_body_field *field, const void *body)
{
    const struct fmt_body_value value = fmt_body_get(field, body);
    const char *name = field->name;

    if (field->type == FMT_BODY_CAPTURE) {
        fmt_doc_put_id(doc, object, name, ASSAY_ID_CAPTURE, value.bytes.data);
    } else if (field->type == FMT_BODY_TEXTS) {
        fmt_doc_put(doc, object, name,
                    texts_of(doc, value.items, value.number));
    } else if (!value.is_given) {
        fmt_doc_put_null(doc, object, name);
    } else if (field->type == FMT_BODY_HASH) {
        fmt_doc_put_hash(doc, object, name, value.bytes.data);
    } else if (field->type == FMT_BODY_NUMBER ||
               field->type == FMT_BODY_MOMENT) {
        fmt_doc_put_number(doc, object, name, value.number);
    } else {
        fmt_doc_put_text(doc, object, name, value.bytes);
    }
}

/* Leaves places to the caller, since a chain adds what was found there. */
static void put_body(struct fmt_doc *doc, json_t *object,
                     const struct fmt_body_field *fields, const void *body)
{
    for (; fields->name != NULL; fields++) {
        if (fields->type != FMT_BODY_PLACE && fields->type != FMT_BODY_PLACES) {
            put_field(doc, object, fields, body);
        }
    }
}

static void put_sight(struct fmt_doc *doc, json_t *object,
                      const struct store_place *place)
{
    const char *found_in = NULL;

    if (place->state == STORE_PLACE_FOUND ||
        place->state == STORE_PLACE_AMBIGUOUS) {
        found_in = place->sight == ASSAY_UNSEEN ? "source" : "text";
    } else if (place->pdf.is_found) {
        found_in = "pdf";
    }
    fmt_doc_put_text(doc, object, "found_in", assay_bytes_of(found_in));
    fmt_doc_put_bool(doc, object, "is_cut", fmt_edges_cut(place->edges));
    fmt_doc_put_text(doc, object, "pdf_reader",
                     assay_bytes_of(place->pdf.reader[0] != '\0'
                                        ? place->pdf.reader
                                        : NULL));
}

static json_t *place_of(struct fmt_doc *doc, const struct store_place *place)
{
    json_t *object = fmt_doc_object(doc);

    put_body(doc, object, fmt_place_fields, &place->place);
    fmt_doc_put_word(doc, object, "state", place_name(place->state));
    if (place->state == STORE_PLACE_FOUND && place->place.exact.data != NULL) {
        fmt_doc_put_number(doc, object, "quote_offset", place->quote_offset);
    } else {
        fmt_doc_put_null(doc, object, "quote_offset");
    }
    put_sight(doc, object, place);
    fmt_doc_put(doc, object, "archived", archived_of(doc, place));
    fmt_doc_put_id(doc, object, "picture", ASSAY_ID_CAPTURE,
                   place->has_picture ? place->picture.hash : NULL);
    return object;
}

static json_t *claim_of(struct fmt_doc *doc, const struct store_chain *chain)
{
    json_t *object = fmt_doc_object(doc);
    json_t *places = fmt_doc_list(doc);

    fmt_doc_put(doc, object, "record", web_record_brief(doc, &chain->item));
    put_body(doc, object, fmt_claim_fields, &chain->claim);
    for (size_t i = 0; i < chain->place_count; i++) {
        fmt_doc_add(doc, places, place_of(doc, &chain->places[i]));
    }
    fmt_doc_put(doc, object, "places", places);
    return object;
}

/* What the page leaves out of a list: the members list_more and list_next. */
static void put_more(struct fmt_doc *doc, json_t *object, const char *list,
                     const struct store_chain_more *more)
{
    char name[32];

    (void)snprintf(name, sizeof(name), "%s_more", list);
    fmt_doc_put_number(doc, object, name, more->count);
    (void)snprintf(name, sizeof(name), "%s_next", list);
    if (more->next_lsn > 0) {
        fmt_doc_put_number(doc, object, name, more->next_lsn);
    } else {
        fmt_doc_put_null(doc, object, name);
    }
}

static json_t *reply_of(struct fmt_doc *doc, const struct store_reply *reply)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put(doc, object, "record", web_record_brief(doc, &reply->item));
    if (reply->item.row->record.payload.kind == ASSAY_KIND_ENDORSE) {
        fmt_doc_put_text(doc, object, "note", reply->text);
        fmt_doc_put_bool(doc, object, "counts", reply->counts);
        return object;
    }
    fmt_doc_put_text(doc, object, "reason", reply->text);
    fmt_doc_put_bool(doc, object, "is_accepted", reply->is_accepted);
    json_t *cited = fmt_doc_list(doc);
    for (size_t i = 0; i < reply->cite_count; i++) {
        fmt_doc_add(doc, cited, web_record_brief(doc, &reply->cites[i]));
    }
    fmt_doc_put(doc, object, "cited", cited);
    return object;
}

static void put_replies(struct fmt_doc *doc, json_t *object, const char *name,
                        const struct store_replies *replies)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < replies->count; i++) {
        fmt_doc_add(doc, list, reply_of(doc, &replies->list[i]));
    }
    fmt_doc_put(doc, object, name, list);
    put_more(doc, object, name, &replies->more);
}

static void put_finding(struct fmt_doc *doc, json_t *object,
                        const struct store_chain_verdict *verdict)
{
    put_body(doc, object, fmt_verdict_fields, &verdict->verdict);
    fmt_doc_put_bool(doc, object, "is_current", verdict->is_current);
    fmt_doc_put_bool(doc, object, "is_accepted", verdict->is_accepted);
    fmt_doc_put_bool(doc, object, "is_published", verdict->is_published);
    fmt_doc_put_bool(doc, object, "is_superseded", verdict->is_superseded);
    fmt_doc_put_id(doc, object, "superseded_by", ASSAY_ID_VERDICT,
                   verdict->is_superseded ? verdict->superseded_by.hash : NULL);
    fmt_doc_put_number(doc, object, "signoffs_needed",
                       verdict->signoffs_needed);
    fmt_doc_put_number(doc, object, "signoffs_count", verdict->signoffs_count);
}

static json_t *verdict_of(struct fmt_doc *doc,
                          const struct store_chain_verdict *verdict)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put(doc, object, "record", web_record_brief(doc, &verdict->item));
    put_finding(doc, object, verdict);
    web_record_put_verdict(doc, object, &verdict->item);
    fmt_doc_put_word(doc, object, "joint_part", assay_part_name(verdict->part));
    fmt_doc_put(doc, object, "stale_source",
                web_doubt_json(doc, verdict->stale_source));
    fmt_doc_put_ids(doc, object, "cites");
    for (size_t i = 0; i < verdict->cite_count; i++) {
        fmt_doc_add_id(doc, object, "cites", ASSAY_ID_SOURCE,
                       verdict->cites[i].hash);
    }
    put_replies(doc, object, "endorsements", &verdict->endorsements);
    put_replies(doc, object, "challenges", &verdict->challenges);
    put_witnesses(doc, object, &verdict->item);
    fmt_doc_put_id(doc, object, "other_history", ASSAY_ID_VERDICT,
                   verdict->other_history != NULL
                       ? verdict->other_history->item.id.hash
                       : NULL);
    return object;
}

static json_t *traces_of(struct fmt_doc *doc, const struct store_trace *trace)
{
    json_t *list = fmt_doc_list(doc);

    for (; trace != NULL; trace = trace->next) {
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put(doc, object, "record", web_record_brief(doc, &trace->item));
        fmt_doc_put_id(doc, object, "source", ASSAY_ID_SOURCE,
                       trace->basis->item.id.hash);
        fmt_doc_put_text(doc, object, "note", trace->note);
        fmt_doc_add(doc, list, object);
    }
    return list;
}

static json_t *source_of(struct fmt_doc *doc,
                         const struct store_chain_source *source)
{
    json_t *object = fmt_doc_object(doc);
    bool can_read = source->source.stance != (enum assay_stance)0;

    fmt_doc_put(doc, object, "record", web_record_brief(doc, &source->item));
    put_body(doc, object, fmt_source_fields, &source->source);
    fmt_doc_put(doc, object, "place",
                can_read || source->place.capture != NULL
                    ? place_of(doc, &source->place)
                    : json_null());
    fmt_doc_put_bool(doc, object, "is_cited", source->is_cited);
    fmt_doc_put(doc, object, "traces", traces_of(doc, source->traces));
    fmt_doc_put(doc, object, "doubt", web_doubt_json(doc, source));
    put_replies(doc, object, "challenges", &source->challenges);
    return object;
}

static json_t *link_of(struct fmt_doc *doc, const struct store_chain_link *link)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put(doc, object, "record", web_record_brief(doc, &link->item));
    fmt_doc_put_word(doc, object, "relation",
                     assay_relation_name(link->relation));
    fmt_doc_put_number(doc, object, "relation_number", link->relation);
    fmt_doc_put_bool(doc, object, "is_outward", link->is_outward);
    fmt_doc_put(doc, object, "other", web_record_brief(doc, &link->other));
    fmt_doc_put_text(doc, object, "other_text", link->other_text);
    fmt_doc_put_text(doc, object, "note", link->note);
    return object;
}

/* What a chain has of its own claim and of each joined one. */
static void put_evidence(struct fmt_doc *doc, json_t *document,
                         const struct store_chain *chain)
{
    json_t *verdicts = fmt_doc_list(doc);
    json_t *sources = fmt_doc_list(doc);

    fmt_doc_put(doc, document, "claim", claim_of(doc, chain));
    fmt_doc_put_id(doc, document, "replaced_by", ASSAY_ID_CLAIM,
                   chain->is_replaced ? chain->replaced_by.hash : NULL);
    fmt_doc_put_bool(doc, document, "is_outdated", chain->is_outdated);
    fmt_doc_put(doc, document, "standing",
                web_standing_json(doc, &chain->standing));
    for (size_t i = 0; i < chain->verdict_count; i++) {
        fmt_doc_add(doc, verdicts, verdict_of(doc, &chain->verdicts[i]));
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        fmt_doc_add(doc, sources, source_of(doc, &chain->sources[i]));
    }
    fmt_doc_put(doc, document, "verdicts", verdicts);
    put_more(doc, document, "verdicts", &chain->verdict_more);
    fmt_doc_put(doc, document, "sources", sources);
    fmt_doc_put_number(doc, document, "sources_total", chain->source_total);
    put_more(doc, document, "sources", &chain->source_more);
    put_replies(doc, document, "challenges", &chain->challenges);
}

static json_t *origin_of(struct fmt_doc *doc, const struct store_origin *origin)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "source", ASSAY_ID_SOURCE,
                   origin->source->item.id.hash);
    fmt_doc_put_ids(doc, object, "resting");
    for (size_t i = 0; i < origin->resting_count; i++) {
        fmt_doc_add_id(doc, object, "resting", ASSAY_ID_SOURCE,
                       origin->resting[i]->item.id.hash);
    }
    return object;
}

static void put_origins(struct fmt_doc *doc, json_t *document,
                        const struct store_chain *chain)
{
    json_t *origins = fmt_doc_list(doc);
    json_t *traced = fmt_doc_list(doc);

    for (size_t i = 0; i < chain->origin_count; i++) {
        fmt_doc_add(doc, origins, origin_of(doc, &chain->origins[i]));
    }
    for (size_t i = 0; i < chain->traced_count; i++) {
        fmt_doc_add(doc, traced, source_of(doc, chain->traced[i]));
    }
    fmt_doc_put(doc, document, "origins", origins);
    fmt_doc_put(doc, document, "traced_sources", traced);
    fmt_doc_put_bool(doc, document, "has_more_traces", chain->has_more_traces);
}

static json_t *part_of(struct fmt_doc *doc, const struct store_chain *part)
{
    json_t *object = fmt_doc_object(doc);
    json_t *verdicts = fmt_doc_list(doc);

    for (size_t at = 0; at <= part->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(part, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            if (store_state_shares_ratings(part, chain) &&
                web_verdict_counts(&chain->verdicts[i])) {
                fmt_doc_add(doc, verdicts,
                            verdict_of(doc, &chain->verdicts[i]));
            }
        }
    }
    fmt_doc_put(doc, object, "claim", claim_of(doc, part));
    fmt_doc_put_word(doc, object, "check_state",
                     store_state_name(store_state_of(part, part)));
    fmt_doc_put(doc, object, "joint_standing",
                web_joint_json(doc, store_state_joint(part)));
    fmt_doc_put(doc, object, "verdicts", verdicts);
    return object;
}

static void put_parts(struct fmt_doc *doc, json_t *document,
                      const struct store_chain *chain)
{
    json_t *parts = fmt_doc_list(doc);

    for (size_t i = 0; i < chain->part_count; i++) {
        fmt_doc_add(doc, parts, part_of(doc, chain->parts[i]));
    }
    fmt_doc_put(doc, document, "parts", parts);
    fmt_doc_put_bool(doc, document, "has_more_parts", chain->has_more_parts);
}

static void put_lists(struct fmt_doc *doc, json_t *document,
                      const struct store_chain *chain)
{
    json_t *links = fmt_doc_list(doc);
    json_t *joined = fmt_doc_list(doc);

    for (size_t i = 0; i < chain->link_count; i++) {
        fmt_doc_add(doc, links, link_of(doc, &chain->links[i]));
    }
    for (size_t i = 0; i < chain->joined_count; i++) {
        json_t *object = fmt_doc_object(doc);

        put_evidence(doc, object, &chain->joined[i]);
        fmt_doc_add(doc, joined, object);
    }
    fmt_doc_put(doc, document, "links", links);
    put_more(doc, document, "links", &chain->link_more);
    fmt_doc_put(doc, document, "joined", joined);
    fmt_doc_put_ids(doc, document, "missing");
    for (size_t i = 0; i < chain->missing_count; i++) {
        fmt_doc_add_id(doc, document, "missing", ASSAY_ID_RECORD,
                       chain->missing[i].hash);
    }
}

json_t *web_witness_json(struct fmt_doc *doc,
                         const struct assay_witness *witness)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_word(doc, object, "state",
                     assay_witness_state_name(witness->state));
    fmt_doc_put_id(doc, object, "team", ASSAY_ID_TEAM,
                   witness->has_team ? witness->team.hash : NULL);
    fmt_doc_put_text(doc, object, "name", witness->name);
    fmt_doc_put_id(doc, object, "node", ASSAY_ID_NODE, witness->node.bytes);
    fmt_doc_put_time(doc, object, "time", witness->time_s);
    return object;
}

json_t *web_standing_json(struct fmt_doc *doc,
                          const struct assay_standing_result *standing)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_word(doc, object, "name",
                     assay_standing_name(standing->standing));
    fmt_doc_put_number(doc, object, "current_count", standing->current_count);
    fmt_doc_put_number(doc, object, "team_count", standing->team_count);
    fmt_doc_put_bool(doc, object, "is_unsettled", standing->is_unsettled);
    return object;
}

json_t *web_joint_json(struct fmt_doc *doc, const struct assay_joint *joint)
{
    json_t *object = fmt_doc_object(doc);
    json_t *ratings = fmt_doc_object(doc);

    fmt_doc_put_word(doc, object, "name", assay_standing_name(joint->standing));
    fmt_doc_put_number(doc, object, "check_count", joint->check_count);
    fmt_doc_put_number(doc, object, "team_count", joint->team_count);
    fmt_doc_put_number(doc, object, "repeat_count", joint->repeat_count);
    fmt_doc_put_number(doc, object, "stale_count", joint->stale_count);
    for (int i = 1; i <= ASSAY_RATING_COUNT; i++) {
        if (joint->ratings[i] > 0) {
            fmt_doc_put_number(doc, ratings,
                               assay_rating_name((enum assay_rating)i),
                               joint->ratings[i]);
        }
    }
    fmt_doc_put(doc, object, "ratings", ratings);
    return object;
}

json_t *web_chain_json(struct fmt_doc *doc, const struct store_chain *chain)
{
    json_t *document = fmt_doc_begin(doc, FORMAT);

    if (chain->as_of_s == STORE_NOW) {
        fmt_doc_put_null(doc, document, "as_of");
    } else {
        fmt_doc_put_time(doc, document, "as_of", chain->as_of_s);
    }
    put_evidence(doc, document, chain);
    fmt_doc_put(doc, document, "joint_standing",
                chain->has_too_many_joined
                    ? json_null()
                    : web_joint_json(doc, &chain->joint));
    fmt_doc_put_word(doc, document, "check_state",
                     store_state_name(store_state_of(chain, chain)));
    put_lists(doc, document, chain);
    put_parts(doc, document, chain);
    put_origins(doc, document, chain);
    return document;
}

enum assay_err web_chain_write(const struct store_chain *chain, FILE *out)
{
    struct fmt_doc doc = {false};

    return fmt_doc_write(&doc, web_chain_json(&doc, chain), out);
}

json_t *web_doubt_json(struct fmt_doc *doc,
                       const struct store_chain_source *source)
{
    if (source == NULL || source->doubt == STORE_DOUBT_NONE) {
        return json_null();
    }
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "source", ASSAY_ID_SOURCE,
                   source->item.id.hash);
    fmt_doc_put_word(doc, object, "cause", store_doubt_name(source->doubt));
    fmt_doc_put_id(doc, object, "by",
                   source->doubt == STORE_DOUBT_QUOTE_GONE ? ASSAY_ID_CAPTURE
                                                           : ASSAY_ID_RECORD,
                   source->doubt_by.hash);
    return object;
}
