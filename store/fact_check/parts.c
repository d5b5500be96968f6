/* SPDX-License-Identifier: Apache-2.0 */
#include "parts.h"

#include "../chain/chain.h"
#include "../chain/wordings.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"
#include "protocol/rules/overtaken.h"

struct gathering {
    struct store_view *view;
    struct store_parts *parts;
    struct assay_id subject;
    struct assay_id team;
    enum store_parts_reach reach;
    bool is_draft; /* Then nothing that is published goes along, but pages. */
};

/* A place among the records of all kinds that name one; begin with zeros. */
struct namers {
    uint64_t kind;
    uint64_t lsn;
    struct store_row row;
};

static enum assay_err next_namer(struct store_view *view,
                                 const struct assay_id *id,
                                 struct namers *namers)
{
    enum assay_err err;

    do {
        err =
            store_refs_next(view, id, namers->kind, &namers->lsn, &namers->row);
        if (err == ASSAY_E_NOT_FOUND) {
            namers->kind = assay_kind_next(namers->kind);
            namers->lsn = 0;
        }
    } while (err == ASSAY_E_NOT_FOUND && namers->kind != 0);
    return err;
}

/* Whether a record that stays, of any team, cites or quotes this one. */
static enum assay_err is_used(const struct gathering *gathering,
                              const struct assay_id *id, bool *is_out)
{
    struct namers namers = {.kind = 0};
    const struct assay_record *record = &namers.row.record;
    struct store_item item;
    enum assay_err err = ASSAY_OK;

    *is_out = false;
    while (err == ASSAY_OK && !*is_out) {
        err = next_namer(gathering->view, id, &namers);
        if (err == ASSAY_OK &&
            !store_lsn_set_has(&gathering->parts->own, namers.lsn) &&
            (assay_record_names(record, ASSAY_REL_CITES, id) ||
             assay_record_names(record, ASSAY_REL_CAPTURE, id) ||
             (record->payload.kind == ASSAY_KIND_CAPTURE &&
              (assay_record_names(record, ASSAY_REL_EDITED_FROM, id) ||
               assay_record_names(record, ASSAY_REL_POST_OF, id))))) {
            err = store_item_fill(gathering->view, &namers.row, false, &item);
            *is_out = err == ASSAY_OK && !item.is_retracted &&
                      item.validity.state == ASSAY_STANDS;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static bool is_published_part(struct store_view *view, struct store_row row)
{
    struct store_item item;

    return row.record.payload.kind != ASSAY_KIND_CAPTURE &&
           store_item_fill(view, &row, false, &item) == ASSAY_OK &&
           !item.is_waiting;
}

static bool is_taken_from_subject(const struct gathering *gathering,
                                  const struct assay_record *record)
{
    const uint64_t relation = gathering->reach != STORE_PARTS_BUT_FILES &&
                                      store_parts_is_unedited_copy(record)
                                  ? ASSAY_REL_EDITED_FROM
                                  : ASSAY_REL_POST_OF;

    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_names(record, relation, &gathering->subject);
}

/* Puts a record into its set. A page's copies and posts go with it, whoever
 * uses them. */
static enum assay_err add(const struct gathering *gathering,
                          const struct store_row *row)
{
    struct store_parts *parts = gathering->parts;
    struct store_log log;
    bool is_shared = false;
    enum assay_err err =
        store_log_find(gathering->view, assay_record_log(&row->record), &log);

    if (err != ASSAY_OK || store_lsn_set_has(&parts->own, row->lsn)) {
        return err;
    }
    if (!assay_id_equal(&log.team, &gathering->team)) {
        return store_lsn_set_add(&parts->others, row->lsn);
    }
    if (gathering->is_draft && is_published_part(gathering->view, *row)) {
        return ASSAY_OK;
    }
    if (assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) == NULL &&
        !is_taken_from_subject(gathering, &row->record)) {
        is_shared = gathering->reach == STORE_PARTS_BUT_FILES &&
                    row->record.payload.kind == ASSAY_KIND_CAPTURE;
        err = is_shared ? ASSAY_OK
                        : is_used(gathering, &row->record.id, &is_shared);
    }
    return err == ASSAY_OK
               ? store_lsn_set_add(is_shared ? &parts->shared : &parts->own,
                                   row->lsn)
               : err;
}

/* A sign-off without a remark has no words to remove. It stays, since readers
 * see the retraction only of a verdict that was approved. */
static bool is_bare_signoff(const struct assay_record *record)
{
    struct assay_note note;

    return record->payload.kind == ASSAY_KIND_ENDORSE &&
           record->body.data != NULL &&
           assay_note_read(ASSAY_KIND_ENDORSE, record->body, &note, NULL) ==
               ASSAY_OK &&
           note.text.len == 0;
}

static bool goes_with(const struct gathering *gathering,
                      const struct assay_record *part,
                      const struct assay_record *whole)
{
    const uint64_t kind = part->payload.kind;

    if (kind == ASSAY_KIND_CAPTURE) {
        return whole->payload.kind == ASSAY_KIND_CAPTURE &&
               (assay_record_names(part, ASSAY_REL_BELONGS_TO, &whole->id) ||
                is_taken_from_subject(gathering, part));
    }
    return gathering->reach != STORE_PARTS_COPIES &&
           assay_record_is_on(part, &whole->id) && !is_bare_signoff(part) &&
           (assay_kind_replies_to(kind, whole->payload.kind) ||
            kind == ASSAY_KIND_SCHEDULE);
}

/* Adds the copies of a record, and the replies to it. */
static enum assay_err add_namers(const struct gathering *gathering,
                                 const struct assay_record *record)
{
    struct namers namers = {.kind = 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = next_namer(gathering->view, &record->id, &namers);
        if (err == ASSAY_OK &&
            goes_with(gathering, &namers.row.record, record)) {
            err = add(gathering, &namers.row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A source on another claim belongs to that claim. */
static bool is_material(const struct assay_record *user, uint64_t relation,
                        const struct assay_record *named)
{
    const struct assay_id *on = assay_record_about(user, ASSAY_REL_ON);

    if (relation == ASSAY_REL_CAPTURE || relation == ASSAY_REL_EDITED_FROM ||
        relation == ASSAY_REL_POST_OF) {
        return named->payload.kind == ASSAY_KIND_CAPTURE;
    }
    if (relation == ASSAY_REL_SUPERSEDES) {
        return named->payload.kind == ASSAY_KIND_VERDICT;
    }
    return relation == ASSAY_REL_CITES && on != NULL &&
           named->payload.kind == ASSAY_KIND_SOURCE &&
           assay_record_is_on(named, on);
}

/* Adds what a record cites, quotes and supersedes, and the original of a copy.
 */
static enum assay_err add_named(const struct gathering *gathering,
                                const struct assay_record *record)
{
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];
        enum assay_err err =
            store_view_by_id(gathering->view, &about->id, &row);

        if (err == ASSAY_OK &&
            (gathering->reach != STORE_PARTS_COPIES ||
             about->relation == ASSAY_REL_EDITED_FROM ||
             about->relation == ASSAY_REL_POST_OF) &&
            is_material(record, about->relation, &row.record)) {
            err = add(gathering, &row);
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

static bool is_own(const struct gathering *gathering,
                   const struct assay_record *record)
{
    struct store_log log;

    return store_log_find(gathering->view, assay_record_log(record), &log) ==
               ASSAY_OK &&
           assay_id_equal(&log.team, &gathering->team);
}

static enum assay_err add_wordings(const struct gathering *gathering,
                                   const struct store_row *claim)
{
    struct store_lineage wordings;
    struct store_row row;
    enum assay_err err = store_wordings_list(gathering->view, &claim->record.id,
                                             STORE_GOING_ALONG, &wordings);

    for (size_t i = 1; err == ASSAY_OK && i < wordings.count; i++) {
        err = store_view_by_id(gathering->view, &wordings.entries[i].id, &row);
        if (err == ASSAY_OK) {
            err = add(gathering, &row);
        }
    }
    store_lineage_clear(&wordings);
    return err;
}

static enum assay_err look_at_all(const struct gathering *gathering)
{
    const struct store_parts *parts = gathering->parts;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < parts->own.count; at++) {
        err = store_view_by_lsn(gathering->view, parts->own.list[at], &row);
        if (err == ASSAY_OK) {
            err = add_namers(gathering, &row.record);
        }
        if (err == ASSAY_OK) {
            err = add_named(gathering, &row.record);
        }
        if (err == ASSAY_OK && gathering->reach != STORE_PARTS_COPIES &&
            row.record.payload.kind == ASSAY_KIND_CLAIM) {
            err = add_wordings(gathering, &row);
        }
    }
    /* The team may have replied to what others said. Their claims are theirs.
     */
    for (size_t at = 0; err == ASSAY_OK && at < parts->others.count; at++) {
        err = store_view_by_lsn(gathering->view, parts->others.list[at], &row);
        if (err == ASSAY_OK &&
            assay_record_about(&row.record, ASSAY_REL_ON) != NULL) {
            err = add_namers(gathering, &row.record);
        }
    }
    return err;
}

/* They go with the subject, whoever cites them. */
static enum assay_err add_mended(const struct gathering *gathering)
{
    struct assay_id id = gathering->subject;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_parts_move_to_mended(gathering->view, &id);
        if (err == ASSAY_OK) {
            err = store_view_by_id(gathering->view, &id, &row);
        }
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(&gathering->parts->own, row.lsn);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err begin(struct gathering *gathering,
                            const struct assay_id *id)
{
    struct store_parts *parts = gathering->parts;
    const uint64_t last_lsn = store_view_last_lsn(gathering->view);
    struct store_row row;
    struct store_item item;
    struct store_log log;
    enum assay_err err = store_item_find(gathering->view, id, &row, &item);

    if (err == ASSAY_OK) {
        err = store_log_find(gathering->view, assay_record_log(&row.record),
                             &log);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    gathering->subject = *id;
    gathering->team = log.team;
    gathering->is_draft = item.is_waiting;
    if (store_lsn_set_init(&parts->own, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->shared, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&parts->others, last_lsn) != ASSAY_OK ||
        store_lsn_set_add(&parts->own, row.lsn) != ASSAY_OK) {
        return ASSAY_E_NOMEM;
    }
    return add_mended(gathering);
}

enum assay_err store_parts_gather(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_parts_reach reach,
                                  struct store_parts *parts)
{
    struct gathering gathering = {.view = view, .parts = parts, .reach = reach};
    enum assay_err err = begin(&gathering, id);

    /* A record that was added may have been the last user of another. */
    for (size_t count = 0; err == ASSAY_OK && count < parts->own.count;) {
        count = parts->own.count;
        store_lsn_set_clear(&parts->shared);
        err = store_lsn_set_init(&parts->shared, store_view_last_lsn(view));
        if (err == ASSAY_OK) {
            err = look_at_all(&gathering);
        }
    }
    return err;
}

void store_parts_clear(struct store_parts *parts)
{
    store_lsn_set_clear(&parts->own);
    store_lsn_set_clear(&parts->shared);
    store_lsn_set_clear(&parts->others);
}

/* Whether a record calls itself the next version of one that it names. */
static bool mends(const struct assay_record *record,
                  const struct assay_about *about)
{
    if (record->payload.kind == ASSAY_KIND_SOURCE) {
        return about->relation == ASSAY_REL_EDIT_OF;
    }
    return about->relation == ASSAY_REL_MINOR_EDIT_OF &&
           assay_record_names(record, ASSAY_REL_SUPERSEDES, &about->id);
}

/* Readers never had an overtaken edit in place of the version before it. */
static enum assay_err move_to_overtaken(struct store_view *view,
                                        const struct assay_record *edit,
                                        struct assay_id *id)
{
    const struct assay_id *base = assay_overtaken_base(edit);
    struct store_item item;
    struct store_row row;
    const enum assay_err err = base != NULL
                                   ? store_item_find(view, base, &row, &item)
                                   : ASSAY_E_NOT_FOUND;

    if (err != ASSAY_OK || !item.is_overtaken) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *id = item.id;
    return ASSAY_OK;
}

enum assay_err store_parts_move_to_mended(struct store_view *view,
                                          struct assay_id *id)
{
    struct store_item item;
    struct store_row row;
    struct store_row earlier;
    const enum assay_err err = store_item_find(view, id, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (item.is_overtaken) {
        return move_to_overtaken(view, &row.record, id);
    }
    if (item.publication.is_minor_edit) {
        *id = item.publication.moved_from;
        return ASSAY_OK;
    }
    if (item.is_waiting || item.validity.state != ASSAY_STANDS) {
        return ASSAY_E_NOT_FOUND;
    }
    const struct gathering of_team = {.view = view,
                                      .team = item.validity.authority->team};

    for (size_t i = 0; i < row.record.payload.about_count; i++) {
        const struct assay_about *about = &row.record.payload.about[i];

        if (mends(&row.record, about) &&
            store_view_by_id(view, &about->id, &earlier) == ASSAY_OK &&
            earlier.record.payload.kind == row.record.payload.kind &&
            is_own(&of_team, &earlier.record) &&
            is_published_part(view, earlier)) {
            *id = about->id;
            return ASSAY_OK;
        }
    }
    return store_view_err(view) != ASSAY_OK ? store_view_err(view)
                                            : ASSAY_E_NOT_FOUND;
}

bool store_parts_is_unedited_copy(const struct assay_record *record)
{
    struct assay_capture capture;

    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) != NULL &&
           record->body.data != NULL &&
           assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
           capture.derived != ASSAY_DERIVED_NONE;
}
