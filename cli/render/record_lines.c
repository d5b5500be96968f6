/* SPDX-License-Identifier: Apache-2.0 */
/* A record as one entry of a list: what a person looks for, in two lines. */
#include "record_text.h"

#include "chain_words.h"
#include "present/item_id.h"
#include "present/json/fields.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/verdict.h"
#include "protocol/rules/trace.h"
#include "state.h"
#include "store/chain/takedown.h"
#include "store/chain/wordings.h"
#include "store/fact_check/date.h"
#include "store/teams/awaited.h"

/* Columns of a team's name, so that the time and a reason fit beside it. */
#define TEAM_WIDTH 24

/* Columns that a text gets, however little is left of its line. */
#define TEXT_WIDTH_MIN 11

/* Records between an answer and the claim that it is about: an endorsement is
 * on a verdict, a challenge may be on that. */
#define STEPS_MAX 3

/* A whole text stays on the line of its id, where grep finds both. */
static void begin_line(struct cli_term *term)
{
    if (term->look.keeps_texts) {
        cli_unwrap(term);
    }
}

/* Adds a text behind a mark of ours, as much of it as the line has room for;
 * nothing for none. It is its author's wording, not a quote. */
static void put_said(struct cli_term *term, const char *mark,
                     struct assay_bytes text)
{
    if (text.data == NULL) {
        return;
    }
    cli_put(term, CLI_PLAIN, mark);
    const size_t room = cli_room_left(term);

    cli_put_cut(term, CLI_PLAIN, text,
                room > TEXT_WIDTH_MIN ? room : TEXT_WIDTH_MIN);
}

const char *cli_record_word(const struct assay_record *record)
{
    struct assay_verdict verdict;
    struct assay_source source;

    if (record->body.data == NULL) {
        return NULL;
    }
    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
        return assay_rating_name(verdict.rating);
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        return assay_stance_name(source.stance);
    }
    return NULL;
}

/* What a record is about, or ends; NULL for what stands for itself. */
static const struct assay_id *target_of(const struct assay_record *record,
                                        struct assay_grant *grant)
{
    const struct assay_payload *payload = &record->payload;

    if (payload->about_count > 0 &&
        payload->about[0].relation == ASSAY_REL_ON) {
        return &payload->about[0].id;
    }
    return payload->kind == ASSAY_KIND_REVOKE &&
                   assay_grant_read(payload->kind, payload->grant, grant,
                                    NULL) == ASSAY_OK
               ? &grant->target
               : NULL;
}

/* What a record says, or what the claim says that it is about in the end. */
static struct assay_bytes subject_of(struct store_view *view,
                                     struct store_row *row)
{
    struct assay_grant grant;

    for (int i = 0; i < STEPS_MAX; i++) {
        const struct assay_id *target = target_of(&row->record, &grant);
        struct assay_id id;

        if (target == NULL) {
            break;
        }
        id = *target; /* The row that holds it is filled anew. */
        if (store_view_by_id(view, &id, row) != ASSAY_OK) {
            return ASSAY_BYTES_NONE;
        }
    }
    return present_fields_gist(&row->record);
}

/* Adds another record's short id, its rating or stance, and what it says. */
static void put_target(struct cli_term *term, struct store_view *view,
                       const struct assay_id *id)
{
    struct store_row row;

    if (store_view_by_id(view, id, &row) != ASSAY_OK) {
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_RECORD, id->hash, 0);
        cli_put(term, CLI_WARN, " (missing here)");
        return;
    }
    const char *word = cli_record_word(&row.record);
    cli_put_id(term, CLI_PLAIN, assay_id_type_of_kind(row.record.payload.kind),
               id->hash, 0);
    if (word != NULL) {
        cli_putf(term, CLI_PLAIN, " (%s)", word);
    }
    put_said(term, ": ", subject_of(view, &row));
}

