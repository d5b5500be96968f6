/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A new state of a record needs a kind of problem here, or the short chain will
 * not report it.
 */
#include "problems.h"

#include "formats/quote/cut.h"
#include "protocol/kind_row.h"
#include "protocol/rules/trace.h"

struct survey {
    struct cli_problems *problems;
    const struct cli_told *told;
    const struct store_check *asked;
    const struct store_check *check; /* The claim, or the part at hand. */
    bool is_of_part;
};

static bool is_later(const struct cli_problem *a, const struct cli_problem *b)
{
    return a->time_s != b->time_s ? a->time_s > b->time_s : a->order > b->order;
}

static void add(const struct survey *survey, enum cli_problem_kind kind,
                struct cli_problem found)
{
    struct cli_problem *problem = &survey->problems->of[kind];
    const size_t count = problem->count + 1;
    const unsigned ratings = problem->ratings | 1U << found.rating;

    if (count == 1 || (is_later(&found, problem) &&
                       survey->is_of_part == problem->is_of_part)) {
        *problem = found;
        problem->is_of_part = survey->is_of_part;
    }
    problem->count = count;
    problem->ratings = ratings;
}

static void add_if(const struct survey *survey, bool holds,
                   enum cli_problem_kind kind, const struct store_item *item)
{
    if (holds) {
        add(survey, kind, (struct cli_problem){.item = item});
    }
}

/* A retracted record's text may be gone without being missed. */
static void look_at_body(const struct survey *survey,
                         const struct store_item *item)
{
    add_if(survey, item->body == STORE_BODY_MALFORMED, CLI_PROBLEM_MALFORMED,
           item);
    add_if(survey, item->body == STORE_BODY_ERASED && !item->is_blacked_out,
           CLI_PROBLEM_ERASED, item);
    add_if(survey,
           item->body == STORE_BODY_MISSING && !item->is_waiting &&
               !item->is_retracted,
           CLI_PROBLEM_BODILESS, item);
}

/* Returns whether the record is held. The chain lists those that are not. */
static bool look_at_record(const struct survey *survey,
                           const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;

    if (!item->is_held) {
        return false;
    }
    add_if(survey, item->signature == STORE_SIGNATURE_BAD,
           CLI_PROBLEM_SIGNATURE, item);
    add_if(survey, item->validity.state != ASSAY_STANDS, CLI_PROBLEM_INVALID,
           item);
    add_if(survey, author != NULL && author->has_root_fork,
           CLI_PROBLEM_ROOT_FORK, item);
    add_if(survey, item->is_log_forked, CLI_PROBLEM_FORKED, item);
    add_if(survey, item->is_dated_ahead || item->dating == ASSAY_DATING_LATE,
           CLI_PROBLEM_DATE, item);
    look_at_body(survey, item);
    return true;
}

/* For records other than verdicts. */
static void look_at_item(const struct survey *survey,
                         const struct store_item *item)
{
    if (look_at_record(survey, item)) {
        add_if(survey, item->is_waiting && !item->is_retracted,
               CLI_PROBLEM_DRAFT, item);
    }
}

static void look_at_replies(const struct survey *survey,
                            const struct store_item *on,
                            const struct store_replies *replies)
{
    for (size_t i = 0; i < replies->count; i++) {
        const struct store_reply *reply = &replies->list[i];
        const struct assay_record *record = &reply->item.row->record;

        look_at_item(survey, &reply->item);
        if (assay_kind_is_objection(record->payload.kind) &&
            assay_record_about(record, ASSAY_REL_REVIEWS) == NULL &&
            store_item_is_live(&reply->item) && !reply->item.is_waiting) {
            add(survey,
                reply->is_accepted ? CLI_PROBLEM_OBJECTION
                                   : CLI_PROBLEM_UNCOUNTED_OBJECTION,
                (struct cli_problem){.item = &reply->item,
                                     .text = reply->text,
                                     .target = on,
                                     .answer = reply->answer_text});
        }
    }
    add_if(survey, replies->more.count > 0, CLI_PROBLEM_CUT, NULL);
}

static bool has_quote(const struct store_place *place)
{
    return assay_trace_quote(&place->place).len > 0;
}

static bool is_in_copy(const struct store_place *place,
                       const struct store_item *capture)
{
    return place->capture != NULL &&
           assay_id_equal(&place->capture->id, &capture->id);
}

