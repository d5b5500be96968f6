/* SPDX-License-Identifier: Apache-2.0 */
/* The checks that have late records (store/public/late.h). */
#include "inbox_sources.h"

#include "entries.h"
#include "store/public/late_list.h"
#include "store/public/removal.h"
#include "system/array.h"

/* Records of one item. The others follow once these are let out. */
#define LISTED_MAX 200

static struct store_visibility room_of(struct web_desk_call *call)
{
    return (struct store_visibility){.ledger = call->desk->ledger,
                                     .view = call->unmasked,
                                     .team = &call->me.team};
}

/* A check that was marked as done waits anew when its late records change. */
static enum assay_err add_check(struct web_desk_call *call,
                                const struct store_late_item *late,
                                size_t count, struct web_inbox *inbox)
{
    struct web_inbox_item item = {.kind = WEB_INBOX_LATE,
                                  .known_as = &late->claim,
                                  .claim = late->claim,
                                  .cause = "operator"};
    uint8_t version[ASSAY_ID_SIZE] = {0};
    struct web_wording wording;
    struct store_row row;

    for (size_t i = 0; i < count; i++) {
        if (late[i].is_bare) {
            continue;
        }
        for (size_t at = 0; at < sizeof(version); at++) {
            version[at] ^= late[i].id.hash[at];
        }
        item.order = late[i].lsn;
        item.subject = late[i].id;
        item.cause = late[i].needs_editor ? "editor" : item.cause;
    }
    if (item.order == 0) {
        return ASSAY_OK;
    }
    if (store_view_by_id(call->view, &item.subject, &row) == ASSAY_OK &&
        web_entry_find_wording(call, &row, &wording)) {
        item.claim = wording.current;
    }
    return web_inbox_add(inbox, &item,
                         (struct assay_bytes){version, sizeof(version)});
}

enum assay_err web_inbox_add_late(struct web_desk_call *call,
                                  struct web_inbox *inbox)
{
    struct store_visibility room = room_of(call);
    struct assay_buffer found = {0};

    store_late_list_team(&room, &call->me.team, &found);
    const struct store_late_item *late = system_array_items(&found);
    const size_t count = found.len / sizeof(*late);
    enum assay_err err = room.err;

    for (size_t first = 0, end = 0; err == ASSAY_OK && first < count;
         first = end) {
        while (end < count &&
               assay_id_equal(&late[end].claim, &late[first].claim)) {
            end++;
        }
        err = add_check(call, &late[first], end - first, inbox);
    }
    assay_buffer_clear(&found);
    store_visibility_clear(&room);
    return err;
}

json_t *web_inbox_late_records(struct web_desk_call *call,
                               const struct web_inbox_item *item)
{
    struct store_visibility room = room_of(call);
    struct assay_buffer found = {0};
    struct assay_id claim;
    json_t *list = fmt_doc_list(&call->doc);

    if (item->kind == WEB_INBOX_LATE &&
        store_removal_claim_of(room.view, &item->subject, &claim) == ASSAY_OK) {
        store_late_list_check(&room, &call->me.team, &claim, &found);
    }
    const struct store_late_item *late = system_array_items(&found);

    for (size_t i = 0;
         i < found.len / sizeof(*late) && json_array_size(list) < LISTED_MAX;
         i++) {
        if (late[i].needs_editor) {
            fmt_doc_add(&call->doc, list, web_entry_of(call, &late[i].id));
        }
    }
    call->doc.has_failed |= room.err != ASSAY_OK;
    assay_buffer_clear(&found);
    store_visibility_clear(&room);
    return list;
}
