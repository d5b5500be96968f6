/* SPDX-License-Identifier: Apache-2.0 */
/*
 * source.h - evidence attached to a claim.
 *
 *   { 0: salt, ? 1 to 5: as in a place (body.h), 6: stance, ? 7: note,
 *     + 8: as in a place, + 9: desk-check, + 10 to 13: as in a place,
 *     + 14: title }
 *
 * about: one on (the claim), and the capture if there is one.
 */
#ifndef ASSAY_PROTOCOL_KINDS_SOURCE_H
#define ASSAY_PROTOCOL_KINDS_SOURCE_H

#include "body.h"
#include "verdict.h"

#ifdef __cplusplus
extern "C" {
#endif

enum assay_stance {
    ASSAY_STANCE_SUPPORTS = 1,
    ASSAY_STANCE_REFUTES = 2,
    ASSAY_STANCE_CONTEXT = 3
};

/*
 * What another desk found, where the source is its check of the claim:
 *
 *   desk-check = { 1: desk, 2: word, ? 3: date, ? 4: rating }
 */
struct assay_desk_check {
    struct assay_bytes desk;  /* Its name; none where there is no check. */
    struct assay_bytes word;  /* Its own word for what it found. */
    struct assay_bytes date;  /* When it published that, as text.h has it. */
    enum assay_rating rating; /* What the word comes to; 0 if nobody said. */
};

struct assay_source {
    struct assay_place place;
    enum assay_stance stance;
    struct assay_bytes note;
    struct assay_desk_check check;
    struct assay_bytes title; /* What its author calls it; may be none. */
};

/* "supports", "refutes", "context"; "unknown" for others. */
const char *assay_stance_name(enum assay_stance stance);

/* The stance with that name; 0 if there is none. */
enum assay_stance assay_stance_by_name(struct assay_bytes name);

ASSAY_MUST_CHECK
enum assay_err assay_source_read(struct assay_bytes body,
                                 struct assay_source *out,
                                 struct assay_fault *fault_out);
void assay_source_write(const struct assay_source *source,
                        const uint8_t salt[ASSAY_SALT_SIZE],
                        struct assay_cbor_writer *writer);

#ifdef __cplusplus
}
#endif

#endif