static bool has_copy(const struct store_statement *claim,
                     const struct store_item *capture)
{
    bool has = false;

    for (size_t i = 0; i < claim->place_count; i++) {
        has |= is_in_copy(&claim->places[i], capture);
    }
    for (size_t i = 0; i < claim->source_count && !has; i++) {
        has = is_in_copy(&claim->sources[i].place, capture);
    }
    return has;
}

static bool is_told(const struct cli_told *told, const struct store_item *item)
{
    for (size_t i = 0; i < told->count; i++) {
        if (assay_id_equal(&told->list[i]->item.id, &item->id)) {
            return true;
        }
    }
    return false;
}

/* Nothing looks into the saved copies of parts. Mostly, they are the claim's.
 */
static void look_at_place(const struct survey *survey,
                          const struct store_item *item,
                          const struct store_place *place, bool tells_reason)
{
    const enum cli_problem_kind kind = cli_problem_of_place(item, place);

    if (place->capture != NULL) {
        (void)look_at_record(survey, place->capture);
    }
    if (!store_item_is_live(item)) {
        return;
    }
    if (place->capture != NULL && cli_copy_is_withdrawn(place)) {
        add(survey, CLI_PROBLEM_COPY_WITHDRAWN,
            (struct cli_problem){.item = item,
                                 .text = tells_reason
                                             ? place->capture->retract_reason
                                             : ASSAY_BYTES_NONE});
    }
    if (survey->is_of_part) {
        add_if(survey,
               place->capture != NULL &&
                   !has_copy(survey->asked->statements, place->capture),
               CLI_PROBLEM_UNCHECKED, item);
        return;
    }
    if (kind != CLI_PROBLEM_COUNT && !is_told(survey->told, item)) {
        add(survey, kind,
            (struct cli_problem){.item = item, .text = place->page_words});
    }
    if (has_quote(place) &&
        item->row->record.payload.kind == ASSAY_KIND_CLAIM) {
        survey->problems->quote_count++;
        survey->problems->found_count +=
            kind == CLI_PROBLEM_COUNT && !cli_copy_is_withdrawn(place);
    }
}

static void look_at_doubt(const struct survey *survey,
                          const struct store_source *source)
{
    const struct store_item *item = &source->item;
    struct cli_problem found = {.item = item,
                                .url = store_place_url(&source->place)};

    /* A stranger can take the name of a desk, and must not speak for it. */
    if (!source->is_accepted && source->doubt == STORE_DOUBT_WITHDRAWN) {
        return;
    }
    if (store_source_is_withdrawn(source)) {
        found.text = item->retract_reason;
        add(survey, CLI_PROBLEM_SOURCE_WITHDRAWN, found);
    } else if (source->has_later_version && item->publication.was_public) {
        add_if(survey, true, CLI_PROBLEM_SOURCE_WITHDRAWN_OR_EDITED, item);
    } else if (source->doubt == STORE_DOUBT_QUOTE_GONE) {
        add(survey, CLI_PROBLEM_QUOTE_GONE, found);
    } else if (source->doubt == STORE_DOUBT_WITHDRAWN_ELSEWHERE) {
        add(survey, CLI_PROBLEM_WITHDRAWN_ELSEWHERE, found);
    }
}

static void look_at_source(const struct survey *survey,
                           const struct store_source *source)
{
    look_at_item(survey, &source->item);
    look_at_place(survey, &source->item, &source->place, source->is_accepted);
    look_at_doubt(survey, source);
    look_at_replies(survey, &source->item, &source->challenges);
    for (const struct store_trace *trace = source->traces; trace != NULL;
         trace = trace->next) {
        look_at_item(survey, &trace->item);
    }
}

/* Why a verdict that its desk stands by is not among the findings;
 * CLI_PROBLEM_COUNT if there is nothing to say. */
static enum cli_problem_kind why_left_out(const struct survey *survey,
                                          const struct store_verdict *verdict)
{
    if (!verdict->is_accepted) {
        return verdict->is_published && !verdict->is_awaited &&
                       verdict->verdict.rating != 0
                   ? CLI_PROBLEM_UNCOUNTED
                   : CLI_PROBLEM_COUNT;
    }
    if (verdict->item.is_overtaken) {
        return CLI_PROBLEM_OVERTAKEN;
    }
    if (!verdict->is_published) {
        return CLI_PROBLEM_UNPUBLISHED;
    }
    if (verdict->original != NULL) {
        return CLI_PROBLEM_BASIS;
    }
    return verdict->on != survey->check->statements &&
                   verdict->on->is_outdated &&
                   verdict->on->state == STORE_STATE_REPLACED &&
                   verdict->is_current && !verdict->is_beside
               ? CLI_PROBLEM_EARLIER
               : CLI_PROBLEM_COUNT;
}

