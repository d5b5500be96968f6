/* SPDX-License-Identifier: Apache-2.0 */
#include "holding.h"

#include "../kinds/team.h"
#include "retraction.h"

bool assay_holding_is_marked(const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_HELD_FOR) != NULL;
}

bool assay_holding_is_relation(uint64_t relation)
{
    return relation == ASSAY_REL_HELD_FOR || relation == ASSAY_REL_RELEASED_BY;
}

bool assay_holding_may_release(const struct assay_authority *by)
{
    return by->role == ASSAY_ROLE_EDITOR || by->signoffs == 0;
}

enum assay_err assay_holding_release(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     struct assay_id *publish_out)
{
    const struct assay_authority *of = NULL;
    struct assay_validity_result by;
    struct assay_record publish;
    uint64_t cursor = 0;
    enum assay_err err =
        assay_validity_authority(validity, assay_record_log(record), &of);

    if (err == ASSAY_E_AUTH || (err == ASSAY_OK && of == NULL)) {
        return ASSAY_E_NOT_FOUND;
    }
    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, &record->id, ASSAY_KIND_PUBLISH,
                                &cursor, &publish);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, &publish, &by);
        }
        /* RECORDS 12.1: "A publish record MUST release the records of its own
         * team that it names with releases, if it stands and its author is an
         * editor or needs no sign-offs." */
        if (err == ASSAY_OK && by.state == ASSAY_STANDS &&
            assay_id_equal(&by.authority->team, &of->team) &&
            assay_holding_may_release(by.authority) &&
            assay_record_names(&publish, ASSAY_REL_RELEASES, &record->id)) {
            *publish_out = publish.id;
            break;
        }
    }
    return err;
}

enum assay_err assay_holding_waits(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_record *record,
                                   bool *waits_out)
{
    struct assay_id publish;
    enum assay_err err = ASSAY_OK;

    if (assay_holding_is_marked(record)) {
        err = assay_holding_release(view, validity, record, &publish);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *waits_out = err == ASSAY_E_NOT_FOUND;
    return ASSAY_OK;
}

/* A proof has no publish record for words that it has. */
static enum assay_err waits_in(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_record *record,
                               bool *waits_out)
{
    *waits_out = false;
    return view->load_step != NULL && record->body.data != NULL
               ? ASSAY_OK
               : assay_holding_waits(view, validity, record, waits_out);
}

/* RECORDS 12.1: "A verdict that waits MUST count as not published if it names
 * with supersedes a held record that does not wait." */
enum assay_err assay_holding_defers(const struct assay_log_view *view,
                                    struct assay_validity *validity,
                                    const struct assay_record *verdict,
                                    bool *defers_out)
{
    const struct assay_payload *payload = &verdict->payload;
    struct assay_record old;
    bool waits = false;
    bool old_waits = true;
    enum assay_err err =
        assay_record_about(verdict, ASSAY_REL_SUPERSEDES) == NULL
            ? ASSAY_OK
            : waits_in(view, validity, verdict, &waits);

    for (size_t i = 0;
         err == ASSAY_OK && waits && old_waits && i < payload->about_count;
         i++) {
        if (payload->about[i].relation == ASSAY_REL_SUPERSEDES) {
            err = view->load(view->context, &payload->about[i].id, &old);
            err = err == ASSAY_OK ? waits_in(view, validity, &old, &old_waits)
                                  : err;
            err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
    }
    if (err == ASSAY_OK) {
        *defers_out = !old_waits;
    }
    return err;
}

/* RECORDS 12.2: "A node MUST count as part of a team's desk only while a desk
 * record of that team names it, stands and is not retracted, and its author's
 * grant is a root's or has no standing revocation." */
enum assay_err assay_desk_next(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_id *team,
                               struct assay_desk_node *node)
{
    struct assay_validity_result by;
    struct assay_record retraction;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, team, ASSAY_KIND_DESK,
                                &node->cursor, &node->record);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, &node->record, &by);
        }
        if (err != ASSAY_OK || by.state != ASSAY_STANDS ||
            !assay_id_equal(&by.authority->team, team) ||
            (by.authority->is_ended && !by.authority->is_root) ||
            !assay_desk_node_of(&node->record, &node->key)) {
            continue;
        }
        node->by = by.authority;
        err = assay_retraction_find(view, validity, &node->record, node->by,
                                    &retraction);
        if (err == ASSAY_E_NOT_FOUND) {
            return ASSAY_OK;
        }
    }
    return err;
}

enum assay_err assay_desk_has_node(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_id *team,
                                   const struct assay_key *key, bool *has_out)
{
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err;

    do {
        err = assay_desk_next(view, validity, team, &node);
    } while (err == ASSAY_OK && !assay_key_equal(&node.key, key));
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *has_out = err == ASSAY_OK;
    return ASSAY_OK;
}

enum assay_err assay_desk_find_naming(const struct assay_log_view *view,
                                      struct assay_validity *validity,
                                      const struct assay_id *team,
                                      const struct assay_key *key,
                                      bool must_stand,
                                      struct assay_id *desk_out)
{
    struct assay_validity_result by;
    struct assay_record desk;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, team, ASSAY_KIND_DESK, &cursor,
                                &desk);
        if (err == ASSAY_OK && assay_desk_names(&desk, key) &&
            (err = assay_validity_of(validity, &desk, &by)) == ASSAY_OK &&
            (by.state == ASSAY_STANDS ||
             (!must_stand && by.authority != NULL)) &&
            assay_id_equal(&by.authority->team, team)) {
            *desk_out = desk.id;
            break;
        }
    }
    return err;
}

bool assay_desk_node_of(const struct assay_record *record,
                        struct assay_key *key_out)
{
    struct assay_note note;

    return record->payload.kind == ASSAY_KIND_DESK &&
           record->body.data != NULL &&
           assay_note_read(ASSAY_KIND_DESK, record->body, &note, NULL) ==
               ASSAY_OK &&
           assay_desk_parse_node(note.text, key_out);
}

bool assay_desk_names(const struct assay_record *record,
                      const struct assay_key *key)
{
    struct assay_key named;

    return assay_desk_node_of(record, &named) && assay_key_equal(&named, key);
}

bool assay_desk_parse_node(struct assay_bytes text, struct assay_key *key_out)
{
    struct assay_id_prefix prefix;

    if (assay_id_parse(text, &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_NODE ||
        prefix.bit_count != 8 * ASSAY_KEY_SIZE) {
        return false;
    }
    memcpy(key_out->bytes, prefix.bytes, ASSAY_KEY_SIZE);
    return true;
}
