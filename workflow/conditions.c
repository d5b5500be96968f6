/* SPDX-License-Identifier: Apache-2.0 */
#include "conditions.h"

#include "protocol/text.h"
#include "store/handle.h"
#include "store/memo.h"
#include "system/array.h"

#include <pthread.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define MINUTE_S UINT64_C(60)
#define HOUR_S UINT64_C(3600)

/* The patience of a kind that is shown, but raises no alarm. */
#define NEVER_S (UINT64_MAX / 2)

#define MEMO "conditions"

/* So soon after a start, a part may report no fault because it hasn't tried
 * yet. Later, any report ends what is remembered of its kind. */
#define STARTING_S (2 * MINUTE_S)

/* Some parts report only faults, or have been turned off. */
#define REMEMBERED_S (2 * HOUR_S)

#define SEPARATORS " \t\n,"

static const struct {
    struct workflow_condition_words words;
    uint64_t patience_s;
} kinds[WORKFLOW_CONDITION_COUNT] = {
    [WORKFLOW_LEDGER_DAMAGED] =
        {{"ledger-damaged", "The ledger is damaged, so some pages may fail.",
          "Keep your backups, and check the disk. To see the damage and how to "
          "repair it: assay check"},
         0},
    [WORKFLOW_LEDGER_BLOCKED] =
        {{"ledger-blocked",
          "The ledger can't be written, so records from peers wait.",
          "Free some space on its disk, or repair the disk."},
         5 * MINUTE_S},
    [WORKFLOW_LAUNCHER] = {{"launcher",
                            "The node's launcher has ended, so backups, "
                            "captures, reloads and readers' files fail.",
                            "Restart the node."},
                           0},
    [WORKFLOW_DISK_LOW] =
        {{"disk-low", "The ledger's disk is nearly full.",
          "Free some space, or move saved files to a bucket: assay files move"},
         5 * MINUTE_S},
    [WORKFLOW_BACKUP_FAILED] = {{"backup-failed", "The last backup failed.",
                                 "Remove the cause, and run the backup again."},
                                0},
    [WORKFLOW_BACKUP_OLD] =
        {{"backup-old", "There is no backup from the last day.",
          "Check the nightly backup, and run it now. See: assay help backup"},
         38 * HOUR_S},
    [WORKFLOW_LEDGER_UNCHECKED] =
        {{"ledger-unchecked", "The node can't check its ledger for damage.",
          "Check that the program assay is installed beside assayd, and run: "
          "assay check"},
         HOUR_S},
    [WORKFLOW_CLOCK_JUMPED] =
        {{"clock-jumped",
          "The machine's clock has jumped. Scheduled checks go by the earlier "
          "of the two times.",
          "Set the clock right. If it is right, as after a virtual machine's "
          "pause, restart the node or wait a day."},
         5 * MINUTE_S},
    [WORKFLOW_FUTURE_TIMES] =
        {{"future-times", "Records have times of arrival in the future.",
          "Set the clock right, then run: assay check --repair --reset-times"},
         HOUR_S},
    [WORKFLOW_NODE_CLONED] =
        {{"node-cloned", "Another node seems to use this node's key.",
          "Stop the other node, which may be running from a restored backup. "
          "If it is not yours, replace the node's key."},
         5 * MINUTE_S},
    [WORKFLOW_CERTIFICATE] =
        {{"certificate", "The web server's certificate needs attention.",
          "Renew it, and give it to the web server: assay host setup DOMAIN"},
         5 * MINUTE_S},
    [WORKFLOW_BUCKET] =
        {{"bucket", "The bucket doesn't work. New files stay on the disk.",
          "Check the store and its access key: assay check"},
         15 * MINUTE_S},
    [WORKFLOW_BUCKET_READ_ONLY] =
        {{"bucket-read-only",
          "This restored ledger neither uploads to its bucket nor erases "
          "there.",
          "If it replaces the old ledger, run: assay files move --take-over"},
         HOUR_S},
    [WORKFLOW_BUCKET_NO_BACKUP] =
        {{"bucket-no-backup",
          "The bucket may have the only copy of saved files.",
          "If you copy the bucket in another way, add bucket-no-backup to "
          "ignore in [alarms]."},
         38 * HOUR_S},
    [WORKFLOW_ERASURE] = {{"erasure-unfinished",
                           "Erased text is still on the disk.",
                           "Remove the cause. The node tries again by itself."},
                          HOUR_S},
    [WORKFLOW_FILES_MISSING] =
        {{"files-missing", "Saved files of this node's desks are missing.",
          "Copy the folder captures from a backup, or connect a peer that has "
          "them. See: assay check"},
         6 * HOUR_S},
    [WORKFLOW_QUOTA_FULL] =
        {{"quota-full", "A desk's quota for saved files is full.",
          "Raise quota-per-team, or let the desk erase files that it doesn't "
          "need. See: assay files status"},
         0},
    [WORKFLOW_SANDBOX] = {{"sandbox",
                           "The sandbox doesn't work, so readers get no "
                           "pictures, and PDFs are not read.",
                           "Use Linux 5.13 or later, with Landlock, "
                           "libseccomp and /proc."},
                          5 * MINUTE_S},
    [WORKFLOW_INDEX] =
        {{"search-index",
          "The search index can't be updated, so searches miss new checks.",
          "Remove the cause. The node tries again by itself."},
         15 * MINUTE_S},
    [WORKFLOW_MODEL] =
        {{"model",
          "The sentence model doesn't answer, so search uses only keywords.",
          "Find the cause: assay model status"},
         HOUR_S},
    [WORKFLOW_TIME_STAMPS] =
        {{"time-stamps", "The time-stamp authority gives no valid tokens.",
          "Check authority and authority-ca in [receipts]."},
         6 * HOUR_S},
    [WORKFLOW_MAIL] =
        {{"mail", "Notices can't be sent by mail.",
          "Check [mail], and send a test from the desk app's Settings."},
         HOUR_S},
    [WORKFLOW_VISITS] =
        {{"visits", "The node can't visit the desks' websites.",
          "Check that the program assay is installed beside assayd."},
         HOUR_S},
    [WORKFLOW_HEARTBEAT] = {{"heartbeat",
                             "The heartbeat address can't be reached.",
                             "Check heartbeat in [alarms]."},
                            HOUR_S},
    [WORKFLOW_MIRROR_BEHIND] =
        {{"mirror-behind",
          "This mirror is out of date, and fails its health check.",
          "Look at the node that it copies, and at the connection: assay "
          "peers"},
         15 * MINUTE_S},
    [WORKFLOW_MIRROR_AWAY] =
        {{"mirror-away", "A mirror is not connected.",
          "Start it, or take it out of mirrors in [network]."},
         HOUR_S},
    [WORKFLOW_ADDRESS_NOT_SERVED] =
        {{"address-not-served",
          "The node doesn't serve the address that your colleagues dial, so no "
          "work passes between you.",
          "Start it again with that --http. If the address has changed for "
          "good, send each of them a new link: assay team invite"},
         0},
    [WORKFLOW_PEER_OUTDATED] =
        {{"peer-outdated",
          "Another node runs Assay 0.5.0 or earlier, and must upgrade. Until "
          "then it gets no checks and no corrections.",
          "Tell its operator. To see whose it is: assay peers"},
         0},
    [WORKFLOW_PEER_AWAY] = {{"peer-away", "A configured peer is not connected.",
                             "Check its address and firewalls, or ask its "
                             "operator. See: assay peers"},
                            HOUR_S},
    [WORKFLOW_PARTNER_INVALID] =
        {{"partner-invalid",
          "The sync with a partner fails on an invalid record, so one of the "
          "two ledgers may be damaged.",
          "Keep the partnership. Both operators should run: assay check"},
         HOUR_S},
    [WORKFLOW_PARTNER_AWAY] =
        {{"partner-away", "A partner's server is not connected.",
          "Tell that desk, or end the partnership. See: assay partner list"},
         6 * HOUR_S},
    [WORKFLOW_ALLIANCE_AWAY] =
        {{"alliance-away", "No other server of a desk's alliance is connected.",
          "Check this machine's network, or tell the alliance's keeper. See: "
          "assay partner list"},
         6 * HOUR_S},
    [WORKFLOW_ALLIANCE_ENDED] =
        {{"alliance-ended",
          "A desk's alliance has ended or has expelled it, so the members' "
          "checks no longer count.",
          "Ask the alliance's keeper, or leave it: assay alliance leave NAME"},
         0},
    [WORKFLOW_WEBSITE] = {{"website", "A desk's website can't be followed.",
                           "An editor of that desk finds the cause under "
                           "Import in the desk app."},
                          6 * HOUR_S},
    [WORKFLOW_FILES_NOT_CONFINED] =
        {{"files-not-confined",
          "The node can open all files of its user, and not only its own.",
          "If strangers can reach it, remove the cause, or give it a user of "
          "its own."},
         NEVER_S},
};

