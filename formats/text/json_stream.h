/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json_stream.h - writes JSON value by value, in the forms of json_writer.h.
 *
 * A chain has thousands of small values, and building jansson's tree of them
 * costs more than reading the chain. So a stream can go straight to text. For
 * callers that add to the result, the same calls can build the tree.
 *
 * A key needs no escapes, and comes once in its object. It is NULL in a list,
 * and for the outermost value.
 */
#ifndef ASSAY_FORMATS_TEXT_JSON_STREAM_H
#define ASSAY_FORMATS_TEXT_JSON_STREAM_H

#include "json_writer.h"
#include "protocol/buffer.h"

#define FMT_STREAM_DEPTH_MAX 16
#define FMT_STREAM_KEY_SIZE 32

/* Set either text or doc, and leave the rest zero. A failure shows there. */
struct fmt_stream {
    struct assay_buffer *text; /* Gets the style FMT_JSON_COMPACT. */
    struct fmt_doc *doc;
    json_t *tree; /* With doc: the outermost value, which the caller takes. */
    json_t *open[FMT_STREAM_DEPTH_MAX];
    char closers[FMT_STREAM_DEPTH_MAX];
    size_t depth;
    bool needs_comma;
};

/* The key under which an id is repeated in hexadecimal. */
struct fmt_hex_key {
    char text[FMT_STREAM_KEY_SIZE];
};
struct fmt_hex_key fmt_hex_key_of(const char *key);

/* A stream that adds to an object or a list. */
struct fmt_stream fmt_stream_into(struct fmt_doc *doc, json_t *object);

/* An object or a list takes all values until its end. */
void fmt_stream_object(struct fmt_stream *out, const char *key);
void fmt_stream_list(struct fmt_stream *out, const char *key);
void fmt_stream_end(struct fmt_stream *out);

/* As fmt_doc_put_null and its siblings. */
void fmt_stream_null(struct fmt_stream *out, const char *key);
void fmt_stream_bool(struct fmt_stream *out, const char *key, bool value);
void fmt_stream_number(struct fmt_stream *out, const char *key,
                       uint64_t number);
void fmt_stream_text(struct fmt_stream *out, const char *key,
                     struct assay_bytes text);
void fmt_stream_word(struct fmt_stream *out, const char *key, const char *word);
void fmt_stream_hash(struct fmt_stream *out, const char *key,
                     const uint8_t hash[ASSAY_HASH_SIZE]);
void fmt_stream_time(struct fmt_stream *out, const char *key, uint64_t time_s);
void fmt_stream_id(struct fmt_stream *out, const char *key,
                   enum assay_id_type type, const uint8_t *bytes);

/* An id without its twin in hexadecimal. */
void fmt_stream_id_text(struct fmt_stream *out, const char *key,
                        enum assay_id_type type, const uint8_t *bytes);

/* Writes two lists, key and key_hex, of the ids that id_at finds in items. */
typedef const struct assay_id *(*fmt_id_at_fn)(const void *items, size_t index);
void fmt_stream_ids(struct fmt_stream *out, const char *key,
                    enum assay_id_type type, fmt_id_at_fn id_at,
                    const void *items, size_t count);

#endif
