/* SPDX-License-Identifier: Apache-2.0 */
#include "notice_text.h"

#include "../app_messages.h"
#include "present/inbox/rows.h"
#include "store/teams/hosted.h"
#include "store/teams/profile.h"

struct writer {
    const json_t *messages;
    char app_url[NOTICE_ADDRESS_SIZE]; /* Empty if it is not known. */
    struct notice_text *text;
};

static const char *message(const struct writer *writer, const char *key)
{
    const char *text =
        json_string_value(json_object_get(writer->messages, key));

    return text != nullptr ? text : key;
}

static void set_title(const struct writer *writer, const char *key)
{
    (void)snprintf(writer->text->title, sizeof(writer->text->title), "%s",
                   message(writer, key));
}

static void add_line(const struct writer *writer, const char *line)
{
    assay_buffer_add(&writer->text->body, assay_bytes_of(line));
    assay_buffer_add_byte(&writer->text->body, '\n');
}

static void add_link(const struct writer *writer, const char *route)
{
    if (writer->app_url[0] != '\0') {
        assay_buffer_add(&writer->text->body, assay_bytes_of(writer->app_url));
        assay_buffer_add_byte(&writer->text->body, '#');
        add_line(writer, route);
    }
}

static void add_kind(const struct writer *writer,
                     const struct present_inbox_item *example, size_t count)
{
    char route[PRESENT_INBOX_ROUTE_SIZE] = "today";
    char line[256];

    if (count == 1) {
        present_inbox_route(example, route);
    }
    (void)snprintf(line, sizeof(line), "%s: %zu",
                   present_message(writer->messages, "inbox.",
                                   present_inbox_kind_name(example->kind)),
                   count);
    add_line(writer, line);
    add_link(writer, route);
}

static void add_action(const struct writer *writer,
                       const struct web_notice_summary *summary,
                       enum present_action action)
{
    bool has_heading = false;

    for (size_t i = 0; i < PRESENT_INBOX_KIND_COUNT; i++) {
        if (summary->counts[action][i] == 0) {
            continue;
        }
        if (!has_heading && writer->text->body.len > 0) {
            add_line(writer, "");
        }
        if (!has_heading) {
            add_line(writer, present_message(writer->messages, "inbox.action.",
                                             present_action_name(action)));
        }
        has_heading = true;
        add_kind(writer, summary->examples[action][i],
                 summary->counts[action][i]);
    }
}

static void set_desk(const struct present_desk *desk, struct notice_text *text)
{
    struct assay_profile profile = {0};

    if (store_team_profile(desk->view, &desk->team, &profile) != ASSAY_OK) {
        return;
    }
    for (size_t i = 0; i < profile.name.len && i < ASSAY_NAME_MAX; i++) {
        const uint8_t byte = profile.name.data[i];

        text->desk[i] = (char)(byte < ' ' ? ' ' : byte);
    }
}

static void write_notice(const struct writer *writer,
                         const struct notice_channel *channel,
                         const struct web_notice_summary *summary)
{
    if (channel->wants_test) {
        set_title(writer, "notice.test");
        add_line(writer, message(writer, "notice.test.text"));
        add_link(writer, "today");
        return;
    }
    set_title(writer, "notice.title");
    for (enum present_action action = 0; action < PRESENT_ACTION_COUNT;
         action++) {
        add_action(writer, summary, action);
    }
    if (!notice_channel_is_webhook(channel)) {
        add_line(writer, "");
        add_line(writer, message(writer, "notice.stop"));
    }
}

enum assay_err web_notice_write(const struct present_desk *desk,
                                const struct notice_channel *channel,
                                const struct web_notice_summary *summary,
                                struct notice_text *text)
{
    const struct assay_bytes room = store_hosted_address(desk->view);
    struct writer writer = {.messages = web_app_messages(channel->lang),
                            .text = text};

    if (writer.messages == nullptr) {
        return ASSAY_E_NOMEM;
    }
    if (room.len > 0) {
        (void)snprintf(writer.app_url, sizeof(writer.app_url), "%.*sdesk/",
                       (int)room.len, (const char *)room.data);
    } else {
        memcpy(writer.app_url, channel->app_url, sizeof(writer.app_url));
    }
    /* An address that is not confirmed gets no word that the desk chose. */
    if (channel->code[0] != '\0') {
        set_title(&writer, "notice.code");
        add_line(&writer, channel->code);
        add_line(&writer, message(&writer, "notice.code.text"));
        add_link(&writer, "settings");
    } else {
        set_desk(desk, text);
        write_notice(&writer, channel, summary);
    }
    return assay_buffer_err(&text->body);
}
