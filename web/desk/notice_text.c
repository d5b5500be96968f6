/* SPDX-License-Identifier: Apache-2.0 */
#include "notice_text.h"

#include "../assets.h"
#include "store/teams/profile.h"

struct writer {
    json_t *messages;
    char app_url[NOTICE_ADDRESS_SIZE]; /* Empty if it is not known. */
    struct notice_text *text;
};

static json_t *load_messages(const char *lang)
{
    char path[64];

    (void)snprintf(path, sizeof(path), "desk/messages/%s.json", lang);
    const struct web_asset *asset = web_asset_find(path);

    if (asset == NULL) {
        asset = web_asset_find("desk/messages/en.json");
    }
    return json_loadb((const char *)asset->bytes.data, asset->bytes.len, 0,
                      NULL);
}

static const char *message(const struct writer *writer, const char *key)
{
    const char *text =
        json_string_value(json_object_get(writer->messages, key));

    return text != NULL ? text : key;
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
                     const struct web_inbox_item *example, size_t count)
{
    char route[WEB_INBOX_ROUTE_SIZE] = "today";
    char key[64];
    char line[256];

    if (count == 1) {
        web_inbox_route(example, route);
    }
    (void)snprintf(key, sizeof(key), "inbox.%s",
                   web_inbox_kind_name(example->kind));
    (void)snprintf(line, sizeof(line), "%s: %zu", message(writer, key), count);
    add_line(writer, line);
    add_link(writer, route);
}

static void set_desk(const struct web_desk_call *call, struct notice_text *text)
{
    struct assay_profile profile = {0};

    if (store_team_profile(call->view, &call->me.team, &profile) != ASSAY_OK) {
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
    for (size_t i = 0; i < WEB_INBOX_KIND_COUNT; i++) {
        if (summary->counts[i] > 0) {
            add_kind(writer, summary->examples[i], summary->counts[i]);
        }
    }
    if (!notice_channel_is_webhook(channel)) {
        add_line(writer, "");
        add_line(writer, message(writer, "notice.stop"));
    }
}

enum assay_err web_notice_write(const struct web_desk_call *call,
                                const struct notice_channel *channel,
                                const struct web_notice_summary *summary,
                                struct notice_text *text)
{
    const struct assay_bytes room = store_hosted_address(call->view);
    struct writer writer = {.messages = load_messages(channel->lang),
                            .text = text};

    if (writer.messages == NULL) {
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
        set_desk(call, text);
        write_notice(&writer, channel, summary);
    }
    json_decref(writer.messages);
    return assay_buffer_err(&text->body);
}
