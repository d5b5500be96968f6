/* SPDX-License-Identifier: Apache-2.0 */
#include "joint.h"

#include <stdlib.h>

/* For each joined claim, the index of its replacement, or NO_CLAIM. */
struct successors {
    size_t count;
    uint16_t next[ASSAY_JOINED_ALL_MAX];
};

#define NO_CLAIM UINT16_MAX

static int compare_teams(const void *a, const void *b)
{
    const struct assay_voice *first = a;
    const struct assay_voice *second = b;

    return memcmp(first->team.hash, second->team.hash, ASSAY_ID_SIZE);
}

static int compare_checks(const void *a, const void *b)
{
    const struct assay_voice *first = a;
    const struct assay_voice *second = b;
    int order = memcmp(first->origin.hash, second->origin.hash, ASSAY_ID_SIZE);

    return order != 0 ? order : (int)first->rating - (int)second->rating;
}

static void find_successors(const struct assay_joined *joined,
                            struct successors *successors)
{
    successors->count = joined != NULL ? joined->count : 0;
    for (size_t i = 0; i < successors->count; i++) {
        const struct assay_joined_claim *claim = &joined->claims[i];
        const size_t next =
            claim->is_replaced
                ? assay_joining_index(joined, &claim->replaced_by)
                : joined->count;

        successors->next[i] = next < joined->count ? (uint16_t)next : NO_CLAIM;
    }
}

/* Whether a later wording is judged. False if the replacements go round. */
static bool is_judged_later(const struct successors *successors,
                            const bool *is_judged, size_t index)
{
    bool is_found = false;

    for (size_t step = 0; step < successors->count; step++) {
        index = successors->next[index];
        if (index == NO_CLAIM) {
            return is_found;
        }
        is_found |= is_judged[index];
    }
    return false;
}

static void count_team(struct assay_voice *voices, size_t count,
                       const struct successors *successors,
                       struct assay_joint *joint)
{
    size_t parts[ASSAY_PART_WITHHELD + 1] = {0};
    bool is_judged[ASSAY_JOINED_ALL_MAX] = {false};

    for (size_t i = 0; i < count; i++) {
        is_judged[voices[i].claim_index] = true;
    }
    for (size_t i = 0; i < count; i++) {
        if (!voices[i].never_gives_way && !voices[i].is_concurrent &&
            is_judged_later(successors, is_judged, voices[i].claim_index)) {
            voices[i].part = ASSAY_PART_NONE;
        }
        parts[voices[i].part]++;
    }
    joint->team_count += parts[ASSAY_PART_CHECK] + parts[ASSAY_PART_REPEAT] > 0;
    joint->repeat_count +=
        parts[ASSAY_PART_CHECK] == 0 && parts[ASSAY_PART_REPEAT] > 0;
    joint->stale_count += parts[ASSAY_PART_STALE];
}

/* RECORDS 9.7: "Verdicts with the same origin and rating MUST count as one
 * check." */
static void count_checks(struct assay_voice *voices, size_t count,
                         struct assay_joint *joint)
{
    const struct assay_voice *last = NULL;

    qsort(voices, count, sizeof(*voices), compare_checks);
    for (size_t i = 0; i < count; i++) {
        if ((voices[i].part != ASSAY_PART_CHECK &&
             voices[i].part != ASSAY_PART_REPEAT) ||
            (last != NULL && compare_checks(last, &voices[i]) == 0)) {
            continue;
        }
        joint->origin_count +=
            last == NULL || !assay_id_equal(&last->origin, &voices[i].origin);
        last = &voices[i];
        joint->check_count++;
        joint->ratings[last->rating]++;
    }
}

/* Adds up the checks on each side: false, neither, true. */
static void count_sides(const struct assay_joint *joint, size_t sides[3])
{
    for (int rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        sides[assay_rating_side((enum assay_rating)rating) + 1] +=
            joint->ratings[rating];
    }
}

static enum assay_standing standing_of(const struct assay_joint *joint)
{
    size_t sides[3] = {0};

    if (joint->check_count < 2) {
        return joint->check_count == 0 ? ASSAY_STANDING_NONE
                                       : ASSAY_STANDING_SINGLE;
    }
    for (int rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        if (joint->ratings[rating] == joint->check_count) {
            return ASSAY_STANDING_AGREED;
        }
    }
    count_sides(joint, sides);
    return sides[0] == joint->check_count || sides[2] == joint->check_count
               ? ASSAY_STANDING_CLOSE
               : ASSAY_STANDING_CONTESTED;
}

bool assay_joint_has_voice(const struct assay_finding *finding)
{
    return assay_standing_supersedes(finding) && !finding->is_superseded;
}

struct assay_voice assay_joint_voice(const struct assay_finding *finding,
                                     const struct assay_basis *basis,
                                     size_t claim_index)
{
    struct assay_voice voice = {.id = finding->id,
                                .team = finding->team,
                                .origin = finding->team,
                                .rating = finding->rating,
                                .part = ASSAY_PART_CHECK,
                                .claim_index = claim_index};

    if (basis->is_repeat) {
        voice.origin = basis->origin;
        voice.part = basis->is_stale ? ASSAY_PART_STALE : ASSAY_PART_REPEAT;
    }
    if (finding->is_erased || finding->is_retracted) {
        voice.part = ASSAY_PART_NONE;
    }
    return voice;
}

struct assay_joint assay_joint_of(struct assay_voice *voices, size_t count,
                                  const struct assay_joined *joined)
{
    struct assay_joint joint = {.standing = ASSAY_STANDING_NONE};
    struct successors successors;

    if (count == 0) {
        return joint;
    }
    find_successors(joined, &successors);
    qsort(voices, count, sizeof(*voices), compare_teams);
    for (size_t first = 0, end = 1; end <= count; end++) {
        if (end == count || compare_teams(&voices[first], &voices[end]) != 0) {
            count_team(voices + first, end - first, &successors, &joint);
            first = end;
        }
    }
    count_checks(voices, count, &joint);
    joint.standing = standing_of(&joint);
    return joint;
}

struct assay_summary assay_joint_summary(const struct assay_joint *joint)
{
    size_t sides[3] = {0};

    count_sides(joint, sides);
    return (struct assay_summary){
        .desk_count = joint->team_count < joint->origin_count
                          ? joint->team_count
                          : joint->origin_count,
        .contradicts = sides[0] > 0 && sides[2] > 0,
    };
}

const char *assay_part_name(enum assay_part part)
{
    switch (part) {
    case ASSAY_PART_NONE:
        break;
    case ASSAY_PART_CHECK:
        return "check";
    case ASSAY_PART_REPEAT:
        return "repeat";
    case ASSAY_PART_STALE:
        return "stale";
    case ASSAY_PART_WITHHELD:
        return "withheld";
    }
    return NULL;
}
