/* SPDX-License-Identifier: Apache-2.0 */
/* What concerns the desk itself: its members, its partners and its server. */
#include "sources.h"

#include "store/teams/hosted.h"
#include "store/teams/partners.h"
#include "store/teams/separations.h"
#include "store/teams/ties.h"
#include "workflow/conditions.h"
#include "workflow/notices/channels.h"
#include "workflow/partners/joining.h"

#include <inttypes.h>
#include <stdlib.h>

/* Where an editor can see more of a condition. */
static const char *const screens[WORKFLOW_CONDITION_COUNT] = {
    [WORKFLOW_PARTNER_AWAY] = "partners",
    [WORKFLOW_ALLIANCE_AWAY] = "partners",
    [WORKFLOW_ALLIANCE_ENDED] = "partners",
    [WORKFLOW_WEBSITE] = "import"};

static enum assay_err add_joins(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct present_inbox_item item = {.kind = PRESENT_INBOX_JOIN};
    json_t *requests = json_array();
    const enum assay_err err = requests == nullptr
                                   ? ASSAY_E_NOMEM
                                   : partners_join_list(desk->view, desk->now_s,
                                                        &desk->team, requests);

    for (size_t i = 0; i < json_array_size(requests); i++) {
        if (fmt_doc_id(json_array_get(requests, i), "key", ASSAY_ID_KEY,
                       item.subject.hash)) {
            present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    json_decref(requests);
    return err;
}

static enum assay_err add_asking_desks(struct present_inbox *inbox,
                                       enum store_partner_sort sort)
{
    const struct present_desk *desk = inbox->desk;
    struct store_partner request = {.desk = desk->team, .sort = sort};
    enum assay_err err;

    while ((err = store_partner_next(desk->view, desk->now_s, &request)) ==
           ASSAY_OK) {
        const struct present_inbox_item item = {
            .kind = PRESENT_INBOX_PARTNER,
            .order = request.time_s,
            .subject = request.team,
            .cause = sort == STORE_ASKS_PARTNER ? "partner" : "alliance",
            .screen = "partners"};

        present_inbox_add(inbox, &item, assay_bytes_of(item.cause));
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_leaver(void *context, const struct store_tie *tie)
{
    struct present_inbox *inbox = context;
    const struct present_desk *desk = inbox->desk;
    const bool is_partner = tie->sort == STORE_TIE_PARTNER;
    const struct present_inbox_item item = {.kind = PRESENT_INBOX_LEFT,
                                            .subject = tie->team,
                                            .cause = is_partner ? "partner"
                                                                : "alliance",
                                            .screen = "partners"};
    const bool has_left =
        is_partner
            ? store_separation_has_parted(desk->view, &tie->team, &desk->team)
            : tie->has_left && assay_id_equal(&tie->keeper, &desk->team);

    if (has_left) {
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    return ASSAY_OK;
}

/* A guest hears only of its own partners and websites. Mail that fails has an
 * item already. */
static bool concerns_desk(const struct present_desk *desk,
                          const struct workflow_condition *condition)
{
    if (workflow_condition_has_desk(condition)) {
        return assay_id_equal(&condition->desk, &desk->team);
    }
    return condition->kind != WORKFLOW_MAIL &&
           !store_hosted_is_guest(desk->view, &desk->team);
}

static void add_condition(const struct workflow_condition *condition,
                          struct present_inbox *inbox)
{
    const struct present_inbox_item item = {
        .kind = PRESENT_INBOX_CONDITION,
        .order = WORKFLOW_CONDITION_COUNT - condition->kind,
        .subject = inbox->desk->team,
        .cause = workflow_condition_words(condition->kind)->name,
        .screen = screens[condition->kind]};
    char version[ASSAY_ID_TEXT_MAX + 64];

    (void)snprintf(version, sizeof(version), "%s %s %" PRIu64, item.cause,
                   condition->subject, condition->since_s);
    present_inbox_add(inbox, &item, assay_bytes_of(version));
}

enum assay_err present_inbox_add_requests(struct present_inbox *inbox)
{
    enum assay_err err = add_joins(inbox);

    if (err == ASSAY_OK) {
        err = add_asking_desks(inbox, STORE_ASKS_PARTNER);
    }
    return err == ASSAY_OK ? add_asking_desks(inbox, STORE_ASKS_MEMBER) : err;
}

enum assay_err present_inbox_add_leavers(struct present_inbox *inbox)
{
    return store_ties_walk(inbox->desk->view, &inbox->desk->team, add_leaver,
                           inbox);
}

enum assay_err present_inbox_find_overdue(const struct present_desk *desk,
                                          struct store_delivery *overdue_out)
{
    const struct store_delivery_question question = {.ledger = desk->ledger,
                                                     .view = desk->unmasked,
                                                     .desk = &desk->team,
                                                     .now_s = desk->now_s};

    return store_delivery_overdue(&question, overdue_out);
}

/* Once it is dismissed, only a newer record that is overdue brings it back. */
enum assay_err present_inbox_add_not_arrived(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    const struct present_inbox_item item = {.kind = PRESENT_INBOX_NOT_ARRIVED,
                                            .subject = desk->team,
                                            .is_quiet = true,
                                            .screen = "partners"};
    struct store_delivery overdue;
    const enum assay_err err = present_inbox_find_overdue(desk, &overdue);

    if (err == ASSAY_OK && overdue.count > 0) {
        const struct assay_id *newest =
            &overdue.tracked[overdue.tracked_count - 1].id;

        present_inbox_add(inbox, &item,
                          (struct assay_bytes){newest->hash, ASSAY_ID_SIZE});
    }
    store_delivery_clear(&overdue);
    return err;
}

enum assay_err present_inbox_add_undelivered(struct present_inbox *inbox)
{
    struct present_inbox_item item = {.kind = PRESENT_INBOX_UNDELIVERED,
                                      .is_quiet = true,
                                      .screen = "settings"};
    struct notice_channels channels;
    const enum assay_err err = notice_channels_read(
        inbox->desk->ledger, &inbox->desk->team, &channels);

    if (err != ASSAY_OK || channels.was_damaged) {
        item.cause = err != ASSAY_OK ? "unreadable" : "damaged";
        present_inbox_add(inbox, &item, assay_bytes_of(item.cause));
    }
    for (size_t i = 0; i < channels.count; i++) {
        const struct notice_channel *channel = &channels.list[i];

        item.cause = notice_failure_name(channel->result.failure);
        memcpy(item.subject.hash, channel->member.bytes, ASSAY_ID_SIZE);
        if (item.cause != nullptr && channel->attempt_count > 0) {
            present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    notice_channels_close(&channels);
    return ASSAY_OK;
}

enum assay_err present_inbox_add_conditions(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct workflow_conditions conditions = {nullptr, 0};
    const enum assay_err err =
        workflow_conditions_read(desk->ledger, &conditions);

    for (size_t i = 0; err == ASSAY_OK && i < conditions.count; i++) {
        const struct workflow_condition *condition = &conditions.list[i];

        if (workflow_condition_is_lasting(condition, desk->now_s) &&
            concerns_desk(desk, condition)) {
            add_condition(condition, inbox);
        }
    }
    free(conditions.list);
    return err;
}

enum assay_err present_inbox_read_remembered(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct workflow_conditions conditions = {nullptr, 0};
    const enum assay_err err =
        workflow_conditions_read_remembered(desk->ledger, &conditions);

    for (size_t i = 0; err == ASSAY_OK && i < conditions.count; i++) {
        add_condition(&conditions.list[i], inbox);
    }
    free(conditions.list);
    return inbox->has_failed ? ASSAY_E_NOMEM : err;
}
