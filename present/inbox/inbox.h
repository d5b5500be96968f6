/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox.h - what waits in a desk, and for whom.
 *
 * The desk app, the notices and `assay inbox` read this list. It is never
 * stored: each source in sources.h derives its items from the ledger, so an
 * item is gone as soon as somebody has dealt with it, on whichever node. An
 * item that needs no action is closed by a note of the type "done" that names
 * its key.
 *
 * People see seven actions. An item's kind only says why it waits. To add a
 * kind, give it a line in inbox.c, a source, the message inbox.KIND, and its
 * steps in steps.c.
 */
#ifndef ASSAY_PRESENT_INBOX_INBOX_H
#define ASSAY_PRESENT_INBOX_INBOX_H

#include "../desk/desk.h"
#include "store/desk/reports.h"

/* Sixteen hexadecimal digits and a final zero. */
#define PRESENT_INBOX_KEY_SIZE 17

#define PRESENT_INBOX_ROUTE_SIZE (16 + ASSAY_ID_TEXT_MAX)

/* Items of one kind. The others move up as the desk deals with these. */
#define PRESENT_INBOX_KIND_MAX 1000

/* What a person does, in the order in which rows are shown. */
enum present_action {
    PRESENT_REMOVE,
    PRESENT_CHOOSE,
    PRESENT_APPROVE,
    PRESENT_PUBLISH,
    PRESENT_ANSWER,
    PRESENT_LOOK_AGAIN,
    PRESENT_REPAIR,
    PRESENT_ACTION_COUNT
};

/* The most urgent first. */
enum present_inbox_kind {
    PRESENT_INBOX_FALLEN,
    PRESENT_INBOX_TAKE_DOWN,
    PRESENT_INBOX_WITHDRAWN,
    PRESENT_INBOX_CANCELLED,
    PRESENT_INBOX_LATE,
    PRESENT_INBOX_CONCURRENT,
    PRESENT_INBOX_OVERTAKEN,
    PRESENT_INBOX_SET_ASIDE,
    PRESENT_INBOX_STOPPED,
    PRESENT_INBOX_JOIN,
    PRESENT_INBOX_SENT_BACK,
    PRESENT_INBOX_REWORDED,
    PRESENT_INBOX_APPROVAL,
    PRESENT_INBOX_NO_APPROVER,
    PRESENT_INBOX_PUBLISH,
    PRESENT_INBOX_IMPORT_WAITS,
    PRESENT_INBOX_REPORT,
    PRESENT_INBOX_OBJECTION,
    PRESENT_INBOX_CHANGED,
    PRESENT_INBOX_REPORTED,
    PRESENT_INBOX_CONTRADICTION,
    PRESENT_INBOX_PAGE_NOTICE,
    PRESENT_INBOX_STALE,
    PRESENT_INBOX_SENDER,
    PRESENT_INBOX_QUOTE_DIFFERS,
    PRESENT_INBOX_REVISITED,
    PRESENT_INBOX_LENT,
    PRESENT_INBOX_NOT_ARRIVED,
    PRESENT_INBOX_PARTNER,
    PRESENT_INBOX_LEFT,
    PRESENT_INBOX_WEBSITE,
    PRESENT_INBOX_UNDELIVERED,
    PRESENT_INBOX_CONDITION,
    PRESENT_INBOX_KIND_COUNT
};

/* An id that an item doesn't have is zeros. */
struct present_inbox_item {
    enum present_inbox_kind kind;
    char key[PRESENT_INBOX_KEY_SIZE]; /* The same for as long as the item waits.
                                       */
    uint64_t order;                   /* Higher is newer. */
    struct assay_id subject; /* A record; for a request, the key or team. */
    /* For present_inbox_add: what the key is made of, if not of the subject. */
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
    uint64_t cites;       /* Of a stale verdict: as its stale_cites. */
    const char *cause;    /* Static; or NULL. */
    const char
        *screen; /* The same: where the app deals with it, without a claim. */
    /* The grants of a draft's author and of those who have approved it. */
    struct assay_id signers[1 + ASSAY_SIGNOFFS_MAX];
    size_t signer_count;
};

/* Begin with the desk and zeros, and free the items. */
struct present_inbox {
    const struct present_desk *desk;
    struct present_inbox_item *items;
    size_t count;
    bool has_failed;      /* Memory has run out. */
    bool has_only_fallen; /* Set it to spare the search for the other kinds. */
};

struct present_inbox_cache;

/* Fills an empty inbox: by kind, then the newest first. The cache may be NULL.
 * The errors of the view and of files. */
ASSAY_MUST_CHECK
enum assay_err present_inbox_read(struct present_inbox *inbox,
                                  struct present_inbox_cache *cache);

/* Not for members: fills it with the conditions from before a restart. */
ASSAY_MUST_CHECK
enum assay_err present_inbox_read_remembered(struct present_inbox *inbox);

bool present_inbox_is_for(struct store_view *view,
                          const struct present_inbox_item *item,
                          const struct assay_authority *member);

/* False for an import, and for what is about the desk itself. */
bool present_inbox_has_claim(const struct present_inbox_item *item);

/* The record on which a "done" note closes the item; NULL if none can. */
const struct assay_id *
present_inbox_done_on(const struct present_inbox_item *item);

enum present_action present_inbox_action(const struct present_inbox_item *item);

const char *present_action_name(enum present_action action);
const char *present_inbox_kind_name(enum present_inbox_kind kind);

/* The key of the message that explains a kind; NULL if its title says it all.
 * An item's cause follows if it ends in a dot. */
const char *present_inbox_explanation(enum present_inbox_kind kind);

/* The item's screen: what follows the "#" in the app's address. */
void present_inbox_route(const struct present_inbox_item *item,
                         char route_out[PRESENT_INBOX_ROUTE_SIZE]);

#endif
