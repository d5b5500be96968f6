/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox.h"

#include "../desk/notes.h"
#include "cache.h"
#include "protocol/rules/holding.h"
#include "sources.h"
#include "store/damaged.h"
#include "store/lists.h"
#include "store/refs.h"
#include "store/view_rules.h"
#include "system/array.h"

#include <sodium.h>

/* How far back a source looks, among the ledger's records of one kind. */
constexpr size_t LOOKED_AT_MAX = 20000;

enum audience {
    EVERYBODY,
    EDITORS,
    PUBLISHERS,
    APPROVERS,
    AUTHOR,
    AUTHOR_AND_EDITORS
};

/* Where a note closes an item. One on the claim lapses with a new wording. */
enum dismissal { NEVER, ON_CLAIM, ON_SUBJECT };

static const char *const action_names[PRESENT_ACTION_COUNT] = {
    "remove", "choose", "approve", "publish", "answer", "look-again", "repair"};

static const struct {
    const char *name;
    enum present_action action;
    enum audience audience;
    enum dismissal dismissal;
    const char *explanation;
} kinds[PRESENT_INBOX_KIND_COUNT] = {
    [PRESENT_INBOX_FALLEN] = {"fallen", PRESENT_PUBLISH, AUTHOR_AND_EDITORS,
                              ON_SUBJECT, "inbox.fallen."},
    [PRESENT_INBOX_TAKE_DOWN] = {"take-down", PRESENT_REMOVE, EDITORS,
                                 ON_SUBJECT, nullptr},
    [PRESENT_INBOX_WITHDRAWN] = {"withdrawn", PRESENT_REMOVE,
                                 AUTHOR_AND_EDITORS, ON_SUBJECT,
                                 "inbox.why.withdrawn"},
    [PRESENT_INBOX_CANCELLED] = {"cancelled", PRESENT_PUBLISH, EDITORS,
                                 ON_CLAIM, "inbox.cancelled."},
    [PRESENT_INBOX_LATE] = {"late", PRESENT_CHOOSE, EDITORS, ON_CLAIM, "late."},
    [PRESENT_INBOX_CONCURRENT] = {"concurrent", PRESENT_CHOOSE, PUBLISHERS,
                                  ON_SUBJECT, "unsettled."},
    [PRESENT_INBOX_OVERTAKEN] = {"overtaken", PRESENT_CHOOSE,
                                 AUTHOR_AND_EDITORS, NEVER, "unsettled."},
    [PRESENT_INBOX_SET_ASIDE] = {"set-aside", PRESENT_CHOOSE,
                                 AUTHOR_AND_EDITORS, ON_SUBJECT, "unsettled."},
    [PRESENT_INBOX_STOPPED] = {"stopped", PRESENT_PUBLISH, PUBLISHERS, NEVER,
                               "inbox.why.stopped"},
    [PRESENT_INBOX_JOIN] = {"join", PRESENT_APPROVE, EDITORS, NEVER, nullptr},
    [PRESENT_INBOX_SENT_BACK] = {"sent-back", PRESENT_LOOK_AGAIN, AUTHOR, NEVER,
                                 nullptr},
    [PRESENT_INBOX_REWORDED] = {"reworded", PRESENT_LOOK_AGAIN, AUTHOR, NEVER,
                                nullptr},
    [PRESENT_INBOX_APPROVAL] = {"approval", PRESENT_APPROVE, APPROVERS, NEVER,
                                nullptr},
    [PRESENT_INBOX_NO_APPROVER] = {"no-approver", PRESENT_REPAIR, EDITORS,
                                   NEVER, nullptr},
    [PRESENT_INBOX_PUBLISH] = {"publish", PRESENT_PUBLISH, PUBLISHERS, NEVER,
                               nullptr},
    [PRESENT_INBOX_IMPORT_WAITS] = {"import-waits", PRESENT_CHOOSE, PUBLISHERS,
                                    ON_SUBJECT, "inbox.import-waits."},
    [PRESENT_INBOX_REPORT] = {"report", PRESENT_ANSWER, EVERYBODY, NEVER,
                              nullptr},
    [PRESENT_INBOX_OBJECTION] = {"objection", PRESENT_ANSWER, PUBLISHERS,
                                 ON_CLAIM, "inbox.objection."},
    [PRESENT_INBOX_CHANGED] = {"changed", PRESENT_LOOK_AGAIN, PUBLISHERS,
                               ON_CLAIM, "check-change."},
    [PRESENT_INBOX_REPORTED] = {"reported", PRESENT_REMOVE, PUBLISHERS,
                                ON_SUBJECT, "inbox.reported."},
    [PRESENT_INBOX_CONTRADICTION] = {"contradiction", PRESENT_LOOK_AGAIN,
                                     PUBLISHERS, ON_CLAIM, nullptr},
    [PRESENT_INBOX_PAGE_NOTICE] = {"page-notice", PRESENT_LOOK_AGAIN,
                                   PUBLISHERS, ON_SUBJECT,
                                   "inbox.page-notice."},
    [PRESENT_INBOX_STALE] = {"stale", PRESENT_LOOK_AGAIN, PUBLISHERS, ON_CLAIM,
                             "stale."},
    [PRESENT_INBOX_SENDER] = {"sender", PRESENT_REMOVE, EDITORS, ON_CLAIM,
                              "inbox.why.sender"},
    [PRESENT_INBOX_QUOTE_DIFFERS] = {"quote-differs", PRESENT_LOOK_AGAIN,
                                     PUBLISHERS, ON_CLAIM,
                                     "inbox.why.quote-differs"},
    [PRESENT_INBOX_REVISITED] = {"revisited", PRESENT_LOOK_AGAIN, PUBLISHERS,
                                 ON_SUBJECT, "inbox.revisited."},
    [PRESENT_INBOX_LENT] = {"lent", PRESENT_LOOK_AGAIN, PUBLISHERS, ON_CLAIM,
                            "inbox.lent."},
    [PRESENT_INBOX_NOT_ARRIVED] = {"not-arrived", PRESENT_REPAIR, PUBLISHERS,
                                   ON_SUBJECT, nullptr},
    [PRESENT_INBOX_PARTNER] = {"partner", PRESENT_APPROVE, EDITORS, NEVER,
                               nullptr},
    [PRESENT_INBOX_LEFT] = {"left", PRESENT_REPAIR, EDITORS, NEVER,
                            "inbox.left."},
    [PRESENT_INBOX_WEBSITE] = {"website", PRESENT_PUBLISH, PUBLISHERS,
                               ON_SUBJECT, nullptr},
    [PRESENT_INBOX_UNDELIVERED] = {"undelivered", PRESENT_REPAIR, EDITORS,
                                   NEVER, "notices.failure."},
    [PRESENT_INBOX_CONDITION] = {"condition", PRESENT_REPAIR, EDITORS,
                                 ON_SUBJECT, "condition."},
};

