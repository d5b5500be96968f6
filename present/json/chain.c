/* SPDX-License-Identifier: Apache-2.0 */
#include "chain.h"

#include "formats/fields/body_values.h"
#include "formats/quote/cut.h"
#include "protocol/check.h"
#include "record.h"
#include "search/cited/cited.h"
#include "store/chain/original.h"
#include "store/chain/page_notices.h"
#include "store/fact_check/event_kind.h"
#include "store/presented/read.h"

#define FORMAT "assay-chain/1"

static const struct assay_id *id_at(const void *ids, size_t index)
{
    return (const struct assay_id *)ids + index;
}

static const struct assay_id *resting_id_at(const void *origin, size_t index)
{
    return &((const struct store_origin *)origin)->resting[index]->item.id;
}

static void put_witness(struct fmt_stream *out, const char *key,
                        const struct assay_witness *witness)
{
    fmt_stream_object(out, key);
    fmt_stream_word(out, "state", assay_witness_state_name(witness->state));
    fmt_stream_id(out, "team", ASSAY_ID_TEAM,
                  witness->has_team ? witness->team.hash : NULL);
    fmt_stream_text(out, "name", witness->name);
    fmt_stream_id(out, "node", ASSAY_ID_NODE, witness->node.bytes);
    fmt_stream_time(out, "time", witness->time_s);
    fmt_stream_end(out);
}

static void put_standing(struct fmt_stream *out, const char *key,
                         const struct assay_standing_result *standing)
{
    fmt_stream_object(out, key);
    fmt_stream_word(out, "name", assay_standing_name(standing->standing));
    fmt_stream_number(out, "current_count", standing->current_count);
    fmt_stream_number(out, "team_count", standing->team_count);
    fmt_stream_bool(out, "is_unsettled", standing->is_unsettled);
    fmt_stream_end(out);
}

static void put_joint(struct fmt_stream *out, const char *key,
                      const struct assay_joint *joint)
{
    fmt_stream_object(out, key);
    fmt_stream_word(out, "name", assay_standing_name(joint->standing));
    fmt_stream_number(out, "check_count", joint->check_count);
    fmt_stream_number(out, "team_count", joint->team_count);
    fmt_stream_number(out, "repeat_count", joint->repeat_count);
    fmt_stream_number(out, "stale_count", joint->stale_count);
    fmt_stream_object(out, "ratings");
    for (int i = 1; i <= ASSAY_RATING_COUNT; i++) {
        if (joint->ratings[i] > 0) {
            fmt_stream_number(out, assay_rating_name((enum assay_rating)i),
                              joint->ratings[i]);
        }
    }
    fmt_stream_end(out);
    fmt_stream_end(out);
}

static void put_doubt(struct fmt_stream *out, const char *key,
                      const struct store_source *source)
{
    if (source == NULL || source->doubt == STORE_DOUBT_NONE) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "source", ASSAY_ID_SOURCE, source->item.id.hash);
    fmt_stream_word(out, "cause", store_doubt_name(source->doubt));
    fmt_stream_id(out, "by",
                  source->doubt == STORE_DOUBT_QUOTE_GONE ? ASSAY_ID_CAPTURE
                                                          : ASSAY_ID_RECORD,
                  source->doubt_by.hash);
    fmt_stream_end(out);
}

static void put_witnesses(struct fmt_stream *out, const struct store_item *item)
{
    fmt_stream_list(out, "witnesses");
    for (size_t i = 0; i < item->witness_count; i++) {
        put_witness(out, NULL, &item->witnesses[i]);
    }
    fmt_stream_end(out);
    fmt_stream_word(out, "dating", assay_dating_name(item->dating));
}

static void put_post_origin(struct fmt_stream *out,
                            const struct assay_post_origin *origin)
{
    if (assay_post_origin_is_empty(origin)) {
        fmt_stream_null(out, "origin");
        return;
    }
    fmt_stream_object(out, "origin");
    fmt_stream_text(out, "served_by", origin->served_by);
    fmt_stream_text(out, "first_seen", origin->first_seen);
    fmt_stream_text(out, "edited_at", origin->edited_at);
    fmt_stream_bool(out, "is_edited",
                    origin->is_edited || origin->edited_at.len > 0);
    fmt_stream_bool(out, "is_translated", origin->is_translated);
    fmt_stream_bool(out, "is_forwarded", origin->is_forwarded);
    fmt_stream_number(out, "attachment_count", origin->attachment_count);
    fmt_stream_end(out);
}