/* Adds both claims of a link: "claim1... repeats claim1...". */
static void put_link(struct cli_term *term, const struct assay_payload *payload)
{
    char text[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if (i > 0 && !assay_relation_is_link(about->relation)) {
            continue;
        }
        fmt_id_short(ASSAY_ID_CLAIM, about->id.hash, 0, text);
        cli_putf(term, CLI_PLAIN, " %s%s%s",
                 i == 0 ? "" : assay_relation_name(about->relation),
                 i == 0 ? "" : " ", text);
    }
}

/* The first line: which record, what kind of thing it says, and of what. */
void cli_record_subject(struct cli_term *term, struct store_view *view,
                        const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    const char *word = cli_record_word(record);
    struct assay_grant grant;
    const struct assay_id *target = target_of(record, &grant);
    char id[ASSAY_ID_TEXT_MAX];

    present_item_id(item, 0, id);
    begin_line(term);
    cli_put(term, CLI_BOLD, id);
    cli_dot(term);
    cli_put(term, word == NULL ? CLI_PLAIN : CLI_BOLD,
            word == NULL ? assay_kind_name(record->payload.kind) : word);
    cli_rating_word(term, item->rating, item->word);
    cli_review_mark(term, &item->review);
    if (record->payload.kind == ASSAY_KIND_LINK) {
        put_link(term, &record->payload);
    } else if (assay_trace_basis(record) != NULL) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_SOURCE,
                   assay_record_about(record, ASSAY_REL_ON)->hash, 0);
        cli_put(term, CLI_PLAIN, " rests-on ");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_SOURCE,
                   assay_trace_basis(record)->hash, 0);
    } else if (target != NULL) {
        cli_put(term, CLI_PLAIN, " ");
        put_target(term, view, target);
    } else {
        put_said(term, ": ", present_fields_gist(record));
    }
    cli_end(term);
}

static void put_team(struct cli_term *term, const struct store_item *item)
{
    const struct assay_authority *authority = item->validity.authority;

    if (authority == NULL) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "signer unknown");
    } else if (item->team_name.data != NULL) {
        cli_put_cut(term, CLI_PLAIN, item->team_name, TEAM_WIDTH);
    } else {
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_TEAM, authority->team.hash, 0);
    }
}

/* A verdict has the date of its check, all else the time of signing. */
static void put_date(struct cli_term *term, const struct store_item *item)
{
    const struct assay_payload *payload = &item->row->record.payload;
    const struct store_date date = store_date_of(item);

    if (payload->kind != ASSAY_KIND_VERDICT) {
        cli_put_time(term, CLI_PLAIN, payload->time_s);
    } else if (date.stated.len > 0) {
        cli_put_glued(term, CLI_PLAIN, "published ");
        cli_put_text(term, CLI_PLAIN, date.stated, CLI_LINE);
    } else {
        cli_put_time(term, CLI_PLAIN, date.time_s);
    }
}

void cli_record_lines(struct cli_term *term, struct store_view *view,
                      const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    struct assay_grant grant;
    struct assay_id current;

    cli_record_subject(term, view, item);
    cli_node_begin(term, true);
    begin_line(term);
    put_team(term, item);
    cli_dot(term);
    put_date(term, item);
    if (target_of(record, &grant) != NULL) {
        struct assay_bytes reason = present_fields_gist(record);

        if (reason.data != NULL) {
            cli_dot(term);
            put_said(term, "", reason);
        }
    }
    cli_end(term);
    cli_render_faults(term, item);
    if (record->payload.kind == ASSAY_KIND_CLAIM && !item->is_waiting &&
        store_wordings_public(view, &item->id, &current) == ASSAY_OK &&
        !assay_id_equal(&current, &item->id)) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "replaced by the wording ");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_CLAIM, current.hash, 0);
        cli_end(term);
    }
    if (store_takedown_of_own(view, record) == ASSAY_OK) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN, "taken down by its team");
        cli_end(term);
    } else if (store_awaited_reaches(view, &item->id, ASSAY_PROVED_AMENDED) ==
               ASSAY_OK) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                "changed or removed by its team; the new version is not here");
        cli_end(term);
    }
    cli_node_end(term);
}
