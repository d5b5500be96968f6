/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json_writer.h - JSON documents in the one form that docs/engineers/json.md
 * defines: how an id, a time, a text look is decided here and in json_stream.h.
 *
 * Members stand in the order in which they are put, and what is not known is
 * null, never left out. What is written is ASCII: text beyond it is escaped, so
 * that no record can send control or bidi characters to a terminal.
 */
#ifndef ASSAY_FORMATS_TEXT_JSON_WRITER_H
#define ASSAY_FORMATS_TEXT_JSON_WRITER_H

#include "protocol/id.h"

#include <jansson.h>
#include <stdio.h>

/* Remembers that memory ran out, so that builders stay straight lines. */
struct fmt_doc {
    bool has_failed;
};

/* A new object or list; NULL where memory is exhausted, which every function
 * here takes and reports by has_failed. */
json_t *fmt_doc_object(struct fmt_doc *doc);
json_t *fmt_doc_list(struct fmt_doc *doc);

/* A document: an object whose member format is the name of its shape. */
json_t *fmt_doc_begin(struct fmt_doc *doc, const char *format);

/* Puts a value, which is taken, under a key or at the end of a list. */
void fmt_doc_put(struct fmt_doc *doc, json_t *object, const char *key,
                 json_t *value);
void fmt_doc_add(struct fmt_doc *doc, json_t *list, json_t *value);

/* Puts one value of a type; absent text and a NULL word give null. Bytes that
 * are not UTF-8, as a file's name may hold, become U+FFFD. */
void fmt_doc_put_null(struct fmt_doc *doc, json_t *object, const char *key);
void fmt_doc_put_text(struct fmt_doc *doc, json_t *object, const char *key,
                      struct assay_bytes text);
void fmt_doc_put_word(struct fmt_doc *doc, json_t *object, const char *key,
                      const char *word);
void fmt_doc_put_bool(struct fmt_doc *doc, json_t *object, const char *key,
                      bool value);
void fmt_doc_add_text(struct fmt_doc *doc, json_t *list,
                      struct assay_bytes text);

/* Puts a number; those above 2^63 - 1, which JSON's readers do not take,
 * become that. */
void fmt_doc_put_number(struct fmt_doc *doc, json_t *object, const char *key,
                        uint64_t number);

/* Puts 32 bytes as text (bech32m) under key, and in hexadecimal under key
 * with "_hex" behind it; NULL gives null for both. */
void fmt_doc_put_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes);

/* Puts two empty lists, key and key_hex, and adds an id to both. */
void fmt_doc_put_ids(struct fmt_doc *doc, json_t *object, const char *key);
void fmt_doc_add_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes);

/* Puts a hash in hexadecimal. */
void fmt_doc_put_hash(struct fmt_doc *doc, json_t *object, const char *key,
                      const uint8_t hash[ASSAY_HASH_SIZE]);

/* Puts Unix seconds as RFC 3339; as a number beyond the year 9999. */
void fmt_doc_put_time(struct fmt_doc *doc, json_t *object, const char *key,
                      uint64_t time_s);

/* The text under a key, borrowed; none if the member is not a text. */
struct assay_bytes fmt_doc_text(const json_t *object, const char *key);

/* Reads the whole id of a type under a key. False if the member is not one. */
bool fmt_doc_id(const json_t *object, const char *key, enum assay_id_type type,
                uint8_t bytes_out[ASSAY_ID_SIZE]);

/* Writes a document and a line's end, and frees it. ASSAY_E_NOMEM where
 * building it failed, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err fmt_doc_write(struct fmt_doc *doc, json_t *document, FILE *out);

/* The same in one line. */
ASSAY_MUST_CHECK
enum assay_err fmt_doc_write_line(struct fmt_doc *doc, json_t *document,
                                  FILE *out);

#endif