/* The capture's record, with what its body says where that is held. */
static void put_archived(struct fmt_stream *out, const char *key,
                         const struct store_place *place)
{
    const struct assay_capture *about = &place->about;

    if (place->capture == NULL) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", place->capture);
    if (about->media_type.data == NULL) {
        fmt_stream_end(out);
        return;
    }
    fmt_stream_text(out, "title", about->title);
    fmt_stream_text(out, "author", about->author);
    fmt_stream_text(out, "published", about->published);
    fmt_stream_text(out, "url", about->url);
    fmt_stream_text(out, "media_type", about->media_type);
    fmt_stream_number(out, "size", about->size);
    fmt_stream_hash(out, "sha256", about->sha256);
    if (about->has_captured_at) {
        fmt_stream_time(out, "captured_at", about->captured_at_s);
    } else {
        fmt_stream_null(out, "captured_at");
    }
    fmt_stream_text(out, "tool", about->tool);
    fmt_stream_word(out, "derived", assay_derived_name(about->derived));
    put_post_origin(out, &about->origin);
    put_witnesses(out, place->capture);
    fmt_stream_end(out);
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

static void put_texts(struct fmt_stream *out, const char *key,
                      const struct assay_bytes *texts, uint64_t count)
{
    fmt_stream_list(out, key);
    for (size_t i = 0; i < count; i++) {
        fmt_stream_text(out, NULL, texts[i]);
    }
    fmt_stream_end(out);
}

static void put_field(struct fmt_stream *out,
                      const struct fmt_body_field *field, const void *body)
{
    const struct fmt_body_value value = fmt_body_get(field, body);
    const char *name = field->name;

    if (field->type == FMT_BODY_CAPTURE) {
        fmt_stream_id(out, name, ASSAY_ID_CAPTURE, value.bytes.data);
    } else if (field->type == FMT_BODY_TEXTS) {
        put_texts(out, name, value.items, value.number);
    } else if (!value.is_given) {
        fmt_stream_null(out, name);
    } else if (field->type == FMT_BODY_HASH) {
        fmt_stream_hash(out, name, value.bytes.data);
    } else if (field->type == FMT_BODY_NUMBER ||
               field->type == FMT_BODY_MOMENT) {
        fmt_stream_number(out, name, value.number);
    } else {
        fmt_stream_text(out, name, value.bytes);
    }
}

/* Leaves places to the caller, since a chain adds what was found there. */
static void put_body(struct fmt_stream *out,
                     const struct fmt_body_field *fields, const void *body)
{
    for (; fields->name != NULL; fields++) {
        if (fields->type != FMT_BODY_PLACE && fields->type != FMT_BODY_PLACES) {
            put_field(out, fields, body);
        }
    }
}

static void put_sight(struct fmt_stream *out, const struct store_place *place)
{
    const char *found_in = NULL;

    if (place->state == STORE_PLACE_FOUND ||
        place->state == STORE_PLACE_AMBIGUOUS) {
        found_in = place->sight == ASSAY_UNSEEN ? "source" : "text";
    } else if (place->pdf.is_found) {
        found_in = "pdf";
    }
    fmt_stream_text(out, "found_in", assay_bytes_of(found_in));
    fmt_stream_bool(out, "is_cut", fmt_edges_cut(place->edges));
    fmt_stream_text(out, "page_quote", place->page_words);
    fmt_stream_bool(out, "is_across_rows",
                    place->flaw == STORE_FLAW_ACROSS_ROWS);
    fmt_stream_word(out, "flaw", store_flaw_name(place->flaw));
    fmt_stream_text(out, "pdf_reader",
                    assay_bytes_of(place->pdf.reader[0] != '\0'
                                       ? place->pdf.reader
                                       : NULL));
}

static void put_place(struct fmt_stream *out, const char *key,
                      const struct store_place *place)
{
    fmt_stream_object(out, key);
    put_body(out, fmt_place_fields, &place->place);
    fmt_stream_word(out, "state", place_name(place->state));
    if (place->state == STORE_PLACE_FOUND && place->place.exact.data != NULL) {
        fmt_stream_number(out, "quote_offset", place->quote_offset);
    } else {
        fmt_stream_null(out, "quote_offset");
    }
    put_sight(out, place);
    put_archived(out, "archived", place);
    fmt_stream_id(out, "picture", ASSAY_ID_CAPTURE,
                  place->has_picture ? place->picture.hash : NULL);
    fmt_stream_end(out);
}

static void put_claim(struct fmt_stream *out, const char *key,
                      const struct store_statement *statement)
{
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", statement->item);
    put_body(out, fmt_claim_fields, statement->claim);
    fmt_stream_list(out, "places");
    for (size_t i = 0; i < statement->place_count; i++) {
        put_place(out, NULL, &statement->places[i]);
    }
    fmt_stream_end(out);
    fmt_stream_end(out);
}

/* What the page leaves out of a list: the members list_more and list_next. */
static void put_more(struct fmt_stream *out, const char *list,
                     const struct store_more *more)
{
    const size_t len = strlen(list);
    char name[32];

    ASSAY_CHECK(len + sizeof("_more") <= sizeof(name));
    memcpy(name, list, len + 1);
    memcpy(name + len, "_more", sizeof("_more"));
    fmt_stream_number(out, name, more->count);
    memcpy(name + len, "_next", sizeof("_next"));
    if (more->next_lsn > 0) {
        fmt_stream_number(out, name, more->next_lsn);
    } else {
        fmt_stream_null(out, name);
    }
}

static void put_answer(struct fmt_stream *out, const struct store_reply *reply)
{
    if (reply->answer == NULL) {
        fmt_stream_null(out, "answer");
        return;
    }
    fmt_stream_object(out, "answer");
    fmt_stream_id(out, "id", ASSAY_ID_RECORD, reply->answer->record.id.hash);
    fmt_stream_time(out, "time", reply->answer->record.payload.time_s);
    fmt_stream_text(out, "note", reply->answer_text);
    fmt_stream_end(out);
}

static void put_reply(struct fmt_stream *out, const char *key,
                      const struct store_reply *reply)
{
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", &reply->item);
    if (reply->item.row->record.payload.kind == ASSAY_KIND_ENDORSE) {
        fmt_stream_text(out, "note", reply->text);
        fmt_stream_bool(out, "counts", reply->counts);
        fmt_stream_end(out);
        return;
    }
    fmt_stream_text(out, "reason", reply->text);
    fmt_stream_bool(out, "is_accepted", reply->is_accepted);
    put_answer(out, reply);
    fmt_stream_list(out, "cited");
    for (size_t i = 0; i < reply->cite_count; i++) {
        present_record_stream_brief(out, NULL, &reply->cites[i]);
    }
    fmt_stream_end(out);
    fmt_stream_end(out);
}

static void put_replies(struct fmt_stream *out, const char *name,
                        const struct store_replies *replies)
{
    fmt_stream_list(out, name);
    for (size_t i = 0; i < replies->count; i++) {
        put_reply(out, NULL, &replies->list[i]);
    }
    fmt_stream_end(out);
    put_more(out, name, &replies->more);
}

static void put_finding(struct fmt_stream *out,
                        const struct store_verdict *verdict)
{
    put_body(out, fmt_verdict_fields, &verdict->verdict);
    fmt_stream_bool(out, "is_current", store_verdict_holds(verdict));
    fmt_stream_bool(out, "is_accepted", verdict->is_accepted);
    fmt_stream_bool(out, "is_published", verdict->is_published);
    fmt_stream_bool(out, "is_superseded", verdict->is_superseded);
    fmt_stream_id(out, "superseded_by", ASSAY_ID_VERDICT,
                  verdict->is_superseded ? verdict->superseded_by.hash : NULL);
    fmt_stream_number(out, "signoffs_needed", verdict->signoffs_needed);
    fmt_stream_number(out, "signoffs_count", verdict->signoffs_count);
}

static void put_earlier(struct fmt_stream *out,
                        const struct assay_publication *publication)
{
    const uint8_t *id =
        publication->is_moved ? publication->moved_from.hash : NULL;

    fmt_stream_id(out, "moved_from", ASSAY_ID_VERDICT,
                  publication->is_minor_edit ? NULL : id);
    fmt_stream_id(out, "minor_edit_of", ASSAY_ID_VERDICT,
                  publication->is_minor_edit ? id : NULL);
}

static void put_credit(struct fmt_stream *out, const char *key,
                       const struct store_verdict *origin)
{
    if (origin == NULL) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", &origin->item);
    fmt_stream_list(out, "endorsements");
    for (size_t i = 0; i < origin->endorsements.count; i++) {
        if (origin->endorsements.list[i].counts) {
            put_reply(out, NULL, &origin->endorsements.list[i]);
        }
    }
    fmt_stream_end(out);
    fmt_stream_end(out);
}

static void put_draft(struct fmt_stream *out, const struct store_item *draft)
{
    if (draft == NULL) {
        fmt_stream_null(out, "drafted_by");
        return;
    }
    fmt_stream_object(out, "drafted_by");
    fmt_stream_word(out, "role",
                    assay_role_name(draft->validity.authority->role));
    fmt_stream_text(out, "name", draft->member_name);
    fmt_stream_end(out);
}

static void put_original(struct fmt_stream *out,
                         const struct store_original *original)
{
    if (original == NULL) {
        fmt_stream_null(out, "changed_original");
        return;
    }
    fmt_stream_object(out, "changed_original");
    fmt_stream_id(out, "id", ASSAY_ID_VERDICT,
                  original->has_current ? original->current.hash : NULL);
    fmt_stream_word(out, "cause", store_event_name(original->notice));
    fmt_stream_text(out, "note", original->note);
    fmt_stream_bool(out, "is_headline_outdated",
                    original->is_headline_outdated);
    fmt_stream_bool(out, "is_rationale_outdated",
                    original->is_rationale_outdated);
    fmt_stream_end(out);
}

static void put_verdict(struct fmt_stream *out, const char *key,
                        const struct store_verdict *verdict)
{
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", &verdict->item);
    put_finding(out, verdict);
    present_record_stream_verdict(out, &verdict->item);
    present_record_stream_version(out, &verdict->item);
    put_earlier(out, &verdict->item.publication);
    put_credit(out, "credit", verdict->origin);
    put_draft(out, verdict->draft);
    fmt_stream_word(out, "joint_part", assay_part_name(verdict->part));
    fmt_stream_bool(out, "applies", verdict->applies);
    put_original(out, verdict->original);
    put_doubt(out, "stale_source", verdict->stale_source);
    fmt_stream_ids(out, "cites", ASSAY_ID_SOURCE, id_at, verdict->cites,
                   verdict->cite_count);
    put_replies(out, "endorsements", &verdict->endorsements);
    put_replies(out, "challenges", &verdict->challenges);
    put_witnesses(out, &verdict->item);
    fmt_stream_id(out, "other_history", ASSAY_ID_VERDICT,
                  verdict->other_history != NULL
                      ? verdict->other_history->item.id.hash
                      : NULL);
    fmt_stream_end(out);
}

static void put_traces(struct fmt_stream *out, const char *key,
                       const struct store_trace *trace)
{
    fmt_stream_list(out, key);
    for (; trace != NULL; trace = trace->next) {
        fmt_stream_object(out, NULL);
        present_record_stream_brief(out, "record", &trace->item);
        fmt_stream_id(out, "source", ASSAY_ID_SOURCE,
                      trace->basis->item.id.hash);
        fmt_stream_text(out, "note", trace->note);
        fmt_stream_end(out);
    }
    fmt_stream_end(out);
}

static void put_page_notices(struct fmt_stream *out,
                             const struct store_page_notice *notice)
{
    fmt_stream_list(out, "page_notices");
    for (; notice != nullptr; notice = notice->next) {
        const struct assay_page_notice *said = &notice->said;

        fmt_stream_object(out, nullptr);
        present_record_stream_brief(out, "record", &notice->item);
        fmt_stream_text(out, "url", said->url);
        fmt_stream_word(out, "event", assay_page_event_name(said->event));
        fmt_stream_text(out, "reason", said->reason);
        fmt_stream_text(out, "new_url", said->new_url);
        fmt_stream_text(out, "archive", said->archive);
        fmt_stream_id(out, "capture", ASSAY_ID_CAPTURE,
                      said->has_capture ? said->capture.hash : nullptr);
        fmt_stream_end(out);
    }
    fmt_stream_end(out);
}

static void put_page_key(struct fmt_stream *out, const char *key,
                         struct assay_bytes url)
{
    const struct search_cited page = search_cited_page(url);

    fmt_stream_word(out, key, url.len > 0 ? search_cited_name(&page) : nullptr);
}

static void put_source(struct fmt_stream *out, const char *key,
                       const struct store_source *source)
{
    bool can_read = source->source.stance != (enum assay_stance)0;

    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", &source->item);
    put_body(out, fmt_source_fields, &source->source);
    if (can_read || source->place.capture != NULL) {
        put_place(out, "place", &source->place);
    } else {
        fmt_stream_null(out, "place");
    }
    fmt_stream_bool(out, "is_cited", source->is_cited);
    put_page_key(out, "page_key", store_place_url(&source->place));
    put_traces(out, "traces", source->traces);
    put_doubt(out, "doubt", source);
    put_page_notices(out, source->page_notices);
    put_replies(out, "challenges", &source->challenges);
    fmt_stream_end(out);
}

static void put_link(struct fmt_stream *out, const char *key,
                     const struct store_link *link)
{
    fmt_stream_object(out, key);
    present_record_stream_brief(out, "record", &link->item);
    fmt_stream_word(out, "relation", assay_relation_name(link->relation));
    fmt_stream_number(out, "relation_number", link->relation);
    fmt_stream_bool(out, "is_outward", link->is_outward);
    present_record_stream_brief(out, "other", &link->other);
    fmt_stream_text(out, "other_text", link->other_text);
    fmt_stream_text(out, "note", link->note);
    fmt_stream_end(out);
}

/* What a check has of its own claim and of each joined one. */
static void put_evidence(struct fmt_stream *out,
                         const struct store_statement *statement)
{
    put_claim(out, "claim", statement);
    fmt_stream_id(out, "replaced_by", ASSAY_ID_CLAIM,
                  statement->is_replaced ? statement->replaced_by.hash : NULL);
    fmt_stream_bool(out, "is_outdated", statement->is_outdated);
    put_standing(out, "standing", &statement->standing);
    fmt_stream_list(out, "verdicts");
    for (size_t i = 0; i < statement->verdict_count; i++) {
        put_verdict(out, NULL, &statement->verdicts[i]);
    }
    fmt_stream_end(out);
    put_more(out, "verdicts", &statement->verdict_more);
    fmt_stream_list(out, "sources");
    for (size_t i = 0; i < statement->source_count; i++) {
        put_source(out, NULL, &statement->sources[i]);
    }
    fmt_stream_end(out);
    fmt_stream_number(out, "sources_total", statement->source_total);
    put_more(out, "sources", &statement->source_more);
    put_replies(out, "challenges", &statement->challenges);
}

static void put_origin(struct fmt_stream *out, const char *key,
                       const struct store_origin *origin)
{
    fmt_stream_object(out, key);
    fmt_stream_id(out, "source", ASSAY_ID_SOURCE, origin->source->item.id.hash);
    fmt_stream_ids(out, "resting", ASSAY_ID_SOURCE, resting_id_at, origin,
                   origin->resting_count);
    fmt_stream_end(out);
}

static void put_origins(struct fmt_stream *out, const struct store_check *check)
{
    fmt_stream_list(out, "origins");
    for (size_t i = 0; i < check->origin_count; i++) {
        put_origin(out, NULL, &check->origins[i]);
    }
    fmt_stream_end(out);
    fmt_stream_list(out, "traced_sources");
    for (size_t i = 0; i < check->traced.count; i++) {
        put_source(out, NULL, check->traced.list[i]);
    }
    fmt_stream_end(out);
    fmt_stream_bool(out, "has_more_traces", check->has_more_traces);
}

static void put_lead(struct fmt_stream *out, const char *key,
                     const struct store_check *check)
{
    const struct store_verdict *lead = check->lead;

    if (lead == NULL) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "id", ASSAY_ID_VERDICT, lead->item.id.hash);
    fmt_stream_word(out, "rating", assay_rating_name(lead->item.rating));
    fmt_stream_end(out);
}

