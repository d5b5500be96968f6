/* SPDX-License-Identifier: Apache-2.0 */
#include "item.h"

#include "../log.h"
#include "../teams/profile.h"
#include "protocol/check.h"
#include "protocol/kinds/body.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/names.h"
#include "protocol/rules/profile.h"
#include "protocol/rules/retraction.h"
#include "protocol/rules/team_name.h"

#include <stdlib.h>

/* An author's clock may be ahead of ours by that much without a word. */
#define AHEAD_S (24 * 60 * 60)

/* The first piece of memory for names: those of a usual chain. */
#define MEMO_BLOCK ((size_t)8 * 1024)

/* What a team calls itself and the ratings. */
struct team {
    struct assay_bytes name;
    struct assay_bytes words[ASSAY_RATING_COUNT + 1];
};

/* Who speaks under a grant. */
struct speaker {
    const struct team *team;
    struct assay_bytes member_name;
    bool is_log_forked;
};

/* Reads the text of a body that is a salt and a text; none where it is not
 * held or malformed. */
static struct assay_bytes note_of(uint64_t kind, struct assay_bytes body)
{
    struct assay_note note = {ASSAY_BYTES_NONE};

    if (body.data == NULL ||
        assay_note_read(kind, body, &note, NULL) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return note.text;
}

static enum assay_err fill_body(struct store_view *view,
                                struct store_item *item)
{
    struct assay_fault fault = {0, NULL};
    enum assay_err err;

