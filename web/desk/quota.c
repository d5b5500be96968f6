/* SPDX-License-Identifier: Apache-2.0 */
#include "quota.h"

#include "store/captures/file.h"
#include "store/captures/incoming.h"
#include "store/desk/usage.h"
#include "store/lists.h"
#include "store/log.h"
#include "store/memo.h"
#include "store/teams/hosted.h"
#include "system/array.h"
#include "workflow/website/tidy.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Files also come from peers, and a count finds those. */
#define COUNT_EVERY_S 600

/* The least that a file takes on a disk. */
#define BLOCK_SIZE 4096

struct unsigned_file {
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size;
};

struct account {
    struct assay_id team;
    uint64_t size;
    uint64_t visits_size; /* The part that visits keep. */
    uint64_t counted_s;   /* 0: never. */
    struct unsigned_file *files;
    size_t file_count;
};

struct web_quotas {
    struct store_ledger *ledger;
    pthread_mutex_t lock; /* Over the accounts. It is held during a count. */
    struct account *accounts;
    size_t count;
    atomic_uint_fast64_t quota;
    atomic_uint_fast64_t team_quota;
    atomic_bool binds_own_desks;
};

struct memo_name {
    char text[sizeof("unsigned-") + ASSAY_ID_TEXT_MAX];
};

/* The memos "unsigned" and "refused" of a team. */
static struct memo_name memo_of(const char *word, const struct assay_id *team)
{
    struct memo_name name;
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    (void)snprintf(name.text, sizeof(name.text), "%s-%s", word, id);
    return name;
}

static void save_unsigned(struct store_ledger *ledger,
                          const struct account *account)
{
    store_memo_save(
        ledger, memo_of("unsigned", &account->team).text,
        (struct assay_bytes){(const uint8_t *)account->files,
                             account->file_count * sizeof(*account->files)});
}

static void load_unsigned(struct store_ledger *ledger, struct account *account)
{
    struct assay_buffer memo = {0};
    struct unsigned_file file;
    bool goes_on = store_memo_load(
        ledger, memo_of("unsigned", &account->team).text, &memo);

    for (size_t at = 0; goes_on && at + sizeof(file) <= memo.len;
         at += sizeof(file)) {
        memcpy(&file, memo.data + at, sizeof(file));
        goes_on = SYSTEM_ARRAY_PUSH(account->files, account->file_count,
                                    &file) == ASSAY_OK;
    }
    assay_buffer_clear(&memo);
}

/* NULL without memory. */
static struct account *account_of(struct web_quotas *quotas,
                                  const struct assay_id *team)
{
    const struct account fresh = {.team = *team};

    for (size_t i = 0; i < quotas->count; i++) {
        if (assay_id_equal(&quotas->accounts[i].team, team)) {
            return &quotas->accounts[i];
        }
    }
    if (SYSTEM_ARRAY_PUSH(quotas->accounts, quotas->count, &fresh) !=
        ASSAY_OK) {
        return NULL;
    }
    load_unsigned(quotas->ledger, &quotas->accounts[quotas->count - 1]);
    return &quotas->accounts[quotas->count - 1];
}

static bool has_file(const struct account *account,
                     const struct unsigned_file *file)
{
    for (size_t i = 0; i < account->file_count; i++) {
        if (memcmp(account->files[i].sha256, file->sha256, ASSAY_HASH_SIZE) ==
            0) {
            return true;
        }
    }
    return false;
}

static void add_file(struct account *account, const struct store_upload *upload)
{
    struct unsigned_file file = {
        .size = upload->size > BLOCK_SIZE ? upload->size : BLOCK_SIZE};

    memcpy(file.sha256, upload->sha256, sizeof(file.sha256));
    if (!has_file(account, &file) &&
        SYSTEM_ARRAY_PUSH(account->files, account->file_count, &file) ==
            ASSAY_OK) {
        account->size += file.size;
    }
}

static bool is_signed(struct store_view *view, const struct assay_id *team,
                      const struct unsigned_file *file)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_row row;
    struct store_log log;
    uint64_t cursor = 0;

    memcpy(query.id.hash, file->sha256, ASSAY_HASH_SIZE);
    while (store_list_next(view, &query, &cursor, &row) == ASSAY_OK) {
        if (store_log_find(view, assay_record_log(&row.record), &log) ==
                ASSAY_OK &&
            assay_id_equal(&log.team, team)) {
            return true;
        }
    }
    return false;
}

/* Forgets the files that were signed or deleted; returns the others' size. */
static uint64_t count_unsigned(struct store_ledger *ledger,
                               struct account *account)
{
    struct store_view *view = NULL;
    const bool has_view =
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK;
    uint64_t size = 0;
    size_t kept = 0;

