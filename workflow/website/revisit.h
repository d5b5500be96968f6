/* SPDX-License-Identifier: Apache-2.0 */
/*
 * revisit.h - looks again at the pages that a team's published, current checks
 * have as sources, and remembers what has happened to them. It saves no page
 * and signs nothing.
 *
 * A pass asks for each page once, whatever the forms of its address. Each host
 * gets a visit of its own (ask.h), so robots.txt, pauses and limits are those
 * of a website's visit. Each answer is committed with the number of the pass,
 * so a pass that was stopped goes on with the other pages. An answer that says
 * nothing, such as an error or a login page, leaves the findings as they are.
 *
 * The state is one more folder under DIR/websites. It has hashes of addresses
 * and quotes; its only texts are titles and new addresses, which an erasure
 * removes.
 * Errors are those of website.h and the view's.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_REVISIT_H
#define ASSAY_WORKFLOW_WEBSITE_REVISIT_H

#include "website.h"

/* Databases keep these numbers. */
enum website_change {
    WEBSITE_PAGE_GONE = 1, /* 404 or 410 on two different days, by UTC. */
    WEBSITE_PAGE_LOST_QUOTE,
    WEBSITE_PAGE_MOVED, /* By permanent redirects. */
    WEBSITE_PAGE_RETITLED
};

/* A page has one for each thing that has happened. Its texts are borrowed, and
 * are none after an erasure. */
struct website_finding {
    enum website_change change;
    struct assay_id source; /* The oldest of those with the page or quote. */
    uint64_t since_s;       /* When a pass first found it so. */
    struct assay_bytes was; /* See website_finding_was. */
    struct assay_bytes now; /* The new address or title. */
};

/* It may read the ledger, but must not write. */
typedef void (*website_finding_fn)(void *context,
                                   const struct website_finding *finding);

/* Set the first four, and leave the rest zero. The counts add up over teams. */
struct website_revisit {
    bool allows_private;
    const struct store_watch *watch; /* Counts pages. Optional. */
    website_finding_fn report;       /* Gets what is new, with no view open. */
    void *context;

    bool was_busy; /* Another process is at it, so this one did nothing. */
    size_t page_count;
    size_t earlier_count; /* The stopped pass had asked for them. */
    size_t answered_count;
    size_t failed_count;                  /* The others had to be left out. */
    enum website_problem problem;         /* Of the last that failed, */
    char sentence[WEBSITE_SENTENCE_SIZE]; /* and its words. */
};

/* Have no view or batch open. After ASSAY_E_STOPPED, the next call goes on. */
ASSAY_MUST_CHECK
enum assay_err website_revisit(struct store_ledger *ledger,
                               const struct assay_id *team,
                               struct website_revisit *revisit);

/* Visits what the passes have found: all, or only with that source. It makes no
 * state if there is none. */
ASSAY_MUST_CHECK
enum assay_err website_each_finding(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_id *source,
                                    website_finding_fn visit, void *context);

/* The address of a source's page; none if the view doesn't give it. */
struct assay_bytes website_source_address(struct store_view *view,
                                          const struct assay_id *source);

/* The lost quote, if the view gives it, or the old title; or none. */
struct assay_bytes website_finding_was(struct store_view *view,
                                       const struct website_finding *finding);

/* "gone", "lost-quote", "moved" or "retitled". */
const char *website_change_name(enum website_change change);

#endif
