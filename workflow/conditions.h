/* SPDX-License-Identifier: Apache-2.0 */
/*
 * conditions.h - what is wrong with a running node, and what to do about it.
 *
 * This is the one list behind `assay status`, the operator's page, the metrics,
 * the editors' inbox and the heartbeat. Whichever part of the node finds a
 * fault sets its condition, and clears it when the fault is gone; the others
 * only read. The list is in memory, so that it works on a full disk, and is
 * attached to the node's ledger, which all parts have.
 *
 * A condition is *lasting* once it has outlived its kind's patience. Only then
 * does it disturb people. To add a kind, give it a row in conditions.c and in
 * docs/reference/conditions.md.
 *
 * A memo carries the conditions' times over a restart. They are then only
 * *remembered*: nobody is shown them, but one that is set again gets its time
 * back.
 *
 * All functions work on any thread, and do nothing for a ledger without a list.
 */
#ifndef ASSAY_WORKFLOW_CONDITIONS_H
#define ASSAY_WORKFLOW_CONDITIONS_H

#include "store/ledger.h"

#define WORKFLOW_DETAIL_SIZE 384

/* The most urgent first. */
enum workflow_condition_kind {
    WORKFLOW_LEDGER_DAMAGED,
    WORKFLOW_LEDGER_BLOCKED,
    WORKFLOW_LAUNCHER,
    WORKFLOW_DISK_LOW,
    WORKFLOW_BACKUP_FAILED,
    WORKFLOW_BACKUP_OLD,
    WORKFLOW_LEDGER_UNCHECKED,
    WORKFLOW_CLOCK_JUMPED,
    WORKFLOW_FUTURE_TIMES,
    WORKFLOW_NODE_CLONED,
    WORKFLOW_CERTIFICATE,
    WORKFLOW_BUCKET,
    WORKFLOW_BUCKET_READ_ONLY,
    WORKFLOW_BUCKET_NO_BACKUP,
    WORKFLOW_ERASURE,
    WORKFLOW_FILES_MISSING,
    WORKFLOW_QUOTA_FULL,
    WORKFLOW_SANDBOX,
    WORKFLOW_INDEX,
    WORKFLOW_MODEL,
    WORKFLOW_TIME_STAMPS,
    WORKFLOW_MAIL,
    WORKFLOW_VISITS,
    WORKFLOW_HEARTBEAT,
    WORKFLOW_MIRROR_BEHIND,
    WORKFLOW_MIRROR_AWAY,
    WORKFLOW_ADDRESS_NOT_SERVED,
    WORKFLOW_PEER_OUTDATED,
    WORKFLOW_PEER_AWAY,
    WORKFLOW_PARTNER_INVALID,
    WORKFLOW_PARTNER_AWAY,
    WORKFLOW_ALLIANCE_AWAY,
    WORKFLOW_ALLIANCE_ENDED,
    WORKFLOW_WEBSITE,
    WORKFLOW_FILES_NOT_CONFINED,
    WORKFLOW_CONDITION_COUNT
};

/* Kind, desk and subject together tell one condition from another. */
struct workflow_condition {
    enum workflow_condition_kind kind;
    struct assay_id desk;            /* Zeros: it concerns the whole node. */
    char subject[ASSAY_ID_TEXT_MAX]; /* An id or a host name; or empty. */
    char detail[WORKFLOW_DETAIL_SIZE];
    uint64_t since_s;
};

/* Begin with zeros, and free the list. */
struct workflow_conditions {
    struct workflow_condition *list;
    size_t count;
};

/* English, and static. */
struct workflow_condition_words {
    const char *name; /* Never changes. */
    const char *problem;
    const char *advice;
};

/* Without memory, the ledger gets no list. */
void workflow_conditions_attach(struct store_ledger *ledger);

/* Sets a kind that concerns the whole node, or with NULL clears it. A condition
 * that is set already keeps its time. */
void workflow_condition_set(struct store_ledger *ledger,
                            enum workflow_condition_kind kind,
                            const char *detail, uint64_t now_s);

/* Replaces all conditions of a kind. Each keeps the earlier of its two times.
 */
void workflow_conditions_replace(struct store_ledger *ledger,
                                 enum workflow_condition_kind kind,
                                 const struct workflow_conditions *next);

/* Leaves the kinds in a list of names out of what is read. */
void workflow_conditions_ignore(struct store_ledger *ledger, const char *names);

/* Fills an empty list, in the order of kinds. Details are valid text without
 * control characters. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err workflow_conditions_read(struct store_ledger *ledger,
                                        struct workflow_conditions *conditions);

/* The same for those that are only remembered. They have no details. */
ASSAY_MUST_CHECK
enum assay_err
workflow_conditions_read_remembered(struct store_ledger *ledger,
                                    struct workflow_conditions *conditions);

/* Updates the memo, and forgets what has not come back since the restart. One
 * job calls it every few seconds. */
void workflow_conditions_save(struct store_ledger *ledger, uint64_t now_s);

/* Whether each word of a text is the name of a kind. */
bool workflow_conditions_are_names(const char *names);

const struct workflow_condition_words *
workflow_condition_words(enum workflow_condition_kind kind);

/* WORKFLOW_CONDITION_COUNT if no kind has this name. */
enum workflow_condition_kind
workflow_condition_by_name(struct assay_bytes name);

bool workflow_condition_is_lasting(const struct workflow_condition *condition,
                                   uint64_t now_s);
bool workflow_condition_has_desk(const struct workflow_condition *condition);

#endif
