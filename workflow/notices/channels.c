/* SPDX-License-Identifier: Apache-2.0 */
#include "channels.h"

#include "formats/text/json_writer.h"
#include "store/contents.h"
#include "system/array.h"
#include "system/aside.h"
#include "system/lock.h"

#include <errno.h>
#include <sodium.h>
#include <unistd.h>

/* It lies below the reports, where whole backups have it. */
#define FOLDER "notices"

/* Every channel with a full inbox. */
#define FILE_MAX ((size_t)64 * 1024 * 1024)

static const char *const failure_names[NOTICE_FAILURE_COUNT] = {
    [NOTICE_UNREACHABLE] = "unreachable",
    [NOTICE_TIMED_OUT] = "timed-out",
    [NOTICE_REFUSED] = "refused",
    [NOTICE_PRIVATE_ADDRESS] = "private-address",
    [NOTICE_REDIRECTED] = "redirected",
    [NOTICE_NO_TLS] = "no-tls",
    [NOTICE_BAD_LOGIN] = "bad-login",
    [NOTICE_BAD_SETTINGS] = "bad-settings",
};

static uint64_t number_of(const json_t *object, const char *key)
{
    return (uint64_t)json_integer_value(json_object_get(object, key));
}

static void copy_text(const json_t *object, const char *key, char *out,
                      size_t size)
{
    const char *text = json_string_value(json_object_get(object, key));

    (void)snprintf(out, size, "%s", text != NULL ? text : "");
}

static enum assay_err add_channel(struct notice_channels *channels,
                                  const json_t *object)
{
    struct notice_channel channel = {
        .wants_test = json_is_true(json_object_get(object, "wants_test")),
        .delivered = json_object_get(object, "delivered"),
        .due_s = number_of(object, "due"),
        .attempt_count = number_of(object, "attempts"),
        .notified_s = number_of(object, "notified"),
        .result_s = number_of(object, "tried"),
        .kept_until_s = number_of(object, "kept_until"),
        .result.status = number_of(object, "status")};

    (void)fmt_doc_id(object, "member", ASSAY_ID_KEY, channel.member.bytes);
    copy_text(object, "address", channel.address, sizeof(channel.address));
    copy_text(object, "app_url", channel.app_url, sizeof(channel.app_url));
    copy_text(object, "lang", channel.lang, sizeof(channel.lang));
    copy_text(object, "code", channel.code, sizeof(channel.code));
    for (int i = 1; i < NOTICE_FAILURE_COUNT; i++) {
        if (assay_bytes_equal(fmt_doc_text(object, "failure"),
                              assay_bytes_of(failure_names[i]))) {
            channel.result.failure = (enum notice_failure)i;
        }
    }
    const enum assay_err err =
        SYSTEM_ARRAY_PUSH(channels->list, channels->count, &channel);

    if (err == ASSAY_OK) {
        (void)json_incref(channel.delivered);
    }
    return err;
}

static json_t *json_of(struct fmt_doc *doc,
                       const struct notice_channel *channel)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "member", ASSAY_ID_KEY,
                   notice_channel_is_webhook(channel) ? NULL
                                                      : channel->member.bytes);
    fmt_doc_put_word(doc, object, "address", channel->address);
    fmt_doc_put_word(doc, object, "app_url", channel->app_url);
    fmt_doc_put_word(doc, object, "lang", channel->lang);
    fmt_doc_put_word(doc, object, "code", channel->code);
    fmt_doc_put_number(doc, object, "due", channel->due_s);
    fmt_doc_put_number(doc, object, "attempts", channel->attempt_count);
    fmt_doc_put_number(doc, object, "notified", channel->notified_s);
    fmt_doc_put_number(doc, object, "tried", channel->result_s);
    fmt_doc_put_number(doc, object, "kept_until", channel->kept_until_s);
    fmt_doc_put_number(doc, object, "status", channel->result.status);
    fmt_doc_put_word(doc, object, "failure",
                     failure_names[channel->result.failure]);
    fmt_doc_put_bool(doc, object, "wants_test", channel->wants_test);
    fmt_doc_put(doc, object, "delivered",
                channel->delivered != NULL ? json_incref(channel->delivered)
                                           : fmt_doc_object(doc));
    return object;
}

static enum assay_err parse(struct notice_channels *channels,
                            struct assay_bytes text)
{
    json_t *all = json_loadb((const char *)text.data, text.len, 0, NULL);
    const json_t *list = json_object_get(all, "channels");
    enum assay_err err = ASSAY_OK;

    channels->was_damaged =
        !json_is_array(list) || json_is_true(json_object_get(all, "damaged"));
    channels->day = number_of(all, "day");
    channels->test_count = number_of(all, "tests");
    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(list); i++) {
        err = add_channel(channels, json_array_get(list, i));
    }
    json_decref(all);
    return err;
}

