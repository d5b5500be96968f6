/* SPDX-License-Identifier: Apache-2.0 */
/*
 * checks.h - the checks of a thread on their way out. A trial finds what
 * happens to each, the member reads that, and only that is signed.
 */
#ifndef ASSAY_CLI_FINISH_CHECKS_H
#define ASSAY_CLI_FINISH_CHECKS_H

#include "../write/signer.h"
#include "present/desk/progress.h"
#include "store/acts/finish.h"

/* What the planner does with a check. */
struct cli_finish_plan {
    struct store_outcome outcome;
    /* The LSNs of the drafts that go out, or will once they are approved. */
    struct assay_buffer drafts;
    struct assay_buffer note; /* Of the approval. */
    json_t *warnings;
};

struct cli_finish_check {
    struct present_progress progress; /* Its names are not valid. */
    bool is_left_out;
    /* Why it can't go, if the outcome has no refusal; static. */
    const char *obstacle;
    bool goes;            /* The last trial has found so. */
    bool goes_with_whole; /* It is a part, and in that check's plan instead. */
    struct cli_finish_plan plan;
};

struct cli_finish {
    struct cli_context *context;
    struct cli_signer signer;
    struct store_finishing how;
    struct cli_finish_check *checks;
    size_t count;
    size_t going_count;
    size_t staying_count;
};

/* Plans the checks that are not left out, and stores nothing. With
 * wants_effect, it leaves their effect in the context. */
enum cli_exit cli_finish_try(struct cli_finish *finish, bool wants_effect);

/* Signs the checks that go, in one batch. The signer is unlocked. CLI_REFUSED
 * if any plan is no longer that of the trial. */
enum cli_exit cli_finish_sign(struct cli_finish *finish);

void cli_finish_plan_clear(struct cli_finish_plan *plan);

enum cli_finish_form {
    CLI_FINISH_PREVIEW, /* Each check that goes, with its texts; the others. */
    CLI_FINISH_REST,    /* Only warnings, and the others with their reasons. */
    CLI_FINISH_SIGNED   /* A line for each check that was signed. */
};

enum cli_exit cli_finish_print(const struct cli_finish *finish, FILE *out,
                               enum cli_finish_form form);

#endif