    for (size_t i = 0; i < account->file_count; i++) {
        const struct unsigned_file file = account->files[i];

        if (store_captures_has(ledger, file.sha256) &&
            !(has_view && is_signed(view, &account->team, &file))) {
            account->files[kept++] = file;
            size += file.size;
        }
    }
    account->file_count = kept;
    store_view_end(view);
    return size;
}

/* After a failure, the last count stays. */
static void recount(struct store_ledger *ledger, struct account *account,
                    uint64_t now_s)
{
    const uint64_t unsigned_size =
        count_unsigned(ledger, account) + account->visits_size;
    struct assay_buffer list = {0};

    if (store_usage_count(ledger, &account->team, &list) == ASSAY_OK) {
        const struct store_usage *usage = store_usage_of(&list, &account->team);

        account->size = unsigned_size + (usage != NULL ? usage->size : 0);
        account->counted_s = now_s;
    }
    assay_buffer_clear(&list);
}

/* What is left of a quota. It is exact if the upload doesn't fit. */
static uint64_t left_of(struct web_quotas *quotas,
                        const struct store_upload *upload, uint64_t quota)
{
    const uint64_t visits_size =
        website_unsigned_size(quotas->ledger, &upload->team);

    (void)pthread_mutex_lock(&quotas->lock);
    struct account *account = account_of(quotas, &upload->team);

    if (account != NULL &&
        (account->size + upload->size > quota ||
         account->visits_size != visits_size ||
         upload->now_s - account->counted_s >= COUNT_EVERY_S)) {
        account->visits_size = visits_size;
        recount(quotas->ledger, account, upload->now_s);
        save_unsigned(quotas->ledger, account);
    }
    const uint64_t used = account != NULL ? account->size : quota;

    (void)pthread_mutex_unlock(&quotas->lock);
    return used < quota ? quota - used : 0;
}

static bool fits(struct web_quotas *quotas, const struct store_upload *upload,
                 uint64_t quota)
{
    const bool has_room = upload->size <= left_of(quotas, upload, quota);

    /* A file that no desk could save doesn't show that this one is full. */
    if (!has_room && upload->size <= quota) {
        const uint64_t needed = upload->size + (quotas->team_quota - quota);

        store_memo_save(
            quotas->ledger, memo_of("refused", &upload->team).text,
            (struct assay_bytes){(const uint8_t *)&needed, sizeof(needed)});
    }
    return has_room;
}

/* By default, the operator's own desks may save any number of ordinary files.
 */
static bool binds_all_files(const struct web_quotas *quotas,
                            const struct assay_id *team)
{
    struct store_view *view = NULL;
    const bool binds =
        quotas->binds_own_desks ||
        store_view_begin(quotas->ledger, STORE_NOW, &view) != ASSAY_OK ||
        store_hosted_is_guest(view, team);

    store_view_end(view);
    return binds;
}

/* Large recordings leave a tenth of a quota to other files. */
static uint64_t share_for_media(uint64_t quota)
{
    return quota - quota / 10;
}

struct web_quotas *web_quotas_new(struct store_ledger *ledger)
{
    struct web_quotas *quotas = calloc(1, sizeof(*quotas));

    if (quotas != NULL) {
        quotas->ledger = ledger;
        quotas->team_quota = UINT64_MAX;
        (void)pthread_mutex_init(&quotas->lock, NULL);
    }
    return quotas;
}

void web_quotas_free(struct web_quotas *quotas)
{
    if (quotas == NULL) {
        return;
    }
    for (size_t i = 0; i < quotas->count; i++) {
        free(quotas->accounts[i].files);
    }
    free(quotas->accounts);
    (void)pthread_mutex_destroy(&quotas->lock);
    free(quotas);
}

void web_quotas_set(struct web_quotas *quotas,
                    const struct web_desk_limits *limits)
{
    quotas->quota = limits->quota;
    quotas->team_quota = limits->team_quota;
    quotas->binds_own_desks = limits->is_team_quota_set;
}

uint64_t web_quota_left(struct web_quotas *quotas,
                        const struct store_upload *upload)
{
    const uint64_t quota = share_for_media(quotas->quota);
    uint64_t used = 0;

    if (upload->size <= ASSAY_CAPTURE_MAX) {
        const bool has_room = !binds_all_files(quotas, &upload->team) ||
                              fits(quotas, upload, quotas->team_quota);

        return has_room ? UINT64_MAX : 0;
    }
    if (store_captures_usage(quotas->ledger, &used) != ASSAY_OK ||
        used >= quota ||
        !fits(quotas, upload, share_for_media(quotas->team_quota))) {
        return 0;
    }
    return quota - used;
}

