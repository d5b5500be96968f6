/* SPDX-License-Identifier: Apache-2.0 */
#include "names.h"

#include "../kinds/team.h"
#include "holding.h"
#include "retraction.h"

static bool is_later(const struct assay_record *a, const struct assay_record *b)
{
    return a->payload.seq != b->payload.seq
               ? a->payload.seq > b->payload.seq
               : memcmp(a->id.hash, b->id.hash, ASSAY_ID_SIZE) > 0;
}

static struct assay_bytes name_in(const struct assay_record *record)
{
    struct assay_note note;

    if (record->body.data == NULL ||
        assay_note_read(record->payload.kind, record->body, &note, NULL) !=
            ASSAY_OK ||
        note.text.len > ASSAY_NAME_MAX) {
        return ASSAY_BYTES_NONE;
    }
    return note.text;
}

enum assay_err assay_names_byline(const struct assay_log_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_authority *member,
                                  struct assay_record *byline_out)
{
    struct assay_validity_result result;
    struct assay_record last = {.payload.seq = 0};
    struct assay_record other;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = view->next_naming(view->context, &member->grant,
                                ASSAY_KIND_BYLINE, &cursor, &other);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, &other, &result);
        }
        if (err == ASSAY_OK && result.state == ASSAY_STANDS &&
            assay_id_equal(&other.payload.auth, &member->grant) &&
            is_later(&other, &last)) {
            last = other;
        }
    }
    if (err != ASSAY_E_NOT_FOUND || last.payload.seq == 0) {
        return err;
    }
    err = assay_retraction_find(view, validity, &last, member, &other);
    if (err != ASSAY_E_NOT_FOUND) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *byline_out = last;
    return ASSAY_OK;
}

enum assay_err assay_names_of(const struct assay_log_view *view,
                              struct assay_validity *validity,
                              const struct assay_authority *member,
                              struct assay_bytes *name_out)
{
    struct assay_bytes name = ASSAY_BYTES_NONE;
    struct assay_record record;
    enum assay_err err =
        member->is_root ? ASSAY_E_NOT_FOUND
                        : view->load(view->context, &member->grant, &record);

    if (err == ASSAY_OK) {
        name = name_in(&record);
    }
    if (err == ASSAY_OK &&
        (name.data == NULL || !assay_holding_is_marked(&record))) {
        err = assay_names_byline(view, validity, member, &record);
        if (err == ASSAY_OK && name_in(&record).data != NULL) {
            name = name_in(&record);
        }
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *name_out = name;
    return ASSAY_OK;
}

bool assay_may_erase(const struct assay_authority *by,
                     const struct assay_record *target,
                     const struct assay_authority *of)
{
    struct assay_grant grant;

    if (target->payload.kind != ASSAY_KIND_MEMBER) {
        return assay_validity_may_retract(by, target, of);
    }
    /* RECORDS 12.4: "A standing retraction that names a member record with
     * erases MUST drop that record's body like any erased body (section 5.4),
     * if the retraction's author is that member or an editor of the same
     * team." */
    return assay_id_equal(&by->team, &of->team) &&
           assay_grant_read(ASSAY_KIND_MEMBER, target->payload.grant, &grant,
                            NULL) == ASSAY_OK &&
           (by->role == ASSAY_ROLE_EDITOR ||
            assay_key_equal(&by->key, &grant.key));
}
