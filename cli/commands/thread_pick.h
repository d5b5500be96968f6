/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread_pick.h - the questions of assay thread --enter, and the one for the
 * sentence to check. No view is open while a person is asked.
 */
#ifndef ASSAY_CLI_COMMANDS_THREAD_PICK_H
#define ASSAY_CLI_COMMANDS_THREAD_PICK_H

#include "../context.h"
#include "formats/quote/fold.h"
#include "formats/threads/thread.h"

/* As much as a terminal takes in a line. */
struct cli_answer {
    char text[4097];
};

/* Reads a line without the spaces around it. False if it is empty. Ctrl-C ends
 * the program here. */
bool cli_answer_read(const char *question, struct cli_answer *answer_out);

/* Whether Ctrl-D has ended the input, after which all answers are empty. */
bool cli_answers_are_over(void);

struct cli_pick {
    const struct fmt_post *post;
    struct fmt_range range; /* In its text. */
    bool has_claim;         /* The person goes on with this unfinished one: */
    struct assay_id claim;
};

/* Asks until a sentence is chosen. CLI_NO, without a message, when the person
 * has finished. */
enum cli_exit cli_thread_pick(struct cli_context *context,
                              const struct assay_id *team,
                              const struct fmt_thread *thread,
                              struct cli_pick *pick_out);

#endif