struct board {
    struct store_kept kept;
    pthread_mutex_t lock;
    struct workflow_conditions of_kind[WORKFLOW_CONDITION_COUNT];
    struct workflow_conditions remembered[WORKFLOW_CONDITION_COUNT];
    bool is_ignored[WORKFLOW_CONDITION_COUNT];
    uint64_t started_s;
    bool has_settled;
};

/* By name, since an upgrade may renumber the kinds. */
struct memo_entry {
    uint64_t since_s;
    struct assay_id desk;
    char name[32];
    char subject[ASSAY_ID_TEXT_MAX];
};

static struct board *board_of(struct store_ledger *ledger)
{
    return (struct board *)store_ledger_attached(ledger,
                                                 STORE_ATTACHED_CONDITIONS);
}

static void free_board(struct store_kept *kept)
{
    struct board *board = (struct board *)kept;

    for (size_t i = 0; i < WORKFLOW_CONDITION_COUNT; i++) {
        free(board->of_kind[i].list);
        free(board->remembered[i].list);
    }
    (void)pthread_mutex_destroy(&board->lock);
    free(board);
}

static struct workflow_condition *
find(const struct workflow_conditions *conditions,
     const struct workflow_condition *wanted)
{
    for (size_t i = 0; i < conditions->count; i++) {
        struct workflow_condition *other = &conditions->list[i];

        if (assay_id_equal(&other->desk, &wanted->desk) &&
            strcmp(other->subject, wanted->subject) == 0) {
            return other;
        }
    }
    return NULL;
}

