/* SPDX-License-Identifier: Apache-2.0 */
#include "successors.h"

#include "../chain/chain.h"
#include "../refs.h"
#include "../view_rules.h"
#include "planner.h"
#include "protocol/kinds/team.h"
#include "protocol/reading/ascii.h"

#include <stdio.h>

/* Both writers of the note spell its JSON in this one way. */
#define OPENING "{\"type\":\"successors\",\"value\":{"
#define PAIR_SIZE (2 * ASSAY_ID_TEXT_MAX + 8)

/* Notes could form a circle. No member's terms change this often. */
#define CHANGES_MAX 256

static void write_pair(const struct assay_id *old,
                       const struct assay_id *successor,
                       char pair_out[PAIR_SIZE])
{
    char from[ASSAY_ID_TEXT_MAX];
    char to[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_RECORD, old->hash, from);
    assay_id_format(ASSAY_ID_RECORD, successor->hash, to);
    (void)snprintf(pair_out, PAIR_SIZE, "\"%s\":\"%s\"", from, to);
}

static bool has_pair(const struct assay_record *record, const char *pair)
{
    struct assay_note note;

    if (record->body.data == NULL ||
        assay_note_read(ASSAY_KIND_NOTE, record->body, &note, NULL) !=
            ASSAY_OK ||
        !assay_ascii_has(note.text, 0, OPENING)) {
        return false;
    }
    for (size_t at = 0; at < note.text.len; at++) {
        if (assay_ascii_has(note.text, at, pair)) {
            return true;
        }
    }
    return false;
}

static bool is_noted(struct store_view *view, const struct assay_authority *old,
                     const struct assay_id *successor)
{
    char pair[PAIR_SIZE];
    struct store_item item;
    struct store_row row;
    uint64_t after = 0;

    write_pair(&old->grant, successor, pair);
    while (store_refs_next(view, &old->team, ASSAY_KIND_NOTE, &after, &row) ==
           ASSAY_OK) {
        if (has_pair(&row.record, pair) &&
            store_item_fill(view, &row, false, &item) == ASSAY_OK &&
            item.validity.state == ASSAY_STANDS && !item.is_retracted &&
            item.validity.authority->is_root &&
            assay_id_equal(&item.validity.authority->team, &old->team)) {
            return true;
        }
    }
    return false;
}

static const struct assay_authority *
latest_in_role(struct store_view *view, const struct assay_authority *first)
{
    const struct assay_authority *latest = NULL;
    const struct assay_authority *grant = first;

    for (size_t i = 0;
         grant != NULL && grant->role == first->role && i < CHANGES_MAX; i++) {
        latest = store_authority_may_sign(grant) ? grant : latest;
        grant = store_successor_of(view, grant);
    }
    return latest;
}

void store_successor_put(struct store_act *act, const struct assay_id *old,
                         const struct assay_id *successor)
{
    struct store_draft draft = store_draft_on(ASSAY_KIND_NOTE, &act->by.team);
    char pair[PAIR_SIZE];
    char text[sizeof(OPENING) + PAIR_SIZE + 2];

    write_pair(old, successor, pair);
    (void)snprintf(text, sizeof(text), OPENING "%s}}", pair);
    store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    (void)store_act_put_note(act, &draft, assay_bytes_of(text));
}

const struct assay_authority *
store_successor_of(struct store_view *view, const struct assay_authority *old)
{
    const struct store_log_query query = {&old->team, &old->key};
    const struct assay_authority *last = NULL;
    const struct assay_authority *successor = NULL;
    struct store_log log;
    uint64_t after = 0;

    while (!old->is_root &&
           store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        if (!assay_id_equal(&log.grant, &old->grant) &&
            is_noted(view, old, &log.grant) &&
            store_view_authority(view, &log.grant, &successor) == ASSAY_OK) {
            last = successor;
        }
    }
    return last;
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

enum assay_err store_successor_next_signer(
    struct store_view *view, const struct store_log_query *query,
    uint64_t *after_log_lsn, const struct assay_authority **signer_out)
{
    const struct assay_authority *signer = NULL;
    struct store_log log;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && signer == NULL) {
        err = store_log_next_of(view, query, after_log_lsn, &log);
        if (err == ASSAY_OK) {
            err = store_view_authority(view, &log.grant, &signer);
        }
        signer = latest_in_role(view, signer);
    }
    if (err == ASSAY_OK) {
        *signer_out = signer;
    }
    return err;
}

bool store_successor_is_current(struct store_view *view,
                                const struct assay_authority *grant)
{
    const struct assay_authority *latest = store_successor_latest(view, grant);

    return latest != NULL && assay_id_equal(&latest->grant, &grant->grant);
}
