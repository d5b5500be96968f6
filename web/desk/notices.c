/* SPDX-License-Identifier: Apache-2.0 */
#include "notices.h"

#include "call.h"
#include "notice_text.h"
#include "present/desk/notes.h"

#include <stdlib.h>

/* A new item waits for others, and for a member who has the app open. */
#define BUNDLE_S 60

/* Between two notices of a channel. Any reader can cause one. */
#define GAP_S 300

/* The pause after a failure doubles from the first to the second. */
#define RETRY_S 60
#define RETRY_MAX_S 3600

struct round {
    const struct web_notice_query *query;
    const struct present_desk *desk;
    struct fmt_doc doc;
    struct present_inbox inbox;
    struct present_inbox remembered;
    struct web_notice *notice;
    bool has_notice;
    bool has_changed;
};

static bool is_due(const struct notice_channel *channel, uint64_t now_s)
{
    const bool was_clock_set_back = channel->due_s > now_s + RETRY_MAX_S;

    return channel->wants_test || was_clock_set_back ||
           (channel->due_s != 0 && channel->due_s <= now_s);
}

static uint64_t retry_pause_s(uint64_t attempt_count)
{
    uint64_t pause_s = RETRY_S;

    for (uint64_t i = 0; i < attempt_count && pause_s < RETRY_MAX_S; i++) {
        pause_s *= 2;
    }
    return pause_s < RETRY_MAX_S ? pause_s : RETRY_MAX_S;
}

/* Returns the keys of all items for a channel, and sums up the new ones. The
 * webhook has no member, and gets everybody's. */
static json_t *summarise(struct round *round,
                         const struct notice_channel *channel,
                         const struct assay_authority *member,
                         struct web_notice_summary *summary)
{
    json_t *keys = fmt_doc_object(&round->doc);

    for (size_t i = 0; channel->code[0] == '\0' && i < round->inbox.count;
         i++) {
        const struct present_inbox_item *item = &round->inbox.items[i];

        if (item->is_quiet ||
            (member != NULL &&
             !present_inbox_is_for(round->desk->view, item, member))) {
            continue;
        }
        fmt_doc_put_bool(&round->doc, keys, item->key, true);
        if (json_object_get(channel->delivered, item->key) == NULL) {
            const enum present_action action = present_inbox_action(item);

            summary->total++;
            summary->counts[action][item->kind]++;
            summary->examples[action][item->kind] = item;
        }
    }
    /* A condition from before a restart must not cause a second notice. */
    for (size_t i = 0; i < round->remembered.count; i++) {
        const char *key = round->remembered.items[i].key;

        if (json_object_get(channel->delivered, key) != NULL) {
            fmt_doc_put_bool(&round->doc, keys, key, true);
        }
    }
    return keys;
}

/* An item that comes back is new again. */
static void forget_finished(struct round *round, json_t *delivered,
                            const json_t *waiting)
{
    void *at = json_object_iter(delivered);

    while (at != NULL) {
        const char *key = json_object_iter_key(at);

        at = json_object_iter_next(delivered, at);
        if (json_object_get(waiting, key) == NULL) {
            (void)json_object_del(delivered, key);
            round->has_changed = true;
        }
    }
}

static void set_due(struct round *round, struct notice_channel *channel,
                    bool has_news)
{
    const uint64_t bundled_s = round->query->now_s + BUNDLE_S;
    const uint64_t spaced_s = channel->notified_s + GAP_S;

    if (has_news && channel->due_s == 0) {
        channel->due_s = bundled_s > spaced_s ? bundled_s : spaced_s;
        round->has_changed = true;
    } else if (!has_news && channel->due_s != 0) {
        channel->due_s = 0;
        channel->attempt_count = 0;
        round->has_changed = true;
    }
}

static enum assay_err update(struct round *round,
                             struct notice_channel *channel,
                             const struct assay_authority *member)
{
    const uint64_t now_s = round->query->now_s;
    struct web_notice_summary summary = {.total = 0};
    json_t *keys = summarise(round, channel, member, &summary);

    forget_finished(round, channel->delivered, keys);
    set_due(round, channel, summary.total > 0);
    if (round->has_notice || !is_due(channel, now_s)) {
        json_decref(keys);
        return ASSAY_OK;
    }
    if (!channel->wants_test) {
        channel->due_s = now_s + retry_pause_s(channel->attempt_count++);
    }
    round->has_notice = true;
    round->has_changed = true;
    round->notice->team = round->query->team;
    round->notice->channel = *channel;
    round->notice->channel.delivered = keys;
    return web_notice_write(round->desk, channel, &summary,
                            &round->notice->text);
}

static enum assay_err update_mail(struct round *round,
                                  struct notice_channels *channels,
                                  struct notice_channel *channel)
{
    const struct store_log_query query = {&channels->team, &channel->member};
    const struct assay_authority *member = NULL;
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = present_note_find_member(
        round->desk->view, &channels->team, &channel->member, &member);

