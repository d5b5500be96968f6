/* SPDX-License-Identifier: Apache-2.0 */
/* The items that come from readers, other desks, newcomers and servers. */
#include "inbox_sources.h"

#include "entries.h"
#include "follow.h"
#include "invitations.h"
#include "news.h"
#include "overview.h"
#include "present/readers/reports.h"
#include "store/chain/basis.h"
#include "store/chain/original.h"
#include "store/desk/stale.h"
#include "store/public/changed_checks.h"
#include "store/teams/hosted.h"
#include "store/teams/partners.h"
#include "store/teams/ties.h"
#include "system/array.h"
#include "workflow/conditions.h"
#include "workflow/notices/channels.h"
#include "workflow/website/website.h"

#include <inttypes.h>
#include <stdlib.h>

struct leavers {
    const struct assay_id *keeper;
    struct web_inbox *inbox;
};

static struct web_inbox_item item_of(struct web_desk_call *call,
                                     enum web_inbox_kind kind,
                                     const struct store_row *row)
{
    struct web_inbox_item item = {
        .kind = kind, .order = row->lsn, .subject = row->record.id};
    struct web_wording wording;

    if (web_entry_find_wording(call, row, &wording)) {
        item.claim = wording.current;
    }
    return item;
}

static enum assay_err add_contradiction(void *inbox,
                                        const struct web_news *news)
{
    const struct web_inbox_item item = {.kind = WEB_INBOX_CONTRADICTION,
                                        .order = news->arrived_lsn,
                                        .subject = news->verdict,
                                        .known_as = &news->unmoved,
                                        .claim = news->claim};

    return news->contradicts ? web_inbox_add(inbox, &item, ASSAY_BYTES_NONE)
                             : ASSAY_OK;
}

static bool may_rest_on(struct store_view *view,
                        const struct store_item *verdict,
                        const struct assay_id *basis)
{
    const struct assay_authority *by = verdict->validity.authority;
    enum store_basis_obstacle obstacle = STORE_BASIS_FITS;

    return by != NULL &&
           store_basis_check(view, basis, &by->team, &obstacle) == ASSAY_OK &&
           obstacle == STORE_BASIS_FITS;
}

/* Sets can_take_over. If the verdict still counts, version_out gets the id of
 * its original's current version. */
static void find_original(struct store_view *view, struct web_inbox_item *item,
                          char version_out[ASSAY_ID_TEXT_MAX])
{
    struct store_original original;
    struct store_item verdict;
    struct store_row row;

    const bool has_current =
        store_item_find(view, &item->subject, &row, &verdict) == ASSAY_OK &&
        store_basis_follow(view, &verdict, &original) == ASSAY_OK &&
        original.has_current;

    item->can_take_over =
        has_current && may_rest_on(view, &verdict, &original.current) &&
        (verdict.basis.is_stale || store_original_outdates(&original) ||
         !assay_record_is_on(&row.record, &item->claim));
    if (has_current && !verdict.basis.is_stale) {
        assay_id_format(ASSAY_ID_RECORD, original.current.hash, version_out);
    }
}

/* A further or worse doubt, or a further correction, makes the verdict wait
 * anew. */
static enum assay_err add_stale(struct web_desk_call *call,
                                const struct store_stale_search *search,
                                const struct store_row *verdict,
                                struct web_inbox *inbox)
{
    struct web_inbox_item item = item_of(call, WEB_INBOX_STALE, verdict);
    char source[ASSAY_ID_TEXT_MAX] = "";
    char version[ASSAY_ID_TEXT_MAX + 64];

    find_original(call->view, &item, source);
    if (search->source != NULL) {
        item.cause = store_doubt_name(search->source->doubt);
        assay_id_format(ASSAY_ID_RECORD, search->source->item.id.hash, source);
    }
    (void)snprintf(version, sizeof(version), "%zu %s %s", search->doubt_count,
                   source, item.cause != NULL ? item.cause : "");
    return web_inbox_add(inbox, &item, assay_bytes_of(version));
}