static void look_at_verdict(const struct survey *survey,
                            const struct store_verdict *verdict)
{
    const struct store_item *item = &verdict->item;
    const enum cli_problem_kind kind = why_left_out(survey, verdict);

    (void)look_at_record(survey, item);
    if (kind != CLI_PROBLEM_COUNT && item->validity.state == ASSAY_STANDS &&
        !item->is_retracted && !verdict->is_superseded &&
        item->body != STORE_BODY_ERASED) {
        add(survey, kind,
            (struct cli_problem){.item = item,
                                 .rating = verdict->verdict.rating});
    }
    add_if(survey, verdict->stale_source != NULL, CLI_PROBLEM_STALE, item);
    add_if(survey, verdict->other_history != NULL, CLI_PROBLEM_HISTORIES, item);
    look_at_replies(survey, item, &verdict->endorsements);
    look_at_replies(survey, item, &verdict->challenges);
}

/* A new wording repeats the places of the one before it. */
static bool is_repeated(const struct store_statement *claim,
                        const struct assay_place *place)
{
    for (size_t i = 0; claim->newest != claim && i < claim->newest->place_count;
         i++) {
        const struct assay_place *later = &claim->newest->places[i].place;

        if (place->has_capture && later->has_capture &&
            assay_id_equal(&place->capture, &later->capture) &&
            assay_bytes_equal(assay_trace_quote(place),
                              assay_trace_quote(later))) {
            return true;
        }
    }
    return false;
}

/* Whether a version on other words counts beside the first claim's. */
static bool has_concurrent(const struct store_statement *claim)
{
    for (size_t i = 0; claim->is_replaced && i < claim->verdict_count; i++) {
        if (claim->verdicts[i].item.is_concurrent) {
            return true;
        }
    }
    return false;
}

static void look_at_claim(const struct survey *survey,
                          const struct store_statement *claim)
{
    look_at_item(survey, claim->item);
    for (size_t i = 0; i < claim->place_count; i++) {
        if (claim != survey->check->statements &&
            is_repeated(claim, &claim->places[i].place)) {
            continue;
        }
        look_at_place(survey, claim->item, &claim->places[i], true);
        add_if(survey,
               claim->places[i].state == STORE_PLACE_URL_ONLY &&
                   claim == survey->check->statements && !survey->is_of_part,
               CLI_PROBLEM_UNSAVED, NULL);
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        look_at_verdict(survey, &claim->verdicts[i]);
    }
    for (size_t i = 0; i < claim->source_count; i++) {
        look_at_source(survey, &claim->sources[i]);
    }
    look_at_replies(survey, claim->item, &claim->challenges);
    add_if(survey, claim->standing.is_unsettled || has_concurrent(claim),
           CLI_PROBLEM_UNSETTLED, NULL);
    add_if(survey, claim->verdict_more.count + claim->source_more.count > 0,
           CLI_PROBLEM_CUT, NULL);
}

static void look_at_event(const struct survey *survey, size_t index)
{
    static const enum cli_problem_kind kinds[] = {
        [STORE_EVENT_REWORDED] = CLI_PROBLEM_REWORDED,
        [STORE_EVENT_WITHDRAWN] = CLI_PROBLEM_CLAIM_WITHDRAWN,
        [STORE_EVENT_CHANGED] = CLI_PROBLEM_CHANGED,
        [STORE_EVENT_ERROR] = CLI_PROBLEM_CORRECTED,
        [STORE_EVENT_NEW_FACTS] = CLI_PROBLEM_UPDATED,
        [STORE_EVENT_RETRACTED] = CLI_PROBLEM_RETRACTED,
        [STORE_EVENT_REVIEW] = CLI_PROBLEM_REVIEW,
        [STORE_EVENT_BLACKED_OUT] = CLI_PROBLEM_BLACKED_OUT};
    const struct store_event *event = &survey->check->history.list[index];
    const struct store_statement *own = survey->check->statements;
    const bool is_newer_wording = event->kind == STORE_EVENT_WITHDRAWN &&
                                  !store_item_is_withdrawn(own->shown->item);

    /* An earlier wording already says that there is a newer one. */
    if (event->kind >= STORE_EVENT_REWORDED && !event->is_uncounted &&
        !(event->kind == STORE_EVENT_REWORDED && own->is_replaced)) {
        add(survey,
            is_newer_wording ? CLI_PROBLEM_WORDING_WITHDRAWN
                             : kinds[event->kind],
            (struct cli_problem){.item = event->of,
                                 .time_s = event->time_s,
                                 .order = index,
                                 .text = event->text});
    }
}

