/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox.h"

#include "inbox_cache.h"
#include "inbox_sources.h"
#include "notes.h"
#include "protocol/rules/holding.h"
#include "store/damaged.h"
#include "store/refs.h"
#include "store/view_rules.h"
#include "system/array.h"

#include <sodium.h>

enum audience {
    EVERYBODY,
    EDITORS,
    PUBLISHERS,
    APPROVERS,
    AUTHOR,
    AUTHOR_AND_EDITORS
};

static const struct {
    const char *name;
    const char *screen; /* For an item without a claim. */
    enum audience audience;
    bool may_be_done;
} kinds[WEB_INBOX_KIND_COUNT] = {
    [WEB_INBOX_FALLEN] = {"fallen", "today", AUTHOR_AND_EDITORS, true},
    [WEB_INBOX_TAKE_DOWN] = {"take-down", "today", EDITORS, true},
    [WEB_INBOX_WITHDRAWN] = {"withdrawn", "today", AUTHOR_AND_EDITORS, true},
    [WEB_INBOX_CANCELLED] = {"cancelled", "today", EDITORS, true},
    [WEB_INBOX_LATE] = {"late", "today", EDITORS, true},
    [WEB_INBOX_CONCURRENT] = {"concurrent", "today", PUBLISHERS, true},
    [WEB_INBOX_OVERTAKEN] = {"overtaken", "today", AUTHOR_AND_EDITORS, false},
    [WEB_INBOX_SET_ASIDE] = {"set-aside", "today", AUTHOR_AND_EDITORS, true},
    [WEB_INBOX_STOPPED] = {"stopped", "today", PUBLISHERS, false},
    [WEB_INBOX_JOIN] = {"join", "today", EDITORS, false},
    [WEB_INBOX_SENT_BACK] = {"sent-back", "today", AUTHOR, false},
    [WEB_INBOX_REWORDED] = {"reworded", "today", AUTHOR, false},
    [WEB_INBOX_APPROVAL] = {"approval", "today", APPROVERS, false},
    [WEB_INBOX_NO_APPROVER] = {"no-approver", "today", EDITORS, false},
    [WEB_INBOX_PUBLISH] = {"publish", "today", PUBLISHERS, false},
    [WEB_INBOX_IMPORT_WAITS] = {"import-waits", "today", PUBLISHERS, true},
    [WEB_INBOX_REPORT] = {"report", "today", EVERYBODY, false},
    [WEB_INBOX_OBJECTION] = {"objection", "today", PUBLISHERS, true},
    [WEB_INBOX_CHANGED] = {"changed", "today", PUBLISHERS, true},
    [WEB_INBOX_REPORTED] = {"reported", "today", PUBLISHERS, true},
    [WEB_INBOX_CONTRADICTION] = {"contradiction", "today", PUBLISHERS, true},
    [WEB_INBOX_STALE] = {"stale", "today", PUBLISHERS, true},
    [WEB_INBOX_SENDER] = {"sender", "today", EDITORS, true},
    [WEB_INBOX_QUOTE_DIFFERS] = {"quote-differs", "today", PUBLISHERS, true},
    [WEB_INBOX_LENT] = {"lent", "today", PUBLISHERS, true},
    [WEB_INBOX_NOT_ARRIVED] = {"not-arrived", "partners", PUBLISHERS, true},
    [WEB_INBOX_PARTNER] = {"partner", "partners", EDITORS, false},
    [WEB_INBOX_LEFT] = {"left", "partners", EDITORS, false},
    [WEB_INBOX_WEBSITE] = {"website", "website", PUBLISHERS, true},
    [WEB_INBOX_UNDELIVERED] = {"undelivered", "settings", EDITORS, false},
    [WEB_INBOX_CONDITION] = {"condition", "today", EDITORS, true},
};

