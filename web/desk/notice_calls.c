/* SPDX-License-Identifier: Apache-2.0 */
#include "notice_calls.h"

#include "present/desk/notes.h"
#include "protocol/text.h"
#include "store/url/split.h"
#include "system/array.h"
#include "system/smtp.h"
#include "workflow/notices/channels.h"

#include <sodium.h>

/* Tests and wrong codes of one desk. Each test may go to a stranger. */
#define TESTS_A_DAY 30
#define DAY_S 86400

/* How long a lost key's address waits for the new key: as an invitation does.
 */
#define KEPT_S (7 * (uint64_t)DAY_S)

typedef enum assay_err (*change_fn)(struct web_desk_call *call,
                                    struct notice_channels *channels,
                                    const struct assay_key *owner);

static const struct assay_key webhook = {{0}};

static const char *text_of(const struct web_desk_call *call, const char *key)
{
    const char *text = json_string_value(json_object_get(call->in, key));

    return text != NULL ? text : "";
}

static json_t *json_of(struct fmt_doc *doc,
                       const struct notice_channel *channel)
{
    if (channel == NULL) {
        return json_null();
    }
    const struct assay_bytes address = assay_bytes_of(channel->address);
    json_t *object = fmt_doc_object(doc);

    /* A webhook's path is its secret. */
    fmt_doc_put_text(
        doc, object, "address",
        notice_channel_is_webhook(channel) ? store_url_host(address) : address);
    fmt_doc_put_bool(doc, object, "needs_code", channel->code[0] != '\0');
    fmt_doc_put_bool(doc, object, "is_testing", channel->wants_test);
    fmt_doc_put_number(doc, object, "due", channel->due_s);
    fmt_doc_put_number(doc, object, "tried", channel->result_s);
    fmt_doc_put_word(doc, object, "failure",
                     notice_failure_name(channel->result.failure));
    fmt_doc_put_number(doc, object, "status", channel->result.status);
    return object;
}

static enum assay_err spend_test(struct web_desk_call *call,
                                 struct notice_channels *channels)
{
    const uint64_t day = call->request->now_s / DAY_S;

    if (channels->day != day) {
        channels->day = day;
        channels->test_count = 0;
    }
    if (channels->test_count++ >= TESTS_A_DAY) {
        return web_desk_refuse(
            call, WEB_TOO_MANY_TESTS,
            "Your desk has sent too many tests today. Try again tomorrow.");
    }
    return ASSAY_OK;
}

static bool is_url(const char *text)
{
    const struct assay_bytes url = assay_bytes_of(text);

    return url.len < NOTICE_ADDRESS_SIZE && assay_text_is_url(url) &&
           store_url_host(url).len > 0;
}

static enum assay_err check_address(struct web_desk_call *call,
                                    const char *address, bool is_webhook)
{
    const char *problem = NULL;

    if (is_webhook) {
        problem = is_url(address) ? NULL
                                  : "Give an address that begins with https:// "
                                    "and has no user name.";
    } else if (!call->desk->has_mail) {
        problem = "This server sends no mail. Ask its operator to set that up.";
    } else if (!system_smtp_is_address(address)) {
        problem = "Give one mail address, such as ann@example.org.";
    }
    return problem != NULL ? web_desk_refuse(call, WEB_INVALID, problem)
                           : ASSAY_OK;
}

/* A guest desk must not write to strangers in the operator's name. So it
 * chooses no link, and its members prove that they read their address. */
static void set_app_url(const struct web_desk_call *call,
                        struct notice_channel *channel)
{
    const char *url = text_of(call, "app_url");
    const bool is_taken = !store_hosted_is_guest(call->view, &call->me.team) &&
                          is_url(url) && strpbrk(url, "<>@`#") == NULL;

    (void)snprintf(channel->app_url, sizeof(channel->app_url), "%s",
                   is_taken ? url : "");
}