static void put_part(struct fmt_stream *out, const char *key,
                     const struct store_check *part)
{
    fmt_stream_object(out, key);
    put_claim(out, "claim", part->statements);
    fmt_stream_word(out, "check_state", store_state_name(part->state));
    put_joint(out, "joint_standing", &part->shown_joint);
    fmt_stream_list(out, "verdicts");
    for (size_t i = 0; i < part->current.count; i++) {
        put_verdict(out, NULL, part->current.list[i]);
    }
    fmt_stream_end(out);
    fmt_stream_end(out);
}

static void put_parts(struct fmt_stream *out, const struct store_check *check)
{
    fmt_stream_list(out, "parts");
    for (size_t i = 0; i < check->part_count; i++) {
        put_part(out, NULL, check->parts[i]);
    }
    fmt_stream_end(out);
    fmt_stream_bool(out, "has_more_parts", check->has_more_parts);
}

static void put_lists(struct fmt_stream *out, const struct store_check *check)
{
    fmt_stream_list(out, "links");
    for (size_t i = 0; i < check->link_count; i++) {
        put_link(out, NULL, &check->links[i]);
    }
    fmt_stream_end(out);
    put_more(out, "links", &check->link_more);
    fmt_stream_list(out, "joined");
    for (size_t i = 1; i < check->statement_count; i++) {
        fmt_stream_object(out, NULL);
        put_evidence(out, &check->statements[i]);
        fmt_stream_end(out);
    }
    fmt_stream_end(out);
    fmt_stream_list(out, "behind");
    for (size_t i = 0; i < check->behind_count; i++) {
        fmt_stream_object(out, NULL);
        fmt_stream_id(out, "team", ASSAY_ID_TEAM,
                      store_item_team(check->behind[i].item)->hash);
        fmt_stream_time(out, "since", check->behind[i].since_s);
        fmt_stream_end(out);
    }
    fmt_stream_end(out);
    fmt_stream_ids(out, "missing", ASSAY_ID_RECORD, id_at, check->missing,
                   check->missing_count);
}