void web_quota_charge(struct web_quotas *quotas,
                      const struct store_upload *uploads, size_t count)
{
    if (count == 0 || (uploads->size <= ASSAY_CAPTURE_MAX &&
                       !binds_all_files(quotas, &uploads->team))) {
        return;
    }
    (void)pthread_mutex_lock(&quotas->lock);
    struct account *account = account_of(quotas, &uploads->team);

    if (account != NULL) {
        for (size_t i = 0; i < count; i++) {
            add_file(account, &uploads[i]);
        }
        save_unsigned(quotas->ledger, account);
    }
    (void)pthread_mutex_unlock(&quotas->lock);
    store_memo_remove(quotas->ledger, memo_of("refused", &uploads->team).text);
}

bool web_quota_is_full(struct store_ledger *ledger,
                       const struct web_desk_limits *limits,
                       const struct store_usage *usage, uint64_t *used_out)
{
    const struct web_quotas quotas = {
        .ledger = ledger, .binds_own_desks = limits->is_team_quota_set};
    struct account account = {.team = usage->team};
    struct assay_buffer refused = {0};
    uint64_t needed = 0;

    if (store_memo_load(ledger, memo_of("refused", &usage->team).text,
                        &refused) &&
        refused.len == sizeof(needed)) {
        memcpy(&needed, refused.data, sizeof(needed));
    }
    assay_buffer_clear(&refused);
    if (needed < limits->team_quota / 20 &&
        binds_all_files(&quotas, &usage->team)) {
        needed = limits->team_quota / 20;
    }
    if (needed == 0) {
        return false;
    }
    load_unsigned(ledger, &account);
    *used_out = usage->size + count_unsigned(ledger, &account) +
                website_unsigned_size(ledger, &usage->team);
    free(account.files);
    return *used_out + needed > limits->team_quota;
}

bool web_quota_admits_desk(const struct web_quotas *quotas, bool is_guest,
                           uint64_t size)
{
    return !(is_guest || quotas->binds_own_desks) || size <= quotas->team_quota;
}

uint64_t web_quota_room(struct web_desk_call *call)
{
    struct web_quotas *quotas = call->desk->quotas;
    const struct store_upload page = {.team = call->me.team,
                                      .size = ASSAY_CAPTURE_MAX,
                                      .now_s = call->request->now_s};
    const uint64_t on_disk = store_uploads_room(quotas->ledger);
    const uint64_t left = binds_all_files(quotas, &page.team)
                              ? left_of(quotas, &page, quotas->team_quota)
                              : UINT64_MAX;

    return left < on_disk ? left : on_disk;
}

uint64_t web_quota_visit_room(const struct web_quotas *quotas,
                              const struct assay_id *team)
{
    const uint64_t on_disk = store_uploads_room(quotas->ledger);
    const uint64_t quota = quotas->team_quota;
    struct account account = {.team = *team, .size = quota};

    if (!binds_all_files(quotas, team)) {
        return on_disk;
    }
    account.visits_size = website_unsigned_size(quotas->ledger, team);
    load_unsigned(quotas->ledger, &account);
    recount(quotas->ledger, &account, 0);
    free(account.files);
    const uint64_t left = account.size < quota ? quota - account.size : 0;

    return left < on_disk ? left : on_disk;
}

struct web_quota_option web_quota_option(uint64_t room)
{
    struct web_quota_option option;

    (void)snprintf(option.text, sizeof(option.text), "--max-bytes=%" PRIu64,
                   room);
    return option;
}

enum assay_err web_quota_check_disk(struct web_desk_call *call, uint64_t size)
{
    return size > store_uploads_room(call->desk->ledger)
               ? web_quota_explain(call, ASSAY_E_FULL)
               : ASSAY_OK;
}

enum assay_err web_quota_check(struct web_desk_call *call, uint64_t size)
{
    struct web_quotas *quotas = call->desk->quotas;
    const struct store_upload upload = {
        .team = call->me.team, .size = size, .now_s = call->request->now_s};

    web_desk_end_view(call);
    if (binds_all_files(quotas, &upload.team) &&
        !fits(quotas, &upload, quotas->team_quota)) {
        return web_quota_explain(call, ASSAY_E_LIMIT);
    }
    return web_quota_check_disk(call, size);
}

enum assay_err web_quota_explain(struct web_desk_call *call, enum assay_err err)
{
    if (err != ASSAY_E_LIMIT && err != ASSAY_E_FULL) {
        return err;
    }
    return web_desk_refuse(
        call, WEB_NO_ROOM_FOR_FILE,
        err == ASSAY_E_LIMIT
            ? "This file is beyond the quota for saved files. Erase files that "
              "you don't need, or ask the node's operator to raise the quota."
            : "The node's disk has no room for this file. Tell its operator.");
}
