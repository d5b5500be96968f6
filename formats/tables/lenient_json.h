/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lenient_json.h - finds the reviews in JSON, at any depth and in spite of
 * mistakes.
 *
 * A strict parser would lose a whole archive to one broken review, and hold all
 * of it in memory. Here a mistake costs only the review that it is in. Keys are
 * made plain, numbers stay texts, and null is left out.
 */
#ifndef ASSAY_FORMATS_TABLES_LENIENT_JSON_H
#define ASSAY_FORMATS_TABLES_LENIENT_JSON_H

#include "protocol/buffer.h"

#include <jansson.h>

/* Levels of objects and lists; real markup has fewer than ten. */
#define FMT_LENIENT_JSON_DEPTH_MAX 64

struct fmt_lenient_json_review {
    const json_t *object; /* A ClaimReview, or a claim of Google's API. */
    const uint8_t *begin; /* In the JSON. */
    bool is_broken;       /* The object has what could be read. */
};

/* Returns false to stop the search. */
typedef bool (*fmt_lenient_json_fn)(
    void *context, const struct fmt_lenient_json_review *review);

struct fmt_lenient_json_hooks {
    fmt_lenient_json_fn found; /* May be NULL. */
    void *context;
    json_t *nodes; /* Gets other objects by their "@id"; may be NULL. */
};

/* ASSAY_E_TRUNCATED if the JSON ends inside a value, ASSAY_E_LIMIT if it is too
 * deep, ASSAY_E_STOPPED, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err
fmt_lenient_json_read(struct assay_bytes json,
                      const struct fmt_lenient_json_hooks *hooks);

/* Room for a plain name. */
#define FMT_LENIENT_JSON_NAME_MAX 32

/* A key or type in lower case, without the prefix or address of its vocabulary.
 */
void fmt_lenient_json_name(struct assay_bytes name,
                           char plain_out[FMT_LENIENT_JSON_NAME_MAX]);

/* Whether an object with plain keys is a review. */
bool fmt_lenient_json_is_review(const json_t *object);

#endif
