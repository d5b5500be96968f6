/* SPDX-License-Identifier: Apache-2.0 */
/*
 * make_added.c - a file of records with all that was added to their format
 * since the first release, so that two versions can be asked what stands.
 *
 *   make_added BODIES FILE
 *
 * BODIES is tests/vectors/bodies/added_keys.json: keys with right and with
 * wrong values. Two teams say these in turn about one claim, and every record
 * also has the relations that were added, to what they are for or to something
 * else. Prints the claim's id; assay import takes the file.
 */
#include "record_file.h"
#include "samples.h"

#include "kind_names.h"
#include "protocol/check.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>
#include <sodium.h>

#define TEAM_COUNT 2

/* {0: salt, 1: "Not so."} */
#define NOTE "a2 00 50 000102030405060708090a0b0c0d0e0f 01 67 4e6f7420736f2e"

struct scene {
    struct history *history;
    size_t roots[TEAM_COUNT];
    size_t editors[TEAM_COUNT];
    size_t verdicts[TEAM_COUNT];
    size_t claim;
    size_t other;
    size_t page;
    size_t count; /* Records said so far; the teams take turns. */
};

static void begin(struct scene *scene)
{
    static const enum assay_rating ratings[] = {ASSAY_RATING_FALSE,
                                                ASSAY_RATING_TRUE};
    struct history *history = history_new(1);

    *scene = (struct scene){.history = history};
    for (size_t team = 0; team < TEAM_COUNT; team++) {
        scene->roots[team] = history_found(history);
        scene->editors[team] =
            history_member(history, scene->roots[team], ASSAY_ROLE_EDITOR, 0);
    }
    scene->claim = history_claim(history, scene->editors[0]);
    scene->other = history_claim(history, scene->editors[1]);
    scene->page = history_capture(history, scene->editors[0]);
    for (size_t team = 0; team < TEAM_COUNT; team++) {
        scene->verdicts[team] =
            history_verdict(history, scene->editors[team], scene->claim,
                            ratings[team], NULL, 0);
    }
}

static struct assay_about about(const struct scene *scene, uint64_t relation,
                                size_t target)
{
    return (struct assay_about){relation,
                                history_item(scene->history, target)->id};
}

/* Says a body on a target, or on none, with one more entry of about where its
 * relation is not 0. Every second record rests on and belongs to what it can
 * not. */
static size_t say(struct scene *scene, uint64_t kind, size_t target,
                  struct assay_about more, struct assay_bytes body)
{
    size_t team = scene->count % TEAM_COUNT;
    bool is_right = scene->count / TEAM_COUNT % 2 == 0;
    size_t grant = assay_kind_is_authority(kind) ? scene->roots[team]
                                                 : scene->editors[team];
    struct assay_about list[4] = {
        about(scene, ASSAY_REL_RESTS_ON,
              is_right ? scene->verdicts[1 - team] : scene->claim),
        about(scene, ASSAY_REL_BELONGS_TO,
              is_right ? scene->page : scene->claim)};
    size_t count = 2;

    if (target != HISTORY_NONE) {
        list[count++] = about(scene, ASSAY_REL_ON, target);
    }
    if (more.relation != 0) {
        list[count++] = more;
    }
    scene->count++;
    return history_say(scene->history, grant, kind, list, count, body);
}

static void say_bodies(struct scene *scene, const json_t *cases)
{
    static uint8_t space[ASSAY_RECORD_MAX];
    const struct assay_about none = {0};
    size_t index;
    json_t *entry;

    json_array_foreach(cases, index, entry)
    {
        const char *name = json_string_value(json_object_get(entry, "kind"));
        const char *body = json_string_value(json_object_get(entry, "body"));
        uint64_t kind = test_kind_by_name(assay_bytes_of(name));
        bool is_on = kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE;

        (void)say(scene, kind, is_on ? scene->claim : HISTORY_NONE, none,
                  sample_hex(body, space, sizeof(space)));
    }
}

/* The other kinds, whose bodies are notes. Each team endorses and retracts its
 * own. */
static void say_notes(struct scene *scene)
{
    static uint8_t space[64];
    const struct assay_about none = {0};
    struct assay_bytes note = sample_hex(NOTE, space, sizeof(space));

    for (uint64_t relation = ASSAY_REL_SAME_AS; relation <= ASSAY_REL_APART;
         relation++) {
        (void)say(scene, ASSAY_KIND_LINK, scene->claim,
                  about(scene, relation, scene->other), note);
        (void)say(scene, ASSAY_KIND_LINK, scene->other,
                  about(scene, relation, scene->claim), note);
    }
    (void)say(scene, ASSAY_KIND_PROFILE, HISTORY_NONE, none, note);
    (void)say(scene, ASSAY_KIND_VOUCH, scene->roots[0], none, note);
    (void)say(scene, ASSAY_KIND_CHALLENGE, scene->claim, none, note);
    (void)say(scene, ASSAY_KIND_CARRY, scene->claim, none, note);
    (void)say(scene, ASSAY_KIND_ENDORSE,
              scene->verdicts[scene->count % TEAM_COUNT], none, note);
    (void)say(scene, ASSAY_KIND_RETRACT,
              scene->verdicts[scene->count % TEAM_COUNT], none, note);
}

static bool write_file(const struct history *history, const char *path)
{
    struct record_file *records = record_file_new();
    FILE *file = fopen(path, "wb");
    bool is_written;

    record_file_history(records, history);
    is_written = file != NULL &&
                 fwrite(records->data, 1, records->len, file) == records->len;
    is_written = file != NULL && fclose(file) == 0 && is_written;
    record_file_free(records);
    return is_written;
}

int main(int argc, char **argv)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct scene scene;
    json_t *cases = argc == 3 ? json_load_file(argv[1], 0, NULL) : NULL;

    if (cases == NULL || sodium_init() < 0) {
        (void)fprintf(stderr, "make_added BODIES FILE\n");
        return EXIT_FAILURE;
    }
    begin(&scene);
    say_bodies(&scene, cases);
    say_notes(&scene);
    json_decref(cases);
    if (!write_file(scene.history, argv[2])) {
        (void)fprintf(stderr, "%s: cannot be written\n", argv[2]);
        return EXIT_FAILURE;
    }
    assay_id_format(ASSAY_ID_CLAIM,
                    history_item(scene.history, scene.claim)->id.hash, id);
    (void)printf("%s\n", id);
    history_free(scene.history);
    return EXIT_SUCCESS;
}