static void fill_channel(const struct web_desk_call *call,
                         struct notice_channel *channel)
{
    const bool is_guest = store_hosted_is_guest(call->view, &call->me.team);
    const char *lang = text_of(call, "lang");

    (void)snprintf(channel->address, sizeof(channel->address), "%s",
                   text_of(call, "address"));
    if (assay_text_is_lang(assay_bytes_of(lang))) {
        (void)snprintf(channel->lang, sizeof(channel->lang), "%s", lang);
    }
    set_app_url(call, channel);
    if (is_guest && !notice_channel_is_webhook(channel)) {
        for (size_t i = 0; i + 1 < sizeof(channel->code); i++) {
            channel->code[i] = (char)('0' + randombytes_uniform(10));
        }
    }
}

static enum assay_err set(struct web_desk_call *call,
                          struct notice_channels *channels,
                          const struct assay_key *owner)
{
    const char *address =
        json_string_value(json_object_get(call->in, "address"));
    struct notice_channel channel = {.member = *owner, .wants_test = true};

    if (address == NULL) {
        return ASSAY_E_MALFORMED;
    }
    /* Settings has told this editor of the damage. */
    if (call->me.role == ASSAY_ROLE_EDITOR) {
        channels->was_damaged = false;
    }
    notice_channels_remove(channels, notice_channels_find(channels, owner));
    if (address[0] == '\0') {
        return ASSAY_OK;
    }
    if (channels->count >= NOTICE_CHANNELS_MAX) {
        return ASSAY_E_LIMIT;
    }
    enum assay_err err =
        check_address(call, address, notice_channel_is_webhook(&channel));

    if (err == ASSAY_OK) {
        err = spend_test(call, channels);
    }
    if (err == ASSAY_OK) {
        fill_channel(call, &channel);
        err = SYSTEM_ARRAY_PUSH(channels->list, channels->count, &channel);
    }
    return err;
}