static void put_chain(struct fmt_stream *out, const char *key,
                      const struct store_check *check)
{
    fmt_stream_object(out, key);
    fmt_stream_word(out, "format", FORMAT);
    if (check->as_of_s == STORE_NOW) {
        fmt_stream_null(out, "as_of");
    } else {
        fmt_stream_time(out, "as_of", check->as_of_s);
    }
    put_evidence(out, check->statements);
    if (check->has_too_many_joined) {
        fmt_stream_null(out, "joint_standing");
    } else {
        put_joint(out, "joint_standing", &check->joint);
    }
    fmt_stream_word(out, "check_state", store_state_name(check->state));
    put_lead(out, "lead", check);
    fmt_stream_id(out, "shown_wording", ASSAY_ID_CLAIM,
                  check->statements->shown->item->id.hash);
    put_lists(out, check);
    put_parts(out, check);
    put_origins(out, check);
    fmt_stream_null(out, "found"); /* Only assay chain takes words. */
    fmt_stream_end(out);
}

json_t *present_lead_json(struct fmt_doc *doc, const struct store_check *check)
{
    struct fmt_stream out = {.doc = doc};

    put_lead(&out, NULL, check);
    return out.tree;
}

json_t *present_standing_json(struct fmt_doc *doc,
                              const struct assay_standing_result *standing)
{
    struct fmt_stream out = {.doc = doc};

    put_standing(&out, NULL, standing);
    return out.tree;
}

json_t *present_chain_json(struct fmt_doc *doc, const struct store_check *check)
{
    struct fmt_stream out = {.doc = doc};

    put_chain(&out, NULL, check);
    return out.tree;
}

void present_chain_dump(const struct store_check *check,
                        struct assay_buffer *text)
{
    put_chain(&(struct fmt_stream){.text = text}, NULL, check);
    assay_buffer_add_byte(text, '\n');
}

json_t *present_joint_json(struct fmt_doc *doc, const struct assay_joint *joint)
{
    struct fmt_stream out = {.doc = doc};

    put_joint(&out, NULL, joint);
    return out.tree;
}

json_t *present_witness_json(struct fmt_doc *doc,
                             const struct assay_witness *witness)
{
    struct fmt_stream out = {.doc = doc};

    put_witness(&out, NULL, witness);
    return out.tree;
}

void present_page_notices_put(struct fmt_doc *doc, json_t *object,
                              const struct store_source *source)
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    put_page_notices(&out, source->page_notices);
}

json_t *present_doubt_json(struct fmt_doc *doc,
                           const struct store_source *source)
{
    struct fmt_stream out = {.doc = doc};

    put_doubt(&out, NULL, source);
    return out.tree;
}
