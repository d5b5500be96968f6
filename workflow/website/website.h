/* SPDX-License-Identifier: Apache-2.0 */
/*
 * website.h - what a team knows about the articles at a web address: which
 * there are, and which are new or changed. docs/reference/formats.md has the
 * rules, under "What a visit reads".
 *
 * An article is pending from the visit that finds it new or changed until an
 * import settles it. Only website_visit uses the network. The other functions
 * don't wait for a visit in another process.
 *
 * All fail with ASSAY_E_NOMEM, ASSAY_E_LIBRARY and the codes of files.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_WEBSITE_H
#define ASSAY_WORKFLOW_WEBSITE_WEBSITE_H

#include "../capture/job.h"
#include "protocol/reading/charset.h"

/* What one import shows and signs. */
#define WEBSITE_PENDING_MAX 1000

/* Seconds for a visit, where nothing else is asked for. */
#define WEBSITE_VISIT_S 600

/* Room for two addresses and the words around them. */
#define WEBSITE_SENTENCE_SIZE (2 * ASSAY_URL_MAX + 256)

/* Room for a date or a language, as feeds write them. */
#define WEBSITE_FEED_TEXT_SIZE 64

/* What went wrong in a visit, and its word in JSON. */
#define WEBSITE_PROBLEM_MAP(X)                                                 \
    X(WEBSITE_FINE, NULL)                                                      \
    X(WEBSITE_UNREACHABLE, "unreachable")                                      \
    X(WEBSITE_SLOW, "slow")                                                    \
    X(WEBSITE_PRIVATE, "private")                                              \
    X(WEBSITE_ROBOTS, "robots")                                                \
    X(WEBSITE_WAIT, "wait")                                                    \
    X(WEBSITE_HTTP_STATUS, "http-status")                                      \
    X(WEBSITE_LOOP, "loop")                                                    \
    X(WEBSITE_TOO_LARGE, "too-large")                                          \
    X(WEBSITE_MALFORMED, "malformed")                                          \
    X(WEBSITE_NO_ARTICLES, "no-articles")                                      \
    X(WEBSITE_FULL, "full")                                                    \
    X(WEBSITE_MANY_CHANGED, "many-changed")                                    \
    X(WEBSITE_NO_ROOM, "no-room")

enum website_problem {
#define WEBSITE_PROBLEM_ENUM(name, word) name,
    WEBSITE_PROBLEM_MAP(WEBSITE_PROBLEM_ENUM)
#undef WEBSITE_PROBLEM_ENUM
        WEBSITE_PROBLEM_COUNT
};

struct website;

struct website_options {
    bool takes_archive;  /* Old articles, too. */
    bool allows_private; /* Addresses that are not public, too. */
    bool waits;          /* For a visit that is running, within the seconds. */
    unsigned seconds;    /* 0: WEBSITE_VISIT_S. The next visit goes on. */
    const struct store_watch *watch; /* Counts articles. Optional. */
    bool has_budget;
    uint64_t budget; /* The bytes that the visit may add. */
};

/* Of one visit. Its problem is in the status. */
struct website_report {
    bool was_busy;    /* Another visit is running, so this one did nothing. */
    bool has_failed;  /* The problem kept it from learning what is new. */
    bool is_shut_out; /* It failed because it gets lists, but no article. */
    size_t request_count;
    size_t read_count; /* Articles that were asked for. */
    size_t new_count;  /* Those that became pending, as new or as changed. */
    size_t changed_count;
};

struct website_status {
    uint64_t visited_s; /* When the last visit ended; 0: never. */
    uint64_t wait_s;    /* No unattended visit before then; or 0. */
    bool is_visiting;
    bool is_file; /* See website_file. */
    /* While those articles are pending, nothing should be signed without a
     * person's answer. */
    bool has_many_changed;
    /* Of the last visit; if that did not fail, perhaps WEBSITE_MANY_CHANGED. */
    enum website_problem problem;
    char sentence[WEBSITE_SENTENCE_SIZE]; /* Whole sentences; or "". */
    size_t known_count;
    size_t unread_count;  /* Left for later visits. */
    size_t pending_count; /* With absences. A file counts as one. */
    size_t changed_count; /* Pending ones that had other markup before. */
    size_t gone_count;    /* They had markup, and lost it or are not found. */
    bool has_more;        /* Another visit has work to do at once. */
};

/* Begin with zeros. */
struct website_cursor {
    uint64_t published_s;
    uint64_t id;
};

