/* SPDX-License-Identifier: Apache-2.0 */
/*
 * call.h - one call of the API: its parameters, and ways to answer it.
 */
#ifndef ASSAY_WEB_API_CALL_H
#define ASSAY_WEB_API_CALL_H

#include "../request.h"
#include "formats/text/json_writer.h"
#include "present/readers/visit.h"

/* Entries in a page of a list: at most a few megabytes. */
#define WEB_CALL_LIMIT_MAX 200

struct web_call {
    struct present_visit *visit;
    const struct web_request *request;
    struct web_response *response;
    struct assay_id id;     /* In the path. */
    struct assay_bytes key; /* In the path, in place of an id. */
    struct fmt_doc doc;
    bool is_refused; /* The response is a problem: add nothing to it. */
};

/* Answers 400 with the sentence "SUBJECT RULE." The first refusal stays. */
void web_call_refuse(struct web_call *call, const char *subject,
                     const char *rule);

/* These read a parameter, and refuse the call if it is wrong. A missing one is
 * empty, 0, or the preset. */
struct assay_bytes web_call_text(const struct web_call *call, const char *name);
uint64_t web_call_number(struct web_call *call, const char *name);
uint64_t web_call_time(struct web_call *call, const char *name);
size_t web_call_limit(struct web_call *call, size_t preset);

/* Reads a whole or short id of a type; ASSAY_ID_RECORD takes any.
 * ASSAY_E_MALFORMED, and the errors of web_short_id_find. */
ASSAY_MUST_CHECK
enum assay_err web_call_id(struct web_call *call, struct assay_bytes text,
                           enum assay_id_type type, struct assay_id *id_out);

/* As present_visit_shows. A shown team's grants count, too, even where the view
 * withholds the member's name: no signature can be checked without them. */
bool web_call_shows(struct web_call *call, const struct store_row *row);

/* The record in the path. ASSAY_E_NOT_FOUND unless the room shows it and it has
 * this kind; 0 stands for any. */
ASSAY_MUST_CHECK
enum assay_err web_call_row(struct web_call *call, uint64_t kind,
                            struct store_row *row_out);

/* Adds a whole record to a list. */
ASSAY_MUST_CHECK
enum assay_err web_call_add_record(struct web_call *call, json_t *list,
                                   struct store_row *row);

ASSAY_MUST_CHECK
enum assay_err web_call_bytes(struct web_call *call, const char *media_type,
                              struct assay_bytes bytes);

/* Takes a document, and answers with it unless err says that it is not whole.
 */
ASSAY_MUST_CHECK
enum assay_err web_call_json(struct web_call *call, json_t *document,
                             enum assay_err err);

#endif