static const struct web_inbox_source sources[] = {
    {web_inbox_add_fallen, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_drafts, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_take_downs, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_withdrawn, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_cancelled, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_late, WEB_INBOX_MAY_LAG},
    {web_inbox_add_unsettled, WEB_INBOX_MAY_LAG},
    {web_inbox_add_lent, WEB_INBOX_MAY_LAG},
    {web_inbox_add_objections, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_contradictions, WEB_INBOX_MAY_LAG},
    {web_inbox_add_stale, WEB_INBOX_MAY_LAG},
    {web_inbox_add_senders, WEB_INBOX_MAY_LAG},
    {web_inbox_add_quotes, WEB_INBOX_MAY_LAG},
    {web_inbox_add_changed, WEB_INBOX_MAY_LAG},
    {web_inbox_add_reported, WEB_INBOX_MAY_LAG},
    {web_inbox_add_not_arrived, WEB_INBOX_UNCACHED},
    {web_inbox_add_joins, WEB_INBOX_UNCACHED},
    {web_inbox_add_partners, WEB_INBOX_UNCACHED},
    {web_inbox_add_leavers, WEB_INBOX_UNTIL_WRITE},
    {web_inbox_add_reports, WEB_INBOX_UNCACHED},
    {web_inbox_add_websites, WEB_INBOX_UNCACHED},
    {web_inbox_add_import_waits, WEB_INBOX_UNCACHED},
    {web_inbox_add_undelivered, WEB_INBOX_UNCACHED},
    {web_inbox_add_conditions, WEB_INBOX_UNCACHED},
};

static bool is_among(struct store_view *view, const struct assay_id *grants,
                     size_t count, const struct assay_authority *member)
{
    for (size_t i = 0; i < count; i++) {
        const struct assay_authority *signer = NULL;

        if (store_view_authority(view, &grants[i], &signer) == ASSAY_OK &&
            signer != NULL && assay_validity_same_person(signer, member)) {
            return true;
        }
    }
    return false;
}

static bool is_done(const struct web_desk_call *call,
                    const struct web_inbox_item *item)
{
    const struct assay_id *on = web_inbox_done_on(item);
    struct store_row row;
    uint64_t cursor = 0;
    bool is_named = false;

    while (on != NULL && !is_named &&
           store_refs_next(call->view, on, ASSAY_KIND_NOTE, &cursor, &row) ==
               ASSAY_OK) {
        json_t *value =
            web_note_value(call->view, &call->me.team, "done", &row);

        is_named = assay_bytes_equal(fmt_doc_text(value, "key"),
                                     assay_bytes_of(item->key)) &&
                   web_inbox_is_for(call->view, item,
                                    web_note_author(call->view, &row));
        json_decref(value);
    }
    return is_named;
}

static int compare_items(const void *left, const void *right)
{
    const struct web_inbox_item *a = left;
    const struct web_inbox_item *b = right;

    if (a->kind != b->kind) {
        return system_array_order(a->kind, b->kind);
    }
    return a->order != b->order ? system_array_order(b->order, a->order)
                                : strcmp(a->key, b->key);
}

/* One act of a partner can change a check, its basis and who agrees with it. */
static bool is_told_otherwise(const struct web_inbox *inbox, size_t kept,
                              size_t index)
{
    const struct web_inbox_item *item = &inbox->items[index];

    if (item->kind != WEB_INBOX_CONTRADICTION &&
        item->kind != WEB_INBOX_STALE) {
        return false;
    }
    for (size_t i = 0; i < kept; i++) {
        const struct web_inbox_item *other = &inbox->items[i];

        if (other->kind == WEB_INBOX_CHANGED &&
            assay_id_equal(&other->claim, &item->claim)) {
            return true;
        }
    }
    return false;
}

static void keep_open(const struct web_desk_call *call, struct web_inbox *inbox)
{
    size_t counts[WEB_INBOX_KIND_COUNT] = {0};
    size_t kept = 0;

    for (size_t i = 0; i < inbox->count; i++) {
        const struct web_inbox_item item = inbox->items[i];

        if (counts[item.kind] < WEB_INBOX_KIND_MAX &&
            !is_told_otherwise(inbox, kept, i) && !is_done(call, &item)) {
            counts[item.kind]++;
            inbox->items[kept++] = item;
        }
    }
    inbox->count = kept;
}

