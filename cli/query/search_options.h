/* SPDX-License-Identifier: Apache-2.0 */
/*
 * search_options.h - what the commands share that find claims: their filters,
 * the progress of indexing, and their output. Failures are reported here.
 */
#ifndef ASSAY_CLI_QUERY_SEARCH_OPTIONS_H
#define ASSAY_CLI_QUERY_SEARCH_OPTIONS_H

#include "../context.h"
#include "present/desk/thread_work.h"
#include "search/similar/similar.h"
#include "store/desk/parted.h"

/* clang-format off */
#define CLI_SEARCH_OPTIONS \
    {"topic", "WORD", "only claims with this topic", false, false}, \
    {"speaker", "NAME", "only claims by this speaker", false, false}, \
    {"rating", "RATING", "only claims with this rating", false, false}, \
    {"standing", "STANDING", \
     "none, checked, single, agreed, close or contested", false, true}, \
    {"lang", "TAG", "only claims in this language", false, false}, \
    {"since", "TIME", "only checks from this date on", false, false}, \
    {"until", "TIME", "only checks before this date", false, false}
/* clang-format on */

/* Begin with zeros; it must not move. */
struct cli_search {
    struct cli_context *context;
    struct store_view *view;
    struct search_asker asker;
    struct search_query query;
    struct store_parted parted;
    struct present_thread_work thread; /* Of --thread. */
    const struct assay_id *except;     /* As in search_similar. */
    struct search_hits *hits;
    struct assay_id *own_teams;
    struct assay_id team;
    struct assay_buffer words;
    struct assay_buffer
        names;            /* Of search_names_find; printed with the hits. */
    bool waits_for_index; /* However far it is behind. */
};

enum cli_find { CLI_FIND_MATCHES, CLI_FIND_SIMILAR };

/* Begins a view, and makes a query of the options. End it after a failure, too.
 */
enum cli_exit cli_search_begin(struct cli_search *search,
                               struct cli_context *context,
                               const struct cli_args *args);
void cli_search_end(struct cli_search *search);

/* Makes the query's words of all arguments; "-" is standard input. */
enum cli_exit cli_search_words(struct cli_search *search,
                               const struct cli_args *args);

/* Sets hits. Ctrl-C stops the indexing before it. */
enum cli_exit cli_search_run(struct cli_search *search, enum cli_find find);

/* Only brings the index up to date, before work that Ctrl-C ends at once. */
enum cli_exit cli_search_index(struct cli_search *search);

/* Reports why a search has failed. */
enum cli_exit cli_search_report(const struct cli_search *search,
                                enum assay_err err);

/* The same for search_claims. */
enum cli_exit cli_search_report_matches(const struct cli_search *search,
                                        enum assay_err err);

/* Prints the hits. CLI_NO, with a note for people, if there are none. */
enum cli_exit cli_search_print(const struct cli_search *search,
                               const char *if_empty);

/* On a terminal, shows on standard error the claims that are like a new one. It
 * takes a moment at most, and is silent if it fails. */
void cli_search_hint(struct cli_context *context, const struct assay_id *claim);

#endif
