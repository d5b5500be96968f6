/* SPDX-License-Identifier: Apache-2.0 */
#include "successors.h"

#include "../chain/chain.h"
#include "../refs.h"
#include "../view_rules.h"
#include "planner.h"
#include "protocol/kinds/team.h"
#include "protocol/reading/ascii.h"

#include <stdio.h>
#include <string.h>

/* All notes spell their JSON in this one way. */
#define OPENING "{\"type\":\"successors\",\"value\":{"
#define PAIR_SIZE (2 * ASSAY_ID_TEXT_MAX + 8)

/* Notes could form a circle. No member's terms change this often. */
#define CHANGES_MAX 256

/* The newest successor so far. */
struct search {
    struct store_view *view;
    const struct assay_authority *old;
    const struct assay_authority *found;
    uint64_t found_lsn;
};

static void consider(struct search *search, const struct assay_id *grant)
{
    const struct assay_authority *old = search->old;
    const struct assay_authority *next = NULL;
    struct store_log log;

    if (store_log_find(search->view, grant, &log) == ASSAY_OK &&
        log.log_lsn > search->found_lsn &&
        !assay_id_equal(grant, &old->grant) &&
        assay_id_equal(&log.team, &old->team) &&
        assay_key_equal(&log.key, &old->key) &&
        store_view_authority(search->view, grant, &next) == ASSAY_OK &&
        next != NULL && next->is_in_force) {
        search->found = next;
        search->found_lsn = log.log_lsn;
    }
}

/* Reads the id that follows a key such as "record1...":" in a note. */
static bool read_pair(const struct assay_record *record, const char *key,
                      struct assay_id *successor_out)
{
    struct assay_id_prefix id;
    struct assay_note note;
    size_t at = 0;

    if (record->body.data == NULL ||
        assay_note_read(ASSAY_KIND_NOTE, record->body, &note, NULL) !=
            ASSAY_OK ||
        !assay_ascii_has(note.text, 0, OPENING)) {
        return false;
    }
    while (at < note.text.len && !assay_ascii_has(note.text, at, key)) {
        at++;
    }
    const size_t len = strlen(key) - strlen("\"\":\"");

    at += strlen(key);
    if (at + len > note.text.len ||
        assay_id_parse((struct assay_bytes){note.text.data + at, len}, &id,
                       NULL) != ASSAY_OK) {
        return false;
    }
    memcpy(successor_out->hash, id.bytes, ASSAY_ID_SIZE);
    return true;
}

static void search_notes(struct search *search)
{
    const struct assay_id *team = &search->old->team;
    char id[ASSAY_ID_TEXT_MAX];
    char key[PAIR_SIZE];
    struct assay_id successor;
    struct store_item item;
    struct store_row row;
    /* A note follows the member record that it names. */
    uint64_t after = search->found_lsn;

    assay_id_format(ASSAY_ID_RECORD, search->old->grant.hash, id);
    (void)snprintf(key, sizeof(key), "\"%s\":\"", id);
    while (store_refs_next(search->view, team, ASSAY_KIND_NOTE, &after, &row) ==
           ASSAY_OK) {
        if (read_pair(&row.record, key, &successor) &&
            store_item_fill(search->view, &row, false, &item) == ASSAY_OK &&
            item.validity.state == ASSAY_STANDS && !item.is_retracted &&
            item.validity.authority->is_root &&
            assay_id_equal(&item.validity.authority->team, team)) {
            consider(search, &successor);
        }
    }
}

/* A note alone changes no signer's role. */
static bool takes_over_signing(struct store_view *view,
                               const struct assay_authority *old,
                               const struct assay_authority *next)
{
    struct store_row row;

    return next->role == old->role ||
           (store_view_by_id(view, &next->grant, &row) == ASSAY_OK &&
            assay_record_names(&row.record, ASSAY_REL_SUCCEEDS, &old->grant));
}

static const struct assay_authority *
latest_signer(struct store_view *view, const struct assay_authority *grant)
{
    const struct assay_authority *latest = NULL;

    for (size_t i = 0; grant != NULL && i < CHANGES_MAX; i++) {
        const struct assay_authority *next = store_successor_of(view, grant);

        latest = store_authority_may_sign(grant) ? grant : latest;
        grant =
            next != NULL && takes_over_signing(view, grant, next) ? next : NULL;
    }
    return latest;
}

void store_successor_put(struct store_act *act, const struct assay_id *old,
                         const struct assay_id *successor)
{
    struct store_draft draft = store_draft_on(ASSAY_KIND_NOTE, &act->by.team);
    char from[ASSAY_ID_TEXT_MAX];
    char to[ASSAY_ID_TEXT_MAX];
    char text[sizeof(OPENING) + PAIR_SIZE];

    assay_id_format(ASSAY_ID_RECORD, old->hash, from);
    assay_id_format(ASSAY_ID_RECORD, successor->hash, to);
    (void)snprintf(text, sizeof(text), OPENING "\"%s\":\"%s\"}}", from, to);
    store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    (void)store_act_put_note(act, &draft, assay_bytes_of(text));
}

const struct assay_authority *
store_successor_of(struct store_view *view, const struct assay_authority *old)
{
    struct search search = {.view = view, .old = old};
    struct store_row row;
    uint64_t after = 0;

    if (old->is_root) {
        return NULL;
    }
    while (store_refs_next(view, &old->grant, ASSAY_KIND_MEMBER, &after,
                           &row) == ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_SUCCEEDS, &old->grant)) {
            consider(&search, &row.record.id);
        }
    }
    search_notes(&search);
    return search.found;
}

const struct assay_authority *
store_successor_latest(struct store_view *view,
                       const struct assay_authority *grant)
{
    const struct assay_authority *latest = NULL;

    for (size_t i = 0; grant != NULL && i < CHANGES_MAX; i++) {
        latest = store_authority_may_sign(grant) ? grant : latest;
        grant = store_successor_of(view, grant);
    }
    return latest;
}

const struct assay_authority *
store_successor_signer(struct store_view *view,
                       const struct store_log_query *query, bool as_editor)
{
    const struct assay_authority *signer = NULL;
    const struct assay_authority *grant = NULL;
    struct store_log log;
    uint64_t after = 0;

    while (store_log_next_of(view, query, &after, &log) == ASSAY_OK &&
           store_view_authority(view, &log.grant, &grant) == ASSAY_OK) {
        if (log.is_root && store_authority_may_sign(grant)) {
            return grant;
        }
        if (signer == NULL) {
            signer = latest_signer(view, grant);
        } else if (as_editor && signer->role != ASSAY_ROLE_EDITOR &&
                   log.role == ASSAY_ROLE_EDITOR &&
                   store_successor_is_current(view, grant)) {
            signer = grant;
        }
    }
    return signer;
}

bool store_successor_is_current(struct store_view *view,
                                const struct assay_authority *grant)
{
    const struct assay_authority *latest = store_successor_latest(view, grant);

    return grant != NULL && latest != NULL &&
           assay_id_equal(&latest->grant, &grant->grant);
}
