/* SPDX-License-Identifier: Apache-2.0 */
#include "team_nodes.h"

#include "../teams/grants.h"
#include "admit.h"
#include "choose.h"
#include "protocol/kinds/roster.h"
#include "system/array.h"

#define LEFT "The node has left the desk."

static bool keeps(struct store_act *act, enum store_keep sort,
                  const struct assay_key *node, enum store_chosen proposal)
{
    struct assay_id id;

    memcpy(id.hash, node->bytes, ASSAY_ID_SIZE);
    return store_act_keeps(act, sort, &id, proposal);
}

/* False for a node that a root has added for the desk. */
static bool find_owner(struct store_view *view,
                       const struct assay_desk_node *node,
                       struct assay_key *member_out)
{
    *member_out = node->by->key;
    return !node->by->is_root ||
           store_admission_carried_for(view, node, member_out);
}

static bool read_node(struct store_view *view, const struct assay_id *id,
                      struct store_target *record_out,
                      struct assay_key *node_out)
{
    const struct assay_record *record = &record_out->row.record;
    struct assay_note note;

    return store_item_find(view, id, &record_out->row, &record_out->item) ==
               ASSAY_OK &&
           record->payload.kind == ASSAY_KIND_DESK &&
           assay_note_read(ASSAY_KIND_DESK, record->body, &note, nullptr) ==
               ASSAY_OK &&
           assay_desk_parse_node(note.text, node_out);
}

/* Whether the record at an index is the first of the list to name its node. */
static bool is_first(struct store_view *view, struct store_ids records,
                     size_t index, struct assay_key *node_out)
{
    struct store_target record;
    struct assay_key earlier;
    bool is_new = read_node(view, &records.items[index], &record, node_out);

    for (size_t i = 0; is_new && i < index; i++) {
        is_new = !read_node(view, &records.items[i], &record, &earlier) ||
                 !assay_key_equal(&earlier, node_out);
    }
    return is_new;
}

/* A record that has fallen may be a thief's, so its address comes second. */
static struct assay_bytes address_of(struct store_view *view,
                                     struct store_ids records,
                                     const struct assay_key *node)
{
    struct assay_bytes address = ASSAY_BYTES_NONE;
    struct store_target record;
    struct assay_key key;

    for (size_t i = 0; i < records.count; i++) {
        if (read_node(view, &records.items[i], &record, &key) &&
            assay_key_equal(&key, node) &&
            assay_desk_address(&record.row.record).len > 0 &&
            (address.len == 0 || record.item.validity.state == ASSAY_STANDS)) {
            address = assay_desk_address(&record.row.record);
        }
    }
    return address;
}

static void remove_node(struct store_act *act, const struct assay_key *node,
                        bool only_left_behind)
{
    struct assay_desk_node named = {};

    while (store_act_found(act, store_team_next_node(store_act_view(act),
                                                     &act->by.team, &named))) {
        struct store_draft retraction =
            store_draft_on(ASSAY_KIND_RETRACT, &named.record.id);

        if (assay_key_equal(&named.key, node) &&
            (!only_left_behind ||
             store_admission_is_left_behind(store_act_view(act), &named))) {
            (void)store_act_put_note(act, &retraction, assay_bytes_of(LEFT));
        }
    }
}

static void settle(struct store_act *act, struct store_ids records,
                   const struct assay_key *node, bool stays)
{
    struct store_view *view = store_act_view(act);

    if (!stays) {
        remove_node(act, node, false);
    } else if (!store_team_has_node(view, &act->by.team, node)) {
        store_act_add_node(act, node, address_of(view, records, node));
    }
}

/* A laptop leaves with its member, and a server that a colleague has added too
 * stays. Any other node may be either. */
static enum store_chosen propose(struct store_act *act,
                                 const struct assay_key *node)
{
    struct store_view *view = store_act_view(act);
    const bool is_shared = store_team_has_node(view, &act->by.team, node);
    const bool is_server =
        store_team_last_address(view, &act->by.team, node).len > 0;

    if (is_shared != is_server) {
        return STORE_CHOSEN_NOTHING;
    }
    return is_server ? STORE_CHOSEN_KEEP : STORE_CHOSEN_TAKE;
}

