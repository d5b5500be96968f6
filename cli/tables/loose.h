/* SPDX-License-Identifier: Apache-2.0 */
/*
 * loose.h - finds the reviews in JSON, at any depth and in spite of mistakes.
 *
 * A strict parser would lose a whole archive to one broken review, and hold all
 * of it in memory. Here a mistake costs only the review that it is in. Keys are
 * made plain, numbers stay texts, and null is left out.
 */
#ifndef ASSAY_CLI_TABLES_LOOSE_H
#define ASSAY_CLI_TABLES_LOOSE_H

#include "protocol/buffer.h"

#include <jansson.h>

/* Levels of objects and lists; real markup has fewer than ten. */
#define CLI_LOOSE_DEPTH_MAX 64

struct cli_loose_review {
    const json_t *object; /* A ClaimReview, or a claim of Google's API. */
    const uint8_t *begin; /* In the JSON. */
    bool is_broken;       /* The object has what could be read. */
};

/* Returns false to stop the search. */
typedef bool (*cli_loose_fn)(void *context,
                             const struct cli_loose_review *review);

struct cli_loose_hooks {
    cli_loose_fn found; /* May be NULL. */
    void *context;
    json_t *nodes; /* Gets other objects by their "@id"; may be NULL. */
};

/* ASSAY_E_TRUNCATED if the JSON ends inside a value, ASSAY_E_LIMIT if it is too
 * deep, ASSAY_E_STOPPED, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_loose_read(struct assay_bytes json,
                              const struct cli_loose_hooks *hooks);

/* Room for a plain name. */
#define CLI_LOOSE_NAME_MAX 32

/* A key or type in lower case, without the prefix or address of its vocabulary.
 */
void cli_loose_name(struct assay_bytes name,
                    char plain_out[CLI_LOOSE_NAME_MAX]);

/* Whether an object with plain keys is a review. */
bool cli_loose_is_review(const json_t *object);

#endif
