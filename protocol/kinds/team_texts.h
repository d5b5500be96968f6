/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_texts.h - the long texts of a found or profile record, in CommonMark.
 * They are not in struct assay_profile, since all three don't fit into one
 * record.
 *
 *   { ..., + 9: about, + 10: method, + 11: corrections }
 */
#ifndef ASSAY_PROTOCOL_KINDS_TEAM_TEXTS_H
#define ASSAY_PROTOCOL_KINDS_TEAM_TEXTS_H

#include "body.h"

enum assay_team_text {
    ASSAY_TEAM_ABOUT,
    ASSAY_TEAM_METHOD,
    ASSAY_TEAM_CORRECTIONS
};

#define ASSAY_TEAM_TEXT_COUNT 3

struct assay_team_texts {
    /* By enum assay_team_text. An empty text removes the earlier one. */
    struct assay_bytes items[ASSAY_TEAM_TEXT_COUNT];
};

/* "about", "method" or "corrections". */
const char *assay_team_text_name(enum assay_team_text which);

/* The texts of a body that assay_profile_read accepts. They borrow from it. */
struct assay_team_texts assay_team_texts_read(struct assay_bytes body);

/* Writes the body of a profile that has only this text. The writer fails if the
 * text is longer than ASSAY_TEXT_MAX. */
void assay_team_text_write(enum assay_team_text which, struct assay_bytes text,
                           const uint8_t salt[ASSAY_SALT_SIZE],
                           struct assay_cbor_writer *writer);

#endif