/* Borrows from the site until the next website_next_pending. */
struct website_article {
    const char *url;
    struct assay_bytes page;
    const struct assay_charset *charset; /* As the server names it; or NULL. */
    struct capture_saved saved; /* The document and its WARC file, unsigned. */
    bool is_changed;            /* It had other markup before. */
    bool is_backlog;            /* It is old, and has no markup. */
    /* An article of the same time has left the lists, and its address was
     * erased. */
    bool may_be_erased;
    char feed_date[WEBSITE_FEED_TEXT_SIZE]; /* Or "". */
    char feed_language[WEBSITE_FEED_TEXT_SIZE];
};

/* An article that did not come when it was last asked for. */
struct website_absence {
    struct assay_bytes url;
    struct assay_bytes moved_to; /* Where it redirects to; or empty. */
    bool is_pending; /* It is gone, and its checks wait for a decision. */
    bool is_settled;
};

/* Borrows the absence, and must not use the site. */
typedef void (*website_absence_fn)(void *context,
                                   const struct website_absence *absence);

/* Opens the state, and makes it if there is none. ASSAY_E_MALFORMED if url is
 * not a web address. The ledger may be open for reading. */
ASSAY_MUST_CHECK
enum assay_err website_open(struct store_ledger *ledger,
                            const struct assay_id *team, const char *url,
                            struct website **site_out);

/* Also removes the pages of settled articles, unless a record has them. So
 * commit first, and have no view or batch open. */
void website_close(struct website *site);

/* The address that was opened. */
const char *website_url(const struct website *site);

/* Fetches what is new. Problems of the website go into the status, not the
 * result. After ASSAY_E_STOPPED, all that was read so far is kept. Have no view
 * or batch open. After a visit without the archive, old articles without markup
 * are not pending until the site is opened again. */
ASSAY_MUST_CHECK
enum assay_err website_visit(struct website *site,
                             const struct website_options *options,
                             struct website_report *report_out);

/* Whether the address is a spreadsheet, a workbook or JSON, and a copy is here.
 * The bytes are lent until the site is closed. An erasure removes the copy. */
bool website_file(struct website *site, struct assay_bytes *bytes_out);

/* After website_file: the character set that the server named, or NULL. */
const struct assay_charset *website_file_charset(const struct website *site);

/* Whether the server's answer showed the file to be older than one before. */
bool website_file_is_old(struct website *site);

/* The next pending article, the newest first. ASSAY_E_NOT_FOUND after the last.
 * Articles may be settled in between. */
ASSAY_MUST_CHECK
enum assay_err website_next_pending(struct website *site,
                                    struct website_cursor *cursor,
                                    struct website_article *article_out);

/* The article, or the file at the site's own address, is no longer pending
 * until it changes. It stays pending if another process has found it changed
 * since this one began to read. Accepts any address. */
ASSAY_MUST_CHECK
enum assay_err website_settle(struct website *site, const char *url);

ASSAY_MUST_CHECK
enum assay_err website_each_absence(struct website *site, bool only_pending,
                                    website_absence_fn visit, void *context);

/* Removes a pending page that must not be kept. The next visit fetches it anew.
 */
ASSAY_MUST_CHECK enum assay_err website_postpone(struct website *site,
                                                 const char *url);

/* The absence is not pending again, unless the article comes back first. */
ASSAY_MUST_CHECK
enum assay_err website_settle_absence(struct website *site, const char *url);

/* Notes that another answer under this key would bring the article back. */
ASSAY_MUST_CHECK
enum assay_err website_decline(struct website *site, const char *url,
                               const char *key);

/* Whether there is such an answer now. It must not use the site. */
typedef bool (*website_accepts_fn)(const void *context, struct assay_bytes url,
                                   const char *key);

/* The next visit makes those articles, or their absences, pending again. */
ASSAY_MUST_CHECK
enum assay_err website_reopen(struct website *site, website_accepts_fn accepts,
                              const void *context);

/* Leaves the counts of known, unread and gone articles at 0, since they take a
 * pass over all articles. */
ASSAY_MUST_CHECK
enum assay_err website_brief_status(struct website *site,
                                    struct website_status *status_out);

ASSAY_MUST_CHECK
enum assay_err website_status(struct website *site,
                              struct website_status *status_out);

/* 0 if nothing is pending; else a number that changes when more becomes so. */
uint64_t website_pending_version(struct website *site);

/* "unreachable"; NULL for WEBSITE_FINE. */
const char *website_problem_word(enum website_problem problem);

#endif
