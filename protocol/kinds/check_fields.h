/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check_fields.h - what a claim, a source and a verdict say.
 *
 * Texts borrow from the body that was read, or from the caller's memory when it
 * writes. An optional one that is absent has data NULL; an empty one is
 * refused. Begin with a struct of zeros, since later versions add fields at the
 * end. A date is YYYY, YYYY-MM, YYYY-MM-DD or YYYY-MM-DDThh:mm:ssZ.
 */
#ifndef ASSAY_PROTOCOL_KINDS_CHECK_FIELDS_H
#define ASSAY_PROTOCOL_KINDS_CHECK_FIELDS_H

#include "../id.h"

#ifdef __cplusplus
extern "C" {
#endif

/* A list of short texts (topics, languages). */
struct assay_text_list {
    struct assay_bytes items[ASSAY_LIST_MAX];
    size_t count;
};

/*
 * A quote from the text that people read on a page, where exact, prefix and
 * suffix of a place quote the page's bytes.
 *
 *   text-quote = { 1: rule, 2: root, 3: exact, ? 4: prefix, ? 5: suffix }
 */
struct assay_text_quote {
    uint64_t rule; /* How the text is made from the page; 0 for no quote. */
    uint8_t root[ASSAY_HASH_SIZE]; /* Of the Merkle tree over its lines. */
    struct assay_bytes exact;
    struct assay_bytes prefix;
    struct assay_bytes suffix;
};

/* What the author wants readers to get of a capture. */
enum assay_show {
    ASSAY_SHOW_NOTHING = 0,
    ASSAY_SHOW_PICTURE = 1, /* Of a video: the still at the moment. */
    ASSAY_SHOW_PLAYER = 2   /* All of a video or a recording. */
};

enum assay_interview_how {
    ASSAY_INTERVIEW_NONE = 0,
    ASSAY_INTERVIEW_IN_PERSON = 1,
    ASSAY_INTERVIEW_PHONE = 2,
    ASSAY_INTERVIEW_WRITTEN = 3
};

/*
 * The capture is the author's own notes or recording of an interview.
 *
 *   interview = { 1: how, 2: who, ? 3: date }
 */
struct assay_interview {
    enum assay_interview_how how;
    struct assay_bytes who;
    struct assay_bytes date; /* A date. */
};

/*
 * Where something was said: a captured page or a URL, and the words, as a
 * W3C TextQuoteSelector (exact, prefix, suffix). At least one of url and
 * capture is there; prefix and suffix only with exact.
 *
 *   place = { ? 1: url, ? 2: capture-id, ? 3: exact, ? 4: prefix, ? 5: suffix,
 *             + 8: text-quote, + 10: page, + 11: moment, + 12: show,
 *             + 13: interview }
 *
 * A capture is also in the record's about (relation capture); a body that
 * names one which is not there is malformed. A place has both exact and
 * text_quote only if their words are the same.
 */
struct assay_place {
    struct assay_bytes url;
    bool has_capture;
    struct assay_id capture;
    struct assay_bytes exact;
    struct assay_bytes prefix;
    struct assay_bytes suffix;
    struct assay_text_quote text_quote;
    uint32_t page; /* Of a document, from 1; 0 for none. */
    bool has_moment;
    uint32_t moment_s; /* From the start of a video or a recording. */
    enum assay_show show;
    struct assay_interview interview;
};

struct assay_claim {
    struct assay_bytes text; /* One sentence. */
    struct assay_bytes lang;
    struct assay_bytes speaker;
    struct assay_bytes said; /* A date. */
    struct assay_text_list topics;
    struct assay_place places[ASSAY_LIST_MAX]; /* Appearances. */
    size_t place_count;
};

enum assay_rating {
    ASSAY_RATING_TRUE = 1,
    ASSAY_RATING_MOSTLY_TRUE = 2,
    ASSAY_RATING_MIXED = 3,
    ASSAY_RATING_MISLEADING = 4,
    ASSAY_RATING_MOSTLY_FALSE = 5,
    ASSAY_RATING_FALSE = 6,
    ASSAY_RATING_UNPROVEN = 7,
    ASSAY_RATING_SATIRE = 8,
    ASSAY_RATING_OUTDATED = 9
};
#define ASSAY_RATING_COUNT 9

/* Why a verdict replaces an earlier one. */
enum assay_cause {
    ASSAY_CAUSE_NONE = 0,
    ASSAY_CAUSE_ERROR = 1,    /* The team's own: a correction. */
    ASSAY_CAUSE_NEW_FACTS = 2 /* An update. */
};

struct assay_change {
    enum assay_cause cause;
    struct assay_bytes what; /* What was wrong, or what is new. */
};

struct assay_verdict {
    enum assay_rating rating;
    struct assay_bytes label; /* The team's own word for the rating. */
    struct assay_bytes lang;  /* Of the rationale; BCP 47. */
    struct assay_bytes rationale;
    struct assay_bytes review_url; /* The published article. */
    struct assay_bytes published;  /* When it was; a date. */
    struct assay_change change;
    struct assay_bytes headline;
    bool is_commonmark; /* The rationale; else it is plain text. */
};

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
    struct assay_bytes date;  /* When it published that; a date. */
    enum assay_rating rating; /* What the word comes to; 0 if nobody said. */
};

struct assay_source {
    struct assay_place place;
    enum assay_stance stance;
    struct assay_bytes note;
    struct assay_desk_check check;
    struct assay_bytes title; /* What its author calls it; may be none. */
};

/* "mostly-true" and so on; "unknown" for numbers that are not known. */
const char *assay_rating_name(enum assay_rating rating);

/* The rating with that name; 0 if there is none. */
enum assay_rating assay_rating_by_name(struct assay_bytes name);

#ifdef __cplusplus
}
#endif

#endif
