/* SPDX-License-Identifier: Apache-2.0 */
/*
 * record.h - one record as JSON, the same wherever it stands;
 * docs/engineers/json.md defines the shape.
 */
#ifndef ASSAY_PRESENT_JSON_RECORD_H
#define ASSAY_PRESENT_JSON_RECORD_H

#include "formats/text/json_stream.h"
#include "store/chain/evidence.h"

/* A record in brief: what it is, who signed it, and what was found out about
 * it. Its id alone where it is not held. */
json_t *present_record_brief(struct fmt_doc *doc,
                             const struct store_item *item);
void present_record_stream_brief(struct fmt_stream *out, const char *key,
                                 const struct store_item *item);

/* Puts the members of a whole, held record into object: those of the brief
 * one, what it builds on, and what it says. */
void present_record_put_whole(struct fmt_doc *doc, json_t *object,
                              struct store_view *view,
                              const struct store_item *item);

/* Adds a whole record to list, unless its state depends on a record with a
 * damaged envelope. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err present_record_add_whole(struct fmt_doc *doc, json_t *list,
                                        struct store_view *view,
                                        struct store_row *row);

/* Puts word and rests_on, which are null unless the record is a verdict. */
void present_record_stream_verdict(struct fmt_stream *out,
                                   const struct store_item *item);

/* Puts the id of a record with the prefix that it has, where it is held. */
void present_record_put_id(struct fmt_doc *doc, json_t *object, const char *key,
                           struct store_view *view, const struct assay_id *id);

/* Puts the member "version", if the item has that filled. */
void present_record_stream_version(struct fmt_stream *out,
                                   const struct store_item *item);

#endif
