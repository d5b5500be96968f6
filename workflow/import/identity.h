/* SPDX-License-Identifier: Apache-2.0 */
/*
 * identity.h - what makes two checks the same, in whatever form they came.
 *
 * Ledgers keep marks under these keys (store/desk/imports.h). If a key changes,
 * erased checks can come in again.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_IDENTITY_H
#define ASSAY_WORKFLOW_IMPORT_IDENTITY_H

#include "job.h"
#include "store/url/compare.h"

/* How a key has its address. Version 0.1 wrote its marks in the old form, and
 * they can't be converted, so a mark is looked up in each form. */
enum import_key_form {
    IMPORT_FORM_CURRENT,
    IMPORT_FORM_OLD,
    IMPORT_FORM_OLD_UNTRACKED, /* For a row that has gained tracking since. */
    IMPORT_FORM_COUNT
};

/* A text with its addresses as they are signed. It lives as long as both the
 * text and the job. */
struct assay_bytes import_identity_without_senders(struct import_job *job,
                                                   struct assay_bytes text);

/* Ignores capitals, spacing, the style of quotation marks and dashes, and
 * quotation marks and full stops around the text. */
bool import_identity_same_text(struct import_job *job, struct assay_bytes a,
                               struct assay_bytes b);

enum import_likeness {
    IMPORT_UNRELATED,
    IMPORT_RELATED,
    IMPORT_CLOSE, /* They differ in a word or two, and in no digit. */
    IMPORT_TYPO
};

enum import_likeness import_identity_likeness(struct import_job *job,
                                              struct assay_bytes a,
                                              struct assay_bytes b);

/* Buckets for the pieces of three bytes that two texts are compared by. */
#define IMPORT_PIECES 4096

/* A text that is prepared for many comparisons. */
struct import_pieces {
    uint64_t bits[IMPORT_PIECES / 64];
    struct assay_id digits;
};

struct import_pieces import_identity_pieces(struct import_job *job,
                                            struct assay_bytes text);

/* As import_identity_likeness, but a typo is IMPORT_CLOSE. */
enum import_likeness import_identity_compare(const struct import_pieces *a,
                                             const struct import_pieces *b);

/* Of the address without its sender. */
void import_identity_keys(struct import_job *job, const struct fmt_check *check,
                          struct assay_id keys_out[IMPORT_KEY_COUNT]);

/* Turns the keys of a check into those of another form, and of the address as
 * it stands. */
void import_identity_change_form(struct import_job *job,
                                 const struct fmt_check *check,
                                 enum import_key_form form,
                                 struct assay_id keys[IMPORT_KEY_COUNT]);

/* The key of all that a claim's record says, to the byte but for senders. */
struct assay_id import_identity_of_claim(const struct fmt_check *check);

/* A hash of the words that a row would have signed, and of the version it
 * replaces.
 */
void import_identity_of_entry(const struct import_entry *entry,
                              uint8_t hash_out[ASSAY_HASH_SIZE]);

/* The key of the mark from a verdict to a field's base (last_signed.h). */
struct assay_id import_identity_of_base(const struct assay_id *verdict,
                                        unsigned field);

/* The same for a file and the code of its columns (sheets.h). */
struct assay_id
import_identity_of_sheet(const struct assay_id *team,
                         const uint8_t origin[STORE_MARK_ORIGIN_SIZE],
                         const char *code);

/* The same for an address or a wording on a trail (removed_checks.c). */
struct assay_id import_identity_of_trail(const struct assay_id *team,
                                         const struct assay_id *key);

struct assay_id import_identity_of_source(const struct assay_id *claim,
                                          struct assay_bytes url,
                                          enum import_key_form form);

/* A row's speaker, day, reasons and links. False if it has too little of these
 * to tell it from another. */
bool import_identity_of_rest(const struct assay_id *team,
                             const struct import_entry *entry,
                             struct assay_id *key_out);

#endif