/* A peer or a website may have chosen a part of the text. */
static void clean(char *text)
{
    const bool is_valid =
        assay_text_check(assay_bytes_of(text), NULL) == ASSAY_OK;

    for (char *at = text; *at != '\0'; at++) {
        const unsigned char byte = (unsigned char)*at;

        if (byte < ' ' || (byte > '~' && !is_valid)) {
            *at = byte < ' ' ? ' ' : '?';
        }
    }
}

/* Marks the kinds that a text names. False if it has another word, too. */
static bool read_names(const char *names, bool *is_named)
{
    bool are_known = true;

    for (names += strspn(names, SEPARATORS); *names != '\0';
         names += strspn(names, SEPARATORS)) {
        const struct assay_bytes word = {(const uint8_t *)names,
                                         strcspn(names, SEPARATORS)};
        const size_t kind = workflow_condition_by_name(word);

        if (kind < WORKFLOW_CONDITION_COUNT) {
            is_named[kind] = true;
        } else {
            are_known = false;
        }
        names += word.len;
    }
    return are_known;
}

static enum assay_err remember(struct board *board, struct memo_entry *entry)
{
    entry->name[sizeof(entry->name) - 1] = '\0';
    const size_t kind = workflow_condition_by_name(assay_bytes_of(entry->name));