/* The causes that call for another action than the rest of their kind. */
static const struct {
    enum present_inbox_kind kind;
    enum present_action action;
    const char *cause;
} exceptions[] = {
    {PRESENT_INBOX_FALLEN, PRESENT_REMOVE, "removal"},
    {PRESENT_INBOX_FALLEN, PRESENT_REMOVE, "blackout"},
    {PRESENT_INBOX_FALLEN, PRESENT_REMOVE, "revocation"},
    {PRESENT_INBOX_FALLEN, PRESENT_LOOK_AGAIN, "removed-check"},
    {PRESENT_INBOX_FALLEN, PRESENT_REPAIR, "by-hand"},
    {PRESENT_INBOX_CANCELLED, PRESENT_REMOVE, "public"},
    {PRESENT_INBOX_OBJECTION, PRESENT_REMOVE, "agreed"},
    {PRESENT_INBOX_REPORTED, PRESENT_LOOK_AGAIN, "corrected"},
};

/* Fallen work comes first, for has_only_fallen. */
static const struct present_inbox_source sources[] = {
    {present_inbox_add_fallen, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_drafts, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_take_downs, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_retractions, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_late, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_unsettled, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_lent, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_objections, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_findings, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_page_notices, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_stale, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_senders, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_quotes, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_changed, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_reported, PRESENT_INBOX_MAY_LAG},
    {present_inbox_add_not_arrived, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_requests, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_leavers, PRESENT_INBOX_UNTIL_WRITE},
    {present_inbox_add_reports, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_websites, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_pages, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_import_waits, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_undelivered, PRESENT_INBOX_UNCACHED},
    {present_inbox_add_conditions, PRESENT_INBOX_UNCACHED},
};