static void look_at_check(struct survey survey)
{
    const struct store_check *check = survey.check;
    const struct store_statement *own = check->statements;

    for (size_t i = 0; i < check->statement_count; i++) {
        look_at_claim(&survey, &check->statements[i]);
    }
    for (size_t i = 0; i < check->traced.count; i++) {
        look_at_source(&survey, check->traced.list[i]);
    }
    for (size_t i = 0; i < check->link_count; i++) {
        add_if(&survey, check->links[i].item.signature == STORE_SIGNATURE_BAD,
               CLI_PROBLEM_SIGNATURE, &check->links[i].item);
    }
    for (size_t i = 0; i < check->missing_count; i++) {
        add_if(&survey, true, CLI_PROBLEM_MISSING, NULL);
    }
    if (own->is_replaced && !store_item_is_withdrawn(own->newest->item)) {
        add(&survey, CLI_PROBLEM_REPLACED,
            (struct cli_problem){.item = own->item,
                                 .other = &own->replaced_by});
    }
    add_if(&survey,
           check->has_too_many_joined || check->has_more_traces ||
               check->has_more_parts || check->link_more.count > 0,
           CLI_PROBLEM_CUT, NULL);
    add_if(&survey, survey.is_of_part && check->part_count > 0,
           CLI_PROBLEM_NESTED, NULL);
    for (size_t i = 0; i < check->history.count; i++) {
        look_at_event(&survey, i);
    }
}

enum cli_problem_kind cli_problem_of_place(const struct store_item *item,
                                           const struct store_place *place)
{
    if (place->pdf.reader[0] != '\0' && !place->pdf.is_found) {
        return CLI_PROBLEM_QUOTE_ABSENT;
    }
    if (!store_place_is_as_shown(place)) {
        return CLI_PROBLEM_QUOTE_DIFFERS;
    }
    switch (place->state) {
    case STORE_PLACE_BAD_BYTES:
        return item->row->record.payload.kind == ASSAY_KIND_CLAIM
                   ? CLI_PROBLEM_CLAIM_COPY_CHANGED
                   : CLI_PROBLEM_SOURCE_COPY_CHANGED;
    case STORE_PLACE_ABSENT:
        return CLI_PROBLEM_QUOTE_ABSENT;
    case STORE_PLACE_AMBIGUOUS:
        return CLI_PROBLEM_QUOTE_UNSURE;
    case STORE_PLACE_FOUND:
        return place->sight == ASSAY_UNSEEN || fmt_edges_cut(place->edges)
                   ? CLI_PROBLEM_QUOTE_UNSURE
                   : CLI_PROBLEM_COUNT;
    case STORE_PLACE_NO_BYTES:
        return CLI_PROBLEM_COPY_MISSING;
    case STORE_PLACE_UNCHECKED:
        return CLI_PROBLEM_UNCHECKED;
    case STORE_PLACE_URL_ONLY:
    case STORE_PLACE_UNKNOWN:
    case STORE_PLACE_NOT_TEXT:
    case STORE_PLACE_NO_QUOTE:
        break;
    }
    return has_quote(place) ? CLI_PROBLEM_UNCHECKED : CLI_PROBLEM_COUNT;
}

bool cli_copy_is_withdrawn(const struct store_place *place)
{
    return place->capture != NULL && store_item_is_withdrawn(place->capture) &&
           place->capture->body == STORE_BODY_HELD;
}

void cli_problems_find(const struct store_check *check,
                       const struct cli_told *told,
                       struct cli_problems *problems_out)
{
    *problems_out = (struct cli_problems){.quote_count = 0};
    look_at_check((struct survey){problems_out, told, check, check, false});
    for (size_t i = 0; i < check->part_count; i++) {
        look_at_check(
            (struct survey){problems_out, told, check, check->parts[i], true});
    }
}