    if (kind == WORKFLOW_CONDITION_COUNT) {
        return ASSAY_OK;
    }
    struct workflow_conditions *some = &board->remembered[kind];
    struct workflow_condition condition = {
        .kind = (enum workflow_condition_kind)kind,
        .desk = entry->desk,
        .since_s = entry->since_s};

    memcpy(condition.subject, entry->subject, sizeof(condition.subject) - 1);
    return SYSTEM_ARRAY_PUSH(some->list, some->count, &condition);
}

static void load_memo(struct store_ledger *ledger, struct board *board)
{
    struct assay_buffer memo = {0};
    struct memo_entry entry;
    bool goes_on = store_memo_load(ledger, MEMO, &memo);

    for (size_t at = 0; goes_on && at + sizeof(entry) <= memo.len;
         at += sizeof(entry)) {
        memcpy(&entry, memo.data + at, sizeof(entry));
        goes_on = remember(board, &entry) == ASSAY_OK;
    }
    assay_buffer_clear(&memo);
}

static void add_to_memo(struct assay_buffer *memo,
                        const struct workflow_conditions *conditions)
{
    for (size_t i = 0; i < conditions->count; i++) {
        const struct workflow_condition *condition = &conditions->list[i];
        struct memo_entry entry;

        memset(&entry, 0, sizeof(entry));
        entry.since_s = condition->since_s;
        entry.desk = condition->desk;
        (void)snprintf(entry.name, sizeof(entry.name), "%s",
                       kinds[condition->kind].words.name);
        (void)snprintf(entry.subject, sizeof(entry.subject), "%s",
                       condition->subject);
        SYSTEM_ARRAY_ADD(memo, entry);
    }
}

static void keep_earlier_time(struct board *board,
                              struct workflow_condition *condition)
{
    struct workflow_conditions *remembered =
        &board->remembered[condition->kind];
    struct workflow_condition *recalled = find(remembered, condition);
    const struct workflow_condition *old =
        recalled != NULL ? recalled
                         : find(&board->of_kind[condition->kind], condition);

    if (old != NULL && old->since_s < condition->since_s) {
        condition->since_s = old->since_s;
    }
    if (recalled != NULL) {
        *recalled = remembered->list[--remembered->count];
    }
}

static enum assay_err read_board(struct store_ledger *ledger,
                                 bool wants_remembered,
                                 struct workflow_conditions *conditions)
{
    struct board *board = board_of(ledger);
    enum assay_err err = ASSAY_OK;

    if (board == NULL) {
        return ASSAY_OK;
    }
    (void)pthread_mutex_lock(&board->lock);
    for (size_t kind = 0; kind < WORKFLOW_CONDITION_COUNT; kind++) {
        const struct workflow_conditions *some =
            wants_remembered ? &board->remembered[kind] : &board->of_kind[kind];
        const size_t count = board->is_ignored[kind] ? 0 : some->count;

        for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
            err = SYSTEM_ARRAY_PUSH(conditions->list, conditions->count,
                                    &some->list[i]);
        }
    }
    (void)pthread_mutex_unlock(&board->lock);
    return err;
}

void workflow_conditions_attach(struct store_ledger *ledger)
{
    struct board *board = calloc(1, sizeof(*board));

    if (board != NULL) {
        board->kept.free = free_board;
        load_memo(ledger, board);
        (void)pthread_mutex_init(&board->lock, NULL);
        store_ledger_attach(ledger, STORE_ATTACHED_CONDITIONS, &board->kept);
    }
}

void workflow_condition_set(struct store_ledger *ledger,
                            enum workflow_condition_kind kind,
                            const char *detail, uint64_t now_s)
{
    struct workflow_condition condition = {.since_s = now_s};
    struct workflow_conditions next = {&condition, 0};

    if (detail != NULL) {
        (void)snprintf(condition.detail, sizeof(condition.detail), "%s",
                       detail);
        next.count = 1;
    }
    workflow_conditions_replace(ledger, kind, &next);
}

