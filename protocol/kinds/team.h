/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team.h - bodies of found, profile, member, revoke, rotate and vouch.
 */
#ifndef ASSAY_PROTOCOL_KINDS_TEAM_H
#define ASSAY_PROTOCOL_KINDS_TEAM_H

#include "body.h"
#include "verdict.h"

/*
 * How a team's own reading room looks. A later site replaces all of it.
 *
 *   site = { ? 1: name, ? 2: colour, ? 3: logo }
 */
struct assay_site {
    struct assay_bytes name;
    bool has_colour;
    uint32_t colour;         /* 0xRRGGBB. */
    struct assay_bytes logo; /* A PNG file. */
};

/*
 * found and profile: what a team says of itself. A later profile replaces a
 * field where it has one and leaves the others.
 *
 *   { 0: salt, ? 1: name, ? 2: url, ? 3: [* lang], ? 4: contact,
 *     ? 5: { * rating => word }, ? 6: signoffs, + 7: hold, + 8: site,
 *     + 12: unset }
 * A found record has a name.
 */
struct assay_profile {
    struct assay_bytes name;
    struct assay_bytes url;
    struct assay_text_list langs;
    struct assay_bytes contact;
    struct assay_bytes
        words[ASSAY_RATING_COUNT + 1]; /* By enum assay_rating. */
    bool has_signoffs;
    uint32_t signoffs; /* What the tools put into new members' grants. */
    bool has_hold;
    bool holds; /* New checks wait until they are published. */
    bool has_site;
    struct assay_site site;
    uint32_t unset; /* The fields that it removes, as the bits below. */
};

enum {
    ASSAY_UNSET_URL = 1,
    ASSAY_UNSET_CONTACT = 2 /* Shifted left by a rating, that rating's word. */
};

/* member { 0: salt, 1: name }; revoke, rotate, vouch { 0: salt, ? 1: text }. */
struct assay_note {
    struct assay_bytes text;
};

/* Each read checks one body of its kind and fills *out; each write gives the
 * body's bytes for the same. Errors as assay_body_check's. */
ASSAY_MUST_CHECK
enum assay_err assay_profile_read(struct assay_bytes body,
                                  struct assay_profile *out,
                                  struct assay_fault *fault_out);
void assay_profile_write(const struct assay_profile *profile,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer);

/* Reads a logo's size in pixels. ASSAY_E_MALFORMED if it is no PNG file,
 * ASSAY_E_TRUNCATED, ASSAY_E_LIMIT. Nothing is decoded. */
ASSAY_MUST_CHECK
enum assay_err assay_logo_measure(struct assay_bytes logo, uint32_t *width_out,
                                  uint32_t *height_out);

/* Any kind whose body is a salt and one text under key 1: member (a name),
 * revoke, rotate, vouch, endorse, link, carry (a note, optional), challenge
 * and retract (a reason, required). Names are bounded by ASSAY_NAME_MAX, other
 * texts by ASSAY_TEXT_MAX. */
ASSAY_MUST_CHECK
enum assay_err assay_note_read(uint64_t kind, struct assay_bytes body,
                               struct assay_note *out,
                               struct assay_fault *fault_out);
void assay_note_write(const struct assay_note *note,
                      const uint8_t salt[ASSAY_SALT_SIZE],
                      struct assay_cbor_writer *writer);

#endif
