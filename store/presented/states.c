/* SPDX-License-Identifier: Apache-2.0 */
/* What each state of a check is called. ../chain/summary.c decides on it. */
#include "check.h"

static const struct {
    const char *name;
    const char *reason;
} states[] = {
    [STORE_STATE_REPLACED] = {"replaced", nullptr},
    [STORE_STATE_WITHDRAWN] = {"withdrawn", "no verdict counts"},
    [STORE_STATE_RATED] = {"rated", nullptr},
    [STORE_STATE_REWORDED] = {"reworded", "reworded, and not rated again"},
    [STORE_STATE_BASIS_CHANGED] = {"basis-changed",
                                   "the verdict no longer counts, because it "
                                   "rests on a check that has changed"},
    [STORE_STATE_RETRACTED] = {"retracted", "the verdict was retracted"},
    [STORE_STATE_TAKEN_DOWN] = {"taken-down", "the verdict was taken down"},
    [STORE_STATE_ERASED] = {"erased", "erased"},
    [STORE_STATE_IN_PARTS] = {"in-parts", "checked in parts"},
    [STORE_STATE_ELSEWHERE] = {"elsewhere", nullptr},
    [STORE_STATE_NONE] = {"none", nullptr}};

static_assert(sizeof(states) / sizeof(*states) == STORE_STATE_NONE + 1);

const char *store_state_name(enum store_state state)
{
    return states[state].name;
}

const char *store_state_reason(enum store_state state)
{
    return states[state].reason;
}