static enum assay_err add_asking_desks(struct web_desk_call *call,
                                       enum store_partner_sort sort,
                                       struct web_inbox *inbox)
{
    struct store_partner request = {.desk = call->me.team, .sort = sort};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_partner_next(call->view, call->request->now_s,
                                     &request)) == ASSAY_OK) {
        const struct web_inbox_item item = {
            .kind = WEB_INBOX_PARTNER,
            .order = request.time_s,
            .subject = request.team,
            .cause = sort == STORE_ASKS_PARTNER ? "partner" : "alliance"};

        err = web_inbox_add(inbox, &item, assay_bytes_of(item.cause));
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_leaver(void *context, const struct store_tie *tie)
{
    const struct leavers *leavers = context;
    const struct web_inbox_item item = {.kind = WEB_INBOX_LEFT,
                                        .subject = tie->team};

    return tie->has_left && assay_id_equal(&tie->keeper, leavers->keeper)
               ? web_inbox_add(leavers->inbox, &item, ASSAY_BYTES_NONE)
               : ASSAY_OK;
}

/* A website whose state can't be read says so on its own screen. */
static enum assay_err add_website(struct web_desk_call *call,
                                  const struct web_follow *follow,
                                  struct web_inbox *inbox)
{
    struct website *site = NULL;
    struct store_row note;
    uint64_t version = 0;
    char text[24];

    if (website_open(call->desk->ledger, &follow->team, follow->url, &site) ==
        ASSAY_OK) {
        version = website_pending_version(site);
    }
    website_close(site);
    if (version == 0 ||
        store_view_by_lsn(call->view, follow->lsn, &note) != ASSAY_OK) {
        return ASSAY_OK;
    }
    const struct web_inbox_item item = item_of(call, WEB_INBOX_WEBSITE, &note);

    (void)snprintf(text, sizeof(text), "%" PRIu64, version);
    return web_inbox_add(inbox, &item, assay_bytes_of(text));
}

/* A guest hears only of its own partners and websites. Mail that fails has an
 * item already. */
static bool concerns_desk(const struct web_desk_call *call,
                          const struct workflow_condition *condition)
{
    if (workflow_condition_has_desk(condition)) {
        return assay_id_equal(&condition->desk, &call->me.team);
    }
    return condition->kind != WORKFLOW_MAIL &&
           !store_hosted_is_guest(call->view, &call->me.team);
}

static enum assay_err add_condition(const struct web_desk_call *call,
                                    const struct workflow_condition *condition,
                                    struct web_inbox *inbox)
{
    const struct web_inbox_item item = {
        .kind = WEB_INBOX_CONDITION,
        .order = WORKFLOW_CONDITION_COUNT - condition->kind,
        .subject = call->me.team,
        .cause = workflow_condition_words(condition->kind)->name};
    char version[ASSAY_ID_TEXT_MAX + 64];

    (void)snprintf(version, sizeof(version), "%s %s %" PRIu64, item.cause,
                   condition->subject, condition->since_s);
    return web_inbox_add(inbox, &item, assay_bytes_of(version));
}

enum assay_err web_inbox_add_objections(struct web_desk_call *call,
                                        struct web_inbox *inbox)
{
    struct web_objections search = {0};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = web_objections_next(call, &search, &row)) == ASSAY_OK) {
        const struct web_inbox_item item =
            item_of(call, WEB_INBOX_OBJECTION, &row);

        err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    return assay_allow_not_found(err);
}

enum assay_err web_inbox_add_contradictions(struct web_desk_call *call,
                                            struct web_inbox *inbox)
{
    return web_news_each(call, add_contradiction, inbox);
}

enum assay_err web_inbox_add_stale(struct web_desk_call *call,
                                   struct web_inbox *inbox)
{
    struct store_stale_search search = {.view = call->view,
                                        .ledger = call->desk->ledger,
                                        .teams = &call->me.team,
                                        .team_count = 1};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_stale_next(&search, &row)) == ASSAY_OK) {
        err = add_stale(call, &search, &row, inbox);
    }
    store_stale_clear(&search);
    return assay_allow_not_found(err);
}

/* The desk's own rewording waits without a notice: it has just made it. */
static enum assay_err add_changed(struct store_view *view,
                                  const struct store_changed_check *check,
                                  const struct store_row *verdict,
                                  struct web_inbox *inbox)
{
    char current[ASSAY_ID_TEXT_MAX];
    struct web_inbox_item item = {
        .kind = WEB_INBOX_CHANGED,
        .order = verdict->lsn,
        .subject = verdict->record.id,
        .claim = check->wording,
        .is_quiet =
            check->is_desks_claim && check->change >= STORE_CHECK_UNRATED,
        .cause = store_check_change_name(check->change)};

    find_original(view, &item, current);
    return web_inbox_add(inbox, &item, assay_bytes_of(item.cause));
}

enum assay_err web_inbox_add_changed(struct web_desk_call *call,
                                     struct web_inbox *inbox)
{
    struct assay_buffer checks = {0};
    struct store_row row;
    enum assay_err err =
        store_changed_checks_list(call->view, &call->me.team, 1, &checks);
    const struct store_changed_check *list = system_array_items(&checks);

    for (size_t i = 0; err == ASSAY_OK && i < checks.len / sizeof(*list); i++) {
        err = store_view_by_lsn(call->view, list[i].verdict_lsn, &row);
        if (err == ASSAY_OK) {
            err = add_changed(call->view, &list[i], &row, inbox);
        }
    }
    assay_buffer_clear(&checks);
    return err;
}