static enum assay_err test(struct web_desk_call *call,
                           struct notice_channels *channels,
                           const struct assay_key *owner)
{
    struct notice_channel *channel = notice_channels_find(channels, owner);

    if (channel == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    channel->wants_test = true;
    return spend_test(call, channels);
}

/* Succeeds for a wrong code too, so that the failed attempt is saved. */
static enum assay_err confirm(struct web_desk_call *call,
                              struct notice_channels *channels,
                              const struct assay_key *owner)
{
    struct notice_channel *channel = notice_channels_find(channels, owner);
    const char *code = text_of(call, "code");

    if (channel == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err = spend_test(call, channels);

    if (err == ASSAY_OK && strlen(code) + 1 == NOTICE_CODE_SIZE &&
        sodium_memcmp(code, channel->code, NOTICE_CODE_SIZE) == 0) {
        channel->code[0] = '\0';
        channels->test_count--;
    }
    return err;
}

static enum assay_err read_key(const struct web_desk_call *call,
                               const char *name, struct assay_key *key_out)
{
    const enum assay_err err =
        web_desk_id(json_object_get(call->in, name), key_out->bytes);

    return err == ASSAY_OK && assay_key_equal(key_out, &webhook)
               ? ASSAY_E_MALFORMED
               : err;
}

/* The mail channel of the call's "lost" key, if its address was confirmed. */
static struct notice_channel *find_lost(const struct web_desk_call *call,
                                        const struct notice_channels *channels)
{
    struct notice_channel *channel = NULL;
    struct assay_key lost;

    if (read_key(call, "lost", &lost) == ASSAY_OK) {
        channel = notice_channels_find(channels, &lost);
    }
    return channel != NULL && channel->code[0] == '\0' ? channel : NULL;
}

/* Whoever had the lost key may have changed the address and the link. So the
 * root key names the address that its holder has seen, and gives the link anew.
 */
static enum assay_err hand_over(struct web_desk_call *call,
                                struct notice_channels *channels,
                                struct notice_channel *channel)
{
    const struct assay_authority *member = NULL;
    struct assay_key key;
    enum assay_err err = read_key(call, "to", &key);

    if (err == ASSAY_OK) {
        err =
            present_note_find_member(call->view, &call->me.team, &key, &member);
    }
    if (err != ASSAY_OK || member == NULL) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    if (strcmp(channel->address, text_of(call, "address")) != 0 ||
        notice_channels_find(channels, &key) != NULL) {
        notice_channels_remove(channels, channel);
        return ASSAY_OK;
    }
    channel->member = key;
    channel->kept_until_s = 0;
    set_app_url(call, channel);
    return ASSAY_OK;
}

/* Without a new key yet, the address is kept beyond the revocation. */
static enum assay_err carry(struct web_desk_call *call,
                            struct notice_channels *channels,
                            const struct assay_key *owner)
{
    struct notice_channel *channel = find_lost(call, channels);

    (void)owner;
    if (channel == NULL) {
        return ASSAY_OK;
    }
    if (json_object_get(call->in, "to") != NULL) {
        return hand_over(call, channels, channel);
    }
    channel->kept_until_s = call->request->now_s + KEPT_S;
    return ASSAY_OK;
}

/* An editor fills in the form before the root key is opened. */
static const char *lost_address(const struct web_desk_call *call,
                                const struct notice_channels *channels)
{
    const struct notice_channel *channel = find_lost(call, channels);

    if (channel == NULL || call->me.role != ASSAY_ROLE_EDITOR) {
        return NULL;
    }
    return call->me.is_root || call->request->now_s < channel->kept_until_s
               ? channel->address
               : NULL;
}

static enum assay_err change(struct web_desk_call *call, change_fn how)
{
    const bool is_webhook = strcmp(text_of(call, "channel"), "webhook") == 0;
    struct notice_channels channels;

    if (!is_webhook && strcmp(text_of(call, "channel"), "mail") != 0) {
        return ASSAY_E_MALFORMED;
    }
    if (is_webhook && call->me.role != ASSAY_ROLE_EDITOR) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "Only an editor can change the webhook.");
    }
    enum assay_err err =
        notice_channels_lock(call->desk->ledger, &call->me.team, &channels);

    if (err == ASSAY_OK) {
        err = how(call, &channels, is_webhook ? &webhook : &call->me.key);
    }
    if (err == ASSAY_OK) {
        err = notice_channels_save(&channels);
    }
    notice_channels_close(&channels);
    return err == ASSAY_OK ? web_desk_notices(call) : err;
}

enum assay_err web_desk_notices(struct web_desk_call *call)
{
    struct fmt_doc *doc = &call->doc;
    struct notice_channels channels;
    const enum assay_err err =
        notice_channels_read(call->desk->ledger, &call->me.team, &channels);

    fmt_doc_put_bool(doc, call->out, "has_mail", call->desk->has_mail);
    fmt_doc_put_bool(doc, call->out, "was_damaged", channels.was_damaged);
    fmt_doc_put(doc, call->out, "mail",
                json_of(doc, notice_channels_find(&channels, &call->me.key)));
    fmt_doc_put(doc, call->out, "webhook",
                call->me.role == ASSAY_ROLE_EDITOR
                    ? json_of(doc, notice_channels_find(&channels, &webhook))
                    : json_null());
    fmt_doc_put_word(doc, call->out, "lost_address",
                     lost_address(call, &channels));
    notice_channels_close(&channels);
    return err;
}

enum assay_err web_desk_notices_set(struct web_desk_call *call)
{
    return change(call, set);
}

enum assay_err web_desk_notices_test(struct web_desk_call *call)
{
    return change(call, test);
}

enum assay_err web_desk_notices_confirm(struct web_desk_call *call)
{
    return change(call, confirm);
}

enum assay_err web_desk_notices_carry(struct web_desk_call *call)
{
    if (!call->me.is_root) {
        return web_desk_refuse(
            call, WEB_FORBIDDEN,
            "Only the root key can give a member's address to a new key.");
    }
    return change(call, carry);
}