enum assay_err web_inbox_read(struct web_desk_call *call,
                              struct web_inbox *inbox)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && i < sizeof(sources) / sizeof(sources[0]); i++) {
        struct store_fence fence = store_fence_begin(call->view);

        /* The other sources still speak, and the last tells of the damage. */
        err = web_inbox_cache_read(call, &sources[i], inbox);
        err = assay_allow_not_found(store_fence_end(&fence, err));
    }
    if (err == ASSAY_OK && inbox->count > 0) {
        qsort(inbox->items, inbox->count, sizeof(*inbox->items), compare_items);
        keep_open(call, inbox);
    }
    return err;
}

enum assay_err web_inbox_add(struct web_inbox *inbox,
                             const struct web_inbox_item *item,
                             struct assay_bytes version)
{
    const struct assay_bytes name = assay_bytes_of(kinds[item->kind].name);
    const struct assay_id *id =
        item->known_as != NULL ? item->known_as : &item->subject;
    struct web_inbox_item keyed = *item;
    uint8_t hash[ASSAY_HASH_SIZE];
    crypto_hash_sha256_state state;

    crypto_hash_sha256_init(&state);
    crypto_hash_sha256_update(&state, name.data, name.len);
    crypto_hash_sha256_update(&state, id->hash, ASSAY_ID_SIZE);
    crypto_hash_sha256_update(&state, version.data, version.len);
    crypto_hash_sha256_final(&state, hash);
    sodium_bin2hex(keyed.key, sizeof(keyed.key), hash, sizeof(keyed.key) / 2);
    keyed.known_as = NULL;
    return SYSTEM_ARRAY_PUSH(inbox->items, inbox->count, &keyed);
}

bool web_inbox_is_for(struct store_view *view,
                      const struct web_inbox_item *item,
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

bool web_inbox_is_for_anybody(const struct web_desk_call *call,
                              const struct web_inbox_item *item)
{
    const struct store_log_query query = {.team = &call->me.team};
    const struct assay_authority *member = NULL;
    uint64_t after = 0;

    while (store_view_next_signer(call->view, &query, &after, &member) ==
           ASSAY_OK) {
        if ((!member->is_root || call->counts_root) &&
            web_inbox_is_for(call->view, item, member)) {
            return true;
        }
    }
    return false;
}

bool web_inbox_has_claim(const struct web_inbox_item *item)
{
    return sodium_is_zero(item->claim.hash, ASSAY_ID_SIZE) == 0;
}

const struct assay_id *web_inbox_done_on(const struct web_inbox_item *item)
{
    if (!kinds[item->kind].may_be_done) {
        return NULL;
    }
    /* These stay closed when their claim gets a new wording. */
    const bool stays_closed =
        item->kind == WEB_INBOX_FALLEN || item->kind == WEB_INBOX_TAKE_DOWN ||
        item->kind == WEB_INBOX_WITHDRAWN ||
        item->kind == WEB_INBOX_IMPORT_WAITS ||
        item->kind == WEB_INBOX_REPORTED ||
        item->kind == WEB_INBOX_CONCURRENT || item->kind == WEB_INBOX_SET_ASIDE;

    return web_inbox_has_claim(item) && !stays_closed ? &item->claim
                                                      : &item->subject;
}

const char *web_inbox_kind_name(enum web_inbox_kind kind)
{
    return kinds[kind].name;
}

void web_inbox_route(const struct web_inbox_item *item,
                     char route_out[WEB_INBOX_ROUTE_SIZE])
{
    const char *screen =
        item->is_import ? "imported" : kinds[item->kind].screen;
    char id[ASSAY_ID_TEXT_MAX] = "";

    if (item->is_import || item->kind == WEB_INBOX_WEBSITE) {
        assay_id_format(ASSAY_ID_RECORD, item->subject.hash, id);
    } else if (web_inbox_has_claim(item)) {
        screen = "claim";
        assay_id_format(ASSAY_ID_CLAIM, item->claim.hash, id);
    }
    (void)snprintf(route_out, WEB_INBOX_ROUTE_SIZE, "%s%s%s", screen,
                   id[0] != '\0' ? "=" : "", id);
}
