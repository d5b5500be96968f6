/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ask.h - the requests of one visit. They obey robots.txt and Retry-After, keep
 * their distance, and end with the visit's time. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_ASK_H
#define ASSAY_WORKFLOW_WEBSITE_ASK_H

#include "../capture/fetch.h"
#include "formats/feeds/robots.h"
#include "state.h"
#include "system/http.h"

/* A site with and without "www.", both schemes, and hosts of its feeds. */
#define WEBSITE_ORIGINS_MAX 8
#define WEBSITE_ORIGIN_SIZE 288

#define WEBSITE_VALIDATOR_SIZE 200

struct website_trouble {
    enum website_problem problem;
    char sentence[WEBSITE_SENTENCE_SIZE];
};

struct website_origin {
    char name[WEBSITE_ORIGIN_SIZE]; /* "https://example.org" */
    struct fmt_robots robots;
    bool is_loopback;
    struct website_trouble trouble; /* With its robots.txt. */
};

/* A visit under way. */
struct website_run {
    struct website *site;
    struct search_sql *sql;
    const struct website_options *options;
    struct website_report report;
    uint64_t number; /* Counts the site's visits, from 1. */
    uint64_t now_s;
    enum website_form form;
    char host[WEBSITE_ORIGIN_SIZE];
    char section[ASSAY_URL_MAX + 1];

    enum assay_err err; /* Ours, not the website's. It ends the visit. */
    bool has_ended;     /* No more requests: the server needs a rest. */
    bool is_out_of_time;
    struct website_trouble last;  /* Of the last request. */
    struct website_trouble shown; /* What the status will have. */

    uint64_t budget; /* What is left of it. */
    uint64_t deadline_ms;
    uint64_t asked_ms; /* When the last request ended; 0 before the first. */
    uint64_t next_ms;  /* By Crawl-delay. */
    unsigned failure_count;         /* In a row. */
    size_t answer_count;            /* Good ones, without robots.txt. */
    size_t reread_count;            /* Articles that had markup before. */
    size_t served_count;            /* Articles that the website gave, */
    size_t refused_count;           /* and those that it kept back. */
    struct website_trouble refusal; /* Of the last of these. */
    size_t marked_count;            /* Served ones with markup. */
    size_t missing_count;           /* These five are absences.c's. */
    size_t not_found_count;
    size_t replaced_count;
    uint64_t replaced_title;
    bool have_titles_differed;
    uint64_t new_claim; /* The print of the claim on a page just saved. */
    bool has_probed;
    bool was_forbidden; /* A request got 403. */
    size_t origin_count;
    struct website_origin origins[WEBSITE_ORIGINS_MAX];
};

struct website_validators {
    char etag[WEBSITE_VALIDATOR_SIZE];
    char modified[WEBSITE_VALIDATOR_SIZE];
};

struct website_request {
    char url[ASSAY_URL_MAX + 1];
    struct website_validators validators; /* Of the copy that was read. */
    size_t size_max;                      /* Unpacked. */
    bool is_article;                      /* It must stay on the site. */
    bool may_leave; /* Unless it has a check, whose website may have moved. */
    bool is_sheet;  /* The download of a person's own spreadsheet. */
};

/* All from WEBSITE_MISSING to WEBSITE_FAILED come with the run's last trouble.
 */
enum website_outcome {
    WEBSITE_GOT,
    WEBSITE_SAME,    /* 304 */
    WEBSITE_MISSING, /* 404, 410, or an article that has left the site. */
    WEBSITE_REFUSED, /* Another 4xx. */
    WEBSITE_BARRED,  /* By robots.txt. */
    WEBSITE_FAILED,
    WEBSITE_UNASKED /* The visit is over. */
};

/* Begin with zeros, and clear it whatever happened. */
struct website_answer {
    struct capture_visit visit;
    const char *url; /* After redirects. */
    struct assay_bytes head;
    bool is_deleted;          /* 410 */
    struct assay_buffer body; /* Unpacked, also if it is a .gz file. */
    struct website_validators validators;
};

enum website_outcome website_ask(struct website_run *run,
                                 const struct website_request *request,
                                 struct website_answer *answer);
void website_answer_clear(struct website_answer *answer);

/* The robots.txt for an address, which is fetched once in a visit. NULL if it
 * can't be had. */
const struct fmt_robots *website_robots(struct website_run *run,
                                        const char *url);

/* These two functions keep a Crawl-delay between visits. 0 means none. */
void website_run_wait_until(struct website_run *run, uint64_t next_s);
uint64_t website_run_next_s(const struct website_run *run);

void website_run_clear(struct website_run *run);

/* Whether the visit may make another request. */
bool website_goes_on(struct website_run *run);

/* Whether an address is on the site's own host. */
bool website_is_own(const struct website_run *run, const char *url);

/* Sets the last trouble, and returns WEBSITE_FAILED. */
__attribute__((format(printf, 3, 4))) enum website_outcome
website_trouble(struct website_run *run, enum website_problem problem,
                const char *format, ...);

/* Ends the visit, because the server wants to be left alone. */
void website_trouble_wait(struct website_run *run, uint64_t until_s);

/* Ends the visit, because its budget is used up. */
void website_trouble_budget(struct website_run *run);

/* Makes the last trouble the visit's problem, unless it has one. */
void website_show_trouble(struct website_run *run);

/* A link on the page at base as a whole address, without its fragment and
 * tracking parameters. False if it is no web address. */
bool website_resolve(const char *base, const char *link,
                     char url_out[ASSAY_URL_MAX + 1]);

#endif