static bool is_among(struct store_view *view, const struct assay_id *grants,
                     size_t count, const struct assay_authority *member)
{
    for (size_t i = 0; i < count; i++) {
        const struct assay_authority *signer = nullptr;

        if (store_view_authority(view, &grants[i], &signer) == ASSAY_OK &&
            signer != nullptr && assay_validity_same_person(signer, member)) {
            return true;
        }
    }
    return false;
}

static bool is_done(const struct present_desk *desk,
                    const struct present_inbox_item *item)
{
    const struct assay_id *on = present_inbox_done_on(item);
    struct store_row row;
    uint64_t cursor = 0;
    bool is_named = false;

    while (on != nullptr && !is_named &&
           store_refs_next(desk->view, on, ASSAY_KIND_NOTE, &cursor, &row) ==
               ASSAY_OK) {
        json_t *value =
            present_note_value(desk->view, &desk->team, "done", &row);

        is_named = assay_bytes_equal(fmt_doc_text(value, "key"),
                                     assay_bytes_of(item->key)) &&
                   present_inbox_is_for(desk->view, item,
                                        present_note_author(desk->view, &row));
        json_decref(value);
    }
    return is_named;
}

static int compare_items(const void *left, const void *right)
{
    const struct present_inbox_item *a = left;
    const struct present_inbox_item *b = right;

    if (a->kind != b->kind) {
        return system_array_order(a->kind, b->kind);
    }
    return a->order != b->order ? system_array_order(b->order, a->order)
                                : strcmp(a->key, b->key);
}

/* One act of a partner can change a check, its basis and who agrees with it. */
static bool is_told_otherwise(const struct present_inbox *inbox, size_t kept,
                              size_t index)
{
    const struct present_inbox_item *item = &inbox->items[index];

    if (item->kind != PRESENT_INBOX_CONTRADICTION &&
        item->kind != PRESENT_INBOX_STALE) {
        return false;
    }
    for (size_t i = 0; i < kept; i++) {
        const struct present_inbox_item *other = &inbox->items[i];

        if (other->kind == PRESENT_INBOX_CHANGED &&
            assay_id_equal(&other->claim, &item->claim)) {
            return true;
        }
    }
    return false;
}

static void keep_open(struct present_inbox *inbox)
{
    size_t counts[PRESENT_INBOX_KIND_COUNT] = {0};
    size_t kept = 0;

    for (size_t i = 0; i < inbox->count; i++) {
        const struct present_inbox_item item = inbox->items[i];

        if (counts[item.kind] < PRESENT_INBOX_KIND_MAX &&
            !is_told_otherwise(inbox, kept, i) &&
            !is_done(inbox->desk, &item)) {
            counts[item.kind]++;
            inbox->items[kept++] = item;
        }
    }
    inbox->count = kept;
}

enum assay_err present_inbox_read(struct present_inbox *inbox,
                                  struct present_inbox_cache *cache)
{
    const size_t count =
        inbox->has_only_fallen ? 1 : sizeof(sources) / sizeof(sources[0]);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        struct store_fence fence = store_fence_begin(inbox->desk->view);

        /* The other sources still speak, and the last tells of the damage. */
        err = present_inbox_cache_read(cache, &sources[i], inbox);
        err = assay_allow_not_found(store_fence_end(&fence, err));
    }
    if (err == ASSAY_OK && inbox->count > 0) {
        qsort(inbox->items, inbox->count, sizeof(*inbox->items), compare_items);
        keep_open(inbox);
    }
    return inbox->has_failed ? ASSAY_E_NOMEM : err;
}

void present_inbox_add(struct present_inbox *inbox,
                       const struct present_inbox_item *item,
                       struct assay_bytes version)
{
    const struct assay_bytes name = assay_bytes_of(kinds[item->kind].name);
    const struct assay_id *id =
        item->known_as != nullptr ? item->known_as : &item->subject;
    struct present_inbox_item keyed = *item;
    uint8_t hash[ASSAY_HASH_SIZE];
    crypto_hash_sha256_state state;

