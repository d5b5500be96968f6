/* SPDX-License-Identifier: Apache-2.0 */
/*
 * state.h - the folder of one team and address under DIR/websites, and the
 * database in it (docs/engineers/store.md). For this subfolder only.
 *
 * Functions without a result leave their failure in the connection's err.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_STATE_H
#define ASSAY_WORKFLOW_WEBSITE_STATE_H

#include "search/index/sql.h"
#include "website.h"

#define WEBSITE_DAY_S UINT64_C(86400)

/* The files beside the database. */
#define WEBSITE_FILE "file" /* The copy of a spreadsheet. */
#define WEBSITE_LOCK "lock" /* A visit holds it. Its time is the last use. */
#define WEBSITE_ERASED "erased" /* See tidy.c. */

/* A folder's name is the team's id, "-" and a hash of the address, in hex. */
#define WEBSITE_NAME_SIZE (2 * ASSAY_ID_SIZE + 1 + 32 + 1)

/* Why an article or a list is to be read. Databases keep these numbers. */
enum website_due {
    WEBSITE_NOT_DUE = 0,
    WEBSITE_DUE_OLD = 1, /* Only for the archive. */
    WEBSITE_DUE_CHANGED = 2,
    WEBSITE_DUE_NEW = 3
};

/* The same inside SQL. */
#define WEBSITE_SQL_NOT_DUE "0"
#define WEBSITE_SQL_DUE_OLD "1"
#define WEBSITE_SQL_DUE_CHANGED "2"
#define WEBSITE_SQL_DUE_NEW "3"

/* SQLite uses the index due only for a query that has this very condition. */
#define WEBSITE_IS_DUE "due > " WEBSITE_SQL_NOT_DUE

/* How long an article without markup is news. */
#define WEBSITE_LATELY_S (14 * WEBSITE_DAY_S)

/* What the address has turned out to be. */
enum website_form {
    WEBSITE_IS_SITE,
    WEBSITE_IS_ARTICLE,
    WEBSITE_IS_FILE,
    WEBSITE_IS_SITEMAP
};

/* The rows of the table facts. Databases keep these numbers. */
enum website_fact {
    WEBSITE_FACT_FORM,
    WEBSITE_FACT_HOST,    /* Text: where the address redirects to. */
    WEBSITE_FACT_SECTION, /* Text: its path. */
    WEBSITE_FACT_HAS_OWN_FEED,
    WEBSITE_FACT_VISITS,
    WEBSITE_FACT_FIRST_S,
    WEBSITE_FACT_VISITED_S,
    WEBSITE_FACT_PROBLEM, /* With its sentence as the text. */
    WEBSITE_FACT_FAILURES,
    WEBSITE_FACT_WAIT_S,
    WEBSITE_FACT_RETRY_AFTER_S,
    WEBSITE_FACT_NEXT_REQUEST_S,
    WEBSITE_FACT_TAKES_ARCHIVE,
    WEBSITE_FACT_HAS_BEGUN, /* The newest articles were chosen. */
    WEBSITE_FACT_IS_STARVED,
    WEBSITE_FACT_MANY_CHANGED,
    WEBSITE_FACT_FILE_PRINT, /* With its media type as the text. */
    WEBSITE_FACT_FILE_SETTLED,
    WEBSITE_FACT_ERASURES,
    WEBSITE_FACT_REFUSAL, /* The problem for which no article can be read. */
    WEBSITE_FACT_HAS_BACKLOG,
    WEBSITE_FACT_SIGNED_LSN,    /* The last verdict that was indexed, */
    WEBSITE_FACT_SIGNED_ID,     /* and the print of its id. */
    WEBSITE_FACT_ABSENCES,      /* Counts those that have become pending. */
    WEBSITE_FACT_RETRACTED_LSN, /* The last retraction that was followed. */
    WEBSITE_FACT_WATCHED_S,     /* These two are catch_up.c's. */
    WEBSITE_FACT_SOUGHT_ID,
    WEBSITE_FACT_HAS_REOPENED, /* See signed_checks.c. */
    WEBSITE_FACT_IS_UPGRADED,
    WEBSITE_FACT_FILE_MODIFIED_S, /* These two are of its newest copy. */
    WEBSITE_FACT_FILE_SENT_S,
    WEBSITE_FACT_FILE_IS_OLD
};

struct website {
    struct store_ledger *ledger;
    struct assay_id team;
    char url[ASSAY_URL_MAX + 1];
    int folder;
    int lock; /* Closing any descriptor of that file would unlock it. */
    struct search_sql sql;
    bool has_litter;
    bool hides_backlog; /* After a visit without the archive. */

    /* What was handed out. */
    uint64_t version; /* The newest page when reading began; or 0. */
    uint64_t file_print;
    const struct assay_charset *file_charset;
    struct assay_buffer file;
    struct assay_bytes page;
    struct assay_buffer texts[3]; /* The address and the two bodies. */
};

/* Opens a folder below DIR/websites, which is parent, and makes what is
 * missing. The site has its ledger, and zeros. Close it in any case. */
ASSAY_MUST_CHECK
enum assay_err website_state_open(struct website *site, int parent,
                                  const char *name);
void website_state_close(struct website *site);

/* As website_open, for the state of revisit.h. ASSAY_E_NOT_FOUND if there is
 * none, unless it makes one. */
ASSAY_MUST_CHECK
enum assay_err website_open_cited(struct store_ledger *ledger,
                                  const struct assay_id *team, bool makes,
                                  struct website **site_out);

/* Takes the visit's lock; false if another process has it. */
bool website_state_lock(const struct website *site);
void website_state_unlock(const struct website *site);
bool website_state_is_locked(const struct website *site);

uint64_t website_now_s(void);

/* The number under which the tables have an address. */
uint64_t website_key(struct assay_bytes url);

/* 0 if the address is not known. */
uint64_t website_article_id(struct website *site, struct assay_bytes url);

/* 63 bits of a hash, and never 0. */
uint64_t website_print(const uint8_t hash[ASSAY_HASH_SIZE]);

uint64_t website_fact(struct website *site, enum website_fact fact);
void website_fact_set(struct website *site, enum website_fact fact,
                      uint64_t number);

/* Not inside a transaction. */
void website_fact_text(struct website *site, enum website_fact fact, char *out,
                       size_t size);
void website_fact_set_text(struct website *site, enum website_fact fact,
                           struct assay_bytes text);

/* Copies a column as a string; "" if it doesn't fit. */
void website_column(struct search_statement *row, int column, char *out,
                    size_t size);

/* The same as 1 or 0: whether only the articles inside the section count. */
uint64_t website_is_narrow(struct website *site);

/* Of the copy of a spreadsheet; or 0. */
uint64_t website_file_size(const struct website *site);

/* Whether no more articles can be pending. */
bool website_is_full(struct website *site);

/* Ends an article's pending, inside a transaction. A sweep from until_s on
 * removes its bytes. */
void website_drop_page(struct website *site, uint64_t article,
                       uint64_t until_s);

/* Removes the bytes of dropped pages that are due, unless a record has them.
 * Needs a view of its own. */
void website_sweep(struct website *site, uint64_t now_s);

#endif