    if (item->row->is_erased) {
        item->body = STORE_BODY_ERASED;
        err = store_view_erasure(view, item->row->lsn, &item->erasure);
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    if (item->row->record.body.data == NULL) {
        item->body = STORE_BODY_MISSING;
    } else if (assay_body_check(&item->row->record, &fault) != ASSAY_OK) {
        item->body = STORE_BODY_MALFORMED;
        item->malformed_rule = fault.rule;
    } else {
        item->body = STORE_BODY_HELD;
    }
    return ASSAY_OK;
}

static enum assay_err fill_retraction(struct store_view *view,
                                      struct assay_validity *validity,
                                      struct store_item *item)
{
    const struct assay_authority *of = item->validity.authority;
    struct assay_record retraction;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (of != NULL) {
        err = assay_retraction_find(store_view_logs(view), validity,
                                    &item->row->record, of, &retraction);
    }
    if (err == ASSAY_OK) {
        item->is_retracted = true;
        item->is_blacked_out = assay_retraction_blacks_out(&retraction);
        item->retracted_by = retraction.id;
        item->retract_reason = note_of(ASSAY_KIND_RETRACT, retraction.body);
        item->retracted_s = retraction.payload.time_s;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err fill_verdict(struct store_view *view,
                                   struct assay_validity *validity,
                                   struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    const struct assay_authority *of = item->validity.authority;
    struct assay_verdict verdict;
    enum assay_err err = ASSAY_OK;

    if (item->body == STORE_BODY_HELD &&
        assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
        item->rating = verdict.rating;
        item->word = verdict.label;
    }
    if (of != NULL && !item->is_retracted) {
        err = assay_review_find(store_view_logs(view), validity, record, of,
                                &item->review);
    }
    if (err == ASSAY_OK && of != NULL) {
        err = assay_basis_find(store_view_logs(view), validity, record, of,
                               &item->basis);
    }
    if (item->basis.state > ASSAY_BASIS_UNKNOWN) {
        item->basis_team_name = store_team_name(view, &item->basis.team);
    }
    return err;
}

static bool is_dated(uint64_t kind)
{
    return kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_SOURCE ||
           kind == ASSAY_KIND_VERDICT;
}

/* Everything but the names and the fork. */
static enum assay_err fill_state(struct store_view *view,
                                 struct assay_validity *validity,
                                 struct store_row *row, bool verify_signature,
                                 struct store_item *item)
{
    uint64_t time_s = row->record.payload.time_s;
    enum assay_err err;

    *item = (struct store_item){
        .id = row->record.id,
        .is_held = true,
        .row = row,
        .signature = STORE_SIGNATURE_STORED,
    };
    item->is_dated_ahead =
        time_s > row->received_s && time_s - row->received_s > AHEAD_S;
    if (verify_signature) {
        item->signature = assay_record_check(&row->record) == ASSAY_OK
                              ? STORE_SIGNATURE_GOOD
                              : STORE_SIGNATURE_BAD;
    }
    err = assay_validity_of(validity, &row->record, &item->validity);
    if (err == ASSAY_OK) {
        err = fill_body(view, item);
    }
    if (err == ASSAY_OK) {
        err = fill_retraction(view, validity, item);
    }
    if (err == ASSAY_OK && row->record.payload.kind == ASSAY_KIND_VERDICT) {
        err = fill_verdict(view, validity, item);
    }
    if (err == ASSAY_OK && is_dated(row->record.payload.kind)) {
        err = assay_publication_find(store_view_logs(view), validity,
                                     &row->record, &item->publication);
    }
    if (err == ASSAY_OK && !item->publication.has_release) {
        err = assay_holding_waits(store_view_logs(view), validity, &row->record,
                                  &item->is_waiting);
    }
    return err;
}

struct assay_bytes store_team_name(struct store_view *view,
                                   const struct assay_id *team)
{
    struct assay_validity *validity = NULL;
    struct assay_bytes name = ASSAY_BYTES_NONE;

    if (store_view_validity(view, &validity) != ASSAY_OK ||
        assay_team_name(store_view_logs(view), validity, team, &name, NULL) !=
            ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return name;
}

static enum assay_err find_team(struct store_view *view,
                                const struct assay_id *id, struct team *team)
{
    struct assay_profile profile;
    enum assay_err err = store_team_profile(view, id, &profile);

    if (err == ASSAY_OK) {
        team->name = profile.name;
        memcpy(team->words, profile.words, sizeof(team->words));
    }
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
}

/* A member's name and whether the log is forked. */
static enum assay_err find_speaker(struct store_view *view,
                                   const struct assay_authority *authority,
                                   struct speaker *speaker)
{
    struct store_log log;
    struct assay_validity *validity = NULL;
    enum assay_err err = store_log_find(view, &authority->grant, &log);

    if (err == ASSAY_OK) {
        speaker->is_log_forked = log.head_count > 1;
    } else if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = store_view_validity(view, &validity);
    return err == ASSAY_OK ? assay_names_of(store_view_logs(view), validity,
                                            authority, &speaker->member_name)
                           : err;
}

static enum assay_err set_speaker(struct store_view *view,
                                  struct store_item *item,
                                  const struct speaker *speaker)
{
    struct assay_validity *validity = NULL;
    struct assay_profile_now then;

    item->team_name = speaker->team->name;
    item->member_name = speaker->member_name;
    item->is_log_forked = speaker->is_log_forked;
    /* A team that has no word now never had one. */
    if (item->word.data != NULL ||
        speaker->team->words[item->rating].data == NULL) {
        return ASSAY_OK;
    }
    enum assay_err err = store_view_validity(view, &validity);
    if (err == ASSAY_OK) {
        err = assay_profile_find_at(store_view_logs(view), validity,
                                    &item->validity.authority->team,
                                    item->row->record.payload.time_s, &then);
    }
    if (err == ASSAY_OK) {
        item->word = then.profile.words[item->rating];
    }
    return err;
}

enum assay_err store_item_fill(struct store_view *view, struct store_row *row,
                               bool verify_signature,
                               struct store_item *item_out)
{
    struct assay_validity *validity = NULL;
    struct store_item item;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = fill_state(view, validity, row, verify_signature, &item);
    }
    if (err == ASSAY_OK && item.validity.authority != NULL) {
        struct team team = {.name = ASSAY_BYTES_NONE};
        struct speaker speaker = {.team = &team};

        err = find_team(view, &item.validity.authority->team, &team);
        if (err == ASSAY_OK) {
            err = find_speaker(view, item.validity.authority, &speaker);
        }
        err = err == ASSAY_OK ? set_speaker(view, &item, &speaker) : err;
    }
    if (err == ASSAY_OK) {
        *item_out = item;
    }
    return err;
}

enum assay_err store_item_find(struct store_view *view,
                               const struct assay_id *id,
                               struct store_row *row_out,
                               struct store_item *item_out)
{
    enum assay_err err = store_view_by_id(view, id, row_out);

    return err == ASSAY_OK ? store_item_fill(view, row_out, false, item_out)
                           : err;
}

static void free_memo(struct store_kept *kept)
{
    struct store_item_memo *memo = (struct store_item_memo *)kept;

    system_arena_clear(&memo->arena);
    free(memo);
}

enum assay_err store_item_memo_of(struct store_view *view,
                                  struct store_item_memo **memo_out)
{
    struct store_item_memo *memo = (struct store_item_memo *)view->names;
    enum assay_err err = ASSAY_OK;

    ASSAY_CHECK(!view->is_batch);
    if (memo == NULL) {
        memo = calloc(1, sizeof(*memo));
        if (memo == NULL) {
            return ASSAY_E_NOMEM;
        }
        memo->kept.free = free_memo;
        memo->view = view;
        system_arena_init(&memo->arena, MEMO_BLOCK);
        err = store_view_validity(view, &memo->validity);
        if (err != ASSAY_OK) {
            free_memo(&memo->kept);
            return err;
        }
        view->names = &memo->kept;
    }
    *memo_out = memo;
    return ASSAY_OK;
}

static enum assay_err recall_team(struct store_item_memo *memo,
                                  const struct assay_id *id,
                                  const struct team **team_out)
{
    struct team *team = store_id_map_get(&memo->teams, id);

    if (team == NULL) {
        team = system_arena_alloc(&memo->arena, sizeof(*team));
        enum assay_err err =
            team == NULL ? ASSAY_E_NOMEM : find_team(memo->view, id, team);
        if (err != ASSAY_OK) {
            return err;
        }
        store_id_map_put(&memo->teams, &memo->arena, id, team);
    }
    *team_out = team;
    return ASSAY_OK;
}

static enum assay_err recall_speaker(struct store_item_memo *memo,
                                     const struct assay_authority *authority,
                                     struct store_item *item)
{
    struct speaker *speaker =
        store_id_map_get(&memo->speakers, &authority->grant);
    enum assay_err err = ASSAY_OK;

    if (speaker == NULL) {
        speaker = system_arena_alloc(&memo->arena, sizeof(*speaker));
        if (speaker == NULL) {
            return ASSAY_E_NOMEM;
        }
        err = recall_team(memo, &authority->team, &speaker->team);
        if (err == ASSAY_OK) {
            err = find_speaker(memo->view, authority, speaker);
        }
        if (err != ASSAY_OK) {
            return err;
        }
        store_id_map_put(&memo->speakers, &memo->arena, &authority->grant,
                         speaker);
        if (memo->speakers.count == STORE_ID_MAP_MAX) {
            memo->view->learnt =
                STORE_LEARNT_MAX + 1; /* Too much for the next view. */
        }
    }
    return set_speaker(memo->view, item, speaker);
}

enum assay_err store_item_fill_by(struct store_item_memo *memo,
                                  struct store_row *row, bool verify_signature,
                                  struct store_item *item_out)
{
    struct store_item item;
    enum assay_err err =
        fill_state(memo->view, memo->validity, row, verify_signature, &item);

    if (err == ASSAY_OK && item.validity.authority != NULL) {
        err = recall_speaker(memo, item.validity.authority, &item);
    }
    if (err == ASSAY_OK) {
        *item_out = item;
    }
    return err;
}