    crypto_hash_sha256_init(&state);
    crypto_hash_sha256_update(&state, name.data, name.len);
    crypto_hash_sha256_update(&state, id->hash, ASSAY_ID_SIZE);
    crypto_hash_sha256_update(&state, version.data, version.len);
    crypto_hash_sha256_final(&state, hash);
    sodium_bin2hex(keyed.key, sizeof(keyed.key), hash, sizeof(keyed.key) / 2);
    keyed.known_as = nullptr;
    inbox->has_failed |=
        SYSTEM_ARRAY_PUSH(inbox->items, inbox->count, &keyed) != ASSAY_OK;
}

struct present_inbox_item present_inbox_item_of(const struct present_desk *desk,
                                                enum present_inbox_kind kind,
                                                const struct store_row *row)
{
    struct present_wording wording = {};

    (void)present_desk_find_wording(desk, row, &wording);
    return (struct present_inbox_item){.kind = kind,
                                       .order = row->lsn,
                                       .subject = row->record.id,
                                       .claim = wording.current};
}

enum assay_err present_inbox_look_at(struct present_inbox *inbox,
                                     enum assay_kind kind,
                                     present_inbox_look_fn look)
{
    const struct store_list_query query = {
        .list = STORE_LIST_KIND, .kind = kind, .newest_first = true};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < LOOKED_AT_MAX; i++) {
        err = store_list_next(inbox->desk->view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            look(inbox, &row);
        }
    }
    return assay_allow_not_found(err);
}

bool present_inbox_is_for(struct store_view *view,
                          const struct present_inbox_item *item,
                          const struct assay_authority *member)
{
    const bool is_editor = member->role == ASSAY_ROLE_EDITOR;

    switch (kinds[item->kind].audience) {
    case EVERYBODY:
        return true;
    case EDITORS:
        return is_editor;
    case PUBLISHERS:
        return assay_holding_may_release(member);
    case APPROVERS:
        return is_editor &&
               !is_among(view, item->signers, item->signer_count, member);
    case AUTHOR:
        /* Without an author, the work falls to the editors. */
        return item->signer_count == 0
                   ? is_editor
                   : is_among(view, item->signers, 1, member);
    case AUTHOR_AND_EDITORS:
        return is_editor || is_among(view, item->signers, 1, member);
    }
    return false;
}

bool present_inbox_has_claim(const struct present_inbox_item *item)
{
    return sodium_is_zero(item->claim.hash, ASSAY_ID_SIZE) == 0;
}

const struct assay_id *
present_inbox_done_on(const struct present_inbox_item *item)
{
    const enum dismissal dismissal = kinds[item->kind].dismissal;

    if (dismissal == ON_CLAIM && present_inbox_has_claim(item)) {
        return &item->claim;
    }
    return dismissal != NEVER ? &item->subject : nullptr;
}

enum present_action present_inbox_action(const struct present_inbox_item *item)
{
    for (size_t i = 0; i < sizeof(exceptions) / sizeof(exceptions[0]); i++) {
        if (exceptions[i].kind == item->kind && item->cause != nullptr &&
            strcmp(exceptions[i].cause, item->cause) == 0) {
            return exceptions[i].action;
        }
    }
    return kinds[item->kind].action;
}

const char *present_action_name(enum present_action action)
{
    return action_names[action];
}

const char *present_inbox_kind_name(enum present_inbox_kind kind)
{
    return kinds[kind].name;
}

const char *present_inbox_explanation(enum present_inbox_kind kind)
{
    return kinds[kind].explanation;
}

void present_inbox_route(const struct present_inbox_item *item,
                         char route_out[PRESENT_INBOX_ROUTE_SIZE])
{
    const char *screen = item->screen != nullptr ? item->screen : "today";
    char id[ASSAY_ID_TEXT_MAX] = "";

    if (item->is_import || item->kind == PRESENT_INBOX_WEBSITE) {
        screen = item->is_import ? "imported=" : "website=";
        assay_id_format(ASSAY_ID_RECORD, item->subject.hash, id);
    } else if (present_inbox_has_claim(item)) {
        screen = "claim=";
        assay_id_format(ASSAY_ID_CLAIM, item->claim.hash, id);
    }
    (void)snprintf(route_out, PRESENT_INBOX_ROUTE_SIZE, "%s%s", screen, id);
}