enum assay_err web_inbox_add_joins(struct web_desk_call *call,
                                   struct web_inbox *inbox)
{
    json_t *requests = fmt_doc_list(&call->doc);
    enum assay_err err = web_invitations_list_requests(call, requests);

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(requests); i++) {
        struct web_inbox_item item = {.kind = WEB_INBOX_JOIN};

        err = web_desk_id(json_object_get(json_array_get(requests, i), "key"),
                          item.subject.hash);
        if (err == ASSAY_OK) {
            err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    json_decref(requests);
    return err;
}

enum assay_err web_inbox_add_partners(struct web_desk_call *call,
                                      struct web_inbox *inbox)
{
    const enum assay_err err =
        add_asking_desks(call, STORE_ASKS_PARTNER, inbox);

    return err == ASSAY_OK ? add_asking_desks(call, STORE_ASKS_MEMBER, inbox)
                           : err;
}

enum assay_err web_inbox_add_leavers(struct web_desk_call *call,
                                     struct web_inbox *inbox)
{
    struct leavers leavers = {&call->me.team, inbox};

    return store_ties_walk(call->view, &call->me.team, add_leaver, &leavers);
}

enum assay_err web_inbox_add_reports(struct web_desk_call *call,
                                     struct web_inbox *inbox)
{
    json_t *reports = fmt_doc_list(&call->doc);
    enum assay_err err =
        present_reports_list(call->desk->ledger, &call->me.team, reports);

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(reports); i++) {
        const json_t *report = json_array_get(reports, i);
        const char *id = json_string_value(json_object_get(report, "id"));
        struct web_inbox_item item = {.kind = WEB_INBOX_REPORT, .order = i};

        (void)snprintf(item.report, sizeof(item.report), "%s", id);
        (void)fmt_doc_id(report, "claim", ASSAY_ID_CLAIM, item.claim.hash);
        err = web_inbox_add(inbox, &item, assay_bytes_of(id));
    }
    json_decref(reports);
    return err;
}

enum assay_err web_inbox_add_websites(struct web_desk_call *call,
                                      struct web_inbox *inbox)
{
    struct web_follow follows[WEB_FOLLOWS_MAX];
    const size_t count = web_follows_find(call->view, &call->me.team, follows);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = add_website(call, &follows[i], inbox);
    }
    return err;
}

enum assay_err web_inbox_add_undelivered(struct web_desk_call *call,
                                         struct web_inbox *inbox)
{
    struct notice_channels channels;
    enum assay_err err =
        notice_channels_read(call->desk->ledger, &call->me.team, &channels);

    if (err != ASSAY_OK || channels.was_damaged) {
        const struct web_inbox_item item = {
            .kind = WEB_INBOX_UNDELIVERED,
            .is_quiet = true,
            .cause = err != ASSAY_OK ? "unreadable" : "damaged"};

        err = web_inbox_add(inbox, &item, assay_bytes_of(item.cause));
    }
    for (size_t i = 0; err == ASSAY_OK && i < channels.count; i++) {
        const struct notice_channel *channel = &channels.list[i];
        struct web_inbox_item item = {
            .kind = WEB_INBOX_UNDELIVERED,
            .is_quiet = true,
            .cause = notice_failure_name(channel->result.failure)};

        memcpy(item.subject.hash, channel->member.bytes, ASSAY_ID_SIZE);
        if (item.cause != NULL && channel->attempt_count > 0) {
            err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    notice_channels_close(&channels);
    return err;
}

enum assay_err web_inbox_add_conditions(struct web_desk_call *call,
                                        struct web_inbox *inbox)
{
    struct workflow_conditions conditions = {NULL, 0};
    enum assay_err err =
        workflow_conditions_read(call->desk->ledger, &conditions);

    for (size_t i = 0; err == ASSAY_OK && i < conditions.count; i++) {
        const struct workflow_condition *condition = &conditions.list[i];

        if (workflow_condition_is_lasting(condition, call->request->now_s) &&
            concerns_desk(call, condition)) {
            err = add_condition(call, condition, inbox);
        }
    }
    free(conditions.list);
    return err;
}

enum assay_err web_inbox_add_remembered(struct web_desk_call *call,
                                        struct web_inbox *inbox)
{
    struct workflow_conditions conditions = {NULL, 0};
    enum assay_err err =
        workflow_conditions_read_remembered(call->desk->ledger, &conditions);

    for (size_t i = 0; err == ASSAY_OK && i < conditions.count; i++) {
        err = add_condition(call, &conditions.list[i], inbox);
    }
    free(conditions.list);
    return err;
}
