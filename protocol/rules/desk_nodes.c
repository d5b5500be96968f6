/* SPDX-License-Identifier: Apache-2.0 */
/* Which nodes are part of a desk. */
#include "holding.h"

#include "../kinds/team.h"
#include "retraction.h"

/* RECORDS 12.2: "A node MUST count as part of a team's desk only while a desk
 * record of that team names it, stands and is not retracted, and its author's
 * grant is a root grant or has no standing revocation." */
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