static bool has_new_terms(struct store_act *act, const struct assay_key *member)
{
    struct store_view *view = store_act_view(act);
    const struct assay_authority *newest =
        store_team_newest_grant(view, &act->by.team, member);
    struct store_log log;

    return newest != nullptr &&
           store_log_find(view, &newest->grant, &log) == ASSAY_OK &&
           log.log_lsn > act->begin_lsn;
}

/* Whether it is only the laptop of members whom the act leaves alone. */
static bool is_bystander(struct store_act *act, const struct assay_key *node,
                         const struct assay_key *leaver)
{
    struct store_view *view = store_act_view(act);
    struct assay_desk_node named = {};
    struct assay_key owner;
    bool is_named = false;

    while (store_team_next_node(view, &act->by.team, &named) == ASSAY_OK) {
        if (!assay_key_equal(&named.key, node)) {
            continue;
        }
        if (assay_desk_address(&named.record).len > 0 ||
            !find_owner(view, &named, &owner) || has_new_terms(act, &owner) ||
            (leaver != nullptr && assay_key_equal(&owner, leaver))) {
            return false;
        }
        is_named = true;
    }
    return is_named;
}

void store_act_add_node(struct store_act *act, const struct assay_key *node,
                        struct assay_bytes address)
{
    struct store_draft desk = store_draft_on(ASSAY_KIND_DESK, &act->by.team);
    struct store_body body;

    assay_desk_write(node, address, body.salt, store_body_begin(&body));
    act->outcome.id = store_act_put_body(act, &desk, &body);
}

void store_act_list_nodes(struct store_act *act, const struct assay_key *member,
                          struct assay_buffer *records)
{
    struct store_view *view = store_act_view(act);
    struct assay_desk_node named = {};
    struct assay_key owner;

    while (store_act_found(act,
                           store_team_next_node(view, &act->by.team, &named))) {
        if (find_owner(view, &named, &owner)
                ? member != nullptr && assay_key_equal(&owner, member)
                : member == nullptr) {
            SYSTEM_ARRAY_ADD(records, named.record.id);
        }
    }
    (void)store_act_ok(act, assay_buffer_err(records));
}

void store_act_drop_left_behind(struct store_act *act, struct store_ids records)
{
    struct assay_key node;

    for (size_t i = 0; i < records.count; i++) {
        if (is_first(store_act_view(act), records, i, &node)) {
            remove_node(act, &node, true);
        }
    }
}

void store_act_settle_members_nodes(struct store_act *act,
                                    const struct store_nodes_seen *seen,
                                    struct store_ids records)
{
    struct assay_key node;

    store_act_drop_left_behind(act, records);
    for (size_t i = 0; i < records.count; i++) {
        if (is_first(store_act_view(act), records, i, &node)) {
            settle(
                act, records, &node,
                assay_key_equal(&node, &seen->here)
                    ? keeps(act, STORE_KEEP_OWN_NODE, &node, STORE_CHOSEN_KEEP)
                    : keeps(act, STORE_KEEP_NODE, &node, propose(act, &node)));
        }
    }
}

void store_act_settle_roots_nodes(struct store_act *act,
                                  const struct store_nodes_seen *seen,
                                  struct store_ids records)
{
    struct assay_key node;

    for (size_t i = 0; i < records.count; i++) {
        if (is_first(store_act_view(act), records, i, &node)) {
            settle(
                act, records, &node,
                assay_key_equal(&node, &seen->here) ||
                    keeps(act, STORE_KEEP_NODE, &node, STORE_CHOSEN_NOTHING));
        }
    }
}

void store_act_await_nodes(struct store_act *act,
                           const struct store_nodes_seen *seen,
                           const struct assay_key *leaver)
{
    const bool was_refused = act->err != ASSAY_OK;
    struct assay_key node;

    for (size_t i = 0; !was_refused && i < seen->unreached.count; i++) {
        memcpy(node.bytes, seen->unreached.items[i].hash, ASSAY_KEY_SIZE);
        const bool waits =
            keeps(act, STORE_KEEP_UNREACHED, &node,
                  is_bystander(act, &node, leaver) ? STORE_CHOSEN_TAKE
                                                   : STORE_CHOSEN_NOTHING);

        (void)store_act_need(act, !waits, STORE_REFUSAL_UNREACHED, nullptr);
    }
}
