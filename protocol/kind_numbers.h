/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kind_numbers.h - the kinds of record, and the relations between records.
 * Numbers are fixed for ever; docs/engineers/records.md lists them.
 */
#ifndef ASSAY_PROTOCOL_KIND_NUMBERS_H
#define ASSAY_PROTOCOL_KIND_NUMBERS_H

#include "id.h"

enum assay_kind {
    /* Authority. These count only in a root's log. */
    ASSAY_KIND_FOUND = 1,
    ASSAY_KIND_PROFILE = 2,
    ASSAY_KIND_MEMBER = 3,
    ASSAY_KIND_REVOKE = 4,
    ASSAY_KIND_ROTATE = 5,
    ASSAY_KIND_VOUCH = 6,
    ASSAY_KIND_ROSTER = 7,
    /* What is said. */
    ASSAY_KIND_CAPTURE = 16,
    ASSAY_KIND_CLAIM = 17,
    ASSAY_KIND_SOURCE = 18,
    ASSAY_KIND_VERDICT = 19,
    ASSAY_KIND_ENDORSE = 20,
    ASSAY_KIND_LINK = 21,
    ASSAY_KIND_CHALLENGE = 22,
    ASSAY_KIND_CARRY = 23,
    ASSAY_KIND_RETRACT = 24,
    /* Who may read what. */
    ASSAY_KIND_PUBLISH = 25,
    ASSAY_KIND_SCHEDULE = 26,
    ASSAY_KIND_DESK = 27,
    ASSAY_KIND_BYLINE = 28,
    ASSAY_KIND_IMPORT = 29,
    ASSAY_KIND_NOTE = 30,
    ASSAY_KIND_DRAFT = 31,
    /* A desk's decisions. */
    ASSAY_KIND_TAKEDOWN = 32,
    ASSAY_KIND_SEPARATION = 33,
    ASSAY_KIND_MOVE = 34,
    ASSAY_KIND_SITE = 35,
    /* What has become of a cited page. */
    ASSAY_KIND_PAGE_NOTICE = 36
};

/* How a record speaks about another one. */
enum assay_relation {
    ASSAY_REL_ON = 1,           /* What this record is about. */
    ASSAY_REL_CAPTURE = 2,      /* The captured bytes that it quotes. */
    ASSAY_REL_CITES = 3,        /* A source that a verdict or challenge uses. */
    ASSAY_REL_SUPERSEDES = 4,   /* An earlier verdict that it takes back. */
    ASSAY_REL_ERASES = 5,       /* A retraction asks to drop this body too. */
    ASSAY_REL_RESTS_ON = 6,     /* Another team's verdict that it relies on. */
    ASSAY_REL_BELONGS_TO = 7,   /* Another capture of the same page. */
    ASSAY_REL_HELD_FOR = 8,     /* The team in whose desk its words wait. */
    ASSAY_REL_RELEASES = 9,     /* A waiting record that it publishes. */
    ASSAY_REL_RELEASED_BY = 10, /* What published a record that it names. */
    ASSAY_REL_SUPERVISED_BY = 11, /* The team that approves a member's work. */
    ASSAY_REL_REVIEWS = 12,       /* The verdict that it puts under review. */
    ASSAY_REL_EDITED_FROM = 13,   /* The record of which it is a copy. */
    ASSAY_REL_MOVES_TO = 14,      /* The desk record of the new server. */
    ASSAY_REL_POST_OF = 15,       /* The saved thread that has this post. */
    ASSAY_REL_SAME_AS = 16,       /* The kinds of link; 16 to 31 are theirs. */
    ASSAY_REL_CONTRADICTS = 17,
    ASSAY_REL_PART_OF = 18,
    ASSAY_REL_TRANSLATION_OF = 19,
    ASSAY_REL_REPEATS = 20,
    ASSAY_REL_REPLACES = 21, /* The same claim, worded better. */
    ASSAY_REL_APART = 22,    /* Not the same claim, though it looks so. */
    ASSAY_REL_REMOVES = 32,  /* The claim of a check that goes as a whole. */
    ASSAY_REL_REMOVES_RATING = 33, /* The claim whose verdicts go. */
    ASSAY_REL_SAW = 34,     /* The last record of a log that a removal saw. */
    ASSAY_REL_DESPITE = 35, /* A removal that its signer knows of. */
    ASSAY_REL_ADMITS = 36,  /* A late record that it lets out. */
    ASSAY_REL_STILL_REPLACES = 37, /* The wording or link that it retracts. */
    ASSAY_REL_EDIT_OF = 38,        /* An earlier version of the record. */
    ASSAY_REL_MINOR_EDIT_OF = 39,  /* The wording or verdict that it mends. */
    ASSAY_REL_CANCELS = 40,        /* A planned publish record that it stops. */
    ASSAY_REL_SUCCEEDS = 41,       /* The grant whose terms it replaces. */
    ASSAY_REL_SIGNS_AGAIN = 42,    /* A fallen record whose work is back. */
    ASSAY_REL_ERASES_REASON = 43,  /* An earlier retraction, whose body goes. */
    ASSAY_REL_ERASES_TWINS = 44 /* A file, of which the team keeps no other. */
};

/* One thing that a record speaks about. */
struct assay_about {
    uint64_t relation; /* enum assay_relation, or one not known; never 0. */
    struct assay_id id;
};

#endif
