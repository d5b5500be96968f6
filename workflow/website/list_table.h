/* SPDX-License-Identifier: Apache-2.0 */
/*
 * list_table.h - the documents that list a site's articles, and what their
 * entries tell. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_LIST_TABLE_H
#define ASSAY_WORKFLOW_WEBSITE_LIST_TABLE_H

#include "ask.h"
#include "formats/feeds/listing.h"

/* They are read in this order. Databases keep these numbers. */
enum website_list_kind {
    WEBSITE_HOME = 0, /* The address that was given. */
    WEBSITE_FEED = 1,
    WEBSITE_TYPES = 2, /* WordPress's types of post, */
    WEBSITE_POSTS = 3, /* and the posts of one type that changed last. */
    WEBSITE_SITEMAP = 4,
    WEBSITE_FEED_PAGE = 5, /* These two are read once. */
    WEBSITE_POSTS_PAGE = 6
};

/* The same inside SQL. */
#define WEBSITE_SQL_HOME "0"
#define WEBSITE_SQL_FEED "1"
#define WEBSITE_SQL_POSTS "3"
#define WEBSITE_SQL_SITEMAP "4"
#define WEBSITE_SQL_FEED_PAGE "5"

struct website_list {
    uint64_t id;
    struct website_request request;
    enum website_list_kind kind;
    enum website_due due;
    uint64_t depth; /* Below indexes; or the page's number. */
    bool is_given;  /* It is at the site's own address. */
    bool is_guess;  /* At a usual path, which nothing has named. */
    bool is_late;   /* It came after the first look, so all in it is new. */
    bool works;
    uint64_t dated_s;  /* When its index says that it changed. */
    uint64_t newest_s; /* The last change of its entries; 1 for an index. */
    uint64_t print;    /* Of the page before it. */
};

/* Adds a list with the url, kind, due, depth, is_guess, is_late, dated_s and
 * print of this one. One that is known becomes due if dated_s has changed. */
void website_list_add(struct website_run *run, const struct website_list *list);

/* The same for a link that leads to a list. */
void website_list_link(struct website_run *run, enum website_list_kind kind,
                       const char *base, const char *link, bool is_guess);

/* The entries of one list on their way into the tables, in one transaction.
 * Set the first three, and zeros for the rest. */
struct website_entries {
    struct website_run *run;
    struct website_list *list;
    const char *base;
    struct fmt_listing listing;
    struct assay_buffer keys; /* Of a sitemap's or feed's articles. */
    uint64_t last_id;         /* Of the articles that were known. */
    uint64_t new_after_s;
    size_t count; /* All that the list has. */
    size_t new_count;
    size_t changed_count;
    uint64_t oldest_s;
    uint64_t newest_s;
    uint64_t print;
};

/* In between, give the listing to a reader. */
void website_entries_begin(struct website_entries *entries);
void website_entries_end(struct website_entries *entries);

/* Whether no sitemap or feed named the article with this key when it was last
 * read. False for a website that has neither. */
bool website_is_unlisted(struct website *site, uint64_t key);

#endif
