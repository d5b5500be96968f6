/* SPDX-License-Identifier: Apache-2.0 */
/*
 * listings.h - the ordered lists of claims.
 *
 * A claim's date and standing depend on whose records count for the asker. So a
 * claim is listed at every position that it could have for anybody, and a
 * search takes it at the one that is right. Trust and
 * hiding then change nothing in the index.
 *
 * For somebody, any claim is open. So that list alone leaves claims out, and a
 * search adds those whose team it doesn't count or whose records it hides.
 */
#ifndef ASSAY_SEARCH_INDEX_LISTINGS_H
#define ASSAY_SEARCH_INDEX_LISTINGS_H

#include "index.h"
#include "store/fact_check/date.h"

/* The number of a list, or what search_facet_of makes one from. Unless noted,
 * the key is a record's date and the tie is its LSN. */
enum search_facet {
    SEARCH_FACET_ALL = 1,
    SEARCH_FACET_CHECKED,    /* With joined claims, it has a verdict, */
    SEARCH_FACET_SEVERAL,    /* two that may count at once, */
    SEARCH_FACET_DIFFERING,  /* two such with different ratings. */
    SEARCH_FACET_CORRECTED,  /* Claim or verdict: replaced or retracted. */
    SEARCH_FACET_BY_SPREAD,  /* The key is its spread. */
    SEARCH_FACET_BY_SPEAKER, /* The key is a hash of its speaker; 0: nobody. */
    SEARCH_FACET_OPEN,       /* Unless a team has checked it, for sure. */
    SEARCH_FACET_UNSETTLED,  /* Unless all who took part have published. */
    SEARCH_FACET_SHARED,     /* It is joined, or another team has checked it. */
    SEARCH_FACET_POSTDATED,  /* A check whose own date is later than its key. */
    SEARCH_FACET_TEAM,
    SEARCH_FACET_TOPIC,
    SEARCH_FACET_SPEAKER,
    SEARCH_FACET_LANG,
    SEARCH_FACET_RATING /* Plus the rating. */
};

/* Links that count for a claim's spread: each is one more listing. */
#define SEARCH_SPREAD_LINKS_MAX 256

struct search_listing {
    uint32_t facet;
    uint32_t key;
    uint64_t tie;
};

/* The list for a team's id, a topic, a speaker or a language. */
uint32_t search_facet_of(enum search_facet facet, struct assay_bytes value);

/* A record's date as a key. A date after the day on which it became public here
 * counts as that arrival, so that nobody can stay on top. */
uint32_t search_listing_date(struct store_view *view,
                             const struct store_row *row,
                             struct store_date date);

/* Whether a link says that a claim was made again. */
bool search_listing_spreads(uint64_t relation);

/* Reads a claim's listings into an array, and returns how many there are. */
size_t search_listings_get(struct search_index *index, uint64_t claim,
                           struct assay_buffer *listings);

/* Replaces them with those of an array, as a view up to last_lsn has them. True
 * if a list by standing changed. New rows of the lists wait in pending, which
 * begins as zeros; flush it before the same claim is set again. */
bool search_listings_set(struct search_index *index, uint64_t claim,
                         struct assay_buffer *listings, uint64_t last_lsn,
                         struct assay_buffer *pending);

/* Writes what is pending, and clears it. */
void search_listings_flush(struct search_index *index,
                           struct assay_buffer *pending);

/* Notes a list from one key to another as an input (store/inputs.h). */
void search_listings_note(uint32_t facet, uint64_t low, uint64_t high);

/* Adds those inputs for the claims whose listings were changed by a view that
 * had this LSN. */
void search_listings_changes(struct search_index *index, uint64_t lsn,
                             struct assay_buffer *inputs);

/* Where a speaker is among all: its number of claims << 32, plus its hash. */
uint64_t search_listings_speaker(struct search_index *index, uint32_t hash);

#endif
