/* SPDX-License-Identifier: Apache-2.0 */
#include "names.h"

#include "../inputs.h"
#include "../internal.h"
#include "../teams/profile.h"
#include "id_map.h"
#include "protocol/rules/names.h"
#include "protocol/rules/team_name.h"
#include "system/array.h"

#include <stdlib.h>

/* The first piece of memory for names: those of a usual chain. */
#define MEMO_BLOCK ((size_t)8 * 1024)

enum question { TEAM_NAME, TEAM, SPEAKER, QUESTION_COUNT };

struct answer {
    struct store_speaker speaker; /* As much of it as the question asks for. */
    size_t input_count;
    uint32_t inputs[];
};

struct memo {
    struct store_kept kept; /* First: the view has this pointer. */
    struct system_arena arena;
    struct store_id_map answers[QUESTION_COUNT];
};

typedef enum assay_err (*find_fn)(struct store_view *view,
                                  const struct assay_id *id,
                                  struct store_speaker *speaker);

static enum assay_err find_team_name(struct store_view *view,
                                     const struct assay_id *team,
                                     struct store_speaker *speaker)
{
    struct assay_validity *validity = NULL;
    const enum assay_err err = store_view_validity(view, &validity);

    return err == ASSAY_OK ? assay_team_name(store_view_logs(view), validity,
                                             team, &speaker->team.name, NULL)
                           : err;
}

static enum assay_err find_team(struct store_view *view,
                                const struct assay_id *team,
                                struct store_speaker *speaker)
{
    struct assay_profile profile;
    const enum assay_err err = store_team_profile(view, team, &profile);

    if (err == ASSAY_OK) {
        speaker->team.name = profile.name;
        speaker->team.url = profile.url;
        memcpy(speaker->team.words, profile.words, sizeof(profile.words));
    }
    return err == ASSAY_E_AUTH ? ASSAY_OK : assay_allow_not_found(err);
}

static enum assay_err find_speaker(struct store_view *view,
                                   const struct assay_id *grant,
                                   struct store_speaker *speaker)
{
    const struct assay_authority *authority = NULL;
    struct assay_validity *validity = NULL;
    struct store_log log;
    enum assay_err err = store_log_find(view, grant, &log);

    speaker->is_log_forked = err == ASSAY_OK && log.head_count > 1;
    if (assay_allow_not_found(err) == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_validity_authority(validity, grant, &authority);
    }
    if (err == ASSAY_OK) {
        err = store_names_of_team(view, &authority->team, &speaker->team);
    }
    return err == ASSAY_OK ? assay_names_of(store_view_logs(view), validity,
                                            authority, &speaker->member_name)
                           : err;
}

static const find_fn finders[QUESTION_COUNT] = {
    [TEAM_NAME] = find_team_name, [TEAM] = find_team, [SPEAKER] = find_speaker};

static void free_memo(struct store_kept *kept)
{
    struct memo *memo = (struct memo *)kept;

    system_arena_clear(&memo->arena);
    free(memo);
}

static void add_memo(struct store_view *view)
{
    struct memo *memo = calloc(1, sizeof(*memo));

    if (memo != NULL) {
        memo->kept.free = free_memo;
        system_arena_init(&memo->arena, MEMO_BLOCK);
        view->names = &memo->kept;
    }
}

/* NULL without memory, and in a batch whose names may change. */
static struct memo *memo_of(struct store_view *view)
{
    if (view->names == NULL) {
        store_view_take_names(view);
    }
    if (view->names == NULL && !view->is_batch) {
        add_memo(view);
    }
    return (struct memo *)view->names;
}

static void note_inputs(const uint32_t *inputs, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        store_inputs_note(inputs[i]);
    }
}

/* Finds an answer, and remembers it if there is memory. */
static enum assay_err learn(struct store_view *view, enum question question,
                            const struct assay_id *id,
                            struct store_speaker *speaker)
{
    struct memo *memo = (struct memo *)view->names;
    struct answer *answer = NULL;
    struct store_inputs inputs = {0};
    struct store_inputs *outer = store_inputs_into(&inputs);
    const enum assay_err err = finders[question](view, id, speaker);

    store_inputs_end(&inputs);
    (void)store_inputs_into(outer);
    const size_t count = inputs.list.len / sizeof(uint32_t);

    note_inputs(system_array_items(&inputs.list), count);
    if (inputs.list.has_failed) {
        store_inputs_note(STORE_INPUT_ANY);
    } else if (err == ASSAY_OK) {
        answer =
            system_arena_take(&memo->arena, sizeof(*answer) + inputs.list.len);
    }
    if (answer != NULL) {
        *answer = (struct answer){*speaker, count};
        memcpy(answer->inputs, assay_buffer_bytes(&inputs.list).data,
               inputs.list.len);
        store_id_map_put(&memo->answers[question], &memo->arena, id, answer);
    }
    assay_buffer_clear(&inputs.list);
    return err;
}

static enum assay_err recall(struct store_view *view, enum question question,
                             const struct assay_id *id,
                             struct store_speaker *speaker_out)
{
    const struct memo *memo = memo_of(view);
    const struct answer *answer =
        memo == NULL ? NULL : store_id_map_get(&memo->answers[question], id);

    if (answer != NULL) {
        note_inputs(answer->inputs, answer->input_count);
        *speaker_out = answer->speaker;
        return ASSAY_OK;
    }
    *speaker_out = (struct store_speaker){0};
    if (memo != NULL && memo->answers[question].count < STORE_ID_MAP_MAX) {
        return learn(view, question, id, speaker_out);
    }
    view->learnt = STORE_LEARNT_MAX + 1; /* The next view starts afresh. */
    return finders[question](view, id, speaker_out);
}

enum assay_err store_names_of_team(struct store_view *view,
                                   const struct assay_id *team,
                                   struct store_team_names *names_out)
{
    struct store_speaker speaker;
    const enum assay_err err = recall(view, TEAM, team, &speaker);

    *names_out = speaker.team;
    return err;
}

enum assay_err store_names_of_speaker(struct store_view *view,
                                      const struct assay_id *grant,
                                      struct store_speaker *speaker_out)
{
    return recall(view, SPEAKER, grant, speaker_out);
}

void store_names_begin_reading(struct store_view *view)
{
    if (view->is_batch && view->names == NULL) {
        add_memo(view);
    }
}

void store_names_end_reading(struct store_view *view)
{
    if (view->is_batch && view->names != NULL) {
        free_memo(view->names);
        view->names = NULL;
    }
}

struct assay_bytes store_team_name(struct store_view *view,
                                   const struct assay_id *team)
{
    struct store_speaker speaker;

    return recall(view, TEAM_NAME, team, &speaker) == ASSAY_OK
               ? speaker.team.name
               : ASSAY_BYTES_NONE;
}
