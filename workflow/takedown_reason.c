/* SPDX-License-Identifier: Apache-2.0 */
#include "takedown_reason.h"

#include "protocol/kinds/team.h"
#include "store/refs.h"

static json_t *reason_in(const struct assay_record *record)
{
    struct assay_note note;

    if (record->body.data == NULL ||
        assay_note_read(ASSAY_KIND_NOTE, record->body, &note, NULL) !=
            ASSAY_OK) {
        return NULL;
    }
    json_t *whole =
        json_loadb((const char *)note.text.data, note.text.len, 0, NULL);
    json_t *text = json_object_get(json_object_get(whole, "value"), "text");
    json_t *reason = json_is_string(text) ? json_incref(text) : NULL;

    json_decref(whole);
    return reason;
}

char *workflow_takedown_note(struct assay_bytes reason)
{
    json_t *whole = json_pack("{s:s,s:{s:s%}}", "type", "reason", "value",
                              "text", (const char *)reason.data, reason.len);
    char *text = json_dumps(whole, JSON_COMPACT);

    json_decref(whole);
    return text;
}

json_t *workflow_takedown_reason(struct store_view *view,
                                 const struct store_takedown *takedown)
{
    struct store_row decision;
    struct store_row note;
    json_t *reason = NULL;
    uint64_t lsn = 0;
    enum assay_err err = store_view_by_id(view, &takedown->id, &decision);

    while (err == ASSAY_OK && reason == NULL) {
        err =
            store_refs_next(view, &takedown->id, ASSAY_KIND_NOTE, &lsn, &note);
        if (err == ASSAY_OK && note.log_lsn == decision.log_lsn) {
            reason = reason_in(&note.record);
        }
    }
    return reason != NULL ? reason : json_null();
}
