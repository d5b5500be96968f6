/* SPDX-License-Identifier: Apache-2.0 */
#include "notes.h"

#include "desk.h"
#include "protocol/kinds/team.h"
#include "store/acts/planner.h"
#include "store/refs.h"
#include "store/view_rules.h"

/* Moves newest to a later remark on a claim that names the verdict. */
static void find_remark(struct store_view *view, const struct assay_id *claim,
                        const struct store_row *verdict,
                        const struct assay_id *team, struct store_row *newest)
{
    struct store_row row;
    uint64_t cursor = newest->lsn;

    while (store_refs_next(view, claim, ASSAY_KIND_NOTE, &cursor, &row) ==
           ASSAY_OK) {
        json_t *value = present_note_value(view, team, "remark", &row);
        struct assay_id named;

        if (fmt_doc_id(value, "verdict", ASSAY_ID_VERDICT, named.hash) &&
            assay_id_equal(&named, &verdict->record.id)) {
            *newest = row;
        }
        json_decref(value);
    }
}

json_t *present_note_value(struct store_view *view, const struct assay_id *team,
                           const char *type, struct store_row *row)
{
    const struct assay_authority *author = present_note_author(view, row);
    struct assay_note note;
    json_t *value = NULL;

    if (author == NULL || !assay_id_equal(&author->team, team) ||
        row->record.payload.kind != ASSAY_KIND_NOTE ||
        row->record.body.data == NULL ||
        assay_note_read(ASSAY_KIND_NOTE, row->record.body, &note, NULL) !=
            ASSAY_OK) {
        return NULL;
    }
    json_t *json =
        json_loadb((const char *)note.text.data, note.text.len, 0, NULL);

    if (assay_bytes_equal(fmt_doc_text(json, "type"), assay_bytes_of(type)) &&
        present_is_live(view, row)) {
        value = json_incref(json_object_get(json, "value"));
    }
    json_decref(json);
    return value;
}

/* A browser reads some JSON that jansson refuses. */
bool present_note_may_set_address(const struct assay_record *record,
                                  const struct assay_id *team)
{
    struct assay_note note = {};

    if (record->payload.kind != ASSAY_KIND_NOTE ||
        !assay_record_is_on(record, team)) {
        return false;
    }
    json_t *json =
        assay_note_read(ASSAY_KIND_NOTE, record->body, &note, NULL) == ASSAY_OK
            ? json_loadb((const char *)note.text.data, note.text.len, 0, NULL)
            : NULL;
    const bool may_set =
        json == NULL ||
        assay_bytes_equal(fmt_doc_text(json, "type"), assay_bytes_of("room"));

    json_decref(json);
    return may_set;
}

void present_note_put_done(struct store_act *act, const struct assay_id *on,
                           const char *key)
{
    struct store_draft note = store_draft_on(ASSAY_KIND_NOTE, on);
    char text[96];

    (void)snprintf(text, sizeof(text),
                   "{\"type\":\"done\",\"value\":{\"key\":\"%s\"}}", key);
    store_act_name(act, &note, ASSAY_REL_HELD_FOR, &act->by.team);
    act->outcome.id = store_act_put_note(act, &note, assay_bytes_of(text));
}

const struct assay_authority *present_note_author(struct store_view *view,
                                                  const struct store_row *row)
{
    const struct assay_authority *author = NULL;

    return store_view_authority(view, assay_record_log(&row->record),
                                &author) == ASSAY_OK
               ? author
               : NULL;
}

enum assay_err
present_note_find_member(struct store_view *view, const struct assay_id *team,
                         const struct assay_key *key,
                         const struct assay_authority **member_out)
{
    const struct store_log_query query = {team, key};
    const struct assay_authority *next = NULL;
    uint64_t after = 0;
    enum assay_err err;

    *member_out = NULL;
    while ((err = store_view_next_signer(view, &query, &after, &next)) ==
           ASSAY_OK) {
        *member_out = next;
    }
    return assay_allow_not_found(err);
}

bool present_note_has_lapsed(struct store_view *view,
                             const struct assay_id *team, struct store_row *row)
{
    json_t *value = present_note_value(view, team, "on-it", row);
    const struct assay_authority *member = NULL;
    const bool has_lapsed =
        value != NULL &&
        present_note_find_member(view, team, &row->record.key, &member) ==
            ASSAY_OK &&
        member == NULL;

    json_decref(value);
    return has_lapsed;
}

bool present_note_find_sent_back(struct store_view *view,
                                 const struct store_row *verdict,
                                 struct store_row *remark_out)
{
    const struct assay_id *claim =
        assay_record_about(&verdict->record, ASSAY_REL_ON);
    const struct assay_authority *author = present_note_author(view, verdict);
    struct store_row newest = {.lsn = 0};
    struct store_wordings wordings;

    if (verdict->record.payload.kind != ASSAY_KIND_VERDICT || claim == NULL ||
        author == NULL ||
        store_wordings_find(view, claim, STORE_FOR_DESK, &wordings) !=
            ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < wordings.all.count; i++) {
        find_remark(view, &wordings.all.claims[i].id, verdict, &author->team,
                    &newest);
    }
    if (newest.lsn == 0 || assay_validity_same_person(
                               author, present_note_author(view, &newest))) {
        return false;
    }
    *remark_out = newest;
    return true;
}
