/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox.h - what waits in a desk, and for whom.
 *
 * The desk app, the notices and `assay inbox` read this list. It is never
 * stored: each source in inbox_sources.h derives its items from the ledger, so
 * an item is gone as soon as somebody has dealt with it, on whichever node. An
 * item that needs no action is closed by a note of the type "done" that names
 * its key.
 *
 * To add a kind, give it a row in inbox.c, a source, the message
 * inbox.KIND, and its commands in cli/inbox/steps.c.
 */
#ifndef ASSAY_WEB_DESK_INBOX_H
#define ASSAY_WEB_DESK_INBOX_H

#include "call.h"
#include "store/desk/reports.h"

/* Sixteen hexadecimal digits and a final zero. */
#define WEB_INBOX_KEY_SIZE 17

#define WEB_INBOX_ROUTE_SIZE (16 + ASSAY_ID_TEXT_MAX)

/* Items of one kind. The others move up as the desk deals with these. */
#define WEB_INBOX_KIND_MAX 1000

/* The most urgent first. */
enum web_inbox_kind {
    WEB_INBOX_FALLEN,
    WEB_INBOX_TAKE_DOWN,
    WEB_INBOX_WITHDRAWN,
    WEB_INBOX_CANCELLED,
    WEB_INBOX_LATE,
    WEB_INBOX_CONCURRENT,
    WEB_INBOX_OVERTAKEN,
    WEB_INBOX_SET_ASIDE,
    WEB_INBOX_STOPPED,
    WEB_INBOX_JOIN,
    WEB_INBOX_SENT_BACK,
    WEB_INBOX_REWORDED,
    WEB_INBOX_APPROVAL,
    WEB_INBOX_NO_APPROVER,
    WEB_INBOX_PUBLISH,
    WEB_INBOX_IMPORT_WAITS,
    WEB_INBOX_REPORT,
    WEB_INBOX_OBJECTION,
    WEB_INBOX_CHANGED,
    WEB_INBOX_REPORTED,
    WEB_INBOX_CONTRADICTION,
    WEB_INBOX_STALE,
    WEB_INBOX_SENDER,
    WEB_INBOX_QUOTE_DIFFERS,
    WEB_INBOX_LENT,
    WEB_INBOX_NOT_ARRIVED,
    WEB_INBOX_PARTNER,
    WEB_INBOX_LEFT,
    WEB_INBOX_WEBSITE,
    WEB_INBOX_UNDELIVERED,
    WEB_INBOX_CONDITION,
    WEB_INBOX_KIND_COUNT
};

/* An id that an item doesn't have is zeros. */
struct web_inbox_item {
    enum web_inbox_kind kind;
    char key[WEB_INBOX_KEY_SIZE]; /* The same for as long as the item waits. */
    uint64_t order;               /* Higher is newer. */
    struct assay_id subject; /* A record; for a request, the key or team. */
    /* For web_inbox_add: what the key is made of, if not of the subject. */
    const struct assay_id *known_as;
    /* As in struct store_unsettled; the hash of an import's source; or the
     * verdict or team that a report is of. */
    struct assay_id other;
    struct assay_id claim;
    char report[STORE_REPORT_NAME_SIZE];
    bool is_import;
    bool can_take_over;   /* What its subject had copied has a new version. */
    bool can_be_repeated; /* A publication that is withheld. */
    bool was_public;      /* Readers had the work that has fallen. */
    bool is_quiet;        /* It causes no notice. */
    bool hides_words;     /* Its claim may have words that were removed. */
    bool stands_alone;    /* A report's claim can go with it. */
    uint64_t at_s;        /* The hour for which a draft was scheduled; or 0. */
    const char *cause;    /* Static; or NULL. */
    /* The grants of a draft's author and of those who have approved it. */
    struct assay_id signers[1 + ASSAY_SIGNOFFS_MAX];
    size_t signer_count;
};

/* Begin with zeros, and free the items. */
struct web_inbox {
    struct web_inbox_item *items;
    size_t count;
};

/* Fills an empty inbox for the call's team: by kind, then the newest first. The
 * errors of the view and of files. */
ASSAY_MUST_CHECK
enum assay_err web_inbox_read(struct web_desk_call *call,
                              struct web_inbox *inbox);

/* For sources: adds a copy of an item. Its key is made from its kind, its
 * subject and the version, which says when the same subject waits anew. */
ASSAY_MUST_CHECK
enum assay_err web_inbox_add(struct web_inbox *inbox,
                             const struct web_inbox_item *item,
                             struct assay_bytes version);

bool web_inbox_is_for(struct store_view *view,
                      const struct web_inbox_item *item,
                      const struct assay_authority *member);

/* Whether it is for any present member of the call's team. */
bool web_inbox_is_for_anybody(const struct web_desk_call *call,
                              const struct web_inbox_item *item);

/* False for an import, and for what is about the desk itself. */
bool web_inbox_has_claim(const struct web_inbox_item *item);

/* The record on which a "done" note closes the item; NULL if none can. */
const struct assay_id *web_inbox_done_on(const struct web_inbox_item *item);

const char *web_inbox_kind_name(enum web_inbox_kind kind);

/* The item's screen: what follows the "#" in the app's address. */
void web_inbox_route(const struct web_inbox_item *item,
                     char route_out[WEB_INBOX_ROUTE_SIZE]);

#endif