static enum assay_err load(struct notice_channels *channels)
{
    struct assay_buffer text = {0};
    char name[ASSAY_ID_TEXT_MAX];
    struct stat status;
    int fd = -1;

    assay_id_format(ASSAY_ID_TEAM, channels->team.hash, name);
    enum assay_err err =
        system_files_open(channels->folder, name, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_load(fd, FILE_MAX, -1, &text);
    }
    if (err == ASSAY_OK) {
        err = parse(channels, assay_buffer_bytes(&text));
    }
    system_files_close(fd);
    assay_buffer_clear(&text);
    return assay_allow_not_found(err);
}

static enum assay_err open_folder(struct store_ledger *ledger, bool makes,
                                  int *folder_out)
{
    int reports = -1;
    enum assay_err err = system_files_subfolder(
        store_ledger_dir(ledger), STORE_PATH_REPORTS, makes, &reports);

    if (err == ASSAY_OK) {
        err = system_files_folder(reports, FOLDER, makes, folder_out);
    }
    system_files_close(reports);
    return err;
}

enum assay_err notice_channels_read(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    struct notice_channels *channels_out)
{
    *channels_out = (struct notice_channels){.team = *team, .folder = -1};
    const enum assay_err err =
        open_folder(ledger, false, &channels_out->folder);

    return err == ASSAY_OK ? load(channels_out) : assay_allow_not_found(err);
}

enum assay_err notice_channels_lock(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    struct notice_channels *channels_out)
{
    *channels_out = (struct notice_channels){.team = *team, .folder = -1};
    const enum assay_err err = open_folder(ledger, true, &channels_out->folder);

    if (err != ASSAY_OK) {
        return err;
    }
    (void)system_lock_wait(channels_out->folder, SYSTEM_LOCK_EXCLUSIVE);
    return load(channels_out);
}

enum assay_err notice_channels_save(const struct notice_channels *channels)
{
    struct fmt_doc doc = {false};
    json_t *all = fmt_doc_object(&doc);
    json_t *list = fmt_doc_list(&doc);
    char name[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < channels->count; i++) {
        fmt_doc_add(&doc, list, json_of(&doc, &channels->list[i]));
    }
    fmt_doc_put(&doc, all, "channels", list);
    fmt_doc_put_number(&doc, all, "day", channels->day);
    fmt_doc_put_number(&doc, all, "tests", channels->test_count);
    fmt_doc_put_bool(&doc, all, "damaged", channels->was_damaged);
    assay_id_format(ASSAY_ID_TEAM, channels->team.hash, name);
    char *text = doc.has_failed ? NULL : json_dumps(all, JSON_COMPACT);
    const enum assay_err err =
        text != NULL
            ? system_aside_replace(channels->folder, name, assay_bytes_of(text))
            : ASSAY_E_NOMEM;

    free(text);
    json_decref(all);
    return err;
}

void notice_channels_close(struct notice_channels *channels)
{
    for (size_t i = 0; i < channels->count; i++) {
        json_decref(channels->list[i].delivered);
    }
    free(channels->list);
    system_lock_release(channels->folder);
    system_files_close(channels->folder);
    *channels = (struct notice_channels){.folder = -1};
}

enum assay_err notice_channels_drop(struct store_ledger *ledger,
                                    const struct assay_id *team)
{
    char name[ASSAY_ID_TEXT_MAX];
    int folder = -1;
    enum assay_err err = open_folder(ledger, false, &folder);

    assay_id_format(ASSAY_ID_TEAM, team->hash, name);
    if (err == ASSAY_OK && unlinkat(folder, name, 0) != 0) {
        err = system_files_err(errno);
    }
    system_files_close(folder);
    return assay_allow_not_found(err);
}

struct notice_channel *
notice_channels_find(const struct notice_channels *channels,
                     const struct assay_key *member)
{
    for (size_t i = 0; i < channels->count; i++) {
        if (assay_key_equal(&channels->list[i].member, member)) {
            return &channels->list[i];
        }
    }
    return NULL;
}

void notice_channels_remove(struct notice_channels *channels,
                            struct notice_channel *channel)
{
    if (channel != NULL) {
        json_decref(channel->delivered);
        memmove(channel, &channels->list[--channels->count], sizeof(*channel));
    }
}

bool notice_channel_is_webhook(const struct notice_channel *channel)
{
    return sodium_is_zero(channel->member.bytes, ASSAY_KEY_SIZE) != 0;
}

const char *notice_failure_name(enum notice_failure failure)
{
    return failure_names[failure];
}