void workflow_conditions_replace(struct store_ledger *ledger,
                                 enum workflow_condition_kind kind,
                                 const struct workflow_conditions *next)
{
    struct board *board = board_of(ledger);
    struct workflow_conditions kept = {NULL, 0};
    enum assay_err err = ASSAY_OK;

    if (board == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&board->lock);
    for (size_t i = 0; err == ASSAY_OK && i < next->count; i++) {
        struct workflow_condition condition = next->list[i];

        condition.kind = kind;
        clean(condition.detail);
        clean(condition.subject);
        keep_earlier_time(board, &condition);
        if (find(&kept, &condition) == NULL) {
            err = SYSTEM_ARRAY_PUSH(kept.list, kept.count, &condition);
        }
    }
    free(board->of_kind[kind].list);
    board->of_kind[kind] = kept;
    if (board->has_settled) {
        board->remembered[kind].count = 0;
    }
    (void)pthread_mutex_unlock(&board->lock);
}

void workflow_conditions_ignore(struct store_ledger *ledger, const char *names)
{
    struct board *board = board_of(ledger);

    if (board != NULL) {
        (void)pthread_mutex_lock(&board->lock);
        memset(board->is_ignored, 0, sizeof(board->is_ignored));
        (void)read_names(names, board->is_ignored);
        (void)pthread_mutex_unlock(&board->lock);
    }
}

enum assay_err workflow_conditions_read(struct store_ledger *ledger,
                                        struct workflow_conditions *conditions)
{
    return read_board(ledger, false, conditions);
}

enum assay_err
workflow_conditions_read_remembered(struct store_ledger *ledger,
                                    struct workflow_conditions *conditions)
{
    return read_board(ledger, true, conditions);
}

void workflow_conditions_save(struct store_ledger *ledger, uint64_t now_s)
{
    struct board *board = board_of(ledger);
    struct assay_buffer memo = {0};
    struct assay_buffer saved = {0};

    if (board == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&board->lock);
    if (board->started_s == 0) {
        board->started_s = now_s;
    }
    board->has_settled = now_s >= board->started_s + STARTING_S;
    for (size_t kind = 0; kind < WORKFLOW_CONDITION_COUNT; kind++) {
        if (now_s >= board->started_s + REMEMBERED_S) {
            board->remembered[kind].count = 0;
        }
        if (kinds[kind].patience_s == NEVER_S) {
            continue; /* Its time leads to nothing. */
        }
        add_to_memo(&memo, &board->of_kind[kind]);
        add_to_memo(&memo, &board->remembered[kind]);
    }
    (void)pthread_mutex_unlock(&board->lock);
    (void)store_memo_load(ledger, MEMO, &saved);
    if (!assay_bytes_equal(assay_buffer_bytes(&memo),
                           assay_buffer_bytes(&saved))) {
        store_memo_save(ledger, MEMO, assay_buffer_bytes(&memo));
    }
    assay_buffer_clear(&memo);
    assay_buffer_clear(&saved);
}

bool workflow_conditions_are_names(const char *names)
{
    bool is_named[WORKFLOW_CONDITION_COUNT];

    return read_names(names, is_named);
}

const struct workflow_condition_words *
workflow_condition_words(enum workflow_condition_kind kind)
{
    return &kinds[kind].words;
}

enum workflow_condition_kind workflow_condition_by_name(struct assay_bytes name)
{
    enum workflow_condition_kind kind = 0;

    while (kind < WORKFLOW_CONDITION_COUNT &&
           !assay_bytes_equal(name, assay_bytes_of(kinds[kind].words.name))) {
        kind++;
    }
    return kind;
}

bool workflow_condition_is_lasting(const struct workflow_condition *condition,
                                   uint64_t now_s)
{
    return now_s >= condition->since_s + kinds[condition->kind].patience_s;
}

bool workflow_condition_has_desk(const struct workflow_condition *condition)
{
    return sodium_is_zero(condition->desk.hash, ASSAY_ID_SIZE) == 0;
}