    if (err != ASSAY_OK) {
        return err;
    }
    if (member != NULL) {
        return update(round, channel, member);
    }
    /* Nothing is sent while the address waits for the member's new key. */
    if (round->query->now_s < channel->kept_until_s) {
        round->has_changed |= channel->wants_test;
        channel->wants_test = false;
        set_due(round, channel, false);
        return ASSAY_OK;
    }
    /* A key without any log has joined since the view began. */
    err = store_log_next_of(round->desk->view, &query, &after, &log);
    if (err == ASSAY_OK) {
        notice_channels_remove(channels, channel);
        round->has_changed = true;
    }
    return assay_allow_not_found(err);
}

static enum assay_err update_all(struct round *round)
{
    struct notice_channels channels;
    enum assay_err err = notice_channels_lock(round->desk->ledger,
                                              &round->query->team, &channels);

    for (size_t i = channels.count; err == ASSAY_OK && i-- > 0;) {
        struct notice_channel *channel = &channels.list[i];
        const bool is_webhook = notice_channel_is_webhook(channel);

        if (is_webhook == round->query->is_webhook) {
            err = is_webhook ? update(round, channel, NULL)
                             : update_mail(round, &channels, channel);
        }
    }
    if (err == ASSAY_OK && round->doc.has_failed) {
        err = ASSAY_E_NOMEM;
    }
    if (err == ASSAY_OK && round->has_changed) {
        err = notice_channels_save(&channels);
    }
    notice_channels_close(&channels);
    return err;
}

/* ASSAY_E_NOT_FOUND if the inbox need not be read. */
static enum assay_err find_work(struct store_ledger *ledger,
                                const struct web_notice_query *query)
{
    struct notice_channels channels;
    const enum assay_err err =
        notice_channels_read(ledger, &query->team, &channels);
    bool has_work = false;

    for (size_t i = 0; i < channels.count; i++) {
        has_work |=
            notice_channel_is_webhook(&channels.list[i]) == query->is_webhook &&
            (query->looks_for_news || is_due(&channels.list[i], query->now_s));
    }
    notice_channels_close(&channels);
    return err == ASSAY_OK && !has_work ? ASSAY_E_NOT_FOUND : err;
}

static void note_arrival(struct notice_channel *channel,
                         const struct notice_channel *sent, uint64_t now_s)
{
    if (!sent->wants_test) {
        json_decref(channel->delivered);
        channel->delivered = json_incref(sent->delivered);
        channel->notified_s = now_s;
        channel->due_s = 0;
    } else if (channel->attempt_count > 0) {
        channel->due_s = now_s; /* The test shows that a retry will work. */
    }
    channel->attempt_count = 0;
}

enum assay_err web_notice_next(struct web_desk *desk,
                               const struct web_notice_query *query,
                               struct web_notice *notice)
{
    struct present_desk own = {
        .ledger = desk->ledger, .team = query->team, .now_s = query->now_s};
    struct round round = {.query = query,
                          .desk = &own,
                          .inbox.desk = &own,
                          .remembered.desk = &own,
                          .notice = notice};
    enum assay_err err = find_work(desk->ledger, query);

    if (err == ASSAY_OK) {
        err = present_desk_begin(&own);
    }
    /* First, so that a condition that returns meanwhile is in either list. */
    if (err == ASSAY_OK) {
        err = present_inbox_read_remembered(&round.remembered);
    }
    if (err == ASSAY_OK) {
        err = present_inbox_read(&round.inbox, desk->inboxes);
    }
    if (err == ASSAY_OK) {
        err = update_all(&round);
    }
    free(round.inbox.items);
    free(round.remembered.items);
    present_desk_end(&own);
    if (err != ASSAY_OK) {
        web_notice_clear(notice);
        return err;
    }
    return round.has_notice ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

enum assay_err web_notice_end(struct store_ledger *ledger,
                              const struct web_notice *notice,
                              struct notice_result result, uint64_t now_s)
{
    const struct notice_channel *sent = &notice->channel;
    struct notice_channels channels;
    enum assay_err err = notice_channels_lock(ledger, &notice->team, &channels);
    struct notice_channel *channel =
        notice_channels_find(&channels, &sent->member);

    /* A member may have set the channel anew meanwhile. */
    if (err == ASSAY_OK && channel != NULL &&
        strcmp(channel->address, sent->address) == 0 &&
        (channel->code[0] == '\0' || strcmp(channel->code, sent->code) == 0)) {
        channel->result = result;
        channel->result_s = now_s;
        channel->wants_test &= !sent->wants_test;
        if (result.failure == NOTICE_DELIVERED) {
            note_arrival(channel, sent, now_s);
        }
        err = notice_channels_save(&channels);
    }
    notice_channels_close(&channels);
    return err;
}

void web_notice_clear(struct web_notice *notice)
{
    json_decref(notice->channel.delivered);
    assay_buffer_clear(&notice->text.body);
    memset(notice, 0, sizeof(*notice));
}
